//! The three chapters: two prices for one stock, a lease, and a pause that outlasts the lease.

use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("lease", "Lease"),
        ("deadline", "Holder stops after"),
        ("skew", "Clock drift of A"),
        ("fencing", "Fencing"),
    ],
    value_names: &[("on", "On"), ("off", "Off")],
    words: &[
        Word::node("Node A", Color::Id(0), "A"),
        Word::node("Node B", Color::Id(1), "B"),
        Word::node("Trader 1", Color::Id(3), "T1"),
        Word::node("Trader 2", Color::Id(4), "T2"),
        Word::node("coordinator", Color::Ink, "L"),
        Word::node("store", Color::Ink, "S"),
        Word::new("$100", Color::Bad),
        Word::new("margin", Color::Warn),
        Word::new("Renew", Color::Request),
        Word::new("fencing token", Color::Warn),
        Word::new("token 34", Color::Warn),
        Word::new("pauses", Color::Warn),
        Word::new("rejects", Color::Bad),
    ],
    suggested: &["paused", "slow-clock", "one-of-three"],
};

const NODES: &[&str] = &["node-A", "node-B"];
const NODE_A: &[&str] = &["node-A"];
const NODE_B: &[&str] = &["node-B"];
const TRADERS: &[&str] = &["trader-1", "trader-2"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "coordination=none&latency=constant&skip=4~5~6",
    cues: &[],
    hidden_settings: &["lease"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "two-nodes",
            0,
            "Two nodes, one stock",
            "A stock costs $100. To answer traders quickly, [[Node A]] and [[Node B]] each keep \
             their own copy of the price, and either may change it.",
        )
        .about(NODES),
        Part::new(
            "price-drops",
            2,
            "The price drops",
            "[[Node A]] sets the price to $95 and saves it in the [[store]]. [[Node B]] is never \
             told.",
        )
        .about(&["node-A", "store"]),
        Part::new(
            "first-trader",
            6,
            "The first trader buys",
            "[[Trader 1]] asks [[Node A]] and buys 100 shares at $95.",
        )
        .about(&["trader-1"])
        .asking(Quiz {
            question: "Trader 2 now asks Node B. Which price will Trader 2 get?",
            options: &["$95", "None, because Node B waits for Node A", "$100"],
            answer: 2,
            reason: "Node B answers from its own copy and has no way to know that the copy is \
                     outdated.",
        }),
        Part::new(
            "second-trader",
            9,
            "The second trader buys",
            "[[Node B]] never heard of the change and still shows [[$100]]. [[Trader 2]] pays $500 \
             too much for the same 100 shares.",
        )
        .about(&["trader-2"]),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "lock-with-limit",
            0,
            "A lock with a time limit",
            "Now a node needs a lease, a lock with a time limit, to set the price or trust its own \
             copy. [[Node A]] asks the [[coordinator]] for it.",
        )
        .about(&["coordinator"]),
        Part::new(
            "gets-key",
            2,
            "One node gets the key",
            "The [[coordinator]] grants [[Node A]] the lease, drawn as a key with the number 33. \
             Both start a countdown, each on its own clock.",
        )
        .about(NODE_A)
        .detailed(
            "Node A counts from the moment before it asked, so a slow reply can only shorten its \
             time. Each side measures a duration, so a clock that shows the wrong time does no \
             harm.",
        ),
        Part::new(
            "stops-first",
            7,
            "The holder stops first",
            "The [[coordinator]] denies [[Node B]] and reserves the lease for 5\u{a0}s. [[Node A]] \
             uses it for only 3.3\u{a0}s. The [[margin]] covers clocks that run at different \
             speeds.",
        )
        .about(&["inset"])
        .detailed(
            "The margin is enough while the coordinator's clock runs at most 5 / 3.3 = 1.5 times \
             as fast as the holder's. A holder whose clock runs at 60% stops too late, and then \
             two nodes hold the lease. Kubernetes uses 10\u{a0}s of a 15\u{a0}s lease, which is \
             the same ratio.",
        ),
        Part::new(
            "holder-writes",
            10,
            "The holder sets the price",
            "[[Node A]] writes $95 to the [[store]]. The write carries the number of the lease, \
             33, which is called a [[fencing token]].",
        )
        .about(&["store"]),
        Part::new(
            "same-price",
            19,
            "Both traders see $95",
            "[[Node A]] can trust its copy, because no other node may change the price. [[Node B]] \
             has no lease, so it reads from the [[store]].",
        )
        .about(TRADERS),
        Part::new(
            "renews",
            20,
            "Renew before time runs out",
            "The lease expires unless it is renewed. With 1.3\u{a0}s left, [[Node A]] sends \
             [[Renew]], as it will every 2\u{a0}s.",
        )
        .about(NODE_A)
        .detailed(
            "If no reply comes, Node A stops using the lease when its own countdown ends. So a \
             holder that is cut off from the coordinator stops before another node may start.",
        ),
        Part::new(
            "no-write",
            23,
            "No lease, no write",
            "[[Node A]] has renewed its lease. [[Node B]] is asked to set the price to $97, but it \
             holds no lease, so it [[rejects]] the request.",
        )
        .about(NODE_B),
        Part::new(
            "holder-crashes",
            27,
            "The holder crashes",
            "[[Node A]] crashes while it holds the lease. An ordinary lock would now stay locked \
             forever.",
        )
        .about(NODE_A)
        .asking(Quiz {
            question: "Node A has crashed. When does Node B get the lease?",
            options: &["At once", "In about 4\u{a0}s", "Only after Node A restarts"],
            answer: 1,
            reason: "The coordinator cannot tell a crash from a slow network. It renewed the lease \
                     for 5\u{a0}s about 1\u{a0}s ago and has to wait for the rest.",
        }),
        Part::new(
            "next-holder",
            38,
            "Node B gets the lease",
            "The coordinator's 5\u{a0}s are over. Even if [[Node A]] were alive, it would have \
             stopped by now. [[Node B]] gets a new lease, with [[token 34]].",
        )
        .about(&["coordinator"]),
        Part::new(
            "updates-continue",
            44,
            "Updates continue",
            "[[Node B]] shows [[token 34]] to the [[store]] and sets the price to $96. For \
             4.1\u{a0}s after the crash, the price could be read but not changed.",
        )
        .about(&["node-B", "store"])
        .detailed(
            "A lease should last about as long as updates may stop after a crash. A shorter one \
             is replaced sooner but costs more renewals: 150 a minute for 1\u{a0}s, and 7.5 for \
             20\u{a0}s. It is also lost more easily in a short network failure.",
        ),
    ],
};

