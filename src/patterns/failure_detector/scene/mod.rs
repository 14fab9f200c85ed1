//! Draws the pattern's two scenes, and holds the helpers that they share. The `fleet` module shows
//! the φ accrual detector with its clients, services and monitor. The `group` module shows the
//! members of a SWIM group.

mod messages;
mod curve;
mod fleet;
mod group;
mod inset;
mod layout;
mod machines;
mod monitor;
mod poster;
mod explanation;
mod row;
#[cfg(test)]
mod tests;
mod traffic;

use super::{Detector, FailureDetector};
use crate::draw::text::MIN_SIZE;
use crate::draw::{Color, Point, Room, Scene, Shape, Sign};
use crate::lesson::Shot;
use crate::run::trace::StretchKind;
use crate::sim::{NodeId, Span};

pub(super) use poster::poster;

/// Cues: names with which a chapter of the story asks the scene to show something extra.
pub(super) mod cue {
    /// Keeps the inset on Service 2.
    pub(crate) const SERVICE_2: &str = "service-2";
    /// Explains the gateway, the standby and the orchestrator.
    pub(crate) const ROLES: &str = "roles";
    /// Explains the terms gap and silence.
    pub(crate) const TERMS: &str = "terms";
    /// Shows the cost of a longer timeout.
    pub(crate) const LONG_TIMEOUT: &str = "long-timeout";
    /// Explains the dots and the failover mark in the plot of the gaps, and hides φ, which the
    /// story has not introduced yet.
    pub(crate) const LEARNING: &str = "learning";
    /// Marks the newest gap, and shows how that gap changed the silence needed for a failover.
    pub(crate) const WIDENED: &str = "widened";
    /// Marks the newest gap as an outage, which is not added to the sampling window.
    pub(crate) const OUTAGE: &str = "outage";
    /// Announces that Service 2 will crash and that Service 3 will pause.
    pub(crate) const PREVIEW: &str = "preview";
    /// Lists the silences after which services were suspected, and hides lost messages.
    pub(crate) const VERDICTS: &str = "verdicts";
    /// Shows how systems limit the harm of false alarms.
    pub(crate) const REMEDIES: &str = "remedies";
    /// Marks the silences at which φ is 1 and 2.
    pub(crate) const SCALE: &str = "scale";
    /// Compares three failover thresholds for a paused service.
    pub(crate) const THRESHOLDS: &str = "thresholds";
}

/// The item key of the inset (the detail panel). All kinds of inset use the same key.
const INSET: &str = "inset";

type DetectorShot<'s> = Shot<'s, FailureDetector>;

/// The label (such as "crashed"), color and pictogram for the state of a node that is not working.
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

/// Returns small bold text that is centered on `center`.
fn label(center: Point, text: impl Into<String>, color: Color) -> Shape {
    Shape::label(center, text, MIN_SIZE).fill(color)
}

/// Returns small, muted, left-aligned text that is vertically centered on `at`.
fn caption(at: Point, text: impl Into<String>) -> Shape {
    Shape::text(at.offset(0.0, 0.36 * MIN_SIZE), text, MIN_SIZE).fill(Color::Soft)
}

/// Formats a duration with at most three digits, so that the width of the text is bounded. Long
/// durations switch from seconds to larger units.
fn seconds(span: Span) -> String {
    let rounded = |unit: u64| span.0.saturating_add(unit / 2) / unit;
    match (rounded(10_000), rounded(100_000), rounded(1_000_000)) {
        (hundredths @ ..1_000, ..) => {
            format!("{}.{:02}\u{a0}s", hundredths / 100, hundredths % 100)
        }
        (_, tenths @ ..1_000, _) => format!("{}.{}\u{a0}s", tenths / 10, tenths % 10),
        (.., whole @ ..1_000) => format!("{whole}\u{a0}s"),
        (.., ..5_970) => format!("{}\u{a0}min", rounded(60_000_000)),
        (.., ..3_500_000) => format!("{}\u{a0}h", rounded(3_600_000_000)),
        _ => "weeks".to_string(),
    }
}

/// Returns the event index and node of the latest crash or pause so far. Ignores nodes whose id is
/// below `first`.
fn latest_outage(shot: &DetectorShot<'_>, first: u16) -> Option<(u32, NodeId)> {
    let begun = shot.trace.stretches.iter().filter(|stretch| stretch.from <= shot.event);
    let outages = begun.filter_map(|stretch| match stretch.kind {
        StretchKind::Down(node) | StretchKind::Paused(node) => Some((stretch.from, node)),
        _ => None,
    });
    outages.filter(|(_, node)| node.0 >= first).max()
}
