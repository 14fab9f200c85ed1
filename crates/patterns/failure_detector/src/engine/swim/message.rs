//! The messages, timers and notes of SWIM members. Their wording and sizes are in
//! `text/swim/events.rs`.

use super::gossip::Update;
use super::member_status::{Incarnation, MemberStatus};
use sim::{NodeId, Span};

/// A message between members.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A probe. `of` is the sender's incarnation.
    Ping { number: u32, of: Incarnation, updates: Vec<Update> },
    /// The reply to a ping, with the pinged member's id and incarnation. Another member may relay
    /// it.
    Ack { number: u32, by: NodeId, of: Incarnation, updates: Vec<Update> },
    /// A request to probe `target` on the sender's behalf.
    PingReq { number: u32, target: NodeId, updates: Vec<Update> },
    /// A request to join the group.
    Join { of: Incarnation },
    /// The reply to a join request, with the sender's membership list.
    Welcome { roster: Vec<(NodeId, MemberStatus)> },
    /// A notice that the sender is leaving.
    Leave { of: Incarnation },
    /// An all-to-all heartbeat.
    Heartbeat { of: Incarnation },
}

impl Message {
    /// Returns the piggybacked updates.
    pub(crate) fn updates(&self) -> &[Update] {
        match self {
            Message::Ping { updates, .. }
            | Message::Ack { updates, .. }
            | Message::PingReq { updates, .. } => updates,
            Message::Join { .. }
            | Message::Welcome { .. }
            | Message::Leave { .. }
            | Message::Heartbeat { .. } => &[],
        }
    }
}

/// A member's timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A new protocol period begins, and the previous probe is evaluated.
    Period,
    /// The direct ping has timed out, so indirect probes start.
    Answer,
    /// The suspicion timeout for the given suspect has expired.
    Suspicion(NodeId),
    /// A join request has timed out.
    Join,
}

/// The origin of a change to a membership list.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    /// This member's own probe got no ack, either directly or indirectly.
    Silence,
    /// A suspicion went unrefuted for this duration.
    Unrefuted(Span),
    /// The member that the update is about reported its own state.
    Itself,
    /// The member that the update is about asked to join.
    Joins,
    /// The update arrived as gossip from the given member.
    Told(NodeId),
    /// This member incremented another member's incarnation number. Only a deliberately broken
    /// variant of the protocol does this.
    Raised,
}

/// The outcome of a probe at the end of its period.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum ProbeOutcome {
    /// There was no probe, the probe was canceled, or the prober was paused and cannot know the
    /// outcome.
    Unknown,
    /// A direct or indirect ack arrived.
    Answered,
    /// No ack arrived from the given target.
    Silent(NodeId),
}

/// An event that a member reports during a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The member probes `target`. `longest` is the peer that has waited longest for a probe from
    /// this member, and `waited` is the length of that wait in periods. `last` is the outcome of
    /// the previous probe.
    Probes { target: NodeId, longest: NodeId, waited: u32, last: ProbeOutcome },
    /// The member got no ack and sends ping-reqs to `relays`.
    AsksOthers { target: NodeId, relays: Vec<NodeId> },
    /// The member checks whether `target` is reachable again by pinging it. The target is either
    /// listed as dead, or is a seed node that is missing from the membership list.
    LooksAgain { target: NodeId },
    /// An entry of the membership list changes.
    Learns { about: NodeId, was: Option<MemberStatus>, is: MemberStatus, from: Source },
    /// Another member confirms a suspicion. The field `left` is the time until the timeout.
    Confirmed { about: NodeId, by: NodeId, confirmations: u32, left: Span },
    /// The member learns from a peer that it is suspected or was declared dead.
    Accused { is: MemberStatus, by: NodeId },
    /// The member increments its own incarnation number.
    Refutes { of: Incarnation },
    /// The member leaves and notifies the members in `told`.
    Leaves { told: Vec<NodeId> },
    /// A command has no effect.
    Idle,
    /// The member learns that it was declared dead and stops. Only a deliberately broken variant of
    /// the protocol does this.
    Believes,
    /// The member starts a new instance, whose number is on disk.
    Begins { of: Incarnation },
    /// The member sends a join request to `seed`.
    Seeks { seed: NodeId },
    /// The member has joined, and knows this many other members.
    Joined { known: u32 },
    /// No seed answered, so the member starts a new group.
    Founds,
    /// A timer fired late, so the member concludes that it was paused and blames no other member
    /// for a missing answer. `late` is the timer's delay.
    Asleep { late: Span },
    /// The member ignores its late timer and blames other members. This happens only if the
    /// `blame-no-other` rule is off.
    Overlooks { late: Span },
    /// All-to-all: the member sends a heartbeat to every other member. `to` is the number of
    /// receivers.
    Beats { to: u32 },
    /// All-to-all: a peer has been silent for more than this many periods.
    Misses { about: NodeId, periods: u32 },
    /// All-to-all: a heartbeat arrives from a member that was declared dead.
    HearsAgain { about: NodeId },
}
