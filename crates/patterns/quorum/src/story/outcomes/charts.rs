//! The state in which a run ends: how many charts are up to date, and whether a quorum is left.

use crate::engine::algorithm::Line;
use crate::engine::message::{Message, OpKind};
use crate::engine::record::Copy;
use crate::story::Run;
use crate::story::facts::{Clinics, Obstacles, Order, Request, Status, largest_group};
use crate::story::phrases::{
    clauses, counted, form, named, no_quorum, spelled, subject, why_silent,
};
use lesson::kit::words::capitalize;
use lesson::run::trace::{FaultIntervalKind, InterventionSource, MessageOutcome};
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{because_clause, messages};
use sim::NodeId;

pub(super) fn outcome(run: &Run, orders: &[Order], requests: &[Request]) -> Outcome {
    let n = run.settings.n;
    let last = run.trace.last();
    let has_write = orders.iter().any(|order| order.kind == OpKind::Write);
    let fresh = if has_write { up_to_date(run) } else { Clinics::all(run) };
    let stale = Clinics::all(run).without(fresh);
    let result = match fresh.len() {
        0 => "No chart has the allergy in the end.".to_string(),
        count if count == n => "Every chart ends up to date.".to_string(),
        count => format!(
            "Only {} of {} {} up to date.",
            spelled(count),
            counted(n, "chart"),
            form(count, "is", "are")
        ),
    };
    let mut cell = format!("{} of {n}", fresh.len());
    let mut causes = Vec::from_iter(lucky_arrival(run, requests));
    if !stale.is_empty() {
        causes.push(why_unwritten(run, stale, requests, last));
    } else if has_write {
        causes.push(how_spread(run));
    }
    let blockage = no_quorum(run, largest_group(run, last));
    let failures = usize::from(blockage.is_some() || fresh.is_empty());
    if let Some(harm) = blockage {
        cell += ", no quorum";
        causes.push(harm);
    } else if !fresh.is_empty() {
        causes.extend(why_unrepaired(run, stale, requests));
    }
    let stopped = Clinics::matching(run, &|id| run.crash_or_pause(id, last).is_some()).among(fresh);
    if has_write && !stopped.is_empty() && (stale.is_empty() || failures > 0) {
        causes.push(format!("{} stored the write before stopping.", named(stopped)));
    }
    Outcome::new(last, result)
        .because(causes.join(" "))
        .row("charts", "Up-to-date charts", &cell)
        .failed_results(failures)
        .costing(stale.len().into())
        .lasting()
}

/// Returns the clinics that have a write, and nothing to learn from any other.
fn up_to_date(run: &Run) -> Clinics {
    let world = run.end.world;
    let mut newest = Copy::default();
    for id in run.settings.replicas() {
        newest.merge(&world.node(id).copy, run.settings.conflict);
    }
    let is_durable = run.settings.is_enabled(Line::SaveFirst);
    let is_kept = |id| is_durable || world.slot(id).status != sim::Status::Down;
    let has_write = newest != Copy::default();
    Clinics::matching(run, &|id| has_write && world.node(id).copy == newest && is_kept(id))
}

/// Tells of a write that is sent to a crashed clinic, and arrives after its restart.
fn lucky_arrival(run: &Run, requests: &[Request]) -> Option<String> {
    let (sent, _) = requests.iter().rev().find_map(|request| request.sent)?;
    let mut writes = run.trace.messages.iter().filter(|it| it.send_event == sent);
    let lucky = writes.find(|it| {
        run.crash_or_pause(it.name.to, sent) == Some(DeliveryObstacle::Down(it.name.to))
            && run.obstacle_of(it, run.trace.last()).is_none()
    })?;
    let write = if run.is_slowed(lucky, run.trace.last()) { "delayed write" } else { "write" };
    let clinic = run.trace.name(lucky.name.to);
    let luck = format!("By lucky timing, {clinic} is back when the {write} arrives.");
    if !run.settings.is_enabled(Line::WaitForW) && is_restarted_by_script(run, lucky.name.to) {
        return Some(format!("{luck} The chapter restarts it after the early confirmation."));
    }
    Some(luck)
}

