//! The middle of chapter 2: A syncs, the two versions are compared, and a rule derives the stock.

use crate::Scheme;
use crate::engine::message::CompareBy;
use crate::scene::cue::{ABSORBED, CHANGES, HISTORY, NO_REPLY, UNRESOLVED};
use crate::story::Run;
use crate::story::chapter_1::say_overwritten;
use crate::story::facts::{
    Arrival, B, Movement, Resolution, arrivals, has_vectors, sync_of_a, true_stock,
};
use crate::story::phrases::{AT_A, INSET, correct, named, resolves, the_others, unbroken};
use lesson::telling::{Question, Telling, ToldPart};

const CLOSE_UP: &[&str] = &[HISTORY, NO_REPLY, ABSORBED];

const ONLY_A: &str = "Only A's version";
const BOTH: &str = "Both versions";
const KEEPS: Question = Question {
    text: "Warehouse B compares A's version with its own. What does it keep?",
    options: &[ONLY_A, BOTH, "Only its own version"],
};
/// The same question with the figures of the chapter's own run.
const KEEPS_130_OR_60: Question = Question {
    text: "Warehouse B has 60 with [0,\u{a0}1,\u{a0}0] and receives 130 with [2,\u{a0}0,\u{a0}0]. \
           What does it keep?",
    options: &["Only 130 items, because 2 is more than 1", BOTH, "Only its own 60 items"],
};

pub(super) fn sends_record(run: &Run, story: &mut Telling, second: &Movement) {
    let is_first_contact = |event: &u32| arrivals(run).all(|arrival| *event < arrival.at);
    let Some(event) = sync_of_a(run, second.at).filter(is_first_contact) else { return };
    let tag = if has_vectors(run) { "vector" } else { "timestamp" };
    let stock = second.stock;
    let content = if has_vectors(run) && Resolution::of(run) == Resolution::MERGES {
        format!("{stock}, the vector, and its list of changes (+20, +10)")
    } else {
        format!("{stock} and the {tag}")
    };
    let others = the_others(run);
    let part = story.part("sends-record", event, "A sends its record").focus(AT_A);
    part.cues(&[HISTORY]);
    part.say(format!("[[Warehouse A]] sends its record to {others}: {content}."));
    part.say(format!("A warehouse that receives it compares that {tag} with its own."));
}

pub(super) fn compared(
    run: &Run,
    story: &mut Telling,
    met: Arrival,
    [second, order]: [&Movement; 2],
) -> Option<()> {
    let is_conflict = met.comparison.is_conflict();
    if !is_conflict && met.comparison.held.dots != [second.write?.dot] {
        return None;
    }
    let title = if has_vectors(run) {
        "The two vectors are compared"
    } else {
        "The two records are compared"
    };
    let part = story.part("compared", met.at, title).focus(INSET).cues(CLOSE_UP);
    let (answer, reason) = if is_conflict {
        (BOTH, keeps_both(run, part, met, [second, order]))
    } else {
        (ONLY_A, keeps_one(part, met, [second, order])?)
    };
    let has_own_figures =
        is_conflict && run.settings.opening == 100 && run.settings.warehouses == 3;
    if met.node == B {
        part.answer_question(if has_own_figures { KEEPS_130_OR_60 } else { KEEPS }, answer, reason);
    }
    Some(())
}

/// Tells the conflict, and returns the reason for it.
fn keeps_both(
    run: &Run,
    part: &mut ToldPart,
    met: Arrival,
    [second, order]: [&Movement; 2],
) -> &'static str {
    if run.settings.scheme == Scheme::Dotted {
        part.say("B's vector lacked A's second write, dot A.2, and A's lacked dot B.1.");
    } else {
        part.say(format!(
            "Version {} is ahead in entry A, and version {} is ahead in entry B.",
            second.stock, order.stock
        ));
    }
    part.cues(&[HISTORY, UNRESOLVED, NO_REPLY, ABSORBED]).say(format!(
        "Neither is newer, so this is a [[conflict]]. {} keeps both versions, called [[siblings]].",
        named(&[met.node])
    ));
    "Vectors are compared entry by entry, not by their sums. Each is larger in one entry, so \
     dropping either version would lose a write."
}

/// Tells how A's version replaces B's, and returns the reason.
fn keeps_one(
    part: &mut ToldPart,
    met: Arrival,
    [second, order]: [&Movement; 2],
) -> Option<&'static str> {
    if order.write.is_none() {
        part.say(match met.comparison.by {
            CompareBy::Time => "B has no write that a later timestamp could erase.",
            _ => "A's vector is ahead in entry A and behind in none, so there is no conflict.",
        });
        part.say(format!("[[Warehouse B]] takes the [[newer]] {}.", second.stock));
        part.say("With an “Opening stock” of 40 or more, B would have written too.");
        return Some("Warehouse B has written nothing, so A's version includes all that B knows.");
    }
    match met.comparison.by {
        CompareBy::Time => {
            say_overwritten(part, second, order);
            part.say("Timestamps cannot show that A had never seen that shipment.");
            Some("A's version has the later timestamp, and a record keeps only one version.")
        }
        CompareBy::Sum => {
            part.say(format!(
                "With the rule switched off, only the sums of the vectors are compared. \
                 So {} looks newer, and the shipment at [[Warehouse B]] is [[overwritten]].",
                second.stock
            ));
            Some("A's sum of 2 is more than B's 1, which hides that B is ahead in its own entry.")
        }
        CompareBy::Vector => None,
    }
}

pub(super) fn join(run: &Run, story: &mut Telling, met: Arrival, [second, order]: [&Movement; 2]) {
    let part = story.part("join", met.at, "The stock is worked out").focus(INSET).cues(CLOSE_UP);
    part.detail("The vector only detects the conflict, and the application has to resolve it.");
    let rule = resolves(run, &named(&[met.node]));
    let opening = run.settings.opening;
    let truth = true_stock(run, met.at);
    let shown = &met.comparison.held.shows;
    let error = match Resolution::of(run) {
        Resolution::MERGES => {
            let stock = correct(part, shown.all()[0]);
            part.cues(&[HISTORY, NO_REPLY, ABSORBED, CHANGES]).say(format!(
                "{rule}: it applies the changes of both to the original {opening} and gets \
                 {stock}. Its vector takes the larger number in each entry: {}.",
                unbroken(&met.comparison.held.vector)
            ));
            part.detail(format!(
                "Adding {} and {} would count the original {opening} twice, so this one adds up \
                 the changes. If no rule fits, the siblings stay until a person decides.",
                second.stock, order.stock
            ));
            return;
        }
        Resolution::WAITS => {
            part.title = "The stock is left open";
            part.say(format!(
                "{rule}: is it {shown}? No write is lost, but neither sibling is right by itself, \
                 because the true stock is {truth}."
            ));
            return;
        }
        Resolution::AddsStocks => "That counts the opening stock twice",
        _ if shown.agreed() == Some(order.stock) => "That leaves out the deliveries at A",
        _ => "That leaves out the 40 items that B shipped",
    };
    part.say(format!("{rule} and shows {shown}. {error}: the true stock is {truth}."));
}
