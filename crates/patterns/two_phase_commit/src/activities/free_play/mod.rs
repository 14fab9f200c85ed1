//! Free play of two-phase commit: the action bar, the clicks, Traffic, Chaos and the scoreboard.
//! Two submodules write the feed: `orders` follows transfers and audits, and `faults` follows
//! outages and repairs.

mod faults;
mod orders;
pub(crate) mod payments;
mod tasks;
mod waits;

use crate::checks::balances::{Banks, bank_state, bank_states, initial_total};
use crate::checks::transit;
use crate::engine::message::Command;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Task, account, money, node};
use crate::{TwoPhaseCommit, Variant};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Figure, Journal, Play, Setup, Target,
    fault_and_repair,
};
use lesson::{Moment, Shot, Tone};
use payments::{PAYER, others, pay_others, route, transfer};
use sim::{Effect, Fault, Intervention, NodeId, Span, Status, Time, World};

type Cluster = World<TwoPhaseCommit>;
type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// The amount that version 1 of Traffic sends, in dollars.
const FIRST_TRAFFIC_AMOUNT: i64 = 500;
/// Traffic waits while the coordinator has this many open transactions. Each one resends its
/// decision until the banks reply, so a long outage would otherwise flood the run with retries.
const OPEN_MAX: usize = 4;

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    orders: orders::Orders,
    faults: faults::Faults,
    messages: u64,
    disk_writes: u64,
    /// Number of the run's first messages that are all no longer in flight.
    ended_flights: usize,
}

