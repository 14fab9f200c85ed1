//! Measures the actual cost of each alternative query plan in the **Plan** panel, and formats the
//! plan's metrics. To measure a plan, this file repeats the current run with the same seed and with
//! the settings that select that plan.

use crate::lesson::{Alternative, AnyLesson, format_number};
use crate::link::Link;
use crate::run::Trace;

/// Returns the link that runs the plan `other`: the parts of `link` that determine the trace, with
/// the settings of `other` applied.
pub fn experiment(link: &Link, other: &Alternative) -> Link {
    let pairs = other.params.split('&').filter_map(|pair| pair.split_once('='));
    pairs.fold(link.experiment(), |link, (name, value)| link.with_param(name, Some(value)))
}

/// Returns the formatted value in `trace` of each metric that alternatives are compared by, in the
/// order of `Trace::estimated`.
pub fn measured(trace: &Trace) -> Vec<String> {
    let value = |name: &&str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        format_number(metric.and_then(|metric| metric.value))
    };
    trace.estimated.iter().map(value).collect()
}

/// Returns the display labels of the metrics that alternatives are compared by.
pub fn names(trace: &Trace) -> Vec<&'static str> {
    let label = |name: &&'static str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        metric.map_or(*name, |metric| metric.label)
    };
    trace.estimated.iter().map(label).collect()
}

/// Runs `other` with the seed of `link` and returns its metrics.
pub fn measure(lesson: &dyn AnyLesson, link: &Link, other: &Alternative) -> Vec<String> {
    measured(&lesson.run(&experiment(link, other)))
}
