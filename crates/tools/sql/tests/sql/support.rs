//! Runs a script and returns its results as text.

use consistory_kernel::ProcessId;
use consistory_scene::Text;
use consistory_session::scenario::slices::complete;
use consistory_session::words::{Language, sentence_with};
use consistory_session::{Command, Overrides, Session, ViewState, codec, open, open_scenario};
use consistory_sql::editor::{ScriptOutcome, settings};
use consistory_sql::prompt::{self, Submission};
use consistory_sql::report::Report;
use consistory_sql::{Engine, Script, WORDS, results};

/// Translates a text into English. A process is named by its id.
pub(crate) fn english(text: &Text) -> String {
    sentence_with(Language::English, &[WORDS], text, &|id| id.to_string())
}

/// Parses settings such as `engine=mysql level=serializable`.
pub(crate) fn overrides(settings: &str) -> Overrides {
    let pairs = settings.split(' ').filter_map(|setting| setting.split_once('='));
    Overrides { settings: pairs.map(|(name, value)| (name.into(), value.into())).collect(), ..Overrides::default() }
}

/// Returns the statements' results from the time `from` onwards, separated by ` | `. Plain `ok` results are left out.
pub(crate) fn results_from(session: &mut dyn Session, from: u64) -> String {
    let end = session.now();
    let entries = complete(results::until(session, end)).unwrap().into_iter().filter(|(time, _)| *time >= from);
    let texts = entries.map(|(_, entry)| english(&results::describe(&entry.response)));
    texts.filter(|text| text != "ok").collect::<Vec<_>>().join(" | ")
}

/// Checks the results of a script, and that both the run's link and its scenario text replay the run.
#[track_caller]
pub(crate) fn check_script(settings: &str, sql: &str, expected: &str) {
    let script = Script::read(sql, Engine::of(&overrides(settings).settings)).expect(sql);
    let mut run = script.open(&overrides(settings)).expect(sql).session;
    let first_statement_time = script.time_of(0);
    assert_eq!(results_from(&mut run, first_statement_time), expected, "{sql}");
    assert_eq!(run.findings(), []);
    let run: &dyn Session = &run;
    assert_eq!(open(&run.link(ViewState::default(), codec())).unwrap().session.digest(), run.digest());
    assert_eq!(open_scenario(&run.scenario_text()).unwrap().session.digest(), run.digest());
}

/// Runs a script under these settings, and returns its report.
pub(crate) fn report(settings: &str, sql: &str) -> Report {
    let overrides = overrides(settings);
    let script = Script::read(sql, Engine::of(&overrides.settings)).expect(sql);
    complete(Report::new(&script, &mut script.open(&overrides).expect(sql).session)).unwrap()
}

/// Types a text at a client's prompt, and advances the run as the page does.
pub(crate) fn enter(session: &mut Box<dyn Session>, client: u16, text: &str) {
    match prompt::read(&**session, ProcessId(client), text).expect(text) {
        Submission::Script(worksheet) => {
            let overrides = settings::overrides(&**session, worksheet.engine, None);
            *session = Box::new(complete(ScriptOutcome::new(&worksheet, &overrides)).1.expect(text));
        }
        Submission::Statements(edits) => {
            for edit in edits {
                let sent_at = session.now();
                session.apply(Command::Edit(edit)).unwrap();
                while let Some(to) = prompt::next_stop(&**session, sent_at) {
                    session.apply(Command::Advance { to }).unwrap();
                }
            }
        }
    }
}
