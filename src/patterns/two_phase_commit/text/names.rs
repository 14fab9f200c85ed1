//! Has the names that the page displays for nodes, accounts and transactions, such as "Node 1" and
//! "Transfer 2". Also has the labels of messages in the scene and the diagram, and the phrases that
//! refer to a log record within a sentence. The names of the log records themselves are in
//! `record.rs`.

use crate::lesson::text::capitalize;
use crate::patterns::kit::names::letter;
use crate::patterns::kit::words::listed;
use crate::patterns::two_phase_commit::TwoPhaseCommit;
use crate::patterns::two_phase_commit::history::History;
use crate::patterns::two_phase_commit::message::Message;
use crate::patterns::two_phase_commit::record::{Record, Task, Tx, money};
use crate::sim::{NodeId, World};

/// A way to name transactions.
#[derive(Copy, Clone)]
pub enum Names<'r> {
    /// "T1", as in exported labels and the model checker's paths.
    Codes,
    /// Names for learners: "the transfer" if the run has only one, and "Transfer 1" if it has
    /// several. Scripted transfers count even before they have started.
    Words(&'r TwoPhaseCommit, &'r History),
}

impl Names<'_> {
    fn task(self, tx: Tx) -> Task {
        match self {
            Names::Codes => Task::Transfer,
            Names::Words(_, history) => {
                history.transaction(tx).map_or(Task::Transfer, |tx_history| tx_history.task)
            }
        }
    }

    /// Returns the name of `tx` inside a sentence.
    pub fn of(self, tx: Tx) -> String {
        let Names::Words(lesson, history) = self else { return tx.to_string() };
        let task = self.task(tx);
        let has_several = history
            .transactions()
            .filter(|(_, tx_history)| tx_history.task == task)
            .nth(1)
            .is_some();
        match task {
            Task::Transfer if has_several || lesson.concurrent > 1 => format!("Transfer {}", tx.0),
            Task::Transfer => ONLY_TRANSFER.to_string(),
            Task::Audit if has_several => format!("Audit {}", tx.0),
            Task::Audit => "the audit".to_string(),
        }
    }

    /// Returns the name of `tx`, unless it is the only transfer.
    fn qualifier(self, tx: Tx) -> Option<String> {
        Some(self.of(tx)).filter(|name| name != ONLY_TRANSFER)
    }

    /// Returns "Transfer 2" or "Audit 2", even if the run has only one.
    pub fn numbered(self, tx: Tx) -> String {
        let task = if self.task(tx) == Task::Audit { "Audit" } else { "Transfer" };
        format!("{task} {}", tx.0)
    }

    /// Returns `state` as a label for a bar or a chip of the diagram, such as "in doubt" or
    /// "Transfer 2: in doubt". The first transfer keeps its label when a second one begins, because
    /// a new label would split its bar in two.
    pub fn state(self, tx: Tx, state: &str) -> String {
        let is_alone = matches!(self, Names::Words(lesson, _) if lesson.concurrent == 1);
        if is_alone && tx == Tx(1) && self.task(tx) == Task::Transfer {
            state.to_string()
        } else {
            format!("{}: {state}", self.numbered(tx))
        }
    }

    /// Returns "PREPARED", or "PREPARED for Transfer 2".
    pub fn entry(self, kind: &str, tx: Tx) -> String {
        entry(kind, &self.of(tx))
    }

    /// Returns the name of a log record, as [`Names::entry`] does.
    pub fn record(self, record: &Record) -> String {
        let kind = match record {
            Record::Promised { ballot, .. } => format!("{} {ballot}", record.kind()),
            Record::Accepted { decision, .. } => format!("{} {decision}", record.kind()),
            _ => record.kind().to_string(),
        };
        self.entry(&kind, record.tx())
    }

    /// Returns "PREPARE −$1,000", or "Transfer 2: PREPARE −$1,000".
    pub fn message(self, message: &Message) -> String {
        let (tx, label) = self.message_label(message);
        match self.qualifier(tx) {
            Some(name) => format!("{}: {label}", capitalize(name.trim_start_matches("the "))),
            None => label,
        }
    }

    /// Returns a short label such as "PREPARE", for a message in the scene that has no room for its
    /// full label.
    pub fn short_message(self, message: &Message) -> String {
        match message {
            Message::Ask { .. } => "Decision?".to_string(),
            Message::Uncertain { .. } => "In doubt".to_string(),
            _ => self.message_label(message).1.split(' ').next().unwrap_or_default().to_string(),
        }
    }

    fn message_label(self, message: &Message) -> (Tx, String) {
        match *message {
            Message::Prepare { tx, change: 0, .. } => (tx, "PREPARE".into()),
            Message::Prepare { tx, change, .. } => (tx, format!("PREPARE {}", signed(change))),
            Message::Yes { tx, .. } => (tx, "YES".into()),
            Message::No { tx } => (tx, "NO".into()),
            Message::Commit { tx } => (tx, "COMMIT".into()),
            Message::Abort { tx } => (tx, "ABORT".into()),
            Message::Ack { tx, .. } => (tx, "ACK".into()),
            Message::Ask { tx } => (tx, "Commit or abort?".into()),
            Message::Uncertain { tx } => (tx, "In doubt, too".into()),
            Message::Precommit { tx } => (tx, "PRECOMMIT".into()),
            Message::Ready { tx } => (tx, "READY".into()),
            Message::Move { tx, change: 0 } => (tx, "READ".into()),
            Message::Move { tx, change: change @ ..0 } => (tx, format!("DEBIT {}", money(-change))),
            Message::Move { tx, change } => (tx, format!("CREDIT {}", money(change))),
            Message::Moved { tx, balance } if self.task(tx) == Task::Audit => (tx, money(balance)),
            Message::Moved { tx, .. } | Message::Released { tx } => (tx, "DONE".into()),
            Message::Refused { tx } => (tx, "REFUSED".into()),
            Message::Compensate { tx, change } => (tx, format!("UNDO {}", signed(change))),
            Message::Compensated { tx } => (tx, "UNDONE".into()),
            Message::Release { tx } => (tx, "RELEASE".into()),
            Message::Ballot { tx, ballot } => (tx, format!("BALLOT {ballot}")),
            Message::Promise { tx, ballot, had: None } => (tx, format!("PROMISE {ballot}")),
            Message::Promise { tx, ballot, had: Some((_, had)) } => {
                (tx, format!("PROMISE {ballot}, had {had}"))
            }
            Message::Accept { tx, decision, .. } => (tx, format!("ACCEPT {decision}")),
            Message::Accepted { tx, .. } => (tx, "ACCEPTED".into()),
        }
    }
}

