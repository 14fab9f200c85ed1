//! Each node's state as text, for the inspector and the diagram.

use crate::Isolation;
use crate::engine::clerk::{Clerk, Phase};
use crate::engine::database::Database;
use crate::engine::protocol::Node;
use crate::engine::rows::{self, Counts};
use lesson::{Card, Row, Tone};
use pieces::cards::{self, recent};
use sim::{NodeId, World};

pub(crate) fn card(world: &World<Isolation>, node: NodeId) -> Card {
    let rows = match world.node(node) {
        Node::Clerk(clerk) => clerk_rows(clerk),
        Node::Database(database) => database_rows(database),
    };
    cards::card(rows, world.slot(node).status)
}

fn clerk_rows(clerk: &Clerk) -> Vec<Row> {
    let state = match clerk.phase {
        Phase::Closed => "no transaction",
        Phase::Open => "open",
        Phase::AwaitingReply => "awaiting a reply",
        Phase::Skipping => "failed",
    };
    let mut card = vec![
        Row::durable("transactions", clerk.latest.tx.number),
        Row::durable("attempt", clerk.latest.tx.attempt),
        Row::volatile("state", state),
        Row::volatile("commands", clerk.queue.len()),
    ];
    // The form of the command `read` offers these rows.
    let seen = |name: &str, value: Option<u8>| {
        Row::volatile(&format!("seen {name}"), value.map_or("not read".into(), |it| it.to_string()))
    };
    card.push(seen("all", clerk.seen.unknown().is_empty().then(|| clerk.seen.total())));
    card.extend(rows::Row::ALL.map(|row| seen(row.name(), clerk.seen.values[row.index()])));
    card
}

fn database_rows(database: &Database) -> Vec<Row> {
    let mut card = Vec::new();
    let mut uncommitted = Vec::new();
    let mut locks = Vec::new();
    for row in rows::Row::ALL {
        let value = database.table.newest_committed(row).value;
        card.push(Row::durable(row.name(), value.map_or("absent".into(), |it| it.to_string())));
        let newest = database.table.newest(row);
        if newest.committed.is_none() {
            uncommitted.push(format!("{row} = {}", newest.count()));
        }
        locks.extend(database.locks.holder(row).map(|holder| format!("{holder} on {row}")));
    }
    let mut open = Vec::new();
    let mut marks = Vec::new();
    for it in &database.transactions.all {
        if it.committed.is_none() {
            open.push(format!("{}{}", it.id, if it.is_doomed { " (doomed)" } else { "" }));
        }
        if !it.marked.is_empty() {
            marks.push(format!("{} ({})", it.id, it.marked));
        }
    }
    let waiting = database.locks.waiters.iter().map(|it| format!("{} for {}", it.tx, it.row));
    card.extend([
        Row::volatile("open", recent(open)),
        Row::volatile("uncommitted", recent(uncommitted)),
        Row::volatile("locks", recent(locks)),
        Row::volatile("waiting", recent(waiting)),
        Row::volatile("marks", recent(marks)),
    ]);
    card
}

/// Returns the number of tickets that a clerk has seen, or that the database has committed.
pub(crate) fn badge(world: &World<Isolation>, node: NodeId) -> (String, Tone) {
    let counts = match world.node(node) {
        Node::Clerk(clerk) => clerk.seen,
        Node::Database(database) => committed(database),
    };
    let total = (counts != Counts::default()).then(|| counts.total().to_string());
    (total.unwrap_or_default(), Tone::Plain)
}

pub(crate) fn committed(database: &Database) -> Counts {
    Counts { values: rows::Row::ALL.map(|row| database.table.newest_committed(row).value) }
}
