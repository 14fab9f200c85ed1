//! Reads by lease: for how long a leader answers without asking anybody (Ongaro 2014, 6.4.1).
//!
//! ```text
//! leader     sends HEARTBEAT ├────────── lease ──────────┤                 on its own clock
//! follower            hears it ├────── shortest election timeout ──────┤   on its own clock
//!                                                        └─── margin ──┘
//! ```
//!
//! A node that hears a leader votes for no other one until an election timeout is over
//! (CheckQuorum), and two majorities have a node in common. So no other node can lead while the
//! lease of this one lasts, as long as no clock is slower than another by more than the bound.
//! A restarted node has forgotten whom it heard, and waits as if it had heard a leader just then.
//!
//! A step takes no time here. Where it does, a pause between the look at the lease and the answer
//! does no harm: what is answered was so at the look, and the client had asked by then. A clock
//! that stands still while its node is paused is a slow clock, and does.

use super::algorithm::Line;
use super::message::{Message, Note};
use super::rules::{self, Hears, Refusal};
use super::state::{Role, Server};
use super::{Raft, ReadsBy};
use crate::sim::{Context, LocalTime, NodeId, OpId, Span};

/// Node C leads by a clock that runs at 40 %, and is cut off with the operators. Node D is elected,
/// and has shut the machine down at 613 ms; the operators read at 625 ms.
macro_rules! slow_leader {
    ($more:literal) => {
        concat!(
            "reads=lease&latency=constant&skip=all",
            $more,
            "&do=320ms.read.OP~350ms.clock.C.0,40%~370ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~",
            "560ms.alert.S1~625ms.read.OP~900ms.heal"
        )
    };
}

/// The lease allows for less.
pub const SLOW_LEADER: &str = slow_leader!("");
/// The lease allows for just that.
pub const SLOW_LEADER_ALLOWED: &str = slow_leader!("&drift=60%");
/// The same without the margin.
pub const SLOW_LEADER_MISTAKE: &str = slow_leader!("&drift=60%&off=lease-margin");

/// Node A has not heard Node C for long. It asks Node B for its vote when that has just answered a
/// heartbeat of Node C and restarted.
macro_rules! restarted {
    ($more:literal) => {
        concat!(
            "reads=lease&nodes=3&latency=constant&skip=all",
            $more,
            "&do=290ms.read.OP~310ms.cut.C-A~604ms.crash.B~605ms.restart.B~",
            "612ms.split.C,OP.A,B,S1,S2,ES,DB~642ms.alert.S1~695ms.read.OP~900ms.heal"
        )
    };
}

/// Node B waits.
pub const RESTARTED: &str = restarted!("");
/// It votes at once.
pub const RESTARTED_MISTAKE: &str = restarted!("&off=wait-after-restart");

/// What Node B answers to a heartbeat of 347 ms reaches Node C at 675 ms, when Node A leads.
macro_rules! late_answer {
    ($more:literal) => {
        concat!(
            "reads=lease&nodes=3&latency=constant&skip=all",
            $more,
            "&do=290ms.read.OP~310ms.cut.C-A~0.delay.B-C.5.320ms~360ms.cut.C-B~360ms.cut.A-C~",
            "645ms.alert.S1~700ms.read.OP~1.1s.heal"
        )
    };
}

/// The lease counts from the heartbeat.
pub const LATE_ANSWER: &str = late_answer!("");
/// It counts from the answer.
pub const LATE_ANSWER_MISTAKE: &str = late_answer!("&off=lease-start");

/// What a leader knows of its lease.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lease {
    /// The rounds of messages that no majority has answered, the oldest first: the number of each,
    /// and what the leader's stopwatch showed when it began.
    pub rounds: Vec<(u32, LocalTime)>,
    /// What the stopwatch shows when the lease is over; `None` before the first one.
    pub until: Option<LocalTime>,
}

