//! Names, and what is said of an event: messages, timers, orders and announcements.

use crate::patterns::kit::names::letter;
use crate::patterns::kit::words::{listed, many};
use crate::patterns::two_phase_commit::message::{Command, Message, Note, Timer, Vote, Why};
use crate::patterns::two_phase_commit::record::{Decision, Record, Task, Tx, money};
use crate::sim::NodeId;
use std::fmt;

// Flags on the diagram.

/// "COMMIT T1", "no".
pub fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Verdict { tx, decision, .. } => Some(format!("{decision} {tx}")),
        Note::Voted { vote: Vote::No, .. } => Some("no".to_string()),
        Note::Blocked { .. } => Some("blocked".to_string()),
        Note::TakesOver { .. } => Some("takes over".to_string()),
        Note::Compensated { change, .. } if *change != 0 => Some("undone".to_string()),
        Note::Audited { sum, .. } => Some(money(*sum)),
        _ => None,
    }
}

// Names.

/// The name of the coordinator on the stage.
pub const COORDINATOR: &str = "Coordinator";

/// "the coordinator", "Node 1".
pub fn node(id: NodeId) -> String {
    match id.0 {
        0 => "the coordinator".to_string(),
        at => format!("Node {at}"),
    }
}

/// "Node 1 and Node 2".
pub fn nodes(ids: &[NodeId]) -> String {
    listed(&ids.iter().map(|id| node(*id)).collect::<Vec<String>>())
}

/// The account that a participant keeps: Node 1 keeps A.
pub fn account(id: NodeId) -> char {
    letter(id.0.saturating_sub(1))
}

/// `+$1,000`, `−$1,000`.
pub fn signed(dollars: i64) -> String {
    let sign = if dollars < 0 { "" } else { "+" };
    format!("{sign}{}", money(dollars))
}

// Events.

/// The forced write of `who` is done, and these records are on its disk.
pub fn on_disk(who: NodeId, records: &[Record]) -> String {
    let says: Vec<String> = records.iter().map(ToString::to_string).collect();
    let are = if records.len() == 1 { "is" } else { "are" };
    format!("{} {are} on {}'s disk.", listed(&says), node(who))
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Prepare { tx, change: 0, .. } => write!(f, "PREPARE {tx} READ"),
            Message::Prepare { tx, change, .. } => write!(f, "PREPARE {tx} {}", signed(*change)),
            Message::Yes { tx, .. } => write!(f, "YES {tx}"),
            Message::No { tx } => write!(f, "NO {tx}"),
            Message::Commit { tx } => write!(f, "COMMIT {tx}"),
            Message::Abort { tx } => write!(f, "ABORT {tx}"),
            Message::Ack { tx, decision } => write!(f, "ACK {decision} {tx}"),
            Message::Ask { tx } => write!(f, "DECISION {tx}?"),
            Message::Uncertain { tx } => write!(f, "UNCERTAIN {tx}"),
            Message::Precommit { tx } => write!(f, "PRECOMMIT {tx}"),
            Message::Ready { tx } => write!(f, "READY {tx}"),
            Message::Move { tx, change: 0 } => write!(f, "READ {tx}"),
            Message::Move { tx, change: change @ ..0 } => {
                write!(f, "DEBIT {tx} {}", money(-change))
            }
            Message::Move { tx, change } => write!(f, "CREDIT {tx} {}", money(*change)),
            Message::Moved { tx, .. } => write!(f, "DONE {tx}"),
            Message::Refused { tx } => write!(f, "REFUSED {tx}"),
            Message::Compensate { tx, change } => {
                write!(f, "COMPENSATE {tx} {}", signed(*change))
            }
            Message::Compensated { tx } => write!(f, "COMPENSATED {tx}"),
            Message::Release { tx } => write!(f, "RELEASE {tx}"),
            Message::Released { tx } => write!(f, "RELEASED {tx}"),
            Message::Ballot { tx, ballot } => write!(f, "BALLOT {tx} #{ballot}"),
            Message::Promise { tx, ballot, had: None } => write!(f, "PROMISE {tx} #{ballot}"),
            Message::Promise { tx, ballot, had: Some((_, had)) } => {
                write!(f, "PROMISE {tx} #{ballot}, had {had}")
            }
            Message::Accept { tx, decision, .. } => write!(f, "ACCEPT {decision} {tx}"),
            Message::Accepted { tx, .. } => write!(f, "ACCEPTED {tx}"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Deadline(tx) => write!(f, "the time for votes on {tx} is up"),
            Timer::Resend(tx) => write!(f, "not every node has answered about {tx}"),
            Timer::Ask(tx) => write!(f, "still no decision on {tx}"),
            Timer::Silence(tx) => write!(f, "the coordinator is silent about {tx}"),
            Timer::Tally(tx) => write!(f, "the time for replies about {tx} is up"),
            Timer::Step(tx) => write!(f, "the time for this step of {tx} is up"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Transfer { from, to, amount } => {
                let (from, to) = (account(*from), account(*to));
                write!(f, "transfer {} from {from} to {to}", money(*amount))
            }
            Command::Share { from, amount } => {
                write!(f, "share {} of {} among all others", money(*amount), account(*from))
            }
            Command::Collect { to, amount } => {
                write!(f, "collect {} for {} from all others", money(*amount), account(*to))
            }
            Command::Audit => f.write_str("add up all balances"),
        }
    }
}

