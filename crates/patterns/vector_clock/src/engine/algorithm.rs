//! The ids of the pseudocode's lines, and the rules that the learner can switch off, directly or
//! through a setting such as `mistake`. Each rule names the guarantee that it protects, and a run
//! that breaks that guarantee when the rule is off. The listing itself is in `text/pseudocode.rs`.

use crate::checks::guarantees::{CAUSAL, COMPLETE, CONVERGED, GROWS, ORDERED, OWNER, SAME};
use crate::{Delivery, Mistake, VectorClocks};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_CRASH, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub enum Line {
        MergeClock = "merge-clock",
        CountEvents = "count-events",
        SendClock = "send-clock",
        OnLike = "on-like",
        OwnEntry = "own-entry",
        AddOne = "add-one",
        CountApart = "count-apart",
        ShowLikes = "show-likes",
        OnSync = "on-sync",
        SendAgain = "send-again",
        OnState = "on-state",
        ByEntry = "by-entry",
        IfNews = "if-news",
        KeepLarger = "keep-larger",
        SendAck = "send-ack",
        AckThisState = "ack-this-state",
        NewEntry = "new-entry",
        OnComment = "on-comment",
        ShowInOrder = "show-in-order",
    }
}

/// Returns the lines that are disabled, whether by `off` or by another setting.
pub(crate) fn switched_off(lesson: &VectorClocks) -> Lines {
    let mistake = match lesson.mistake {
        Mistake::None => Lines::NONE,
        Mistake::CompareBySum => Line::ByEntry.into(),
        Mistake::Overwrite => Line::KeepLarger.into(),
        Mistake::ReuseSlot => Line::NewEntry.into(),
        Mistake::SharedSlot => Line::OwnEntry.into(),
    };
    let unless = |on: bool, line: Line| if on { Lines::NONE } else { line.into() };
    lesson
        .off
        .with(mistake)
        .with(unless(lesson.gossip.is_some(), Line::SendAgain))
        .with(unless(lesson.delivery == Delivery::Causal, Line::ShowInOrder))
}

impl VectorClocks {
    /// Whether the given line of the algorithm is enabled.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const TWO_LIKES: &str = "skip=all&do=10ms.like.S1.B~12ms.like.S2.C";
const LIKES: &[&str] = &["like.S1.B", "like.S2.C", "sync.S1", "sync.S2", "sync.S1"];
const REPLY: &[&str] = &["comment.S1.B.Where to", "comment.S2.C.To the lake"];

/// Every line that can be switched off. A rule's position is its bit in the value of `off`, so the
/// order must never change.
pub(crate) static RULES: [Rule; 10] = [
    rule(
        "merge-clock",
        ORDERED,
        "A second clock, which is not drawn, orders all events. Unless it is merged, a message and \
         its arrival look concurrent (Fidge 1988, Mattern 1989).",
        "skip=all&do=10ms.like.S1.B~20ms.sync.S1",
    ),
    rule(
        "count-events",
        ORDERED,
        "A second clock, which is not drawn, counts every event. Two events with the same clock \
         cannot be put in order (Lamport 1978).",
        "skip=all&do=10ms.like.S1.B~12ms.like.S1.C",
    ),
    Rule {
        off: Some(("mistake", "shared-slot")),
        check: shortest_violation(
            "gossip=off&off=own-entry",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            COMPLETE,
            2,
        ),
        ..rule(
            "own-entry",
            COMPLETE,
            "If two servers both write 1 into one entry, the larger of the two is 1, and a like is \
             gone (Shapiro and others 2011).",
            TWO_LIKES,
        )
    },
    rule(
        "count-apart",
        SAME,
        "A merge keeps the larger number, so a removed like comes back unless removals are counted \
         apart (Shapiro and others 2011, PN-counter).",
        "skip=all&do=10ms.like.S1.B~2s.unlike.S1.B",
    ),
    Rule {
        off: Some(("gossip", "off")),
        ..rule(
            "send-again",
            CONVERGED,
            "A single message can be lost, so a server must repeat its state until each neighbor \
             has it (Demers and others 1987).",
            TWO_LIKES,
        )
    },
    Rule {
        off: Some(("mistake", "compare-by-sum")),
        check: shortest_violation(
            "gossip=off&off=by-entry",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            CONVERGED,
            8,
        ),
        ..rule(
            "by-entry",
            CONVERGED,
            "A sum hides which server has counted: [1, 0] and [0, 1] both make 1. Only entry by \
             entry can a server see that neither is newer (Mattern 1989).",
            TWO_LIKES,
        )
    },
    Rule {
        off: Some(("mistake", "overwrite")),
        check: shortest_violation(
            "gossip=off&off=keep-larger",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            GROWS,
            4,
        ),
        ..rule(
            "keep-larger",
            GROWS,
            "A copy that replaces another erases its likes. The larger number of each entry keeps \
             them all, in any order of merging (Shapiro and others 2011).",
            TWO_LIKES,
        )
    },
    rule(
        "ack-this-state",
        CONVERGED,
        "An ACK says only that the neighbor has the copy that was sent. A like counted since then \
         still has to be sent (Almeida, Shoker and Baquero 2018).",
        "latency=constant&skip=all&do=10ms.like.S1.B~20ms.sync.S1~27ms.like.S1.C",
    ),
    Rule {
        off: Some(("mistake", "reuse-slot")),
        check: shortest_violation(
            "disk=lost&gossip=off&off=new-entry",
            &["like.S1.B", "sync.S1"],
            ONE_CRASH,
            OWNER,
            5,
        ),
        ..rule(
            "new-entry",
            OWNER,
            "A server that has forgotten its count starts lower, so its new likes look old. The \
             database Riak lost data this way (riak_kv issue 679, 2013).",
            "disk=lost&gossip=off&skip=all&do=10ms.like.S1.B~20ms.sync.S1~40ms.crash.S1~\
             60ms.restart.S1",
        )
    },
    Rule {
        off: Some(("causal", "off")),
        check: shortest_violation(
            "servers=3&gossip=off&off=show-in-order",
            REPLY,
            Bounds::NO_FAULTS_OR_TIMERS,
            CAUSAL,
            4,
        ),
        ..rule(
            "show-in-order",
            CAUSAL,
            "This rule concerns comments, not likes. Messages overtake each other, so without it \
             an answer can appear before its question (Birman, Schiper and Stephenson 1991).",
            "servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~\
             30ms.comment.S2.C.To the lake!",
        )
    },
];
