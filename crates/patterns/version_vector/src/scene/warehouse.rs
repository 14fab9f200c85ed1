//! Draws a warehouse: its building, its stock, its version vector or timestamp, and a status label
//! such as "order rejected", "vector pruned" or the list of siblings (conflicting versions).

use super::crate_piles::{Pile, crate_shapes};
use super::labels::{self, caption, cells, letters};
use super::layout::Arrangement;
use super::{Accuracy, SceneContext, WarehouseState, color, cue};
use crate::engine::message::{Note, WriteKind};
use crate::engine::record::Tag;
use crate::engine::version::{letter, number, warehouse};
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};
use sim::{NodeId, Status};

/// Returns the walls and the roof of a building in `frame`. `eaves` is the height of the roof.
pub(super) fn building(frame: Rect, eaves: f64, color: Color, status: Status) -> [Shape; 2] {
    let (width, rise) = (frame.width as i64, 2 * eaves as i64);
    let roof = Shape::path(frame.at(0.0, eaves), format!("M0 0q{} -{rise} {width} 0z", width / 2));
    let walls = frame.sub_rect(5.0, eaves, frame.width - 10.0, frame.height - eaves);
    let (walls, roof) = (Shape::rect(walls, 0.0), roof.fill(color.tint()));
    match things::outage_label(status) {
        Some((_, color, _)) => [walls, roof].map(|it| it.tinted(color).dash(Dash::Dashed)),
        None => [walls, roof],
    }
}

pub(super) fn draw_warehouse(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let frame = ctx.layout.frame(id);
    // A building cannot be interpolated between two layouts. With a key for each, it fades as a
    // whole, and its figures do not travel without it.
    let key = if ctx.layout.arrangement == Arrangement::Column { "in-column" } else { "on-map" };
    let body = Item::new(key, frame);
    let body = if ctx.layout.is_large() { large(ctx, id, body) } else { small(ctx, id, body) };
    Item::new(format!("warehouse-{}", letter(id)), frame).node(id).child(body)
}

fn large(ctx: &SceneContext<'_>, id: NodeId, item: Item) -> Item {
    let (frame, stock) = (item.bounds, ctx.stock(id));
    let figure = labels::stock(frame.at(17.0, 70.0), stock.shown, 30.0, frame.width - 124.0);
    let base = frame.sub_rect(0.0, frame.height - 6.0, frame.width, 6.0);
    let mut item = item
        .shapes(building(frame, 32.0, color(id), ctx.shot.status(id)))
        .shape(Shape::rect(base, 2.0).fill(Color::WALL))
        .shape(
            Shape::centered_label(frame.at(frame.width / 2.0, 20.0), warehouse(id), 15.0)
                .fill(color(id)),
        )
        .shape(
            Shape::text(frame.at(17.0, 49.0), "Copy of total", MIN_FONT_SIZE)
                .fill(Color::MutedText),
        )
        .child(Item::of_text("stock", figure.anchor(Anchor::Start).fill(stock.ink())))
        .child(pile(ctx, stock, frame));
    let width = 30.0 * f64::from(ctx.lesson.warehouses);
    let vector_frame = frame.sub_rect(frame.width - 13.0 - width, 55.0, width, 28.0);
    let time = frame.sub_rect(frame.width - 103.0, 55.0, 90.0, 28.0);
    item = match stock.record.record_tag() {
        Some(Tag::Vector(_)) => item
            .shapes(letters(vector_frame, ctx.lesson.warehouses))
            .child(version(ctx, id, vector_frame)),
        _ => item.shape(caption(time.at(45.0, -11.0), "timestamp")).child(version(ctx, id, time)),
    };
    item.children(status_label(ctx, id, frame.width - 60.0).map(|(label, color, sign)| {
        things::chip("state", frame.at(frame.width / 2.0, 100.0), &label, color, sign)
    }))
}

fn small(ctx: &SceneContext<'_>, id: NodeId, item: Item) -> Item {
    let (frame, stock) = (item.bounds, ctx.stock(id));
    let middle = frame.width / 2.0;
    let names = [warehouse(id), letter(id).to_string()];
    let name = first_fitting(&names, MIN_FONT_SIZE, frame.width * 0.66);
    let figure = labels::stock(frame.at(middle - 10.0, 37.0), stock.shown, 20.0, middle);
    let width = (24.0 * f64::from(ctx.lesson.warehouses)).max(72.0).min(frame.width - 13.0);
    let state = status_label(ctx, id, frame.width - 13.0).map(|(label, color, _)| {
        Item::of_text(
            "state",
            Shape::centered_label(frame.at(middle, 83.0), label, MIN_FONT_SIZE).fill(color),
        )
    });
    item.shapes(building(frame, 24.0, color(id), ctx.shot.status(id)))
        .shape(Shape::centered_label(frame.at(middle, 15.0), name, MIN_FONT_SIZE).fill(color(id)))
        .shapes(crate_shapes(frame.sub_rect(middle - 32.0, 29.0, 16.0, 16.0)))
        .child(Item::of_text("stock", figure.anchor(Anchor::Start).fill(stock.ink())))
        .child(version(ctx, id, Rect::around(frame.at(middle, 62.0), width, 21.0)))
        .children(state)
}

fn pile(ctx: &SceneContext<'_>, stock: &WarehouseState<'_>, frame: Rect) -> Item {
    let corner = frame.at(frame.width / 2.0 - 89.0, frame.height - 7.0);
    let pile = Pile { corner, pitch: 18.0, columns: 10, unit: ctx.items_per_crate };
    match stock.shown {
        Some(shown @ ..0) => pile.item(shown.saturating_neg(), 0),
        Some(shown) if stock.accuracy == Accuracy::Wrong => pile.item(shown, ctx.true_stock),
        Some(shown) => pile.item(shown, shown),
        None => {
            let least = stock.siblings().and_then(|all| all.into_iter().min()).unwrap_or(0);
            Item { opacity: 0.35, ..pile.item(least, least) }
        }
    }
}

