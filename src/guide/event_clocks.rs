//! Draws the events of two nodes with their vector clocks. It is the picture for a sentence about
//! event clocks, because the scene of the likes shows only the version vector of the post.

use lesson::draw::{Color, Item, Point, Rect, Room, Scene, Shape};
use lesson::run::Trace;

/// The area of the picture.
pub const AREA: Rect = Room::Narrow.area();

/// Number of events that fit. Earlier ones scroll out.
const ROWS: usize = 8;
const ROW_HEIGHT: f64 = 30.0;
const TOP: f64 = 62.0;
/// For each node, the x coordinates of its line and of its labels.
const COLUMNS: [(f64, f64); 2] = [(140.0, 68.0), (220.0, 292.0)];
const TITLE: &str = "Vector clocks count every event";

/// A step of one node.
struct Row {
    event: u32,
    column: usize,
    label: String,
    /// The event that sent the message which this one receives.
    sent_by: Option<u32>,
}

/// Draws the events up to `event`. Returns `None` unless exactly two nodes have clocks.
pub fn scene(trace: &Trace, event: u32) -> Option<Scene> {
    if trace.clock_nodes().len() != COLUMNS.len() {
        return None;
    }
    let mut rows: Vec<Row> = (0..=event).rev().filter_map(|at| row(trace, at)).take(ROWS).collect();
    rows.reverse();
    let name = |column: usize| &trace.cast[trace.clock_nodes()[column].index()].name;
    let mut scene = Scene::new(Room::Narrow);
    scene.add(Item::of_text("title", Shape::centered_label(AREA.at(180.0, 16.0), TITLE, 15.0)));
    for (column, (x, _)) in COLUMNS.into_iter().enumerate() {
        let heading = Shape::centered_label(Point::new(x, TOP - 14.0), name(column), 14.0);
        let line = Shape::line(&[Point::new(x, TOP), Point::new(x, AREA.bottom() - 6.0)]);
        let shapes = [heading.fill(color(column)), line.stroke(Color::ThinLine, 2.0)];
        scene.add(Item::new(format!("lane-{column}"), AREA).shapes(shapes).into_backdrop());
    }
    scene.items.extend((0..rows.len()).map(|index| row_item(&rows, index)));
    let told = rows.iter().map(|row| format!(" {} {}.", name(row.column), row.label));
    scene.summary = format!("{TITLE}.{}", told.collect::<String>());
    Some(scene)
}

fn row(trace: &Trace, event: u32) -> Option<Row> {
    let record = trace.record(event);
    let column = trace.clock_nodes().iter().position(|node| Some(*node) == record.node)?;
    let sent_by = record.message.map(|id| trace.messages[id as usize].send_event);
    let verb = match sent_by {
        Some(_) => "receives",
        None if record.sent.is_empty() => "acts",
        None => "sends",
    };
    Some(Row { event, column, label: format!("{verb}: {}", trace.clock_text(event)?), sent_by })
}

fn color(column: usize) -> Color {
    Color::Id(column as u16)
}

fn row_item(rows: &[Row], index: usize) -> Item {
    let y = |index: usize| TOP + ROW_HEIGHT * (index as f64 + 0.5);
    let dot = |index: usize| Point::new(COLUMNS[rows[index].column].0, y(index));
    let row = &rows[index];
    let sender = rows.iter().position(|it| Some(it.event) == row.sent_by);
    let message =
        sender.map(|at| Shape::line(&[dot(at), dot(index)]).stroke(color(rows[at].column), 1.5));
    let label =
        Shape::centered_label(Point::new(COLUMNS[row.column].1, y(index)), &row.label, 14.0);
    Item::new(format!("event-{}", row.event), Rect::around(dot(index), 10.0, 10.0))
        .shapes(message)
        .shape(Shape::circle(dot(index), 5.0).flat_fill(color(row.column)))
        .shape(label)
}
