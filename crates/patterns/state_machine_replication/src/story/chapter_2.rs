//! Chapter 2: Raft keeps five nodes consistent.

use super::chapters::LOGS;
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{GUIDED, TIMER, cue};

pub(super) const PATTERN: Chapter = Chapter {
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
