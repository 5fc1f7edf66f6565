//! `consistory versus`: runs several protocols through one script and compares their metrics.

use crate::arguments::Versus;
use crate::halt;
use crate::output::{
    CliError, Status, describe_problem, in_english, located, number, print, print_json, warn_about_settings,
};
use crate::progress::Progress;
use crate::source::{find_link, is_file, link_or_note, read_script};
use crate::table::{Line, aligned};
use consistory_kernel::Time;
use consistory_scene::{Metric, Text};
use consistory_session::analysis::cap::CapOutcome;
use consistory_session::analysis::summary::{ROWS, Row, RunSummary, Unit, best, protocol_rows};
use consistory_session::analysis::verdicts::check_history;
use consistory_session::comparison::{ComparedRun, ComparisonRun, comparisons};
use consistory_session::scenario::slices::complete;
use consistory_session::views::halt::Halt;
use consistory_session::views::history::ClientHistory;
use consistory_session::{Command, Session, SessionError, ViewState, codec, comparison};
use serde_json::{Map, Value, json};

pub(crate) fn execute(arguments: &Versus) -> Result<Status, CliError> {
    let (mut run, progress) = open(&arguments.contest)?;
    let to = run.comparison().until;
    // Seeking to the end of the script cannot fail.
    let _ = run.apply(Command::Seek { to });
    // This comes before the participants, because the cursor of one that halted moves back.
    let link = link(&run);
    let participants: Vec<Participant> = run.entries().iter().map(Participant::new).collect();
    drop(progress);
    warn_about_settings(&(&run as &dyn Session).setting_notices());
    if arguments.json {
        print_json(&to_json(&run, &participants, link.as_deref()))?;
    } else {
        print(&format_table(&participants, link.as_deref()))?;
    }
    let is_violated =
        participants.iter().any(|participant| participant.halt.is_some() || !participant.figures.violated.is_empty());
    Ok(if is_violated { Status::Violated } else { Status::Success })
}

/// Opens a comparison from a share link, a file, standard input or an id. The progress starts once the input has been
/// read, so that it does not overwrite what the user types.
fn open(argument: &str) -> Result<(ComparisonRun, Progress), CliError> {
    let start = |name: &str, run: &dyn Fn() -> Result<ComparisonRun, SessionError>| {
        let progress = Progress::spinner("comparing");
        let run = run().map_err(|problem| CliError::new(located(name, &problem, &describe_problem(&problem))))?;
        Ok((run, progress))
    };
    if let Some(fragment) = find_link(argument).filter(|fragment| comparison::is_address(fragment)) {
        return start("COMPARISON", &|| complete(comparison::open(&fragment)));
    }
    if argument == "-" || is_file(argument) {
        let (name, text) = read_script(argument)?;
        return start(&name, &|| complete(ComparisonRun::from_text(&text)));
    }
    if comparison::find(argument).is_some() {
        return start(argument, &|| complete(comparison::open(&format!("#/vs/{argument}"))));
    }
    let known: Vec<&str> = comparisons().map(|item| item.id).collect();
    Err(CliError::new(format!(
        "COMPARISON {argument}: not a file, comparison id or share link; available comparisons: {}.",
        known.join(", ")
    )))
}

/// The results of one protocol in the comparison.
struct Participant {
    /// The name that the page shows.
    name: String,
    protocol: String,
    settings: Map<String, Value>,
    left_out: usize,
    /// The time up to which it was simulated, and which its figures cover.
    until: Time,
    halt: Option<Halt>,
    figures: RunSummary,
    /// The strongest consistency models that its client history satisfies.
    strongest: Vec<String>,
    /// Which of consistency and availability it kept during a partition.
    cap: Option<CapOutcome>,
    link: Option<String>,
}

impl Participant {
    fn new(entry: &ComparedRun) -> Self {
        let halt = halt::seek_end(&mut **entry.session.borrow_mut());
        let session = entry.session.borrow();
        let seen = ClientHistory::from_events(session.operation_events(), session.object(), &session.fault_events());
        let verdicts = check_history(&seen);
        let strongest = if seen.operations.is_empty() { Vec::new() } else { verdicts.strongest_models() };
        let settings = entry.contestant.settings.iter();
        Self {
            name: in_english(&entry.name),
            protocol: entry.contestant.protocol.clone(),
            settings: settings.map(|(name, value)| (name.clone(), json!(value))).collect(),
            left_out: entry.left_out,
            until: session.now(),
            halt,
            figures: RunSummary::from_session(&**session),
            strongest: strongest.iter().map(|model| model.id().to_owned()).collect(),
            cap: session.availability().and_then(|availability| CapOutcome::classify(&availability, &verdicts)),
            link: link(&**session),
        }
    }
}

