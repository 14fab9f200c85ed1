//! Draws one node's row in Raft's table of logs: its snapshot, its entries and its copy of the
//! machine's state. Each entry is a tile, dashed until it is committed. Chooses which indexes are
//! in view, and when tiles shrink to show only their term. Entries are named in `../text/names.rs`.

use super::cue::SAME_ID;
use super::factory_state::Condition;
use super::footer_lines::ReplicaCount;
use super::node::{CROWN, crown_color};
use super::{SceneContext, factory, remarks, term_color, term_label};
use crate::engine::log::{Entry, Log, Payload};
use crate::engine::machine::Action;
use crate::engine::state::{Role, Server};
use crate::text::{letter, names};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign};
use sim::NodeId;
use std::ops::Range;

/// The minimum width of a column that shows only a term.
const DENSE_COLUMN_WIDTH: f64 = 22.0;

/// The range of log indexes that the table shows. If the longest log does not fit, the range ends
/// with that log's last entry.
pub(super) struct Window {
    pub(crate) first: u32,
    pub(crate) columns: u32,
    /// The width of a column.
    pub(crate) cell: f64,
    /// Whether tiles show only their term, as in the Raft paper. That makes room for more columns,
    /// so that a conflict far from the end of the logs stays in view.
    pub(crate) is_dense: bool,
    left: f64,
}

impl Window {
    pub(crate) fn of(ctx: &SceneContext<'_>) -> Window {
        let grid = &ctx.layout.grid;
        let logs: Vec<&Log> = ctx.servers().map(|(id, server)| ctx.log_of(id, server)).collect();
        let longest = logs.iter().map(|log| log.last().index).max().unwrap_or(0);
        let hidden = longest.saturating_sub(grid.columns);
        // Switch to dense tiles if two logs conflict at an index that would otherwise be out of
        // view.
        let conflict = |a: &Log, b: &Log| {
            let index = hidden.min(a.last().index).min(b.last().index);
            a.term(index).zip(b.term(index)).is_some_and(|(a, b)| a != b)
        };
        let is_dense = logs.iter().any(|a| logs.iter().any(|b| conflict(a, b)));
        let columns =
            if is_dense { (grid.cells.width / DENSE_COLUMN_WIDTH) as u32 } else { grid.columns };
        let (first, cell) =
            (longest.saturating_sub(columns) + 1, grid.cells.width / f64::from(columns));
        Window { first, columns, cell, is_dense, left: grid.cells.x }
    }

    pub(crate) fn indexes(&self) -> Range<u32> {
        self.first..self.first + self.columns
    }

    /// Returns the right edge of the column of this index.
    pub(crate) fn right_edge(&self, index: u32) -> f64 {
        self.left + (f64::from(index + 1) - f64::from(self.first)) * self.cell
    }
}

/// The state of an entry, which determines how its tile is drawn.
#[derive(Copy, Clone, PartialEq, Eq)]
enum EntryState {
    Uncommitted,
    Committed,
}

/// The lower half of a tile.
#[derive(PartialEq, Eq)]
enum Footnote {
    Text(String),
    /// A check mark: the leader counts this copy. A low tile has only a green outline.
    Counted,
}

/// Draws a node's row.
pub(super) fn row(
    ctx: &SceneContext<'_>,
    window: &Window,
    (id, server): (NodeId, &Server),
    counts: &[ReplicaCount],
) -> Item {
    let grid = &ctx.layout.grid;
    let y = grid.cells.y + f64::from(id.0) * grid.row_height;
    let frame = Rect::new(grid.frame.x, y, grid.frame.width, grid.row_height);
    let (is_down, middle) = (ctx.is_down(id), frame.center().y);
    let name = Shape::centered_label(Point::new(grid.cells.x - 9.0, middle), letter(id), 15.0);
    let mut row = Item::new(format!("row-{}", letter(id)), frame).with_click_node(id);
    row = row.shape(name.fill(if is_down { Color::Bad } else { Color::Ink }));
    if server.lead().is_some() && !is_down {
        let at = Point::new((frame.x + grid.cells.x - 15.0) / 2.0, middle);
        let crown = Shape::path(at, CROWN).scaled(0.62).stroke(Color::Ink, 1.1);
        let crown = crown.fill(crown_color(ctx, server));
        row = row.child(Item::new("crown", frame).shape(crown).into_backdrop());
    }
    let cells = Rect { x: grid.cells.x, width: grid.cells.width, ..frame };
    // With two leaders, a check mark would not say whose count it belongs to.
    let current = counts.iter().filter(|it| it.is_current && counts.len() == 1);
    let counted = current.filter(|it| it.stored.contains(&id));
    let counted: Vec<u32> = counted.map(|it| it.index).collect();
    let tiles = tiles(ctx, window, cells, (id, server), &counted);
    let opacity = if is_down { 0.5 } else { 1.0 };
    row = row.child(Item { opacity, ..Item::new("log", cells).children(tiles) });
    let rest = Rect { x: cells.right(), width: frame.right() - cells.right(), ..frame };
    row.child(state(ctx, rest, (id, server)))
}

