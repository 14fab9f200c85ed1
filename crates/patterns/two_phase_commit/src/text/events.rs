//! The sizes of messages, their labels for exports and the model checker, and the reasons for a
//! decision. The message labels on the page are in `names.rs`.

use super::names::{Names, account, node, signed};
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Message, Timer, Why};
use crate::engine::record::{Decision, money};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::pluralize;
use pieces::{MessageKind, answer, describe, question, request};
use sim::NodeId;
use std::fmt;

// Events.

// The message labels that exports and the model checker use. They keep the wording with which they
// were first released. The page shows `Names::message` instead.
// A payload has 8 bytes per amount, 2 per node id or ballot, and 1 per decision.
describe! {
    impl Message as MessageKind {
        Message::Prepare { tx, change: 0, ref peers } =>
            request("Prepare", 8 + 2 * peers.len() as u64), "PREPARE {tx} READ";
        Message::Prepare { tx, change, ref peers } =>
            request("Prepare", 8 + 2 * peers.len() as u64), "PREPARE {tx} {}", signed(change);
        Message::Yes { tx, .. } => answer("Yes", 8), "YES {tx}";
        Message::No { tx } => answer("No", 0), "NO {tx}";
        Message::Commit { tx } => request("Commit", 0), "COMMIT {tx}";
        Message::Abort { tx } => request("Abort", 0), "ABORT {tx}";
        Message::Ack { tx, decision } => answer("Ack", 0), "ACK {decision} {tx}";
        Message::Ask { tx } => question("Ask", 0), "DECISION {tx}?";
        Message::Uncertain { tx } => answer("Uncertain", 0), "UNCERTAIN {tx}";
        Message::Precommit { tx } => request("Precommit", 0), "PRECOMMIT {tx}";
        Message::Ready { tx } => answer("Ready", 0), "READY {tx}";
        Message::Move { tx, change: 0 } => request("Move", 8), "READ {tx}";
        Message::Move { tx, change: change @ ..0 } => request("Move", 8),
            "DEBIT {tx} {}", money(-change);
        Message::Move { tx, change } => request("Move", 8), "CREDIT {tx} {}", money(change);
        Message::Moved { tx, .. } => answer("Moved", 8), "DONE {tx}";
        Message::Refused { tx } => answer("Refused", 0), "REFUSED {tx}";
        Message::Compensate { tx, change } => request("Compensate", 8),
            "COMPENSATE {tx} {}", signed(change);
        Message::Compensated { tx } => answer("Compensated", 0), "COMPENSATED {tx}";
        Message::Release { tx } => request("Release", 0), "RELEASE {tx}";
        Message::Released { tx } => answer("Released", 0), "RELEASED {tx}";
        Message::Ballot { tx, ballot } => question("Ballot", 2), "BALLOT {tx} #{ballot}";
        Message::Promise { tx, ballot, had: None } => answer("Promise", 5),
            "PROMISE {tx} #{ballot}";
        Message::Promise { tx, ballot, had: Some((_, had)) } => answer("Promise", 5),
            "PROMISE {tx} #{ballot}, had {had}";
        Message::Accept { tx, decision, .. } => request("Accept", 3), "ACCEPT {decision} {tx}";
        Message::Accepted { tx, .. } => answer("Accepted", 2), "ACCEPTED {tx}";
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (before, tx, after) = match self {
            Timer::Deadline(tx) => ("the time for votes on", tx, " is up"),
            Timer::Resend(tx) => ("not every node has answered about", tx, ""),
            Timer::Ask(tx) => ("still no decision on", tx, ""),
            Timer::Silence(tx) => ("the coordinator is silent about", tx, ""),
            Timer::Tally(tx) => ("the time for replies about", tx, " is up"),
            Timer::Step(tx) => ("the time for this step of", tx, " is up"),
        };
        write!(f, "{before} {tx}{after}")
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
pub(crate) fn reason(why: Why, decision: Decision, names: Names<'_>) -> String {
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
pub(crate) fn took_over(who: NodeId, lesson: &TwoPhaseCommit) -> String {
    if lesson.variant == Variant::ThreePhase && lesson.is_enabled(Line::OnePrecommitted) {
        format!("{} took over and found no PRECOMMIT", node(who))
    } else {
        format!("{} took over from the coordinator", node(who))
    }
}

/// A participant's decision with its reason: “commits the transfer, as Node 1 says”.
pub(crate) fn decision_clause(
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
