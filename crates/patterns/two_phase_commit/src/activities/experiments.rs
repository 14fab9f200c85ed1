//! The experiments, and the sweeps that plot a transfer's cost and duration against the number of
//! participants. Also the defaults of **Compare settings** and **Many runs**.

use crate::engine::algorithm;
use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments. Each is a link that demonstrates one of the pattern's numbered claims (`claim`)
/// or shows what goes wrong when a rule is disabled (`mistake`).
///
/// The fault times in the links follow the timeline of the default transfer, with constant delays
/// of 10 ms and forced writes of 10 ms. The transfer is requested at 5 ms. PREPARE arrives at 15,
/// PREPARED is durable at 25, and YES arrives at 35. COMMIT is durable at the coordinator at 45. It
/// reaches the participants at 55 and is durable there at 65. Their acknowledgments arrive at 75.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "both-yes",
        "Both nodes vote yes, so both commit",
        "Watch the order: each node saves PREPARED before it votes, and the coordinator saves \
         COMMIT before it tells the nodes. Then $1,000 moves from A to B.",
        "latency=constant",
    ),
    Experiment::claim(
        2,
        "one-no",
        "One account holds too little, so no account changes",
        "The transfer is $3,000, but A holds $2,500. Watch Node 1 vote no, and Node 2 give up what \
         it had prepared.",
        "latency=constant&amount=3000",
    ),
    Experiment::claim(
        3,
        "no-protocol",
        "Without a protocol, a crash loses $1,000",
        "The coordinator crashes after the debit and before the credit. It has written nothing \
         down, so the audit at 400 ms finds $1,000 less.",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    ),
    Experiment::claim(
        3,
        "same-crash",
        "With two-phase commit, the same crash loses nothing",
        "Without a protocol, a crash of the coordinator in mid-transfer loses $1,000. Watch its \
         restart at 300 ms: the log says what is left to do, and the audit finds all the money.",
        "latency=constant&do=20ms.crash.C.0~300ms.restart.C~500ms.audit.C",
    ),
    Experiment::claim(
        4,
        "node-crashes",
        "A node crashes while it prepares, so both abort",
        "The vote of Node 2 never comes. The coordinator has promised nothing yet, so it aborts \
         when the time for votes is up.",
        "latency=constant&do=20ms.crash.N2~500ms.restart.N2",
    ),
    Experiment::claim(
        4,
        "vote-never-leaves",
        "A node crashes between its record and its vote",
        "PREPARED is on the disk of Node 2, but its YES never leaves. Watch its restart at 500 ms: \
         it is in doubt, asks, and is told to abort.",
        "latency=constant&do=20ms.crash.N2.0~500ms.restart.N2",
    ),
    Experiment::claim(
        5,
        "blocked",
        "The coordinator crashes, and both nodes are stuck",
        "Both nodes have voted yes. Watch them ask again and again: neither may decide, and both \
         accounts stay locked.",
        "latency=constant&do=30ms.crash.C",
    ),
    Experiment::claim(
        6,
        "none-told",
        "COMMIT is on disk, but no node has been told",
        "The coordinator crashes between the record and its first message. At 400 ms it reads \
         COMMIT in its log and tells both nodes.",
        "latency=constant&do=20ms.crash.C.0~400ms.restart.C",
    ),
    Experiment::claim(
        6,
        "one-told",
        "COMMIT is on disk, and one node has been told",
        "The coordinator crashes between its two messages. Node 1 commits, and Node 2 stays in \
         doubt until the coordinator is back at 400 ms.",
        "latency=constant&do=20ms.crash.C.1~400ms.restart.C",
    ),
    Experiment::claim(
        6,
        "nothing-saved",
        "No decision is on disk, so the answer is ABORT",
        "The coordinator restarts with an empty log. It may answer ABORT, because it has never \
         told a node to commit.",
        "latency=constant&do=30ms.crash.C~400ms.restart.C",
    ),
    Experiment::claim(
        7,
        "lost-vote",
        "A vote is lost, so both nodes abort",
        "The coordinator has one vote of two. It has promised nothing yet, so it aborts when the \
         time for votes is up.",
        "latency=constant&do=0.drop.N2-C.1",
    ),
    Experiment::claim(
        7,
        "lost-decision",
        "A decision is lost, so the node asks for it",
        "COMMIT does not reach Node 2. Watch the node at 125 ms: it does not guess, but asks the \
         coordinator.",
        "latency=constant&do=0.drop.C-N2.2",
    ),
    Experiment::claim(
        8,
        "two-transfers",
        "Two transfers of $1,500 cannot share $2,500",
        "Transfer 2 has to wait until Transfer 1 is decided. Then Node 1 checks it against the \
         money that is left, and votes no.",
        "latency=constant&concurrent=2&amount=1500",
    ),
    Experiment::claim(
        9,
        "peer-knows",
        "Asking another node helps if it knows the decision",
        "The coordinator has told only Node 1 when it crashes. Watch Node 2 ask Node 1, and \
         commit.",
        "protocol=cooperative&latency=constant&do=20ms.crash.C.1",
    ),
    Experiment::claim(
        9,
        "peer-has-not-voted",
        "Asking another node helps if it has not voted yet",
        "The request to Node 2 was lost, so Node 2 has promised nothing. When Node 1 asks, Node 2 \
         aborts, and can never vote yes later.",
        "protocol=cooperative&latency=constant&do=0.drop.C-N2.1~30ms.crash.C",
    ),
    Experiment::claim(
        9,
        "peers-in-doubt",
        "Asking does not help if all nodes are in doubt",
        "Each node learns only that the other one does not know, either. Both have to wait as long \
         as the coordinator is down.",
        "protocol=cooperative&latency=constant&do=30ms.crash.C",
    ),
    Experiment::claim(
        10,
        "three-phase",
        "Three-phase commit goes on without the coordinator",
        "Watch Node 1 take over after 0.4 s. No node was told to get ready, so none can have \
         committed, and it is safe to abort.",
        "protocol=three-phase&latency=constant&do=30ms.crash.C",
    ),
    Experiment::claim(
        10,
        "three-phase-split",
        "Three-phase commit disagrees when the network splits",
        "Node 2 is cut off at 50 ms, and each side takes the other for crashed. Watch Node 1 \
         commit and Node 2 abort.",
        "protocol=three-phase&latency=constant&do=50ms.split.C,N1.N2~1.5s.heal",
    ),
    Experiment::claim(
        11,
        "six-nodes",
        "With six nodes, a transfer takes 24 messages",
        "Each node takes part in 4 messages and forces 2 records to disk. The coordinator forces 1 \
         more, which makes 13.",
        "participants=6",
    ),
    Experiment::claim(
        11,
        "presumed-abort",
        "With presumed abort, an abort costs less",
        "The coordinator forces no ABORT to disk, and no node acknowledges it. Compare the \
         messages with those of the basic protocol.",
        "protocol=presumed-abort&latency=constant&amount=3000",
    ),
    Experiment::claim(
        11,
        "three-phase-cost",
        "Three-phase commit takes one more round trip",
        "Nothing goes wrong here. All the same, each node takes part in 6 messages instead of 4 \
         and forces 3 records instead of 2.",
        "protocol=three-phase&latency=constant",
    ),
    Experiment::claim(
        12,
        "waits-in-doubt",
        "A transfer waits behind an account in doubt",
        "Transfer 1 is in doubt, so both accounts stay locked. Watch Transfer 2 wait until the \
         coordinator is back at 2 s. Then change the time of the restart.",
        "latency=constant&concurrent=2&do=30ms.crash.C~2s.restart.C",
    ),
    Experiment::mistake(
        "log-then-vote",
        "Broken rule: a node votes before it saves PREPARED",
        "Node 2 votes yes, crashes, and remembers nothing. Account A pays, but B gets nothing.",
        "mistake=vote-early&latency=constant&force=30ms&seed=2&do=20ms.crash.N2~200ms.restart.N2",
    ),
    Experiment::mistake(
        "never-guess",
        "Broken rule: a node in doubt decides alone",
        "COMMIT does not reach Node 2. Watch it give up waiting at 125 ms: it aborts what Node 1 \
         has committed.",
        "mistake=decide-alone&latency=constant&do=0.drop.C-N2.2",
    ),
    Experiment::mistake(
        "commit-point",
        "Broken rule: COMMIT is sent before it is on disk",
        "The coordinator crashes at 65 ms and forgets its decision. Then it tells Node 2 to abort \
         what Node 1 has committed.",
        "mistake=send-early&latency=constant&force=30ms&do=0.drop.C-N2.2~65ms.crash.C~\
         200ms.restart.C",
    ),
    Experiment::mistake(
        "lock-again",
        "Broken rule: a restart forgets what was prepared",
        "Node 2 restarts at 40 ms and neither locks its account nor asks. When COMMIT arrives, it \
         does not know the transfer.",
        "mistake=forget-prepared&latency=constant&do=30ms.crash.N2~40ms.restart.N2",
    ),
    Experiment::mistake(
        "lock",
        "Broken rule: the account is not locked",
        "Both transfers find $2,500, and both take $1,500. Watch the balance of Node 1 fall below \
         0.",
        "mistake=no-locks&latency=constant&concurrent=2&amount=1500",
    ),
    Experiment::claim(
        13,
        "saga-turns-back",
        "A step of a saga fails, so the one before it is undone",
        "Node 2 crashes before its credit. Watch the coordinator give up after 0.3 s: Node 1 gets \
         its $1,000 back while Node 2 is still down.",
        algorithm::SAGA_COMPENSATES,
    ),
    Experiment::claim(
        13,
        "saga-same-crash",
        "With a saga, the crash that blocks both nodes locks nothing",
        "The coordinator crashes at 30 ms, for good. No account is locked and no node is in doubt, \
         but $1,000 has left A and waits for the coordinator.",
        "protocol=saga&latency=constant&do=30ms.crash.C",
    ),
    Experiment::claim(
        13,
        "saga-goes-on",
        "A saga goes on after its coordinator has restarted",
        "Watch the restart at 400 ms. The log says which steps there are, and Node 1 answers DONE \
         again without paying twice.",
        "protocol=saga&latency=constant&do=30ms.crash.C~400ms.restart.C",
    ),
    Experiment::claim(
        13,
        "saga-rejected",
        "One account cannot pay, so the other gets its money back",
        "A collects $1,000 each from B and C. B pays, but C holds only $500. Watch the \
         compensation at Node 2.",
        "protocol=saga&participants=3&latency=constant&skip=all&\
         do=5ms.transfer.C.N3.N1.2000~200ms.collect.C.N1.2000",
    ),
    Experiment::claim(
        14,
        "saga-audit",
        "During a saga, an audit finds $1,000 too little",
        "The audit at 30 ms reads Node 1 after the debit and Node 2 before the credit. No money is \
         lost, but the audit sees a transfer that is half done.",
        "protocol=saga&latency=constant&do=30ms.audit.C",
    ),
    Experiment::claim(
        14,
        "saga-seen",
        "A transfer is rejected for money that comes back",
        "At 100 ms, A holds $1,500 and cannot pay $2,000. Soon after, the first transfer is undone \
         and A holds $2,500 again.",
        "protocol=saga&latency=constant&do=50ms.crash.N2~100ms.transfer.C.N1.N2.2000~\
         1s.restart.N2",
    ),
    Experiment::claim(
        14,
        "saga-pending",
        "Money that may be taken back cannot be spent yet",
        "B has received $500, and the transfer is not complete. Watch Node 2 at 120 ms: it rejects \
         a payment of $2,900, so the compensation finds the $500.",
        algorithm::SAGA_SPENDS_PENDING,
    ),
    Experiment::mistake(
        "pending",
        "Broken rule: B spends money before it is taken back",
        "B has received $500 that is not marked as pending, and spends it. Then the transfer is \
         undone. Watch the balance of Node 2 fall below 0.",
        "protocol=saga&off=pending&participants=3&latency=constant&\
         do=60ms.crash.N3~100ms.transfer.C.N2.N1.2900~1s.restart.N3",
    ),
    Experiment::mistake(
        "undo-once",
        "Broken rule: a compensation is applied twice",
        "The network delivers UNDO to Node 1 twice. Watch the balance of A: it gets its \
         $1,000 back two times.",
        "protocol=saga&off=undo-once&latency=constant&\
         do=50ms.crash.N2~1s.restart.N2~0.dup.C-N1.2",
    ),
    Experiment::claim(
        15,
        "three-coordinators",
        "With 3 coordinators, the same crash blocks no node for long",
        "The coordinator crashes before the votes arrive. Watch Node 3 take over at 435 ms: a \
         majority has no COMMIT, so both nodes abort and unlock their accounts.",
        "coordinators=3&latency=constant&do=30ms.crash.C",
    ),
    Experiment::claim(
        15,
        "commit-is-found",
        "Another coordinator finds COMMIT and completes it",
        "The coordinator crashes while its decision is on the way to Node 3 and Node 4. Watch \
         Node 3 find COMMIT, and both nodes commit.",
        "coordinators=3&latency=constant&do=40ms.crash.C",
    ),
    Experiment::claim(
        15,
        "replication-cost",
        "3 coordinators cost 4 more messages and a round trip",
        "Nothing goes wrong here. All the same, the coordinator has to wait for the disk of \
         another node before it may tell the decision.",
        "coordinators=3&latency=constant",
    ),
    Experiment::mistake(
        "ask-majority",
        "Broken rule: a new coordinator decides without asking",
        "Node 1 has committed when the coordinator crashes. Node 3 takes over, knows nothing of \
         it, and lets Node 2 abort.",
        "coordinators=3&off=ask-majority&latency=constant&\
         do=0.drop.C-N3.1~0.drop.C-N2.2~80ms.crash.C",
    ),
];

