//! The values that the protocol works with: cars, colors, ballots and votes.

use super::cast::{MIA, TOM};
use sim::{NodeId, OpId};
use std::fmt::{self, Display};

/// The number of a car, which is an instance of Paxos.
pub type Car = u32;

pub(crate) const FIRST_CAR: Car = 1;
/// An acceptor may never forget a car, so this limit bounds its state.
pub(crate) const LAST_CAR: Car = 999;

/// Returns words such as " for car 2". Most runs have only one car, so the first gets none.
pub(crate) fn for_car(car: Car) -> String {
    if car == FIRST_CAR { String::new() } else { format!(" for car {car}") }
}

/// A color, which is the value to agree on.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Paint {
    Gold,
    Purple,
}

impl Paint {
    pub(crate) const ALL: [Paint; 2] = [Paint::Gold, Paint::Purple];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Paint::Gold => "gold",
            Paint::Purple => "purple",
        }
    }
}

impl Display for Paint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// One attempt to settle a car's color. Mia's numbers are odd, and Tom's are even.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    pub(crate) car: Car,
    pub(crate) number: u32,
}

impl Ballot {
    /// Returns the lowest ballot of `robot` whose number exceeds `floor`.
    pub(crate) fn above(floor: u32, car: Car, robot: NodeId) -> Ballot {
        let next = Ballot { car, number: floor + 1 };
        if next.owner() == robot { next } else { Ballot { car, number: floor + 2 } }
    }

    pub(crate) fn owner(self) -> NodeId {
        if self.number.is_multiple_of(2) { TOM } else { MIA }
    }

    /// Returns the request that it serves. A robot has at most one open request for a car.
    pub(crate) fn request(self) -> OpId {
        OpId { node: self.owner(), number: self.car }
    }
}

impl Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.number, for_car(self.car))
    }
}

/// A color that is proposed or accepted in a ballot. Votes compare by their ballots first.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub(crate) ballot: Ballot,
    pub(crate) color: Paint,
}

impl Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} in ballot {}", self.color, self.ballot.number)
    }
}
