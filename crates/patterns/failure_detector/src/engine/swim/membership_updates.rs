//! How a SWIM member updates its membership list when it learns that another member is alive,
//! suspect or dead, or has left. Updates about the member itself are handled in `refutation.rs`.
//!
//! An update that overrides the current entry is stored and gossiped. An update that repeats a
//! known suspicion may confirm it (see `suspicion.rs`).

use super::gossip::Update;
use super::member::Phase;
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::{Note, Source, Timer};
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::NodeId;
use std::rc::Rc;

impl Handler<'_, '_> {
    /// Applies first-hand evidence that `who` is alive in the given incarnation.
    pub(super) fn mark_alive(&mut self, who: NodeId, incarnation: Incarnation) {
        let status = MemberStatus::alive(incarnation);
        self.apply_update(Update { about: who, status, by: who }, Source::Itself);
        self.bump_foreign_incarnation(who);
    }

    /// With the rule `own-incarnation` off, clears the suspicion of a member that was just heard
    /// from, by incrementing its incarnation number. This is a deliberate mistake. In SWIM, a
    /// member may increment only its own number.
    fn bump_foreign_incarnation(&mut self, who: NodeId) {
        let Some(known) = self.member.roster.get(&who).copied() else { return };
        if known.state == State::Suspect && !self.line(Line::OwnIncarnation) {
            let number = known.incarnation.number + 1;
            let status = MemberStatus::alive(Incarnation { number, ..known.incarnation });
            self.accept_update(Update { about: who, status, by: self.io.me() }, Source::Raised);
        }
    }

    /// Applies the updates that were piggybacked on a message.
    pub(super) fn apply_piggybacked(&mut self, from: NodeId, updates: &[Update]) {
        for piggybacked in updates {
            self.apply_update(*piggybacked, Source::Told(from));
        }
    }

    pub(super) fn apply_update(&mut self, update: Update, source: Source) {
        if self.member.phase != Phase::In {
            return;
        }
        if update.about == self.io.me() {
            if let Source::Told(by) = source {
                self.on_update_about_self(update.status, by);
            }
            return;
        }
        let known = self.member.roster.get(&update.about).copied();
        if update.status.overrides(known) {
            if matches!(source, Source::Told(_) | Source::Itself) {
                self.line(Line::LaterWins);
            }
            self.accept_update(update, source);
        } else if self.clears_suspicion(update.status, known) {
            self.accept_update(update, source);
        } else if known == Some(update.status) && update.status.state == State::Suspect {
            self.confirm_suspicion(update);
        }
    }

    /// Whether an alive update clears a suspicion of the same incarnation. That happens only if the
    /// rule `later-wins` is off.
    fn clears_suspicion(&mut self, update: MemberStatus, known: Option<MemberStatus>) -> bool {
        let same = |known: MemberStatus| {
            known.state == State::Suspect && known.incarnation == update.incarnation
        };
        update.state == State::Alive && known.is_some_and(same) && !self.line(Line::LaterWins)
    }

    /// Writes `update` to the membership list and queues it for gossip.
    pub(super) fn accept_update(&mut self, update: Update, source: Source) {
        let Update { about, status, by } = update;
        let was = Rc::make_mut(&mut self.member.roster).insert(about, status);
        self.note(Note::Learns { about, was, is: status, from: source });
        self.member.gossip.enqueue(update);
        if self.member.suspicions.remove(&about).is_some() {
            self.disarm(Timer::Suspicion(about));
        }
        match status.state {
            State::Alive => {}
            State::Suspect => self.start_suspicion(about, by),
            State::Dead | State::Left => self.stop_probing(about),
        }
        // Start probing a member that is new or has come back.
        if status.is_living() && !was.is_some_and(MemberStatus::is_living) {
            let current_period = self.member.periods;
            Rc::make_mut(&mut self.member.attended).insert(about, current_period);
            let io = &mut *self.io;
            self.member.round.join(about, |sides| io.roll(sides));
        }
    }

    fn stop_probing(&mut self, about: NodeId) {
        Rc::make_mut(&mut self.member.attended).remove(&about);
        if self.member.probe.is_some_and(|probe| probe.target == about) {
            self.member.probe = None;
            self.disarm(Timer::Answer);
        }
    }
}
