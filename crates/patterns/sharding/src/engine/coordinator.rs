//! The coordinator, which adds and removes storage nodes one at a time. It rejects an invalid
//! change, such as removing the last node, and says why.
//!
//! For each change, it publishes a new version of the map that assigns carts to nodes. The change
//! is finished once every node of the old and the new map has reported `Done`.

use super::algorithm::Line;
use super::message::{Change, Command, Message, Note, Timer};
use super::placement::{APP, Map, NodeSet};
use crate::{Io, Sharding};
use sim::Input;
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Coordinator {
    pub(crate) map: Map,
    /// The nodes that have not yet reported `Done` for the current `map`.
    pub(crate) pending: NodeSet,
    /// The changes that wait for the current one to finish. They survive a crash.
    pub(crate) changes: VecDeque<Change>,
}

impl Coordinator {
    pub(crate) fn new(map: Map) -> Coordinator {
        Coordinator { map, pending: NodeSet::default(), changes: VecDeque::new() }
    }

    pub(crate) fn step(&mut self, store: &Sharding, input: Input<Sharding>, io: &mut Io<'_>) {
        match input {
            Input::Boot if !self.pending.is_empty() => {
                if !self.changes.is_empty() {
                    io.note(Note::KeptChanges(self.changes.len() as u32));
                }
                store.arm_resend(io);
            }
            Input::Command(Command::Change(change)) => {
                io.line(Line::OnChange);
                if !self.pending.is_empty() && io.line(Line::OneAtATime) {
                    self.changes.push_back(change);
                    io.note(Note::Postponed(change));
                } else {
                    self.begin(store, change, io);
                }
            }
            Input::Message { from, message: Message::Done { version } } => {
                io.line(Line::OnDone);
                if version == self.map.version && self.pending.contains(from) {
                    self.pending = self.pending.without(from);
                    self.finish_if_done(store, io);
                }
            }
            Input::Message { from, message: Message::GetMap } => {
                io.line(Line::OnGetMap);
                io.send(from, Message::NewMap(self.map));
            }
            Input::Timer(Timer::Resend) => {
                io.line(Line::Resend);
                self.send_map(store, io);
            }
            _ => {}
        }
    }

    fn begin(&mut self, store: &Sharding, change: Change, io: &mut Io<'_>) {
        let previous = self.map.nodes;
        let nodes = match change {
            Change::Join(node) if previous.contains(node) => Err("it is in the map already"),
            Change::Leave(node) if !previous.contains(node) => Err("it is not in the map"),
            Change::Leave(_) if previous.len() == 1 => Err("the carts need at least one node"),
            Change::Join(node) => Ok(previous.with(node)),
            Change::Leave(node) => Ok(previous.without(node)),
        };
        let nodes = match nodes {
            Ok(nodes) => nodes,
            Err(why) => return io.note(Note::Rejected(change, why)),
        };
        io.line(Line::SendMap);
        self.map = Map { version: self.map.version + 1, nodes, previous };
        self.pending = self.map.involved();
        io.note(Note::Published(self.map));
        // The app server is told only once. If that message is lost, the app server gets the new
        // map later, in a node's `Moved` reply or by asking for it.
        io.send(APP, Message::NewMap(self.map));
        self.send_map(store, io);
    }

    fn send_map(&self, store: &Sharding, io: &mut Io<'_>) {
        store.arm_resend(io);
        for node in self.pending.iter() {
            io.send(node, Message::NewMap(self.map));
        }
    }

    fn finish_if_done(&mut self, store: &Sharding, io: &mut Io<'_>) {
        if self.pending.is_empty() {
            io.disarm(Timer::Resend);
            io.note(Note::Finished(self.map));
        }
        while self.pending.is_empty()
            && let Some(change) = self.changes.pop_front()
        {
            self.begin(store, change, io);
        }
    }
}
