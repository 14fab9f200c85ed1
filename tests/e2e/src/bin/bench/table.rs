//! Prints the table of results, and decides whether a measurement meets its target. Each target is
//! set in the file that reports the measurement, such as `first_visit.rs`.
//!
//! A row is printed as soon as it is measured. A failed measurement gets a row with the reason.
//! Progress goes to stderr, so that stdout contains only the table.

use std::io::{self, Write};
use std::panic::{self, AssertUnwindSafe};

/// Width of the name column. It is fixed, because the longest name is known only at the end.
const WIDTH: usize = 60;

pub struct Row {
    label: String,
    unit: &'static str,
    samples: Result<Vec<f64>, String>,
    target: Option<Target>,
}

/// The target for the median.
#[derive(Clone, Copy)]
enum Target {
    AtMost(f64),
    AtLeast(f64),
}

impl Target {
    fn is_met(self, value: f64) -> bool {
        match self {
            Target::AtMost(most) => value <= most,
            Target::AtLeast(least) => value >= least,
        }
    }

    /// Formats the two table cells for the target and whether it is met.
    fn cells(self, [min, median, max]: [f64; 3]) -> String {
        let (sign, target, best) = match self {
            Target::AtMost(most) => ('≤', most, min),
            Target::AtLeast(least) => ('≥', least, max),
        };
        let met = match self {
            _ if self.is_met(median) => "yes",
            _ if self.is_met(best) => "at best",
            _ => "NO",
        };
        let cells = format!("{:>12}  {met}", format!("{sign} {}", format_number(target)));
        if target == 0.0 {
            return cells;
        }
        format!("{cells}, {:.0} % of it", median * 100.0 / target)
    }
}

impl Row {
    pub fn new(label: &str, unit: &'static str, samples: Vec<f64>) -> Self {
        let samples =
            if samples.is_empty() { Err("Nothing was measured.".to_owned()) } else { Ok(samples) };
        Self { label: label.to_owned(), unit, samples, target: None }
    }

    /// Returns a row of durations in frames at 60 Hz.
    pub fn frames(label: &str, ms: Vec<f64>) -> Self {
        Self::new(label, "frames", ms.into_iter().map(|ms| ms / (1_000.0 / 60.0)).collect())
    }

    /// Returns a row for a measurement that failed for `reason`.
    pub fn missing(label: &str, reason: String) -> Self {
        Self { label: label.to_owned(), unit: "", samples: Err(reason), target: None }
    }

    /// Sets an upper bound for the median. On a busy machine the best run may be more informative,
    /// so the table also reports when only the best run meets the target.
    pub fn at_most(self, most: f64) -> Self {
        Self { target: Some(Target::AtMost(most)), ..self }
    }

    /// Sets a lower bound for the median. The best run is reported as for `at_most`.
    pub fn at_least(self, least: f64) -> Self {
        Self { target: Some(Target::AtLeast(least)), ..self }
    }

    fn line(&self) -> String {
        let Self { label, unit, samples, target } = self;
        let samples = match samples {
            Ok(samples) => samples,
            Err(reason) => return format!("{label:WIDTH$}  not measured: {}", one_line(reason)),
        };
        let spread = spread(samples);
        let [min, median, max] = spread.map(format_number);
        let target = target.map(|target| target.cells(spread)).unwrap_or_default();
        format!("{label:WIDTH$}  {unit:8}{min:>11}{median:>11}{max:>11}{target}")
    }
}

/// The results table, printed incrementally.
pub struct Table(());

impl Table {
    pub fn begin() -> Self {
        print(&format!(
            "{:WIDTH$}  {:8}{:>11}{:>11}{:>11}{:>12}  {}",
            "", "", "min", "median", "max", "aim", "met"
        ));
        Self(())
    }

    pub fn add(&self, row: &Row) {
        print(&row.line());
    }

