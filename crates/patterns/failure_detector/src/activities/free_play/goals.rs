//! The scoreboard's figures and the tasks, and which of them each combination of settings has.

use crate::engine::swim::Order;
use crate::{Action, Detector, FailureDetector};
use lesson::live::{ScoreSpec, TryThisTask};

pub(super) const ANSWERED: ScoreSpec = ScoreSpec { id: "answered", label: "Requests answered" };
pub(super) const DETECTION: ScoreSpec = ScoreSpec { id: "detection", label: "Time to detect" };
pub(super) const ALERTS: ScoreSpec = ScoreSpec { id: "alerts", label: "Alerts" };
pub(super) const FALSE_ALARMS: ScoreSpec = ScoreSpec { id: "false-alarms", label: "False alarms" };
pub(super) const NEEDLESS: ScoreSpec = ScoreSpec { id: "needless", label: "Needless restarts" };
pub(super) const LOAD: ScoreSpec = ScoreSpec { id: "load", label: "Messages per period" };
pub(super) const SUSPICIONS: ScoreSpec = ScoreSpec { id: "suspicions", label: "Suspicions" };

pub(super) const DETECT: TryThisTask = TryThisTask {
    id: "detect",
    title: "Get a crash detected",
    hint: "Press “Crash a service”, and wait until the monitor suspects it.",
};
pub(super) const RESTART: TryThisTask = TryThisTask {
    id: "needless",
    title: "Cause a needless restart",
    hint: "Press “Pause a service for 2\u{a0}s”. If the monitor waits out the pause, lower its \
        threshold, timeout or margin.",
};
pub(super) const RIDE_OUT: TryThisTask = TryThisTask {
    id: "ride-out",
    title: "Ride out a pause without a false alarm",
    hint: "Press “Pause a service for 2\u{a0}s”. Then raise Acceptable pause, the thresholds, the \
        timeout or the margin, until there is neither an alert nor a suspicion.",
};

pub(super) const MONITOR_SCORES: &[ScoreSpec] =
    &[ANSWERED, DETECTION, ALERTS, FALSE_ALARMS, NEEDLESS];
pub(super) const MONITOR_TASKS: &[TryThisTask] = &[DETECT, RIDE_OUT, RESTART];
const SWIM_TASKS: &[TryThisTask] = &[
    TryThisTask {
        hint: "Press “Crash a member”, and wait until another one declares it dead.",
        ..DETECT
    },
    TryThisTask {
        hint: "Press “Pause a member”, and soon afterward “Repair everything”. Then wait until no \
            member suspects it.",
        ..RIDE_OUT
    },
    TryThisTask {
        hint: "Press “Pause a member”, and wait until it is declared dead. Then press “Repair \
            everything”.",
        ..RESTART
    },
];

/// Returns the figures that can fill and the tasks that can be done with these settings.
pub(super) fn select(detector: &FailureDetector) -> (&'static [ScoreSpec], &'static [TryThisTask]) {
    let (scores, tasks, restarts): (&[_], _, _) = match detector.detector {
        Detector::Phi => {
            let timeout_scores = &[ANSWERED, DETECTION, FALSE_ALARMS, NEEDLESS];
            let scores = if detector.model.is_graded() { MONITOR_SCORES } else { timeout_scores };
            (scores, MONITOR_TASKS, detector.action != Action::Alert)
        }
        Detector::Swim => {
            let pings = detector.swim.probe != Order::Everybody;
            if pings && detector.swim.suspicion > 0 {
                (&[LOAD, DETECTION, SUSPICIONS, FALSE_ALARMS, NEEDLESS], SWIM_TASKS, pings)
            } else {
                (&[LOAD, DETECTION, FALSE_ALARMS, NEEDLESS], SWIM_TASKS, pings)
            }
        }
    };
    // The last figure and the last task are about restarts.
    let unused = usize::from(!restarts);
    (&scores[..scores.len() - unused], &tasks[..tasks.len() - unused])
}
