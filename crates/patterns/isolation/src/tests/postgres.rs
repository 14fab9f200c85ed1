//! Compares the engine with 150 recorded runs of PostgreSQL 15. The first 33 follow the schedules
//! of Martin Kleppmann's Hermitage.

use crate::Isolation;
use lesson::RunMeasurements;
use lesson::run::trace::VerdictStatus;

/// Returns a verdict or a metric as the recording writes it.
fn cell(run: &RunMeasurements, column: &str) -> String {
    match run.verdicts.iter().find(|it| it.name == column).map(|it| &it.status) {
        Some(VerdictStatus::Held) => "holds".into(),
        Some(VerdictStatus::Broken(..)) => "broken".into(),
        Some(other) => format!("{other:?}"),
        None => {
            testing::metric_value(&run.metrics, column).map_or("null".into(), |it| it.to_string())
        }
    }
}

#[test]
fn every_recorded_run_has_the_same_metrics_and_verdicts() {
    let lines = include_str!("../../tests/postgres.tsv").lines().filter(|it| !it.starts_with('#'));
    let table: Vec<Vec<&str>> = lines.map(|line| line.split('\t').collect()).collect();
    let (columns, rows) = table.split_first().expect("a heading");
    assert_eq!(rows.len(), 150);
    for row in rows {
        let run = testing::measure::<Isolation>(row[1].trim_start_matches("isolation?"));
        let found: Vec<String> = columns[2..].iter().map(|column| cell(&run, column)).collect();
        assert_eq!(found, row[2..], "{}: {}\n{:?}", row[0], row[1], &columns[2..]);
    }
}
