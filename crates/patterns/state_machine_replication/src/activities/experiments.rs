//! Raft's experiments and parameter sweeps, and the defaults of **Compare settings** and **Many
//! runs**. An experiment is a prepared run, given as a link. Some of those links are in
//! `checks/paper.rs` and `checks/lease_runs.rs`.

use crate::checks::{lease_runs, paper};
use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments. `Experiment::claim(n, …)` demonstrates claim `n`, one of the numbered
/// statements about the pattern. These entries are sorted by `n`. `Experiment::mistake` shows what
/// goes wrong when a rule of the algorithm is broken.
///
/// The times in these links rely on the following facts:
///
/// - With constant delays of 8 ms and fsyncs of 5 ms, the default seed elects Node C at 248 ms. All
///   nodes know that by 256 ms.
/// - A sensor's request is committed 21 ms after it reaches the leader.
/// - When the order of candidates matters, all timeouts are 200 ms, and clock rates set the order.
///   A clock at 200% times out after 100 ms.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "apart",
        "Without replication, only one of two nodes shuts down",
        "Only Node A listens to Sensor 1, so only Node A hears the alert. Watch the operator at \
         400 ms: Node A says that the machine is shut down, and Node B that it is running.",
        "replication=none&nodes=2&latency=constant&skip=all&\
         do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
    ),
    Experiment::claim(
        2,
        "same-order",
        "With replication, all nodes act in the same order",
        "Two sensors report at the same moment. Watch the logs: the leader puts both reports into \
         one order, and every node applies them in that order.",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         350ms.reading.S2.vibration.9~450ms.alert.S1~450ms.reading.S2.energy.40",
    ),
    Experiment::claim(
        3,
        "leader-crashes",
        "The leader crashes, and the alert is not lost",
        "Node C commits the alert, but its answer is lost and it crashes. Watch the sensor ask \
         again: the new leader answers that the alert has been applied.",
        "latency=constant&skip=all&do=350ms.alert.S1~0.drop.C-S1.1~396ms.crash.C~\
         1.3s.restart.C",
    ),
    Experiment::claim(
        4,
        "minority",
        "A minority commits nothing",
        "Node C is cut off with Node B. It appends an alert and cannot commit it. Watch its log \
         after 1.3 s, when the connections work again: the entry is replaced, and the sensor sends \
         the alert to the new leader.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    Experiment::claim(
        5,
        "catches-up",
        "A node that was down catches up from its log",
        "Node E is down when the alert comes. Watch it after its restart: it has the first entries \
         on its disk and is sent those that it lacks.",
        "latency=constant"
    ),
    Experiment::claim(
        5,
        "figure-7",
        "Raft paper, Figure 7: logs that differ are repaired",
        "The logs (a) to (f) of the Raft paper are those of Nodes A to F. Watch Node G from 2.73 s \
         on: it leads term 8, finds where each log agrees with its own, and repairs all six.",
        paper::FIGURE_7
    ),
    Experiment::claim(
        6,
        "snapshot",
        "A node that is too far behind is sent a snapshot",
        "When Node E restarts, the leader no longer has the entries that it lacks. Watch the \
         message InstallSnapshot: it brings the state of the machine instead.",
        "snapshot=3&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.E~450ms.reading.S1.temperature.72~520ms.reading.S1.temperature.73~\
         590ms.reading.S1.temperature.74~660ms.reading.S1.temperature.75~800ms.restart.E",
    ),
    Experiment::claim(
        7,
        "lost-log",
        "A node that has lost its log waits for repair",
        "Node E cannot read its log after its restart. Watch it tell the operator and take no \
         part. At 1 s it gets a new disk and is sent everything again.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.damage.E~\
         420ms.crash.E~500ms.restart.E~700ms.alert.S1~1s.repair.E",
    ),
    Experiment::claim(
        8,
        "answer-lost",
        "The answer is lost, and the alert is applied once",
        "The sensor gets no answer, so it sends the alert again. Watch the leader: it recognizes \
         the number of the request and repeats its answer.",
        "latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1"
    ),
    Experiment::claim(
        8,
        "alert-twice",
        "The alert arrives twice, and it is applied once",
        "The network delivers the alert a second time. Watch the leader: the request is already in \
         its log, so it appends nothing.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.alert.S1~\
         0.dup.S1-C.2",
    ),
    Experiment::claim(
        9,
        "narrow",
        "With similar timeouts, an election may have no winner",
        "The first leader crashes, and the others time out within a few milliseconds of each \
         other. Measure, with other seeds, shows how often no node wins when “Max. timeout” \
         changes.",
        "workload=election&prevote=off&check_quorum=off&latency=constant&\
         election_most=175ms",
    ),
    Experiment::claim(
        10,
        "no-prevote",
        "Without PreVote, a returning node deposes the leader",
        "While Node E is cut off it becomes a candidate again and again, and its term grows. Watch \
         Node C after 1.2 s: it has to give way to the later term, although all others follow it.",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~\
         1.2s.heal",
    ),
    Experiment::claim(
        10,
        "prevote",
        "With PreVote, a returning node disturbs no leader",
        "Node E asks whether it could win and gets no answer, so its term does not grow. Watch \
         Node C after 1.2 s: it goes on leading.",
        "check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~1.2s.heal",
    ),
    Experiment::claim(
        11,
        "figure-8",
        "Raft paper, Figure 8: a majority's entry is replaced",
        "Figure 8 of the Raft paper, (a) to (d). In term 4 a majority has entry 2, which is of \
         term 2, and Node A does not commit it. Watch term 5: Node E replaces that entry.",
        paper::FIGURE_8_D
    ),
    Experiment::claim(
        11,
        "figure-8-own",
        "Raft paper, Figure 8 (e): an entry of its own term",
        "Figure 8 (e). An entry of term 4 reaches a majority before Node A crashes. That commits \
         entry 2 as well. Watch Node E ask for votes: it can no longer win.",
        paper::FIGURE_8_E
    ),
    Experiment::claim(
        12,
        "cost",
        "A commit costs a round trip and a write to disk",
        "It takes 21 ms from the leader's log to the commit: 8 ms there, 5 ms for the disk and 8 \
         ms back. Set “Scripted events” to nonstop readings, and vary the nodes under Measure.",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         450ms.reading.S1.temperature.72~550ms.reading.S1.temperature.73",
    ),
    Experiment::claim(
        12,
        "cost-nine",
        "With nine nodes, a commit takes as long",
        "Every message takes 8 ms here, so a larger majority is no slower to answer. Watch the \
         leader at 474 ms: it writes to 8 followers instead of 4.",
        "nodes=9&latency=constant&skip=all&do=450ms.reading.S1.temperature.71~\
         550ms.reading.S1.temperature.72~650ms.reading.S1.temperature.73",
    ),
    Experiment::claim(
        13,
        "majority",
        "Three of five nodes can go on, two cannot",
        "With 2 nodes down, the alert is answered. With 3 down, nothing is committed and the \
         leader steps down. Watch the sensor after 1.6 s, when a node restarts: it gets its \
         answer.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.crash.A~\
         400ms.crash.B~440ms.alert.S1~600ms.crash.D~650ms.reading.S1.temperature.60~\
         1.6s.restart.A",
    ),
    Experiment::claim(
        14,
        "subscribers",
        "Subscribers get committed changes in order",
        "The database is down while the machine is shut down and reset. Watch it after its restart \
         at 900 ms: it gets the events that it missed, one after the other.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.90~450ms.crash.DB~\
         480ms.alert.S1~600ms.reset.OP~900ms.restart.DB~1.3s.unsubscribe.OP~1.4s.alert.S1",
    ),
    Experiment::mistake(
        "vote-on-disk",
        "Broken rule: a node does not save its vote",
        "Node B votes for Node A, crashes and has forgotten it. Watch its second vote, for Node C: \
         now two nodes lead the same term.",
        "mistake=forget-vote&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=100ms.crash.B~150ms.restart.B~0.delay.C-B.1.23ms~220ms.crash.B~222ms.restart.B~\
         227ms.cut.A-C",
    ),
    Experiment::mistake(
        "own-term",
        "Broken rule: a leader counts copies of old entries",
        "Figure 8 of the Raft paper. In term 4 Node A considers entry 2 committed, because a \
         majority has it. Watch term 5: Node E replaces it all the same.",
        paper::FIGURE_8_MISTAKE
    ),
    Experiment::mistake(
        "compare-logs",
        "Broken rule: nodes vote without comparing logs",
        "Node A was down when the alert was committed, and it is elected all the same. Watch the \
         log of Node B: the alert is cut off.",
        "mistake=no-check&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~260ms.crash.C~\
         261ms.restart.A~261ms.clock.A.0,400%~340ms.clock.A.0,100%",
    ),
    Experiment::mistake(
        "disk-first",
        "Broken rule: a node answers before it has saved",
        "Node B says that it has the alert and crashes while its disk is writing. Watch the \
         leader: it commits an entry that only its own disk has.",
        "mistake=early-answer&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~235ms.crash.B",
    ),
    Experiment::mistake(
        "cut-on-conflict",
        "Broken rule: every message cuts the log",
        "A slow heartbeat from before the alert arrives after it. Watch the log of Node B at 300 \
         ms: the committed alert is cut off.",
        "mistake=truncate&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~0.delay.C-B.4.100ms~\
         200ms.alert.S1~220ms.crash.A",
    ),
    Experiment::mistake(
        "committed-only",
        "Broken rule: a node applies uncommitted entries",
        "Node C is cut off with Node B and shuts its machine down at once. Watch what becomes of \
         the alert after 1.3 s: it is replaced, and the other nodes have never applied it.",
        "mistake=uncommitted&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    Experiment::mistake(
        "apply-once",
        "Broken rule: a repeated request is not recognized",
        "The answer is lost, so the sensor sends the alert again. Watch the log: the alert is in \
         it twice, and every node applies both entries.",
        "mistake=no-sessions&latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1",
    ),
    Experiment::mistake(
        "ask-before-read",
        "Broken rule: a leader answers reads at once",
        "Node C does not know that another node has taken over. Watch the read at 1.4 s: it says \
         that the machine is running, long after the others have shut it down.",
        "mistake=local-read&check_quorum=off&latency=constant&skip=all&do=320ms.read.OP~\
         400ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~900ms.alert.S2~1.4s.read.OP",
    ),
    Experiment::claim(
        15,
        "replace",
        "A new member is added, and a crashed one is removed",
        "Node B has crashed for good, and Node D stands by. Watch Node D from 500 ms on: it copies \
         the log, then it votes. Only when that is committed does Node B lose its vote.",
        "nodes=4&standby=1&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.B~500ms.add.C.D~500ms.remove.C.B~800ms.alert.S1",
    ),
    Experiment::claim(
        15,
        "leaves",
        "A leader removes itself",
        "Node C leads and is asked to remove itself. Watch it from 400 ms on: it commits that \
         entry without counting its own vote, and steps down. The others elect a new leader.",
        "latency=constant&skip=all&do=400ms.remove.C.C~900ms.alert.S1"
    ),
    Experiment::claim(
        16,
        "disturbs",
        "A removed node deposes the leader",
        "Node E is removed and never hears of it, because no leader writes to it any longer. Watch \
         it become a candidate: its later term ends the term of a leader that all others follow.",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1",
    ),
    Experiment::claim(
        16,
        "undisturbed",
        "With PreVote and CheckQuorum, a removed node is harmless",
        "Node E asks whether it could win. Watch the answers: the others hear a leader, so they \
         would not vote for it, and their terms stay as they are. Proofs, under Guarantees, \
         try this in every order.",
        "latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1"
    ),
    Experiment::mistake(
        "removed-stands",
        "Broken rule: a removed node skips the PreVote",
        "Node C is removed at 307 ms and gets no more heartbeats, so it becomes a candidate. Watch \
         Node A at 477 ms: without PreVote and CheckQuorum, one RequestVote ends its term.",
        paper::REMOVED_CAMPAIGNS
    ),
    Experiment::mistake(
        "gap",
        "Broken rule: a new node votes with an empty log",
        "Node B is down, so nothing is committed without Node D, which has just been added and has \
         to copy the whole log. Watch the sensor after 1.55 s: it waits 279 ms for an answer, not \
         37 ms.",
        paper::EMPTY_LOG
    ),
    Experiment::mistake(
        "added-at-once",
        "Broken rule: a single node adds a second one at once",
        "Node A is the only voter, so it commits by itself. Watch it add Node B at 299 ms: from \
         then on it needs both votes, and commits nothing until Node B has copied the log.",
        paper::ADDED_AT_ONCE
    ),
    Experiment::mistake(
        "disjoint",
        "Broken rule: two nodes are added at once",
        "Nodes C, D and E are a majority of the 5 new voters, and A and B of the 3 old ones \
         (Figure 4.3 of Ongaro's thesis). Watch Node B at 679 ms: it leads without the alert \
         that Node C has committed.",
        paper::FIGURE_4_3_MISTAKE
    ),
    Experiment::mistake(
        "two-removed",
        "Broken rule: two nodes are removed at once",
        "No message tells Nodes B and C that they are removed. Node A is the only voter left and \
         commits alone. Watch Node B: the vote of Node C is enough for it to lead, and it lacks \
         what Node A has committed.",
        paper::TWO_REMOVED
    ),
    Experiment::mistake(
        "two-changes",
        "Broken rule: a new leader changes the voters at once",
        "Node A has removed Node D, and Node C has removed Node A. Neither knows of the other, and \
         2 of 3 votes are enough for each. Watch Node A lead again: it lacks what Node C has \
         committed.",
        paper::TWO_CHANGES_MISTAKE
    ),
    Experiment::claim(
        17,
        "read-index",
        "Without a lease, a read costs a round of messages",
        "Watch the read at 400 ms: Node C asks all other nodes whether they still follow it, and \
         answers when a majority has said so.",
        "latency=constant&skip=all&do=400ms.read.OP"
    ),
    Experiment::claim(
        17,
        "read-lease",
        "With a lease, a read costs no message between the nodes",
        "Watch the read at 400 ms: Node C answers it at once. A majority has answered its last \
         heartbeat, so no other node can be elected for a while.",
        "reads=lease&latency=constant&skip=all&do=400ms.read.OP"
    ),
    Experiment::claim(
        18,
        "slow-leader",
        "A slow clock keeps the lease too long: a stale read",
        "Node C is cut off, and its clock runs at 40%. Watch the read at 625 ms: Node C still \
         counts on its lease and says that the machine is running. Node D has shut it down.",
        lease_runs::SLOW_LEADER
    ),
    Experiment::claim(
        18,
        "slow-leader-allowed",
        "The same clock, allowed for: no stale read",
        "The lease allows for a clock that is 60% slower, so it is over in time. Watch Node C \
         after 625 ms: it asks the others first and gets no answer, so the operator asks Node D.",
        lease_runs::SLOW_LEADER_ALLOWED
    ),
    Experiment::mistake(
        "wait-after-restart",
        "Broken rule: a restarted node votes at once",
        "Node B has just answered Node C, and a restart makes it forget that. Watch it vote for \
         Node A at 633 ms: Node C still has a lease, and its answer at 703 ms is stale.",
        lease_runs::RESTARTED_MISTAKE
    ),
    Experiment::mistake(
        "lease-start",
        "Broken rule: a lease is counted from the answers",
        "The answer of Node B to a heartbeat takes 320 ms. Watch Node C at 675 ms: it begins a new \
         lease, although Node A leads by now. Its next answer is stale.",
        lease_runs::LATE_ANSWER_MISTAKE
    ),
    Experiment::mistake(
        "lease-margin",
        "Broken rule: a lease leaves no margin for drift",
        "The clock of Node C runs at 40%, but its lease is not shortened to allow for that. Watch \
         the read at 625 ms: the lease has not expired yet, so the answer is stale.",
        lease_runs::SLOW_LEADER_MISTAKE
    ),
    Experiment::claim(
        19,
        "false-alert",
        "Does consensus check that an alert is correct?",
        "Sensor 1 reports 20 °C, and 80 ms later a faulty sensor, Sensor 2, raises a heat alert. \
         Watch the logs and the machine from 400 ms on.",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.20~400ms.alert.S2~\
         600ms.read.OP",
    ),
    Experiment::claim(
        19,
        "unheard-alert",
        "Does consensus notice an alert that never arrives?",
        "Sensor 1 is cut off from all five nodes when the machine overheats. Watch the logs, and \
         the answer that the operator gets after 800 ms.",
        "latency=constant&skip=all&do=0.cut.S1-A,B,C,D,E~400ms.alert.S1~800ms.read.OP",
    ),
];

