//! A change on its way to every server, and the state that the feed shows for it: waiting for
//! gossip, in flight, or held up by a fault.

use super::wording as say;
use crate::VectorClocks;
use crate::engine::feed::Feed;
use crate::engine::message::Body;
use crate::engine::slot::{PostClock, Slot};
use crate::text::cards::has_lost_disk;
use lesson::Moment;
use lesson::live::{EntryId, Journal};
use sim::fault::MessageFault;
use sim::{Dot, NodeId, Time, VectorClock};

pub(super) type Now<'m> = Moment<'m, VectorClocks>;

#[derive(Clone)]
pub(super) enum Change {
    /// A like or an unlike.
    Click(Dot<Slot>),
    Comment(Dot<Slot>),
    /// All clicks that the servers had at the time of a repair.
    Backlog(VectorClock<Slot>),
}

impl Change {
    pub(super) fn is_in(&self, feed: &Feed) -> bool {
        match self {
            Change::Click(dot) => includes(&feed.post.clock, *dot),
            Change::Comment(dot) => feed.thread.shows(dot),
            Change::Backlog(clicks) => feed.post.clock.counts().covers(clicks),
        }
    }

    /// Whether the message `body` has something of this change that the copy `at` lacks.
    fn travels_in(&self, body: &Body, at: &Feed) -> bool {
        match (body, self) {
            _ if self.is_in(at) => false,
            (Body::State { feed, .. }, Change::Backlog(_)) => {
                !at.post.clock.counts().covers(feed.post.clock.counts())
            }
            (Body::State { feed, .. }, _) => self.is_in(feed),
            (Body::Comment(comment), Change::Comment(dot)) => comment.dot == *dot,
            _ => false,
        }
    }
}

pub(super) fn includes(clock: &PostClock, dot: Dot<Slot>) -> bool {
    clock.counts().get(dot.participant) >= dot.sequence_number
}

/// Returns the copies of the post that still exist, including those of crashed servers.
pub(super) fn copies<'m>(now: &Now<'m>) -> Vec<(NodeId, &'m Feed)> {
    let kept = now.world.nodes().filter(|(id, _)| !has_lost_disk(now.protocol, now.world, *id));
    kept.map(|(id, server)| (id, &server.feed)).collect()
}

/// A change that some server still lacks.
#[derive(Clone)]
pub(super) struct Open {
    /// Its entry in the feed. Traffic's clicks have none.
    pub(super) entry: Option<EntryId>,
    pub(super) since: Time,
    pub(super) change: Change,
    pub(super) has_met_concurrent: bool,
    /// The messages in flight that carry it to a server that lacked it.
    carriers: Vec<u32>,
    /// The pending state that the feed shows.
    state: String,
}

impl Open {
    pub(super) fn new(entry: Option<EntryId>, since: Time, change: Change) -> Open {
        let (carriers, state) = (Vec::new(), String::new());
        Open { entry, since, change, has_met_concurrent: false, carriers, state }
    }

    /// Whether it is a like or an unlike by the learner.
    pub(super) fn is_own_click(&self) -> bool {
        self.entry.is_some() && matches!(self.change, Change::Click(_))
    }

    /// Adds a sentence above the pending state.
    pub(super) fn tell(&mut self, text: &str, journal: &mut Journal) {
        journal.add_sentence(self.entry, text);
        self.state.clear();
    }

    /// Updates the pending state after a step.
    pub(super) fn follow(&mut self, now: &Now<'_>, journal: &mut Journal) {
        if self.entry.is_none() {
            return;
        }
        let is_stopped =
            matches!(now.step.message_fault, Some((_, MessageFault::Drop | MessageFault::Hold)));
        if is_stopped || now.step.event.is_some() {
            self.carriers.retain(|id| Some(*id) != now.step.envelope_index);
        }
        self.carriers.extend(now.step.sent_envelopes.iter().filter(|id| {
            let sent = &now.envelopes[**id as usize];
            self.change.travels_in(&sent.message.body, &now.world.node(sent.name.to).feed)
        }));
        let state = self.current_state(now);
        if state != self.state {
            journal.set_pending(self.entry, &state);
            self.state = state;
        }
    }

    fn current_state(&self, now: &Now<'_>) -> String {
        let (lesson, world) = (now.protocol, now.world);
        let feed = |id: NodeId| &world.node(id).feed;
        let lacks = |id: NodeId| has_lost_disk(lesson, world, id) || !self.change.is_in(feed(id));
        let mut names = self.carriers.iter().map(|id| now.envelopes[*id as usize].name);
        if names
            .any(|it| lacks(it.to) && world.is_up(it.to) && world.is_link_intact(it.from, it.to))
        {
            return say::IN_FLIGHT.to_string();
        }
        let can_help = |from: NodeId, to: NodeId| match self.change {
            Change::Backlog(_) => !feed(to).covers(feed(from), lesson.off),
            _ => !lacks(from),
        };
        let mut stopped = None;
        for to in lesson.ids().filter(|id| lacks(*id)) {
            for from in lesson.neighbours(to).into_iter().filter(|from| can_help(*from, to)) {
                match [to, from].into_iter().find(|id| !world.is_up(*id)) {
                    None if world.is_link_intact(from, to) => {
                        return say::awaits_gossip(lesson).into();
                    }
                    other => stopped = stopped.or(other),
                }
            }
        }
        match stopped.or_else(|| lesson.ids().find(|id| lacks(*id) && !world.is_up(*id))) {
            Some(id) => say::held_up_by(id, world.slot(id).status),
            None if world.cut_links().is_empty() => say::awaits_gossip(lesson).into(),
            None => say::HELD_UP_BY_SPLIT.to_string(),
        }
    }
}
