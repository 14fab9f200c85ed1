//! A pattern's plain sentences about what happened in a run, called statements. Verdicts and
//! exercise feedback use them. A statement reports the most important broken guarantee, or a metric
//! such as a count, a time or a dollar amount. The fallback is "a guarantee was broken".
//!
//! For example, the learner reads that a ping got no answer, instead of seeing the guarantee's
//! title "Every ping is answered" marked as broken. Likewise, a sentence replaces a metric's label
//! and value.
//!
//! A statement starts in lowercase and has no period, like the text that explains why a guarantee
//! was violated. A statement must be true for every run in which it is shown, whatever the
//! settings.

use super::Phrase;
pub use super::erased::violation_text_by_title;
use super::number_format::format_grouped;
use super::text::capitalize;
use crate::run::verdict::Verdict;

/// A pattern's statements about its guarantees and metrics.
#[derive(Copy, Clone, Debug, Default)]
pub struct Statements {
    pub guarantees: &'static [GuaranteeStatement],
    pub(super) metrics: &'static [MetricStatement],
    pub(super) missing_reasons: &'static [MissingReason],
    /// The shared narrator's title for each fact, and a sentence that it adds, which may be empty.
    pub fact_phrases: &'static [Phrase],
    /// The ids of the adaptive story's parts that tell a crash.
    pub crash_part_ids: &'static [&'static str],
}

/// The reason why a finished run can lack some metrics, and their names.
pub type MissingReason = (&'static str, &'static [&'static str]);

/// The statements for the two outcomes of a guarantee: it was broken, or it was not.
#[derive(Copy, Clone, Debug)]
pub struct GuaranteeStatement {
    guarantee: &'static str,
    happened: &'static str,
    absent: &'static str,
}

/// Declares the statements for the guarantee with this id.
///
/// `happened` describes a violation. A "sometimes" guarantee asks that some state is reached, so
/// for such a guarantee `happened` describes that state.
///
/// `absent` is the negation of `happened`. It must still read well with "yet" appended, unless the
/// guarantee is checked only at the end of a run.
pub const fn guarantee_statement(
    guarantee: &'static str,
    happened: &'static str,
    absent: &'static str,
) -> GuaranteeStatement {
    GuaranteeStatement { guarantee, happened, absent }
}

/// The sentence template that states a metric's value, for feedback on the goals of exercises.
#[derive(Copy, Clone, Debug)]
pub struct MetricStatement {
    pub metric: &'static str,
    pub unit: Unit,
    pub template: &'static str,
    zero: Option<&'static str>,
    unmeasured: Option<&'static str>,
}

/// The unit of a metric.
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub enum Unit {
    /// A count, with the singular and plural of its noun.
    Count(&'static str, &'static str),
    /// Milliseconds.
    Millis,
    /// Dollars.
    Dollars,
}

/// Declares the statement for a metric. The value and its unit replace `{}` in `template`.
pub const fn metric_statement(
    metric: &'static str,
    unit: Unit,
    template: &'static str,
) -> MetricStatement {
    MetricStatement { metric, unit, template, zero: None, unmeasured: None }
}

impl MetricStatement {
    /// Sets the feedback that is shown instead of the template if the metric is 0 and the
    /// exercise's goal requires more.
    pub const fn if_zero(self, text: &'static str) -> MetricStatement {
        MetricStatement { zero: Some(text), ..self }
    }

    /// Sets the feedback that is shown instead of the template if the run has no value for the
    /// metric.
    pub const fn if_unmeasured(self, text: &'static str) -> MetricStatement {
        MetricStatement { unmeasured: Some(text), ..self }
    }

    pub fn text_if_zero(&self) -> Option<&'static str> {
        self.zero
    }

    pub fn text_if_unmeasured(&self) -> Option<&'static str> {
        self.unmeasured
    }

    /// Returns the statement that the metric has this value.
    pub fn describe(&self, value: f64) -> String {
        self.template.replace("{}", &self.with_noun(value))
    }

    /// Returns the template filled in with a bound instead of a value, such as "at least 3
    /// queries". `qualifier` is the text before the number. A count with the bound 0 reads "no
    /// queries", unless the qualifier is "at least".
    pub fn describe_bound(&self, qualifier: &str, bound: f64) -> String {
        let amount = match self.unit {
            Unit::Count(_, many) if bound == 0.0 && qualifier != "at least" => format!("no {many}"),
            _ => format!("{qualifier} {}", self.with_noun(bound)),
        };
        self.template.replace("{}", &amount)
    }

    fn with_noun(&self, value: f64) -> String {
        let amount = self.format_value(value);
        match self.unit {
            Unit::Count(one, _) if value == 1.0 => format!("{amount} {one}"),
            Unit::Count(_, many) => format!("{amount} {many}"),
            Unit::Millis | Unit::Dollars => amount,
        }
    }

    /// Formats a value as "57.5 ms" or "$1,000", or as a bare number if it is a count. Times keep
    /// up to three decimals. With coarser rounding, a time that just misses a goal would read the
    /// same as the goal.
    pub fn format_value(&self, value: f64) -> String {
        let digits = |value: f64| format_grouped(value, ',');
        match self.unit {
            Unit::Count(..) => digits(value),
            Unit::Millis if value >= 1_000.0 => format!("{}\u{a0}s", digits(value / 1_000.0)),
            Unit::Millis => format!("{}\u{a0}ms", digits(value)),
            Unit::Dollars if value < 0.0 => format!("−${}", digits(-value)),
            Unit::Dollars => format!("${}", digits(value)),
        }
    }
}

