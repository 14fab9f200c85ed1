//! Chapter 3: a partition cuts the leader off from the majority.

use super::chapters::LOGS;
use crate::checks::paper::{FIGURE_7, FIGURE_8_D};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{GUIDED, cue};

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
            400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
            1.3s.heal",
    cues: &[GUIDED],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "fresh-cluster",
            0,
            "The same cluster, from the start",
            "Five followers start again with empty logs. This time no node will crash, but the \
             network between them will fail.",
        )
        .with_cues(&[cue::FRESH_START])
        .lasting()
        .with_focus(LOGS),
        Part::new(
            "all-is-well",
            80,
            "A leader and two entries",
            "[[Node C]] is elected leader of [[term 1]]. It commits its no-op, and then a reading \
             of 71\u{a0}°C from [[Sensor 1]].",
        )
        .with_focus(&["node-C"]),
        Part::new(
            "partition",
            86,
            "The network splits",
            "The network splits in two, which is called a partition. [[Node C]] still leads, but \
             it can reach only [[Node B]] and [[Sensor 1]]. Its heartbeats to the other three \
             nodes are lost.",
        )
        .with_focus(&["crack"]),
        Part::new(
            "minority-stuck",
            97,
            "An alert on the smaller side",
            "The machine [[overheats]]. [[Node C]] appends the alert, but only [[Node B]] receives \
             it. [[2 of 5]] is not a majority, so no node acts.",
        )
        .with_focus(&["machine", "logs"]),
        Part::new(
            "two-leaders",
            151,
            "An election on the larger side",
            "The majority elects [[Node D]] for [[term 2]]. [[Node C]] still leads [[term 1]], but \
             its alert is stuck at [[2 of 5]]. There are two leaders, and only one can commit.",
        )
        .with_focus(&["node-C", "node-D"])
        .with_detail(
            "If both leaders could confirm writes, that would be a split brain. Raft prevents it \
             because a commit needs a majority, and at most one side of a partition has one.",
        ),
        Part::new(
            "gives-up",
            210,
            "The old leader counts its replies",
            "[[Node C]] gets replies only from [[Node B]]. Together they are [[2 of 5]], not a \
             majority, so [[Node C]] steps down. This rule, called CheckQuorum, is an addition to \
             basic Raft.",
        )
        .with_focus(&["node-C"])
        .with_cues(&[cue::STEPS_DOWN])
        .with_quiz(Quiz {
            question: "The network heals. What happens to entry 3, the alert, on Nodes B and C?",
            options: &["It is overwritten", "It is committed", "It moves to the end of the log"],
            answer: 0,
            reason: "The new leader has a different entry 3, and followers copy the leader's log. \
                     The alert appears as entry 5 only because the sensor sends it again.",
        })
        .with_detail(
            "In basic Raft, Node C would lead until it heard of a higher term. That is safe, \
             because it cannot commit, but its clients would keep waiting. With CheckQuorum, it \
             stops taking their requests. Here the sensor tries other nodes, but cannot reach the \
             new leader.",
        ),
        Part::new(
            "heals",
            335,
            "The network heals",
            "[[Node D]] can now send its log to [[Node B]] and [[Node C]]. They overwrite their \
             entry 3, the old alert. Raft allows this because that entry was [[never committed]].",
        )
        .with_focus(LOGS)
        .with_cues(&[cue::OVERWRITTEN])
        .with_detail(
            "Each AppendEntries names the index and term of the entry before the new ones. A \
             follower that lacks that entry rejects the message, and the leader tries an earlier \
             one. This is the consistency check. Here the logs agree up to entry 2, so only what \
             follows is replaced. Figure 7 of the Raft paper shows logs that differ more. In \
             Figure 8, an entry from an earlier term is replaced although a majority stores it.",
        )
        .with_runs(&[
            ("See six logs repaired (Figure 7)", FIGURE_7),
            ("See an old entry replaced (Figure 8)", FIGURE_8_D),
        ]),
        Part::new(
            "retry",
            366,
            "The sensor's retry",
            "[[Sensor 1]] got no reply, so it kept sending the alert. Try 4 reaches the new \
             leader and is committed as entry 5. The machine is [[shut down]] after overheating \
             for 945\u{a0}ms.",
        )
        .with_focus(&["machine", "logs"])
        .with_cues(&[cue::TRIES]),
        Part::new(
            "consistency-first",
            366,
            "Living with the limit",
            "During a partition, only the majority can commit, so sensors retry until they reach \
             it. Each request has an ID, and every retry uses the same ID. A repeated request is \
             applied only once.",
        )
        .with_focus(&["sensor-1"])
        .with_cues(&[cue::SAME_ID])
        .with_detail(
            "Without IDs, a request whose reply was lost would be applied twice. The minority \
             gives no answer rather than a wrong one. This choice is called consistency over \
             availability.",
        )
        .with_runs(&[
            (
                "See a retry applied once",
                "latency=constant&skip=all&do=0.drop.C-S1.1~\
                 400ms.split.A,E.B,C,D,S1,S2,ES,DB,OP~420ms.alert.S1&at=219",
            ),
            (
                "Let the sensor reach the majority",
                "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
                 400ms.split.B,C.A,D,E,S1,S2,ES,DB,OP~420ms.alert.S1~1.3s.heal",
            ),
        ]),
    ],
};
