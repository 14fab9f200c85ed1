//! The title of each experiment and sweep, with a hint on what to watch. Also holds the topics that
//! group the experiments.

use crate::lesson::{Phrase, phrase};

// Experiments: a title, and a hint on what to watch.

pub(crate) const EXPERIMENTS: &[Phrase] = &[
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
    phrase(
        "add-in-turn",
        "Two clinics add to one chart, one after the other",
        "Clinic A adds to the patient's history, and Clinic D adds a lab result 35 ms later. Watch \
         what each clinic reads before it writes.",
    ),
    phrase(
        "add-at-once",
        "Does R + W > N keep two entries that are added at once?",
        "Clinic A adds to the patient's history, and Clinic D adds a prescription 1 ms later. \
         Watch what each clinic reads before it writes.",
    ),
    phrase(
        "add-siblings",
        "Do siblings keep two entries that are added at once?",
        "Clinics A and D add an entry 1 ms apart, and Conflict is set to siblings. Watch the read \
         at 80 ms, and then the allergy that Clinic B adds.",
    ),
];

/// Headings that group the experiments. Each has the id of the first experiment in its group.
pub(crate) const TOPICS: &[Phrase] = &[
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
    phrase("add-in-turn", "Adding to the chart", "An add reads the chart, then writes a new one."),
];

/// Sweeps: a title, and a hint on what to watch.
pub(crate) const SWEEPS: &[Phrase] = &[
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
