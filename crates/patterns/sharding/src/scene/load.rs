//! Computes each node's load, and draws it in the bar chart "Requests per second". A line below the
//! chart says "Every node keeps up", or reports the overloaded nodes.

use super::cart::{Cart, Size, Style, flame};
use super::{EVEN, View, color, fitting_label};
use crate::Sharding;
use crate::engine::app_server::AppServer;
use crate::engine::placement::{APP, letter, name};
use crate::engine::protocol::app;
use crate::engine::shard::CAPACITY;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use sim::{NodeId, Status};

const LIMIT: f64 = CAPACITY as f64;
/// The width of the cache's column in the chart.
const CACHE_WIDTH: f64 = 62.0;

/// The requests per second that the app server routes to a node, according to its shard map.
#[derive(Copy, Clone, Default)]
pub(crate) struct Load {
    /// The node's share of the ordinary requests, which are spread over all carts.
    base: f64,
    /// The extra requests for the hot cart (the one very popular key) that reach the node.
    hot: f64,
}

impl Load {
    pub(super) fn of(view: &View<'_>, node: NodeId) -> Load {
        let settings = &view.store.settings;
        let (nodes, all) = (app(view.shot.world).map.nodes, f64::from(settings.traffic));
        if settings.traffic == 0 || !nodes.contains(node) {
            return Load::default();
        }
        if view.shot.has_cue(EVEN) {
            return Load { base: all / f64::from(nodes.len()), ..Load::default() };
        }
        if view.shot.is_cut(APP, node) || view.shot.status(node) == Status::Down {
            return Load::default();
        }
        Load::routed(view.store, app(view.shot.world), node)
    }

    /// Returns the load that `app` sends to `node`, given its map and its cache.
    pub(crate) fn routed(store: &Sharding, app: &AppServer, node: NodeId) -> Load {
        let Sharding { settings, hashing } = store;
        let nodes = app.map.nodes;
        let share = hashing.owned(nodes, node).count() as f64 / f64::from(settings.carts);
        let is_owner = hashing.owner(nodes, hashing.hot_cart) == node;
        let hot = if is_owner && app.cache.is_none() { fans(store) } else { 0.0 };
        Load { base: (f64::from(settings.traffic) - fans(store)) * share, hot }
    }

    pub(crate) fn served(self) -> f64 {
        self.base + self.hot
    }

    pub(crate) fn is_overloaded(self) -> bool {
        self.served() > LIMIT + 0.05
    }

    /// Whether the requests for the hot cart alone exceed the node's limit.
    pub(crate) fn has_hot_key(self) -> bool {
        self.hot > LIMIT
    }
}

/// Returns the extra requests per second for the hot cart.
fn fans(store: &Sharding) -> f64 {
    f64::from(store.settings.traffic * store.settings.hot) / 100.0
}

/// Returns the requests per second of the fans that the app server answers from its cache.
fn cached(view: &View<'_>) -> f64 {
    if app(view.shot.world).cache.is_some() { fans(view.store) } else { 0.0 }
}