impl Lease {
    /// How much of it is left when the stopwatch shows `now`; `None` when it is over.
    pub fn left(&self, now: LocalTime) -> Option<Span> {
        self.until.map(|until| until.since(now)).filter(|left| left.0 > 0)
    }
}

/// How long a lease lasts: the shortest election timeout, less so many percent of it by which one
/// clock may be slower than another. The thesis divides by a bound b ≥ 1 on how much faster a
/// clock may be; `slower` is 1 − 1/b.
///
/// ```
/// use patternscope::patterns::state_machine_replication::lease::lasts;
/// use patternscope::sim::Span;
///
/// assert_eq!(lasts(Span::ms(150), 10), Span::ms(135));
/// ```
pub fn lasts(election: Span, slower: u32) -> Span {
    Span(election.0 * u64::from(100_u32.saturating_sub(slower)) / 100)
}

impl Raft {
    /// Whether leaders have leases.
    pub(super) fn leases(&self) -> bool {
        self.reads == ReadsBy::Lease
    }

    /// A majority may have answered a round of messages: then the leader has a lease from when it
    /// began that round. When the answers came says nothing, because they may be late.
    pub(super) fn renew_lease(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if !self.leases() {
            return;
        }
        let (voters, me, now) = (self.voters(s), io.me(), io.stopwatch());
        let Role::Leader(lead) = &mut s.role else { return };
        let answered = |id: NodeId| match id == me {
            true => Some(lead.round),
            false => lead.peers.get(&id).map(|peer| peer.round),
        };
        let rounds: Vec<_> = voters.iter().map(answered).collect();
        let last = rules::acknowledged(&rounds).unwrap_or(0);
        let lease = &mut lead.lease.0;
        let Some(at) = lease.rounds.iter().rposition(|(round, _)| *round <= last) else { return };
        let (_, began) = lease.rounds[at];
        lease.rounds.drain(..=at);
        io.line(Line::HoldLease);
        let from = if io.line(Line::LeaseStart) { began } else { now };
        let span = match io.line(Line::LeaseMargin) {
            true => lasts(self.election, self.drift),
            false => self.election,
        };
        let until = LocalTime(from.0.saturating_add_unsigned(span.0));
        lease.until = lease.until.max(Some(until));
    }

    /// Answers a read at once. False when the leader has no lease, or has committed no entry of its
    /// own term, so that it may not know what is committed: then it has to ask.
    pub(super) fn read_alone(
        &self,
        s: &Server,
        (client, sequence): (NodeId, u32),
        io: &mut Context<'_, Self>,
    ) -> bool {
        let left = s.lead().and_then(|lead| lead.lease.0.left(io.stopwatch()));
        let index = s.read_index().filter(|index| s.applied >= *index);
        let (Some(left), Some(index)) = (left, index) else { return false };
        io.line(Line::LeaseRead);
        io.note(Note::ReadsAlone { op: OpId { at: client, number: sequence }, index, left });
        io.send(client, Message::Reply { sequence, view: s.machine.view });
        true
    }

    /// Refuses a vote that would let a candidate win while a leader's lease relies on this node.
    ///
    /// `rules::vote` protects a leader only from later terms. But a delayed response can move a
    /// follower into the candidate's term just after it acknowledged a heartbeat.
    pub(super) fn protect_lease(&self, s: &Server, hears: Hears) -> Result<(), Refusal> {
        let is_undecided = s.vote.is_none() && matches!(s.role, Role::Follower(None));
        match hears {
            _ if !self.leases() || !is_undecided => Ok(()),
            Hears::Leader => Err(Refusal::HearsLeader),
            Hears::Forgotten => Err(Refusal::Restarted),
            Hears::Nobody => Ok(()),
        }
    }

    /// A node starts again, and has forgotten whom it heard.
    pub(super) fn forgets(&self, s: &mut Server, io: &Context<'_, Self>) {
        if self.leases() {
            s.restarted.0 = Some(io.stopwatch());
        }
    }
}
