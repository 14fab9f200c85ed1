//! Says why a customer's parcels ship when they do, twice, or out of order.

use super::Run;
use super::causes::obstacle;
use super::facts::{PACKER_1, appended, broker_at, crash, event_of, packer_of, shipped};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Order, PackerId};
use crate::engine::note::{Cause, Note};
use crate::engine::protocol::{BROKER, Cluster, DELAY, RESEND, SHOP};
use lesson::kit::words::capitalize;
use lesson::live::duration;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{
    because_clause, connection_obstacle, fault_delays, message_obstacle, message_obstacles,
    messages, noun_for_node, obstacle_clause,
};
use sim::{NodeId, Time};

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
    let journey = Journey::of(run, parcels)?;
    let Journey { order, packer, began, shipped, .. } = journey;
    let luck = stranded_copy(run, parcels).or_else(|| idle_packer(run, order));
    let luck = luck.filter(|_| !run.settings.is_on(Line::Dedup));
    let reasons = [
        journey.outage(run),
        journey.mishap(run),
        luck,
        journey.takeover(run),
        journey.extra_work(run),
    ];
    let reasons: Vec<String> = reasons.into_iter().flatten().take(2).collect();
    if !reasons.is_empty() {
        return Some(reasons.join(" "));
    }
    let partition = |order| appended(run, order).map(|(_, partition)| partition);
    if parcels.iter().any(|other| partition(*other) != partition(order)) {
        return Some(
            "The orders are in different partitions, so they do not share one line.".into(),
        );
    }
    let is_shared = run.notes(began).iter().any(|(at, _, note)| {
        let is_other = matches!(note, Note::Shipped(it) if it.customer != order.customer);
        is_other && *at < shipped && packer_of(run, *at) == Some(packer)
    });
    if is_shared {
        return Some(format!("{packer} has to ship another customer’s order before {order}."));
    }
    Some(journey.spared(run))
}

impl Journey {
    fn of(run: &Run, parcels: &[Order]) -> Option<Journey> {
        let order = *parcels.last()?;
        let shipped = shipped(run, order)?;
        let packer = packer_of(run, shipped)?;
        let is_own =
            |it: &Note| matches!(it, Note::Ordered(other) if other.customer == order.customer);
        let began = *run.events_with_note(is_own).first()?;
        let takes = run.events_with_note(|it| *it == Note::Took(order));
        let taken = takes.into_iter().rfind(|it| *it < shipped)?;
        Some(Journey { order, packer, began, taken, shipped })
    }

