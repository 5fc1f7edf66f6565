//! Runs a published experiment, and presents its values beside the published ones.

use super::{Measure, Publication, PublishedRow};
use crate::experiments::chart::{Axis, Mark, Series, Style};
use crate::experiments::explanation::{Explanation, Reason};
use crate::experiments::metrics::quantities;
use crate::experiments::report::{csv, float, named, rounded, tally};
use crate::experiments::sweep::{measurement, open_at_start, open_unscripted};
use crate::experiments::{
    Address, Cell, Choice, Experiment, Figure, Pick, Report, RunId, RunOutcome, Table, Translate, TranslateTo,
};
use crate::run_seed;
use consistory_kernel::Moment;
use consistory_scene::{Arg, Text, text};
use consistory_session::scenario::parse::parse;
use consistory_session::words::args::plain;
use consistory_session::{LiveRun, Opened, Overrides, SessionError, Source, loaded_spec};

pub(crate) struct Reproduction {
    publication: &'static Publication,
    rows: Vec<PublishedRow>,
    /// For each row, the numerator and the denominator of each measure.
    sums: Vec<Vec<f64>>,
    /// For each measure, the number of runs without a value.
    undefined: Vec<usize>,
    halted: usize,
}

/// The values of one measure in one row.
struct RowValues<'a> {
    name: &'a str,
    /// The run that the measured value opens.
    run: Pick,
    published: f64,
    measured: Option<f64>,
}

impl Reproduction {
    pub(crate) fn new(address: &Address) -> Result<Self, SessionError> {
        let publication = Publication::at(address)?;
        let rows = publication.rows();
        for row in &rows {
            loaded_spec(parse(&row.scenario)?.protocol.text)?;
        }
        let sums = vec![vec![0.0; 2 * publication.measures.len()]; rows.len()];
        Ok(Self { publication, rows, sums, undefined: vec![0; publication.measures.len()], halted: 0 })
    }

    fn row_count(&self) -> u32 {
        u32::try_from(self.rows.len()).expect("a table is small")
    }

    /// Iterates over the published and the measured value of one measure, row by row.
    fn values(&self, measure: usize) -> impl Iterator<Item = RowValues<'_>> {
        (0..).zip(&self.rows).zip(&self.sums).map(move |((point, row), sums)| {
            let numerator = sums[2 * measure];
            let denominator = sums[2 * measure + 1];
            RowValues {
                name: &row.name,
                run: Pick { reason: Reason::Measure(measure), ..RunId { point, seed: 1 }.into() },
                published: row.values[measure],
                measured: Some(numerator / denominator).filter(|value| value.is_finite()),
            }
        })
    }
}

impl Experiment for Reproduction {
    fn planned(&self) -> u32 {
        self.row_count() * self.publication.seeds
    }

    fn run(&self, index: u32) -> RunId {
        RunId::interleaved(index, self.row_count(), 1)
    }

    fn execute(&mut self, run: RunId) -> Result<Option<RunOutcome>, SessionError> {
        let scenario = Source::Text(&self.rows[run.point as usize].scenario);
        let outcome = run_seed(scenario, &Overrides::default(), run.seed.into(), &self.publication.metrics())?;
        let measures = self.publication.measures.iter().enumerate();
        let values = measures.flat_map(|(index, measure)| measure.statistic.fraction(&outcome.sample, index)).collect();
        Ok(Some(RunOutcome::of_seed(&outcome, values)))
    }

    fn add(&mut self, run: RunId, outcome: RunOutcome) -> Result<(), SessionError> {
        if outcome.is_halted {
            self.halted += 1;
        } else {
            for (count, fraction) in self.undefined.iter_mut().zip(outcome.values.chunks(2)) {
                let denominator = fraction[1];
                *count += usize::from(denominator == 0.0);
            }
            self.sums[run.point as usize].iter_mut().zip(outcome.values).for_each(|(sum, value)| *sum += value);
        }
        Ok(())
    }

