//! The record of what really happened in a SWIM run (the ground truth), which the guarantees and
//! metrics read. It includes the timeline of the first crash, and whether a member was still alive
//! when it was declared dead.

use super::dissemination::Dissemination;
use crate::engine::swim::member_status::{Incarnation, MemberStatus, State};
use crate::engine::swim::message::{Note, ProbeOutcome, Source};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Fault, NodeId, Span, Time};

/// The first violation of each guarantee. Some tuples start with two node ids. The first is the
/// member that violated the guarantee, and the second is the member that it was wrong about.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Violations {
    /// One member listed a peer with an incarnation that the peer had not reached. The last two
    /// elements are the membership list entry and the peer's real incarnation.
    pub(crate) foreign_increment: Option<(NodeId, NodeId, MemberStatus, Incarnation)>,
    /// A member declared itself dead.
    pub(crate) declared_self_dead: Option<NodeId>,
    /// A member replaced an entry of its membership list with an older update. The last two
    /// elements are the entry before and after.
    pub(crate) stale_update: Option<(NodeId, NodeId, MemberStatus, MemberStatus)>,
    /// A member used an instance number twice: (the member, the instance number).
    pub(crate) reused_instance: Option<(NodeId, u32)>,
    /// A live member was declared dead.
    pub(crate) false_death: Option<(NodeId, NodeId)>,
    /// A member was suspected because the prober was paused.
    pub(crate) blamed_after_pause: Option<(NodeId, NodeId)>,
}

/// A crash and the timeline of its detection.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Crash {
    /// The crashed member.
    pub(crate) who: NodeId,
    /// Its instance number, which counts the member's fresh starts.
    pub(crate) generation: u32,
    /// Time of the crash.
    pub(crate) at: Time,
    /// Time of the first probe after the crash.
    pub(crate) probed: Option<Time>,
    /// Time of the first suspicion.
    pub(crate) suspected: Option<Time>,
    /// Time at which it was first declared dead.
    pub(crate) declared: Option<Time>,
    /// The time at which each member marked the crashed member as dead.
    pub(crate) learned_at: SortedMap<NodeId, Time>,
    /// The members that crashed later and may never learn of this crash.
    pub(crate) crashed_later: SortedSet<NodeId>,
}

/// The ground truth of a SWIM run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// Time of the latest note or fault.
    pub(crate) now: Time,
    /// The first violation of each guarantee.
    pub(crate) offences: Violations,
    /// The members that know that they are suspected, and have not yet refuted the suspicion.
    pub(crate) accused: SortedSet<NodeId>,
    /// The longest interval between two probes of one member by another: (the prober, the target,
    /// the number of periods).
    pub(crate) longest: Option<(NodeId, NodeId, u32)>,
    /// The shortest time that any suspect was given to refute before it was declared dead: (that
    /// time, the member that declared it dead, the suspect).
    pub(crate) shortest: Option<(Span, NodeId, NodeId)>,
    /// The first crash.
    pub(crate) crash: Option<Crash>,
    /// Number of protocol periods, summed over all members.
    pub(crate) periods: u64,
    /// Number of probes that ended with a known outcome, either answered or unanswered.
    pub(crate) judged: u64,
    /// Number of unanswered probes of undisturbed targets. A target is undisturbed if it has never
    /// had a fault, such as a crash or a pause, and has never left or rejoined.
    pub(crate) unanswered: u64,
    /// Number of suspicions caused by a failed probe.
    pub(crate) suspicions: u32,
    /// Number of refutations.
    pub(crate) refutations: u32,
    /// Number of live members that were declared dead, counting each instance once.
    pub(crate) false_deaths: u32,
    /// The progress of the news about each crashed instance that was declared dead.
    pub(crate) disseminations: Vec<Dissemination>,
    own_incarnations: SortedMap<NodeId, Incarnation>,
    /// The instances that were declared dead while they were alive: (member, instance number).
    falsely_dead: SortedSet<(NodeId, u32)>,
    /// The members that have crashed or left, and are not back in the group.
    absent: SortedSet<NodeId>,
    /// The members that have crashed, and have not started an instance since.
    without_instance: SortedSet<NodeId>,
    left: SortedSet<NodeId>,
    down: SortedMap<NodeId, Time>,
    incarnation_raised_at: SortedMap<NodeId, Time>,
    disturbed_at: SortedMap<NodeId, Time>,
    /// The last member that ignored a pause of its own, and the moment at which it did so. This
    /// happens if the `blame-no-other` rule is off, or if the pause was too short to notice.
    ignored_pause: Option<(NodeId, Time)>,
    paused: SortedSet<NodeId>,
    resumed_at: SortedMap<NodeId, Time>,
}

