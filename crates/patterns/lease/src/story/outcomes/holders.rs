//! Why a node has or lacks the lease, which node holds it in the end, and whether two ever do.

use super::{TOLERANCE, setback};
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Why};
use crate::engine::roles::A;
use crate::story::Run;
use crate::story::facts::first_event;
use crate::story::facts::leases::{Margin, time_left};
use crate::story::wording::drift;
use crate::text::node;
use lesson::kit::words::capitalize;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{
    because_clause, connection_obstacle, fault_delays, obstacle_clause, one_way_obstacle, outage,
};
use sim::NodeId;

/// Returns a fault that keeps the node from a majority of the coordinators at `event`.
fn lease_barrier(run: &Run, id: NodeId, event: u32) -> Option<DeliveryObstacle> {
    let lease = run.settings;
    let spare = usize::from(lease.coordinators()) - lease.majority();
    let obstacle = |it| connection_obstacle(run, id, it, event).or(run.slow_disk(it, event));
    lease.coordinator_ids().filter_map(obstacle).nth(spare)
}

/// Returns a fault that keeps the node from getting a lease, or from using it at the store.
pub(super) fn writing_barrier(run: &Run, id: NodeId, event: u32) -> Option<DeliveryObstacle> {
    lease_barrier(run, id, event).or(one_way_obstacle(run, id, run.settings.store(), event))
}

/// Returns a fault that has hit the node's requests for the lease by `event`.
fn lease_setback(run: &Run, id: NodeId, event: u32) -> Option<DeliveryObstacle> {
    let path: Vec<NodeId> = run.settings.coordinator_ids().chain([id]).collect();
    run.crash_or_pause(id, event)
        .or(outage(run.trace, id, 0, event))
        .or(setback(run, &path, 0, event))
}

/// Returns the fault that has cost the node its lease by `event`. A crash or pause is not to blame
/// if an earlier fault has already left the node without one, or if it has missed a renewal.
fn loss_of_lease(run: &Run, id: NodeId, event: u32) -> Option<DeliveryObstacle> {
    let stops = [FaultIntervalKind::Down(id), FaultIntervalKind::Paused(id)];
    let stop = run
        .trace
        .fault_intervals
        .iter()
        .rfind(|it| it.start_event <= event && stops.contains(&it.kind));
    let before = stop.and_then(|it| it.start_event.checked_sub(1));
    let lease = run.settings;
    let earlier = before.and_then(|at| match time_left(run, id, at + 1) {
        Some(left) => {
            run.crash_or_pause(id, at).filter(|_| left.0 + lease.renew.0 < lease.deadline.0)
        }
        None => lease_setback(run, id, at),
    });
    earlier.or(lease_setback(run, id, event))
}

fn holder_at(run: &Run, event: u32) -> Option<NodeId> {
    let running = run.settings.clients().filter(|id| run.crash_or_pause(*id, event).is_none());
    running.filter(|id| time_left(run, *id, event).is_some()).max()
}

/// Returns the fault that leaves the node without a lease at `event`. While Node A holds the
/// lease, the others would lack it anyway.
pub(super) fn lease_obstacle(run: &Run, id: NodeId, event: u32) -> Option<DeliveryObstacle> {
    if id == A {
        return lease_barrier(run, id, event).or(lease_setback(run, id, event));
    }
    lease_barrier(run, id, event).filter(|_| holder_at(run, event).is_none())
}

/// Explains why `holder` has the lease at `event`. Without a fault, Node A gets and keeps it.
pub(super) fn how_obtained(run: &Run, holder: NodeId, event: u32) -> String {
    let name = node(holder);
    if !run.settings.is_enabled(Line::OneAtATime) {
        return format!("The coordinator grants {name} a lease even if another node has one.");
    }
    let is_rival = |id: &NodeId| *id != holder && (*id == A || holder == A);
    let mut rivals = run.settings.clients().filter(is_rival);
    let has_lapsed = holder != A || lease_setback(run, A, event).is_some();
    let has_expired = |of| {
        first_event(run, 0, &|_, note| *note == Note::RanOut { of }).is_some_and(|at| at <= event)
    };
    match rivals.find_map(|id| Some((id, loss_of_lease(run, id, event)?))).filter(|_| has_lapsed) {
        Some((rival, obstacle)) if has_expired(rival) => format!(
            "The lease of {} has expired without a renewal, because {}. So {name} got a new one.",
            node(rival),
            obstacle_clause(run, obstacle, event)
        ),
        Some((_, obstacle)) => {
            format!(
                "The lease has gone to {name}, because {}.",
                obstacle_clause(run, obstacle, event)
            )
        }
        None => format!("{name} holds a valid lease, so it may set the price."),
    }
}

