//! Connects the servers to the simulator (`Protocol`): passes each input to its handler, and
//! decides which state survives a crash. After losing its disk, a server switches to a new entry of
//! the version vector.

use super::algorithm::{Line, switched_off};
use super::causal_broadcast::HoldBackQueue;
use super::feed::Feed;
use super::message::{Body, Command, Message, Note, Revision, Timer};
use super::server::{Round, Server};
use super::slot::{Slot, code, server};
use crate::checks::guarantees;
use crate::checks::history::History;
use crate::{Disk, VectorClocks};
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::sorted::{SortedMap, SortedSet};
use sim::{
    Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time, VectorClock,
};

pub(crate) const SIMULATION: SimOptions<VectorClocks> = SimOptions {
    settle: |lesson| {
        lesson.gossip_period().map_or(Span(0), |period| period.times(u64::from(lesson.rounds)))
    },
    reads_seed: false,
    ..SimOptions::DEFAULT
};

impl Protocol for VectorClocks {
    type Node = Server;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let ids = (0..self.servers).map(NodeId);
        ids.map(|id| Role { code: code(id), name: server(id), kind: "server" }).collect()
    }

    fn boot(&self, me: NodeId, before: Option<&Server>) -> Server {
        let empty = || Feed::new(self.servers, self.merge);
        let Some(before) = before else {
            // Initially, every neighbor is known to have the post.
            let known = self.neighbours(me).into_iter().map(|id| (id, Revision::default()));
            return Server {
                events: VectorClock::new(),
                boots: 0,
                slot: Slot::first(me),
                feed: empty(),
                liked_here: SortedSet::new(),
                changes: 0,
                known: known.collect(),
                held: HoldBackQueue::default(),
                round: Round::Idle,
            };
        };
        let mut server = before.clone();
        server.boots = before.boots.saturating_add(1);
        server.changes = 0;
        server.known = SortedMap::new();
        server.held = HoldBackQueue::default();
        server.round = Round::Idle;
        if self.disk == Disk::Lost {
            server.feed = empty();
            server.liked_here = SortedSet::new();
            if self.is_enabled(Line::NewEntry) {
                server.slot.generation = server.slot.generation.saturating_add(1);
            }
        }
        server
    }

    fn fingerprint(node: &Server) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, server: &mut Server, input: Input<Self>, io: &mut Context<'_, Self>) {
        self.tick(server, &input, io);
        match input {
            Input::Boot if server.boots == 0 => {}
            Input::Boot => self.handle_restart(server, io),
            Input::Command(Command::Like(user)) => self.like(server, user, io),
            Input::Command(Command::DoubleLike(user)) => {
                self.like(server, user.clone(), io);
                self.like(server, user, io);
            }
            Input::Command(Command::Unlike(user)) => self.unlike(server, user, io),
            Input::Command(Command::Comment { user, text }) => {
                self.comment(server, user, text, io);
            }
            Input::Command(Command::Sync) => {
                io.line(Line::OnSync);
                self.push(server, self.neighbours(io.me()), io);
            }
            Input::Message { from, message: Message { stamp, body } } => match body {
                Body::State { feed, revision } => {
                    self.receive(server, (from, stamp.0), &feed, revision, io);
                }
                Body::Have { revision } => self.handle_ack(server, from, revision, io),
                Body::Comment(comment) => self.receive_comment(server, from, comment, io),
            },
            Input::Timer(Timer::Gossip) => {
                server.round = Round::Idle;
                io.line(Line::SendAgain);
                let behind = self.stale_neighbors(server, io.me());
                self.push(server, behind, io);
            }
            Input::Fsynced(_) => {}
        }
        self.update_gossip_timer(server, io);
    }

    fn before_notes(history: &mut History) {
        history.event_order.begin_event();
    }

    fn on_note(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    pieces::forward! { guarantees: guarantees::GUARANTEES }

    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        matches!(activity, PendingActivity::Timer(Timer::Gossip))
    }
}
