//! Measures the actual cost of each alternative query plan in the **Plan** panel. It repeats the
//! current run once per plan, with the same seed.

use lesson::link::Link;
use lesson::run::Trace;
use lesson::{Alternative, AnyLesson, format_number};

/// Returns the link that repeats the run of `link` with the settings of `plan`.
pub fn link_with_alternative(link: &Link, plan: &Alternative) -> Link {
    let pairs = plan.settings_query.split('&').filter_map(|pair| pair.split_once('='));
    pairs.fold(link.run_inputs(), |link, (name, value)| link.with_param(name, Some(value)))
}

/// Returns the actual cost of a run: one formatted value for each metric in
/// `Trace::estimated_metrics`.
pub fn measured(trace: &Trace) -> Vec<String> {
    let value = |name: &&str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        format_number(metric.and_then(|metric| metric.value))
    };
    trace.estimated_metrics.iter().map(value).collect()
}

/// Returns the display labels of the metrics that alternatives are compared by.
pub fn names(trace: &Trace) -> Vec<&'static str> {
    let label = |name: &&'static str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        metric.map_or(*name, |metric| metric.label)
    };
    trace.estimated_metrics.iter().map(label).collect()
}

/// Runs `plan` with the seed of `link` and returns its metrics.
pub fn run_for_metrics(lesson: &dyn AnyLesson, link: &Link, plan: &Alternative) -> Vec<String> {
    measured(&lesson.run(&link_with_alternative(link, plan)))
}
