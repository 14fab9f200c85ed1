//! Computes the bars of the panel "The lease over time": when each starts and ends, where two
//! holders overlap, and how far back to look. `timeline.rs` draws them.
//!
//! Each bar is a term: a period in which a holder uses the lease, or a coordinator reserves it.
//! Nodes measure terms on their own clocks, and this module converts them to true (simulated) time.
//!
//! The terms are rebuilt from the nodes' notes up to the current event. The trace's own lease
//! intervals would not do, because they include future renewals.

use crate::Lease;
use crate::engine::message::{Loss, Note};
use lesson::Shot;
use lesson::run::trace::FaultIntervalKind;
use sim::{LocalTime, NodeId, Span, Status, Time};

/// How far back to look for terms, in multiples of the lease duration.
const HORIZON: u64 = 5;

/// One lease with its renewals, as measured by its holder or by one coordinator.
#[derive(Copy, Clone, Debug)]
pub(super) struct Term {
    /// The holder or coordinator that measured the term.
    pub(super) by: NodeId,
    /// The holder of the lease. It is `None` if the term is a restarted coordinator's wait, which
    /// lasts until any forgotten lease has expired.
    pub(super) holder: Option<NodeId>,
    pub(super) from: Time,
    /// The moment at which the term ends, unless it is renewed again.
    pub(super) to: Time,
    /// The moment of a crash that ended the countdown early.
    pub(super) crash: Option<Time>,
    /// The lease's fencing token, or 0 if there is none yet.
    pub(super) token: u32,
    /// The event that started the term.
    pub(super) start_event: u32,
    /// The event of the term's last renewal, or of its start if it has not been renewed.
    renewal_event: u32,
}

impl Term {
    /// Returns the end of the term, or the moment of the crash that cut it short.
    pub(super) fn end(&self) -> Time {
        self.crash.unwrap_or(self.to)
    }

    pub(super) fn is_holder_side(&self) -> bool {
        self.holder == Some(self.by)
    }
}

/// Returns the recent terms, in the order in which they began.
pub(super) fn recent(lease: &Lease, shot: &Shot<'_, Lease>) -> Vec<Term> {
    let time = |event: u32| shot.trace.record(event).time;
    let horizon = Time(shot.now().0.saturating_sub(lease.lease.0 * HORIZON));
    let notes = shot.notes();
    let mut terms: Vec<Term> = Vec::new();
    for (event, by, note) in &notes[notes.partition_point(|it| time(it.0) < horizon)..] {
        let (event, by, from) = (*event, *by, time(*event));
        let (holder, token, span) = match *note {
            Note::Holds { token, left, .. } => (Some(by), token, left),
            Note::Granted { to, token } | Note::Extended { to, token } => {
                (Some(to), token, lease.lease)
            }
            Note::Promised { to } => (Some(to), 0, lease.lease),
            Note::Back { holder, waits } if holder.is_some() || waits.is_some() => {
                (holder, 0, lease.lease)
            }
            Note::Lost { why: Loss::Refused | Loss::Released | Loss::Fenced, .. }
            | Note::Freed { .. } => {
                if let Some(last) = terms.iter_mut().rfind(|it| it.by == by) {
                    last.to = last.to.min(from);
                }
                continue;
            }
            _ => continue,
        };
        let is_endless = holder == Some(by) && !lease.steps_down();
        let to = if is_endless { Time(u64::MAX) } else { end_time(shot, (by, event), span) };
        if let Some(last) = terms.iter_mut().rfind(|it| it.by == by) {
            let is_same = last.holder == holder && (last.token == token || last.token == 0);
            if is_same && last.to >= from && crash(shot, last).is_none_or(|(at, _)| at > event) {
                *last = Term { to, token, renewal_event: event, ..*last };
                continue;
            }
            last.to = last.to.min(from);
        }
        terms.push(Term {
            by,
            holder,
            from,
            to,
            crash: None,
            token,
            start_event: event,
            renewal_event: event,
        });
    }
    // A holder may still use a lease that it last renewed before `horizon`, for example because the
    // `StepDown` rule is off. The loop above saw no note for that lease, so add its term here.
    for by in lease.clients().filter(|id| shot.status(*id) != Status::Down) {
        let slot = shot.world.slot(by);
        let now = slot.clock.monotonic(shot.now());
        let held = slot.node.client().and_then(|client| lease.valid_lease(client, now));
        if let Some(held) = held.filter(|_| terms.iter().all(|it| it.by != by)) {
            let to =
                if lease.steps_down() { held.window.until(&slot.clock) } else { Time(u64::MAX) };
            let (holder, token, event) = (Some(by), held.token, shot.event);
            let term = Term {
                by,
                holder,
                from: horizon,
                to,
                crash: None,
                token,
                start_event: 0,
                renewal_event: event,
            };
            terms.insert(0, term);
        }
    }
    for term in &mut terms {
        term.crash = crash(shot, term).map(|(_, time)| time);
    }
    terms
}

/// Returns the event and time at which the node that measures `term` crashed. Only a crash between
/// the term's last renewal and its end counts.
fn crash(shot: &Shot<'_, Lease>, term: &Term) -> Option<(u32, Time)> {
    let crashes =
        shot.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(term.by));
    let event = crashes
        .map(|it| it.start_event)
        .find(|at| (term.renewal_event..=shot.event).contains(at))?;
    Some((event, shot.trace.record(event).time)).filter(|(_, time)| *time < term.to)
}

/// Returns the moment, in true time, at which `span` has elapsed on a node's clock since `event`.
/// Accounts for the changes of the clock's rate so far.
fn end_time(shot: &Shot<'_, Lease>, (node, event): (NodeId, u32), span: Span) -> Time {
    let clocks = &shot.trace.clocks;
    let mut clock = clocks.clock_after(node, event);
    let start = clock.monotonic(shot.trace.record(event).time);
    let end = LocalTime(start.0.saturating_add_unsigned(span.0));
    for piece in clocks.intervals_of(node) {
        if (event..=shot.event).contains(&piece.start_event)
            && piece.clock.monotonic(piece.since) < end
        {
            clock = piece.clock;
        }
    }
    clock.past_or_future_true_time(end)
}

/// Returns the moment until which a majority of the coordinators reserves a holder's lease. `held`
/// is the holder's term for that lease.
pub(super) fn reserved_until(lease: &Lease, terms: &[Term], held: &Term) -> Option<Time> {
    let end = |coordinator: NodeId| {
        let is_match = |it: &&Term| {
            let is_same = it.holder == held.holder && (it.token == held.token || it.token == 0);
            it.by == coordinator && is_same && it.from <= held.to
        };
        terms.iter().rfind(is_match).map(|it| it.to)
    };
    let ends: Vec<Time> = lease.coordinator_ids().filter_map(end).collect();
    let has_majority = |end: &Time| ends.iter().filter(|it| *it >= end).count() >= lease.majority();
    ends.iter().copied().filter(has_majority).max()
}

/// Returns the periods (start, end) in which two different nodes both used the lease. `held` lists
/// the holders' terms in the order in which they began.
pub(super) fn overlaps(held: &[&Term]) -> Vec<(Time, Time)> {
    let mut found = Vec::new();
    for (index, later) in held.iter().enumerate() {
        let others = held[..index].iter().filter(|it| it.by != later.by);
        let end = others.map(|it| it.end().min(later.end())).max();
        found.extend(end.filter(|end| *end > later.from).map(|end| (later.from, end)));
    }
    found
}
