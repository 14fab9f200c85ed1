//! A standalone φ accrual failure detector for one service. It learns the usual time between
//! heartbeats, ignoring duplicate heartbeats and outages.
//!
//! On the timeline below, each ♥ is the arrival of a heartbeat. A *gap* is the time between two
//! heartbeats, and the *silence* is the time since the last heartbeat. The detector keeps a window
//! of recent gaps. It uses these gaps to compute the suspicion level φ for the current silence.
//!
//! ```text
//! ♥        ♥        ♥               now
//! ├── gap ─┼── gap ─┼─── silence ────┤
//! ```
//!
//! φ is −log10 of the probability that a gap is longer than the current silence. For example, φ = 3
//! means a probability of 1 in 1,000.
//!
//! In the lab, a monitor keeps one detector per service. The monitor adds timers, failovers,
//! restarts and a guard against mistaking its own pauses for silence. Used on its own, the detector
//! needs only two calls, `heartbeat` and `suspicion`:
//!
//! ```
//! # testing::facade!(failure_detector);
//! use patternscope::patterns::failure_detector::watch::Watch;
//! use patternscope::patterns::failure_detector::{FailureDetector, Model};
//! use patternscope::sim::LocalTime;
//!
//! let detector = FailureDetector { model: Model::Logistic, ..FailureDetector::default() };
//! let mut service = Watch::default();
//! for second in 0..10 {
//!     detector.heartbeat(&mut service, LocalTime(second * 1_000_000));
//! }
//! assert!(detector.suspicion(&service, LocalTime(10_000_000)) < 1.0);
//! assert!(detector.suspicion(&service, LocalTime(11_000_000)) > 8.0);
//! ```

use super::algorithm::Line;
use super::gaps::Gaps;
use super::message::{GapHandling, Level, SilenceStart};
use crate::FailureDetector;
use sim::{LocalTime, Span};

/// The detector state for one service. It is lost when the monitor crashes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watch {
    /// Arrival time of the last heartbeat, on the monitor's clock. Until the first heartbeat
    /// arrives, this field holds the time at which that heartbeat is due. It is `None` if no
    /// heartbeat has arrived and none is expected.
    pub last: Option<LocalTime>,
    /// The newest heartbeat's (instance number, sequence number), or `(0, 0)` before the first one.
    /// The instance number grows when the service restarts.
    pub newest: (u32, u32),
    /// The sampling window: the most recent gaps between heartbeats.
    pub gaps: Gaps,
    /// The monitor's classification of the service.
    pub level: Level,
    /// The time at which the suspicion level will reach the next threshold if no heartbeat arrives.
    pub due: Option<LocalTime>,
    /// Whether a pause or clock jump of the monitor has distorted the current silence, so that its
    /// gap is not recorded.
    pub mended: Corrected,
}

/// Whether a silence was corrected for a pause or clock jump of the monitor.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Corrected {
    /// The silence is as measured.
    #[default]
    No,
    /// The silence was corrected.
    Yes,
}

/// The result of processing a heartbeat.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct HeartbeatOutcome {
    /// The inter-arrival time, or zero for the first heartbeat.
    pub gap: Span,
    /// The heartbeat's effect on the sampling window, such as whether its gap was recorded.
    pub learning: GapHandling,
    /// The service's previous classification.
    pub was: Level,
}

impl Watch {
    /// Creates the state for a service whose first heartbeat is due at `due`. No gap has been
    /// measured yet, so the window starts with two assumed gaps: 25% shorter and 25% longer than
    /// the `heartbeat` interval.
    pub fn expected(due: LocalTime, heartbeat: Span) -> Watch {
        Watch { last: Some(due), gaps: Gaps::around(heartbeat), ..Watch::default() }
    }

    /// Returns whether a heartbeat has arrived.
    pub fn is_heard(&self) -> bool {
        self.newest != (0, 0)
    }

    /// Returns the length of the silence at `now`, or `None` if no heartbeat has arrived and none
    /// is due yet.
    pub fn silence(&self, now: LocalTime) -> Option<Span> {
        let last = self.last.filter(|last| self.is_heard() || *last <= now)?;
        Some(now.since(last))
    }

    /// Returns whether the silence is measured from the last heartbeat, or from the time at which
    /// the first one was due.
    pub fn since(&self) -> SilenceStart {
        if self.is_heard() { SilenceStart::Heard } else { SilenceStart::Due }
    }
}

impl FailureDetector {
    /// Processes a heartbeat that arrives at `now`, and treats it as newer than all previous ones.
    /// The gap since the last heartbeat is recorded, unless it was long enough for the service to
    /// be suspected. Such a gap counts as an outage.
    pub fn heartbeat(&self, watch: &mut Watch, now: LocalTime) -> HeartbeatOutcome {
        watch.level = self.classify(watch, now).max(watch.level);
        let newest = (1, watch.newest.1 + 1);
        self.process_heartbeat(watch, newest, now, |line| self.is_enabled(line))
            .expect("the heartbeat is the newest")
    }

    /// Returns the suspicion level at `now`: φ, or the elapsed fraction of a timeout. It is 0 if no
    /// heartbeat has arrived and none is due yet.
    pub fn suspicion(&self, watch: &Watch, now: LocalTime) -> f64 {
        watch.silence(now).map_or(0.0, |silence| self.level(&watch.gaps, silence))
    }

    /// Classifies the service at `now`.
    pub fn classify(&self, watch: &Watch, now: LocalTime) -> Level {
        let suspicion = self.suspicion(watch, now);
        match self.alert_threshold() {
            _ if suspicion >= self.threshold() => Level::Suspected,
            Some(alert) if suspicion >= alert => Level::Alerted,
            _ => Level::Trusted,
        }
    }

    /// Processes a heartbeat, after which the service is trusted again. `newest` holds the
    /// heartbeat's instance and sequence numbers. Returns `None` for a duplicate or outdated
    /// heartbeat.
    ///
    /// The gap since the last heartbeat is recorded, unless it contains an outage of the service,
    /// or a pause or clock jump of the monitor.
    ///
    /// `run_line` marks a pseudocode line as executed and returns whether it is switched on.
    pub(crate) fn process_heartbeat(
        &self,
        watch: &mut Watch,
        newest: (u32, u32),
        now: LocalTime,
        mut run_line: impl FnMut(Line) -> bool,
    ) -> Option<HeartbeatOutcome> {
        if newest <= watch.newest && run_line(Line::NewerOnly) {
            return None;
        }
        let silence = watch.silence(now).filter(|_| watch.is_heard());
        let outage = watch.level == Level::Suspected || newest.0 > watch.newest.0;
        let learning = match silence {
            None => GapHandling::Invents,
            Some(_) if watch.mended == Corrected::Yes => GapHandling::Asleep,
            Some(_) if outage && run_line(Line::SkipOutage) => GapHandling::Outage,
            Some(_) => GapHandling::Learns,
        };
        let gap = silence.unwrap_or(Span(0));
        match learning {
            GapHandling::Invents => watch.gaps = Gaps::around(self.heartbeat),
            GapHandling::Learns => {
                run_line(Line::LearnGap);
                watch.gaps.push(gap, self.window);
            }
            GapHandling::Outage | GapHandling::Asleep => {}
        }
        let was = watch.level;
        watch.newest = newest.max(watch.newest);
        watch.last = Some(now);
        watch.level = Level::Trusted;
        watch.mended = Corrected::No;
        Some(HeartbeatOutcome { gap, learning, was })
    }
}
