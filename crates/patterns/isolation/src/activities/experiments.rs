//! The experiments: prepared runs, each of which shows one claim of `text/about.rs`.

use crate::engine::algorithm::{HOLDER_CRASHES, OPPOSITE_ORDERS};
use lesson::StudyDefaults;
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "read-skew",
        "Read skew counts two tickets twice",
        "Ben turns 2 adult tickets into kids' tickets between Ana's reads. Watch her second read: \
         she counts 6 and turns 2 dogs away. At snapshot, she counts 4 and sells.",
        "level=read-committed&skip=all&do=100ms.read.A.adults~200ms.add.B.adults.-2\
         ~300ms.add.B.kids.2~400ms.commit.B~500ms.sell.A.dogs.2~600ms.commit.A",
    ),
    Experiment::claim(
        2,
        "phantom",
        "A phantom row escapes the locks",
        "Ben waits for every row that exists, but Ana inserts a new one. Watch the result of his \
         read: it lacks her dogs, so he overbooks by 2. Serializable aborts him instead.",
        "for_update=on&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.dogs.2~400ms.sell.B.cats.2~500ms.commit.A~600ms.commit.B",
    ),
    Experiment::claim(
        3,
        "atomic-update",
        "Atomic updates lose nothing",
        "Both clerks let the database add 1. Watch the adults at 310\u{a0}ms: Ben's UPDATE uses \
         Ana's 4, which makes 5. Snapshot aborts him instead, and without a retry it stays at 4.",
        "level=read-committed&skip=all\
         &do=100ms.add.A.adults.1~200ms.add.B.adults.1~300ms.commit.A~400ms.commit.B",
    ),
    Experiment::claim(
        4,
        "deadlock",
        "Opposite lock orders deadlock",
        "Each clerk holds the lock that the other needs next. Watch the database at 410\u{a0}ms: \
         it aborts Ben's transaction instead of letting him wait, and both finally commit.",
        OPPOSITE_ORDERS,
    ),
    Experiment::claim(
        5,
        "crashed-holder",
        "A lock outlives a crash",
        "The database cannot tell a crashed clerk from a slow one. Watch Ben, who waits \
         4.8\u{a0}s for Ana's lock, until her idle transaction is aborted. Then he sells.",
        HOLDER_CRASHES,
    ),
    Experiment::claim(
        6,
        "needless-abort",
        "Serializable aborts without a cycle",
        "The order Ana, Ben, Cy would fit. Watch the arrows at 510\u{a0}ms: two missed writes \
         form a chain, so Ben is aborted as a precaution. At snapshot, all commit without harm.",
        "level=serializable&clerks=3&skip=all&do=100ms.read.A.adults~200ms.read.B.kids\
         ~300ms.add.C.kids.1~400ms.commit.C~500ms.add.B.adults.1~600ms.commit.B~700ms.commit.A",
    ),
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("level"), many_runs_query: "" };
