//! The ids, flags and sentences of notes. The sentences follow an event's caption (`captions.rs`).

use super::events::decision_clause;
use super::names::{Names, account, recipients, signed};
use crate::engine::algorithm::{Line, switched_off};
use crate::engine::message::{Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Changes, Decision, Task, Tx, money};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::pluralize;
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::{NodeId, OpId};
use std::fmt;

// The sentences depend on how transactions are named, so `note` has them.
describe! {
    impl Note as NoteKind, lesson: &TwoPhaseCommit {
        Note::Begun { tx, task: Task::Transfer, .. } =>
            fact("begins").begins(op(tx)).sending(&["sends"]);
        Note::Begun { tx, task: Task::Audit, .. } =>
            fact("begins-audit").begins(op(tx)).sending(&["sends"]);
        Note::Queued { .. } => fact("waits-for-lock");
        Note::Preparing { .. } => fact("prepares");
        Note::Voted { vote: Vote::Yes, .. } => fact("votes-yes").sending(&["votes"]);
        Note::Voted { vote: Vote::No, .. } =>
            fact("votes-no").sending(&["votes"]).flag("no", Tone::Plain);
        Note::Verdict { tx, decision, .. } => verdict_kind(lesson, tx, decision);
        Note::Applied { decision: Decision::Commit, .. } => fact("commits");
        Note::Applied { why: Why::OwnWill, .. } => fact("aborts-alone");
        Note::Applied { decision: Decision::Abort, .. } => fact("aborts");
        Note::InDoubt { .. } => fact("asks-for-decision").sending(&["asks"]);
        Note::Pointless { .. } => fact("same-account");
        Note::Blocked { .. } => fact("blocked").flag("blocked", Tone::Plain);
        Note::Precommitted { .. } => fact("ready-to-commit");
        Note::TakesOver { .. } =>
            fact("takes-over").sending(&["asks"]).flag("takes over", Tone::Plain);
        Note::Ended { tx, .. } => fact("ends").completes(op(tx));
        Note::Recovered { .. } => fact("restarts");
        Note::Moved { change: ..=-1, .. } => fact("debits");
        Note::Moved { change: 0, .. } => fact("reads");
        Note::Moved { .. } => fact("credits");
        Note::Denied { tx } => fact("debit-rejected").completes(op(tx));
        Note::Audited { sum, .. } => fact("adds-up").flag(money(sum), Tone::Plain);
        Note::Pending { .. } => fact("pending");
        Note::Compensated { change: 0, .. } => fact("cancels-step");
        Note::Compensated { .. } => fact("compensates").flag("undone", Tone::Plain);
        Note::Released { .. } => fact("releases");
        Note::AsksBackups { .. } => fact("asks-backups").sending(&["asks"]);
    }
}

fn op(tx: Tx) -> OpId {
    OpId { node: COORDINATOR, number: tx.0 }
}

/// Describes a decision. A transaction ends when the coordinator may forget it, so with presumed
/// abort, an aborted one ends as soon as it is decided.
fn verdict_kind(lesson: &TwoPhaseCommit, tx: Tx, decision: Decision) -> NoteKind {
    let kind = match (decision, lesson.variant) {
        (Decision::Commit, _) => fact("decides-commit"),
        (Decision::Abort, Variant::PresumedAbort) => fact("decides-abort").completes(op(tx)),
        (Decision::Abort, _) => fact("decides-abort"),
    };
    kind.sending(&["sends"]).flag(decision.to_string(), Tone::Plain)
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&note(self, Names::Codes).text())
    }
}

