//! The content of a node's card in the ring view: its name and its state, or "crashed at" and a
//! time. Depending on the run, cards also show labeled values, a log or an illustration.
//!
//! The badge is the node's state in brief, and a cell is a small box with one labeled value:
//!
//! ```text
//! ╭────────────────────────╮
//! │ Server 1            v2 │     name and badge
//! │ two likes              │     summary line
//! │ [S1 2] [S2 0]          │     cells
//! ╰────────────────────────╯
//! ```
//!
//! Cell widths are computed from the first and last state of the run, so that nothing moves during
//! playback.
//!
//! Log entries are cells too. Each entry belongs to a group, such as a Raft term. [`log_strip`]
//! draws log entries in a compact form, and `cells.rs` draws plain cells. [`pictures`] draws the
//! cards that have an illustration.

use super::RingContext;
use super::cells::{CELL_WIDTH_MAX, CellWidths, LABEL_SIZE, VALUE_SIZE, cells, visible_cells};
use super::layout::{CARD_HEIGHT, CELLS_HEIGHT, COMPACT_CARD_HEIGHT, STRIP_CARD_HEIGHT};
use super::log_strip;
use super::pictures;
use crate::labels::{self, FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Point, Shape};
use crate::symbols;
use lesson::inspect::has_groups;
use lesson::run::trace::Trace;
use lesson::{Card, Cell, Durability};
use sim::time::{NodeId, Time};
use sim::world::Status;

pub const NAME_SIZE: f64 = 13.0;
pub const BADGE_SIZE: f64 = 12.0;
const LINE_SIZE: f64 = FONT_SIZE_MIN;
/// Padding between a card's edge and its text.
pub(super) const PAD: f64 = 12.0;
/// Maximum width of a tag (the small form of a card) that has a log strip.
const TAG_WIDTH_MAX: f64 = 92.0;
/// The radius of a countdown dial.
pub const DIAL_RADIUS: f64 = 5.5;
/// The radius of a gauge beside a strip.
const GAUGE_RADIUS: f64 = 13.0;

/// The kind of content in the lower part of a card. It is the same for all cards of a run.
#[derive(Copy, Clone, Debug, PartialEq)]
pub enum Row {
    /// Cells with a label and a value.
    Cells(CellWidths),
    /// A log strip, with the width of one entry.
    Strip(f64),
    /// An illustration of the node's state.
    Picture,
}

impl Row {
    /// Returns the card size that this row needs. `max` limits the width for plain cells.
    pub fn card_size(&self, max: f64) -> Point {
        match self {
            Row::Cells(widths) => Point::new(widths.card_width(max), CARD_HEIGHT + CELLS_HEIGHT),
            // A strip needs no minimum width, because entries that do not fit are merged into one
            // cell.
            Row::Strip(_) => Point::new(0.0, STRIP_CARD_HEIGHT),
            Row::Picture => pictures::CARD_SIZE,
        }
    }

    /// Returns the size of the compact card, if this row has a compact form.
    pub fn compact_card_size(&self) -> Option<Point> {
        match self {
            Row::Cells(_) => None,
            Row::Strip(_) => Some(Point::new(0.0, COMPACT_CARD_HEIGHT)),
            Row::Picture => Some(pictures::COMPACT_CARD_SIZE),
        }
    }

    /// Returns the size that a tag needs for this row: room for a picture, or for three log entries
    /// and the cell that stands for all older ones. It is zero for plain cells.
    pub fn tag_size(&self) -> Point {
        match self {
            Row::Cells(_) => Point::default(),
            Row::Strip(entry) => {
                Point::new((log_strip::folded_width(*entry, 3) + 12.0).min(TAG_WIDTH_MAX), 0.0)
            }
            Row::Picture => pictures::TAG_SIZE,
        }
    }

    /// Whether this row also fits on tags of this height.
    pub fn fits_tags(&self, height: f64) -> bool {
        match self {
            Row::Cells(_) => false,
            Row::Strip(_) => true,
            Row::Picture => height >= pictures::TAG_SIZE.y,
        }
    }
}

/// Returns the width of each node's widest badge in the run.
pub fn badge_widths(trace: &Trace) -> Vec<f64> {
    let width = |badge: &String| text_width(badge, BADGE_SIZE, Face::Mono);
    trace.longest_badges().iter().map(width).collect()
}

