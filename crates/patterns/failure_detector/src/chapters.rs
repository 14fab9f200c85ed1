//! The story's three chapters, with their runs, texts and questions. Also chooses the suggested
//! experiments, the settings shown above the scene, and the color of each word that a text marks as
//! `[[word]]`.
//!
//! In the first chapter, a fixed timeout restarts a healthy service. The second replaces the
//! timeout with a suspicion level, φ, which adapts to the network. The third shows that no
//! threshold for φ can tell a pause from a crash.

use super::scene::cue::{
    CLOSE_UP, LEARNING, LONG_TIMEOUT, OBJECTION, OUTAGE, PAIR, PREVIEW, ROLES, SCALE, SERVICE_2,
    SPARED, TIMELINE, TRAFFIC, WIDENED,
};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("detector", "Detector"),
        ("model", "Model"),
        ("alert", "Alert at φ"),
        ("phi", "Fail over at φ"),
        ("timeout", "Timeout"),
        ("margin", "Margin"),
        ("members", "Members"),
        ("k", "Indirect pings"),
    ],
    value_names: &[
        ("phi", "Monitor"),
        ("swim", "SWIM"),
        ("normal", "φ accrual"),
        ("logistic", "φ, logistic"),
        ("exponential", "φ, exponential"),
        ("timeout", "Fixed timeout"),
        ("adaptive", "Adaptive timeout"),
    ],
    words: &[
        Word::node("Service 2", Color::Id(1), "S2"),
        Word::node("Service 3", Color::Id(2), "S3"),
        Word::node("monitor", Color::Ink, "M"),
        Word::node("gateway", Color::Ink, "G"),
        Word::node("orchestrator", Color::Ink, "O"),
        Word::node("standby", Color::Answer, "B"),
        Word::new("heartbeat", Color::Request),
        Word::new("heartbeats", Color::Request),
        Word::new("on-call engineer", Color::Id(4)),
        Word::new("φ", Color::Answer),
        Word::new("φ = 3", Color::Warn),
        Word::new("8", Color::Bad),
        Word::new("dead", Color::Bad),
        Word::new("crashed", Color::Bad),
        Word::new("paused", Color::Warn),
    ],
    suggested: &["calm-crash", "own-pause", "slow-refutes"],
};

