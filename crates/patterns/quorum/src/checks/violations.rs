//! The sentences that say why a guarantee does not apply, or how it was violated.

use crate::Quorum;
use crate::checks::completeness::Add;
use crate::checks::history::Read;
use crate::engine::record::{Copy, Version, clinic};
use crate::text::names::{origin, origins};
use sim::{NodeId, Time};

/// Reasons why a guarantee does not apply under the current settings.
pub(crate) mod unless {
    use super::{NodeId, Quorum, Time, clinic};

    pub(crate) fn quorums_can_miss(quorum: &Quorum) -> String {
        let Quorum { n, r, w, .. } = quorum;
        format!(
            "R + W = {} is not more than N = {n}, so a read can miss every clinic that has the \
             write",
            r + w
        )
    }

    pub(crate) const SLOPPY_READS: &str =
        "a sloppy quorum counts hints, and a read does not see hints";
    pub(crate) const SLOPPY_WRITES: &str = "a sloppy quorum counts hints towards W";
    pub(crate) const SIBLINGS: &str = "siblings are several versions, not a single copy";
    pub(crate) const NO_SIBLINGS: &str = "without siblings, two adds can read the same chart, and \
                                   only one of the charts that they write is kept";
    pub(crate) const NO_WRITE_BACK: &str = "without write-back, clocks order the writes, and one \
                                     read may see a write that the next read misses";
    pub(crate) const NO_ANTI_ENTROPY: &str =
        "without anti-entropy, a copy that has missed a write may never be repaired";
    pub(crate) const TOO_FEW_LIVE: &str =
        "the copies differ, and fewer than two clinics are up at the end";

    pub(crate) fn cannot_exchange(a: NodeId, b: NodeId) -> String {
        format!("{} and {} have different copies, but cannot exchange them", clinic(a), clinic(b))
    }

    pub(crate) fn forgotten((at, began): (NodeId, Time)) -> String {
        format!("{} crashed before it had answered what it was asked at {began}", clinic(at))
    }

    pub(crate) fn stays_paused(node: NodeId) -> String {
        format!("{} stays paused, so it can neither answer nor time out", clinic(node))
    }

    pub(crate) fn clock_skew(node: NodeId) -> String {
        format!("{} wrote by a wrong time, and the latest time wins", clinic(node))
    }
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{Add, Copy, NodeId, Read, Time, Version, clinic, origin, origins};

    fn read(read: &Read<'_>) -> String {
        let noun = if read.is_in_add() { "read inside the add" } else { "read" };
        format!("the {noun} that began at {} at {}", read.request.began_at, clinic(read.op.node))
    }

    /// Describes a stale read, which did not return the confirmed write `missed`. `by_clocks` means
    /// that its result counts as the newer one, although `missed` was written later.
    pub(crate) fn fresh(by: &Read<'_>, missed: Version, by_clocks: bool) -> String {
        let (copy, missed) = (origins(by.copy), origin(missed));
        let later = if by_clocks { " and written later" } else { "" };
        format!("{} returned {copy}, although {missed} was confirmed before{later}", read(by))
    }

    /// Describes a stale read, where another write has the same version as the missed one.
    pub(crate) fn fresh_despite_version(by: &Read<'_>, missed: Version) -> String {
        let missed = origin(missed);
        format!("{} missed a confirmed write, one of several that are all {missed}", read(by))
    }

    pub(crate) fn complete(by: &Read<'_>, add: &Add<'_>) -> String {
        let (entry, node) = (add.entry, clinic(add.clinic()));
        format!("{} lacked “{entry}”, although {node} had confirmed that entry", read(by))
    }

    pub(crate) fn newest(by: &Read<'_>, newest: &Copy) -> String {
        let (copy, newest) = (origins(by.copy), origins(newest));
        format!("{} returned {copy}, although one answer had {newest}", read(by))
    }

    pub(crate) fn durable(version: Version, holders: usize, w: u16) -> String {
        let version = origin(version);
        let have = match holders {
            0 => "no clinic has".to_string(),
            1 => "only 1 clinic has".to_string(),
            _ => format!("only {holders} clinics have"),
        };
        format!("{have} the confirmed write {version} on disk, although W = {w}")
    }

    pub(crate) fn converged(a: NodeId, copy_a: &Copy, b: NodeId, copy_b: &Copy) -> String {
        let (copy_a, copy_b) = (origins(copy_a), origins(copy_b));
        if copy_a == copy_b {
            return format!("{} and {} both have {copy_a}, but differ", clinic(a), clinic(b));
        }
        format!("{} has {copy_a}, but {} has {copy_b}", clinic(a), clinic(b))
    }

    pub(crate) fn answered((at, began): (NodeId, Time)) -> String {
        format!("{} has not answered what it was asked at {began}", clinic(at))
    }

    pub(crate) const PROGRESS: &str = "no write has been confirmed";

    /// Describes one operation of a non-linearizable history. A read has a `returned` copy, a write
    /// has a `written` version, and the read inside an add has both. `ended_at` is `None` if the
    /// operation never completed.
    pub(crate) fn operation(
        returned: Option<&Copy>,
        written: Option<Version>,
        began_at: Time,
        ended_at: Option<Time>,
    ) -> String {
        let description = match (returned, written) {
            (Some(copy), None) => format!("a read that saw {}", origins(copy)),
            (Some(copy), Some(_)) => format!("an add that read {}", origins(copy)),
            (None, Some(version)) => format!("the write of {}", origin(version)),
            (None, None) => "an operation".to_string(),
        };
        match ended_at {
            Some(ended_at) => format!("{description} (from {began_at} to {ended_at})"),
            None => format!("{description} (from {began_at} on, never confirmed)"),
        }
    }
}
