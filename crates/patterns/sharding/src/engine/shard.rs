//! A storage node, which serves the carts that it owns and redirects requests for the others. Its
//! limit of requests per second is set here.
//!
//! When a new map gives a cart to another node, the old owner sends it there (a handoff) and keeps
//! a copy until the new owner acknowledges it. The new owner holds requests for the cart until the
//! handoff has arrived.

use super::algorithm::Line;
use super::message::{BOOK, Carts, Items, Message, Note, Request, Timer, keys};
use super::placement::{APP, COORDINATOR, Key, Map, NodeSet};
use crate::{Io, Sharding};
use sim::{Input, NodeId, SortedMap, SortedSet, Span};
use std::collections::VecDeque;
use std::rc::Rc;

/// Number of requests that a node serves in a second. The limit applies only if the `traffic`
/// setting is above 0.
pub(crate) const CAPACITY: u32 = 10;
const SERVICE_TIME: Span = Span(1_000_000 / CAPACITY as u64);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shard {
    pub(crate) map: Map,
    pub(crate) carts: Carts,
    /// The carts of unacknowledged handoffs, by receiving node and map version.
    pub(crate) outgoing: SortedMap<(NodeId, u32), Carts>,
    /// The nodes whose handoff for the current `map` has not arrived here yet.
    pub(crate) expected: NodeSet,
    /// Messages that wait for a newer map or for a cart to arrive, each with its sender. Lost in a
    /// crash.
    pub(crate) waiting: SortedSet<(NodeId, Message)>,
    /// Requests that wait to be served, each with the version of the map that routed it. Lost in a
    /// crash.
    pub(crate) queue: VecDeque<(Request, u32)>,
}

impl Shard {
    pub(crate) fn new(store: &Sharding, me: NodeId, map: Map) -> Shard {
        let book = Items::new([BOOK.to_string()].into());
        Shard {
            map,
            carts: store.hashing.owned(map.nodes, me).map(|key| (key, book.clone())).collect(),
            outgoing: SortedMap::new(),
            expected: NodeSet::default(),
            waiting: SortedSet::new(),
            queue: VecDeque::new(),
        }
    }

    pub(crate) fn restarted(&self) -> Shard {
        Shard { waiting: SortedSet::new(), queue: VecDeque::new(), ..self.clone() }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.expected.is_empty() && self.outgoing.is_empty()
    }

    /// Returns the old owner of `key`, if this node is the new owner and still lacks its handoff.
    pub(crate) fn awaited_from(&self, store: &Sharding, me: NodeId, key: Key) -> Option<NodeId> {
        if self.expected.is_empty() {
            return None;
        }
        let (from, to) = store.hashing.transfer(self.map, key)?;
        (to == me && self.expected.contains(from)).then_some(from)
    }

    /// Returns every cart on disk, including those that are being handed off.
    pub(crate) fn stored(&self) -> impl Iterator<Item = (&Key, &Items)> {
        self.carts.iter().chain(self.outgoing.values().flatten())
    }

    /// Returns the requests that wait for a handoff: the id, the cart and its old owner.
    fn held(&self, store: &Sharding, me: NodeId) -> Vec<(u32, Key, NodeId)> {
        let held = self.waiting.iter().filter_map(|(_, message)| match message {
            Message::Ask { request, version } if *version <= self.map.version => {
                Some((request.id, request.key, self.awaited_from(store, me, request.key)?))
            }
            _ => None,
        });
        held.collect()
    }

    pub(crate) fn step(&mut self, store: &Sharding, input: Input<Sharding>, io: &mut Io<'_>) {
        // One step can hold a request and then serve it, or hold it again. So report only the
        // requests that are newly held when the step is over.
        let before = self.held(store, io.me());
        self.handle(store, input, io);
        for (_, key, from) in
            self.held(store, io.me()).into_iter().filter(|it| !before.contains(it))
        {
            io.note(Note::Held { key, from });
        }
    }

    fn handle(&mut self, store: &Sharding, input: Input<Sharding>, io: &mut Io<'_>) {
        match input {
            Input::Boot if !self.outgoing.is_empty() => store.arm_resend(io),
            Input::Message { message: Message::Ask { request, version }, .. }
                if store.settings.traffic > 0 =>
            {
                io.line(Line::OnGet);
                if self.queue.is_empty() {
                    io.arm(Timer::Serve, SERVICE_TIME);
                }
                self.queue.push_back((request, version));
            }
            Input::Timer(Timer::Serve) => {
                let next = self.queue.pop_front();
                if !self.queue.is_empty() {
                    io.arm(Timer::Serve, SERVICE_TIME);
                }
                if let Some((request, version)) = next {
                    self.serve(store, request, version, io);
                }
            }
            Input::Timer(Timer::Resend) => {
                io.line(Line::Resend);
                self.send_handoffs(store, io);
            }
            Input::Message { from, message } => self.receive(store, from, message, io),
            _ => {}
        }
    }

