//! The outcomes that the records show at the end of a run, with their causes.

use super::requests::BLIND_WRITES;
use crate::checks::guarantees::{all_warehouses, has_seen_all, prunes, shown_at};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, ShownStock};
use crate::engine::record::Record;
use crate::engine::vectors::causal_order;
use crate::engine::version::{number, warehouse};
use crate::lesson::telling::Outcome;
use crate::run::trace::{Ending, StretchKind};
use crate::sim::{Loss, NodeId, Status};
use crate::story::Run;
use crate::story::facts::{Resolution, has_vectors, true_stock};
use crate::text::names::warehouses;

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

pub(super) fn lagging(run: &Run) -> Option<Outcome> {
    let behind = behind(run);
    let result = match behind.len() {
        0 => return None,
        1 => format!("{} keeps an outdated record.", warehouses(&behind)),
        all if all == usize::from(run.settings.warehouses) => {
            "Every warehouse keeps an outdated record.".to_string()
        }
        _ => format!("{} keep outdated records.", warehouses(&behind)),
    };
    Some(Outcome::new(run.trace.last(), result).because(why_behind(run, &behind)))
}

fn why_behind(run: &Run, behind: &[NodeId]) -> String {
    let mut suspects = behind.iter().copied().chain(run.settings.ids());
    if let Some(id) = suspects.find(|id| run.end.status(*id) != Status::Up) {
        let state = if run.end.status(id) == Status::Down { "down" } else { "paused" };
        let who = if behind == [id] { "The warehouse".to_string() } else { warehouse(id) };
        return format!("{who} stays {state}.");
    }
    if !run.end.world.cuts().is_empty() {
        return "The network stays split.".to_string();
    }
    if run.settings.sync_period().is_some() {
        return String::new();
    }
    let last_loss = |id: &NodeId| {
        let mut messages = run.trace.letters.iter().zip(run.end.payloads);
        let has_record = |it: &Message| matches!(it, Message::Sync { .. } | Message::Back { .. });
        let (last, _) = messages.rfind(|(it, sent)| it.name.to == *id && has_record(sent))?;
        let Ending::Lost(_, loss) = last.ending else { return None };
        let fate = if loss == Loss::Down { "arrives during a crash" } else { "is lost" };
        Some(format!("A sync from {} {fate} and is not repeated.", warehouse(last.name.from)))
    };
    let cause = behind.iter().find_map(last_loss);
    cause.unwrap_or_else(|| "No further sync takes place in this run.".to_string())
}

pub(super) fn stock(run: &Run) -> Outcome {
    let end = run.trace.last();
    let truth = true_stock(run, end);
    let right = number(truth);
    let shown: Vec<ShownStock> =
        run.settings.ids().map(|id| shown_at(run.settings, run.end.world, id)).collect();
    let stocks = || shown.iter().flat_map(ShownStock::all).copied();
    let holders = |stock: i64| -> Vec<NodeId> {
        let records = run.settings.ids().zip(&shown);
        records.filter(|(_, it)| it.all().contains(&stock)).map(|(id, _)| id).collect()
    };
    let extremes = [stocks().min(), stocks().max()].map(|stock| stock.unwrap_or(truth));
    let [least, most] = extremes.map(number);
    let [low, high] = extremes.map(|stock| warehouses(&holders(stock)));
    let result = if low != high {
        format!("The true stock is {right}, but records say {least} at {low} and {most} at {high}.")
    } else if least != most {
        format!("The true stock is {right}, but both {least} and {most} remain at {low}.")
    } else if most == right {
        format!("The records end at the true stock of {right}.")
    } else {
        format!("The records end at {most} instead of {right}.")
    };
    let is_wrong = stocks().any(|stock| stock != truth);
    // The outcome of the warehouses that are behind has its own cause.
    let cause = if is_wrong && behind(run).is_empty() { why_wrong(run) } else { "" };
    Outcome::new(end, result).because(cause)
}

/// Explains a wrong stock that no further sync would correct.
fn why_wrong(run: &Run) -> &'static str {
    let history = run.end.world.history();
    let is_skewed = run.trace.stretches.iter().any(|it| matches!(it.kind, StretchKind::Skewed(_)));
    if history.losses() == 0 {
        match Resolution::of(run) {
            _ if history.max_versions() < 2 => "",
            Resolution::MERGES => "",
            Resolution::WAITS if history.picks() == 0 => {
                "The conflict waits for a person to decide."
            }
            Resolution::AddsStocks => "The stocks of conflicting versions are added up.",
            _ => "Only one of the conflicting versions counts.",
        }
    } else if !run.settings.is_enabled(Line::SayWhatYouRead) {
        BLIND_WRITES
    } else if !run.settings.is_enabled(Line::ByEntry) {
        "Comparing vectors by their sums hides a conflict."
    } else if has_vectors(run) {
        "A write replaces a version that its writer has not read."
    } else if is_skewed {
        "The latest timestamp wins even if a clock is wrong."
    } else {
        "Only the version with the latest timestamp is kept."
    }
}

pub(super) fn false_conflict(run: &Run) -> Option<Outcome> {
    let (_, old, new) = run.end.world.history().false_conflict()?;
    let has_both = |dots: &[_]| dots.contains(&old) && dots.contains(&new);
    let events = run.events(|note| matches!(note, Note::Compared(it) if has_both(&it.held.dots)));
    let event = events.first().copied().unwrap_or(run.trace.last());
    let result = "A replaced version comes back as a false conflict.";
    let cause = if prunes(run.settings) { "A vector has dropped one of its entries." } else { "" };
    Some(Outcome::new(event, result).because(cause))
}
