//! A [`Figure`] is one number that is read from a run, with its unit and its better direction.

use super::has_fact;
use crate::lesson::Metric;
use crate::lesson::number_format::format_grouped;
use crate::run::trace::{Trace, Verdict, VerdictStatus};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The origin of a figure. Metrics and guarantees are measured without a trace, which is several
/// times as fast.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[allow(unpredictable_function_pointer_comparisons, reason = "only columns are compared")]
pub enum FigureSource {
    /// The metric with this name.
    Metric(Cow<'static, str>),
    /// 1 if the guarantee with this name is broken, and otherwise 0.
    Broken(Cow<'static, str>),
    /// Number of messages sent.
    Messages,
    /// Number of bytes sent.
    Bytes,
    /// Number of notes with this fact.
    Facts(Cow<'static, str>),
    /// The milliseconds from the last intervention before the first note with this fact to that
    /// note.
    WaitFor(Cow<'static, str>),
    /// Any function of the trace. It cannot be sent to a worker, so a column cannot use it.
    #[serde(skip)]
    Of(fn(&Trace) -> Option<f64>),
}

impl FigureSource {
    /// Whether reading it takes a trace.
    pub fn needs_trace(&self) -> bool {
        !matches!(self, FigureSource::Metric(_) | FigureSource::Broken(_))
    }

    /// Reads it from a run that was measured without a trace.
    pub fn measured(&self, metrics: &[Metric], verdicts: &[Verdict]) -> Option<f64> {
        match self {
            FigureSource::Metric(name) => metrics.iter().find(|it| it.name == name)?.value,
            FigureSource::Broken(name) => {
                let is_broken = |it: &Verdict| matches!(it.status, VerdictStatus::Broken(..));
                Some(u8::from(verdicts.iter().any(|it| it.name == name && is_broken(it))).into())
            }
            _ => None,
        }
    }

    /// Whether it is a guarantee on which `verdicts` say nothing. Such a run does not show that the
    /// guarantee holds.
    pub fn is_unjudged(&self, verdicts: &[Verdict]) -> bool {
        let FigureSource::Broken(name) = self else { return false };
        let mut own = verdicts.iter().filter(|it| it.name == name);
        own.all(|it| matches!(it.status, VerdictStatus::Unjudged(_)))
    }

    /// Reads it from `trace`.
    pub fn read(&self, trace: &Trace) -> Option<f64> {
        match self {
            FigureSource::Metric(_) | FigureSource::Broken(_) => {
                self.measured(&trace.metrics, &trace.verdicts)
            }
            FigureSource::Messages => Some(trace.costs.messages as f64),
            FigureSource::Bytes => Some(trace.costs.bytes as f64),
            FigureSource::Facts(id) => {
                let notes = trace.records.iter().flat_map(|record| &record.notes);
                Some(notes.filter(|note| note.fact_id == id).count() as f64)
            }
            FigureSource::WaitFor(id) => {
                let event = (0..=trace.last()).find(|event| has_fact(trace, *event, id))?;
                Some(wait_until(trace, event))
            }
            FigureSource::Of(read) => read(trace),
        }
    }
}

/// Returns the milliseconds from the last intervention up to `event`, or from the start, to it.
pub(super) fn wait_until(trace: &Trace, event: u32) -> f64 {
    let end = trace.record(event).time;
    let times = trace
        .interventions
        .iter()
        .filter(|intervention| !intervention.skipped)
        .filter_map(|intervention| intervention.time);
    let start = times.filter(|time| *time <= end).max();
    (end.0 - start.unwrap_or_default().0) as f64 / 1_000.0
}

/// The way in which a figure is written.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum FigureUnit {
    /// A bare number: "39", "2.2".
    Number,
    /// A number with the singular or plural of a noun: "1 clinic", "8 messages".
    Count(&'static str, &'static str),
    /// A duration, given in milliseconds: "9 ms", "0.6 s".
    Millis,
    /// "$4,000".
    Dollars,
    /// A percentage, given as a fraction of 1: "0.7%".
    Share,
}

impl FigureUnit {
    /// Formats `value` for prose. A run without the figure reads "never".
    pub fn text(self, value: Option<f64>) -> String {
        self.format(value, ["almost 0", "over 99%"])
    }

    /// Like [`text`](Self::text), but with signs instead of words, for a cell of a grid.
    pub fn short_text(self, value: Option<f64>) -> String {
        self.format(value, ["<0.1", ">99%"])
    }

    /// A value that is not 0 never reads as 0, and a share below 1 never as 100%.
    fn format(self, value: Option<f64>, [almost_zero, almost_all]: [&str; 2]) -> String {
        let Some(value) = value else { return "never".to_string() };
        let rounded = |value: f64| match round(value) {
            0.0 if value != 0.0 => almost_zero.to_string(),
            value => format_grouped(value, ','),
        };
        match self {
            FigureUnit::Number => rounded(value),
            FigureUnit::Count(one, _) if round(value) == 1.0 => format!("1\u{a0}{one}"),
            FigureUnit::Count(_, many) => format!("{} {many}", rounded(value)),
            FigureUnit::Millis if value < 999.5 => format!("{}\u{a0}ms", rounded(value)),
            FigureUnit::Millis if value < 10_000.0 => {
                format!("{}\u{a0}s", format_grouped((value / 10.0).round() / 100.0, ','))
            }
            FigureUnit::Millis => format!("{}\u{a0}s", rounded(value / 1_000.0)),
            FigureUnit::Dollars => format!("${}", format_grouped(value.round(), ',')),
            FigureUnit::Share if value < 1.0 && round(value * 100.0) == 100.0 => {
                almost_all.to_string()
            }
            FigureUnit::Share => format!("{}%", rounded(value * 100.0)),
        }
    }
}

/// Keeps one decimal below 10.
fn round(value: f64) -> f64 {
    let scale = if value.abs() < 10.0 { 10.0 } else { 1.0 };
    (value * scale).round() / scale
}

/// One number of a run. Less is better, unless it is declared otherwise. A run that lacks the
/// number, such as the wait for an answer that never comes, is worse than any that has it.
#[derive(Clone, Debug)]
pub struct Figure {
    pub source: FigureSource,
    pub unit: FigureUnit,
    /// The factor by which the source's value is multiplied.
    pub factor: f64,
    pub is_more_better: bool,
}

impl Figure {
    pub fn new(source: FigureSource, unit: FigureUnit) -> Figure {
        Figure { source, unit, factor: 1.0, is_more_better: false }
    }

    pub fn metric(name: &'static str, unit: FigureUnit) -> Figure {
        Figure::new(FigureSource::Metric(name.into()), unit)
    }

    /// Whether the guarantee `name` is broken. Its mean is the share of the runs that break it.
    pub fn guarantee_broken(name: &'static str) -> Figure {
        Figure::new(FigureSource::Broken(name.into()), FigureUnit::Share)
    }

    pub fn messages() -> Figure {
        Figure::new(FigureSource::Messages, FigureUnit::Count("message", "messages"))
    }

    pub fn bytes() -> Figure {
        Figure::new(FigureSource::Bytes, FigureUnit::Count("byte", "bytes"))
    }

    pub fn facts(id: &'static str, unit: FigureUnit) -> Figure {
        Figure::new(FigureSource::Facts(id.into()), unit)
    }

    pub fn wait_for(id: &'static str) -> Figure {
        Figure::new(FigureSource::WaitFor(id.into()), FigureUnit::Millis)
    }

    pub fn from_trace_fn(read: fn(&Trace) -> Option<f64>, unit: FigureUnit) -> Figure {
        Figure::new(FigureSource::Of(read), unit)
    }

    pub fn more_is_better(self) -> Figure {
        Figure { is_more_better: true, ..self }
    }

    pub fn scaled_by(self, factor: f64) -> Figure {
        Figure { factor, ..self }
    }

    /// Reads the figure from `trace`.
    pub fn read(&self, trace: &Trace) -> Option<f64> {
        self.source.read(trace).map(|value| value * self.factor)
    }
}

#[cfg(test)]
mod tests {
    use super::FigureUnit;

    #[test]
    fn a_figure_is_rounded_but_never_to_none_or_all() {
        for (unit, value, text) in [
            (FigureUnit::Number, 0.02, "almost 0"),
            (FigureUnit::Number, 39.4, "39"),
            (FigureUnit::Count("clinic", "clinics"), 1.0, "1\u{a0}clinic"),
            (FigureUnit::Millis, 706.2, "706\u{a0}ms"),
            (FigureUnit::Millis, 1_084.0, "1.08\u{a0}s"),
            (FigureUnit::Millis, 17_566.0, "18\u{a0}s"),
            (FigureUnit::Dollars, 4_000.0, "$4,000"),
            (FigureUnit::Share, 0.007, "0.7%"),
            (FigureUnit::Share, 0.998, "over 99%"),
        ] {
            assert_eq!(unit.text(Some(value)), text);
        }
        assert_eq!(FigureUnit::Share.short_text(Some(0.000_2)), "<0.1%");
        assert_eq!(FigureUnit::Share.short_text(Some(0.998)), ">99%");
    }
}
