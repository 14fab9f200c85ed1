//! Chapter 2: on a hash ring, only a few carts move when a node joins. `handoff.rs` has the second
//! half, in which Ana adds tea during that move.

use super::chapter_scripts::{add_during_move, follow_anas_cart};
use super::facts::join::Join;
use super::facts::order::Order;
use super::facts::traffic::{Traffic, event_at};
use super::facts::visits::anas_visits;
use super::phrases::{busiest_node, marked, of_the_carts, random_hashes};
use super::{Run, handoff};
use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::placement::{COORDINATOR, Key};
use crate::scene::{COMPARE_POINTS, TRACE_KEY};
use crate::settings::{Hashes, Placement, Settings};
use lesson::kit::words::{count_in_words, pluralize};
use lesson::telling::{Plot, Telling};
use sim::Span;

const STAKES: &str = "A store spreads carts over nodes, and must find [[Ana]]’s.";

pub(super) const PATTERN: Plot<Sharding> =
    Plot::new("The pattern", "", tell).scripts_for_settings(&[add_during_move]);

const OPENING: &str = "hash-ring";
const SHARES: &str = "virtual-nodes";
const JOIN: &str = "three-arcs";
/// The share of the ring below which the nodes' letters may hide the new node's arcs.
const VISIBLE_SHARE: f64 = 0.08;

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.settings.traffic > 0 {
        return crowd_instead(run, story);
    }
    let cart = follow_anas_cart(run, story);
    placement(run, story, cart);
    let before = Order::all(run, COORDINATOR).first()?.event.saturating_sub(1);
    match run.settings.settings.vnodes {
        0 => shares_without_ring(run, story, before),
        1 => one_point(run, story, before),
        _ => several_points(run, story, before),
    }
    let join = Join::find(run)?;
    match run.settings.settings.placement {
        Placement::Ring => joins_the_ring(run, story, &join),
        Placement::Mod => changes_the_divisor(run, story, &join),
    }
    handoff::tell(run, story, &join, cart)
}

/// Tells a run in which the setting "Traffic" replaces the default script.
fn crowd_instead(run: &Run, story: &mut Telling) -> Option<()> {
    if !anas_visits(run).is_empty() || Join::find(run).is_some() {
        return None;
    }
    story.part(OPENING, 0, "A crowd of shoppers").focus(&["shopper"]).say(STAKES).say(format!(
        "With “Traffic” on, a crowd takes her place and sends {} a second. No node joins, so this \
         run shows only how the nodes share the work.",
        pluralize(run.settings.settings.traffic, "request")
    ));
    let traffic = Traffic::at(run, event_at(run, Span::ms(1_500)))?;
    let part = story.part(SHARES, traffic.at, "The load on each node").focus(&["inset"]);
    part.say("Each node serves only its own carts, at up to 10 requests a second.");
    part.say(busiest_node(&traffic));
    Some(())
}

fn placement(run: &Run, story: &mut Telling, cart: Key) {
    let Settings { placement, nodes, .. } = run.settings.settings;
    let owner = marked(run.settings.hashing.owner(run.settings.first_map().nodes, cart));
    let hers = if cart == 63 { String::new() } else { format!("Here, hers is cart {cart}.") };
    if placement == Placement::Mod {
        let part = story.part(OPENING, 0, "Placement without a ring").focus(&["inset"]);
        part.say(STAKES).say(hers).say(format!(
            "With “Placement” set to Mod N, there is no ring. A cart’s hash mod {nodes} picks its \
             node, so cart {cart} goes to {owner}."
        ));
        part.detail(random_hashes(run));
        return;
    }
    let part = story.part(OPENING, 0, "Carts and nodes on a ring").say(STAKES).say(hers);
    part.focus(&["inset"]).cues(&[TRACE_KEY]).detail(random_hashes(run)).say(format!(
        "Consistent hashing puts carts and nodes on a numbered ring. Each cart belongs to the \
         next node clockwise, so cart {cart} goes to {owner}."
    ));
}

/// Whether no placement could give the fullest node fewer carts than `most`.
fn is_even(run: &Run, most: usize) -> bool {
    let Settings { carts, nodes, .. } = run.settings.settings;
    most == usize::from(carts.div_ceil(nodes))
}

fn shares_without_ring(run: &Run, story: &mut Telling, at: u32) {
    let (most, fullest) = run.settings.hashing.fullest(run.settings.first_map().nodes);
    let carts = of_the_carts(run, most);
    let part = story.part(SHARES, at, "Each node’s share").focus(&["inset"]);
    part.say("Every remainder is equally likely, so Mod N spreads many carts about evenly.");
    if is_even(run, most) {
        part.say(format!("Here, no node owns more than {carts}."));
    } else {
        part.say(format!("By chance, {} owns {carts} here.", marked(fullest)));
    }
    part.say("The trouble starts when the number of nodes changes.");
}

