//! What everybody's clock showed, all along a run: how each was set at the start, and every time
//! that it was set anew.
//!
//! ```text
//! Node A   ├── 100 % ──┤├────── 150 %, +2 s ──────▶      pieces; within one a clock is even
//! ```

use crate::sim::time::{Clock, NodeId, TRUE_RATE_PPM, Time};

/// A clock from an event on.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Setting {
    node: NodeId,
    from: u32,
    since: Time,
    clock: Clock,
}

/// A stretch of a run in which a clock is not touched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// The event that began it.
    pub from: u32,
    /// When it began.
    pub since: Time,
    /// When it ended; `None` with the run.
    pub until: Option<Time>,
    /// The clock.
    pub clock: Clock,
}

impl Piece {
    /// Whether the clock shows true time, and goes on doing so.
    pub fn is_true(&self) -> bool {
        self.clock.rate_ppm() == TRUE_RATE_PPM
            && i64::try_from(self.since.0) == Ok(self.clock.local(self.since).0)
    }
}

/// The clocks of a run.
#[derive(Clone, Debug, Default)]
pub struct Dials {
    /// In order of events. Who is not named has a true clock.
    settings: Vec<Setting>,
    /// To whom time matters.
    keepers: Vec<NodeId>,
}

impl Dials {
    /// From this event on the clock of `node` is so.
    pub(crate) fn set(&mut self, node: NodeId, (from, since): (u32, Time), clock: &Clock) {
        self.settings.push(Setting { node, from, since, clock: clock.clone() });
    }

    /// Time matters to these.
    pub(crate) fn kept_by(&mut self, keepers: Vec<NodeId>) {
        self.keepers = keepers;
    }

    /// The pieces of a node's clock, in order; there is at least one.
    pub fn of(&self, node: NodeId) -> Vec<Piece> {
        let piece = |from, since, clock| Piece { from, since, until: None, clock };
        let mut pieces = vec![piece(0, Time(0), Clock::default())];
        for set in self.settings.iter().filter(|set| set.node == node) {
            let last = pieces.len() - 1;
            pieces[last].until = Some(set.since);
            pieces.push(piece(set.from, set.since, set.clock.clone()));
        }
        // Of what was set at one time only the last was there for any time.
        pieces.retain(|piece| piece.until.is_none_or(|until| until > piece.since));
        pieces
    }

    /// The clock of a node after event `at`.
    pub fn after(&self, node: NodeId, at: u32) -> Clock {
        let mut set = self.settings.iter().filter(|set| set.node == node && set.from <= at);
        set.next_back().map_or_else(Clock::default, |set| set.clock.clone())
    }

    /// Whether time matters to this node: the pattern says so, or its clock was ever set.
    pub fn matters(&self, node: NodeId) -> bool {
        self.keepers.contains(&node) || self.settings.iter().any(|set| set.node == node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_there_in_pieces() {
        let (a, b) = (NodeId(0), NodeId(1));
        let mut dials = Dials::default();
        let mut clock = Clock::new(2_000, 1_500_000);
        dials.set(a, (0, Time(0)), &clock);
        clock.set(Time(400), 0, TRUE_RATE_PPM);
        dials.set(a, (7, Time(400)), &clock);
        clock.set(Time(400), -500, TRUE_RATE_PPM);
        dials.set(a, (8, Time(400)), &clock);
        let pieces = dials.of(a);
        let spans: Vec<_> = pieces.iter().map(|it| (it.from, it.since.0, it.until)).collect();
        assert_eq!(spans, [(0, 0, Some(Time(400))), (8, 400, None)]);
        assert_eq!(pieces[1].clock.local(Time(500)).0, 600 + 100 - 500);
        assert_eq!(dials.after(a, 7).offset_us(), 0);
        assert_eq!(dials.after(a, 9).offset_us(), -500);
        assert_eq!(dials.after(b, 9), Clock::default());
        assert!(dials.of(b)[0].is_true() && !pieces[0].is_true() && !pieces[1].is_true());
        dials.kept_by(vec![NodeId(2)]);
        assert!(dials.matters(a) && !dials.matters(b) && dials.matters(NodeId(2)));
    }
}
