//! The wording of each guarantee: what it states, why it may not apply, and how it was violated.
//! The titles of the model checks are here too.

use super::names::{origin, origins};
use crate::Quorum;
use crate::checks::completeness::Add;
use crate::checks::history::Read;
use crate::engine::record::{Copy, Version, clinic};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::sim::{NodeId, Time};

// Guarantees: a statement and an explanation.

pub(crate) const GUARANTEES: &[Phrase] = &[
    phrase(
        "fresh",
        "A read returns the latest confirmed write, or a newer one",
        "Only writes that were confirmed before the read began count. R + W > N guarantees this: \
         any R clinics and any W clinics have one in common. Clocks must be right, too, because \
         they say which write is the latest, unless write-back is on. The read inside an add is \
         judged like any other.",
    ),
    phrase(
        "newest",
        "A read returns the newest version among its answers",
        "Of the R answers that a read waits for, it returns the newest one.",
    ),
    phrase(
        "durable",
        "A confirmed write is on disk at W clinics or more",
        "A version that has replaced the write counts as well. The copies survive crashes.",
    ),
    phrase(
        "linearizable",
        "The clinics behave like a single copy (linearizable)",
        "One order of all operations explains every answer, and it respects which operation ended \
         before another began. The recorded history is checked (Wing and Gong 1993, Lowe 2017).",
    ),
    phrase(
        "converged",
        "All live copies end up equal",
        "When nothing more happens, all clinics that are up and can reach each other have the same \
         version.",
    ),
    phrase(
        "answered",
        "Every request ends with an answer or an error",
        "Only a crash of the clinic that was asked may leave a doctor without either. Such a run \
         is not judged.",
    ),
    phrase(
        "progress",
        "A write is confirmed",
        "At some moment W clinics have acknowledged a write.",
    ),
    phrase(
        "complete",
        "A read shows every entry that was added and confirmed",
        "Only entries confirmed before the read began count, and none that a doctor has replaced \
         on purpose. A recorded allergy counts if an add overwrites it. R + W > N is not enough: \
         two clinics can read the same chart, and each write a new one without the other's entry. \
         Siblings keep both charts.",
    ),
];

/// The guarantees' titles in exports, which never change. `--seeds` sorts them, so a new one must
/// come last in the alphabet.
pub(crate) const EXPORTED: &[(&str, &str)] = &[
    ("fresh", "A read sees the last confirmed write"),
    ("newest", "A read returns the newest of its answers"),
    ("durable", "A confirmed write is on at least W clinics"),
    ("linearizable", "The store behaves like one copy (linearizable)"),
    ("converged", "In the end all live copies are equal"),
    ("answered", "Every request is answered or refused"),
    ("progress", "A write is confirmed"),
    ("complete", "Whatever was added and confirmed is in every later read"),
];

/// Reasons why a guarantee does not apply under the current settings.
pub(crate) mod unless {
    use super::{NodeId, Quorum, Time, clinic};

    pub fn quorums_can_miss(quorum: &Quorum) -> String {
        let Quorum { n, r, w, .. } = quorum;
        format!(
            "R + W = {} is not more than N = {n}, so a read can miss every clinic that has the \
             write",
            r + w
        )
    }

    pub const SLOPPY_READS: &str = "a sloppy quorum counts hints, and a read does not see hints";
    pub const SLOPPY_WRITES: &str = "a sloppy quorum counts hints towards W";
    pub const SIBLINGS: &str = "siblings are several versions, not a single copy";
    pub const SEVERAL_CHARTS: &str = "a read returned several charts as siblings";
    pub const NO_SIBLINGS: &str = "without siblings, two adds can read the same chart, and only \
                                   one of the charts that they write is kept";
    pub const NO_WRITE_BACK: &str = "without write-back, clocks order the writes, and one read may \
                                     see a write that the next read misses";
    pub const NO_ANTI_ENTROPY: &str =
        "without anti-entropy, a copy that has missed a write may never be repaired";
    pub const TOO_FEW_LIVE: &str =
        "the copies differ, and fewer than two clinics are up at the end";

