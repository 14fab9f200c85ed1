//! The second half of chapter 2: the carts are handed off, and Ana adds tea to hers meanwhile.

use super::Run;
use super::causes::why_missing;
use super::facts::join::{Join, Move, Progress, last_map_arrival};
use super::facts::shard_at;
use super::facts::visits::{Visit, anas_visits};
use super::phrases::{focus, marked};
use crate::checks::guarantees::lost_item;
use crate::engine::algorithm::Line;
use crate::engine::placement::{APP, Key, letter};
use crate::engine::protocol::app;
use crate::scene::{ONE_SERVER, SHOW_ANSWER};
use lesson::kit::words::{capitalize, count_in_words, english_list};
use lesson::telling::{Question, Telling, ToldPart};
use sim::Span;

const HANDOFF: &str = "hand-off";
const OLD_MAP: &str = "old-map";
const ENDING: &str = "nothing-is-lost";
const REDIRECT: &str = "Redirect the request";
/// The longest wait that counts as a moment.
const MOMENT: Span = Span::ms(800);

pub(super) fn tell(run: &Run, story: &mut Telling, join: &Join, cart: Key) -> Option<()> {
    let visits = anas_visits(run);
    let add = visits.iter().find(|visit| visit.request.item.is_some());
    let began = add.map_or(run.trace.last(), |add| add.began);
    let moving = Move::of(run, cart);
    let at = last_map_arrival(run, began)?;
    let part = old_owners(run, story, join, moving.as_ref(), at);
    let has_old_map = run.at(began, |shot| app(shot.world).map.version == 1);
    if has_old_map {
        part.say("Meanwhile, the new map never reaches the [[app server]].");
    }
    let add = add.filter(|add| add.request.key == cart)?;
    match &moving {
        Some(moving) => follow_the_tea(run, story, moving, add)?,
        None if has_old_map => cart_stays(story, add),
        None => return None,
    }
    let view = visits.iter().find(|visit| visit.began > add.began)?;
    add.answer?;
    match view.answer?.missing {
        Some(item) => item_is_gone(run, story, view, item),
        None => nothing_is_lost(run, story, join, add, view),
    }
}

/// Tells what the nodes do with the new map.
fn old_owners<'s>(
    run: &Run,
    story: &'s mut Telling,
    join: &Join,
    moving: Option<&Move>,
    at: u32,
) -> &'s mut ToldPart {
    let sent = Progress::after(run, at).sent;
    let added = marked(join.node);
    let text = match moving {
        _ if !run.settings.is_on(Line::HandOff) => format!(
            "In this run, no cart is sent to its new owner, so {added} \
             stays empty."
        ),
        _ if join.moves.is_empty() => format!(
            "An old owner sends its moving carts in a handoff. Here, every handoff is empty, so \
             {added} will own only carts that are created later."
        ),
        None => "Only other carts have a new owner, so [[Ana]]’s stays where it is.".to_string(),
        Some(moving) if sent.contains(&moving.cart) => {
            let part = story.part(HANDOFF, at, "Stop serving, then hand off");
            part.say(senders(join, moving, sent.len()));
            return explain_handoff(run, part, join);
        }
        Some(Move { cart, from, .. }) => format!(
            "An old owner hands its moving carts over when it gets the new map. {} has not \
             received that map yet, so it keeps cart {cart}.",
            marked(*from)
        ),
    };
    story.part(HANDOFF, at, "The new map spreads").focus(focus(&[], &[join.node])).say(text)
}

/// Says which nodes have sent which carts. `sent` is the number of those carts.
fn senders(join: &Join, moving: &Move, sent: usize) -> String {
    let from = marked(moving.from);
    let to = marked(moving.to);
    if sent == 1 || sent < join.moves.len() {
        return format!("{from} stops serving cart {} and sends it to {to}.", moving.cart);
    }
    let owners = join.old_owners();
    let subject = if owners == 1 { &from } else { "Each old owner" };
    let carts = if sent == owners { "cart and sends it" } else { "carts and sends them" };
    let target = if join.needless_moves() > 0 { "their new owners" } else { &to };
    format!("{subject} stops serving its moving {carts} to {target}.")
}

fn explain_handoff<'p>(run: &Run, part: &'p mut ToldPart, join: &Join) -> &'p mut ToldPart {
    part.focus(focus(&[], &[join.node])).cues(&[ONE_SERVER]);
    if !run.settings.is_on(Line::KeepUntilAck) {
        return part.say("The sender keeps nothing, so this handoff carries the only copy.");
    }
    let receiver = match join.needless_moves() {
        0 => letter(join.node).to_string(),
        _ => "the receiver".to_string(),
    };
    part.say(format!("During this handoff, it keeps a copy until {receiver} acknowledges."));
    if run.settings.is_on(Line::Resend) {
        part.detail(
            "The old owner resends the handoff until it gets an acknowledgment (ACK), so a crash \
             or a lost message loses no cart.",
        );
    }
    if run.settings.is_on(Line::ImportOnce) {
        part.detail(
            "The new owner ignores a repeated handoff, which would erase the items added since the \
             cart arrived.",
        );
    }
    part
}