impl Statements {
    /// Creates a pattern's statements. List the guarantees by importance: if several are broken,
    /// the first one is reported.
    pub const fn new(
        guarantees: &'static [GuaranteeStatement],
        metrics: &'static [MetricStatement],
    ) -> Statements {
        Statements {
            guarantees,
            metrics,
            missing_reasons: &[],
            fact_phrases: &[],
            crash_part_ids: &[],
        }
    }

    /// Returns the index of a guarantee in `guarantees`. A lower index means more important.
    pub fn importance_rank(&self, guarantee: &str) -> Option<usize> {
        self.guarantees.iter().position(|it| it.guarantee == guarantee)
    }

    /// Returns the most important verdict: the one whose guarantee is listed first. A guarantee
    /// that is not listed at all ranks before the listed ones.
    pub fn most_important<'v>(
        &self,
        verdicts: impl Iterator<Item = &'v Verdict>,
    ) -> Option<&'v Verdict> {
        verdicts.min_by_key(|verdict| self.importance_rank(verdict.name))
    }

    /// Returns the statement that a guarantee was broken, or that a "sometimes" state was reached.
    pub fn happened_text(&self, guarantee: &str) -> Option<&'static str> {
        Some(self.guarantees[self.importance_rank(guarantee)?].happened)
    }

    /// Returns the opposite of [`Statements::happened_text`].
    pub fn absent_text(&self, guarantee: &str) -> Option<&'static str> {
        Some(self.guarantees[self.importance_rank(guarantee)?].absent)
    }

    /// Returns the statement that a guarantee was broken. If the pattern declares none, returns a
    /// generic statement that quotes `title`.
    pub fn violation_text(&self, guarantee: &str, title: &str) -> String {
        let quoted = || format!("a guarantee was broken (“{title}”)");
        self.happened_text(guarantee).map_or_else(quoted, str::to_string)
    }

    /// Returns the statement that the guarantee of `verdict` was broken, with its first letter
    /// capitalized.
    pub fn violation_headline(&self, verdict: &Verdict) -> String {
        capitalize(&self.violation_text(verdict.name, verdict.title))
    }

    /// Returns the reason why a finished run has no value for `metric`, if the pattern names one.
    pub fn missing_reason(&self, metric: &str) -> Option<&'static str> {
        Some(self.missing_reasons.iter().find(|(_, metrics)| metrics.contains(&metric))?.0)
    }

    pub fn metric_statement(&self, metric: &str) -> Option<&'static MetricStatement> {
        self.metrics.iter().find(|it| it.metric == metric)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_written_with_their_unit() {
        for (unit, value, text) in [
            (Unit::Count("query", "queries"), 1.0, "1 query"),
            (Unit::Count("query", "queries"), 1_350.0, "1,350 queries"),
            (Unit::Millis, 57.5, "57.5\u{a0}ms"),
            (Unit::Millis, 4_899.0, "4.899\u{a0}s"),
            (Unit::Dollars, 1_000.0, "$1,000"),
            (Unit::Dollars, -40.0, "−$40"),
        ] {
            assert_eq!(metric_statement("metric", unit, "{}").describe(value), text);
        }
    }

    #[test]
    fn a_guarantee_without_a_statement_is_quoted() {
        let text = Statements::default().violation_text("echo", "Every ping is answered");
        assert_eq!(text, "a guarantee was broken (“Every ping is answered”)");
    }
}
