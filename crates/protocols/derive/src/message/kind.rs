//! Reads the attributes of one variant of a message enum, and those of its fields.

use crate::options::{OptionEntry, Options, Syntax};
use heck::ToSnakeCase;
use proc_macro2::{Span, TokenStream};
use quote::{ToTokens, format_ident, quote};
use syn::ext::IdentExt;
use syn::parse::ParseStream;
use syn::spanned::Spanned;
use syn::{Attribute, Expr, Ident, LitChar, Member, Meta, Result, Token, Variant};

const VARIANT: Syntax = Syntax {
    attribute: "message",
    examples: &[
        "filled('A', Circle)",
        "hollow('A', Circle)",
        "name = \"Name\"",
        "alias = \"FormerName\"",
        "says = \"translation.key\"",
        "bytes = SIZE",
        "content = VALUE",
        "label = TEXT",
        "positive = CONDITION",
        "negative",
        "periodic = CONDITION",
    ],
};

pub(super) const FIELD: Syntax =
    Syntax { attribute: "field", examples: &["key = \"translation.key\"", "value = VALUE", "text = TEXT"] };

/// One variant of a message enum. Each `Option<TokenStream>` is the expression that the corresponding trait method
/// returns for this variant, or `None` if the variant's attributes do not declare one.
pub(super) struct Kind {
    pub(super) span: Span,
    /// The variant's name. The option `kinds = ENUM_NAME` generates a second enum with the same variant names. The name
    /// has the macro's span, so that unused variants of that enum cause no warnings.
    pub(super) variant: Ident,
    pub(super) name: String,
    pub(super) alias: Option<String>,
    pub(super) style: TokenStream,
    /// Matches the variant, and binds its fields for the expressions.
    pub(super) pattern: TokenStream,
    pub(super) bytes: Option<TokenStream>,
    pub(super) label: Option<TokenStream>,
    pub(super) sign: Option<TokenStream>,
    pub(super) periodic: Option<TokenStream>,
    pub(super) fields: Option<TokenStream>,
    pub(super) field_keys: Vec<String>,
}

