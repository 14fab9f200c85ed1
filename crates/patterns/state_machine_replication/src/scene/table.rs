//! Draws the table that shows each Raft node's log in a row: its title, headings, highlighted
//! column, the vertical line after the last committed entry, and up to two status lines below. The
//! text of the status lines is in `footer_lines.rs`, and `row.rs` draws the entries.

use super::cue::{APPENDING, ROUTINE};
use super::factory_state::OperatorUpdate;
use super::footer_lines::{self, ReplicaCount, StatusLine};
use super::row::{self, Window};
use super::{BACKGROUND, SceneContext, overwrite, timer_chart};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Room, Shape, things};

pub(super) fn table(ctx: &SceneContext<'_>, counts: &[ReplicaCount]) -> Item {
    if let Some(chart) = timer_chart::item(ctx) {
        return chart.children(footer(ctx, counts));
    }
    if let Some(close_up) = overwrite::close_up(ctx) {
        return close_up;
    }
    // That part is not about counting copies.
    let counts = if ctx.shot.has_cue(APPENDING) { &[] } else { counts };
    let (frame, window) = (ctx.layout.grid.frame, Window::of(ctx));
    let title = match (ctx.is_replicated(), window.is_dense) {
        _ if ctx.layout.is_narrow() => "",
        (false, _) => "What each node has heard",
        (true, false) => "Logs",
        (true, true) => "Log terms",
    };
    let is_contradicted = matches!(ctx.factory.update, Some(OperatorUpdate::Contradiction(..)));
    let border = if is_contradicted { Color::Bad } else { Color::ThinLine };
    let mut table = things::titled_panel("logs", frame, title, border);
    table.shapes.retain(|shape| shape.as_text().is_none_or(|text| !text.content.is_empty()));
    if ctx.is_replicated() {
        table = table.child(slots(ctx, &window)).children(column(ctx, &window, counts));
    }
    table = table.children(headings(ctx, &window));
    let rows = ctx.servers().map(|server| row::row(ctx, &window, server, counts));
    table = table.children(rows);
    if !ctx.is_replicated() {
        return table;
    }
    table.children(commit_line(ctx, &window, title)).children(footer(ctx, counts))
}

/// Returns the highlight behind the column of the entry whose copies a leader is counting.
fn column(ctx: &SceneContext<'_>, window: &Window, counts: &[ReplicaCount]) -> Option<Item> {
    let count = counts.iter().find(|it| it.is_current && window.indexes().contains(&it.index))?;
    let cells = ctx.layout.grid.cells;
    let x = window.right_edge(count.index - 1);
    let frame = Rect::new(x, cells.y - 17.0, window.cell, cells.height + 18.0);
    let color = if count.is_committed { Color::Answer } else { Color::Warn };
    let tint = Item::new("column", frame).shape(Shape::rect(frame, 7.0).flat_fill(color));
    Some(Item { opacity: 0.12, ..tint.into_backdrop() })
}

/// Returns the empty slots of all logs as one shape.
fn slots(ctx: &SceneContext<'_>, window: &Window) -> Item {
    let grid = &ctx.layout.grid;
    let (width, height) = (window.cell as i32 - 10, grid.row_height as i32 - 10);
    let mut d = String::new();
    for row in 0..ctx.raft.nodes {
        let y = (f64::from(row) * grid.row_height) as i32 + 5;
        for column in 0..window.columns {
            let x = (f64::from(column) * window.cell) as i32 + 5;
            d += &format!("M{x} {y}h{width}v{height}h-{width}z");
        }
    }
    let shape = Shape::path(grid.cells.at(0.0, 0.0), d).fill(BACKGROUND).stroke(BACKGROUND, 5.0);
    Item::new("slots", grid.cells).shape(shape).into_backdrop()
}

fn headings(ctx: &SceneContext<'_>, window: &Window) -> Vec<Item> {
    let (frame, cells) = (ctx.layout.grid.frame, ctx.layout.grid.cells);
    let heading = |title: String, x: f64| {
        let text = Shape::text(Point::new(x, cells.y - 4.0), title.clone(), MIN_FONT_SIZE);
        Item::of_text(
            format!("heading-{title}"),
            text.anchor(Anchor::Middle).fill(Color::MutedText),
        )
    };
    let middle = (cells.right() + frame.right()) / 2.0;
    let state = heading("State".to_string(), middle.min(frame.right() - 20.0));
    if !ctx.is_replicated() {
        return vec![state, heading("Inputs".to_string(), cells.x + 24.0)];
    }
    let mut headings = vec![state];
    if !(window.is_dense && ctx.layout.is_narrow()) {
        headings.push(heading("Index".to_string(), (frame.x + cells.x) / 2.0 + 4.0));
    }
    // Three-digit indexes fit above narrow columns only if most columns are unlabeled.
    let is_crowded = window.is_dense && window.indexes().end > 100;
    let labeled = window.indexes().filter(|index| !is_crowded || (index - window.first) % 3 == 1);
    let middle = |index: u32| window.right_edge(index) - window.cell / 2.0;
    headings.extend(labeled.map(|index| heading(index.to_string(), middle(index))));
    headings
}

