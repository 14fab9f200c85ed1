//! The record of a run that no node can see: every vote that was ever accepted, and the paint on
//! each car. The guarantees, the metrics and the scene read it.

use crate::engine::ballot::{Car, FIRST_CAR, Paint, Vote};
use crate::engine::message::Note;
use lesson::kit::history::DisplayOnly;
use sim::fault::AppliedMessageFault;
use sim::{MessageFault, MessageName, NodeId, Renaming, SortedMap, SortedSet, Time};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct CarHistory {
    pub(crate) proposed: SortedSet<Paint>,
    /// The acceptors of each vote, including those that have since overwritten or forgotten it.
    pub(crate) votes: SortedMap<Vote, SortedSet<NodeId>>,
    /// Mia's half, and Tom's.
    pub(crate) halves: [Option<Paint>; 2],
}

static UNTOUCHED: CarHistory =
    CarHistory { proposed: SortedSet::new(), votes: SortedMap::new(), halves: [None; 2] };

impl CarHistory {
    /// Returns the lowest vote for `color` that `q2` acceptors have accepted.
    pub(crate) fn choice(&self, color: Paint, q2: u16) -> Option<Vote> {
        self.with_quorum(q2).find(|vote| vote.color == color)
    }

    /// Returns the [choice](Self::choice) of each color that has one.
    pub(crate) fn choices(&self, q2: u16) -> Vec<Vote> {
        Paint::ALL.into_iter().filter_map(|color| self.choice(color, q2)).collect()
    }

    /// Returns the color that is chosen for a proposal of `robot`: its own, or else one that it has
    /// adopted and got accepted by `q2` acceptors.
    pub(crate) fn chosen_for(&self, robot: NodeId, own_color: Paint, q2: u16) -> Option<Paint> {
        let adopted = || self.with_quorum(q2).find(|vote| vote.ballot.owner() == robot);
        self.choice(own_color, q2).or_else(adopted).map(|vote| vote.color)
    }

    fn with_quorum(&self, q2: u16) -> impl Iterator<Item = Vote> {
        self.votes.iter().filter(move |(_, voters)| voters.len() >= q2.into()).map(|it| *it.0)
    }

    /// Returns the votes that `acceptor` has ever accepted, lowest first.
    pub(crate) fn votes_of(&self, acceptor: NodeId) -> impl Iterator<Item = Vote> {
        self.votes.iter().filter(move |(_, voters)| voters.contains(&acceptor)).map(|it| *it.0)
    }

    pub(crate) fn is_ruined(&self) -> bool {
        matches!(self.halves, [Some(rear), Some(front)] if rear != front)
    }

    /// Whether both halves have the same color.
    pub(crate) fn is_finished(&self) -> bool {
        matches!(self.halves, [Some(rear), Some(front)] if rear == front)
    }
}

/// The figures of a run so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) ballots: u32,
    pub(crate) adoptions: u32,
    pub(crate) finished_cars: u32,
    pub(crate) ruined_cars: u32,
    /// The times at which any vote first had 1 acceptor, 2 acceptors, and so on.
    pub(crate) quorum_times: Vec<Time>,
    pub(crate) last_painted: Option<Time>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    pub(crate) cars: SortedMap<Car, CarHistory>,
    /// The car whose record changed last. No other can have a new violation.
    pub(crate) changed_car: Car,
    /// The robot that gave up last.
    pub(crate) gave_up: Option<NodeId>,
    pub(crate) tally: DisplayOnly<Tally>,
    /// The message faults whose messages may still be in flight.
    message_faults: DisplayOnly<Vec<AppliedMessageFault>>,
}

impl History {
    pub(crate) fn car(&self, car: Car) -> &CarHistory {
        self.cars.get(&car).unwrap_or(&UNTOUCHED)
    }

    /// Returns the car in the scene: the highest one for which a robot has proposed.
    pub(crate) fn current_car(&self) -> Car {
        self.cars.last_key_value().map_or(FIRST_CAR, |(car, _)| *car)
    }

    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: Note) {
        match note {
            Note::Proposes(request, color) => {
                self.change(request.number).proposed.insert(color);
            }
            Note::Accepted(vote) => self.accept(now, who, vote),
            Note::Painted(vote) => self.paint(now, who, vote),
            Note::GaveUp(_) => self.gave_up = Some(who),
            Note::Started(..) => self.tally.0.ballots += 1,
            Note::Adopted(..) => self.tally.0.adoptions += 1,
            _ => {}
        }
    }

    fn change(&mut self, car: Car) -> &mut CarHistory {
        self.changed_car = car;
        self.cars.entry(car).or_default()
    }

    fn accept(&mut self, now: Time, acceptor: NodeId, vote: Vote) {
        let voters = self.change(vote.ballot.car).votes.entry(vote).or_default();
        voters.insert(acceptor);
        if voters.len() > self.tally.0.quorum_times.len() {
            self.tally.0.quorum_times.push(now);
        }
    }

    fn paint(&mut self, now: Time, robot: NodeId, vote: Vote) {
        let car = vote.ballot.car;
        self.change(car).halves[robot.index()] = Some(vote.color);
        self.tally.0.finished_cars += u32::from(self.car(car).is_finished());
        self.tally.0.ruined_cars += u32::from(self.car(car).is_ruined());
        self.tally.0.last_painted = Some(now);
    }

    pub(crate) fn record_message_fault(&mut self, now: Time, disturbance: &AppliedMessageFault) {
        self.message_faults.0.retain(|earlier| earlier.arrives_at >= Some(now));
        self.message_faults.0.push(*disturbance);
    }

    pub(crate) fn is_delayed(&self, message: MessageName) -> bool {
        let mut faults = self.message_faults.0.iter();
        faults.any(|it| it.name == message && matches!(it.fault, MessageFault::Delay(_)))
    }

    pub(crate) fn rename(&mut self, names: &Renaming) {
        for car in self.cars.values_mut() {
            car.votes.values_mut().for_each(|voters| names.rename_set(voters));
        }
    }
}
