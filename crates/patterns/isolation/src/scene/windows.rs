//! Draws each clerk's SQL window. All windows share one order from top to bottom, and old entries
//! scroll away. A phone has one list instead, below a small card for each clerk.

use super::entry::Entry;
use super::{View, color_of, entry_box, figures};
use crate::engine::protocol::{self, code, name};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use pieces::scene::casing;

/// The height of the line that names a wait.
const WAIT_HEIGHT: f64 = 20.0;

pub(super) fn items(view: &View<'_>, entries: &[Entry]) -> Vec<Item> {
    let boxes = stack(view, entries);
    let shown = &entries[entries.len() - boxes.len()..];
    let mut items: Vec<Item> = (0..view.desks.len()).map(|index| window(view, index)).collect();
    if view.layout.is_narrow() {
        let frame = view.layout.entries.grown(4.0);
        let border = Shape::rect(frame, 8.0).stroke(Color::ThinLine, 1.0);
        let list = Item::new("statements", frame).shape(border).into_backdrop();
        items.push(list.children(entries.is_empty().then(|| placeholder(frame))));
        items.extend(
            shown.iter().zip(boxes).map(|(entry, item)| item.with_click_node(entry.tx.clerk)),
        );
        return items;
    }
    if entries.is_empty() {
        for window in &mut items {
            window.children.push(placeholder(window.bounds));
        }
    }
    for (index, entry) in shown.iter().enumerate() {
        items[column(view, entry)].children.extend(spine(view, &shown[index..], &boxes[index..]));
    }
    for (entry, item) in shown.iter().zip(boxes) {
        items[column(view, entry)].children.push(item);
    }
    items
}

fn placeholder(frame: Rect) -> Item {
    let words = Shape::text(frame.center(), "No SQL sent yet", MIN_FONT_SIZE);
    Item::of_text("placeholder", words.anchor(Anchor::Middle).fill(Color::MutedText))
}

fn column(view: &View<'_>, entry: &Entry) -> usize {
    view.desks.iter().position(|desk| desk.clerk == entry.tx.clerk).unwrap_or(0)
}

/// Returns the boxes of as many of the last entries as fit.
fn stack(view: &View<'_>, entries: &[Entry]) -> Vec<Item> {
    let layout = &view.layout;
    let gap = layout.entry_padding.max(2.0);
    // Returns an entry's box at the height `y`, and the height of the next one.
    let place = |index: usize, y: f64| {
        let entry = &entries[index];
        let item = entry_box::item(entry, Rect { y, ..layout.column(column(view, entry)) }, layout);
        // The words of a wait stand beside another clerk's entry, if one follows.
        let needs_line = entry.wait.is_some()
            && !layout.is_narrow()
            && entries.get(index + 1).is_none_or(|next| next.tx.clerk == entry.tx.clerk);
        let next = item.bounds.bottom() + gap + if needs_line { WAIT_HEIGHT } else { 0.0 };
        (item, next)
    };
    let mut height = 0.0;
    let last_hidden = (0..entries.len()).rfind(|index| {
        height = place(*index, height).1;
        height - gap > layout.entries.height
    });
    let mut boxes = Vec::new();
    let mut y = layout.entries.y;
    for index in last_hidden.map_or(0, |index| index + 1)..entries.len() {
        let (item, next) = place(index, y);
        boxes.push(item);
        y = next;
    }
    boxes
}

