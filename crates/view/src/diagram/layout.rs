//! The geometry of the space-time diagram: lane spacing, margins, rows for labels, shortened node
//! names, and where the arrow of a lost or held message stops. The CSS classes that mark an item as
//! past, future or concurrent are assigned here too.
//!
//! The axis line at the top is called the rail. Events that belong to no node are drawn on it.
//! Below it, each node has a horizontal line (its lane), with the node's name on the left. Above
//! each lane are up to two rows of chips, the small labels that show a node's new state. All
//! lengths are in drawing units.

use super::SpacetimeOptions;
use super::focus::HighlightState;
use super::fold::{BAND_HEIGHT, Lanes};
use super::x_axis::Scale;
use crate::labels::{Face, text_width, truncate_to_width};
use crate::shapes::{Point, Target};
use lesson::run::trace::{Message, MessageOutcome, RecordKind, Relation, Trace};
use sim::simulation::LossReason;
use sim::sorted::SortedSet;
use sim::time::{NodeId, Span};

/// The y-coordinate of the rail.
pub const RAIL_Y: f64 = 24.0;
/// The height of one row of chips.
pub const CHIP_ROW_HEIGHT: f64 = 18.0;
/// The height of the playhead's handle.
pub const HANDLE_HEIGHT: f64 = 9.0;
/// Below this diagram width, lanes show codes such as "S2" instead of numbered names.
const NARROW_WIDTH: f64 = 520.0;
/// Maximum lane spacing.
const GAP_MAX: f64 = 84.0;
/// Minimum lane spacing for two rows of chips.
const TWO_ROWS_GAP: f64 = 44.0;
/// Minimum lane spacing for one row of chips.
const ONE_ROW_GAP: f64 = 26.0;
/// Margin under the last lane, as a fraction of the lane spacing.
const BOTTOM_MARGIN: f64 = 0.45;
/// Minimum margin under the last lane.
const BOTTOM_MARGIN_MIN: f64 = 12.0;
/// Padding below the drawing.
const PADDING_BOTTOM: f64 = 4.0;
/// Below this available height, as in an iframe, lanes may be closer together.
const LOW_HEIGHT: f64 = 150.0;
/// Minimum lane spacing, at which the lanes' names still have room.
pub const LANE_SPACING_MIN: f64 = 15.0;
/// The height of everything above the first lane and below the last one, if there are no chips.
pub const VERTICAL_MARGINS: f64 =
    RAIL_Y + 12.0 + BOTTOM_MARGIN_MIN + HANDLE_HEIGHT + PADDING_BOTTOM;
/// Minimum number of lanes in a [crowded](Plot::is_crowded) diagram.
const CROWDED_LANES: usize = 5;
const NAME_SIZE: f64 = 12.0;
const NAME_GAP: f64 = 11.0;
const MARGIN_RIGHT: f64 = 12.0;

/// The diagram's geometry.
pub struct Plot<'t> {
    /// The run.
    pub trace: &'t Trace,
    /// The drawing options.
    pub options: &'t SpacetimeOptions,
    /// The event at the playhead.
    pub cursor: u32,
    /// The x-axis.
    pub scale: Scale,
    /// The last event that is drawn as past. This is the event at the playhead. In an imported log,
    /// it is the log's last event.
    pub last_past_event: u32,
    /// The x-coordinate at which the past ends.
    pub now_x: f64,
    /// The last event that is drawn. Later events are hidden until the story reveals them.
    pub last_revealed: u32,
    /// The x-coordinate of event `last_revealed`, or the plot's right edge if no event is hidden.
    pub revealed_x: f64,
    /// The distance between lanes.
    pub lane_spacing: f64,
    /// Number of chip rows that fit above a lane.
    pub chip_rows: u32,
    /// The highlight state.
    pub highlight_state: HighlightState,
    /// The mean message latency.
    pub mean_latency: Span,
    /// The assignment of nodes to lanes.
    pub lanes: Lanes,
    /// The ids of the messages to draw, or `None` for all. See `part.rs`.
    pub message_filter: Option<&'t SortedSet<u32>>,
    first_lane: f64,
}

