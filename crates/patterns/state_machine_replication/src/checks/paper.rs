//! Runs that reproduce Figures 7 and 8 of the Raft paper, and the membership change failures in
//! chapter 4 of Ongaro's thesis. Each run is written as the query string of a link.
//!
//! The runs reach each figure's state through crashes, cut connections, clock changes and requests,
//! never by setting a node's state directly. Servers S1 to S5 of Figure 8 are Nodes A to E. Logs
//! (a) to (f) of Figure 7 belong to Nodes A to F, and Node G is the leader.
//!
//! The runs use a few techniques:
//!
//! - To choose which node campaigns next, a run gives that node a fast clock.
//!
//! - A new leader's no-op entry serves as the first entry of its term in the figures.
//!
//! - To keep an entry on only a few nodes, a run cuts the leader's connections after that node has
//!   requested votes.
//!
//! - To stop a sensor (a client) from retrying an unanswered request, a run crashes the sensor.
//!
//! The story parts that narrate the figures are in `story/adaptive/figures.rs`.

/// Figure 7, with seven nodes: A to F are the figure's (a) to (f), and G becomes leader of term 8
/// at 2.73 s. All logs then converge on G's.
pub(crate) const FIGURE_7: &str = concat!(
    "workload=idle&nodes=7&sensors=6&latency=constant&delay=10ms&force=off&snapshot=off&",
    "prevote=off&check_quorum=off&election=2s&election_most=2s&heartbeat=200ms&retry=10s&",
    "do=0.clock.A.0,10%~0.clock.B.0,10%~0.clock.C.0,10%~0.clock.D.0,10%~0.clock.E.0,10%~",
    "0.clock.G.0,10%~0.clock.F.0,1000%~225ms.clock.F.0,100%~300ms.reading.S1.temperature.68~",
    "400ms.reading.S1.temperature.69~500ms.crash.F~510ms.restart.F~510ms.clock.F.0,1000%~",
    "725ms.cut.F-A,B,C,D,E,G~735ms.clock.F.0,100%~740ms.reading.S1.temperature.75~",
    "760ms.crash.S1~760ms.restart.S1~761ms.reading.S1.temperature.78~780ms.crash.S1~",
    "780ms.restart.S1~800ms.crash.F~805ms.heal~810ms.restart.F~810ms.clock.F.0,1000%~",
    "1025ms.cut.F-A,B,C,D,E,G~1035ms.clock.F.0,100%~1040ms.reading.S1.temperature.67~",
    "1051ms.crash.S1~1051ms.restart.S1~1052ms.reading.S1.temperature.70~1063ms.crash.S1~",
    "1063ms.restart.S1~1064ms.reading.S1.temperature.73~1075ms.crash.S1~1075ms.restart.S1~",
    "1076ms.reading.S1.temperature.76~1087ms.crash.S1~1087ms.restart.S1~1100ms.crash.F~",
    "1112ms.heal~1112ms.clock.E.0,1000%~1335ms.clock.E.0,100%~",
    "1350ms.reading.S4.temperature.63~1360ms.cut.E-B~1395ms.cut.E-A,C,D,G~",
    "1420ms.reading.S4.temperature.66~1440ms.crash.S4~1440ms.restart.S4~",
    "1441ms.reading.S4.temperature.69~1460ms.crash.S4~1460ms.restart.S4~1500ms.crash.E~",
    "1512ms.heal~1512ms.clock.G.0,1000%~1725ms.cut.G-B~1738ms.clock.G.0,100%~",
    "1750ms.reading.S5.temperature.77~1815ms.crash.G~1815ms.heal~1815ms.clock.C.0,1000%~",
    "1827ms.restart.G~1827ms.clock.G.0,10%~2032ms.cut.C-B~2048ms.clock.C.0,100%~",
    "2060ms.reading.S6.temperature.65~2105ms.cut.C-A~2130ms.reading.S6.temperature.67~",
    "2155ms.cut.C-D,G~2160ms.crash.S6~2160ms.restart.S6~2165ms.reading.S6.temperature.71~",
    "2180ms.crash.S6~2180ms.restart.S6~2200ms.crash.C~2212ms.heal~2212ms.clock.D.0,1000%~",
    "2427ms.cut.D-B,G~2438ms.clock.D.0,100%~2447ms.cut.D-A~2452ms.reading.S2.temperature.60~",
    "2490ms.crash.S2~2490ms.restart.S2~2500ms.crash.D~2512ms.heal~2512ms.restart.C~",
    "2512ms.restart.D~2512ms.restart.E~2512ms.restart.F~2512ms.clock.C.0,10%~",
    "2512ms.clock.D.0,10%~2512ms.clock.E.0,10%~2512ms.clock.F.0,10%~2515ms.clock.G.0,1000%~",
    "2745ms.clock.G.0,100%",
);

