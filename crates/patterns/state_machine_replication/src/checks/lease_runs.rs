//! The experiments that test the limits of lease reads: a slow clock, a restart and a late
//! response. Each is written as the query string of a link.
//!
//! In a lease read, the Raft leader answers without asking a majority. It trusts that no other
//! leader can be elected for a while after an acknowledged heartbeat.

/// Builds a link query with a slow leader: Node C, whose clock runs at 40%. A partition separates
/// Node C and the operators from everyone else. Node D is elected and shuts the machine down at 613
/// ms. The operators read at 625 ms.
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

/// A leader whose clock is slower than the `drift` setting allows.
pub(crate) const SLOW_LEADER: &str = slow_leader!("");
/// The same run as `SLOW_LEADER`, but `drift` allows exactly the 60% by which the clock is slow.
pub(crate) const SLOW_LEADER_ALLOWED: &str = slow_leader!("&drift=60%");
/// The same run as `SLOW_LEADER_ALLOWED`, but with the lease's safety margin switched off.
pub(crate) const SLOW_LEADER_MISTAKE: &str = slow_leader!("&drift=60%&off=lease-margin");

/// Builds a link query in which Node A has not heard from the leader, Node C, for a while. Node A
/// requests a vote from Node B, which has just acknowledged a heartbeat from Node C and then
/// restarted.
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

/// A voter restarts during a lease, and waits before it grants a vote.
pub(crate) const RESTARTED: &str = restarted!("");
/// A voter restarts during a lease, and grants a vote immediately.
pub(crate) const RESTARTED_MISTAKE: &str = restarted!("&off=wait-after-restart");

/// Builds a link query in which Node B's response to the heartbeat sent at 347 ms reaches Node C
/// only at 675 ms. By then Node A leads.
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

/// A delayed heartbeat response, with the lease measured from when the heartbeat was sent.
pub(crate) const LATE_ANSWER: &str = late_answer!("");
/// A delayed heartbeat response, with the lease wrongly measured from its arrival.
pub(crate) const LATE_ANSWER_MISTAKE: &str = late_answer!("&off=lease-start");
