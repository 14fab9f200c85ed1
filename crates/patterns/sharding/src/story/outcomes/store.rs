//! Tells the state in which a run ends: the carts that shoppers could use, and the coordinator.

use super::changes::blockages;
use super::first_causes;
use crate::checks::guarantees::lost_item;
use crate::engine::algorithm::Line;
use crate::engine::message::BOOK;
use crate::engine::placement::{APP, COORDINATOR, Key, Map};
use crate::engine::protocol::{app, coordinator, shards};
use crate::story::Run;
use crate::story::causes::why_old_map;
use crate::story::obstacles::{clause, cut_off_from, reasons};
use crate::story::phrases::of_the_carts;
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::connection_obstacle;
use sim::sorted::sort_by_key;

/// The reason why a view of a cart would fail.
enum Flaw {
    Unreachable(DeliveryObstacle),
    /// The owner lacks the new map or the handoff.
    Held,
    Incomplete,
}

pub(super) fn usable_carts(run: &Run) -> Outcome {
    let carts = &run.settings.hashing.carts;
    let map = settled_map(run);
    let mut flaws: Vec<Flaw> = carts.iter().filter_map(|cart| flaw(run, *cart, map)).collect();
    sort_by_key(&mut flaws, |flaw| u32::from(!matches!(flaw, Flaw::Unreachable(_))));
    let usable = carts.len() - flaws.len();
    let lost = lost_item(run.settings, run.end.world);
    let is_lucky = !run.settings.is_on(Line::HandOff) && map.version == 1 && usable > 0;
    let harm = first_causes(flaws.iter().map(|flaw| explain(run, flaw, lost)), 3);
    let cause = if is_lucky {
        let why = why_old_map(run, APP, run.trace.last());
        format!("{harm} By luck, requests still go to the old owners{why}.").trim().to_string()
    } else if !flaws.is_empty() {
        let lacks_owner = usable > 0 && matches!(flaws[0], Flaw::Unreachable(_));
        let rule = if lacks_owner { "Each cart has only one owner. " } else { "" };
        format!("{rule}{harm}")
    } else {
        "The app server can reach the owner of every cart.".into()
    };
    let is_known = map == app(run.end.world).map;
    let when = if is_known { "In the end" } else { "Once requests bring it the new map" };
    let result = format!("{when}, the app server can serve {}.", of_the_carts(run, usable));
    let outcome = Outcome::new(run.trace.last(), result).because(cause).failed_results(flaws.len());
    outcome.row("carts", "Usable carts", &format!("{usable} of {}", carts.len())).lasting()
}

/// Returns the map that further requests would bring the app server. A node redirects one, or
/// stays silent until the app server asks the coordinator.
fn settled_map(run: &Run) -> Map {
    let world = run.end.world;
    let own = app(world).map;
    let is_near = |node| connection_obstacle(run, APP, node, run.trace.last()).is_none();
    let learned = run.settings.hashing.carts.iter().filter_map(|cart| {
        let owner = |map: Map| run.settings.hashing.owner(map.nodes, *cart);
        let (node, shard) = shards(world).find(|(id, _)| *id == owner(own))?;
        if !is_near(node) {
            return is_near(COORDINATOR).then_some(coordinator(world).map);
        }
        (owner(shard.map) != node && run.settings.is_on(Line::CheckOwner)).then_some(shard.map)
    });
    learned.chain([own]).max_by_key(|map| map.version).unwrap_or(own)
}

/// Follows a view of `cart` that the app server routes by `map` when the run has ended.
fn flaw(run: &Run, cart: Key, map: Map) -> Option<Flaw> {
    let (store, world, end) = (run.settings, run.end.world, run.trace.last());
    let node = store.hashing.owner(map.nodes, cart);
    if let Some(obstacle) = connection_obstacle(run, APP, node, end) {
        return Some(Flaw::Unreachable(obstacle));
    }
    let (_, shard) = shards(world).find(|(id, _)| *id == node)?;
    let is_awaited = shard.awaited_from(store, node, cart).is_some();
    if shard.map.version < map.version || (is_awaited && store.is_on(Line::WaitForCart)) {
        return Some(Flaw::Held);
    }
    let has = |item: &str| shard.carts.get(&cart).is_some_and(|items| items.contains(item));
    let mut added = world.history().confirmed.iter().filter(|(key, _)| *key == cart);
    (!has(BOOK) || added.any(|(_, item)| !has(item))).then_some(Flaw::Incomplete)
}

fn explain(run: &Run, flaw: &Flaw, lost: Option<(Key, &str)>) -> String {
    let end = run.trace.last();
    match (flaw, lost) {
        (Flaw::Unreachable(obstacle), _) => {
            capitalize(&format!("{}.", clause(run, *obstacle, end)))
        }
        (Flaw::Held, _) => {
            let why = reasons(run, "because", &blockages(run, 0), end);
            format!("An owner still waits for the new map or a cart{why}.")
        }
        (Flaw::Incomplete, Some((cart, item))) => {
            format!("The {item} in cart {cart} is lost for good.")
        }
        (Flaw::Incomplete, None) if !run.settings.is_on(Line::HandOff) => {
            "Nobody hands carts over, so those with a new owner stay on the wrong node.".into()
        }
        (Flaw::Incomplete, None) => {
            let redirects = run.settings.is_on(Line::CheckOwner);
            let rule = if redirects { "" } else { ", and no node redirects it" };
            format!("Some carts are not where the app server looks for them{rule}.")
        }
    }
}

pub(super) fn coordination(run: &Run) -> Outcome {
    let end = run.trace.last();
    let nodes = run.settings.all_nodes();
    let cut_off = cut_off_from(run, COORDINATOR, end).len();
    let (cell, state) = match run.crash_or_pause(COORDINATOR, end) {
        Some(DeliveryObstacle::Down(_)) => ("Down", "down"),
        Some(_) => ("Paused", "paused"),
        None if cut_off == nodes.len() as usize => ("Cut off", "cut off from every node"),
        None if cut_off * 2 > nodes.len() as usize => ("Cut off", "cut off from most nodes"),
        None => ("Running", "running"),
    };
    let is_working =
        run.crash_or_pause(COORDINATOR, end).is_none() && cut_off * 2 <= nodes.len() as usize;
    let result = if is_working { "with" } else { "without" };
    Outcome::new(end, format!("The store ends up {result} a working coordinator."))
        .because(format!(
            "The coordinator is {state}. It lets nodes join or leave, but serves no cart."
        ))
        .row("coordinator", "The coordinator", cell)
        .costing(u64::from(!is_working))
        .lasting()
}
