//! The replicated state machine. Sensor readings, alerts and resets change the factory machine, and
//! repeated requests are recognized. Each measured quantity has a unit, an initial value and a
//! threshold. A reading above the threshold slows the machine down.
//!
//! Every node applies the same requests in the same order, so all nodes reach the same state. Each
//! request carries a sequence number from its client. The session table keeps each client's last
//! sequence number and reply, so that a duplicate request is applied only once (Ongaro 2014, 6.3).

use super::voters::{HashIfSet, Voters};
use crate::text;
use sim::NodeId;
use sim::sorted::SortedMap;

/// The machine's operating state.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// Running normally.
    #[default]
    Running,
    /// Running slowly, because a reading is above its limit.
    Slowed,
    /// Stopped by an alert, until an operator resets it.
    ShutDown,
}

/// A quantity that a sensor measures.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quantity {
    /// In degrees Celsius.
    Temperature,
    /// In millimeters per second.
    Vibration,
    /// In kilowatts.
    Energy,
}

/// All measured quantities, in the order in which readings are stored.
pub(crate) const QUANTITIES: [Quantity; 3] =
    [Quantity::Temperature, Quantity::Vibration, Quantity::Energy];

impl Quantity {
    /// Returns the name used in links and sentences.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Quantity::Temperature => "temperature",
            Quantity::Vibration => "vibration",
            Quantity::Energy => "energy",
        }
    }

    /// Returns the unit symbol.
    pub(crate) fn unit(self) -> &'static str {
        match self {
            Quantity::Temperature => "°C",
            Quantity::Vibration => "mm/s",
            Quantity::Energy => "kW",
        }
    }

    /// Returns the threshold above which the machine slows down.
    pub(crate) fn limit(self) -> i32 {
        match self {
            Quantity::Temperature => 80,
            Quantity::Vibration => 7,
            Quantity::Energy => 50,
        }
    }
}

/// An operation that a client requests.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Records a sensor reading.
    Reading(Quantity, i32),
    /// "High Temperature Alert": shuts the machine down.
    Alert,
    /// An operator's command to start the machine again.
    Reset,
    /// Reads the state. Reads change nothing and are not logged.
    Read,
}

/// A client request as stored in the log.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// The client that sent it.
    pub(crate) client: NodeId,
    /// The client's sequence number, starting at 1.
    pub(crate) sequence: u32,
    /// The operation.
    pub(crate) ask: Action,
}

/// The machine's observable state, which is the reply to every request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct View {
    /// The operating state.
    pub(crate) status: Status,
    /// The last readings, in the order of [`QUANTITIES`].
    pub(crate) readings: [i32; 3],
    /// Number of alerts applied.
    pub(crate) alerts: u32,
}

impl Default for View {
    fn default() -> View {
        View { status: Status::Running, readings: [20, 2, 30], alerts: 0 }
    }
}

impl View {
    /// Returns the last reading of `quantity`.
    pub(crate) fn reading(&self, quantity: Quantity) -> i32 {
        self.readings[quantity as usize]
    }

    /// Describes the first part of this view that differs from `other`, trying the status, then the
    /// readings, then the number of alerts.
    pub(crate) fn describe_difference(&self, other: &View) -> String {
        let differs = |quantity: &Quantity| self.reading(*quantity) != other.reading(*quantity);
        match QUANTITIES.into_iter().find(differs) {
            _ if self.status != other.status => self.status.to_string(),
            Some(quantity) => Action::Reading(quantity, self.reading(quantity)).to_string(),
            None => text::alerts(self.alerts),
        }
    }

    /// Returns the state after applying `action`.
    pub(crate) fn after(mut self, action: Action) -> View {
        match action {
            Action::Reading(quantity, value) => self.readings[quantity as usize] = value,
            Action::Alert => {
                self.alerts += 1;
                self.status = Status::ShutDown;
            }
            Action::Reset => self.status = Status::Running,
            Action::Read => {}
        }
        if self.status != Status::ShutDown {
            let high = QUANTITIES.iter().any(|quantity| self.reading(*quantity) > quantity.limit());
            self.status = if high { Status::Slowed } else { Status::Running };
        }
        self
    }
}

/// A client's session: its last applied request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Session {
    /// The request's sequence number.
    pub(crate) sequence: u32,
    /// The cached reply.
    pub(crate) answer: View,
}

/// A change of the machine's status, to be published to the event stream.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transition {
    /// Index of the log entry that caused the change.
    pub(crate) index: u32,
    /// The new status.
    pub(crate) status: Status,
}

/// Whether a request is new or a duplicate.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Occurrence {
    /// The request is applied for the first time.
    First,
    /// The request is a duplicate and changes nothing.
    Again,
}

/// The state that every node builds by applying log entries.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Machine {
    /// The observable state.
    pub(crate) view: View,
    /// The session table.
    pub(crate) sessions: SortedMap<NodeId, Session>,
    /// Every transition, oldest first. The event stream numbers them from 1.
    pub(crate) transitions: Vec<Transition>,
    /// The set of voting nodes after the last applied membership change. It is kept here so that
    /// snapshots include it. `None` before the first membership change.
    pub(crate) voters: HashIfSet<Option<Voters>>,
}

impl Machine {
    /// Whether the client's request with this sequence number has been applied.
    pub(crate) fn has_applied(&self, client: NodeId, sequence: u32) -> bool {
        self.sessions.get(&client).is_some_and(|session| session.sequence >= sequence)
    }

    /// Applies `request`, which is at log index `index`, without checking for duplicates.
    pub(crate) fn apply(&mut self, index: u32, request: Request) {
        let before = self.view.status;
        self.view = self.view.after(request.ask);
        if self.view.status != before {
            self.transitions.push(Transition { index, status: self.view.status });
        }
        let session = Session { sequence: request.sequence, answer: self.view };
        self.sessions.insert(request.client, session);
    }
}
