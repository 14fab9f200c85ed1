//! The names that the page gives to nodes, accounts, transactions and messages, such as "Node 1"
//! and "Transfer 2". Phrases such as "PREPARED for Transfer 2" are built here too, but the log
//! records' own names are in `engine/record.rs`.

use crate::TwoPhaseCommit;
use crate::checks::history::History;
use crate::engine::message::Message;
use crate::engine::record::{Record, Task, Tx, money};
use lesson::kit::names::letter;
use lesson::kit::words::english_list;
use lesson::{Caption, caption};
use sim::{NodeId, World};
use std::fmt;

/// The name of a transaction inside a sentence.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum TxName {
    /// A code, such as "T1".
    Code(Tx),
    /// The run's only transfer.
    OnlyTransfer,
    /// One of several transfers.
    Transfer(Tx),
    /// The run's only audit.
    OnlyAudit,
    /// One of several audits.
    Audit(Tx),
}

impl fmt::Display for TxName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TxName::Code(tx) => write!(f, "{tx}"),
            TxName::OnlyTransfer => f.write_str("the transfer"),
            TxName::Transfer(tx) => write!(f, "Transfer {}", tx.0),
            TxName::OnlyAudit => f.write_str("the audit"),
            TxName::Audit(tx) => write!(f, "Audit {}", tx.0),
        }
    }
}

/// A way to name transactions.
#[derive(Copy, Clone)]
pub(crate) enum Names<'r> {
    /// "T1", as in exported labels and the model checker's paths.
    Codes,
    /// Names for learners: "the transfer" if the run has only one, and "Transfer 1" if it has
    /// several. Scripted transfers count even before they have started.
    Words(&'r TwoPhaseCommit, &'r History),
}

impl Names<'_> {
    pub(super) fn task(self, tx: Tx) -> Task {
        match self {
            Names::Codes => Task::Transfer,
            Names::Words(_, history) => {
                history.transaction(tx).map_or(Task::Transfer, |tx_history| tx_history.task)
            }
        }
    }

    /// Returns the name of `tx` inside a sentence.
    pub(crate) fn of(self, tx: Tx) -> String {
        self.name(tx).to_string()
    }

    /// Chooses whether to call `tx` by its code ("T1"), without a number ("the transfer") or with
    /// one ("Transfer 1").
    pub(crate) fn name(self, tx: Tx) -> TxName {
        let Names::Words(lesson, history) = self else { return TxName::Code(tx) };
        let task = self.task(tx);
        let has_several = history
            .transactions()
            .filter(|(_, tx_history)| tx_history.task == task)
            .nth(1)
            .is_some();
        match task {
            Task::Transfer if has_several || lesson.concurrent > 1 => TxName::Transfer(tx),
            Task::Transfer => TxName::OnlyTransfer,
            Task::Audit if has_several => TxName::Audit(tx),
            Task::Audit => TxName::OnlyAudit,
        }
    }

    /// Returns a name such as "Transfer 1" or "Audit 1". It has a number even if `tx` is the run's
    /// only transfer or audit.
    pub(crate) fn numbered(self, tx: Tx) -> String {
        let task = if self.task(tx) == Task::Audit { "Audit" } else { "Transfer" };
        format!("{task} {}", tx.0)
    }

    /// Returns `state` as a label for a bar or a chip of the diagram, such as "in doubt" or
    /// "Transfer 2: in doubt". The first transfer keeps its label when a second one begins, because
    /// a new label would split its bar in two.
    pub(crate) fn state(self, tx: Tx, state: &str) -> String {
        let is_alone = matches!(self, Names::Words(lesson, _) if lesson.concurrent == 1);
        if is_alone && tx == Tx(1) && self.task(tx) == Task::Transfer {
            state.to_string()
        } else {
            format!("{}: {state}", self.numbered(tx))
        }
    }

    /// Returns the name of a log record: "PREPARED" if `tx` is the run's only transfer, and
    /// otherwise a name such as "PREPARED for Transfer 2".
    pub(crate) fn entry(self, kind: &str, tx: Tx) -> String {
        entry(kind, self.name(tx))
    }

    /// Returns the name of a log record, as [`Names::entry`] does.
    pub(crate) fn record(self, record: &Record) -> String {
        let kind = match record {
            Record::Promised { ballot, .. } => format!("{} {ballot}", record.kind()),
            Record::Accepted { decision, .. } => format!("{} {decision}", record.kind()),
            _ => record.kind().to_string(),
        };
        self.entry(&kind, record.tx())
    }

    /// Returns a message's label, such as "Transfer 2: PREPARE −$1,000". The prefix is omitted if
    /// the message belongs to the run's only transfer.
    pub(crate) fn message(self, message: &Message) -> String {
        let (tx, title, detail) = self.message_label(message);
        let label = match detail {
            Some(detail) => format!("{title} {detail}"),
            None => title,
        };
        match self.name(tx) {
            TxName::OnlyTransfer => label,
            TxName::OnlyAudit => format!("Audit: {label}"),
            name => format!("{name}: {label}"),
        }
    }

    /// Returns a short label such as "PREPARE", for a message in the scene that has no room for its
    /// full label.
    pub(crate) fn short_message(self, message: &Message) -> String {
        match message {
            Message::Ask { .. } => "Commit?".to_string(),
            Message::Uncertain { .. } => "In doubt".to_string(),
            _ => self.message_label(message).1,
        }
    }

    /// Returns the transaction, the title and the detail of a message, such as its amount.
    pub(crate) fn message_label(self, message: &Message) -> (Tx, String, Option<String>) {
        match *message {
            Message::Prepare { tx, change: 0, .. } => (tx, "PREPARE".into(), None),
            Message::Prepare { tx, change, .. } => (tx, "PREPARE".into(), Some(signed(change))),
            Message::Yes { tx, .. } => (tx, "YES".into(), None),
            Message::No { tx } => (tx, "NO".into(), None),
            Message::Commit { tx } => (tx, "COMMIT".into(), None),
            Message::Abort { tx } => (tx, "ABORT".into(), None),
            Message::Ack { tx, .. } => (tx, "ACK".into(), None),
            Message::Ask { tx } => (tx, "Commit or abort?".into(), None),
            Message::Uncertain { tx } => (tx, "In doubt, too".into(), None),
            Message::Precommit { tx } => (tx, "PRECOMMIT".into(), None),
            Message::Ready { tx } => (tx, "READY".into(), None),
            Message::Move { tx, change: 0 } => (tx, "READ".into(), None),
            Message::Move { tx, change: change @ ..0 } => {
                (tx, "DEBIT".into(), Some(money(-change)))
            }
            Message::Move { tx, change } => (tx, "CREDIT".into(), Some(money(change))),
            Message::Moved { tx, balance } if self.task(tx) == Task::Audit => {
                (tx, money(balance), None)
            }
            Message::Moved { tx, .. } | Message::Released { tx } => (tx, "DONE".into(), None),
            Message::Refused { tx } => (tx, "REFUSED".into(), None),
            Message::Compensate { tx, change } => (tx, "UNDO".into(), Some(signed(change))),
            Message::Compensated { tx } => (tx, "UNDONE".into(), None),
            Message::Release { tx } => (tx, "RELEASE".into(), None),
            Message::Ballot { tx, ballot } => (tx, "BALLOT".into(), Some(ballot.to_string())),
            Message::Promise { tx, ballot, had: None } => {
                (tx, "PROMISE".into(), Some(ballot.to_string()))
            }
            Message::Promise { tx, ballot, had: Some((_, had)) } => {
                (tx, "PROMISE".into(), Some(format!("{ballot}, had {had}")))
            }
            Message::Accept { tx, decision, .. } => {
                (tx, "ACCEPT".into(), Some(decision.to_string()))
            }
            Message::Accepted { tx, .. } => (tx, "ACCEPTED".into(), None),
        }
    }
}

