//! Names, counts and sentences that several chapters use.

use super::Run;
use super::facts::join::Join;
use super::facts::traffic::Traffic;
use crate::engine::message::Items;
use crate::engine::placement::{APP, COORDINATOR, letter, name};
use crate::engine::shard::CAPACITY;
use crate::scene::Load;
use crate::settings::Hashes;
use lesson::kit::words::{english_list, pluralize};
use lesson::telling::{Telling, intern_all};
use sim::NodeId;

/// Returns a node's name as a colored word.
pub(super) fn marked(node: NodeId) -> String {
    format!("[[{}]]", name(node))
}

/// Returns a focus on these items of the scene, and on these nodes.
pub(super) fn focus(items: &[&str], nodes: &[NodeId]) -> &'static [&'static str] {
    let nodes = nodes.iter().map(|node| format!("node-{}", letter(*node)));
    intern_all(items.iter().map(ToString::to_string).chain(nodes))
}

/// Returns "9 of the 12 carts".
pub(super) fn of_the_carts(run: &Run, count: usize) -> String {
    match (count, run.settings.hashing.carts.len()) {
        (0, _) => "no cart".to_string(),
        (_, 1) => "the only cart".to_string(),
        (_, all) => format!("{count} of the {all} carts"),
    }
}

/// Warns that a cart's number is not its hash, if the run has random hashes.
pub(super) fn random_hashes(run: &Run) -> &'static str {
    match run.settings.settings.hashes {
        Hashes::Story => "",
        Hashes::Random => "Here, a cart’s number is only its ID, and its hash looks random.",
    }
}

/// Returns "the book and the tea".
pub(super) fn the_items(items: &Items) -> String {
    english_list(&items.iter().map(|item| format!("the {item}")).collect::<Vec<_>>())
}

/// Returns "3 of 48 shoppers get".
pub(super) fn shoppers_get(run: &Run, count: usize) -> String {
    let verb = if count == 1 { "gets" } else { "get" };
    format!("{count} of {} shoppers {verb}", run.settings.traffic_total())
}

/// Returns "14 requests a second", rounded as in the scene's chart.
pub(super) fn rate(load: Load) -> String {
    let rounded = load.served().round() as u32;
    match rounded {
        0 => "under 1 request a second".to_string(),
        CAPACITY if load.is_overloaded() => format!("over {CAPACITY} requests a second"),
        _ => format!("{} a second", pluralize(rounded, "request")),
    }
}

/// Says whether the busiest node is within its limit.
pub(super) fn busiest_node(traffic: &Traffic) -> String {
    let (node, load) = traffic.busiest;
    let node = marked(node);
    if load.is_overloaded() {
        format!("{node} gets {} for its carts, which is more than it can serve.", rate(load))
    } else {
        format!("The busiest node gets {}, so each stays within its limit.", rate(load))
    }
}

/// Tells the start of the join, for a chapter that stops before its own part about it.
pub(super) fn join_begins(run: &Run, story: &mut Telling) -> Option<()> {
    let told = story.parts.last()?.event;
    let join = Join::find(run).filter(|join| join.at > told)?;
    // A later fault leaves the parts before it as they are.
    run.trace.fault_intervals.iter().find(|fault| fault.start_event <= join.at)?;
    let part = story.part("join-begins", join.at, "A new node is added").focus(&["coordinator"]);
    part.say(format!(
        "The [[coordinator]] starts adding {}. It sends out a new list of nodes, which gives {} a \
         new owner.",
        marked(join.node),
        of_the_carts(run, join.moves.len())
    ));
    if run.is_cut_off(COORDINATOR, APP, join.at) {
        part.say("The cut keeps that list from the [[app server]].");
    }
    Some(())
}
