//! Draws the database: each row's last versions, who has read them, and who holds its lock. A
//! phone shows no readers, and two versions, or one if there are over two rows.

use super::{View, color_of, figures};
use crate::checks::versions::{Fate, VERSIONS_SHOWN};
use crate::draw::text::{self, MIN_SIZE};
use crate::draw::things::{self, Mood, TITLE_HEIGHT};
use crate::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use crate::engine::protocol::{DATABASE, code, database};
use crate::engine::rows::Row;
use crate::engine::table::Version;
use pieces::scene::Grid;

pub(super) fn item(view: &View<'_>) -> Item {
    let frame = view.layout.database;
    let titles = ["Database", "DB"].map(|name| format!("{name}: {}", view.settings.level.name()));
    let title = text::first_fitting(&titles, MIN_SIZE, frame.width - 40.0);
    let status = view.shot.status(DATABASE);
    let mut item = things::server("database", frame, title, Color::Ink, status).node(DATABASE);
    let top = TITLE_HEIGHT + 2.0;
    let body = frame.part(4.0, top, frame.width - 8.0, frame.height - top - 2.0);
    let exists = |row: Row| view.history.versions.of(row).iter().any(|it| it.0.value.is_some());
    let has_pets = exists(Row::Dogs) || exists(Row::Cats);
    let columns = if has_pets { 4 } else { 2 };
    for row in Row::ALL.into_iter().filter(|row| exists(*row)) {
        item.children.push(if view.layout.is_narrow() {
            column(view, row, Grid::new(body, columns, 1, 0.0).cell(row.index()))
        } else {
            line(view, row, Grid::new(body, 1, 4, 0.0).cell(row.index()))
        });
    }
    // The legend fills the room of the last two rows until one of them is inserted.
    if !view.layout.is_narrow() && !has_pets {
        item.children.push(legend(body.part(10.0, body.height - 96.0, 220.0, 92.0)));
    }
    item
}

fn line(view: &View<'_>, row: Row, frame: Rect) -> Item {
    let middle = frame.height / 2.0 - 6.0;
    let name = Shape::text(frame.at(26.0, middle + 26.0), row.name(), MIN_SIZE);
    let divider = [frame.at(6.0, frame.height), frame.at(frame.width - 6.0, frame.height)];
    let mut item = Item::new(row.name(), frame)
        .shapes(figures::head(frame.at(26.0, middle - 2.0), 0.8, row, Mood::Plain))
        .shape(name.anchor(Anchor::Middle).fill(Color::Soft))
        .shapes((row != Row::Cats).then(|| Shape::line(&divider).stroke(Color::METAL, 1.0)));
    let area = frame.part(54.0, middle - 16.0, frame.width - 100.0, 32.0);
    let cells = Grid::new(area, VERSIONS_SHOWN, 1, 6.0).latest(view.history.versions.of(row));
    for (cell, &(version, fate)) in cells {
        item.children.push(tile(cell, version, fate));
        item.children.extend(readers(view, row, version, cell));
    }
    if let Some(holder) = database(view.shot.world).locks.holder(row) {
        let center = frame.at(frame.width - 12.0, middle);
        let key = format!("holder-{holder}");
        item.children.push(things::padlock("lock", center.offset(-20.0, -1.0), 1.0));
        item.children.push(figures::face(&key, center, 0.7, holder.clerk, Mood::Plain));
    }
    item
}

fn column(view: &View<'_>, row: Row, frame: Rect) -> Item {
    let is_wide = frame.width > 100.0;
    let count = if is_wide { 2 } else { 1 };
    let mut versions = view.history.versions.of(row).to_vec();
    if versions.len() > count {
        versions.retain(|(_, fate)| *fate != Fate::Undone);
    }
    let cells = Grid::new(frame.part(3.0, 29.0, frame.width - 6.0, 30.0), count, 1, 3.0);
    let divider = [frame.at(0.0, 0.0), frame.at(0.0, frame.height)];
    let name = Shape::text(frame.at(37.0, 20.0), row.name(), MIN_SIZE).fill(Color::Soft);
    let holder = database(view.shot.world).locks.holder(row);
    Item::new(row.name(), frame)
        .shapes(figures::head(frame.at(18.0, 15.0), 0.72, row, Mood::Plain))
        .shapes(is_wide.then_some(name))
        .shapes((row != Row::Adults).then(|| Shape::line(&divider).stroke(Color::Edge, 1.0)))
        .children(cells.latest(&versions).map(|(cell, &(version, fate))| tile(cell, version, fate)))
        .children(holder.map(|_| things::padlock("lock", frame.at(frame.width - 10.0, 15.0), 0.75)))
}

