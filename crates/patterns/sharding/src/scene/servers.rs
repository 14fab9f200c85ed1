//! Draws the app server, the coordinator and the storage nodes, each with a status such as "old
//! map" or "80% busy". A node shows its carts (plain, filled or dashed), its queue and the requests
//! that it holds back. The spare node is an outline, and an idle coordinator is dimmed.

use super::cart::{Cart, Size, Style, arrange_in_grid};
use super::shopper::Outcome;
use super::{EVEN, MISPLACED, NO_MOVE, ONE_SERVER, View, color, fitting_label, load};
use crate::engine::placement::{APP, COORDINATOR, Key, letter, name};
use crate::engine::protocol::{app, coordinator, shards};
use crate::engine::shard::{CAPACITY, Shard};
use crate::settings::{Hashes, Placement};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, TITLE_HEIGHT};
use lesson::draw::{Color, Dash, Item, Rect, Shape, Sign};
use lesson::pluralize;
use sim::sorted::sort_by_key;
use sim::{NodeId, Status};

/// A server's status line: alternative wordings, longest first, and a color.
type StatusLine = (Vec<String>, Color);

fn plain(wordings: &[&str], color: Color) -> StatusLine {
    (wordings.iter().map(ToString::to_string).collect(), color)
}

pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let layout = &view.layout;
    let server =
        front_server(view, COORDINATOR, ("coordinator", layout.coordinator), membership(view));
    let mut items = vec![
        front_server(view, APP, ("app", layout.app), routing(view)),
        if is_coordinator_idle(view) { dimmed(server) } else { server },
    ];
    for (id, shard) in shards(view.shot.world) {
        items.push(node(view, id, shard));
        if view.shot.status(id) != Status::Down {
            items.extend(held_requests_chip(view, id, shard));
            items.extend(queue(view, id, shard));
        }
    }
    items
}

fn outage(view: &View<'_>, id: NodeId) -> Option<StatusLine> {
    let status = view.shot.status(id);
    if matches!(id, APP | COORDINATOR) && status == Status::Up && is_isolated(view, id) {
        return Some(plain(&["cut off"], Color::Bad));
    }
    let (word, color, _) = things::outage_label(status)?;
    Some(plain(&[word, if status == Status::Down { "off" } else { "idle" }], color))
}

fn is_isolated(view: &View<'_>, server: NodeId) -> bool {
    view.store.all_nodes().iter().all(|id| view.shot.is_cut(server, id))
}

fn front_server(
    view: &View<'_>,
    id: NodeId,
    (key, frame): (&str, Rect),
    state: StatusLine,
) -> Item {
    let (wordings, color) = outage(view, id).unwrap_or(state);
    let center = frame.at(frame.width / 2.0, (TITLE_HEIGHT + frame.height) / 2.0);
    things::server(key, frame, view.shot.trace.name(id), Color::Ink, view.shot.status(id))
        .shape(fitting_label(center, &wordings, frame.width - 6.0, color))
        .node(id)
}

/// Whether the coordinator has nothing to do, and neither the current event nor the story's text is
/// about it.
fn is_coordinator_idle(view: &View<'_>) -> bool {
    let shot = view.shot;
    shot.status(COORDINATOR) == Status::Up
        && coordinator(shot.world).pending.is_empty()
        && shot.trace.record(shot.event).node != Some(COORDINATOR)
        && shot.mentioned_nodes().all(|node| node != COORDINATOR)
}

/// Returns `server` in pale colors. Lowering its opacity would leave its text too little contrast.
fn dimmed(mut server: Item) -> Item {
    for shape in &mut server.shapes {
        shape.stroke = shape.stroke.map(|_| Color::ThinLine);
        shape.fill = shape.fill.map(|fill| match fill {
            Color::Ink => Color::MutedText,
            Color::METAL => Color::Panel,
            other => other,
        });
    }
    for light in &mut server.children {
        light.opacity = 0.5;
    }
    server
}