fn tiles(
    ctx: &SceneContext<'_>,
    window: &Window,
    cells: Rect,
    (id, server): (NodeId, &Server),
    counted: &[u32],
) -> Vec<Item> {
    let (log, committed) = (ctx.log_of(id, server), ctx.shot.world.history().committed());
    let span = |from: u32, to: u32| Rect {
        x: window.right_edge(from - 1),
        width: window.right_edge(to) - window.right_edge(from - 1),
        ..cells
    };
    let (base, last) = (log.base().index, log.last().index);
    if last < window.first {
        let wordings = match last {
            _ if server.role == Role::Halted => ["log is unreadable".into(), "unreadable".into()],
            0 if !ctx.is_replicated() => ["nothing".to_string(), String::new()],
            0 if window.first == 1 => return Vec::new(),
            0 => ["log is empty".to_string(), String::new()],
            _ => [format!("ends at entry {last}"), format!("ends at {last}")],
        };
        return vec![remark(cells, &wordings, Color::MutedText)];
    }
    let mut tiles = Vec::new();
    if base >= window.first {
        tiles.push(snapshot(span(window.first, base), base));
    }
    for index in window.indexes() {
        let Some(entry) = log.get(index) else { continue };
        let is_committed = !ctx.is_replicated() || committed.get(index as usize - 1) == Some(entry);
        let entry_state =
            if is_committed { EntryState::Committed } else { EntryState::Uncommitted };
        let key = format!("entry-{index}-{}", entry.term);
        let footnote = match entry.what {
            _ if counted.contains(&index) => Footnote::Counted,
            Payload::Voters(voters) => Footnote::Text(voters.iter().map(letter).collect()),
            Payload::Apply(request) if ctx.shot.has_cue(SAME_ID) => {
                Footnote::Text(format!("ID {}", request.sequence))
            }
            Payload::Noop | Payload::Apply(_) => Footnote::Text(term_label(entry.term)),
        };
        tiles.push(tile(key, span(index, index), entry, entry_state, footnote));
    }
    let note = remarks::entry_note(ctx, server).filter(|_| window.indexes().contains(&(last + 1)));
    let rest = || span(last + 1, window.indexes().end - 1);
    tiles.extend(note.map(|(wordings, color)| remark(rest(), &wordings, color)));
    tiles
}

fn remark(frame: Rect, wordings: &[String], color: Color) -> Item {
    let label = text::first_fitting(wordings, MIN_FONT_SIZE, frame.width - 8.0);
    let label = Shape::centered_label(frame.at(6.0, frame.height / 2.0), label, MIN_FONT_SIZE);
    let label = label.anchor(Anchor::Start).fill(color);
    Item::new("remark", frame)
        .shapes([Shape::rect(frame.grown(-1.0), 0.0).flat_fill(Color::Panel), label])
}

/// Returns the frame of the tile in `cell`.
fn inner(cell: Rect) -> Rect {
    let margin = if cell.height > 30.0 { 2.5 } else { 1.2 };
    cell.sub_rect(2.0, margin, cell.width - 4.0, cell.height - 2.0 * margin)
}