impl History {
    /// Records a note from `who`.
    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        self.now = now;
        match note {
            Note::Probes { target, longest, waited, last } => {
                self.periods += 1;
                self.judged += u64::from(*last != ProbeOutcome::Unknown);
                self.unanswered += u64::from(matches!(last, ProbeOutcome::Silent(who)
                        if !self.disturbed_at.contains_key(who)));
                if self.longest.is_none_or(|(.., most)| *waited > most) {
                    self.longest = Some((who, *longest, *waited));
                }
                if let Some(crash) = self.ongoing_crash(*target) {
                    crash.probed.get_or_insert(now);
                }
            }
            Note::Beats { .. } => self.record_heartbeats(who),
            Note::Learns { about, was: previous, is: entry, from } => {
                self.check_update(who, *about, *previous, *entry);
                self.record_update(now, who, *about, *previous, *entry, *from);
                self.record_knowledge(who, *about, *entry);
            }
            Note::Misses { about, .. } => {
                let of = self.own_incarnation(*about);
                self.check_blame(who, *about);
                self.record_death(who, *about, of);
                self.record_knowledge(who, *about, MemberStatus::dead(of));
            }
            Note::Accused { is: entry, .. } if entry.state == State::Suspect => {
                self.accused.insert(who);
            }
            Note::Refutes { of } => {
                self.refutations += 1;
                self.accused.remove(&who);
                self.own_incarnations.insert(who, *of);
            }
            Note::Believes => {
                self.offences.declared_self_dead.get_or_insert(who);
                self.record_absence(who);
            }
            Note::Leaves { .. } => {
                self.left.insert(who);
                self.disturbed_at.insert(who, now);
                self.record_absence(who);
            }
            Note::Begins { of } => {
                self.left.remove(&who);
                self.without_instance.remove(&who);
                if of.generation <= self.own_incarnation(who).generation {
                    self.offences.reused_instance.get_or_insert((who, of.generation));
                }
                let own = self.own_incarnation(who).max(*of);
                self.own_incarnations.insert(who, own);
            }
            // The pause has held up the ping-reqs. If the period ends now, no ack can be in time.
            Note::AsksOthers { .. } if self.resumed_at.get(&who) == Some(&now) => {
                self.ignored_pause = Some((who, now));
            }
            Note::Overlooks { .. } => self.ignored_pause = Some((who, now)),
            Note::Joined { .. } | Note::Founds => {
                self.absent.remove(&who);
                self.disturbed_at.insert(who, now);
            }
            Note::Asleep { .. } => {
                self.disturbed_at.insert(who, now);
            }
            _ => {}
        }
    }

    /// Records a fault that affects one node, such as a crash, a pause or a clock change. A link
    /// fault only advances `now`.
    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.now = now;
        let Some(who) = fault.node() else { return };
        self.disturbed_at.insert(who, now);
        match fault {
            Fault::Crash(_) => {
                self.down.insert(who, now);
                self.without_instance.insert(who);
                self.record_absence(who);
                self.accused.remove(&who);
                match &mut self.crash {
                    Some(crash) => {
                        crash.crashed_later.insert(who);
                    }
                    None => {
                        self.crash =
                            Some(Crash::new(who, self.own_incarnation(who).generation, now))
                    }
                }
            }
            Fault::Restart(_) => {
                self.down.remove(&who);
                self.paused.remove(&who);
            }
            Fault::Pause(_) => {
                self.paused.insert(who);
            }
            Fault::Resume(_) => {
                self.paused.remove(&who);
                self.resumed_at.insert(who, now);
            }
            _ => {}
        }
    }

    /// Returns the highest incarnation that `who` has announced for itself.
    pub(crate) fn own_incarnation(&self, who: NodeId) -> Incarnation {
        self.own_incarnations.get(&who).copied().unwrap_or(Incarnation::FIRST)
    }

    /// Returns the time at which `who` crashed, if it is still down.
    pub(crate) fn down_since(&self, who: NodeId) -> Option<Time> {
        self.down.get(&who).copied()
    }

    /// Returns the moment since which `watcher` has been able to detect that `who` is down, or
    /// `None` if `who` is not down. The result is the latest of these moments:
    ///
    /// - when `who` crashed,
    /// - when any member last learned a higher incarnation of `who`, and
    /// - when `watcher` was last disturbed by a fault, a detected pause or a rejoin.
    pub(crate) fn detectable_since(&self, watcher: NodeId, who: NodeId) -> Option<Time> {
        let down = self.down_since(who)?;
        let incarnation_raised_at =
            self.incarnation_raised_at.get(&who).copied().unwrap_or(Time(0));
        let disturbed_at = self.disturbed_at.get(&watcher).copied().unwrap_or(Time(0));
        Some(down.max(incarnation_raised_at).max(disturbed_at))
    }

    /// Returns the run's first crash, if it hit this instance and the member is down now.
    fn ongoing_crash(&mut self, who: NodeId) -> Option<&mut Crash> {
        let down = self.down.contains_key(&who);
        let generation = self.own_incarnation(who).generation;
        self.crash
            .as_mut()
            .filter(|crash| crash.who == who && crash.generation == generation && down)
    }

    fn check_update(
        &mut self,
        who: NodeId,
        about: NodeId,
        previous: Option<MemberStatus>,
        entry: MemberStatus,
    ) {
        let own = self.own_incarnation(about);
        if entry.incarnation > own {
            self.offences.foreign_increment.get_or_insert((who, about, entry, own));
        }
        if let Some(previous) = previous.filter(|previous| !entry.overrides(Some(*previous))) {
            self.offences.stale_update.get_or_insert((who, about, previous, entry));
        }
        if who == about && entry.state == State::Dead {
            self.offences.declared_self_dead.get_or_insert(who);
        }
    }

    fn record_update(
        &mut self,
        now: Time,
        who: NodeId,
        about: NodeId,
        previous: Option<MemberStatus>,
        entry: MemberStatus,
        from: Source,
    ) {
        if previous.is_none_or(|previous| previous.incarnation < entry.incarnation) {
            self.incarnation_raised_at.insert(about, now);
        }
        let is_own_decision = matches!(from, Source::Silence | Source::Unrefuted(_));
        if is_own_decision {
            self.check_blame(who, about);
        }
        match (entry.state, from) {
            (State::Suspect, Source::Silence) => {
                self.suspicions += 1;
                if let Some(crash) = self.ongoing_crash(about) {
                    crash.suspected.get_or_insert(now);
                }
            }
            (State::Dead, _) if is_own_decision => {
                let time_to_refute = match from {
                    Source::Unrefuted(time_to_refute) => time_to_refute,
                    _ => Span(0),
                };
                if self.shortest.is_none_or(|(least, ..)| time_to_refute < least) {
                    self.shortest = Some((time_to_refute, who, about));
                }
                self.record_death(who, about, entry.incarnation);
            }
            _ => {}
        }
    }

    /// Whether `member` is running an instance, even if it is paused.
    fn is_alive(&self, member: NodeId) -> bool {
        !self.without_instance.contains(&member) && !self.left.contains(&member)
    }

    /// Checks whether `who` accuses a running member just as it ignores its own pause.
    fn check_blame(&mut self, who: NodeId, about: NodeId) {
        let is_running = self.is_alive(about) && !self.paused.contains(&about);
        if is_running && self.ignored_pause == Some((who, self.now)) {
            self.offences.blamed_after_pause.get_or_insert((who, about));
        }
    }

    /// Records that `who` declared the given incarnation of `about` dead.
    fn record_death(&mut self, who: NodeId, about: NodeId, incarnation: Incarnation) {
        let generation = incarnation.generation;
        let is_current = self.own_incarnation(about).generation == generation;
        if is_current && self.is_alive(about) {
            self.false_deaths += u32::from(self.falsely_dead.insert((about, generation)));
            self.offences.false_death.get_or_insert((who, about));
            return;
        }
        if let Some(crash) =
            self.crash.as_mut().filter(|it| (it.who, it.generation) == (about, generation))
        {
            crash.declared.get_or_insert(self.now);
        }
        // An earlier instance has ended in a crash, unless a false death made it start over.
        let has_crashed = if is_current {
            !self.left.contains(&about)
        } else {
            !self.falsely_dead.contains(&(about, generation))
        };
        let is_same =
            |it: &Dissemination| (it.who, it.generation) == (about, generation) && !it.is_outdated;
        if has_crashed && !self.disseminations.iter().any(is_same) {
            self.disseminations.push(Dissemination::new(about, generation, self.now, &self.absent));
        }
    }

    /// Records that `who` now has `entry` about the member `about`.
    fn record_knowledge(&mut self, who: NodeId, about: NodeId, entry: MemberStatus) {
        if let Some(crash) = &mut self.crash
            && (crash.who, crash.generation) == (about, entry.incarnation.generation)
            && crash.declared.is_some()
            && entry.state == State::Dead
        {
            crash.learned_at.entry(who).or_insert(self.now);
        }
        for dissemination in &mut self.disseminations {
            if dissemination.who == about && dissemination.is_known_from(entry) {
                dissemination.stop_waiting_for(who, self.now);
            }
        }
    }

    fn record_absence(&mut self, who: NodeId) {
        self.absent.insert(who);
        for dissemination in &mut self.disseminations {
            dissemination.stop_waiting_for(who, self.now);
        }
    }

    /// Records a period of all-to-all heartbeats. They have no join, so this is how `who` returns.
    fn record_heartbeats(&mut self, who: NodeId) {
        self.periods += 1;
        self.left.remove(&who);
        self.absent.remove(&who);
        self.without_instance.remove(&who);
        for dissemination in
            self.disseminations.iter_mut().filter(|dissemination| dissemination.who == who)
        {
            dissemination.is_outdated = true;
        }
    }
}

impl Crash {
    fn new(who: NodeId, generation: u32, at: Time) -> Crash {
        Crash {
            who,
            generation,
            at,
            probed: None,
            suspected: None,
            declared: None,
            learned_at: SortedMap::new(),
            crashed_later: SortedSet::new(),
        }
    }

    /// Returns the number of periods from the crash to `time`, rounded up and at least 1.
    pub(crate) fn periods_until(&self, time: Time, period: Span) -> u64 {
        time.since(self.at).0.div_ceil(period.0).max(1)
    }
}