impl<'t> Plot<'t> {
    /// Computes the layout of `trace` under `options`.
    pub fn new(trace: &'t Trace, cursor: u32, options: &'t SpacetimeOptions) -> Plot<'t> {
        let cursor = cursor.min(trace.last());
        let lane_spacing = lane_gap(options);
        let (left, right) = plot_edges(trace, options);
        let window = (options.window_start, options.window_end);
        let scale = Scale::new(trace, options.axis, window, left, right);
        let rows = chip_rows(lane_spacing);
        let last_revealed =
            options.last_revealed.map_or(trace.last(), |until| until.clamp(cursor, trace.last()));
        let revealed_x = if last_revealed == trace.last() {
            scale.right
        } else {
            scale.x_event(trace, last_revealed).min(scale.right)
        };
        let (last_past_event, now_x) = if trace.is_imported() {
            (trace.last(), f64::INFINITY)
        } else {
            (cursor, scale.x_event(trace, cursor))
        };
        Plot {
            trace,
            options,
            cursor,
            last_past_event,
            now_x,
            last_revealed,
            revealed_x,
            scale,
            lane_spacing,
            chip_rows: rows,
            first_lane: RAIL_Y + 12.0 + f64::from(rows) * CHIP_ROW_HEIGHT,
            highlight_state: HighlightState::new(trace, options),
            mean_latency: trace.mean_latency(),
            lanes: Lanes::new(trace, options),
            message_filter: None,
        }
    }

    /// Whether there are many lanes, and they are too close together for a row of chips.
    pub fn is_crowded(&self) -> bool {
        self.chip_rows == 0 && self.lanes.row_count >= CROWDED_LANES
    }

    /// Whether the whole run is revealed.
    pub fn is_fully_revealed(&self) -> bool {
        self.last_revealed == self.trace.last()
    }

    /// Returns the y-coordinate of a node's lane. A *folded* node has no lane of its own, and gets
    /// a position in a shared band below the lanes.
    pub fn lane_y(&self, node: NodeId) -> f64 {
        match self.lanes.row(node) {
            Some(row) => self.first_lane + self.lane_spacing * f64::from(row),
            None => self.band_top() + self.lanes.offset_in_band(node),
        }
    }

    /// Returns the top of the band of folded nodes, which is below the visible lanes.
    pub fn band_top(&self) -> f64 {
        let lanes = self.lanes.row_count.max(1) as f64;
        self.first_lane
            + self.lane_spacing * (lanes - 1.0)
            + (self.lane_spacing * BOTTOM_MARGIN).max(BOTTOM_MARGIN_MIN)
    }

    /// Returns the bottom of the plot.
    pub fn bottom(&self) -> f64 {
        self.band_top() + if self.lanes.folded_count() > 0 { BAND_HEIGHT + 2.0 } else { 0.0 }
    }

    /// Returns the height of the whole drawing, including the playhead's handle below the plot.
    pub fn height(&self) -> f64 {
        self.bottom() + HANDLE_HEIGHT + 2.0
    }

    /// Returns the position of event `at`.
    pub fn position(&self, at: u32) -> Point {
        let record = self.trace.record(at);
        let x = self.scale.x_event(self.trace, at);
        let ends = matches!(record.kind, RecordKind::Deliver | RecordKind::Lost);
        let message =
            record.message.filter(|_| ends).and_then(|id| self.trace.messages.get(id as usize));
        let y = match (message, record.node) {
            (Some(message), _) => self.arrow_end_y(message),
            (None, Some(node)) => self.lane_y(node),
            (None, None) => RAIL_Y,
        };
        Point::new(x, y)
    }

    /// Returns the y-coordinate at which a message's arrow ends. This is normally the receiver's
    /// lane. If the receiver is down, or is still paused when the run ends, the arrow ends just
    /// short of that lane. If the message is lost on the way, the arrow ends between the two lanes.
    pub fn arrow_end_y(&self, message: &Message) -> f64 {
        let (from, to) = (self.lane_y(message.name.from), self.lane_y(message.name.to));
        // The signed distance in lanes. Node ids would not give it, as folded nodes have no lane.
        let lanes_apart = ((to - from) / self.lane_spacing * 1_000.0).round() / 1_000.0;
        match message.outcome {
            MessageOutcome::Lost(..) if message.name.from == message.name.to => {
                to - self.self_message_height()
            }
            MessageOutcome::Lost(_, LossReason::ReceiverDown) => {
                to - lanes_apart.signum() * self.undelivered_arrow_gap()
            }
            MessageOutcome::Lost(..) if message.held_at.is_some() => self.held_y(message),
            MessageOutcome::Lost(..) => {
                // End the arrow halfway to the receiver. If a third node's lane is there, stop a
                // little earlier, or that node would seem to have lost the message.
                let lanes = lanes_apart.abs() / 2.0;
                let aside = if lanes >= 1.0 && lanes.fract() == 0.0 { 0.4 } else { 0.0 };
                from + lanes_apart.signum() * (lanes - aside) * self.lane_spacing
            }
            MessageOutcome::InFlight(None) if message.held_at.is_none() => {
                to - lanes_apart.signum() * self.undelivered_arrow_gap()
            }
            MessageOutcome::Arrived(_) | MessageOutcome::InFlight(_) => to,
        }
    }

    /// Returns the y-coordinate at which a held message waits.
    pub fn held_y(&self, message: &Message) -> f64 {
        let (from, to) = (self.lane_y(message.name.from), self.lane_y(message.name.to));
        from + (to - from) * 0.4
    }

    /// Returns the distance by which an arrow stops short of the lane of a receiver that is down or
    /// paused.
    pub fn undelivered_arrow_gap(&self) -> f64 {
        (self.lane_spacing * 0.3).min(11.0)
    }

    /// Returns the height of the arc for a message that a node sends to itself.
    pub fn self_message_height(&self) -> f64 {
        (self.lane_spacing * 0.55).min(20.0)
    }

    /// Returns the relation of event `at` to the selected event, or `None` if no event is selected.
    pub fn relation(&self, at: u32) -> Option<Relation> {
        self.highlight_state.relation(at)
    }

    /// Appends to `class` the CSS classes that depend on the cursor and the selection, for an item
    /// `target` that is drawn at event `at`.
    pub fn push_state_classes(
        &self,
        class: &mut String,
        target: Target,
        at: u32,
        relation: Option<Relation>,
    ) {
        if at > self.last_past_event {
            class.push_str(" future");
        }
        class.push_str(relation_class(relation));
        self.highlight_state.push_classes(class, target);
    }

    /// Returns the causal relation of a message to the selected event, derived from its send and
    /// receive events.
    pub fn message_relation(&self, message: &Message) -> Option<Relation> {
        let sent = self.relation(message.send_event)?;
        let arrived = match message.outcome {
            MessageOutcome::Arrived(event) => self.relation(event),
            MessageOutcome::Lost(..) | MessageOutcome::InFlight(_) => None,
        };
        Some(match (sent, arrived) {
            (_, Some(Relation::Before | Relation::Same)) => Relation::Before,
            (Relation::After | Relation::Same, _) => Relation::After,
            _ => Relation::Concurrent,
        })
    }

    /// Returns a lane's label, truncated to fit, or `None` if the lanes are too close to label this
    /// one.
    pub fn lane_name(&self, node: NodeId) -> Option<String> {
        let every = (NAME_GAP / self.lane_spacing).ceil().max(1.0) as u16;
        let shown = self.lanes.row(node).unwrap_or(node.0).is_multiple_of(every);
        let max_width = self.scale.left - 18.0;
        let name = lane_text(self.trace, self.options, node);
        let is_too_wide = |text: &str| text_width(text, NAME_SIZE, Face::Sans) > max_width;
        let shorter = self.trace.short_host_names(node).iter();
        let name = shorter.fold(name, |name, next| if is_too_wide(name) { next } else { name });
        shown.then(|| truncate_to_width(name, max_width, NAME_SIZE, Face::Sans))
    }
}

