//! The quorum pattern's experiments and sweeps. An experiment is a link to a run that demonstrates
//! one behavior. A sweep varies one setting, and plots the results over many seeds. The defaults
//! for **Compare settings** and **Many runs** are here too.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments. Most demonstrate a claim, which is a numbered statement about the pattern, and
/// are sorted by that number. Then comes one for each value of the `mistake` setting, and then
/// those about adding to the chart.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "two-down",
        "With two of five clinics down, a write still succeeds",
        "Watch the third acknowledgement. It completes W = 3, so the write does not need Clinics D \
         and E.",
        "skip=all&do=1ms.crash.D~2ms.crash.E~6ms.write.A.penicillin",
    ),
    Experiment::claim(
        2,
        "three-down",
        "A write that failed shows up in a later read",
        "Only two of three acknowledgements come, so the doctor gets an error. Watch the read at \
         130 ms: it returns the write all the same.",
        "skip=all&do=1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~\
         120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.B",
    ),
    Experiment::claim(
        3,
        "busy",
        "If R + W > N, reads stay up to date under load",
        "Writes and reads keep overlapping. Watch the read at 31 ms: it returns nothing \
         older than the last confirmed write. Then try other seeds.",
        "workload=busy&clients=4&latency=exponential&timeout=2s",
    ),
    Experiment::claim(
        4,
        "stale",
        "With R = 1 and W = 1, a read can miss a confirmed write",
        "The read begins the moment the write is confirmed. Try other seeds: with three clinics, \
         about a quarter of these reads return the old record.",
        "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off&seed=5",
    ),
    Experiment::claim(
        4,
        "one-asked",
        "A read asks one clinic of three, and it can be the wrong one",
        "Each request goes to a single clinic, chosen at random. Two of three reads miss the \
         write: C(N−W, R) / C(N, R).",
        "n=3&r=1&w=1&workload=probe&contact=quorum&read_repair=off&seed=2",
    ),
    Experiment::claim(
        5,
        "read-repair",
        "A read brings an old copy up to date",
        "Clinic E was down during the write and still has v1. Watch its answer to the read: Clinic \
         C sends it the new version.",
        "r=5&skip=all&do=1ms.crash.E~6ms.write.A.penicillin~30ms.restart.E~40ms.read.C",
    ),
    Experiment::claim(
        6,
        "split",
        "After a split, all copies become equal again",
        "Clinics D and E miss the write. Watch what happens after 90 ms: the clinics compare their \
         copies, and no read is needed.",
        "read_repair=off&anti_entropy=40ms&skip=all&\
         do=2ms.split.A,B,C.D,E~6ms.write.A.penicillin~90ms.heal",
    ),
    Experiment::claim(
        7,
        "wait-for-all",
        "Waiting for all five means waiting for the slowest",
        "Watch the time between the first acknowledgement and the fifth. The next experiment has \
         the same seed and waits for one clinic only.",
        "r=5&w=5&workload=probe&latency=exponential",
    ),
    Experiment::claim(
        7,
        "wait-for-one",
        "Waiting for one means waiting for the fastest",
        "Watch the first acknowledgement confirm the write. The slowest one takes as long as with \
         W = 5, but the doctor does not wait for it.",
        "r=1&w=1&workload=probe&latency=exponential",
    ),
    Experiment::claim(
        8,
        "sloppy",
        "A sloppy quorum confirms what a read does not see",
        "Clinics B and C are cut off, so stand-ins keep hints for them, and these count towards W. \
         Watch the read at 60 ms: B and C return the old record.",
        "n=3&handoff=sloppy&skip=all&\
         do=1ms.split.A,D,E.B,C~5ms.write.A.penicillin~60ms.read.B~100ms.heal",
    ),
    Experiment::claim(
        9,
        "last-writer-wins",
        "Two doctors write at once, and one allergy is lost",
        "Both writes are confirmed. Watch the read at 40 ms: it returns only one of the two \
         allergies.",
        "skip=all&do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C",
    ),
    Experiment::claim(
        9,
        "siblings",
        "Two doctors write at once, and both versions are kept",
        "Neither clinic has the other's version when it writes, so both versions stay. At 80 ms \
         Clinic D has both, so its write replaces them.",
        "conflict=siblings&skip=all&\
         do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C~\
         80ms.write.D.penicillin, latex~120ms.read.E",
    ),
    Experiment::claim(
        9,
        "clock-behind",
        "A clock that is 1 s behind loses the latest write",
        "Clinic A writes “iodine” after “latex” was confirmed at Clinic C. Watch the read at 60 \
         ms: by the clocks “latex” is newer, so the confirmed “iodine” is gone.",
        "latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~\
         20ms.write.A.iodine~60ms.read.A",
    ),
    Experiment::claim(
        10,
        "new-then-old",
        "One read sees a new allergy, and the next one does not",
        "Only Clinic A has the write so far. The read at 20 ms hears from A, the read at 40 ms \
         from B and C. R + W > N does not prevent this.",
        "n=3&read_repair=off&latency=constant&skip=all&do=0.hold.A-B.1~0.hold.A-C.1~0.hold.A-C.3~\
         5ms.write.A.penicillin~20ms.read.A~40ms.read.C~80ms.deliver.A-B.1~81ms.deliver.A-C.1~\
         82ms.deliver.A-C.3",
    ),
    Experiment::claim(
        10,
        "write-back",
        "With write-back, the next read sees the allergy, too",
        "Before the first read answers, it makes sure that W clinics have the new version. So the \
         second read cannot miss it.",
        "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~0.hold.A-C.2~\
         5ms.write.A.penicillin~30ms.read.A~60ms.read.C~85ms.deliver.A-B.2~86ms.deliver.A-C.2",
    ),
    Experiment::claim(
        11,
        "hint",
        "A hint brings a write to a clinic that was down",
        "Clinic A keeps the write as a hint for Clinic C and tries to deliver it until C is back.",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~60ms.restart.C",
    ),
    Experiment::claim(
        11,
        "hint-lost",
        "A hint is lost when the clinic that keeps it crashes",
        "Clinic A crashes before it can deliver the hint. Clinic C comes back and never gets the \
         write.",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~40ms.crash.A~50ms.restart.A~60ms.restart.C",
    ),
    Experiment::mistake(
        "count-once",
        "Broken rule: one clinic counts as two",
        "Clinic A's acknowledgement arrives twice and counts twice. Watch the first guarantee that \
         breaks: the write is confirmed with too few copies.",
        "mistake=count-duplicates&skip=all&\
         do=0.dup.A-A.2~1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin",
    ),
    Experiment::mistake(
        "newest-copy",
        "Broken rule: a read returns the first answer",
        "Clinic A's disk is slow, so it still has its old copy when it answers first. Watch \
         what the doctor at Clinic C sees.",
        "mistake=first-reply&n=3&latency=constant&skip=all&\
         do=0.hold.A-A.1~5ms.write.A.penicillin~20ms.read.C~60ms.deliver.A-A.1",
    ),
    Experiment::mistake(
        "keep-newest",
        "Broken rule: a clinic keeps what arrives last",
        "The first write reaches Clinic B after the second one. Watch its copy at 65 ms: the \
         old version replaces the new one.",
        "mistake=arrival-order&n=3&read_repair=off&latency=constant&skip=all&\
         do=0.delay.A-B.1.60ms~0.drop.B-A.1~5ms.write.A.penicillin~30ms.write.B.latex~120ms.read.C",
    ),
    Experiment::mistake(
        "save-first",
        "Broken rule: a clinic acknowledges before it saves",
        "Three clinics crash after the write is confirmed. Their copies were only in memory, so \
         the read at 60 ms finds nothing.",
        "mistake=forgetful&latency=constant&skip=all&\
         do=6ms.write.A.penicillin~40ms.crash.A~41ms.crash.B~\
         42ms.crash.C~50ms.restart.A~51ms.restart.B~52ms.restart.C~60ms.read.A",
    ),
    Experiment::claim(
        12,
        "add-in-turn",
        "Two clinics add to one chart, one after the other",
        "Clinic A adds to the patient's history, and Clinic D adds a lab result 35 ms later. Watch \
         what each clinic reads before it writes.",
        "latency=constant&skip=all&do=5ms.add.A.history.asthma~40ms.add.D.lab.anemia~80ms.read.C",
    ),
    Experiment::claim(
        12,
        "add-at-once",
        "Does R + W > N keep two entries that are added at once?",
        "Clinic A adds to the patient's history, and Clinic D adds a prescription 1 ms later. \
         Watch what each clinic reads before it writes.",
        "latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C",
    ),
    Experiment::claim(
        12,
        "add-siblings",
        "Do siblings keep two entries that are added at once?",
        "Clinics A and D add an entry 1 ms apart, and the clinics keep siblings. Watch the read \
         at 80 ms, and then the allergy that Clinic B adds.",
        "conflict=siblings&latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C~\
         120ms.add.B.allergy.latex",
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

const SIZES: &[&str] = &["1", "2", "3", "4", "5"];

/// Sweeps over many seeds: the latency of quorums, and the freshness of their reads.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "latency",
        title: "What a larger write quorum costs",
        watch: "A write waits for the W fastest of five clinics, so it gets slower with every one.",
        claim_number: 7,
        base_query: "workload=probe&n=5&r=1",
        over: "w",
        values: SIZES,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "exponential", link: "latency=exponential" },
            Setting { name: "uniform", link: "latency=uniform" },
            Setting { name: "LinkedIn, solid state", link: "latency=linkedin-ssd" },
        ],
        plots: &[Plot::of("write_latency_ms").logarithmic(), Plot::share("fresh")],
        seeds: 200,
    },
    Sweep {
        name: "fresh",
        title: "How often a read is up to date",
        watch: "Only R or W clinics of five are asked, chosen at random, so a read may miss all \
                that have the write. From R + W > 5 on it cannot.",
        claim_number: 4,
        base_query: "workload=probe&n=5&contact=quorum&read_repair=off&latency=exponential",
        over: "r",
        values: SIZES,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "W = 1", link: "w=1" },
            Setting { name: "W = 2", link: "w=2" },
            Setting { name: "W = 3", link: "w=3" },
        ],
        plots: &[Plot::share("fresh")],
        seeds: 200,
    },
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("w"), many_runs_query: "workload=probe" };
