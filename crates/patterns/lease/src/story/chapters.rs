//! The story's three chapters, with their text, questions and runs: two nodes show different
//! prices, a lease prevents that, and a pause outlasts the lease. Also picks the settings above the
//! scene, the colors of words in the story, and the suggested experiments.

use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};
use crate::scene::cue;

pub(crate) static STORYBOARD: Storyboard = Storyboard {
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
        Word::new("token", Color::Warn),
        Word::new("token 34", Color::Warn),
        Word::new("pauses", Color::Warn),
        Word::new("rejects", Color::Bad),
    ],
    suggested: &["two-writers", "never-told", "slow-clock"],
};

const NODES: &[&str] = &["node-A", "node-B"];
const NODE_A: &[&str] = &["node-A"];
const NODE_B: &[&str] = &["node-B"];
const TRADERS: &[&str] = &["trader-1", "trader-2"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "coordination=none&latency=constant&skip=4~5~6",
    cues: &[cue::NO_HISTORY],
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
        .with_focus(NODES),
        Part::new(
            "price-drops",
            2,
            "The price drops",
            "[[Node A]] sets the price to $95 and saves it in the [[store]]. [[Node B]] is never \
             told.",
        )
        .with_focus(&["node-A", "store"]),
        Part::new(
            "first-trader",
            6,
            "The first trader buys",
            "[[Trader 1]] asks [[Node A]] and buys 100 shares at $95.",
        )
        .with_focus(&["trader-1"])
        .with_quiz(Quiz {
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
        .with_focus(&["trader-2"]),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[cue::GRADUAL, cue::NO_HISTORY],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "lock-with-limit",
            0,
            "A lock with a time limit",
            "A lease is a lock with a time limit. Only the node that holds it may set the price. A \
             separate server, the [[coordinator]], grants the lease. [[Node A]] asks for it.",
        )
        .with_focus(&["coordinator"])
        .with_cues(&[cue::DEFINITION])
        .lasting(),
        Part::new(
            "gets-key",
            2,
            "One node gets the key",
            "The [[coordinator]] grants [[Node A]] the lease, drawn as a key. Each new lease gets \
             a higher number, called its [[token]]. With token 33, [[Node A]] now loads the price \
             from the [[store]].",
        )
        .with_cues(&[cue::TOKEN])
        .lasting()
        .with_focus(NODE_A)
        .with_detail(
            "Both sides count down the time that is left. The countdown of Node\u{a0}A starts \
             when it asks, and the coordinator's a moment later. Node\u{a0}A also stops early, to \
             be safe. Each side measures only a duration, so a clock that shows the wrong time of \
             day does no harm.",
        ),
        Part::new(
            "stops-first",
            7,
            "The holder stops first",
            "The [[coordinator]] reserves the lease for 5\u{a0}s, so it rejects [[Node B]]. \
             [[Node A]] uses the lease for only 3.3\u{a0}s. So even with a slightly slow clock, \
             it stops writing before the lease ends.",
        )
        .with_focus(&["inset"])
        .with_cues(&[cue::MARGIN, cue::TIMELINE])
        .lasting()
        .with_detail(
            "The margin has a limit. If the holder's clock runs at 60% of the right speed, its \
             3.3\u{a0}s really take 5.5\u{a0}s. That is longer than the lease, so two nodes can \
             hold it at once. Kubernetes, a tool for running servers, also keeps a third as a \
             margin.",
        ),
        Part::new(
            "holder-writes",
            10,
            "The holder sets the price",
            "[[Node A]] writes $95 with token 33. Like a gate, the [[store]] remembers the highest \
             token it has seen and keeps out lower ones. A token used this way is called a \
             [[fencing token]].",
        )
        .with_cues(&[cue::FENCING])
        .lasting()
        .with_focus(&["store"]),
        Part::new(
            "same-price",
            19,
            "Both traders see $95",
            "No other node may change the price, so [[Node A]] can answer from its own copy. \
             [[Node B]] has no lease, so it reads from the [[store]].",
        )
        .with_focus(TRADERS)
        .with_cues(&[cue::BOTH_TRADES]),
        Part::new(
            "renews",
            20,
            "Renew before time runs out",
            "A lease expires unless it is renewed, so [[Node A]] sends [[Renew]] every 2\u{a0}s. \
             This first one goes out with 1.3\u{a0}s left.",
        )
        .with_focus(NODE_A)
        .with_detail(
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
        .with_focus(NODE_B)
        .with_cues(&[cue::RENEWED])
        .with_detail(
            "The holder never tells the other nodes that it has the lease. Node\u{a0}B learned who \
             holds it from the coordinator's rejection, but it does not need to know. A node \
             writes only under a grant of its own.",
        ),
        Part::new(
            "holder-crashes",
            27,
            "The holder crashes",
            "[[Node A]] crashes, so it cannot give the lease back. A plain lock would now stay \
             locked forever.",
        )
        .with_focus(NODE_A)
        .with_cues(&[cue::PLAIN_LOCK])
        .lasting()
        .with_quiz(Quiz {
            question: "Node A has crashed. When does Node B get the lease?",
            options: &["At once", "In about 4\u{a0}s", "Only after Node A restarts"],
            answer: 1,
            reason: "The coordinator cannot tell a crash from a slow network. The last renewal \
                     came about 1\u{a0}s before the crash and reserved the lease for 5\u{a0}s.",
        }),
        Part::new(
            "next-holder",
            38,
            "The lease passes to Node B",
            "[[Node A]] has not renewed for 5\u{a0}s, so its lease has expired. The \
             [[coordinator]] can now safely grant a new lease. It goes to [[Node B]], with [[token \
             34]].",
        )
        .with_focus(&["coordinator"])
        .with_cues(&[cue::GRANT_SENT, cue::TIMELINE]),
        Part::new(
            "updates-continue",
            44,
            "Updates continue",
            "[[Node B]] writes $96 with [[token 34]]. For 4.1\u{a0}s after the crash, no node \
             could change the price. A shorter lease would shorten that wait, but it would need \
             more renewals.",
        )
        .with_focus(&["node-B", "store"])
        .with_cues(&[cue::TIMELINE])
        .with_detail(
            "Choose the longest wait that you can accept after a crash. A 1\u{a0}s lease is \
             replaced quickly, but needs 150 renewals a minute. A 20\u{a0}s lease needs only 7.5. \
             A short lease is also lost more easily in a short network failure.",
        ),
    ],
};

/// Expands to the link query of the third chapter, prefixed with the extra parameters `$params`.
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
    cues: &[cue::NO_HISTORY],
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
        .with_focus(NODE_A)
        .with_cues(&[cue::NO_FAULTS]),
        Part::new(
            "worst-pause",
            9,
            "A pause at the worst moment",
            "[[Node A]] checks that its lease is valid and prepares to write $95. Right before \
             sending, it [[pauses]]. A program can freeze for seconds, for example while it frees \
             unused memory (garbage collection).",
        )
        .with_focus(NODE_A),
        Part::new(
            "others-move-on",
            22,
            "The others move on",
            "The lease expires, so [[Node B]] gets a new one with [[token 34]] and sets the price \
             to $96. [[Node A]] is still paused and thinks it has 2.3\u{a0}s left.",
        )
        .with_focus(NODE_B)
        .with_cues(&[cue::TIMELINE]),
        Part::new(
            "old-holder",
            27,
            "The old holder resumes",
            "After 7\u{a0}s, [[Node A]] resumes and sends its write, unaware that its lease has \
             expired. Checking the lease again would not help, because a pause can come right \
             after any check.",
        )
        .with_focus(NODE_A)
        .with_cues(&[cue::STALE_CHECK, cue::RENEWED])
        .with_quiz(Quiz {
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
            "The [[store]] has seen [[token 34]], so it [[rejects]] the write with token 33. This \
             check is called fencing. Without it, the old $95 would overwrite the $96 that \
             [[Node B]] set.",
        )
        .with_focus(&["gate", "store"])
        .with_cues(&[cue::ONLY_WRITE])
        .with_detail(
            "Fencing protects only after the store has seen the newer token. Until then, it would \
             accept token 33, even from an expired lease. So a new holder sends its token to the \
             store before it uses the price. A shorter lease would not help, because Node\u{a0}A \
             has already decided to write when it pauses. A write that is delayed in the network \
             arrives late in the same way, and the token stops it too.",
        ),
        Part::new(
            "both-ask",
            43,
            "The traders ask again",
            "Both traders see the correct $96. The lease did not stop the late write, but the \
             token check did. That is why a [[store]] has to check the [[fencing token]] of every \
             write.",
        )
        .with_focus(&["gate"])
        .with_cues(&[cue::BOTH_TRADES, cue::TOKEN_CHECK])
        .with_runs(&[
            ("Play it without fencing", paused!("fencing=off&")),
            (
                "See fencing stop a delayed write",
                "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~\
                 0.drop.A-S.4~1.5s.cut.A-L~6s.update.B.96",
            ),
        ]),
    ],
};
