//! The guarantees, such as "No purchase is charged twice": their wording, their checks, and the
//! settings that promise them.

use super::excuses::{excuse_late_request, excuse_unpaid, excuse_unshipped};
use crate::Idempotency;
use crate::engine::message::{ChargeId, Timer};
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{ANA, SERVICE, can_relay, phones, service, warehouse};
use lesson::kit::guarantees::{
    FinalGuaranteeResult, GuaranteeResult, Unmet, final_guarantee, guarantee, require,
};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::Always;
use sim::{OpId, World};

pub(crate) const ONCE: &str = "once";
pub(crate) const PAID: &str = "paid";
pub(crate) const SHIPPED: &str = "shipped";
pub(crate) const ONE_PARCEL: &str = "one_parcel";

pub(crate) const GUARANTEES: Guarantees<Idempotency> = guarantees![
    Guarantee::new(
        ONCE,
        "No purchase is charged twice",
        "However often a request arrives, the card is charged at most once for it."
    )
    .reported("a purchase was charged twice", "no purchase has been charged twice")
    .checked(|id| guarantee(id, Always, check_charged_once)
        .of_history()
        .promised_if(has_lasting_keys))
    .excused(excuse_late_request),
    Guarantee::new(
        PAID,
        "Every purchase is charged, and the customer is told",
        "Checked at the end of the run: the phone shows “Paid” for every purchase."
    )
    .reported("a customer was left without an answer", "every customer saw “Paid”")
    .checked(|id| final_guarantee!(id, check_paid).promised_if(has_retries))
    .excused(excuse_unpaid)
    .minor(),
    Guarantee::new(
        SHIPPED,
        "Every charge gets a parcel",
        "Checked at the end of the run: the warehouse has heard of every charge."
    )
    .reported("a charge never got its parcel", "every charge got its parcel")
    .checked(|id| final_guarantee!(id, check_shipped))
    .excused(excuse_unshipped),
    Guarantee::new(
        ONE_PARCEL,
        "No charge gets two parcels",
        "However often OrderPaid arrives, the warehouse ships at most once for it."
    )
    .reported("a charge got two parcels", "no charge has had two parcels")
    .checked(|id| guarantee(id, Always, check_one_parcel)),
];

fn has_lasting_keys(settings: &Idempotency) -> GuaranteeResult {
    require(settings.keys, "without keys, a retry or a duplicate looks like a new purchase")?;
    let window = settings.retry_window();
    settings.short_ttl().map_or(Ok(()), |ttl| {
        Err(format!("keys are kept for {ttl}, but retries can go on for {window}"))
    })
}

fn has_retries(settings: &Idempotency) -> GuaranteeResult {
    require(settings.attempts > 1, "with one attempt, a phone that hears no reply cannot ask again")
}

fn purchase_name(purchase: OpId) -> String {
    match purchase.node {
        ANA => format!("Ana's purchase {}", purchase.number),
        _ => format!("the purchase of customer {}", purchase.number + 1),
    }
}

fn check_charged_once(_: &Idempotency, world: &World<Idempotency>) -> GuaranteeResult {
    let twice = world.history().charged_twice;
    twice.map_or(Ok(()), |purchase| {
        Err(format!("{} has two charges of $40", purchase_name(purchase)))
    })
}

pub(crate) fn unconfirmed(world: &World<Idempotency>) -> impl Iterator<Item = &Purchase> {
    let all = phones(world).flat_map(|(_, phone)| &phone.purchases);
    all.filter(|purchase| purchase.phase != Phase::Paid)
}

fn check_paid(_: &Idempotency, world: &World<Idempotency>) -> FinalGuaranteeResult {
    let Some(purchase) = unconfirmed(world).next().map(Purchase::id) else { return Ok(()) };
    Err(Unmet::Broken(if world.history().charged.contains(&purchase) {
        format!("{} was charged, but the phone never learned that", purchase_name(purchase))
    } else {
        format!("{} was never charged", purchase_name(purchase))
    }))
}

pub(crate) fn unshipped(world: &World<Idempotency>) -> impl Iterator<Item = ChargeId> {
    let charges = service(world).charges().map(|(charge, _)| charge);
    charges.filter(|charge| !warehouse(world).has_seen(*charge))
}

/// Checks that every charge got a parcel. An order that the service is still resending from the
/// outbox is not judged.
///
/// The model checker reaches that case, because it stops once only periodic timers are left. A
/// simulated run continues until the order arrives or its time is up. See `Protocol::settle_time`.
fn check_shipped(_: &Idempotency, world: &World<Idempotency>) -> FinalGuaranteeResult {
    let is_relaying = can_relay(world) && world.slot(SERVICE).timers.contains(&Timer::Relay);
    let may_ship = |charge: &ChargeId| is_relaying && service(world).outbox.contains(charge);
    if let Some(charge) = unshipped(world).find(|charge| !may_ship(charge)) {
        return Err(Unmet::Broken(format!("the warehouse never heard of charge {charge}")));
    }
    unshipped(world).next().map_or(Ok(()), |charge| {
        let why = format!("the run ended while the service was still resending charge {charge}");
        Err(Unmet::NotJudged(why))
    })
}

fn check_one_parcel(_: &Idempotency, world: &World<Idempotency>) -> GuaranteeResult {
    let repeated = warehouse(world).parcels.iter().find(|(_, parcels)| **parcels > 1);
    repeated.map_or(Ok(()), |(charge, _)| Err(format!("charge {charge} got a second parcel")))
}
