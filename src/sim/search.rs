//! Breadth first through everything that can happen: the shortest way to what is broken.
//!
//! ```text
//! Checker   messages in any order, timers at any moment        no time
//! Counted   messages and timers when they are due              time in ticks
//!     └── a Space: where it starts, what may happen next ──▶ Search
//! ```

mod index;
pub(super) mod letter;
mod parts;
mod recalling;

pub use index::hash;
pub use parts::{Place, State};
pub(super) use recalling::worked_out;
pub use recalling::{Local, Recalling};

use super::fault::Fault;
use super::protocol::{Property, Protocol, Scope, When};
use super::sorted::SortedMap;
use super::time::{NodeId, Time};
use super::world::Event;
use index::{Index, hash_of_numbers, same};
use parts::Parts;
use std::cell::LazyCell;
use std::fmt::{self, Display};
use std::hash::Hash;

/// A state in which a space starts, and the choices that led there.
pub type Start<S> = (Vec<Move<<S as Space>::Protocol>>, State<S>);

/// What can happen, one choice after the other.
pub trait Space: Sized {
    /// The protocol it happens to.
    type Protocol: Protocol;
    /// What is on its way.
    type Mail: Clone + Eq + Hash;
    /// What has been used up, and whatever else tells two states apart.
    type Rest: Clone + Eq + Hash;

    /// The protocol.
    fn protocol(&self) -> &Self::Protocol;
    /// Where it starts, after every node has booted, and the choices that led there.
    fn starts(&self) -> Vec<Start<Self>>;
    /// What may happen next, without repetition; the same, in the same order, whenever asked.
    fn moves(&self, state: &State<Self>) -> Vec<Move<Self::Protocol>>;
    /// Every state that `way` can lead to, one for each sequence of rolls.
    fn successors(&self, state: &State<Self>, way: &Move<Self::Protocol>) -> Vec<State<Self>>;
    /// Puts every state that follows from the one that is `key` into `next`; whether that one has
    /// fallen quiet.
    fn follow(&self, parts: &mut Parts<Self>, key: &[u32], next: &mut Following) -> bool {
        let state = parts.state(key);
        let moves = self.moves(&state);
        for (number, way) in (0..).zip(&moves) {
            for after in self.successors(&state, way) {
                next.add(number, &parts.number(&after, Some(key)));
            }
        }
        moves.iter().all(|way| self.is_idle(way))
    }
    /// Whether a move is no more than waiting. With nothing else left a story has fallen quiet.
    fn is_idle(&self, way: &Move<Self::Protocol>) -> bool;
    /// How many distinct states are looked at at most.
    fn states_max(&self) -> u32;
}

/// States that follow from another one, in numbers, each with the number of the move to it.
#[derive(Default)]
pub struct Following {
    moves: Vec<u32>,
    keys: Vec<u32>,
}

impl Following {
    /// Adds the state that is `key`, which may still be changed.
    fn add(&mut self, way: u32, key: &[u32]) -> &mut [u32] {
        let from = self.keys.len();
        self.moves.push(way);
        self.keys.extend(key);
        &mut self.keys[from..]
    }
}

/// One choice on a path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Move<P: Protocol> {
    /// An event of the cluster.
    Event(Event<P>),
    /// A message is lost.
    Drop(NodeId, NodeId, P::Message),
    /// A message is doubled.
    Duplicate(NodeId, NodeId, P::Message),
    /// Time passes: it is this time now.
    Tick(Time),
}

/// What was found.
#[derive(Debug)]
pub struct Explored<P: Protocol> {
    /// Distinct states seen.
    pub states: u32,
    /// The longest shortest path, in moves.
    pub depth: u32,
    /// Whether everything within the bounds was seen.
    pub complete: bool,
    /// The first promised property found broken, by a shortest path.
    pub violation: Option<Violation<P>>,
    /// The `Sometimes` properties that some state satisfies.
    pub reached: Vec<&'static str>,
}

/// A broken property and the shortest way there.
#[derive(Debug)]
pub struct Violation<P: Protocol> {
    /// The property's name.
    pub property: &'static str,
    /// What is wrong.
    pub why: String,
    /// From the start, without the booting.
    pub path: Vec<Move<P>>,
}

/// An exploration under way.
pub struct Search<S: Space> {
    space: S,
    properties: Vec<Property<S::Protocol>>,
    parts: Parts<S>,
    index: Index,
    /// The numbers of all states, one after the other.
    keys: Vec<u32>,
    known: Vec<Known>,
    starts: SortedMap<u32, Vec<Move<S::Protocol>>>,
    /// The next state to go on from.
    next: u32,
    /// How many histories have been judged: as they are numbered.
    judged: u32,
    /// Room for the states that follow from one.
    following: Following,
    /// How many distinct states are looked at at most.
    states_max: u32,
    /// What has been found so far.
    pub explored: Explored<S::Protocol>,
}