impl Play<TwoPhaseCommit> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&delay=40ms&force=20ms&retry=200ms&vote_timeout=300ms",
        opens_at: Time(0),
        slowdown_tenths: 250,
        greeting: "The banks are open.",
        traffic_interval_and_text: Some((
            8,
            "Every {}, a random account now pays the chosen amount to the others.",
        )),
        tasks: tasks::tasks(Variant::Basic),
        scores: tasks::scores(Variant::Basic),
        request_bars_label: "Wait for each transfer",
    };

    const FIRST_TRAFFIC: Option<&'static str> =
        Some("Customers now send $500 between two accounts every {}.");

    fn setup(lesson: &TwoPhaseCommit) -> Setup {
        let (tasks, scores) = (tasks::tasks(lesson.variant), tasks::scores(lesson.variant));
        Setup { tasks, scores, ..Self::SETUP }
    }

    fn buttons(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>) -> Vec<Button> {
        let amount = money(lesson.amount);
        let richest = other_bank(lesson, shot.world, PAYER, |balance| -balance);
        let mut all = vec![
            Button::new("send", format!("Send {amount}"), ActionStyle::Request).with_action(
                pay_others(lesson, PAYER),
                format!("from A to {}", others(lesson, PAYER)),
            ),
            Button::new("send-back", "Send back", ActionStyle::Request).with_action(
                transfer(richest, PAYER, lesson.amount),
                format!("from {} to A", account(richest)),
            ),
            Button::new("crash-coordinator", "Crash the coordinator", ActionStyle::Crash)
                .with_action(AnyIntervention::crash(COORDINATOR), "it runs the transfers"),
        ];
        if shot.status(COORDINATOR) == Status::Down {
            let reasons = all.into_iter().zip(["no coordinator", "no coordinator", "already down"]);
            all = reasons.map(|(button, why)| button.unavailable(why)).collect();
        }
        let bank = Button::new("crash-bank", "Crash a bank", ActionStyle::Crash);
        let bank = match bank_to_crash(lesson, shot.world) {
            Some(id) => bank.with_action(AnyIntervention::crash(Target::role("bank")), node(id)),
            None => bank.unavailable("all banks are down"),
        };
        all.push(bank);
        all
    }

    fn click_effect(
        lesson: &TwoPhaseCommit,
        shot: &Shot<'_, TwoPhaseCommit>,
        key: &str,
    ) -> Option<ClickEffect> {
        match key {
            "customer" | "speech" => Some(send_from(lesson, shot.world, PAYER)),
            "total" => Some(ClickEffect::Intervention(
                crate::text::AUDIT.to_string(),
                AnyIntervention::command(COORDINATOR, "audit", []),
            )),
            _ => {
                let (number, _) = key.strip_prefix("/bank-")?.split_once("/note-")?;
                Self::node_menu_items(lesson, shot, NodeId(number.parse().ok()?)).pop()
            }
        }
    }

    fn node_menu_items(
        lesson: &TwoPhaseCommit,
        shot: &Shot<'_, TwoPhaseCommit>,
        node: NodeId,
    ) -> Vec<ClickEffect> {
        let bank = lesson.banks().find(|id| *id == node && shot.world.is_up(node));
        Vec::from_iter(bank.map(|from| send_from(lesson, shot.world, from)))
    }

    fn node_with_role(lesson: &TwoPhaseCommit, world: &Cluster, role: &str) -> Option<NodeId> {
        bank_to_crash(lesson, world).filter(|_| role == "bank")
    }

    fn feed_title(
        lesson: &TwoPhaseCommit,
        _: &Cluster,
        intervention: &Intervention<TwoPhaseCommit>,
    ) -> Option<String> {
        let name = |id: NodeId| {
            if lesson.banks().any(|bank| bank == id) {
                format!("{}, which keeps account {}", node(id), account(id))
            } else {
                node(id)
            }
        };
        Some(match intervention {
            Intervention::Command(_, Command::Transfer { from, to, amount }) => {
                format!("sent {}", route(*amount, *from, account(*to)))
            }
            Intervention::Command(_, Command::Share { from, amount }) => {
                format!("sent {}", route(*amount, *from, others(lesson, *from)))
            }
            Intervention::Command(_, Command::Collect { to, amount }) => {
                format!("collected {} for {} from all others", money(*amount), account(*to))
            }
            Intervention::Command(_, Command::Audit) => "ordered an audit".to_string(),
            Intervention::Fault(Fault::Crash(id)) => format!("crashed {}", name(*id)),
            Intervention::Fault(Fault::Pause(id)) => format!("paused {}", name(*id)),
            Intervention::Fault(Fault::Restart(id)) => format!("restarted {}", node(*id)),
            Intervention::Fault(Fault::Resume(id)) => format!("resumed {}", node(*id)),
            _ => return None,
        })
    }

    fn traffic(
        &mut self,
        lesson: &TwoPhaseCommit,
        world: &Cluster,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let from = next_payer(lesson, world, lesson.amount, dice);
        Vec::from_iter(from.map(|from| pay_others(lesson, from)))
    }

    fn first_traffic(
        &mut self,
        lesson: &TwoPhaseCommit,
        world: &Cluster,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let Some(from) = next_payer(lesson, world, FIRST_TRAFFIC_AMOUNT, dice) else {
            return Vec::new();
        };
        let others: Vec<NodeId> = lesson.banks().filter(|id| *id != from).collect();
        dice.pick(&others).map(|to| transfer(from, *to, FIRST_TRAFFIC_AMOUNT)).into_iter().collect()
    }

    fn chaos_episode(
        lesson: &TwoPhaseCommit,
        _: &Cluster,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let bank = NodeId(dice.between(1, lesson.participants.into()) as u16);
        // Three-phase commit assumes that the network never splits.
        let kinds = if lesson.variant == Variant::ThreePhase { 2 } else { 3 };
        let fault = match dice.between(1, kinds) {
            1 => AnyIntervention::crash(COORDINATOR),
            2 => AnyIntervention::crash(bank),
            _ => AnyIntervention::partition([bank]),
        };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let lesson = moment.protocol;
        if moment.step.index == 0 {
            let (count, balance) = (lesson.participants, money(lesson.balance));
            let text = format!("Each of the {count} banks keeps one account with {balance}.");
            journal.add_sentence(Journal::GREETING, &text);
        }
        let banks = bank_states(lesson, moment.world);
        let is_newly_blocked = self.orders.observe(moment, &banks, journal);
        self.faults.observe(moment, &banks, journal);
        if is_newly_blocked {
            self.faults.report_blocking(lesson, &banks, journal);
        }
        self.update_scores(moment, &banks, journal);
    }
}