/// Returns the name of `tx` inside a sentence.
pub fn tx_name(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>, tx: Tx) -> String {
    Names::Words(lesson, world.history()).of(tx)
}

/// Returns the name of a log record of the transaction that is called `name`.
pub(super) fn entry(kind: &str, name: &str) -> String {
    if name == ONLY_TRANSFER { kind.to_string() } else { format!("{kind} for {name}") }
}

const ONLY_TRANSFER: &str = "the transfer";

/// The coordinator's name as a label or at the start of a sentence. `node` returns the form for use
/// inside a sentence.
pub const COORDINATOR: &str = "Coordinator";

/// Returns a node's name: "the coordinator" or "Node 1".
pub fn node(id: NodeId) -> String {
    match id.0 {
        0 => "the coordinator".to_string(),
        at => format!("Node {at}"),
    }
}

/// Returns a list of names, such as "Node 1 and Node 2".
pub fn nodes(ids: &[NodeId]) -> String {
    listed(&ids.iter().map(|id| node(*id)).collect::<Vec<String>>())
}

/// The account that a participant keeps: Node 1 keeps A.
pub fn account(id: NodeId) -> char {
    letter(id.0.saturating_sub(1))
}

/// Formats an amount with its sign: `+$1,000` or `−$1,000`.
pub fn signed(dollars: i64) -> String {
    let sign = if dollars < 0 { "" } else { "+" };
    format!("{sign}{}", money(dollars))
}
