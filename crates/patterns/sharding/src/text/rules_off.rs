//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "one-at-a-time",
        title: "The coordinator lets changes overlap",
        text: "The coordinator starts a join or a removal without waiting for the previous one. \
               That does harm only if two of them overlap: a node may have to pass on a cart that \
               has not reached it yet.",
    },
    RuleOffText {
        line: "check-owner",
        title: "A node answers for carts it does not own",
        text: "A node serves every request itself, and redirects none. That does harm if a request \
               follows an old list of nodes: the former owner then answers for a cart that it has \
               handed over.",
    },
    RuleOffText {
        line: "wait-for-cart",
        title: "A new owner does not wait for the cart",
        text: "A new owner answers at once, even if a cart is still being handed over. A request \
               in that gap finds an empty cart, and the arriving cart overwrites anything added. \
               Requests at other times are unaffected.",
    },
    RuleOffText {
        line: "hand-off",
        title: "No cart moves to its new owner",
        text: "When a node joins or leaves, requests go to the new owners, but the carts stay \
               where they were. A cart whose owner changes then looks empty. The other carts are \
               unaffected.",
    },
    RuleOffText {
        line: "import-once",
        title: "A node stores a repeated handoff again",
        text: "A new owner stores the carts of every handoff, even one that it has had before. \
               That does harm only if a handoff arrives twice, and a shopper adds an item in \
               between: the older cart overwrites it.",
    },
    RuleOffText {
        line: "keep-until-ack",
        title: "An old owner deletes carts as it sends them",
        text: "When a node hands carts over, it deletes them without waiting for a confirmation. \
               Their only copy is then in the network, on no disk. If that message arrives, \
               shoppers notice nothing. If it is lost, so are the carts.",
    },
    RuleOffText {
        line: "resend",
        title: "Nobody resends a message during a join",
        text: "The coordinator sends its new list of nodes only once, and an old owner its carts. \
               That is enough if every message arrives. If one that the join needs is lost, the \
               join never finishes.",
    },
];