    /// Says why the faults of the run do not hold up the order.
    fn spared(&self, run: &Run) -> String {
        let Journey { order, packer, shipped, .. } = *self;
        if !run.settings.queue {
            return format!("{packer} is running when the call arrives.");
        }
        if connection_obstacle(run, BROKER, run.settings.node_of(packer), shipped).is_some() {
            return format!(
                "{packer} has already fetched {order}, and ships it without the broker."
            );
        }
        if connection_obstacle(run, SHOP, BROKER, shipped).is_some() {
            return format!("The log already has {order}, so {packer} ships it without the shop.");
        }
        format!(
            "{}’s partition is with {packer}, which reaches the broker and the dock, and needs no \
             other packer.",
            order.customer.name()
        )
    }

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
        run.trace.fault_intervals.iter().rev().find_map(|interval| {
            let (node, verb) = match interval.kind {
                FaultIntervalKind::Down(node) => (node, "restarts"),
                FaultIntervalKind::Paused(node) => (node, "resumes"),
                _ => return None,
            };
            let until = self.needs_until(run, node)?;
            let end = interval
                .end_event
                .filter(|it| *it <= until && run.trace.record(*it).time >= start)?;
            let is_packer =
                interval.kind == FaultIntervalKind::Down(run.settings.node_of(self.packer));
            if is_packer && !run.settings.queue {
                let pause = fault_delays(run, Time(0), self.began).first().map(|it| it.obstacle);
                let why = because_clause(run, pause, self.shipped);
                return Some(format!(
                    "By luck, the call arrives only after Packer 1 has restarted{why}."
                ));
            }
            let span =
                duration(Some(run.time_between(interval.start_event, end)).filter(|it| it.0 > 0)?);
            if node == run.settings.node_of(self.packer) && !run.settings.is_on(Line::Rebalance) {
                return Some(format!(
                    "Nobody replaces {}, so no other packer gets its orders. They wait until it \
                     {verb} after {span}.",
                    self.packer
                ));
            }
            Some(format!(
                "{} {verb} after {span}, and the work goes on.",
                capitalize(&noun_for_node(run, node))
            ))
        })
    }

    /// Tells the last message on the way that is lost or delayed.
    fn mishap(&self, run: &Run) -> Option<String> {
        run.trace.messages.iter().zip(run.end.payloads).rev().find_map(|(message, content)| {
            let (from, to) = (message.name.from, message.name.to);
            let until = self.needs_until(run, from)?.min(self.needs_until(run, to)?);
            let is_later = matches!(content, Message::Order(it) if it.number > self.order.number);
            if is_later || matches!(content, Message::Heartbeat | Message::Stored(_)) {
                return None;
            }
            let obstacle = message_obstacle(run, message, self.shipped)?;
            let fate = match obstacle {
                DeliveryObstacle::Late(..) if message.held_at.is_some() => "held back".to_string(),
                DeliveryObstacle::Late(..) => "delayed".to_string(),
                DeliveryObstacle::Lost(..) => "lost, but a retry gets through".to_string(),
                DeliveryObstacle::Cut(..) => {
                    format!("lost, because {}", obstacle_clause(run, obstacle, until))
                }
                _ => return None,
            };
            // After a retry, nobody waits for the original.
            let retry = message.sent_at.after(RESEND);
            let at =
                run.trace.event_at(run.trace.message_end_time(message).unwrap_or(retry).min(retry));
            // The broker keeps a packer's earlier poll, so a repeated one may not be needed.
            if matches!(content, Message::Poll { .. })
                && has_open_poll(run, from, message.send_event)
            {
                return None;
            }
            let blocks = matches!(content, Message::Order(it) if self.waits_behind(run, *it, at));
            // A poll from before the order counts if its retry fetches that order.
            let refetched = message.sent_at.after(RESEND).after(DELAY.times(2));
            let is_awaited = matches!(content, Message::Poll { .. })
                && run.trace.record(self.taken).time == refetched;
            let is_on_way =
                (blocks || is_awaited || at >= self.began) && message.send_event < until;
            let sequel = if blocks { " Later orders wait for it." } else { "" };
            let sender = noun_for_node(run, from);
            is_on_way.then(|| {
                format!("The message “{}” from {sender} is {fate}.{sequel}", message.label)
            })
        })
    }

    /// Whether another customer's earlier order, held up at `event`, keeps this one out of the log.
    fn waits_behind(&self, run: &Run, other: Order, event: u32) -> bool {
        let is_ahead = other.customer != self.order.customer && other.number < self.order.number;
        is_ahead && appended(run, other).is_some_and(|(at, _)| at >= event.max(self.began))
    }

    /// Tells the last rebalance that takes the order's partition from another, silent packer.
    fn takeover(&self, run: &Run) -> Option<String> {
        let (_, why) = self.former_owner(run, self.order)?;
        Some(format!("{why}, so a rebalance gives its partition to {}.", self.packer))
    }

    /// Tells of an order that the packer has inherited from a further packer, and ships first.
    fn extra_work(&self, run: &Run) -> Option<String> {
        let own = self.former_owner(run, self.order).map(|(packer, _)| packer);
        let ordered = event_of(run, 0, Note::Ordered(self.order))?;
        run.notes(ordered).iter().find_map(|&(at, _, note)| {
            let Note::Shipped(other) = note else { return None };
            let (packer, why) = self.former_owner(run, other)?;
            let is_ahead = at < self.shipped && packer_of(run, at) == Some(self.packer);
            (is_ahead && Some(packer) != own)
                .then(|| format!("{why}, so {} must also pack {other}.", self.packer))
        })
    }

    /// Returns the last other packer to lose the partition of `order` by silence, and how.
    fn former_owner(&self, run: &Run, order: Order) -> Option<(PackerId, String)> {
        let (_, partition) = appended(run, order)?;
        let mut earlier = run.notes(0).iter().rev().filter(|(at, ..)| *at < self.taken);
        earlier.find_map(|&(at, _, note)| {
            let Note::Rebalanced { packer, cause: Cause::Silent, .. } = note else { return None };
            let owner =
                run.with_world_before(at, |world| world.broker()?.partitions[partition].owner)?;
            (owner == packer && packer != self.packer).then(|| (packer, timeout(run, packer, at)))
        })
    }
}

/// Returns a clause about the session of `packer` that expires at `event`.
fn timeout(run: &Run, packer: PackerId, event: u32) -> String {
    let node = run.settings.node_of(packer);
    let last = messages(run, event, &|it, _| (it.name.from, it.name.to) == (node, BROKER)).pop();
    let mishap = last.and_then(|(message, _)| message_obstacle(run, message, event));
    let state = match run.crash_or_pause(node, event) {
        Some(DeliveryObstacle::Down(_)) => "down",
        Some(_) => "paused",
        None => return format!("{packer} times out{}", because_clause(run, mishap, event)),
    };
    let after = mishap.map(|it| format!(" while {}", obstacle_clause(run, it, event)));
    format!("{packer} is {state} and times out{}", after.unwrap_or_default())
}

