//! Draws the workers, customers, clerks and trucks. Workers and customers have speech bubbles, such
//! as "But I paid for it!". A clerk is shown with the stock that it has read.

use super::crate_piles::Pile;
use super::labels::{amount, arrowhead, caption, cells};
use super::layout::Arrangement;
use super::{Accuracy, SceneContext, color, cue};
use crate::engine::message::{Note, ShownStock, WriteKind};
use crate::engine::version::{letter, signed};
use crate::engine::warehouse::Node;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Room, Shape};
use sim::{NodeId, Status};

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let mut items: Vec<Item> = ctx.lesson.ids().filter_map(|id| truck(ctx, id)).collect();
    if ctx.layout.arrangement == Arrangement::Triangle && ctx.layout.is_large() {
        items.extend([NodeId(0), NodeId(1)].into_iter().flat_map(|id| person(ctx, id)));
    }
    let first = ctx.lesson.warehouses;
    items.extend((first..first + ctx.lesson.clerks).filter_map(|id| clerk(ctx, NodeId(id))));
    items
}

/// Returns whether the run's latest write was a shipment at warehouse `id`, and more items were
/// sold than exist. Some warehouse must already show the negative stock, or hide it for good.
fn has_oversold(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    let latest = ctx.shot.notes().iter().rfind(|(.., note)| matches!(note, Note::Booked(_)));
    let is_known = ctx.true_stock < 0 && ctx.stocks.iter().any(|it| it.accuracy == Accuracy::Wrong);
    let has_shipped = ctx.stock(id).movement().is_some_and(|delta| delta < 0);
    is_known && has_shipped && latest.is_some_and(|(_, at, _)| *at == id)
}

/// Returns the truck with the latest delivery or shipment of a warehouse. In free play, an empty
/// truck waits there otherwise, so that the learner can click it.
fn truck(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let (road, stock, own) = (ctx.layout.road(id)?, ctx.stock(id), color(id));
    let empty = ctx.shot.has_cue(lesson::live::LIVE_SCENE_CUE).then_some((0, 0));
    let (delta, write) =
        stock.movement().zip(stock.write.map(|it| it.dot.sequence_number)).or(empty)?;
    let crates = delta.unsigned_abs().div_ceil(ctx.items_per_crate.unsigned_abs());
    let columns = if crates <= 4 { 4 } else { 8 };
    let pitch = 76.0 / f64::from(columns);
    let pile =
        Pile { corner: road.offset(-53.0, -14.5), pitch, columns, unit: ctx.items_per_crate };
    let missing = if has_oversold(ctx, id) { ctx.true_stock } else { 0 };
    // Place the arrow between the truck and its warehouse. A and B are above their trucks, and C is
    // to the left of its truck.
    let (outer, inner, degrees, label) = if id.0 < 2 {
        (road.offset(-14.0, -46.0), road.offset(-14.0, -76.0), 0.0, road.offset(-2.0, -62.0))
    } else {
        (road.offset(-24.0, -58.0), road.offset(-54.0, -58.0), -90.0, road.offset(-16.0, -58.0))
    };
    let (from, tip, degrees) =
        if delta > 0 { (outer, inner, degrees) } else { (inner, outer, degrees + 180.0) };
    let part = |d: &'static str| Shape::path(road, d);
    let height = if id.0 < 2 { 78.0 } else { 70.0 };
    let frame = Rect::new(road.x - 56.0, road.y - height, 112.0, height + 3.0);
    let truck = Item::new(format!("truck-{}-{write}", letter(id)), frame).shapes([
        part("M-56 2h112").stroke(Color::ThinLine, 2.0),
        part("M-54-14h108v6h-108z").fill(Color::METAL),
        part("M24-14v-32h17l13 17v15z").fill(own.tint()),
        part("M30-40h9l8 11h-17z").fill(Color::Panel),
        Shape::circle(road.offset(-34.0, -7.0), 8.0),
        Shape::circle(road.offset(36.0, -7.0), 8.0),
        part("M-34-7h.1M36-7h.1").stroke(Color::Ink, 5.0),
    ]);
    if delta == 0 {
        return Some(truck.with_click_node(id));
    }
    let truck = truck.shapes([
        Shape::line(&[from, from.toward(tip, 0.8)]).stroke(own, 2.5),
        arrowhead(tip, degrees, own),
        Shape::centered_label(label, signed(delta), 18.0).anchor(Anchor::Start).fill(own),
    ]);
    Some(
        truck
            .child(pile.item(delta.abs(), delta.abs().saturating_add(missing)))
            .with_click_node(id),
    )
}

