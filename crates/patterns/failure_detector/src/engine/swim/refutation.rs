//! How a SWIM member reacts when it hears that it is suspected or was declared dead.
//!
//! Every update about a member carries that member's *incarnation number*, which only the member
//! itself may increment. To refute a suspicion, it increments the number and gossips that it is
//! alive.
//!
//! Death cannot be refuted. When a member hears that it was declared dead, it starts over as a new
//! *instance*, as it would after a restart.

use super::gossip::Update;
use super::member::Phase;
use super::member_status::{MemberStatus, State};
use super::message::Note;
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::NodeId;

impl Handler<'_, '_> {
    /// Handles an update about this member itself.
    pub(super) fn on_update_about_self(&mut self, update: MemberStatus, by: NodeId) {
        let own = self.member.incarnation;
        if update.incarnation.generation != own.generation
            || matches!(update.state, State::Alive | State::Left)
        {
            return;
        }
        // A suspicion of an earlier incarnation has already been refuted.
        if update.state == State::Suspect && update.incarnation.number < own.number {
            return;
        }
        // The member has already learned of its death and is persisting a new instance number.
        if update.state == State::Dead && self.member.generation_in_writing.is_some() {
            return;
        }
        self.note(Note::Accused { is: update, by });
        let is_dead = update.state == State::Dead;
        self.line(if is_dead { Line::WasDown } else { Line::Refute });
        if !self.detector.is_enabled(Line::Refute) {
            if is_dead {
                self.member.phase = Phase::Out;
                self.note(Note::Believes);
            }
            return;
        }
        match update.state {
            State::Dead if self.line(Line::NewInstance) => self.persist_new_instance(),
            _ => self.refute(update.incarnation.number),
        }
    }

    fn refute(&mut self, accused_number: u32) {
        let number = accused_number.max(self.member.incarnation.number) + 1;
        self.member.incarnation.number = number;
        let incarnation = self.member.incarnation;
        self.note(Note::Refutes { of: incarnation });
        self.gossip_alive();
    }

    /// Queues an alive update with this member's current incarnation for gossip.
    pub(super) fn gossip_alive(&mut self) {
        let me = self.io.me();
        let status = MemberStatus::alive(self.member.incarnation);
        self.member.gossip.enqueue(Update { about: me, status, by: me });
    }
}
