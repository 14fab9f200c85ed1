//! Chapter 2: a suspicion level, φ, replaces the timeout, and adapts to the network.

use super::chapters::{MONITOR, SECOND, THIRD};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{CLOSE_UP, LEARNING, OUTAGE, SCALE, SERVICE_2, TIMELINE, TRAFFIC, WIDENED};

pub(super) const PATTERN: Chapter = Chapter {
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
