//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "all-votes",
        title: "The coordinator needs only half of the votes",
        text: "The coordinator goes ahead once it has received a yes from half of the nodes. That \
               does harm if another node votes no or never prepares: only some accounts then \
               change.",
    },
    RuleOffText {
        line: "vote-timeout",
        title: "The coordinator never gives up on a vote",
        text: "Neither a no nor a missing vote makes a running coordinator abort. In those cases, \
               the nodes that voted yes can stay locked for good. An abort after the coordinator’s \
               restart is not affected.",
    },
    RuleOffText {
        line: "commit-point",
        title: "The coordinator sends COMMIT before saving it",
        text: "If the coordinator decides to commit, it tells the nodes without waiting for its \
               disk. That does harm only if it crashes in that gap: it forgets COMMIT, and may \
               tell a waiting node to abort.",
    },
    RuleOffText {
        line: "send-again",
        title: "The coordinator does not repeat its decision",
        text: "The coordinator no longer resends its decision when an ACK is overdue, but \
               it still answers questions. That does harm if a node misses the decision and its \
               questions are lost too: its account stays locked.",
    },
    RuleOffText {
        line: "presume-abort",
        title: "The coordinator ignores unknown transfers",
        text: "Asked about a transfer that is not in its log, the coordinator stays silent instead \
               of answering ABORT. That does harm if a crash has erased the transfer: nodes that \
               voted yes can stay locked for good.",
    },
    RuleOffText {
        line: "read-log",
        title: "A restarted coordinator ignores its log",
        text: "After a restart, the coordinator knows none of its earlier decisions. That does \
               harm if it had decided to commit before the crash: it may then tell one node to \
               abort what another has committed.",
    },
    RuleOffText {
        line: "check-money",
        title: "A node does not check the balance",
        text: "A node votes yes without checking that its account can pay. That does harm only if \
               a transfer takes more than the account holds, which leaves it overdrawn.",
    },
    RuleOffText {
        line: "lock",
        title: "A node prepares without locking its account",
        text: "A node still votes and waits for the decision, but its account stays open to \
               others. That does harm only if requests overlap: two transfers can spend the same \
               money, or an audit can see half a transfer.",
    },
    RuleOffText {
        line: "log-then-vote",
        title: "A node votes yes before saving its promise",
        text: "A node sends its yes while PREPARED is not yet on disk. That does harm only if this \
               node crashes in that gap: it forgets its promise, while the others may commit.",
    },
    RuleOffText {
        line: "never-guess",
        title: "A node in doubt aborts on its own",
        text: "Where a node that has voted yes would ask for an overdue decision, it aborts and \
               unlocks instead. That shortens the wait, but if the decision is COMMIT, only the \
               other accounts change.",
    },
    RuleOffText {
        line: "one-precommitted",
        title: "A node that takes over ignores PRECOMMIT",
        text: "A node that replaces a silent coordinator aborts, even if a node has received \
               PRECOMMIT. That does harm if the coordinator has already committed, because the two \
               decisions then contradict each other.",
    },
    RuleOffText {
        line: "none-precommitted",
        title: "A node that takes over never aborts",
        text: "A node that replaces a silent coordinator decides nothing unless it finds \
               PRECOMMIT. That does harm if the coordinator stops before sending PRECOMMIT: the \
               accounts stay locked until it returns.",
    },
    RuleOffText {
        line: "only-once",
        title: "A node applies a repeated COMMIT again",
        text: "A node changes its balance for every COMMIT that it receives. That does harm only \
               if COMMIT arrives twice, as a duplicate or a retry: the account is then debited or \
               credited twice.",
    },
    RuleOffText {
        line: "log-then-ack",
        title: "A node acknowledges before saving",
        text: "A node sends its ACK while the decision is not yet on disk. That does harm only if \
               this node loses a COMMIT in a crash: the coordinator may have forgotten the \
               transfer by then, and answers ABORT.",
    },
    RuleOffText {
        line: "lock-again",
        title: "A restarted node forgets its promise",
        text: "A node still locks its account when it prepares, but restores neither lock nor \
               promise after a restart. That does harm only if this node, not the coordinator, \
               crashes while in doubt: the others may commit without it.",
    },
    RuleOffText {
        line: "log-then-step",
        title: "The saga starts before its plan is saved",
        text: "The coordinator sends the debit without having its plan on disk. That does harm \
               only if it crashes halfway: it forgets the transfer, so the debited money is \
               neither credited nor refunded.",
    },
    RuleOffText {
        line: "turn-back",
        title: "A failed saga undoes nothing",
        text: "If a step is rejected or times out, the coordinator gives up without a refund. That \
               does harm if the debit is done and a credit is not, because the money is then \
               lost.",
    },
    RuleOffText {
        line: "repeat-undo",
        title: "The coordinator does not repeat an undo",
        text: "The coordinator no longer resends an unanswered undo or release. That does harm if \
               such a message or its reply is lost: a refund may never happen, or a credit stays \
               pending.",
    },
    RuleOffText {
        line: "pending",
        title: "A credit can be spent before the saga ends",
        text: "A node no longer marks new money as pending. That does harm only if another \
               transfer spends it and the saga then takes it back, which can overdraw the \
               account.",
    },
    RuleOffText {
        line: "undo-done",
        title: "A node undoes a step that it never did",
        text: "A node applies an undo without checking that its step has arrived. That does harm \
               only if the saga turns back after a lost or late step: the node reverses a change \
               that never happened.",
    },
    RuleOffText {
        line: "undo-once",
        title: "A node applies a repeated undo again",
        text: "A node changes its balance for every undo that it receives. That does harm if an \
               undo arrives twice, as a duplicate or a retry: the step is then reversed twice.",
    },
    RuleOffText {
        line: "by-majority",
        title: "The coordinator does not wait for its backups",
        text: "The coordinator announces COMMIT before a majority of the coordinators has stored \
               it. That does harm if a backup takes over and finds no decision: it aborts what a \
               node may have committed.",
    },
    RuleOffText {
        line: "ask-majority",
        title: "A backup decides from its own log alone",
        text: "A backup that takes over does not ask the others what they have stored. That does \
               harm if it has missed a COMMIT: it aborts what a node may have committed.",
    },
];
