//! How a SWIM member probes the others: it pings one target per period, in turn or at random, and
//! asks other members to try if no ack arrives. Now and then it also pings a dead member, so that a
//! healed partition reconnects. `settings/swim.rs` has the ping timeout, and how late a timer must
//! fire for a member to conclude that it was paused.
//!
//! At the start of a period, a member evaluates its previous probe and pings the next target. If
//! the target has not answered after a third of the period, the member sends a ping-req to k other
//! members. A ping-req asks its receiver to ping the target. If no ack has arrived by the end of
//! the period, the member suspects the target.
//!
//! The probe succeeds if an ack arrives at any moment in the period, either directly or through
//! another member. The probe is evaluated only when the period ends. A member therefore always
//! starts one probe per period, and its load does not depend on the group size (Das, Gupta and
//! Motivala 2002, section 3.1).

use super::Order;
use super::gossip::Update;
use super::member::{IndirectProbe, Phase, Probe, Route};
use super::member_status::{Incarnation, State};
use super::message::{Message, Note, ProbeOutcome, Timer};
use super::probe_order::pick;
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use crate::engine::message;
use sim::{NodeId, Span};
use std::rc::Rc;

impl Handler<'_, '_> {
    /// Starts the first period after a random delay of up to one period, so that members are not
    /// synchronized.
    pub(super) fn start_probing(&mut self) {
        let period = self.config().period;
        self.member.phase = Phase::In;
        self.member.due = deadline(self.io.monotonic_now(), period);
        self.io.arm_between(message::Timer::Swim(Timer::Period), Span(0), period);
    }

    pub(super) fn on_period(&mut self) {
        let (period, max_periods) = (self.config().period, self.config().periods);
        if self.member.phase != Phase::In {
            return;
        }
        let late = self.io.monotonic_now().since(self.member.due);
        let was_paused = self.was_paused(late);
        let unanswered = self.member.probe.take();
        // If the member was paused when the ack was due, it does not know whether the target
        // answered.
        let last = if was_paused { ProbeOutcome::Unknown } else { self.probe_outcome(unanswered) };
        if let Some(probe) = unanswered {
            self.disarm(Timer::Answer);
            if !was_paused {
                self.line(Line::SuspectSilent);
                self.on_probe_failed(probe.target, probe.generation);
            }
        }
        if max_periods > 0 && self.member.periods >= max_periods {
            return;
        }
        self.member.periods += 1;
        self.member.due = deadline(self.io.monotonic_now(), period);
        self.arm(Timer::Period, period);
        self.line(Line::ProbePeriod);
        if self.config().probe == Order::Everybody {
            return self.send_heartbeats(was_paused);
        }
        let current_period = self.member.periods;
        self.member.indirect_probes.retain(|_, request| request.period + 1 >= current_period);
        self.ping_next(last);
        self.ping_dead_member();
    }

    /// Returns whether this member concludes that it was paused. `late` is how long after its
    /// deadline a timer fired. Always returns false if the `blame-no-other` rule is switched off.
    pub(super) fn was_paused(&mut self, late: Span) -> bool {
        if late <= self.config().pause_tolerance() {
            return false;
        }
        let blames_no_other = self.line(Line::BlameNoOther);
        self.note(if blames_no_other { Note::Asleep { late } } else { Note::Overlooks { late } });
        blames_no_other
    }

    /// Returns the outcome of the last probe. `unanswered` is that probe if it is still
    /// outstanding.
    fn probe_outcome(&self, unanswered: Option<Probe>) -> ProbeOutcome {
        let current_period = self.member.periods;
        match unanswered {
            _ if current_period == 0 => ProbeOutcome::Unknown,
            Some(probe) => ProbeOutcome::Silent(probe.target),
            None if self.member.attended.values().any(|at| *at == current_period) => {
                ProbeOutcome::Answered
            }
            // The target was marked as dead or as having left in the meantime, which canceled the
            // probe.
            None => ProbeOutcome::Unknown,
        }
    }

    fn ping_next(&mut self, last: ProbeOutcome) {
        let living = self.member.living();
        let io = &mut *self.io;
        let target = if io.line(Line::ShuffledRound) {
            self.member.round.next(&living, |sides| io.roll(sides))
        } else if living.is_empty() {
            None
        } else {
            Some(living[io.roll(living.len() as u32) as usize])
        };
        let (Some(target), Some((longest, waited))) = (target, self.member.longest_wait()) else {
            return;
        };
        self.note(Note::Probes { target, longest, waited, last });
        let period = self.member.periods;
        Rc::make_mut(&mut self.member.attended).insert(target, period);
        let number = self.ping(target);
        let generation = self.member.roster[&target].incarnation.generation;
        self.member.probe = Some(Probe { target, generation, number, route: Route::Direct });
        if self.detector.is_enabled(Line::AskOthers) {
            let timeout = self.config().ping_timeout();
            self.arm(Timer::Answer, timeout);
        }
    }

