//! Tests that the protocols reproduce the published results in [`PUBLICATIONS`].
//!
//! A publication is a table. Each row has a scenario and one published value for each column. A test chooses only the
//! rows, the number of seeds and the tolerances.
//!
//! `sampling` reduces the number of simulated runs when the tests are to be quick.

use crate::{plan, published, report};
use consistory_kernel::MS;
use consistory_lab::experiments::{PUBLICATIONS, Publication, PublishedRow};
use consistory_lab::run_seed;
use consistory_sampling as sampling;
use consistory_session::views::statistics::mean;
use consistory_session::{Overrides, Source};

/// The experiments that have a test of their own below. For the others, one test samples a few runs.
const TESTED: [&str; 11] = [
    "raft-election-time",
    "raft-split-votes",
    "fresh-reads",
    "chain-throughput",
    "rumour-push",
    "rumour-coin",
    "rumour-pull",
    "chord-hops",
    "chord-failures",
    "swim-first-probe",
    "swim-failed-probes",
];

/// The greatest error of a published value that is rounded to two decimal places.
const ROUNDING_ERROR: f64 = 0.005;

/// A row of a publication, under test.
struct Case {
    publication: &'static Publication,
    row_index: u32,
    row: PublishedRow,
}

impl Case {
    fn all(id: &str) -> impl Iterator<Item = Self> {
        let publication = PUBLICATIONS.iter().find(|publication| publication.id == id).expect(id);
        (0..).zip(publication.rows()).map(move |(row_index, row)| Self { publication, row_index, row })
    }

    fn named(id: &str, name: &str) -> Self {
        Self::all(id).find(|case| case.row.name == name).expect(name)
    }

    /// Runs the row with this number of seeds, as the page would. Returns the measured value of each column.
    fn measure(&self, seeds: u32) -> Vec<f64> {
        let id = self.publication.id;
        let mut experiment = plan(&published(self.publication));
        let runs_per_seed = experiment.planned() / self.publication.seeds;
        for index in 0..runs_per_seed * seeds {
            let run = experiment.run(index);
            if run.point == self.row_index {
                // `execute` returns `None` only while a search shrinks a run, which these experiments never do.
                let outcome = experiment.execute(run).expect(id).expect("nothing is shrunk");
                experiment.add(run, outcome).expect("a small result");
            }
        }
        let chart = "";
        let report = report(experiment.as_mut(), chart);
        // The report's sentences warn about runs that halted or had no value, so there must be no sentences.
        assert_eq!(report.sentences, [""; 0], "{id}: every run ends and has a value");

        // The table rounds to four digits, and the CSV does not.
        let csv = experiment.csv().expect("it has data");
        let records = csv::Reader::from_reader(csv.as_bytes()).into_records().flatten();
        let row_name_column = 1;
        let measured_column = 3;
        let of_row = records.filter(|record| record[row_name_column] == self.row.name);
        let values: Vec<f64> = of_row.map(|record| record[measured_column].parse().expect(id)).collect();
        // After the row's name, the table has a published and a measured cell for each value.
        let value_cells = &report.tables[0].rows[self.row_index as usize][1..];
        for (pair, value) in value_cells.chunks(2).zip(&values) {
            let measured = &pair[1];
            let rounding_error = 0.000_5 * value;
            self.assert_near(measured.text.parse().expect(id), *value, rounding_error);
        }
        values
    }

    /// Checks that each column is near its published value. `tolerances` has the relative tolerance of each column.
    #[track_caller]
    fn check(&self, seeds: u32, tolerances: &[f64]) {
        let measured = self.measure(sampling::count(seeds));
        for (column, published) in self.row.values.iter().enumerate() {
            self.assert_near(measured[column], *published, tolerances[column] * published * sampling_factor(seeds));
        }
    }

    #[track_caller]
    fn assert_near(&self, value: f64, expected: f64, tolerance: f64) {
        let place = format!("{}, row {}", self.publication.id, self.row.name);
        assert!((value - expected).abs() <= tolerance, "{place}: {value}, not {expected} ± {tolerance}");
    }

