//! The sharding pattern's picture of one moment in a run, and its description for screen readers.
//! This file picks the nodes' colors, the highlighted cart and the detail panel, and decides when a
//! crowd replaces the shopper Ana.
//!
//! Ana, the app server and the coordinator are on top. Below them is a row of storage nodes with
//! their carts. The detail panel, or inset, shows the hash ring, the table for hash mod N, or the
//! load chart. A cue is a flag that a chapter sets to change the picture.

pub(crate) mod key_moments;
mod cart;
mod status_line;
mod vnode_comparison;
mod layout;
mod load;
mod messages;
mod ring;
mod servers;
mod shopper;
mod mod_n_table;

use super::Sharding;
use super::settings::Placement;
use crate::engine::placement::{FIRST_SHARD, Key, Map, name};
use crate::engine::protocol::{app, coordinator, shards};
use layout::Layout;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Item, Point, Room, Scene, Shape, things};
use lesson::{Shot, pluralize};
use shopper::ShopperRequest;
use sim::NodeId;

pub(super) use load::Load;
pub(super) use shopper::{cart_on_phone, poster};

/// Cue: hide labels that mention the shard map or moving carts. The story introduces both later.
pub(super) const NO_MOVE: &str = "no-move";
/// Cue: keep showing the answer to Ana's request after it has arrived.
pub(super) const SHOW_ANSWER: &str = "show-answer";
/// Cue: mark every cart that is stored on a node that no longer owns it.
pub(super) const MISPLACED: &str = "misplaced";
/// Cue: compare the hash ring with a ring without virtual nodes, which has one point per node.
pub(super) const COMPARE_POINTS: &str = "compare-points";
/// Cue: mark the arc from Ana's cart to the next point on the ring.
pub(super) const TRACE_KEY: &str = "trace-key";
/// Cue: show the load as it would be if requests were spread evenly.
pub(super) const EVEN: &str = "even";
/// Cue: say on each node what it does with a cart that is moving.
pub(super) const ONE_SERVER: &str = "one-server";
/// Cue: Ana has another cart than usual, so that hers is one that moves.
pub(super) const MOVING_CART: &str = "moving-cart";

/// The inputs for drawing one moment.
struct View<'s> {
    store: &'s Sharding,
    shot: &'s Shot<'s, Sharding>,
    layout: Layout,
    /// The coordinator's map, which is the newest.
    map: Map,
    ana_cart: Key,
    /// Ana's latest request. Background traffic does not count.
    shopper_request: Option<ShopperRequest<'s>>,
}

pub(super) fn draw(store: &Sharding, shot: &Shot<'_, Sharding>, room: Room) -> Scene {
    let view = View {
        store,
        shot,
        layout: Layout::new(room, store.settings.nodes + 1),
        map: coordinator(shot.world).map,
        ana_cart: if shot.has_cue(MOVING_CART) {
            store.moving_cart()
        } else {
            store.hashing.ana_cart
        },
        shopper_request: ShopperRequest::latest(store, shot),
    };
    let mut scene = Scene::new(room);
    messages::add(&view, &mut scene);
    scene.items.extend(shopper::items(&view));
    scene.items.extend(servers::items(&view));
    let (inset, conclusion) = match store.settings.placement {
        _ if store.settings.traffic > 0 && !shot.has_cue(NO_MOVE) => load::inset(&view),
        Placement::Ring if shot.has_cue(COMPARE_POINTS) => vnode_comparison::inset(&view),
        Placement::Ring => ring::inset(&view),
        Placement::Mod => mod_n_table::inset(&view),
    };
    scene.add(inset);
    scene.summary = view.summary(&conclusion);
    scene.verdict_line = (!shot.has_cue(NO_MOVE)).then(|| status_line::verdict(store, shot.world));
    if shot.has_cue(lesson::live::LIVE_SCENE_CUE) {
        scene.verdict_line = Some(status_line::live_verdict(store, shot.world));
        scene.items = scene.items.into_iter().flat_map(with_clickable_parts).collect();
    }
    scene
}

