//! `consistory run FILE.sql`: opens a script, and reports what each of its statements returned.

use crate::source::Loaded;
use crate::table;
use consistory_scene::{CheckState, Expectation, Text};
use consistory_session::words::{Language, sentence_with};
use consistory_session::{LiveRun, Opened, Overrides, Session, SessionError};
use consistory_sql::results::{self, Response};
use consistory_sql::{Engine, Script, WORDS};
use serde_json::{Value, json};
use std::path::Path;

/// What a script adds to the report of its run.
pub(super) struct Results {
    pub(super) value: Value,
    pub(super) text: String,
}

/// Returns the text of a file whose name ends in `.sql`.
pub(super) fn script_of(loaded: &Loaded) -> Option<&str> {
    let Loaded::Text { name, text } = loaded else { return None };
    Path::new(name).extension()?.eq_ignore_ascii_case("sql").then_some(text)
}

/// Runs a script. Unless `level` is set, it is the one that the engine's real server starts with.
pub(super) fn open(text: &str, overrides: &Overrides) -> Result<(Opened<LiveRun>, Results), SessionError> {
    let engine = Engine::of(&overrides.settings);
    let script = Script::read(text, engine)
        .map_err(|error| SessionError { text: Text::plain(english(&error.text)), ..error })?;
    let mut overrides = overrides.clone();
    overrides.settings.insert(0, ("level".to_owned(), engine.default_level().to_owned()));
    let mut opened = script.open(&overrides)?;
    let results = report(&script, &mut opened.session)?;
    Ok((opened, results))
}

fn english(text: &Text) -> String {
    sentence_with(Language::English, &[WORDS], text, &|id| id.to_string())
}

fn report(script: &Script, run: &mut dyn Session) -> Result<Results, SessionError> {
    let mut statements = Vec::new();
    let mut lines = Vec::new();
    let mut waiting = Vec::new();
    let end = run.now();
    for (time, entry) in results::until(run, end)? {
        let session = if time < script.time_of(0) { "setup".to_owned() } else { format!("T{}", entry.client.0) };
        let result = english(&results::describe(&entry.response));
        let is_resumed = waiting.contains(&session);
        waiting.retain(|other| *other != session);
        waiting.extend((entry.response == Response::Waits).then(|| session.clone()));
        statements.push(json!({"session": session, "sql": entry.sql, "resumed": is_resumed, "result": result}));
        lines.push((session, vec![if is_resumed { "… resumes".to_owned() } else { entry.sql }, result]));
    }
    let mut anomalies = run.checks();
    anomalies.retain(|check| check.expectation == Expectation::Sometimes && check.state == CheckState::Reached);
    let mut summary = Vec::new();
    let mut value = json!({});
    for parameter in run.parameters().into_iter().filter(|parameter| ["engine", "level"].contains(&parameter.name)) {
        summary.push(format!("{:<10} {}\n", parameter.name, parameter.value));
        value[parameter.name] = json!(parameter.value);
    }
    let names: Vec<String> = anomalies.iter().map(|check| english(&check.name)).collect();
    summary.push(format!("anomalies  {}\n", if names.is_empty() { "none".to_owned() } else { names.join(", ") }));
    summary
        .extend(waiting.iter().map(|session| format!("waiting    {session}, whose later statements were not sent\n")));
    value["statements"] = json!(statements);
    value["anomalies"] = anomalies.iter().map(|check| check.id).collect();
    value["waiting"] = json!(waiting);
    Ok(Results { value, text: format!("{}\n{}", table::aligned(&lines), summary.concat()) })
}