impl Kind {
    /// Reads a variant. `prefix` is the start of the default translation keys.
    pub(super) fn parse(prefix: &str, variant: &Variant) -> Result<Self> {
        let span = variant.ident.span();
        let options = VARIANT.parse(&variant.attrs, span)?;
        // A misplaced attribute is an error. The second argument of `reject` says where the attribute belongs.
        FIELD.reject(&variant.attrs, "a field")?;
        let ident = variant.ident.unraw().to_string();
        // The translation key of what the message says in words.
        let says = options.string("says")?.unwrap_or_else(|| format!("{prefix}.says.{}", ident.to_snake_case()));
        let name = options.string("name")?.unwrap_or(ident);

        let mut field_keys = Vec::new();
        let mut rows = Vec::new();
        for (field, member) in variant.fields.iter().zip(variant.fields.members()) {
            VARIANT.reject(&field.attrs, "the variant")?;
            for attribute in field.attrs.iter().filter(|attribute| FIELD.matches(attribute)) {
                let (key, row) = inspector_row(prefix, &member, attribute)?;
                field_keys.push(key);
                rows.push(row);
            }
        }

        Ok(Self {
            span,
            variant: with_macro_span(variant.ident.clone()),
            alias: options.string("alias")?,
            style: style(options.exactly_one(&["filled", "hollow"])?, &name, &says)?,
            pattern: pattern(variant),
            bytes: options.expression("bytes")?.map(size),
            label: label(&options, &name)?,
            sign: options.at_most_one(&["positive", "negative"])?.map(sign).transpose()?,
            periodic: options.get("periodic").map(condition).transpose()?,
            fields: (!rows.is_empty()).then(|| quote!(::std::vec![#(#rows),*])),
            field_keys,
            name,
        })
    }
}

/// Converts a size of any integer type to `u32`.
pub(super) fn size(bytes: &Expr) -> TokenStream {
    // A literal needs no conversion, because its type is inferred as `u32`.
    if matches!(bytes, Expr::Lit(_)) {
        return bytes.to_token_stream();
    }
    quote!(::consistory_protocol_api::blocks::numbers::saturating_u32(#bytes))
}

fn style(entry: &OptionEntry, name: &str, says: &str) -> Result<TokenStream> {
    let arguments = |input: ParseStream<'_>| {
        let letter: LitChar = input.parse()?;
        input.parse::<Token![,]>()?;
        let shape: Ident = input.parse()?;
        Ok((letter, shape))
    };
    let Meta::List(list) = &entry.meta else { return Err(entry.malformed()) };
    let (letter, shape) = list.parse_args_with(arguments).map_err(|_| entry.malformed())?;
    // The constructors of `MessageStyle` are named like the options: `filled` and `hollow`.
    let constructor = &list.path;
    let api = quote!(::consistory_protocol_api);
    Ok(quote!(#api::message_style::MessageStyle::#constructor(#name, #letter, #api::scene::Shape::#shape, #says)))
}

fn pattern(variant: &Variant) -> TokenStream {
    let ident = &variant.ident;
    let fields = variant.fields.members().map(|member| {
        let variable = variable(&member);
        match member {
            Member::Named(_) => quote!(#variable),
            Member::Unnamed(index) => quote!(#index: #variable),
        }
    });
    quote!(Self::#ident { #(#fields),* })
}

/// Returns the variable that refers to a field. It has the macro's span, so an unused one causes no warning.
fn variable(member: &Member) -> Ident {
    with_macro_span(match member {
        Member::Named(ident) => ident.clone(),
        Member::Unnamed(index) => format_ident!("_{}", index),
    })
}

fn with_macro_span(mut ident: Ident) -> Ident {
    ident.set_span(Span::call_site());
    ident
}

fn label(options: &Options, name: &str) -> Result<Option<TokenStream>> {
    let Some(entry) = options.at_most_one(&["content", "label"])? else { return Ok(None) };
    let value = entry.expression()?;
    let text = if entry.name() == "content" {
        quote!(::consistory_protocol_api::blocks::labels::named(#name, #value))
    } else {
        quote!(#value)
    };
    Ok(Some(quote!(::core::option::Option::Some(#text))))
}

fn sign(entry: &OptionEntry) -> Result<TokenStream> {
    let is_positive = match entry.name() {
        "positive" => condition(entry)?,
        _ if entry.is_flag() => quote!(false),
        _ => return Err(entry.malformed()),
    };
    Ok(quote!(::consistory_protocol_api::blocks::cards::sign(#is_positive)))
}

/// Returns the condition of an option such as `periodic = CONDITION`, or `true` for a bare `periodic`.
fn condition(entry: &OptionEntry) -> Result<TokenStream> {
    if entry.is_flag() { Ok(quote!(true)) } else { Ok(entry.expression()?.to_token_stream()) }
}

/// Returns the translation key of the row that a `#[field]` declares, and the expression that creates the row.
fn inspector_row(prefix: &str, member: &Member, attribute: &Attribute) -> Result<(String, TokenStream)> {
    let span = attribute.path().span();
    let options = FIELD.parse(std::slice::from_ref(attribute), span)?;
    let key = match member {
        Member::Named(ident) => options.string("key")?.unwrap_or_else(|| format!("{prefix}.field.{}", ident.unraw())),
        Member::Unnamed(_) => options.exactly_one(&["key"])?.string()?,
    };
    let value = if let Some(entry) = options.at_most_one(&["value", "text"])? {
        entry.expression()?.to_token_stream()
    } else {
        // With this span, the compiler points at the `#[field]` attribute if the field does not implement `Display`.
        let mut variable = variable(member);
        variable.set_span(Span::call_site().located_at(span));
        variable.to_token_stream()
    };
    let constructor = if options.get("text").is_some() { quote!(text_field) } else { quote!(field) };
    let row = quote!(::consistory_protocol_api::blocks::cards::#constructor(#key, #value));
    Ok((key, row))
}