/// Figure 8 (a) to (d), with A to E as S1 to S5. A leads term 2 and reaches only B. E leads term 3
/// and reaches no other node. A leads term 4 and replicates its term 2 entry to C and D. Then A
/// crashes, and E leads term 5 and overwrites that entry, although a majority had it. The entry was
/// never committed.
pub(crate) const FIGURE_8_D: &str = concat!(
    "workload=idle&sensors=1&latency=constant&delay=10ms&prevote=off&check_quorum=off&",
    "batch=1&do=0.clock.E.0,200%~0.clock.B.0,20%~0.clock.C.0,20%~0.clock.D.0,20%~",
    "200ms.crash.E~200ms.clock.A.0,200%~350ms.cut.A-C,D~388ms.crash.A~388ms.heal~",
    "400ms.restart.E~646ms.cut.E-B,C,D~666ms.crash.E~666ms.heal~678ms.restart.A~",
    "891ms.cut.A-B~944ms.cut.A-C,D~950ms.crash.A~950ms.heal~962ms.restart.E",
);

/// Figure 8 with the mistake that it warns about: A commits its term 2 entry by counting replicas.
pub(crate) const FIGURE_8_MISTAKE: &str = concat!(
    "workload=idle&sensors=1&latency=constant&delay=10ms&prevote=off&check_quorum=off&",
    "batch=1&mistake=old-terms&do=0.clock.E.0,200%~0.clock.B.0,20%~0.clock.C.0,20%~",
    "0.clock.D.0,20%~200ms.crash.E~200ms.clock.A.0,200%~350ms.cut.A-C,D~388ms.crash.A~",
    "388ms.heal~400ms.restart.E~646ms.cut.E-B,C,D~666ms.crash.E~666ms.heal~678ms.restart.A~",
    "891ms.cut.A-B~944ms.cut.A-C,D~950ms.crash.A~950ms.heal~962ms.restart.E",
);

/// Figure 8 (e): before it crashes, A replicates a term 4 entry to a majority, which also commits
/// the term 2 entry. E can no longer win. The clocks then return to their normal rate.
pub(crate) const FIGURE_8_E: &str = concat!(
    "workload=idle&sensors=1&latency=constant&delay=10ms&prevote=off&check_quorum=off&",
    "batch=1&do=0.clock.E.0,200%~0.clock.B.0,20%~0.clock.C.0,20%~0.clock.D.0,20%~",
    "200ms.crash.E~200ms.clock.A.0,200%~350ms.cut.A-C,D~388ms.crash.A~388ms.heal~",
    "400ms.restart.E~646ms.cut.E-B,C,D~666ms.crash.E~666ms.heal~678ms.restart.A~",
    "891ms.cut.A-B~998ms.crash.A~998ms.heal~1010ms.restart.E~",
    "1290ms.clock.B.0,100%~1290ms.clock.C.0,100%~1290ms.clock.D.0,100%~1290ms.clock.E.0,100%",
);

/// Figure 4.3 of the thesis, with A to E as S1 to S5. C leads A and B, is partitioned from them,
/// and adds D and E. Now A and B are a majority of the old configuration, while C, D and E are a
/// majority of the new one.
macro_rules! figure_4_3 {
    ($off:literal) => {
        concat!(
            "nodes=5&standby=2&latency=constant&skip=all",
            $off,
            "&do=320ms.reading.S1.temperature.71~400ms.split.A,B~410ms.add.C.D~410ms.add.C.E~",
            "560ms.alert.S1~1.2s.heal"
        )
    };
}

/// Figure 4.3 with every rule on: adding E has to wait, and C commits nothing.
pub(crate) const FIGURE_4_3: &str = figure_4_3!("");
/// Figure 4.3 as printed: both nodes are added at once.
pub(crate) const FIGURE_4_3_MISTAKE: &str = figure_4_3!("&off=one-change");

/// The shortest run in which a node becomes a voter before it has received any entry.
pub(crate) const ADDED_AT_ONCE: &str = concat!(
    "sensors=1&workload=idle&prevote=off&check_quorum=off&nodes=2&standby=1&force=off&",
    "off=copy-first&do=0.hold.A-B.1~299.334ms.add.A.B&skip=all",
);

