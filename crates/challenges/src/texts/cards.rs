//! The cards of the ladder, which also introduce a challenge at the end of its lesson.

/// The summary of a challenge.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The challenge's name in links.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The task in one or two short sentences.
    pub summary: &'static str,
    /// The question that invites the reader of its lesson.
    pub invitation_question: &'static str,
    /// The approximate length of a solution, in lines.
    pub lines: u32,
    /// The pattern that teaches the idea: its name in links, and a short title.
    pub lesson: (&'static str, &'static str),
}

/// The headings of the ladder. Each covers an equal share of [`CARDS`].
pub const GROUP_HEADINGS: [&str; 3] = [
    "How do you do each thing exactly once?",
    "How do you cope with late messages?",
    "How do several servers agree?",
];

/// Returns the card of the challenge called `name`.
pub fn card(name: &str) -> Option<&'static Card> {
    CARDS.iter().find(|card| card.name == name)
}

/// Every challenge, in the order of the ladder.
pub static CARDS: [Card; 12] = [
    Card {
        name: "order-numbers",
        title: "Order numbers",
        summary: "Three checkouts hand out numbers. None may be used twice.",
        invitation_question: "Can your code give every order its own number?",
        lines: 15,
        lesson: ("idempotency", "Idempotency"),
    },
    Card {
        name: "charge-once",
        title: "Charge once",
        summary: "A phone repeats its payment. Charge the card only once.",
        invitation_question: "Can your code charge Ana only once?",
        lines: 15,
        lesson: ("idempotency", "Idempotency"),
    },
    Card {
        name: "ship-once",
        title: "Ship once",
        summary: "Ship every order once and in order, even after an outage.",
        invitation_question: "Can your code ship every order exactly once?",
        lines: 25,
        lesson: ("idempotency", "Idempotency"),
    },
    Card {
        name: "like-counter",
        title: "Like counter",
        summary: "Three servers count likes. None may be lost or counted twice.",
        invitation_question: "Can your code count every like exactly once?",
        lines: 15,
        lesson: ("vector-clock", "Vector clocks"),
    },
    Card {
        name: "gossip",
        title: "Gossip",
        summary: "Spread a post to nine servers with at most eight messages.",
        invitation_question: "Can your code spread a post to nine servers?",
        lines: 20,
        lesson: ("failure-detector", "Failure detectors"),
    },
    Card {
        name: "failure-detector",
        title: "Failure detector",
        summary: "Notice a crash in 1.5 seconds, and never accuse a healthy server.",
        invitation_question: "Can your code tell a crash from a late message?",
        lines: 20,
        lesson: ("failure-detector", "Failure detectors"),
    },
    Card {
        name: "own-writes",
        title: "Read your writes",
        summary: "Nobody may see an older address than one they saved or saw.",
        invitation_question: "Can your code keep a follower from showing an old address?",
        lines: 30,
        lesson: ("leader-follower", "Leader and followers"),
    },
    Card {
        name: "fenced-lease",
        title: "Fenced lease",
        summary: "Lose no price, even when a worker freezes in the middle of a write.",
        invitation_question: "Can your code stop a worker whose lease has expired?",
        lines: 55,
        lesson: ("lease", "Leases"),
    },
    Card {
        name: "register",
        title: "Quorum register",
        summary: "Make three clinics act like one copy of a patient’s record.",
        invitation_question: "Can your code make three clinics act like one?",
        lines: 45,
        lesson: ("quorum", "Quorums"),
    },
    Card {
        name: "transfer",
        title: "Bank transfer",
        summary: "Move money between two banks. Nobody may see half a transfer.",
        invitation_question: "Can your code move money without losing any?",
        lines: 50,
        lesson: ("two-phase-commit", "Two-phase commit"),
    },
    Card {
        name: "election",
        title: "Leader election",
        summary: "Choose one leader per term, and replace it when it fails.",
        invitation_question: "Can your code elect exactly one leader?",
        lines: 45,
        lesson: ("state-machine-replication", "Raft"),
    },
    Card {
        name: "replicated-log",
        title: "Replicated log",
        summary: "Agree on the order of a machine’s steps, even if a controller fails.",
        invitation_question: "Can your code keep three logs in one order?",
        lines: 65,
        lesson: ("state-machine-replication", "Raft"),
    },
];
