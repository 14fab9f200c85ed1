//! Chapter 3: a hot key, which is one cart that gets a large share of the requests.

use super::Run;
use super::chapter_scripts::join_under_load;
use super::facts::join::Join;
use super::facts::shard_at;
use super::facts::traffic::{Traffic, event_at, last_request, queue_timeouts};
use super::further_runs::{FURTHER_RUNS, WITH_A_CACHE};
use super::phrases::{busiest_node, focus, join_begins, marked, rate, shoppers_get};
use crate::Sharding;
use crate::engine::algorithm::Line;
use crate::engine::placement::{APP, letter};
use crate::engine::shard::CAPACITY;
use crate::scene::EVEN;
use crate::settings::{Placement, Settings};
use lesson::kit::words::{number_in_words, pluralize};
use lesson::telling::{Plot, Question, Telling};
use sim::{NodeId, Span};

const QUERY: &str = "nodes=4&traffic=24&hot=50%&latency=constant&do=1.1s.join.K.E";

pub(super) const LIMIT: Plot<Sharding> = Plot::new("Where it breaks", QUERY, tell)
    .scripts_for_settings(&[join_under_load])
    .further(FURTHER_RUNS);

// The load is shown just before the join, and just before the traffic ends.
const BEFORE_JOIN: Span = Span::ms(1_099);
const AFTER_JOIN: Span = Span::ms(1_915);

