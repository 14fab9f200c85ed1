//! Checks the clock condition: an event's vector clock is larger than those of its causes.
//!
//! The arrival of a copy reports both clocks, which are compared. Most other events report none, so
//! each server's clock must count at least the events that are known to lie in its past. An ACK
//! needs no check of its own, because it is handled like the copy that it answers.

use super::violations::broken;
use crate::VectorClocks;
use crate::engine::message::{Comparison, Note};
use lesson::kit::guarantees::GuaranteeResult;
use lesson::kit::history::DisplayOnly;
use sim::{NodeId, VectorClock, World};
use std::cmp::Ordering;

/// The part of the history that the clock condition needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct EventOrder {
    /// Number of events at each server, without arrivals.
    local_events: VectorClock,
    /// Whether the current event is counted, because a double click has two notes. No later event
    /// depends on it.
    is_counted: DisplayOnly<bool>,
    /// The first arrival whose clock was not larger than its message's, with these two clocks.
    unordered_arrival: Option<(NodeId, VectorClock, VectorClock)>,
}

impl EventOrder {
    pub(crate) fn begin_event(&mut self) {
        self.is_counted.0 = false;
    }

    pub(super) fn record(&mut self, node: NodeId, note: &Note) {
        match note {
            Note::Compared(Comparison { stamp, events, .. }) => {
                let is_ordered = stamp.partial_cmp(events) == Some(Ordering::Less);
                if !is_ordered && self.unordered_arrival.is_none() {
                    self.unordered_arrival = Some((node, events.clone(), stamp.clone()));
                }
            }
            Note::Shown { .. } | Note::HeldBack { .. } => {}
            _ if self.is_counted.0 => {}
            _ => {
                self.local_events.tick(node);
                self.is_counted.0 = true;
            }
        }
    }
}

pub(super) fn check(_: &VectorClocks, world: &World<VectorClocks>) -> GuaranteeResult {
    let order = &world.history().event_order;
    if let Some((node, clock, cause)) = &order.unordered_arrival {
        return Err(broken::ordered(*node, clock, cause));
    }
    for (id, server) in world.nodes() {
        // A server's first event has no cause.
        let events = order.local_events.get(id);
        if events > 1 && server.events.get(id) < events {
            return Err(broken::uncounted_event(id));
        }
        for comment in server.feed.thread.comments().chain(server.held.values()) {
            // Each comment is written in an event of its own.
            let origin = comment.dot.participant.server;
            if origin != id && server.events.get(origin) < comment.dot.sequence_number {
                return Err(broken::uncounted_comment(id, comment));
            }
        }
    }
    Ok(())
}
