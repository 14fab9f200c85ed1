//! Prepares a node's state for display: inspector rows, a badge and bars for the diagram, and a
//! card with the last few log records. Cards replace the scene on a screen that is too small. The
//! wording is in `wording.rs`.
//!
//! A node is "in doubt" if it has voted yes and does not know the decision yet.

pub(crate) mod wording;

use super::Names;
use crate::TwoPhaseCommit;
use crate::checks::balances::{bank_state, money_in_transit};
use crate::engine::coordinator::{Coordinator, Phase, Transaction};
use crate::engine::nodes::Node;
use crate::engine::participant::{Bank, PreparedTx, Since, Stage};
use crate::engine::record::{Decision, Log, Record, Tx, WriteMode, money};
use crate::engine::replicas::Backup;
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Tone};
use sim::sorted::SortedMap;
use sim::{NodeId, Status, World};
use wording as words;

pub(crate) const DIAGRAM: Diagram<TwoPhaseCommit> = Diagram { node_states, ..Diagram::DEFAULT };

/// Number of log records shown on a node's card. The inspector shows all of them.
const CARD_RECORDS: usize = 3;

/// Returns a node's badge: a participant's balance, or the state of a coordinator's latest
/// transaction.
pub(crate) fn badge(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    id: NodeId,
) -> (String, Tone) {
    let names = Names::Words(lesson, world.history());
    match world.node(id) {
        // A crash erases the coordinator's in-memory transactions, so there is nothing to show.
        Node::Coordinator(_) if world.slot(id).status == Status::Down => {
            (String::new(), Tone::Plain)
        }
        Node::Coordinator(coordinator) => coordinator_badge(coordinator, names),
        Node::Backup(backup) => {
            let last = backup.log.records().filter(|record| record.decision().is_some()).last();
            match last {
                Some(Record::Commit { tx }) => (names.state(*tx, words::COMMIT), Tone::Good),
                Some(record) => (names.state(record.tx(), words::ABORT), Tone::Bad),
                None => (String::new(), Tone::Plain),
            }
        }
        Node::Bank(_) => {
            let bank = bank_state(lesson, world, id);
            let tone = match bank.held.values().map(PreparedTx::is_in_doubt).max() {
                Some(true) => Tone::Warn,
                Some(false) => Tone::Active,
                None => Tone::Good,
            };
            (money(bank.balance), tone)
        }
    }
}

fn coordinator_badge(coordinator: &Coordinator, names: Names<'_>) -> (String, Tone) {
    let Some((tx, transaction)) = coordinator.transactions.iter().next_back() else {
        return (String::new(), Tone::Plain);
    };
    match transaction.phase {
        Phase::Telling(Decision::Commit) | Phase::Releasing => {
            (names.state(*tx, words::COMMIT), Tone::Good)
        }
        Phase::Undoing(_) => (names.state(*tx, words::UNDO), Tone::Warn),
        Phase::Telling(Decision::Abort) => (names.state(*tx, words::ABORT), Tone::Bad),
        _ => (names.state(*tx, words::OPEN), Tone::Active),
    }
}

/// Returns a participant's ongoing states: in doubt, precommitted, waiting for a lock, or holding a
/// saga's credit that it cannot spend yet.
pub(crate) fn node_states(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    id: NodeId,
) -> Vec<NodeState> {
    let Node::Bank(_) = world.node(id) else { return Vec::new() };
    let bank = bank_state(lesson, world, id);
    let names = Names::Words(lesson, world.history());
    let prepared =
        bank.held.iter().filter(|(_, prepared_tx)| prepared_tx.stage != Stage::Preparing);
    let prepared = prepared.map(|(tx, prepared_tx)| {
        if prepared_tx.is_in_doubt() {
            NodeState::new(names.state(*tx, words::IN_DOUBT), Tone::Warn)
        } else {
            NodeState::new(names.state(*tx, words::READY), Tone::Active)
        }
    });
    let waits = bank
        .queue
        .keys()
        .map(|tx| NodeState::new(words::waits(&names.numbered(*tx)), Tone::Active));
    let pending = lesson.pending_credits(&bank);
    let pending =
        pending.keys().map(|tx| NodeState::new(names.state(*tx, words::IS_PENDING), Tone::Active));
    prepared.chain(waits).chain(pending).collect()
}

