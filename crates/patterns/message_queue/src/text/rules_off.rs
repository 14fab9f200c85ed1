//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "by-key",
        title: "The broker ignores whose order it is",
        text: "The broker deals orders to the partitions in turn, instead of keeping each \
               customer’s orders in one. If two packers get orders of the same customer, and the \
               first is held up, the later order ships first.",
    },
    RuleOffText {
        line: "fence",
        title: "The broker accepts a replaced packer’s commit",
        text: "The broker accepts a commit even from a packer that has lost the partition. That \
               matters only if such a packer commits an old order late, which can move the \
               flag back, so finished orders are handed out again.",
    },
    RuleOffText {
        line: "rebalance",
        title: "The broker never replaces a silent packer",
        text: "A packer keeps its partitions even when its heartbeats stop. Their orders wait \
               until that packer works again, and forever if it never does. The other packers do \
               not step in.",
    },
    RuleOffText {
        line: "dead-letter",
        title: "A packer never gives up on a bad order",
        text: "A packer retries a failing order forever, instead of setting it aside after three \
               tries. That matters only if an order cannot be packed, as with a bad address. It \
               then blocks every order behind it.",
    },
    RuleOffText {
        line: "dedup",
        title: "The dock does not check for repeats",
        text: "The dock ships each packed order without checking whether it has shipped it before. \
               That does harm only if the same order is packed twice: the customer then gets two \
               parcels.",
    },
];
