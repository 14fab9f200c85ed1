//! Free play of retries and idempotency: its buttons, clicks, Traffic and Chaos.
//! `free_play/observer.rs` writes the feed, the scoreboard and the tasks.

mod observer;
mod rewind;
mod rush;

use crate::Idempotency;
use crate::engine::message::{PRICE, Pay, RUSH};
use crate::engine::protocol::{ANA, SERVICE, WAREHOUSE, phone};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Outcome, Play, Setup,
    fault_and_repair,
};
use lesson::run::trace::MessageOutcome;
use lesson::{Moment, Shot};
use observer::{
    CHARGE_TWICE, CHARGES, NEXT_REPLY, Observer, PAID, PARCELS, PAY_THROUGH_CRASH, REQUESTS, RETRY,
    WAIT,
};
use pieces::free_play::disable_if_down;
use sim::{Fault, Intervention, MessageFault, MessageName, NodeId, Span, Time, World};

/// Number of Traffic's turns, one a second on the screen, from the end of a purchase to the next.
const TURNS_BETWEEN_PURCHASES: u32 = 3;
const NEXT: &str = "the next one";

/// The pattern's part of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: Observer,
    /// Number of turns that Traffic skips before Ana pays again.
    turns_to_skip: u32,
}

impl Play<Idempotency> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&work=100ms&timeout=400ms&backoff=none",
        opens_at: Time(0),
        slowdown_tenths: 150,
        greeting: "The shop is open.",
        traffic_interval_and_text: Some((
            1,
            "Ana now pays again about 200\u{a0}ms after each purchase ends.",
        )),
        tasks: &[RETRY, PAY_THROUGH_CRASH, CHARGE_TWICE],
        scores: &[PAID, REQUESTS, CHARGES, PARCELS, WAIT],
        request_bars_label: "Wait for each purchase",
    };

    fn buttons(_: &Idempotency, shot: &Shot<'_, Idempotency>) -> Vec<Button> {
        let pay = Button::new("pay", "Pay $40", ActionStyle::Request)
            .with_action(pay(), "on Ana’s phone");
        let rush = Button::new("rush", "Start a rush", ActionStyle::Request).with_action(
            AnyIntervention::command(ANA, "rush", []),
            format!("{RUSH} purchases at once"),
        );
        let (reply, which_reply) = reply_to_lose(shot);
        let lose = Button::new("lose", "Lose the reply", ActionStyle::NetworkFault)
            .with_action(disturb(SERVICE, ANA, reply, MessageFault::Drop), which_reply);
        let crash = Button::new("crash", "Crash the service", ActionStyle::Crash)
            .with_action(AnyIntervention::crash(SERVICE), "payment service");
        vec![
            disable_if_down(pay, shot.status(ANA), "phone"),
            disable_if_down(rush, shot.status(ANA), "phone"),
            lose,
            disable_if_down(crash, shot.status(SERVICE), "service"),
        ]
    }

    fn click_effect(
        settings: &Idempotency,
        shot: &Shot<'_, Idempotency>,
        key: &str,
    ) -> Option<ClickEffect> {
        match key {
            "ana" | "speech" | "phone" => {
                Some(ClickEffect::Intervention(format!("Pay ${PRICE}"), pay()))
            }
            "key" => {
                let value = if settings.keys { "off" } else { "on" };
                Some(ClickEffect::ChangeSetting(
                    format!("Turn idempotency keys {value}"),
                    "keys",
                    value,
                ))
            }
            _ => rewind::click(shot, key),
        }
    }

    fn node_menu_items(
        _: &Idempotency,
        shot: &Shot<'_, Idempotency>,
        node: NodeId,
    ) -> Vec<ClickEffect> {
        if node != ANA {
            return rewind::menu(shot, node);
        }
        let (request, which) = current_message(shot, ANA, SERVICE);
        let double = disturb(ANA, SERVICE, request, MessageFault::Duplicate);
        vec![ClickEffect::Intervention(format!("Double the request ({which})"), double)]
    }

    fn feed_title(
        _: &Idempotency,
        _: &World<Idempotency>,
        action: &Intervention<Idempotency>,
    ) -> Option<String> {
        let title = match action {
            Intervention::Command(_, Pay::Rush) => {
                return Some(format!("started {RUSH} purchases at once on Ana’s phone"));
            }
            Intervention::Command(_, Pay::Once) => {
                return Some(format!("started a purchase of ${PRICE}"));
            }
            Intervention::Fault(Fault::Crash(SERVICE)) => "crashed the payment service",
            Intervention::Fault(Fault::Crash(WAREHOUSE)) => "crashed the warehouse",
            Intervention::Fault(Fault::Restart(SERVICE)) => "restarted the payment service",
            Intervention::Fault(Fault::Restart(WAREHOUSE)) => "restarted the warehouse",
            Intervention::Fault(Fault::Cut(pairs)) if pairs[..] == [(SERVICE, ANA)] => {
                "blocked the replies to Ana’s phone"
            }
            Intervention::MessageFault(message, fate) => match (message.from, message.to, fate) {
                (ANA, _, MessageFault::Drop) => "dropped a request",
                (ANA, _, MessageFault::Duplicate) => "doubled a request",
                (_, ANA, MessageFault::Drop) => "dropped a reply",
                (_, ANA, MessageFault::Duplicate) => "doubled a reply",
                _ => return None,
            },
            Intervention::Fault(_) => return None,
        };
        Some(title.to_string())
    }

    fn traffic(
        &mut self,
        _: &Idempotency,
        world: &World<Idempotency>,
        _: &mut Dice,
    ) -> Vec<AnyIntervention> {
        if self.observer.is_ana_waiting() || !world.is_up(ANA) {
            self.turns_to_skip = TURNS_BETWEEN_PURCHASES - 1;
        } else if self.turns_to_skip > 0 {
            self.turns_to_skip -= 1;
        } else {
            return vec![pay()];
        }
        Vec::new()
    }

    /// The world does not tell how many replies have been sent, so Chaos cannot name the next one.
    /// It loses replies by cutting their direction of the connection instead.
    fn chaos_episode(
        _: &Idempotency,
        world: &World<Idempotency>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let sent: u32 = phone(world, ANA).purchases.iter().map(|it| it.request.attempt).sum();
        let fault = match dice.between(0, 4) {
            0 => return vec![(Span(0), disturb(ANA, SERVICE, sent + 1, MessageFault::Drop))],
            1 => return vec![(Span(0), disturb(ANA, SERVICE, sent + 1, MessageFault::Duplicate))],
            2 => AnyIntervention::cut_connections([SERVICE], [ANA]),
            3 => AnyIntervention::crash(SERVICE),
            _ => AnyIntervention::crash(WAREHOUSE),
        };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Moment<'_, Idempotency>, journal: &mut Journal) {
        self.observer.observe(moment, journal);
    }
}