/// Returns the width reserved for each node's countdown dial. A node that ever waits keeps that
/// space throughout, so that nothing moves.
pub fn dial_widths(trace: &Trace) -> Vec<f64> {
    (0..).map(NodeId).take(trace.cast.len()).map(|id| dial_width(trace, id)).collect()
}

pub fn dial_width(trace: &Trace, id: NodeId) -> f64 {
    if trace.has_countdown(id) { 2.0 * DIAL_RADIUS + 7.0 } else { 0.0 }
}

/// Returns the kind of row for this run's cards, or `None` if they have no cells, log or picture.
pub fn row(trace: &Trace) -> Option<Row> {
    let cards = || trace.first_and_last_cards().iter().flatten();
    let cells = || cards().flat_map(|card| &card.cells);
    if cards().any(pictures::fills_card) {
        return Some(Row::Picture);
    }
    // Recognize a log by its entries or by its marks, such as a commit index. The first and last
    // states may have no entries: a log starts empty, and may end as a snapshot.
    if cards().any(|card| !card.marks.is_empty() || has_groups(&card.cells)) {
        let written = cells().filter(|cell| cell.group.is_some()).map(log_strip::cell_text);
        let widest = written.map(|text| log_strip::cell_width(&text)).fold(0.0, f64::max);
        return Some(Row::Strip(widest.max(log_strip::cell_width("9"))));
    }
    let widest = |width_of: fn(&Cell) -> f64| cells().map(width_of).fold(0.0, f64::max);
    let label =
        widest(|cell| text_width(&cell.label, LABEL_SIZE, Face::Sans)).min(CELL_WIDTH_MAX / 2.0);
    let value =
        widest(|cell| text_width(&cell.value, VALUE_SIZE, Face::Mono)).min(CELL_WIDTH_MAX / 2.0);
    let max = cards().map(|card| card.cells.len()).max().unwrap_or(0);
    (max > 0).then_some(Row::Cells(CellWidths { label, value, cell_count: max }))
}

pub fn badge_class(card: &Card) -> String {
    format!("node-badge {}", labels::tone_class(card.badge_tone))
}

