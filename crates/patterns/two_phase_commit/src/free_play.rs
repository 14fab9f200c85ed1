//! Free play of two-phase commit: the action bar, the clicks, Traffic and Chaos. The submodules
//! write the feed: `orders` follows transfers and audits, and `faults` follows outages and repairs.

mod faults;
mod orders;

use super::TwoPhaseCommit;
use super::balances::{bank_state, bank_states};
use super::message::Command;
use super::nodes::COORDINATOR;
use super::record::{self, account, money, node};
use crate::lesson::{Arg, Moment, Shot, Tone};
use crate::live::{Act, Button, Click, Dice, Journal, Play, ScoreName, Setup, Style};
use crate::live::{Target, Task, fault_and_repair};
use crate::sim::{Fault, Intervention, NodeId, Span, Status, Time, World};

type Cluster = World<TwoPhaseCommit>;
type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// The amount that the button and the customer send, in dollars.
const AMOUNT: i64 = 1_000;
/// The amount that Traffic sends, in dollars.
const TRAFFIC_AMOUNT: i64 = 500;
/// Traffic waits while the coordinator has this many open transactions. Each one resends its
/// decision until the banks reply, so a long outage would otherwise flood the run with retries.
const OPEN_MAX: usize = 4;

const ABORT_TASK: Task = Task {
    id: "abort",
    title: "Make a transfer abort",
    hint: "Crash a bank and then send money, or keep sending until the account is empty.",
};
const BLOCK_TASK: Task = Task {
    id: "block",
    title: "Block both accounts after the banks vote yes",
    hint: "Send money, and crash the coordinator while the YES votes are on their way.",
};
const SURVIVE_TASK: Task = Task {
    id: "survive",
    title: "Get a transfer committed in spite of a crash",
    hint: "Send money, crash a bank right after it has replied, and then repair everything.",
};

const COMMITTED: ScoreName = ScoreName { id: "committed", label: "Committed" };
const ABORTED: ScoreName = ScoreName { id: "aborted", label: "Aborted" };
const LOCKED: ScoreName = ScoreName { id: "locked", label: "Accounts locked" };
const WAIT: ScoreName = ScoreName { id: "wait", label: "Typical wait" };

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    orders: orders::Orders,
    faults: faults::Faults,
}

impl Play<TwoPhaseCommit> for FreePlay {
    const SETUP: Setup = Setup {
        query: "skip=all&delay=40ms&force=20ms&retry=200ms&vote_timeout=300ms",
        opens_at: Time(0),
        slowdown_tenths: 250,
        greeting: "The banks are open.",
        traffic: Some((8, "Customers now send $500 between two accounts every 8 seconds.")),
        tasks: &[ABORT_TASK, BLOCK_TASK, SURVIVE_TASK],
        scores: &[COMMITTED, ABORTED, LOCKED, WAIT],
        requests: "Wait for each transfer",
    };

    fn buttons(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>) -> Vec<Button> {
        let send = Button::new("send", "Send $1,000", Style::Request);
        let crash = Button::new("crash-coordinator", "Crash the coordinator", Style::Crash);
        let (send, crash) = if shot.status(COORDINATOR) == Status::Down {
            (send.unavailable("no coordinator"), crash.unavailable("already down"))
        } else {
            let (from, to) = richest_and_poorest(lesson, shot.world);
            let route = format!("from {} to {}", account(from), account(to));
            (
                send.does(transfer(from, to, AMOUNT), route),
                crash.does(Act::crash(COORDINATOR), "Coordinator"),
            )
        };
        let bank = Button::new("crash-bank", "Crash a bank", Style::Crash);
        let bank = match bank_to_crash(lesson, shot.world) {
            Some(id) => bank.does(Act::crash(Target::role("bank")), node(id)),
            None => bank.unavailable("all banks are down"),
        };
        vec![send, crash, bank]
    }

    fn click(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>, key: &str) -> Option<Click> {
        match key {
            "customer" | "speech" => {
                let (from, to) = richest_and_poorest(lesson, shot.world);
                let tooltip = format!("Send {}", route(from, to, AMOUNT));
                Some(Click::Act(tooltip, transfer(from, to, AMOUNT)))
            }
            "total" => Some(Click::Act(
                super::text::AUDIT.to_string(),
                Act::command(COORDINATOR, "audit", []),
            )),
            _ => {
                let (number, _) = key.strip_prefix("/bank-")?.split_once("/note-")?;
                send_from(lesson, shot.world, NodeId(number.parse().ok()?))
            }
        }
    }

    fn menu(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>, node: NodeId) -> Vec<Click> {
        let bank = lesson.banks().find(|id| *id == node);
        Vec::from_iter(bank.and_then(|from| send_from(lesson, shot.world, from)))
    }

