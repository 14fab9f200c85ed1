//! The settings, with their labels, ranges and defaults.

use crate::engine::algorithm::{Line, OFF_VALUES, RULES};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Param, Phrase, Value, Values, choice, phrase};
use sim::Lines;

const LABELS: &[Phrase] = &[
    phrase("protocol", "Protocol", "How the robots and the acceptors settle the color"),
    phrase("n", "Acceptors (N)", "How many servers vote on the color"),
    phrase("q1", "Promises (Q1)", "How many promises a robot needs before it sends Accept"),
    phrase("q2", "Accepts (Q2)", "How many acceptors must accept a color before it is chosen"),
    phrase("backoff", "Backoff", "Whether a robot waits 100 to 200\u{a0}ms before it tries again"),
];

/// The pattern with its settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Paxos(pub(crate) Settings);

settings! {
    /// The settings of a run.
    pub(crate) struct Settings with LABELS {
        /// Paxos, or one of the naive protocols, which have no phase 1.
        protocol: Variant;
        /// Number of acceptors.
        n: u16, range(|_| (1, 5)), default(|_| Value::Number(3));
        /// The size of a quorum in phase 1.
        q1: u16, range(up_to_n), default(majority), applies_when(is_paxos);
        /// The size of a quorum in phase 2.
        q2: u16, range(up_to_n), default(majority);
        /// Whether a robot waits a random time after a failed ballot.
        backoff: bool;
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(OFF_VALUES).applies_when(is_paxos), switched_off;
    }
}

choice! {
    /// The way in which a color is settled.
    pub(crate) enum Variant {
        Paxos = "paxos", "The robots use numbered ballots, each with two phases";
        Latest = "latest", "There is one phase, and each acceptor keeps the latest color";
        First = "first", "There is one phase, and each acceptor keeps the first color";
    }
}

fn up_to_n(values: &Values) -> (i64, i64) {
    (1, values.number("n"))
}

fn majority(values: &Values) -> Value {
    Value::Number(values.number("n") / 2 + 1)
}

fn is_paxos(values: &Values) -> bool {
    values.choice::<Variant>("protocol") == Variant::Paxos
}

fn switched_off(values: &Values) -> Lines {
    if is_paxos(values) { off::<Line>(&RULES, values) } else { Lines::NONE }
}

impl Settings {
    pub(crate) fn is_on(&self, rule: Line) -> bool {
        !self.off.intersects(rule.into())
    }

    pub(crate) fn is_paxos(&self) -> bool {
        self.protocol == Variant::Paxos
    }

    /// Whether every quorum of phase 1 shares an acceptor with every quorum of phase 2.
    pub(crate) fn quorums_overlap(&self) -> bool {
        self.q1 + self.q2 > self.n
    }

    /// Whether this is Paxos with all that it needs to make a chosen color final.
    pub(crate) fn is_safe(&self) -> bool {
        self.is_paxos() && self.quorums_overlap() && self.off == Lines::NONE
    }

    /// Returns the number of acceptors that a robot must reach to paint.
    pub(crate) fn largest_quorum(&self) -> u16 {
        if self.is_paxos() { self.q1.max(self.q2) } else { self.q2 }
    }

    /// Returns the word for Q2 acceptors.
    pub(crate) fn quorum_word(&self) -> &'static str {
        if self.q2 == self.n / 2 + 1 { "majority" } else { "quorum" }
    }
}
