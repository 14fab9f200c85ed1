//! Finds the requests that the scene shows: the latest write and the last two reads. For each
//! request, also finds the replies that its coordinator counted.
//!
//! A coordinator forgets a request once the request is finished, so the requests cannot be read
//! from node state. This file rebuilds them from the delivered messages and from what the nodes
//! reported (their notes).

use super::cue::TWO_WRITERS;
use super::orders::{Untaken, untaken};
use crate::Quorum;
use crate::checks::history::Entry;
use crate::engine::algorithm::Line;
use crate::engine::chart::{is_add, is_chart};
use crate::engine::message::{Message, Note, OpKind};
use crate::engine::record::{Copy, Version};
use lesson::Shot;
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, OpId};

/// The progress of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum State {
    /// A write is querying for the newest version.
    Querying,
    /// The coordinator waits for replies.
    Waiting,
    /// A read writes its result back before it answers.
    WritingBack,
    Saved,
    Answered(Copy),
    TimedOut,
    /// An add is rejected, because the chart is full.
    Full,
    /// The coordinator crashed before it answered.
    Lost,
}

pub(super) struct Request {
    pub(super) op: OpId,
    pub(super) state: State,
    /// The value of a write.
    pub(super) value: String,
    /// The version of a write that has been sent.
    pub(super) version: Option<Version>,
    /// The number of replies that the request waits for.
    pub(super) needs: u16,
    /// The clinics whose replies were counted, in order of arrival. For a read, each comes with the
    /// copy that it sent.
    pub(super) counted: Vec<(NodeId, Option<Copy>)>,
    /// The replica for which each of those replies counted. A fallback node can reply for several.
    owners: Vec<NodeId>,
    /// The clinics that have acknowledged a read's write-back, in order of arrival.
    pub(super) written_back: Vec<NodeId>,
    pub(super) began: u32,
    /// The last event at which a reply could count.
    closed_at: u32,
}

pub(super) struct Requests {
    pub(super) write: Option<Request>,
    /// The request of Doctor 2: the latest read, or the latest write if both doctors write.
    pub(super) read: Option<Request>,
    pub(super) has_two_writers: bool,
    /// The second-to-last read, if it has been answered and started later than `write`.
    pub(super) earlier_read: Option<Request>,
    /// The answer to the second-to-last read, regardless of any writes.
    pub(super) previous_answer: Option<Copy>,
    /// The clinics that read repair has reached since the latest write began.
    pub(super) repaired: Vec<NodeId>,
    untaken_write: Option<Untaken>,
    untaken_read: Option<Untaken>,
}

impl Requests {
    pub(super) fn of(lesson: &Quorum, shot: &Shot<'_, Quorum>) -> Requests {
        let newest_first = || shot.notes().iter().rev().map(|(.., note)| note);
        let mut writes = newest_first().filter_map(|note| match note {
            Note::Asking { op, .. } => Some(*op),
            Note::Writing { op, value, .. }
                if !lesson.is_enabled(Line::AskFirst) && !is_add(value) =>
            {
                Some(*op)
            }
            _ => None,
        });
        let mut reads = newest_first().filter_map(|note| match note {
            Note::Reading { op, .. } => Some(*op),
            _ => None,
        });
        let rebuild = |op: Option<OpId>, kind| Some(Request::of(lesson, shot, op?, kind));
        let mut write = rebuild(writes.next(), OpKind::Write);
        let mut read = rebuild(reads.next(), OpKind::Read);
        let earlier = writes.next();
        let is_latest = |write: &Request| read.as_ref().is_none_or(|it| it.began < write.began);
        let are_adds_at_once = (earlier.zip(write.as_ref()))
            .is_some_and(|(earlier, later)| overlap(shot, [earlier, later.op]));
        let has_two_writers = are_adds_at_once && write.as_ref().is_some_and(is_latest)
            || shot.has_cue(TWO_WRITERS) && read.is_none();
        let is_saved = |write: &Request| write.state == State::Saved;
        if has_two_writers && let Some(earlier) = rebuild(earlier, OpKind::Write) {
            read = write.replace(earlier);
        } else if are_adds_at_once && write.as_ref().is_some_and(is_saved) {
            // Doctor 2 has gone on to read, and Doctor 1 still shows her own add.
            write = rebuild(earlier, OpKind::Write).filter(is_saved).or(write);
        }
        let earlier_read = rebuild(reads.next(), OpKind::Read);
        let previous_answer = earlier_read.as_ref().and_then(Request::answer).cloned();
        let earlier_read = earlier_read.filter(|earlier| {
            !has_two_writers
                && earlier.answer().is_some()
                && write.as_ref().is_none_or(|it| it.began < earlier.began)
        });
        let since = write.as_ref().map_or(0, |write| write.began);
        let recent = shot.deliveries().rev().take_while(|(event, _)| *event >= since);
        let repairs = recent.filter(|(_, sent)| matches!(sent.message, Message::Repair { .. }));
        let repaired = repairs.map(|(_, sent)| sent.to).collect();
        let untaken_write = untaken(shot, OpKind::Write, write.as_ref());
        let untaken_read = untaken(shot, OpKind::Read, read.as_ref());
        Requests {
            write,
            read,
            has_two_writers,
            earlier_read,
            previous_answer,
            repaired,
            untaken_write,
            untaken_read,
        }
    }