fn one_point(run: &Run, story: &mut Telling, at: u32) {
    let (most, fullest) = run.settings.hashing.fullest(run.settings.first_map().nodes);
    story.part(SHARES, at, "One point for each node").focus(&["inset"]).say(format!(
        "With “Virtual nodes” set to 1, each node has one point, so its share depends on a single \
         arc of the ring. The arcs differ in length, and {} owns {}.",
        marked(fullest),
        of_the_carts(run, most)
    ));
}

fn several_points(run: &Run, story: &mut Telling, at: u32) {
    let Sharding { settings, hashing } = run.settings;
    let nodes = run.settings.first_map().nodes;
    let (most, _) = hashing.fullest(nodes);
    let (most_with_one, fullest) = hashing.with_one_point(settings).fullest(nodes);
    let points =
        format!("{}, called virtual nodes", count_in_words(settings.vnodes.into(), "point"));
    let part = story.part(SHARES, at, "Several points for each node");
    part.focus(&["inset"]).cues(&[COMPARE_POINTS]);
    if most >= most_with_one {
        part.say(format!("Each node gets {points}, which usually spreads carts more evenly."));
        if settings.carts == 1 {
            part.say("But with “Carts” set to 1, there is nothing to spread.");
            return;
        }
        let carts = of_the_carts(run, most);
        let compared = if most == most_with_one { "as many as" } else { "more than" };
        part.say(format!(
            "By chance, it does not here: the fullest node owns {carts}, {compared} with one point \
             each."
        ));
        return;
    }
    let carts = of_the_carts(run, most_with_one);
    part.say(format!("With one point each on the ring, {} would own {carts}.", marked(fullest)));
    if is_even(run, most) {
        part.say(format!("So each node gets {points}, and the carts spread more evenly."));
    } else {
        part.say(format!(
            "So each node gets {points}. Chance still matters, but the fullest node now owns \
             {most}."
        ));
    }
    // With other nodes or hashes, that run would contradict the figures above.
    if (settings.hashes, settings.nodes) == (Hashes::Story, 3) {
        part.button("See one point for each node", "vnodes=1&skip=all&do=200ms.join.K.D");
    }
}

fn joins_the_ring(run: &Run, story: &mut Telling, join: &Join) {
    let Settings { nodes, vnodes, carts, .. } = run.settings.settings;
    let moved = join.moves.len();
    let exceeds_share = moved > usize::from(carts.div_ceil(nodes + 1)) * 5 / 4 || carts == 1;
    let verb = match (run.settings.is_on(Line::HandOff), moved) {
        (true, _) => "must move",
        (false, 1) => "changes owner",
        (false, _) => "change owner",
    };
    let title = if moved == 0 || exceeds_share {
        "A new node joins the ring"
    } else {
        "A new node takes only its share"
    };
    let effect = match moved {
        0 => ". By chance, no cart lies there".to_string(),
        _ if exceeds_share => format!(". By chance, {} {verb}", of_the_carts(run, moved)),
        _ => format!(", so only {} {verb}", count_in_words(moved, "cart")),
    };
    let points = count_in_words(vnodes.into(), "point");
    let share = run.settings.hashing.ring_share(run.settings.all_nodes(), join.node);
    let arcs = match vnodes {
        _ if share < VISIBLE_SHARE => "a small part of the ring",
        1 => "the thick arc",
        _ => "the thick arcs",
    };
    let part = story.part(JOIN, join.at, title).focus(&["inset"]);
    part.say(format!(
        "{} joins at {points} and takes over {arcs}{effect}. The [[coordinator]] sends \
         every server the new map, the list of nodes on the ring.",
        marked(join.node)
    ));
    part.detail(
        "When a node joins N others on a ring, it takes about 1/(N + 1) of the carts, and no other \
         cart moves. Each map has a version number, so a server can tell which of two maps is \
         newer. Some databases use no ring. They hash keys into a fixed number of slots, and a \
         table says which node owns each slot.",
    );
}

fn changes_the_divisor(run: &Run, story: &mut Telling, join: &Join) {
    let nodes = run.settings.settings.nodes;
    let grown = nodes + 1;
    let carts = of_the_carts(run, join.moves.len());
    let part = story.part(JOIN, join.at, "A new node changes the remainders").focus(&["inset"]);
    part.say(format!(
        "{} joins, and the [[coordinator]] sends every server the new map, the list of nodes. Mod \
         {nodes} becomes mod {grown}, which gives {carts} a new owner.",
        marked(join.node)
    ));
    if let needless @ 2.. = join.needless_moves() {
        part.say(format!("Of those, {needless} move needlessly between old nodes."));
    }
    part.detail(format!(
        "On a ring, about 1 cart in {grown} gets a new owner on average, and that owner is always \
         the new node."
    ));
}
