//! Chapter 1: a fixed timeout restarts a healthy service.

use super::chapters::{MONITOR, SECOND};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{CLOSE_UP, LONG_TIMEOUT, ROLES, SERVICE_2, TIMELINE, TRAFFIC};

pub(super) const PROBLEM: Chapter = Chapter {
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