/// Returns the app server's status line. It usually says which node owns the highlighted cart,
/// according to the app server's own map.
fn routing(view: &View<'_>) -> StatusLine {
    let (store, app) = (view.store, app(view.shot.world));
    if app.cache.is_some() && view.shows_crowd() {
        return (
            vec![format!("cache: cart {}", store.hashing.hot_cart), "cache".into()],
            Color::Answer,
        );
    }
    let Some(key) = view.highlighted_cart().filter(|_| !view.shows_crowd()) else {
        let rate = store.settings.traffic;
        if app.traffic_generated == store.traffic_total() {
            return plain(&["the traffic has ended", "traffic ended"], Color::MutedText);
        }
        let long = format!("{} a second", pluralize(rate, "request"));
        return (vec![long, format!("{rate} a second")], Color::Ink);
    };
    let (owner, count) = (letter(store.hashing.owner(app.map.nodes, key)), app.map.nodes.len());
    if app.map != view.map && !view.shot.has_cue(NO_MOVE) {
        let long = format!("old map: {key} is on {owner}");
        (vec![long, format!("old map: {key} on {owner}"), "old map".to_string()], Color::Warn)
    } else if (store.settings.placement, store.settings.hashes) == (Placement::Mod, Hashes::Story) {
        let sum = format!("{key} mod {count} = {}", u32::from(key) % count);
        (vec![format!("{sum}: Node {owner}"), format!("{sum}: {owner}")], Color::Ink)
    } else {
        let long = format!("cart {key} is on Node {owner}");
        (vec![long, format!("{key} is on {owner}")], Color::Ink)
    }
}

fn membership(view: &View<'_>) -> StatusLine {
    let nodes = pluralize(view.map.nodes.len(), "node");
    let change = view.map.joined().map(|node| ("adding", node));
    match change.or(view.map.left().map(|node| ("removing", node))) {
        Some((verb, node)) if !coordinator(view.shot.world).pending.is_empty() => (
            vec![format!("{verb} {}", name(node)), format!("{verb} {}", letter(node))],
            color(node),
        ),
        Some(_) if !view.shot.has_cue(NO_MOVE) && !view.shows_crowd() => {
            (vec![format!("{nodes}, all Done"), nodes], Color::MutedText)
        }
        _ => (vec![nodes], Color::MutedText),
    }
}

fn is_spare(view: &View<'_>, id: NodeId, shard: &Shard) -> bool {
    !view.map.nodes.contains(id) && shard.stored().next().is_none()
}

fn node(view: &View<'_>, id: NodeId, shard: &Shard) -> Item {
    let (frame, status) = (view.layout.node(id), view.shot.status(id));
    let key = format!("node-{}", letter(id));
    let title = if frame.width >= 92.0 { name(id) } else { letter(id).to_string() };
    let mut item = if status == Status::Up && is_spare(view, id, shard) {
        let outline =
            Shape::rect(frame, 12.0).hollow().stroke(Color::ThinLine, 1.5).dash(Dash::Dashed);
        let title = Shape::centered_label(frame.at(frame.width / 2.0, 16.0), title, 15.0)
            .fill(Color::MutedText);
        let spare = Item::new("spare", frame).shapes([outline, title]).into_backdrop();
        Item::new(key, frame).child(spare)
    } else {
        things::server(&key, frame, &title, color(id), status)
    };
    if frame.width < 52.0 {
        // Remove the status light, which would cover the node's letter. The text at the bottom
        // still reports an outage.
        item.children.retain(|child| child.is_backdrop);
    }
    let foot = if view.layout.is_narrow() { 21.0 } else { 26.0 };
    let (wordings, ink) = status_line(view, id, shard);
    let center = frame.at(frame.width / 2.0, frame.height - foot / 2.0 - 1.0);
    let label = Item::of_text("state", fitting_label(center, &wordings, frame.width - 7.0, ink));
    let height = frame.height - TITLE_HEIGHT - foot - 3.0;
    let area = frame.sub_rect(4.0, TITLE_HEIGHT + 2.0, frame.width - 8.0, height);
    let sizes: &[Size] =
        if view.layout.is_narrow() { &[Size::Tag] } else { &[Size::Full, Size::Tag] };
    let carts = arrange_in_grid(&carts(view, id, shard), sizes, area)
        .unwrap_or_else(|| cart_count_label(id, shard, area));
    item.children(carts).child(label).node(id)
}

/// Returns a label with the number of a node's carts. It is used when there is no room to draw each
/// cart.
fn cart_count_label(id: NodeId, shard: &Shard, area: Rect) -> Vec<Item> {
    let count = shard.carts.len() as u64;
    let wordings = [pluralize(count, "cart"), count.to_string()];
    let content = text::first_fitting(&wordings, MIN_FONT_SIZE, area.width);
    let size = (area.width / 6.0).clamp(MIN_FONT_SIZE, 20.0);
    let label =
        Shape::centered_label(area.center(), content, size).fit_text(area.width).fill(color(id));
    let is_blank = count == 0 && shard.is_done();
    (!is_blank).then(|| Item::of_text("count", label)).into_iter().collect()
}