/// Headings that group the experiments, each keyed by the id of its first experiment.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase("apart", "One order on every node", "Watch the logs, and the State column beside them."),
    phrase("catches-up", "Repairing a log", "The leader brings every follower's log in line."),
    phrase("answer-lost", "Retries", "A request ID keeps a retry from being applied twice."),
    phrase("narrow", "Elections", "The ring around a node is its election timer."),
    phrase(
        "figure-8",
        "Commits and their cost",
        "The count under the logs shows how many copies the leader knows of.",
    ),
    phrase("vote-on-disk", "Broken rules", "Each run switches off one line of the algorithm."),
    phrase(
        "replace",
        "Membership changes",
        "To try your own, raise “Nodes” and “Nodes that stand by” in Settings. Then click \
         the leader.",
    ),
    phrase(
        "removed-stands",
        "Membership changes that go wrong",
        "Each run switches off a rule that makes adding or removing a node safe.",
    ),
    phrase("read-index", "Reads and leases", "“Before a read” sets how a leader answers."),
    phrase(
        "false-alert",
        "Agreement and truth",
        "The nodes work correctly, but a sensor does not.",
    ),
];

/// The setting to compare and the run to measure by default.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("replication"), many_runs_query: "workload=election" };

/// Sweeps over many seeds: elections compared with theory, and the cost of consensus.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "election",
        title: "How far apart election timeouts should be",
        watch: "The leader crashes, and nodes that time out before they hear of the first \
                candidate run as well. A wider range has fewer elections without a winner, a \
                narrower one has its first candidate sooner. Theory assumes constant delays and no \
                PreVote (Ongaro 2014, chapter 9).",
        claim_number: 9,
        base_query: "workload=election&latency=constant&delay=10ms&prevote=off&election=150ms",
        over: "election_most",
        values: &["180ms", "200ms", "225ms", "250ms", "300ms", "400ms", "600ms", "900ms"],
        x_scale: AxisScale::Log,
        declared_series: &[
            Setting { name: "3 nodes", link: "nodes=3" },
            Setting { name: "5 nodes", link: "nodes=5" },
            Setting { name: "9 nodes", link: "nodes=9" },
        ],
        plots: &[Plot::share("split_share"), Plot::of("election_ms")],
        seeds: 80,
    },
    Sweep {
        name: "commit",
        title: "What a commit costs with more nodes",
        watch: "An entry is committed when the fastest half of the other nodes have written it. If \
                delays differ, a larger half waits for slower nodes. The number of messages grows \
                with the nodes.",
        claim_number: 12,
        base_query: "workload=steady&sensors=1&delay=5ms&election=1s",
        over: "nodes",
        values: &["1", "2", "3", "5", "7", "9"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "constant", link: "latency=constant" },
            Setting { name: "uniform", link: "latency=uniform" },
            Setting { name: "exponential", link: "latency=exponential" },
        ],
        plots: &[Plot::of("commit_ms"), Plot::of("messages")],
        seeds: 10,
    },
];
