//! The signatures of the functions that read the scenario language.

use consistory_session::SessionError;
use consistory_session::scenario::{Script, parse, spelling};
use std::borrow::Cow;

const _: fn(&str) -> Result<Script<'_>, SessionError> = parse::parse;
const _: fn(&str) -> Option<i32> = parse::parse_skew;
const _: fn(&str) -> String = spelling::standard_scenario;
const _: fn(&str) -> Cow<'_, str> = spelling::standard_statement;
const _: fn(&str) -> String = spelling::standard_operation;
const _: fn(&str) -> String = spelling::standard_value;
const _: fn(&str) -> Option<(String, String)> = spelling::standard_setting;
