//! A warehouse: it keeps the record of one item's stock and syncs it with the others.
//!
//! Records travel when somebody asks for it, and then again until each warehouse has acknowledged
//! them (Parker and others 1983, Demers and others 1987). Whoever gets a record takes it over, and
//! sends back what the other lacks. What a warehouse writes itself is in `writes.rs`.

use super::algorithm::{Line, switched_off};
use super::clerk::Clerk;
use super::guarantees;
use super::history::History;
use super::message::{By, Command, Comparison, Held, Message, Note, Revision, Shows, Timer};
use super::record::{Kind, Record, Stamped, Tag};
use super::resolve::{priority, resolve, sum_stocks};
use super::vectors::{Compare, Occurred, by_sum, occurred};
use super::version::{Value, Version, Writer, letter, warehouse};
use super::{Resolve, Scheme, VersionVectors};
use crate::sim::{
    Context, Dot, Input, Lines, NodeId, OpId, Property, Protocol, Role, Routine, SortedMap, Span,
    Time, World,
};
use std::cmp::Ordering;

/// A participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// Keeps the record.
    Warehouse(Warehouse),
    /// Works through warehouses.
    Clerk(Clerk),
}

/// A warehouse.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Warehouse {
    /// The record. On the disk.
    pub record: Record,
    /// How many writes it has coordinated. On the disk.
    pub counted: u64,
    /// How often people have asked it to write. On the disk.
    pub asked: u32,
    /// The writes of clerks that it has stored, so that none is recorded twice. On the disk.
    pub done: SortedMap<OpId, Dot>,
    /// How often it has booted again. On the disk.
    pub boots: u16,
    /// How often the record changed since the boot. In memory.
    pub changes: u32,
    /// Which of its own states each other warehouse is known to have. In memory.
    pub known: SortedMap<NodeId, Revision>,
    /// Whether the timer is armed.
    pub round: Round,
}

/// Whether a round of syncs is due.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Round {
    /// Everybody is known to have the record.
    Idle,
    /// Somebody is not, and will be told.
    Armed,
}

impl Protocol for VersionVectors {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let warehouses = self.ids().map(|id| Role {
            code: letter(id).to_string(),
            name: warehouse(id),
            kind: "warehouse",
        });
        let clerks = (1..=self.clerks).map(|number| Role {
            code: format!("K{number}"),
            name: Writer::Clerk(number).to_string(),
            kind: "clerk",
        });
        warehouses.chain(clerks).collect()
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            None if me.0 >= self.warehouses => Node::Clerk(Clerk { asked: 0, read: None }),
            None => Node::Warehouse(Warehouse {
                record: Record::new(self.warehouses, self.scheme),
                counted: 0,
                asked: 0,
                done: SortedMap::new(),
                boots: 0,
                changes: 0,
                // Everybody has the opening stock, and knows that.
                known: self.others(me).map(|id| (id, Revision::default())).collect(),
                round: Round::Idle,
            }),
            Some(Node::Clerk(clerk)) => Node::Clerk(Clerk { read: None, ..clerk.clone() }),
            Some(Node::Warehouse(before)) => Node::Warehouse(Warehouse {
                counted: if self.keeps(Line::NumberOnce) { before.counted } else { 0 },
                boots: before.boots.saturating_add(1),
                changes: 0,
                known: SortedMap::new(),
                round: Round::Idle,
                ..before.clone()
            }),
        }
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Warehouse(warehouse) => {
                self.warehouse(warehouse, input, io);
                self.tend(warehouse, io);
            }
            Node::Clerk(clerk) => self.clerk(clerk, input, io),
        }
    }

    fn remember(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    fn excuse(&self, world: &World<Self>, property: &'static str) -> Option<String> {
        guarantees::excuse(world, property)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        guarantees::all()
    }

    fn background(&self, routine: Routine<'_, Self>) -> bool {
        matches!(routine, Routine::Timer(Timer::Sync))
    }
}

