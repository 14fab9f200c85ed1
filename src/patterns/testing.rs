//! What the tests of every pattern ask of a run: open a link or a what-if, look at what it says.

pub(crate) mod rules;
#[path = "../../tests/support/mod.rs"]
pub(crate) mod support;

use crate::lesson::{AnyLesson, Entry, Lesson, Measured, Metric, Moment};
use crate::link::Link;
use crate::run::trace::{Standing, Trace, Verdict};
use crate::run::watch;
use crate::sim::{NodeId, Time};

/// The run of `L` under this query, which may hold nothing that cannot be used.
#[track_caller]
pub(crate) fn run<L: Lesson>(query: &str) -> Trace {
    let link = Link::parse(&format!("{}?{query}", L::about().name));
    let trace = Entry::<L>::new().run(&link);
    assert_eq!(trace.complaints, [], "{query}");
    trace
}

/// What is measured of that run; quicker than the run where a test makes thousands.
#[track_caller]
pub(crate) fn measure<L: Lesson>(query: &str) -> Measured {
    Entry::<L>::new().measure(&Link::parse(&format!("{}?{query}", L::about().name)))
}

/// The query of the experiment of this id.
#[track_caller]
pub(crate) fn experiment<L: Lesson>(id: &str) -> &'static str {
    Entry::<L>::new().experiment(id).unwrap_or_else(|| panic!("no experiment is called {id}")).link
}

/// Shows every moment of that run to `see`, with its types.
pub(crate) fn moments<L: Lesson>(query: &str, see: impl FnMut(&Moment<'_, L>)) {
    watch::<L>(&Link::parse(&format!("{}?{query}", L::about().name)), see);
}

/// What was announced in that run: when, by whom and what.
pub(crate) fn notes<L: Lesson>(query: &str) -> Vec<(Time, NodeId, L::Note)> {
    let mut all = Vec::new();
    moments::<L>(query, |now| {
        all.extend(now.notes().map(|(who, note)| (now.step.time, who, note.clone())));
    });
    all
}

/// The mean of a metric over `seeds` seeds; runs that have no such figure do not count.
pub(crate) fn mean<L: Lesson>(query: &str, name: &str, seeds: u64) -> f64 {
    let one = |seed| figure(&measure::<L>(&format!("{query}&seed={seed}")).metrics, name);
    let values: Vec<f64> = (0..seeds).filter_map(one).collect();
    assert!(!values.is_empty(), "no run of {query} has a {name}");
    values.iter().sum::<f64>() / values.len() as f64
}

#[track_caller]
fn verdict<'t>(trace: &'t Trace, property: &str) -> &'t Verdict {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.name == property);
    verdict.unwrap_or_else(|| panic!("no property is called “{property}”"))
}

#[track_caller]
pub(crate) fn standing<'t>(trace: &'t Trace, property: &str) -> &'t Standing {
    &verdict(trace, property).standing
}

#[track_caller]
pub(crate) fn promised(trace: &Trace, property: &str) -> Result<(), String> {
    verdict(trace, property).promised.clone()
}

/// The property held from the start to the end of the run.
#[track_caller]
pub(crate) fn holds(trace: &Trace, property: &str) {
    assert_eq!(*standing(trace, property), Standing::Held, "{property}");
}

/// The property is broken; the sentence that says why.
#[track_caller]
pub(crate) fn breaks(trace: &Trace, property: &str) -> String {
    match standing(trace, property) {
        Standing::Broken(_, why) => why.clone(),
        other => panic!("{property}: {other:?}"),
    }
}

/// Nothing that was promised is broken.
#[track_caller]
pub(crate) fn keeps_its_promises(trace: &Trace) {
    for verdict in trace.verdicts.iter().filter(|verdict| verdict.promised.is_ok()) {
        let broken = matches!(verdict.standing, Standing::Broken(..));
        assert!(!broken, "{}: {:?}", verdict.name, verdict.standing);
    }
}

/// A figure of the run; `None` when the run has none.
#[track_caller]
pub(crate) fn metric(trace: &Trace, name: &str) -> Option<f64> {
    figure(&trace.metrics, name)
}

/// The one called `name`.
#[track_caller]
pub(crate) fn figure(metrics: &[Metric], name: &str) -> Option<f64> {
    let metric = metrics.iter().find(|metric| metric.name == name);
    metric.unwrap_or_else(|| panic!("no metric is called {name}")).value
}

/// The badges of all nodes at the end.
pub(crate) fn badges(trace: &Trace) -> Vec<String> {
    trace.stage().cards(trace.last()).into_iter().map(|card| card.badge).collect()
}

/// Every run that a pattern names for another answer gives it, at the moment that asks.
#[track_caller]
pub(crate) fn answers_are_elsewhere<L: Lesson>() {
    let mut wrong = Vec::new();
    for other in L::phrases().elsewhere {
        let trace = run::<L>(other.run);
        let part = trace.beats.iter().find(|part| part.name == other.part);
        let question = part.and_then(|part| part.predict.as_ref());
        let answer = question.and_then(|question| question.answer).map(|(answer, _)| answer);
        let link = Link::parse(&format!("{}?{}", L::about().name, other.run));
        let at = link.at.and_then(|at| at.parse().ok());
        if answer != Some(other.answer) || part.and_then(|part| part.at) != at {
            wrong.push(format!("{other:?}: {answer:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
