//! Tests the error messages of the macros. The code that they generate is tested in `consistory-protocol-api`.

use crate::{message, parameters};
use proc_macro2::TokenStream;
use syn::{DeriveInput, Result};

#[track_caller]
fn check(expand: fn(&DeriveInput) -> Result<TokenStream>, item: &str, expected: &str) {
    let input = syn::parse_str(item).expect("the item parses");
    assert_eq!(expand(&input).expect_err("the item is rejected").to_string(), expected);
}

#[track_caller]
fn check_fields(fields: &str, expected: &str) {
    check(parameters::expand, &format!(r#"#[parameters(prefix = "id")] struct Config {{ {fields} }}"#), expected);
}

#[track_caller]
fn check_parameter(options: &str, expected: &str) {
    check_fields(&format!("#[parameter({options})] batch: u32"), expected);
}

#[track_caller]
fn check_variants(variants: &str, expected: &str) {
    check(message::expand, &format!(r#"#[message(prefix = "id")] enum Message {{ {variants} }}"#), expected);
}

#[test]
fn an_unsuitable_type_is_rejected() {
    for item in ["enum Config { A }", r#"#[parameters(prefix = "id")] struct Config(u32);"#] {
        check(parameters::expand, item, "derive `Parameters` for a struct with named fields");
    }
    let expected = "derive `Message` for an enum with 1 to 255 variants";
    check(message::expand, "struct Message;", expected);
    check_variants("", expected);
    check_variants(&"Ping,".repeat(256), expected);
}

#[test]
fn the_error_for_a_missing_option_shows_what_to_add() {
    check(parameters::expand, "struct Config {}", r#"add `prefix = "protocol-id"` in `#[parameters(…)]`"#);
    check_fields("batch: u32", "add `live`, `fixed` or `skip` in `#[parameter(…)]`");
    check_parameter("live, number = 1..=9", "add `default = VALUE` in `#[parameter(…)]`");
    check_parameter(
        "live, default = 1",
        "add `number = MIN..=MAX`, `duration = MIN..=MAX`, `range = MIN..=MAX`, `ratio = ..=MAX`, `switch`, `choice`, \
         `latency` or `kind = PARAMETER_KIND` in `#[parameter(…)]`",
    );
    check_variants("Ping", "add `filled('A', Circle)` or `hollow('A', Circle)` in `#[message(…)]`");
    check_variants(
        "#[message(filled('P', Circle))] Ping",
        "add `bytes = SIZE` in `#[message(…)]`, here or on the enum",
    );
    check_variants("Ping(#[field] u32)", r#"add `key = "translation.key"` in `#[field(…)]`"#);
}

#[test]
fn the_error_for_a_malformed_option_shows_the_right_form() {
    for number in ["number", "number = 9", "number = 1..9", "number = ..=9", "number(1, 9)"] {
        check_parameter(&format!("live, {number}"), "write this option as `number = MIN..=MAX`");
    }
    check_parameter("live, ratio = 1..=9", "write this option as `ratio = ..=MAX`");
    check_parameter("live = false", "write this option as `live`");
    check_parameter("live, switch = true", "write this option as `switch`");
    for style in ["filled", "filled('P')", r#"filled("P", Circle)"#, "filled('P', Shape::Circle)"] {
        check_variants(&format!("#[message({style})] Ping"), "write this option as `filled('A', Circle)`");
    }
    let unquoted_name = "Probe";
    let empty_string_literal = "\"\"";
    for name in [unquoted_name, empty_string_literal] {
        check_variants(&format!("#[message(name = {name})] Ping"), r#"write this option as `name = "Name"`"#);
    }
    check(
        parameters::expand,
        r#"#[parameters(prefix = "id.parameter.")] struct Config {}"#,
        "write only the protocol's id, without a dot at the end",
    );
}

#[test]
fn the_error_for_an_unknown_option_lists_the_known_ones() {
    check_variants("Ping { #[field(skip)] round: u32 }", "unknown option; expected `key`, `value` or `text`");
}

#[test]
fn conflicting_options_are_rejected() {
    check_fields("#[parameter(live)] #[parameter(live)] batch: u32", "`live` is given twice; remove one");
    check_parameter("live, fixed", "`fixed` conflicts with `live`; remove one");
    check_parameter("skip, switch", "`switch` conflicts with `skip`; remove one");
    check_variants(
        "#[message(filled('P', Circle), content = 1, label = ok())] Ping",
        "`label` conflicts with `content`; remove one",
    );
    check_variants("Ping { #[field(value = 1, text = ok())] round: u32 }", "`text` conflicts with `value`; remove one");
}

#[test]
fn a_misplaced_attribute_is_rejected() {
    check_variants("#[field] Ping", "move `#[field]` to a field");
    check_variants("Ping { #[message(periodic)] round: u32 }", "move `#[message]` to the variant");
    check_fields(r#"#[parameter(skip)] #[parameters(prefix = "id")] batch: u32"#, "move `#[parameters]` to the struct");
}

#[test]
fn duplicate_names_are_rejected() {
    let attribute = r#"#[parameter(live, switch, default = true, name = "fencing")]"#;
    check_fields(
        &format!("{attribute} a: bool, {attribute} b: bool"),
        "another parameter is named `fencing`; rename one",
    );
    check_variants(
        r#"#[message(filled('P', Circle))] Ping, #[message(filled('Q', Circle), alias = "Ping")] Probe"#,
        "another message is named `Ping`; rename one",
    );
}
