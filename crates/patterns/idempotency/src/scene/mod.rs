//! Assembles the scene of a card payment, and its description for screen readers. Decides when a
//! parcel counts as missing. Also defines the flags (cues) with which a chapter changes the scene.
//! For example, one cue shows a late retry with an expired key.
//!
//! The scene shows the customer Ana with her phone and card, the payment service with its database,
//! and the warehouse. A panel shows the tally: the numbers of requests, charges and parcels for her
//! purchase.

mod status_line;
mod tables;
mod customer;
mod exchanges;
mod inset;
mod layout;
mod messages;
mod icons;
mod service;
mod warehouse;

use super::Idempotency;
use super::algorithm::Line;
use super::message::{ChargeId, Message};
use super::phone::{Phase, Purchase};
use super::protocol::{self, ANA, SERVICE, WAREHOUSE};
use super::service::Service;
use crate::draw::{Color, Item, Room, Scene, things};
use crate::lesson::{Shot, pluralize};
use crate::sim::{NodeId, Span, Status};
use exchanges::Exchange;
use layout::Layout;
use std::borrow::Cow;

pub(super) use warehouse::PARCELS_MAX;

/// Cue: show only the charges in the service, and no ACKs.
pub(super) const ONLY_CHARGES: &str = "only-charges";
/// Cue: list the cases that a timeout cannot tell apart, in place of the tally.
pub(super) const UNKNOWNS: &str = "unknowns";
/// Cue: compare at-most-once with at-least-once delivery, in place of the tally.
pub(super) const CHOICES: &str = "choices";
/// Cue: compare what a crash does to the database and to the memory, in place of the tally.
pub(super) const STORAGE: &str = "storage";
/// Cue: compare the responses to a new key and to a key in progress, in place of the tally.
pub(super) const LOOKUP: &str = "lookup";
/// Cue: show how the wait grows with each retry, in place of the tally.
pub(super) const BACKOFF: &str = "backoff";
/// Cue: show that the message to the warehouse is outside the charge's transaction. Replaces the
/// tally.
pub(super) const TWO_WRITES: &str = "two-writes";
/// Cue: draw a frame around the rows that one transaction saves.
pub(super) const TRANSACTION: &str = "transaction";
/// Cue: draw the outbox that this run lacks, and list its benefits in place of the tally.
pub(super) const REMEDY: &str = "remedy";
/// Cue: show what would happen if Ana's retry arrived after its key had expired. This does not
/// happen in the run, so the scene labels it as an example.
pub(super) const EXPIRY: &str = "expiry";

/// The color of Ana and her things.
pub(super) const ANA_COLOR: Color = Color::Id(3);

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s Idempotency,
    shot: &'s Shot<'s, Idempotency>,
    layout: Layout,
    service: Cow<'s, Service>,
    /// Ana's latest purchase.
    purchase: Option<Purchase>,
    /// The charges that will never ship, because a crash erased their OrderPaid message to the
    /// warehouse.
    lost_orders: Vec<ChargeId>,
    /// The requests for Ana's latest purchase, with their replies.
    exchanges: Vec<Exchange>,
    /// The delay of the late retry in the example that the cue [`EXPIRY`] draws. `None` while that
    /// example is not shown.
    late_retry: Option<Span>,
}

pub(super) fn draw(settings: &Idempotency, shot: &Shot<'_, Idempotency>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let mut scene = Scene::new(room);
    scene.items.extend(customer::items(&view));
    scene.items.extend([service::item(&view), warehouse::item(&view), inset::item(&view)]);
    messages::add(&view, &mut scene);
    scene.summary = view.summary();
    scene.verdict = (!shot.has_cue(ONLY_CHARGES)).then(|| status_line::verdict(&view));
    scene
}

pub(super) fn poster(settings: &Idempotency, shot: &Shot<'_, Idempotency>) -> Vec<Item> {
    customer::poster(&View::new(settings, shot, Room::Wide))
}