/// How a state was met first.
struct Known {
    /// Of which state, and by which of its moves; `None` for a start.
    from: Option<(u32, u32)>,
    depth: u32,
}

impl<S: Space> Search<S> {
    /// An exploration of `space` at its start; judges the properties in `only`, or every promised
    /// one when it is empty.
    pub fn new(space: S, only: &[&str]) -> Self {
        let mut properties = space.protocol().properties();
        properties.retain(|property| match only {
            [] => (property.promised)(space.protocol()).is_ok(),
            _ => only.contains(&property.name),
        });
        let explored =
            Explored { states: 0, depth: 0, complete: true, violation: None, reached: Vec::new() };
        let starts = space.starts();
        let mut search = Search {
            states_max: space.states_max(),
            parts: Parts::new(space.protocol()),
            space,
            properties,
            index: Index::default(),
            keys: Vec::new(),
            known: Vec::new(),
            starts: SortedMap::new(),
            next: 0,
            judged: 0,
            following: Following::default(),
            explored,
        };
        for (ways, state) in starts {
            search.starts.insert(search.index.len(), ways);
            let key = search.parts.number(&state, None);
            search.meet(&key, None, 0);
        }
        search
    }

    /// Looks at up to so many distinct states, whatever the space says.
    pub fn allow(&mut self, states: u32) {
        self.states_max = states;
    }

    /// Goes to the end.
    pub fn finish(mut self) -> Explored<S::Protocol> {
        while !self.go(u32::MAX) {}
        self.explored
    }

    /// Goes on until about so many more states are known; true when there is nothing left to do.
    pub fn go(&mut self, more: u32) -> bool {
        let enough = self.explored.states.saturating_add(more);
        while self.explored.violation.is_none() {
            if self.explored.states >= enough {
                return false;
            }
            let done = self.next == self.index.len();
            if self.explored.states >= self.states_max {
                self.explored.complete = done;
                return true;
            }
            if done {
                return true;
            }
            self.next += 1;
            self.go_on_from(self.next - 1);
        }
        true
    }

    fn go_on_from(&mut self, id: u32) {
        let (width, depth) = (self.parts.width(), self.known[id as usize].depth + 1);
        let mut next = std::mem::take(&mut self.following);
        let key = &self.keys[id as usize * width..][..width];
        if self.space.follow(&mut self.parts, key, &mut next) {
            self.judge(When::Finally, Scope::World, id);
        }
        for (number, key) in next.moves.drain(..).zip(next.keys.chunks(width)) {
            self.meet(key, Some((id, number)), depth);
        }
        next.keys.clear();
        self.following = next;
    }

    fn key(&self, id: u32) -> &[u32] {
        let width = self.parts.width();
        &self.keys[id as usize * width..][..width]
    }

    fn meet(&mut self, key: &[u32], from: Option<(u32, u32)>, depth: u32) {
        // Much of what may happen changes nothing.
        let is_same = from.is_some_and(|(from, _)| same(self.key(from), key));
        if is_same || self.explored.violation.is_some() {
            return;
        }
        let hash = hash_of_numbers(key);
        if self.index.find(hash, |id| same(self.key(id), key)).is_some() {
            return;
        }
        let id = self.index.add(hash);
        self.keys.extend(key);
        self.known.push(Known { from, depth });
        self.explored.states += 1;
        self.explored.depth = self.explored.depth.max(depth);
        let history = key[key.len() - 3];
        let scope = if history < self.judged { Scope::World } else { Scope::History };
        self.judged = self.judged.max(history + 1);
        self.judge(When::Always, scope, id);
    }

    /// Judges the properties that are due `when`. With a history that was met before, `scope` is
    /// the world: what looks at the history alone is judged once for every history.
    fn judge(&mut self, when: When, scope: Scope, id: u32) {
        let width = self.parts.width();
        let key = &self.keys[id as usize * width..][..width];
        let world = LazyCell::new(|| self.parts.world(key));
        for property in &self.properties {
            let due = match (property.when, when) {
                (When::Finally, When::Finally) => true,
                (When::Finally, _) | (_, When::Finally) => false,
                (When::Sometimes, _) if self.explored.reached.contains(&property.name) => false,
                _ => property.scope == Scope::World || scope == Scope::History,
            };
            if !due {
                continue;
            }
            match ((property.holds)(self.space.protocol(), &world), property.when) {
                (Ok(()), When::Sometimes) => self.explored.reached.push(property.name),
                (Err(_), When::Always) if self.may_be_restored(property.name, key) => {}
                (Err(why), When::Always | When::Finally) => {
                    let path = self.path(id);
                    let property = property.name;
                    self.explored.violation = Some(Violation { property, why, path });
                    return;
                }
                _ => {}
            }
        }
    }