impl FreePlay {
    fn update_scores(&mut self, moment: &Now<'_>, banks: &Banks<'_>, journal: &mut Journal) {
        for (_, effect) in &moment.step.applied.effects {
            self.messages += u64::from(matches!(effect, Effect::Send { .. }));
            self.disk_writes += u64::from(matches!(effect, Effect::Fsync(_)));
        }
        let cost = format!("{} / {}", self.messages, self.disk_writes);
        journal.set_score(tasks::COST, Figure::Text(cost), Tone::Plain);
        journal.set_count(tasks::COMMITTED, self.orders.committed, Tone::Plain);
        journal.set_count(tasks::ABORTED, self.orders.aborted, Tone::Warn);
        journal.set_score(tasks::WAIT, journal.median_wait(), Tone::Plain);
        let lesson = moment.protocol;
        let (name, found, tone) = match lesson.variant {
            Variant::None => {
                let envelopes = moment.envelopes[self.ended_flights..].iter();
                self.ended_flights += envelopes.take_while(|it| !it.status.is_in_flight()).count();
                let envelopes = &moment.envelopes[self.ended_flights..];
                (tasks::LOST, transit::total(lesson, moment.world, envelopes), Tone::Bad)
            }
            Variant::Saga => {
                (tasks::IN_TRANSIT, banks.iter().map(|(_, bank)| bank.balance).sum(), Tone::Warn)
            }
            _ => {
                let locked = banks.iter().filter(|(_, bank)| bank.lock.is_some()).count();
                return journal.set_count(tasks::LOCKED, locked as u64, Tone::Warn);
            }
        };
        let missing = initial_total(lesson) - found;
        let tone = if missing == 0 { Tone::Plain } else { tone };
        journal.set_score(name, Figure::Text(money(missing)), tone);
    }
}

/// Returns the account from which Traffic pays `amount`, or `None` if Traffic has to wait.
fn next_payer(
    lesson: &TwoPhaseCommit,
    world: &Cluster,
    amount: i64,
    dice: &mut Dice,
) -> Option<NodeId> {
    let open = world.node(COORDINATOR).coordinator().map_or(0, |it| it.transactions.len());
    if open >= OPEN_MAX || world.slot(COORDINATOR).status == Status::Paused {
        return None;
    }
    let can_pay = |id: &NodeId| bank_state(lesson, world, *id).available() >= amount;
    let payers: Vec<NodeId> = lesson.banks().filter(can_pay).collect();
    Some(dice.pick(&payers).copied().unwrap_or(PAYER))
}

/// Returns the bank other than `bank` whose balance has the lowest `rank`.
fn other_bank(
    lesson: &TwoPhaseCommit,
    world: &Cluster,
    bank: NodeId,
    rank: fn(i64) -> i64,
) -> NodeId {
    let others = lesson.banks().filter(|id| *id != bank);
    others.min_by_key(|id| rank(bank_state(lesson, world, *id).balance)).unwrap_or(bank)
}

/// Returns a bank that is not down, preferring the receiver of the latest transfer, then Node 2.
fn bank_to_crash(lesson: &TwoPhaseCommit, world: &Cluster) -> Option<NodeId> {
    let latest = world.history().transactions().filter(|(_, it)| it.task == Task::Transfer).last();
    let changes = latest.into_iter().flat_map(|(_, it)| it.changes.iter());
    let receivers = changes.filter(|(_, change)| **change > 0).map(|(id, _)| *id);
    let mut all = receivers.chain([NodeId(2)]).chain(lesson.banks());
    all.find(|id| world.slot(*id).status != Status::Down)
}

/// Returns the payment from account A to all others, or from another account to the poorest one.
fn send_from(lesson: &TwoPhaseCommit, world: &Cluster, from: NodeId) -> ClickEffect {
    let (intervention, to) = if from == PAYER {
        (pay_others(lesson, from), others(lesson, from))
    } else {
        let to = other_bank(lesson, world, from, |balance| balance);
        (transfer(from, to, lesson.amount), account(to).to_string())
    };
    ClickEffect::Intervention(format!("Send {}", route(lesson.amount, from, to)), intervention)
}
