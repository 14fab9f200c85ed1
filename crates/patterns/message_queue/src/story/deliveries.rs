//! Says why a customer's parcels ship when they do, twice, or out of order.

use super::Run;
use super::causes::obstacle;
use super::facts::{PACKER_1, appended, event_of, packer_of, shipped};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Order, PackerId};
use crate::engine::note::{Cause, Note};
use crate::engine::protocol::{BROKER, Cluster, DELAY, SHOP};
use crate::kit::words::capitalize;
use crate::lesson::telling::Obstacle;
use crate::live::duration;
use crate::run::trace::{Ending, StretchKind};
use crate::sim::NodeId;
use crate::sim::simulation::Loss;
use pieces::causes::noun;

/// The way of one customer's orders. Numbers are events.
struct Journey {
    /// The order that ships last, and its packer.
    order: Order,
    packer: PackerId,
    /// The shop takes the customer's first order.
    began: u32,
    taken: u32,
    shipped: u32,
}

/// Explains the time at which `parcels` ship, each of them once.
pub(super) fn why_shipped(run: &Run, parcels: &[Order]) -> Option<String> {
    let order = *parcels.last()?;
    let shipped = shipped(run, order)?;
    let packer = packer_of(run, shipped)?;
    let began = event_of(run, 0, Note::Ordered(parcels[0]))?;
    let taken = run.events(|it| *it == Note::Took(order)).into_iter().rfind(|it| *it < shipped)?;
    let journey = Journey { order, packer, began, taken, shipped };
    let holdup = journey.outage(run).or_else(|| journey.mishap(run));
    let luck = stranded_copy(run, parcels).or_else(|| idle_packer(run, order));
    let luck = luck.filter(|_| !run.settings.is_on(Line::Dedup));
    let reasons = [journey.takeover(run), holdup, luck, journey.extra_work(run)];
    let reasons: Vec<String> = reasons.into_iter().flatten().take(2).collect();
    if !reasons.is_empty() {
        return Some(reasons.join(" "));
    }
    let partition = |order| appended(run, order).map(|(_, partition)| partition);
    if parcels.iter().any(|other| partition(*other) != partition(order)) {
        return Some("Without a key, the orders are spread over several partitions.".to_string());
    }
    let is_shared = run.notes(began).iter().any(|(at, _, note)| {
        let is_other = matches!(note, Note::Shipped(it) if it.customer != order.customer);
        is_other && *at < shipped && packer_of(run, *at) == Some(packer)
    });
    let turn = if is_shared { " after another customer’s order" } else { "" };
    Some(format!("{packer} packs {order}{turn}, and gets it to the dock."))
}

impl Journey {
    /// Returns the last event at which the order needs `node`.
    fn needs_until(&self, run: &Run, node: NodeId) -> Option<u32> {
        if node == SHOP {
            return Some(appended(run, self.order).map_or(self.taken, |(at, _)| at));
        }
        if [run.settings.node_of(self.packer), run.settings.dock()].contains(&node) {
            return Some(self.shipped);
        }
        (node == BROKER).then_some(self.taken)
    }

    /// Tells the last crash or pause on the way that has ended.
    fn outage(&self, run: &Run) -> Option<String> {
        let start = run.trace.record(self.began).time;
        run.trace.stretches.iter().rev().find_map(|stretch| {
            let (node, verb) = match stretch.kind {
                StretchKind::Down(node) => (node, "restarts"),
                StretchKind::Paused(node) => (node, "resumes"),
                _ => return None,
            };
            let until = self.needs_until(run, node)?;
            let end =
                stretch.to.filter(|it| *it <= until && run.trace.record(*it).time >= start)?;
            let is_packer = stretch.kind == StretchKind::Down(run.settings.node_of(self.packer));
            if is_packer && !run.settings.queue {
                return Some("By luck, the call arrives only after Packer 1 has restarted.".into());
            }
            let span = duration(run.span(stretch.from, end));
            Some(format!(
                "{} {verb} after {span}, and the work goes on.",
                capitalize(&noun(run, node))
            ))
        })
    }

    /// Tells the last message on the way that is lost or delayed.
    fn mishap(&self, run: &Run) -> Option<String> {
        run.trace.letters.iter().zip(run.end.payloads).rev().find_map(|(message, content)| {
            let (from, to) = (message.name.from, message.name.to);
            let until = self.needs_until(run, from)?.min(self.needs_until(run, to)?);
            if matches!(content, Message::Heartbeat | Message::Stored(_)) {
                return None;
            }
            let (at, fate) = match message.ending {
                Ending::Lost(at, Loss::Cut) => (at, "is repeated until the cut heals"),
                Ending::Open(_) if message.held.is_some() => {
                    (message.sent_by, "is held back, and needs a retry")
                }
                Ending::Lost(_, Loss::Down) | Ending::Open(_) => return None,
                Ending::Lost(at, _) => (at, "is lost, and needs a retry"),
                Ending::Arrived(at) if run.span(message.sent_by, at) > DELAY => (at, "is delayed"),
                Ending::Arrived(_) => return None,
            };
            let blocks = matches!(content, Message::Order(it) if self.waits_behind(run, *it, at));
            let is_on_way = (blocks || at >= self.began) && message.sent_by < until;
            let sequel = if blocks { " Later orders wait for it." } else { "" };
            let sender = noun(run, from);
            is_on_way.then(|| format!("“{}” from {sender} {fate}.{sequel}", message.label))
        })
    }