    fn report(&mut self, chart: &str, translate: Translate<'_>) -> Report {
        let word = |key| translate(&Text::key(key));
        let Publication { title, varied, measures, .. } = self.publication;
        let kinds = ["lab.published", "lab.measured"].map(word);
        let names: Vec<String> = self.rows.iter().map(|row| row.name.clone()).collect();

        let rows = names.iter().map(|name| vec![Cell::plain(name)]).collect();
        let mut table = Table { caption: word(title), head: vec![word(varied)], rows };
        for (index, Measure { name, .. }) in measures.iter().enumerate() {
            table.head.extend(kinds.iter().map(|kind| named(translate, &word(name), kind)));
            for (row, RowValues { run, published, measured, .. }) in table.rows.iter_mut().zip(self.values(index)) {
                let measured = measured.map_or_else(Cell::empty, |value| Cell::opening(Some(run), rounded(value)));
                row.extend([Cell::plain(rounded(published)), measured]);
            }
        }

        let shown = self.charts().iter().position(|choice| choice.id == chart).unwrap_or(0);
        let mut published_bars = Vec::new();
        let mut measured_bars = Vec::new();
        for (row, RowValues { name, run, published, measured }) in self.values(shown).enumerate() {
            // A row is one unit high, and has its two bars above and below its centre.
            let bar = |value, top: f64| {
                Mark::area([0.0, value], [top, top + 0.37].map(|y| float(row) + y)).labelled(rounded(value))
            };
            published_bars.push(bar(published, -0.39));
            if let Some(value) = measured {
                measured_bars.push(bar(value, 0.02).opening(Some(run), named(translate, name, &rounded(value))));
            }
        }
        let [published, measured] = kinds;
        let mut series = vec![
            Series::new(Style::Bars, 1, published_bars).named(published),
            Series::new(Style::Bars, 0, measured_bars).named(measured),
        ];
        let notes = [tally("lab.undefined", self.undefined[shown]), tally("lab.halted", self.halted)];
        let sentences: Vec<String> = notes.iter().flatten().map(translate).collect();
        series.extend(sentences.iter().cloned().map(Series::note));
        let figure =
            Figure { x: Axis::numbers(word(measures[shown].name)), y: Axis::categories(word(varied), names), series };
        Report { sentences, figure: Some(figure), tables: vec![table], ..Report::default() }
    }

    fn open(&self, run: RunId) -> Result<Opened<LiveRun>, SessionError> {
        open_at_start(&self.rows[run.point as usize].scenario, &Overrides::default(), run.seed)
    }

    fn open_explained(&self, pick: Pick, translate: TranslateTo<'_>) -> Result<Opened<LiveRun>, SessionError> {
        let Publication { title, varied, measures, seeds, .. } = self.publication;
        let row = &self.rows[pick.run.point as usize];
        let mut opened = open_unscripted(&row.scenario, &Overrides::default(), pick.run.seed)?;
        let run = &mut opened.session;
        let Measure { name, metric: id, .. } =
            measures[if let Reason::Measure(index) = pick.reason { index } else { 0 }];
        let metric = quantities(run).into_iter().map(|(metric, _)| metric).find(|metric| metric.id == id);
        let (seed, runs) = (plain(pick.run.seed), Arg::Number((*seeds).into()));
        let reason = text!("lab.why.published", seed, runs, varied = Arg::Word(varied), row = plain(&row.name));
        let ending = measurement(run, &metric.unwrap_or_else(|| Choice::new(id, Text::key(name))), 0);
        Explanation { title: Text::key(title), reason, varied: Vec::new(), opens_at: Moment::after(0), ending }
            .attach(run, translate);
        Ok(opened)
    }

    fn charts(&self) -> Vec<Choice> {
        self.publication.measures.iter().map(|measure| Choice::new(measure.id, Text::key(measure.name))).collect()
    }

    fn csv(&self) -> Option<String> {
        let rows = self.charts().into_iter().enumerate().flat_map(|(index, measure)| {
            self.values(index).map(move |RowValues { name, published, measured, .. }| {
                let measured = measured.map(|value| value.to_string()).unwrap_or_default();
                vec![measure.id.clone(), name.to_owned(), published.to_string(), measured]
            })
        });
        csv(&["measure", "row", "published", "measured"], rows)
    }

    fn command(&self) -> Option<String> {
        Some(self.publication.commands().collect::<Vec<_>>().join("\n\n"))
    }
}
