//! The ground truth about the gaps that a pause of the monitor has distorted: those that begin or
//! end with a heartbeat that had to wait. Decides when such gaps are the cause of a false alarm.

use super::history::Evidence;
use crate::FailureDetector;
use crate::engine::gaps::Gaps;
use crate::engine::message::{GapHandling, MONITOR, Note};
use sim::sorted::SortedSet;
use sim::{Fault, NodeId, Span, Time};

/// The distorted gaps that the monitor has recorded since it started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DistortedGaps {
    /// The end of the monitor's latest pause.
    resumed: Option<Time>,
    /// Whether an overdue timer or the end of a garbage collection revealed that pause.
    was_evident: bool,
    /// The services whose latest heartbeat had to wait.
    waited: SortedSet<NodeId>,
    recorded: Vec<(NodeId, Span)>,
    /// Whether a heartbeat has waited in a pause that was not evident.
    pub(crate) has_hidden_pause: bool,
}

impl DistortedGaps {
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        match note {
            Note::Awake if node == MONITOR => {
                self.resumed = Some(now);
                self.was_evident = true;
            }
            Note::Slept { .. } => self.was_evident = true,
            Note::Heard { service, gap, learning, .. } => {
                let has_waited = self.has_resumed_at(now);
                let is_distorted = has_waited || self.waited.contains(service);
                if is_distorted && *learning == GapHandling::Learns {
                    self.recorded.push((*service, *gap));
                }
                if has_waited {
                    self.waited.insert(*service);
                    self.has_hidden_pause |= !self.was_evident;
                } else {
                    self.waited.remove(service);
                }
            }
            _ => {}
        }
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        match fault {
            Fault::Resume(MONITOR) => {
                self.resumed = Some(now);
                self.was_evident = false;
            }
            Fault::Crash(MONITOR) => *self = DistortedGaps::default(),
            _ => {}
        }
    }

    /// Whether a pause of the monitor has ended at `now`.
    pub(crate) fn has_resumed_at(&self, now: Time) -> bool {
        self.resumed == Some(now)
    }

    /// Returns the silence that the monitor would allow without the distorted gaps, if they are the
    /// cause of this suspicion: the silence is no longer than an ordinary gap, and without them the
    /// monitor would tolerate every ordinary gap.
    pub(crate) fn true_limit(
        &self,
        detector: &FailureDetector,
        evidence: &Evidence,
    ) -> Option<Span> {
        let ordinary = self.ordinary_gaps(detector, evidence)?;
        let longest = ordinary.quantile(100);
        let limit = detector.crossing(&ordinary, detector.threshold());
        (evidence.silence <= longest && longest < limit).then_some(limit)
    }

    /// Returns the window of `evidence` without its distorted gaps, or `None` if it has none.
    fn ordinary_gaps(&self, detector: &FailureDetector, evidence: &Evidence) -> Option<Gaps> {
        let mut kept: Vec<Span> = evidence.gaps.iter().collect();
        for (_, gap) in self.recorded.iter().filter(|(service, _)| *service == evidence.service) {
            if let Some(index) = kept.iter().position(|it| it == gap) {
                kept.remove(index);
            }
        }
        if kept.len() == evidence.gaps.iter().len() {
            return None;
        }
        if kept.len() < 2 {
            return Some(Gaps::around(detector.heartbeat));
        }
        let mut ordinary = Gaps::default();
        for gap in kept {
            ordinary.push(gap, detector.window);
        }
        Some(ordinary)
    }
}
