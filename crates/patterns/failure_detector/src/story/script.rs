//! The script of the default run, in which one monitor watches the services' heartbeats. A
//! connection slows down for a while, and then a service crashes. The script for SWIM is in
//! `swim_script.rs`.

use crate::engine::message::{Command, FIRST, LinkQuality};
use crate::{FailureDetector, Workload};
use lesson::Cue;
use sim::{Intervention, NodeId, Time};

/// Returns the default script. Its events are timed in heartbeat intervals, so the story is the
/// same for any interval.
pub(crate) fn script(detector: &FailureDetector) -> Vec<Cue<FailureDetector>> {
    if detector.workload != Workload::Scenario {
        return Vec::new();
    }
    let service = |number: u16| NodeId(FIRST + number.min(detector.services) - 1);
    let at = |tenths: u64, node, command| {
        Cue::at(Time(detector.heartbeat.0 * tenths / 10), Intervention::Command(node, command))
    };
    vec![
        at(41, service(2), Command::Link(LinkQuality::Slow)),
        at(61, service(2), Command::Link(LinkQuality::Calm)),
        at(87, service(3), Command::Stop),
    ]
}