    /// Adds the rows of one measurement or, if it fails, one row with the reason.
    pub fn measure(&self, label: &str, measure: impl FnOnce() -> Result<Vec<Row>, String>) {
        match catch_panic(measure) {
            Ok(rows) => rows.iter().for_each(|row| self.add(row)),
            Err(reason) => self.add(&Row::missing(label, reason)),
        }
    }
}

/// Runs `measure` and converts a panic to an error, because `Page` panics with a message when an
/// action fails.
pub fn catch_panic<T>(measure: impl FnOnce() -> Result<T, String>) -> Result<T, String> {
    panic::catch_unwind(AssertUnwindSafe(measure)).unwrap_or_else(|panic| {
        let text = panic.downcast_ref::<String>().cloned();
        let text = text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned()));
        Err(text.unwrap_or_else(|| "The measurement broke off.".to_owned()))
    })
}

/// Prints a line and ignores write errors, because a closed pipe (as with `head`) is not a failure.
fn print(line: &str) {
    let mut out = io::stdout();
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn spread(samples: &[f64]) -> [f64; 3] {
    let mut sorted = samples.to_vec();
    sorted.sort_by(f64::total_cmp);
    let at = |index: usize| sorted.get(index).copied().unwrap_or(f64::NAN);
    [at(0), at(sorted.len() / 2), at(sorted.len().saturating_sub(1))]
}

/// Formats a number with at least three digits: 0.123, 1.23, 12.3, 123, 12,345.
fn format_number(value: f64) -> String {
    match value {
        _ if value < 1.0 && value != 0.0 => format!("{value:.3}"),
        _ if value.fract() == 0.0 || value >= 100.0 => with_thousands(value.round() as u64),
        _ if value < 10.0 => format!("{value:.2}"),
        _ => format!("{value:.1}"),
    }
}

fn with_thousands(value: u64) -> String {
    match value {
        0..1_000 => value.to_string(),
        _ => format!("{},{:03}", with_thousands(value / 1_000), value % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::{Row, catch_panic, format_number, spread};

    #[test]
    fn numbers_have_three_digits_or_more() {
        let cases = [(0.0, "0"), (0.1234, "0.123"), (4.0, "4"), (4.567, "4.57"), (45.67, "45.7")];
        let large = [(456.7, "457"), (4_567.8, "4,568"), (1_000_000.0, "1,000,000")];
        for (value, text) in cases.into_iter().chain(large) {
            assert_eq!(format_number(value), text);
        }
    }

    #[test]
    fn a_target_is_met_by_the_median() {
        assert_eq!(spread(&[3.0, 1.0, 9.0]), [1.0, 3.0, 9.0]);
        let row = || Row::new("a", "ms", vec![3.0, 1.0, 9.0]);
        for (row, target) in [
            (row().at_most(4.0), "≤ 4  yes, 75 % of it"),
            (row().at_most(2.0), "≤ 2  at best, 150 % of it"),
            (row().at_most(0.5), "≤ 0.500  NO, 600 % of it"),
            (row().at_most(0.0), "≤ 0  NO"),
            (row().at_least(2.0), "≥ 2  yes, 150 % of it"),
            (row().at_least(4.0), "≥ 4  at best, 75 % of it"),
            (row().at_least(12.0), "≥ 12  NO, 25 % of it"),
        ] {
            assert!(row.line().ends_with(target), "{}", row.line());
        }
    }

    #[test]
    fn a_failed_measurement_is_one_line_with_the_reason() {
        let line = Row::missing("memory", "It exports\n  none.".to_owned()).at_most(1.0).line();
        assert!(line.starts_with("memory "), "{line}");
        assert!(line.ends_with("not measured: It exports none."), "{line}");
        assert!(Row::new("a", "ms", Vec::new()).line().contains("not measured"));
    }

    #[test]
    fn a_measurement_that_panics_has_a_reason() {
        let panics = |sentence: &str| catch_panic::<()>(|| panic!("{sentence}"));
        assert_eq!(panics("The page is gone."), Err("The page is gone.".to_owned()));
        assert_eq!(catch_panic(|| Ok(1)), Ok(1));
    }
}