fn cart_stays(story: &mut Telling, add: &Visit) {
    story.part(OLD_MAP, add.began, "Ana adds tea").focus(&["shopper", "app"]).say(format!(
        "[[Ana]] adds tea, and the [[app server]] asks {} by its old map. By luck, that is still \
         right, because cart {} has kept its owner.",
        marked(add.asked),
        add.request.key
    ));
}

fn follow_the_tea(run: &Run, story: &mut Telling, moving: &Move, add: &Visit) -> Option<()> {
    adds_tea(run, story, moving, add);
    if add.asked == moving.from {
        let Some(at) = add.redirected(run) else {
            return old_owner_serves(run, story, moving, add);
        };
        old_owner_redirects(run, story, moving, add, at);
    }
    new_owner(run, story, moving, add)
}

fn adds_tea(run: &Run, story: &mut Telling, moving: &Move, add: &Visit) {
    let cart = moving.cart;
    let arrived = Progress::after(run, add.began).arrived;
    let numbers: Vec<String> = arrived.iter().map(Key::to_string).collect();
    let others = match numbers.len() {
        _ if arrived.contains(&cart) => String::new(),
        0 => String::new(),
        1 => format!("cart {} has arrived, but ", numbers[0]),
        2 | 3 => format!("carts {} have arrived, but ", english_list(&numbers)),
        count => format!("{} have arrived, but ", count_in_words(count, "cart")),
    };
    let place = if arrived.contains(&cart) {
        "has already arrived"
    } else if moving.is_on_its_way(run, add.began) {
        "is still on its way"
    } else {
        "is not at its new owner"
    };
    let map = if add.asked == moving.from { "the old map" } else { "learned the new map" };
    let hands_off = run.settings.is_on(Line::HandOff);
    let title = if hands_off { "Ana adds tea during the move" } else { "Ana adds tea" };
    let part = story.part(OLD_MAP, add.began, title).focus(&["shopper", "app"]);
    part.say(capitalize(&format!("{others}cart {cart} {place} when [[Ana]] adds tea.")));
    part.say(format!("The [[app server]] has {map}, so it asks {}.", marked(add.asked)));
}

fn old_owner_part<'s>(story: &'s mut Telling, moving: &Move, at: u32) -> &'s mut ToldPart {
    story.part("moved", at, "The old owner replies").focus(focus(&[], &[moving.from]))
}

fn old_owner_redirects(run: &Run, story: &mut Telling, moving: &Move, add: &Visit, at: u32) {
    let cart = moving.cart;
    let from = letter(moving.from);
    let sequel = if run.crash_or_pause(APP, at).is_some() || run.is_cut_off(moving.from, APP, at) {
        "but the [[app server]] cannot receive it now"
    } else {
        "so the [[app server]] can ask the right node"
    };
    let part = old_owner_part(story, moving, at);
    part.button("See a node that does not check", "off=check-owner").say(format!(
        "{} checks its own map and finds that it no longer owns cart {cart}. It replies [[Moved]] \
         and includes the new map, {sequel}.",
        marked(moving.from)
    ));
    let progress = Progress::after(run, add.began);
    if !progress.sent.contains(&cart) || progress.deleted.contains(&cart) {
        return;
    }
    // A question is stored for good, so it cannot name every node and cart.
    let text = match (from, cart) {
        ('C', 63) => "Node C still has its copy of cart 63. What should it do with “Add tea”?",
        _ => "The old owner still has its copy of Ana’s cart. What should it do with “Add tea”?",
    };
    let options = &["Add the tea to its copy", REDIRECT, "Drop the request"];
    let reason = format!(
        "Node {from} has already sent the cart to Node {}. Tea added to {from}’s copy would be \
         lost when {from} deletes that copy.",
        letter(moving.to)
    );
    part.answer_question(Question { text, options }, REDIRECT, reason);
}

fn old_owner_serves(run: &Run, story: &mut Telling, moving: &Move, add: &Visit) -> Option<()> {
    let (at, node) = add.served(run).filter(|(_, node)| *node == moving.from)?;
    let cart = moving.cart;
    let from = marked(node);
    let text = if shard_at(run, node, at)?.map.version == 1 {
        format!("{from} has the old map too, so it still serves cart {cart} and adds the tea.")
    } else if run.settings.is_on(Line::HandOff) {
        format!(
            "Without checking who owns it, {from} answers although it has sent cart \
             {cart} away. It starts a second cart {cart}, which holds only the tea."
        )
    } else {
        return None;
    };
    old_owner_part(story, moving, at).say(text);
    Some(())
}