/// The headings that group the experiments. Each has the id of the first experiment in its group.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase("both-yes", "All or nothing", "A transfer changes every account or none."),
    phrase("node-crashes", "Crashes", "The logs decide what happens after a crash at any step."),
    phrase(
        "lost-vote",
        "Lost messages and locks",
        "Timeouts, retries and locks keep a transfer safe.",
    ),
    phrase(
        "peer-knows",
        "Deciding without the coordinator",
        "Nodes in doubt ask each other, or use three-phase commit.",
    ),
    phrase(
        "six-nodes",
        "What a commit costs",
        "Every transfer takes messages, disk writes and time under lock.",
    ),
    phrase(
        "log-then-vote",
        "Broken rules",
        "Each run leaves out one rule, to show why it is needed.",
    ),
    phrase(
        "saga-turns-back",
        "Sagas",
        "Each step is committed at once, and compensations undo it.",
    ),
    phrase(
        "saga-audit",
        "The risks of a saga",
        "Without locks, others see a transfer that is half done.",
    ),
    phrase(
        "three-coordinators",
        "A replicated coordinator",
        "A majority of the coordinators keeps the decision, so another one can take over.",
    ),
];

/// The defaults of **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults = StudyDefaults {
    compared_setting: Some("protocol"),
    many_runs_query: "latency=exponential&concurrent=2",
};

const PARTICIPANTS: &[&str] = &["2", "3", "4", "5", "6"];

/// Sweeps over many seeds: the cost and the duration of a transfer.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "cost",
        title: "What a transfer costs with more participants",
        watch: "The coordinator has to ask each participant, hear from it and tell it, and each \
                forces two records to disk. A third phase adds one more round of all that.",
        claim_number: 11,
        base_query: "",
        over: "participants",
        values: PARTICIPANTS,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "no protocol", link: "protocol=none" },
            Setting { name: "basic", link: "protocol=basic" },
            Setting { name: "three-phase", link: "protocol=three-phase" },
        ],
        plots: &[Plot::of("messages"), Plot::of("forced_writes")],
        seeds: 20,
    },
    Sweep {
        name: "time",
        title: "How long a transfer takes with more participants",
        watch: "All participants are asked at once, and the slowest one decides. So the time grows \
                slowly, but a third phase takes twice as long.",
        claim_number: 11,
        base_query: "",
        over: "participants",
        values: PARTICIPANTS,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "two-phase", link: "protocol=basic" },
            Setting { name: "three-phase", link: "protocol=three-phase" },
        ],
        plots: &[Plot::of("commit_ms")],
        seeds: 200,
    },
];
