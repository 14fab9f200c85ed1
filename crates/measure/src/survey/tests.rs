//! Tests surveys ("Many runs" in the lab) on the quorum pattern. The tests cover both ad hoc
//! surveys of a link and surveys that a pattern declares.

use super::*;
use crate::patterns::catalog;
use lesson::Setting;

fn survey(query: &str, vary: Option<&str>, runs: u32) -> Survey {
    let (catalog, link) = (catalog(), Link::parse(query));
    let lesson = catalog.get(&link.pattern).expect("a pattern");
    let mut survey = Survey::new(lesson, &link, vary, runs);
    while survey.advance(lesson) {}
    survey
}

#[test]
fn measurements_match_the_theory() {
    let probe = "quorum?n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off";
    for (query, vary) in [
        (format!("{probe}&contact=quorum"), Some("w")),
        (probe.to_string(), Some("r")),
        (format!("{probe}&after=3ms"), None),
        (format!("{probe}&latency=linkedin-disk&n=4&w=2"), None),
        (format!("{probe}&latency=wan&n=4&w=2"), None),
    ] {
        let runs = effort::by_level(400, 2_000, 2_000);
        for row in survey(&query, vary, runs).rows() {
            assert!(!row.theoretical_means.is_empty(), "{query}");
            for theory in &row.theoretical_means {
                let measured = row.summary(&Plot::of(theory.metric)).expect("measured");
                // The theoretical value is itself estimated from 5,000 samples, so both values have
                // a sampling error. Allow four standard errors of their difference. One margin is
                // about two standard errors.
                let tolerance =
                    2.0 * measured.margin() * (1.0 + f64::from(runs) / 5_000.0).sqrt() + 0.002;
                let off = (measured.mean - theory.mean).abs();
                assert!(off < tolerance, "{query} {}: {measured:?} ≠ {theory:?}", row.value);
            }
        }
    }
}

#[test]
fn a_pattern_is_measured_without_its_story() {
    let bare = |query: &str, measure: &str| {
        Survey::workload_link(&Link::parse(query), measure).map(|link| link.to_string())
    };
    let probe = Some("/quorum?n=3&workload=probe".to_string());
    assert_eq!(bare("quorum?n=3&do=12ms.crash.B&skip=2&at=4", "workload=probe"), probe);
    assert_eq!(bare("quorum?workload=probe&do=12ms.crash.B", "workload=probe"), None);
    assert_eq!(bare("quorum", ""), None);
}

#[test]
fn rows_advance_round_robin_until_done() {
    let (catalog, link) = (catalog(), Link::parse("quorum?n=3&at=4"));
    let lesson = catalog.get("quorum").expect("a pattern");
    let mut survey = Survey::new(lesson, &link, Some("w"), 2);
    let values: Vec<&str> = survey.rows().map(|row| row.value.as_str()).collect();
    assert_eq!(values, ["1", "2", "3"]);
    assert!(survey.advance(lesson) && survey.advance(lesson));
    let done: Vec<u32> = survey.rows().map(|row| row.completed_runs).collect();
    assert_eq!(done, [1, 1, 0]);
    let steps = std::iter::from_fn(|| survey.advance(lesson).then_some(())).count();
    assert_eq!((steps, survey.progress()), (4, 1.0));
    let first = survey.rows().next().expect("a row");
    assert_eq!(first.summary(&Plot::of("no such metric")), None);
}

const SWEEP: Sweep = Sweep {
    name: "latency",
    title: "What a larger quorum costs",
    watch: "",
    claim_number: 7,
    base_query: "workload=probe&latency=exponential&n=4&do=1ms.crash.D&r=1",
    over: "w",
    values: &["1", "2", "4"],
    x_scale: AxisScale::Linear,
    declared_series: &[
        Setting { name: "as it is", link: "" },
        Setting { name: "n = 5", link: "n=5&do=1ms.crash.E" },
    ],
    plots: &[Plot::of("write_latency_ms"), Plot::share("fresh")],
    seeds: 9,
};

/// A survey that a pattern declares (a `Sweep`) plots one line for each of its `Setting`s. Its
/// results equal those of running each link separately.
#[test]
fn a_declared_survey_is_made_of_links() {
    let catalog = catalog();
    let lesson = catalog.get("quorum").expect("a pattern");
    let mut survey = Survey::from_sweep(lesson, &SWEEP);
    assert_eq!(survey.label("fresh"), "", "nothing is known before the first run");
    while survey.advance(lesson) {}
    let metrics = lesson.run(&Link::parse("quorum?workload=probe")).metrics;
    let fresh = metrics.iter().find(|metric| metric.name == "fresh").expect("a metric");
    assert_eq!(survey.label("fresh"), fresh.label);
    let links: Vec<String> =
        survey.curves.iter().map(|line| line.rows[2].link(1).to_string()).collect();
    let base = "/quorum?workload=probe&latency=exponential&";
    assert_eq!(links[0], format!("{base}n=4&r=1&w=4&seed=1&do=1ms.crash.D"));
    assert_eq!(links[1], format!("{base}n=5&r=1&w=4&seed=1&do=1ms.crash.D~1ms.crash.E"));
    for row in survey.rows() {
        let figure = |seed: u32, name: &str| {
            let trace = lesson.run(&row.link(seed));
            trace.metrics.iter().find(|metric| metric.name == name).and_then(|one| one.value)
        };
        let measured: Vec<f64> = (1..=9).filter_map(|seed| figure(seed, "fresh")).collect();
        assert_eq!(row.samples.get("fresh").map_or(&[][..], |one| &one.figures), measured);
        if let Some(typical) = row.typical_run(&SWEEP.plots[0]) {
            let all: Vec<f64> =
                (1..=9).filter_map(|seed| figure(seed, "write_latency_ms")).collect();
            let mean = all.iter().sum::<f64>() / all.len() as f64;
            let least = all.iter().map(|value| (value - mean).abs()).fold(f64::MAX, f64::min);
            let seed = typical.param("seed").and_then(|it| it.parse().ok()).expect("a seed");
            let value_of_seed = figure(seed, "write_latency_ms").expect("a figure");
            assert!(
                (value_of_seed - mean).abs() <= least + 1e-9,
                "{typical}: {value_of_seed}, mean {mean}"
            );
            assert!(survey.contains_run(&typical));
        }
    }
    assert!(!survey.contains_run(&Link::parse("quorum?n=4")));
    let mut again = Survey::from_sweep(lesson, &SWEEP);
    while again.advance(lesson) {}
    assert_eq!(survey, again, "the same seeds give the same results");
}
