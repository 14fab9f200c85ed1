//! Draws the sources of the close-up. Each is one card that holds its primary and its replica. Only
//! an enlarged source shows its data, and the sources beside it shrink to their names.

use super::CloseUp;
use crate::engine::cast::ENGINE;
use crate::engine::queries::Question;
use crate::engine::relation::Tables;
use crate::scene::shapes::{self, CylinderStyle, Line, plain};
use crate::scene::{cue, format};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign, text, things};

/// Number of cells in one line of the picture of a table.
const TABLE_COLUMNS: usize = 25;
/// The least height of a machine that shows both its role and its outage.
const TWO_LINES: f64 = 40.0;

pub(super) fn items(view: &CloseUp<'_, '_>) -> Vec<Item> {
    let (lesson, mut items) = (view.ctx.lesson, Vec::new());
    for source in lesson.all_sources() {
        if lesson.replicas > 1 {
            items.push(card(view, source));
        }
        items.extend((0..lesson.replicas).map(|number| machine(view, source, number)));
    }
    let layout = view.seats.enlarged.map_or("even", |source| data_name(view, source));
    items.into_iter().map(|item| in_layout(item, layout)).collect()
}

/// Moves the content of `item` into a child with the key `layout`. A cylinder cannot be
/// interpolated between two layouts, so it and its card fade together instead of drifting apart.
fn in_layout(mut item: Item, layout: &str) -> Item {
    let mut content = Item::new(layout, item.bounds);
    content.is_backdrop = item.is_backdrop;
    std::mem::swap(&mut content.shapes, &mut item.shapes);
    std::mem::swap(&mut content.children, &mut item.children);
    item.child(content)
}

/// Returns the name of the data that a source holds.
pub(super) fn data_name(view: &CloseUp<'_, '_>, source: u8) -> &'static str {
    match view.ctx.lesson {
        lesson if lesson.is_feed(source) => "prices",
        lesson if lesson.has_table(source, "positions") => "holdings",
        _ => "risk profiles",
    }
}

/// Returns the word, color and sign for a machine that is stopped, or cut off from the engine.
fn fault(view: &CloseUp<'_, '_>, source: u8, number: u16) -> Option<(&'static str, Color, Sign)> {
    let (shot, node) = (view.ctx.shot, view.ctx.lesson.replica(source, number));
    let cut = shot.is_cut(ENGINE, node).then_some(("cut off", Color::Bad, Sign::Cross));
    things::outage_label(shot.status(node)).or(cut)
}

/// Draws a source's card. It has no fill, which would cover the halo of a node inside it.
fn card(view: &CloseUp<'_, '_>, source: u8) -> Item {
    let (ctx, seats) = (view.ctx, &view.seats);
    let (frame, color) = (seats.card(source), ctx.color(source));
    let symbol = ctx.quote(source, 1).filter(|_| view.has(cue::FEED) && view.follows(source));
    let data =
        symbol.map_or(data_name(view, source).to_string(), |it| format!("price of {}", it.0));
    let title = format!("{}: {data}", ctx.lesson.source_name(source));
    let (primary, replica) = (seats.machine(source, 0), seats.machine(source, 1));
    let (key, y) = (format!("source-{source}"), replica.center().y);
    if !view.follows(source) {
        let ink = fault(view, source, 0).or(fault(view, source, 1)).map(|(_, ink, _)| ink);
        let start = Point::new(primary.right() + 8.0, y);
        let title = plain(start, &title, Anchor::Start, ink.unwrap_or(Color::MutedText));
        let outline = Shape::rect(frame, 8.0).hollow().stroke(ink.unwrap_or(Color::ThinLine), 1.0);
        return Item::new(key, frame).shapes([outline, title]).into_backdrop();
    }
    let (from, to) = (Point::new(primary.x, y), Point::new(replica.right() + 2.0, y));
    let card = Item::new(key, frame)
        .shape(Shape::rect(frame, 10.0).hollow().stroke(color, 1.5))
        .shape(plain(frame.at(9.0, 12.0), &title, Anchor::Start, color).bold())
        .children(table(view, source))
        .into_backdrop();
    let link = Item::new("updates", frame).into_backdrop();
    let nodes = [0, 1].map(|number| ctx.lesson.replica(source, number));
    if !ctx.shot.is_cut(nodes[0], nodes[1]) {
        let head = Shape::path(to, "M7-5l-7 5 7 5").stroke(Color::MutedText, 1.5);
        return card
            .child(link.shapes([Shape::line(&[from, to]).stroke(Color::MutedText, 1.5), head]));
    }
    let middle = from.toward(to, 0.5);
    let label = plain(middle.offset(0.0, -19.0), "cut", Anchor::Middle, Color::Bad).bold();
    let cut = Item { key: "cut".to_string(), ..link }.shapes([
        Shape::line(&[from, to]).stroke(Color::Bad, 1.5),
        Shape::circle(middle, 9.0).tinted(Color::Bad),
        Sign::Cross.shape(middle, Color::Bad, 0.7),
    ]);
    card.child(cut.shapes((seats.enlarged == Some(source)).then_some(label)))
}

