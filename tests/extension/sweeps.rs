//! What a pattern outside the crate declares to be measured over a parameter is measured, with
//! intervals, beside its own theory; a chart and a table come of it.

use super::Ring;
use measure::survey::Survey;
use patternscope::lesson::{
    AnyLesson, AxisScale, LessonAdapter, Metric, Plot, Run, Setting, Sweep, TheoreticalMean,
};
use patternscope::sim::{Protocol, Time};
use patternscope::view::chart::sweep::{Graph, GraphLine, graph};

/// When the first piece of work begins.
pub(super) const BEGIN: Time = Time(1_000);

pub(super) const ALL: &[Sweep] = &[Sweep {
    name: "pace",
    title: "How long a piece of work takes in a larger ring",
    watch: "A piece is the work itself, and the way of the token to the next station.",
    claim_number: 1,
    base_query: "rounds=2",
    over: "nodes",
    values: &["2", "4", "8", "16"],
    x_scale: AxisScale::Log,
    declared_series: &[
        Setting { name: "2 ms of work", link: "" },
        Setting { name: "8 ms of work", link: "work=8ms" },
    ],
    plots: &[Plot::of("piece_ms")],
    seeds: 40,
}];

pub(super) fn metrics(run: &Run<'_, Ring>) -> Vec<Metric> {
    let worked: u32 = run.world.nodes().map(|(_, node)| node.worked).sum();
    let took = run.event_times.last().map(|last| last.since(BEGIN).as_ms());
    let each = took.filter(|_| worked > 0).map(|took| took / f64::from(worked));
    vec![
        Metric::new("worked", "Pieces of work", Some(f64::from(worked))),
        Metric::new("piece_ms", "For a piece of work, ms", each),
    ]
}

/// The work, and the mean of 3 to 7 ms from each piece to the next: there is no way after the last.
pub(super) fn theory(ring: &Ring) -> Vec<TheoreticalMean> {
    let pieces = f64::from(ring.rounds) * ring.cast().len() as f64;
    let mean = ring.work.as_ms() + 5.0 * (pieces - 1.0) / pieces;
    vec![TheoreticalMean { metric: "piece_ms", mean, derivation: "work + mean delay" }]
}

#[test]
fn what_is_declared_is_measured_beside_theory() {
    let (lesson, sweep) = (LessonAdapter::<Ring>::new(), &ALL[0]);
    let mut survey = Survey::from_sweep(&lesson, sweep);
    let runs = std::iter::from_fn(|| survey.advance(&lesson).then_some(())).count();
    assert_eq!(runs, 2 * 4 * 40);
    let plot = &sweep.plots[0];
    for row in survey.rows() {
        let seen = row.summary(plot).expect("measured");
        let theory = row.prediction_for("piece_ms").expect("it has a theory").mean;
        assert!(seen.contains(theory, seen.margin()), "{}: {seen:?}, theory {theory}", row.value);
        assert!(seen.margin() > 0.0 && seen.margin() < 0.5, "{seen:?}");
        let typical = row.typical_run(plot).expect("a run");
        assert_eq!(lesson.run(&typical).complaints, []);
    }
    let table = survey.table(sweep);
    assert!(table.contains("nodes") && table.contains("8 ms of work"), "{table}");
    assert!(table.contains("theory: work + mean delay"), "{table}");
}

/// From the survey to a drawing: as the page does it.
#[test]
fn what_is_measured_is_drawn() {
    let (lesson, sweep) = (LessonAdapter::<Ring>::new(), &ALL[0]);
    let mut survey = Survey::from_sweep(&lesson, &Sweep { seeds: 5, ..*sweep });
    while survey.advance(&lesson) {}
    let plot = &sweep.plots[0];
    let lines = survey.curves.iter().map(|line| GraphLine {
        name: line.name.to_string(),
        data_points: line
            .rows
            .iter()
            .map(|row| (row.summary(plot), row.prediction_for(plot.metric).map(|it| it.mean)))
            .collect(),
    });
    let rows = &survey.curves[0].rows;
    let values = rows.iter().map(|row| (row.value.clone(), row.numeric_value.map(|it| it as f64)));
    let drawn = Graph {
        title: survey.label(plot.metric).to_string(),
        x_values: values.collect(),
        x_spacing: sweep.x_scale,
        lines: lines.collect(),
        ..Graph::default()
    };
    let plotted = graph(&drawn, 280.0, 160.0);
    assert_eq!(plotted.marker_positions.len(), 8);
    assert!(
        plotted.drawing.label.starts_with("For a piece of work, ms"),
        "{}",
        plotted.drawing.label
    );
    let xs: Vec<f64> = plotted.marker_positions[..4].iter().map(|(.., at)| at.x).collect();
    let steps: Vec<f64> = xs.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert!(steps.iter().all(|step| (step - steps[0]).abs() < 1e-9), "doubling: {xs:?}");
}
