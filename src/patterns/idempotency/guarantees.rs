//! Defines the guarantees, such as "No purchase is charged twice", and has the text of the
//! guarantees and their verdicts. Decides which settings and faults excuse a violation. For
//! example, a violation can be excused because keys expire too soon. This file also defines the
//! model checks of **All orderings**, with their bounds.

use super::Idempotency;
use super::message::{ChargeId, Key, Note, Timer};
use super::phone::{Phase, Purchase};
use super::protocol::{ANA, SERVICE, can_relay, phones, service, warehouse};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::statement::{Statement, statement};
use crate::lesson::{Bounds, Check, DeliveryMode, Phrase, Timers, phrase, pluralize};
use crate::patterns::kit::guarantees::{Finding, guarantee, require};
use crate::patterns::kit::tables::{CRASH, Commands, LOSS, TWICE, breaks, holds};
use crate::sim::When::{Always, Finally};
use crate::sim::{OpId, Property, SortedSet, World};

pub(super) const ONCE: &str = "once";
pub(super) const PAID: &str = "paid";
pub(super) const SHIPPED: &str = "shipped";
pub(super) const ONE_PARCEL: &str = "one_parcel";

/// The names of the guarantees in exports, which stay the same if their wording changes.
pub(super) const EXPORTED: &[(&str, &str)] = &[
    (ONCE, "No purchase is charged twice"),
    (PAID, "Every purchase is charged, and the customer is told"),
    (SHIPPED, "Every charge gets a parcel"),
    (ONE_PARCEL, "No charge gets two parcels"),
];

pub(super) const PHRASES: &[Phrase] = &[
    phrase(
        ONCE,
        "No purchase is charged twice",
        "However often a request arrives, the card is charged at most once for it.",
    ),
    phrase(
        PAID,
        "Every purchase is charged, and the customer is told",
        "Checked at the end of the run: the phone shows “Paid” for every purchase.",
    ),
    phrase(
        SHIPPED,
        "Every charge gets a parcel",
        "Checked at the end of the run: the warehouse has heard of every charge.",
    ),
    phrase(
        ONE_PARCEL,
        "No charge gets two parcels",
        "However often OrderPaid arrives, the warehouse ships at most once for it.",
    ),
];

/// The facts about a run that the guarantees need and that no node keeps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    charged: SortedSet<OpId>,
    /// The first purchase that was charged twice.
    pub(super) charged_twice: Option<OpId>,
    pub(super) expired: SortedSet<Key>,
    /// The purchases for which a request arrived after its key had expired.
    late: SortedSet<OpId>,
}

impl History {
    pub(super) fn record(&mut self, note: &Note) {
        match *note {
            Note::Charges(key, _) => {
                let is_repeat = !self.charged.insert(key.purchase);
                self.charged_twice = self.charged_twice.or(is_repeat.then_some(key.purchase));
            }
            Note::Expires(key) => self.expired.extend([key]),
            Note::Starts(key) if self.expired.contains(&key) => self.late.extend([key.purchase]),
            _ => {}
        }
    }
}

pub(super) fn all() -> Vec<Property<Idempotency>> {
    vec![
        guarantee(ONCE, Always, check_charged_once).of_history().given(has_lasting_keys),
        guarantee(PAID, Finally, check_paid).given(has_retries),
        guarantee(SHIPPED, Finally, check_shipped),
        guarantee(ONE_PARCEL, Always, check_one_parcel),
    ]
}

fn has_lasting_keys(settings: &Idempotency) -> Finding {
    require(settings.keys, "without keys, a retry or a duplicate looks like a new purchase")?;
    let window = settings.retry_window();
    settings.short_ttl().map_or(Ok(()), |ttl| {
        Err(format!("keys are kept for {ttl}, but retries can go on for {window}"))
    })
}

fn has_retries(settings: &Idempotency) -> Finding {
    require(settings.attempts > 1, "with one attempt, a lost message is never made up for")
}

fn purchase_name(purchase: OpId) -> String {
    match purchase.at {
        ANA => format!("Ana's purchase {}", purchase.number),
        _ => format!("the purchase of customer {}", purchase.number + 1),
    }
}

fn check_charged_once(_: &Idempotency, world: &World<Idempotency>) -> Finding {
    let twice = world.history().charged_twice;
    twice.map_or(Ok(()), |purchase| {
        Err(format!("{} has two charges of $40", purchase_name(purchase)))
    })
}

fn unconfirmed(world: &World<Idempotency>) -> impl Iterator<Item = &Purchase> {
    let all = phones(world).flat_map(|(_, phone)| &phone.purchases);
    all.filter(|purchase| purchase.phase != Phase::Paid)
}

fn check_paid(_: &Idempotency, world: &World<Idempotency>) -> Finding {
    let Some(purchase) = unconfirmed(world).next().map(Purchase::id) else { return Ok(()) };
    Err(if world.history().charged.contains(&purchase) {
        format!("{} was charged, but the phone never learned that", purchase_name(purchase))
    } else {
        format!("{} was never charged", purchase_name(purchase))
    })
}

fn unshipped(world: &World<Idempotency>) -> impl Iterator<Item = ChargeId> {
    let charges = service(world).charges().map(|(charge, _)| charge);
    charges.filter(|charge| !warehouse(world).has_seen(*charge))
}