/// Whether the chapter's script ends the first outage of `clinic`.
fn is_restarted_by_script(run: &Run, clinic: NodeId) -> bool {
    let outage =
        run.trace.fault_intervals.iter().find(|it| it.kind == FaultIntervalKind::Down(clinic));
    let restart = outage.and_then(|it| run.trace.record(it.end_event?).intervention);
    restart.is_some_and(|intervention| {
        matches!(
            run.trace.interventions[intervention as usize].source,
            InterventionSource::Script(_)
        )
    })
}

fn how_spread(run: &Run) -> String {
    let mut repaired = Clinics::default();
    for (_, sent) in run.end.deliveries() {
        if matches!(sent.message, Message::Repair { .. }) {
            repaired.insert(sent.to);
        }
    }
    if repaired.is_empty() {
        return "The write reaches every clinic in the end.".to_string();
    }
    format!("Read repair sends the write to {}.", named(repaired))
}

/// Says what has kept the latest write from the `stale` clinics by `event`.
pub(super) fn why_unwritten(run: &Run, stale: Clinics, all: &[Request], event: u32) -> String {
    let sent = all.iter().filter(|request| request.sent.is_some_and(|(at, _)| at < event));
    let Some(write) = sent.max_by_key(|request| request.sent.map(|(_, version)| version)) else {
        let order = Order::all(run, all).into_iter().find(|it| it.kind == OpKind::Write);
        let stoppage = order.and_then(|it| run.crash_or_pause(it.clinic, it.due.min(event)));
        return format!(
            "No clinic has been sent the write{}.",
            because_clause(run, stoppage, event)
        );
    };
    let is_write = |it: &Message| matches!(it, Message::Write { op, .. } if *op == write.op);
    let Obstacles { down, paused, cut, lost, held, delayed, late, unhindered, .. } =
        Obstacles::find(run, write.op.node, stale, event, &is_write);
    // A write that has not come as far as the cut would be missing without it too.
    let underway = Clinics::matching(run, &|id| {
        let own = messages(run, event, &|it, content| it.name.to == id && is_write(content));
        own.iter().any(|(it, _)| matches!(it.outcome, MessageOutcome::Lost(at, _) if at > event))
    });
    let late = Clinics::matching(run, &|id| late.has(id) || (cut.has(id) && underway.has(id)));
    let cut = cut.without(underway);
    let is_unsent =
        |id| messages(run, event, &|it, content| it.name.to == id && is_write(content)).is_empty();
    let unsent = Clinics::matching(run, &|id| unhindered.has(id) && is_unsent(id));
    let unhindered = unhindered.without(unsent);
    let why = clauses(&[
        (cut, format!("the cut kept the write from {}", named(cut))),
        (lost, format!("the network lost the write to {}", named(lost))),
        (held, format!("the write to {} is held back", named(held))),
        (delayed, format!("the write to {} is delayed", named(delayed))),
        (late, format!("the write to {} is still underway", named(late))),
        (paused, format!("{} paused", subject(paused, "is", "are"))),
        (unsent, format!("the write was not sent to {}", named(unsent))),
        (unhindered, format!("{} did not keep the write", named(unhindered))),
        (down, format!("{} crashed before the write could arrive", named(down))),
    ]);
    format!("{}.", capitalize(&why))
}

/// Explains why read repair has not helped the `stale` clinics.
fn why_unrepaired(run: &Run, stale: Clinics, requests: &[Request]) -> Option<String> {
    let last = run.trace.last();
    if stale.is_empty() {
        return None;
    }
    if !run.settings.is_enabled(Line::ReadRepair) {
        return Some("Read repair, which updates old charts, is off.".to_string());
    }
    let mut later = requests.iter().rev().take_while(|request| request.sent.is_none());
    let Some(read) = later.find(|read| matches!(read.status, Status::Answered(_))) else {
        return Some("No later read succeeds, so none repairs the old charts.".to_string());
    };
    let why = why_silent(run, read, stale, last);
    let mut outages = run.trace.fault_intervals.iter().filter(|it| it.start_event > read.begin);
    if why.is_empty() && outages.any(|it| it.kind == FaultIntervalKind::Down(read.op.node)) {
        return Some(
            "The read’s coordinator crashes and forgets to repair old charts.".to_string(),
        );
    }
    (!why.is_empty()).then(|| format!("The read does not repair that, because {why}."))
}
