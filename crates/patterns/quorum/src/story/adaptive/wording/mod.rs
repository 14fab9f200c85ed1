//! The wording of the quorum story: titles, hints and captions, including why a read was fresh or
//! stale. It narrates experiments and the learner's own runs. Chapters have their own texts.

pub(crate) mod adds;
pub(crate) mod ending;
pub(crate) mod questions;

use crate::engine::chart::has_chart;
use crate::engine::record::{Copy, Version, clinic};
use crate::text::names::{contents, origin, read_result, version_label};
use crate::text::timeout_clause;
use crate::{Contact, Handoff, Quorum};
use lesson::kit::words::pluralize;
use lesson::{Phrase, phrase};
use sim::NodeId;

// Story parts: a title, and a hint that is shown if the part did not occur in the run. If the hint
// is empty, the part is listed only in runs in which it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("record", "Every clinic has the same chart", ""),
    phrase("crash", "A clinic crashes", "Crash a clinic to see what it misses."),
    phrase("write", "A doctor records an allergy", "Ask a clinic to write."),
    phrase(
        "confirmed",
        "The write is confirmed",
        "It takes a write that gets W acknowledgements in time.",
    ),
    phrase(
        "write-fails",
        "The time for a write runs out",
        "A write fails only when too few clinics acknowledge it in time.",
    ),
    phrase(
        "restart",
        "A crashed clinic restarts",
        "Crash a clinic and restart it to see what it still knows.",
    ),
    phrase("read", "A doctor opens the chart", "Ask a clinic to read."),
    phrase("answer", "What the doctor sees", "It takes a read that gets enough answers in time."),
    phrase("at-once", "Two writes at the same time", ""),
    phrase("clocks", "Two writes and a wrong clock", ""),
    phrase(
        "repair",
        "A stale copy is repaired",
        "It takes a read that finds an old copy, and read repair.",
    ),
    phrase(
        "converged",
        "Every clinic has the new chart",
        "It takes a moment at which all copies have the same new version.",
    ),
    phrase("read-fails", "The time for a read runs out", ""),
    phrase("add", "A doctor adds an entry", ""),
    phrase("next-add", "Another entry is added", ""),
    phrase("add-writes", "The new chart is written", ""),
    phrase("replaces", "A doctor replaces the chart", ""),
    phrase("overwritten", "The new chart reaches a clinic", ""),
];

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["write", "repair", "add", "next-add", "add-writes"];

pub(crate) fn record(quorum: &Quorum) -> String {
    let Quorum { n, r, w, .. } = *quorum;
    let (acks, answers) = (quorum.acks_needed(), quorum.replies_needed());
    let keep = match n {
        1 => "1 clinic keeps the only copy of a patient's chart".to_string(),
        _ => format!("{n} clinics keep a copy of one patient's chart"),
    };
    let acks = match acks {
        0 => "waits for no acknowledgement".to_string(),
        _ => format!("waits for W = {}", pluralize(acks, "acknowledgement")),
    };
    let answers = if answers == r {
        format!("for R = {}", pluralize(r, "answer"))
    } else {
        "for the first answer only".to_string()
    };
    let risk = if !quorum.quorums_overlap() {
        format!(" {r} + {w} is not more than {n}, so a read can miss a confirmed write.")
    } else if r == n && n > 1 && quorum.overlap_rules_enabled() {
        " So one crash makes reads fail.".to_string()
    } else {
        String::new()
    };
    format!("{keep}: no allergies (v1). A write {acks}, a read {answers}.{risk}")
}

/// The state that a crashed node loses.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CrashLoss {
    /// Nothing: its copy is on disk.
    Nothing,
    /// Its copy, which was only in memory.
    Copy,
    /// The hints that it held as a fallback node.
    Hints,
}

pub(crate) fn crash(node: NodeId, loses: CrashLoss) -> String {
    let node = clinic(node);
    match loses {
        CrashLoss::Nothing => format!(
            "{node} crashes. The copy on its disk is safe, but the clinic misses every message \
             that arrives while it is down."
        ),
        CrashLoss::Copy => format!(
            "{node} crashes. Its copy was only in memory, so a restart will begin with the chart \
             as it was at the start."
        ),
        CrashLoss::Hints => {
            format!("{node} crashes. It is a stand-in, so any hints that it kept are lost.")
        }
    }
}

