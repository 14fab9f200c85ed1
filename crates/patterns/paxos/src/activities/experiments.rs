//! The experiments: prepared runs, each of which shows one claim of `text/about.rs` or a broken
//! rule.

use crate::engine::algorithm::{both, sharing_b};
use lesson::StudyDefaults;
use pieces::{Experiment, Experiments, experiments};

/// Three ballots each reach one acceptor, so the next one hears of both colors.
const REPORTS_DIFFER: &str =
    both!("~120ms.cut.M-B~0.drop.M-C.2~0.drop.T-A.1~0.drop.T-A.2", "~320ms.cut.T-C~0.drop.M-A.4");

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "no-overlap",
        "The quorums do not overlap",
        "The network splits, and each robot reaches 2 of the 4 acceptors. Watch Tom's promises at \
         340\u{a0}ms: neither reports gold, so he ruins the car. Then set Q1 to 3, and neither \
         robot paints.",
        concat!("n=4&q1=2&q2=2&", both!("~0.split.M,A,B")),
    ),
    Experiment::claim(
        2,
        "proposer-crashes",
        "Mia's robot crashes halfway",
        "Only A accepts gold, so it is not chosen. Watch Tom at 340\u{a0}ms. He has not heard from \
         C, which might hold gold too, so he must adopt it.",
        both!("~120ms.crash.M.1~0.drop.T-C.1"),
    ),
    Experiment::claim(
        3,
        "majority-holds",
        "A majority holds gold. Is it chosen?",
        "Watch A and C at 450\u{a0}ms. Both hold gold, but from different ballots, so nothing is \
         chosen. Tom then hears from A and B, where purple has the higher ballot, and purple wins.",
        REPORTS_DIFFER,
    ),
    Experiment::mistake(
        "forgotten-promise",
        "An acceptor forgets its promise",
        "B promises ballot 2, reports no color, and restarts. Watch it at 340\u{a0}ms: it accepts \
         gold in the closed ballot 1, while Tom still relies on its report.",
        concat!(
            "off=save-promise&",
            sharing_b!("~0.delay.M-B.2.200ms~320ms.crash.B~330ms.restart.B")
        ),
    ),
    Experiment::mistake(
        "raise-promise",
        "Why must Accept raise the promise?",
        "A misses Tom's Prepare, but helps to choose purple. Watch it at 360\u{a0}ms: late gold \
         from ballot 1 overwrites purple, so Mia's next ballot finds only gold.",
        concat!("off=raise-promise&", sharing_b!("~0.drop.T-B.2~0.drop.M-B.2~0.delay.M-A.2.220ms")),
    ),
    Experiment::claim(
        4,
        "one-acceptor",
        "Can one acceptor be enough?",
        "B and C crash after their promises. Watch A choose gold alone at 150\u{a0}ms. Mia paints, \
         but Tom needs all 3 promises. With majorities, neither would paint.",
        concat!("q1=3&q2=1&", both!("~145ms.crash.B~145ms.crash.C")),
    ),
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("protocol"), many_runs_query: "" };
