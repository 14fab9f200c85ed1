//! Tells what the customers paid and got in any run, and what their phones showed.

use super::facts::{Payment, Repeat, unshipped};
use super::{Run, second_charge};
use crate::engine::message::{Answer, Message, Note};
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{self, ANA, CROWD, SERVICE, WAREHOUSE};
use crate::kit::words::{counted, listed, pluralize};
use crate::lesson::telling::Outcome;
use crate::run::trace::{Ending, RecordKind};
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Status};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = unstarted(run);
    for (node, phone) in protocol::phones(run.end.world) {
        let mut rush = phone.purchases.clone();
        for (_, at, note) in run.notes(0) {
            if let Note::Pays(id) = note
                && *at == node
            {
                all.extend(purchase(run, &Payment::of_ana(run, id.number)));
                rush.retain(|it| it.id() != *id);
            }
        }
        all.extend(group(run, node, &rush));
    }
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Tells the purchases that the phone never began, because it was down or stayed paused.
fn unstarted(run: &Run) -> Vec<Outcome> {
    const RESULT: &str = "Ana cannot start her purchase.";
    let mut all = Vec::new();
    for act in run.trace.acts.iter().filter(|act| act.time.is_some() && !act.skipped) {
        match act.event {
            Some(at) if act.void.is_some() && run.trace.record(at).kind == RecordKind::Command => {
                all.push(Outcome::new(at, RESULT).because(is_down(ANA)));
            }
            None if run.end.status(ANA) == Status::Paused => {
                let outcome = Outcome::new(run.trace.last(), RESULT);
                all.extend(outage(run, ANA).map(|cause| outcome.because(cause)));
            }
            _ => {}
        }
    }
    all
}

/// Tells the money and the parcels of one purchase, and what the phone shows.
fn purchase(run: &Run, payment: &Payment) -> [Outcome; 2] {
    let opening = match payment.id.number {
        1 => String::new(),
        number => format!("For purchase {number}, "),
    };
    let (ended, screen, mut silence) = match (payment.confirmed, payment.gave_up) {
        (Some(event), _) => (event, "“Paid”", None),
        (None, Some(event)) => (event, "“Result unknown”", why_unanswered(run, payment)),
        (None, None) => (run.trace.last(), "no result", outage(run, ANA)),
    };
    let total = payment.total();
    let deal = match (payment.charges.len(), payment.parcels.len()) {
        (0, _) => "nothing and gets no parcel".to_string(),
        (_, 0) => format!("{total} but gets no parcel"),
        (_, parcels) => format!("{total} and gets {}", counted(parcels, "parcel")),
    };
    let (event, cause) = match payment.last_effect() {
        // Only the end of the run shows that no parcel comes.
        Some(_) if payment.parcels.is_empty() => (run.trace.last(), why_wrong(run, payment)),
        Some(event) => (event, why_wrong(run, payment)),
        None => (ended, silence.take()),
    };
    [
        Outcome::new(event, format!("{opening}Ana pays {deal}."))
            .because(cause.unwrap_or_default()),
        Outcome::new(ended, format!("{opening}Ana's phone shows {screen}."))
            .because(silence.unwrap_or_default()),
    ]
}

/// Returns the causes of extra charges, and of missing or extra parcels.
fn why_wrong(run: &Run, payment: &Payment) -> Option<String> {
    let charges = payment.repeat(run).map(|repeat| match repeat {
        // Chapter 1 has not introduced keys.
        Repeat::NoKeys => "The service takes each retry for a new purchase.",
        _ => second_charge::cause(repeat),
    });
    match (charges, why_wrong_parcels(run, payment)) {
        (Some(charges), Some(parcels)) => Some(format!("{charges} {parcels}")),
        (charges, parcels) => parcels.or(charges.map(String::from)),
    }
}

fn why_wrong_parcels(run: &Run, payment: &Payment) -> Option<String> {
    let charge = payment.charges.iter().find(|charge| charge.parcels(run).len() != 1)?;
    if charge.parcels(run).len() > 1 {
        return Some("The warehouse ships again for a repeated OrderPaid.".to_string());
    }
    if charge.is_order_erased(run) {
        return Some("A crash erases OrderPaid from the service's memory.".to_string());
    }
    if !run.end.world.reaches(SERVICE, WAREHOUSE) {
        return Some("The service is cut off from the warehouse.".to_string());
    }
    outage(run, SERVICE).or_else(|| outage(run, WAREHOUSE))
}

/// Tells the fate of the last message of a purchase on which the phone has given up.
fn why_unanswered(run: &Run, payment: &Payment) -> Option<String> {
    let mut all = run.trace.letters.iter().zip(run.end.payloads);
    let (last, payload) = all.rfind(|(_, sent)| {
        matches!(sent, Message::Charge(it) | Message::Reply(it, _) if it.key.purchase == payment.id)
    })?;
    let cause = match (last.ending, payload) {
        (Ending::Lost(_, Loss::Down), _) => return Some(is_down(last.name.to)),
        (Ending::Open(_), _) => return outage(run, last.name.to),
        (Ending::Lost(_, Loss::Cut), _) => "The connection to the payment service is cut.",
        (Ending::Lost(..), Message::Charge(_)) => "The request is lost when no attempt is left.",
        (Ending::Lost(..), _) => "The reply is lost when no attempt is left.",
        (_, Message::Reply(_, Answer::Busy)) => "The service is too busy for the last attempt.",
        _ if run.end.status(SERVICE) == Status::Paused => return outage(run, SERVICE),
        _ => "The service crashes before it can reply.",
    };
    Some(cause.to_string())
}

/// Sums up the purchases that `node` has started in a rush.
fn group(run: &Run, node: NodeId, purchases: &[Purchase]) -> Option<Outcome> {
    if purchases.is_empty() {
        return None;
    }
    let (event, ..) = run.notes(0).iter().rfind(|(_, at, _)| *at == node)?;
    let is_theirs = |id| purchases.iter().any(|it| it.id() == id);
    let keys = protocol::service(run.end.world).charges.iter();
    let charges = keys.filter(|key| is_theirs(key.purchase)).count();
    let unconfirmed = purchases.iter().filter(|it| it.phase != Phase::Paid).count();
    let mut totals = vec![pluralize(charges as u64, "charge")];
    for (count, noun) in
        [(unshipped(run, &is_theirs), "missing parcel"), (unconfirmed, "unknown result")]
    {
        if count > 0 {
            totals.push(pluralize(count as u64, noun));
        }
    }
    let subject = match (node, purchases.len()) {
        (CROWD, 1) => "The other customer ends up".to_string(),
        (CROWD, size) => format!("The {size} other customers end up"),
        (_, size) => format!("A rush of {size} purchases ends"),
    };
    Some(Outcome::new(*event, format!("{subject} with {}.", listed(&totals))))
}

/// Says that `node` is down or paused when the run ends, if it is.
fn outage(run: &Run, node: NodeId) -> Option<String> {
    match run.end.status(node) {
        Status::Down => Some(is_down(node)),
        Status::Paused => Some(format!("{} stays paused.", subject(node))),
        _ => None,
    }
}

fn is_down(node: NodeId) -> String {
    format!("{} has crashed.", subject(node))
}

fn subject(node: NodeId) -> &'static str {
    match node {
        SERVICE => "The payment service",
        WAREHOUSE => "The warehouse",
        _ => "The phone",
    }
}