pub(crate) fn write(node: NodeId, value: &str, version: Version, to: u16, acks: u16) -> String {
    let wait = match acks {
        0 => "waits for no acknowledgement".to_string(),
        _ => format!("waits for W = {}", pluralize(acks, "acknowledgement")),
    };
    format!(
        "Doctor 1 at {0} records “{value}” as version {1}. The clinic sends it to {2} and {wait}.",
        clinic(node),
        version_label(version),
        pluralize(to, "clinic")
    )
}

pub(crate) fn another_write(node: NodeId, value: &str) -> String {
    format!("A doctor at {} has also written “{value}”.", clinic(node))
}

/// Narrates a write that the coordinator `node` has confirmed. `lacking` is the number of clinics
/// that do not have the version yet. `late` is one of them to which the write is still in flight,
/// if there is any.
pub(crate) fn confirmed(
    node: NodeId,
    version: Version,
    acks: u16,
    lacking: usize,
    late: Option<NodeId>,
) -> String {
    let version = version_label(version);
    let late = late
        .map_or(String::new(), |to| format!(", and a write to {} is still on its way", clinic(to)));
    let sentence = match acks {
        0 => format!("The doctor is told that {version} is saved before any clinic has it."),
        _ => format!(
            "{} has counted W = {}, so it tells the doctor that {version} is saved.",
            clinic(node),
            pluralize(acks, "acknowledgement")
        ),
    };
    match lacking {
        0 => sentence,
        1 => format!("{sentence} 1 clinic does not have it yet{late}."),
        _ => format!("{sentence} {lacking} clinics do not have it yet{late}."),
    }
}

/// Narrates a write that timed out while waiting for acknowledgments. If `sent` is false, it timed
/// out earlier, while asking the clinics for the highest version.
pub(crate) fn write_fails(received: u16, needs: u16, sent: bool) -> String {
    if sent {
        format!(
            "{}, so the doctor gets an error. The outcome is unknown: a clinic may have the write, \
             and a later read may find it.",
            timeout_clause(received, "W = ", needs, "acknowledgement")
        )
    } else {
        format!(
            "{} when the clinic asked for the highest version. The write was never sent, so it \
             changes nothing.",
            timeout_clause(received, "", needs, "answer")
        )
    }
}

/// Narrates a restart. `copy` is the clinic's copy afterward, and `saved` is whether it came from
/// disk.
pub(crate) fn restart(node: NodeId, copy: &Copy, saved: bool) -> String {
    let (node, copy) = (clinic(node), contents(copy));
    if saved {
        format!(
            "{node} is back with the version on its disk, {copy}. It cannot know yet whether it \
             has missed anything."
        )
    } else {
        format!("{node} is back, but its disk has no copy. It starts again with {copy}.")
    }
}

/// Narrates the start of a read. `own` is the coordinator's own copy; a fallback node has none.
pub(crate) fn read(quorum: &Quorum, node: NodeId, own: Option<&Copy>) -> String {
    let own = match (own.map(contents), quorum.n) {
        _ if own.is_some_and(has_chart) => ". The clinic".to_string(),
        (Some(own), 1) => format!(", which has the only copy, {own}. The clinic"),
        (Some(own), _) => {
            format!(", whose own copy is {own}. It cannot know whether that is up to date, so it")
        }
        (None, _) => ", which has no copy of its own. So it".to_string(),
    };
    let asks = match quorum.contact {
        Contact::All => "asks every clinic that has a copy".to_string(),
        Contact::Quorum => format!("asks {}, chosen at random,", pluralize(quorum.r, "clinic")),
    };
    let answers = if quorum.replies_needed() == quorum.r {
        format!("waits for R = {}", pluralize(quorum.r, "answer"))
    } else {
        "takes the first answer".to_string()
    };
    format!("Doctor 2 opens the chart at {}{own} {asks} and {answers}.", clinic(node))
}

pub(crate) fn read_crashes(node: NodeId) -> String {
    format!("Doctor 2 opens the chart at {}, but the clinic crashes at once.", clinic(node))
}

