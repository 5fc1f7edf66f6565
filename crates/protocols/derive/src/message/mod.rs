//! Expands `#[derive(Message)]`. Each variant of the enum is one *kind* of message.

mod kind;

use crate::options::{Options, Syntax};
use kind::{FIELD, Kind};
use proc_macro2::TokenStream;
use quote::quote;
use std::collections::BTreeSet;
use syn::{Data, DeriveInput, Error, Expr, Result};

const ENUM: Syntax = Syntax {
    attribute: "message",
    examples: &[
        "prefix = \"protocol-id\"",
        "bytes = SIZE",
        "measure = FUNCTION",
        "fingerprint = FUNCTION",
        "extra_style = MESSAGE_STYLE",
        "kinds = ENUM_NAME",
    ],
};

/// The greatest number of variants. A kind's index is a `u8`, and 255 is reserved for the messages of clients.
const KINDS_MAX: usize = 255;

/// Returns the implementations of `Payload` and `StyledMessage`.
pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let ident = &input.ident;
    let variants = match &input.data {
        Data::Enum(data) if (1..=KINDS_MAX).contains(&data.variants.len()) => &data.variants,
        _ => {
            let message = format!("derive `Message` for an enum with 1 to {KINDS_MAX} variants");
            return Err(Error::new(ident.span(), message));
        }
    };
    let options = ENUM.parse(&input.attrs, ident.span())?;
    let prefix = options.prefix()?;
    // `#[field]` belongs on a field, so it is an error on the enum itself.
    FIELD.reject(&input.attrs, "a field")?;
    let kinds = variants.iter().map(|variant| Kind::parse(&prefix, variant)).collect::<Result<Vec<_>>>()?;
    require_distinct_names(&kinds)?;

    let payload = payload_items(&options, &kinds)?;
    let styled = styled_items(&options, &kinds)?;
    let kind_enum = options.expression("kinds")?.map(|name| kind_enum(name, &kinds));
    let (impl_generics, type_generics, where_clause) = input.generics.split_for_impl();
    let api = quote!(::consistory_protocol_api);
    Ok(quote! {
        #[automatically_derived]
        impl #impl_generics #api::kernel::Payload for #ident #type_generics #where_clause { #payload }

        #[automatically_derived]
        impl #impl_generics #api::message_style::StyledMessage for #ident #type_generics #where_clause { #styled }

        #kind_enum
    })
}

/// Returns an enum that has the variants of the message without their fields.
fn kind_enum(enum_name: &Expr, kinds: &[Kind]) -> TokenStream {
    let variants: Vec<_> = kinds.iter().map(|kind| &kind.variant).collect();
    let names = kinds.iter().map(|kind| &kind.name);
    // The range is longer than needed. `quote!` pairs each variant with an index, and stops after the last variant.
    let indices = 0..u8::MAX;
    quote! {
        #[derive(::core::clone::Clone, ::core::marker::Copy, ::core::fmt::Debug, ::core::cmp::PartialEq, ::core::cmp::Eq)]
        pub(crate) enum #enum_name { #(#variants,)* }

        impl #enum_name {
            pub(crate) const fn from_index(index: u8) -> ::core::option::Option<Self> {
                match index {
                    #(#indices => ::core::option::Option::Some(Self::#variants),)*
                    _ => ::core::option::Option::None,
                }
            }

            pub(crate) const fn name(self) -> &'static str {
                match self { #(Self::#variants => #names,)* }
            }
        }
    }
}

/// Fails if two kinds have a name or an alias in common, because scenarios refer to a kind by either.
fn require_distinct_names(kinds: &[Kind]) -> Result<()> {
    let mut names = BTreeSet::new();
    for kind in kinds {
        for name in kind.alias.iter().chain([&kind.name]) {
            if !names.insert(name) {
                return Err(Error::new(kind.span, format!("another message is named `{name}`; rename one")));
            }
        }
    }
    Ok(())
}

fn payload_items(options: &Options, kinds: &[Kind]) -> Result<TokenStream> {
    let api = quote!(::consistory_protocol_api);
    let patterns = kinds.iter().map(|kind| &kind.pattern);
    // The range is longer than needed. `quote!` pairs each variant with an index, and stops after the last variant.
    let indices = 0..u8::MAX;
    let bytes = bytes(options, kinds)?;
    let measure = options.expression("measure")?.map(|function| {
        quote! {
            fn measure(&self, meter: &mut #api::kernel::Meter) {
                (#function)(self, meter);
            }
        }
    });
    let fingerprint = options.expression("fingerprint")?.map(|function| {
        quote! {
            fn fingerprint(&self, state: &mut #api::kernel::Fingerprint) {
                state.add(self);
                (#function)(self, state);
            }
        }
    });
    Ok(quote! {
        fn kind(&self) -> u8 {
            match self { #(#patterns => #indices,)* }
        }

        fn bytes(&self) -> u32 { #bytes }

        #measure
        #fingerprint
    })
}

/// Returns the body of `Payload::bytes`.
fn bytes(options: &Options, kinds: &[Kind]) -> Result<TokenStream> {
    let default = options.expression("bytes")?;
    if default.is_none()
        && let Some(kind) = kinds.iter().find(|kind| kind.bytes.is_none())
    {
        return Err(Error::new(kind.span, "add `bytes = SIZE` in `#[message(…)]`, here or on the enum"));
    }
    Ok(match_self(kinds, |kind| kind.bytes.as_ref(), default.map(kind::size)))
}

fn styled_items(options: &Options, kinds: &[Kind]) -> Result<TokenStream> {
    let api = quote!(::consistory_protocol_api);
    let styles = kinds.iter().map(|kind| &kind.style);
    let extra_style = options.expression("extra_style")?;
    let aliases =
        kinds.iter().filter_map(|Kind { name, alias, .. }| alias.as_ref().map(|alias| quote!((#name, #alias))));
    let field_keys: BTreeSet<&String> = kinds.iter().flat_map(|kind| &kind.field_keys).collect();
    let label = match_self(kinds, |kind| kind.label.as_ref(), Some(quote!(::core::option::Option::None)));
    let fields = match_self(kinds, |kind| kind.fields.as_ref(), Some(quote!(::std::vec::Vec::new())));
    let sign = match_self(kinds, |kind| kind.sign.as_ref(), Some(quote!(#api::scene::Sign::None)));
    let periodic = match_self(kinds, |kind| kind.periodic.as_ref(), Some(quote!(false)));
    Ok(quote! {
        const LOOKS: &'static [#api::message_style::MessageStyle] = &[#(#styles,)* #extra_style];
        const ALIASES: &'static [(&'static str, &'static str)] = &[#(#aliases),*];
        const FIELD_KEYS: &'static [&'static str] = &[#(#field_keys),*];

        fn sign(&self) -> #api::scene::Sign { #sign }

        fn diagram_label(&self) -> ::core::option::Option<#api::scene::Text> { #label }

        fn inspector_fields(&self) -> ::std::vec::Vec<#api::scene::Field> { #fields }

        fn is_sent_periodically(&self) -> bool { #periodic }
    })
}

/// Generates the code `match self { … }`. `value` gives the expression of each kind's arm. A kind without an expression
/// falls through to the arm `_ => default`.
fn match_self(kinds: &[Kind], value: fn(&Kind) -> Option<&TokenStream>, default: Option<TokenStream>) -> TokenStream {
    let arms = kinds.iter().filter_map(|kind| {
        let pattern = &kind.pattern;
        value(kind).map(|value| quote!(#pattern => #value,))
    });
    let others = default.map(|default| quote!(_ => #default,));
    quote!(match self { #(#arms)* #others })
}