/// Returns the carts that a node is waiting for. Carts created during the run are left out.
fn incoming(view: &View<'_>, id: NodeId, shard: &Shard) -> Vec<Key> {
    let store = view.store;
    let is_coming = |key: &Key| shard.awaited_from(store, id, *key).is_some();
    store.hashing.carts.iter().copied().filter(is_coming).collect()
}

fn outgoing(shard: &Shard) -> Vec<Key> {
    shard.outgoing.values().flat_map(|carts| carts.keys().copied()).collect()
}

/// Whether a node stores the cart `key` although its map names another owner.
fn is_misplaced(view: &View<'_>, id: NodeId, shard: &Shard, key: Key) -> bool {
    shard.carts.contains_key(&key) && view.store.hashing.owner(shard.map.nodes, key) != id
}

/// Returns the cart that the shopper Ana last asked for, if this node answered with an empty cart
/// and still does not store it.
fn missing_cart(view: &View<'_>, id: NodeId, shard: &Shard) -> Option<Key> {
    let latest = view.shopper_request.as_ref()?;
    let was_empty =
        matches!(latest.outcome, Outcome::Shown { by, items, .. } if by == id && items.is_empty());
    Some(latest.request.key).filter(|key| was_empty && !shard.carts.contains_key(key))
}

/// Returns the carts to draw on a node. A stored cart is plain, or filled for emphasis. A cart that
/// is leaving, arriving or missing is dashed.
fn carts(view: &View<'_>, id: NodeId, shard: &Shard) -> Vec<Cart> {
    let stored = shard.carts.keys().map(|&key| {
        if view.shot.has_cue(MISPLACED) && is_misplaced(view, id, shard, key) {
            return Cart { key, color: Color::Bad, style: Style::Filled };
        }
        let has_moved_here =
            view.store.hashing.transfer(view.map, key).is_some_and(|it| it.1 == id);
        let is_subject = view.highlighted_cart() == Some(key);
        let is_filled = is_subject || (has_moved_here && !view.shows_crowd());
        let color = if is_subject && view.shows_crowd() { Color::Bad } else { color(id) };
        Cart { key, color, style: if is_filled { Style::Filled } else { Style::Plain } }
    });
    let mut carts: Vec<Cart> = stored.collect();
    let ghosts = (outgoing(shard).into_iter().map(|key| (key, Color::MutedText)))
        .chain(incoming(view, id, shard).into_iter().map(|key| (key, color(id))))
        .chain(missing_cart(view, id, shard).map(|key| (key, Color::Bad)));
    for (key, color) in ghosts {
        if carts.iter().all(|cart| cart.key != key) {
            carts.push(Cart { key, color, style: Style::Dashed });
        }
    }
    sort_by_key(&mut carts, |cart| cart.key);
    carts
}

/// Returns the line at the bottom of a node.
pub(super) fn status_line(view: &View<'_>, id: NodeId, shard: &Shard) -> StatusLine {
    let moving = |long: &str, short: &str, keys: &[Key]| {
        let description = match keys {
            [key] => key.to_string(),
            _ => pluralize(keys.len() as u64, "cart"),
        };
        vec![format!("{long} {description}"), format!("{short} {description}"), short.to_string()]
    };
    let (incoming, outgoing) = (incoming(view, id, shard), outgoing(shard));
    let is_misplaced_here = |key: &Key| is_misplaced(view, id, shard, *key);
    if let Some(outage) = outage(view, id) {
        outage
    } else if view.shot.is_cut(APP, id)
        && (view.shot.is_cut(COORDINATOR, id) || !is_isolated(view, APP))
    {
        plain(&["cut off", "cut"], Color::Bad)
    } else if !incoming.is_empty() {
        (moving("waiting for", "awaits", &incoming), Color::Warn)
    } else if let [key] = outgoing[..]
        && view.shot.has_cue(ONE_SERVER)
    {
        (
            vec![format!("stopped serving {key}"), format!("stopped {key}"), "stopped".into()],
            Color::Warn,
        )
    } else if !outgoing.is_empty() {
        (moving("handing off", "sends", &outgoing), Color::MutedText)
    } else if let Some(key) = missing_cart(view, id, shard) {
        let long = format!("cart {key} is not here");
        (vec![long, format!("{key} not here"), format!("no {key}")], Color::Bad)
    } else if is_spare(view, id, shard) {
        plain(&["not in use", "spare", "free"], Color::MutedText)
    } else if view.shot.has_cue(MISPLACED) && shard.carts.keys().any(is_misplaced_here) {
        let count = shard.carts.keys().filter(|key| is_misplaced_here(key)).count() as u64;
        (
            vec![format!("{} must move", pluralize(count, "cart")), format!("{count} to move")],
            Color::Bad,
        )
    } else if let Some(key) = view.highlighted_cart().filter(is_misplaced_here) {
        (vec![format!("cart {key} is still here"), format!("still has {key}")], color(id))
    } else if view.store.settings.traffic > 0 && !view.shot.has_cue(EVEN) {
        busyness(view, id, shard)
    } else if shard.carts.is_empty() && view.map.joined() == Some(id) {
        plain(&["new and empty", "empty", "new"], Color::MutedText)
    } else {
        plain(&[""], Color::MutedText)
    }
}