    pub(super) fn untaken(&self, kind: OpKind) -> Option<Untaken> {
        match kind {
            _ if self.has_two_writers => None,
            OpKind::Write => self.untaken_write,
            OpKind::Read => self.untaken_read,
        }
    }

    /// Returns the clinic of a doctor's latest request, whether or not it was taken.
    pub(super) fn clinic(&self, kind: OpKind) -> Option<NodeId> {
        let taken = self.latest(kind).map(|request| request.op.node);
        self.untaken(kind).map(|order| order.clinic).or(taken)
    }

    pub(super) fn latest(&self, kind: OpKind) -> Option<&Request> {
        match kind {
            OpKind::Write => self.write.as_ref(),
            OpKind::Read => self.read.as_ref(),
        }
    }

    /// Returns the kind (read or write) of the request that began most recently. Before any
    /// request, that is a write.
    pub(super) fn active(&self) -> OpKind {
        let began = |kind| {
            let taken = self.latest(kind).map(|request| request.began);
            self.untaken(kind).map(|order| order.event).or(taken)
        };
        if began(OpKind::Read) > began(OpKind::Write) { OpKind::Read } else { OpKind::Write }
    }
}

/// Whether both requests are adds, and the second began before the first had ended or was lost.
fn overlap(shot: &Shot<'_, Quorum>, ops: [OpId; 2]) -> bool {
    let [first, second] = ops.map(|op| &shot.world.history().entries[&op]);
    let is_running = match first.ended {
        Some((position, ..)) => second.began < position,
        None => shot.world.node(ops[0].node).ops.contains_key(&ops[0].number),
    };
    is_chart(&first.value) && is_chart(&second.value) && is_running
}

impl Request {
    fn of(lesson: &Quorum, shot: &Shot<'_, Quorum>, op: OpId, kind: OpKind) -> Request {
        let mut request = Request {
            op,
            state: State::Waiting,
            value: String::new(),
            version: None,
            needs: if kind == OpKind::Write {
                lesson.acks_needed()
            } else {
                lesson.replies_needed()
            },
            counted: Vec::new(),
            owners: Vec::new(),
            written_back: Vec::new(),
            began: u32::MAX,
            closed_at: shot.event,
        };
        for (event, _, note) in shot.notes() {
            request.apply(*event, note);
        }
        let crashes = shot
            .trace
            .fault_intervals
            .iter()
            .filter(|it| it.kind == FaultIntervalKind::Down(op.node));
        let crash =
            crashes.map(|it| it.start_event).find(|at| (request.began..=shot.event).contains(at));
        if let Some(crash) = crash.filter(|_| request.is_open()) {
            (request.state, request.closed_at) = (State::Lost, request.closed_at.min(crash));
        }
        if request.reads_first() {
            request.needs = lesson.replies_needed();
        }
        request.count_replies(
            lesson,
            shot,
            if request.reads_first() { OpKind::Read } else { kind },
        );
        if kind == OpKind::Read && lesson.write_back {
            request.count_write_back(shot);
        }
        request
    }