/// Returns the person in front of Warehouse A or B, and what that person says.
fn person(ctx: &SceneContext<'_>, id: NodeId) -> Vec<Item> {
    let (stage, is_left) = (ctx.layout.stage, id.0 == 0);
    let from_edge = |x: f64| if is_left { stage.x + x } else { stage.right() - x };
    let (feet, slot, tail) = if ctx.layout.room == Room::Wide {
        let feet = Point::new(from_edge(94.0), stage.bottom() - 20.0);
        (feet, Rect::around(feet.offset(0.0, -96.0), 172.0, 56.0), Tail::Down)
    } else {
        let feet = Point::new(from_edge(40.0), stage.bottom() - 22.0);
        let slot = Rect::around(Point::new(from_edge(133.0), feet.y - 28.0), 108.0, 56.0);
        (feet, slot, if is_left { Tail::Left } else { Tail::Right })
    };
    let is_customer = ctx.shot.has_cue(cue::CUSTOMERS);
    let speech = if is_customer { Some(customer_speech(ctx, id)) } else { worker_speech(ctx, id) };
    let mood = speech.as_ref().map_or(Mood::Plain, |(.., mood)| *mood);
    let key = format!("person-{}", letter(id));
    let person = if is_customer {
        let look = (Color::Id(4 - id.0), Outfit::Casual);
        things::person(&key, feet, &format!("Customer {}", id.0 + 1), look, mood)
    } else {
        let helmet = Shape::path(feet, "M-16-43c0-17 32-17 32 0h3v3h-38v-3z").fill(Color::GOLD);
        things::person(&key, feet, "Worker", (color(id), Outfit::Casual), mood).shape(helmet)
    };
    let bubble = speech.map(|(text, color, _)| {
        things::bubble(&format!("says-{}", letter(id)), slot, &text, color, tail)
    });
    [person.with_click_node(id)].into_iter().chain(bubble).collect()
}

/// Returns the note about the order of the customer in front of warehouse `id`. A leader takes the
/// customers' orders in turn.
fn customer_order<'s>(ctx: &SceneContext<'s>, id: NodeId) -> Option<&'s Note> {
    let is_order = |note: &Note| match note {
        Note::Booked(write) => matches!(write.what, WriteKind::Movement(..0)),
        _ => matches!(note, Note::TooFew { .. }),
    };
    let mut orders = ctx.shot.notes().iter().filter(|(.., note)| is_order(note));
    let order = match ctx.leader() {
        Some(_) => orders.nth(id.index()),
        None => orders.find(|(_, at, _)| *at == id),
    };
    order.map(|(.., note)| note)
}

fn customer_speech(ctx: &SceneContext<'_>, id: NodeId) -> (String, Color, Mood) {
    let order = customer_order(ctx, id);
    if matches!(order, Some(Note::TooFew { .. })) {
        let asked = letter(ctx.leader().unwrap_or(id));
        return (format!("I asked {asked}.\nIt is sold out."), Color::Warn, Mood::Plain);
    }
    let is_last = ctx.lesson.opening == 1;
    let (text, color, mood) = match order {
        None if is_last => ("I want the last one.", Color::Ink, Mood::Plain),
        None => ("I want one.", Color::Ink, Mood::Plain),
        Some(_) if has_oversold(ctx, id) => ("But I paid for it!", Color::Bad, Mood::Sad),
        Some(_) if is_last => ("I got the last one!", Color::Ink, Mood::Glad),
        Some(_) => ("I got one!", Color::Ink, Mood::Glad),
    };
    (text.to_string(), color, mood)
}

