//! Parses and aggregates benchmark output: one line per measurement, with its name and samples.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use crate::table::Row;

/// Samples by measurement name.
pub type Samples = BTreeMap<String, Vec<f64>>;

/// The samples of all rounds, and the error if a round failed.
#[derive(Default)]
pub struct Results {
    by_name: Samples,
    error: Option<String>,
}

impl Results {
    pub fn append(&mut self, round: &Result<Samples, String>) {
        match round {
            Ok(measurements) => {
                for (name, samples) in measurements {
                    self.by_name.entry(name.clone()).or_default().extend(samples);
                }
            }
            Err(reason) => self.error = Some(reason.clone()),
        }
    }

    pub fn row(&self, label: &str, unit: &'static str, name: &str) -> Row {
        match self.by_name.get(name) {
            Some(samples) => Row::new(label, unit, samples.clone()),
            None => {
                let absent = || format!("The engine does not tell its `{name}`.");
                Row::missing(label, self.error.clone().unwrap_or_else(absent))
            }
        }
    }

    /// Returns the samples of a measurement, or an empty slice if it was not taken.
    pub fn samples(&self, name: &str) -> &[f64] {
        self.by_name.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the measurement names that begin with `start`, without that prefix.
    pub fn names_with_prefix<'f>(&'f self, start: &'f str) -> impl Iterator<Item = &'f str> {
        self.by_name.keys().filter_map(move |name| name.strip_prefix(start))
    }
}

/// Returns the ratio of each measurement's median in `one` to its median in `other`.
pub fn compare(one: &Samples, other: &Samples) -> Samples {
    let ratio = |(name, samples): (&String, &Vec<f64>)| {
        Some((name.clone(), vec![median(samples) / median(other.get(name)?)]))
    };
    one.iter().filter_map(ratio).collect()
}

/// Runs `program` and parses its output.
pub fn run(program: &Path, args: &[&str]) -> Result<Samples, String> {
    let failed = |why: &str| format!("`{}` failed: {why}.", program.display());
    let output =
        Command::new(program).args(args).output().map_err(|error| failed(&error.to_string()))?;
    if output.status.success() {
        parse(&String::from_utf8_lossy(&output.stdout))
    } else {
        Err(failed(&output.status.to_string()))
    }
}

/// Parses a report in which each line has a name followed by samples.
pub fn parse(report: &str) -> Result<Samples, String> {
    let mut measurements = Samples::new();
    for line in report.lines() {
        let mut words = line.split_whitespace();
        let name = words.next().unwrap_or_default().to_owned();
        let samples: Result<Vec<f64>, _> = words.map(str::parse).collect();
        let samples = samples.map_err(|error| format!("`{line}` is no figure: {error}."))?;
        measurements.insert(name, samples);
    }
    Ok(measurements)
}

pub fn median(samples: &[f64]) -> f64 {
    let mut sorted = samples.to_vec();
    sorted.sort_by(f64::total_cmp);
    sorted.get(sorted.len() / 2).copied().unwrap_or(f64::NAN)
}

#[cfg(test)]
mod tests {
    use super::{Results, compare, parse};

    #[test]
    fn a_line_is_a_name_and_its_samples() {
        let measurements = parse("seek_ms 0.5 1.5 0.7\nchecks/quorum 81234.5\n").unwrap();
        assert_eq!(measurements["seek_ms"], [0.5, 1.5, 0.7]);
        assert_eq!(measurements["checks/quorum"], [81234.5]);
        assert!(parse("thread 'main' panicked").unwrap_err().contains("`thread 'main' panicked`"));
    }

    #[test]
    fn rounds_are_compared_by_their_medians() {
        let [one, other] = ["a 2 9 4\nb 1", "a 8 1 9"].map(|report| parse(report).unwrap());
        assert_eq!(compare(&one, &other), parse("a 0.5").unwrap());
    }

    #[test]
    fn figures_are_found_by_the_start_of_their_names() {
        let mut results = Results::default();
        results.append(&parse("checks/lease 1\nchecks/quorum 2\nseek_ms 3"));
        assert_eq!(results.names_with_prefix("checks/").collect::<Vec<_>>(), ["lease", "quorum"]);
    }
}
