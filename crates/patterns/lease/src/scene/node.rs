//! Draws a node that competes for the lease. It shows its copy of the price, a key icon for its
//! lease, and a state such as "no lease", "expired" or "thinks it is valid". A red outline marks a
//! node that did harm by writing under an expired lease.

use super::key::Key;
use super::labels::{amount, bold, fitting, seconds};
use super::{SceneContext, color, cue};
use crate::engine::client::{Client, Stage};
use crate::text;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Dash, Geometry, Item, Rect, Shape, things};
use lesson::kit::names::letter;
use sim::{NodeId, Status};

/// The content of a node's box.
struct NodeContent {
    key: Key,
    /// The state of the lease: a long wording, a short wording, and their color.
    state: (String, String, Color),
    /// The price that the node has cached or is writing: its caption, the amount in dollars, and
    /// its color.
    price: Option<(&'static str, i64, Color)>,
}

pub(super) fn item(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let (frame, key) = (ctx.layout.nodes[id.index()], format!("node-{}", letter(id.0)));
    let content = node_content(ctx, id, ctx.client(id));
    let mut item = if frame.height > 80.0 {
        let server = things::server(&key, frame, &text::node(id), color(id), ctx.shot.status(id));
        large(ctx, id, server, &content)
    } else {
        small(ctx, id, Item::new(key, frame), &content)
    };
    // A red outline marks the sender of a harmful late write. Other nodes get an invisible outline,
    // because adding or removing a shape would disturb the animation of the rest.
    let mut blame = Shape::rect(frame, 12.0).hollow().stroke(Color::Bad, 3.0);
    blame.stroke = blame.stroke.filter(|_| ctx.late_write.is_some_and(|it| it.by == id));
    item.shapes.push(blame);
    item.node(id)
}

fn node_content(ctx: &SceneContext<'_>, id: NodeId, client: &Client) -> NodeContent {
    let now = ctx.shot.world.slot(id).clock.monotonic(ctx.last_awake(id));
    let word = |word: &str, color| (word.to_string(), word.to_string(), color);
    let phrase = |long: &str, short: &str, color| (long.to_string(), short.to_string(), color);
    let expired = |token| (Key::Expired { token }, word("expired", Color::Bad));
    let unanswered = client.writing.values().find(|it| it.stage == Stage::Sent && it.token > 0);
    let (key, state) = match (ctx.lease.valid_lease(client, now), client.holding, unanswered) {
        (Some(held), ..) => {
            let left = held.window.left(now);
            let share = left.0 as f64 / held.window.span.0.max(1) as f64;
            let state = match left.0 {
                0 => word("overdue", Color::Bad),
                // The lease has expired, but the node is paused and has not noticed.
                _ if !ctx.holders.contains(&id) => {
                    (format!("thinks {} left", seconds(left)), seconds(left), Color::Warn)
                }
                _ => (format!("{} left", seconds(left)), seconds(left), color(id)),
            };
            (Key::Held { token: held.token, share }, state)
        }
        (None, Some(held), Some(_)) => (
            Key::Expired { token: held.token },
            phrase("thinks it is valid", "unaware", Color::Bad),
        ),
        (None, Some(held), None) => expired(held.token),
        (None, None, Some(write)) => expired(write.token),
        (None, None, None) if ctx.shot.has_cue(cue::GRANT_SENT) => {
            (Key::Missing, phrase("lease on its way", "coming", color(id)))
        }
        (None, None, None) => (Key::Missing, word("no lease", Color::MutedText)),
    };
    let writing = client.writing.values().rfind(|it| client.holds_with(it.token));
    // A former holder that still serves its outdated copy is at fault, so its price is red. If a
    // late write overwrote the current holder's price, that holder is not at fault, so its price
    // gets only the warning color.
    let holders = &ctx.shot.world.history().holders;
    let is_superseded = client.holding.is_some_and(|held| holders.newer_than(held.token).is_some());
    let copy = ctx.lease.servable_price(client, now).map(|own| {
        if own == ctx.price() {
            ("own copy", own, Color::Ink)
        } else if is_superseded {
            ("outdated", own, Color::Bad)
        } else if ctx.late_write.is_some_and(|late| late.is_out_of_order) {
            ("own copy", own, Color::Warn)
        } else if ctx.lease.is_leased() {
            ("outdated", own, Color::Warn)
        } else if ctx.has_misled(id) {
            ("own copy", own, Color::Bad)
        } else {
            ("own copy", own, Color::Ink)
        }
    });
    NodeContent { key, state, price: copy.or(writing.map(|it| ("writing", it.price, Color::Ink))) }
}

fn large(ctx: &SceneContext<'_>, id: NodeId, server: Item, content: &NodeContent) -> Item {
    let frame = server.bounds;
    let body = frame.sub_rect(0.0, 32.0, frame.width, frame.height - 32.0);
    if ctx.shot.status(id) == Status::Down {
        let message = if ctx.lease.is_leased() { "no more renewals" } else { "no answers" };
        let label = Shape::centered_label(body.center(), message, 14.0).fill(Color::Bad);
        return server.child(Item::of_text("silent", label));
    }
    if !ctx.lease.is_leased() {
        return server.child(price(content, body, 30.0));
    }
    let scale = body.height / 84.0;
    let bow = body.at(40.0, body.height / 2.0);
    let (long, short, ink) = &content.state;
    let at = body.at(40.0 + 38.0 * scale, body.height - 8.0);
    let wordings = [long, short];
    let state = first_fitting(&wordings, MIN_FONT_SIZE, frame.right() - at.x - 4.0);
    server
        .child(content.key.item(bow, scale, color(id)))
        .child(Item::of_text("state", bold(at, state, *ink, Anchor::Start)))
        .child(price(
            content,
            body.sub_rect(body.width - 90.0, 0.0, 86.0, body.height - 16.0),
            24.0,
        ))
}

fn price(content: &NodeContent, slot: Rect, size: f64) -> Item {
    let line = |dy: f64, text: &str, color| {
        let at = slot.center().offset(0.0, dy);
        Shape::text(at, text, MIN_FONT_SIZE).anchor(Anchor::Middle).fill(color)
    };
    let bounds = Rect::around(slot.center(), slot.width, size + 20.0);
    let Some((caption, dollars, color)) = content.price else {
        let lines =
            [line(-3.0, "reads from", Color::MutedText), line(13.0, "the store", Color::MutedText)];
        return Item::new("no-copy", bounds).shapes(lines);
    };
    let text = amount(dollars, slot.width);
    let value =
        Shape::centered_label(slot.center().offset(0.0, 9.0), text, size).fit_text(slot.width);
    let caption_color = if color == Color::Ink { Color::MutedText } else { color };
    Item::new("copy", bounds)
        .shapes([line(3.0 - size / 2.0, caption, caption_color), value.fill(color)])
}

fn small(ctx: &SceneContext<'_>, id: NodeId, item: Item, content: &NodeContent) -> Item {
    let (frame, status) = (item.bounds, ctx.shot.status(id));
    let outage = things::outage_label(status);
    let (edge, dash) = outage.map_or((Color::Ink, Dash::Solid), |it| (it.1, Dash::Dashed));
    let ink = outage.map_or(color(id), |it| it.1);
    let body = if status == Status::Down { edge.tint() } else { Color::Panel };
    let mut item = item.shapes([
        Shape::rect(frame, 12.0).flat_fill(body),
        Shape::rect(frame.sub_rect(0.0, 0.0, frame.width, 22.0), 11.0).flat_fill(ink.tint()),
        Shape::rect(frame.sub_rect(0.0, 11.0, frame.width, 11.0), 0.0).flat_fill(ink.tint()),
        Shape::rect(frame, 12.0).hollow().stroke(edge, 1.5).dash(dash),
        bold(frame.at(9.0, 16.5), &text::node(id), ink, Anchor::Start),
    ]);
    let center = |y: f64| frame.at(frame.width / 2.0, y);
    let state = match outage {
        Some((word, color, _)) => (word, color),
        None if ctx.lease.is_leased() => (content.state.1.as_str(), content.state.2),
        None => ("own copy", Color::MutedText),
    };
    let below = |(wording, ink): (&str, Color)| {
        let wording = fitting(&[wording, "copy"], frame.width - 4.0).to_string();
        Item::of_text("state", bold(center(66.0), &wording, ink, Anchor::Middle))
    };
    let max_width = if ctx.lease.is_leased() { frame.width - 60.0 } else { frame.width - 8.0 };
    let value = content.price.map(|(_, dollars, ink)| {
        Shape::centered_label(center(38.0), amount(dollars, max_width), 20.0)
            .fit_text(max_width)
            .fill(ink)
    });
    if let Some((.., sign)) = outage.filter(|_| status == Status::Down) {
        return item.child(below(state)).child(
            Item::new("bolt", Rect::around(center(38.0), 20.0, 20.0)).shape(sign.shape(
                center(38.0),
                ink,
                1.0,
            )),
        );
    }
    if !ctx.lease.is_leased() {
        return item.child(below(state)).children(value.map(|it| Item::of_text("copy", it)));
    }
    if frame.width < 100.0 {
        let key = content.key.item(center(39.0).offset(-8.0, 0.0), 0.54, color(id));
        return item.child(key).child(below(state));
    }
    let right = |y: f64| frame.at(frame.width - 6.0, y);
    item.children.extend(value.map(|mut value| {
        if let Geometry::Text(text) = &mut value.geometry {
            (text.at, text.anchor) = (right(44.0), Anchor::End);
        }
        Item::of_text("copy", value)
    }));
    item.child(content.key.item(frame.at(23.0, 45.0), 0.6, color(id)))
        .child(Item::of_text("state", bold(right(64.0), state.0, state.1, Anchor::End)))
}