impl<'s> View<'s> {
    fn new(settings: &'s Idempotency, shot: &'s Shot<'s, Idempotency>, room: Room) -> View<'s> {
        let mut view = View {
            settings,
            shot,
            layout: Layout::new(settings, room),
            service: Cow::Borrowed(protocol::service(shot.world)),
            purchase: protocol::phone(shot.world, ANA).purchases.last().copied(),
            lost_orders: Vec::new(),
            exchanges: Vec::new(),
            late_retry: None,
        };
        view.exchanges = exchanges::all(&view);
        if let Some(lifetime) = settings.key_ttl.filter(|_| shot.has_cue(EXPIRY)) {
            view.late_retry = Some(Span(lifetime.0 * 3 / 2));
            view.service.to_mut().charges.extend(view.purchase.map(|it| it.request.key));
        } else if !settings.is_on(Line::Outbox) {
            let flights = shot.flights();
            let is_in_flight = |charge: ChargeId| {
                let mut all = flights.iter().filter(|(flight, _)| flight.is_in_transit());
                all.any(|(_, sent)| *sent.message == Message::OrderPaid(charge))
            };
            let is_kept = |charge| !view.is_down(SERVICE) && view.service.outbox.contains(&charge);
            let is_lost =
                |id: &ChargeId| view.parcels(*id) == 0 && !is_kept(*id) && !is_in_flight(*id);
            view.lost_orders = view.service.charges().map(|(id, _)| id).filter(is_lost).collect();
        }
        view
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.shot.status(node) == Status::Down
    }

    fn parcels(&self, charge: ChargeId) -> u32 {
        protocol::warehouse(self.shot.world).parcels.get(&charge).copied().unwrap_or(0)
    }

    /// Returns the number of parcels for all customers.
    fn shipped(&self) -> u32 {
        match self.late_retry {
            Some(_) => self.service.charges.len() as u32,
            None => protocol::warehouse(self.shot.world).shipped(),
        }
    }

    fn is_overcharged(&self) -> bool {
        self.late_retry.is_some() || self.shot.world.history().charged_twice.is_some()
    }

    /// Returns the charges for Ana's latest purchase.
    fn charges(&self) -> Vec<ChargeId> {
        let id = self.purchase.map(|purchase| purchase.id());
        self.service.charges().filter(|(_, key)| Some(key.purchase) == id).map(|it| it.0).collect()
    }

    /// Returns whether Ana has been told “Paid” for a parcel that will never come.
    fn is_parcel_missing(&self) -> bool {
        let charges = self.charges();
        self.purchase.is_some_and(|purchase| purchase.phase == Phase::Paid)
            && charges.iter().all(|charge| self.lost_orders.contains(charge))
    }

    fn summary(&self) -> String {
        let attempts = self.purchase.map_or(0, |purchase| purchase.request.attempt);
        let mut summary = format!(
            "Ana says: {} Her phone has sent {} for this purchase. The service has made {}, and \
             the warehouse has shipped {}.",
            customer::speech(self).0.replace('\n', " "),
            pluralize(attempts, "request"),
            pluralize(self.service.charges.len() as u64, "charge"),
            pluralize(self.shipped(), "parcel"),
        );
        if let copies @ 1.. = self.exchanges.iter().filter(|it| it.is_copy).count() {
            summary +=
                &format!(" The network has added {}.", pluralize(copies as u64, "duplicate"));
        }
        if let Some(delay) = self.late_retry {
            summary = format!("An example in which the retry comes after {delay}. {summary}");
        }
        for node in [ANA, SERVICE, WAREHOUSE] {
            if let Some((word, ..)) = things::outage(self.shot.status(node)) {
                summary += &format!(" {}: {word}.", self.shot.trace.name(node));
            }
        }
        if self.settings.has_crowd() {
            summary += &format!(" Other customers: {}.", customer::crowd_progress(self));
        }
        summary
    }
}