/// What follows “because”.
impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::AllYes => f.write_str("every node voted yes"),
            Why::SomeYes { had, of } => write!(f, "a yes from {had} of {of} nodes is enough here"),
            Why::Refused(who) => write!(f, "{} voted no", node(*who)),
            Why::TimedOut { had: 0, .. } => f.write_str("no vote came in time"),
            Why::TimedOut { had, of, .. } => {
                write!(f, "only {had} of {} came in time", many(*of, "vote"))
            }
            Why::Recovered => f.write_str("the log held no decision after the crash"),
            Why::Logged => f.write_str("the log says so"),
            Why::Told(who) => write!(f, "{} says so", node(*who)),
            Why::OwnWill => f.write_str("it votes no"),
            Why::Terminated => f.write_str("it has taken over the decision"),
            Why::Impatience => f.write_str("it has given up waiting"),
            Why::AllDone => f.write_str("every step is done"),
            Why::Rejected(who) => write!(f, "{} rejected its step", node(*who)),
            Why::NoAnswer(who) => write!(f, "{} did not answer in time", node(*who)),
            Why::Majority => f.write_str("a majority has accepted that"),
        }
    }
}

/// What a participant does, and why: “commits T1, as Node 1 says”.
pub fn does(tx: Tx, decision: Decision, why: Why) -> String {
    let does = match decision {
        Decision::Commit => "commits",
        Decision::Abort => "aborts",
    };
    match why {
        Why::Told(who) => format!("{does} {tx}, as {} says", node(who)),
        Why::OwnWill => format!("{does} {tx} by itself"),
        why => format!("{does} {tx}, because {why}"),
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Begun { tx, task: Task::Transfer, changes } => {
                let change = |(who, change): (&NodeId, &i64)| {
                    format!("{} by {}", account(*who), signed(*change))
                };
                let all: Vec<String> = changes.iter().map(change).collect();
                write!(f, "{tx} is to change {}.", listed(&all))
            }
            Note::Begun { tx, task: Task::Audit, changes } => {
                let all: Vec<String> = changes.keys().map(|who| account(*who).into()).collect();
                write!(f, "{tx} is to read {}.", listed(&all))
            }
            Note::Queued { tx, behind } => {
                write!(f, "{tx} has to wait, because {behind} has locked the account.")
            }
            Note::Preparing { tx, locks: true } => {
                write!(f, "It locks the account and writes PREPARED {tx} to its log.")
            }
            Note::Preparing { tx, locks: false } => {
                write!(f, "It writes PREPARED {tx} to its log but leaves the account unlocked.")
            }
            Note::Voted { tx, vote: Vote::Yes } => write!(f, "It votes yes on {tx}."),
            Note::Voted { tx, vote: Vote::No } => write!(f, "It votes no on {tx}."),
            Note::Verdict { tx, decision: Decision::Commit, why } => {
                write!(f, "It declares {tx} committed, because {why}.")
            }
            Note::Verdict { tx, decision: Decision::Abort, why } => {
                write!(f, "It declares {tx} aborted, because {why}.")
            }
            Note::Applied { tx, decision, why, balance } => {
                let is = match decision {
                    Decision::Commit => "is now",
                    Decision::Abort => "is still",
                };
                let does = does(*tx, *decision, *why);
                write!(f, "It {does}. The balance {is} {}.", money(*balance))
            }
            Note::InDoubt { tx, peers: false } => {
                write!(f, "It is in doubt about {tx} and asks the coordinator.")
            }
            Note::InDoubt { tx, peers: true } => {
                write!(f, "It is in doubt about {tx} and asks all other nodes.")
            }
            Note::Pointless { bank } => {
                write!(f, "It rejects the transfer: both accounts are {}.", account(*bank))
            }
            Note::Blocked { tx } => write!(
                f,
                "Every other participant has replied that it is in doubt about {tx}, too."
            ),
            Note::Precommitted { tx } => write!(f, "It is ready to commit {tx}."),
            Note::TakesOver { tx } => write!(f, "It takes over {tx} from the coordinator."),
            Note::Ended { tx, .. } => write!(f, "It waits for no further reply and closes {tx}."),
            Note::Recovered { open: 0 } => f.write_str("It has no transfer to resume."),
            Note::Recovered { open } => {
                write!(f, "It finds {} in its log.", many(*open, "unfinished transfer"))
            }
            Note::Moved { tx, change: 0, balance } => {
                write!(f, "{tx} reads the balance: {}.", money(*balance))
            }
            Note::Moved { tx, change, balance } => {
                write!(
                    f,
                    "{tx} changes the balance by {}, to {}.",
                    signed(*change),
                    money(*balance)
                )
            }
            Note::Denied { tx } => {
                write!(f, "{tx} is rejected: the account did not hold enough money.")
            }
            Note::Audited { sum, .. } => {
                write!(f, "{} is the sum of the balances that it has read.", money(*sum))
            }
            Note::Pending { tx, amount } => {
                write!(f, "{} of it is pending until {tx} is complete.", money(*amount))
            }
            Note::Compensated { tx, change: 0, .. } => {
                write!(f, "It has not done its step of {tx}, and notes that it never will.")
            }
            Note::Compensated { tx, change, balance, seen } => {
                let (change, balance) = (signed(*change), money(*balance));
                write!(f, "It undoes its step of {tx}: {change} makes the balance {balance}.")?;
                match seen {
                    Some(by) => write!(f, " {by} has used the account in between."),
                    None => Ok(()),
                }
            }
            Note::AsksBackups { tx } => {
                write!(f, "It also asks every other node that keeps the decision on {tx}.")
            }
            Note::Released { tx } => write!(f, "The money from {tx} can be spent now."),
        }
    }
}
