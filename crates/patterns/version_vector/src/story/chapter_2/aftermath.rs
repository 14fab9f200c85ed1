//! The end of chapter 2: the result of the sync spreads, and the last warehouse builds on it.

use crate::engine::message::Read;
use crate::engine::version::{letter, number};
use crate::scene::cue::{HISTORY, MERGED, NO_ACKS};
use crate::story::Run;
use crate::story::facts::{A, Arrival, B, Movement, Resolution, agreement, spread, true_stock};
use crate::story::phrases::{correct, every_warehouse, key, named};
use crate::text::names::letters;
use lesson::telling::{Telling, intern_all};
use sim::NodeId;

/// Tells how the result of `met` reaches every warehouse, and returns the event at which it has.
pub(super) fn spreads(run: &Run, story: &mut Telling, met: Arrival) -> Option<u32> {
    let event = agreement(run, met)?;
    let shown = &met.comparison.held.shows;
    let truth = true_stock(run, event);
    let part = story.part("spreads", event, "The siblings spread");
    part.focus(every_warehouse(run)).cues(&[HISTORY, NO_ACKS]);
    if !met.comparison.is_conflict() {
        part.title = "The records agree";
        part.say(format!("Every warehouse now has A's version and shows {shown}."));
        if shown.agreed() == Some(truth) {
            part.say("That is the true stock, because only A has changed it.");
        } else {
            part.say(format!("The true stock is {truth}, but no record has B's shipment anymore."));
        }
        return Some(event);
    }
    let route = route(run, met);
    let result = match Resolution::of(run) {
        Resolution::MERGES => format!("merges them and gets the same {}", correct(part, truth)),
        Resolution::WAITS => "leaves its stock open until a person decides".to_string(),
        Resolution::PrefersOwn => "prefers its own version, so A and B disagree".to_string(),
        _ => format!("gets the same wrong {shown}"),
    };
    match Resolution::of(run) {
        Resolution::WAITS | Resolution::PrefersOwn => part.say("Both [[siblings]] stay stored."),
        _ => {
            part.say(format!("Both [[siblings]] stay stored, and {shown} is worked out from them."))
        }
    };
    part.say(format!("They travel to {route}. Each warehouse {result}.")).detail(
        "If a warehouse receives the same versions again, the vectors are equal and nothing \
         changes. Records can be synced in any order, and more than once.",
    );
    Some(event)
}

/// Names the warehouses that get the siblings after `met`.
fn route(run: &Run, met: Arrival) -> String {
    let others: Vec<NodeId> = run.settings.others(met.node).collect();
    let arrivals = spread(run, &met.comparison.held.dots);
    let is_via_a = arrivals.iter().all(|it| it.comparison.from == if it.node == A { B } else { A });
    match &others[..] {
        [A, rest @ ..] if met.node == B && is_via_a && !rest.is_empty() => {
            format!("[[Warehouse A]], and from there to {}", named(rest))
        }
        all => named(all),
    }
}

pub(super) fn next_write(run: &Run, story: &mut Telling, from: u32, met: Arrival) -> Option<()> {
    let last = run.settings.ids().last()?;
    let order = Movement::find(run, from, last, -25)?;
    let is_blind = order.write?.read == Read::Nothing;
    let text = if is_blind { blind_write(&order)? } else { informed_write(run, &order, met)? };
    let part = story.part("next-write", order.at, "The next write");
    part.focus(intern_all([key(last).as_str(), "inset"])).cues(&[HISTORY]).say(text);
    // The scene takes the merged stock from another warehouse, which must show the same.
    if met.comparison.is_conflict() && !is_blind && Resolution::of(run) != Resolution::PrefersOwn {
        part.cues(&[HISTORY, MERGED]);
    }
    Some(())
}

/// Tells a shipment that builds on the stock in the record.
fn informed_write(run: &Run, order: &Movement, met: Arrival) -> Option<String> {
    let id = order.write?.dot.participant;
    let writer = letter(id);
    let stock = number(order.stock);
    let truth = true_stock(run, order.at);
    let (seen, replaced) = if met.comparison.is_conflict() {
        ("both [[siblings]]", "both")
    } else {
        ("A's version", "it")
    };
    let others: Vec<NodeId> = run.settings.others(id).collect();
    let ending = if order.stock != truth {
        format!("The error carries over, because the true stock is now {truth}.")
    } else if met.comparison.is_conflict() {
        let keep = if others.len() == 1 { "keeps its" } else { "keep their" };
        format!("{} {keep} siblings until the next sync.", letters(&others))
    } else {
        "Writes that follow one another do not conflict.".to_string()
    };
    Some(format!(
        "{} ships 25 of the {} items and writes {stock}. {writer} has seen {seen}, so {stock} \
         replaces {replaced}. {ending}",
        named(&[id]),
        order.base
    ))
}

/// Tells a shipment at a warehouse whose siblings still wait for a person.
fn blind_write(order: &Movement) -> Option<String> {
    let write = order.write?;
    let effect = match write.gone[..] {
        [] => "That becomes a third sibling, so the [[conflict]] grows.",
        [own] if own.participant == write.dot.participant => {
            "Entry B grows, so this looks newer than B's own sibling, whose shipment is \
             [[overwritten]]."
        }
        _ => return None,
    };
    Some(format!(
        "{} ships 25 items. No person has decided yet, so it starts from the original {} and \
         writes {}. {effect}",
        named(&[write.dot.participant]),
        order.base,
        order.stock
    ))
}
