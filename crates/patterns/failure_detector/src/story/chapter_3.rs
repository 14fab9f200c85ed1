//! Chapter 3: no threshold for φ can tell a pause from a crash.

use super::chapters::{BOTH, MONITOR};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{CLOSE_UP, OBJECTION, PAIR, PREVIEW, SERVICE_2, SPARED, TIMELINE};

pub(super) const LIMIT: Chapter = Chapter {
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
