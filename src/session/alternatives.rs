//! Other trees for the same question: each is the same experiment with other parameters, so what
//! it costs on the same luck can be measured by running it.

use crate::lesson::{Alternative, AnyLesson, figure};
use crate::link::Link;
use crate::run::Trace;

/// The experiment of `link` with the parameters of `other`.
pub fn experiment(link: &Link, other: &Alternative) -> Link {
    let pairs = other.params.split('&').filter_map(|pair| pair.split_once('='));
    pairs.fold(link.experiment(), |link, (name, value)| link.with_param(name, Some(value)))
}

/// What a run measured of what alternatives are compared by, in that order.
pub fn measured(trace: &Trace) -> Vec<String> {
    let value = |name: &&str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        figure(metric.and_then(|metric| metric.value))
    };
    trace.estimated.iter().map(value).collect()
}

/// What alternatives are compared by, as people call it.
pub fn names(trace: &Trace) -> Vec<&'static str> {
    let label = |name: &&'static str| {
        let metric = trace.metrics.iter().find(|metric| metric.name == *name);
        metric.map_or(*name, |metric| metric.label)
    };
    trace.estimated.iter().map(label).collect()
}

/// Runs `other` on the luck of `link`, and reads off what it measured.
pub fn measure(lesson: &dyn AnyLesson, link: &Link, other: &Alternative) -> Vec<String> {
    measured(&lesson.run(&experiment(link, other)))
}
