//! Draws a message in a scene as a capsule or a dot, and finds a free spot for it along its path. A
//! capsule is a rounded label with an arrowhead. Requests, replies, held and lost messages each
//! look different, and a message that has arrived is a labeled arrow that reaches its receiver.
//! `scene.rs` limits how many messages are drawn and labeled.

use super::color::Color;
use super::geometry::{Anchor, Point, Rect};
use super::item::{Item, Subject};
use super::shape::{Dash, Shape};
use super::sign::Sign;
use super::text::{self, MIN_FONT_SIZE};
use super::track::Track;

const HEIGHT: f64 = 28.0;
const DOT: f64 = 12.0;
const CELL: f64 = 20.0;
/// Room for the key icon that precedes `CapsuleContent::carried_key`.
const KEY_ICON: f64 = 29.0;
/// Width and height of the tip: the arrowhead or the sign in front of a capsule.
const TIP: f64 = 12.0;
/// Distance from a capsule's outline to the center of its tip.
const TIP_DISTANCE: f64 = 8.5;
/// Maximum number of steps along the track when searching for the position of a tip.
const TIP_STEPS: u32 = 40;
/// Number of equal steps into which a track is divided when searching for a free position.
const SEARCH_STEPS: u32 = 24;

/// The delivery status of a message.
#[derive(Copy, Clone, Debug, PartialEq)]
pub enum DeliveryProgress {
    /// In flight, with the elapsed fraction of its travel time.
    Moving(f64),
    /// Held by the user.
    Held,
    /// Queued at a paused receiver.
    QueuedAtPausedNode,
    /// Delivered by the current event.
    Arrived,
    /// Lost.
    Lost,
}

/// The id and delivery status of a message that is drawn in a scene. `CapsuleContent` has its
/// content.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct SceneMessage {
    /// Its index in the trace.
    pub id: u32,
    /// Whether it answers a request. Requests are filled and replies are outlined.
    pub is_reply: bool,
    /// Its delivery status.
    pub progress: DeliveryProgress,
}

impl SceneMessage {
    /// Returns whether the message has neither arrived nor been lost.
    pub fn is_in_transit(&self) -> bool {
        !matches!(self.progress, DeliveryProgress::Arrived | DeliveryProgress::Lost)
    }
}

/// The content that a capsule shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CapsuleContent {
    /// The full label. Routine traffic has none and is drawn as a dot.
    pub label: String,
    /// The label to use when the full one does not fit.
    pub short_label: String,
    /// A sign before the label.
    pub leading_sign: Option<Sign>,
    /// A key that the message carries, such as an idempotency key. It follows the full or short
    /// label, with a key icon.
    pub carried_key: Option<String>,
    /// Small cells after the full label, such as the entries of a vector.
    pub trailing_cells: Vec<(String, Color)>,
    /// Replaces the usual color of a request or a reply.
    pub color: Option<Color>,
}

impl CapsuleContent {
    /// Creates content with a full and a short label.
    pub fn new(label: impl Into<String>, short: impl Into<String>) -> CapsuleContent {
        CapsuleContent {
            label: label.into(),
            short_label: short.into(),
            ..CapsuleContent::default()
        }
    }

    /// Sets the color.
    pub fn colored(self, color: Color) -> CapsuleContent {
        CapsuleContent { color: Some(color), ..self }
    }
}

/// A capsule's level of detail, which depends on the available space.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum CapsuleDetail {
    /// The full label and the cells.
    Full,
    /// The short label.
    Short,
    /// A dot without a label.
    Dot,
}

/// A message on its track.
#[derive(Clone, Debug, PartialEq)]
pub struct Capsule {
    /// The message.
    pub message: SceneMessage,
    /// Its path from the sender to the receiver.
    pub track: Track,
    /// Its content.
    pub content: CapsuleContent,
    /// Its level of detail.
    pub detail: CapsuleDetail,
    /// Its position, as a fraction of the track's length.
    pub track_fraction: f64,
    /// From 0 (invisible) to 1.
    pub opacity: f64,
}

