//! Collects a run's likes and unlikes ("clicks"), and draws each as a heart with the user's
//! initial. An unlike is dashed, and a row of hearts is left out if they would be too small. The
//! heart's outline is in `crates/lesson/src/draw/sign.rs`.

use super::{SceneContext, color};
use crate::VectorClocks;
use crate::engine::message::Note;
use crate::engine::slot::{PostClock, Slot};
use lesson::Shot;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Geometry, Item, Point, Rect, Shape, Sign};
use sim::sorted::SortedMap;
use sim::{LocalTime, NodeId};

/// Minimum size of a heart that contains a user's initial.
pub(super) const HEART_MIN: f64 = 26.0;

/// A like or an unlike that a server has counted.
pub(super) struct Click<'s> {
    /// The 0-based index of this click among all clicks of the run.
    pub(super) index: usize,
    pub(super) event: u32,
    pub(super) user: &'s str,
    pub(super) server: NodeId,
    /// The entry of the version vector in which the server counted the click.
    pub(super) slot: Slot,
    /// The value of that entry right after the click: 1 for the first click in it, and so on.
    pub(super) ordinal: u64,
    pub(super) is_like: bool,
}

pub(super) fn all<'s>(shot: &Shot<'s, VectorClocks>) -> Vec<Click<'s>> {
    let mut clicks = Vec::new();
    for (event, server, note) in shot.notes() {
        if let Note::Liked(counted) | Note::Unliked(counted) = note {
            clicks.push(Click {
                index: clicks.len(),
                event: *event,
                user: &counted.user,
                server: *server,
                slot: counted.slot,
                ordinal: counted.clock.counts().get(counted.slot),
                is_like: matches!(note, Note::Liked(_)),
            });
        }
    }
    clicks
}

impl<'s> SceneContext<'s> {
    /// Returns the clicks that the version vector `clock` includes, sorted by slot and then by
    /// ordinal. `holder` is the server that `clock` belongs to.
    pub(super) fn clicks_in(&self, clock: &PostClock, holder: NodeId) -> Vec<&Click<'s>> {
        let mut found = SortedMap::new();
        for click in self.clicks.iter().filter(|it| it.ordinal <= clock.counts().get(it.slot)) {
            // If a rule is off, two clicks can have the same slot and ordinal. Keep only one of
            // them, and prefer the one that `holder` counted itself.
            let dot = (click.slot, click.ordinal);
            if click.server == holder || !found.contains_key(&dot) {
                found.insert(dot, click);
            }
        }
        found.into_values().collect()
    }

    /// Returns the time of `click` by its server's own clock.
    pub(super) fn timestamp(&self, click: &Click<'_>) -> LocalTime {
        let trace = self.shot.trace;
        trace.clocks.clock_after(click.server, click.event).local(trace.record(click.event).time)
    }

    /// Returns the server of the next like by `user`, who is number `index` of those who can like
    /// the post. Without such a like, the users are dealt out to the servers in turn.
    pub(super) fn next_server(&self, index: u16, user: &str) -> NodeId {
        let liked = self.shot.next_note(|id, note| match note {
            Note::Liked(counted) if counted.user == user => Some(id),
            _ => None,
        });
        liked.unwrap_or(NodeId(index % self.lesson.servers))
    }

    /// Returns the last click at server `id`. Returns `None` if the server is down, or if any node
    /// has since reported something other than a click.
    pub(super) fn latest_click(&self, id: NodeId) -> Option<&Click<'s>> {
        let is_click = |note: &Note| matches!(note, Note::Liked(_) | Note::Unliked(_));
        let other = self.shot.notes().iter().rfind(|(.., note)| !is_click(note));
        let click = self.clicks.iter().rfind(|click| click.server == id)?;
        (other.is_none_or(|(event, ..)| *event < click.event) && !self.is_down(id)).then_some(click)
    }
}

impl Click<'_> {
    /// Returns the item key of the click's heart. The key stays the same whatever the inset panel
    /// displays, so the heart slides to its new position when the panel's content changes.
    pub(super) fn key(&self) -> String {
        format!("like-{}", self.index)
    }

    /// Returns the click's heart in its server's color. An unlike is dashed and has a minus sign.
    pub(super) fn heart(&self, key: String, center: Point, size: f64) -> Item {
        let color = color(self.server);
        if self.is_like {
            heart(key, center, size, self.user, color, Dash::Solid)
        } else {
            heart(key, center, size, &format!("−{}", self.user), color, Dash::Dashed)
        }
    }
}

/// Returns a heart that is filled or dashed, with `label` in it if that fits.
pub(super) fn heart(
    key: String,
    center: Point,
    size: f64,
    label: &str,
    color: Color,
    dash: Dash,
) -> Item {
    let scale = (size - 2.0) / 15.2;
    let outline = Sign::Heart.shape(center.offset(0.0, -0.8 * scale), color, scale);
    let (outline, ink) = match dash {
        Dash::Solid => (outline, Color::TextOnFill),
        _ => (outline.tinted(color).dash(dash), color),
    };
    let label = if text::width(label, MIN_FONT_SIZE) <= size - 6.0 { label } else { "" };
    let label =
        Shape::centered_label(center.offset(0.0, -0.3 * scale), label, MIN_FONT_SIZE).fill(ink);
    Item::new(key, Rect::around(center, size, size)).shapes([outline, label])
}

/// Returns the hearts of `clicks` in a row centered in `area`, or no hearts if they would be too
/// small.
pub(super) fn heart_row(
    clicks: &[&Click<'_>],
    area: Rect,
    key: &dyn Fn(&Click<'_>) -> String,
) -> Vec<Item> {
    let count = clicks.len() as f64;
    let size = (area.width / count.max(1.0)).min(area.height);
    if size < HEART_MIN {
        return Vec::new();
    }
    let center =
        |index: u32| area.center().offset(size * (f64::from(index) - (count - 1.0) / 2.0), 0.0);
    (0..).zip(clicks).map(|(index, click)| click.heart(key(click), center(index), size)).collect()
}

/// Makes an item invisible but keeps its position. A visible item with the same key in the next or
/// previous scene then slides from or to that position.
pub(super) fn hidden(mut item: Item) -> Item {
    for shape in &mut item.shapes {
        if let Geometry::Text(text) = &mut shape.geometry {
            text.content.clear();
        }
    }
    Item { opacity: 0.0, ..item.into_backdrop() }
}
