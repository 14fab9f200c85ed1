//! All learner-facing text of this pattern.
//!
//! Fixed texts are in tables, under stable ids, so their wording can change. A text that depends on
//! the run is a function that takes the relevant facts as arguments. The callers decide when a text
//! is shown.

use super::message::{Command, Message, Note, OpKind, Timer};
use super::record::{Copy, Item, Version, clinic};
use super::{Contact, Handoff, Line, Quorum};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::text::{capitalize, in_sentence};
use crate::lesson::{Phrase, Phrases, TradeOff, phrase};
use crate::patterns::kit::names::letter;
use crate::patterns::kit::story::Question;
use crate::patterns::kit::tables::{bad, good};
use crate::patterns::kit::words::{listed, pluralize};
use crate::sim::{NodeId, Time};
use std::fmt;

// The pattern.

pub(super) const TITLE: &str = "Quorum reads and writes";
pub(super) const SCENARIO: &str = "Patient records";
pub(super) const IDEA: &str = "\
A doctor records an allergy while one of five clinics is offline, and a colleague elsewhere opens \
the file a moment later. Choose how many clinics must answer, and find out when a read can be out \
of date.";
pub(super) const OMITTED: &str = "\
There is one record, and the set of clinics is fixed. A copy is on disk when its message arrives: \
the forced write is part of the message's delay and is not counted among the costs. With \
siblings, a write replaces the versions that its clinic knows of, whether or not the doctor has \
read them. In Dynamo it replaces only what the client has read.";

pub(super) const TRADE_OFFS: &[TradeOff] = &[
    good(1, "Reads and writes succeed while some clinics are down or slow"),
    good(3, "If R + W > N, a read returns the latest confirmed write"),
    good(4, "R, W and N trade speed against up-to-date reads"),
    good(5, "A read brings the old copies that it finds up to date"),
    bad(2, "With too few clinics a request fails, and a failed write may still show up"),
    bad(7, "A larger quorum waits for slower clinics"),
    bad(8, "A sloppy quorum gives up the overlap"),
    bad(9, "Of two writes at once, one is lost unless both are kept"),
    bad(10, "Without write-back, the clinics do not behave like a single copy"),
];

// Settings: the label in the form, and a description.

pub(super) const SETTINGS: &[Phrase] = &[
    phrase("n", "N replicas", "How many clinics keep a copy"),
    phrase("r", "R read quorum", "How many answers a read waits for"),
    phrase("w", "W write quorum", "How many acknowledgements a write waits for"),
    phrase("read_repair", "Read repair", "Whether a read updates the old copies that it finds"),
    phrase(
        "write_back",
        "Write-back",
        "Whether a read first makes sure that W clinics have what it returns",
    ),
    phrase("handoff", "Handoff", "What happens to a write for a clinic that does not answer"),
    phrase("conflict", "Conflict", "What a clinic keeps when two doctors write at the same time"),
    phrase("anti_entropy", "Anti-entropy", "How often a clinic compares its copy with another one"),
    phrase("clients", "Doctors", "How many doctors read and write"),
    phrase("latency", "Latency", "How long messages take"),
    phrase(
        "delay",
        "Mean delay",
        "How long a message takes on average; measured latencies have their own",
    ),
    phrase("timeout", "Timeout", "How long a request may take before it fails"),
    phrase("contact", "Contact", "How many clinics a request is sent to"),
    phrase("workload", "Workload", "What the doctors do by themselves"),
    phrase("writes", "Writes", "How many writes follow one another before the read"),
    phrase("after", "Read after", "How long after the last write the read begins"),
    phrase("mistake", "Broken rule", "Which rule the clinics break on purpose"),
];

pub(super) const HANDOFF: &[(&str, &str)] = &[
    ("off", "the clinic misses the write until its copy is repaired"),
    ("hints", "the coordinator keeps it as a hint, which does not count towards W"),
    ("sloppy", "a stand-in keeps it as a hint, which counts towards W"),
];

pub(super) const CONFLICT: &[(&str, &str)] = &[
    ("last-writer-wins", "the version with the latest time"),
    ("siblings", "both versions, until a clinic that has both writes a new one"),
];

pub(super) const CONTACT: &[(&str, &str)] =
    &[("all", "all N; the first to answer count"), ("quorum", "only R or W, chosen at random")];

pub(super) const LATENCY: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("uniform", "between half the mean and one and a half times the mean"),
    ("exponential", "exponential around the mean, so messages overtake each other"),
    ("linkedin-ssd", "measured at LinkedIn with solid-state disks (PBS 2012)"),
    ("linkedin-disk", "measured at LinkedIn with spinning disks (PBS 2012)"),
    ("yammer", "measured at Yammer (PBS 2012)"),
    ("wan", "spinning disks, and all clinics but one are 75 ms away (PBS 2012)"),
];

pub(super) const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("probe", "writes, then a read right after the last one is confirmed"),
    ("busy", "every doctor writes and reads in turn"),
    ("empty", "nothing"),
];

