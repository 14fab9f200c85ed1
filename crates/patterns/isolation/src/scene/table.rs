//! Draws the database: each row's last versions, and who holds its lock. With pets, the versions
//! have no captions. A phone shows two versions of a row, or one with pets.

use super::{View, color_of, figures};
use crate::checks::versions::{Fate, VERSIONS_SHOWN};
use crate::engine::protocol::{DATABASE, database};
use crate::engine::rows::Row;
use crate::engine::table::Version;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood, TITLE_HEIGHT};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use pieces::scene::{Grid, casing};

pub(super) fn item(view: &View<'_>) -> Item {
    let frame = view.layout.database;
    let exists = |row: Row| view.history.versions.of(row).iter().any(|it| it.0.value.is_some());
    let has_pets = exists(Row::Dogs) || exists(Row::Cats);
    let top = if view.layout.is_narrow() { 25.0 } else { TITLE_HEIGHT + 2.0 };
    let body = frame.sub_rect(2.0, top, frame.width - 4.0, frame.height - top - 2.0);
    let rows = Row::ALL.into_iter().filter(|row| exists(*row)).map(|row| {
        let cell = |columns, rows| Grid::new(body, columns, rows, 0.0).cell(row.index());
        match (view.layout.is_narrow(), has_pets) {
            (false, false) => captioned_row(view, row, cell(1, 2)),
            (false, true) => flat_row(view, row, cell(1, 4)),
            (true, false) => phone_row(view, row, cell(1, 2), 2),
            (true, true) => phone_row(view, row, cell(2, 2), 1),
        }
    });
    server(view).node(DATABASE).children(rows)
}

fn server(view: &View<'_>) -> Item {
    let frame = view.layout.database;
    let status = view.shot.status(DATABASE);
    if view.layout.is_narrow() {
        let corner = frame.at(frame.width - 14.0, 14.0);
        return Item::new("database", frame)
            .shape(casing(Shape::rect(frame, 8.0), status))
            .shape(Shape::text(frame.at(8.0, 18.0), "Database", MIN_FONT_SIZE).bold())
            .shapes(
                things::outage_label(status).map(|(_, color, sign)| sign.shape(corner, color, 0.8)),
            );
    }
    let titles = ["Database", "DB"].map(|name| format!("{name}: {}", view.settings.level.name()));
    let title = text::first_fitting(&titles, MIN_FONT_SIZE, frame.width - 40.0);
    things::server("database", frame, title, Color::Ink, status)
}

fn captioned_row(view: &View<'_>, row: Row, frame: Rect) -> Item {
    let height = frame.height / 2.0;
    let area = frame.sub_rect(54.0, height / 2.0 - 9.0, frame.width - 96.0, height);
    let center = Point::new(frame.x + 27.0, area.center().y + 1.0);
    let baseline = area.bottom() + 15.0;
    let name = Shape::text(Point::new(center.x, baseline), row.name(), MIN_FONT_SIZE);
    let divider = Shape::line(&[frame.at(8.0, 0.0), frame.at(frame.width - 8.0, 0.0)]);
    let mut item = Item::new(row.name(), frame)
        .shapes(figures::head(center, 0.85, row, Mood::Plain))
        .shape(name.bold().anchor(Anchor::Middle))
        .shapes((row != Row::Adults).then(|| divider.stroke(Color::METAL, 1.0)));
    for (cell, &(version, fate)) in cells(view, row, area) {
        let caption = caption(fate, cell, baseline);
        item.children.push(Item::of_text(format!("caption-{}", version.number), caption));
        // Any later version is uncommitted too, and the word is too long to repeat.
        if fate == Fate::Uncommitted {
            break;
        }
    }
    item.children(versions_and_lock(view, row, area))
}

fn caption(fate: Fate, cell: Rect, baseline: f64) -> Shape {
    let text =
        |x, word| Shape::text(Point::new(x, baseline), word, MIN_FONT_SIZE).fill(Color::MutedText);
    let centered = |word| text(cell.center().x, word).anchor(Anchor::Middle);
    match fate {
        Fate::Uncommitted => text(cell.x, "uncommitted"),
        Fate::Current => centered("current"),
        Fate::Replaced => centered("old"),
        Fate::Lost => centered("lost").fill(Color::Bad),
        Fate::Undone => centered("undone").fill(Color::Bad),
    }
}

