//! The captions of events: what a node did and why, which timer fired, or which records reached the
//! disk. The diagram's flags, such as "blocked", and the message labels for exports are here too.
//! The message labels on the page are in `names.rs`.

use super::names::{COORDINATOR, Names, account, node, signed};
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Message, Note, Timer, Vote, Why};
use crate::engine::record::{Decision, Record, Task, money};
use crate::kit::words::{listed, pluralize};
use crate::lesson::text::{capitalize, timer_fired};
use crate::sim::NodeId;
use crate::{TwoPhaseCommit, Variant};
use std::fmt;

// Flags on the diagram.

/// Returns a note's flag on the diagram, such as "COMMIT" or "no".
pub fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Verdict { decision, .. } => Some(decision.to_string()),
        Note::Voted { vote: Vote::No, .. } => Some("no".to_string()),
        Note::Blocked { .. } => Some("blocked".to_string()),
        Note::TakesOver { .. } => Some("takes over".to_string()),
        Note::Compensated { change, .. } if *change != 0 => Some("undone".to_string()),
        Note::Audited { sum, .. } => Some(money(*sum)),
        _ => None,
    }
}

// Events.

/// Describes a completed fsync that made `records` durable at the node `who`.
pub fn on_disk(who: NodeId, records: &[Record], names: Names<'_>) -> String {
    let labels: Vec<String> = records.iter().map(|record| names.record(record)).collect();
    let are = if records.len() == 1 { "is" } else { "are" };
    format!("{} {are} on {}'s disk.", listed(&labels), node(who))
}

/// The message labels that exports and the model checker use. They keep the wording with which they
/// were first released. The page shows `Names::message` instead.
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
        f.write_str(&timer(*self, Names::Codes))
    }
}

fn timer(timer: Timer, names: Names<'_>) -> String {
    match timer {
        Timer::Deadline(tx) => format!("the time for votes on {} is up", names.of(tx)),
        Timer::Resend(tx) => format!("not every node has answered about {}", names.of(tx)),
        Timer::Ask(tx) => format!("still no decision on {}", names.of(tx)),
        Timer::Silence(tx) => format!("the coordinator is silent about {}", names.of(tx)),
        Timer::Tally(tx) => format!("the time for replies about {} is up", names.of(tx)),
        Timer::Step(tx) => format!("the time for this step of {} is up", names.of(tx)),
    }
}

