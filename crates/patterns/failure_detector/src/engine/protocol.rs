//! Connects the φ accrual monitor and SWIM to the simulator. Passes each input to its node's
//! handler. Names the monitor, gateway, orchestrator and standby. Decides what survives a crash,
//! and which timers keep a run from ending.

use super::algorithm::{Line, switched_off};
use super::dispatcher::{self, Gateway, Orchestrator};
use super::gaps::Gaps;
use super::message::{
    self, Command, FIRST, GATEWAY, MONITOR, Message, Note, ORCHESTRATOR, STANDBY, Timer,
};
use super::monitor::Monitor;
use super::service::Service;
use super::swim;
use crate::checks::guarantees::GUARANTEES;
use crate::checks::history::History;
use crate::checks::swim::guarantees::SOON;
use crate::{Detector, Workload};
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{
    Context, Fault, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time, World,
};

pub use crate::FailureDetector;

pub(crate) const SIMULATION: SimOptions<FailureDetector> =
    SimOptions { settle, reads_seed: false, ..SimOptions::DEFAULT };

fn settle(lesson: &FailureDetector) -> Span {
    match lesson.detector {
        Detector::Phi => lesson.settling_time(),
        Detector::Swim => swim::settling_time(lesson),
    }
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The monitor, with its action dispatcher.
    Monitor(Monitor),
    /// The gateway that routes client traffic.
    Gateway(Gateway),
    /// The orchestrator.
    Orchestrator(Orchestrator),
    /// The standby.
    Standby,
    /// A service.
    Service(Service),
    /// A SWIM member.
    Member(swim::Member),
}

impl Protocol for FailureDetector {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        if self.detector == Detector::Swim {
            return swim::cast(self);
        }
        let role = |code: &str, name: &str, kind| Role {
            code: code.to_string(),
            name: name.to_string(),
            kind,
        };
        let mut cast = vec![
            role("M", "Monitor", "monitor"),
            role("G", "Gateway", "gateway"),
            role("O", "Orchestrator", "orchestrator"),
            role("B", "Standby", "standby"),
        ];
        let service = |id| role(&message::code(id), &message::name(id), "service");
        cast.extend(self.watched().map(service));
        cast
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match (self.detector, me, before) {
            (Detector::Swim, _, Some(Node::Member(before))) => {
                Node::Member(swim::boot(self, me, Some(before)))
            }
            (Detector::Swim, ..) => Node::Member(swim::boot(self, me, None)),
            // The monitor's open incidents (`cases`) and its count of routing orders survive a
            // crash. Its heartbeat statistics and suspicions do not.
            (_, _, Some(Node::Monitor(Monitor { cases, orders, .. }))) => Node::Monitor(Monitor {
                cases: cases.clone(),
                orders: *orders,
                ..Monitor::default()
            }),
            (_, _, Some(Node::Service(before))) => Node::Service(Service::boot(Some(before))),
            (_, _, Some(before)) => before.clone(),
            (_, MONITOR, _) => Node::Monitor(Monitor::default()),
            (_, GATEWAY, _) => Node::Gateway(Gateway::default()),
            (_, ORCHESTRATOR, _) => Node::Orchestrator(Orchestrator::default()),
            (_, STANDBY, _) => Node::Standby,
            _ => Node::Service(Service::boot(None)),
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Monitor(monitor) => self.step_monitor(monitor, input, io),
            Node::Gateway(gateway) => self.step_gateway(gateway, input, io),
            Node::Orchestrator(orchestrator) => self.step_orchestrator(orchestrator, input, io),
            Node::Standby => self.step_standby(input, io),
            Node::Service(service) => self.step_service(service, input, io),
            Node::Member(member) => {
                let input = match input {
                    Input::Boot => swim::Input::Boot,
                    Input::Message { from, message: Message::Swim(message) } => {
                        swim::Input::Message { from, message }
                    }
                    Input::Timer(Timer::Swim(timer)) => swim::Input::Timer(timer),
                    Input::Fsynced(generation) => swim::Input::Fsynced(generation),
                    Input::Command(command) => swim::Input::Command(command),
                    Input::Message { .. } | Input::Timer(_) => return,
                };
                swim::step(self, member, input, io);
            }
        }
    }

    fn on_note(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        history.record_fault(now, fault);
    }

    pieces::forward! { guarantees: GUARANTEES }

    fn delay_class(&self, message: &Message) -> usize {
        dispatcher::leg(message)
    }

    /// News that has spread too slowly stays late.
    fn may_recover_late(&self, guarantee: &'static str) -> bool {
        guarantee != SOON
    }

    /// Returns whether a pending timer or message is background activity, which does not keep a run
    /// from ending. That is everything except the one-time timers `Started`, `Awake` and `Fail`.
    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => {
                !matches!(timer, Timer::Started | Timer::Awake | Timer::Fail)
            }
            PendingActivity::Message(_) => true,
        }
    }

    fn is_background_now(&self, world: &World<Self>, _: NodeId, timer: &Timer) -> bool {
        self.is_background(PendingActivity::Timer(timer)) && !detects_crash(world, timer)
    }

    fn run_time_after_timer(
        &self,
        world: &World<Self>,
        node: NodeId,
        timer: &Timer,
    ) -> Option<Span> {
        match timer {
            // The monitor counts every silence anew after its own pause.
            Timer::Awake if node == MONITOR => Some(self.settling_time()),
            Timer::Awake => Some(self.time_to_hear()),
            _ => detects_crash(world, timer).then(|| self.time_to_replace()),
        }
    }
}

/// Returns whether `timer` makes the monitor suspect a service that has really crashed.
fn detects_crash(world: &World<FailureDetector>, timer: &Timer) -> bool {
    matches!(timer, Timer::Convict(service) if world.history().is_dead(*service))
}

impl FailureDetector {
    /// Returns whether a line of the algorithm is switched on.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Returns the node ids of the services.
    pub(crate) fn watched(&self) -> impl Iterator<Item = NodeId> + use<> {
        (FIRST..FIRST + self.services).map(NodeId)
    }
}

impl Node {
    /// Returns the monitor's state if this node is the monitor.
    pub(crate) fn monitor(&self) -> Option<&Monitor> {
        match self {
            Node::Monitor(monitor) => Some(monitor),
            _ => None,
        }
    }

    /// Returns the service's state if this node is a service.
    pub(crate) fn service(&self) -> Option<&Service> {
        match self {
            Node::Service(service) => Some(service),
            _ => None,
        }
    }
}

impl FailureDetector {
    /// Returns how long to keep running after the last intervention: long enough to detect a
    /// failure, restart the service and receive its heartbeat.
    ///
    /// The detection time is estimated from the monitor's initial gaps, plus 50%. The `probe`
    /// workload also waits for its timed crash.
    pub(crate) fn settling_time(&self) -> Span {
        let bootstrap = Gaps::around(self.heartbeat);
        let detection_us = self.crossing(&bootstrap, self.threshold()).0;
        let probe = if self.workload == Workload::Probe { self.after.0 } else { 0 };
        Span(probe + detection_us * 3 / 2 + self.time_to_replace().0)
    }

    /// Returns how long it takes to start an instance and to hear from it.
    pub(crate) fn time_to_replace(&self) -> Span {
        Span(self.start.0 + self.time_to_hear().0)
    }

    /// Returns how long it takes the monitor to hear from a service and to route its clients.
    pub(crate) fn time_to_hear(&self) -> Span {
        Span(self.heartbeat.0 * 2 + self.delay.0 * 10)
    }
}
