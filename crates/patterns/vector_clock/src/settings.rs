//! The settings, such as the gossip interval, with their options, ranges and defaults. The users'
//! names and the limit on a run's gossip rounds are here too. Labels and help texts are in
//! `text/settings.rs`.

use super::text::{CAUSAL, DISK, MERGE, MISTAKE, SETTINGS, TOPOLOGY};
use crate::engine::algorithm;
use crate::engine::algorithm::Line;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Latency, Param, Value, Values, choice};
use sim::{Lines, Span};

/// The user names. The first user wrote the post. A command may also name any other user.
pub(super) const USERS: &[&str] = &["A", "B", "C", "D", "E", "F", "G", "H"];

settings! {
    /// The pattern with its settings.
    pub struct VectorClocks with SETTINGS {
        /// Number of servers.
        servers: u16, range(|_| (2, 6)), default(|_| Value::Number(2));
        /// Number of users, including the author of the post.
        users: u16, range(|_| (2, USERS.len() as i64)), default(|_| Value::Number(3));
        /// The rule for merging two like counts.
        merge: Merge, aliases(&[("set-of-users", "OR-set")]);
        /// The mean interval between gossip rounds, or `None` if gossip is off.
        gossip: Option<Span>, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1)));
        /// The topology, which determines each server's neighbors.
        topology: Topology;
        /// Whether a comment waits for its causal dependencies.
        delivery as causal: Delivery;
        /// Whether the disk survives a crash.
        disk: Disk;
    }
    and {
        /// The probability distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way message delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(5))), |it: &Values| it.span("delay");
        /// The legacy way to switch off a rule, kept for old links. `off` replaces it.
        mistake: Mistake = Param::mistake::<Mistake>(), |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// Maximum number of gossip rounds once nothing else is left to do. It ends runs whose
        /// servers cannot converge, and is high enough to outlast an unlucky series of lost
        /// messages.
        rounds: u32 = rounds;
    }
}

/// Returns the limit on gossip rounds. Servers must have time to converge even if half of all
/// messages are lost, or if one server gossips ten times less often.
///
/// Each percent of loss adds 8 rounds. `loss` is in tenths of a percent, hence the division by 10.
fn rounds(values: &Values) -> u32 {
    const BASE_ROUNDS: u32 = 40;
    BASE_ROUNDS + 8 * values.count("loss").div_ceil(10)
}

choice! {
    /// The rule for merging two like counts.
    pub(crate) enum Merge with MERGE {
        PerSlotMax = "per-slot-max";
        SetOfUsers = "set-of-users";
        LastWriterWins = "last-writer-wins";
        Add = "add";
    }
}

choice! {
    /// The topology, which determines each server's neighbors.
    pub(crate) enum Topology with TOPOLOGY {
        Full = "full";
        Ring = "ring";
        Line = "line";
    }
}

choice! {
    /// Whether a comment waits for its causal dependencies.
    pub(crate) enum Delivery with CAUSAL {
        Causal = "on";
        AsItComes = "off";
    }
}

choice! {
    /// Whether the disk survives a crash.
    pub enum Disk with DISK {
        Kept = "kept";
        Lost = "lost";
    }
}

choice! {
    /// A rule that the legacy `mistake` setting switches off. New links use `off`.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        CompareBySum = "compare-by-sum";
        Overwrite = "overwrite";
        ReuseSlot = "reuse-slot";
        SharedSlot = "shared-slot";
    }
}
