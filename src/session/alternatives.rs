//! Alternative plans for the same query. Each is the same experiment with other parameters, so its
//! cost can be measured by running it with the same seed.

use crate::lesson::{Alternative, AnyLesson, figure};
use crate::link::Link;
use crate::run::Trace;

/// Returns the experiment of `link` with the parameters of `other`.
pub fn experiment(link: &Link, other: &Alternative) -> Link {
    let pairs = other.params.split('&').filter_map(|pair| pair.split_once('='));
    pairs.fold(link.experiment(), |link, (name, value)| link.with_param(name, Some(value)))
}

/// Returns the run's formatted values of the metrics that alternatives are compared by, in order.
pub fn measured(trace: &Trace) -> Vec<String> {
    let value = |name: &&str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        figure(metric.and_then(|metric| metric.value))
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
