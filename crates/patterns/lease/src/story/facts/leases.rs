//! Finds the grants, renewals and expiries of a run, and classifies the safety margin of Node A.

use super::{Run, first_event};
use crate::Lease;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Tenure};
use crate::engine::roles::A;
use crate::engine::safety_margin::true_span;
use pieces::causes::messages;
use sim::time::TRUE_RATE_PPM;
use sim::{NodeId, Span};
use std::cmp::Ordering;

/// The moment at which a node starts to use a new lease.
#[derive(Copy, Clone)]
pub(crate) struct Grant {
    pub(crate) at: u32,
    pub(crate) to: NodeId,
    pub(crate) token: u32,
}

impl Grant {
    /// Returns the first grant after `event`.
    pub(crate) fn after(run: &Run, event: u32) -> Option<Grant> {
        run.notes(event + 1).iter().find_map(|(at, to, note)| match *note {
            Note::Holds { token, tenure: Tenure::New, .. } => {
                Some(Grant { at: *at, to: *to, token })
            }
            _ => None,
        })
    }

    /// Returns the grant for a retry that the holder had sent before this one arrived.
    pub(crate) fn repeated(self, run: &Run) -> Option<Grant> {
        let next = Grant::after(run, self.at)?;
        let is_repeat = next.to == self.to && time_left(run, self.to, next.at - 1).is_some();
        (is_repeat && next.token > self.token).then_some(next)
    }
}

/// The end of Node A's countdown, compared with that of the coordinator's.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Margin {
    Safe,
    Zero,
    /// A slow clock makes the countdown end too late.
    Exceeded,
    /// The holder ignores its countdown.
    NeverStops,
    /// The holder compares the coordinator's time of day with its own.
    WallClock,
    /// The countdown starts only when the grant arrives.
    StartsLate,
}

impl Margin {
    pub(crate) fn of(lease: &Lease) -> Margin {
        match true_term(lease).cmp(&lease.lease) {
            _ if !lease.steps_down() => Margin::NeverStops,
            _ if !lease.is_enabled(Line::OwnClock) => Margin::WallClock,
            Ordering::Greater => Margin::Exceeded,
            _ if !lease.is_enabled(Line::CountFromRequest) => Margin::StartsLate,
            Ordering::Equal => Margin::Zero,
            Ordering::Less => Margin::Safe,
        }
    }
}

/// Returns the true time for which Node A uses a lease.
pub(crate) fn true_term(lease: &Lease) -> Span {
    true_span(lease.term(), lease.skewed_rate_ppm())
}

/// Whether a fault has changed the speed of Node A's clock or of a coordinator's by `event`.
pub(crate) fn has_clock_fault(run: &Run, event: u32) -> bool {
    run.at(event, |shot| {
        let differs = |id, rate| shot.world.history().rates(id, rate) != (rate, rate);
        differs(A, run.settings.skewed_rate_ppm())
            || run.settings.coordinator_ids().any(|id| differs(id, TRUE_RATE_PPM))
    })
}

/// Returns the rest of the node's countdown at `event`, or `None` if it uses no lease. A crashed
/// node keeps its last state.
pub(crate) fn time_left(run: &Run, node: NodeId, event: u32) -> Option<Span> {
    run.at(event, |shot| {
        let slot = shot.world.slot(node);
        let now = slot.clock.monotonic(shot.now());
        Some(run.settings.valid_lease(slot.node.client()?, now)?.window.left(now))
    })
}

/// Whether the node holds a lease at `event` that it has renewed.
pub(crate) fn has_renewed(run: &Run, node: NodeId, event: u32) -> bool {
    let mut earlier = run.notes(0).iter().filter(|(at, by, _)| *at <= event && *by == node);
    let latest = earlier.rfind(|(.., note)| matches!(note, Note::Holds { .. }));
    matches!(latest, Some((.., Note::Holds { tenure: Tenure::Renewed, .. })))
        && time_left(run, node, event).is_some()
}

/// Whether Node A's lease expires at a coordinator between two events.
pub(crate) fn expires(run: &Run, from: u32, to: u32) -> bool {
    first_event(run, from, &|_, note| *note == Note::RanOut { of: A }).is_some_and(|at| at <= to)
}

/// Returns the time for which two nodes hold the lease, if that begins by `event`.
pub(crate) fn overlap(run: &Run, event: u32) -> Option<Span> {
    let all = run.trace.overlaps();
    let first = all.first().filter(|it| it.from <= run.trace.record(event).time)?;
    // A new token starts a new bar.
    let last = all.iter().rfind(|it| it.interval_indexes.0 == first.interval_indexes.0)?;
    Some(last.to.since(first.from))
}

/// Counts the new leases in a row, up to `event`, of which no grant has reached Node A.
pub(crate) fn unheard_grants(run: &Run, event: u32) -> usize {
    let mut heard = 0;
    let mut tokens = Vec::new();
    for (message, payload) in messages(run, event, &|it, _| it.name.to == A) {
        let Message::Grant { token, .. } = *payload else { continue };
        if run.obstacle_of(message, event).is_none() {
            heard = heard.max(token);
        } else if !tokens.contains(&token) {
            tokens.push(token);
        }
    }
    tokens.iter().filter(|token| **token > heard).count()
}
