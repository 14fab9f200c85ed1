//! The state of a SWIM member, including its version number (incarnation), membership list,
//! outstanding probe, open suspicions, and the updates that it still has to gossip.

use super::gossip::Gossip;
use super::member_status::{Incarnation, MemberStatus};
use super::probe_order::Round;
use super::suspicion;
use sim::sorted::{SortedMap, SortedSet};
use sim::{LocalTime, NodeId, Span};
use std::rc::Rc;

/// A member's progress in joining the group.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// The member is writing its new instance number (`Incarnation::generation`) to disk.
    Starting,
    /// The member is waiting for a seed node to let it in. Holds the number of join requests sent.
    Joining(u32),
    /// The member is in the group.
    In,
    /// The member has left, or considers itself dead because a rule is broken.
    Out,
}

/// An outstanding probe.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Probe {
    /// The probed member.
    pub(crate) target: NodeId,
    /// The target's instance number (`Incarnation::generation`), as listed when the probe started.
    pub(crate) generation: u32,
    /// The ping's sequence number.
    pub(crate) number: u32,
    /// Whether indirect probes have been requested.
    pub(crate) route: Route,
}

/// The paths on which an ack can arrive.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Route {
    /// Only directly from the target.
    Direct,
    /// Directly, or through the members that were asked to ping the target (with a ping-req).
    Indirect,
}

/// An indirect probe that this member performs in response to a ping-req.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct IndirectProbe {
    /// The sender of the ping-req.
    pub(crate) asker: NodeId,
    /// The sequence number that `asker` expects in the relayed ack.
    pub(crate) number: u32,
    /// The protocol period in which the ping-req arrived.
    pub(crate) period: u32,
}

/// A suspicion that may still be refuted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suspicion {
    /// Start of the suspicion, on the member's monotonic clock.
    pub(crate) began: LocalTime,
    /// The members that independently suspect the target.
    pub(crate) accusers: SortedSet<NodeId>,
    /// Number of confirmations that reduce the timeout to its minimum (K in Lifeguard).
    pub(crate) wanted: u32,
    /// The minimum timeout.
    pub(crate) least: Span,
    /// The maximum timeout.
    pub(crate) most: Span,
    /// Extra time that the suspect has been given. It grows in two cases:
    ///
    /// - The timer fires late because this member was paused. The suspect gets one more period from
    ///   then, because its refutation may be among the queued messages.
    /// - A confirmation shortens the timeout so much that the deadline would be far in the past.
    ///   The timer would then seem late, as after a pause. So time is added until the deadline is
    ///   now, or is the old deadline if that is earlier.
    pub(crate) forgiven: Span,
}

impl Suspicion {
    /// Returns the number of independent confirmations, which excludes the first accuser.
    pub(crate) fn confirmations(&self) -> u32 {
        (self.accusers.len() as u32).saturating_sub(1)
    }

    /// Returns the suspicion timeout, measured from the start of the suspicion.
    pub(crate) fn timeout(&self) -> Span {
        let (wanted, least, most) = (self.wanted, self.least, self.most);
        let plain = suspicion::timeout(self.confirmations(), wanted, least, most);
        Span(plain.0.saturating_add(self.forgiven.0))
    }

    /// Returns the time remaining until the timeout.
    pub(crate) fn left(&self, now: LocalTime) -> Span {
        Span(self.timeout().0.saturating_sub(now.since(self.began).0))
    }
}

/// The state of a SWIM member.
///
/// The maps `roster` and `attended` are copy-on-write to save memory. Replay keeps many copies of
/// the state, and the maps are large: in a group of 200, every member has 199 entries in each.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// Its own incarnation.
    pub(crate) incarnation: Incarnation,
    /// The instance number (`Incarnation::generation`) on disk. It is the only state that survives
    /// a crash.
    pub(crate) generation_on_disk: u32,
    /// An instance number that is being written to the disk.
    pub(crate) generation_in_writing: Option<u32>,
    /// Its progress in joining the group.
    pub(crate) phase: Phase,
    /// The membership list: the state and incarnation of every other known member.
    pub(crate) roster: Rc<SortedMap<NodeId, MemberStatus>>,
    /// The protocol period in which each peer was last probed or heard from, as counted by
    /// `periods`.
    ///
    /// - With probes, it is the period in which this member last chose the peer as its probe
    ///   target. Until then, it is the period in which the peer was added. Only peers that are
    ///   listed as alive or suspect have an entry.
    /// - With all-to-all heartbeats, it is the period in which the peer's last heartbeat arrived.
    ///   After this member was paused, all entries are reset to the current period.
    pub(crate) attended: Rc<SortedMap<NodeId, u32>>,
    /// The round-robin order of probe targets.
    pub(crate) round: Round,
    /// Number of protocol periods started since boot.
    pub(crate) periods: u32,
    /// The deadline for the start of the next period, on the monotonic clock.
    pub(crate) due: LocalTime,
    /// The outstanding probe.
    pub(crate) probe: Option<Probe>,
    /// The indirect probes that this member performs for others, keyed by the sequence number of
    /// its own ping.
    pub(crate) indirect_probes: SortedMap<u32, IndirectProbe>,
    /// Number of pings sent.
    pub(crate) pings: u32,
    /// The updates that are waiting to be piggybacked.
    pub(crate) gossip: Gossip,
    /// The open suspicions, by suspect.
    pub(crate) suspicions: SortedMap<NodeId, Suspicion>,
}

impl Member {
    /// Creates a member of the initial group, which lists all other members as alive.
    pub(crate) fn founder(me: NodeId, members: u16) -> Member {
        let others = || (0..members).map(NodeId).filter(|id| *id != me);
        let alive = MemberStatus::alive(Incarnation::FIRST);
        Member {
            incarnation: Incarnation::FIRST,
            generation_on_disk: Incarnation::FIRST.generation,
            generation_in_writing: None,
            phase: Phase::In,
            roster: Rc::new(others().map(|id| (id, alive)).collect()),
            attended: Rc::new(others().map(|id| (id, 0)).collect()),
            round: Round::default(),
            periods: 0,
            due: LocalTime(0),
            probe: None,
            indirect_probes: SortedMap::new(),
            pings: 0,
            gossip: Gossip::default(),
            suspicions: SortedMap::new(),
        }
    }

    /// Creates a restarted member, which knows only its last instance number.
    pub(crate) fn restarted(generation_on_disk: u32) -> Member {
        let incarnation = Incarnation { generation: generation_on_disk, number: 0 };
        Member {
            incarnation,
            generation_on_disk,
            phase: Phase::Starting,
            ..Member::founder(NodeId(0), 0)
        }
    }

    /// Returns the members that are listed as alive or suspect, sorted by id.
    pub(crate) fn living(&self) -> Vec<NodeId> {
        let living = self.roster.iter().filter(|(_, status)| status.is_living());
        living.map(|(id, _)| *id).collect()
    }

    /// Returns the group size: the members listed as alive or suspect, plus this member.
    pub(crate) fn group_size(&self) -> u32 {
        1 + self.roster.values().filter(|status| status.is_living()).count() as u32
    }

    /// Returns the peer that has waited longest for a probe from this member, and the length of
    /// that wait in periods.
    pub(crate) fn longest_wait(&self) -> Option<(NodeId, u32)> {
        let waits = self.attended.iter().map(|(id, at)| (self.periods - at, *id));
        let (waited, id) = waits.max_by_key(|(waited, _)| *waited)?;
        Some((id, waited))
    }
}