impl Capsule {
    /// Creates a capsule at its preferred position. A moving or held message is around the middle
    /// of the track, and any other message is at the receiver's end.
    ///
    /// If the track has a fixed position for messages (`Track::pinned_message_fraction`), moving,
    /// held and arrived messages are placed there instead.
    pub(super) fn new(message: SceneMessage, track: Track, content: CapsuleContent) -> Capsule {
        let track_fraction = match message.progress {
            DeliveryProgress::Moving(elapsed) => {
                track.pinned_message_fraction().unwrap_or(0.45 + 0.35 * elapsed)
            }
            DeliveryProgress::Held => track.pinned_message_fraction().unwrap_or(0.5),
            DeliveryProgress::Arrived => track.pinned_message_fraction().unwrap_or(1.0),
            DeliveryProgress::QueuedAtPausedNode | DeliveryProgress::Lost => 1.0,
        };
        let detail =
            if content.label.is_empty() { CapsuleDetail::Dot } else { CapsuleDetail::Full };
        Capsule { message, track, content, detail, track_fraction, opacity: 1.0 }
    }

    /// Returns whether the message has disappeared into its receiver. It is then visible only
    /// during the arrival animation.
    pub fn is_hidden(&self) -> bool {
        self.opacity == 0.0
    }

    /// Moves the capsule to the nearest free position on its track. Tries `forms` in order, and
    /// uses the first one that fits somewhere. If none fits, turns the capsule into a dot near its
    /// preferred position and returns false.
    pub(super) fn move_to_free_spot(
        &mut self,
        forms: &[CapsuleDetail],
        is_free: impl Fn(Rect) -> bool,
    ) -> bool {
        let preferred = self.track_fraction;
        let steps = (0..=SEARCH_STEPS).map(|step| f64::from(step) / f64::from(SEARCH_STEPS));
        let fractions = steps.flat_map(|step| [preferred + step, preferred - step]);
        let fractions = fractions.filter(|fraction| (0.0..=1.0).contains(fraction));
        for &form in forms {
            self.detail = form;
            let size = self.body_bounds();
            for fraction in fractions.clone() {
                self.track_fraction = fraction;
                let body = Rect::around(self.track.at(fraction), size.width, size.height);
                if is_free(body) && !self.hides_tip(body) && is_free(self.with_tip(body)) {
                    return true;
                }
            }
        }
        (self.detail, self.track_fraction) = (CapsuleDetail::Dot, preferred.min(0.9));
        false
    }

    /// Returns the bounding box of the capsule, including its tip: the arrowhead or sign in front
    /// of it. The arrowhead of a message that has arrived is part of its
    /// [trail](Capsule::trail_item).
    pub fn bounds(&self) -> Rect {
        self.with_tip(self.body_bounds())
    }

    fn with_tip(&self, body: Rect) -> Rect {
        if self.detail == CapsuleDetail::Dot || self.has_arrived() {
            return body;
        }
        body.union(Rect::around(self.tip(body).0, TIP, TIP))
    }

    /// Returns the box around the tip. A dot has none.
    pub fn tip_bounds(&self) -> Option<Rect> {
        (self.detail != CapsuleDetail::Dot)
            .then(|| Rect::around(self.tip(self.body_bounds()).0, TIP, TIP))
    }

    /// Returns whether `body` would cover the arrowhead at the end of the track.
    fn hides_tip(&self, body: Rect) -> bool {
        self.has_arrived() && body.overlaps(Rect::around(self.tip(body).0, TIP, TIP))
    }

    fn has_arrived(&self) -> bool {
        self.message.progress == DeliveryProgress::Arrived
    }