/// Narrates a read that timed out while it waited for replies of the kind `noun`.
pub(crate) fn read_fails(node: NodeId, received: u16, needs: u16, noun: &str) -> String {
    let clause = timeout_clause(received, "", needs, noun);
    format!("{clause}, so Doctor 2 at {} gets an error instead of the chart.", clinic(node))
}

/// The result of a read that no write confirmed before it accounts for.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Unconfirmed {
    /// A write that has timed out.
    Failed,
    /// A write that has neither been confirmed nor timed out.
    Pending,
    /// A pending write that the read has written back.
    WrittenBack,
    /// A write that was confirmed during the read.
    Recent,
    /// The initial record.
    Initial,
}

pub(crate) fn unconfirmed_answer(copy: &Copy, kind: Unconfirmed) -> String {
    let write = if copy.items().len() == 1 { "That write" } else { "One of these writes" };
    let why = match kind {
        Unconfirmed::Failed => format!(
            "{write} failed and was never confirmed. But nothing undoes a failed write, so a \
             clinic that had stored it answered with it."
        ),
        Unconfirmed::Pending => format!(
            "{write} has not been confirmed, but a clinic shows a write as soon as it has it."
        ),
        Unconfirmed::WrittenBack => format!(
            "{write} has not been confirmed, but the read wrote it back before it answered."
        ),
        Unconfirmed::Recent => format!(
            "{write} was confirmed only after the read began, so the read was not sure to find it."
        ),
        Unconfirmed::Initial => "That is the chart as it was at the start. No write was \
                                 confirmed before the read began, so the read did not have to \
                                 find one."
            .to_string(),
    };
    format!("Doctor 2 sees {}. {why}", read_result(copy))
}

/// Narrates a read that misses no confirmed write, but is older than the earlier result `seen`.
pub(crate) fn older_answer(copy: &Copy, seen: &Copy) -> String {
    format!(
        "Doctor 2 sees {}, although an earlier read returned {}. A read can miss a write that \
         was not confirmed, even after another read has found it.",
        read_result(copy),
        read_result(seen)
    )
}

/// The reason why a read missed a confirmed write.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum MissReason {
    /// The read returned a write that was made earlier than the missed one, but has a higher
    /// version.
    Outranked,
    /// The write was mistaken for another one with the same version.
    ReusedVersion,
    /// A reply contained the write, but the read returned another reply.
    Ignored,
    /// The read did not return the write, and this many clinics replied without it.
    NotInReplies(usize),
    /// Like `NotInReplies`, but a fallback node has acknowledged the write.
    Hinted(usize),
}

/// Narrates and explains the result of a read that began after a write was confirmed.
pub(crate) fn answer(
    quorum: &Quorum,
    copy: &Copy,
    miss: Option<MissReason>,
    a_clock_was_wrong: bool,
) -> String {
    let sees = format!("Doctor 2 sees {}.", read_result(copy));
    match miss {
        None => format!("{sees} {}", explain_fresh_read(quorum, copy, a_clock_was_wrong)),
        Some(miss) => format!(
            "{sees} A write that was confirmed before is missing. {}",
            explain_stale_read(quorum, miss, a_clock_was_wrong)
        ),
    }
}

fn no_overlap(quorum: &Quorum) -> String {
    format!(
        "R + W = {} is not more than N = {}, so the two quorums need not overlap.",
        quorum.r + quorum.w,
        quorum.n
    )
}

/// Explains a stale read. A rule can be switched off without being the cause, so the text blames a
/// disabled rule only if nothing else explains the miss.
fn explain_stale_read(quorum: &Quorum, miss: MissReason, a_clock_was_wrong: bool) -> String {
    let without =
        |clinics: usize| format!("{} answered without it.", pluralize(clinics as u64, "clinic"));
    match miss {
        MissReason::Outranked if a_clock_was_wrong => {
            "An earlier write has the higher version, because versions go by clocks and a clock \
             was wrong."
                .to_string()
        }
        MissReason::Outranked => "An earlier write has the higher version number.".to_string(),
        MissReason::ReusedVersion => "Another write got the same version number.".to_string(),
        MissReason::Ignored => {
            "An answer had it, but the read returned the first answer.".to_string()
        }
        MissReason::NotInReplies(clinics) | MissReason::Hinted(clinics)
            if !quorum.quorums_overlap() =>
        {
            format!("{} {}", without(clinics), no_overlap(quorum))
        }
        MissReason::Hinted(clinics) => format!(
            "{} A stand-in has acknowledged the write, and a sloppy quorum counts such hints, \
             which no read sees.",
            without(clinics)
        ),
        MissReason::NotInReplies(clinics) => format!(
            "{} R + W = {} is more than N = {}, but that guarantees nothing while a rule is off.",
            without(clinics),
            quorum.r + quorum.w,
            quorum.n
        ),
    }
}

