//! Tests the story's comparison of φ with a timeout against runs that really use the timeout.

use super::{FailureDetector, lesson, run};
use crate::story::adaptive::wording::comparison::OUTCOMES;
use lesson::run::Trace;
use testing::{experiment, metric};

fn answer(trace: &Trace) -> Option<&'static str> {
    let question = trace.parts.iter().find(|part| part.name == "unlike")?.question.as_ref()?;
    Some(question.options[question.revealed_answer?.0])
}

#[test]
fn the_answer_is_what_a_run_with_the_timeout_shows() {
    let [calm, jittery] = ["calm-crash", "jittery-crash"].map(experiment::<FailureDetector>);
    let with_seed = |query: &str, seed: &str| query.replace("seed=11", seed);
    let queries =
        [calm.into(), jittery.into(), with_seed(calm, "seed=5"), with_seed(jittery, "seed=14")];
    for (query, expected) in queries.iter().zip(OUTCOMES) {
        let phi = run(query);
        let timeout = run(&query.replace("phi=4", "model=timeout&timeout=2s&action=alert"));
        let is_lower = |name| metric(&phi, name) < metric(&timeout, name);
        assert_eq!(answer(&phi), Some(expected), "{query}");
        assert_eq!(is_lower("detection_ms"), expected.starts_with("Faster"), "{query}");
        assert_eq!(is_lower("false_alarms"), expected.contains("less often"), "{query}");
    }
}

#[test]
fn nothing_is_asked_if_another_service_crashes_first_or_the_monitor_is_disturbed() {
    let query = experiment::<FailureDetector>("calm-crash").replace("after=30s", "after=8s");
    assert!(answer(&run(&query)).is_some());
    for intervention in ["2s.stop.S2", "2s.crash.M~3s.restart.M", "2s.freeze.M.3000"] {
        assert_eq!(answer(&run(&format!("{query}~{intervention}"))), None, "{intervention}");
    }
}

/// The page offers a sweep below each experiment whose hint has that sweep's title.
#[test]
fn the_experiments_on_unlike_connections_name_their_sweep() {
    let sweep = lesson().tables().sweeps.iter().find(|it| it.name == "uneven").expect("a sweep");
    for id in ["unlike-connections", "calm-crash", "jittery-crash"] {
        assert!(lesson().experiment(id).expect("an experiment").watch.contains(sweep.title));
    }
}