    fn receive(&mut self, store: &Sharding, from: NodeId, message: Message, io: &mut Io<'_>) {
        match message {
            Message::Ask { request, version } => self.serve(store, request, version, io),
            Message::NewMap(map) if map.version > self.map.version => {
                self.install_map(store, map, io)
            }
            // The coordinator repeats its map because it has not received Done.
            Message::NewMap(map) if map.version == self.map.version => self.report_if_done(io),
            Message::Handoff { version, .. } if version > self.map.version => {
                io.line(Line::OnHandoff);
                self.waiting.insert((from, message));
            }
            Message::Handoff { version, carts } => self.import(store, from, version, carts, io),
            Message::Ack { version } => self.on_ack(from, version, io),
            _ => {}
        }
    }

    fn serve(&mut self, store: &Sharding, request: Request, version: u32, io: &mut Io<'_>) {
        io.line(Line::OnGet);
        let key = request.key;
        if version > self.map.version {
            io.line(Line::WaitForMap);
            self.waiting.insert((APP, Message::Ask { request, version }));
            return;
        }
        let owner = store.hashing.owner(self.map.nodes, key);
        if owner != io.me() && io.line(Line::CheckOwner) {
            io.note(Note::Redirected { key, owner });
            return io.send(APP, Message::Moved { request, map: self.map });
        }
        if self.awaited_from(store, io.me(), key).is_some() && io.line(Line::WaitForCart) {
            self.waiting.insert((APP, Message::Ask { request, version }));
            return;
        }
        if let Some(item) = &request.item {
            io.line(Line::Apply);
            Rc::make_mut(self.carts.entry(key).or_default()).insert(item.clone());
        }
        io.line(Line::Reply);
        let items = self.carts.get(&key).cloned().unwrap_or_default();
        io.send(APP, Message::Cart { request, items });
    }

    fn install_map(&mut self, store: &Sharding, map: Map, io: &mut Io<'_>) {
        io.line(Line::OnMap);
        (self.map, self.expected) = (map, NodeSet::default());
        if io.line(Line::HandOff) {
            self.plan_handoffs(store, io.me());
        }
        for (&(to, version), carts) in &self.outgoing {
            if version == map.version && !carts.is_empty() {
                io.note(Note::HandedOff { map, to, keys: keys(carts) });
            }
        }
        if !self.outgoing.is_empty() {
            io.line(Line::SendHandoff);
            self.send_handoffs(store, io);
        }
        self.report_if_done(io);
        self.retry_waiting(store, io);
    }

    /// Works out from the new map which carts this node must send, and which nodes it must receive
    /// carts from.
    fn plan_handoffs(&mut self, store: &Sharding, me: NodeId) {
        for key in store.hashing.keys.clone() {
            match store.hashing.transfer(self.map, key) {
                Some((from, to)) if to == me => self.expected = self.expected.with(from),
                Some((from, to)) if from == me => {
                    // Create the handoff even if the cart does not exist, because the new owner
                    // waits for it anyway.
                    let handoff = self.outgoing.entry((to, self.map.version)).or_default();
                    handoff.extend(self.carts.remove(&key).map(|items| (key, items)));
                }
                _ => {}
            }
        }
    }

    fn send_handoffs(&mut self, store: &Sharding, io: &mut Io<'_>) {
        store.arm_resend(io);
        for (&(to, version), carts) in &mut self.outgoing {
            io.send(to, Message::Handoff { version, carts: carts.clone() });
            if !store.is_on(Line::KeepUntilAck) && !carts.is_empty() {
                io.line(Line::KeepUntilAck);
                io.note(Note::Deleted(keys(&std::mem::take(carts))));
            }
        }
    }

    fn import(
        &mut self,
        store: &Sharding,
        from: NodeId,
        version: u32,
        carts: Carts,
        io: &mut Io<'_>,
    ) {
        io.line(Line::OnHandoff);
        let is_expected = version == self.map.version && self.expected.contains(from);
        // Import each handoff only once. A duplicate would overwrite the items added since.
        let is_checked = io.line(Line::ImportOnce);
        if is_expected || !is_checked {
            io.line(Line::Import);
            if !carts.is_empty() {
                io.note(Note::Imported(keys(&carts)));
            }
            self.carts.extend(carts);
        }
        io.line(Line::SendAck);
        io.send(from, Message::Ack { version });
        if is_expected {
            self.expected = self.expected.without(from);
            self.report_if_done(io);
            self.retry_waiting(store, io);
        }
    }

    fn on_ack(&mut self, target: NodeId, version: u32, io: &mut Io<'_>) {
        io.line(Line::KeepUntilAck);
        let Some(carts) = self.outgoing.remove(&(target, version)) else { return };
        if !carts.is_empty() {
            io.note(Note::Deleted(keys(&carts)));
        }
        if self.outgoing.is_empty() {
            io.disarm(Timer::Resend);
        }
        self.report_if_done(io);
    }

    fn report_if_done(&self, io: &mut Io<'_>) {
        if self.is_done() {
            io.line(Line::Done);
            io.send(COORDINATOR, Message::Done { version: self.map.version });
        }
    }

    /// Handles the waiting messages again, after a map or a handoff has arrived.
    fn retry_waiting(&mut self, store: &Sharding, io: &mut Io<'_>) {
        for (from, message) in std::mem::take(&mut self.waiting) {
            self.receive(store, from, message, io);
        }
    }
}
