//! Computes the metrics of a run. Examples are the time to converge, the number of likes that were
//! lost or counted twice, and the mean size of a message's vectors in bytes.

use super::history::expected_likes;
use crate::engine::message::Body;
use crate::{VectorClocks, text};
use lesson::statement::Unit::Count;
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::simulation::DeliveryStatus;
use sim::sorted::sort_by_key;
use sim::{SortedSet, Status, World};

/// The sentences that report metrics in a run's verdict and in the goals of exercises.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("likes_lost", Count("like", "likes"), "a server is missing {} at the end")
        .if_zero("no like has been lost yet")
        .if_unmeasured("no server is up at the end"),
    metric_statement(
        "likes_twice",
        Count("like", "likes"),
        "a server shows {} too many at the end",
    )
    .if_zero("no server ends with too many likes")
    .if_unmeasured("no server is up at the end"),
    metric_statement("likes_least", Count("like", "likes"), "a server ends with {}")
        .if_unmeasured("no server is up at the end"),
    metric_statement(
        "likes_most",
        Count("like", "likes"),
        "the highest count on a server at the end is {}",
    )
    .if_unmeasured("no server is up at the end"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("there was no like, or the servers never agreed", &["converge_ms"]),
    ("no server was up at the end", &["likes_least", "likes_most", "likes_lost", "likes_twice"]),
    ("no message was sent", &["clock_bytes"]),
];

/// Returns the metrics of a run. Like counts come from the servers that are up at the end.
pub(crate) fn metrics(lesson: &VectorClocks, run: &Run<'_, VectorClocks>) -> Vec<Metric> {
    let (world, history) = (run.world, run.world.history());
    let expected = expected_likes(lesson, world);
    let up = || lesson.ids().filter(|id| world.is_up(*id));
    let shown = || up().map(|id| world.node(id).feed.post.likes.count());
    let (least, most) = (shown().min(), shown().max());
    let converged = match (history.liked(), history.changed()) {
        (Some(liked), Some(changed)) if versions_agree(world) => Some(changed.since(liked).as_ms()),
        _ => None,
    };
    let number = |count: i128| Some(count as f64);
    let sent: Vec<u64> = run
        .envelopes
        .iter()
        .filter(|envelope| envelope.copy_of.is_none())
        .map(|envelope| envelope.message.clock_bytes())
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
        number((history.early() + early_in_copies(run)).into()),
    ];
    let named = text::METRICS.iter().zip(values);
    named.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Whether the versions are equal. Crashed servers are left out if two others remain to compare.
fn versions_agree(world: &World<VectorClocks>) -> bool {
    let live = world.slots().iter().filter(|slot| slot.status != Status::Down).count();
    let compared = world.slots().iter().filter(|slot| live < 2 || slot.status != Status::Down);
    let mut versions = compared.map(|slot| &slot.node.feed.post.clock);
    let first = versions.next();
    versions.all(|version| Some(version) == first)
}

/// Counts the replies that first reached a server inside a copy, ahead of the comments that they
/// answer. No note reports those.
fn early_in_copies(run: &Run<'_, VectorClocks>) -> u64 {
    // A copy has such a reply only after a server has shown one.
    if run.world.history().early() == 0 {
        return 0;
    }
    let mut arrivals = Vec::new();
    for envelope in run.envelopes {
        if let DeliveryStatus::Arrived(event) = envelope.status {
            arrivals.push((event, envelope.name.to, &envelope.message.body));
        }
    }
    sort_by_key(&mut arrivals, |(event, ..)| *event);
    let mut received = SortedSet::new();
    let mut early = 0;
    for (_, server, body) in arrivals {
        match body {
            Body::Comment(comment) => _ = received.insert((server, comment.dot)),
            Body::State { feed, .. } => {
                let foreign =
                    feed.thread.comments().filter(|it| it.dot.participant.server != server);
                let new: Vec<_> = foreign.filter(|it| received.insert((server, it.dot))).collect();
                for parent in new.iter().filter_map(|reply| reply.answers) {
                    let is_shown =
                        parent.participant.server == server || received.contains(&(server, parent));
                    early += u64::from(!is_shown);
                }
            }
            Body::Have { .. } => {}
        }
    }
    early
}