fn tile(frame: Rect, version: Version, fate: Fate) -> Item {
    let writer = version.writer.map(|writer| writer.clerk);
    let color = match fate {
        Fate::Lost | Fate::Undone => Color::Bad,
        Fate::Replaced => Color::Soft,
        Fate::Current | Fate::Uncommitted => writer.map_or(Color::Ink, color_of),
    };
    let border = Shape::rect(frame, 7.0).stroke(color, 2.0);
    let border = match fate {
        Fate::Uncommitted => border.dash(Dash::Dashed),
        Fate::Current if writer.is_none() => border.fill(Color::WALL),
        Fate::Current | Fate::Lost => border.tinted(color),
        Fate::Replaced => border.stroke(Color::Edge, 1.0),
        Fate::Undone => border.tinted(color).dash(Dash::Dashed),
    };
    let shift = if writer.is_some() { 0.22 * frame.width } else { 0.0 };
    let value = version.value.map_or("−".to_string(), |value| value.to_string());
    let number = Shape::label(frame.center().offset(shift, 0.0), value, 21.0).fill(color);
    let left = frame.center().offset(-shift, 1.0);
    let slash = [frame.at(-1.0, frame.height - 1.0), frame.at(frame.width + 1.0, 1.0)];
    let slash = Item::new("slash", frame).shape(Shape::line(&slash).stroke(Color::Bad, 1.6));
    Item::new(format!("version-{}", version.number), frame)
        .shapes([border, number])
        .children(writer.map(|clerk| figures::face("writer", left, 0.64, clerk, Mood::Plain)))
        .children((color == Color::Bad).then(|| slash.backdrop()))
}

/// Returns an eye below `cell` for each clerk whose latest transaction has last read `version`.
fn readers(view: &View<'_>, row: Row, version: Version, cell: Rect) -> Vec<Item> {
    const WIDTH: f64 = 19.0;
    let mut clerks = view.settings.clerk_ids().to_vec();
    clerks.retain(|clerk| {
        let read = view.history.latest_of(*clerk).and_then(|record| record.last_read(row));
        read.is_some_and(|read| read.number == version.number)
    });
    let mut center = cell.at((cell.width - WIDTH * (clerks.len() as f64 + 1.0)) / 2.0, 40.5);
    let eye = |clerk| {
        center.x += WIDTH;
        let bounds = Rect::around(center, WIDTH - 4.0, 10.0);
        Item::new(format!("eye-{}", code(clerk)), bounds)
            .shapes(figures::eye(center, color_of(clerk)))
    };
    clerks.into_iter().map(eye).collect()
}

fn legend(frame: Rect) -> Item {
    let [order, read, uncommitted, locked] = [12.0, 34.0, 56.0, 78.0].map(|y| frame.at(16.0, y));
    let words =
        |icon: Point, words| Shape::text(icon.offset(22.0, 5.0), words, MIN_SIZE).fill(Color::Soft);
    let dashes = Shape::rect(Rect::around(uncommitted, 22.0, 16.0), 4.0).dash(Dash::Dashed);
    Item::new("legend", frame)
        .shape(Shape::path(order, "M-9 0H9M4-5l5 5-5 5").stroke(Color::Soft, 1.5))
        .shape(words(order, "older to newer versions"))
        .shapes(figures::eye(read, Color::Soft))
        .shape(words(read, "who has read it"))
        .shapes([dashes.stroke(Color::Soft, 1.5), words(uncommitted, "not committed")])
        .shape(words(locked, "locked"))
        .child(things::padlock("lock", locked, 0.8))
}
