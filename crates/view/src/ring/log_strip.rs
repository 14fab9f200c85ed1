//! Draws a replicated log on a node's card, as a strip of entries. Each entry is labeled with the
//! number of its group, such as its term in Raft. Above and below the strip, small marks show log
//! positions, such as the node's commit index or a peer's last entry.
//!
//! In this example, the first cell stands for 184 older entries, which are "folded" into it.
//! Entries of terms 2 and 3 follow:
//!
//! ```text
//!                 BC   ›D      the peers' marks
//! […184][2][2][3][3][3][3]     the entries
//! ━━━━━━━━━━━━━━━━━━           the node has committed the entries up to here
//! ────────────                 the node has applied the entries up to here
//! ```
//!
//! `BC` is above the last entry that peers B and C have (Raft's matchIndex). `›D` is above the next
//! entry to send to peer D (nextIndex).

use super::cells::cell_label;
use crate::labels::{FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::inspect::{CellDiff, diff_cells, mark_names};
use lesson::{Card, Cell, CellMarker, Durability, Tone};
use sim::sorted::sort_by_key;

/// The height of the entries.
pub const HEIGHT: f64 = 15.0;
/// The height of the peers' marks, above the entries.
pub const PEER_MARKS_HEIGHT: f64 = 12.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;
const PAD: f64 = 3.0;
const CORNER: f64 = 2.0;
const GAP: f64 = 1.5;
/// Number of colors that groups cycle through. The group number is always shown as well.
const COLORS: u64 = 6;
/// Maximum number of the node's own marks, which are stacked below the entries.
const OWN_MARKS_MAX: usize = 2;

/// The content of a strip.
pub struct StripContent<'c> {
    /// The current cells, followed by those that the current event truncated from the end.
    pub cells: Vec<CellDiff<'c>>,
    /// The log positions of the node and its peers.
    pub marks: &'c [CellMarker],
    /// The marks before this step.
    pub previous_marks: &'c [CellMarker],
}

/// Returns the strip of a running node. Entries that this step truncated are shown one last time.
pub fn content<'c>(card: &'c Card, old: &'c Card) -> StripContent<'c> {
    let mut cells = diff_cells(&old.cells, &card.cells);
    // Of the cells that are gone, keep only those truncated from the end. Entries that vanished
    // from the front were compacted, and the snapshot's cell represents them.
    let remains = |cell: &Cell| card.cells.iter().any(|it| it.label == cell.label);
    let truncated = old.cells.iter().rev().take_while(|cell| !remains(cell)).count();
    let count = card.cells.len();
    let gone = cells.len() - count;
    cells.drain(count..count + gone - truncated.min(gone));
    StripContent { cells, marks: &card.marks, previous_marks: &old.marks }
}

/// A horizontal extent: left and right edge.
type Extent = (f64, f64);

/// Returns the width of an entry labeled `text`.
pub fn cell_width(text: &str) -> f64 {
    text_width(text, TEXT_SIZE, Face::Mono) + 2.0 * PAD
}

/// Returns the width of a fold (the cell that stands for all older entries) plus `count` entries.
pub fn folded_width(entry_width: f64, count: u32) -> f64 {
    cell_width(&fold_text(99)) + f64::from(count) * (entry_width + GAP)
}

/// Returns a cell's text: its group number, or its label if it has no group.
pub fn cell_text(cell: &Cell) -> String {
    cell.group.map_or_else(|| cell.label.clone(), |group| group.to_string())
}

/// Returns the CSS class for a group's color.
pub fn group_class(group: Option<u64>) -> &'static str {
    const CLASSES: [&str; COLORS as usize] =
        ["group-0", "group-1", "group-2", "group-3", "group-4", "group-5"];
    group.map_or("group-none", |group| CLASSES[(group % COLORS) as usize])
}