/// Draws a card: name and badge, then the summary line and the cells. A crashed or paused node
/// shows `since`, the time at which it stopped, instead of its summary. `old` is the card before
/// the current event.
pub fn card(
    stage: &RingContext<'_>,
    id: NodeId,
    (card, old): (&Card, &Card),
    status: Status,
    since: Time,
) -> Vec<Shape> {
    if let (Some(Row::Picture), Some(picture)) = (stage.card_body, &card.picture) {
        return pictures::card(stage, id, (card, picture), status, since);
    }
    let half_width = stage.ring.width / 2.0 - PAD;
    let inner_width = 2.0 * half_width;
    let badge = truncate_to_width(&card.badge, inner_width * 0.55, BADGE_SIZE, Face::Mono);
    let dial = dial_width(stage.trace, id);
    let taken = dial
        + match status {
            Status::Down => 14.0,
            Status::Paused => text_width(&badge, BADGE_SIZE, Face::Mono) + 16.0,
            Status::Up => text_width(&badge, BADGE_SIZE, Face::Mono),
        };
    let (name, badge_width) = (stage.trace.name(id), text_width(&badge, BADGE_SIZE, Face::Mono));
    let line = match status {
        Status::Up => card.line.clone(),
        Status::Paused => format!("paused at {}", labels::rounded(since)),
        Status::Down => format!("crashed at {}", labels::rounded(since)),
    };
    // The baselines of the name and of the summary line. The cells follow below.
    let (name_y, summary_y) = match stage.card_body {
        None | Some(Row::Picture) => (-7.0, 14.0),
        Some(Row::Cells(_)) => (-7.0 - CELLS_HEIGHT / 2.0, 14.0 - CELLS_HEIGHT / 2.0),
        Some(Row::Strip(_)) if card.cells.is_empty() && card.marks.is_empty() => (-7.0, 14.0),
        Some(Row::Strip(_)) if stage.ring.height < STRIP_CARD_HEIGHT => (-16.0, -13.5),
        Some(Row::Strip(_)) => (-22.5, -8.0),
    };
    // If name and badge do not fit side by side, the badge moves down to the summary line.
    let name_width = inner_width - taken - 8.0;
    let is_badge_below = status == Status::Up
        && !badge.is_empty()
        && summary_y - name_y > FONT_SIZE_MIN
        && text_width(name, NAME_SIZE, Face::Sans) > name_width;
    let (name_width, line_width) = if is_badge_below {
        (inner_width - dial - 8.0, inner_width - badge_width - 8.0)
    } else {
        (name_width, inner_width)
    };
    let name = truncate_to_width(name, name_width, NAME_SIZE, Face::Sans);
    let line = if is_badge_below && text_width(&line, LINE_SIZE, Face::Sans) > line_width {
        String::new()
    } else {
        truncate_to_width(&line, line_width, LINE_SIZE, Face::Sans)
    };
    let icon_position = Point::new(half_width - dial - 5.0, name_y - 4.5);
    let mut shapes =
        vec![Shape::text(Point::new(-half_width, name_y), Anchor::Start, name, "node-name")];
    let no_line = line.is_empty();
    if summary_y - name_y > FONT_SIZE_MIN {
        shapes.push(Shape::text(
            Point::new(-half_width, summary_y),
            Anchor::Start,
            line,
            "node-line",
        ));
    }
    match stage.card_body {
        None | Some(Row::Picture) => {}
        Some(Row::Cells(widths)) => {
            let left = Point::new(-half_width, summary_y + 8.0);
            let all = visible_cells(card, &old.cells, status);
            shapes.extend(cells(widths.fit_to(inner_width), inner_width, left, &all));
        }
        Some(Row::Strip(entry)) => {
            let left = Point::new(-half_width, summary_y + 3.5 + log_strip::PEER_MARKS_HEIGHT);
            let gauge = card.picture.as_ref().filter(|_| status == Status::Up);
            let taken = gauge.map_or(0.0, |_| 2.0 * GAUGE_RADIUS + 6.0);
            // On a compact card, omit the marks for peers, such as a follower's match index. They
            // would overlap the name.
            let own = (stage.ring.height < STRIP_CARD_HEIGHT).then(|| without_peer_marks(card));
            let card = own.as_ref().unwrap_or(card);
            shapes.extend(draw_log_strip(card, old, status, (entry, inner_width - taken), left));
            let middle =
                Point::new(half_width - GAUGE_RADIUS, stage.ring.height / 2.0 - GAUGE_RADIUS + 1.0);
            shapes
                .extend(gauge.into_iter().flat_map(|it| pictures::gauge(it, middle, GAUGE_RADIUS)));
        }
    }
    let mut end = half_width - dial;
    let dial_position = Point::new(half_width - DIAL_RADIUS - 1.5, name_y - 4.5);
    shapes.extend(symbols::dial(stage.trace, id, stage.cursor, dial_position, DIAL_RADIUS));
    match status {
        Status::Down => {
            shapes.push(symbols::cross(icon_position, 5.0, "cross"));
            return shapes;
        }
        Status::Paused => {
            shapes.push(symbols::pause(icon_position, 5.0, "pause"));
            end -= 16.0;
        }
        Status::Up => {}
    }
    let (at, anchor) = if !is_badge_below {
        (Point::new(end, name_y), Anchor::End)
    } else if no_line {
        (Point::new(-half_width, summary_y), Anchor::Start)
    } else {
        (Point::new(half_width, summary_y), Anchor::End)
    };
    shapes.push(Shape::text(at, anchor, badge, badge_class(card)));
    shapes
}

/// Returns a card with only the cells of `card` and the node's own marks, such as its commit index.
/// The marks for its peers are dropped.
pub fn without_peer_marks(card: &Card) -> Card {
    let marks = card.marks.iter().filter(|mark| mark.whose.is_empty()).cloned().collect();
    Card { marks, cells: card.cells.clone(), ..Card::default() }
}

/// Draws a node's log strip. A crashed node shows only its durable entries.
pub fn draw_log_strip(
    card: &Card,
    old: &Card,
    status: Status,
    (entry_width, max_width): (f64, f64),
    top_left: Point,
) -> Vec<Shape> {
    let mut all = log_strip::content(card, old);
    if status == Status::Down {
        all.cells.retain(|one| one.after.is_some_and(|cell| cell.keep == Durability::Durable));
        (all.marks, all.previous_marks) = (&[], &[]);
    }
    log_strip::strip(&all, entry_width, max_width, top_left)
}