/// The shortest run in which a node deposes the leader after its removal is committed.
pub(crate) const REMOVED_CAMPAIGNS: &str = concat!(
    "sensors=1&workload=idle&check_quorum=off&nodes=3&force=off&off=ask-first&do=0.hold.A-C.3~",
    "0.hold.C-B.1~0.delay.A-B.1.2ms~0.delay.A-B.2.6ms~0.delay.A-B.3.2ms~0.delay.A-C.1.6ms~",
    "0.delay.A-C.2.8ms~0.delay.B-A.1.2ms~0.delay.B-A.2.4ms~0.delay.B-A.3.2ms~0.delay.C-A.1.2ms~",
    "0.delay.C-A.2.4ms~0.delay.C-A.3.2ms~0.clock.C.0,10%~0.clock.B.0,10%~307.334ms.remove.A.C~",
    "311.334ms.clock.A.0,10%~313.334ms.clock.C.0,100%~476.536ms.clock.A.0,100%~",
    "476.536ms.clock.B.0,100%&skip=all",
);

/// The shortest run in which two concurrent membership changes lose an entry.
pub(crate) const TWO_REMOVED: &str = concat!(
    "sensors=1&workload=idle&prevote=off&check_quorum=off&nodes=3&force=off&off=one-change&do=",
    "0.hold.A-C.1~0.hold.A-C.2~0.hold.A-C.3~0.hold.B-A.3~0.hold.B-A.4~0.hold.B-C.2~",
    "0.hold.C-A.1~0.hold.C-A.2~0.hold.C-A.3~0.delay.A-B.1.5ms~0.delay.A-B.2.15ms~",
    "0.delay.B-A.1.5ms~0.delay.B-A.2.5ms~0.delay.B-C.1.5ms~0.delay.C-B.1.5ms~",
    "0.clock.C.0,10%~0.clock.B.0,10%~304.334ms.remove.A.B~309.334ms.remove.A.C~",
    "319.334ms.clock.A.0,10%~324.334ms.clock.B.0,100%~541.233ms.clock.A.0,100%~",
    "541.233ms.clock.C.0,100%&skip=all",
);

/// The shortest run in which two leaders make different changes to the same configuration.
macro_rules! two_changes {
    ($off:literal) => {
        concat!(
            "sensors=1&workload=idle&prevote=off&check_quorum=off&nodes=4&force=off",
            $off,
            "&seed=4&do=0.hold.A-B.2~0.hold.A-B.4~0.hold.A-C.2~0.hold.A-C.3~0.hold.A-C.4~",
            "0.hold.A-C.5~0.hold.A-D.1~0.hold.A-D.2~0.hold.B-A.3~0.hold.B-C.2~0.hold.C-A.3~",
            "0.hold.C-A.4~0.hold.C-A.5~0.hold.C-B.2~0.hold.C-D.3~0.hold.D-A.1~0.hold.D-A.2~",
            "0.hold.D-C.3~0.delay.A-B.1.5ms~0.delay.A-B.3.5ms~0.delay.A-C.1.10ms~",
            "0.delay.B-A.1.10ms~0.delay.B-A.2.5ms~0.delay.B-C.1.10ms~0.delay.C-A.1.10ms~",
            "0.delay.C-A.2.35ms~0.delay.C-B.1.5ms~0.delay.C-D.1.10ms~0.delay.C-D.2.20ms~",
            "0.delay.D-C.1.10ms~0.delay.D-C.2.5ms~0.clock.B.0,10%~0.clock.C.0,10%~",
            "0.clock.D.0,10%~314.339ms.clock.A.0,10%~319.339ms.clock.C.0,100%~",
            "586.765ms.remove.A.D~591.765ms.remove.C.A~606.765ms.clock.C.0,10%~",
            "611.765ms.clock.A.0,100%~776.339ms.clock.B.0,100%~776.339ms.clock.C.0,100%~",
            "776.339ms.clock.D.0,100%&skip=all"
        )
    };
}

/// Two leaders try to change the same configuration, with every rule on. The second leader must
/// commit an entry first, and cannot.
pub(crate) const TWO_CHANGES: &str = two_changes!("");
/// Like `TWO_CHANGES`, but with the rule `commit-first` off. This is the counterexample that the
/// model checker found.
pub(crate) const TWO_CHANGES_MISTAKE: &str = two_changes!("&off=commit-first");

/// D is added with an empty log while a voter is down, so nothing can be committed without D.
pub(crate) const EMPTY_LOG: &str = "nodes=4&standby=1&sensors=1&workload=steady&snapshot=off&\
                             batch=1&latency=constant&off=copy-first&do=1.5s.crash.B~1.55s.add.C.D";