pub(super) fn why_no_lease(run: &Run, id: NodeId, event: u32) -> String {
    let name = node(id);
    match holder_at(run, event) {
        Some(holder) if id == A => return how_obtained(run, holder, event),
        Some(holder) => {
            return format!("At that time, {} held the lease, not {name}.", node(holder));
        }
        None => {}
    }
    if let Some(obstacle) = lease_barrier(run, id, event) {
        let why = because_clause(run, Some(obstacle), event);
        return format!("{name} has not obtained or renewed a lease{why}.");
    }
    let mut earlier = run.notes(0).iter().filter(|(at, by, _)| *at <= event && *by == id);
    match earlier.rfind(|(.., it)| {
        matches!(it, Note::Denied { .. } | Note::Holds { .. } | Note::TooLate { .. })
    }) {
        Some((.., Note::Denied { why: Why::Waiting })) => {
            "The restarted coordinator grants nothing until any earlier lease must have expired."
                .into()
        }
        Some((.., Note::TooLate { .. })) => "Grants arrive too late to be used.".to_string(),
        Some((.., Note::Denied { why: Why::Held(holder) })) => {
            format!("When {name} last asked, the lease was still reserved for {}.", node(*holder))
        }
        _ => {
            let why = because_clause(run, lease_setback(run, id, event), event);
            format!("{name} is still waiting for a lease{why}.")
        }
    }
}

pub(super) fn last_holder(run: &Run) -> Outcome {
    let lease = run.settings;
    let last = run.trace.last();
    let row = |result: &str, cell: &str, cause: String| {
        Outcome::new(last, result)
            .because(cause)
            .row("holder", "Final lease holder", cell)
            .lasting()
    };
    let Some(holder) = holder_at(run, last) else {
        let barriers = lease.clients().filter_map(|id| lease_barrier(run, id, last)).take(3);
        let mut all: Vec<_> =
            barriers.map(|it| capitalize(&obstacle_clause(run, it, last)) + ".").collect();
        all.dedup();
        let unhindered = lease.clients().find(|id| lease_barrier(run, *id, last).is_none());
        all.extend(unhindered.map(|id| why_no_lease(run, id, last)));
        let cause = format!("A lease needs grants and renewals to get through. {}", all.join(" "));
        return row("The run ends without a lease holder.", "None", cause).failed();
    };
    let name = node(holder);
    let result = format!("{name} holds the lease in the end.");
    let Some(obstacle) = one_way_obstacle(run, holder, lease.store(), last) else {
        return timed_takeover(run, holder, row(&result, &name, how_obtained(run, holder, last)));
    };
    let cause =
        format!("Its writes do not get through, because {}.", obstacle_clause(run, obstacle, last));
    let result = format!("{name} holds the lease in the end, but cannot write.");
    row(&result, &format!("{name}, cannot write"), cause).failed()
}

/// Adds the wait from the expiry of another node's lease to the first lease of `holder`.
fn timed_takeover(run: &Run, holder: NodeId, mut outcome: Outcome) -> Outcome {
    let held = first_event(run, 0, &|by, it| by == holder && matches!(it, Note::Holds { .. }));
    let Some(held) = held else { return outcome };
    let mut earlier = run.notes(0).iter().filter(|(at, ..)| *at < held);
    let expiry = earlier.rfind(|(.., it)| matches!(it, Note::RanOut { of } if *of != holder));
    let Some(&(expiry, ..)) = expiry else { return outcome };
    outcome.fault_delays = fault_delays(run, run.trace.record(expiry).time, held);
    for holdup in &mut outcome.fault_delays {
        let why = because_clause(run, Some(holdup.obstacle), held);
        holdup.sentence = format!("After the old lease expires, the takeover takes longer{why}.");
    }
    outcome.with_wait(run.time_between(expiry, held), TOLERANCE)
}

pub(super) fn overlap(run: &Run) -> Outcome {
    let lease = run.settings;
    let row = |outcome: Outcome, cell| outcome.row("overlap", "Holders at once", cell).lasting();
    let Some((old, new)) = run.trace.overlaps().first().map(|it| it.interval_indexes) else {
        let outcome = Outcome::new(run.trace.last(), "Two nodes never hold the lease at once.");
        return row(
            outcome.because("In this run, no lease begins while another is in use."),
            "At most one",
        );
    };
    let holder = run.trace.state_intervals[old as usize].node;
    let cause = if !lease.is_enabled(Line::OneAtATime) {
        "The coordinator grants a lease that is already taken.".to_string()
    } else if !lease.is_enabled(Line::StepDown) {
        format!("{} ignores its deadline, so it keeps a lease that has expired.", node(holder))
    } else if holder == A && Margin::of(lease) == Margin::Exceeded {
        format!("The clock of Node A runs {}.", drift(lease))
    } else {
        format!("{} uses its lease for longer than it is reserved.", node(holder))
    };
    let event = run.trace.state_intervals[new as usize].start_event;
    row(Outcome::new(event, "Two nodes hold the lease at once.").because(cause), "Two").failed()
}