    /// Returns the part of the track that the message has traveled.
    pub fn trail_item(&self) -> Item {
        let key = format!("trail-{}", self.message.id);
        let is_arrow = self.has_arrived() && self.detail != CapsuleDetail::Dot;
        let end =
            if is_arrow { 1.0 - TIP / 2.0 / self.track.length() } else { self.track_fraction };
        let trail = Item::new(key, self.body_bounds())
            .shape(self.track.trail(end, self.color()))
            .shapes(is_arrow.then(|| self.tip_shape()));
        let strength = if self.detail == CapsuleDetail::Dot { 0.3 } else { 1.0 };
        Item { opacity: self.opacity * strength, ..trail.into_backdrop() }
    }

    /// Returns the capsule as an item.
    pub fn to_item(&self) -> Item {
        let (body, color) = (self.body_bounds(), self.color());
        let is_filled = !self.message.is_reply && !self.is_stopped();
        let mut outline = Shape::rect(body, body.height / 2.0).tinted(color).stroke(color, 1.8);
        if is_filled {
            outline = outline.fill(color);
        } else if self.is_stopped() {
            outline = outline.dash(Dash::Dashed);
        }
        let mut item =
            Item::new(format!("message-{}", self.message.id), self.bounds()).shape(outline);
        if self.detail != CapsuleDetail::Dot {
            let ink = if is_filled { Color::TextOnFill } else { color };
            let tip = (!self.has_arrived() && !self.says_lost()).then(|| self.tip_shape());
            item = item.shapes(tip).shapes(self.content_shapes(body, ink));
        }
        Item {
            click_target: Some(Subject::Message(self.message.id)),
            opacity: self.opacity,
            ..item
        }
    }

    /// Whether even the short label reports the message's loss, so that it needs no cross.
    fn says_lost(&self) -> bool {
        self.message.progress == DeliveryProgress::Lost
            && self.content.short_label.ends_with(" lost")
    }

    fn is_stopped(&self) -> bool {
        matches!(
            self.message.progress,
            DeliveryProgress::Held | DeliveryProgress::QueuedAtPausedNode | DeliveryProgress::Lost
        )
    }

    fn color(&self) -> Color {
        let usual = if self.message.is_reply { Color::Answer } else { Color::Request };
        match self.message.progress {
            DeliveryProgress::Lost => Color::Bad,
            DeliveryProgress::Held | DeliveryProgress::QueuedAtPausedNode => Color::Warn,
            DeliveryProgress::Moving(_) | DeliveryProgress::Arrived => {
                self.content.color.unwrap_or(usual)
            }
        }
    }

    fn label(&self) -> String {
        match (self.detail, self.message.progress) {
            (CapsuleDetail::Full, DeliveryProgress::Held) => {
                format!("{} (held)", self.content.label)
            }
            (CapsuleDetail::Full, _) => self.content.label.clone(),
            _ => self.content.short_label.clone(),
        }
    }

    fn cells(&self) -> impl Iterator<Item = (&str, Color, f64)> {
        let cells =
            self.content.trailing_cells.iter().filter(|_| self.detail == CapsuleDetail::Full);
        cells.map(|(value, color)| {
            (value.as_str(), *color, (text::width(value, MIN_FONT_SIZE) + 6.0).max(CELL))
        })
    }

    fn padding(&self) -> f64 {
        if self.detail == CapsuleDetail::Full { 12.0 } else { 8.0 }
    }

    /// Returns the box around the label or the dot, without the tip.
    pub fn body_bounds(&self) -> Rect {
        let center = self.track.at(self.track_fraction);
        if self.detail == CapsuleDetail::Dot {
            return Rect::around(center, DOT, DOT);
        }
        let sign = if self.content.leading_sign.is_some() { 19.0 } else { 0.0 };
        let cells: f64 = self.cells().map(|(.., width)| width + 2.0).sum();
        let cells = if cells > 0.0 { cells + 3.0 } else { 0.0 };
        let key = self
            .content
            .carried_key
            .as_ref()
            .map_or(0.0, |it| KEY_ICON + text::width(it, MIN_FONT_SIZE));
        let label = text::width(&self.label(), MIN_FONT_SIZE);
        let width = 2.0 * self.padding() + sign + label + key + cells;
        Rect::around(center, width.max(HEIGHT), HEIGHT)
    }

