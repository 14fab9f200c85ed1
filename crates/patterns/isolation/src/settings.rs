//! The settings, with their labels, ranges and defaults.

use crate::engine::algorithm::{Line, OFF_VALUES, RULES};
use crate::engine::protocol::CLERKS;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Param, Phrase, Switch, Value, choice, phrase};
use sim::{Lines, NodeId};

const LABELS: &[Phrase] = &[
    phrase("level", "Level", "What overlapping transactions see of each other"),
    phrase("for_update", "Lock reads", "Whether a read locks its rows, as SELECT FOR UPDATE does"),
    phrase("retry", "Retry", "Whether a clerk repeats an aborted transaction, at most 3 times"),
    phrase("clerks", "Clerks", "How many clerks sell tickets"),
];

settings! {
    /// The settings of a run.
    pub(crate) struct Settings with LABELS {
        /// The isolation level of all transactions.
        level: Level, default(|_| Value::Choice(Level::Snapshot.word()));
        /// Whether a read locks the rows that it finds.
        for_update: bool;
        /// Whether a clerk replays an aborted transaction.
        retry: bool, default(|_| Value::Choice(Switch::On.word()));
        /// Number of clerks.
        clerks: u16, range(|_| (2, 3)), default(|_| Value::Number(2));
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(OFF_VALUES), |it| off::<Line>(&RULES, it);
    }
}

choice! {
    /// The isolation levels, from the weakest to the strictest.
    pub enum Level {
        ReadUncommitted = "read-uncommitted", "a read sees every write at once";
        ReadCommitted = "read-committed", "a read sees what is committed by then";
        Snapshot = "snapshot", "all reads see what was committed at the first statement";
        Serializable = "serializable", "like snapshot, but it aborts what could form a cycle";
    }
}

impl Level {
    /// Returns the level as it is written in a sentence.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Level::ReadUncommitted => "read uncommitted",
            Level::ReadCommitted => "read committed",
            Level::Snapshot => "snapshot",
            Level::Serializable => "serializable",
        }
    }

    pub(crate) fn hides_uncommitted(self) -> bool {
        self >= Level::ReadCommitted
    }

    pub(crate) fn has_snapshots(self) -> bool {
        self >= Level::Snapshot
    }
}

impl Settings {
    pub(crate) fn clerk_ids(&self) -> &'static [NodeId] {
        &CLERKS[..self.clerks.into()]
    }
}
