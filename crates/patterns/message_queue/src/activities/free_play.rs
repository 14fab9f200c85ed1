//! Free play of message queues: its buttons, Traffic, feed, scoreboard and tasks.

use crate::MessageQueue;
use crate::checks::guarantees::is_kept;
use crate::engine::commands::Command;
use crate::engine::message::{Customer, Message, Order};
use crate::engine::note::Note;
use crate::engine::protocol::{Cluster, Node, SHOP};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, Dice, Figure, Journal, Play, ScoreSpec, Setup,
    TryThisTask, duration,
};
use lesson::run::Trace;
use lesson::{Arg, Moment, Shot, Tone};
use pieces::free_play::{
    FeedObserver, FeedWording, FinishedRequest, RequestResult, disable_if_down,
};
use sim::{DeliveryStatus, Intervention, MessageFault, NodeId, OpId, Span, Status, Time, World};

const RUSH: u32 = 6;

const PARCELS: ScoreSpec = ScoreSpec { id: "parcels", label: "Parcels" };
const LAG: ScoreSpec = ScoreSpec { id: "lag", label: "Lag" };
const REPEATS: ScoreSpec = ScoreSpec { id: "repeats", label: "Repeats" };
const DEAD_LETTERS: ScoreSpec = ScoreSpec { id: "dead_letters", label: "Dead letters" };
const LOST: ScoreSpec = ScoreSpec { id: "lost", label: "Lost" };

const BACKLOG: TryThisTask = TryThisTask {
    id: "lag",
    title: "Reach a lag of 6",
    hint: "Place orders faster than the packers can ship them.",
};
const REBALANCE: TryThisTask = TryThisTask {
    id: "rebalance",
    title: "Cause a rebalance",
    hint: "Keep a packer silent for longer than the session timeout.",
};
const REJECTION: TryThisTask = TryThisTask {
    id: "rejected",
    title: "Get a commit rejected",
    hint: "Click a packer while it packs, and pause it. Resume it after the rebalance.",
};

#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: FeedObserver,
    lost: Vec<Order>,
}

impl FreePlay {
    /// Reports each lost order at once, also one of Traffic or of a rush that is not over.
    fn count_lost(
        &mut self,
        now: &Moment<'_, MessageQueue>,
        finished: &[FinishedRequest],
        journal: &mut Journal,
    ) {
        // With a commit after the work, the only bad result is a dead letter.
        for request in finished.iter().filter(|it| it.is_bad && !now.protocol.commits_after()) {
            let order = order_of(now.world, request.op);
            self.lost.push(order);
            journal.add_incident("An order was lost.", &format!("{order} gets no parcel."));
        }
        // An offset that moves back can bring a lost order back.
        for (_, note) in now.notes() {
            if let Note::Shipped(order) = note {
                self.lost.retain(|lost| lost != order);
            }
        }
        journal.set_count(LOST, self.lost.len() as u64, Tone::Bad);
    }
}

/// Whether free play loses an order at `event`.
pub(crate) fn loses_order(trace: &Trace, event: u32) -> bool {
    let Some(live) = trace.live() else { return false };
    let count = |event| match live.journal.score_at(LOST, event).value {
        Figure::Count(count) => count,
        _ => 0,
    };
    count(event) > count(event.saturating_sub(1))
}