/// Returns the event line for a timer that fires at `who`.
pub fn timer_fires(who: NodeId, fired: Timer, names: Names<'_>) -> String {
    let who = if who.0 == 0 { COORDINATOR.to_string() } else { node(who) };
    timer_fired(&who, &timer(fired, names))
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

/// Formats the reason as a clause that follows “because”.
impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::AllYes => f.write_str("every node voted yes"),
            Why::SomeYes { had, of } => write!(f, "a yes from {had} of {of} nodes is enough here"),
            Why::Refused(who) => write!(f, "{} voted no", node(*who)),
            Why::TimedOut { had: 0, .. } => f.write_str("no vote came in time"),
            Why::TimedOut { had, of, .. } => {
                write!(f, "only {had} of {} came in time", pluralize(*of, "vote"))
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

/// Returns the reason for a decision, as a clause that follows “because”. In three-phase commit,
/// some reasons rest on PRECOMMIT.
pub fn reason(why: Why, decision: Decision, names: Names<'_>) -> String {
    let Names::Words(lesson, _) = names else { return why.to_string() };
    match (why, decision) {
        (Why::Recovered, _) if lesson.variant == Variant::ThreePhase => {
            "the log held neither PRECOMMIT nor a decision after the crash".to_string()
        }
        (Why::Terminated, Decision::Commit) => "it has taken over and found PRECOMMIT".to_string(),
        (Why::Terminated, Decision::Abort) if lesson.is_enabled(Line::OnePrecommitted) => {
            "it has taken over and found no PRECOMMIT".to_string()
        }
        _ => why.to_string(),
    }
}

/// Returns the reason, to follow “because”, why `who` aborted in the coordinator's place.
pub fn took_over(who: NodeId, lesson: &TwoPhaseCommit) -> String {
    if lesson.variant == Variant::ThreePhase && lesson.is_enabled(Line::OnePrecommitted) {
        format!("{} took over and found no PRECOMMIT", node(who))
    } else {
        format!("{} took over from the coordinator", node(who))
    }
}

/// A participant's decision with its reason: “commits the transfer, as Node 1 says”.
pub fn decision_clause(
    tx: impl fmt::Display,
    decision: Decision,
    why: Why,
    names: Names<'_>,
) -> String {
    let does = match decision {
        Decision::Commit => "commits",
        Decision::Abort => "aborts",
    };
    match why {
        Why::Told(who) => format!("{does} {tx}, as {} says", node(who)),
        Why::OwnWill => format!("{does} {tx} by itself"),
        why => format!("{does} {tx}, because {}", reason(why, decision, names)),
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&note(self, Names::Codes))
    }
}

/// Returns the sentence for a note. The function is long because it has one arm per kind of note.
pub fn note(note: &Note, names: Names<'_>) -> String {
    let tx = note.tx().map(|tx| names.of(tx)).unwrap_or_default();
    let sentence = match note {
        Note::Begun { task: Task::Transfer, changes, .. } => {
            let change = |(who, change): (&NodeId, &i64)| {
                format!("{} by {}", account(*who), signed(*change))
            };
            let all: Vec<String> = changes.iter().map(change).collect();
            format!("{tx} is to change {}.", listed(&all))
        }
        Note::Begun { task: Task::Audit, changes, .. } => {
            let all: Vec<String> = changes.keys().map(|who| account(*who).into()).collect();
            format!("{tx} is to read {}.", listed(&all))
        }
        Note::Queued { behind, .. } => {
            format!("{tx} has to wait, because {} has locked the account.", names.of(*behind))
        }
        Note::Preparing { tx, locks } => {
            let record = names.entry("PREPARED", *tx);
            if *locks {
                format!("It locks the account and writes {record} to its log.")
            } else {
                format!("It writes {record} to its log but leaves the account unlocked.")
            }
        }
        Note::Voted { vote: Vote::Yes, .. } => format!("It votes yes on {tx}."),
        Note::Voted { vote: Vote::No, .. } => format!("It votes no on {tx}."),
        Note::Verdict { decision: Decision::Commit, why, .. } => {
            format!("It declares {tx} committed, because {why}.")
        }
        Note::Verdict { decision: Decision::Abort, why, .. } => {
            format!("It declares {tx} aborted, because {}.", reason(*why, Decision::Abort, names))
        }
        Note::Applied { decision, why, balance, .. } => {
            let is = match decision {
                Decision::Commit => "is now",
                Decision::Abort => "is still",
            };
            format!(
                "It {}. The balance {is} {}.",
                decision_clause(&tx, *decision, *why, names),
                money(*balance)
            )
        }
        Note::InDoubt { peers: false, .. } => {
            format!("It is in doubt about {tx} and asks the coordinator.")
        }
        Note::InDoubt { peers: true, .. } => {
            format!("It is in doubt about {tx} and asks all other nodes.")
        }
        Note::Pointless { bank } => {
            format!("It rejects the transfer: both accounts are {}.", account(*bank))
        }
        Note::Blocked { .. } => {
            format!("Every other participant has replied that it is in doubt about {tx}, too.")
        }
        Note::Precommitted { .. } => format!("It is ready to commit {tx}."),
        Note::TakesOver { .. } => format!("It takes over {tx} from the coordinator."),
        Note::Ended { .. } => format!("It waits for no further reply and closes {tx}."),
        Note::Recovered { open: 0 } => "It has no transfer to resume.".to_string(),
        Note::Recovered { open } => {
            format!("It finds {} in its log.", pluralize(*open, "unfinished transfer"))
        }
        Note::Moved { change: 0, balance, .. } => {
            format!("{tx} reads the balance: {}.", money(*balance))
        }
        Note::Moved { change, balance, .. } => {
            format!("{tx} changes the balance by {}, to {}.", signed(*change), money(*balance))
        }
        Note::Denied { .. } => format!("{tx} is rejected: the account did not hold enough money."),
        Note::Audited { sum, .. } => {
            format!("{} is the sum of the balances that it has read.", money(*sum))
        }
        Note::Pending { amount, .. } => {
            format!("{} of it is pending until {tx} is complete.", money(*amount))
        }
        Note::Compensated { change: 0, .. } => {
            format!("It has not done its step of {tx}, and notes that it never will.")
        }
        Note::Compensated { change, balance, seen, .. } => {
            let (change, balance) = (signed(*change), money(*balance));
            let seen = seen.map_or_else(String::new, |by| {
                format!(" {} has used the account in between.", capitalize(&names.of(by)))
            });
            format!("It undoes its step of {tx}: {change} makes the balance {balance}.{seen}")
        }
        Note::AsksBackups { .. } => {
            format!("It also asks every other node that keeps the decision on {tx}.")
        }
        Note::Released { .. } => format!("The money from {tx} can be spent now."),
    };
    capitalize(&sentence)
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Voted { .. } => &["votes"],
        Note::InDoubt { .. } | Note::AsksBackups { .. } => &["asks"],
        _ => &[],
    }
}
