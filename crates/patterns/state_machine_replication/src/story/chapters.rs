//! The three chapters of the Raft story, with their runs, texts and quiz questions, plus the
//! suggested experiments and the settings that appear above the scene.
//!
//! In the first chapter, two nodes disagree because they do not replicate their inputs. In the
//! second, Raft keeps five nodes consistent. In the third, a partition cuts the leader off from the
//! majority.

use crate::checks::paper::{FIGURE_7, FIGURE_8_D};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};
use crate::scene::{GUIDED, TIMER, cue};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("replication", "Replication"), ("nodes", "Nodes"), ("election", "Min. timeout")],
    value_names: &[("raft", "Raft"), ("none", "None")],
    words: &[
        Word::node("Node A", Color::Ink, "A"),
        Word::node("Node B", Color::Ink, "B"),
        Word::node("Node C", Color::Ink, "C"),
        Word::node("Node D", Color::Ink, "D"),
        Word::node("Node E", Color::Ink, "E"),
        Word::node("Sensor 1", Color::Ink, "S1"),
        Word::node("Sensor 2", Color::Ink, "S2"),
        Word::node("operator", Color::Id(2), "OP"),
        Word::new("term 1", Color::Id(0)),
        Word::new("term 2", Color::Id(1)),
        Word::new("AppendEntries", Color::Id(0)),
        Word::new("no-op", Color::Id(0)),
        Word::new("running", Color::Answer),
        Word::new("shut down", Color::Ink),
        Word::new("overheats", Color::Bad),
        Word::new("3 of 5", Color::Answer),
        Word::new("2 of 5", Color::Warn),
        Word::new("never committed", Color::Bad),
    ],
    suggested: &["leader-crashes", "majority", "false-alert"],
};