impl Play<MessageQueue> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all",
        opens_at: Time(0),
        slowdown_tenths: 25,
        greeting: "The shop is open.",
        traffic_interval_and_text: Some((2, "A customer now places an order every {}.")),
        tasks: &[BACKLOG, REBALANCE, REJECTION],
        scores: &[PARCELS, LAG, REPEATS, LOST, DEAD_LETTERS],
        request_bars_label: "Wait for each parcel",
    };

    fn buttons(settings: &MessageQueue, shot: &Shot<'_, MessageQueue>) -> Vec<Button> {
        let request = |id, label: &'static str, intervention, target: String| {
            let button =
                Button::new(id, label, ActionStyle::Request).with_action(intervention, target);
            disable_if_down(button, shot.status(SHOP), "shop")
        };
        let customer = next_customer(shot.world);
        let from = format!("from {}", customer.name());
        let rush = AnyIntervention::command(SHOP, "rush", [Arg::Number(RUSH.into())]);
        let crash = Button::new("crash", "Crash a packer", ActionStyle::Crash);
        let is_alive = |it: &_| shot.status(settings.node_of(*it)) != Status::Down;
        let busy = settings.packer_ids().find(|it| shot.world.job(settings.node_of(*it)).is_some());
        vec![
            request("order", "Place an order", order("order", customer), from.clone()),
            request("rush", "Start a rush", rush, format!("{RUSH} orders at once")),
            request("poison", "Send a bad address", order("poison", customer), from),
            match busy.or_else(|| settings.packer_ids().find(is_alive)) {
                Some(packer) => crash.with_action(
                    AnyIntervention::crash(settings.node_of(packer)),
                    packer.to_string(),
                ),
                None => crash.unavailable("all are down"),
            },
        ]
    }

    fn feed_title(
        _: &MessageQueue,
        _: &World<MessageQueue>,
        action: &Intervention<MessageQueue>,
    ) -> Option<String> {
        let Intervention::Command(_, command) = action else { return None };
        Some(match command {
            Command::Order(customer) => format!("placed an order for {}", customer.name()),
            Command::Poison(customer) => format!("sent a bad address for {}", customer.name()),
            Command::Rush(count) => format!("placed {count} orders at once"),
        })
    }

    fn traffic(
        &mut self,
        _: &MessageQueue,
        world: &World<MessageQueue>,
        _: &mut Dice,
    ) -> Vec<AnyIntervention> {
        if world.is_up(SHOP) { vec![order("order", next_customer(world))] } else { Vec::new() }
    }

    fn observe(&mut self, now: &Moment<'_, MessageQueue>, journal: &mut Journal) {
        let finished = self.observer.observe(now, journal, &WORDING);
        self.count_lost(now, &finished, journal);
        let broker = now.world.broker();
        let lag = broker.map_or(0, |it| it.lag());
        for (_, note) in now.notes() {
            match *note {
                Note::Appended(..) => journal.complete_task_if(BACKLOG, lag == 6),
                Note::Rebalanced { .. } => {
                    let entry =
                        journal.add_protocol_step(ActionStyle::Notice, "The broker rebalanced.");
                    journal.add_sentence(entry, &note.to_string());
                    journal.complete_task_if(REBALANCE, true);
                }
                Note::Rejected { .. } => {
                    journal.add_incident("The broker rejected a commit.", &note.to_string());
                    journal.complete_task_if(REJECTION, true);
                }
                Note::Skipped(_) | Note::ShippedAgain(_) => {
                    journal.add_incident("The dock got an order again.", &note.to_string());
                }
                _ => {}
            }
        }
        let dead_letters = broker.map_or(0, |it| it.dead_letters.len());
        journal.set_count(PARCELS, now.world.dock().parcels.len() as u64, Tone::Plain);
        journal.set_count(LAG, lag.into(), Tone::Plain);
        journal.set_count(REPEATS, now.world.history().counts.0.repeats.into(), Tone::Warn);
        journal.set_count(DEAD_LETTERS, dead_letters as u64, Tone::Warn);
    }
}

/// The customers take turns, so that both partitions get work.
fn next_customer(world: &World<MessageQueue>) -> Customer {
    Customer::ALL[world.shop().orders.len() % Customer::ALL.len()]
}

fn order(verb: &'static str, customer: Customer) -> AnyIntervention {
    AnyIntervention::command(SHOP, verb, [Arg::Word(customer.name().to_string())])
}

const WORDING: FeedWording<MessageQueue> = FeedWording {
    crash: |now, node| crash(now, node).to_string(),
    recovery_consequence: |_, _| "The node handles messages again.".to_string(),
    message_fault: |now, message, fault| match fault {
        MessageFault::Drop if now.protocol.queue && *message != Message::Heartbeat => {
            "A request without a reply is repeated after 1\u{a0}s.".to_string()
        }
        _ => format!("The fault has hit this message: {message}."),
    },
    waiting_status: |_| "Waiting for the dock",
    request_result: result,
    loss_reason: lost,
    batch_result: |batch| {
        let (shipped, wait) = (batch.count - batch.bad_count, duration(batch.time_to_finish));
        format!("{shipped} of {} orders shipped within {wait}.", batch.count)
    },
};

fn crash(now: &Moment<'_, MessageQueue>, node: NodeId) -> &'static str {
    match now.world.node(node) {
        Node::Shop(_) => "It takes no orders while it is down.",
        Node::Broker(_) => "Its logs and offsets are safe on disk. New orders wait at the shop.",
        Node::Packer(_) if now.protocol.queue => "It forgets its work, and its heartbeats stop.",
        Node::Packer(_) => "It forgets its orders, and misses new ones while it is down.",
        Node::Dock(_) => "Nothing ships while it is down.",
    }
}

fn result(_: &Moment<'_, MessageQueue>, note: &Note, wait: Span) -> RequestResult {
    match note {
        Note::Shipped(order) => {
            RequestResult::good(format!("{order} shipped after {}.", duration(wait)))
        }
        Note::DeadLettered(order) => RequestResult::bad(format!("{order} became a dead letter.")),
        _ => RequestResult::bad("Packing failed, and the order was dropped."),
    }
}

fn order_of(world: &World<MessageQueue>, op: OpId) -> Order {
    world.shop().orders[op.number as usize - 1]
}

fn lost(now: &Moment<'_, MessageQueue>, op: OpId) -> Option<String> {
    let order = order_of(now.world, op);
    if now.protocol.commits_after() || is_kept(now.world, order) {
        return None;
    }
    let mut carriers = now.envelopes.iter().rev().filter(|it| it.message.order() == Some(order));
    let has_ended =
        |status| matches!(status, DeliveryStatus::Arrived(_) | DeliveryStatus::Lost(..));
    carriers
        .all(|it| has_ended(it.status))
        .then(|| format!("{order} is lost: no node will pack it."))
}