    /// Whether another customer's earlier order, held up at `event`, keeps this one out of the log.
    fn waits_behind(&self, run: &Run, other: Order, event: u32) -> bool {
        let is_ahead = other.customer != self.order.customer && other.number < self.order.number;
        is_ahead && appended(run, other).is_some_and(|(at, _)| at >= event.max(self.began))
    }

    /// Tells the last rebalance that takes the order's partition from another, silent packer.
    fn takeover(&self, run: &Run) -> Option<String> {
        let (packer, state) = self.former_owner(run, self.order)?;
        Some(format!("{packer} is {state}, so a rebalance gives its partition to {}.", self.packer))
    }

    /// Tells of an order that the packer has inherited from a further packer, and ships first.
    fn extra_work(&self, run: &Run) -> Option<String> {
        let own = self.former_owner(run, self.order).map(|(packer, _)| packer);
        let ordered = event_of(run, 0, Note::Ordered(self.order))?;
        run.notes(ordered).iter().find_map(|&(at, _, note)| {
            let Note::Shipped(other) = note else { return None };
            let (packer, state) = self.former_owner(run, other)?;
            let is_ahead = at < self.shipped && packer_of(run, at) == Some(self.packer);
            (is_ahead && Some(packer) != own)
                .then(|| format!("{packer} is {state}, so {} must also pack {other}.", self.packer))
        })
    }

    /// Returns the last other packer to lose the partition of `order` by silence, and its state.
    fn former_owner(&self, run: &Run, order: Order) -> Option<(PackerId, &'static str)> {
        let (_, partition) = appended(run, order)?;
        let mut earlier = run.notes(0).iter().rev().filter(|(at, ..)| *at < self.taken);
        earlier.find_map(|&(at, _, note)| {
            let Note::Rebalanced { packer, cause: Cause::Silent, .. } = note else { return None };
            let owner = run.before(at, |world| world.broker()?.partitions[partition].owner)?;
            let node = run.settings.node_of(packer);
            let state = match run.stoppage(node, at) {
                Some(Obstacle::Down(_)) => "down",
                _ if run.is_cut_off(node, BROKER, at) => "cut off",
                Some(_) => "paused",
                None => "out of reach",
            };
            (owner == packer && packer != self.packer).then_some((packer, state))
        })
    }
}

/// Tells that Packer 1, the first owner of the partition of `order`, has nothing to repeat.
fn idle_packer(run: &Run, order: Order) -> Option<String> {
    appended(run, order).filter(|(_, partition)| *partition == 0)?;
    let takes = run.events(|note| matches!(note, Note::Took(_)));
    let is_idle = takes.iter().all(|at| packer_of(run, *at) != Some(PACKER_1));
    is_idle.then(|| "Packer 1 never gets an order, so it cannot repeat one.".to_string())
}

/// Tells of a packer that has also taken one of `parcels`, but can no longer ship it.
fn stranded_copy(run: &Run, parcels: &[Order]) -> Option<String> {
    run.notes(0).iter().find_map(|&(_, node, note)| {
        let order = parcels.iter().find(|order| note == Note::Took(**order))?;
        let shipper = run.settings.node_of(packer_of(run, shipped(run, *order)?)?);
        let fault = obstacle(run, node, run.settings.dock()).filter(|_| shipper != node)?;
        // A packer that crashes while it runs is no zombie, and would not have repeated anything.
        let was_paused = run.trace.stretches.iter().any(|it| it.kind == StretchKind::Paused(node));
        was_paused.then(|| format!("By luck, {order} is not repeated, because in the end {fault}."))
    })
}

pub(super) fn why_repeated(run: &Run, order: Order) -> String {
    if run.end.world.history().moved_back.is_some() {
        return "An old commit moves the flag back, and the dock does not check for repeats."
            .into();
    }
    if !run.settings.queue {
        return "The call arrives twice, and the dock does not check for repeats.".into();
    }
    let takes = run.events(|note| *note == Note::Took(order));
    let reason = match takes[..] {
        [.., previous, last] => interruption(run, previous, last),
        _ => None,
    };
    let repeat = run.events(|note| *note == Note::ShippedAgain(order)).pop();
    let packer = repeat.and_then(|at| packer_of(run, at)).unwrap_or(PACKER_1);
    format!(
        "{} before {order} was committed, so the broker handed it out again. {packer} brings the \
         extra parcel, and the dock does not check for repeats.",
        reason.unwrap_or("The work was interrupted".to_string())
    )
}

/// Returns a clause about the first rebalance that can interrupt the work begun at `from`.
fn interruption(run: &Run, from: u32, to: u32) -> Option<String> {
    let (at, clause) = run.first(from, |note| match *note {
        Note::Rebalanced { packer, cause: Cause::Silent, .. } => {
            (packer_of(run, from) == Some(packer)).then(|| format!("{packer} timed out"))
        }
        Note::Rebalanced { packer, .. } => {
            Some(format!("{packer} rejoined and caused a rebalance"))
        }
        _ => None,
    })?;
    (at < to).then_some(clause)
}

pub(super) fn why_overtaken(run: &Run, order: Order, later: Order) -> String {
    let partition = |order| appended(run, order).map(|(_, partition)| partition);
    let reason = if !run.settings.queue {
        "the network swaps them"
    } else if partition(order) == partition(later) {
        "the flag moves on before the work is done"
    } else {
        "the two are in different partitions"
    };
    format!("Order {later} ships before {order}, because {reason}.")
}
