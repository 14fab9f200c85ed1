//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "committed-only",
        title: "Nodes act before a majority has the entry",
        text: "Each node applies an entry as soon as it is in its own log. If the entry is \
               committed later, that is only early. But a new leader can overwrite it, and then \
               some nodes have acted on an input that the others never see.",
    },
    RuleOffText {
        line: "apply-once",
        title: "A repeated request counts as a new one",
        text: "The nodes no longer recognize a request that they already have. A retry does no \
               harm if the earlier try was lost or overwritten. But if that try is committed too, \
               as when only its reply was lost, the input takes effect twice.",
    },
    RuleOffText {
        line: "random-timeout",
        title: "All election timers are equally long",
        text: "Every node waits equally long before it becomes a candidate. Nodes whose timers \
               start together then all vote for themselves, so none gets a majority. That can \
               repeat in every term, and nothing is committed without a leader.",
    },
    RuleOffText {
        line: "ask-first",
        title: "Nodes start elections without asking first",
        text: "A node whose timer runs out opens a new term without asking whether it could win \
               (PreVote). Elections still work. But a cut-off node keeps raising its term, so on \
               its return it unseats a working leader, and requests wait for another election.",
    },
    RuleOffText {
        line: "compare-logs",
        title: "Voters do not check a candidate’s log",
        text: "A node now votes even for a candidate whose log is behind its own. That does no \
               harm if the winner has every committed entry anyway. But a node that has missed \
               some can now win, and overwrite them on the others.",
    },
    RuleOffText {
        line: "vote-on-disk",
        title: "A node forgets its vote in a crash",
        text: "A node keeps its vote only in memory. That matters only if it votes, crashes and \
               restarts during one election. It can then vote for a second candidate, so one term \
               can have two leaders.",
    },
    RuleOffText {
        line: "entry-before",
        title: "Followers accept entries after a gap",
        text: "A follower no longer checks that it has the leader’s entry just before the new \
               ones. That does no harm if the logs match up to there. Otherwise, the leader never \
               learns what the follower lacks, and their logs can differ for good.",
    },
    RuleOffText {
        line: "cut-on-conflict",
        title: "Followers also erase entries that match",
        text: "A follower erases everything after the entries in the leader’s message, even \
               without a conflict. That does no harm while messages arrive in order. But an old, \
               delayed message can erase newer entries that the leader has already counted for a \
               commit.",
    },
    RuleOffText {
        line: "disk-first",
        title: "Nodes reply before they write to disk",
        text: "A follower acknowledges an entry that is still only in its memory, so the leader \
               can commit it before a majority of disks have it. That does harm only if nodes \
               crash in that short moment, which can lose a committed entry.",
    },
    RuleOffText {
        line: "empty-entry",
        title: "A new leader logs no empty entry",
        text: "A new leader no longer starts its term with an empty entry, the no-op. It can \
               commit older entries only together with one of its own. So leftover entries and \
               reads can be stuck until the next input arrives.",
    },
    RuleOffText {
        line: "own-term",
        title: "A leader commits old entries by counting",
        text: "A leader now commits an entry from an earlier term as soon as a majority stores \
               it, without waiting for one of its own. That matters only if leaders fail in quick \
               succession, because a later leader can then still overwrite that entry.",
    },
    RuleOffText {
        line: "ask-before-read",
        title: "The leader answers reads on its own",
        text: "The leader answers the operator without asking a majority whether it still leads. \
               The answer is right if that leader is up to date. But if the operator asks a \
               leader that has been replaced without knowing it, the answer can be stale.",
    },
    RuleOffText {
        line: "quorum-check",
        title: "A cut-off leader does not step down",
        text: "A leader no longer checks that a majority still replies (CheckQuorum). That \
               matters when it loses its majority: it keeps taking requests until it hears of a \
               newer term. It cannot commit them, so the data stays safe, but the senders wait in \
               vain.",
    },
    RuleOffText {
        line: "copy-first",
        title: "A new node counts before it has the log",
        text: "A node that is added to the cluster counts toward the majority at once, while its \
               log is still empty. That matters only when a node is added, because commits may \
               then have to wait until it has caught up.",
    },
    RuleOffText {
        line: "commit-first",
        title: "A new leader changes the members at once",
        text: "A new leader may add or remove a node before it has committed an entry of its own \
               term. That matters only when the members change while leaders do. Two leaders can \
               then count different majorities, and one can overwrite committed entries.",
    },
    RuleOffText {
        line: "one-change",
        title: "Several nodes may join or leave at once",
        text: "The leader adds or removes a node before the previous such change is committed. \
               That matters only when the cluster’s members change, which a crash or a cut does \
               not do. The old and new members can then form separate majorities, with two \
               leaders.",
    },
    RuleOffText {
        line: "wait-after-restart",
        title: "A restarted node votes at once",
        text: "A restarted node votes without waiting for the leader’s lease to end. That matters \
               only if an election follows right after the restart. A new leader can then commit \
               entries while the old one still answers reads from its own state.",
    },
    RuleOffText {
        line: "lease-start",
        title: "The leader’s lease starts too late",
        text: "The leader counts its lease from the arrival of the replies, not from its \
               heartbeat. Quick replies make little difference. But after delayed ones, it can \
               still be answering reads when another node already leads.",
    },
    RuleOffText {
        line: "lease-margin",
        title: "The leader’s lease has no safety margin",
        text: "The leader uses its lease for the whole election timeout. That works while all \
               clocks run equally fast. But a cut-off leader with a slow clock can still be \
               answering reads when another node already leads.",
    },
];