    /// Returns the values of a metric in one run of the row's scenario.
    fn values(&self, overrides: &Overrides, seed: u32, metric: &str) -> Vec<f64> {
        let run = run_seed(Source::Text(&self.row.scenario), overrides, seed.into(), &[metric.to_owned()]);
        run.expect("a valid scenario").sample.values.remove(0)
    }

    /// Returns the value of a metric that must have exactly one.
    fn value(&self, overrides: &Overrides, seed: u32, metric: &str) -> f64 {
        let values = self.values(overrides, seed, metric);
        assert_eq!(values.len(), 1, "{metric} with seed {seed}");
        values[0]
    }
}

/// Returns the standard error of a percentage that is estimated from this number of runs.
fn standard_error(percent: f64, runs: u32) -> f64 {
    (percent * (100.0 - percent) / f64::from(runs)).sqrt()
}

/// Returns the factor by which a standard error grows because `sampling` executes fewer runs than requested. The
/// factor is 1 if all runs are executed.
fn sampling_factor(runs: u32) -> f64 {
    (f64::from(runs) / f64::from(sampling::count(runs))).sqrt()
}

#[test]
fn results_that_need_one_run_are_exact() {
    for publication in PUBLICATIONS.iter().filter(|publication| publication.seeds == 1) {
        for case in Case::all(publication.id) {
            case.check(1, &vec![0.0; case.row.values.len()]);
        }
    }
}

/// This rough test catches an experiment that is set up wrongly, such as with the wrong metric. It runs only the middle
/// row, with a fiftieth of the seeds and a tolerance of 25%.
#[test]
fn a_sample_of_each_other_experiment_is_near_its_published_values() {
    for publication in sampling::of(PUBLICATIONS.iter().filter(|known| known.seeds > 1 && !TESTED.contains(&known.id)))
    {
        let cases: Vec<Case> = Case::all(publication.id).collect();
        let case = &cases[(cases.len() - 1) / 2];
        case.check(publication.seeds.div_ceil(50), &vec![0.25; case.row.values.len()]);
    }
}

#[test]
fn leaders_are_elected_as_fast_as_in_the_dissertation() {
    for case in Case::all("raft-election-time") {
        case.check(4_000, &[0.03, 0.03]);
    }
}

/// Returns the probability of a split vote, if `live` of the `servers` are up. `latency` is given as a fraction of the
/// range of election timeouts.
///
/// The vote splits if so many servers time out within one latency of the first server that no candidate can win a
/// majority. The dissertation's closed form for this is the tail of a binomial distribution:
/// Σ C(live, k) · latency^k · (1 − latency)^(live − k), for k from `live − ⌊servers/2⌋` to `live`.
fn split_vote_probability(live: i32, servers: i32, latency: f64) -> f64 {
    // This is the binomial coefficient C(live, k).
    let choose = |k: i32| (0..k).fold(1.0, |product, i| product * f64::from(live - i) / f64::from(i + 1));
    let k_min = live - servers / 2;
    (k_min..=live).map(|k| choose(k) * latency.powi(k) * (1.0 - latency).powi(live - k)).sum()
}

#[test]
fn first_elections_split_as_often_as_the_closed_form_says() {
    let runs = sampling::count(20_000);
    for (down, latency_ms) in [(1, 1.5), (1, 15.0), (1, 30.0), (2, 30.0)] {
        let case = Case::named("raft-split-votes", &format!("{down} · {latency_ms}ms"));
        // There are 5 servers, and the range of election timeouts is 150 ms wide.
        let exact = 100.0 * split_vote_probability(5 - down, 5, latency_ms / 150.0);
        case.assert_near(case.row.values[0], exact, ROUNDING_ERROR);
        // The measurement may be off by three standard errors.
        case.assert_near(case.measure(runs)[0], exact, 3.0 * standard_error(exact, runs));
    }
}

