//! Follows a rush of purchases on Ana's phone, which share one entry in the feed.

use super::observer::Now;
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{ANA, phone};
use crate::engine::service::WORKERS;
use crate::settings::Backoff;
use lesson::kit::words::pluralize;
use lesson::live::{EntryId, Journal, duration};
use sim::Time;
use std::ops::Range;

#[derive(Clone)]
pub(super) struct Rush {
    entry: Option<EntryId>,
    began: Time,
    /// The indexes of its purchases on the phone.
    purchases: Range<usize>,
    has_retried: bool,
}

impl Rush {
    /// Begins to follow the phone's latest `count` purchases.
    pub(super) fn begin(now: &Now<'_>, count: u32, journal: &mut Journal) -> Rush {
        let (entry, end) = (journal.action_entry(), phone(now.world, ANA).purchases.len());
        let text = format!("The service can run only {WORKERS} requests at a time.");
        journal.add_sentence(entry, &text);
        journal.set_pending(entry, "Waiting for “Paid”");
        let purchases = end - count as usize..end;
        Rush { entry, began: now.step.time, purchases, has_retried: false }
    }

    /// Observes a step. Returns whether a purchase still waits for its result.
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) -> bool {
        let all = &phone(now.world, ANA).purchases[self.purchases.clone()];
        let times_out = all.iter().any(|it| it.phase == Phase::Sleeping || it.request.attempt > 1);
        if times_out && !std::mem::replace(&mut self.has_retried, true) {
            journal.add_sentence(self.entry, retry_text(now.protocol.backoff));
            journal.set_pending(self.entry, "Retrying");
        }
        let is_open = all.iter().any(|it| matches!(it.phase, Phase::Waiting | Phase::Sleeping));
        if !is_open {
            journal.add_sentence(self.entry, &self.result(now, all));
        }
        is_open
    }

    fn result(&self, now: &Now<'_>, all: &[Purchase]) -> String {
        let wait = duration(now.step.time.since(self.began));
        let requests = pluralize(all.iter().map(|it| it.request.attempt).sum::<u32>(), "request");
        let result = match all.iter().filter(|it| it.phase != Phase::Paid).count() {
            0 => format!("all {} purchases were paid", all.len()),
            count => format!("the phone had given up on {count} of the {} purchases", all.len()),
        };
        format!("After {wait} and {requests}, {result}.")
    }
}

fn retry_text(backoff: Backoff) -> &'static str {
    match backoff {
        Backoff::None => "Without backoff, the phone sends all retries at the same moment.",
        Backoff::Doubling => "The waits double for all purchases alike, so retries come in waves.",
        Backoff::Jitter => "Each retry waits for a random time, which spreads the load.",
    }
}