/// Draws the version vector of a warehouse's record or, under last-writer-wins, its timestamp.
fn version(ctx: &SceneContext<'_>, id: NodeId, frame: Rect) -> Item {
    let label = match ctx.stock(id).record.record_tag() {
        Some(Tag::Vector(vector)) => match cells(frame, &vector, &increased_entries(ctx, id)) {
            Some(cells) => return cells,
            None => format!("{} writes", vector.entries().iter().sum::<u64>()),
        },
        Some(tag) => tag.to_string(),
        None if ctx.layout.is_large() => "none yet".to_string(),
        None => "no writes".to_string(),
    };
    let wordings = [label.as_str(), "see State"];
    let label = first_fitting(&wordings, MIN_FONT_SIZE, frame.width);
    let text =
        Shape::centered_label(frame.center(), label, frame.height * 0.66).fit_text(frame.width);
    Item::of_text("written", text)
}

/// Returns the entries of a warehouse's vector that the current event has increased.
fn increased_entries(ctx: &SceneContext<'_>, id: NodeId) -> Vec<NodeId> {
    let Some(before) = ctx.shot.before.node(id).as_warehouse() else { return Vec::new() };
    let (before, now) = (before.record.context().counts.0, ctx.stock(id).record.context().counts.0);
    ctx.lesson.ids().filter(|entry| now.get(*entry) > before.get(*entry)).collect()
}

/// Returns the most important status of a warehouse as a label that fits in `max_width`, with its
/// color and an optional icon.
fn status_label(
    ctx: &SceneContext<'_>,
    id: NodeId,
    max_width: f64,
) -> Option<(String, Color, Option<Sign>)> {
    let stock = ctx.stock(id);
    let fitting = |all: &[&str]| first_fitting(all, MIN_FONT_SIZE, max_width).to_string();
    if let Some((word, color, sign)) = things::outage_label(ctx.shot.status(id)) {
        return Some((word.to_string(), color, Some(sign)));
    }
    match ctx.leader() {
        Some(leader) if leader != id => {
            return Some((fitting(&["takes no orders", "no orders"]), Color::MutedText, None));
        }
        Some(_) if ctx.rejects(id) => {
            return Some((
                fitting(&["leader: sold out", "sold out"]),
                Color::Warn,
                Some(Sign::Cross),
            ));
        }
        Some(_) => return Some(("leader".to_string(), color(id), None)),
        None => {}
    }
    if ctx.rejects(id) {
        return Some((fitting(&["order rejected", "rejected"]), Color::Warn, Some(Sign::Cross)));
    }
    if let Some(all) = stock.siblings() {
        let each: Vec<String> = all.iter().copied().map(number).collect();
        let counted = format!("{} siblings", all.len());
        let is_merged = stock.shown.is_some_and(|shown| !all.contains(&shown));
        let listed = match each.as_slice() {
            [_, _] if ctx.shot.has_cue(cue::CUSTOMERS) => {
                let sellers =
                    stock.record.dots().into_iter().map(|it| letter(it.participant).to_string());
                format!("sold at {}", sellers.collect::<Vec<_>>().join(" and at "))
            }
            _ if is_merged && ctx.shot.has_cue(cue::RESOLVED) => {
                format!("merged from {}", each.join(" and "))
            }
            _ => format!("siblings: {}", each.join(" and ")),
        };
        return Some((fitting(&[&listed, &counted]), Color::Warn, None));
    }
    if let Some((event, at, Note::Pruned { .. })) = ctx.shot.notes().last()
        && (*event, *at) == (ctx.shot.event, id)
    {
        return Some((fitting(&["vector pruned", "pruned"]), Color::Warn, None));
    }
    if stock.accuracy == Accuracy::Wrong && !ctx.layout.is_large() {
        let word = if stock.shown < Some(0) { "below zero" } else { "wrong" };
        return Some((word.to_string(), Color::Bad, None));
    }
    if ctx.shot.has_cue(cue::ENTRIES) {
        let all: Vec<String> = ctx.lesson.ids().map(|id| letter(id).to_string()).collect();
        let from =
            if ctx.layout.is_large() { format!(" from {}", all.join(", ")) } else { String::new() };
        return Some((format!("writes seen{from}"), Color::MutedText, None));
    }
    if let [dot] = stock.record.dots()[..]
        && dot.participant != id
        && ctx.shot.has_cue(cue::SOURCE)
    {
        let from = format!("from {}", letter(dot.participant));
        return Some((fitting(&[&format!("copied {from}"), &from]), color(dot.participant), None));
    }
    let write = stock.write.filter(|write| stock.record.dots() == [write.dot])?;
    let label = match write.what {
        WriteKind::Movement(_) if ctx.layout.road(id).is_some() => return None,
        WriteKind::Movement(delta @ ..0) => fitting(&[&format!("shipped {}", -delta), "shipped"]),
        WriteKind::Movement(delta) => fitting(&[&format!("received {delta}"), "received"]),
        WriteKind::Counted(_) => fitting(&["shelves counted", "counted"]),
        WriteKind::Merged => fitting(&["merged by hand", "merged"]),
        WriteKind::Picked(_) => fitting(&["one version kept", "picked one"]),
    };
    Some((label, color(id), None))
}
