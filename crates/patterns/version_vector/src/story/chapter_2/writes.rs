//! The first parts of chapter 2, in which A and B write without hearing from each other.

use crate::Scheme;
use crate::engine::message::{Read, StoredWrite};
use crate::engine::record::Tag;
use crate::scene::cue::{ENTRIES, HISTORY};
use crate::story::Run;
use crate::story::facts::{A, B, Movement, has_vectors};
use crate::story::phrases::{AT_A, AT_B, every_warehouse, rejection, unbroken, with_timestamps};
use lesson::kit::words::number_in_words;
use lesson::telling::Telling;

/// Returns the timestamp or the vector of the record after `write`.
fn stamp(write: &StoredWrite) -> String {
    match &write.tag {
        Some(Tag::Time(time)) => format!("the timestamp {}", unbroken(time)),
        _ => unbroken(&write.held.vector),
    }
}

pub(super) fn vector(run: &Run, story: &mut Telling) {
    let part = story.part("vector", 0, "A vector for each copy");
    part.say("Warehouses update copies of one stock record, and no change may be lost.");
    part.focus(every_warehouse(run));
    let count = number_in_words(usize::from(run.settings.warehouses));
    let kind = match run.settings.scheme {
        Scheme::VersionVector => "version vector",
        Scheme::Dotted => "dotted version vector",
        Scheme::LastWriterWins => {
            part.title = "Only timestamps";
            let change = with_timestamps(run);
            part.say(format!(
                "{change}, the {count} records have no vectors. A timestamp says when a record \
                 was written, but not what its writer had seen."
            ));
            return;
        }
    };
    part.cues(&[ENTRIES]).say(format!(
        "Each copy has a {kind}: {count} colored boxes, called entries. Entry A counts Warehouse \
         A's changes that this copy has seen."
    ));
    part.detail(match run.settings.prune.filter(|most| *most < run.settings.warehouses) {
        Some(most) => format!(
            "A full vector has an entry for each copy (replica) that accepts writes. Here it is \
             pruned to its {} newest entries, so it can forget what a copy has seen.",
            number_in_words(usize::from(most))
        ),
        None => "A vector has an entry for each copy (replica) that accepts writes, here each \
                 warehouse. So it grows with the number of replicas."
            .to_string(),
    });
    part.detail(
        "It counts only writes to this record. A classic vector clock counts every event, \
         including messages.",
    );
}

/// Tells A's first delivery, and returns it.
pub(super) fn own_entry<'r>(run: &Run<'r>, story: &mut Telling) -> Option<Movement<'r>> {
    let first = Movement::first(run, A, 20)?;
    let stamp = stamp(first.write?);
    let part = story.part("own-entry", first.at, "A counts its write").focus(AT_A);
    part.say(format!("[[Warehouse A]] receives 20 items and writes {}.", first.stock));
    if has_vectors(run) {
        part.cues(&[ENTRIES]).say(format!(
            "This is its first write, so entry A goes from 0 to 1. The vector is now {stamp}."
        ));
    } else {
        part.title = "A stamps its write";
        part.say(format!("It reads its own clock and gives this version {stamp}."));
    }
    if run.settings.scheme == Scheme::Dotted {
        part.say("The write also gets a name, its dot: A.1.");
    }
    Some(first)
}

/// Tells the order at B, and returns it.
pub(super) fn fork<'r>(
    run: &Run<'r>,
    story: &mut Telling,
    first: Option<&Movement>,
) -> Option<Movement<'r>> {
    let order = Movement::first(run, B, -40).filter(|it| it.stock >= 0)?;
    let part = story.part("fork", order.at, "B gets an order").focus(AT_B).cues(&[HISTORY]);
    let Some(write) = order.write else {
        part.say(rejection(run));
        part.say("This time, the history does not fork.");
        return Some(order);
    };
    part.say(format!(
        "[[Warehouse B]] has not heard from A, so its record still says {}. It ships 40 items and \
         writes {} with {}.",
        order.base,
        order.stock,
        stamp(write)
    ));
    if first.is_some_and(|first| first.at < order.at) {
        part.title = "The history forks";
        part.say("The history now has two branches.");
    }
    Some(order)
}

/// Tells A's second delivery, and returns it if it builds on the first.
pub(super) fn descends<'r>(
    run: &Run<'r>,
    story: &mut Telling,
    first: &Movement,
) -> Option<Movement<'r>> {
    let second = Movement::find(run, first.at, A, 10)?;
    let old = first.write?.dot;
    let write = second.write.filter(|it| it.gone == [old] && it.held.dots.len() == 1)?;
    let part = story.part("descends", second.at, "A newer version replaces an older one");
    part.focus(AT_A).cues(&[HISTORY]).say(format!(
        "[[Warehouse A]] receives 10 more and writes {} with {}.",
        second.stock,
        stamp(write)
    ));
    let replaced = first.stock;
    if write.read == Read::Nothing {
        part.say(format!(
            "Here a write ignores the record and starts from the opening stock. It still looks \
             newer than {replaced}, so the first delivery is [[overwritten]]."
        ));
        return None;
    }
    if !has_vectors(run) {
        part.say(format!(
            "The later version replaces {replaced}, which is safe because A had seen it."
        ));
        return Some(second);
    }
    part.say(format!(
        "Entry A has grown, and the other {} the same. So this version is [[newer]], and it \
         safely replaces {replaced}.",
        if run.settings.warehouses == 2 { "entry is" } else { "entries are" }
    ));
    part.detail(two_workers(run, [first.write?, write]));
    Some(second)
}

/// Explains the problem that dots solve, with the vectors of A's two writes.
fn two_workers(run: &Run, [first, second]: [&StoredWrite; 2]) -> String {
    let opening = run.settings.opening;
    let is_dotted = run.settings.scheme == Scheme::Dotted;
    format!(
        "Suppose two workers at Warehouse A both read {opening}. One saves {} as {}, and the other \
         saves {} as {}. {} second seems newer and erases the first. A dotted version vector \
         prevents this. Each write gets a number of its own, the dot, and also notes what its \
         writer had read. Neither worker had read the other's write, so both are kept.",
        opening + 20,
        stamp(first),
        opening + 10,
        stamp(second),
        if is_dotted { "Without dots, the" } else { "The" }
    )
}
