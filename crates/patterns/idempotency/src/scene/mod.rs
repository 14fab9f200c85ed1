//! Assembles the scene of a card payment, and its description for screen readers. Decides when a
//! parcel counts as missing. Also defines the flags (cues) with which a chapter changes the scene.
//!
//! The scene shows the customer Ana with her phone and card, the payment service with its database,
//! and the warehouse. A panel shows the tally: the numbers of requests, charges and parcels for her
//! purchase.

pub(crate) mod key_moments;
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
use crate::engine::algorithm::Line;
use crate::engine::message::{ChargeId, Message, Note};
use crate::engine::phone::{Phase, Purchase};
use crate::engine::protocol::{self, ANA, SERVICE};
use crate::engine::service::Service;
use exchanges::Exchange;
use layout::Layout;
use lesson::draw::{Color, Item, Room, Scene};
use lesson::{Shot, Stage, pluralize};
use sim::{NodeId, Span, Status, Time};

pub(super) use warehouse::PARCELS_MAX;

pub(crate) const STAGE: Stage<Idempotency> = Stage {
    is_linked: |_, a, b| a == SERVICE || b == SERVICE,
    countdown: |world, node| world.slot(node).timers.last().copied().filter(|_| node == ANA),
    ..Stage::DEFAULT
};

/// Cue: show only the charges in the service, and no ACKs.
pub(super) const ONLY_CHARGES: &str = "only-charges";
/// Cue: list the cases that a timeout cannot tell apart, in place of the tally.
pub(super) const UNKNOWNS: &str = "unknowns";
/// Cue: compare at-most-once with at-least-once delivery, in place of the tally.
pub(super) const CHOICES: &str = "choices";
/// Cue: show how a key identifies a retry, in place of the tally, and label what a crash erases.
pub(super) const STORAGE: &str = "storage";
/// Cue: show which requests share a key, in place of the tally.
pub(super) const SAME_KEY: &str = "same-key";
/// Cue: join the requests to their one charge, in place of the tally.
pub(super) const ONCE: &str = "once";
/// Cue: compare the responses to a new key and to a key in progress, in place of the tally.
pub(super) const LOOKUP: &str = "lookup";
/// Cue: show how the wait grows with each retry, and why it is random.
pub(super) const BACKOFF: &str = "backoff";
/// Cue: show that the message to the warehouse is outside the charge's transaction. Replaces the
/// tally.
pub(super) const TWO_WRITES: &str = "two-writes";
/// Cue: draw a frame around the rows that one transaction saves.
pub(super) const TRANSACTION: &str = "transaction";
/// Cue: list what has happened to the message in the outbox, in place of the tally.
pub(super) const OUTBOX: &str = "outbox";
/// Cue: compare the key's lifetime with the delay of Ana's retry, in place of the tally.
pub(super) const EXPIRY: &str = "expiry";

/// The color of Ana and her things.
pub(super) const ANA_COLOR: Color = Color::Id(3);

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s Idempotency,
    shot: &'s Shot<'s, Idempotency>,
    layout: Layout,
    service: &'s Service,
    /// Ana's latest purchase.
    purchase: Option<Purchase>,
    /// The charges that will never ship, because a crash erased their OrderPaid message to the
    /// warehouse.
    lost_orders: Vec<ChargeId>,
    /// The requests for Ana's latest purchase, with their replies.
    exchanges: Vec<Exchange>,
}

pub(super) fn draw(settings: &Idempotency, shot: &Shot<'_, Idempotency>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let mut scene = Scene::new(room);
    scene.items.extend(customer::items(&view));
    scene.items.extend([service::item(&view), warehouse::item(&view), inset::item(&view)]);
    scene.items.extend(tables::backoff_table(&view));
    messages::add(&view, &mut scene);
    scene.summary = view.summary();
    scene.verdict_line = (!shot.has_cue(ONLY_CHARGES)).then(|| status_line::verdict(&view));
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
            service: protocol::service(shot.world),
            purchase: protocol::phone(shot.world, ANA).purchases.last().copied(),
            lost_orders: Vec::new(),
            exchanges: Vec::new(),
        };
        view.exchanges = exchanges::all(&view);
        if !settings.is_on(Line::Outbox) {
            let flights = shot.visible_messages();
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

    /// Returns the start and the purchases of a rush, if it is the latest thing that Ana started.
    fn rush(&self) -> Option<(Time, &[Purchase])> {
        let mut own = self.shot.notes().iter().filter(|(_, node, _)| *node == ANA);
        let latest = own.rfind(|(.., note)| matches!(note, Note::Pays(_) | Note::Rush(_)))?;
        let (event, _, Note::Rush(count)) = *latest else { return None };
        let all = &protocol::phone(self.shot.world, ANA).purchases;
        Some((self.shot.trace.record(event).time, &all[all.len() - count as usize..]))
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.shot.status(node) == Status::Down
    }

    fn parcels(&self, charge: ChargeId) -> u32 {
        protocol::warehouse(self.shot.world).parcels.get(&charge).copied().unwrap_or(0)
    }

    /// Returns the number of parcels for all customers.
    fn shipped(&self) -> u32 {
        protocol::warehouse(self.shot.world).shipped()
    }

    fn is_overcharged(&self) -> bool {
        self.shot.world.history().charged_twice.is_some()
    }

    /// Returns the time from Ana's first attempt to her latest retry, in whole seconds, if the
    /// story part is about that delay and a key has expired.
    fn retry_delay(&self) -> Option<Span> {
        let [first, .., last] = &self.exchanges[..] else { return None };
        let sent = |exchange: &Exchange| self.shot.trace.messages[exchange.id as usize].sent_at;
        let seconds = sent(last).since(sent(first)).0 / Span::seconds(1).0;
        let has_expired = !self.shot.world.history().expired.is_empty();
        (self.shot.has_cue(EXPIRY) && has_expired).then(|| Span::seconds(seconds))
    }

    /// Returns the charges for Ana's latest purchase.
    fn charges(&self) -> Vec<ChargeId> {
        let id = self.purchase.map(|purchase| purchase.id());
        self.service.charges().filter(|(_, key)| Some(key.purchase) == id).map(|it| it.0).collect()
    }

    /// Whether the phone has stopped trying, and Ana has paid for a parcel that never comes.
    fn is_parcel_missing(&self) -> bool {
        let charges = self.charges();
        self.purchase.is_some_and(|it| matches!(it.phase, Phase::Paid | Phase::Unknown))
            && !charges.is_empty()
            && charges.iter().all(|charge| self.lost_orders.contains(charge))
    }

    fn summary(&self) -> String {
        let attempts = self.purchase.map_or(0, |purchase| purchase.request.attempt);
        let mut summary = format!(
            "Ana's phone has sent {} for this purchase. The payment service has made {}. The \
             warehouse has shipped {}.",
            pluralize(attempts, "request"),
            pluralize(self.service.charges.len() as u64, "charge"),
            pluralize(self.shipped(), "parcel"),
        );
        if let keys @ 1.. = self.service.replies.len() {
            summary += &format!(" The service has stored {}.", pluralize(keys as u64, "key"));
        }
        if let copies @ 1.. = self.exchanges.iter().filter(|it| it.is_copy).count() {
            summary +=
                &format!(" The network has added {}.", pluralize(copies as u64, "duplicate"));
        }
        if self.settings.has_crowd() {
            summary += &format!(" Other customers: {}.", customer::crowd_progress(self));
        }
        format!("{summary} Ana says: {}", customer::speech(self).0.replace('\n', " "))
    }
}