/// Returns the name of `tx` inside a sentence.
pub(crate) fn tx_name(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>, tx: Tx) -> String {
    Names::Words(lesson, world.history()).of(tx)
}

/// Returns the name of a log record of the transaction that is called `name`.
pub(crate) fn entry(kind: &str, name: TxName) -> String {
    if name == TxName::OnlyTransfer { kind.to_string() } else { format!("{kind} for {name}") }
}

/// The coordinator's name as a label or at the start of a sentence. `node` returns the form for use
/// inside a sentence.
pub(crate) const COORDINATOR: &str = "Coordinator";

/// Returns a node's name: "the coordinator" or "Node 1".
pub(crate) fn node(id: NodeId) -> String {
    match id.0 {
        0 => "the coordinator".to_string(),
        at => format!("Node {at}"),
    }
}

/// Returns the name of a [node] in a caption.
pub(super) fn actor(id: NodeId) -> Caption {
    Caption::node(id, node(id))
}

/// Returns a list of names, such as "Node 1 and Node 2".
pub(crate) fn nodes(ids: &[NodeId]) -> String {
    english_list(&ids.iter().map(|id| node(*id)).collect::<Vec<String>>())
}

/// Names the nodes `ids` in at most four words.
pub(super) fn recipients(lesson: &TwoPhaseCommit, ids: &[NodeId]) -> Caption {
    match ids {
        [one] => actor(*one),
        _ if ids.contains(&NodeId(0)) => caption!("{} machines", ids.len()),
        [_, _] if lesson.participants == 2 && !lesson.is_replicated() => caption!("both nodes"),
        [first, second] => caption!("Nodes {} and {}", first.min(second).0, first.max(second).0),
        _ => caption!("{} nodes", ids.len()),
    }
}

/// The account that a participant keeps: Node 1 keeps A.
pub(crate) fn account(id: NodeId) -> char {
    letter(id.0.saturating_sub(1))
}

/// Formats an amount with its sign: `+$1,000` or `−$1,000`.
pub(crate) fn signed(dollars: i64) -> String {
    let sign = if dollars < 0 { "" } else { "+" };
    format!("{sign}{}", money(dollars))
}
