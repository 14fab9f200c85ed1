//! Chooses the scene to draw: `fleet` for the φ accrual detector, or `group` for SWIM. Also lists
//! the cues with which a chapter asks a scene to show something extra.

pub(crate) mod key_moments;
pub(crate) mod chart;
mod close_up;
mod curve;
mod fleet;
mod group;
mod inset;
mod labels;
mod layout;
mod machines;
mod messages;
mod monitor;
mod poster;
mod row;
mod status_line;
#[cfg(test)]
mod tests;
mod threshold_lines;
mod traffic;

use super::{Detector, FailureDetector};
use crate::engine::message::{FIRST, MONITOR};
use crate::text::{cards, swim};
use lesson::draw::{Color, Room, Scene, Sign};
use lesson::run::trace::FaultIntervalKind;
use lesson::{Card, Shot, Stage};
use sim::{NodeId, World};

pub(super) use fleet::shown_gaps;
pub(super) use labels::seconds;
pub(super) use monitor::phi_at;
pub(super) use poster::poster;
pub(super) use threshold_lines::threshold_lines;
pub(super) use traffic::MIN_SHOWN_DOWNTIME;

pub(crate) const STAGE: Stage<FailureDetector> = Stage {
    is_linked: FailureDetector::is_linked,
    brief_card,
    setting_lines: |lesson, shot, scene| threshold_lines(lesson, shot, scene).unwrap_or_default(),
    // The story begins with only the services and their monitor. The gateway, the orchestrator and
    // the standby appear when they are first involved.
    joins_later: |lesson, node| {
        lesson.detector == Detector::Phi && node > MONITOR && node.0 < FIRST
    },
    ..Stage::DEFAULT
};

fn brief_card(lesson: &FailureDetector, world: &World<FailureDetector>, node: NodeId) -> Card {
    match lesson.detector {
        Detector::Phi => cards::glance(lesson, world, node),
        Detector::Swim => swim::cards::glance(world, node),
    }
}

/// Cues: names with which a chapter of the story asks the scene to show something extra.
///
/// A *gap* is the time between two heartbeats, and a *silence* is the time since the last one.
pub(super) mod cue {
    use crate::engine::message::FIRST;
    use sim::NodeId;

    /// The cues of all services, separated by spaces.
    const SERVICES: &str = "service-1 service-2 service-3 service-4 service-5 service-6 service-7 \
        service-8 service-9 service-10 service-11 service-12 service-13 service-14 service-15 \
        service-16";

    /// Returns the cue that makes the inset show the service `id`.
    pub(crate) fn service(id: NodeId) -> Option<&'static str> {
        SERVICES.split(' ').nth(id.0.checked_sub(FIRST)?.into())
    }

    /// Replaces the overview with the close-up, which follows only the services of the part.
    pub(crate) const CLOSE_UP: &str = lesson::SceneOptions::CLOSE_UP_CUE;
    /// Adds the clients, the gateway and the monitor's orders to the close-up. The narrow layout
    /// has no room for them there, and shows the overview.
    pub(crate) const TRAFFIC: &str = "traffic";
    /// Keeps the monitor's large curve in the narrow layout, in place of that overview.
    pub(crate) const CURVE: &str = "curve";
    /// Follows Service 2.
    pub(crate) const SERVICE_2: &str = "service-2";
    /// Follows Service 2 and Service 3.
    pub(crate) const PAIR: &str = "pair";
    /// Follows all services, and says what the monitor and the standby are for.
    pub(crate) const ROLES: &str = "roles";
    /// Shows heartbeats and silence on a timeline, in place of the bell curve.
    pub(crate) const TIMELINE: &str = "timeline";
    /// States the cost of a longer timeout.
    pub(crate) const LONG_TIMEOUT: &str = "long-timeout";
    /// Explains the dots under the curve, and hides φ, which the story has not introduced yet.
    pub(crate) const LEARNING: &str = "learning";
    /// Marks the silences at which φ is 1 and 2. It takes precedence over `LEARNING`, which its
    /// part keeps for the way there.
    pub(crate) const SCALE: &str = "scale";
    /// Marks the newest gap, and shows how that gap changed the silence needed for a failover.
    pub(crate) const WIDENED: &str = "widened";
    /// Marks the gap of an outage, which is not added to the sampling window.
    pub(crate) const OUTAGE: &str = "outage";
    /// Announces that Service 2 will crash and that Service 3 will pause.
    pub(crate) const PREVIEW: &str = "preview";
    /// Shows the long silence that a heartbeat has just ended in time.
    pub(crate) const SPARED: &str = "spared";
    /// Keeps the silence that a heartbeat has just ended on the bell curve, as the monitor saw it
    /// an instant earlier.
    pub(crate) const ENDED_SILENCE: &str = "ended-silence";
    /// Introduces SWIM: names it, hides its routine traffic, and words a member's refutation
    /// plainly, because the story has not introduced incarnations.
    pub(crate) const OBJECTION: &str = "objection";
}

/// The item key of the inset (the detail panel). All kinds of inset use the same key.
const INSET: &str = "inset";

type DetectorShot<'s> = Shot<'s, FailureDetector>;

/// The label, color and pictogram of a node that is not working, such as a crashed one.
type Outage = (&'static str, Color, Sign);

/// Draws the scene, or returns `None` if the nodes do not fit into `room`.
pub(super) fn draw(
    detector: &FailureDetector,
    shot: &DetectorShot<'_>,
    room: Room,
) -> Option<Scene> {
    match detector.detector {
        Detector::Phi => fleet::draw(detector, shot, room),
        Detector::Swim => group::draw(detector, shot, room),
    }
}

/// Returns the event index and node of the latest crash or pause so far. Ignores nodes whose id is
/// below `first`.
fn latest_outage(shot: &DetectorShot<'_>, first: u16) -> Option<(u32, NodeId)> {
    let begun =
        shot.trace.fault_intervals.iter().filter(|interval| interval.start_event <= shot.event);
    let outages = begun.filter_map(|interval| match interval.kind {
        FaultIntervalKind::Down(node) | FaultIntervalKind::Paused(node) => {
            Some((interval.start_event, node))
        }
        _ => None,
    });
    outages.filter(|(_, node)| node.0 >= first).max()
}