fn new_owner(run: &Run, story: &mut Telling, moving: &Move, add: &Visit) -> Option<()> {
    let at = add.arrival(run, moving.to)?;
    let is_held = add.served(run) != Some((at, moving.to));
    let action = if shard_at(run, moving.to, at)?.map.version == 1 {
        "lacks the new map and holds the request for now."
    } else if is_held {
        "holds the request until the cart arrives."
    } else if Progress::after(run, at).arrived.contains(&moving.cart) {
        "has the cart by now, and so adds the tea at once."
    } else if !run.settings.is_on(Line::WaitForCart) {
        "does not wait for the handoff in this run. It starts a new cart \
         with only the tea."
    } else {
        "never got the cart. So it starts a new one, with the tea but without the book."
    };
    let title = if is_held { "The new owner waits" } else { "The new owner replies" };
    let part = story.part("new-owner-waits", at, title).cues(&[ONE_SERVER]);
    part.focus(focus(&[], &[moving.from, moving.to]));
    part.say(format!("The [[app server]] now asks {}, which {action}", marked(moving.to)));
    if is_held && run.settings.is_on(Line::WaitForCart) && run.settings.is_on(Line::HandOff) {
        let is_brief = add.answer.is_some() && run.time_between(add.began, add.ended) <= MOMENT;
        let waits = if is_brief { "waits a moment" } else { "has to wait" };
        part.say(format!("[[Ana]] {waits}, but two nodes never serve her cart at the same time."));
        part.button("See a node that does not wait", "off=wait-for-cart");
    }
    Some(())
}

fn item_is_gone(run: &Run, story: &mut Telling, view: &Visit, item: &str) -> Option<()> {
    let cause = why_missing(run, view)?;
    let focus = focus(&["shopper"], &[view.answer?.by]);
    let part = story.part(ENDING, view.ended, "Ana looks again").focus(focus).cues(&[SHOW_ANSWER]);
    part.say(cause).say(format!("So when [[Ana]] opens her cart again, her {item} is gone."));
    Some(())
}

fn nothing_is_lost(
    run: &Run,
    story: &mut Telling,
    join: &Join,
    add: &Visit,
    view: &Visit,
) -> Option<()> {
    let cart = add.request.key;
    let adder = add.answer?.by;
    let at = view.ended.max(add.ended).max(join.finished.unwrap_or(0));
    let Progress { arrived, deleted, .. } = Progress::after(run, at);
    let node = marked(adder);
    let text = match Move::of(run, cart) {
        _ if lost_item(run.settings, run.end.world).is_some() => return None,
        None => format!("{node} has added the tea to [[Ana]]’s cart, without waiting for a move."),
        Some(_) if !arrived.contains(&cart) || !deleted.contains(&cart) => return None,
        Some(Move { from, to, .. }) if adder == from => {
            format!(
                "{node} has received the new map and handed cart {cart} to {}, tea included.",
                marked(to)
            )
        }
        Some(_) if !run.settings.is_on(Line::KeepUntilAck) => {
            format!(
                "By luck, the only copy of cart {cart} has arrived, so {node} has added the tea."
            )
        }
        Some(Move { from, .. }) => format!(
            "Cart {cart} has arrived, so {node} has added the tea and {} has deleted its copy.",
            marked(from)
        ),
    };
    let part = story.part(ENDING, at, "Nothing is lost").cues(&[SHOW_ANSWER]);
    part.focus(focus(&["shopper"], &[adder])).say(text);
    explain_done(run, part, join);
    Some(())
}

fn explain_done(run: &Run, part: &mut ToldPart, join: &Join) {
    if join.finished.is_none() {
        part.say(
            "But the join is unfinished, because the [[coordinator]] does not have Done from every \
             node.",
        );
        return;
    }
    part.say("Every node has reported Done.");
    if !run.settings.is_on(Line::OneAtATime) {
        part.say("No second change has overlapped this one, so the missing rule did no harm.");
        return;
    }
    part.say("Only now may the [[coordinator]] add or remove another node.");
    if !join.moves.is_empty() && run.settings.is_on(Line::HandOff) {
        part.detail(format!(
            "A node reports Done when all its handoffs have finished. Suppose Node {} were removed \
             before that: it would have to hand back carts that it has not received, and they \
             would be lost. Waiting has a price, because one crashed node can block all changes.",
            letter(join.node)
        ));
    }
}
