//! Draws a server with its like count, its version vector and, if the last write wins, the time of
//! that write. Entries that have just grown are highlighted. A server without its disk shows "disk
//! lost" instead.

use super::cells::{Columns, caption, fit_number};
use super::{HEART, SceneContext, color, comments};
use crate::engine::slot;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::things::{self, TITLE_HEIGHT};
use lesson::draw::{Anchor, Color, Item, Rect, Shape, Sign};
use sim::{LocalTime, NodeId};

/// Minimum width of a title bar that has room for the word "crashed".
const TITLE_WITH_STATUS: f64 = 164.0;
/// Minimum width of a server that has room for both its count and the time of the write.
const COUNT_WITH_TIME: f64 = 164.0;
/// Minimum height of a body that has room for a timestamp below the labeled entries.
const THREE_ROWS: f64 = 60.0;

pub(super) fn server(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let (frame, status) = (ctx.layout.server_layout(id).server, ctx.shot.status(id));
    let key = format!("server-{}", id.0 + 1);
    let mut item = things::server(&key, frame, &slot::server(id), color(id), status).node(id);
    let body = frame.sub_rect(0.0, TITLE_HEIGHT, frame.width, frame.height - TITLE_HEIGHT);
    let outage = things::outage_label(status).filter(|_| frame.width < TITLE_WITH_STATUS);
    if let Some((word, color, _)) = outage {
        let word = Shape::centered_label(body.at(body.width / 2.0, 10.0), word, MIN_FONT_SIZE);
        item = item.child(Item::of_text("status", word.fill(color)));
    }
    if ctx.has_lost_disk(id) {
        let center = body.center().offset(0.0, if outage.is_some() { 8.0 } else { 0.0 });
        return item.child(things::chip("lost", center, "disk lost", Color::Bad, Some(Sign::Disk)));
    }
    if ctx.is_about_comments {
        let top = if outage.is_some() { 20.0 } else { 2.0 };
        let area = body.sub_rect(6.0, top, body.width - 12.0, body.height - top);
        return item.children(comments::on_server(ctx, id, area));
    }
    if ctx.layout.is_spacious() || (!ctx.shows_clocks() && frame.width >= COUNT_WITH_TIME) {
        item = item.child(count(ctx, id, body));
    } else if !ctx.shows_clocks() && ctx.count(id) == 0 && outage.is_none() {
        let label =
            Shape::centered_label(body.center(), "no likes", MIN_FONT_SIZE).fill(Color::MutedText);
        item = item.child(Item::of_text("empty", label));
    }
    if !ctx.shows_clocks() {
        let lines = timestamp_label(ctx, id, body).into_iter();
        // The status takes the place of the first line.
        return item.children(lines.skip(usize::from(outage.is_some())));
    }
    let (labels, cells) = clock(ctx, id, body);
    item.children(labels.into_iter().filter(|_| outage.is_none())).children(cells)
}

fn count(ctx: &SceneContext<'_>, id: NodeId, body: Rect) -> Item {
    let frame = body.sub_rect(14.0, body.height / 2.0 - 20.0, 0.38 * body.width - 4.0, 40.0);
    let max_width = frame.width - 37.0;
    let value = caption(frame.at(37.0, 20.0), fit_number(ctx.count(id), max_width), 30.0)
        .fit_text(max_width);
    Item::new("count", frame).shapes([
        Sign::Heart.shape(frame.at(16.0, 19.0), HEART, 1.6),
        value.fill(ctx.count_color(id)),
    ])
}

fn timestamp_label(ctx: &SceneContext<'_>, id: NodeId, body: Rect) -> Vec<Item> {
    let Some(written) = ctx.written(id) else { return Vec::new() };
    let end = body.at(body.width - 16.0, body.height / 2.0);
    let label = Shape::text(end.offset(0.0, -5.0), "written at", 14.0).fill(Color::MutedText);
    let time = Shape::text(end.offset(0.0, 16.0), written.to_string(), 18.0);
    vec![
        Item::of_text("written", label.anchor(Anchor::End)),
        Item::of_text("time", time.bold().anchor(Anchor::End)),
    ]
}

/// Returns the timestamp that goes with the vector, as one line that is centered in `area`.
fn timestamp_line(written: LocalTime, area: Rect) -> Item {
    let wordings = [format!("written at {written}"), format!("at {written}"), written.to_string()];
    let text = first_fitting(&wordings, MIN_FONT_SIZE, area.width);
    Item::of_text(
        "time",
        Shape::centered_label(area.center(), text, MIN_FONT_SIZE).fill(Color::MutedText),
    )
}

/// Returns the labels of the version vector, and its cells. The labels are the names of the entries
/// and any timestamp, which replaces the names on a low server. The cells of entries that have just
/// increased are highlighted.
fn clock(ctx: &SceneContext<'_>, id: NodeId, body: Rect) -> (Vec<Item>, Vec<Item>) {
    let has_time_row = ctx.shows_timestamps() && body.height >= THREE_ROWS;
    let (area, name_y) = if ctx.layout.is_spacious() && has_time_row {
        (body.sub_rect(114.0, 20.0, 116.0, 33.0), 11.0)
    } else if ctx.layout.is_spacious() {
        (body.sub_rect(114.0, 28.0, 116.0, 36.0), 17.0)
    } else if has_time_row {
        (body.sub_rect(6.0, 17.0, body.width - 12.0, body.height - 38.0), 9.0)
    } else {
        let margin = (body.height - 42.0) / 3.0;
        (body.sub_rect(6.0, 17.0 + margin, body.width - 12.0, 24.0), 7.5 + margin)
    };
    let current = &ctx.post(id).clock;
    let before = ctx.shot.before.node(id).feed.post.clock.counts();
    let clicked = ctx.latest_click(id).map(|click| click.slot);
    let has_grown = |slot| current.counts().get(slot) > before.get(slot) || clicked == Some(slot);
    let columns = Columns::new(&[current], &[ctx.world.node(id).slot], area, 44.0);
    let mut labels = columns.headers("", body.y + name_y);
    if let Some(written) = ctx.written(id) {
        let y = if has_time_row { body.height - 11.5 } else { name_y };
        labels.retain(|_| has_time_row);
        labels.push(timestamp_line(written, Rect::new(area.x, body.y + y, area.width, 0.0)));
    }
    (labels, columns.row("entry", current, &has_grown, area.y, area.height))
}
