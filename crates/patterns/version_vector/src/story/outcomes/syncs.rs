//! Traces what keeps a write from reaching a warehouse, and how that warehouse catches up.

use crate::checks::guarantees::{all_warehouses, has_seen_all};
use crate::engine::message::{Command, Message, Note};
use crate::engine::record::Record;
use crate::engine::vectors::causal_order;
use crate::engine::version::{letter, warehouse};
use crate::lesson::telling::{Obstacle, Outcome};
use crate::sim::{Dot, NodeId, Span, Status};
use crate::story::Run;
use crate::story::facts::news;
use crate::text::names::{letters, warehouses};

/// The shortest time for a write to reach a warehouse that counts as late.
const LATE: Span = Span::ms(400);

/// Returns the warehouses that lack a write which another sync would bring them.
fn behind(run: &Run) -> Vec<NodeId> {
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

/// Returns the predicate for these stopped warehouses, such as "is down".
fn state(run: &Run, ids: &[NodeId]) -> String {
    let verb = if ids.len() == 1 { "is" } else { "are" };
    match ids.iter().filter(|id| run.end.status(**id) == Status::Down).count() {
        0 => format!("{verb} paused"),
        down if down == ids.len() => format!("{verb} down"),
        _ => format!("{verb} stopped"),
    }
}

/// Tells whether the warehouses can go on working and syncing after the run.
pub(super) fn connections(run: &Run) -> Outcome {
    let stopped = stopped(run);
    let is_cut_off = |id| run.settings.others(id).any(|other| run.end.is_cut(id, other));
    let (cell, result, cause) = if !stopped.is_empty() {
        let state = state(run, &stopped);
        let names = if stopped.len() > 2 { stopped.len().to_string() } else { letters(&stopped) };
        (
            format!("{names} {state}"),
            format!("{} {state} at the end.", warehouses(&stopped)),
            "Until a warehouse runs again, it takes no orders and hears of no new writes.",
        )
    } else if run.settings.ids().any(is_cut_off) {
        (
            "Still split".to_string(),
            "The network stays split.".to_string(),
            "Both sides still take orders, but no later write can cross the cut.",
        )
    } else {
        (
            "All connected".to_string(),
            "Every warehouse is running and connected.".to_string(),
            "A later sync could reach every warehouse.",
        )
    };
    let outcome = Outcome::new(run.trace.last(), result).because(cause);
    let is_whole = stopped.is_empty() && !run.settings.ids().any(is_cut_off);
    outcome.costing(u64::from(!is_whole)).row("connections", "The warehouses", &cell).lasting()
}

/// Explains why a record is outdated at the end, if one is.
pub(super) fn why_behind(run: &Run) -> Option<String> {
    let history = run.end.world.history();
    let behind = behind(run);
    let stopped = stopped(run);
    let mut causes = Vec::new();
    if !behind.is_empty() {
        causes.extend(why_stuck(run, &stopped, &behind));
    }
    let running = || run.settings.ids().filter(|id| !stopped.contains(id));
    let gap = running().filter(|id| behind.contains(id)).find_map(|id| {
        running().find_map(|holder| Some((id, holder, history.seen_only_by(holder, id)?)))
    });
    if let Some((id, holder, write)) = gap {
        let (who, writer) = (letter(id), letter(write.who));
        let is_cut = run.end.is_cut(holder, id);
        let has_sent = run.trace.letters.iter().any(|it| it.name.from == holder);
        if is_cut && history.seen_only_by(id, holder).is_some() {
            causes.push("No sync crosses the cut, so neither side knows every change.".to_string());
        } else if is_cut {
            let unaware: Vec<NodeId> = running()
                .filter(|it| run.end.is_cut(holder, *it) && !history.has_seen(*it, write))
                .collect();
            let verb = if unaware.len() > 1 { "hear" } else { "hears" };
            causes.push(format!(
                "No sync crosses the cut, so {} never {verb} of {writer}'s change.",
                letters(&unaware)
            ));
        } else if !causes.is_empty() && !has_sent {
            causes
                .push(format!("{} never syncs, so {who} lacks {writer}'s change.", letter(holder)));
        } else {
            if causes.is_empty() {
                let failure = || failed_sync(run, write, id, run.trace.last());
                causes.extend(skipped_sync(run).or_else(failure));
            }
            if run.settings.sync_period().is_none() {
                causes.push(format!("Syncs are not repeated here, so {who} stays behind."));
            }
        }
    }
    (!causes.is_empty()).then(|| causes.join(" "))
}

/// Explains why two running warehouses on the same side of a lasting cut differ, if they do.
pub(super) fn silent_neighbor(run: &Run) -> Option<String> {
    let running = || run.settings.ids().filter(|id| run.end.status(*id) == Status::Up);
    let is_silent = |id: &NodeId| run.trace.letters.iter().all(|it| it.name.from != *id);
    running().filter(is_silent).find_map(|holder| {
        running().find(|id| run.end.is_cut(holder, *id))?;
        let mut neighbors = behind(run).into_iter().filter(|id| !run.end.is_cut(holder, *id));
        let history = run.end.world.history();
        let id = neighbors.find(|id| history.seen_only_by(holder, *id).is_some())?;
        let silent = letter(holder);
        Some(format!("{silent} and {} differ too, because {silent} never syncs.", letter(id)))
    })
}

/// Names the `stopped` warehouses that have the only copy of a write, or else are `behind`.
fn why_stuck(run: &Run, stopped: &[NodeId], behind: &[NodeId]) -> Option<String> {
    let history = run.end.world.history();
    let is_trapped = |write: Dot| {
        let mut others = run.settings.ids().filter(|id| !stopped.contains(id)).peekable();
        others.peek().is_some() && others.all(|id| !history.has_seen(id, write))
    };
    let mut ids = stopped.to_vec();
    ids.retain(|id| history.acknowledged().any(|write| write.who == *id && is_trapped(write)));
    let mut effect = "the others never hear of a change made there";
    if ids.is_empty() {
        ids = stopped.iter().copied().filter(|id| behind.contains(id)).collect();
        effect = "the record there stays outdated";
    }
    let is_isolated =
        |id: &NodeId| run.settings.others(*id).all(|other| run.end.is_cut(*id, other));
    let cut = if ids.iter().all(is_isolated) { " and cut off" } else { "" };
    (!ids.is_empty())
        .then(|| format!("{} {}{cut}, so {effect}.", warehouses(&ids), state(run, &ids)))
}

fn skipped_sync(run: &Run) -> Option<String> {
    let mut due = run.orders().into_iter().filter(|order| order.time.is_some());
    let missed = due
        .find(|it| *it.command == Command::Sync && (it.act.void.is_some() || it.event.is_none()))?;
    let state = if missed.act.void.is_some() { "down" } else { "paused" };
    Some(format!("{} is {state} when its sync is due.", warehouse(missed.node)))
}

/// Tells the fate of the latest message that has not brought `write` to `id` by `event`.
fn failed_sync(run: &Run, write: Dot, id: NodeId, event: u32) -> Option<String> {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let (message, _) = messages.rfind(|(message, content)| {
        let (Message::Sync { record, .. } | Message::Back { record, .. }) = content else {
            return false;
        };
        let is_sent = message.name.to == id && message.sent_by <= event;
        is_sent && run.end.world.history().includes(&record.dots(), write)
    })?;
    let fate = match run.obstacle_of(message, event)? {
        Obstacle::Down(_) => "is lost in the crash",
        Obstacle::Paused(_) => "waits during the pause",
        Obstacle::Cut(..) => "is lost in the cut",
        Obstacle::Lost(..) => "is lost",
        Obstacle::SlowDisk(_) | Obstacle::Late(..) => "is held up",
    };
    Some(format!("A sync from {} to {} {fate}.", letter(message.name.from), letter(id)))
}

/// Tells how the first write that is late at some warehouse gets there, if one is.
pub(super) fn late_catch_up(run: &Run) -> Option<String> {
    let history = run.end.world.history();
    for (written, _, note) in run.notes(0) {
        let Note::Booked(write) = note else { continue };
        let has_write = |versions: &[Dot]| history.includes(versions, write.dot);
        let late = news(run).find(|it| {
            has_write(&it.comparison.came)
                && !has_write(&it.comparison.had)
                && run.span(*written, it.at) >= LATE
        });
        let Some(late) = late else { continue };
        let overdue = run.trace.event_at(run.trace.record(*written).time.after(LATE));
        let catch_up = format!(
            "{} hears of {}'s change only {} later, when a sync gets through.",
            warehouse(late.node),
            letter(write.dot.who),
            crate::live::duration(run.span(*written, late.at))
        );
        // The write may have failed to reach a warehouse that would have passed it on.
        let mut receivers = [late.node].into_iter().chain(run.settings.others(late.node));
        return Some(match receivers.find_map(|id| failed_sync(run, write.dot, id, overdue)) {
            Some(failure) => format!("{failure} {catch_up}"),
            None => catch_up,
        });
    }
    None
}
