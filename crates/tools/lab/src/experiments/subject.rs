//! [`Subject`]: the run that an experiment starts from, and the choices that it offers.

use crate::experiments::address::source;
use crate::experiments::{Address, Tool, causes, metrics, sweep};
use crate::{Bounds, Indicator};
use consistory_kernel::{MS, Moment, Time};
use consistory_protocol_api::notation::duration_text;
use consistory_scene::Text;
use consistory_session::scenario::TIME_MAX;
use consistory_session::what_if::suggested_values;
use consistory_session::{LiveRun, Overrides, Session, SessionError, TOUR, gallery, open_run_in_slices};

/// What a sweep uses in place of the home page's tour. The tour forces a timeout, so its election ignores the parameters.
const INSTEAD_OF_TOUR: &str = "#/p/raft/start";

/// An option of a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// Its value in an [`Address`].
    pub id: String,
    /// What the reader sees.
    pub name: Text,
}

impl Choice {
    /// Creates an option.
    pub fn new(id: impl Into<String>, name: Text) -> Self {
        Self { id: id.into(), name }
    }
}

/// The run in the field `run` of an address.
pub struct Subject {
    /// The run with its own cursor, simulated at least until the time in the field `end`.
    pub run: LiveRun,
    /// The same run at time 0, on which an expectation is cheap to evaluate.
    pub(crate) start: LiveRun,
}

impl Subject {
    /// Opens the run in slices.
    pub async fn open(address: &Address) -> Result<Self, SessionError> {
        let open = async |run: &str, until| {
            open_run_in_slices(source(run), &Overrides { until, ..Overrides::default() }).await
        };
        let mut run = open(address.get("run"), None).await?.session;
        if let Some(end) = address.duration("end")?.filter(|end| *end > run.timeline().tip().time()) {
            let cursor = run.timeline().moment();
            run.seek_in_slices(Moment::after(end)).await;
            run.seek(cursor);
        }
        Ok(Self { run, start: open(&sweep::without_cursor(address.get("run")), Some(0)).await?.session })
    }

    /// Returns an address whose subject is the run with this link, as far as it has been simulated.
    pub fn address_of(mut address: Address, link: String, end: Time) -> Address {
        if address.tool == Tool::Sweep && sweep::without_cursor(&link).strip_prefix("#/p/") == Some(TOUR) {
            return address.or("metric", metrics::FIRST_LEADER).with("run", [INSTEAD_OF_TOUR]);
        }
        if address.duration("end").is_ok_and(|earlier| earlier.is_some_and(|earlier| earlier != end)) {
            // These were chosen for another part of the run.
            address = address.with("until", None::<&str>).with("property", None::<&str>);
        }
        // With other seeds, the same events may take longer.
        let until = end.next_multiple_of(500 * MS).clamp(1_000 * MS, TIME_MAX);
        address.or("until", duration_text(until)).with("end", [duration_text(end)]).with("run", [link])
    }

    /// Returns an address about another run of the same protocol, without the fields that depend on the run.
    pub fn replace(address: Address, run: &str) -> Address {
        let cleared = ["end", "until", "property", "from"].into_iter();
        cleared.fold(address, |address, name| address.with(name, None::<&str>)).with("run", [run])
    }

    /// Returns the protocol's scenarios. If `run` is one of them, it is that one's id.
    pub fn scenarios(&self, run: &str) -> Vec<Choice> {
        let scenario = sweep::without_cursor(run);
        let items = gallery().iter().filter(|item| item.protocol == self.run.protocol());
        let choice =
            |link: String, title: &Text| Choice::new(if link == scenario { run } else { &link }, title.clone());
        items.map(|item| choice(format!("#/p/{}", item.id), &item.title)).collect()
    }

    /// Gives the missing fields of every tool the values that suit this run.
    pub fn complete(&self, address: Address) -> Address {
        let violated = self.violations().into_iter().next().map(|property| property.id);
        let setup = self.run.setup();
        let mutant = setup.spec.mutants.iter().enumerate().find(|(index, _)| setup.mutants >> index & 1 == 1);
        let broken = violated.as_deref().or(mutant.map(|(_, mutant)| mutant.breaks));
        let mut quantities = metrics::quantities(&self.run);
        // Only an address made from the open run has an `end`. Any other comes from a link, whose default metric must
        // stay what it was before `FIRST_LEADER` existed.
        let is_from_open_run = !address.get("end").is_empty();
        quantities.retain(|(metric, values)| {
            if metric.id == metrics::FIRST_LEADER { is_from_open_run } else { values.iter().any(|value| *value > 0.0) }
        });
        let measured = quantities.into_iter().min_by_key(|(metric, _)| metric.id != metrics::FIRST_LEADER);
        let indicator = violated.as_ref().map(|id| Indicator::Violated(id).to_string());
        let metric = indicator.or(measured.map(|(metric, _)| metric.id));
        let goals = self.named_goals();
        let goal = goals.iter().find(|goal| goal.id.strip_suffix(" violated") == broken).or(goals.first());
        address
            .or("metric", metric.unwrap_or_else(|| "messages".to_owned()))
            .or("seeds", format!("1..{}", sweep::SEEDS))
            .or("goal", goal.map_or("", |goal| &goal.id))
            .or("from", "start")
            .or("within", duration_text(Bounds::default().within))
            .or("seed", "1")
            .or("runs", crate::SEARCH_RUNS.to_string())
            .or("property", violated.unwrap_or_default())
            .or("futures", causes::FUTURES.to_string())
    }

    /// Returns the numeric metrics.
    pub fn quantities(&self) -> Vec<Choice> {
        let mut quantities: Vec<_> = metrics::quantities(&self.start).into_iter().map(|(metric, _)| metric).collect();
        quantities.sort_by_key(|metric| metric.id != metrics::FIRST_LEADER);
        quantities
    }

    /// Returns the metrics that tell whether a run violates or reaches a property.
    pub fn indicators(&self) -> Vec<Choice> {
        metrics::indicators(&self.start).into_iter().map(|(_, metric)| metric).collect()
    }

    /// Returns the violated properties, the earliest first.
    pub fn violations(&self) -> Vec<Choice> {
        let checks = self.start.checks();
        let timeline = self.run.timeline();
        let violations = timeline.tip().violations().iter();
        let ids = violations.filter_map(|violation| timeline.spec.properties.get(usize::from(violation.property)));
        let checks = ids.filter_map(|property| checks.iter().find(|check| check.id == property.id));
        checks.map(|check| Choice::new(check.id, check.name.clone())).collect()
    }

    /// Returns the parameters that a sweep can vary, each with some values to start from.
    pub fn parameters(&self) -> Vec<(Choice, String)> {
        let parameters = self.start.parameters().into_iter().filter(|parameter| parameter.name != "seed");
        parameters.map(|one| (Choice::new(one.name, one.label.clone()), suggested_values(&one).join(", "))).collect()
    }
}
