//! Leaving and rejoining a SWIM group. A leaving member notifies three others. A joining member
//! tries three well-known members (seed nodes) twice each, and starts a group of its own if none
//! answers.
//!
//! Updates about a member are ordered by its *incarnation number*, which the member increments to
//! refute a suspicion. That number is not enough to rejoin, for two reasons. First, death is final:
//! no incarnation overrides it. Second, a member forgets its incarnation number when it crashes.
//!
//! A member therefore rejoins as a new *instance*, with a higher instance number. Any update about
//! a later instance overrides all updates about earlier instances. The instance number is fsynced
//! before use, so it is never reused.
//!
//! For example, a member rejoins as instance 2 in these steps:
//!
//! 1. It fsyncs the instance number 2.
//! 2. It sends JOIN to a *seed*, a member whose address is in the configuration. This request says
//!    that the member is alive in incarnation 0 of instance 2.
//! 3. The seed answers with WELCOME, which holds the seed's membership list. The update about the
//!    new instance then spreads by gossip.
//!
//! The joining member needs the seed's list, because a member loses its membership list in a crash.
//! The seed addresses survive a crash, because they are part of the configuration.

use super::Order;
use super::gossip::Update;
use super::member::{Member, Phase};
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::{Message, Note, Source, Timer};
use super::probe_order::pick;
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::NodeId;
use std::rc::Rc;

/// Number of members that a leaving member notifies.
const LEAVE_FANOUT: usize = 3;
/// Number of seed nodes that a joining member contacts.
const SEEDS: u16 = 3;

impl Handler<'_, '_> {
    pub(super) fn boot(&mut self) {
        match self.member.phase {
            Phase::In => self.start_probing(),
            // All-to-all heartbeats have no join protocol.
            _ if self.config().probe == Order::Everybody => self.start_probing(),
            _ => {
                self.line(Line::WasDown);
                if self.line(Line::NewInstance) {
                    self.persist_new_instance();
                } else {
                    // With the `new-instance` rule off, the member reuses its old instance number.
                    self.start_instance(self.member.generation_on_disk);
                }
            }
        }
    }

    /// Notifies a few members, which gossip the departure, and then stops. If all notifications are
    /// lost, the member is declared dead like any other silent member.
    pub(super) fn leave(&mut self) {
        if self.member.phase != Phase::In {
            return self.note(Note::Idle);
        }
        let living = match self.config().probe {
            Order::Everybody => Vec::new(),
            Order::RoundRobin | Order::Random => self.member.living(),
        };
        let (io, of) = (&mut *self.io, self.member.incarnation);
        let notified = pick(living, LEAVE_FANOUT, |sides| io.roll(sides));
        self.note(Note::Leaves { told: notified.clone() });
        for to in notified {
            self.send(to, Message::Leave { of });
        }
        self.member.phase = Phase::Out;
        for timer in [Timer::Period, Timer::Answer] {
            self.disarm(timer);
        }
        self.member.probe = None;
        let suspects = std::mem::take(&mut self.member.suspicions);
        suspects.keys().for_each(|who| self.disarm(Timer::Suspicion(*who)));
    }

    /// Rejoins after leaving, in the same way as after a crash.
    pub(super) fn join(&mut self) {
        if self.member.phase != Phase::Out {
            return self.note(Note::Idle);
        }
        let me = self.io.me();
        let (generation, pending_generation) =
            (self.member.generation_on_disk, self.member.generation_in_writing);
        let mut member = match self.config().probe {
            Order::Everybody => Member::founder(me, self.config().members),
            Order::RoundRobin | Order::Random => Member::restarted(generation),
        };
        member.generation_in_writing = pending_generation;
        *self.member = member;
        self.boot();
    }

    pub(super) fn on_leave(&mut self, who: NodeId, of: Incarnation) {
        self.apply_update(
            Update { about: who, status: MemberStatus::left(of), by: who },
            Source::Itself,
        );
    }

    /// Starts the fsync of a new instance number, unless one is already in progress.
    pub(super) fn persist_new_instance(&mut self) {
        if self.member.generation_in_writing.is_some() {
            return;
        }
        let generation = self.member.generation_on_disk + 1;
        self.member.generation_in_writing = Some(generation);
        self.io.force(u64::from(generation));
    }

    /// Starts running under the instance number `generation`, which is already on disk.
    pub(super) fn start_instance(&mut self, generation: u32) {
        self.member.generation_on_disk = generation;
        self.member.generation_in_writing = None;
        let of = Incarnation { generation, number: 0 };
        self.member.incarnation = of;
        self.line(Line::JoinAgain);
        self.note(Note::Begins { of });
        match self.member.phase {
            Phase::Starting => self.contact_seed(0),
            _ => self.gossip_alive(),
        }
    }

    /// Sends a join request to the next seed. `attempts` is the number of requests sent so far.
    /// After trying every seed twice, the member starts a new group.
    pub(super) fn contact_seed(&mut self, attempts: u32) {
        let seeds = self.seeds();
        if attempts >= 2 * seeds.len() as u32 {
            self.note(Note::Founds);
            return self.start_probing();
        }
        self.member.phase = Phase::Joining(attempts + 1);
        let seed = seeds[attempts as usize % seeds.len()];
        self.note(Note::Seeks { seed });
        let of = self.member.incarnation;
        self.send(seed, Message::Join { of });
        let period = self.config().period;
        self.arm(Timer::Join, period);
    }

    /// Returns the seed nodes: the members with the lowest ids, excluding this member.
    pub(super) fn seeds(&self) -> Vec<NodeId> {
        let all = (0..self.config().members).map(NodeId).filter(|id| *id != self.io.me());
        all.take(usize::from(SEEDS)).collect()
    }

    pub(super) fn on_join(&mut self, who: NodeId, of: Incarnation) {
        self.line(Line::JoinAgain);
        self.apply_update(
            Update { about: who, status: MemberStatus::alive(of), by: who },
            Source::Joins,
        );
        let me = (self.io.me(), MemberStatus::alive(self.member.incarnation));
        let others = self.member.roster.iter().map(|(id, status)| (*id, *status));
        let others = others.filter(|(id, _)| *id != who);
        let roster = std::iter::once(me).chain(others).collect();
        self.send(who, Message::Welcome { roster });
    }

    pub(super) fn on_welcome(&mut self, by: NodeId, entries: &[(NodeId, MemberStatus)]) {
        self.line(Line::JoinAgain);
        self.disarm(Timer::Join);
        let current_period = self.member.periods;
        for (id, status) in entries {
            Rc::make_mut(&mut self.member.roster).insert(*id, *status);
            if status.is_living() {
                Rc::make_mut(&mut self.member.attended).insert(*id, current_period);
            }
        }
        self.note(Note::Joined { known: entries.len() as u32 });
        for (id, _) in entries.iter().filter(|(_, status)| status.state == State::Suspect) {
            self.start_suspicion(*id, by);
        }
        self.gossip_alive();
        self.start_probing();
    }
}
