//! The story: short captions, called parts, that accompany a run. This file lists the parts and
//! prediction questions that apply under the current settings. The wording is in `wording/mod.rs`.
//!
//! Each part has a trigger in one of the submodules: a function that returns a caption if the part
//! occurs at the current event. Triggers look at what actually happens, not at the script, so the
//! story can narrate any run.

mod bound;
mod ending;
mod fallbacks;
mod formats;
pub(crate) mod market;
mod planning;
mod questions;
pub(crate) mod results;
pub(crate) mod wording;

pub(crate) use questions::ALTERNATE_ANSWERS;

use crate::engine::algorithm::{Line, broken_rules};
use crate::engine::answer::Answer;
use crate::engine::message::{Note, Why};
use crate::{Federation, Hedge, Moment, Workload};
use fallbacks::{counted_twice, hedges, late_reply, missing, next_replica, rejects, uses_cache};
use lesson::kit::story::part;
use lesson::narration::Narration;
use lesson::{Beat, Switch};
use market::{catches_up, jump, old_prices, pays, result_after_sale, sells, update_lost};
use planning::{copied, from_copy, query, queue, split};
use results::{all_results, result, rule_off};
use sim::NodeId;

pub(crate) type Now<'m> = lesson::Moment<'m, Federation>;

/// Returns the story parts that can occur under these settings.
pub(crate) fn parts(it: &Federation) -> Vec<Beat<Federation>> {
    let is_central = it.centralised == Switch::On;
    let mut all = Vec::new();
    if is_central {
        all.push(part("copied", copied));
    }
    all.push(part("query", query));
    if is_central {
        all.push(part("from-copy", from_copy));
    } else {
        all.push(part("split", split));
    }
    if it.workload == Workload::Burst {
        all.push(part("queue", queue));
    }
    if !is_central {
        all.extend(fallback_parts(it));
    }
    all.push(part("result", result));
    if !broken_rules(it).is_empty() {
        all.push(part("rule-off", rule_off));
    }
    match it.workload {
        Workload::Story if it.reads_prices() => all.extend(market_parts(it)),
        Workload::Story => {}
        Workload::Probe | Workload::Burst => all.push(part("all-results", all_results)),
    }
    all
}

/// Returns the questions, the further parts, the outcomes for which a part is told again, and the
/// ending.
pub(crate) fn narration() -> Narration<Federation> {
    Narration::ending_with(ending::ending)
        .part(part("bound", bound::applies))
        .part(part("over-bound", bound::exceeded))
        .part(part("within-bound", bound::too_loose))
        .part(part("new-prices", market::new_prices))
        .part(part("file", formats::file))
        .part(part("cents", formats::cents))
        .part(part("adapter", formats::adapter))
        .part(part("whole-file", formats::whole_file))
        .part(part("misread", formats::misread))
        .part(part("asks-again", planning::asks_again))
        .question("file", formats::what_is_sent)
        .question("cents", formats::what_is_used)
        .question("split", questions::is_faster)
        .question("hedge", questions::whose_rows)
        .question("update-lost", questions::next_result)
        .question("sells", questions::proceeds)
        .once_per_outcome("copied", |now| {
            note(now, |_, note| match note {
                Note::Copied { missing, .. } if missing.is_empty() => Some("complete"),
                Note::Copied { .. } => Some("partial"),
                _ => None,
            })
        })
        .once_per_outcome("next-replica", |now| {
            note(now, |_, note| match note {
                Note::Sent { why: Why::TimedOut, .. } => Some("timeout"),
                Note::Sent { why: Why::Rejected, .. } => Some("rejection"),
                _ => None,
            })
        })
        .once_per_outcome("result", |now| {
            let is_told = now.protocol.workload == Workload::Story && market::follows_sale(now);
            completeness(now).filter(|_| !is_told)
        })
        .once_per_outcome("old-prices", market::occasion_of_old_prices)
        .once_per_outcome("again", completeness)
        .once_per_outcome("pays", |now| {
            note(now, |_, note| match note {
                Note::Sold { expected, paid, .. } if paid < expected => Some("loss"),
                Note::Sold { .. } => Some("no loss"),
                _ => None,
            })
        })
}

fn completeness(now: &Now) -> Option<&'static str> {
    Some(if received_result(now)?.missing.is_empty() { "complete" } else { "partial" })
}

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] =
    &["query", "asks-again", "hedge", "next-replica", "sells"];

/// Returns the story parts for cache hits, rejections, hedging, failover and missing sources.
fn fallback_parts(it: &Federation) -> Vec<Beat<Federation>> {
    let is_replicated = it.replicas > 1;
    let mut all = Vec::new();
    if it.cache.is_some() {
        all.push(part("cache", uses_cache));
    }
    if it.freshness.is_some() || it.cut == Moment::Common {
        all.push(part("rejects", rejects));
    }
    if it.hedge == Hedge::P95 && is_replicated {
        all.push(part("hedge", hedges));
    }
    if is_replicated {
        all.push(part("next-replica", next_replica));
        all.push(if it.is_enabled(Line::CountOnce) {
            part("late", late_reply)
        } else {
            part("doubled", counted_twice)
        });
    }
    all.push(part("missing", missing));
    all
}

/// Returns the story parts about price changes, and about the manager's sale of shares at a price
/// that may be stale.
fn market_parts(it: &Federation) -> Vec<Beat<Federation>> {
    let (is_replicated, is_sellable) = (it.replicas > 1, it.is_sellable());
    let mut all = Vec::new();
    if is_replicated {
        all.push(part("update-lost", update_lost));
    }
    all.push(part("jump", jump));
    all.push(part("old-prices", old_prices));
    if is_sellable {
        all.push(part("sells", sells));
        all.push(part("pays", pays));
    }
    if is_replicated {
        all.push(part("catches-up", catches_up));
    }
    if is_sellable {
        all.push(part("again", result_after_sale));
    }
    all
}

/// Whether one of the parts is told that need no earlier part.
pub(crate) fn begins(now: &Now) -> bool {
    let it = now.protocol;
    let starts_work =
        |(_, note): (NodeId, &Note)| matches!(note, Note::Asked { .. } | Note::Copied { .. });
    if now.notes().any(starts_work) || formats::sent_cents(now).is_some() {
        return true;
    }
    if it.workload != Workload::Story || !it.reads_prices() {
        return false;
    }
    let sale = sells(now).filter(|_| it.is_sellable());
    sale.or(jump(now)).or(update_lost(now)).or(catches_up(now)).is_some()
}

// Helpers for inspecting the current event.

/// Returns the first value that `select` produces for the current event's notes.
fn note<'m, T>(now: &Now<'m>, select: impl Fn(NodeId, &'m Note) -> Option<T>) -> Option<T> {
    now.notes().find_map(|(who, note)| select(who, note))
}

/// Returns the result that the engine computed in this event.
pub(crate) fn computed_result<'m>(now: &Now<'m>) -> Option<&'m Answer> {
    note(now, |_, note| match note {
        Note::Answered { answer } => Some(&**answer),
        _ => None,
    })
}

/// Returns the result that the manager received in this event.
pub(crate) fn received_result<'m>(now: &Now<'m>) -> Option<&'m Answer> {
    note(now, |_, note| match note {
        Note::Received { answer, .. } => Some(&**answer),
        _ => None,
    })
}
