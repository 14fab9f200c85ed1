//! Explains why each rule of the algorithm is needed. A rule is a line of the pseudocode that the
//! learner can switch off. Each entry has the line's id and the reason.

pub const RULES: &[(&str, &str)] = &[
    (
        "all-votes",
        "A node that cannot pay cannot be outvoted: this is a veto, not a majority (Gray 1978).",
    ),
    (
        "vote-timeout",
        "While a vote is missing, the coordinator may still abort. So no node has to wait for a \
         vote that never comes (Bernstein, Hadzilacos and Goodman 1987).",
    ),
    (
        "commit-point",
        "What the coordinator has told one node, it must still know after a crash. So it forces \
         the record first, which in two-phase commit is the commit point (Gray 1978).",
    ),
    (
        "send-again",
        "A node's questions may be lost as well. The coordinator may forget a transfer only when \
         every node has the decision (Mohan, Lindsay and Obermarck 1986).",
    ),
    (
        "presume-abort",
        "Without COMMIT on disk, no node was told to commit. So ABORT is a safe answer, not a \
         guess (Mohan, Lindsay and Obermarck 1986). In three-phase commit, PRECOMMIT must be \
         missing, too.",
    ),
    (
        "read-log",
        "Without its log, a restarted coordinator could tell one node to abort what another has \
         committed (Gray 1978).",
    ),
    (
        "check-money",
        "The vote is the last moment at which a node can say no, so it has to check everything \
         before it (Gray 1978).",
    ),
    (
        "lock",
        "What was checked must stay true until the decision, or two transfers spend the same money \
         (Eswaran, Gray, Lorie and Traiger 1976).",
    ),
    (
        "log-then-vote",
        "A yes is a promise to commit, and a crash must not erase a promise (Gray 1978).",
    ),
    (
        "never-guess",
        "Some systems allow such a guess in an emergency. They call it a heuristic decision and \
         report the damage as “heuristic mixed” (X/Open 1991).",
    ),
    (
        "one-precommitted",
        "If one node is ready to commit, the coordinator may have committed before it fell silent \
         (Skeen 1981).",
    ),
    (
        "none-precommitted",
        "If no running node is ready to commit and silence means a crash, none has committed. So \
         the nodes can abort instead of waiting (Skeen 1981).",
    ),
    (
        "only-once",
        "Networks repeat messages, and the coordinator does so on purpose. A node must recognize a \
         decision that it has carried out (Helland 2012).",
    ),
    (
        "log-then-ack",
        "After the last ACK the coordinator forgets the transfer, so from then on only the node's \
         own log remembers it (Mohan, Lindsay and Obermarck 1986).",
    ),
    (
        "lock-again",
        "A prepared transfer outlives a restart together with its lock, until the node learns the \
         decision (PostgreSQL documentation, PREPARE TRANSACTION).",
    ),
    (
        "log-then-step",
        "After the first step, only this log knows where the money belongs. So it has to survive a \
         crash of the coordinator (Garcia-Molina and Salem 1987).",
    ),
    (
        "turn-back",
        "A step that is committed cannot be aborted any more. Only a compensation can undo it \
         (Garcia-Molina and Salem 1987).",
    ),
    (
        "repeat-undo",
        "An attempt at a compensation can fail, so it is repeated until it succeeds: nothing else \
         can undo the step (Garcia-Molina and Salem 1987).",
    ),
    (
        "pending",
        "Nothing is locked, so others could spend money that is taken back later. A mark on it, \
         called a semantic lock, forbids that (Frank and Zahle 1998).",
    ),
    (
        "undo-done",
        "A compensation can arrive before the step that it should undo, because networks reorder \
         messages. Then that step must never be done.",
    ),
    (
        "undo-once",
        "The coordinator repeats compensations, and so may the network. A node must recognize one \
         that it has applied (Helland 2012).",
    ),
    (
        "by-majority",
        "Any two majorities share a node. So a coordinator that asks one later finds the decision \
         (Lamport 1998; Gray and Lamport 2006).",
    ),
    (
        "ask-majority",
        "The old coordinator may have told a node its decision. Only a majority together surely \
         knows it (Lamport 1998; Gray and Lamport 2006).",
    ),
];
