//! The conditions under which a chapter's text is still true after a setting above the scene has
//! changed. They may assume the chapter's script and data, which fix the prices at the primaries.

use super::market::{outdated_feed, read_after_jump};
use super::results::wait_times;
use super::{Now, computed_result, note, received_result};
use crate::cast::ENGINE;
use crate::lesson::Switch;
use crate::lesson::narration::Narration;
use crate::message::Note;
use crate::sim::Span;
use crate::text::short_duration;
use crate::{Execution, Federation};

/// The total in cents with the initial prices, at which SAGE costs $180.00.
const COPIED_TOTAL: i64 = 15_638_500;
/// The freshness bound of the last chapter.
const BOUND: Span = Span::seconds(3);

pub(super) fn keep(narration: Narration<Federation>) -> Narration<Federation> {
    narration
        .keeps("copied", "one-copy", is_parallel)
        .keeps("jump", "market-drops", |now| {
            let last = now.world.node(ENGINE).engine().and_then(|engine| engine.last.as_ref());
            is_central(now) && last.is_some_and(|it| it.answer.total == Some(COPIED_TOTAL))
        })
        .keeps("old-prices", "from-the-copy", |now| {
            is_central(now) && has_old_prices(now, COPIED_TOTAL, 6_400)
        })
        .keeps("pays", "costly-sale", |now| {
            is_central(now)
                && now.notes().any(|(_, note)| {
                    matches!(note, Note::Sold { shares: 135, expected: 18_000, paid: 16_536, .. })
                })
        })
        .keeps("split", "four-sub-queries", |now| {
            is_parallel(now) && now.protocol.freshness.is_none_or(|bound| bound >= BOUND)
        })
        .keeps("result", "join-and-sum", |now| {
            let first = received_result(now).filter(|it| it.total == Some(15_655_105));
            let waited = first.filter(|it| it.is_complete()).and_then(|it| wait_times(now, it));
            let latencies = &now.world.history().stats.latencies;
            waited.is_some_and(|(_, waited)| reads_as(waited, 34))
                && latencies.last().is_some_and(|latency| reads_as(*latency, 57))
        })
        .keeps("jump", "falls-behind", |now| !is_central(now))
        .keeps("old-prices", "stale-result", |now| has_old_prices(now, 15_680_520, 5_200))
        .keeps("bound", "set-bound", |now| now.protocol.freshness == Some(BOUND))
        .keeps("rejects", "too-old", |now| {
            let age = note(now, |_, note| match note {
                Note::TooOld { age, bound, .. } if bound.age == Some(BOUND) => Some(*age),
                _ => None,
            });
            age.is_some_and(|age| reads_as(age, 5_200))
        })
        .keeps("new-prices", "from-primary", |now| {
            let (it, history) = (now.protocol, now.world.history());
            read_after_jump(now).is_some_and(|read| {
                let price =
                    it.price(read.source, "SAGE", &history.version(read.source, read.version));
                it.replica_of(read.from) == 0 && price == Some(16_536)
            })
        })
        .keeps("again", "partial-result", |now| {
            received_result(now).is_some_and(|it| {
                it.missing == [now.protocol.last_feed()]
                    && it.stale.is_empty()
                    && it.rows.rows().len() == 4
            })
        })
}

fn is_central(now: &Now) -> bool {
    now.protocol.centralised == Switch::On
}

fn is_parallel(now: &Now) -> bool {
    now.protocol.execution == Execution::Parallel
}

/// Whether `span` rounds to this number of milliseconds in a sentence.
fn reads_as(span: Span, ms: u64) -> bool {
    short_duration(span) == short_duration(Span::ms(ms))
}

/// Whether this step's result has this total, and old prices of this age without a warning.
fn has_old_prices(now: &Now, total: i64, age_ms: u64) -> bool {
    let result = computed_result(now).filter(|it| it.total == Some(total) && it.is_complete());
    result.and_then(|it| outdated_feed(now, it)).is_some_and(|(_, age)| reads_as(age, age_ms))
}
