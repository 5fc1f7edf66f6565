//! `consistory run` of many links: whether each is the run that was assigned, and has come to what it should.

mod given;
mod submissions;

use crate::arguments::Run;
use crate::output::{Complaint, Status, print, print_json, words};
use crate::parallel::in_order;
use crate::source;
use crate::table::{Line, aligned};
use consistory_kernel::{StepId, Time};
use consistory_session::{Command, LiveRun, Opened, Overrides, Problem, Session, is_script, open_run, scenario};
use given::{Given, look};
use serde_json::{Value, json};
use submissions::{Submission, submissions};

/// Whether the arguments ask for more than one run as it is.
pub(crate) fn is_asked(arguments: &Run) -> bool {
    let has_terms = !arguments.expect.is_empty() || arguments.from.is_some();
    has_terms || arguments.csv || !arguments.more.is_empty()
}

pub(crate) fn perform(arguments: &Run) -> Result<Status, Complaint> {
    refuse_changes(arguments)?;
    let given = arguments.from.as_deref().map(|name| assignment(name, &arguments.expect)).transpose()?;
    let grader = Grader { expected: &arguments.expect, given: given.as_ref(), until: arguments.course.until };
    let names = std::iter::once(&arguments.course.scenario.name).chain(&arguments.more);
    let submissions = submissions(names)?;
    let mut rows = Vec::with_capacity(submissions.len());
    let places = 0..submissions.len() as u64;
    let row =
        |place: u64| usize::try_from(place).ok().and_then(|place| submissions.get(place)).map(|one| grader.row(one));
    in_order(places, row, |row| {
        rows.extend(row);
        Ok::<(), Complaint>(())
    })?;
    if arguments.json {
        print_json(&rows.iter().map(Row::to_json).collect())?;
    } else if arguments.csv {
        print(&as_csv(&rows))?;
    } else {
        print(&as_table(&rows))?;
    }
    if rows.iter().all(|row| row.outcome.is_err()) {
        return Err(Complaint::new("LINK: nothing could be graded; the rows say why."));
    }
    Ok(if rows.iter().all(Row::is_met) { Status::Fine } else { Status::Violated })
}

/// Runs are graded as they were handed in.
fn refuse_changes(arguments: &Run) -> Result<(), Complaint> {
    let course = &arguments.course;
    let changes = [
        ("--set", !course.scenario.settings.is_empty()),
        ("--mutant", !course.scenario.mutants.is_empty()),
        ("--seed", course.seed.is_some()),
        ("--trace", arguments.trace.is_some()),
        ("--history", arguments.history.is_some()),
    ];
    match changes.iter().find(|(_, is_there)| *is_there) {
        None => Ok(()),
        Some((name, _)) => Err(Complaint::new(format!(
            "{name}: links are graded as they are; leave it out, or run one scenario without --expect, --from and --csv."
        ))),
    }
}

/// What `--from` fixes. A text that names no seed leaves it open.
fn assignment(name: &str, expected: &[String]) -> Result<Given, Complaint> {
    let loaded = source::load(name)?;
    let overrides = Overrides::default();
    let given = open_run(loaded.source(), &overrides).map(|opened| look(&opened.session, expected));
    let mut given = given.map_err(|problem| loaded.complaint(&problem, &overrides))??;
    if let source::Loaded::Text { text, .. } = &loaded
        && is_script(text)
        && !text.split_whitespace().any(|word| word.starts_with("seed="))
    {
        given.forget_seed();
    }
    Ok(given)
}

/// What is asked of each run.
struct Grader<'a> {
    expected: &'a [String],
    given: Option<&'a Given>,
    until: Option<Time>,
}

/// What came of a link that opened.
struct Outcome {
    /// What is not as it was assigned.
    departures: Vec<String>,
    /// What was expected and is not so.
    unmet: Vec<String>,
    /// What the reader should know.
    notes: Vec<String>,
    digest: String,
}

struct Row<'a> {
    submission: &'a Submission,
    outcome: Result<Outcome, String>,
    is_assigned: Option<bool>,
    is_reached: Option<bool>,
}

