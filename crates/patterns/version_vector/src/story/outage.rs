//! Tells the reader's crash or cut: the requests and the records that it stops, the syncs that make
//! up for them, and the stock in the end.

use super::Run;
use super::facts::{Arrival, Resolution, has_vectors, news};
use super::outcomes::outcomes;
use super::phrases::{key, named, unbroken};
use crate::engine::message::{Command, Message, Note};
use crate::engine::vectors::causal_order;
use crate::engine::version::letter;
use crate::text::names::letters;
use lesson::kit::words::count_in_words;
use lesson::live::duration;
use lesson::telling::{Offer, Outage, Outcome, Recovery, Telling, intern_all};
use sim::NodeId;

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    outage.nodes.iter().all(|id| id.0 < run.settings.warehouses).then_some(())?;
    outage.tell_results(story, &|it| outage.missed_commands.contains(&it.event));
    if lost_record(run, outage, story).is_none() {
        unsent_record(run, outage, story);
    }
    let Some(end) = outage.end else {
        return Some(Recovery::Pending { effects: &[], waiting: None });
    };
    let concerns = |it: &Arrival| {
        let ends = [it.node, it.comparison.from];
        !outage.requests.is_empty() || ends.iter().any(|id| outage.nodes.contains(id))
    };
    let has_missed = !outage.losses.is_empty() || !outage.missed_commands.is_empty();
    let told = story.last_written_event();
    let syncs: Vec<Arrival> = news(run).filter(|it| it.at > end && concerns(it)).collect();
    // A sync among the written parts is worth a part only if it brings what the outage had stopped.
    let first = syncs.first().filter(|it| it.at > told || has_missed);
    let differs =
        |it: &&Arrival| it.at > told && first.is_none_or(|first| merges(first) != merges(it));
    let mut chosen = Vec::from_iter(first.into_iter().chain(syncs.get(1).filter(differs)));
    for request in outage.requests.iter().skip(1) {
        chosen.extend(syncs.iter().find(|it| it.at > *request));
    }
    chosen.dedup_by_key(|it| it.at);
    for sync in chosen {
        compared(run, story, *sync);
    }
    if let Some(offer) = missing_sync(run, outage) {
        return Some(Recovery::Request(offer));
    }
    let is_change = |note: &Note| matches!(note, Note::Booked(_));
    let settled = news(run).map(|it| it.at).chain(run.events_with_note(is_change)).max();
    let lesson = lesson(run, outage, syncs.first());
    Some(outage.recovery(story, settled.unwrap_or(end), &cost(run, outage)?, lesson))
}

/// Returns the warehouses that have made a write which `sender` knows at `sent`, and `receiver`
/// does not at `event`.
fn writers(
    run: &Run,
    (sender, sent): (NodeId, u32),
    (receiver, event): (NodeId, u32),
) -> Vec<NodeId> {
    let seen = |id, event| {
        run.at(event, |shot| {
            let history = shot.world.history();
            Vec::from_iter(history.acknowledged().filter(|write| history.has_seen(id, *write)))
        })
    };
    let (offered, known) = (seen(sender, sent), seen(receiver, event));
    let is_new =
        |id: &NodeId| offered.iter().any(|it| it.participant == *id && !known.contains(it));
    run.settings.ids().filter(is_new).collect()
}

/// Tells the first lost record with news for its receiver.
fn lost_record(run: &Run, outage: &Outage, story: &mut Telling) -> Option<()> {
    let (event, name, writers) = outage.losses.iter().find_map(|event| {
        let index = run.trace.record(*event).message? as usize;
        let (sync, payload) = (&run.trace.messages[index], &run.end.payloads[index]);
        let writers = writers(run, (sync.name.from, sync.send_event), (sync.name.to, *event));
        let has_record = matches!(payload, Message::Sync { .. } | Message::Back { .. });
        (has_record && !writers.is_empty()).then_some((*event, sync.name, writers))
    })?;
    let part = story.untold_part("lost-record", event, "A record is sent")?;
    part.focus(intern_all([key(name.to)])).say(format!(
        "The record from {} is lost, so {} does not learn what {} wrote.",
        named(&[name.from]),
        named(&[name.to]),
        letters(&writers)
    ));
    part.say(match run.settings.sync_period() {
        Some(period) => format!(
            "A warehouse resends its record about every {}, until it is acknowledged.",
            duration(period).replace(".00", "")
        ),
        None => "In this run, no warehouse resends a record by itself.".to_string(),
    });
    Some(())
}

