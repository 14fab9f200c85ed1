//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "retry",
        title: "The phone never retries",
        text: "After one timeout, the phone gives up and shows “Result unknown”. If the request \
               was lost, Ana gets nothing. If only the reply is missing, she has paid without \
               knowing it.",
    },
    RuleOffText {
        line: "same-key",
        title: "Each retry gets a new key",
        text: "The phone creates a new key for every attempt, so the service cannot tell a retry \
               from a new purchase. If an earlier attempt was charged, Ana pays again.",
    },
    RuleOffText {
        line: "replay",
        title: "The service ignores its stored keys",
        text: "The service still saves each key with its reply, but never looks it up. If a retry \
               arrives after the first charge is done, the card is charged again.",
    },
    RuleOffText {
        line: "in-progress",
        title: "The service ignores running charges",
        text: "The service recognizes a key only once its charge is done. That matters only if a \
               repeat arrives while the first charge is still running, because it then starts a \
               second charge.",
    },
    RuleOffText {
        line: "atomic",
        title: "The key is saved after the charge",
        text: "The service saves the charge first, and its key 20 ms later. That matters only if \
               it crashes within those 20 ms, because a retry then finds no key and charges \
               again.",
    },
    RuleOffText {
        line: "outbox",
        title: "The service keeps orders only in memory",
        text: "OrderPaid, the message for the warehouse, is no longer saved with the charge. That \
               matters only if the service crashes before that message gets through: Ana has then \
               paid, but no parcel ships.",
    },
    RuleOffText {
        line: "ship-once",
        title: "The warehouse ships for a repeated order",
        text: "The warehouse no longer checks whether it has already shipped for a charge. That \
               matters only if the order for one charge arrives twice, as after a lost \
               acknowledgment, because a second parcel then ships.",
    },
];