/// Returns a clause about the return of `packer` at `event`, with any cut that has kept it away.
fn rejoining(run: &Run, packer: PackerId, event: u32) -> String {
    let node = run.settings.node_of(packer);
    let faults =
        message_obstacles(run, event, &|it, _| (it.name.from, it.name.to) == (node, BROKER));
    let cut = faults.into_iter().rfind(|it| matches!(it, DeliveryObstacle::Cut(..)));
    let after = cut.map(|it| format!(", after {}", obstacle_clause(run, it, event)));
    format!("{packer} rejoins and causes a rebalance{}", after.unwrap_or_default())
}

fn has_open_poll(run: &Run, node: NodeId, event: u32) -> bool {
    broker_at(run, event).is_some_and(|it| it.polls.contains_key(&run.settings.packer_at(node)))
}

/// Tells that Packer 1, the first owner of the partition of `order`, has nothing to repeat.
fn idle_packer(run: &Run, order: Order) -> Option<String> {
    appended(run, order).filter(|(_, partition)| *partition == 0)?;
    let takes = run.events_with_note(|note| matches!(note, Note::Took(_)));
    let is_idle = takes.iter().all(|at| packer_of(run, *at) != Some(PACKER_1));
    let node = run.settings.node_of(PACKER_1);
    let at = shipped(run, order)?;
    let own = messages(run, at, &|it, _| [it.name.from, it.name.to].contains(&node));
    let why = because_clause(run, own.iter().find_map(|(it, _)| message_obstacle(run, it, at)), at);
    is_idle.then(|| format!("Packer 1 never gets an order to repeat{why}."))
}

/// Tells of a packer that has also taken one of `parcels`, but can no longer ship it.
fn stranded_copy(run: &Run, parcels: &[Order]) -> Option<String> {
    run.notes(0).iter().find_map(|&(_, node, note)| {
        let order = parcels.iter().find(|order| note == Note::Took(**order))?;
        let shipper = run.settings.node_of(packer_of(run, shipped(run, *order)?)?);
        let fault = obstacle(run, node, run.settings.dock()).filter(|_| shipper != node)?;
        // A packer that crashes while it runs is no zombie, and would not have repeated anything.
        let was_paused =
            run.trace.fault_intervals.iter().any(|it| it.kind == FaultIntervalKind::Paused(node));
        was_paused.then(|| format!("By luck, {order} is not repeated, because in the end {fault}."))
    })
}

/// Tells the crash or the rebalance before `order` is last taken, and what holds up its commit.
pub(super) fn why_repeated(run: &Run, order: Order) -> Option<String> {
    if run.end.world.history().moved_back.is_some() {
        return Some("An old commit moves the flag back, so orders ship again.".into());
    }
    if !run.settings.queue {
        return Some("The call arrives twice, and the dock does not check for repeats.".into());
    }
    let [.., from, to] = run.events_with_note(|note| *note == Note::Took(order))[..] else {
        return None;
    };
    let worker = packer_of(run, from)?;
    let earlier = run.notes(0).iter().filter(|(at, ..)| *at < to);
    let rebalances = earlier.filter_map(|&(at, _, note)| match note {
        Note::Rebalanced { packer, cause, .. } => Some((at, packer, cause)),
        _ => None,
    });
    let nearest = rebalances.min_by_key(|&(at, packer, cause)| {
        (at < from, packer != worker && cause == Cause::Silent, at.abs_diff(from))
    });
    let reason = match nearest {
        _ if crash(run, worker, from).is_some_and(|it| it.start_event < to) => {
            format!("{worker} crashes")
        }
        Some((at, packer, Cause::Silent)) => timeout(run, packer, at),
        Some((at, packer, _)) => rejoining(run, packer, at),
        None => return None,
    };
    let journey = Journey { taken: to, shipped: to, ..Journey::of(run, &[order])? };
    let outage = journey.outage(run).filter(|_| matches!(nearest, Some((.., Cause::Joined))));
    let holdup = journey.mishap(run).or(outage).map(|it| it + " ").unwrap_or_default();
    Some(format!("{holdup}{reason}. {order} is not committed yet, so it is packed again."))
}

pub(super) fn why_overtaken(run: &Run, order: Order, later: Order) -> String {
    let partition = |order| appended(run, order).map(|(_, partition)| partition);
    let reason = if !run.settings.queue {
        "the network swaps them"
    } else if partition(order) == partition(later) {
        "the flag moves on before the work is done"
    } else {
        "the broker has put them in different partitions"
    };
    format!("Order {later} ships before {order}, because {reason}.")
}
