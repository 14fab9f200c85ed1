//! The state of the physical factory: whether the machine overheats, its color, and the speed of
//! its gears. Also tracks each sensor's retries, and whether the operator's last read was stale.
//! `factory.rs` and `observers.rs` draw this state.
//!
//! The simulation has no physical machine, only each node's copy of its state. This module derives
//! the physical machine from the `Note`s that the nodes have reported so far.
//!
//! A request, such as a sensor's alert, takes effect on the machine as soon as any node applies the
//! request. The machine overheats from the moment an alert is due, even if its sensor cannot send
//! it, until any alert takes effect. An alert that another sensor contradicts may be false, so it
//! shows no heat.

use crate::checks::alerts::ColdReading;
use crate::engine::machine::{Action, Occurrence, Status, View};
use crate::engine::message::{Item, Note};
use crate::story::facts::requests::{Order, action_of};
use crate::text::names;
use crate::{Raft, Replication};
use lesson::Shot;
use lesson::draw::Color;
use sim::{Span, Time};

/// The visible state of the machine, or of a node's copy of it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    Running,
    Slowed,
    Overheating,
    ShutDown,
}

impl From<Status> for Condition {
    fn from(status: Status) -> Condition {
        match status {
            Status::Running => Condition::Running,
            Status::Slowed => Condition::Slowed,
            Status::ShutDown => Condition::ShutDown,
        }
    }
}

impl Condition {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Condition::Running => names::status(Status::Running),
            Condition::Slowed => names::status(Status::Slowed),
            Condition::Overheating => "overheating",
            Condition::ShutDown => names::status(Status::ShutDown),
        }
    }

    pub(crate) fn color(self) -> Color {
        match self {
            Condition::Running => Color::Answer,
            Condition::Slowed => Color::Warn,
            Condition::Overheating => Color::Bad,
            Condition::ShutDown => Color::Ink,
        }
    }
}

/// The latest update that the operator received.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum OperatorUpdate {
    /// An event from the event stream, the node that forwards the machine's changes to subscribers.
    Event(Item),
    /// A stale reply to a read: the machine never had the reported state while the read was
    /// pending.
    Stale(Status),
    /// Two replies to one request that name different states.
    Contradiction(Status, Status),
    /// A reply.
    Reply(Status),
}

pub(super) struct FactoryState {
    view: View,
    /// The time of the alert that began the current overheating period, if there is one.
    overheating_since: Option<Time>,
    /// The duration of the last overheating period that has ended.
    pub(crate) overheated: Option<Span>,
    /// The reading that contradicts the last alert, until a reset or the next temperature.
    pub(crate) contradiction: Option<ColdReading>,
    /// The angle of the large gear, in degrees.
    pub(crate) angle: f64,
    /// The last request of each client, indexed by node id.
    pub(crate) last_request: Vec<Option<Action>>,
    /// Number of times that each client has sent its last request, indexed by node id. Following a
    /// redirect does not count.
    pub(crate) tries: Vec<u32>,
    pub(crate) update: Option<OperatorUpdate>,
}

/// Returns the first time strictly between `after` and `before` at which an alert is due.
fn alert_due(orders: &[Order], after: Option<Time>, before: Time) -> Option<Time> {
    let alerts = orders.iter().filter(|it| it.time > after && action_of(it) == Some(Action::Alert));
    alerts.filter_map(|it| it.time).min().filter(|time| *time < before)
}

impl FactoryState {
    pub(crate) fn of(raft: &Raft, shot: &Shot<'_, Raft>) -> FactoryState {
        let (node_count, operator) = (shot.world.slots().len(), raft.operators());
        let (view, last_request, tries) =
            (View::default(), vec![None; node_count], vec![0; node_count]);
        let orders = Order::all_as_listed(shot.trace);
        let mut factory = FactoryState {
            view,
            overheating_since: None,
            overheated: None,
            contradiction: None,
            angle: 0.0,
            last_request,
            tries,
            update: None,
        };
        let (mut applied, mut since) = (vec![0; node_count], Time(0));
        // For each `Status`, whether the machine has had it since the operator's last request.
        let mut had_status = [false; 3];
        let mut cold: Option<ColdReading> = None;
        let mut cooled = None;
        for (event, who, note) in shot.notes() {
            match note {
                Note::Asked { ask, .. } => {
                    factory.last_request[who.index()] = Some(*ask);
                    factory.tries[who.index()] = 1;
                    if *ask == Action::Alert {
                        let is_replicated = raft.replication == Replication::Raft;
                        factory.contradiction =
                            cold.filter(|it| is_replicated && it.sensor != *who);
                        let sent = shot.trace.record(*event).time;
                        factory
                            .overheating_since
                            .get_or_insert(alert_due(&orders, cooled, sent).unwrap_or(sent));
                    }
                    if *who == operator {
                        (had_status, factory.update) = ([false; 3], None);
                        had_status[factory.view.status as usize] = true;
                    }
                }
                Note::AsksAgain { .. } => factory.tries[who.index()] += 1,
                Note::Applied { request, turn: Occurrence::First, .. }
                    if request.sequence > applied[request.client.index()] =>
                {
                    applied[request.client.index()] = request.sequence;
                    let time = shot.trace.record(*event).time;
                    factory.turn_gears(time.since(std::mem::replace(&mut since, time)).as_ms());
                    factory.view = factory.view.after(request.ask);
                    cold = ColdReading::after(cold, *request);
                    if cold.is_none() {
                        factory.contradiction = None;
                    }
                    if request.ask == Action::Alert {
                        cooled = Some(time);
                        factory.overheated =
                            factory.overheating_since.take().map(|start| time.since(start));
                    }
                    had_status[factory.view.status as usize] = true;
                }
                Note::Answered { ask, view: View { status, .. }, .. } if *who == operator => {
                    let is_stale = *ask == Action::Read && !had_status[*status as usize];
                    factory.update =
                        Some(if is_stale { OperatorUpdate::Stale } else { OperatorUpdate::Reply }(
                            *status,
                        ));
                }
                Note::Contradicted { first, view, .. }
                    if *who == operator && first.status != view.status =>
                {
                    factory.update = Some(OperatorUpdate::Contradiction(first.status, view.status));
                }
                Note::Took { item, .. } if *who == operator => {
                    factory.update = Some(OperatorUpdate::Event(*item))
                }
                _ => {}
            }
        }
        factory.overheating_since =
            factory.overheating_since.or(alert_due(&orders, cooled, shot.now()));
        factory.turn_gears(shot.now().since(since).as_ms());
        factory
    }

    pub(crate) fn condition(&self) -> Condition {
        let is_hot = self.overheating_since.is_some() && self.contradiction.is_none();
        match self.view.status {
            Status::Running | Status::Slowed if is_hot => Condition::Overheating,
            status => status.into(),
        }
    }

    fn turn_gears(&mut self, ms: f64) {
        self.angle += match self.view.status {
            Status::Running => ms,
            Status::Slowed => ms / 4.0,
            Status::ShutDown => 0.0,
        };
    }
}