pub(super) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("count-duplicates", "two acknowledgements of one clinic count as two clinics"),
    ("first-reply", "a read returns the first answer, not the newest of R"),
    ("arrival-order", "a clinic keeps what arrives last, not what is newest"),
    ("forgetful", "a clinic acknowledges a write before it is on disk"),
];

// Experiments: a title, and a hint on what to watch.

pub(super) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "two-down",
        "With two of five clinics down, a write still succeeds",
        "Watch the third acknowledgement. It completes W = 3, so the write does not need Clinics D \
         and E.",
    ),
    phrase(
        "three-down",
        "A write that failed shows up in a later read",
        "Only two of three acknowledgements come, so the doctor gets an error. Watch the read at \
         130 ms: it returns the write all the same.",
    ),
    phrase(
        "busy",
        "If R + W > N, reads stay up to date under load",
        "Four doctors write and read in turn. Try other seeds: the first guarantee holds in every \
         run.",
    ),
    phrase(
        "stale",
        "With R = 1 and W = 1, a read can miss a confirmed write",
        "The read begins the moment the write is confirmed. Try other seeds: with three clinics, \
         about a third of these reads return the old record.",
    ),
    phrase(
        "one-asked",
        "A read asks one clinic of three, and it can be the wrong one",
        "Each request goes to a single clinic, chosen at random. Two of three reads miss the \
         write: C(N−W, R) / C(N, R).",
    ),
    phrase(
        "read-repair",
        "A read brings an old copy up to date",
        "Clinic E was down during the write and still has v1. Watch its answer to the read: Clinic \
         C sends it the new version.",
    ),
    phrase(
        "split",
        "After a split, all copies become equal again",
        "Clinics D and E miss the write. Watch what happens after 90 ms: the clinics compare their \
         copies, and no read is needed.",
    ),
    phrase(
        "wait-for-all",
        "Waiting for all five means waiting for the slowest",
        "Look at the write latency. The next experiment has the same seed and waits for one clinic \
         only.",
    ),
    phrase(
        "wait-for-one",
        "Waiting for one means waiting for the fastest",
        "The messages take as long as with W = 5, because the seed is the same. Compare the write \
         latencies.",
    ),
    phrase(
        "sloppy",
        "A sloppy quorum confirms what a read does not see",
        "Clinics B and C are cut off, so stand-ins keep hints for them, and these count towards W. \
         Watch the read at 60 ms: B and C return the old record.",
    ),
    phrase(
        "last-writer-wins",
        "Two doctors write at once, and one allergy is lost",
        "Both writes are confirmed. Watch the read at 40 ms: it returns only one of the two \
         allergies.",
    ),
    phrase(
        "siblings",
        "Two doctors write at once, and both versions are kept",
        "Neither clinic has the other's version when it writes, so both versions stay. At 80 ms \
         Clinic D has both, so its write replaces them.",
    ),
    phrase(
        "clock-behind",
        "A clock that is 1 s behind loses the latest write",
        "Clinic A writes “iodine” after “latex” was confirmed at Clinic C. Watch the read at 60 \
         ms: by the clocks “latex” is newer, so the confirmed “iodine” is gone.",
    ),
    phrase(
        "new-then-old",
        "One doctor sees a new allergy, and the next one does not",
        "Only Clinic A has the write so far. The read at 20 ms hears from A, the read at 40 ms \
         from B and C. R + W > N does not prevent this.",
    ),
    phrase(
        "write-back",
        "With write-back, the next doctor sees the allergy, too",
        "Before the first read answers, it makes sure that W clinics have the new version. So the \
         second read cannot miss it.",
    ),
    phrase(
        "hint",
        "A hint brings a write to a clinic that was down",
        "Clinic A keeps the write as a hint for Clinic C and tries to deliver it until C is back.",
    ),
    phrase(
        "hint-lost",
        "A hint is lost when the clinic that keeps it crashes",
        "Clinic A crashes before it can deliver the hint. Clinic C comes back and never gets the \
         write.",
    ),
    phrase(
        "count-once",
        "Broken rule: one clinic counts as two",
        "Clinic A's acknowledgement arrives twice and counts twice. Watch the first guarantee that \
         breaks: the write is confirmed with too few copies.",
    ),
    phrase(
        "newest-copy",
        "Broken rule: a read returns the first answer",
        "Clinic A has the new version, but its disk is slow, so an old copy answers first. Watch \
         what the doctor at Clinic C sees.",
    ),
    phrase(
        "keep-newest",
        "Broken rule: a clinic keeps what arrives last",
        "The first write is slow and arrives after the second one. Watch the copies at 65 ms: the \
         old version replaces the new one.",
    ),
    phrase(
        "save-first",
        "Broken rule: a clinic acknowledges before it saves",
        "Three clinics crash after the write is confirmed. Their copies were only in memory, so \
         the read at 60 ms finds nothing.",
    ),
];