/// Returns the table of holdings, with a cell for each row. The rows of the client are filled.
fn table(view: &CloseUp<'_, '_>, source: u8) -> Option<Item> {
    let (lesson, color) = (view.ctx.lesson, view.ctx.color(source));
    let (Question::Holdings { client } | Question::Portfolio { client }) = lesson.question else {
        return None;
    };
    let tables = lesson.data.sources.get(usize::from(source)).filter(|_| view.has(cue::ROWS))?;
    let positions = tables.table("positions")?;
    let column = positions.schema().find("client_id").ok()?;
    let card = view.seats.card(source);
    let top = view.seats.machine(source, 1).bottom() + 7.0;
    let area = Rect::new(card.x + 9.0, top, card.width - 16.0, card.bottom() - 22.0 - top);
    let lines = positions.rows().len().div_ceil(TABLE_COLUMNS);
    let (width, height) = (area.width / TABLE_COLUMNS as f64, area.height / lines as f64);
    let (mut matching, mut others, mut count) = (String::new(), String::new(), 0);
    for (index, row) in positions.rows().iter().enumerate() {
        let is_match = crate::engine::prices::cents(&row[column]) == Some(100 * client);
        let (x, y) =
            ((index % TABLE_COLUMNS) as f64 * width, (index / TABLE_COLUMNS) as f64 * height);
        let (across, down) = ((width - 2.0) as u32, (height - 2.0) as u32);
        let path = if is_match { &mut matching } else { &mut others };
        path.push_str(&format!("M{} {}h{across}v{down}h-{across}z", x as u32, y as u32));
        count += usize::from(is_match);
    }
    let caption = format!("client {client}: {count} of {}", format::rows(positions.rows().len()));
    Some(Item::new("table", card).into_backdrop().shapes([
        Shape::path(area.at(0.0, 0.0), others).flat_fill(Color::ThinLine),
        Shape::path(area.at(0.0, 0.0), matching).flat_fill(color),
        plain(area.at(0.0, area.height + 9.0), &caption, Anchor::Start, color).bold(),
    ]))
}

fn machine(view: &CloseUp<'_, '_>, source: u8, number: u16) -> Item {
    let (ctx, frame) = (view.ctx, view.seats.machine(source, number));
    let (node, name) = (ctx.lesson.replica(source, number), ctx.lesson.source_name(source));
    let (key, role) = match number {
        0 => (format!("primary-{source}"), "primary"),
        _ => (format!("replica-{source}-{number}"), "replica"),
    };
    if !view.follows(source) && ctx.lesson.replicas > 1 {
        if let Some((_, ink, sign)) = fault(view, source, number) {
            let cylinder = shapes::cylinder(&key, frame, 0.0, CylinderStyle::dashed(ink), &[]);
            return cylinder.shape(sign.shape(frame.center(), ink, 0.9)).node(node);
        }
        let style = CylinderStyle::new(ctx.color(source), Color::MutedText);
        return shapes::cylinder(&key, frame, 0.0, style, &[]).node(node);
    }
    if !view.follows(source) {
        let frame = Rect::around(frame.center(), frame.width, frame.height.min(26.0));
        let names = [name, ctx.lesson.short_source_name(source)];
        if let Some((word, ink, _)) = fault(view, source, number) {
            let wordings = names.map(|name| format!("{name}: {word}"));
            let label = shapes::fitted(frame.center(), &wordings, frame.width - 4.0, ink);
            let outline = Shape::rect(frame, 8.0).tinted(ink);
            return Item::new(key, frame).shapes([outline, label]).node(node);
        }
        let name = text::first_fitting(&names, text::MIN_FONT_SIZE, frame.width - 4.0);
        let outline = Shape::rect(frame, 8.0).stroke(Color::ThinLine, 1.0);
        let name = plain(frame.center(), name, Anchor::Middle, Color::MutedText);
        return Item::new(key, frame).shapes([outline, name]).node(node);
    }
    let color = ctx.color(source);
    let mut style = CylinderStyle::new(color, Color::Ink);
    let mut lines = vec![match ctx.lesson.replicas {
        1 => Line::bold(vec![name], color),
        _ => Line::plain(vec![role.to_string()], Color::Ink),
    }];
    let quote = ctx.source(node).and_then(|it| Some((it, ctx.quote(source, it.ticks.len())?)));
    if let Some((word, ink, icon)) = things::outage_label(ctx.shot.status(node)) {
        style = CylinderStyle::dashed(ink);
        if frame.height < TWO_LINES {
            lines.clear();
        }
        lines.push(Line::state(word, ink, icon));
    } else if let Some((state, (symbol, cents))) = quote.filter(|_| view.has(cue::FEED)) {
        let price = format::price(cents);
        // The card around a primary and its replica already names the share.
        let price = vec![if ctx.lesson.replicas > 1 { price } else { format!("{symbol} {price}") }];
        if number == 0 {
            lines.extend([
                Line::bold(price, color),
                Line::state("live", Color::Answer, Sign::Check),
            ]);
        } else {
            let is_stale = ctx.has_missed_update(node);
            let ink = if is_stale { Color::Bad } else { Color::Ink };
            style = if is_stale { CylinderStyle::stale() } else { style };
            let age = format::age(ctx.clock(node).since(state.as_of));
            lines.extend([Line::bold(price, ink), Line::bold(age, ink)]);
        }
    } else if ctx.lesson.replicas == 1 {
        lines.push(Line::plain(vec![data_name(view, source).to_string()], Color::Ink));
    }
    shapes::cylinder(&key, frame, 0.0, style, &lines).node(node)
}
