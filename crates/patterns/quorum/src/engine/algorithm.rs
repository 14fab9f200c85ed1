//! The ids of the pseudocode's lines, and the rules. A rule is a line that the learner can switch
//! off, directly or through a setting such as "Broken rule". Each rule names the guarantee that it
//! protects, and an example run. The pseudocode itself is in `text/pseudocode.rs`.

use crate::checks::guarantees::{ANSWERED, CONVERGED, DURABLE, FRESH, LINEARIZABLE};
use crate::{Handoff, Mistake, Quorum};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_CRASH, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        OnWrite = "on-write",
        AskFirst = "ask-first",
        NewVersion = "new-version",
        NumberOnce = "number-once",
        SendWrite = "send-write",
        WaitForW = "wait-for-w",
        KeepHint = "keep-hint",
        Confirm = "confirm",
        OnRead = "on-read",
        SendRead = "send-read",
        WaitForR = "wait-for-r",
        NewestCopy = "newest-copy",
        WriteBack = "write-back",
        ReadRepair = "read-repair",
        CountOnce = "count-once",
        GiveUp = "give-up",
        OnCopy = "on-copy",
        KeepNewest = "keep-newest",
        BreakTies = "break-ties",
        SaveFirst = "save-first",
        SendAck = "send-ack",
        SendCopy = "send-copy",
        Compare = "compare",
    }
}

impl Quorum {
    /// Whether this line of the algorithm is enabled.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Whether every rule that the R + W > N guarantee relies on is enabled. If one is off, a read
    /// can miss a confirmed write even though the quorums overlap.
    pub(crate) fn overlap_rules_enabled(&self) -> bool {
        use Line::{
            BreakTies, CountOnce, KeepNewest, NewestCopy, NumberOnce, SaveFirst, WaitForR, WaitForW,
        };
        [WaitForW, WaitForR, NewestCopy, CountOnce, KeepNewest, BreakTies, NumberOnce, SaveFirst]
            .into_iter()
            .all(|line| self.is_enabled(line))
    }
}

