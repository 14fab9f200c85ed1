//! Checks the claims of each chapter's texts against a changed run, and swaps its numbers.

use crate::engine::answer::Answer;
use crate::engine::cast::ENGINE;
use crate::engine::message::Note;
use crate::lesson::retelling::{Retellings, Retold};
use crate::lesson::{Shot, Switch};
use crate::scene::cue::{CLOSE_UP, FEED, RESULT};
use crate::sim::Span;
use crate::text::short_duration;
use crate::{Execution, Federation};

type Now<'s> = Shot<'s, Federation>;

/// The total in cents with the initial prices, at which SAGE costs $180.00.
const COPIED_TOTAL: i64 = 15_638_500;
/// The age that a replica's data reaches between two updates, with some room.
pub(crate) const USUAL_AGE_MAX: Span = Span::ms(2_400);

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &Federation, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[CLOSE_UP, FEED, RESULT],
};

fn retell(it: &Federation, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    let is_parallel = it.execution == Execution::Parallel;
    if it.centralised == Switch::On {
        return with_central_copy(it, part, now).filter(|_| is_parallel);
    }
    // The texts quote the prices and times of the chapters' scripts, which hold as long as every
    // replica but that of Feed B answers at once.
    let mut rejecting = now.notes().iter().filter(|(.., note)| matches!(note, Note::TooOld { .. }));
    let is_usual = is_parallel
        && it.freshness.is_none_or(|bound| bound >= USUAL_AGE_MAX)
        && rejecting.all(|(_, node, _)| it.source_of(*node) == it.last_feed());
    let bounded = || {
        Some(told.clone().swap("3 seconds", format!("{} seconds", it.freshness?.as_ms() / 1_000.0)))
    };
    let rejected_age = now.latest_note(|_, note| match note {
        Note::TooOld { age, .. } => Some(*age),
        _ => None,
    });
    match part {
        "data-stays" => Some(told),
        "four-sub-queries" | "pushdown" | "slowest" => told.when(is_usual),
        "rows-return" => told.quiz_if(true).when(is_usual),
        "join-and-sum" => told.when(is_usual && received(now)?.total == Some(15_655_105)),
        "falls-behind" => Some(told.quiz_if(true)),
        "stale-result" => told.when(has_old_prices(it, received(now)?, 15_680_520, 5_200)),
        "set-bound" => bounded()?.when(it.freshness? >= USUAL_AGE_MAX),
        "behind-again" => told.when(is_usual && it.freshness.is_some()),
        "too-old" => bounded()?.when(is_usual && reads_as(rejected_age?, 5_200)),
        "from-primary" => {
            let read = received(now)?.reads.iter().find(|read| read.source == it.last_feed())?;
            let ticks = now.world.history().version(read.source, read.version);
            told.cues_if(is_usual).when(
                it.replica_of(read.from) == 0
                    && it.price(read.source, "SAGE", &ticks) == Some(16_536),
            )
        }
        "primary-down" => {
            let is_partial = now.next_note(|_, note| result(note))?.missing == [it.last_feed()];
            told.quiz_if(true).when(is_usual && is_partial)
        }
        "partial-result" => {
            let result = received(now)?;
            told.cues_if(is_parallel).when(
                result.missing == [it.last_feed()]
                    && result.stale.is_empty()
                    && result.rows.rows().len() == 4,
            )
        }
        _ => None,
    }
}

/// Retells the first chapter.
fn with_central_copy(it: &Federation, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    match part {
        "one-copy" => Some(told),
        "market-drops" => {
            let last = now.world.node(ENGINE).engine()?.last.as_ref()?;
            told.quiz_if(true).when(last.answer.total == Some(COPIED_TOTAL))
        }
        "from-the-copy" => told.when(has_old_prices(it, received(now)?, COPIED_TOTAL, 6_400)),
        "costly-sale" => now.note_now(|_, note| {
            Retold::new().when(matches!(
                note,
                Note::Sold { shares: 135, expected: 18_000, paid: 16_536, .. }
            ))
        }),
        _ => None,
    }
}

fn result(note: &Note) -> Option<&Answer> {
    match note {
        Note::Received { answer, .. } => Some(answer),
        _ => None,
    }
}

/// Returns the result that reaches the manager now.
fn received<'s>(now: &Now<'s>) -> Option<&'s Answer> {
    now.note_now(|_, note| result(note))
}

/// Whether `span` rounds to this number of milliseconds in a sentence.
fn reads_as(span: Span, ms: u64) -> bool {
    short_duration(span) == short_duration(Span::ms(ms))
}

/// Whether `result` has this total without a warning, and prices of this age from Feed B.
fn has_old_prices(it: &Federation, result: &Answer, total: i64, age_ms: u64) -> bool {
    let read = result.reads.iter().find(|read| read.source == it.last_feed());
    let has_age = read.is_some_and(|read| reads_as(result.finished_at.since(read.as_of), age_ms));
    result.total == Some(total) && result.is_complete() && has_age
}
