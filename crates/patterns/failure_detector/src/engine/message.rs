//! The messages, timers, commands and notes of the heartbeat-based detector. Also defines the node
//! ids and service names such as "Service 1" and "S1". The text of the events is in
//! `text/captions.rs` and `text/notes.rs`.

use super::gaps::Gaps;
use super::swim;
use sim::{NodeId, Span};

/// The condition of a service's network connection. Messages carry it only so that the simulated
/// network can choose their delay. No node reads it.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LinkQuality {
    /// Normal delay.
    #[default]
    Calm,
    /// Every message is delayed by a fixed extra amount.
    Slow,
    /// Messages get a random extra delay, which is sometimes long.
    Jittery,
}

impl LinkQuality {
    /// Returns the index of the delay distribution (network leg) for this condition.
    pub(crate) fn leg(self) -> usize {
        match self {
            LinkQuality::Calm => 0,
            LinkQuality::Slow => 1,
            LinkQuality::Jittery => 2,
        }
    }
}

/// The server that handles a service's traffic.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Site {
    /// The service itself.
    #[default]
    Own,
    /// The standby.
    Standby,
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Service to monitor: a heartbeat. `number` is its sequence number. `generation` is the
    /// instance number, which grows with every start of the service's process.
    Heartbeat { number: u32, generation: u32, weather: LinkQuality },
    /// Monitor to gateway: route the traffic of `service` to the site `to`. `order` is the sequence
    /// number of this routing order. `Routed`, `Serve` and `Ready` carry the same number.
    Route { service: NodeId, to: Site, order: u32 },
    /// Gateway to monitor: the traffic has been moved.
    Routed { service: NodeId, to: Site, order: u32 },
    /// Gateway to standby: take over for this service.
    Serve { service: NodeId, order: u32 },
    /// Standby to gateway: the standby is ready to serve the traffic of `service`.
    Ready { service: NodeId, order: u32 },
    /// Monitor to orchestrator: replace instance `generation` of `service`, which is suspected.
    Replace { service: NodeId, generation: u32 },
    /// Orchestrator to a service's machine: run an instance with a number higher than `after`.
    Start { after: u32 },
    /// A service's machine to orchestrator: instance `generation` is running.
    Started { generation: u32, weather: LinkQuality },
    /// A message between SWIM members.
    Swim(swim::Message),
}

/// A node's timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Service: the next heartbeat is due.
    Beat,
    /// Service: its process has finished starting up.
    Started,
    /// Service or monitor: garbage collection ends.
    Awake,
    /// Service: it is time to crash. Only the `probe` workload arms this timer.
    Fail,
    /// Monitor: this service's suspicion level reaches the alert threshold.
    Alert(NodeId),
    /// Monitor: this service's suspicion level reaches the failover threshold.
    Convict(NodeId),
    /// Monitor: resend the outstanding orders for this service.
    Retell(NodeId),
    /// Orchestrator: compare this service's desired state with its reported state.
    Reconcile(NodeId),
    /// A SWIM member's timer.
    Swim(swim::Timer),
}

/// A user's command to a service, the monitor or a SWIM member.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// Stop the service's process. The machine stays up.
    Stop,
    /// Restart the service's process.
    Restore,
    /// Change the condition of the service's connection.
    Link(LinkQuality),
    /// Pause the process for a garbage collection of this duration.
    Collect(Span),
    /// SWIM: leave the group.
    Leave,
    /// SWIM: rejoin the group.
    Join,
}

/// The monitor's classification of a service.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// Suspicion is below both thresholds.
    #[default]
    Trusted,
    /// Suspicion has reached the alert threshold.
    Alerted,
    /// Suspicion has reached the failover threshold.
    Suspected,
}

/// The moment from which a silence is measured.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SilenceStart {
    /// The last heartbeat.
    Heard,
    /// The time at which the first heartbeat was due. This applies if no heartbeat has arrived
    /// since the monitor started.
    Due,
}

/// The effect of a heartbeat on the sampling window, which holds the recent gaps between
/// heartbeats.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GapHandling {
    /// This is the first heartbeat, so there is no gap yet. The window is initialized with two
    /// estimated gaps.
    Invents,
    /// The gap is added to the window.
    Learns,
    /// The gap is skipped because it contains an outage: the service was suspected or restarted.
    Outage,
    /// The gap is skipped because the monitor was paused or its clock jumped.
    Asleep,
}

/// An event that a node reports during a step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The orchestrator announces how many services it must keep up. All are up at first.
    Wanted { services: u16 },
    /// A restarted process is running, as instance `generation`.
    Started { generation: u32 },
    /// A process is being started.
    Starting { generation: u32 },
    /// A process has stopped.
    Stopped,
    /// A process pauses for `span` to collect garbage.
    Collecting { span: Span },
    /// A process resumes after garbage collection.
    Awake,
    /// The condition of the service's connection changes.
    Link { weather: LinkQuality },
    /// A command has no effect.
    Idle,
    /// The monitor accepts a heartbeat that arrived `gap` after the previous one. `newest` is the
    /// heartbeat's (instance number, sequence number), and `was` is the service's previous
    /// classification.
    Heard { service: NodeId, gap: Span, learning: GapHandling, newest: (u32, u32), was: Level },
    /// The alert threshold is reached after this silence.
    Alerted { service: NodeId, silence: Span, since: SilenceStart },
    /// The failover threshold is reached after this silence. `gaps` is the sampling window.
    Suspected { service: NodeId, silence: Span, since: SilenceStart, gaps: Gaps },
    /// The monitor detects that it was paused for `span`.
    Slept { span: Span },
    /// The monitor's clock was set back by `span`.
    SetBack { span: Span },
    /// The monitor's clock was set forward by `span`.
    SetForward { span: Span },
    /// The monitor orders a failover to the standby, or a failback to the service. `after`
    /// identifies the suspected instance. It is 0 if no heartbeat has arrived from the service.
    Orders { service: NodeId, to: Site, after: u32 },
    /// The standby is ready to take over for this service.
    Ready { service: NodeId },
    /// The gateway reroutes a service's traffic.
    Moved { service: NodeId, to: Site },
    /// The orchestrator wants an instance newer than `after` to run.
    Wants { service: NodeId, after: u32 },
    /// An event that a SWIM member reports.
    Swim(swim::Note),
}

/// The monitor. It includes the dispatcher, which orders failovers and restarts.
pub(crate) const MONITOR: NodeId = NodeId(0);
/// The gateway that routes client traffic.
pub(crate) const GATEWAY: NodeId = NodeId(1);
/// The orchestrator.
pub(crate) const ORCHESTRATOR: NodeId = NodeId(2);
/// The standby, which can take over for any service.
pub(crate) const STANDBY: NodeId = NodeId(3);
/// The node id of the first service.
pub const FIRST: u16 = 4;

/// Returns a service's code in links, such as "S1".
pub fn code(service: NodeId) -> String {
    format!("S{}", service.0 + 1 - FIRST)
}

/// Returns a service's display name, such as "Service 1".
pub fn name(service: NodeId) -> String {
    format!("Service {}", service.0 + 1 - FIRST)
}