/// The horizontal layout of a strip's cells.
struct Layout {
    /// The extent of each cell. A folded cell has the extent of the fold.
    extents: Vec<Extent>,
    /// The cells that are folded into one.
    folded: std::ops::Range<usize>,
}

/// Lays out the cells from the left: first those without a group (a snapshot), then a fold if not
/// all entries fit, then the last entries.
fn layout(cells: &[CellDiff<'_>], entry_width: f64, max_width: f64) -> Layout {
    let text = |diff: &CellDiff<'_>| diff.after.or(diff.before).map(cell_text).unwrap_or_default();
    let group = |diff: &CellDiff<'_>| diff.after.or(diff.before).and_then(|cell| cell.group);
    let head = cells.iter().take_while(|diff| group(diff).is_none()).count();
    let mut extents = Vec::with_capacity(cells.len());
    let mut x = 0.0;
    let mut put = |width: f64, x: &mut f64| {
        extents.push((*x, *x + width));
        *x += width + GAP;
    };
    for diff in &cells[..head] {
        put(cell_width(&text(diff)), &mut x);
    }
    let entries = cells.len() - head;
    let fitting = |max_width: f64| ((max_width + GAP) / (entry_width + GAP)).max(0.0) as usize;
    let mut folded = head..head;
    if entries > fitting(max_width - x) {
        let fold = cell_width(&fold_text(entries));
        let shown_count = fitting(max_width - x - fold - GAP).max(1).min(entries);
        folded = head..cells.len() - shown_count;
        let extent = (x, x + fold);
        x += fold + GAP;
        extents.extend(folded.clone().map(|_| extent));
    }
    for k in 0..cells.len() - folded.end {
        let left = x + k as f64 * (entry_width + GAP);
        extents.push((left, left + entry_width));
    }
    Layout { extents, folded }
}

fn fold_text(count: usize) -> String {
    format!("…{count}")
}

/// Draws the strip from the top left corner `left`. `room` is the available width.
pub fn strip(strip: &StripContent<'_>, entry_width: f64, room: f64, left: Point) -> Vec<Shape> {
    let layout = layout(&strip.cells, entry_width, room);
    let mut shapes = Vec::new();
    let folded = layout.folded.clone();
    let at = |k: usize| Point::new(left.x + layout.extents[k].0, left.y);
    for (k, diff) in strip.cells.iter().enumerate() {
        if k == folded.start && !folded.is_empty() {
            let (from, to) = layout.extents[k];
            let all = &strip.cells[folded.clone()];
            shapes.push(Shape::Group(fold(at(k), to - from, all)));
        }
        if !folded.contains(&k) {
            let (from, to) = layout.extents[k];
            shapes.push(Shape::Group(cell(at(k), to - from, diff)));
        }
    }
    // Marks cannot point at a truncated cell.
    let count = strip.cells.iter().filter(|diff| diff.after.is_some()).count();
    let marks = MarkLayout { extents: &layout.extents[..count], left, room };
    shapes.extend(marks.own_marks(strip));
    shapes.extend(marks.peer_marks(strip));
    shapes
}

fn fold(at: Point, width: f64, cells: &[CellDiff<'_>]) -> Group {
    let text = fold_text(cells.len());
    let changed = cells.iter().any(CellDiff::changed);
    let class = if changed { "cell fold durable changed" } else { "cell fold durable" };
    let label = |diff: &CellDiff<'_>| diff.label().to_string();
    let ends = (cells.first().map(label), cells.last().map(label));
    let description = match ends {
        (Some(first), Some(last)) => format!("{} older: {first} to {last}", cells.len()),
        _ => String::new(),
    };
    Group {
        at,
        class: class.into(),
        label: Some(description),
        shapes: vec![cell_box(width, CORNER), centered_text(width, text)],
        ..Group::default()
    }
}

fn cell(at: Point, width: f64, diff: &CellDiff<'_>) -> Group {
    let shown = diff.after.or(diff.before).expect("the cell exists before or after the event");
    let keep = match shown.keep {
        Durability::Durable => "durable",
        Durability::Volatile => "volatile",
    };
    let mut class = format!("cell {keep} {}", group_class(shown.group));
    // Color already encodes the group, so a highlighted entry is rounded instead.
    let mut shapes =
        vec![cell_box(width, if shown.tone == Tone::Plain { CORNER } else { HEIGHT / 2.0 })];
    if diff.after.is_none() {
        class.push_str(" gone");
    } else if diff.changed() {
        class.push_str(" changed");
        let corner =
            PathData::default().move_to(width - 4.5, 0.0).line_to(width, 0.0).line_to(width, 4.5);
        shapes.push(Shape::path(corner.closed(), "cell-new"));
    }
    shapes.push(centered_text(width, cell_text(shown)));
    if diff.after.is_none() {
        let (from, to) = (Point::new(0.0, HEIGHT / 2.0), Point::new(width, HEIGHT / 2.0));
        shapes.push(Shape::line(from, to, "cell-cut"));
    }
    Group { at, class: class.into(), label: Some(cell_label(diff)), shapes, ..Group::default() }
}

fn cell_box(width: f64, r: f64) -> Shape {
    let (at, class) = (Point::default(), "cell-box".into());
    Shape::Rect { at, width, height: HEIGHT, r, class }
}

fn centered_text(width: f64, text: String) -> Shape {
    let text = truncate_to_width(&text, width, TEXT_SIZE, Face::Mono);
    Shape::text(Point::new(width / 2.0, HEIGHT - 3.4), Anchor::Middle, text, "cell-group")
}

/// The cell positions at which marks are drawn.
struct MarkLayout<'l> {
    extents: &'l [Extent],
    left: Point,
    room: f64,
}

impl MarkLayout<'_> {
    /// Returns the left and right edge of the cell that a mark points at. Both are equal if the
    /// mark is before the first cell or after the last.
    fn extent_of(&self, mark: &CellMarker) -> Extent {
        let end = self.extents.last().map_or(0.0, |extent| extent.1);
        match (mark.at as usize).checked_sub(1) {
            None => (0.0, 0.0),
            Some(k) => self.extents.get(k).copied().unwrap_or((end, end)),
        }
    }

    /// Draws the node's own marks, each as an underline up to its position: the first thick, the
    /// second thin.
    fn own_marks(&self, strip: &StripContent<'_>) -> Vec<Shape> {
        const CLASSES: [&str; OWN_MARKS_MAX] = ["rail-0", "rail-1"];
        let own = || strip.marks.iter().filter(|mark| mark.whose.is_empty());
        let names = mark_names(own());
        let mut shapes = Vec::new();
        for mark in own() {
            let kind = names.iter().position(|name| *name == mark.name).unwrap_or(0);
            let Some(class) = CLASSES.get(kind) else { continue };
            let to = self.extent_of(mark).1;
            if to == 0.0 {
                continue;
            }
            let y = self.left.y + HEIGHT + 2.5 + 3.0 * kind as f64;
            let (from, to) = (Point::new(self.left.x, y), Point::new(self.left.x + to, y));
            let changed = if mark.moved(strip.previous_marks) { " changed" } else { "" };
            shapes.push(Shape::Group(Group {
                class: format!("strip-mark {class}{changed}").into(),
                label: Some(format!("{} {}", mark.title(), mark.value)),
                shapes: vec![Shape::line(from, to, "rail-line")],
                ..Group::default()
            }));
        }
        shapes
    }

    /// Draws the peers' marks as node codes above their positions. A mark is omitted if the same
    /// peer has another mark one entry earlier. In Raft, this hides nextIndex in the usual case
    /// that it equals matchIndex + 1.
    fn peer_marks(&self, strip: &StripContent<'_>) -> Vec<Shape> {
        let others = || strip.marks.iter().filter(|mark| !mark.whose.is_empty());
        let names = mark_names(others());
        let is_implied = |mark: &CellMarker| {
            let before = others().take_while(|it| *it != mark);
            { before }.any(|it| it.whose == mark.whose && it.at + 1 == mark.at)
        };
        let mut tags: Vec<Tag<'_>> = Vec::new();
        for mark in others().filter(|mark| !is_implied(mark)) {
            let (extent, kind) =
                (self.extent_of(mark), names.iter().position(|it| *it == mark.name));
            let kind = kind.unwrap_or(0).min(1);
            match tags.iter_mut().find(|tag| tag.extent == extent && tag.kind == kind) {
                Some(tag) => tag.marks.push(mark),
                None => tags.push(Tag { extent, kind, marks: vec![mark] }),
            }
        }
        sort_by_key(&mut tags, |tag| ((tag.extent.1 * 8.0) as i64, tag.kind));
        let mut shapes = Vec::new();
        let mut end = self.room;
        for tag in tags.iter().rev() {
            let middle = (tag.extent.0 + tag.extent.1) / 2.0;
            let whole = tag.text();
            let short = tag.short();
            let width = |text: &str| text_width(text, TEXT_SIZE, Face::Sans);
            let fitting_x = |text: &str| {
                let half = width(text) / 2.0;
                let x = middle.min(end - half);
                (x - half >= -2.0 && (middle - x) <= half + 4.0).then_some(x)
            };
            let fits =
                fitting_x(&whole).map(|x| (x, whole)).or(fitting_x(&short).map(|x| (x, short)));
            let Some((x, text)) = fits else { continue };
            end = x - width(&text) / 2.0 - 2.0;
            shapes.push(tag.shape(Point::new(self.left.x + x, self.left.y - 2.2), text, strip));
        }
        shapes
    }
}