/// The query of the third chapter after the given parameters.
macro_rules! paused {
    ($params:literal) => {
        concat!(
            $params,
            "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
             6.5s.read.T2.B~8s.resume.A~8.5s.read.T1.A~8.7s.read.T2.B"
        )
    };
}

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: paused!(""),
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "from-the-start",
            0,
            "The same nodes, from the start",
            "The price is $100 again, and [[Node A]] asks the [[coordinator]] for the lease. This \
             time no node crashes, and every clock is right.",
        )
        .about(NODE_A),
        Part::new(
            "worst-pause",
            9,
            "A pause at the worst moment",
            "[[Node A]] checks its lease and prepares to write $95. Right before it sends the \
             write, it [[pauses]], as in a long garbage collection.",
        )
        .about(NODE_A),
        Part::new(
            "others-move-on",
            22,
            "The others move on",
            "The lease expires. [[Node B]] gets [[token 34]] and sets the price to $96. [[Node A]] \
             notices none of this.",
        )
        .about(NODE_B),
        Part::new(
            "old-holder",
            27,
            "The old holder resumes",
            "After 7\u{a0}s, [[Node A]] continues where it stopped and sends its write. Checking \
             the lease again would not help: a pause can come right after any check.",
        )
        .about(NODE_A)
        .asking(Quiz {
            question: "The write with token 33 is on its way. What will the store do?",
            options: &[
                "Reject it",
                "Accept it, because Node A checked its lease",
                "Ask the coordinator which node holds the lease",
            ],
            answer: 0,
            reason: "The store has seen token 34 and rejects every lower one. It needs neither a \
                     clock nor the coordinator for that.",
        }),
        Part::new(
            "late-write-arrives",
            30,
            "The late write reaches the store",
            "The [[store]] has seen [[token 34]], so it [[rejects]] the write with token 33. With \
             fencing off, the old $95 would overwrite the $96 that [[Node B]] set.",
        )
        .about(&["gate", "store"])
        .detailed(
            "A shorter lease would not help, because the pause falls between the check and the \
             write. A write that is delayed in the network arrives late in the same way, and the \
             token stops it too.",
        ),
        Part::new(
            "both-ask",
            43,
            "The traders ask again",
            "Both traders see $96. A lease alone cannot stop a late write. The [[store]] has to \
             check a [[fencing token]] that grows with every new lease.",
        )
        .about(&["gate"])
        .offering(&[
            ("Play it without fencing", paused!("fencing=off&")),
            (
                "See fencing stop a delayed write",
                "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~\
                 0.drop.A-S.4~1.5s.cut.A-L~6s.update.B.96",
            ),
        ]),
    ],
};
