//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;
mod oracles;
mod quorum_sizes;
mod rows;
mod scenes;

use testing::stories::{CatalogEntry, Subject};

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<quorum::Quorum>(quorum::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true: oracles::is_true,
    has_problem: oracles::has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

/// Returns the query of chapter 3 with other settings, and with added faults.
macro_rules! chapter_3 {
    ($settings:literal, $faults:literal) => {
        concat!(
            $settings,
            "&latency=constant&skip=all&do=0.delay.A-D.2.30ms~0.delay.C-D.1.20ms~\
             0.delay.A-D.3.30ms~0.delay.B-D.2.20ms~1ms.crash.C~2ms.crash.D~3ms.crash.E~\
             6ms.write.A.penicillin~120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.D~\
             180ms.read.D",
            $faults,
            "&note=chapter.3"
        )
    };
}

/// Returns the query of the further run with write-back, with other settings and added faults.
macro_rules! write_back {
    ($settings:literal, $faults:literal) => {
        concat!(
            $settings,
            "read_repair=off&write_back=on&latency=constant&skip=all&do=0.drop.A-C.2~\
             0.drop.A-D.2~0.drop.A-E.2~0.delay.A-D.3.30ms~0.delay.C-D.1.20ms~0.delay.A-D.5.7ms~\
             0.delay.B-D.3.7ms~6ms.write.A.penicillin~130ms.read.D~180ms.read.D",
            $faults,
            "&note=chapter.3.6"
        )
    };
}

const OTHER_RUNS: &[&str] = &[
    "r=1&w=1&read_repair=off&seed=1&note=chapter.1",
    "r=2&w=1&read_repair=off&seed=6&note=chapter.1",
    "r=3&w=3&read_repair=off&seed=2&note=chapter.1",
    "r=3&w=5&read_repair=off&seed=2&note=chapter.1",
    "n=3&r=1&w=3&read_repair=off&seed=2&note=chapter.1",
    "r=1&w=1&read_repair=off&seed=2&clients=1&note=chapter.1",
    "r=1&w=1&read_repair=off&seed=2&do=0.drop.A-D.2~0.drop.B-D.1~0.drop.C-D.1~0.drop.E-D.1~\
     0.delay.D-D.2.50ms&note=chapter.1",
    "r=4&w=1&read_repair=off&seed=2&note=chapter.1",
    "w=2&note=chapter.2",
    "write_back=on&note=chapter.2",
    "off=newest-copy&note=chapter.2",
    "off=newest-copy&seed=2&note=chapter.2",
    "off=wait-for-w&note=chapter.2",
    "workload=busy&note=chapter.2",
    "workload=busy&r=1&w=5&do=30ms.crash.E&note=chapter.2",
    "do=38ms.crash.E&note=chapter.2",
    "do=4ms.crash.A&note=chapter.2",
    "do=10ms.crash.A&note=chapter.2",
    "do=25ms.crash.D&note=chapter.2",
    "do=35.441ms.split.D&note=chapter.2",
    "do=30ms.split.D&note=chapter.2",
    "w=5&off=give-up&note=chapter.2",
    "timeout=12ms&note=chapter.2",
    "do=21ms.write.B.latex&note=chapter.2",
    "off=wait-for-r&note=chapter.2",
    "workload=busy&r=1&w=1&clients=4&do=0.split.A&note=chapter.2",
    "workload=busy&r=2&w=3&note=chapter.2",
    "do=0.drop.D-E.2&note=chapter.2",
    "do=0.drop.A-B.1~0.hold.A-C.1~25ms.crash.D&note=chapter.2",
    "do=0.split.B,C&note=chapter.2",
    "do=0.dup.D-D.2&note=chapter.2",
    "do=0.dup.A-B.1~0.dup.D-E.2&note=chapter.2",
    "do=0.drop.C-A.1~0.drop.D-B.1&note=chapter.2",
    "do=27ms.hold.D-E.1&note=chapter.2",
    "r=1&w=1&read_repair=off&seed=2&off=wait-for-w&note=chapter.1",
    chapter_3!("read_repair=off&off=newest-copy", ""),
    chapter_3!("read_repair=off", "~106ms.split.D"),
    chapter_3!("read_repair=off", "~7ms.hold.A-B.1"),
    chapter_3!("read_repair=off", "~136ms.delay.B-D.1.72ms"),
    chapter_3!("read_repair=off&off=wait-for-w", ""),
    "off=save-first&note=chapter.2",
    "do=21ms.drop.A-D.1&note=chapter.2",
    "do=0.pause.C&note=chapter.2",
    "do=0.crash.B~0.crash.C~50ms.restart.B&note=chapter.2",
    "do=26.411ms.split.D,E&note=chapter.2",
    "do=20.411ms.crash.B&note=chapter.2",
    "do=37.206ms.crash.D~37.206ms.restart.D&note=chapter.2",
    "do=25ms.pause.D~1s.resume.D&note=chapter.2",
    "do=25ms.pause.D~1s.crash.D&note=chapter.2",
    "do=30ms.pause.D&note=chapter.2",
    "skip=5&do=0.crash.A~26.411ms.read.D&note=chapter.2",
    "n=1&off=save-first&do=1s.crash.A~2s.restart.A&note=chapter.2",
    "do=25ms.pause.D&note=chapter.2",
    "r=1&w=1&latency=constant&skip=all&do=0.drop.B-A.2~5ms.write.A.penicillin~30ms.write.B.latex~\
     60ms.read.D&note=chapter.2",
    chapter_3!("read_repair=off", "~0.delay.E-D.2.40ms"),
    chapter_3!("read_repair=on", ""),
    chapter_3!("read_repair=off", "~186ms.split.E"),
    chapter_3!("read_repair=off&write_back=on", ""),
    chapter_3!("read_repair=off&handoff=sloppy", ""),
    chapter_3!("read_repair=off&handoff=hints", ""),
    write_back!("r=2&", ""),
    write_back!("", "~141ms.split.D"),
    "conflict=siblings&latency=constant&skip=all&do=6ms.write.A.penicillin~7ms.write.D.latex&\
     note=chapter.3.7",
    // The cause of the failed write is too long for the usual part.
    "r=1&w=1&read_repair=off&seed=2&timeout=1ms&note=chapter.1",
    "handoff=sloppy&read_repair=off&seed=2&note=chapter.1",
    "handoff=sloppy&note=chapter.2",
    "handoff=sloppy&w=2&note=chapter.2",
    "handoff=sloppy&do=0.split.A,F,G~100ms.heal&note=chapter.2",
    chapter_3!("read_repair=off&handoff=sloppy&r=4&w=2", ""),
    write_back!("handoff=sloppy&", ""),
    "contact=quorum&note=chapter.2",
    chapter_3!("read_repair=off&contact=quorum", ""),
];