#[test]
fn reads_are_as_fresh_as_published() {
    const RUNS: u32 = 20_000;
    // The tolerances are in percentage points. Yammer needs a wider tolerance: the paper prints rounded latency
    // parameters, which give 88.7% fresh reads instead of the published 89.3%.
    for (name, tolerance) in [("LinkedIn", 0.3), ("Yammer", 0.8), ("exp", 0.4)] {
        let case = Case::named("fresh-reads", name);
        case.assert_near(case.measure(sampling::count(RUNS))[0], case.row.values[0], tolerance * sampling_factor(RUNS));
    }
}

#[test]
fn reads_from_overlapping_quorums_are_always_fresh() {
    let case = Case::named("fresh-reads", "Yammer");
    let settings = ["read_quorum", "write_quorum"].map(|name| (name.to_owned(), "2".to_owned()));
    let overrides = Overrides { settings: settings.into(), ..Overrides::default() };
    assert_eq!((1..=sampling::count(20_000)).find(|seed| case.value(&overrides, *seed, "stale_reads") != 0.0), None);
}

/// A read is at least k writes behind with probability (C(N−W, R) / C(N, R))^k, if only a quorum of replicas is
/// contacted and there is no repair.
#[test]
fn reads_are_as_far_behind_as_the_closed_form_says() {
    let runs = sampling::count(6_000);
    // A row's name has the number of replicas and the two quorum sizes. `missed` is C(N−W, R) / C(N, R).
    for (name, missed) in [("3 · 1 · 1", 2.0_f64 / 3.0), ("5 · 1 · 2", 3.0 / 5.0), ("3 · 2 · 1", 1.0 / 3.0)] {
        let case = Case::named("versions-behind", name);
        let reads: Vec<_> = (1..=runs).map(|seed| case.value(&Overrides::default(), seed, "versions_behind")).collect();
        // The scenario has six writes, so a read is between 0 and 6 versions behind.
        assert!(reads.iter().all(|behind| behind.fract() == 0.0 && (0.0..=6.0).contains(behind)), "of six writes");
        for (k, published) in (1..).zip(case.row.values) {
            let exact = 100.0 * missed.powi(k);
            let share_k_behind = mean(reads.iter().map(|behind| if *behind >= f64::from(k) { 1.0 } else { 0.0 }));
            let measured = 100.0 * share_k_behind;
            case.assert_near(*published, exact, ROUNDING_ERROR);
            case.assert_near(measured, exact, 3.5 * standard_error(exact, runs));
        }
    }
}

#[test]
fn a_chain_has_its_published_throughput() {
    for case in Case::all("chain-throughput") {
        case.check(5, &[0.05]);
    }
}

/// The parameter k says how long a node keeps spreading a rumour. The three tolerances are for the share of nodes that
/// miss the rumour, the traffic, and the number of rounds.
#[test]
fn rumours_spread_as_published() {
    for k in ["1", "2", "3"] {
        Case::named("rumour-push", k).check(24, &[0.15, 0.05, 0.06]);
    }
    // In this variant, a rumour with k = 1 dies at once.
    for k in ["2", "3"] {
        Case::named("rumour-coin", k).check(30, &[0.15, 0.08, 0.06]);
    }
    Case::named("rumour-pull", "1").check(16, &[0.15, 0.05, 0.06]);
}

/// In a ring of N nodes, a lookup takes about log2(N) / 2 hops.
#[test]
fn chord_takes_half_a_hop_for_each_bit() {
    for case in Case::all("chord-hops") {
        case.check(4, &[0.02]);
    }
}

#[test]
fn a_chord_ring_that_builds_itself_takes_as_few_hops_as_a_stable_one() {
    let scenario = "protocol chord\nset nodes=256 stable=off fix_fingers=1s\nrun 25s\nlookups 2000\nrun 1s";
    let metrics = ["hops", "missed", "lost"].map(str::to_owned);
    let run = run_seed(Source::Text(scenario), &Overrides::default(), 1, &metrics).expect("a valid scenario").sample;
    let stable = Case::named("chord-hops", "256");
    let published = stable.row.values[0];
    stable.assert_near(mean(run.values[0].iter().copied()), published, 0.04 * published);
    // No lookup is missed or lost.
    assert_eq!(run.values[1..], [[0.0], [0.0]]);
}

