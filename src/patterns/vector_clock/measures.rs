//! Defines the metrics of a run, and one sweep. A sweep is a series of runs that vary one setting.
//! This one varies the number of servers, and measures how the size of the clocks in messages grows
//! with it.

use super::guarantees::expected_likes;
use super::{VectorClocks, text};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Metric, Plot, Run, Setting, Spacing, Sweep};

/// Returns the metrics of a run. Like counts come from the servers that are up at the end.
pub(super) fn metrics(lesson: &VectorClocks, run: &Run<'_, VectorClocks>) -> Vec<Metric> {
    let (world, history) = (run.world, run.world.history());
    let expected = expected_likes(lesson, world);
    let up = || lesson.ids().filter(|id| world.is_up(*id));
    let shown = || up().map(|id| world.node(id).feed.post.likes.count());
    let (least, most) = (shown().min(), shown().max());
    let versions_agree = {
        let mut versions = up().map(|id| &world.node(id).feed.post.clock);
        let first = versions.next();
        versions.all(|version| Some(version) == first)
    };
    let converged = match (history.liked(), history.changed()) {
        (Some(liked), Some(changed)) if versions_agree => Some(changed.since(liked).as_ms()),
        _ => None,
    };
    let number = |count: i128| Some(count as f64);
    let sent: Vec<u64> = run
        .flights
        .iter()
        .filter(|flight| flight.copy_of.is_none())
        .map(|flight| flight.message.clock_bytes())
        .collect();
    let clock_bytes =
        (!sent.is_empty()).then(|| sent.iter().sum::<u64>() as f64 / sent.len() as f64);
    let values = [
        converged,
        number(history.likes().into()),
        number(expected),
        least.and_then(number),
        most.and_then(number),
        least.and_then(|least| number((expected - least).max(0))),
        most.and_then(|most| number((most - expected).max(0))),
        clock_bytes,
        number(history.held_back().into()),
        number(history.early().into()),
    ];
    let named = text::METRICS.iter().zip(values);
    named.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// The only sweep. It measures clock bytes per message and convergence time for 2 to 6 servers in
/// each topology.
pub(super) const SWEEPS: &[Sweep] = &[Sweep {
    name: "clock-size",
    title: phrase_by_id("clock-size", text::SWEEPS).title,
    watch: phrase_by_id("clock-size", text::SWEEPS).text,
    claim: 9,
    base: "users=8&gossip=200ms&latency=exponential",
    over: "servers",
    values: &["2", "3", "4", "5", "6"],
    spacing: Spacing::Linear,
    lines: &[
        Setting { name: "full", link: "topology=full" },
        Setting { name: "ring", link: "topology=ring" },
        Setting { name: "line", link: "topology=line" },
    ],
    plots: &[Plot::of("clock_bytes"), Plot::of("converge_ms")],
    seeds: 60,
}];