fn pay() -> AnyIntervention {
    AnyIntervention::command(ANA, "pay", [])
}

fn disturb(from: NodeId, to: NodeId, ordinal: u32, fault: MessageFault) -> AnyIntervention {
    AnyIntervention::MessageFault(MessageName { from, to, ordinal }, fault)
}

/// Returns the current reply or, if earlier presses already wait for replies, the one after those.
fn reply_to_lose(shot: &Shot<'_, Idempotency>) -> (u32, &'static str) {
    let feed = shot.trace.live().map(|it| it.journal.feed_at(shot.event, shot.now(), 50));
    let outcomes = feed.iter().flatten().flat_map(|it| &it.lines);
    let armed = outcomes.filter(|it| matches!(it, Outcome::Pending(it, _) if **it == *NEXT_REPLY));
    match (current_message(shot, SERVICE, ANA), armed.count() as u32) {
        ((next, NEXT), armed @ 1..) => (next + armed, "one more"),
        (current, _) => current,
    }
}

/// Returns the number of the latest message on a connection if it is in flight, and otherwise that
/// of the next one. Also returns the words for which of the two it is.
fn current_message(shot: &Shot<'_, Idempotency>, from: NodeId, to: NodeId) -> (u32, &'static str) {
    let all = &shot.trace.messages;
    let mut sent = all[..all.partition_point(|it| it.send_event <= shot.event)].iter();
    let latest = sent.rfind(|it| (it.name.from, it.name.to, it.copy_of) == (from, to, None));
    match latest.map(|it| (it.name.ordinal, it.outcome)) {
        None => (1, NEXT),
        Some((ordinal, MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _)))
            if end <= shot.event =>
        {
            (ordinal + 1, NEXT)
        }
        Some((ordinal, _)) => (ordinal, "the one in flight"),
    }
}
