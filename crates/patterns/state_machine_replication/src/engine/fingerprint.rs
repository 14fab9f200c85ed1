//! Lists which fields of a node's state go into a run's digest. The digest is the hash of the run's
//! events and node states.
//!
//! Shared links contain a digest. If the field lists below changed, the digests in existing links
//! would no longer match. So do not list a new struct field here. Put a new enum variant at the end
//! of its list.

use super::lease::Lease;
use super::log::{Entry, Log, Payload, Position};
use super::lost_entries::{RECHECK_ROUND, is_recheck};
use super::machine::{Action, Machine, Quantity, Request, Session, Status, Transition, View};
use super::message::{Item, Message, Snapshot};
use super::rules::{Answer, Round};
use super::state::{
    Client, Disk, Health, LeaderState, Node, Operators, Peer, PendingRead, PendingRequest,
    ProbeSent, ProgressState, Role, Server, Stream, Subscriber, Subscription, Write,
};
use super::voters::{Change, Changes, HashIfSet, Learner, Voters};
use sim::NodeId;
use sim::fingerprint::{Fingerprint, fingerprints};
use sim::search::FastHasher;

fingerprints! {
    enum Node {
        Server(server), Sensor(client), Stream(stream), Database(subscriber), Operators(operators)
    }
    struct Client { sequence, open, queue, leader, told }
    struct Operators { client, subscriber }
    struct Stream { items, transitions, reports, subscribers }
    struct Subscriber { wants, next, last }
    struct Log { base, entries }
    struct Snapshot { last, machine }
    struct Disk { term, vote, log, snapshot, health, lost, reports }
    struct Write { term, vote, snapshot, from, entries }
    enum Message {
        Vote { term, last, round },
        Voted { term, answer, round },
        Append { term, prev, entries, commit, round },
        Accepted { term, matched, round },
        Rejected { term, at, hint, round },
        Install { term, snapshot, round },
        Request { sequence, ask },
        Reply { sequence, view },
        Redirect { sequence, leader },
        Publish { first, transitions },
        Published { next },
        Report { number },
        Reported { number },
        Subscribe { next },
        Unsubscribe,
        Event { number, item },
        Taken { next },
        Noted { wants },
        Reconfigure { change },
    }
    enum Role { Follower(leader), PreCandidate(votes), Candidate(votes), Leader(lead), Halted }
    struct Machine { view, sessions, transitions, voters }
    struct PendingRequest { sequence, ask, tries }
    enum Action { Reading(sensed, value), Alert, Reset, Read }
    struct View { status, readings, alerts }
    enum Item { Transition(transition), Unreadable(node) }
    enum Subscription { Events, Nothing }
    struct Position { term, index }
    struct Entry { term, what }
    enum Health { Sound, Damaged }
    enum Round { Pre, Real }
    enum Answer { Yes, No }
    struct Transition { index, status }
    enum Change { Add(node), Remove(node) }
    struct LeaderState { peers, round, reads, taken, published, changes, lease }
    struct Session { sequence, answer }
    struct Voters { 0 }
    enum Quantity { Temperature, Vibration, Energy }
    enum Status { Running, Slowed, ShutDown }
    enum Payload { Noop, Apply(request), Voters(voters) }
    struct Peer { next, matched, pace, round, heard }
    struct PendingRead { client, sequence, index, round }
    struct Request { client, sequence, ask }
    struct Changes { queue, learner }
    struct Lease { rounds, until }
    enum ProgressState { Probe(sent), Stream, Snapshot(index) }
    struct Learner { node, round, until, began, matched, since }
    enum ProbeSent { Yes, No }
}

impl Fingerprint for Server {
    fn feed(&self, hasher: &mut FastHasher) {
        (self.term, self.vote, &self.log, &self.snapshot).feed(hasher);
        (&self.disk, &self.writing, self.unsaved, self.saved).feed(hasher);
        with_equal_rechecks(&self.waiting).feed(hasher);
        with_equal_rechecks(&self.later).feed(hasher);
        (&self.role, self.commit, self.applied, &self.machine).feed(hasher);
        (self.waits_since, self.heard, &self.restarted).feed(hasher);
    }
}

/// Returns `outbox` with one round for all replies to rechecks, which digests do not tell apart.
fn with_equal_rechecks(outbox: &[(NodeId, Message)]) -> Vec<(NodeId, Message)> {
    let mut outbox = outbox.to_vec();
    for (_, message) in &mut outbox {
        if let Message::Accepted { round, .. } | Message::Rejected { round, .. } = message
            && is_recheck(*round)
        {
            *round = RECHECK_ROUND;
        }
    }
    outbox
}

// Fields of type `HashIfSet` were added after links with digests had been shared. They are hashed
// only when they are not empty, so that those digests stay valid.

impl<T: Fingerprint> Fingerprint for HashIfSet<Option<T>> {
    fn feed(&self, hasher: &mut FastHasher) {
        if self.0.is_some() {
            self.0.feed(hasher);
        }
    }
}

impl Fingerprint for HashIfSet<Changes> {
    fn feed(&self, hasher: &mut FastHasher) {
        if !self.0.queue.is_empty() || self.0.learner.is_some() {
            self.0.feed(hasher);
        }
    }
}

impl Fingerprint for HashIfSet<Lease> {
    fn feed(&self, hasher: &mut FastHasher) {
        if !self.0.rounds.is_empty() || self.0.until.is_some() {
            self.0.feed(hasher);
        }
    }
}
