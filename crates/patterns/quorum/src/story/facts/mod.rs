//! The facts that the chapters rest on: the doctors' requests, and the state of the clinics.

mod clinics;
mod obstacles;
mod order;
mod other_sizes;
mod request;

pub(super) use clinics::{Clinics, Cluster};
pub(super) use obstacles::{Obstacles, largest_group};
pub(super) use order::{Order, follows_write};
pub(super) use other_sizes::would_succeed;
pub(super) use request::{Request, Status};

use super::Run;
use crate::Quorum;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use lesson::run::trace::FaultIntervalKind;

/// Whether N, R and W are those that the chapters open with.
pub(super) fn is_original(quorum: &Quorum) -> bool {
    (quorum.n, quorum.r, quorum.w) == (5, 3, 3)
}

/// Whether requests wait for R replies and W ACKs, which a rule that is switched off can prevent.
pub(super) fn waits_for_quorums(quorum: &Quorum) -> bool {
    quorum.replies_needed() == quorum.r && quorum.acks_needed() == quorum.w
}

/// Whether a read is sure to return the newest of its replies.
pub(super) fn takes_newest(quorum: &Quorum) -> bool {
    quorum.r == 1 || quorum.is_enabled(Line::NewestCopy)
}

/// Returns the clinics that have crashed at some time before `event`.
pub(super) fn crashed_before(run: &Run, event: u32) -> Clinics {
    let earlier =
        || run.trace.fault_intervals.iter().filter(|interval| interval.start_event < event);
    Clinics::matching(run, &|id| {
        earlier().any(|interval| interval.kind == FaultIntervalKind::Down(id))
    })
}

/// The read repair that follows one read.
pub(super) struct Repair {
    /// The event at which the last repair arrives.
    pub event: u32,
    /// The clinics to which the first repairs are sent.
    pub first: Clinics,
    /// The clinics whose old replies come after that.
    pub(crate) later: Clinics,
    /// The clinics that their repair does not reach.
    pub missed: Clinics,
}

impl Repair {
    /// Finds the repairs of `read` that arrive before the event `limit`, if there are any.
    pub fn find(run: &Run, read: &Request, limit: u32) -> Option<Repair> {
        let mut event = None;
        let mut reached = Clinics::default();
        for (at, sent) in run.end.deliveries().filter(|(at, _)| (read.begin..limit).contains(at)) {
            if matches!(sent.message, Message::Repair { .. }) {
                event = Some(at);
                reached.insert(sent.to);
            }
        }
        let mut first = Clinics::default();
        let mut all = Clinics::default();
        let mut began = None;
        for (at, _, note) in run.notes(read.begin).iter().filter(|(at, ..)| *at < limit) {
            let Note::Stale { owner, .. } = note else { continue };
            all.insert(*owner);
            if *began.get_or_insert(*at) == *at {
                first.insert(*owner);
            }
        }
        Some(Repair {
            event: event?,
            first,
            later: all.without(first),
            missed: all.without(reached),
        })
    }
}