/// Returns a node's state for the inspector. A crashed node shows only its durable state.
pub(crate) fn card(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>, id: NodeId) -> Card {
    let slot = world.slot(id);
    let is_down = slot.status == Status::Down;
    let card = match &slot.node {
        Node::Coordinator(coordinator) if is_down => {
            let log = coordinator.log.after_crash();
            let open = lesson.open_transactions(&log).len();
            coordinator_card(
                lesson,
                &Coordinator { log, transactions: SortedMap::new(), ..coordinator.clone() },
                open,
            )
        }
        Node::Coordinator(coordinator) => {
            coordinator_card(lesson, coordinator, coordinator.transactions.len())
        }
        Node::Backup(backup) if is_down => {
            backup_card(&Backup { log: backup.log.after_crash(), ..Backup::default() })
        }
        Node::Backup(backup) => backup_card(backup),
        Node::Bank(_) => {
            let bank = bank_state(lesson, world, id);
            let card = bank_card(&bank, id, &lesson.pending_credits(&bank));
            match debit_in_transit(&bank, &money_in_transit(lesson, world)) {
                Some(amount) => Card { picture: Some(account_with_transit(&bank, amount)), ..card },
                None => card,
            }
        }
    };
    Card { tone: if is_down { Tone::Bad } else { card.tone }, ..card }
}

/// Returns the picture of an account: its balance, and the change that the node has promised in a
/// prepared transaction. If no transaction is prepared, the latest outcome is shown instead of a
/// change. With locking disabled, a node may have promised several changes, and their sum is shown.
fn account(bank: &Bank) -> Picture {
    let changes = bank.held.values().map(|prepared_tx| prepared_tx.change);
    let last = bank.log.records().filter(|record| record.decision().is_some()).last();
    let change = if bank.held.is_empty() {
        last.map(words::done)
    } else {
        Some(words::promised(changes.sum()))
    };
    Picture::Money { amount: money(bank.balance), change, is_locked: bank.lock.is_some() }
}

/// Saga: returns the part of this account's last debit that is in transit, that is, not yet
/// credited to another account.
fn debit_in_transit(bank: &Bank, in_transit: &[(Tx, i64)]) -> Option<i64> {
    let last = bank.log.records().filter(|record| record.decision().is_some()).last();
    let Some(Record::Moved { tx, change: change @ ..0 }) = last else { return None };
    let (_, amount) = in_transit.iter().find(|(id, amount)| id == tx && *amount > 0)?;
    Some(*amount.min(&-change))
}

/// Returns the picture of an account with money that has left it but not yet arrived.
fn account_with_transit(bank: &Bank, amount: i64) -> Picture {
    let change = Some(words::in_transit(amount));
    Picture::Money { amount: money(bank.balance), change, is_locked: false }
}

/// Returns an inspector row, marked as volatile if a crash would lose the value, and as durable
/// otherwise.
fn row(name: &str, value: String, is_volatile: bool) -> Row {
    if is_volatile { Row::volatile(name, value) } else { Row::durable(name, value) }
}