pub(super) fn inset(view: &View<'_>) -> (Item, String) {
    let nodes = view.store.all_nodes();
    let loads: Vec<(NodeId, Load)> = nodes.iter().map(|id| (id, Load::of(view, id))).collect();
    let overloaded: Vec<_> = loads.iter().filter(|(_, load)| load.is_overloaded()).collect();
    let world = view.shot.world;
    let is_lost = |id: NodeId| !world.is_up(id) || view.shot.is_cut(APP, id);
    let is_asked = |id: NodeId| Load::routed(view.store, app(world), id).served() > 0.0;
    let has_losses = app(world).map.nodes.iter().any(|id| is_asked(id) && is_lost(id));
    let (conclusion, ink) = match overloaded[..] {
        _ if view.shot.has_cue(EVEN) => ("If requests spread evenly".to_string(), Color::MutedText),
        _ if !world.is_up(APP) => ("If the app server ran".to_string(), Color::MutedText),
        _ if has_losses && overloaded.iter().all(|(id, _)| is_lost(*id)) => {
            ("Requests go unanswered".to_string(), Color::Bad)
        }
        [] if cached(view) > 0.0 => ("The cache answers the fans".to_string(), Color::Answer),
        [] => ("Every node keeps up".to_string(), Color::Answer),
        [(id, load)] if load.has_hot_key() => {
            (format!("A hot key overloads {}", name(*id)), Color::Bad)
        }
        [(id, _)] => (format!("{} is overloaded", name(*id)), Color::Bad),
        _ => (format!("{} nodes are overloaded", overloaded.len()), Color::Bad),
    };
    let (panel, conclusion) = view.panel("Requests per second", conclusion, ink);
    let frame = view.layout.inset;
    let plot = if view.layout.is_narrow() {
        frame.sub_rect(6.0, 6.0, frame.width - 72.0, 32.0)
    } else {
        frame.sub_rect(12.0, 78.0, frame.width - 24.0, frame.height - 148.0)
    };
    let highest = loads.iter().map(|(_, load)| load.served()).fold(cached(view), f64::max);
    let unit = plot.height / highest.max(1.5 * LIMIT);
    // The cache is no node, so its bar stands beyond the end of the limit line.
    let cache_width = if view.store.settings.cache { CACHE_WIDTH } else { 0.0 };
    let cache_column = plot.sub_rect(plot.width - cache_width, 0.0, cache_width, plot.height);
    let cache = view.store.settings.cache.then(|| cache_bar(view, cache_column, unit));
    let plot = plot.sub_rect(0.0, 0.0, plot.width - cache_width, plot.height);
    let step = plot.width / loads.len() as f64;
    let members = app(view.shot.world).map.nodes;
    let bars = loads.iter().enumerate().filter(|(_, (id, _))| members.contains(*id)).map(
        |(index, (id, load))| {
            let column = plot.sub_rect(step * index as f64, 0.0, step, plot.height);
            bar(view, *id, *load, column, unit)
        },
    );
    // A bar is tall if the number above it would reach the limit line.
    let is_tall = |(_, load): &(NodeId, Load)| (LIMIT - load.served()) * unit < 26.0;
    let tall_columns = loads.iter().rposition(is_tall).map_or(0, |index| index + 1);
    let label_space = plot.width - step * tall_columns as f64;
    let limit = limit_line(view, plot, plot.bottom() - LIMIT * unit, label_space);
    (panel.children(bars).children(cache).child(limit), conclusion)
}

/// Returns the dashed line that marks a node's limit. Its label sits on the line if it fits into
/// `label_space`, the width to the right of all tall bars. Otherwise the label goes above the plot.
fn limit_line(view: &View<'_>, plot: Rect, y: f64, label_space: f64) -> Item {
    let dashed = |from: Point, length: f64| {
        Shape::line(&[from, from.offset(length, 0.0)]).stroke(Color::Warn, 2.0).dash(Dash::Dashed)
    };
    let legend = |at, text: String| {
        Shape::centered_label(at, text, MIN_FONT_SIZE).anchor(Anchor::Start).fill(Color::Warn)
    };
    let item =
        Item::new("limit", view.layout.inset).shape(dashed(Point::new(plot.x, y), plot.width));
    let text = format!("a node’s limit: {CAPACITY}");
    let width = text::width(&text, MIN_FONT_SIZE);
    let shapes = if view.layout.is_narrow() {
        let at = Point::new(view.layout.inset.right() - 62.0, plot.y + 10.0);
        vec![
            legend(at, format!("limit: {CAPACITY}")),
            legend(at.offset(0.0, 16.0), "a second".into()),
        ]
    } else if width <= label_space {
        vec![legend(Point::new(plot.right() - width, y - 12.0), text)]
    } else {
        let at = plot.at(0.0, -36.0);
        vec![dashed(at, 24.0), legend(at.offset(30.0, 0.0), text)]
    };
    item.shapes(shapes).into_backdrop()
}