const MONITOR: &[&str] = &["monitor"];
const SECOND: &[&str] = &["service-2"];
const THIRD: &[&str] = &["service-3"];
const BOTH: &[&str] = &["service-2", "service-3"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "model=timeout&timeout=1.5s&latency=constant&workload=empty&do=2.1s.slow.S2",
    cues: &[CLOSE_UP, SERVICE_2, TIMELINE],
    hidden_settings: &["detector", "model"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "four-services",
            0,
            "Four services and a monitor",
            "A [[gateway]] routes clients to four services. If a service crashes, the [[monitor]] \
             has to notice, so that a spare machine, the [[standby]], can take over. This is \
             called a failover.",
        )
        .with_focus(MONITOR)
        .with_cues(&[ROLES, TRAFFIC])
        .lasting(),
        Part::new(
            "still-alive",
            16,
            "Is it still alive?",
            "Every second, each service sends a short message called a [[heartbeat]]. After a \
             timeout of 1.5\u{a0}s without one, the [[monitor]] declares the service dead and has \
             it replaced.",
        )
        .with_focus(MONITOR),
        Part::new(
            "slow-network",
            20,
            "The network slows down",
            "[[Service 2]] is healthy, but its messages to the monitor now take 0.6\u{a0}s longer.",
        )
        .with_focus(SECOND)
        .with_quiz(Quiz {
            question: "Service 2 is healthy, and its next heartbeat will be 0.6\u{a0}s late. What \
                       will the monitor do?",
            options: &[
                "Wait for the heartbeat",
                "Ask Service 2 whether it is alive",
                "Declare Service 2 dead",
            ],
            answer: 2,
            reason: "The gap grows from 1\u{a0}s to 1.6\u{a0}s, and the timeout is 1.5\u{a0}s. The \
                     monitor sees only the silence, not its cause.",
        }),
        Part::new(
            "declared-dead",
            24,
            "The monitor decides",
            "[[Service 2]] is still answering its clients, and its [[heartbeat]] is almost there. \
             But the 1.5\u{a0}s are up, so the monitor declares it [[dead]].",
        )
        .with_focus(MONITOR)
        .with_cues(&[TRAFFIC])
        .lasting(),
        Part::new(
            "needless-restart",
            32,
            "The late heartbeat arrives",
            "The [[heartbeat]] arrives 0.1\u{a0}s too late, and the healthy service is already \
             restarting. A 5\u{a0}s timeout would avoid this. But after a real crash, clients \
             would then wait up to 5\u{a0}s.",
        )
        .with_focus(SECOND)
        .with_cues(&[LONG_TIMEOUT, TRAFFIC])
        .lasting(),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[CLOSE_UP],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "no-fixed-timeout",
            0,
            "No fixed timeout",
            "This time the [[monitor]] has no fixed timeout. It learns the usual gap between the \
             [[heartbeats]] of each service. For [[Service 2]], it starts from two guesses near \
             1\u{a0}s, the hollow dots.",
        )
        .with_focus(MONITOR)
        .with_cues(&[SERVICE_2, LEARNING])
        .with_detail(
            "A gap is also called an inter-arrival time. Before the monitor has measured any, it \
             assumes two gaps for each service: 0.75\u{a0}s and 1.25\u{a0}s.",
        ),
        Part::new(
            "learn-normal",
            28,
            "Learn what is normal",
            "Each measured gap of [[Service 2]] becomes a filled dot. The bell curve shows which \
             gaps the monitor expects. It gets narrower, because the measured gaps are all close \
             to 1\u{a0}s.",
        )
        .with_focus(MONITOR)
        .with_cues(&[SERVICE_2, LEARNING])
        .lasting(),
        Part::new(
            "suspicion-number",
            32,
            "Suspicion is a number",
            "The monitor rates the silence of [[Service 2]] with a suspicion level, [[φ]] (phi). \
             A silence as rare as 1 gap in 10 gets φ\u{a0}=\u{a0}1. One as rare as 1 in 100 gets \
             φ\u{a0}=\u{a0}2.",
        )
        .with_focus(MONITOR)
        .with_cues(&[SERVICE_2, SCALE])
        .lasting()
        .with_detail(
            "The curve predicts that 1 gap in 10 exceeds 1.20\u{a0}s, so φ reaches 1 after that \
             much silence. Each further step of φ is 10 times rarer. φ is not the probability \
             that the service has crashed. This method is called a φ accrual failure detector.",
        ),
        Part::new(
            "slow-again",
            36,
            "The network slows down",
            "[[Service 2]] is healthy, but its messages to the monitor now take 0.6\u{a0}s longer.",
        )
        .with_focus(SECOND)
        .with_quiz(Quiz {
            question: "The heartbeat will be 0.6\u{a0}s late, as in chapter 1. What will the \
                       monitor do this time?",
            options: &["Send an alert, but move no traffic", "Fail over to the standby", "Nothing"],
            answer: 0,
            reason: "φ rises to about 4 before the heartbeat arrives. The monitor alerts at 3, but \
                     fails over only at 8.",
        }),
        Part::new(
            "suspicious",
            41,
            "The silence grows long",
            "[[Service 2]] has been silent for 1.49\u{a0}s. Only 1 gap in 1,000 is longer, so [[φ \
             = 3]]. At this threshold, the monitor alerts the [[on-call engineer]] but does not \
             fail over.",
        )
        .with_focus(&["monitor", "on-call"]),
        Part::new(
            "adapts",
            42,
            "The monitor adapts",
            "The heartbeat arrives, and φ drops to 0. The long gap widens the curve. [[Service \
             2]] may now be silent for 2.59\u{a0}s before a failover, up from 1.89\u{a0}s.",
        )
        .with_focus(MONITOR)
        .with_cues(&[WIDENED])
        .with_detail(
            "Each service has its own curve. A service whose gaps vary a lot gets more time than a \
             steady one.",
        ),
        Part::new(
            "real-crash",
            74,
            "A real crash",
            "[[Service 3]] crashes, and its clients get no answers. The monitor cannot see the \
             crash. It only sees that no heartbeat arrives.",
        )
        .with_focus(THIRD)
        .with_cues(&[TIMELINE, TRAFFIC])
        .lasting(),
        Part::new(
            "sure-enough",
            86,
            "Sure enough to act",
            "After 1.63\u{a0}s of silence, φ reaches [[8]], the failover threshold. The monitor \
             tells the [[gateway]] to send the clients to the standby. It tells the \
             [[orchestrator]], which starts services, to replace [[Service 3]].",
        )
        .with_focus(MONITOR)
        .with_cues(&[TRAFFIC])
        .lasting(),
        Part::new(
            "standby-serves",
            91,
            "The standby takes over",
            "The gateway sends the clients of [[Service 3]] to the [[standby]]. They had no \
             answers for 1.65\u{a0}s. Meanwhile, the orchestrator starts a new instance (a fresh \
             copy) of the service.",
        )
        .with_focus(&["standby"])
        .with_cues(&[TIMELINE, TRAFFIC])
        .lasting(),
        Part::new(
            "back-to-normal",
            104,
            "Back to normal",
            "The new instance of [[Service 3]] has sent its first heartbeat, so its clients move \
             back (a failback). The monitor leaves the long gap out of the curve, because an \
             outage caused it.",
        )
        .with_focus(THIRD)
        .with_cues(&[OUTAGE, TRAFFIC])
        .lasting(),
    ],
};

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000",
    cues: &[CLOSE_UP, PAIR, TIMELINE],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "same-monitor",
            0,
            "The same monitor, a harder case",
            "All four services are running, and the [[monitor]] fails over at φ\u{a0}=\u{a0}8, as \
             before. This time [[Service 2]] will crash, and [[Service 3]] will only pause.",
        )
        .with_focus(MONITOR)
        .with_cues(&[SERVICE_2, PREVIEW])
        .lasting(),
        Part::new(
            "crash-and-pause",
            32,
            "One crashes, one pauses",
            "The machine of [[Service 2]] crashes. At the same moment, [[Service 3]] pauses for \
             2\u{a0}s to free unused memory (garbage collection). Both stop sending heartbeats.",
        )
        .with_focus(BOTH)
        .with_quiz(Quiz {
            question: "Which services will the monitor treat as dead?",
            options: &["Only Service 2", "Both", "Neither"],
            answer: 1,
            reason: "φ depends only on the silence and on past gaps. It reaches 8 after \
                     1.89\u{a0}s for both, before the pause is over.",
        }),
        Part::new(
            "same-silence",
            50,
            "What the monitor sees",
            "A service counts as dead 1.89\u{a0}s after its last heartbeat. The last heartbeat of \
             [[Service 2]] was older, so that service was declared dead first. Now [[Service 3]] \
             follows, although it is only [[paused]].",
        )
        .with_focus(BOTH),
        Part::new(
            "no-right-threshold",
            55,
            "Would another threshold help?",
            "With a threshold of 16, the monitor allows 2.30\u{a0}s of silence. [[Service 3]] is \
             back after 2.08\u{a0}s, so there is no false alarm. But the clients of \
             [[Service 2]] wait longer for the failover.",
        )
        .with_focus(MONITOR)
        .with_cues(&[SPARED])
        .lasting()
        .with_detail(
            "Every threshold trades false alarms against waiting time. Start with φ = 8, a common \
             default, and adjust it to the false alarms that you see. The monitor itself can pause \
             too, and then every service seems silent. A careful monitor notices that its own \
             timer is late and does not count that time.",
        )
        .with_runs(&[(
            "Play it with a threshold of 16",
            "phi=16&latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000&at=47",
        )]),
        Part::new(
            "plan-for-false-alarms",
            64,
            "Plan for false alarms",
            "No detector can tell slow from dead, so expect false alarms. The SWIM protocol \
             first only suspects a silent node, which may object. A replaced node can still wake \
             up, so block its writes (fencing).",
        )
        .with_focus(&["member-3", "inset"])
        .with_cues(&[OBJECTION])
        .lasting()
        .with_detail(
            "In SWIM, a protocol for hundreds of nodes, a silent node gets time to say that it is \
             alive. It has no monitor. In each round, every node pings one other node. With 20 \
             nodes, that is 20 pings and 20 replies. Heartbeats from everyone to everyone would \
             take 380 messages. A node that gets no reply asks a few others to try. Only then \
             does it suspect the silent node, which still has time to object. News of suspects \
             travels along with the pings. For fencing, each new instance gets a higher number, \
             its fencing token. The database rejects writes with an older token.",
        )
        .with_runs(&[
            (
                "See SWIM survive a pause",
                "detector=swim&members=5&skip=all&do=1s.pause.M3~3.5s.resume.M3&at=54",
            ),
            ("See SWIM find a crash", "detector=swim"),
        ]),
    ],
};