/// Returns the CSS class for an event's causal relation to the selected event, with a leading
/// space. Later events get `after`, because `future` already means "beyond the playhead".
pub fn relation_class(relation: Option<Relation>) -> &'static str {
    match relation {
        Some(Relation::Before) => " past",
        Some(Relation::After) => " after",
        Some(Relation::Concurrent) => " concurrent",
        Some(Relation::Same) | None => "",
    }
}

/// Returns the requested width of the drawing, corrected if it is too small or not finite.
pub fn width(options: &SpacetimeOptions) -> f64 {
    if options.width.is_finite() { options.width.max(160.0) } else { 760.0 }
}

/// Returns the left and right edges of the plot within the drawing.
pub fn plot_edges(trace: &Trace, options: &SpacetimeOptions) -> (f64, f64) {
    let ids = (0..).map(NodeId).take(trace.cast.len());
    let widest = ids
        .map(|id| text_width(lane_text(trace, options, id), NAME_SIZE, Face::Sans))
        .fold(0.0, f64::max);
    let width = width(options);
    let left = (widest + 26.0).clamp(36.0, (width * 0.3).clamp(36.0, 150.0));
    (left, width - MARGIN_RIGHT)
}

fn lane_text<'t>(trace: &'t Trace, options: &SpacetimeOptions, node: NodeId) -> &'t str {
    let info = &trace.cast[node.index()];
    // In a narrow diagram, abbreviate only numbered names: "S2" still reads as "Service 2", but a
    // lone letter does not identify a role. If the lanes are very close, abbreviate all names.
    let is_numbered = info.name.contains(' ');
    if lane_gap(options) < 14.0 || (options.width < NARROW_WIDTH && is_numbered) {
        &info.code
    } else {
        &info.name
    }
}