/// Returns a node's load, in the past tense once the last request of the traffic has ended.
fn busyness(view: &View<'_>, id: NodeId, shard: &Shard) -> StatusLine {
    if !view.shot.world.is_up(APP) && shard.queue.is_empty() {
        return plain(&["idle"], Color::MutedText);
    }
    let percent = (100.0 * load::Load::of(view, id).served() / f64::from(CAPACITY)).round() as u32;
    let (mut wordings, color) = if percent > 100 {
        plain(&["overloaded", "too busy", "full"], Color::Bad)
    } else {
        (vec![format!("{percent}% busy"), format!("{percent}%")], Color::MutedText)
    };
    let app = app(view.shot.world);
    if app.traffic_generated == view.store.traffic_total() && app.open.is_empty() && percent > 0 {
        wordings.insert(0, format!("was {}", wordings[0]));
    }
    (wordings, color)
}

/// Returns the chip above a node for the requests that wait for a cart or a map.
fn held_requests_chip(view: &View<'_>, id: NodeId, shard: &Shard) -> Option<Item> {
    let frame = view.layout.node(id);
    let requests: Vec<_> = shard.waiting.iter().filter_map(|(_, it)| it.request()).collect();
    let description = match (requests.len(), &requests.first()?.item) {
        (1, Some(item)) => format!("Add {item}"),
        (1, None) => format!("Get {}", requests[0].key),
        (count, _) => format!("{count} requests"),
    };
    let fits = |label: &String| things::chip_width(label, Some(Sign::Wait)) <= frame.width;
    let label = [format!("{description}: held"), description, requests.len().to_string()]
        .into_iter()
        .find(fits);
    let (key, center) = (format!("held-{}", letter(id)), frame.at(frame.width / 2.0, -17.0));
    Some(things::chip(&key, center, &label.unwrap_or_default(), Color::Warn, Some(Sign::Wait)))
}

/// Returns the drawing of a node's request queue, which appears below the node. It leaves out the
/// request that is being served.
fn queue(view: &View<'_>, id: NodeId, shard: &Shard) -> Option<Item> {
    let waiting = shard.queue.len().saturating_sub(1);
    if waiting == 0 {
        return None;
    }
    let node = view.layout.node(id);
    let (gap, bar_height, height) =
        if view.layout.is_narrow() { (4.0, 9.0, 29.0) } else { (7.0, 16.0, 38.0) };
    let frame = node.sub_rect(0.0, node.height + gap, node.width, height);
    let shown = waiting.min((frame.width / 12.0) as usize);
    let left = (frame.width - 12.0 * shown as f64) / 2.0;
    let bar = |index: usize| {
        let bar = frame.sub_rect(left + 12.0 * index as f64 + 1.5, 0.0, 9.0, bar_height);
        Item::new(index.to_string(), bar).shape(Shape::rect(bar, 3.0).flat_fill(Color::Bad))
    };
    let wordings =
        [format!("{waiting} in the queue"), format!("{waiting} queued"), waiting.to_string()];
    let label = fitting_label(
        frame.at(frame.width / 2.0, height - 9.0),
        &wordings,
        frame.width,
        Color::Bad,
    );
    // The panel is an opaque background, so that a handoff's track does not run through the words.
    let panel = label.as_text().map(|text| Shape::rect(text.bounds().grown(2.0), 4.0));
    let item = Item::new(format!("queue-{}", letter(id)), frame);
    let item = item.shapes(panel.map(|panel| panel.flat_fill(Color::Panel))).shape(label);
    Some(item.children((0..shown).map(bar)))
}
