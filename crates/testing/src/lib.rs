//! Test helpers for all patterns. They run a link or an experiment, and inspect the result.

pub mod checker;
pub mod clutter;
pub mod free_play;
pub mod lengths;
pub mod listing;
pub mod page;
pub mod rules;
pub mod scenes;
pub mod stories;
pub mod story_oracles;
pub mod support;
pub mod sweeps;
pub mod trade_offs;
pub mod wording;

use ::lesson::link::Link;
use ::lesson::link::params::Values;
use ::lesson::run::trace::{Trace, Verdict, VerdictStatus};
use ::lesson::run::watch;
use ::lesson::{AnyLesson, Lesson, LessonAdapter, Metric, Moment, RunMeasurements};
use sim::fault::MessageName;
use sim::{NodeId, Time};

/// A pattern under test.
pub trait Tested: Lesson {
    /// Returns the type-erased pattern. See [`use_library!`].
    fn erased() -> &'static dyn AnyLesson {
        const { &LessonAdapter::<Self>::new() }
    }
}

/// Makes the unit tests of the crate `$library` take runs from its library build, and imports its
/// entry point as `lesson`. The crate must be its own dev-dependency.
///
/// Unit tests are a second compilation of their crate. If they called that compilation's entry
/// point, the recorder, story, scene, free play and checker would all be compiled again.
#[macro_export]
#[expect(clippy::crate_in_macro_def, reason = "the paths are those of the calling crate")]
macro_rules! use_library {
    ($library:ident) => {
        pub(crate) use ::$library::guide::lesson;

        impl $crate::Tested for crate::guide::Pattern {
            fn erased() -> &'static dyn ::lesson::AnyLesson {
                lesson()
            }
        }
    };
}

fn link<L: Lesson>(query: &str) -> Link {
    Link::parse(&format!("{}?{query}", L::about().name))
}

/// Returns the settings of `query`, and asserts that they have no errors.
#[track_caller]
fn values<L: Lesson>(query: &str) -> Values {
    let (values, complaints) = L::params().resolve(&link::<L>(query).params);
    assert_eq!(complaints, [], "{query}");
    values
}

/// Runs `L` with `query`, and asserts that the query has no errors.
#[track_caller]
pub fn run<L: Tested>(query: &str) -> Trace {
    let trace = L::erased().run(&link::<L>(query));
    assert_eq!(trace.complaints, [], "{query}");
    trace
}

/// Returns only the measurements of a run. Faster than `run`, for tests that make thousands of
/// runs.
#[track_caller]
pub fn measure<L: Tested>(query: &str) -> RunMeasurements {
    L::erased().measure(&link::<L>(query))
}

/// Measures the run of `link`, and asserts that it breaks no promised guarantee. A failure prints
/// the link, so that a random run can be opened.
#[track_caller]
pub fn measure_and_check<L: Tested>(link: &Link) -> RunMeasurements {
    let run = L::erased().measure(link);
    for verdict in run.verdicts.iter().filter(|verdict| verdict.promised.is_ok()) {
        assert!(!matches!(verdict.status, VerdictStatus::Broken(..)), "{link}\n{verdict:?}");
    }
    run
}

/// Whether `guarantee` was promised in this run, and held. Some faults void a guarantee, so random
/// tests use this to count the runs that really tested it.
pub fn is_upheld(run: &RunMeasurements, guarantee: &str) -> bool {
    let held = |it: &Verdict| it.promised.is_ok() && it.status == VerdictStatus::Held;
    run.verdicts.iter().any(|verdict| verdict.name == guarantee && held(verdict))
}

/// Returns the mean that theory predicts for the metric `name` under the settings in `query`, or
/// `None` if no formula applies.
#[track_caller]
pub fn predicted<L: Lesson>(query: &str, name: &str) -> Option<f64> {
    let all = (L::CHECKS.theory)(&L::new(&values::<L>(query)));
    all.iter().find(|theory| theory.metric == name).map(|theory| theory.mean)
}

