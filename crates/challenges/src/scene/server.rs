//! Draws a server with its two tables, `disk` and `memory`, or as a small box without them. Values
//! that the server's latest handler changed are marked.

use super::values::{Row, Wordings, cut, length, lookup, members, rows};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, TITLE_HEIGHT};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign};
use sim::Status;
use sim::sorted::sort_by_key;

const ROW_HEIGHT: f64 = 18.0;
/// The height of a table without its rows.
const HEADING_HEIGHT: f64 = 24.0;
const GAP: f64 = 5.0;
/// The width of a typical character of a row.
const COLUMN_WIDTH: f64 = 7.3;
/// A memory chip, centered on the origin.
const CHIP: &str = "M-4-4h8v8h-8zM-2-4v-2M2-4v-2M-2 4v2M2 4v2M-4-2h-2M-4 2h-2M4-2h2M4 2h2";

/// Returns the height of a server whose tables have `rows` rows together.
pub(super) fn height_for(rows: usize) -> f64 {
    TITLE_HEIGHT + 2.0 * HEADING_HEIGHT + 3.0 * GAP + ROW_HEIGHT * rows as f64
}

/// The value of `disk` or `memory` at three times, as JSON.
pub(super) struct Versions<'s> {
    /// The value at the top of the code.
    pub(super) initial: &'s str,
    /// The value before the latest change that is still marked.
    pub(super) before: &'s str,
    pub(super) now: &'s str,
}

/// Returns a server with `rows` rows for its tables.
pub(super) fn with_tables(
    (key, name): (&str, &str),
    (frame, rows): (Rect, usize),
    status: Status,
    [disk, memory]: [Versions<'_>; 2],
) -> Item {
    let width = frame.width - 2.0 * GAP;
    let on_disk = disk_rows(disk.initial, memory.initial, rows, columns(width));
    let height = |rows: usize| HEADING_HEIGHT + ROW_HEIGHT * rows as f64;
    let upper = frame.sub_rect(GAP, TITLE_HEIGHT + GAP, width, height(on_disk));
    let lower = upper.sub_rect(0.0, upper.height + GAP, width, height(rows - on_disk));
    let disk = heading("disk", upper)
        .shape(Sign::Disk.shape(upper.at(13.0, 12.0), Color::MutedText, 0.75))
        .children(table(upper, on_disk, &disk));
    let memory_rows = match status {
        Status::Down => vec![remark(row_frame(lower, 0), "lost in the crash", Color::Bad)],
        Status::Up | Status::Paused => table(lower, rows - on_disk, &memory),
    };
    let mut memory = heading("memory", lower)
        .shape(Shape::path(lower.at(13.0, 12.0), CHIP).stroke(Color::MutedText, 1.2))
        .children(memory_rows);
    memory.shapes[0] = Shape::rect(lower, 7.0).stroke(Color::ThinLine, 1.0).dash(Dash::Dashed);
    things::server(key, frame, name, Color::Ink, status).children([disk, memory])
}

/// Returns a server as a small box with its letter and its status.
pub(super) fn compact(key: &str, frame: Rect, letter: &str, status: Status) -> Item {
    let light = frame.at(frame.width * 0.72, frame.height / 2.0);
    let label =
        Shape::centered_label(frame.at(frame.width * 0.32, frame.height / 2.0), letter, 15.0);
    let outline = Shape::rect(frame, 9.0);
    Item::new(key, frame).shapes(match things::outage_label(status) {
        None => {
            [outline.fill(Color::METAL), label, Shape::circle(light, 4.0).flat_fill(Color::Answer)]
        }
        Some((_, color, sign)) => [
            outline.tinted(color).dash(Dash::Dashed),
            label.fill(color),
            sign.shape(light, color, 0.7),
        ],
    })
}

fn columns(table_width: f64) -> usize {
    ((table_width - 14.0) / COLUMN_WIDTH) as usize
}

/// Returns the disk's share of `total` rows. It depends only on the initial state, so that the
/// tables keep their size during a run.
fn disk_rows(disk: &str, memory: &str, total: usize, columns: usize) -> usize {
    let least = |json| members(json).len().max(1);
    let wanted = |json| {
        let rows = rows(json, total, columns);
        let growing = rows.iter().filter(|row| matches!(row.json, "{}" | "[]")).count();
        (rows.len().max(1), growing)
    };
    let ((on_disk, disk_growth), (in_memory, memory_growth)) = (wanted(disk), wanted(memory));
    let share = match total.checked_sub(on_disk + in_memory) {
        Some(spare) => {
            let weight = |json, growth| 2 * growth + usize::from(!members(json).is_empty());
            let (own, other) = (weight(disk, disk_growth), weight(memory, memory_growth));
            on_disk + (spare * own).div_ceil((own + other).max(1))
        }
        None if least(disk) + least(memory) <= total => on_disk.min(total - least(memory)),
        None => total * least(disk) / (least(disk) + least(memory)),
    };
    share.clamp(1, total - 1)
}

fn heading(name: &str, frame: Rect) -> Item {
    Item::new(name, frame).shapes([
        Shape::rect(frame, 7.0).flat_fill(Color::WALL),
        Shape::text(frame.at(25.0, 16.5), name, MIN_FONT_SIZE).bold().fill(Color::MutedText),
    ])
}

fn row_frame(table: Rect, index: usize) -> Rect {
    let top = HEADING_HEIGHT - 3.0 + ROW_HEIGHT * index as f64;
    table.sub_rect(2.0, top, table.width - 4.0, ROW_HEIGHT)
}

fn remark(frame: Rect, text: &str, color: Color) -> Item {
    Item::new("remark", frame)
        .shape(Shape::text(frame.at(5.0, 13.5), text, MIN_FONT_SIZE).fill(color))
}

/// Returns at most `capacity` rows. If some are left out, changed rows are kept first.
fn table(frame: Rect, capacity: usize, state: &Versions<'_>) -> Vec<Item> {
    let mut all = rows(state.now, capacity, columns(frame.width));
    if all.is_empty() {
        return vec![remark(row_frame(frame, 0), "empty", Color::MutedText)];
    }
    let old = |row: &Row<'_>| match row.path.as_str() {
        "" => Some(state.before),
        path => lookup(state.before, path),
    };
    let hidden = all.len().saturating_sub(capacity);
    if hidden > 0 {
        let earlier = members(state.before);
        let mut ranked: Vec<_> = all.into_iter().enumerate().collect();
        sort_by_key(&mut ranked, |(index, row)| (earlier.get(*index) == Some(row), *index));
        ranked.truncate(capacity);
        sort_by_key(&mut ranked, |(index, _)| *index);
        all = ranked.into_iter().map(|(_, row)| row).collect();
    }
    let lines = all.iter().enumerate();
    let mut items: Vec<Item> =
        lines.map(|(index, row)| line(index, row_frame(frame, index), row, old(row))).collect();
    if hidden > 0 {
        let more = format!("+{}", hidden.min(999));
        let more = Shape::text(frame.at(frame.width - 7.0, 16.5), more, MIN_FONT_SIZE);
        items.push(Item::of_text("more", more.anchor(Anchor::End).fill(Color::MutedText)));
    }
    items
}