/// Returns the number of chip rows that fit above a lane at this spacing.
fn chip_rows(gap: f64) -> u32 {
    match gap {
        gap if gap >= TWO_ROWS_GAP => 2,
        gap if gap >= ONE_ROW_GAP => 1,
        _ => 0,
    }
}

/// Returns the lane spacing at which `lanes` lanes fill `height`, clamped to a readable range.
pub fn lane_height(lanes: usize, height: f64) -> f64 {
    let gaps = lanes.max(1) as f64 - 1.0;
    let free = height - (RAIL_Y + 12.0 + HANDLE_HEIGHT + 2.0 + PADDING_BOTTOM);
    let fit = |rows: f64| (free - rows * CHIP_ROW_HEIGHT) / (gaps + BOTTOM_MARGIN);
    let min_gap = if height < LOW_HEIGHT { LANE_SPACING_MIN } else { 19.0 };
    match (fit(2.0), fit(1.0)) {
        (two, _) if two >= TWO_ROWS_GAP => two.min(GAP_MAX),
        (_, one) if one >= ONE_ROW_GAP => one.min(TWO_ROWS_GAP - 0.1),
        _ => ((free - BOTTOM_MARGIN_MIN) / gaps.max(1.0)).clamp(min_gap, ONE_ROW_GAP - 0.1),
    }
}

fn lane_gap(options: &SpacetimeOptions) -> f64 {
    if options.lane_height.is_finite() { options.lane_height.clamp(4.0, 400.0) } else { 42.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::link::Link;

    /// The diagram fills the available height unless the spacing is at its maximum, and overflows
    /// only at the minimum spacing.
    #[test]
    fn a_diagram_fills_the_available_height() {
        let catalog = catalog();
        for lanes in 1..=9_usize {
            let link = Link::parse(&format!("quorum?n={lanes}"));
            let trace = catalog.get("quorum").expect("it").run(&link);
            for room in (100..=600).map(f64::from) {
                let lane_height = lane_height(lanes, room);
                let options = SpacetimeOptions { lane_height, ..SpacetimeOptions::default() };
                let height = Plot::new(&trace, 0, &options).height();
                let min_gap = if room < LOW_HEIGHT { 15.0 } else { 19.0 };
                assert!(height <= room || lane_height == min_gap, "{lanes} in {room}: {height}");
                let free = room - height;
                let is_at_max = lane_height == GAP_MAX || lanes == 1;
                assert!(
                    free < 2.0 * CHIP_ROW_HEIGHT + PADDING_BOTTOM || is_at_max,
                    "{lanes} in {room}: {free} left"
                );
            }
        }
    }
}