const LOGS: &[&str] = &["logs"];
const MACHINE: &[&str] = &["machine"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "replication=none&nodes=2&latency=constant&skip=all&\
            do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
    cues: &[GUIDED],
    hidden_settings: &["replication"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "two-nodes",
            0,
            "Two nodes, one machine",
            "Two nodes control a factory machine, so that one can take over if the other fails. \
             [[Node A]] listens to [[Sensor 1]], and [[Node B]] listens to [[Sensor 2]].",
        )
        .with_cues(&[cue::TWO_NODES])
        .lasting()
        .with_focus(&["node-A", "node-B"]),
        Part::new(
            "first-reading",
            2,
            "A sensor reports",
            "[[Sensor 1]] reports 71\u{a0}°C to [[Node A]]. That is a normal temperature, so both \
             nodes still say that the machine is [[running]].",
        )
        .with_focus(&["sensor-1", "node-A"]),
        Part::new(
            "overheats",
            5,
            "The machine overheats",
            "The machine [[overheats]], and [[Sensor 1]] sends an alert. A node that receives an \
             alert shuts the machine down.",
        )
        .with_focus(MACHINE)
        .with_quiz(Quiz {
            question: "The alert is about to arrive. What will Node B say about the machine then?",
            options: &["It is shut down", "Its state is unknown", "It is running"],
            answer: 2,
            reason: "Node B receives no alert, and nothing tells it that it has missed one.",
        }),
        Part::new(
            "one-hears",
            6,
            "The alert arrives",
            "[[Node A]] receives the alert and shuts the machine down. [[Node B]] never hears \
             about it, so it still says [[running]].",
        )
        .with_focus(LOGS),
        Part::new(
            "operator-asks",
            13,
            "The operator checks the machine",
            "The [[operator]] asks both nodes. [[Node A]] says [[shut down]], and [[Node B]] says \
             [[running]]. Both nodes work correctly, but they have heard different things.",
        )
        .with_focus(&["operator"]),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[GUIDED],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "same-inputs",
            0,
            "Same inputs, same order",
            "Five nodes run the same program. Each keeps a log, a numbered list of inputs. If \
             their logs match, they reach the same state. The Raft algorithm elects a leader to \
             choose the order.",
        )
        .with_focus(LOGS)
        .with_cues(&[TIMER, cue::SAME_LOG])
        .lasting()
        .with_detail(
            "Agreeing on one order despite failures is called consensus. Raft is a consensus \
             algorithm.",
        ),
        Part::new(
            "candidate",
            15,
            "A candidate asks for votes",
            "Each node has an election timer of random length. The timer of [[Node C]] runs out \
             first, so it becomes a candidate and asks for votes. Each election opens a new \
             period, here [[term 1]].",
        )
        .with_focus(&["node-C"])
        .with_cues(&[TIMER, cue::VOTING])
        .lasting()
        .with_detail(
            "The timers are random so that two nodes seldom become candidates at once. A \
             candidate votes for itself and sends RequestVote messages. Before that, it asks the \
             others whether it could win (PreVote). So a node that reconnects cannot unseat a \
             working leader.",
        ),
        Part::new(
            "elected",
            20,
            "The votes are counted",
            "[[Node C]] wins with [[3 of 5]] votes, a majority. Each node votes once per term, so \
             there is only one winner. It logs an empty entry, the [[no-op]], to mark its term.",
        )
        .with_focus(&["node-C"])
        .with_cues(&[cue::NO_OP])
        .lasting()
        .with_detail(
            "No-op is short for no operation. An earlier leader may have crashed before it had \
             copied its last entries. The new leader sends those leftover entries along with its \
             no-op.",
        ),
        Part::new(
            "through-the-log",
            85,
            "Every input goes through the log",
            "[[Sensor 1]] reports 71\u{a0}°C. The leader logs it and copies it to the other nodes, \
             its followers. An entry from the leader's own term is committed once a majority \
             stores it, and never changes again.",
        )
        .with_focus(LOGS)
        .with_cues(&[cue::ROUTINE])
        .lasting()
        .with_detail(
            "A majority is not enough for an entry from an earlier term. That entry is committed \
             only together with a later one from the leader's own term, such as its no-op. The \
             small dots are heartbeats and their replies. A heartbeat tells a follower that the \
             leader is alive. A request that only reads the machine's state is not logged. Before \
             answering it, the leader asks a majority whether it still leads, because it may have \
             been replaced without knowing it.",
        ),
        Part::new(
            "follower-crashes",
            90,
            "A follower crashes",
            "[[Node E]] crashes, but the other four are still a majority. Five nodes survive two \
             crashes. A sixth node would not help, because a majority would then be four. So \
             clusters usually have odd sizes.",
        )
        .with_cues(&[cue::ODD_SIZE])
        .lasting()
        .with_focus(&["node-E"])
        .with_detail(
            "With three of five nodes down, nothing more is committed. More nodes make a cluster \
             safer, not faster.",
        ),
        Part::new(
            "replicates",
            106,
            "The leader replicates the alert",
            "The machine [[overheats]]. The leader logs the alert as entry 3 and sends it to each \
             follower in a message called [[AppendEntries]]. No node acts on the alert until it is \
             committed.",
        )
        .with_focus(&["machine", "node-C"])
        .with_cues(&[cue::APPENDING])
        .lasting()
        .with_quiz(Quiz {
            question: "Node E is down. How many nodes must store the alert before the leader acts \
                       on it?",
            options: &["Only the leader", "Three nodes", "All four that run", "All five nodes"],
            answer: 1,
            reason: "Three is a majority of five. It is enough because any two majorities share a \
                     node, so every later election includes a node that has the alert.",
        }),
        Part::new(
            "majority-commits",
            127,
            "The copies are counted",
            "The leader knows that [[3 of 5]] nodes, including itself, have stored the alert. That \
             is a majority, so the alert is committed. Only now does the leader apply it and shut \
             the machine down.",
        )
        .with_focus(&["machine", "logs"])
        .with_cues(&[cue::CONFIRMED])
        .lasting()
        .with_detail(
            "Sensor 2 sent a reading at almost the same time. It reached the leader after the \
             alert, so it is entry 4 in every log. A commit costs one round trip to a majority \
             and one write to disk (fsync).",
        ),
        Part::new(
            "same-state",
            178,
            "The followers catch up",
            "The followers learn that the alert is committed, and apply it too. [[Node E]] \
             restarts and gets the two entries it missed. All five nodes have the same log, so \
             all say [[shut down]].",
        )
        .with_focus(LOGS)
        .with_cues(&[cue::RESTARTED])
        .with_detail(
            "Node E rejects the first heartbeat, because it lacks the entry that the heartbeat \
             names (the consistency check). The leader then sends everything after Node E's last \
             entry. Logs cannot grow forever, so nodes replace old entries with a saved copy of \
             their state, a snapshot. A node that has missed those entries gets the snapshot \
             instead.",
        ),
        Part::new(
            "leader-fails",
            279,
            "The leader crashes",
            "A leader sends regular heartbeats, which reset the election timers. Now [[Node C]] \
             crashes, so the heartbeats stop and a reading is lost. The timer of [[Node A]] runs \
             out 237\u{a0}ms after its last heartbeat.",
        )
        .with_focus(&["node-C", "node-A"])
        .with_cues(&[TIMER, cue::SILENCE])
        .with_detail(
            "A follower cannot tell a crashed leader from a slow one, so it relies on its timer. \
             Here a heartbeat is sent every 50\u{a0}ms, and a timer runs for 150 to 300\u{a0}ms, \
             so one lost heartbeat starts no election. Shorter timers would replace a crashed \
             leader sooner, but would raise more false alarms.",
        ),
        Part::new(
            "new-leader",
            312,
            "The next election",
            "[[Node A]] wins [[term 2]] with [[3 of 5]] votes. A node never votes for a candidate \
             whose log is behind its own. So the winner always has every committed entry.",
        )
        .with_focus(&["node-A"])
        .with_cues(&[cue::UP_TO_DATE])
        .with_detail(
            "To compare two logs, a voter looks at their last entries. The higher term is ahead, \
             and with equal terms the longer log is ahead. Sensor 1 got no reply to its lost \
             reading, so it sends it again to the new leader.",
        ),
    ],
};

const LIMIT: Chapter = Chapter {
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