impl Grader<'_> {
    fn row<'s>(&self, submission: &'s Submission) -> Row<'s> {
        let overrides = Overrides { until: self.until, ..Overrides::default() };
        let outcome =
            submission.source.as_ref().map_err(Clone::clone).and_then(|loaded| {
                self.grade(open_run(loaded.source(), &overrides).map_err(|problem| words(&problem))?)
            });
        let judged = |is_asked: bool, fails: fn(&Outcome) -> &[String]| {
            outcome.as_ref().ok().filter(|_| is_asked).map(|outcome| fails(outcome).is_empty())
        };
        let is_assigned = judged(self.given.is_some(), |outcome| &outcome.departures);
        let is_reached = judged(!self.expected.is_empty(), |outcome| &outcome.unmet);
        Row { submission, outcome, is_assigned, is_reached }
    }

    fn grade(&self, opened: Opened<LiveRun>) -> Result<Outcome, String> {
        let Opened { session: mut run, notice, .. } = opened;
        let own = Given::of(&run);
        // The end of the run, or that of the assignment; a session has no limit there that it could refuse.
        let _ = run.apply(Command::SeekStep { step: StepId::NONE });
        if let Some(given) = self.given.filter(|given| self.until.is_none() && given.until > own.until) {
            let _ = run.apply(Command::Advance { to: given.until });
        }
        let departures = self.given.map(|given| given.departures(&own)).unwrap_or_default();
        let mut unmet = Vec::new();
        for expected in self.expected {
            match scenario::expect(run.timeline(), expected) {
                Ok(disappointed) => unmet.extend(disappointed.as_ref().map(words)),
                // Another protocol than the assigned one need not know what is expected.
                Err(problem) if !departures.is_empty() => unmet.push(words(&problem)),
                Err(problem) => return Err(unknown(expected, &problem)),
            }
        }
        let notes = notice.iter().map(words).collect();
        Ok(Outcome { departures, unmet, notes, digest: format!("{:016x}", run.digest()) })
    }
}

/// What is expected is nothing that the protocol knows.
fn unknown(expected: &str, problem: &Problem) -> String {
    format!("--expect \"{expected}\": {}", words(problem))
}

impl Row<'_> {
    fn is_met(&self) -> bool {
        self.outcome.as_ref().is_ok_and(|outcome| outcome.departures.is_empty() && outcome.unmet.is_empty())
    }

    /// Everything that stands against it, and what else should be known.
    fn why(&self) -> Vec<&str> {
        match &self.outcome {
            Ok(Outcome { departures, unmet, notes, .. }) => {
                departures.iter().chain(unmet).chain(notes).map(String::as_str).collect()
            }
            Err(error) => vec![error],
        }
    }

    fn to_json(&self) -> Value {
        let Submission { place, name, link, .. } = self.submission;
        let failed = self.outcome.iter().flat_map(|outcome| outcome.departures.iter().chain(&outcome.unmet));
        json!({
            "place": place,
            "name": name,
            "link": link,
            "met": self.is_met(),
            "assigned": self.is_assigned,
            "reached": self.is_reached,
            "failed": failed.collect::<Vec<_>>(),
            "notes": self.outcome.as_ref().map(|outcome| outcome.notes.clone()).unwrap_or_default(),
            "error": self.outcome.as_ref().err(),
            "digest": self.outcome.as_ref().ok().map(|outcome| &outcome.digest),
        })
    }
}

/// The columns of the table and of CSV.
const COLUMNS: [&str; 8] = ["place", "name", "met", "assigned", "reached", "why", "digest", "link"];

/// Cells in the order of [`COLUMNS`].
fn cells(row: &Row<'_>) -> [String; COLUMNS.len()] {
    let answer = |answer: Option<bool>| answer.map_or("", |yes| if yes { "yes" } else { "no" }).to_owned();
    let Submission { place, name, link, .. } = row.submission;
    let digest = row.outcome.as_ref().map(|outcome| outcome.digest.clone()).unwrap_or_default();
    let (met, why) = (answer(Some(row.is_met())), row.why().join("; "));
    [place.clone(), name.clone(), met, answer(row.is_assigned), answer(row.is_reached), why, digest, link.clone()]
}

fn as_csv(rows: &[Row<'_>]) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let written = writer.write_record(COLUMNS);
    let written = rows.iter().fold(written, |written, row| written.and(writer.write_record(cells(row).map(as_text))));
    let bytes = written.ok().and_then(|()| writer.into_inner().ok());
    String::from_utf8(bytes.expect("memory takes every row")).expect("texts make a text")
}

/// A cell that no spreadsheet takes for a formula, whoever wrote it.
fn as_text(cell: String) -> String {
    let is_formula = cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    if is_formula || cell.starts_with(['\t', '\r', '\n']) { format!("'{cell}") } else { cell }
}

fn as_table(rows: &[Row<'_>]) -> String {
    // What only machines compare is left to them.
    const SHOWN: usize = 6;
    let line = |cells: [String; COLUMNS.len()]| -> Line {
        let [first, rest @ ..] = cells.map(|cell| cell.split_whitespace().collect::<Vec<_>>().join(" "));
        (first, rest.into_iter().take(SHOWN - 1).collect())
    };
    let lines: Vec<Line> =
        std::iter::once(COLUMNS.map(str::to_owned)).chain(rows.iter().map(cells)).map(line).collect();
    let met = rows.iter().filter(|row| row.is_met()).count();
    format!("{}{met} of {}\n", aligned(&lines), rows.len())
}

#[cfg(test)]
mod tests {
    use super::as_text;

    #[test]
    fn no_cell_becomes_a_formula() {
        for cell in ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "\t=1", "\rx", "＝1"] {
            assert_eq!(as_text(cell.to_owned()), format!("'{cell}"));
        }
        for cell in ["Ann", "", "#/s/1a", "a=1", "https://x.example/?s=1a"] {
            assert_eq!(as_text(cell.to_owned()), cell);
        }
    }
}
