//! Chapter 1: last-writer-wins loses a shipment.

use super::Run;
use super::facts::{A, Arrival, B, Movement, agreement, has_vectors, meeting, true_stock};
use super::phrases::{INSET, every_warehouse, named, rejection, resolves, unbroken};
use crate::VersionVectors;
use crate::engine::record::Tag;
use crate::engine::version::letter;
use crate::scene::cue::{ABSORBED, COPIES, REJECTED};
use crate::text::names::items;
use lesson::kit::words::number_in_words;
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_label};

pub(super) const PROBLEM: Plot<VersionVectors> = Plot::new(
    "The problem",
    "scheme=last-writer-wins&sync=off&skip=all&\
     do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
    tell,
)
.hiding_settings(&["scheme", "resolve", "clerks"])
.hiding_mechanism();

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    one_stock(run, story);
    let first = Movement::first(run, A, 20)?;
    let order = Movement::first(run, B, -40).filter(|it| it.stock >= 0)?;
    let second = Movement::find(run, first.at, A, 10).filter(|it| it.base == first.stock)?;
    trucks(run, story, [&first, &order, &second]);
    if has_vectors(run) {
        return with_vectors(run, story, meeting(run, &second, &order)?);
    }
    last_write(run, story, &second, &order)
}

/// Tells the sync with the pattern switched on.
fn with_vectors(run: &Run, story: &mut Telling, met: Arrival) -> Option<()> {
    met.comparison.is_conflict().then_some(())?;
    sync_part(story, met.at).say(format!(
        "Neither vector includes the other, so the sync finds a [[conflict]], and B's shipment \
         survives. {} and shows {}. The true stock is {}.",
        resolves(run, &named(&[met.node])),
        met.comparison.held.shows,
        true_stock(run, met.at)
    ));
    if agreement(run, met).is_none() && run.trace.fault_intervals.is_empty() {
        story.tells_final_state = true;
        story.part("next-sync", run.trace.last(), "No write is lost").say(
            "This run has only one sync, so not every warehouse has both versions yet. But a \
             version vector shows what each one lacks, so another sync would bring it.",
        );
    }
    Some(())
}

fn one_stock(run: &Run, story: &mut Telling) {
    let count = number_in_words(usize::from(run.settings.warehouses));
    let total = items(run.settings.opening);
    let part = story.part("one-stock", 0, intern_label(format!("One stock, {count} copies")));
    part.focus(every_warehouse(run)).cues(&[COPIES]).say(format!(
        "A company has {total} in total. Each of its {count} warehouses keeps a copy of that \
         total, called a record. A warehouse changes its record without waiting for the others."
    ));
}

fn trucks(run: &Run, story: &mut Telling, [first, order, second]: [&Movement; 3]) {
    let part = story.part("trucks", second.at.max(order.at), "Trucks come and go");
    part.focus(&["warehouse-A", "warehouse-B"]);
    let stock = second.stock;
    part.say(format!("[[Warehouse A]] receives 20 items, then 10 more, and writes {stock}."));
    let (tag, meaning) = if has_vectors(run) {
        ("version vector", "counts the writes that it has seen")
    } else {
        ("timestamp", "says when it happened")
    };
    if order.write.is_none() {
        part.cues(&[REJECTED]).say(rejection(run)).say(format!("Each write gets a {tag}."));
        return;
    }
    let when = if order.at < first.at {
        "Before that"
    } else if order.at < second.at {
        "In between"
    } else {
        "After that"
    };
    part.say(format!(
        "{when}, [[Warehouse B]] ships 40 and writes {}. Each write gets a {tag}, which \
         {meaning}.",
        order.stock
    ));
}

fn last_write(run: &Run, story: &mut Telling, second: &Movement, order: &Movement) -> Option<()> {
    let dot = second.write?.dot;
    let met = meeting(run, second, order)?;
    if met.comparison.held.dots != [dot] {
        shipment_wins(run, story, met, [second, order]);
        return Some(());
    }
    let agreed = agreement(run, met);
    let (event, records) = match agreed {
        Some(event) => (event, "Every record".to_string()),
        None => (met.at, format!("{}'s record", letter(met.node))),
    };
    let part = sync_part(story, event);
    let stock = second.stock;
    if order.write.is_none() {
        part.say(format!(
            "{records} now says {stock}, which is right. B had too few items to ship, so \
             only [[Warehouse A]] has written. Set “Opening stock” to 40 or more to see a \
             shipment get lost."
        ));
        return Some(());
    }
    let truth = true_stock(run, event);
    say_overwritten(part, second, order);
    part.say(format!("{records} now says {stock}, but the company has only {truth} items."));
    // With a wrong clock, the earlier write may have won.
    if agreed.is_some() && order.at < second.at {
        ask_for_stock(run, part, second.write?.tag.as_ref()?);
    }
    Some(())
}

/// Tells the sync if a pause or a wrong clock has given B's shipment the latest timestamp.
fn shipment_wins(run: &Run, story: &mut Telling, met: Arrival, [second, order]: [&Movement; 2]) {
    let cause = if second.at < order.at { "it was written last" } else { "a clock is wrong" };
    sync_part(story, met.at).say(format!(
        "The {} at [[Warehouse B]] has the latest timestamp, because {cause}. So it wins over {}, \
         and both deliveries are [[overwritten]]. The company really has {} items.",
        order.stock,
        second.stock,
        true_stock(run, met.at)
    ));
}

fn sync_part(story: &mut Telling, event: u32) -> &mut ToldPart {
    story.part("last-write", event, "The warehouses sync").focus(INSET).cues(&[ABSORBED])
}

/// Says that A's second delivery has replaced B's shipment.
pub(super) fn say_overwritten(part: &mut ToldPart, second: &Movement, order: &Movement) {
    part.say(format!(
        "The latest timestamp wins, so {} replaces {} and the shipment at [[Warehouse B]] is \
         [[overwritten]].",
        second.stock, order.stock
    ));
}

fn ask_for_stock(run: &Run, part: &mut ToldPart, written: &Tag) {
    let text = "The warehouses sync (exchange records) and keep the one written last. What will \
                they show?";
    let options: &[&str] = if run.settings.opening == 100 {
        &["60 items", "90 items", "130 items"]
    } else {
        &["The stock that B wrote", "The true stock", "The stock that A wrote"]
    };
    let time = unbroken(written);
    let reason = format!(
        "Warehouse A wrote last, at {time}. A timestamp cannot tell that A had never seen the \
         shipment at B."
    );
    part.answer_question(Question { text, options }, options[2], reason);
}
