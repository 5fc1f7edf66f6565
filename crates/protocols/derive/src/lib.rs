//! The derive macros for a protocol's parameters and messages.
//!
//! **Implementation detail** of `consistory-protocol-api`, which re-exports and documents them.

#![forbid(unsafe_code)]

mod message;
mod options;
mod parameters;
#[cfg(test)]
mod tests;

use proc_macro::TokenStream;
use syn::{Error, parse_macro_input};

/// The expansion refers to `consistory_protocol_api`, so that dependency must not be renamed.
#[proc_macro_derive(Parameters, attributes(parameters, parameter))]
pub fn derive_parameters(input: TokenStream) -> TokenStream {
    parameters::expand(&parse_macro_input!(input)).unwrap_or_else(Error::into_compile_error).into()
}

/// The expansion refers to `consistory_protocol_api`, so that dependency must not be renamed.
#[proc_macro_derive(Message, attributes(message, field))]
pub fn derive_message(input: TokenStream) -> TokenStream {
    message::expand(&parse_macro_input!(input)).unwrap_or_else(Error::into_compile_error).into()
}
