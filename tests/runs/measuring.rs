//! Tests that the ways of simulating a link agree: recording, measuring and running in slices.

use lesson::AnyLesson;
use lesson::link::Link;
use test_catalog::catalog;

/// Measuring gives the same metrics and verdicts as recording, whatever the interventions.
#[test]
fn measuring_agrees_with_recording() {
    let same = |lesson: &dyn AnyLesson, link: &Link| {
        let (run, measured) = (lesson.run(link), lesson.measure(link));
        assert_eq!(measured.metrics, run.metrics, "{link}");
        assert_eq!(format!("{:?}", measured.verdicts), format!("{:?}", run.verdicts), "{link}");
    };
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let experiments =
            effort::thin(3, lesson.tables().experiments.iter().map(|experiment| experiment.query));
        for query in ["", "seed=2&loss=5%&dup=5%"].into_iter().chain(experiments) {
            same(lesson, &Link::parse(&format!("{name}?{query}")));
        }
    }
}

/// The runs of one `measure_each` call differ only in their seed, and no state leaks from one
/// to the next.
#[test]
fn a_run_in_a_series_equals_a_single_run() {
    for lesson in catalog().iter() {
        let (name, measure) = (lesson.about().name, lesson.tables().study.many_runs_query);
        for query in [measure, "loss=5%&dup=5%&latency=exponential"] {
            let link = Link::parse(&format!("{name}?{query}"));
            let mut seeds = Vec::new();
            lesson.measure_each(&link, (1, 9), &mut |seed, run| {
                let seeded = link.clone().with_param("seed", Some(&seed.to_string()));
                let alone = lesson.measure(&seeded);
                assert_eq!(format!("{run:?}"), format!("{alone:?}"), "{seeded}");
                seeds.push(seed);
                seed < 3
            });
            assert_eq!(seeds, [1, 2, 3]);
        }
    }
}

/// Yielding does not change a run, and its progress never decreases.
#[test]
fn an_incremental_run_equals_a_whole_run() {
    let catalog = test_catalog::catalog();
    for lesson in catalog.iter() {
        let link = Link::of(lesson.about().name);
        let whole = lesson.run(&link);
        let (mut run, mut shares) = (lesson.derive(&link), vec![0.0]);
        let trace = loop {
            if let Some(trace) = run.advance(|| false) {
                break trace;
            }
            shares.push(run.progress());
        };
        assert_eq!(trace.digest(), whole.digest());
        assert!(shares.len() > whole.records.len(), "a yield at every event");
        assert!(shares.is_sorted() && shares.iter().all(|share| *share < 1.0), "{shares:?}");
    }
}