    pub fn cannot_exchange(a: NodeId, b: NodeId) -> String {
        format!("{} and {} have different copies, but cannot exchange them", clinic(a), clinic(b))
    }

    /// Describes a request that its clinic could not answer. `obstacle` is what the clinic did.
    pub fn interrupted((at, began): (NodeId, Time), obstacle: &str) -> String {
        format!("{} {obstacle} before it had answered what it was asked at {began}", clinic(at))
    }

    pub fn clock_skew(node: NodeId) -> String {
        format!("{} wrote by a wrong time, and the latest time wins", clinic(node))
    }
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{Add, Copy, NodeId, Read, Time, Version, clinic, origin, origins};

    fn read(read: &Read<'_>) -> String {
        let noun = if read.is_in_add() { "read inside the add" } else { "read" };
        format!("the {noun} that began at {} at {}", read.request.began_at, clinic(read.op.at))
    }

    /// Describes a stale read, which did not return the confirmed write `missed`. `by_clocks` means
    /// that its result counts as the newer one, although `missed` was written later.
    pub fn fresh(by: &Read<'_>, missed: Version, by_clocks: bool) -> String {
        let (copy, missed) = (origins(by.copy), origin(missed));
        let later = if by_clocks { " and written later" } else { "" };
        format!("{} returned {copy}, although {missed} was confirmed before{later}", read(by))
    }

    pub fn complete(by: &Read<'_>, add: &Add<'_>) -> String {
        let (entry, node) = (add.entry, clinic(add.clinic()));
        format!("{} lacked “{entry}”, although {node} had confirmed that entry", read(by))
    }

    pub fn newest(by: &Read<'_>, newest: &Copy) -> String {
        let (copy, newest) = (origins(by.copy), origins(newest));
        format!("{} returned {copy}, although one answer had {newest}", read(by))
    }

    pub fn durable(version: Version, holders: usize, w: u16) -> String {
        let version = origin(version);
        match holders {
            0 => format!("no clinic has the confirmed write {version}, although W = {w}"),
            1 => format!("only 1 clinic has the confirmed write {version}, although W = {w}"),
            _ => format!(
                "only {holders} clinics have the confirmed write {version}, although W = {w}"
            ),
        }
    }

    pub fn converged(a: NodeId, copy_a: &Copy, b: NodeId, copy_b: &Copy) -> String {
        let (copy_a, copy_b) = (origins(copy_a), origins(copy_b));
        format!("{} has {copy_a}, but {} has {copy_b}", clinic(a), clinic(b))
    }

    pub fn answered((at, began): (NodeId, Time)) -> String {
        format!("{} has not answered what it was asked at {began}", clinic(at))
    }

    pub const PROGRESS: &str = "no write has been confirmed";

    /// Describes one operation of a non-linearizable history. A read has a `returned` copy, a write
    /// has a `written` version, and the read inside an add has both. `ended_at` is `None` if the
    /// operation never completed.
    pub fn operation(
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

// Titles of the model checks.

pub(crate) const CHECKS: &[Phrase] = &[
    phrase("fresh-in-every-order", "R + W > N: no read is out of date, whatever the order", ""),
    phrase("fresh-despite-loss", "R + W > N: no read is out of date when a message is lost", ""),
    phrase("fresh-twice", "R + W > N: no read is out of date when a message comes twice", ""),
    phrase("durable-crash", "A crash and a restart lose no confirmed write", ""),
    phrase("write-back", "With write-back, two clinics behave like a single copy", ""),
    phrase("stale", "R + W ≤ N: a read misses the confirmed write", ""),
    phrase("new-then-old", "Without write-back, one read sees what the next one misses", ""),
    phrase("save-first", "Broken rule: acknowledged before it is on disk", ""),
    phrase("count-once", "Broken rule: a second acknowledgement counts again", ""),
];

/// Returns the title of the check with this id.
pub(crate) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
