//! All-to-all heartbeats, a baseline for comparison with SWIM. In every period, each member sends a
//! heartbeat to every other member. A peer is declared dead after more than three periods of
//! silence, and counts as alive again when its next heartbeat arrives.
//!
//! In a group of n members, this costs n(n − 1) messages per period. There are no probes, gossip or
//! refutation.

use super::member_status::{Incarnation, MemberStatus, State};
use super::message::{Message, Note};
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::NodeId;
use std::rc::Rc;

/// Number of silent periods that are tolerated.
pub(crate) const MAX_SILENT_PERIODS: u32 = 3;

impl Handler<'_, '_> {
    pub(super) fn send_heartbeats(&mut self, was_paused: bool) {
        self.line(Line::HeartbeatAll);
        let others: Vec<NodeId> = self.member.roster.keys().copied().collect();
        self.note(Note::Beats { to: others.len() as u32 });
        let incarnation = self.member.incarnation;
        for other in &others {
            self.send(*other, Message::Heartbeat { of: incarnation });
        }
        let current_period = self.member.periods;
        if was_paused {
            // This member could not receive heartbeats while it was paused, so measure every peer's
            // silence from now on.
            let last_heard = others.into_iter().map(|id| (id, current_period)).collect();
            self.member.attended = Rc::new(last_heard);
            return;
        }
        for about in others {
            let periods = current_period
                - self.member.attended.get(&about).copied().unwrap_or(current_period);
            let known = self.member.roster[&about];
            if periods > MAX_SILENT_PERIODS && known.is_living() {
                self.line(Line::DeclareMissing);
                let dead = MemberStatus::dead(known.incarnation);
                Rc::make_mut(&mut self.member.roster).insert(about, dead);
                // The last heartbeat arrived partway through a period, so count only whole periods.
                self.note(Note::Misses { about, periods: periods - 1 });
            }
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, incarnation: Incarnation) {
        let current_period = self.member.periods;
        Rc::make_mut(&mut self.member.attended).insert(from, current_period);
        if self.member.roster.get(&from).is_none_or(|known| known.state == State::Dead) {
            Rc::make_mut(&mut self.member.roster).insert(from, MemberStatus::alive(incarnation));
            self.note(Note::HearsAgain { about: from });
        }
    }
}