fn worker_speech(ctx: &SceneContext<'_>, id: NodeId) -> Option<(String, Color, Mood)> {
    let (stock, short) = (ctx.stock(id), |value: i64| amount(value, 40.0));
    if ctx.shot.status(id) != Status::Up {
        return None;
    }
    if ctx.rejects(id) {
        return Some(("Not enough in stock.".to_string(), Color::Warn, Mood::Sad));
    }
    let Some(shown) = stock.shown else {
        let text = match stock.siblings()?.as_slice() {
            [a, b] if a.unsigned_abs().max(b.unsigned_abs()) < 10_000 => {
                format!("Is it {}?", ShownStock::Open(vec![*a, *b]))
            }
            _ => "Which one is right?".to_string(),
        };
        return Some((text, Color::Warn, Mood::Plain));
    };
    let (write, delta) = (stock.write?, stock.movement()?);
    let action = format!("I {} {}.", if delta < 0 { "shipped" } else { "received" }, delta.abs());
    let value = ctx.lesson.value(id, &stock.record.versions())?;
    if stock.accuracy == Accuracy::Wrong && !value.movements.contains_key(&write.dot) {
        let action = if ctx.layout.room == Room::Wide || delta.abs() < 100 { &action } else { "" };
        let text = format!("{action}\nWhy does it say\u{a0}{}?", short(shown));
        Some((text.trim_start().to_string(), Color::Bad, Mood::Sad))
    } else if stock.accuracy == Accuracy::Right && stock.siblings().is_some() {
        Some((format!("{} is correct.", short(shown)), Color::Answer, Mood::Glad))
    } else {
        let is_current = stock.accuracy != Accuracy::Wrong && stock.record.dots() == [write.dot];
        let own = value.movements.iter().filter(|(dot, _)| dot.participant == id);
        let own: Vec<i64> = own.map(|(_, delta)| *delta).take(3).collect();
        let action = match own[..] {
            [first @ 1..100, second @ 1..100] => format!("I received {first}, then {second}."),
            _ => action,
        };
        is_current.then_some((action, Color::Ink, Mood::Plain))
    }
}

/// Returns a clerk with the stock and the vector that the clerk has read.
fn clerk(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let Node::Clerk(clerk) = ctx.shot.world.node(id) else { return None };
    let (frame, status) = (ctx.layout.frame(id), ctx.shot.status(id));
    let read = clerk.read.as_ref().filter(|_| status != Status::Down);
    let (text, ink) = match (things::outage_label(status), read.map(|it| &it.value)) {
        (Some((word, color, _)), _) => (word.to_string(), color),
        _ if ctx.rejects(id) => ("rejected".to_string(), Color::Warn),
        (_, None) => ("has not read".to_string(), Color::MutedText),
        (_, Some(None)) => ("read siblings".to_string(), Color::Warn),
        (_, Some(Some(value))) => (format!("read {}", amount(value.stock, 48.0)), Color::Ink),
    };
    let has_clipboard = frame.width >= 170.0;
    let feet = frame.at(if has_clipboard { 30.0 } else { frame.width / 2.0 }, 56.0);
    let number = id.0 - ctx.lesson.warehouses;
    let name = ctx.lesson.writer(id).to_string();
    let look = (Color::Id([3, 4, 2][usize::from(number) % 3]), Outfit::Casual);
    let mood = if status == Status::Up { Mood::Plain } else { Mood::Sad };
    let item = Item::new(format!("clerk-{}", number + 1), frame).node(id);
    let item = item.child(things::person("person", feet, &name, look, mood));
    let state =
        |at| Item::of_text("state", Shape::centered_label(at, text, MIN_FONT_SIZE).fill(ink));
    if !has_clipboard {
        return Some(item.child(state(feet.offset(0.0, 30.0))));
    }
    let board = frame.sub_rect(62.0, 8.0, frame.width - 66.0, 68.0);
    let vector_frame = |width: f64| Rect::around(board.at(board.width / 2.0, 47.0), width, 22.0);
    let width = (26.0 * f64::from(ctx.lesson.warehouses)).min(board.width - 6.0);
    let vector = read.filter(|it| it.context.warehouses > 0);
    let vector = vector.and_then(|it| cells(vector_frame(width), &it.context, &[]));
    let source = read.filter(|_| vector.is_none()).map(|it| {
        Item::of_text(
            "source",
            caption(vector_frame(0.0).center(), &format!("at {}", letter(it.at))),
        )
    });
    let clip = Rect::around(board.at(board.width / 2.0, 0.0), 34.0, 10.0);
    let item = item.shapes([Shape::rect(board, 7.0), Shape::rect(clip, 3.0).fill(Color::METAL)]);
    Some(item.child(state(board.at(board.width / 2.0, 22.0))).children(vector).children(source))
}