fn snapshot(frame: Rect, last: u32) -> Item {
    let long = format!("snapshot up to {last}");
    let wordings = [long.as_str(), "snapshot", "saved", ""];
    let label = text::first_fitting(&wordings, MIN_FONT_SIZE, frame.width - 6.0);
    Item::new("snapshot", frame).shapes([
        Shape::rect(inner(frame), 5.0).fill(Color::METAL).stroke(Color::Ink, 1.3),
        Shape::centered_label(frame.center(), label, MIN_FONT_SIZE),
    ])
}

/// Draws the tile of a log entry in the color of its term. Its outline is dashed until the entry is
/// committed.
fn tile(
    key: String,
    cell: Rect,
    entry: &Entry,
    entry_state: EntryState,
    footnote: Footnote,
) -> Item {
    let color = term_color(entry.term);
    let (frame, is_counted) = (inner(cell), footnote == Footnote::Counted);
    let (edge, width) = if is_counted { (Color::Answer, 2.4) } else { (color, 1.3) };
    let outline = Shape::rect(frame, 5.0).stroke(edge, width);
    let outline = match entry_state {
        EntryState::Uncommitted => outline.dash(Dash::Dashed),
        EntryState::Committed if entry.term == 0 => outline.fill(Color::WALL),
        EntryState::Committed => outline.fill(color.tint()),
    };
    let is_dense = cell.width < 2.0 * DENSE_COLUMN_WIDTH;
    let mut wordings =
        if is_dense { vec![entry.term.to_string()] } else { names::entry_wordings(entry) };
    // The tile stays blank if no name fits.
    wordings.push(String::new());
    let max_width = if is_dense { cell.width - 1.0 } else { (cell.width - 7.0).max(47.0) };
    let first = text::first_fitting(&wordings, MIN_FONT_SIZE, max_width);
    let is_tall = cell.height >= 32.0 && entry.term > 0;
    let second = match footnote {
        Footnote::Text(text) if is_tall && !is_dense => text,
        _ => String::new(),
    };
    let band = frame.sub_rect(0.0, 0.54 * frame.height, frame.width, 0.46 * frame.height);
    let check = (is_tall && is_counted).then(|| {
        [
            Shape::rect(band, 4.0).flat_fill(Color::Answer),
            Sign::Check.shape(band.center(), Color::TextOnFill, 0.85),
        ]
    });
    let has_second = !second.is_empty() && text::width(&second, MIN_FONT_SIZE) <= cell.width - 1.0;
    let line = |label: &str, shift: f64| {
        let at = cell.center().offset(0.0, 4.8 + shift);
        Shape::text(at, label, MIN_FONT_SIZE).anchor(Anchor::Middle).fill(color)
    };
    let spread = if cell.height > 40.0 { 8.0 } else { 6.8 };
    let first = line(first, if has_second || check.is_some() { -spread } else { 0.0 });
    let is_alert = matches!(entry.what, Payload::Apply(request) if request.ask == Action::Alert);
    Item::new(key, cell)
        .shapes([outline, if is_alert { first.bold() } else { first }])
        .shapes(has_second.then(|| line(&second, spread)))
        .shapes(check.into_iter().flatten())
}

/// Draws the state of the node's own copy of the machine.
fn state(ctx: &SceneContext<'_>, frame: Rect, (id, server): (NodeId, &Server)) -> Item {
    let at = if ctx.is_replicated() { frame.center() } else { frame.at(30.0, frame.height / 2.0) };
    let scale = (frame.height / 24.0).min(1.1);
    let condition = Condition::from(server.machine.view.status);
    let (word, color, shapes) = if ctx.is_down(id) {
        ("crashed", Color::Bad, vec![Sign::Bolt.shape(at, Color::Bad, 0.9 * scale)])
    } else if server.role == Role::Halted {
        ("unknown", Color::Bad, vec![Sign::Cross.shape(at, Color::Bad, scale)])
    } else {
        (
            condition.word(),
            condition.color(),
            factory::condition_icon(condition, at, scale).to_vec(),
        )
    };
    let label =
        Shape::centered_label(at.offset(18.0, 0.0), word, 15.0).anchor(Anchor::Start).fill(color);
    Item::new(word, frame).shapes(shapes).shapes((!ctx.is_replicated()).then_some(label))
}
