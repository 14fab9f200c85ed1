//! The captions of timers that run out.

use super::{Now, first_sent};
use crate::engine::message::{Message, Timer};

/// Returns the words after the name of the timer's node.
pub(super) fn predicate(now: &Now<'_>, timer: Timer) -> &'static str {
    let notes = now.notes().count();
    match (timer, first_sent(now)) {
        (Timer::Ask, Some(Message::Acquire { .. })) => " has no valid lease, so it asks for one",
        (Timer::Ask, Some(Message::Release { .. })) => {
            " has promises from too few coordinators, so it releases them and waits"
        }
        (Timer::Ask, _) if notes > 0 => "'s renewal is due",
        (Timer::Ask, _) => "'s next request for the lease is due",
        (Timer::Deadline, _) if notes == 0 && !now.protocol.steps_down() => {
            "'s lease expires, but it keeps using it, because a rule is off"
        }
        (Timer::Deadline, Some(Message::Acquire { .. })) if notes == 1 => {
            "'s countdown ends, so it asks for a new lease"
        }
        (Timer::Deadline, _) => "'s countdown ends",
        (Timer::Work(_), _) => " has finished preparing its write",
        (Timer::Patience(_), Some(_)) => " has no answer from the store, so it retries its write",
        (Timer::Patience(_), None) => " has received no answer in time",
        (Timer::Fail, _) => " has a hardware fault",
        (Timer::Expiry, Some(_)) => "'s countdown ends, so it announces that the lease is free",
        (Timer::Expiry, None) => "'s countdown ends without a renewal",
        (Timer::Waited, _) => {
            " has waited for a whole lease since its restart, so it may grant again"
        }
    }
}