    fn apply(&mut self, event: u32, note: &Note) {
        let state = match note {
            Note::Reading { op, .. } if *op == self.op => State::Waiting,
            Note::Asking { op, value, .. } if *op == self.op => {
                self.value.clone_from(value);
                State::Querying
            }
            Note::Writing { op, value, version, .. } if *op == self.op => {
                (self.value, self.version) = (value.clone(), Some(*version));
                State::Waiting
            }
            Note::WritingBack { op, needs: 1.., .. } if *op == self.op => State::WritingBack,
            Note::Saved { op, .. } if *op == self.op => State::Saved,
            Note::Answered { op, copy, .. } if *op == self.op => State::Answered(copy.clone()),
            Note::Refused { op, .. } if *op == self.op && note.is_full_chart() => State::Full,
            Note::Refused { op, .. } if *op == self.op => State::TimedOut,
            _ => return,
        };
        self.began = self.began.min(event);
        if !matches!(state, State::Querying | State::Waiting) {
            self.closed_at = self.closed_at.min(event);
        }
        self.state = state;
    }

    fn count_replies(&mut self, lesson: &Quorum, shot: &Shot<'_, Quorum>, kind: OpKind) {
        let while_open = self.began..=self.closed_at;
        let recent = shot.deliveries().rev().take_while(|(event, _)| *event >= self.began);
        let recent: Vec<_> = recent.filter(|(event, _)| while_open.contains(event)).collect();
        for (_, sent) in recent.into_iter().rev() {
            let (owner, copy) = match (sent.message, kind) {
                (Message::Ack { op, owner, .. }, OpKind::Write) if *op == self.op => (*owner, None),
                (Message::Has { op, copy, .. }, OpKind::Read) if *op == self.op => {
                    (sent.from, Some(copy.clone()))
                }
                _ => continue,
            };
            let is_repeat = self.owners.contains(&owner);
            let has_room = self.counted.len() < usize::from(self.needs);
            if has_room && !(is_repeat && lesson.is_enabled(Line::CountOnce)) {
                self.counted.push((sent.from, copy));
                self.owners.push(owner);
            }
        }
    }

    fn count_write_back(&mut self, shot: &Shot<'_, Quorum>) {
        let recent = shot.deliveries().rev().take_while(|(event, _)| *event >= self.began);
        let acks = recent.filter_map(|(_, sent)| match sent.message {
            Message::Ack { op, .. } if *op == self.op => Some(sent.from),
            _ => None,
        });
        let mut clinics: Vec<NodeId> = acks.collect();
        clinics.reverse();
        self.written_back = clinics;
    }

    /// Returns the ACKs that count for a write-back in progress, in the form of `counted`.
    pub(super) fn write_back_acks(&self, lesson: &Quorum) -> Option<Vec<(NodeId, Option<Copy>)>> {
        let mut acks: Vec<(NodeId, Option<Copy>)> = Vec::new();
        for from in &self.written_back {
            if !lesson.is_enabled(Line::CountOnce) || acks.iter().all(|(it, _)| it != from) {
                acks.push((*from, None));
            }
        }
        (self.state == State::WritingBack).then_some(acks)
    }

    /// Whether this is an add that has not got beyond reading the chart.
    pub(super) fn reads_first(&self) -> bool {
        is_chart(&self.value) && self.version.is_none()
    }

    pub(super) fn is_open(&self) -> bool {
        matches!(self.state, State::Querying | State::Waiting | State::WritingBack)
    }

    pub(super) fn has_failed(&self) -> bool {
        matches!(self.state, State::TimedOut | State::Full | State::Lost)
    }

    pub(super) fn answer(&self) -> Option<&Copy> {
        match &self.state {
            State::Answered(copy) => Some(copy),
            _ => None,
        }
    }

    /// Returns whether a reply from `node` was counted.
    pub(super) fn has_reply_from(&self, node: NodeId) -> bool {
        self.counted.iter().any(|(from, _)| *from == node)
    }

    /// Returns the replicas for which the fallback node `node` sent a counted reply.
    pub(super) fn replaced_by(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        let pairs = self.counted.iter().zip(self.owners.iter().copied());
        pairs.filter(move |((from, _), owner)| *from == node && *owner != node).map(|it| it.1)
    }

    /// Returns the latest write that this read missed, among those confirmed before it began.
    pub(super) fn missed_write<'s>(
        &self,
        lesson: &Quorum,
        shot: &Shot<'s, Quorum>,
    ) -> Option<&'s Entry> {
        let history = shot.world.history();
        let copy = self.answer()?;
        let missed = history.missed(copy, history.entries[&self.op].began, lesson.conflict);
        history.write_of(*missed.last()?)
    }
}
