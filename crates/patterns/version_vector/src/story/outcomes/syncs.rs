//! Traces what keeps a write from reaching a warehouse, and how that warehouse catches up.

use super::NOTICED;
use crate::checks::guarantees::{all_warehouses, has_seen_all};
use crate::engine::message::{Command, Message, Note};
use crate::engine::record::Record;
use crate::engine::vectors::causal_order;
use crate::engine::version::letter;
use crate::story::Run;
use crate::story::facts::news;
use crate::text::names::letters;
use lesson::kit::words::{capitalize, english_list};
use lesson::run::trace;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{fault_delays, is_cut_one_way, message_obstacle, messages, obstacle_clause};
use sim::sorted::sort_by_key;
use sim::{Dot, NodeId, Status};

/// A write that a warehouse ends without.
struct Gap {
    id: NodeId,
    writer: NodeId,
    /// A clause about the fault that is to blame, if there is one.
    fault: Option<String>,
}

/// Returns the warehouses that lack a write which another sync would bring them.
pub(super) fn behind(run: &Run) -> Vec<NodeId> {
    let world = run.end.world;
    let records = || all_warehouses(run.settings, world).map(|(id, it)| (id, &it.record));
    let would_change = |own: &Record| {
        let mut merged = own.clone();
        records().for_each(|(_, other)| merged.sync(other, causal_order));
        merged.dots() != own.dots()
    };
    let behind = records().filter(|(id, own)| !has_seen_all(world, *id) && would_change(own));
    behind.map(|(id, _)| id).collect()
}

/// Returns the warehouses that end down or paused.
pub(super) fn stopped(run: &Run) -> Vec<NodeId> {
    run.settings.ids().filter(|id| run.end.status(*id) != Status::Up).collect()
}

/// Tells which warehouses end stopped, and which connections cut.
pub(super) fn connections(run: &Run) -> Outcome {
    let last = run.trace.last();
    let stopped = stopped(run);
    let pairs = run.settings.ids().flat_map(|id| run.settings.others(id).map(move |to| (id, to)));
    let cuts = pairs.filter(|(from, to)| run.is_cut_off(*from, *to, last));
    let cut = cuts.min_by_key(|(from, to)| !run.is_cut_off(*to, *from, last));
    let mut faults: Vec<String> = stopped
        .iter()
        .filter_map(|id| Some(obstacle_clause(run, run.crash_or_pause(*id, last)?, last)))
        .collect();
    let mut cell = format!("{} running", usize::from(run.settings.warehouses) - stopped.len());
    if let Some((from, to)) = cut.filter(|(from, to)| !run.is_cut_off(*to, *from, last)) {
        cell += ", 1-way cut";
        faults.push(
            obstacle_clause(run, DeliveryObstacle::Cut(from, to), last) + ", but not the reverse",
        );
    } else if let Some((from, _)) = cut {
        let far = Vec::from_iter(run.settings.ids().filter(|to| run.end.is_cut(from, *to)));
        let near = run.settings.ids().filter(|id| far.iter().all(|to| run.end.is_cut(*id, *to)));
        cell += ", split";
        let near = letters(&Vec::from_iter(near));
        faults.push(format!("the cut separates {near} from {}", letters(&far)));
    }
    let outcome = if faults.is_empty() {
        Outcome::new(last, "Every warehouse is running and connected.")
            .because("No fault stands between them at the end.")
    } else {
        let faults = capitalize(&english_list(&faults));
        Outcome::new(last, "A fault remains at the end.")
            .because(format!("{faults}. A running warehouse needs no other to take an order."))
    };
    outcome.costing(faults.len() as u64).row("connections", "The warehouses", &cell).lasting()
}

/// Returns the syncs with `write` that a fault has hit by `event`, each with that fault.
fn hindered<'r>(
    run: &Run<'r>,
    write: Dot,
    event: u32,
) -> Vec<(&'r trace::Message, DeliveryObstacle)> {
    let all = messages(run, event, &|message, content| {
        let (Message::Sync { record, .. } | Message::Back { record, .. }) = content else {
            return false;
        };
        message.send_event < event && run.end.world.history().includes(&record.dots(), write)
    });
    all.into_iter()
        .filter_map(|(sync, _)| Some((sync, message_obstacle(run, sync, event)?)))
        .collect()
}

/// Returns the fault that has spoiled the last chance for `write` to reach warehouse `id`.
fn last_obstacle(run: &Run, write: Dot, id: NodeId) -> Option<DeliveryObstacle> {
    let last = run.trace.last();
    let failure = hindered(run, write, last).into_iter().rfind(|(sync, _)| sync.name.to == id);
    let sender = failure.map_or(write.participant, |(sync, _)| sync.name.from);
    let since = failure.map_or(0, |(sync, _)| sync.send_event);
    let missed = run.orders().into_iter().rfind(|order| {
        let is_missed = order.intervention.no_effect.is_some() || order.event.is_none();
        is_missed
            && order.node == sender
            && order.due_event >= since
            && *order.command == Command::Sync
    });
    let due = run.settings.sync_period().map(|_| last).or(missed.map(|order| order.due_event));
    let silence = due.and_then(|event| run.crash_or_pause(sender, event));
    let obstacle = failure.map(|(_, obstacle)| obstacle);
    obstacle.filter(|_| run.is_cut_off(sender, id, last)).or(silence).or(obstacle)
}

