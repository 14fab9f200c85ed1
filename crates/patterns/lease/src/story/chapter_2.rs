//! Chapter 2: a lease lets only one node at a time set the price.

use super::chapters::{NODE_A, NODE_B};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue;

const TRADERS: &[&str] = &["trader-1", "trader-2"];

pub(super) const PATTERN: Chapter = Chapter {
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