/// Returns the line of the open transaction below the first of `entries`. It is amber for a wait.
fn spine(view: &View<'_>, entries: &[Entry], boxes: &[Item]) -> Option<Item> {
    let entry = &entries[0];
    let above = boxes[0].bounds;
    let next = (1..entries.len()).find(|index| entries[*index].tx.clerk == entry.tx.clerk);
    let clerk = protocol::clerk(view.shot.world, entry.tx.clerk);
    let is_open = clerk.is_some_and(|it| it.is_in_transaction() && it.latest.tx == entry.tx);
    let end = match next {
        Some(next) if entries[next].tx == entry.tx => boxes[next].bounds.y,
        None if is_open => {
            view.layout.entries.bottom().min(boxes.last()?.bounds.bottom() + WAIT_HEIGHT + 4.0)
        }
        _ => return None,
    };
    let frame = above.sub_rect(0.0, above.height, above.width, end - above.bottom());
    let line = Shape::line(&[frame.at(12.0, 0.0), frame.at(12.0, frame.height)]);
    let Some(wait) = &entry.wait else {
        let item = Item::new(format!("open-{}", entry.key), frame).into_backdrop();
        let item = item.shape(line.stroke(color_of(entry.tx.clerk), 2.0));
        return Some(Item { opacity: 0.35, ..item });
    };
    let wordings = [format!("{wait}'s lock"), wait.clone()];
    let words = text::first_fitting(&wordings, MIN_FONT_SIZE, frame.width - 24.0);
    let label = Shape::centered_label(frame.at(24.0, frame.height / 2.0), words, MIN_FONT_SIZE);
    Some(Item::new(format!("wait-{}", entry.key), frame).into_backdrop().shapes([
        line.stroke(Color::Warn, 2.0).dash(Dash::Dashed),
        label.anchor(Anchor::Start).fill(Color::Warn),
    ]))
}

/// Returns an empty window, with the clerk's face, name and state.
fn window(view: &View<'_>, index: usize) -> Item {
    let layout = &view.layout;
    let desk = &view.desks[index];
    let frame = layout.window(index);
    let border = Shape::rect(frame, if layout.is_narrow() { 8.0 } else { 12.0 });
    let item = Item::new(format!("view-{}", code(desk.clerk)), frame).node(desk.clerk);
    let item = item.shape(casing(border, view.shot.status(desk.clerk)));
    let face = |center, scale| figures::face("face", center, scale, desk.clerk, desk.mood());
    let title =
        |at, size| Shape::text(at, name(desk.clerk), size).bold().fill(color_of(desk.clerk));
    let label = |at: Point, words: &str, color| Shape::text(at, words, MIN_FONT_SIZE).fill(color);
    let keyed = |words: &str, shape| Item::of_text(format!("state: {words}"), shape);
    if !layout.is_narrow() {
        let bar = Rect { height: layout.entries.y - frame.y - 5.0, ..frame };
        let middle = bar.height / 2.0;
        let state = desk.state.map(|(word, color, _)| {
            let wordings = [desk.full_state(), word.into()];
            let words = text::first_fitting(&wordings, MIN_FONT_SIZE, bar.width - 84.0);
            let at = bar.at(bar.width - 10.0, middle + 5.5);
            keyed(words, label(at, words, color).bold().anchor(Anchor::End))
        });
        let divider = Shape::line(&[bar.at(0.0, bar.height), bar.at(bar.width, bar.height)]);
        return item
            .shapes([divider.stroke(Color::Ink, 1.0), title(bar.at(42.0, middle + 6.0), 15.0)])
            .child(face(bar.at(22.0, middle + 1.0), bar.height / 42.0))
            .children(state);
    }
    let left = frame.at(0.0, frame.height / 2.0);
    let item = item.child(face(left.offset(14.5, 1.0), 0.72));
    if layout.is_crowded() {
        let sign = desk.state.and_then(|(_, color, sign)| {
            Some(sign?.shape(left.offset(frame.width - 16.0, 0.0), color, 0.8))
        });
        return item.shape(title(left.offset(29.0, 5.0), MIN_FONT_SIZE)).shapes(sign);
    }
    let state =
        desk.state.map(|(it, color, _)| keyed(it, label(left.offset(29.0, 13.0), it, color)));
    item.shape(title(left.offset(29.0, -3.0), MIN_FONT_SIZE)).children(state)
}