    fn content_shapes(&self, body: Rect, ink: Color) -> Vec<Shape> {
        let mut at = body.at(self.padding(), HEIGHT / 2.0);
        let mut shapes = Vec::new();
        if let Some(sign) = self.content.leading_sign {
            shapes.push(sign.shape(at.offset(7.0, 0.0), ink, 0.85));
            at.x += 19.0;
        }
        let label = self.label();
        let width = text::width(&label, MIN_FONT_SIZE);
        shapes
            .push(Shape::centered_label(at, label, MIN_FONT_SIZE).anchor(Anchor::Start).fill(ink));
        at.x += width;
        if let Some(key) = &self.content.carried_key {
            shapes.push(Sign::Key.shape(at.offset(KEY_ICON / 2.0 + 1.0, 0.0), Color::Ink, 0.85));
            at.x += KEY_ICON;
            shapes.push(
                Shape::centered_label(at, key, MIN_FONT_SIZE).anchor(Anchor::Start).fill(ink),
            );
            at.x += text::width(key, MIN_FONT_SIZE);
        }
        at.x += 5.0;
        for (value, color, width) in self.cells() {
            let cell = Rect::new(at.x, at.y - CELL / 2.0, width, CELL);
            shapes.push(Shape::rect(cell, 5.0).tinted(color));
            shapes.push(Shape::centered_label(cell.center(), value, MIN_FONT_SIZE).fill(color));
            at.x += width + 2.0;
        }
        shapes
    }

    /// Returns the center of the tip and its direction. The tip lies on the track, at the first
    /// point that is clear of the rounded body. After the arrival, it is at the end of the track.
    fn tip(&self, body: Rect) -> (Point, Point) {
        let length = self.track.length();
        let at = |distance: f64| {
            let (fraction, beyond) = ((distance / length).min(1.0), (distance - length).max(0.0));
            let along = self.track.direction(fraction);
            (self.track.at(fraction).offset(along.x * beyond, along.y * beyond), along)
        };
        if self.has_arrived() {
            return at(length - TIP / 2.0);
        }
        let radius = body.height / 2.0;
        let mut distance = self.track_fraction * length + radius + TIP_DISTANCE;
        for _ in 0..TIP_STEPS {
            let point = at(distance).0;
            let x = point.x.max(body.x + radius).min(body.right() - radius);
            let missing = radius + TIP_DISTANCE - point.distance(Point::new(x, body.center().y));
            if missing < 0.25 {
                break;
            }
            distance += missing;
        }
        at(distance)
    }

    fn tip_shape(&self) -> Shape {
        let ((tip, along), color) = (self.tip(self.body_bounds()), self.color());
        let corner = |ahead: f64, aside: f64| {
            tip.offset(along.x * ahead - along.y * aside, along.y * ahead + along.x * aside)
        };
        match self.message.progress {
            DeliveryProgress::Lost => Sign::Cross.shape(tip.offset(along.x, along.y), color, 0.9),
            DeliveryProgress::Held => Sign::Pause.shape(tip, color, 0.8),
            DeliveryProgress::QueuedAtPausedNode => Sign::Wait.shape(tip, color, 0.8),
            DeliveryProgress::Arrived => {
                let corners = [corner(5.0, 0.0), corner(-6.0, 7.0), corner(-6.0, -7.0)];
                Shape::polygon(&corners).flat_fill(color)
            }
            DeliveryProgress::Moving(_) => {
                let corners = [corner(5.0, 0.0), corner(-4.0, 6.0), corner(-4.0, -6.0)];
                Shape::polygon(&corners).flat_fill(color)
            }
        }
    }
}
