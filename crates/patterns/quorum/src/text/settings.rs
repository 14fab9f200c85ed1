//! The labels and help texts of the settings, and the descriptions of their options.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("n", "N replicas", "How many clinics keep a copy"),
    phrase("r", "R read quorum", "How many answers a read waits for"),
    phrase("w", "W write quorum", "How many acknowledgements a write waits for"),
    phrase("read_repair", "Read repair", "Whether a read updates the old copies that it finds"),
    phrase(
        "write_back",
        "Write-back",
        "Whether a read stores its result at W clinics before it answers",
    ),
    phrase(
        "handoff",
        "Hinted handoff",
        "What happens to a write for a clinic that does not answer",
    ),
    phrase(
        "conflict",
        "Concurrent writes",
        "What a clinic keeps when two doctors write at the same time",
    ),
    phrase(
        "anti_entropy",
        "Anti-entropy",
        "Whether clinics compare their copies in the background, and how often",
    ),
    phrase("clients", "Doctors", "How many doctors read and write"),
    phrase("latency", "Delay varies", "How long messages take"),
    phrase(
        "delay",
        "Mean delay",
        "How long a message takes on average; measured latencies have their own",
    ),
    phrase("timeout", "Timeout", "How long a request may take before it fails"),
    phrase("contact", "Send requests to", "How many clinics a request is sent to"),
    phrase("workload", "Scripted requests", "What the doctors do by themselves"),
    phrase("writes", "Writes", "How many writes follow one another before the read"),
    phrase("after", "Read after", "How long after the last write the read begins"),
    phrase("mistake", "Broken rule", "Which rule the clinics break on purpose"),
];

pub(crate) const HANDOFF: &[(&str, &str)] = &[
    ("off", "A clinic that does not answer misses the write until its copy is repaired"),
    (
        "hints",
        "The coordinator keeps a missed write as a hint, and delivers it when the clinic is back",
    ),
    (
        "sloppy",
        "A fallback clinic stores the write for one that does not answer, and counts towards W",
    ),
];

pub(crate) const CONFLICT: &[(&str, &str)] = &[
    (
        "last-writer-wins",
        "Of two writes at the same time, a clinic keeps the one with the later timestamp",
    ),
    (
        "siblings",
        "Of two writes at the same time, a clinic keeps both, until a later write replaces them",
    ),
];

pub(crate) const CONTACT: &[(&str, &str)] = &[
    ("all", "A request goes to all N clinics, and the first answers count"),
    ("quorum", "A request goes to only R or W clinics, which are chosen at random"),
];

pub(crate) const LATENCY: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("uniform", "between half the mean and one and a half times the mean"),
    ("exponential", "exponential around the mean, so messages overtake each other"),
    ("linkedin-ssd", "measured at LinkedIn with solid-state disks (PBS 2012)"),
    ("linkedin-disk", "measured at LinkedIn with spinning disks (PBS 2012)"),
    ("yammer", "measured at Yammer (PBS 2012)"),
    ("wan", "spinning disks, and all clinics but one are 75 ms away (PBS 2012)"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("probe", "writes, then a read right after the last one is confirmed"),
    ("busy", "every doctor writes and reads in turn"),
    ("empty", "nothing"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("count-duplicates", "two acknowledgements of one clinic count as two clinics"),
    ("first-reply", "a read returns the first answer, not the newest of R"),
    ("arrival-order", "a clinic keeps what arrives last, not what is newest"),
    ("forgetful", "a clinic acknowledges a write before it is on disk"),
];