    fn role(lesson: &TwoPhaseCommit, world: &Cluster, role: &str) -> Option<NodeId> {
        bank_to_crash(lesson, world).filter(|_| role == "bank")
    }

    fn title(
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
                format!("sent {}", route(*from, *to, *amount))
            }
            Intervention::Command(_, Command::Share { from, amount }) => {
                format!("sent {} from {} to all other accounts", money(*amount), account(*from))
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

    fn traffic(&mut self, lesson: &TwoPhaseCommit, world: &Cluster, dice: &mut Dice) -> Vec<Act> {
        let open = world.node(COORDINATOR).coordinator().map_or(0, |it| it.deals.len());
        if open >= OPEN_MAX || world.slot(COORDINATOR).status == Status::Paused {
            return Vec::new();
        }
        let can_pay = |id: &NodeId| bank_state(lesson, world, *id).available() >= TRAFFIC_AMOUNT;
        let payers: Vec<NodeId> = lesson.banks().filter(can_pay).collect();
        let from = dice.pick(&payers).copied().unwrap_or(NodeId(1));
        let others: Vec<NodeId> = lesson.banks().filter(|id| *id != from).collect();
        dice.pick(&others).map(|to| transfer(from, *to, TRAFFIC_AMOUNT)).into_iter().collect()
    }

    fn chaos(lesson: &TwoPhaseCommit, _: &Cluster, dice: &mut Dice) -> Vec<(Span, Act)> {
        let bank = NodeId(dice.between(1, lesson.participants.into()) as u16);
        // Three-phase commit assumes that the network never splits.
        let kinds = if lesson.variant == super::Variant::ThreePhase { 2 } else { 3 };
        let fault = match dice.between(1, kinds) {
            1 => Act::crash(COORDINATOR),
            2 => Act::crash(bank),
            _ => Act::split([bank]),
        };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let lesson = moment.protocol;
        if moment.step.index == 0 {
            let (count, balance) = (lesson.participants, money(lesson.balance));
            let text = format!("Each of the {count} banks keeps one account with {balance}.");
            journal.tell(Journal::GREETING, &text);
        }
        let banks = bank_states(lesson, moment.world);
        let is_newly_blocked = self.orders.observe(moment, &banks, journal);
        self.faults.observe(moment, &banks, journal);
        if is_newly_blocked {
            self.faults.report_blocking(journal);
        }
        let locked = banks.iter().filter(|(_, bank)| bank.lock.is_some()).count();
        journal.count(COMMITTED, self.orders.committed, Tone::Plain);
        journal.count(ABORTED, self.orders.aborted, Tone::Warn);
        journal.count(LOCKED, locked as u64, Tone::Warn);
        journal.score(WAIT, journal.typical_wait(), Tone::Plain);
    }
}

fn transfer(from: NodeId, to: NodeId, amount: i64) -> Act {
    Act::command(COORDINATOR, "transfer", [Arg::Node(from), Arg::Node(to), Arg::Number(amount)])
}

/// Formats a transfer, such as "$1,000 from A to B".
fn route(from: NodeId, to: NodeId, amount: i64) -> String {
    format!("{} from {} to {}", money(amount), account(from), account(to))
}

/// Returns the bank with the highest balance, and the other bank with the lowest one.
fn richest_and_poorest(lesson: &TwoPhaseCommit, world: &Cluster) -> (NodeId, NodeId) {
    let balance = |id: &NodeId| bank_state(lesson, world, *id).balance;
    let richest = lesson.banks().min_by_key(|id| -balance(id)).unwrap_or(NodeId(1));
    let poorest = lesson.banks().filter(|id| *id != richest).min_by_key(balance);
    (richest, poorest.unwrap_or(NodeId(2)))
}

/// Returns a bank that is not down, preferring the receiver of the latest transfer, then Node 2.
fn bank_to_crash(lesson: &TwoPhaseCommit, world: &Cluster) -> Option<NodeId> {
    let latest =
        world.history().transactions().filter(|(_, it)| it.task == record::Task::Transfer).last();
    let changes = latest.into_iter().flat_map(|(_, it)| it.changes.iter());
    let receivers = changes.filter(|(_, change)| **change > 0).map(|(id, _)| *id);
    let mut all = receivers.chain([NodeId(2)]).chain(lesson.banks());
    all.find(|id| world.slot(*id).status != Status::Down)
}

/// Returns the transfer from a running bank to the poorest other one.
fn send_from(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    from: NodeId,
) -> Option<Click> {
    let others = lesson.banks().filter(|id| *id != from);
    let to = others.min_by_key(|id| bank_state(lesson, world, *id).balance)?;
    let tooltip = format!("Send {}", route(from, to, AMOUNT));
    world.is_up(from).then(|| Click::Act(tooltip, transfer(from, to, AMOUNT)))
}
