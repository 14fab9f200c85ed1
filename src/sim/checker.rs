//! The world out of time: every enabled event next. Finds the shortest run that breaks a property.
//!
//! Breadth-first over the same [`World::apply`] the simulation uses. Messages may arrive in any
//! order and timers go off at any moment, so whatever is proved here holds for every timing.
//!
//! [`World::apply`]: super::World::apply

use super::fault::Fault;
use super::protocol::{Effect, Protocol, Routine};
use super::search::letter::{Letter, add, take};
pub use super::search::{Explored, Move, Search, Violation};
use super::search::{Local, Place, Recalling, Space, Start, worked_out};
use super::sorted::SortedMap;
use super::time::{NodeId, Time};
use super::world::{Applied, Event, Status};
use std::rc::Rc;

/// What shall be explored, and how far.
#[derive(Clone, Debug)]
pub struct Checker<P: Protocol> {
    /// The protocol.
    pub protocol: P,
    /// What people ask for, each once, in this order but at any moment.
    pub commands: Vec<(NodeId, P::Command)>,
    /// Where it begins, other than at the start: what has happened before, move by move, each by
    /// its [`Move::code`] or in the words of [`Move::words`]. It uses up nothing of what is bounded
    /// below.
    pub opening: &'static [&'static str],
    /// At most so many crashes in all.
    pub crashes: u8,
    /// At most so many crashes of one node.
    pub crashes_each: u8,
    /// At most so many restarts in all.
    pub restarts: u8,
    /// At most so many messages lost.
    pub drops: u8,
    /// At most so many messages doubled.
    pub duplicates: u8,
    /// What becomes of a message that has arrived.
    pub mail: Mail,
    /// Whether timers may go off.
    pub timers: bool,
    /// At most so many timers go off in all; what they repeat for ever would have no end.
    pub timeouts: u8,
    /// Give up after so many distinct states.
    pub states_max: u32,
}

/// What becomes of a message that has arrived.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Mail {
    /// It is gone. What is lost or doubled is counted.
    Taken,
    /// It may arrive again at any time, as what was once sent always may: any loss, any number of
    /// copies, any delay. Makes finite what timers repeat for ever. Nothing ever falls quiet.
    Kept,
}

/// What is on its way from whom to whom, and how often.
type Letters<P> = SortedMap<Letter<<P as Protocol>::Message>, u8>;

type State<P> = Place<P, Letters<P>, Spent>;

/// What has been used up.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Spent {
    commands: u8,
    crashes: u8,
    /// Of each node, where that is bounded.
    crashed: SortedMap<NodeId, u8>,
    restarts: u8,
    drops: u8,
    duplicates: u8,
    /// Where that is bounded.
    timeouts: u8,
}

impl<P: Protocol> Checker<P> {
    /// No faults, timers on, a million states.
    pub fn new(protocol: P, commands: Vec<(NodeId, P::Command)>) -> Self {
        Checker {
            protocol,
            commands,
            opening: &[],
            crashes: 0,
            crashes_each: u8::MAX,
            restarts: 0,
            drops: 0,
            duplicates: 0,
            mail: Mail::Taken,
            timers: true,
            timeouts: u8::MAX,
            states_max: 1_000_000,
        }
    }

    /// Every state to which the opening leads from `start`, with its moves.
    ///
    /// # Panics
    /// When a move of it is not possible where it stands.
    fn opened(&self, start: State<P>) -> Vec<Start<Self>> {
        let any = u8::MAX;
        let free =
            Checker { crashes: any, restarts: any, drops: any, timeouts: any, ..self.clone() };
        let mut all = vec![(Vec::new(), start)];
        for code in self.opening {
            let mut next = Vec::new();
            for (mut ways, state) in all {
                let mut moves = free.moves(&state).into_iter();
                let way = moves.find(|way| {
                    let protocol = &self.protocol;
                    way.code(protocol) == *code || way.words(protocol) == *code
                });
                let way = way.unwrap_or_else(|| panic!("now there is no move {code}"));
                let states = free.successors(&state, &way);
                ways.push(way);
                next.extend(states.into_iter().map(|state| (ways.clone(), state)));
            }
            all = next;
        }
        for (_, state) in &mut all {
            let commands = state.rest.commands;
            *state.rest_mut() = Spent { commands, ..Spent::default() };
        }
        all
    }

    /// Books what `event` uses up.
    fn spend(&self, spent: &mut Rc<Spent>, event: &Event<P>) {
        match event {
            Event::Command { .. } => Rc::make_mut(spent).commands += 1,
            Event::Timer { .. } if self.timeouts < u8::MAX => Rc::make_mut(spent).timeouts += 1,
            Event::Fault(Fault::Crash(node)) => {
                let spent = Rc::make_mut(spent);
                spent.crashes += 1;
                if self.crashes_each < u8::MAX {
                    *spent.crashed.entry(*node).or_insert(0) += 1;
                }
            }
            Event::Fault(Fault::Restart(_)) => Rc::make_mut(spent).restarts += 1,
            _ => {}
        }
    }