/// Checks that every charge got a parcel. An order also counts as shipped while the service is
/// still resending it from the outbox.
///
/// The model checker needs this fairness assumption, because it stops once only periodic timers are
/// left. A simulated run goes on until the order has arrived (see `Protocol::rests`), so it never
/// relies on the assumption.
fn check_shipped(_: &Idempotency, world: &World<Idempotency>) -> Finding {
    let is_relaying = can_relay(world) && world.slot(SERVICE).timers.contains(&Timer::Relay);
    let will_ship = |charge: &ChargeId| is_relaying && service(world).outbox.contains(charge);
    let missing = unshipped(world).find(|charge| !will_ship(charge));
    missing.map_or(Ok(()), |charge| Err(format!("the warehouse never heard of charge {charge}")))
}

fn check_one_parcel(_: &Idempotency, world: &World<Idempotency>) -> Finding {
    let repeated = warehouse(world).parcels.iter().find(|(_, parcels)| **parcels > 1);
    repeated.map_or(Ok(()), |(charge, _)| Err(format!("charge {charge} got a second parcel")))
}

/// Returns an excuse for a broken `guarantee`: a description of a fault that the pattern is not
/// meant to handle. Returns `None` if no such fault explains the violation.
pub(super) fn excuse(
    settings: &Idempotency,
    world: &World<Idempotency>,
    guarantee: &str,
) -> Option<String> {
    match guarantee {
        ONCE => {
            let is_late = world.history().late.contains(&world.history().charged_twice?);
            is_late.then(|| "a fault made a request arrive after its key had expired".to_string())
        }
        PAID => {
            let reason = |purchase: &Purchase| {
                if !world.is_up(purchase.id().at) {
                    return Some("a phone is not running at the end".to_string());
                }
                let attempts = pluralize(settings.attempts, "attempt");
                (purchase.request.attempt == settings.attempts)
                    .then(|| format!("a phone used up its {attempts} without hearing “Paid”"))
            };
            unconfirmed(world).map(reason).collect::<Option<Vec<_>>>()?.pop()
        }
        SHIPPED if unshipped(world).next().is_some() && !can_relay(world) => {
            Some("the service or the warehouse is still stopped or cut off at the end".to_string())
        }
        _ => None,
    }
}

pub(super) const PAY: Commands = &["pay.Ana"];

/// Lets timers fire at any moment, so that a result holds for every timeout and every backoff. The
/// number of firings needs a bound, because the timer that resends the outbox is periodic.
pub(super) const fn with_timers(bounds: Bounds) -> Bounds {
    Bounds { timers: Timers::AtMost(5), ..bounds }
}

/// Any message may be lost, delayed or delivered any number of times, and one node may crash.
const ANY_NETWORK: Bounds = Bounds { mail: DeliveryMode::Kept, timers: Timers::Any, ..CRASH };
pub(super) const LOSS_AND_CRASH: Bounds = Bounds { drops: 1, timers: Timers::AtMost(4), ..CRASH };
/// The search starts after a purchase has shipped, with a copy of its request still in flight.
const LATE_COPY: Bounds = Bounds {
    opening: &[
        "Ana's phone: pay $40",
        "Ana's phone → Payment service: CHARGE 7f3a try 1 is doubled",
        "Ana's phone → Payment service: CHARGE 7f3a try 1 arrives",
        "Payment service, timer: the work on a request is done",
        "Payment service → Warehouse: ORDER-PAID 1 arrives",
        "Warehouse → Payment service: ACK 1 arrives",
    ],
    ..with_timers(TWICE)
};
const THREE_ATTEMPTS: &str = "attempts=3&backoff=none&key_ttl=off";

pub(super) const CHECK_TITLES: &[Phrase] = &[
    phrase("once", "One charge despite any losses, any duplicates and a crash", ""),
    phrase("one-parcel", "One parcel despite any losses, any duplicates and a crash", ""),
    phrase(
        "shipped",
        "Every charge ships or is still being resent, despite a loss and a crash",
        "",
    ),
    phrase("no-keys", "Without keys, a retry charges twice", ""),
    phrase("duplicate", "Without keys, even a single attempt can charge twice", ""),
    phrase("expiry", "If keys expire, a late enough request charges twice", ""),
];

const fn title(id: &str) -> &'static str {
    phrase_by_id(id, CHECK_TITLES).title
}

pub(super) const CHECKS: &[Check] = &[
    holds(title("once"), THREE_ATTEMPTS, PAY, ANY_NETWORK, ONCE, 10_053),
    holds(title("one-parcel"), THREE_ATTEMPTS, PAY, ANY_NETWORK, ONE_PARCEL, 10_053),
    holds(
        title("shipped"),
        "attempts=2&backoff=none&key_ttl=off",
        PAY,
        LOSS_AND_CRASH,
        SHIPPED,
        9_507,
    ),
    breaks(title("no-keys"), "keys=off&backoff=none", PAY, with_timers(LOSS), ONCE, 6),
    breaks(title("duplicate"), "keys=off&attempts=1", PAY, with_timers(TWICE), ONCE, 6),
    breaks(title("expiry"), "attempts=1&timeout=10s&key_ttl=1s", PAY, LATE_COPY, ONCE, 9),
];

/// The sentences with which summaries and exercises report a guarantee.
pub(super) const STATEMENTS: &[Statement] = &[
    statement("once", "a purchase was charged twice", "no purchase has been charged twice"),
    statement("shipped", "a charge never got its parcel", "every charge got its parcel"),
    statement("one_parcel", "a charge got two parcels", "no charge has had two parcels"),
    statement("paid", "a customer was left without an answer", "every customer saw “Paid”"),
];