/// Returns a participant's card. `pending` holds the credits that it cannot spend yet.
fn bank_card(bank: &Bank, id: NodeId, pending: &SortedMap<Tx, i64>) -> Card {
    let is_in_doubt = bank.held.values().any(PreparedTx::is_in_doubt);
    let tone = match (is_in_doubt, bank.held.is_empty()) {
        (true, _) => Tone::Warn,
        (false, false) => Tone::Active,
        _ => Tone::Plain,
    };
    let locked_tone = if bank.lock.is_some() { tone } else { Tone::Plain };
    // Balances and locks are derived from the log, so they are only as durable as the record that
    // last changed them.
    let is_volatile =
        bank.log.lines().any(|(_, line, durable)| !durable && line.record.decision().is_some());
    let preparing = bank.held.keys().any(|tx| !bank.prepared_durably(*tx));
    let mut rows = vec![
        row(&words::account(id), money(bank.balance), is_volatile),
        row(
            words::AVAILABLE,
            money(bank.available() - pending.values().sum::<i64>()),
            is_volatile || preparing,
        ),
        row(words::LOCKED, words::locked(bank.lock, bank.reserved()), is_volatile || preparing)
            .tone(locked_tone),
        log_row(&bank.log),
    ];
    if !pending.is_empty() {
        rows.push(row(words::PENDING, words::pending(pending), is_volatile).tone(Tone::Active));
    }
    for (tx, prepared_tx) in &bank.held {
        let (text, tone) = match (prepared_tx.stage, prepared_tx.is_in_doubt()) {
            (Stage::Preparing, _) => (words::PREPARING, Tone::Active),
            // After a restart, say "prepared" instead of "voted", because the log does not show
            // whether the vote was sent before the crash.
            (Stage::Prepared, _) if prepared_tx.since == Since::Recovery => {
                (words::PREPARED, Tone::Warn)
            }
            (Stage::Prepared, _) => (words::VOTED, Tone::Warn),
            (Stage::Precommitted, false) => (words::READY, Tone::Active),
            (Stage::Precommitted, true) => (words::WAS_READY, Tone::Warn),
        };
        let durable = match prepared_tx.stage {
            Stage::Precommitted => bank.precommitted_durably(*tx),
            _ => bank.prepared_durably(*tx),
        };
        rows.push(row(&tx.to_string(), text.to_string(), !durable).tone(tone));
        if !prepared_tx.uncertain.is_empty() {
            let who = words::nodes(prepared_tx.uncertain.iter().copied());
            rows.push(Row::volatile(&words::in_doubt_too(*tx), who).tone(Tone::Warn));
        }
    }
    if !bank.queue.is_empty() {
        let waiting: Vec<String> = bank.queue.keys().map(Tx::to_string).collect();
        rows.push(Row::volatile(words::WAITING, waiting.join(", ")).tone(Tone::Active));
    }
    let line = words::line(id, bank.balance, bank.lock);
    let picture = Some(account(bank));
    Card { line, tone, rows, cells: card_cells(&bank.log), picture, ..Card::default() }
}

/// Returns the card of the coordinator. `open` is its number of unfinished transactions.
fn coordinator_card(lesson: &TwoPhaseCommit, coordinator: &Coordinator, open: usize) -> Card {
    let mut rows =
        vec![log_row(&coordinator.log), Row::durable(words::LAST_NUMBER, coordinator.numbered)];
    for (tx, transaction) in &coordinator.transactions {
        rows.push(
            Row::volatile(&tx.to_string(), phase_text(*tx, transaction, &coordinator.log))
                .tone(Tone::Active),
        );
        for who in transaction.changes.keys() {
            let (text, tone) = participant_status(lesson, transaction, *who);
            rows.push(Row::volatile(&words::participant(*tx, *who), text).tone(tone));
        }
    }
    let tone = if coordinator.transactions.is_empty() { Tone::Plain } else { Tone::Active };
    let line = words::unfinished(open);
    Card { line, tone, rows, cells: card_cells(&coordinator.log), ..Card::default() }
}

/// Returns the card of a backup coordinator.
fn backup_card(backup: &Backup) -> Card {
    let mut rows = vec![log_row(&backup.log)];
    let proposers = backup.leads.iter().filter(|(_, proposer)| proposer.ballot > 0);
    rows.extend(proposers.map(|(tx, _)| {
        Row::volatile(&tx.to_string(), words::TAKES_OVER.to_string()).tone(Tone::Active)
    }));
    let tone = if rows.len() > 1 { Tone::Active } else { Tone::Plain };
    let line = words::KEEPS.to_string();
    Card { line, tone, rows, cells: card_cells(&backup.log), ..Card::default() }
}