/// Returns the gaps in the final records, those with a fault first.
fn gaps(run: &Run) -> Vec<Gap> {
    let history = run.end.world.history();
    let last = run.trace.last();
    let describe = |obstacle| match obstacle {
        DeliveryObstacle::Cut(from, to) if !is_cut_one_way(run.trace, from, to, last) => {
            "syncs across the cut are lost".to_string()
        }
        _ => obstacle_clause(run, obstacle, last),
    };
    let mut all: Vec<Gap> = Vec::new();
    for id in behind(run) {
        for write in history.acknowledged().filter(|write| !history.has_seen(id, *write)) {
            if all.iter().all(|gap| (gap.id, gap.writer) != (id, write.participant)) {
                let fault = last_obstacle(run, write, id).map(describe);
                all.push(Gap { id, writer: write.participant, fault });
            }
        }
    }
    sort_by_key(&mut all, |gap| u32::from(gap.fault.is_none()));
    all
}

/// Returns a sentence for each reason why records are outdated at the end.
pub(super) fn why_behind(run: &Run) -> Vec<String> {
    let gaps = gaps(run);
    let has_losses = run.end.world.history().losses() > 0;
    let mut sentences = Vec::new();
    for gap in &gaps {
        let alike = || gaps.iter().filter(|other| other.fault == gap.fault);
        let mut ids: Vec<NodeId> = alike().map(|it| it.id).collect();
        ids.dedup();
        let change = if alike().all(|it| it.writer == gap.writer) {
            format!("{}'s change", letter(gap.writer))
        } else {
            "some of the changes".to_string()
        };
        let verb = if ids.len() == 1 { "misses" } else { "miss" };
        let sentence = match &gap.fault {
            Some(fault) => format!("{}, so {} {verb} {change}.", capitalize(fault), letters(&ids)),
            // A write that has been erased is missing for that reason.
            None if has_losses => continue,
            None => format!("No sync with {change} is sent to {}.", letters(&ids)),
        };
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    sentences
}

/// Gives `outcome` the longest time that a write takes to reach a warehouse, and names any fault
/// on its way there.
pub(super) fn with_slowest_write(run: &Run, mut outcome: Outcome) -> Outcome {
    let history = run.end.world.history();
    let mut journeys = Vec::new();
    for (written, _, note) in run.notes(0) {
        let Note::Booked(write) = note else { continue };
        let has_write = |versions: &[Dot]| history.includes(versions, write.dot);
        let arrivals =
            news(run).filter(|it| has_write(&it.comparison.came) && !has_write(&it.comparison.had));
        journeys.extend(arrivals.last().map(|arrival| (*written, write.dot, arrival)));
    }
    let slowest =
        journeys.into_iter().max_by_key(|(written, _, it)| run.time_between(*written, it.at));
    let Some((written, write, arrival)) = slowest else { return outcome };
    let [writer, sender, receiver] =
        [write.participant, arrival.comparison.from, arrival.node].map(letter);
    // The write may have failed to reach a warehouse that would have passed it on.
    let syncs = hindered(run, write, arrival.at).into_iter();
    let own = syncs.max_by_key(|(sync, _)| sync.name.to == arrival.node).map(|(_, it)| it);
    let calls = messages(run, arrival.at, &|it, content| {
        it.send_event > written
            && it.name.to == write.participant
            && matches!(content, Message::Sync { .. })
    });
    let call = calls
        .iter()
        .find_map(|it| message_obstacle(run, it.0, arrival.at))
        .filter(|_| own.is_none());
    let describe = |obstacle| {
        let fault = capitalize(&obstacle_clause(run, obstacle, run.trace.last()));
        if call == Some(obstacle) {
            return format!(
                "{fault}, so {writer} gets no sync to answer at first. Its change \
                 reaches {receiver} in the end."
            );
        }
        format!("{fault}, but a sync with {sender} finally brings {writer}'s change to {receiver}.")
    };
    if let Some(obstacle) = own.or(call) {
        outcome.cause = format!("{} {}", describe(obstacle), outcome.cause);
    }
    outcome.fault_delays = fault_delays(run, run.trace.record(written).time, arrival.at);
    for holdup in &mut outcome.fault_delays {
        holdup.sentence = describe(holdup.obstacle);
    }
    outcome.with_wait(run.time_between(written, arrival.at), NOTICED)
}