/// Returns the vertical line after the last committed entry. It leaves out the row of a node whose
/// log conflicts with the committed entries.
fn commit_line(ctx: &SceneContext<'_>, window: &Window, title: &str) -> Option<Item> {
    let (grid, committed) = (&ctx.layout.grid, ctx.shot.world.history().committed());
    let last = (committed.len() as u32).min(window.indexes().end - 1);
    if last == 0 || last + 1 < window.first {
        return None;
    }
    let mut item = Item::new("commit-line", grid.frame).into_backdrop();
    let (x, y) = (window.right_edge(last), grid.cells.y);
    let bar = |frame: Rect| Shape::rect(frame.grown(1.0), 1.0).flat_fill(Color::Ink);
    // In the narrow room, the heading "State" begins above the end of the last column.
    let mut top = if ctx.layout.is_narrow() { y } else { y - 14.0 };
    if !title.is_empty() {
        let earliest = grid.frame.x + text::width(title, MIN_FONT_SIZE) + 96.0;
        let end = (x - 7.0).max(earliest);
        top = if end < x { grid.frame.y + 9.0 } else { top };
        let label = Shape::text(Point::new(end, grid.frame.y + 22.0), "committed", MIN_FONT_SIZE);
        item = item.shape(label.bold().anchor(Anchor::End));
    }
    item = item.shape(bar(Rect::new(x, top, 0.0, y - top)));
    for (id, server) in ctx.servers() {
        let log = ctx.log_of(id, server);
        let conflicts =
            |index: u32| log.get(index).is_some_and(|it| *it != committed[index as usize - 1]);
        if !(window.first..=last).any(conflicts) {
            let y = y + f64::from(id.0) * grid.row_height;
            item = item.shape(bar(Rect::new(x, y, 0.0, grid.row_height)));
        }
    }
    Some(item)
}

/// Returns up to two status lines for the area below the logs. The narrow layout has room for only
/// one row, which is split in half if there are two leaders.
fn footer(ctx: &SceneContext<'_>, counts: &[ReplicaCount]) -> Vec<Item> {
    let (frame, cells) = (ctx.layout.grid.frame, ctx.layout.grid.cells);
    let (height, gap, margin) = match ctx.layout.room {
        Room::Wide => (25.0, 4.0, 46.0),
        Room::Presenting => (20.0, 2.5, 12.0),
        Room::Narrow => (18.0, 1.5, 8.0),
    };
    let whole = frame.width - margin - 6.0;
    let (shown, width, step) = match (ctx.layout.is_narrow(), counts.len()) {
        (false, _) => (2, whole, Point::new(0.0, height + gap)),
        (true, 2..) => (2, whole / 2.0, Point::new(whole / 2.0, 0.0)),
        (true, _) => (1, whole, Point::default()),
    };
    let slot = |at: f64| {
        Rect::new(frame.x + margin + at * step.x, cells.bottom() + gap + at * step.y, width, height)
    };
    if ctx.shot.has_cue(ROUTINE) {
        return vec![dot_key(slot(0.0))];
    }
    let lines = footer_lines::lines(ctx, counts).into_iter().take(shown);
    lines.zip([0.0, 1.0]).map(|(line, at)| footer_line(&line, slot(at))).collect()
}

/// Explains the two kinds of dots that travel between the nodes.
fn dot_key(slot: Rect) -> Item {
    let entry = |x: f64, label: &str, color: Color, fill: Color| {
        let at = slot.at(x, slot.height / 2.0);
        let label =
            Shape::centered_label(at.offset(12.0, 0.0), label, MIN_FONT_SIZE).anchor(Anchor::Start);
        [Shape::circle(at, 6.0).fill(fill).stroke(color, 1.8), label.fill(color)]
    };
    Item::new("dots", slot)
        .shapes(entry(8.0, "heartbeat", Color::Request, Color::Request))
        .shapes(entry(116.0, "reply to a heartbeat", Color::Answer, Color::Answer.tint()))
}

fn footer_line(line: &StatusLine, slot: Rect) -> Item {
    let pill = Rect { width: things::chip_width(&line.figure, Some(line.sign)), ..slot };
    let wordings = Vec::from_iter(line.wordings.iter().map(String::as_str).chain([""]));
    let label = text::first_fitting(&wordings, MIN_FONT_SIZE, slot.width - pill.width - 8.0);
    let label =
        Shape::centered_label(pill.at(pill.width + 8.0, slot.height / 2.0), label, MIN_FONT_SIZE);
    let figure =
        Shape::centered_label(pill.center().offset(9.0, 0.0), line.figure.clone(), MIN_FONT_SIZE);
    Item::new(line.key.clone(), slot).shapes([
        Shape::rect(pill, 7.0).tinted(line.color).stroke(line.color, 1.0),
        line.sign.shape(pill.at(14.0, slot.height / 2.0), line.color, 0.75),
        figure.fill(line.color),
        label.anchor(Anchor::Start).fill(line.color),
    ])
}