    /// Explores; judges the properties in `only`, or every promised one when it is empty.
    pub fn explore(&self, only: &[&str]) -> Explored<P> {
        Search::new(Recalling::new(self.clone()), only).finish()
    }
}

impl<P: Protocol> Space for Checker<P> {
    type Protocol = P;
    type Mail = Letters<P>;
    type Rest = Spent;

    fn protocol(&self) -> &P {
        &self.protocol
    }

    fn starts(&self) -> Vec<Start<Self>> {
        let start = Place::start(&self.protocol);
        let all = self.successors(&start, &Move::Event(Event::Start));
        all.into_iter().flat_map(|state| self.opened(state)).collect()
    }

    /// A timer that comes round for ever is waiting.
    fn is_idle(&self, way: &Move<P>) -> bool {
        let Move::Event(Event::Timer { timer, .. }) = way else { return false };
        self.protocol.background(Routine::Timer(timer))
    }

    fn states_max(&self) -> u32 {
        self.states_max
    }

    fn moves(&self, state: &State<P>) -> Vec<Move<P>> {
        let (world, spent) = (&state.world, &state.rest);
        let mut moves = Vec::with_capacity(2 * (state.mail.len() + world.slots().len()));
        if let Some((node, command)) = self.commands.get(usize::from(spent.commands))
            && world.is_up(*node)
        {
            let command = command.clone();
            moves.push(Move::Event(Event::Command { node: *node, command }));
        }
        for letter in state.mail.keys() {
            let (from, to, ref message) = **letter;
            moves.push(Move::Event(Event::Deliver { from, to, message: message.clone() }));
            if spent.drops < self.drops {
                moves.push(Move::Drop(from, to, message.clone()));
            }
            if spent.duplicates < self.duplicates {
                moves.push(Move::Duplicate(from, to, message.clone()));
            }
        }
        for (id, seat) in (0..).map(NodeId).zip(world.slots()) {
            if let Some(token) = seat.forcing.front() {
                moves.push(Move::Event(Event::Forced { node: id, token: *token }));
            }
            let may_go_off = self.timers && spent.timeouts < self.timeouts;
            let timers = seat.timers.iter().filter(|_| may_go_off);
            moves.extend(timers.map(|t| Move::Event(Event::Timer { node: id, timer: *t })));
            let mine = spent.crashed.get(&id).copied().unwrap_or(0);
            let may_crash = spent.crashes < self.crashes && mine < self.crashes_each;
            if may_crash && seat.status != Status::Down {
                moves.push(Move::Event(Event::Fault(Fault::Crash(id))));
            }
            if spent.restarts < self.restarts && seat.status == Status::Down {
                moves.push(Move::Event(Event::Fault(Fault::Restart(id))));
            }
        }
        moves
    }

    fn successors(&self, state: &State<P>, way: &Move<P>) -> Vec<State<P>> {
        worked_out(self, state, way)
    }
}

impl<P: Protocol> Local for Checker<P> {
    /// Requests come in one order, so a clock that tells the later one makes no more states.
    fn when(&self, state: &State<P>, way: &Move<P>) -> Time {
        match way {
            Move::Event(Event::Command { .. }) if self.protocol.goes_by_clocks() => {
                Time(state.rest.commands.into())
            }
            _ => Time(0),
        }
    }

    fn spends(&self, way: &Move<P>, _: &Applied<P>) -> bool {
        !matches!(way, Move::Event(Event::Deliver { .. } | Event::Forced { .. }))
    }

    /// Takes what has arrived out of the mail, and puts in what was sent then.
    fn post(&self, state: &mut State<P>, way: &Move<P>, applied: &Applied<P>) {
        match way {
            Move::Drop(from, to, message) => {
                take(state.mail_mut(), |letter| letter.is(*from, *to, message));
                state.rest_mut().drops += 1;
            }
            Move::Duplicate(from, to, message) => {
                add(state.mail_mut(), Letter::new(*from, *to, message));
                state.rest_mut().duplicates += 1;
            }
            Move::Event(event) => self.spend(&mut state.rest, event),
            Move::Tick(_) => unreachable!("here no time passes"),
        }
        if let (Move::Event(Event::Deliver { from, to, message }), Mail::Taken) = (way, self.mail) {
            take(state.mail_mut(), |letter| letter.is(*from, *to, message));
        }
        for (from, effect) in &applied.effects {
            if let Effect::Send { to, message } = effect {
                let key = Letter::new(*from, *to, message);
                match self.mail {
                    Mail::Kept if state.mail.contains_key(&key) => {}
                    Mail::Taken | Mail::Kept => add(state.mail_mut(), key),
                }
            }
        }
    }
}