    /// Whether a message in flight in the state `key` may still restore `property`.
    fn may_be_restored(&self, property: &'static str, key: &[u32]) -> bool {
        let state = self.parts.state(key);
        self.space.moves(&state).iter().any(|way| match way {
            Move::Event(Event::Deliver { to, message, .. }) => {
                self.space.protocol().may_restore(&state.world, property, *to, message)
            }
            _ => false,
        })
    }

    fn path(&self, mut id: u32) -> Vec<Move<S::Protocol>> {
        let mut path = Vec::new();
        while let Some((from, number)) = self.known[id as usize].from {
            let moves = self.space.moves(&self.parts.state(self.key(from)));
            path.push(moves.into_iter().nth(number as usize).expect("the same moves as before"));
            id = from;
        }
        path.extend(self.starts.get(&id).into_iter().flatten().rev().cloned());
        path.reverse();
        path
    }
}

impl<P: Protocol> Move<P> {
    /// The node that it concerns alone, if there is one.
    fn node(&self) -> Option<NodeId> {
        match self {
            Move::Event(event) => event.node(),
            Move::Drop(..) | Move::Duplicate(..) | Move::Tick(_) => None,
        }
    }

    /// The move by codes of nodes and the name of its message, for
    /// [openings](super::Checker::opening): `deliver.A-B.VOTE`, `drop.A-C.APPEND`, `timer.A`.
    pub fn code(&self, protocol: &P) -> String {
        let cast = protocol.cast();
        let code = |id: &NodeId| cast[id.index()].code.clone();
        let between = |what: &str, from, to, message: &dyn Display| {
            let label = message.to_string();
            let name = label.split(' ').next().unwrap_or_default();
            format!("{what}.{}-{}.{name}", code(from), code(to))
        };
        match self {
            Move::Drop(from, to, message) => between("drop", from, to, message),
            Move::Duplicate(from, to, message) => between("dup", from, to, message),
            Move::Tick(_) => "tick".to_string(),
            Move::Event(event) => match event {
                Event::Start => "start".to_string(),
                Event::Deliver { from, to, message } => between("deliver", from, to, message),
                Event::Timer { node, .. } => format!("timer.{}", code(node)),
                Event::Forced { node, .. } => format!("forced.{}", code(node)),
                Event::Command { node, .. } => format!("command.{}", code(node)),
                Event::Fault(Fault::Crash(node)) => format!("crash.{}", code(node)),
                Event::Fault(Fault::Restart(node)) => format!("restart.{}", code(node)),
                Event::Fault(fault) => format!("{fault:?}"),
            },
        }
    }

    /// The move in words, with the names of `cast`.
    pub fn words(&self, protocol: &P) -> String {
        let cast = protocol.cast();
        let name = |id: &NodeId| cast[id.index()].name.clone();
        let between = |what: &str, from, to, message: &dyn Display| {
            format!("{} → {}: {message} {what}", name(from), name(to))
        };
        match self {
            Move::Drop(from, to, message) => between("is lost", from, to, message),
            Move::Duplicate(from, to, message) => between("is doubled", from, to, message),
            Move::Tick(time) => format!("it is {time}"),
            Move::Event(event) => match event {
                Event::Start => "the cluster starts".to_string(),
                Event::Deliver { from, to, message } => between("arrives", from, to, message),
                Event::Timer { node, timer } => format!("{}, timer: {timer}", name(node)),
                Event::Forced { node, token } => format!("{}: {token} is durable", name(node)),
                Event::Command { node, command } => format!("{}: {command}", name(node)),
                Event::Fault(Fault::Crash(node)) => format!("{} crashes", name(node)),
                Event::Fault(Fault::Restart(node)) => format!("{} restarts", name(node)),
                Event::Fault(Fault::Pause(node)) => format!("{} pauses", name(node)),
                Event::Fault(Fault::Resume(node)) => format!("{} goes on", name(node)),
                Event::Fault(Fault::Clock(node, _, rate)) => {
                    let percent = f64::from(*rate) / 10_000.0;
                    format!("{}'s clock runs at {percent}%", name(node))
                }
                Event::Fault(fault) => format!("{fault:?}"),
            },
        }
    }
}

impl<P: Protocol> Display for Violation<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (count, ending) = (self.path.len(), if self.path.len() == 1 { "" } else { "s" });
        write!(f, "{} is broken after {count} move{ending}: {}", self.property, self.why)
    }
}
