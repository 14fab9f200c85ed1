//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "remember-write",
        title: "A session ignores its user’s saves",
        text: "The app no longer keeps the position that comes with “Saved”, so the next read \
               does not ask for it. If that read reaches a follower that is behind, the user sees \
               the old address.",
    },
    RuleOffText {
        line: "remember-read",
        title: "A session ignores what its user saw",
        text: "The app no longer keeps the position of a page that it shows. That does harm if a \
               user sees someone else’s change, and then reloads at a follower that lacks it.",
    },
    RuleOffText {
        line: "wait-for-acks",
        title: "The leader confirms without a copy",
        text: "The leader says “Saved” at once, before any follower has the change. If a failover \
               comes before a copy arrives, that saved change is lost.",
    },
    RuleOffText {
        line: "resend",
        title: "The leader never resends a copy",
        text: "The leader sends each copy only once, even if no acknowledgment comes. That \
               matters only if a node misses its copy: it then keeps its old log until the next \
               change.",
    },
    RuleOffText {
        line: "fence",
        title: "Nodes do not reject a replaced leader",
        text: "Nodes no longer reject copies from a leader that a failover replaces. That matters \
               only if such a copy arrives once a failover has begun. The old leader can then \
               confirm a change that the new one lacks.",
    },
    RuleOffText {
        line: "only-newer",
        title: "A follower also takes an older copy",
        text: "A follower replaces its log with the copy that arrives last, even if its own log \
               is newer. That matters only if the copies of two changes overtake each other, \
               because the follower then loses the newer change.",
    },
    RuleOffText {
        line: "wait-for-position",
        title: "A node answers a read without waiting",
        text: "A node no longer holds a read until it has everything that the user wrote or saw. \
               If a copy is still on its way to that node, the user sees an old address.",
    },
    RuleOffText {
        line: "promote-newest",
        title: "The manager promotes the first to reply",
        text: "In a failover, the manager no longer picks the newest log, but the node that \
               reports first. That matters only if a failover happens while this node lacks a \
               change that another follower has.",
    },
];