/// Returns the line of a row whose earlier value was `old`.
pub(super) fn line(index: usize, frame: Rect, row: &Row<'_>, old: Option<&str>) -> Item {
    let is_changed = old != Some(row.json);
    // Wide letters need more room than a column.
    let fits =
        |texts: &[String; 3]| text::width(&texts.concat(), MIN_FONT_SIZE) <= frame.width - 15.0;
    let (path, new) = (cut(&row.path, 40), Wordings::of(row.json));
    let old = old.filter(|_| is_changed).map(Wordings::of);
    let widths = (4..=columns(frame.width + 4.0)).rev();
    let mut wordings = widths.map(|columns| row_texts(&path, &new, old.as_ref(), columns));
    let [path, from, value] = wordings.find(fits).unwrap_or_default();
    let (ink, soft) =
        if is_changed { (Color::Request, Color::Ink) } else { (Color::Ink, Color::MutedText) };
    let mark = Shape::rect(frame, 4.0).tinted(Color::Request).stroke(Color::Request, 1.0);
    let mark = if is_changed { mark } else { Shape { fill: None, stroke: None, ..mark } };
    let end = frame.at(frame.width - 5.0, 13.5);
    let value_width = text::width(&value, MIN_FONT_SIZE).max(length(&value) as f64 * COLUMN_WIDTH);
    let from = Shape::text(end.offset(-value_width - 4.0, 0.0), from, MIN_FONT_SIZE);
    Item::new(format!("data-{index}"), frame).shapes([
        mark,
        Shape::text(frame.at(5.0, 13.5), path, MIN_FONT_SIZE).fill(soft),
        Shape::text(end, value, MIN_FONT_SIZE).bold().anchor(Anchor::End).fill(ink),
        from.anchor(Anchor::End).fill(Color::MutedText),
    ])
}

/// Returns a row's path, its old value with an arrow if there is room, and its value.
fn row_texts(path: &str, new: &Wordings, old: Option<&Wordings>, columns: usize) -> [String; 3] {
    let path = cut(path, columns - 1 - length(&new.within(columns / 2)));
    let room = columns - 1 - length(&path);
    let value = new.within(room);
    let from = old.map(|old| old.within(columns));
    let from = from.filter(|from| length(from) + 3 + length(&value) <= room && *from != value);
    [path, from.map(|from| format!("{from} →")).unwrap_or_default(), value]
}