/// Returns the bar of the views that the app server's cache answers.
fn cache_bar(view: &View<'_>, column: Rect, unit: f64) -> Item {
    let (rate, middle) = (cached(view), column.width / 2.0);
    let frame = column.sub_rect(8.0, column.height - rate * unit, column.width - 16.0, rate * unit);
    let label =
        |at: Point, text: &str, size| Shape::centered_label(at, text, size).fill(Color::Answer);
    let (value, foot) =
        ((rate.round() as u32).to_string(), column.at(middle, column.height + 10.0));
    let item = Item::new("bar-cache", view.layout.inset).into_backdrop();
    let item = item.shapes((rate > 0.0).then(|| Shape::rect(frame, 4.0).tinted(Color::Answer)));
    if view.layout.is_narrow() {
        let wordings = [format!("cache {value}"), "cache".to_string()];
        return item.shape(fitting_label(foot, &wordings, column.width, Color::Answer));
    }
    let lines = [(-8.0, "reads"), (8.0, "only")].into_iter().filter(|_| frame.height >= 44.0);
    item.shapes(lines.map(|(dy, text)| label(frame.center().offset(0.0, dy), text, MIN_FONT_SIZE)))
        .shapes([
            label(foot.offset(0.0, 4.0), "Cache", 15.0),
            label(frame.at(frame.width / 2.0, -12.0), &value, 15.0),
        ])
}

/// Returns a node's bar in `column`. `unit` is the height of one request per second.
fn bar(view: &View<'_>, id: NodeId, load: Load, column: Rect, unit: f64) -> Item {
    let segment = |from: f64, to: f64| {
        column.sub_rect(
            column.width * 0.12,
            column.height - to * unit,
            column.width * 0.76,
            (to - from) * unit,
        )
    };
    let (base, extra) = (segment(0.0, load.base), segment(load.base, load.served()));
    let dash = if view.shot.has_cue(EVEN) { Dash::Dashed } else { Dash::Solid };
    let mut item = Item::new(format!("bar-{}", letter(id)), view.layout.inset).into_backdrop();
    if load.base > 0.0 {
        item = item.shape(Shape::rect(base, 4.0).tinted(color(id)).dash(dash));
    }
    let hot = Item::new("hot", extra).shape(Shape::rect(extra, 4.0).tinted(Color::Bad));
    // An empty segment is kept, though invisible, so that it grows when the hot requests come.
    let opacity = if load.hot > 0.0 { 1.0 } else { 0.0 };
    item = item.child(Item { opacity, ..hot.into_backdrop() });
    let (value, middle) = (load.served().round() as u32, column.width / 2.0);
    let ink = if load.is_overloaded() { Color::Bad } else { Color::Ink };
    let foot = column.at(middle, column.height + 10.0);
    if view.layout.is_narrow() {
        let wordings = [format!("{}: {value}", letter(id)), value.to_string()];
        return item.shape(fitting_label(foot, &wordings, column.width, color(id)));
    }
    let cart = Cart { key: view.store.hashing.hot_cart, color: Color::Bad, style: Style::Filled };
    if load.hot * unit >= 70.0 && cart.extent(Size::Full).0 <= extra.width {
        let center = extra.at(extra.width / 2.0, extra.height - 38.0);
        let cart = cart.item(center.offset(-1.0, 15.0), Size::Full);
        item = item.children([flame(center.offset(0.0, -16.0)), cart]);
    }
    let top = column.at(middle, column.height - load.served() * unit - 12.0);
    item.shape(Shape::centered_label(foot.offset(0.0, 4.0), letter(id), 15.0).fill(color(id)))
        .child(Item::of_text(
            "value",
            Shape::centered_label(top, value.to_string(), 15.0).fill(ink),
        ))
}
