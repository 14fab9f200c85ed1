//! Crashes each kind of step of every pattern after each of its messages.

use lesson::AnyLesson;
use lesson::run::trace::Record;
use sim::lines::Lines;
use std::collections::BTreeSet;
use test_catalog::{catalog, has_quotas};
use testing::support::{stories, violated_guarantee};

/// Event limit of the runs in which steps are looked for.
const EVENTS: u32 = 300;

fn facts(record: &Record) -> Vec<&'static str> {
    record.notes.iter().map(|note| note.fact_id).collect()
}

/// Returns the number of crashes that hit their step.
fn crash_each_step(lesson: &dyn AnyLesson) -> usize {
    let (mut seen, mut hits) = (BTreeSet::new(), 0);
    for story in effort::thin(6, stories(lesson)) {
        let whole = lesson.run_within(&story, EVENTS);
        for (at, record) in (0..).zip(&whole.records).filter(|(_, it)| !it.sent.is_empty()) {
            let Some(node) = record.node.map(|id| &whole.cast[id.index()]) else { continue };
            let is_alone = whole.record(at - 1).time < record.time;
            if !is_alone || !seen.insert((node.kind, record.kind, facts(record))) {
                continue;
            }
            for sends in 0..=record.sent.len().min(5) {
                let (mut link, time) = (story.clone(), record.time.0 - 1);
                link.interventions.push(format!("{time}us.crash.{}.{sends}", node.code));
                link.interventions.push(format!("{}us.restart.{}", time + 200_000, node.code));
                let trace = lesson.run_within(&link, at + EVENTS);
                if trace.algorithm.off == Lines::NONE {
                    assert_eq!(violated_guarantee(&trace), None, "{link}");
                }
                // The order to crash is one more event. A story may have its own crash here.
                let step = trace.record(at + 1);
                if (step.time, step.node, step.kind) == (record.time, record.node, record.kind) {
                    assert_eq!(facts(step), facts(record), "{link}");
                    hits += 1;
                }
            }
        }
    }
    hits
}

#[test]
fn a_crash_in_mid_step_keeps_the_notes_and_every_promised_guarantee() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    let hits = crate::parallel_map(&lessons, |lesson| crash_each_step(*lesson));
    for (name, hits) in lessons.iter().map(|lesson| lesson.about().name).zip(hits) {
        assert!(hits >= if has_quotas(name) { 5 } else { 1 }, "{name}: {hits} hits");
    }
}
