//! The outcomes that the records show at the end of a run, with their causes.

use super::requests::{BLIND_WRITES, Request};
use super::syncs::{behind, stopped, why_behind, with_slowest_write};
use crate::checks::guarantees::{all_warehouses, shown_at};
use crate::engine::algorithm::Line;
use crate::engine::message::ShownStock;
use crate::engine::version::number;
use crate::story::Run;
use crate::story::facts::{Resolution, has_vectors, true_stock};
use crate::text::names::letters;
use lesson::kit::words::english_list;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::Outcome;
use pieces::causes::obstacle_clause;
use sim::NodeId;

pub(super) fn stock(run: &Run, requests: &[Request]) -> Outcome {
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
    let [low, high] = extremes.map(|stock| letters(&holders(stock)));
    let outcome = |result: String| Outcome::new(end, result);
    let mut outcome = if low != high {
        outcome(format!("The records disagree, from {least} at {low} to {most} at {high}."))
            .with_remark(&format!("The true stock is {right}."))
    } else if least != most {
        outcome(format!("The true stock is {right}, but both {least} and {most} remain at {low}."))
    } else if most == right {
        outcome(format!("The records end at the true stock of {right}."))
    } else {
        outcome(format!("The records end at {most} instead of {right}."))
    };
    let mut cost = 0;
    let (mut cell, mut cause) = if least != most {
        (format!("Differ: {least} to {most}"), why_untrue(run, requests))
    } else if most != right {
        (format!("{most} instead of {right}"), why_untrue(run, requests))
    } else {
        (format!("{right}, correct"), why_true(run, requests))
    };
    if run.settings.pruning().is_some() && run.end.world.history().false_conflict().is_some() {
        outcome = outcome.with_remark("A replaced version comes back as a false conflict.");
        if extremes == [truth; 2] {
            cost += 1;
            cell = format!("{right}, false conflict");
            cause =
                "The newer version has dropped an entry, so it no longer looks newer.".to_string();
        }
    }
    let outcome = outcome.because(cause).costing(cost);
    let outcome = outcome.row("stock", "The final records", &cell).lasting();
    if extremes == [truth; 2] { with_slowest_write(run, outcome) } else { outcome.failed() }
}

/// Names the crashes and pauses that have kept orders and deliveries from being handled when due.
fn disturbed_requests(run: &Run, requests: &[Request]) -> Option<String> {
    let disturbed = || requests.iter().filter(|it| it.delta != 0 && it.stoppage(run).is_some());
    let mut faults = Vec::new();
    for stoppage in disturbed().filter_map(|request| request.stoppage(run)) {
        let fault = obstacle_clause(run, stoppage, run.trace.last());
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    let is_missed = disturbed().any(Request::is_missed);
    let effect = if is_missed { "some items never move" } else { "a write is made later" };
    (!faults.is_empty()).then(|| format!("{}, so {effect}.", english_list(&faults)))
}

/// Says what the running warehouses make of conflicting writes.
fn conflict(run: &Run) -> Option<String> {
    let history = run.end.world.history();
    if !has_vectors(run) {
        let first = history.acknowledged().next()?;
        let has_rival = history.acknowledged().any(|write| write.participant != first.participant);
        return (has_rival && history.losses() == 0)
            .then(|| "Even a sync would keep only the write with the latest timestamp.".into());
    }
    let stopped = stopped(run);
    let holders: Vec<NodeId> = all_warehouses(run.settings, run.end.world)
        .filter(|(id, it)| !stopped.contains(id) && it.record.dots().len() > 1)
        .map(|(id, _)| id)
        .collect();
    (holders.len() > 1 && matches!(Resolution::of(run), Resolution::MERGES)).then(|| {
        format!(
            "{} sync, and merge the changes of conflicting versions (siblings).",
            letters(&holders)
        )
    })
}

fn why_true(run: &Run, requests: &[Request]) -> String {
    let history = run.end.world.history();
    let reason = if history.acknowledged().next().is_none() {
        "No warehouse has changed the stock."
    } else if history.losses() > 0 || !behind(run).is_empty() {
        "That is luck: some record lacks a write."
    } else if history.max_versions() < 2 {
        "No two writes conflict in this run, so the syncs lose nothing."
    } else if !stopped(run).is_empty() {
        "A stopped warehouse is still right, because it already had every change."
    } else {
        "Syncs spread every change, and the vectors keep conflicting writes."
    };
    disturbed_requests(run, requests).unwrap_or_else(|| reason.to_string())
}

/// Returns the two most important reasons for records that differ from the true stock.
fn why_untrue(run: &Run, requests: &[Request]) -> String {
    let mut reasons = why_behind(run);
    if reasons.is_empty() {
        let requests = disturbed_requests(run, requests).unwrap_or_default();
        return format!("{requests} {}", why_wrong(run)).trim().to_string();
    }
    let is_repaired = run.trace.fault_intervals.iter().all(|fault| fault.end_event.is_some());
    if is_repaired && run.settings.sync_period().is_none() && reasons.len() == 1 {
        reasons[0] += " Syncs are not repeated here.";
    }
    if run.end.world.history().losses() > 0 {
        reasons.push(why_wrong(run).to_string());
    }
    reasons.extend(conflict(run));
    reasons.truncate(2);
    reasons.join(" ")
}

/// Explains a wrong stock that no further sync would correct.
fn why_wrong(run: &Run) -> &'static str {
    let history = run.end.world.history();
    let is_skewed = run
        .trace
        .fault_intervals
        .iter()
        .any(|it| matches!(it.kind, FaultIntervalKind::ClockSkewed(_)));
    if history.acknowledged().any(|dot| history.is_reused(dot)) {
        "A restarted warehouse reuses a number, so a new write looks like an old one."
    } else if history.losses() == 0 {
        match Resolution::of(run) {
            _ if history.max_versions() < 2 => "",
            Resolution::MERGES => "",
            Resolution::WAITS if history.picks() == 0 => {
                "The conflict waits for a person to decide."
            }
            Resolution::AddsStocks => {
                "Adding up conflicting stocks counts their shared past twice."
            }
            Resolution::PrefersOwn => "A warehouse prefers its own version and omits the other.",
            _ => "Only one of the conflicting versions counts.",
        }
    } else if !run.settings.is_enabled(Line::SayWhatYouRead) && !has_vectors(run) {
        "Each write starts from the opening stock, and only the latest one is kept."
    } else if !run.settings.is_enabled(Line::SayWhatYouRead) {
        BLIND_WRITES
    } else if !run.settings.is_enabled(Line::ByEntry) {
        "Comparing vectors by their sums hides a conflict, so a write is dropped."
    } else if has_vectors(run) {
        "A write replaces a version that its writer has not read."
    } else if is_skewed {
        "The latest timestamp wins even if a clock is wrong."
    } else {
        "The latest timestamp wins, which erases another write."
    }
}
