//! Reconstructs the cycle of a deadlock from the database's notes. No state ever holds that cycle,
//! because the database rejects the request that would close it.

use crate::checks::dependencies::{Dependency, Reason};
use crate::engine::message::{Statement, TxId};
use crate::engine::note::{Note, Step};
use crate::engine::rows::{Row, RowSet};
use crate::settings::Settings;

pub struct Deadlock {
    pub(crate) event: u32,
    pub(crate) victim: TxId,
    /// Starts with the rejected request. Each holder is the next waiter.
    pub(crate) waits: Vec<Dependency>,
}

/// The holders of the locks, and the transactions that wait for them.
pub(crate) struct LockReplay {
    reads_lock: bool,
    holders: [Option<TxId>; 4],
    waiters: Vec<(TxId, Row)>,
}

impl LockReplay {
    pub(crate) fn new(settings: &Settings) -> LockReplay {
        LockReplay { reads_lock: settings.for_update, holders: [None; 4], waiters: Vec::new() }
    }

    /// Follows a note about a transaction whose latest statement is `statement`.
    pub(crate) fn apply(&mut self, Note(tx, step): Note, statement: Statement) {
        match step {
            Step::Read(reading) if self.reads_lock => {
                for row in reading.present().iter() {
                    self.holders[row.index()] = Some(tx);
                }
            }
            Step::Wrote(write) => self.holders[write.row.index()] = Some(tx),
            Step::Waits(row, holder) => {
                // A read keeps the locks that it got before it had to wait.
                for earlier in rows_of(statement).iter().filter(|it| *it < row) {
                    self.holders[earlier.index()].get_or_insert(tx);
                }
                self.holders[row.index()] = Some(holder);
            }
            Step::Ended(_) => self.holders = self.holders.map(|it| it.filter(|it| *it != tx)),
            _ => return,
        }
        self.waiters.retain(|(waiter, _)| *waiter != tx);
        if let Step::Waits(row, _) = step {
            self.waiters.push((tx, row));
        }
    }

    /// Returns the cycle that `statement` would close.
    pub(crate) fn cycle(&mut self, victim: TxId, statement: Statement) -> Option<Vec<Dependency>> {
        rows_of(statement).iter().find_map(|row| {
            let holder = *self.holders[row.index()].get_or_insert(victim);
            if holder == victim { None } else { self.cycle_from(victim, row) }
        })
    }

    fn cycle_from(&self, victim: TxId, row: Row) -> Option<Vec<Dependency>> {
        let mut waits = Vec::new();
        let mut waiter = (victim, row);
        while waits.len() <= self.waiters.len() {
            let (then, row) = waiter;
            let first = self.holders[row.index()]?;
            waits.push(Dependency { first, then, row, reason: Reason::Locked });
            if first == victim {
                return Some(waits);
            }
            waiter = *self.waiters.iter().find(|(tx, _)| *tx == first)?;
        }
        None
    }
}

fn rows_of(statement: Statement) -> RowSet {
    match statement {
        Statement::Read(rows) => rows,
        Statement::Write(row, _) => RowSet::of(row),
        Statement::Commit | Statement::Rollback => RowSet::default(),
    }
}
