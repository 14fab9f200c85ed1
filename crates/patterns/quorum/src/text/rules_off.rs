//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "ask-first",
        title: "A write does not ask for the newest version",
        text: "The coordinator numbers a write without first asking the other clinics. That does \
               harm only with a second write: the later one can get the lower version, and lose.",
    },
    RuleOffText {
        line: "number-once",
        title: "A coordinator may reuse a version",
        text: "The coordinator forgets which versions it has given out. That does harm only if it \
               sends two writes at almost the same time. They can then share a version, and each \
               clinic keeps whichever arrives first.",
    },
    RuleOffText {
        line: "wait-for-w",
        title: "A write is confirmed without any ACK",
        text: "The coordinator tells the doctor “saved” as soon as it sends the write, before any \
               clinic has stored it. If too few clinics get the write in time, a read can miss a \
               confirmed allergy.",
    },
    RuleOffText {
        line: "keep-hint",
        title: "No write is kept for a silent clinic",
        text: "If a clinic does not acknowledge a write, no other node keeps that write to deliver \
               it later. A clinic that was down then stays out of date until something else \
               repairs its chart.",
    },
    RuleOffText {
        line: "wait-for-r",
        title: "A read waits for only one reply",
        text: "The coordinator answers the doctor after the first reply, whatever R is. That does \
               harm if the fastest clinic has an old chart. With R\u{a0}=\u{a0}1, a read takes \
               that risk anyway.",
    },
    RuleOffText {
        line: "newest-copy",
        title: "A read shows the first reply, not the newest",
        text: "The coordinator compares no versions, and shows the chart that arrived first. That \
               does harm if this chart is old and a later reply in the quorum is newer. With \
               R\u{a0}=\u{a0}1, there is nothing to compare anyway.",
    },
    RuleOffText {
        line: "write-back",
        title: "A read answers without writing back",
        text: "The coordinator shows the newest chart without first storing it at a write quorum. \
               If only a few clinics have that chart, one read can show the allergy and the next \
               can miss it.",
    },
    RuleOffText {
        line: "read-repair",
        title: "A read repairs no old chart",
        text: "The coordinator still answers the doctor, but sends no update to clinics that \
               replied with an old chart. So no read helps a clinic that has missed a write to \
               catch up.",
    },
    RuleOffText {
        line: "count-once",
        title: "A clinic’s reply can count twice",
        text: "The coordinator counts messages instead of clinics. That does harm only if the \
               network duplicates a message: one clinic then fills two places, and the quorum is \
               smaller than it seems.",
    },
    RuleOffText {
        line: "give-up",
        title: "A request never times out",
        text: "The coordinator waits for its quorum without a time limit. That matters only if too \
               few clinics reply: the doctor then waits forever instead of getting an error.",
    },
    RuleOffText {
        line: "keep-newest",
        title: "A clinic keeps whichever write arrives last",
        text: "A clinic overwrites its chart without comparing versions. That does harm only if an \
               older version arrives after a newer one, as when two different writes overtake each \
               other.",
    },
    RuleOffText {
        line: "break-ties",
        title: "Clinics do not settle a tie between writes",
        text: "Of two equally new writes, each clinic keeps whichever arrives first. That does \
               harm only if two doctors write at the same moment: their clinics can then keep \
               different charts for good.",
    },
    RuleOffText {
        line: "save-first",
        title: "A clinic keeps its chart only in memory",
        text: "A clinic acknowledges a write without saving it to disk. That does harm only if it \
               crashes after it has received the write: it then restarts with “No allergies”.",
    },
    RuleOffText {
        line: "compare",
        title: "Clinics never compare their charts",
        text: "The clinics no longer exchange charts in the background (anti-entropy). A clinic \
               that has missed a write then stays out of date, unless something else, such as read \
               repair, brings it that write.",
    },
];