/// Returns the query of the experiment `id`.
#[track_caller]
pub fn experiment<L: Tested>(id: &str) -> &'static str {
    L::erased().experiment(id).unwrap_or_else(|| panic!("no experiment is called {id}")).query
}

/// Calls `visit` with every moment of a run. Unlike a `Trace`, a moment has the pattern's own
/// types.
pub fn moments<L: Lesson>(query: &str, visit: impl FnMut(&Moment<'_, L>)) {
    watch::<L>(&link::<L>(query), visit);
}

/// Returns every note of a run, with its time and node.
pub fn notes<L: Lesson>(query: &str) -> Vec<(Time, NodeId, L::Note)> {
    let mut all = Vec::new();
    moments::<L>(query, |now| {
        all.extend(now.notes().map(|(who, note)| (now.step.time, who, note.clone())));
    });
    all
}

/// Returns the name and payload of every message of a run, in the order of [`Trace::messages`].
pub fn messages<L: Lesson>(query: &str) -> Vec<(MessageName, L::Message)> {
    let mut all = Vec::new();
    moments::<L>(query, |now| {
        all.extend(now.envelopes[all.len()..].iter().map(|it| (it.name, it.message.clone())));
    });
    all
}

/// Returns the time of every note whose `NoteKind::fact` is `fact`.
pub fn times_of(trace: &Trace, fact: &str) -> Vec<Time> {
    let all = trace.records.iter().flat_map(|it| it.notes.iter().map(|note| (it.time, note)));
    all.filter(|(_, note)| note.fact_id == fact).map(|(time, _)| time).collect()
}

/// Returns the mean of a metric over the seeds `0..seeds`, ignoring runs where it has no value.
pub fn mean<L: Tested>(query: &str, name: &str, seeds: u64) -> f64 {
    means::<L, 1>(query, [name], seeds)[0]
}

/// Like `mean`, for several metrics of the same runs.
pub fn means<L: Tested, const N: usize>(query: &str, names: [&str; N], seeds: u64) -> [f64; N] {
    samples::<L, N>(query, names, seeds).map(|all| all.iter().sum::<f64>() / all.len() as f64)
}

/// Returns the values that each metric has in the runs with the seeds `0..seeds`.
pub fn samples<L: Tested, const N: usize>(
    query: &str,
    names: [&str; N],
    seeds: u64,
) -> [Vec<f64>; N] {
    let mut samples = names.map(|_| Vec::new());
    L::erased().measure_each(&link::<L>(query), (0, seeds as u32 - 1), &mut |_, run| {
        for (sample, name) in samples.iter_mut().zip(names) {
            sample.extend(metric_value(&run.metrics, name));
        }
        true
    });
    for (sample, name) in samples.iter().zip(names) {
        assert!(!sample.is_empty(), "no run of {query} has a {name}");
    }
    samples
}

#[track_caller]
fn verdict<'t>(trace: &'t Trace, guarantee: &str) -> &'t Verdict {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.name == guarantee);
    verdict.unwrap_or_else(|| panic!("no property is called “{guarantee}”"))
}

#[track_caller]
pub fn verdict_status<'t>(trace: &'t Trace, guarantee: &str) -> &'t VerdictStatus {
    &verdict(trace, guarantee).status
}

#[track_caller]
pub fn promised(trace: &Trace, guarantee: &str) -> Result<(), String> {
    verdict(trace, guarantee).promised.clone()
}

/// Asserts that the guarantee held throughout the run.
#[track_caller]
pub fn assert_holds(trace: &Trace, guarantee: &str) {
    assert_eq!(*verdict_status(trace, guarantee), VerdictStatus::Held, "{guarantee}");
}

/// Asserts that the guarantee was violated, and returns the explanation.
#[track_caller]
pub fn assert_violated(trace: &Trace, guarantee: &str) -> String {
    match verdict_status(trace, guarantee) {
        VerdictStatus::Broken(_, why) => why.clone(),
        other => panic!("{guarantee}: {other:?}"),
    }
}