/// Returns the lines that are disabled, whether by the `off` setting, by the `mistake` setting, or
/// because an optional feature such as read repair is turned off.
pub(crate) fn switched_off(quorum: &Quorum) -> Lines {
    let mistake = match quorum.mistake {
        Mistake::None => Lines::NONE,
        Mistake::CountDuplicates => Line::CountOnce.into(),
        Mistake::FirstReply => Line::NewestCopy.into(),
        Mistake::ArrivalOrder => Line::KeepNewest.into(),
        Mistake::Forgetful => Line::SaveFirst.into(),
    };
    let unless = |on: bool, line: Line| if on { Lines::NONE } else { line.into() };
    quorum
        .off
        .with(mistake)
        .with(unless(quorum.read_repair, Line::ReadRepair))
        .with(unless(quorum.write_back, Line::AskFirst))
        .with(unless(quorum.write_back, Line::WriteBack))
        .with(unless(quorum.handoff != Handoff::Off, Line::KeepHint))
        .with(unless(quorum.anti_entropy.is_some(), Line::Compare))
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// A run in which Clinic C misses a write, and its own stale copy is the first reply to a read.
const STALE_FIRST_REPLY: &str = "n=3&latency=constant&skip=all&do=0.hold.A-C.1~0.delay.A-C.2.20ms~\
                    0.delay.B-C.1.15ms~5ms.write.A.latex~30ms.read.C";

const WRITE: &[&str] = &["write.A.latex"];
const WRITE_READ: &[&str] = &["write.A.latex", "read.B"];
const TWO_WRITES: &[&str] = &["write.A.latex", "write.A.iodine"];

/// Every line that can be switched off. A rule's index is its bit in the value of the `off`
/// setting, so the order must never change.
pub(crate) static RULES: [Rule; 14] = [
    Rule {
        enabling_setting: Some(("write_back", "on")),
        ..rule(
            "ask-first",
            LINEARIZABLE,
            "A coordinator that goes by its clock numbers a write too low when the clock is \
             behind, and the later write loses (Lynch and Shvartsman 1997).",
            "write_back=on&latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.80ms~\
             0.delay.C-A.2.80ms~5ms.write.C.latex~40ms.write.A.iodine~120ms.read.B",
        )
    },
    rule(
        "number-once",
        CONVERGED,
        "Each write needs its own version, or clinics keep whichever value came first. Riak lost \
         data when counters were used again (riak_kv issue 679, 2013).",
        "n=2&latency=constant&skip=all&do=0.delay.A-B.1.20ms~5ms.write.A.latex~5ms.write.A.iodine",
    ),
    Rule {
        check: shortest_violation(
            "n=3&off=wait-for-w",
            WRITE,
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            1,
        ),
        ..rule(
            "wait-for-w",
            DURABLE,
            "A confirmation that waits for too few copies is lost with them: MongoDB 2.4 dropped \
             acknowledged writes this way (Kingsbury 2013).",
            "skip=all&do=5ms.write.A.latex",
        )
    },
    Rule {
        enabling_setting: Some(("handoff", "hints")),
        ..rule(
            "keep-hint",
            CONVERGED,
            "A clinic that was down missed the write. The hint brings it the write without waiting \
             for a read (DeCandia and others 2007).",
            "n=3&handoff=hints&read_repair=off&skip=all&\
             do=1ms.crash.C~5ms.write.A.latex~60ms.restart.C",
        )
    },
    Rule {
        check: shortest_violation(
            "n=2&w=1&r=2&off=wait-for-r",
            WRITE_READ,
            Bounds::NO_FAULTS_OR_TIMERS,
            FRESH,
            6,
        ),
        ..rule(
            "wait-for-r",
            FRESH,
            "Only if R + W is more than N do the R clinics that answer a read include one that has \
             the latest confirmed write (Gifford 1979). The first answer alone may miss it.",
            STALE_FIRST_REPLY,
        )
    },
    Rule {
        off: Some(("mistake", "first-reply")),
        check: shortest_violation(
            "n=2&w=1&r=2&off=newest-copy",
            WRITE_READ,
            Bounds::NO_FAULTS_OR_TIMERS,
            FRESH,
            8,
        ),
        ..rule(
            "newest-copy",
            FRESH,
            "If the quorums overlap, one of the R answers has the new version. Only its version \
             number tells which one (Gifford 1979).",
            STALE_FIRST_REPLY,
        )
    },
    Rule {
        enabling_setting: Some(("write_back", "on")),
        ..rule(
            "write-back",
            LINEARIZABLE,
            "Without write-back, one doctor can see a new allergy that the next doctor misses \
             (Attiya, Bar-Noy and Dolev 1995).",
            "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~\
             0.hold.A-C.2~0.hold.A-C.4~5ms.write.A.latex~30ms.read.A~60ms.read.C~\
             85ms.deliver.A-B.2",
        )
    },
    Rule {
        off: Some(("read_repair", "off")),
        ..rule(
            "read-repair",
            CONVERGED,
            "A clinic that missed a write has an old copy. Without read repair, a read that finds \
             this copy leaves it as it is (DeCandia and others 2007).",
            "n=3",
        )
    },
    Rule {
        off: Some(("mistake", "count-duplicates")),
        check: shortest_violation(
            "n=3&off=count-once",
            WRITE,
            Bounds { max_duplicates: 1, ..Bounds::NO_FAULTS_OR_TIMERS },
            DURABLE,
            5,
        ),
        ..rule(
            "count-once",
            DURABLE,
            "A quorum is a number of clinics, not of messages, and networks deliver messages twice \
             (Gifford 1979).",
            "n=2&skip=all&do=0.dup.A-A.1~1ms.crash.B~5ms.write.A.latex",
        )
    },
    Rule {
        check: shortest_violation("n=2&off=give-up", WRITE, ONE_CRASH, ANSWERED, 6),
        ..rule(
            "give-up",
            ANSWERED,
            "With too few clinics in reach a consistent store cannot answer, so it has to say so \
             (Gilbert and Lynch 2002).",
            "n=2&skip=all&do=1ms.crash.B~5ms.write.A.latex",
        )
    },
    Rule {
        off: Some(("mistake", "arrival-order")),
        check: shortest_violation(
            "n=1&off=keep-newest",
            TWO_WRITES,
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            5,
        ),
        ..rule(
            "keep-newest",
            DURABLE,
            "A slow message must not undo a later one. The rule is known as the Thomas write rule \
             (Thomas 1979).",
            "n=1&latency=constant&skip=all&do=0.delay.A-A.1.20ms~5ms.write.A.latex~\
             6ms.write.A.iodine",
        )
    },
    rule(
        "break-ties",
        CONVERGED,
        "When two writes have the same version, every clinic must pick the same one, so the name \
         of the clinic decides (Lamport 1978).",
        "n=2&latency=constant&skip=all&do=0.delay.A-B.1.9ms~5ms.write.A.latex~5ms.write.B.iodine",
    ),
    Rule {
        off: Some(("mistake", "forgetful")),
        check: shortest_violation("n=2&r=1&w=2&off=save-first", WRITE, ONE_CRASH, DURABLE, 5),
        ..rule(
            "save-first",
            DURABLE,
            "An acknowledgement must survive a crash. For 20 years PostgreSQL took a failed flush \
             to disk for a good one and could lose confirmed data (Rebello and others 2020).",
            "n=1&skip=all&do=5ms.write.A.latex~20ms.crash.A~30ms.restart.A",
        )
    },
    Rule {
        enabling_setting: Some(("anti_entropy", "40ms")),
        ..rule(
            "compare",
            CONVERGED,
            "Copies that nobody reads are compared as well, so all become equal in the end (Demers \
             and others 1987).",
            "read_repair=off&anti_entropy=40ms&skip=all&do=2ms.split.A,B,C.D,E~\
             6ms.write.A.latex~90ms.heal",
        )
    },
];