    /// Pings a member that is listed as dead, so that a healed partition reconnects. It may instead
    /// ping an unlisted seed, a node through which members join. A missing ack has no effect.
    ///
    /// With m members in the list, this happens once every m periods. The memberlist and Serf
    /// libraries have similar mechanisms, but the SWIM paper has none.
    fn ping_dead_member(&mut self) {
        let others = (self.member.roster.len() as u32).max(1);
        if !self.member.periods.is_multiple_of(others) {
            return;
        }
        let candidates = self.member.roster.iter().filter(|(_, entry)| entry.state == State::Dead);
        let mut candidates: Vec<NodeId> = candidates.map(|(id, _)| *id).collect();
        let unknown = self.seeds().into_iter().filter(|id| !self.member.roster.contains_key(id));
        candidates.extend(unknown);
        if candidates.is_empty() || !self.line(Line::LookAgain) {
            return;
        }
        let target = candidates[self.io.roll(candidates.len() as u32) as usize];
        self.note(Note::LooksAgain { target });
        self.ping(target);
    }

    /// Sends a ping and returns its sequence number.
    fn ping(&mut self, to: NodeId) -> u32 {
        self.member.pings += 1;
        let (number, of) = (self.member.pings, self.member.incarnation);
        let updates = self.piggyback_for(to);
        self.send(to, Message::Ping { number, of, updates });
        number
    }

    /// Handles the timeout of the direct ping: sends ping-reqs to up to `k` other members that are
    /// listed as alive.
    pub(super) fn on_ping_timeout(&mut self) {
        let Some(probe) = self.member.probe else { return };
        self.line(Line::NoAck);
        let others = self.member.roster.iter();
        let others =
            others.filter(|(id, entry)| **id != probe.target && entry.state == State::Alive);
        let others: Vec<NodeId> = others.map(|(id, _)| *id).collect();
        let k = self.config().k as usize;
        let io = &mut *self.io;
        let relays = pick(others, k, |sides| io.roll(sides));
        if relays.is_empty() {
            return;
        }
        self.line(Line::AskOthers);
        let target = probe.target;
        self.member.probe = Some(Probe { route: Route::Indirect, ..probe });
        self.note(Note::AsksOthers { target, relays: relays.clone() });
        for relay in relays {
            let updates = self.piggyback_for(relay);
            self.send(relay, Message::PingReq { number: probe.number, target, updates });
        }
    }

    pub(super) fn on_ping(
        &mut self,
        from: NodeId,
        number: u32,
        of: Incarnation,
        updates: &[Update],
    ) {
        self.mark_alive(from, of);
        self.apply_piggybacked(from, updates);
        if self.member.phase != Phase::In {
            return;
        }
        self.line(Line::SendAck);
        let (by, of) = (self.io.me(), self.member.incarnation);
        let updates = self.piggyback_for(from);
        self.send(from, Message::Ack { number, by, of, updates });
    }

    pub(super) fn on_ping_req(
        &mut self,
        asker: NodeId,
        number: u32,
        target: NodeId,
        updates: &[Update],
    ) {
        self.line(Line::OnPingReq);
        self.apply_piggybacked(asker, updates);
        let period = self.member.periods;
        let own_number = self.ping(target);
        self.member.indirect_probes.insert(own_number, IndirectProbe { asker, number, period });
    }

    /// Handles an ack. `by` is the member that was pinged, and `of` is its incarnation. `from` is
    /// the sender, which differs from `by` if the ack was relayed.
    pub(super) fn on_ack(
        &mut self,
        (from, by): (NodeId, NodeId),
        number: u32,
        of: Incarnation,
        updates: &[Update],
    ) {
        self.mark_alive(by, of);
        self.apply_piggybacked(from, updates);
        match self.member.probe {
            Some(probe) if probe.number == number && probe.target == by => {
                self.line(Line::SendAck);
                self.member.probe = None;
                self.disarm(Timer::Answer);
            }
            _ => {}
        }
        if by == from
            && let Some(request) = self.member.indirect_probes.remove(&number)
        {
            self.line(Line::OnPingReq);
            let updates = self.piggyback_for(request.asker);
            let number = request.number;
            self.send(request.asker, Message::Ack { number, by, of, updates });
        }
    }
}

pub(super) fn deadline(now: sim::LocalTime, span: Span) -> sim::LocalTime {
    sim::LocalTime(now.0.saturating_add_unsigned(span.0))
}