/// Tells the first sync with news that a crashed warehouse was due to send.
fn unsent_record(run: &Run, outage: &Outage, story: &mut Telling) -> Option<()> {
    let (event, sender) = run.orders().into_iter().find_map(|order| {
        let event = order.event.filter(|it| outage.missed_commands.contains(it))?;
        let mut others = run.settings.others(order.node);
        let has_news = others.any(|id| !writers(run, (order.node, event), (id, event)).is_empty());
        (*order.command == Command::Sync && has_news).then_some((event, order.node))
    })?;
    let part = story.untold_part("unsent-record", event, "A sync is due")?;
    part.focus(intern_all([key(sender)])).say(format!(
        "{} is down, so it cannot send its record. Its changes wait on its disk.",
        named(&[sender])
    ));
    Some(())
}

/// Whether the receiver keeps versions of its own beside those that arrive.
fn merges(sync: &Arrival) -> bool {
    sync.comparison.held.dots != sync.comparison.came
}

/// Tells what a warehouse makes of a record that changes its own.
fn compared(run: &Run, story: &mut Telling, sync: Arrival) -> Option<()> {
    let comparison = sync.comparison;
    let part = story.untold_part("catch-up", sync.at, "The records are compared")?;
    let (receiver, sender) = (named(&[sync.node]), letter(comparison.from));
    let stock = &comparison.held.shows;
    part.focus(intern_all([key(sync.node)]));
    if !has_vectors(run) {
        part.say(format!(
            "{receiver} gets the record of {sender}, which has the latest timestamp. So it \
             replaces its own record, and now says {stock}."
        ));
        return Some(());
    }
    let (mine, theirs) =
        (unbroken(comparison.mine.as_ref()?), unbroken(comparison.theirs.as_ref()?));
    part.say(format!("{receiver} has {mine}, and gets {theirs} from {sender}."));
    part.say(if !merges(&sync) {
        format!("That vector is [[newer]], so it adopts that record, which says {stock}.")
    } else if Resolution::of(run) == Resolution::MERGES {
        format!("Neither is newer, so it keeps both versions. Merged, their changes give {stock}.")
    } else {
        format!("Neither is newer, so it keeps both versions, and shows {stock}.")
    });
    Some(())
}

/// Returns the pairs of warehouses of which the first ends with a write that the second lacks.
fn gaps(run: &Run) -> Vec<(NodeId, NodeId)> {
    let history = run.end.world.history();
    let pairs = run.settings.ids().flat_map(|id| run.settings.others(id).map(move |to| (id, to)));
    let record = |id| run.end.world.node(id).as_warehouse().map(|it| &it.record);
    let would_change = |(from, to): &(NodeId, NodeId)| {
        let Some((theirs, own)) = record(*from).zip(record(*to)) else { return false };
        let mut merged = own.clone();
        merged.sync(theirs, causal_order);
        history.seen_only_by(*from, *to).is_some() && merged.dots() != own.dots()
    };
    pairs.filter(would_change).collect()
}

/// Offers a sync if a warehouse ends without a write, and would have it without the outage.
fn missing_sync(run: &Run, outage: &Outage) -> Option<Offer> {
    let usual = Run::read(outage.baseline, gaps)?;
    let (sender, _) = gaps(run).into_iter().find(|gap| !usual.contains(gap))?;
    let label = format!("Send Warehouse {}’s record", letter(sender));
    Some(Offer::request(label, "Skip the sync", format!("sync.{}", letter(sender))))
}

fn cost(run: &Run, outage: &Outage) -> Option<String> {
    let is_stock = |it: &Outcome| it.row.as_ref().is_some_and(|row| row.key == "stock");
    let stock = outcomes(run).into_iter().find(is_stock)?.whole_result();
    let is_missed = |event: &u32| outage.changed_results.iter().any(|it| it.event == *event);
    Some(match outage.missed_commands.iter().filter(|it| is_missed(it)).count() {
        0 if outage.changed_results.iter().all(|it| !is_stock(it)) => {
            format!("{stock} Your {} has made no difference to that.", outage.noun)
        }
        0 => stock,
        count => {
            format!("Your {} has cost {}. {stock}", outage.noun, count_in_words(count, "request"))
        }
    })
}

/// Returns the lesson of an outage, after which `first` is the first sync with news.
fn lesson(run: &Run, outage: &Outage, first: Option<&Arrival>) -> &'static str {
    match first {
        _ if !has_vectors(run) => "With timestamps, a sync keeps only the latest record.",
        Some(sync) if merges(sync) => {
            "A change that has waited is kept beside the others, and not lost."
        }
        Some(sync) if outage.nodes.contains(&sync.node) => {
            "A vector shows what a warehouse has missed."
        }
        Some(_) => "A change is safe on disk until a sync spreads it.",
        None => "A running warehouse needs no other one to take an order.",
    }
}
