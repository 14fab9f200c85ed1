//! Handles updates to a SWIM member's membership list, including suspicions and their refutation.
//!
//! An update says that a member is alive, suspect or dead, or that it has left. If an update about
//! another member overrides that member's current entry, it is stored and gossiped.
//!
//! Each update carries an *incarnation number*, which only the member that it describes may
//! increment. A member that hears that it is suspected increments its number, and this refutes the
//! suspicion. Death cannot be refuted. A member that hears that it was declared dead starts over as
//! a new *instance*, as it would after a restart.

use super::gossip::Update;
use super::member::{Phase, Suspicion};
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::{Note, Source, Timer};
use super::probe::Handler;
use super::suspicion::{confirmations, max_timeout, min_timeout};
use crate::patterns::failure_detector::algorithm::Line;
use crate::sim::sorted::SortedSet;
use crate::sim::{NodeId, Span};
use std::rc::Rc;

impl Handler<'_, '_> {
    /// Applies first-hand evidence that `who` is alive in the given incarnation.
    pub(super) fn mark_alive(&mut self, who: NodeId, incarnation: Incarnation) {
        let status = MemberStatus::alive(incarnation);
        self.apply_update(Update { about: who, standing: status, by: who }, Source::Itself);
        self.bump_foreign_incarnation(who);
    }