const OTHER_RING: Question = Question {
    text: "Can a change to the ring get every node under its limit?",
    options: &["No", "Yes, with more nodes", "Yes, with more virtual nodes"],
};
const OTHER_PLACEMENT: Question = Question {
    text: "Can another placement of the carts get every node under its limit?",
    options: &["No", "Yes, with more nodes", "Yes, with a ring"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    famous_cart(run, story)?;
    let told = load_and_join(run, story);
    if told.is_none() {
        join_begins(run, story);
    }
    told
}

fn load_and_join(run: &Run, story: &mut Telling) -> Option<()> {
    let before = Traffic::at(run, last_request(run, BEFORE_JOIN)?)?;
    match before.hot_node() {
        Some(owner) => hot_key(run, story, &before, owner)?,
        None => no_hot_key(run, story, &before),
    }
    let join = Join::find(run)?;
    let after = Traffic::at(run, event_at(run, AFTER_JOIN))?;
    if !after.nodes.contains(join.node) {
        return None;
    }
    let text = match (before.hot_node(), after.hot_node()) {
        (Some(old), Some(new)) => overload_remains(run, &join, &after, [old, new])?,
        (None, None) if join.finished.is_some() => load_is_shared(&join, &before, &after),
        _ => return None,
    };
    another_node(run, story, &after, text);
    shoppers_give_up(run, story, after.at);
    Some(())
}

fn famous_cart(run: &Run, story: &mut Telling) -> Option<()> {
    let Settings { nodes, traffic, hot, .. } = run.settings.settings;
    let title = if hot > 0 { "One cart becomes famous" } else { "No cart is famous" };
    let part = story.part("famous-cart", 0, title).focus(&["shopper"]);
    if traffic == 0 {
        part.say(
            "With “Traffic” set to 0, no crowd comes, so no cart can overload a node. The only \
             shopper is [[Ana]], as in the previous chapter.",
        );
        return None;
    }
    if hot > 0 {
        let cart = run.settings.hashing.hot_cart;
        part.say(format!("Mia shares her cart, number {cart}, with her fans."));
    }
    let capacity = CAPACITY * u32::from(nodes);
    let outlook = if traffic <= capacity {
        "so there seems to be room"
    } else {
        "so they could not keep up even with equal shares"
    };
    part.cues(&[EVEN]).say(format!(
        "The store now gets {} a second. Each of its {} nodes can serve {CAPACITY} a second, \
         {outlook}.",
        pluralize(traffic, "request"),
        number_in_words(nodes.into())
    ));
    Some(())
}

fn fans_send(run: &Run) -> String {
    let share = match run.settings.settings.hot {
        50 => "half".to_string(),
        percent => format!("{percent}%"),
    };
    format!("The fans send {share} of all requests to [[Mia’s cart]]")
}

fn hot_key(run: &Run, story: &mut Telling, traffic: &Traffic, owner: NodeId) -> Option<()> {
    let shard = shard_at(run, owner, traffic.at).filter(|shard| shard.queue.len() > 1)?;
    let requests = match shard.carts.len() {
        _ if run.settings.settings.hot == 100 => "so the fans".to_string(),
        1 => "even without other carts, so the fans".to_string(),
        2 => format!("so requests for both of {}’s carts", letter(owner)),
        count @ ..=12 => {
            format!("so requests for all {} of {}’s carts", number_in_words(count), letter(owner))
        }
        _ => "so requests for its other carts also".to_string(),
    };
    let part = story.part("hot-key", traffic.at, "One cart overloads one node");
    part.focus(focus(&[], &[owner])).say(format!(
        "{}, which makes it a hot key. Its owner, {}, falls behind, {requests} wait in its queue.",
        fans_send(run),
        marked(owner)
    ));
    if traffic.overloaded > 1 {
        let others = if traffic.overloaded == 2 { "another node" } else { "other nodes" };
        part.say(format!("Ordinary requests overload {others}."));
    }
    if !run.settings.settings.cache && run.crash_or_pause(APP, event_at(run, BEFORE_JOIN)).is_none()
    {
        story.offer(WITH_A_CACHE);
    }
    Some(())
}

fn no_hot_key(run: &Run, story: &mut Telling, traffic: &Traffic) {
    let cause = if run.settings.settings.hot == 0 {
        "With “Hot cart's share” set to 0%, the requests go to the carts in turn.".into()
    } else if traffic.is_cached {
        format!("{}, but with “Cache” on, the [[app server]] answers them itself.", fans_send(run))
    } else {
        format!("{}, which alone is too little to overload its owner.", fans_send(run))
    };
    let part = story.part("hot-key", traffic.at, "Where the requests go").focus(&["inset"]);
    part.say(cause).say(busiest_node(traffic));
}

/// Says what the join does for the hot cart's owners before and after it. Returns `None` if they
/// have not finished their handoffs.
fn overload_remains(
    run: &Run,
    join: &Join,
    after: &Traffic,
    [old, new]: [NodeId; 2],
) -> Option<String> {
    shard_at(run, old, after.at).filter(|shard| shard.map.version > 1 && shard.is_done())?;
    let added = marked(join.node);
    let owner = marked(new);
    let rate = rate(after.busiest.1);
    if old != new {
        let change = if new == join.node {
            format!("{added} happens to take over [[Mia’s cart]], and")
        } else {
            format!("{added} joins, so Mod N gives [[Mia’s cart]] to {owner}, which")
        };
        return Some(format!(
            "{change} now gets {rate}. The overload has only moved from {} to {}, because a hot \
             key always has one owner.",
            letter(old),
            letter(new)
        ));
    }
    let taken = join.moves.iter().filter(|it| **it == (old, join.node)).count();
    let takes = if run.settings.is_on(Line::HandOff) { "takes" } else { "is assigned" };
    let change = match taken {
        _ if join.needless_moves() > 0 => {
            format!("joins, but Mod N leaves [[Mia’s cart]] on {owner}, so")
        }
        0 => format!("{takes} none of {owner}’s carts, so"),
        _ => format!("{takes} {} of {owner}’s carts, but", number_in_words(taken)),
    };
    Some(format!(
        "{added} {change} {} still gets {rate}. Moving carts helps a node that has too many carts, \
         but not a node with a hot key.",
        letter(new)
    ))
}

/// Says what the join does for a store without a hot key.
fn load_is_shared(join: &Join, before: &Traffic, after: &Traffic) -> String {
    let effect = match (before.overloaded, after.overloaded) {
        (0, 0) => "although the store had enough room without it",
        (_, 0) => "which helps, because no single cart fills a node",
        _ => "but that is not enough for this traffic",
    };
    format!("{} joins, {effect}. {}", marked(join.node), busiest_node(after))
}

fn another_node(run: &Run, story: &mut Telling, after: &Traffic, text: String) {
    let Settings { placement, traffic, hot, cache, .. } = run.settings.settings;
    let part = story.part("another-node", after.at, "Another node joins");
    part.focus(&["inset"]).say(text);
    if after.hot_node().is_none() || cache {
        return;
    }
    let fans = match traffic * hot {
        hundredths if hundredths % 100 == 0 => (hundredths / 100).to_string(),
        hundredths => format!("over {}", hundredths / 100),
    };
    let reason = format!(
        "The fans alone send {fans} requests a second to cart {}. It always has one owner, which \
         can serve only {CAPACITY}.",
        run.settings.hashing.hot_cart
    );
    let question = if placement == Placement::Ring { OTHER_RING } else { OTHER_PLACEMENT };
    part.answer_question(question, "No", reason);
}

fn shoppers_give_up(run: &Run, story: &mut Telling, earliest: u32) {
    let timeouts = queue_timeouts(run);
    let Some(last) = timeouts.last() else { return };
    story.part("timeouts", earliest.max(*last), "The end of the queue").focus(&["app"]).say(
        format!(
            "The [[app server]] waits {} for a reply, but the queue grows so long that this is not \
         enough. So {} no answer.",
            run.settings.settings.timeout,
            shoppers_get(run, timeouts.len())
        ),
    );
}
