//! The dependency graph of a history, and its cycles. A row's writers are ordered by their
//! versions. A read follows the writers up to its version, and precedes the later ones.

use super::history::Record;
use crate::engine::message::TxId;
use crate::engine::rows::Row;
use std::fmt::{self, Display};

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Reason {
    /// The later transaction wrote a later version (ww).
    Replaced,
    /// The later transaction read this write or a later one (wr).
    Saw,
    /// The earlier transaction read a version from before this write (rw).
    Missed,
    /// The later transaction waits for a lock. Only the scene uses this.
    Locked,
}

/// States that `first` has to come before `then` in any serial order.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Dependency {
    pub(crate) first: TxId,
    pub(crate) then: TxId,
    pub(crate) row: Row,
    pub(crate) reason: Reason,
}

impl Dependency {
    /// Returns the plainest reason why `first` has to come before `then`, if both commit.
    pub(crate) fn between(first: &Record, then: &Record) -> Option<Dependency> {
        let reasons = [Reason::Replaced, Reason::Saw, Reason::Missed];
        reasons.into_iter().find_map(|reason| Dependency::because(reason, first, then))
    }

    pub(crate) fn because(reason: Reason, first: &Record, then: &Record) -> Option<Dependency> {
        let is_ordered_by = |row: &Row| match reason {
            Reason::Replaced => writes(first, *row).any(|a| writes(then, *row).any(|b| a < b)),
            Reason::Saw => writes(first, *row).any(|a| reads(then, *row).any(|b| a <= b)),
            Reason::Missed => reads(first, *row).any(|a| writes(then, *row).any(|b| a < b)),
            Reason::Locked => false,
        };
        let row = Row::ALL.into_iter().find(is_ordered_by)?;
        (first.id != then.id).then_some(Dependency { first: first.id, then: then.id, row, reason })
    }

    /// Returns the dependency of `reader` on `writer`, if it read one of that writer's versions.
    pub(crate) fn read_from(writer: &Record, reader: &Record) -> Option<Dependency> {
        let (row, _) = *reader.reads.iter().find(|(_, it)| it.writer == Some(writer.id))?;
        Some(Dependency { first: writer.id, then: reader.id, row, reason: Reason::Saw })
    }
}

/// Returns a clause for each of `all`. Numbers the transactions of a clerk who has several there.
pub(crate) fn clauses(all: &[Dependency]) -> Vec<String> {
    let is_ambiguous = |tx: TxId| {
        let mut members = all.iter().flat_map(|it| [it.first, it.then]);
        members.any(|other| other.clerk == tx.clerk && other != tx)
    };
    let name = |tx: TxId| {
        if is_ambiguous(tx) { format!("{tx}'s transaction {}", tx.number) } else { tx.to_string() }
    };
    let write = |tx: TxId, row: Row| {
        if is_ambiguous(tx) {
            format!("the write to {row} by {}", name(tx))
        } else {
            format!("{tx}'s write to {row}")
        }
    };
    let clause = |&Dependency { first, then, row, reason }: &Dependency| match reason {
        Reason::Replaced => format!("{} replaced {}", name(then), write(first, row)),
        Reason::Saw => format!("{} saw {}", name(then), write(first, row)),
        Reason::Missed => format!("{} missed {}", name(first), write(then, row)),
        Reason::Locked => format!("{then} needs {first}'s lock on {row}"),
    };
    all.iter().map(clause).collect()
}

impl Display for Dependency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&clauses(&[*self])[0])
    }
}

/// Returns the numbers of the versions of `row` that a transaction read.
fn reads(record: &Record, row: Row) -> impl Iterator<Item = u32> {
    record.reads.iter().filter(move |(it, _)| *it == row).map(|(_, version)| version.number)
}

fn writes(record: &Record, row: Row) -> impl Iterator<Item = u32> {
    record.writes.iter().filter(move |it| it.write.row == row).map(|it| it.write.new.number)
}

/// Returns a shortest cycle from `start` through `others`, by breadth-first search.
pub(crate) fn shortest_cycle(start: &Record, others: &[&Record]) -> Option<Vec<Dependency>> {
    let mut unreached = others.to_vec();
    let mut reached = vec![(start, Vec::new())];
    let mut next = 0;
    while let Some((last, path)) = reached.get(next).cloned() {
        let extended = |step| [path.as_slice(), &[step]].concat();
        if let Some(closing) = Dependency::between(last, start) {
            return Some(extended(closing));
        }
        unreached.retain(|other| {
            let step = Dependency::between(last, other);
            reached.extend(step.map(|step| (*other, extended(step))));
            step.is_none()
        });
        next += 1;
    }
    None
}