/// Headings that group the experiments. Each has the id of the first experiment in its group.
pub(super) const TOPICS: &[Phrase] = &[
    phrase(
        "two-down",
        "Choosing R and W",
        "The quorum sizes decide which outages and stale reads are possible.",
    ),
    phrase("read-repair", "Repairing old copies", "A clinic that missed a write has to catch up."),
    phrase(
        "wait-for-all",
        "The price of waiting",
        "Fewer replies come sooner, but they guarantee less.",
    ),
    phrase("last-writer-wins", "Conflicting writes", "Two doctors change the same chart."),
    phrase(
        "new-then-old",
        "Reads that go back in time",
        "Overlapping quorums alone do not act like one copy.",
    ),
    phrase("hint", "Hinted handoff", "One clinic keeps a write for another until it is back."),
    phrase("count-once", "Broken rules", "Each run leaves out one rule, to show why it is needed."),
];

// Story parts: a title, and a hint that is shown if the part did not occur in the run. If the hint
// is empty, the part is listed only in runs in which it occurs.

pub(super) const PARTS: &[Phrase] = &[
    phrase("record", "Every clinic has the same record", ""),
    phrase("crash", "A clinic crashes", "Crash a clinic to see what it misses."),
    phrase("write", "A doctor records an allergy", "Ask a clinic to write."),
    phrase(
        "confirmed",
        "The write is confirmed",
        "A write needs enough acknowledgements for that.",
    ),
    phrase(
        "write-fails",
        "The time for a write runs out",
        "A write fails only when too few clinics acknowledge it in time.",
    ),
    phrase(
        "restart",
        "The crashed clinic restarts",
        "Crash a clinic and restart it to see what it still knows.",
    ),
    phrase("read", "Another doctor opens the record", "Ask a clinic to read."),
    phrase(
        "answer",
        "What the doctor sees",
        "It takes a read that begins after a write was confirmed.",
    ),
    phrase("at-once", "Two writes at the same time", ""),
    phrase("clocks", "Two writes and a wrong clock", ""),
    phrase(
        "repair",
        "A stale copy is repaired",
        "It takes a read that finds an old copy, and read repair.",
    ),
    phrase(
        "converged",
        "Every clinic has the new record",
        "It takes a moment at which all copies have the same new version.",
    ),
];

pub(super) fn record(quorum: &Quorum) -> String {
    let Quorum { n, r, w, .. } = *quorum;
    let (acks, answers) = (quorum.acks_needed(), quorum.replies_needed());
    let keep = match n {
        1 => "1 clinic keeps the only copy of a patient's record".to_string(),
        _ => format!("{n} clinics keep a copy of one patient's record"),
    };
    let acks = match acks {
        0 => "waits for no acknowledgement".to_string(),
        _ => format!("waits for W = {}", pluralize(acks, "acknowledgement")),
    };
    let answers = match answers == r {
        true => format!("for R = {}", pluralize(r, "answer")),
        false => "for the first answer only".to_string(),
    };
    let risk = match quorum.quorums_overlap() {
        true => String::new(),
        false => format!(
            " R + W = {} is not more than N = {n}, so a read can miss the latest confirmed write.",
            r + w
        ),
    };
    format!("{keep}, version v1: no allergies. A write {acks}, a read {answers}.{risk}")
}

/// The state that a crashed node loses.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum CrashLoss {
    /// Nothing: its copy is on disk.
    Nothing,
    /// Its copy, which was only in memory.
    Copy,
    /// The hints that it held as a fallback node.
    Hints,
}

pub(super) fn crash(node: NodeId, loses: CrashLoss) -> String {
    let node = clinic(node);
    match loses {
        CrashLoss::Nothing => format!(
            "{node} crashes. The copy on its disk is safe, but the clinic misses every message \
             that arrives while it is down."
        ),
        CrashLoss::Copy => format!(
            "{node} crashes. Its copy was only in memory, so a restart will begin with the record \
             as it was at the start."
        ),
        CrashLoss::Hints => {
            format!("{node} crashes. It is a stand-in, so any hints that it kept are lost.")
        }
    }
}

pub(super) fn write(node: NodeId, value: &str, version: Version, to: u16, acks: u16) -> String {
    let wait = match acks {
        0 => "waits for no acknowledgement".to_string(),
        _ => format!("waits for W = {}", pluralize(acks, "acknowledgement")),
    };
    format!(
        "A doctor at {0} records “{value}” as version {1}. The clinic sends it to {2} and {wait}.",
        clinic(node),
        version_label(version),
        pluralize(to, "clinic")
    )
}