/// Returns the sentence for a note. The function is long because it has one arm per kind of note.
pub(crate) fn note(note: &Note, names: Names<'_>) -> Caption {
    let tx = note.tx().map(|tx| names.of(tx)).unwrap_or_default();
    let clause = match note {
        Note::Begun { tx, changes, .. } => begun(*tx, changes, names),
        Note::Queued { behind, .. } => {
            caption!("{tx} has to wait, because {} has locked the account", names.of(*behind))
        }
        Note::Preparing { tx, locks: true } => {
            logs("it locks the account and", "PREPARED", *tx, names)
        }
        Note::Preparing { tx, .. } => logs("without a lock, it", "PREPARED", *tx, names),
        Note::Voted { vote: Vote::Yes, .. } => {
            caption!("it votes YES on {tx}, which leaves it in doubt about the decision")
        }
        Note::Voted { vote: Vote::No, .. } => caption!("it votes NO on {tx}"),
        Note::Verdict { decision, why, .. } => verdict(tx, *decision, *why, names),
        Note::Applied { tx: id, decision, why: Why::Told(_), balance } => {
            let effect = match (decision, names.task(*id)) {
                (Decision::Commit, Task::Transfer) => " brings the balance to ",
                (Decision::Commit, Task::Audit) => " leaves the balance at ",
                (Decision::Abort, _) => " is aborted: the balance stays ",
            };
            caption!("{tx}{effect}{}", money(*balance))
        }
        Note::Applied { decision, why, .. } => {
            caption!("it {}", decision_clause(&tx, *decision, *why, names))
        }
        Note::InDoubt { peers: false, .. } => {
            caption!("in doubt about {tx}, it asks the coordinator")
        }
        Note::InDoubt { peers: true, .. } => {
            caption!("in doubt about {tx}, it asks the coordinator and its peers")
        }
        Note::AsksBackups { .. } => caption!("it asks the backups about {tx}, too"),
        Note::Pointless { bank } => {
            caption!("the coordinator rejects the transfer: both accounts are {}", account(*bank))
        }
        Note::Blocked { .. } => caption!("no peer could tell it the decision on {tx}"),
        Note::Precommitted { .. } => caption!("it logs PRECOMMIT and is ready to commit {tx}"),
        Note::TakesOver { .. } => caption!("it takes over {tx}{}", first_act_of_successor(names)),
        Note::Ended { tx, .. } if is_logged(*tx, names) => {
            logs("it expects no more replies and", "END", *tx, names)
        }
        Note::Ended { .. } => caption!("that completes {tx}"),
        Note::Recovered { open: 0 } => caption!("it knows of no transfer to resume"),
        Note::Recovered { open } => {
            caption!("it resumes {} from its log", pluralize(*open, "unfinished transfer"))
        }
        Note::Moved { change: 0, balance, .. } => {
            caption!("{tx} reads the balance: {}", money(*balance))
        }
        Note::Moved { change, balance, .. } => {
            caption!("{tx} changes the balance by {}, to {}", signed(*change), money(*balance))
        }
        Note::Denied { .. } => caption!("{tx} is rejected: the account did not hold enough money"),
        Note::Audited { sum, .. } => caption!("{tx} adds up to {}", money(*sum)),
        Note::Pending { amount, .. } => {
            caption!("{} is pending, not spendable, until {tx} is complete", money(*amount))
        }
        Note::Compensated { change: 0, .. } => {
            caption!("it has not done its step of {tx}, and notes that it never will")
        }
        Note::Compensated { change, balance, seen, .. } => {
            let seen = seen.map(|by| caption!(", after {} has used the account", names.of(by)));
            let seen = seen.unwrap_or_default();
            let change = signed(*change);
            caption!(
                "it undoes its step of {tx}: {change} makes the balance {}{seen}",
                money(*balance)
            )
        }
        Note::Released { .. } => {
            caption!("the money from {tx} is no longer pending and can be spent")
        }
    };
    clause.sentence()
}

fn logs(subject: &'static str, kind: &str, tx: Tx, names: Names<'_>) -> Caption {
    caption!("{subject} writes {} to its log", names.entry(kind, tx))
}

/// Whether the coordinator is known to log the start and the end of `tx`.
fn is_logged(tx: Tx, names: Names<'_>) -> bool {
    let Names::Words(lesson, _) = names else { return false };
    !matches!((lesson.variant, names.task(tx)), (Variant::None, _) | (Variant::Saga, Task::Audit))
}

fn begun(tx: Tx, changes: &Changes, names: Names<'_>) -> Caption {
    let start = if is_logged(tx, names) {
        logs("the coordinator", "BEGIN", tx, names)
    } else {
        caption!("the coordinator starts {}", names.of(tx))
    };
    let Names::Words(lesson, _) = names else { return start };
    let (message, change_max) = match (lesson.variant, names.task(tx)) {
        (Variant::Saga, Task::Transfer) => return start + ", listing the steps",
        (Variant::None, Task::Transfer) => ("DEBIT", -1),
        (Variant::None | Variant::Saga, Task::Audit) => ("READ", 0),
        _ => ("PREPARE", i64::MAX),
    };
    let asked = changes.iter().filter(|(_, change)| **change <= change_max);
    let asked: Vec<NodeId> = asked.map(|(id, _)| *id).collect();
    caption!("{start} and sends {message} to {}", recipients(lesson, &asked))
}

fn verdict(tx: String, decision: Decision, why: Why, names: Names<'_>) -> Caption {
    // With a rule off, or in three-phase commit, another node may decide the opposite.
    let is_binding = matches!(names, Names::Words(lesson, _)
        if switched_off(lesson).is_empty() && lesson.variant != Variant::ThreePhase);
    let is = if is_binding { " is " } else { " is declared " };
    let outcome = if decision == Decision::Commit { "committed" } else { "aborted" };
    let is_saga = matches!(names, Names::Words(lesson, _) if lesson.variant == Variant::Saga);
    let rest = match why {
        Why::Majority => " by a majority",
        Why::Logged if !is_saga => ", so the coordinator sends that decision to the nodes",
        _ => "",
    };
    caption!("{tx}{is}{outcome}{rest}")
}

fn first_act_of_successor(names: Names<'_>) -> &'static str {
    match names {
        Names::Words(lesson, _) if !lesson.is_replicated() => " and asks its peers what they know",
        Names::Words(lesson, _) if lesson.is_enabled(Line::AskMajority) => {
            " and asks the other coordinators to follow its lead (BALLOT)"
        }
        _ => " from the coordinator",
    }
}
