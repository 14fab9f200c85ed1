//! The faults that excuse a violation, such as a request that arrives after its key has expired.

use super::guarantees::{unconfirmed, unshipped};
use crate::Idempotency;
use crate::engine::message::ChargeId;
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{can_relay, service};
use lesson::pluralize;
use sim::World;

pub(crate) fn excuse_late_request(_: &Idempotency, world: &World<Idempotency>) -> Option<String> {
    let is_late = world.history().late.contains(&world.history().charged_twice?);
    is_late.then(|| "a fault made a request arrive after its key had expired".to_string())
}

pub(crate) fn excuse_unpaid(settings: &Idempotency, world: &World<Idempotency>) -> Option<String> {
    let reason = |purchase: &Purchase| {
        let has_given_up = purchase.phase == Phase::Unknown;
        if has_given_up && purchase.request.attempt == settings.attempts {
            let attempts = pluralize(settings.attempts, "attempt");
            return Some(format!("a phone used up its {attempts} without hearing “Paid”"));
        }
        let is_stopped = !world.is_up(purchase.id().node);
        is_stopped.then(|| "a phone is not running at the end".to_string())
    };
    // Every purchase needs a reason. The violation describes the first one.
    unconfirmed(world).map(reason).collect::<Option<Vec<_>>>()?.into_iter().next()
}

pub(crate) fn excuse_unshipped(_: &Idempotency, world: &World<Idempotency>) -> Option<String> {
    if unshipped(world).next().is_none() || can_relay(world) {
        return None;
    }
    // An order that is no longer in the outbox would not be sent over a working connection.
    let why = "the service or the warehouse is still stopped or cut off at the end";
    let is_waiting = |charge: ChargeId| service(world).outbox.contains(&charge);
    unshipped(world).all(is_waiting).then(|| why.to_string())
}
