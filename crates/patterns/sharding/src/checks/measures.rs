//! The metrics of a run, such as how many carts moved and how evenly they are spread, with their
//! labels and the formulas that predict them.
//!
//! The formulas give averages over random hashes, and use three symbols. N is the number of nodes
//! before a new node joins. V is the number of points that each node has on the hash ring. K is the
//! number of carts.

use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Origin};
use crate::engine::placement::{APP, Key, Map};
use crate::engine::protocol::{is_open, shards};
use crate::settings::{Hashes, Placement};
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run, TheoreticalMean};
use sim::{DeliveryStatus, SortedSet, World};

/// The sentences with which exercises report a metric.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("moved", Count("cart", "carts"), "{} moved to another node")
        .if_zero("no cart has moved yet"),
    metric_statement("fullest", Count("cart", "carts"), "the fullest node ended with {}"),
    metric_statement("unanswered", Count("request", "requests"), "{} got no answer")
        .if_zero("no request has timed out yet"),
    metric_statement("slowest_ms", Millis, "the slowest answer took {}")
        .if_unmeasured("no request has been answered yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no node joined", &["moved_percent"]),
    ("there was no traffic", &["hot_node_percent"]),
    ("no request was answered", &["slowest_ms"]),
];

pub(crate) fn metrics(store: &Sharding, run: &Run<'_, Sharding>) -> Vec<Metric> {
    let history = run.world.history();
    let at_join = history.first_join.map(|map| moved_percent(store, run, map));
    let moved = history.moved_in_all();
    let fullest = most_carts(run.world) as f64;
    // An app server that has crashed or stays paused never lets its open requests time out.
    let is_lost = |id: &&u32| !run.world.is_up(APP) || !is_open(run.world, **id);
    let lost = history.pending.keys().filter(is_lost).count();
    let unanswered = history.unanswered + lost as u32;
    let points = store.settings.nodes * store.settings.vnodes;
    vec![
        Metric::new("moved", "carts moved", Some(moved.into())),
        Metric::new("moved_percent", "carts moved at the first join (%)", at_join),
        Metric::new("fullest", "carts on the fullest node", Some(fullest)),
        Metric::new("variance", "variance of the nodes' shares at first", Some(variance(store))),
        Metric::new(
            "hot_node_percent",
            "traffic to the hot cart's node (%)",
            hot_node_percent(store, run),
        ),
        Metric::new("slowest_ms", "slowest answer (ms)", history.slowest.map(|it| it.as_ms())),
        Metric::new("unanswered", "requests without an answer", Some(unanswered.into())),
        Metric::new("virtual_nodes", "points on the ring at first", Some(points.into())),
    ]
}

/// Returns the largest number of carts on one disk, including those that are being handed off.
pub(crate) fn most_carts(world: &World<Sharding>) -> usize {
    shards(world).map(|(_, shard)| shard.stored().count()).max().unwrap_or(0)
}

/// Returns the percentage of the carts that the first join, `map`, has moved. The base is the
/// carts that existed when the change began, and those that were created in time to move with it.
fn moved_percent(store: &Sharding, run: &Run<'_, Sharding>, map: Map) -> f64 {
    let published = run.envelopes.iter().find(|it| it.message == Message::NewMap(map));
    let began = published.map_or(u32::MAX, |it| it.sent_in_step);
    let added = run.envelopes.iter().filter_map(|it| match (&it.message, it.status) {
        (Message::Ask { request, .. }, DeliveryStatus::Arrived(at)) if at < began => {
            request.item.as_ref().map(|_| request.key)
        }
        _ => None,
    });
    let carts: SortedSet<Key> = store.hashing.carts.iter().copied().chain(added).collect();
    let history = run.world.history();
    let moved = history.moved.get(&map.version).map_or(0, |count| *count as usize);
    let sent = moved + history.in_transit.values().filter(|it| **it == map.version).count();
    let created_later = sent.saturating_sub(store.hashing.moved_count(map, carts.as_slice()));
    100.0 * moved as f64 / (carts.len() + created_later) as f64
}

/// Returns the variance of the nodes' initial cart counts, each divided by the fair share K / N.
fn variance(store: &Sharding) -> f64 {
    let nodes = store.first_map().nodes;
    let fair = f64::from(store.settings.carts) / f64::from(nodes.len());
    let deviation = |node| store.hashing.owned(nodes, node).count() as f64 / fair - 1.0;
    nodes.iter().map(deviation).map(|it| it * it).sum::<f64>() / f64::from(nodes.len())
}

/// Returns the percentage of the traffic that went to the owner of the most requested cart. Counts
/// only requests that were routed with the initial shard map.
fn hot_node_percent(store: &Sharding, run: &Run<'_, Sharding>) -> Option<f64> {
    let owner = store.hashing.owner(store.first_map().nodes, store.hashing.hot_cart);
    let (mut all, mut to_owner) = (0_u32, 0_u32);
    for envelope in run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none()) {
        if let Message::Ask { request, version: 1 } = &envelope.message
            && request.origin == Origin::Traffic
        {
            all += 1;
            to_owner += u32::from(envelope.name.to == owner);
        }
    }
    (all > 0).then(|| 100.0 * f64::from(to_owner) / f64::from(all))
}

pub(crate) fn theory(store: &Sharding) -> Vec<TheoreticalMean> {
    let settings = &store.settings;
    if settings.hashes == Hashes::Story || !store.is_on(Line::HandOff) {
        return Vec::new();
    }
    let [n, v, k] = [settings.nodes, settings.vnodes, settings.carts].map(f64::from);
    // `arc_variance` is the variance of a node's share of the hashes, relative to the fair share.
    let (moved, formula, arc_variance) = match settings.placement {
        Placement::Ring => (1.0 / (n + 1.0), "1 / (N + 1)", (n - 1.0) / (n * v + 1.0)),
        Placement::Mod => (n / (n + 1.0), "N / (N + 1)", 0.0),
    };
    let mut all = vec![
        TheoreticalMean { metric: "moved_percent", mean: 100.0 * moved, derivation: formula },
        TheoreticalMean {
            metric: "variance",
            mean: arc_variance + (n - 1.0 - arc_variance) / k,
            derivation: "a + (N − 1 − a) / K, where a is (N − 1) / (NV + 1) on a ring and \
                         otherwise 0",
        },
    ];
    let views = store.traffic_total();
    // The formula assumes that every request reaches a node.
    if views > 0 && !settings.cache {
        let is_hot = |index: &u32| store.traffic_key(*index) == store.hashing.hot_cart;
        let hot_share = (0..views).filter(is_hot).count() as f64 / f64::from(views);
        all.push(TheoreticalMean {
            metric: "hot_node_percent",
            // Any other cart is on the hot cart's node with probability (1 + `arc_variance`) / N.
            mean: 100.0 * (hot_share + (1.0 - hot_share) * (1.0 + arc_variance) / n),
            derivation: "the hot cart's own share, plus about 1 / N of the rest",
        });
    }
    all
}