    /// Models a mistake: a member clears its suspicion of another member by incrementing that
    /// member's incarnation number. In the correct protocol, only a member itself may increment its
    /// number. This is called after hearing from `who`, and does nothing unless the
    /// `own-incarnation` rule is switched off.
    fn bump_foreign_incarnation(&mut self, who: NodeId) {
        let Some(known) = self.member.roster.get(&who).copied() else { return };
        if known.state == State::Suspect && !self.line(Line::OwnIncarnation) {
            let number = known.incarnation.number + 1;
            let status = MemberStatus::alive(Incarnation { number, ..known.incarnation });
            self.accept_update(
                Update { about: who, standing: status, by: self.io.me() },
                Source::Raised,
            );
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
                self.on_update_about_self(update.standing, by);
            }
            return;
        }
        let known = self.member.roster.get(&update.about).copied();
        if update.standing.overrides(known) {
            if matches!(source, Source::Told(_) | Source::Itself) {
                self.line(Line::LaterWins);
            }
            self.accept_update(update, source);
        } else if self.clears_suspicion(update.standing, known) {
            self.accept_update(update, source);
        } else if known == Some(update.standing) && update.standing.state == State::Suspect {
            self.confirm_suspicion(update);
        }
    }

    /// Returns whether `update` clears the suspicion `known`, although both have the same
    /// incarnation. An alive update does so only if the `later-wins` rule is switched off.
    fn clears_suspicion(&mut self, update: MemberStatus, known: Option<MemberStatus>) -> bool {
        let same = |known: MemberStatus| {
            known.state == State::Suspect && known.incarnation == update.incarnation
        };
        update.state == State::Alive && known.is_some_and(same) && !self.line(Line::LaterWins)
    }

    /// Handles a failed probe of instance `life` of `target`.
    pub(super) fn on_probe_failed(&mut self, target: NodeId, life: u32) {
        let Some(known) = self.member.roster.get(&target).copied() else { return };
        let (incarnation, by) = (known.incarnation, self.io.me());
        if !known.is_living() || incarnation.life != life {
            return;
        }
        let has_time = self.detector.is_enabled(Line::TimeToRefute);
        let status = if has_time {
            MemberStatus::suspect(incarnation)
        } else {
            MemberStatus::dead(incarnation)
        };
        let update = Update { about: target, standing: status, by };
        match known.state {
            State::Suspect if has_time => self.confirm_suspicion(update),
            _ => self.accept_update(update, Source::Silence),
        }
    }

    /// Writes `update` to the membership list and queues it for gossip.
    pub(super) fn accept_update(&mut self, update: Update, source: Source) {
        let Update { about, standing: status, by } = update;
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
        if status.is_living() && !was.is_some_and(MemberStatus::is_living) {
            let now = self.member.periods;
            Rc::make_mut(&mut self.member.attended).insert(about, now);
            let io = &mut *self.io;
            self.member.round.join(about, |sides| io.roll(sides));
        }
    }

    /// Starts the suspicion timeout for `about`, whose first accuser is `by`.
    pub(super) fn start_suspicion(&mut self, about: NodeId, by: NodeId) {
        self.line(Line::TimeToRefute);
        let (multiplier, period) = (self.config().suspicion, self.config().period);
        let group_size = self.member.group_size();
        let suspicion = Suspicion {
            began: self.io.monotonic_now(),
            accusers: SortedSet::from([by]),
            wanted: confirmations(multiplier, group_size),
            least: min_timeout(multiplier, group_size, period),
            most: max_timeout(multiplier, group_size, period),
            forgiven: Span(0),
        };
        self.arm(Timer::Suspicion(about), suspicion.timeout());
        self.member.suspicions.insert(about, suspicion);
    }

    fn stop_probing(&mut self, about: NodeId) {
        Rc::make_mut(&mut self.member.attended).remove(&about);
        if self.member.probe.is_some_and(|probe| probe.target == about) {
            self.member.probe = None;
            self.disarm(Timer::Answer);
        }
    }

    /// Records an independent confirmation of a suspicion, which shortens the timeout and is
    /// gossiped.
    fn confirm_suspicion(&mut self, update: Update) {
        let Update { about, by, .. } = update;
        let (now, tolerance) = (self.io.monotonic_now(), self.config().pause_tolerance());
        let Some(suspicion) = self.member.suspicions.get_mut(&about) else { return };
        let due = suspicion.timeout().min(now.since(suspicion.began));
        if suspicion.confirmations() >= suspicion.wanted || !suspicion.accusers.insert(by) {
            return;
        }
        // The confirmation can move the deadline far into the past. `on_suspicion_timeout` would
        // then see a late timer and wrongly conclude that this member was paused. To prevent that,
        // add to `forgiven` so that the deadline becomes the earlier of now and the old deadline.
        let timeout = suspicion.timeout();
        if now.since(suspicion.began).0 > timeout.0.saturating_add(tolerance.0) {
            suspicion.forgiven.0 += due.0.saturating_sub(timeout.0);
        }
        let (confirmations, left) = (suspicion.confirmations(), suspicion.left(now));
        self.line(Line::TimeToRefute);
        self.member.gossip.enqueue(update);
        self.arm(Timer::Suspicion(about), left);
        self.note(Note::Confirmed { about, by, confirmations, left });
    }

    /// Declares a suspect dead when its suspicion timeout expires. If this member was paused, it
    /// gives the suspect one more period instead.
    pub(super) fn on_suspicion_timeout(&mut self, about: NodeId) {
        let (now, period) = (self.io.monotonic_now(), self.config().period);
        let Some(suspicion) = self.member.suspicions.get(&about) else { return };
        let after = now.since(suspicion.began);
        let late = Span(after.0.saturating_sub(suspicion.timeout().0));
        if self.was_paused(late) {
            // The refutation may be among the messages that queued up while this member was paused.
            if let Some(suspicion) = self.member.suspicions.get_mut(&about) {
                suspicion.forgiven = Span(suspicion.forgiven.0 + late.0 + period.0);
            }
            self.arm(Timer::Suspicion(about), period);
            return;
        }
        self.line(Line::DeclareDead);
        let incarnation = self.member.roster[&about].incarnation;
        let update = Update { about, standing: MemberStatus::dead(incarnation), by: self.io.me() };
        self.accept_update(update, Source::Unrefuted(after));
    }

    /// Handles an update about this member itself.
    fn on_update_about_self(&mut self, update: MemberStatus, by: NodeId) {
        let own = self.member.incarnation;
        if update.incarnation.life != own.life || matches!(update.state, State::Alive | State::Left)
        {
            return;
        }
        if update.state == State::Suspect && update.incarnation.number < own.number {
            return;
        }
        // The member has already learned of its death and is persisting a new instance number.
        if update.state == State::Dead && self.member.life_in_writing.is_some() {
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

    fn refute(&mut self, number: u32) {
        let number = number.max(self.member.incarnation.number) + 1;
        self.member.incarnation.number = number;
        let incarnation = self.member.incarnation;
        self.note(Note::Refutes { of: incarnation });
        self.gossip_alive();
    }

    /// Queues an alive update with this member's current incarnation for gossip.
    pub(super) fn gossip_alive(&mut self) {
        let me = self.io.me();
        let status = MemberStatus::alive(self.member.incarnation);
        self.member.gossip.enqueue(Update { about: me, standing: status, by: me });
    }
}