fn phase_text(tx: Tx, transaction: &Transaction, log: &Log) -> String {
    let record = |decision: Decision| {
        let mut lines = log.lines().filter(|(_, line, _)| line.record.tx() == tx);
        let line = lines.find(|(_, line, _)| line.record.decision() == Some(decision));
        line.map(|(number, ..)| number)
    };
    match transaction.phase {
        Phase::Voting => words::votes(transaction.yes.len(), transaction.changes.len()),
        Phase::Deciding(decision) => words::forcing(decision, record(decision)),
        Phase::Telling(decision) => words::sending(decision, record(decision)),
        Phase::Readying => words::READYING.to_string(),
        Phase::Asking => words::ASKING.to_string(),
        Phase::Debiting => words::DEBITING.to_string(),
        Phase::Crediting => words::CREDITING.to_string(),
        Phase::Planning => words::PLANNING.to_string(),
        Phase::Stepping => words::steps(transaction.yes.len(), transaction.changes.len()),
        Phase::Releasing => words::RELEASING.to_string(),
        Phase::Undoing(_) => words::UNDOING.to_string(),
        Phase::Proposing => words::PROPOSING.to_string(),
    }
}

/// Returns the coordinator's view of a participant's status.
fn participant_status(
    lesson: &TwoPhaseCommit,
    transaction: &Transaction,
    who: NodeId,
) -> (&'static str, Tone) {
    let answered = transaction.answered.contains(&who);
    match transaction.phase {
        Phase::Undoing(_) if answered => (words::UNDONE, Tone::Good),
        _ if !lesson.has_voting_phase() && transaction.no.contains(&who) => {
            (words::REJECTED, Tone::Bad)
        }
        _ if !lesson.has_voting_phase() && transaction.yes.contains_key(&who) => {
            (words::DONE, Tone::Good)
        }
        _ if transaction.no.contains(&who) => (words::VOTED_NO, Tone::Bad),
        Phase::Telling(_) if answered => (words::KNOWS, Tone::Good),
        Phase::Telling(_) => (words::TOLD, Tone::Warn),
        Phase::Readying if answered => (words::IS_READY, Tone::Good),
        _ if transaction.yes.contains_key(&who) => (words::VOTED_YES, Tone::Good),
        _ => (words::NO_ANSWER, Tone::Plain),
    }
}

fn log_row(log: &Log) -> Row {
    let text: Vec<String> = log.records().map(ToString::to_string).collect();
    let text = if text.is_empty() { words::EMPTY.to_string() } else { text.join(", ") };
    Row::durable(words::LOG, text).cells(cells(log, usize::MAX))
}

/// Returns the last records, abbreviated for a node's card. For example, "PREP 1" is the PREPARED
/// record of transaction 1.
fn card_cells(log: &Log) -> Vec<Cell> {
    let mut all = cells(log, CARD_RECORDS);
    let lines = log.lines().skip(log.lines().len().saturating_sub(CARD_RECORDS));
    for (cell, (_, line, _)) in all.iter_mut().zip(lines) {
        let word: String = line.record.kind().chars().take(4).collect();
        cell.value = format!("{word} {}", line.record.tx().0);
    }
    all
}

/// Returns the last `limit` records. Those that a crash would lose are marked volatile.
fn cells(log: &Log, limit: usize) -> Vec<Cell> {
    let skip = log.lines().len().saturating_sub(limit);
    let lines = log.lines().skip(skip).map(|(number, line, durable)| {
        let (keep, tone) = match (durable, line.writing) {
            (true, _) => (Durability::Durable, Tone::Plain),
            (false, WriteMode::Forced) => (Durability::Volatile, Tone::Active),
            (false, WriteMode::Lazy) => (Durability::Volatile, Tone::Plain),
        };
        let about = words::record(line, durable);
        Cell { keep, tone, about, ..Cell::new(number, &line.record) }
    });
    lines.collect()
}
