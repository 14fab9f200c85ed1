//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "check-stock",
        title: "A warehouse ships without checking stock",
        text: "A warehouse now accepts every order. That matters only if its own record shows too \
               few items, because it then sells items that it knows are gone.",
    },
    RuleOffText {
        line: "say-what-you-read",
        title: "A write ignores the current record",
        text: "Each delivery or shipment now starts from the opening stock, as if its writer had \
               read nothing. That matters once the record holds an earlier change, which the new \
               write can then erase.",
    },
    RuleOffText {
        line: "number-once",
        title: "A crash resets a warehouse's write count",
        text: "A warehouse counts its writes only in memory. That matters only if it restarts and \
               writes again: it then reuses a number, so the new write looks like an old one.",
    },
    RuleOffText {
        line: "keep-entries",
        title: "Vectors drop their oldest entries",
        text: "A vector now has room for only a few writers, two by default. If more warehouses \
               write, it drops its oldest entry. A version that was already replaced can then \
               come back as a false conflict.",
    },
    RuleOffText {
        line: "replace-what-was-read",
        title: "A write replaces even unread versions",
        text: "A write now replaces every version at its warehouse. A warehouse's own workers \
               have normally read them all, so nothing changes for them. But a remote clerk who \
               writes after an outdated read erases changes made since then.",
    },
    RuleOffText {
        line: "send-again",
        title: "Warehouses never repeat a sync",
        text: "A warehouse sends its record only when it is told to, or as a reply. If such a \
               sync is lost, or none follows a write, another record stays outdated.",
    },
    RuleOffText {
        line: "by-entry",
        title: "Vectors are compared by their sums",
        text: "A warehouse adds up each vector's entries and compares the totals, which hides who \
               wrote. If two warehouses write without hearing from each other, it sees no \
               conflict and drops one of the writes.",
    },
    RuleOffText {
        line: "keep-both",
        title: "The latest write wins a conflict",
        text: "Records now carry timestamps instead of vectors, and a warehouse keeps only the \
               later version. If two warehouses write without hearing from each other, the \
               earlier write is erased without an error.",
    },
    RuleOffText {
        line: "movements-once",
        title: "A merge adds up the conflicting stocks",
        text: "In a conflict, a warehouse adds up the versions' stocks instead of their \
               deliveries and shipments. Everything that two versions share, such as the opening \
               stock, then counts twice.",
    },
    RuleOffText {
        line: "same-for-all",
        title: "Each warehouse prefers its own version",
        text: "In a conflict, a warehouse counts only one version, its own if it has one. The \
               other version's changes are left out, and warehouses with the same versions can \
               show different stocks.",
    },
    RuleOffText {
        line: "book-once",
        title: "A repeated request is recorded again",
        text: "A warehouse no longer checks whether it has already handled a clerk's request. \
               That matters only if the network duplicates such a request, because one delivery \
               or shipment can then count twice.",
    },
];