/// Before any stabilisation, every lookup finds the closest living successor.
#[test]
fn chord_lookups_succeed_when_half_the_nodes_have_failed() {
    for down in sampling::of(["500", "200", "0"]) {
        // The number of hops may be off by 4%, but the number of missed lookups must be exact.
        Case::named("chord-failures", down).check(1, &[0.04, 0.0]);
    }
}

/// Returns a job's mean time in the supermarket model, in which each job joins the shortest of d random queues. The
/// unit is the mean service time.
///
/// With d = `choices` and λ = `utilisation`, the result is 1 + λ^d + λ^(d + d²) + …. A term t is followed by (t · λ)^d.
fn supermarket_time(choices: i32, utilisation: f64) -> f64 {
    let terms = std::iter::successors(Some(1.0), |term: &f64| Some((term * utilisation).powi(choices)));
    terms.take_while(|term| *term > f64::EPSILON).sum()
}

/// The runs are shortened, because a few seconds suffice.
#[test]
fn the_supermarket_has_its_published_times() {
    let until = |seconds: u64| Overrides { until: Some(seconds * 1_000 * MS), ..Overrides::default() };
    for (choices, percent, seconds) in sampling::of([(2, 50, 2), (1, 50, 3), (1, 70, 8), (2, 70, 2), (2, 90, 8)]) {
        let case = Case::named("power-of-d-choices", &format!("{choices} · {percent}%"));
        let exact = supermarket_time(choices, f64::from(percent) / 100.0);
        case.assert_near(case.row.values[0], exact, ROUNDING_ERROR);
        let seed = 1;
        // This metric gives each job's time in thousandths of the mean service time.
        let times = case.values(&until(seconds), seed, "service_times_permille");
        case.assert_near(mean(times.into_iter()) / 1e3, exact, 0.04 * exact);
        // The metric `theory_ms` is a prediction, so the run can end at once. The mean service time is 10 ms.
        case.assert_near(case.value(&until(0), seed, "theory_ms") / 10.0, exact, 0.001 * exact);
    }
}

#[test]
fn swim_detection_time_is_as_published() {
    for case in Case::all("swim-first-probe") {
        case.check(1_500, &[0.06]);
    }
}

/// Returns the percentage of probes that fail if 20% of messages are lost. A probe fails if the direct ping (two
/// messages) fails, and the indirect ping (four messages) through each helper fails too.
fn failed_probes_percent(helpers: i32, share_of_helpers_up: f64) -> f64 {
    let message_arrives = 0.8_f64;
    let direct_ping_fails = 1.0 - message_arrives.powi(2);
    let indirect_ping_fails = 1.0 - share_of_helpers_up * message_arrives.powi(4);
    100.0 * direct_ping_fails * indirect_ping_fails.powi(helpers)
}

#[test]
fn swim_false_positive_rate_is_as_published() {
    for helpers in [0, 1, 3] {
        let case = Case::named("swim-failed-probes", &helpers.to_string());
        let exact = failed_probes_percent(helpers, 1.0);
        case.assert_near(case.row.values[0], exact, 0.05);
        case.assert_near(case.measure(1)[0], exact, 0.06 * exact);
    }
}

#[test]
fn swim_false_positive_rate_rises_when_half_the_helpers_are_down() {
    let mut case = Case::named("swim-failed-probes", "1");
    let crashes = (1..=10).map(|node| format!("\ncrash n{node}")).collect::<Vec<_>>().concat();
    case.row.scenario = case.row.scenario.replace("\nrun", &format!("{crashes}\nrun"));
    let exact = failed_probes_percent(1, 0.5);
    let seed = 1;
    let ppm_per_percent = 1e4;
    case.assert_near(
        case.value(&Overrides::default(), seed, "failed_probes_ppm") / ppm_per_percent,
        exact,
        0.06 * exact,
    );
}