/// A label for the peers' marks of one kind at one position, such as `BC`.
struct Tag<'m> {
    extent: Extent,
    /// The kind of mark: 0 for the first name among the peers' marks, and 1 for any other.
    kind: usize,
    marks: Vec<&'m CellMarker>,
}

impl Tag<'_> {
    /// Returns the peers' codes. Single-letter codes are joined without spaces.
    fn text(&self) -> String {
        let separator = if self.marks.iter().all(|mark| mark.whose.len() == 1) { "" } else { " " };
        let codes: Vec<&str> = self.marks.iter().map(|mark| mark.whose.as_str()).collect();
        format!("{}{}", self.prefix(), codes.join(separator))
    }

    /// Returns the short form, which gives only the number of marks.
    fn short(&self) -> String {
        format!("{}×{}", self.prefix(), self.marks.len())
    }

    fn prefix(&self) -> &'static str {
        if self.kind == 0 { "" } else { "›" }
    }

    fn shape(&self, at: Point, text: String, strip: &StripContent<'_>) -> Shape {
        let changed = self.marks.iter().any(|mark| mark.moved(strip.previous_marks));
        let titles: Vec<String> =
            self.marks.iter().map(|mark| format!("{} {}", mark.title(), mark.value)).collect();
        let class = if self.kind == 0 { "strip-mark other-0" } else { "strip-mark other-1" };
        let class = format!("{class}{}", if changed { " changed" } else { "" });
        Shape::Group(Group {
            class: class.into(),
            label: Some(titles.join(", ")),
            shapes: vec![Shape::text(at, Anchor::Middle, text, "mark-text")],
            ..Group::default()
        })
    }
}

/// Returns a strip's accessible label: its number of cells, its last entry and its marks.
pub fn accessible_label(cells: &[Cell], marks: &[CellMarker]) -> String {
    let last = cells
        .last()
        .filter(|cell| !cell.value.is_empty())
        .map_or(String::new(), |cell| format!(", the last {} {}", cell.label, cell.value));
    let one = |mark: &CellMarker| format!("; {} {}", mark.title(), mark.value);
    let marks: String = marks.iter().map(one).collect();
    format!("; {} in the log{last}{marks}", cells.len())
}