/// Narrates a confirmed write. The coordinator `node` has counted `acks` acknowledgments, and
/// `lacking` clinics do not have the version yet. If the write is still in flight to any of those
/// clinics, `late` names one of them.
pub(super) fn confirmed(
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

/// Returns a clause such as "Only 1 of 3 answers came in time" or "No answer came in time".
/// `prefix` goes before the number needed: "W = " gives "Only 1 of W = 3 …".
fn timeout_clause(received: u16, prefix: &str, needs: u16, noun: &str) -> String {
    match received {
        0 => format!("No {noun} came in time"),
        _ => format!("Only {received} of {prefix}{} came in time", pluralize(needs, noun)),
    }
}

pub(super) fn write_fails(received: u16, needs: u16, sent: bool) -> String {
    match sent {
        true => format!(
            "{}, so the doctor gets an error. The outcome is unknown: a clinic may have the write, \
             and a later read may find it.",
            timeout_clause(received, "W = ", needs, "acknowledgement")
        ),
        false => format!(
            "{} when the clinic asked for the highest version. The write was never sent, so it \
             changes nothing.",
            timeout_clause(received, "", needs, "answer")
        ),
    }
}

/// Narrates a restart. `copy` is the clinic's copy afterward, and `saved` is whether it came from
/// disk.
pub(super) fn restart(node: NodeId, copy: &Copy, saved: bool) -> String {
    let (node, copy) = (clinic(node), contents(copy));
    match saved {
        true => format!(
            "{node} is back with the version on its disk, {copy}. It cannot know yet whether it \
             has missed anything."
        ),
        false => format!("{node} is back, but its disk has no copy. It starts again with {copy}."),
    }
}

/// Narrates the start of a read. `own` is the coordinator's own copy; a fallback node has none.
pub(super) fn read(quorum: &Quorum, node: NodeId, own: Option<&Copy>) -> String {
    let own = match (own.map(contents), quorum.n) {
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
    let answers = match quorum.replies_needed() == quorum.r {
        true => format!("waits for R = {}", pluralize(quorum.r, "answer")),
        false => "takes the first answer".to_string(),
    };
    format!("A doctor opens the record at {}{own} {asks} and {answers}.", clinic(node))
}

pub(super) fn read_crashes(node: NodeId) -> String {
    format!("A doctor opens the record at {}, but the clinic crashes at once.", clinic(node))
}

/// The reason why a read missed a confirmed write.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum MissReason {
    /// The read returned a write that was made earlier than the missed one, but has a higher
    /// version.
    Outranked,
    /// A reply contained the write, but the read returned another reply.
    Ignored,
    /// The read did not return the write, and this many clinics replied without it.
    NotInReplies(usize),
    /// Like `NotInReplies`, but a fallback node has acknowledged the write.
    Hinted(usize),
}

/// Narrates and explains the result of a read that began after a write was confirmed.
pub(super) fn answer(
    quorum: &Quorum,
    copy: &Copy,
    miss: Option<MissReason>,
    a_clock_was_wrong: bool,
) -> String {
    let sees = format!("The doctor sees {}.", read_result(copy));
    match miss {
        None => format!("{sees} {}", explain_fresh_read(quorum, a_clock_was_wrong)),
        Some(miss) => format!(
            "{sees} A write that was confirmed before is missing. {}",
            explain_stale_read(quorum, miss, a_clock_was_wrong)
        ),
    }
}

fn no_overlap(quorum: &Quorum) -> String {
    format!(
        "R + W = {} is not more than N = {}, so the clinics that answer a read need not include \
         one that has the write.",
        quorum.r + quorum.w,
        quorum.n
    )
}

/// Explains a stale read. It blames a disabled rule only if `miss` points to one, because a rule
/// can be off without being the cause.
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

fn explain_fresh_read(quorum: &Quorum, a_clock_was_wrong: bool) -> String {
    let Quorum { n, r, w, .. } = *quorum;
    if !quorum.quorums_overlap() {
        return format!(
            "That is up to date, but not guaranteed. {} To see it fail, open the experiment \
             “{}”.",
            no_overlap(quorum),
            phrase_by_id("stale", EXPERIMENTS).title
        );
    }
    let reasons = [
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
    let both = r + w - n;
    format!(
        "That is up to date. The last confirmed write has reached W = {}, and R = {} answered. \
         {w} + {r} is more than N = {n}, so at least {} {} in both groups.",
        pluralize(w, "clinic"),
        pluralize(r, "clinic"),
        pluralize(both, "clinic"),
        if both == 1 { "is" } else { "are" }
    )
}

/// A write's value and version.
pub(super) type VersionedValue<'w> = (&'w str, Version);

/// Narrates a lost update: of two concurrent writes, `kept` has replaced `lost` at `holders` of the
/// `n` clinics.
///
/// `read` is set if one writer had read the other's value before writing. It holds that writer's
/// clinic and the value that it read.
pub(super) fn lost_update(
    lost: VersionedValue<'_>,
    kept: VersionedValue<'_>,
    (holders, n): (usize, u16),
    read: Option<(NodeId, &str)>,
) -> String {
    let then = match read {
        Some((at, value)) => format!("A doctor at {} had read “{value}” before.", clinic(at)),
        None => "Set Conflict to siblings to keep concurrent versions.".to_string(),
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

pub(super) fn lost_to_clock_skew(last: VersionedValue<'_>, earlier: VersionedValue<'_>) -> String {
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
pub(super) fn repair(reader: NodeId, owner: NodeId, stale: &Copy, newest: &Copy) -> String {
    let (stale, newest) = (contents(stale), contents(newest));
    let aside = if reader == owner { ", where the doctor reads," } else { "" };
    format!(
        "The read has found an old copy: {}{aside} answered with {stale}. So {newest} is sent to \
         that copy. This is called read repair.",
        clinic(owner)
    )
}

pub(super) fn converged(n: u16, copy: &Copy) -> String {
    let copy = contents(copy);
    match n {
        1 => format!("The only copy now holds {copy}."),
        _ => format!("All {n} copies now hold {copy}."),
    }
}

// Questions. The order of the options matters: `story.rs` identifies the correct one by index.

pub(super) const WILL_IT_SUCCEED: Question = (
    "A clinic is down. What will happen to the write?",
    &["The other clinics are enough", "It waits for every clinic", "It fails"],
);

pub(super) const WILL_THEY_CATCH_UP: Question = (
    "Some clinics do not have the write. Will they all get it before the next read?",
    &[
        "No, a copy is still old when a doctor reads",
        "Yes, another clinic sends it unprompted",
        "Yes, the original message arrives late",
    ],
);

pub(super) const WHAT_WILL_IT_SHOW: Question = (
    "Some copies are out of date. What will the doctor see?",
    &["The latest confirmed write", "An old version", "An error"],
);

// Commands.

pub(super) const WRITE: &str = "Write";
pub(super) const READ: &str = "Read";
pub(super) const ALLERGY: &str = "allergy";
pub(super) const ALLERGIES: &[&str] = &["penicillin", "latex", "peanuts", "aspirin"];

pub(super) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

// Flags on the diagram.

/// Returns the flag for a completed request, such as "W = 3". `quorum` is the letter R or W, and
/// `size` is its value.
///
/// `received` is the number of replies. It can be less than `size` if the rule to wait for the full
/// quorum is off. The flag then shows both numbers, such as "0 of 3".
pub(super) fn quorum_flag(quorum: char, received: u16, size: u16) -> String {
    if received == size { format!("{quorum} = {size}") } else { shortfall_flag(received, size) }
}

pub(super) fn shortfall_flag(received: u16, needs: u16) -> String {
    format!("{received} of {needs}")
}

// Events.

/// Returns the label for a step of the story's script: delaying the write message to `to`.
pub(super) fn slow_write(to: NodeId, delay: impl fmt::Display) -> String {
    format!("the write to {} is slow: it takes {delay}", clinic(to))
}

pub(super) fn command_caption(node: NodeId, command: &Command) -> String {
    match command {
        Command::Write(value) => format!("A doctor at {} records “{value}”.", clinic(node)),
        Command::Read => format!("A doctor opens the record at {}.", clinic(node)),
    }
}

/// Returns "v2". The scene and the event lines leave out the clinic that wrote a version.
fn version_label(version: Version) -> String {
    format!("v{}", version.counter)
}

/// Returns "v2", or "2 siblings".
fn copy_label(copy: &Copy) -> String {
    match copy.items() {
        [one] => version_label(one.version),
        siblings => format!("{} siblings", siblings.len()),
    }
}

/// Lists the values of a copy with their version numbers, such as “latex” (v2). The number alone
/// would be ambiguous, because two values can share it. The initial copy is just "v1".
fn contents(copy: &Copy) -> String {
    if *copy == Copy::default() {
        return copy_label(copy);
    }
    let one = |item: &Item| format!("“{}” ({})", item.value, version_label(item.version));
    listed(&copy.items().iter().map(one).collect::<Vec<_>>())
}

/// Like `contents`, but spells out the initial copy as "no allergies (v1)".
fn read_result(copy: &Copy) -> String {
    if *copy == Copy::default() { "no allergies (v1)".to_string() } else { contents(copy) }
}

/// Returns "v2 from Clinic A", for texts that compare versions with the same number.
fn origin(version: Version) -> String {
    match version.clinic {
        0 => version_label(version),
        writer => format!("{} from {}", version_label(version), clinic(NodeId(writer - 1))),
    }
}

/// Returns the [`origin`] of each sibling.
fn origins(copy: &Copy) -> String {
    listed(&copy.items().iter().map(|item| origin(item.version)).collect::<Vec<_>>())
}

/// Returns a clinic's badge on the diagram, such as "v2". If `is_ambiguous` is true for the
/// version, the badge also names the clinic that wrote it: "v2 from Clinic A".
pub(super) fn badge(copy: &Copy, is_ambiguous: impl Fn(Version) -> bool) -> String {
    match copy.items() {
        [one] if is_ambiguous(one.version) => origin(one.version),
        _ => copy_label(copy),
    }
}

/// Returns the name of a message on the page.
pub(super) fn message_title(message: &Message) -> String {
    let allergies = |copy: &Copy| {
        if *copy == Copy::default() {
            return "No allergies".to_string();
        }
        capitalize(&listed(
            &copy.items().iter().map(|item| item.value.as_str()).collect::<Vec<_>>(),
        ))
    };
    match message {
        Message::Write { copy, .. } => format!("Write: {}", allergies(copy)),
        Message::Hint { copy, owner, .. } => {
            format!("Hint for {}: {}", letter(owner.0), allergies(copy))
        }
        Message::Ack { .. } => "ACK".to_string(),
        Message::Read { .. } => "Read".to_string(),
        Message::Has { copy, .. } => {
            format!("ReadReply: {}, {}", allergies(copy), copy_label(copy))
        }
        Message::Repair { copy } => format!("Repair: {}", allergies(copy)),
        Message::Replay { copy } => format!("HintDelivery: {}", allergies(copy)),
        Message::Replayed { .. } => "HintAck".to_string(),
        Message::Sync { copy, .. } => {
            format!("AntiEntropy: {}, {}", allergies(copy), copy_label(copy))
        }
    }
}

/// Describes how a clinic handles a message that it sent to itself. `local` is the clinic's copy
/// afterward. `is_newer` is true if `local` is newer than the version that the message refers to.
pub(super) fn own_message(
    quorum: &Quorum,
    node: NodeId,
    message: &Message,
    local: &Copy,
    is_newer: bool,
) -> String {
    let node = clinic(node);
    let has = |version: Version| local.items().iter().any(|item| item.version == version);
    let newer = if is_newer { ", which is newer" } else { "" };
    let (on, store) =
        if quorum.is_enabled(Line::SaveFirst) { ("on", "disk") } else { ("in", "memory") };
    let (title, kept) = (in_sentence(&message_title(message)), contents(local));
    match message {
        Message::Write { copy, .. } | Message::Repair { copy } if !has(copy.newest()) => {
            format!("{node} gets its own {title}, but its {store} has {kept}{newer}.")
        }
        Message::Write { copy, .. } => {
            format!("{node} writes {} to its own {store}.", contents(copy))
        }
        Message::Repair { copy } => format!("{node} updates its own copy to {}.", contents(copy)),
        Message::Ack { version, .. } if !has(*version) => {
            let version = version_label(*version);
            format!("{node} acknowledges {version}. By now its {store} has {kept}{newer}.")
        }
        Message::Ack { version, .. } => {
            format!("{} is {on} the {store} of {node}.", version_label(*version))
        }
        Message::Read { .. } => format!("{node} reads its own copy."),
        Message::Has { copy, .. } if copy != local => {
            format!("{node} finds {} in its own copy, which has changed since.", contents(copy))
        }
        Message::Has { .. } => format!("{node} finds {kept} in its own copy."),
        _ => format!("{node} handles its own message: {title}."),
    }
}

/// The labels that exports and the model checker use, as in earlier releases. The page shows
/// `message_title` instead.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Write { copy, .. } => write!(f, "WRITE {copy}"),
            Message::Hint { copy, owner, .. } => write!(f, "HINT {copy} for {}", letter(owner.0)),
            Message::Ack { version, .. } => write!(f, "ACK {version}"),
            Message::Read { .. } => f.write_str("READ"),
            Message::Has { copy, .. } => write!(f, "HAS {copy}"),
            Message::Repair { copy } => write!(f, "REPAIR {copy}"),
            Message::Replay { copy } => write!(f, "REPLAY {copy}"),
            Message::Replayed { version } => write!(f, "REPLAYED {version}"),
            Message::Sync { copy, .. } => write!(f, "SYNC {copy}"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Deadline(number) => write!(f, "request {number} has timed out"),
            Timer::Handoff(number) => {
                write!(f, "time to see who has not acknowledged request {number}")
            }
            Timer::Replay => f.write_str("time to deliver its hints"),
            Timer::AntiEntropy => f.write_str("time to compare copies"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Write(value) => write!(f, "write “{value}”"),
            Command::Read => f.write_str("read the record"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Reading { needs, .. } => {
                let answers = pluralize(*needs, "answer");
                write!(f, "It asks for the current version and waits for {answers}.")
            }
            Note::Asking { value, needs, .. } => write!(
                f,
                "Before it sends “{value}”, it asks for the highest version and waits for {}.",
                pluralize(*needs, "answer")
            ),
            Note::Writing { version, value, to, needs, .. } => write!(
                f,
                "It sends “{value}” ({}) to {} and waits for {}.",
                version_label(*version),
                pluralize(*to, "clinic"),
                match needs {
                    0 => "no acknowledgement".to_string(),
                    _ => pluralize(*needs, "acknowledgement"),
                }
            ),
            Note::WritingBack { copy, needs, .. } => write!(
                f,
                "Before it answers, it writes {} back and waits for {}.",
                contents(copy),
                pluralize(*needs, "acknowledgement")
            ),
            Note::Saved { version, needs: 0, .. } => {
                let version = version_label(*version);
                write!(f, "{version} is confirmed before any clinic has acknowledged it.")
            }
            Note::Saved { version, last, needs, .. } => write!(
                f,
                "The acknowledgement of {} is number {needs}, so {} is confirmed.",
                clinic(*last),
                version_label(*version)
            ),
            Note::Answered { copy, last, needs, .. } => {
                let (sees, last) = (read_result(copy), clinic(*last));
                write!(f, "The reply of {last} is number {needs}, so the doctor sees {sees}.")
            }
            Note::Refused { ask, had, needs, sent, .. } => {
                let noun = if *sent { "acknowledgement" } else { "answer" };
                let fails = match (ask, sent) {
                    (OpKind::Read, _) => "the read fails",
                    (OpKind::Write, true) => "the write fails. A later read may still find it",
                    (OpKind::Write, false) => "the write fails before it is sent",
                };
                write!(f, "{}, so {fails}.", timeout_clause(*had, "", *needs, noun))
            }
            Note::Stale { owner, had, newest } => {
                let (had, newest) = (contents(had), contents(newest));
                write!(f, "{} answered with {had}, so {newest} is sent to it.", clinic(*owner))
            }
            Note::Hinted { owner, version } => write!(
                f,
                "It keeps {} as a hint for {}, whose acknowledgement has not come in time.",
                version_label(*version),
                clinic(*owner)
            ),
            Note::HandedOver { owner, version } => {
                let version = version_label(*version);
                write!(f, "{} has acknowledged {version}, so the hint is deleted.", clinic(*owner))
            }
        }
    }
}

// Guarantees: a statement and an explanation.

pub(super) const GUARANTEES: &[Phrase] = &[
    phrase(
        "fresh",
        "A read returns the latest confirmed write, or a newer one",
        "Only writes that were confirmed before the read began count. R + W > N guarantees this: \
         any R clinics and any W clinics have one in common. Clocks must be right, too, because \
         they say which write is the latest, unless write-back is on.",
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
        "Only a crash of the clinic that was asked may leave a doctor without either.",
    ),
    phrase(
        "progress",
        "A write is confirmed",
        "At some moment W clinics have acknowledged a write.",
    ),
];

/// The guarantees' titles in exports, unchanged since the first release.
pub(super) const EXPORTED: &[(&str, &str)] = &[
    ("fresh", "A read sees the last confirmed write"),
    ("newest", "A read returns the newest of its answers"),
    ("durable", "A confirmed write is on at least W clinics"),
    ("linearizable", "The store behaves like one copy (linearizable)"),
    ("converged", "In the end all live copies are equal"),
    ("answered", "Every request is answered or refused"),
    ("progress", "A write is confirmed"),
];

/// Reasons why a guarantee does not apply under the current settings.
pub(super) mod unless {
    use super::{NodeId, Quorum, clinic};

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
    pub const NO_WRITE_BACK: &str =
        "without write-back, one read may see a write that the next read misses";
    pub const NO_ANTI_ENTROPY: &str =
        "without anti-entropy, a copy that has missed a write may never be repaired";

    pub fn clock_skew(node: NodeId) -> String {
        format!("{} wrote by a wrong time, and the latest time wins", clinic(node))
    }
}

/// Descriptions of guarantee violations.
pub(super) mod broken {
    use super::{Copy, NodeId, Time, Version, clinic, origin, origins};

    /// A read's coordinator and start time.
    pub type Read = (NodeId, Time);

    fn read((at, began): Read) -> String {
        format!("the read that began at {began} at {}", clinic(at))
    }

    pub fn fresh(by: Read, copy: &Copy, missed: Version, by_clocks: bool) -> String {
        let (copy, missed) = (origins(copy), origin(missed));
        let later = if by_clocks { " and written later" } else { "" };
        format!("{} returned {copy}, although {missed} was confirmed before{later}", read(by))
    }

    pub fn newest(by: Read, copy: &Copy, newest: &Copy) -> String {
        let (copy, newest) = (origins(copy), origins(newest));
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

    pub fn answered((at, began): Read) -> String {
        format!("{} has not answered what it was asked at {began}", clinic(at))
    }

    pub const PROGRESS: &str = "no write has been confirmed";

    /// Describes one operation of a non-linearizable history. A read has a `returned` copy, and a
    /// write has a `written` version. `ended_at` is `None` if the operation never completed.
    pub fn operation(
        returned: Option<&Copy>,
        written: Option<Version>,
        began_at: Time,
        ended_at: Option<Time>,
    ) -> String {
        let description = match (returned, written) {
            (Some(copy), _) => format!("a read that saw {}", origins(copy)),
            (_, Some(version)) => format!("the write of {}", origin(version)),
            (None, None) => "an operation".to_string(),
        };
        match ended_at {
            Some(ended_at) => format!("{description} (from {began_at} to {ended_at})"),
            None => format!("{description} (from {began_at} on, never confirmed)"),
        }
    }
}

// Rules of the algorithm: why each line exists.

pub(super) const RULES: &[(&str, &str)] = &[
    (
        "ask-first",
        "A coordinator that goes by its clock numbers a write too low when the clock is behind, \
         and the later write loses (Lynch and Shvartsman 1997).",
    ),
    (
        "number-once",
        "Two values under one version cannot be told apart, so each clinic keeps the one that came \
         first. Riak lost data when counters were used again (riak_kv issue 679, 2013).",
    ),
    (
        "wait-for-w",
        "A confirmation that waits for too few copies is lost with them: MongoDB 2.4 dropped \
         acknowledged writes this way (Kingsbury 2013).",
    ),
    (
        "keep-hint",
        "A clinic that was down missed the write. The hint brings it the write without waiting for \
         a read (DeCandia and others 2007).",
    ),
    (
        "wait-for-r",
        "Only if R + W is more than N do the R clinics that answer a read include one that has the \
         latest confirmed write (Gifford 1979). The first answer alone may miss it.",
    ),
    (
        "newest-copy",
        "If the quorums overlap, one of the R answers has the new version. Only its version number \
         tells which one (Gifford 1979).",
    ),
    (
        "write-back",
        "Otherwise one doctor sees a new allergy and the next doctor does not (Attiya, Bar-Noy and \
         Dolev 1995).",
    ),
    (
        "read-repair",
        "A clinic that missed a write has an old copy. The next read finds it and \
         brings it up to date (DeCandia and others 2007).",
    ),
    (
        "count-once",
        "A quorum is a number of clinics, not of messages, and networks deliver messages twice \
         (Gifford 1979).",
    ),
    (
        "give-up",
        "With too few clinics in reach a consistent store cannot answer, so it has to say so \
         (Gilbert and Lynch 2002).",
    ),
    (
        "keep-newest",
        "A slow message must not undo a later one. The rule is known as the Thomas write rule \
         (Thomas 1979).",
    ),
    (
        "break-ties",
        "When two writes have the same version, every clinic must pick the same one, so the name \
         of the clinic decides (Lamport 1978).",
    ),
    (
        "save-first",
        "An acknowledgement must survive a crash. For 20 years PostgreSQL took a failed flush to \
         disk for a good one and could lose confirmed data (Rebello and others 2020).",
    ),
    (
        "compare",
        "Copies that nobody reads are compared as well, so all become equal in the end (Demers and \
         others 1987).",
    ),
];

// Titles of the model checks.

pub(super) const CHECKS: &[Phrase] = &[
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
pub(super) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Cards.

/// Row labels and values of a clinic's card.
pub(super) mod card {
    use super::{Copy, OpKind, letter};
    use crate::lesson::Picture;
    use crate::sim::NodeId;

    pub const VERSION: &str = "version";
    pub const ALLERGIES: &str = "allergies";
    pub const WRITTEN_AT: &str = "written at";
    pub const LAST_ISSUED: &str = "last version given";
    pub const FALLBACK: &str = "Stand-in: no copy";
    pub const NO_ANSWER: &str = "none yet";

    pub fn line(copy: &Copy) -> String {
        format!("Allergy: {}", copy.value())
    }

    /// Returns the picture of a clinic's copy of the chart.
    pub fn picture(copy: &Copy) -> Picture {
        let is_blank = *copy == Copy::default();
        let note = if is_blank { "allergies: none".to_string() } else { copy.value() };
        Picture::Chart { note, is_blank }
    }

    pub fn have_the_write(count: usize) -> String {
        match count {
            1 => "1 has the write".to_string(),
            _ => format!("{count} have the write"),
        }
    }

    pub fn answered(count: usize) -> String {
        format!("{count} answered the read")
    }

    pub fn hint_count(hints: usize) -> String {
        format!("{hints} kept")
    }

    pub fn request(number: u32) -> String {
        format!("request {number}")
    }

    pub fn answers(number: u32) -> String {
        format!("answers to {number}")
    }

    pub fn hint(owner: NodeId) -> String {
        format!("hint for {}", letter(owner.0))
    }

    /// Returns a progress label such as "write: 2 of W = 3".
    pub fn progress(kind: OpKind, received: u16, quorum: char, needs: u16) -> String {
        let verb = match kind {
            OpKind::Read => "read",
            OpKind::Write => "write",
        };
        format!("{verb}: {received} of {quorum} = {needs}")
    }
}

// Metrics.

/// The metrics of a run: export name and label.
pub(super) const METRICS: &[(&str, &str)] = &[
    ("write_latency_ms", "Write latency, ms"),
    ("read_latency_ms", "Read latency, ms"),
    ("fresh", "First read is up to date"),
    ("versions_behind", "Versions the first read is behind"),
    ("reads", "Reads answered"),
    ("stale_reads", "Reads out of date"),
    ("writes", "Writes confirmed"),
    ("refused", "Requests that failed"),
];

pub(super) const RANDOM_QUORUMS: &str = "1 − C(N−W, R) / C(N, R)";
pub(super) const WARS: &str = "the WARS model of PBS";

/// Sweeps: a title, and a hint on what to watch.
pub(super) const SWEEPS: &[Phrase] = &[
    phrase(
        "latency",
        "What a larger write quorum costs",
        "A write waits for the W fastest of five clinics, so it gets slower with every one.",
    ),
    phrase(
        "fresh",
        "How often a read is up to date",
        "Only R or W clinics of five are asked, chosen at random, so a read may miss all that have \
         the write. From R + W > 5 on it cannot.",
    ),
];

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
