//! The real boat: everyone who has a committed ticket. After a lost update, that is more than the
//! database counts.

use crate::engine::rows::{Change, Row, SEATS};
use sim::NodeId;

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Passenger {
    pub(crate) row: Row,
    /// The clerk who served them, or `None` if they were there from the start.
    pub(crate) clerk: Option<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Boat {
    /// In the order of their tickets. Only the first six have a seat.
    pub(crate) passengers: Vec<Passenger>,
}

impl Default for Boat {
    fn default() -> Boat {
        let mut boat = Boat { passengers: Vec::new() };
        for row in Row::ALL {
            boat.apply(Passenger { row, clerk: None }, Change::Set(row.first_value().unwrap_or(0)));
        }
        boat
    }
}

impl Boat {
    /// Changes the count of a row: adds passengers like `newcomer`, or removes the latest ones.
    pub(crate) fn apply(&mut self, newcomer: Passenger, change: Change) {
        let old = self.passengers.iter().filter(|it| it.row == newcomer.row).count();
        // Unlike a row, the boat has no upper limit.
        let new = match change {
            Change::Set(value) => usize::from(value),
            Change::Add(amount) => old.saturating_add_signed(amount as isize),
        };
        self.passengers.extend((old..new).map(|_| newcomer));
        let mut place = 0;
        self.passengers.retain(|passenger| {
            place += usize::from(passenger.row == newcomer.row);
            passenger.row != newcomer.row || place <= new
        });
    }

    pub(crate) fn tickets(&self) -> u32 {
        self.passengers.len() as u32
    }

    /// Returns the number of passengers without a seat.
    pub(crate) fn overbooked(&self) -> u32 {
        self.tickets().saturating_sub(SEATS.into())
    }
}