fn explain_fresh_read(quorum: &Quorum, copy: &Copy, a_clock_was_wrong: bool) -> String {
    let Quorum { n, r, w, .. } = *quorum;
    if !quorum.quorums_overlap() && !has_chart(copy) {
        return format!("That is up to date, but not guaranteed. {}", no_overlap(quorum));
    }
    let reasons = [
        (!quorum.quorums_overlap(), "R + W is not more than N"),
        (!quorum.overlap_rules_enabled(), "a rule of the algorithm is off"),
        (quorum.handoff == Handoff::Sloppy, "a sloppy quorum counts hints, which no read sees"),
        (a_clock_was_wrong, "a clock was wrong, and versions go by clocks"),
    ];
    let reasons: Vec<&str> =
        reasons.iter().filter(|(applies, _)| *applies).map(|it| it.1).collect();
    if !reasons.is_empty() {
        return format!(
            "That is up to date, but nothing guarantees it here: {}.",
            reasons.join("; ")
        );
    }
    if has_chart(copy) {
        return "That is up to date: R + W > N, so a read cannot miss the newest confirmed chart."
            .to_string();
    }
    let both = r + w - n;
    format!(
        "That is up to date. The write reached W = {w} of {} and R = {r} answered, so at least \
         {} {} in both groups.",
        pluralize(n, "clinic"),
        pluralize(both, "clinic"),
        if both == 1 { "is" } else { "are" }
    )
}

/// A write's value and version.
pub(crate) type VersionedValue<'w> = (&'w str, Version);

/// Narrates a lost update: of two concurrent writes, `kept` has replaced `lost`. `holders` is the
/// number of clinics that have `kept`, out of `n`.
///
/// `read` is set if one writer had read the other's value before writing. It holds that writer's
/// clinic and the value that it read.
pub(crate) fn lost_update(
    lost: VersionedValue<'_>,
    kept: VersionedValue<'_>,
    (holders, n): (usize, u16),
    read: Option<(NodeId, &str)>,
) -> String {
    let then = match read {
        Some((at, value)) => format!("A doctor at {} had read “{value}” before.", clinic(at)),
        None => "Set “Concurrent writes” to keep both versions.".to_string(),
    };
    format!(
        "“{}” ({}) was confirmed, but {holders} of {} {} “{}” ({}) in its place. The writes \
         overlapped in time, and a clinic keeps only the newer version. {then}",
        lost.0,
        origin(lost.1),
        pluralize(n, "clinic"),
        if holders == 1 { "has" } else { "have" },
        kept.0,
        origin(kept.1)
    )
}

pub(crate) fn lost_to_clock_skew(last: VersionedValue<'_>, earlier: VersionedValue<'_>) -> String {
    format!(
        "“{}” ({}) was written later than “{}” ({}), but the earlier one wins. A clinic keeps the \
         version with the latest time, and a clock was wrong. A write that first asks for the \
         highest version needs no clock.",
        last.0,
        origin(last.1),
        earlier.0,
        origin(earlier.1)
    )
}

/// Narrates a read repair: the coordinator `reader` found that `owner` has the copy `stale`, and
/// sends it `newest`.
pub(crate) fn repair(reader: NodeId, owner: NodeId, stale: &Copy, newest: &Copy) -> String {
    let (stale, newest) = (contents(stale), contents(newest));
    let aside = if reader == owner { ", where Doctor 2 reads," } else { "" };
    format!(
        "The read has found an old copy: {}{aside} answered with {stale}. So {newest} is sent to \
         that copy. This is called read repair.",
        clinic(owner)
    )
}

pub(crate) fn converged(n: u16, copy: &Copy) -> String {
    let copy = contents(copy);
    match n {
        1 => format!("The only copy now holds {copy}."),
        _ => format!("All {n} copies now hold {copy}."),
    }
}