fn link(session: &dyn Session) -> Option<String> {
    link_or_note(session.checked_link(ViewState::default(), codec()))
}

fn names(properties: &[Text]) -> Vec<String> {
    properties.iter().map(in_english).collect()
}

fn figure(row: &Row, figures: &RunSummary) -> Value {
    in_unit((row.value)(figures), row.unit)
}

fn own(figure: &Metric) -> Value {
    in_unit(figure.value, if figure.id.ends_with("_ms") { Unit::Time } else { Unit::Count })
}

fn in_unit(value: Option<u64>, unit: Unit) -> Value {
    match (value, unit) {
        (None, _) => Value::Null,
        (Some(value), Unit::Count) => json!(value),
        (Some(value), Unit::Time) => number(consistory_protocol_api::blocks::numbers::to_f64(value) / 1_000.0),
    }
}

fn to_json(run: &ComparisonRun, participants: &[Participant], link: Option<&str>) -> Value {
    let contestant = |participant: &Participant| {
        let common = ROWS.iter().map(|row| (row.id, figure(row, &participant.figures)));
        let figures: Value = common.chain(participant.figures.own.iter().map(|one| (one.id, own(one)))).collect();
        let mut value = json!({
            "protocol": participant.protocol,
            "settings": participant.settings,
            "left_out": participant.left_out,
            "figures": figures,
            "strongest": participant.strongest,
            "cap": {
                "kept": participant.cap.map(CapOutcome::id),
                "asked": participant.cap.map_or(0, |cap| cap.asked),
                "answered": participant.cap.map_or(0, |cap| cap.answered),
            },
            "violated": names(&participant.figures.violated),
            "given_up": names(&participant.figures.given_up),
            "link": participant.link,
        });
        if let Some(halt) = participant.halt {
            value["halted"] = json!({"limit": halt.limit, "at_us": halt.time, "note": halt::describe(halt)});
        }
        value
    };
    json!({
        "until_us": participants.iter().map(|participant| participant.until).max(),
        "digest": format!("{:016x}", run.digest()),
        "contestants": participants.iter().map(contestant).collect::<Value>(),
        "link": link,
    })
}

fn format_table(participants: &[Participant], link: Option<&str>) -> String {
    let figures: Vec<RunSummary> = participants.iter().map(|participant| participant.figures.clone()).collect();
    let texts =
        |name: &str, cell: &dyn Fn(&Participant) -> String| (name.to_owned(), participants.iter().map(cell).collect());
    let mut lines: Vec<Line> = vec![texts("", &|participant| participant.name.clone())];
    for row in &ROWS {
        let cell = |(metrics, is_best): (&RunSummary, bool)| match figure(row, metrics) {
            Value::Null => "–".to_owned(),
            value if is_best => format!("{value} *"),
            value => value.to_string(),
        };
        lines.push((row.id.to_owned(), figures.iter().zip(best(row, &figures)).map(cell).collect()));
    }
    for row in protocol_rows(&figures) {
        let cells = row.iter().map(|one| one.value.map_or("–".to_owned(), |_| own(one).to_string()));
        lines.push((row[0].id.to_owned(), cells.collect()));
    }
    let joined = |list: &[String]| if list.is_empty() { "–".to_owned() } else { list.join("; ") };
    lines.push(texts("strongest", &|participant| joined(&participant.strongest)));
    lines.push(texts("cap", &|participant| participant.cap.map_or("–", CapOutcome::id).to_owned()));
    lines.push(texts("violated", &|participant| joined(&names(&participant.figures.violated))));
    lines.push(texts("given up", &|participant| joined(&names(&participant.figures.given_up))));
    lines.push(texts("left out", &|participant| participant.left_out.to_string()));
    let notes = participants.iter().filter_map(|Participant { name, halt, .. }| {
        halt.map(|halt| format!("note  {name}: {} Its figures end there.\n", halt::describe(halt)))
    });
    format!("{}* best value\n{}link  {}\n", aligned(&lines), notes.collect::<String>(), link.unwrap_or("none"))
}