fn flat_row(view: &View<'_>, row: Row, frame: Rect) -> Item {
    let middle = frame.height / 2.0;
    let area = frame.sub_rect(78.0, 2.5, frame.width - 120.0, frame.height - 5.0);
    Item::new(row.name(), frame)
        .shapes(figures::head(frame.at(16.0, middle + 1.0), 0.66, row, Mood::Plain))
        .shape(Shape::text(frame.at(32.0, middle + 5.0), row.name(), MIN_FONT_SIZE).bold())
        .children(versions_and_lock(view, row, area))
}

fn cells<'v>(
    view: &View<'v>,
    row: Row,
    area: Rect,
) -> impl Iterator<Item = (Rect, &'v (Version, Fate))> {
    Grid::new(area, VERSIONS_SHOWN, 1, 5.0).latest(view.history.versions.of(row))
}

/// Returns the versions of `row` in `area`, and its lock to the right of that.
fn versions_and_lock(view: &View<'_>, row: Row, area: Rect) -> Vec<Item> {
    let tiles = cells(view, row, area).map(|(cell, &(version, fate))| tile(cell, version, fate));
    let mut items: Vec<Item> = tiles.collect();
    if let Some(holder) = database(view.shot.world).locks.holder(row) {
        let center = area.at(area.width + 30.0, area.height / 2.0);
        let key = format!("holder-{holder}");
        items.push(things::padlock("lock", center.offset(-18.0, -1.0), 0.9));
        items.push(figures::face(&key, center, 0.68, holder.clerk, Mood::Plain));
    }
    items
}

/// Returns a row with its last `count` versions.
fn phone_row(view: &View<'_>, row: Row, frame: Rect, count: usize) -> Item {
    let mut versions = view.history.versions.of(row).to_vec();
    if versions.len() > count {
        versions.retain(|(_, fate)| *fate != Fate::Undone);
    }
    let label = if count == 1 {
        figures::head(frame.at(12.0, 16.0), 0.6, row, Mood::Plain)
    } else {
        vec![Shape::text(frame.at(6.0, 20.0), row.name(), MIN_FONT_SIZE).fill(Color::MutedText)]
    };
    let width = 32.0 * count as f64 - 7.0;
    let cells =
        Grid::new(frame.sub_rect(frame.width - 16.0 - width, 3.0, width, 25.0), count, 1, 5.0);
    let holder = database(view.shot.world).locks.holder(row);
    Item::new(row.name(), frame)
        .shapes(label)
        .children(cells.latest(&versions).map(|(cell, &(version, fate))| tile(cell, version, fate)))
        .children(holder.map(|_| things::padlock("lock", frame.at(frame.width - 7.5, 15.0), 0.65)))
}

fn tile(frame: Rect, version: Version, fate: Fate) -> Item {
    let writer = version.writer.map(|writer| writer.clerk);
    let color = match fate {
        Fate::Lost | Fate::Undone => Color::Bad,
        Fate::Replaced => Color::MutedText,
        Fate::Current | Fate::Uncommitted => writer.map_or(Color::Ink, color_of),
    };
    let border = Shape::rect(frame, 7.0).stroke(color, 2.0);
    let border = match fate {
        Fate::Uncommitted => border.dash(Dash::Dashed),
        Fate::Current if writer.is_none() => border.fill(Color::WALL),
        Fate::Current | Fate::Lost => border.tinted(color),
        Fate::Replaced => border.stroke(Color::ThinLine, 1.0),
        Fate::Undone => border.tinted(color).dash(Dash::Dashed),
    };
    let writer = writer.filter(|_| frame.width > 40.0);
    let shift = if writer.is_some() { 0.22 * frame.width } else { 0.0 };
    let value = version.value.map_or("−".to_string(), |value| value.to_string());
    let size = (0.66 * frame.height).round();
    let number = Shape::centered_label(frame.center().offset(shift, 0.0), value, size).fill(color);
    let left = frame.center().offset(-shift, 1.0);
    let slash = [frame.at(-1.0, frame.height - 1.0), frame.at(frame.width + 1.0, 1.0)];
    let slash = Item::new("slash", frame).shape(Shape::line(&slash).stroke(Color::Bad, 1.6));
    Item::new(format!("version-{}", version.number), frame)
        .shapes([border, number])
        .children(
            writer.map(|clerk| figures::face("writer", left, size / 32.0, clerk, Mood::Plain)),
        )
        .children((color == Color::Bad).then(|| slash.into_backdrop()))
}