/// Returns `item`, followed by its carts and ring points as items of their own, because only
/// top-level items get clicks. Cart 63 on Node C gets the key `cart-63-in-node-C`.
///
/// Only backdrops may overlap, and they are drawn behind all other items. So `item` becomes a
/// backdrop too, and an empty item keeps labels out of its area.
fn with_clickable_parts(mut item: Item) -> Vec<Item> {
    const CLICKABLE: [&str; 4] = ["cart-", "tag-", "row-", "point-"];
    let is_clickable = |child: &Item| CLICKABLE.iter().any(|it| child.key.starts_with(it));
    if item.key != "inset" && !item.key.starts_with("node-") {
        return vec![item];
    }
    let (parts, rest): (Vec<Item>, Vec<Item>) =
        std::mem::take(&mut item.children).into_iter().partition(is_clickable);
    let lift = |part: Item| {
        let (key, opacity) = (format!("{}-in-{}", part.key, item.key), part.opacity * item.opacity);
        Item { key, opacity, ..part }.into_backdrop()
    };
    let parts: Vec<Item> = parts.into_iter().map(lift).collect();
    let area = Item::new(format!("area-{}", item.key), item.bounds);
    [area, item.children(rest).into_backdrop()].into_iter().chain(parts).collect()
}

fn color(node: NodeId) -> Color {
    use Color::{Id, Ink, Request, Warn};
    [Id(0), Id(1), Id(2), Id(4), Id(3), Request, Warn, Ink][usize::from(node.0 - FIRST_SHARD)]
}

/// Returns a label with the first of `wordings` that fits in `max_width`. If none fits, the label
/// is empty.
fn fitting_label<S: AsRef<str>>(
    center: Point,
    wordings: &[S],
    max_width: f64,
    color: Color,
) -> Shape {
    let content = text::first_fitting(wordings, MIN_FONT_SIZE, max_width);
    let content = if text::width(content, MIN_FONT_SIZE) <= max_width { content } else { "" };
    Shape::centered_label(center, content, MIN_FONT_SIZE).fill(color)
}

impl View<'_> {
    /// Whether the scene shows a crowd of shoppers (the generated traffic) instead of the single
    /// shopper Ana.
    fn shows_crowd(&self) -> bool {
        self.store.settings.traffic > 0 && self.shopper_request.is_none()
    }

    /// Returns the cart to highlight. With a crowd, that is the hot (most requested) cart, if there
    /// is one. Otherwise it is the cart that Ana last asked for, or her own.
    fn highlighted_cart(&self) -> Option<Key> {
        let hashing = &self.store.hashing;
        if self.shows_crowd() {
            return (self.store.settings.hot > 0).then_some(hashing.hot_cart);
        }
        Some(self.shopper_request.as_ref().map_or(self.ana_cart, |latest| latest.request.key))
    }

    /// Returns the inset's panel, with `conclusion` as its bottom line. Also returns the text of
    /// `conclusion`, for screen readers.
    fn panel(&self, title: &str, conclusion: String, color: Color) -> (Item, String) {
        let frame = self.layout.inset;
        let (title, rise, size) = match self.layout.room {
            Room::Wide => (title, 22.0, 17.0),
            Room::Presenting => (title, 18.0, 15.0),
            Room::Narrow => ("", 11.0, MIN_FONT_SIZE),
        };
        let center = frame.at(frame.width / 2.0, frame.height - rise);
        let line = Shape::centered_label(center, &conclusion, size)
            .fit_text(frame.width - 14.0)
            .fill(color);
        (things::titled_panel("inset", frame, title, Color::ThinLine).shape(line), conclusion)
    }

    fn summary(&self, conclusion: &str) -> String {
        let mut sentences: Vec<String> =
            self.shopper_request.iter().map(ShopperRequest::summary).collect();
        for (id, shard) in shards(self.shot.world) {
            let state = servers::status_line(self, id, shard).0.swap_remove(0);
            let state = if state.is_empty() { state } else { format!(", {state}") };
            let carts = pluralize(shard.carts.len() as u64, "cart");
            sentences.push(format!("{}: {carts}{state}.", name(id)));
        }
        let map = if app(self.shot.world).map == self.map { "the current" } else { "an old" };
        let cart = self.shopper_request.as_ref().map_or(self.ana_cart, |it| it.request.key);
        sentences.push(format!(
            "The coordinator has version {} of the map. The app server has {map} map. Cart {cart} \
             belongs to {}.",
            self.map.version,
            name(self.store.hashing.owner(self.map.nodes, cart)),
        ));
        format!("{} {conclusion}.", sentences.join(" "))
    }
}
