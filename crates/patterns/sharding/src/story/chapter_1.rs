//! Chapter 1: a cart's hash mod N determines its owner. After a node joins, most carts can no
//! longer be found.

use super::Run;
use super::chapter_scripts::{follow_anas_cart, two_views};
use super::facts::join::{Join, Move};
use super::facts::visits::{Visit, anas_visits};
use super::phrases::{focus, join_begins, marked, of_the_carts, random_hashes};
use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::placement::{Key, letter};
use crate::scene::{MISPLACED, NO_MOVE, SHOW_ANSWER};
use crate::settings::{Hashes, Placement, Settings};
use lesson::kit::words::number_in_words;
use lesson::telling::{Plot, Question, Telling};

const QUERY: &str = "placement=mod&latency=constant&off=hand-off&skip=all&\
                     do=100ms.view.R.63~200ms.join.K.D~400ms.view.R.63";

pub(super) const PROBLEM: Plot<Sharding> = Plot::new("The problem", QUERY, tell)
    .cues(&[NO_MOVE])
    .hiding_settings(&["placement", "nodes"])
    .hiding_mechanism()
    .scripts_for_settings(&[two_views]);

const NEW_OWNERS: Question = Question {
    text: "A fourth node joins, and mod 3 becomes mod 4. How many of the 12 carts get a new owner?",
    options: &["3 carts", "6 carts", "9 carts"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    follow_anas_cart(run, story);
    too_many_carts(run, story);
    let told = two_looks(run, story);
    if told.is_none() {
        join_begins(run, story);
    }
    told
}

fn two_looks(run: &Run, story: &mut Telling) -> Option<()> {
    let visits = anas_visits(run);
    let first = visits.first()?;
    let found = finds_her_cart(run, story, first);
    let second = visits.get(1)?;
    let join = Join::find(run).filter(|join| join.at < second.began)?;
    let text = second_look(run, &join, second)?;
    let title = if first.ended > second.ended {
        "No answer yet, so Ana looks again"
    } else {
        "Ana looks again"
    };
    let part = story.part("cart-is-empty", second.ended, title).focus(&["shopper"]);
    let added = marked(join.node);
    let is_finished = join.finished.is_some_and(|event| event <= second.ended);
    let verb = if is_finished { "has added" } else { "is adding" };
    part.say(format!("The [[coordinator]], which keeps the list of nodes, {verb} {added}."));
    part.say(text);
    if found.is_some() && has_original_carts(run) && first.ended < join.at {
        let reason = "A cart stays only if mod 3 and mod 4 give the same remainder. That is true \
                      for 3 of the 12 carts.";
        part.answer_question(NEW_OWNERS, "9 carts", reason);
    }
    cost_of_a_node(run, story, &join, second.ended);
    found
}

/// Whether the carts are placed as in the unchanged chapter.
fn has_original_carts(run: &Run) -> bool {
    let Settings { placement, hashes, nodes, carts, .. } = run.settings.settings;
    (placement, hashes, nodes, carts) == (Placement::Mod, Hashes::Story, 3, 12)
}

fn too_many_carts(run: &Run, story: &mut Telling) {
    let Settings { placement, nodes, .. } = run.settings.settings;
    let part = story.part("too-many-carts", 0, "Too many carts for one node").focus(&["inset"]);
    part.say(format!(
        "A store splits its carts into {} parts, called shards, one per node. Each cart’s key (its \
         ID) becomes a number, its hash.",
        number_in_words(nodes.into())
    ));
    match placement {
        Placement::Mod => {
            part.say(format!("The hash mod {nodes}, the remainder after division, picks the node."))
        }
        Placement::Ring => part.say(
            "With “Placement” set to Ring, the next node clockwise from that hash owns the cart.",
        ),
    };
    if has_original_carts(run) {
        part.detail(
            "The number on each cart is its hash. Real hashes look random, so many carts spread \
             about evenly. These 12 were chosen to spread exactly evenly. Remainder 0 means Node \
             A, 1 means Node B, and 2 means Node C.",
        );
    }
    part.detail(random_hashes(run));
}

/// Returns "63 mod 3 is 0". A random hash is too long to quote.
fn remainder(run: &Run, cart: Key, nodes: u16) -> String {
    let remainder = run.settings.hashing.hash(cart) % u64::from(nodes);
    match run.settings.settings.hashes {
        Hashes::Story => format!("{cart} mod {nodes} is {remainder}"),
        Hashes::Random => format!("The cart’s hash mod {nodes} is {remainder}"),
    }
}

fn finds_her_cart(run: &Run, story: &mut Telling, visit: &Visit) -> Option<()> {
    let Settings { placement, hashes, nodes, .. } = run.settings.settings;
    let cart = visit.request.key;
    let home = run.settings.hashing.owner(run.settings.first_map().nodes, cart);
    visit.answer.filter(|answer| answer.by == home && !answer.items.is_empty())?;
    let remainder = remainder(run, cart, nodes);
    let lookup = match (placement, hashes) {
        (Placement::Mod, Hashes::Story) => format!("’s cart has hash {cart}, and {remainder}"),
        (Placement::Mod, Hashes::Random) => format!(" opens cart {cart}. {remainder}"),
        (Placement::Ring, _) => {
            format!(" opens cart {cart}, and the next point on the ring is {}", letter(home))
        }
    };
    let is_first = placement == Placement::Mod && letter(home) == 'A';
    let first = if is_first { "the first node, " } else { "" };
    let part = story.part("finds-her-cart", visit.ended, "Ana finds her cart");
    part.focus(focus(&["shopper"], &[home])).cues(&[SHOW_ANSWER]).say(format!(
        "[[Ana]]{lookup}. So the [[app server]] asks {first}{}, which owns the cart. Her book is \
         there.",
        marked(home)
    ));
    if Join::find(run).is_some_and(|join| join.at < visit.ended) {
        part.say("Meanwhile, the number of nodes has changed.");
    }
    Some(())
}

/// Says where the app server looks for Ana's cart after the join, and what she gets.
fn second_look(run: &Run, join: &Join, visit: &Visit) -> Option<String> {
    let Settings { placement, nodes, .. } = run.settings.settings;
    let answer = visit.answer?;
    let owner = marked(answer.by);
    let Some(Move { cart, from, to }) = Move::of(run, visit.request.key) else {
        return Some(format!("By luck, {owner} still owns [[Ana]]’s cart, so she sees her book."));
    };
    let lookup = match placement {
        Placement::Mod => remainder(run, cart, nodes + 1),
        Placement::Ring => format!("{} is now next on the ring", letter(to)),
    };
    let asks = if visit.asked == to { "asks" } else { "ends up asking" };
    let there = if to == join.node { "there" } else { &owner };
    let from = marked(from);
    let result = match (run.settings.is_on(Line::HandOff), answer.missing) {
        _ if answer.by != to => return None,
        (false, Some(_)) => format!("But [[Ana]]’s cart is still on {from}."),
        (true, None) => "With “hand-off” on, [[Ana]]’s cart has moved there too.".to_string(),
        _ => return None,
    };
    Some(format!("{lookup}, so the [[app server]] {asks} {there}. {result}"))
}

fn cost_of_a_node(run: &Run, story: &mut Telling, join: &Join, at: u32) {
    let moved = join.moves.len();
    let subject = match moved {
        0 => "nothing".to_string(),
        1 => "it".to_string(),
        2 => "both".to_string(),
        _ => format!("all {moved}"),
    };
    let hands_off = run.settings.is_on(Line::HandOff);
    let verb = if hands_off || moved == 0 { "had to" } else { "must" };
    let share = match run.settings.settings.placement {
        Placement::Mod => "99% of all carts",
        Placement::Ring => "1% on a ring, but 99% with Mod N",
    };
    let part = story.part("almost-everything", at, "The cost of one more node");
    part.focus(&["inset"]).cues(&[MISPLACED]).say(format!(
        "Adding one node gave {} a new owner, so {subject} {verb} move. With 100 nodes, adding one \
         more would move about {share}.",
        of_the_carts(run, moved)
    ));
}