/// Asserts that the guarantee was not judged, and returns the reason.
#[track_caller]
pub fn assert_not_judged(trace: &Trace, guarantee: &str) -> String {
    match verdict_status(trace, guarantee) {
        VerdictStatus::Unjudged(why) => why.clone(),
        other => panic!("{guarantee}: {other:?}"),
    }
}

/// Asserts that the run of `query` violates the guarantee, and returns the excuse, if there is one.
/// Also asserts that recording and measuring the run agree on it.
#[track_caller]
pub fn excuse<L: Tested>(query: &str, guarantee: &str) -> Option<String> {
    let trace = run::<L>(query);
    assert_violated(&trace, guarantee);
    assert_eq!(format!("{:?}", measure::<L>(query).verdicts), format!("{:?}", trace.verdicts));
    promised(&trace, guarantee).err()
}

/// Asserts that no guarantee was violated, except those that are not guaranteed under the run's
/// settings.
#[track_caller]
pub fn assert_no_violations(trace: &Trace) {
    for verdict in trace.verdicts.iter().filter(|verdict| verdict.promised.is_ok()) {
        let broken = matches!(verdict.status, VerdictStatus::Broken(..));
        assert!(!broken, "{}: {:?}", verdict.name, verdict.status);
    }
}

/// Returns a metric of the run, or `None` if it has no value.
#[track_caller]
pub fn metric(trace: &Trace, name: &str) -> Option<f64> {
    metric_value(&trace.metrics, name)
}

/// Returns the value of the metric `name`.
#[track_caller]
pub fn metric_value(metrics: &[Metric], name: &str) -> Option<f64> {
    let metric = metrics.iter().find(|metric| metric.name == name);
    metric.unwrap_or_else(|| panic!("no metric is called {name}")).value
}

/// Returns the badges of all nodes at the end of the run.
pub fn badges(trace: &Trace) -> Vec<String> {
    trace.state_queries().cards(trace.last()).into_iter().map(|card| card.badge).collect()
}

/// Checks the runs in `Phrases::alternate_answers`. In each of them, a story question has a
/// different right answer than in the default run. Each run must produce the answer that it
/// declares, and its link must open at the event where the question is asked.
#[track_caller]
pub fn check_alternative_answers<L: Tested>() {
    let mut problems = Vec::new();
    for other in L::TABLES.phrases.alternate_answers {
        let trace = run::<L>(other.run_query);
        let part = trace.parts.iter().find(|part| part.name == other.part);
        let question = part.and_then(|part| part.question.as_ref());
        let answer =
            question.and_then(|question| question.revealed_answer).map(|(answer, _)| answer);
        let at = link::<L>(other.run_query).cursor_event.and_then(|at| at.parse().ok());
        if answer != Some(other.correct_answer_index)
            || part.and_then(|part| part.trigger_event) != at
        {
            problems.push(format!("{other:?}: {answer:?}"));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the text of a story part, and asserts that the part occurred.
#[track_caller]
pub fn narration<'t>(trace: &'t Trace, id: &str) -> &'t str {
    let part = trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
    &part.unwrap_or_else(|| panic!("the part {id} did not occur")).text
}

/// Returns the sentence of every note whose `NoteKind::fact` is `fact`.
pub fn sentences_of<'t>(trace: &'t Trace, fact: &str) -> Vec<&'t str> {
    let notes = trace.records.iter().flat_map(|record| &record.notes);
    notes.filter(|note| note.fact_id == fact).map(|note| note.text.as_str()).collect()
}

/// Defines the module `patternscope` in a doc test of `$pattern`, so that the example can use the
/// public paths without depending on all other patterns.
#[macro_export]
macro_rules! facade {
    ($pattern:ident) => {
        mod patternscope {
            pub use sim;

            pub mod patterns {
                pub use ::$pattern;
            }
        }
    };
}