impl VersionVectors {
    /// Every warehouse.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.warehouses).map(NodeId)
    }

    /// Every warehouse but this one.
    pub fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.ids().filter(move |id| *id != me)
    }

    /// Who this node is when it writes.
    pub(super) fn writer(&self, id: NodeId) -> Writer {
        match id.0.checked_sub(self.warehouses) {
            None => Writer::Warehouse(id),
            Some(number) => Writer::Clerk(number + 1),
        }
    }

    /// How often a record is sent again, if it is.
    pub(super) fn sends_again(&self) -> Option<Span> {
        self.sync.filter(|_| self.keeps(Line::SendAgain))
    }

    fn warehouse(&self, it: &mut Warehouse, input: Input<Self>, io: &mut Context<'_, Self>) {
        match input {
            Input::Boot if it.boots == 0 => {}
            Input::Boot => {
                io.line(Line::NumberOnce);
                let held = self.read_out(it, io);
                io.note(Note::Booted { held });
            }
            Input::Command(Command::Receive(pieces)) => self.move_here(it, pieces, io),
            Input::Command(Command::Ship(pieces)) => self.move_here(it, -pieces, io),
            Input::Command(Command::Read) => {
                let held = self.read_out(it, io);
                io.note(Note::Said { held });
            }
            Input::Command(Command::Sync) => {
                io.line(Line::OnSync);
                let all = self.others(io.me()).collect();
                self.push(it, all, io);
            }
            Input::Command(Command::Pick(version)) => self.pick(it, version, io),
            Input::Command(Command::Merge) => self.merge(it, io),
            Input::Command(Command::Count(stock)) => self.count(it, stock, io),
            Input::Message { from, message } => self.receive(it, from, message, io),
            Input::Timer(Timer::Sync) => {
                it.round = Round::Idle;
                io.line(Line::SendAgain);
                let behind = self.behind(it, io.me());
                self.push(it, behind, io);
            }
            Input::Command(Command::Look(_) | Command::Book(..) | Command::Forget)
            | Input::Forced(_) => {}
        }
    }

    fn receive(
        &self,
        it: &mut Warehouse,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Sync { record, revision } => {
                self.take_over(it, from, &record, io);
                if it.record == record {
                    self.acknowledge(from, revision, io);
                } else {
                    io.line(Line::SendMerged);
                    let (record, own) = (it.record.clone(), it.revision());
                    io.send(from, Message::Back { record, revision: own, heard: revision });
                }
            }
            Message::Back { record, revision, heard } => {
                it.heard(from, heard);
                self.take_over(it, from, &record, io);
                self.acknowledge(from, revision, io);
            }
            Message::Have { revision } => {
                io.line(Line::SendAgain);
                it.heard(from, revision);
            }
            Message::Look { op } => self.show(it, from, op, io),
            Message::Book { op, delta, base, context } => {
                self.book(it, from, (op, delta), base, context, io);
            }
            Message::Stock { .. } | Message::Booked { .. } => {}
        }
    }

    /// The warehouses that are not known to have this record.
    fn behind(&self, it: &Warehouse, me: NodeId) -> Vec<NodeId> {
        let now = it.revision();
        self.others(me).filter(|id| it.known.get(id) != Some(&now)).collect()
    }

    fn push(&self, it: &Warehouse, to: Vec<NodeId>, io: &mut Context<'_, Self>) {
        io.note(Note::Pushed { to: to.clone(), held: self.held(it, io.me()) });
        for id in to {
            io.send(id, Message::Sync { record: it.record.clone(), revision: it.revision() });
        }
    }

    /// Where nothing is sent again, nobody counts who has what.
    fn acknowledge(&self, from: NodeId, revision: Revision, io: &mut Context<'_, Self>) {
        if self.sends_again().is_some() {
            io.line(Line::SendAck);
            io.send(from, Message::Have { revision });
        }
    }

    /// Keeps the timer armed while somebody is behind; when all have the record there is nothing
    /// to say.
    fn tend(&self, it: &mut Warehouse, io: &mut Context<'_, Self>) {
        let Some(period) = self.sends_again() else { return };
        let next = match self.behind(it, io.me()).is_empty() {
            true => Round::Idle,
            false => Round::Armed,
        };
        match (it.round, next) {
            (Round::Idle, Round::Armed) => {
                io.arm_between(Timer::Sync, Span(period.0 / 2), Span(period.0 * 3 / 2));
            }
            (Round::Armed, Round::Idle) => io.disarm(Timer::Sync),
            _ => {}
        }
        it.round = next;
    }

    /// Takes over what another warehouse has.
    fn take_over(
        &self,
        it: &mut Warehouse,
        from: NodeId,
        theirs: &Record,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnRecord);
        let (before, had) = (it.record.clone(), it.record.dots());
        let by = self.compares(io);
        it.record.sync(theirs, by.order());
        let pruned = self.tidy(it, None, io);
        if it.record != before {
            it.changes += 1;
        }
        if it.record == *theirs {
            it.known.insert(from, it.revision());
        }
        let comparison = Comparison {
            from,
            found: compared(theirs, &before, by),
            by,
            mine: before.newness(),
            theirs: theirs.newness(),
            came: theirs.dots(),
            had,
            held: self.read_out(it, io),
        };
        self.decides(&comparison, io);
        io.note(Note::Compared(comparison));
        if it.record != before {
            pruned.into_iter().for_each(|note| io.note(note));
        }
    }

    /// By what two records are compared.
    fn compares(&self, io: &mut Context<'_, Self>) -> By {
        match self.scheme {
            Scheme::LastWriterWins => {
                io.line(Line::LaterTime);
                By::Time
            }
            Scheme::VersionVector if !io.line(Line::ByEntry) => By::Sum,
            Scheme::VersionVector => By::Vector,
            Scheme::Dotted => {
                io.line(Line::LargerEntries);
                By::Vector
            }
        }
    }

    /// Lights the lines by which it was decided what stays of two records.
    fn decides(&self, comparison: &Comparison, io: &mut Context<'_, Self>) {
        let Comparison { found, mine, theirs, came, had, held, .. } = comparison;
        match (self.scheme, found) {
            (_, Occurred::Same) => {}
            (Scheme::LastWriterWins, _) => {
                if matches!(mine, Some(Tag::Time(_))) && mine == theirs {
                    io.line(Line::BreakTies);
                }
            }
            (Scheme::VersionVector, Occurred::Concurrent) => {
                io.line(Line::KeepBoth);
            }
            (Scheme::VersionVector, _) => {
                io.line(Line::KeepNewer);
            }
            (Scheme::Dotted, _) => {
                if came.iter().chain(had).any(|dot| !held.dots.contains(dot)) {
                    io.line(Line::DropReplaced);
                }
                if comparison.is_conflict() {
                    io.line(Line::KeepBoth);
                }
            }
        }
    }

    /// What these versions come to at warehouse `me`; `None` when a person has to decide.
    pub fn value(&self, me: NodeId, versions: &[&Version]) -> Option<Value> {
        if versions.len() > 1 && !self.keeps(Line::MovementsOnce) {
            return Some(sum_stocks(self.opening, versions));
        }
        if versions.len() > 1 && !self.keeps(Line::SameForAll) {
            let own: Vec<&Version> =
                versions.iter().copied().filter(|version| version.dot.who == me).collect();
            let first = priority(&own).or_else(|| priority(versions));
            return first.map(|version| version.value.clone());
        }
        resolve(self.resolve, self.opening, versions)
    }

    /// What the record of warehouse `me` shows.
    pub fn shows(&self, it: &Warehouse, me: NodeId) -> Shows {
        let versions = it.record.versions();
        match self.value(me, &versions) {
            Some(value) => Shows::One(value.stock),
            None => Shows::Open(versions.iter().map(|version| version.value.stock).collect()),
        }
    }

    /// The record of warehouse `me` for an announcement.
    pub(super) fn held(&self, it: &Warehouse, me: NodeId) -> Held {
        let (dots, vector) = (it.record.dots(), it.record.context());
        Held { dots, vector, shows: self.shows(it, me) }
    }

    /// The same when the stock is read in a step, which finds it by a rule if there is a conflict.
    pub(super) fn read_out(&self, it: &Warehouse, io: &mut Context<'_, Self>) -> Held {
        let held = self.held(it, io.me());
        if held.dots.len() > 1 {
            io.line(self.resolution());
            io.line(Line::SameForAll);
        }
        held
    }

    /// A clerk looks at the record.
    fn show(&self, it: &Warehouse, from: NodeId, op: OpId, io: &mut Context<'_, Self>) {
        io.line(Line::OnLook);
        let versions = it.record.versions();
        let value = match self.resolve {
            Resolve::KeepSiblings if versions.len() > 1 => None,
            _ => self.value(io.me(), &versions),
        };
        let versions = versions.into_iter().cloned().collect();
        let context = it.record.context();
        io.send(from, Message::Stock { op, versions, value, context });
    }
}

/// How the record that came is related to the own one.
fn compared(theirs: &Record, mine: &Record, by: By) -> Occurred {
    let (Kind::Newest(theirs), Kind::Newest(mine)) = (&theirs.kind, &mine.kind) else {
        return by.order()(&theirs.context().counts.0, &mine.context().counts.0);
    };
    let key = |one: &Option<Stamped>| one.as_ref().map(|stamped| (stamped.at, stamped.version.dot));
    match key(theirs).cmp(&key(mine)) {
        Ordering::Less => Occurred::Before,
        Ordering::Equal => Occurred::Same,
        Ordering::Greater => Occurred::After,
    }
}

impl By {
    /// How two vectors are compared.
    fn order(self) -> Compare {
        match self {
            By::Time | By::Vector => occurred,
            By::Sum => by_sum,
        }
    }
}

impl Warehouse {
    /// The name of its present state.
    pub fn revision(&self) -> Revision {
        Revision { boots: self.boots, changes: self.changes }
    }

    /// Somebody has what was sent at that `revision`: an old one, of a state or of a life before,
    /// counts for nothing.
    fn heard(&mut self, from: NodeId, revision: Revision) {
        if revision == self.revision() {
            self.known.insert(from, revision);
        }
    }
}

impl Node {
    /// The warehouse, if it is one.
    pub fn as_warehouse(&self) -> Option<&Warehouse> {
        match self {
            Node::Warehouse(warehouse) => Some(warehouse),
            Node::Clerk(_) => None,
        }
    }
}
