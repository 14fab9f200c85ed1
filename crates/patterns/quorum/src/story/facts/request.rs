//! Rebuilds the doctors' requests, and the replies that counted, from a run's notes and messages.

use super::{Clinics, Cluster, Obstacles};
use crate::engine::chart;
use crate::engine::message::{Message, Note, OpKind};
use crate::engine::record::{Copy, Version};
use crate::story::Run;
use sim::{NodeId, OpId};

/// The state of a request at the end of its run.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Status {
    /// It still waits, or its coordinator has crashed.
    Open,
    Confirmed,
    Answered(Copy),
    /// It has timed out with `had` of the replies that it `needs`, or adds to a full chart.
    Failed {
        had: u16,
        needs: u16,
    },
}

/// An ACK or a read reply that counted.
pub(crate) struct Reply {
    pub(crate) event: u32,
    pub(crate) from: NodeId,
    /// Whether it is a read reply with a newer version than v1.
    pub(crate) is_new: bool,
}

pub(crate) struct Request {
    pub op: OpId,
    pub kind: OpKind,
    /// The value of a write.
    pub value: String,
    pub begin: u32,
    /// The event that sends a write to the clinics, and its version.
    pub sent: Option<(u32, Version)>,
    /// The event at which a read starts its write-back.
    pub(crate) writes_back: Option<u32>,
    /// The event that ends the request, or else the run's last.
    pub end: u32,
    pub status: Status,
    /// The replies in order of arrival. A write that has been sent has its ACKs here.
    pub(crate) replies: Vec<Reply>,
}

impl Request {
    /// Returns every request that a clinic has taken, in order.
    pub fn all(run: &Run) -> Vec<Request> {
        let mut all: Vec<Request> = Vec::new();
        for (event, _, note) in run.notes(0) {
            let (op, kind, value) = match note {
                Note::Reading { op, .. } => (*op, OpKind::Read, ""),
                Note::Asking { op, value, .. } | Note::Writing { op, value, .. } => {
                    (*op, OpKind::Write, value.as_str())
                }
                _ => continue,
            };
            if all.iter().all(|known| known.op != op) {
                all.push(Request::of(run, op, kind, value, *event));
            }
        }
        all
    }

    /// Returns the request of this kind with this index, if it asks every clinic.
    pub fn find(run: &Run, kind: OpKind, index: usize) -> Option<Request> {
        let request = Request::all(run).into_iter().filter(|it| it.kind == kind).nth(index)?;
        let sent = run.trace.record(request.begin).sent.iter();
        let asked = sent.filter(|id| run.trace.messages[**id as usize].copy_of.is_none()).count();
        (asked == usize::from(run.settings.n)).then_some(request)
    }

    fn of(run: &Run, op: OpId, kind: OpKind, value: &str, begin: u32) -> Request {
        let mut request = Request {
            op,
            kind,
            value: value.to_string(),
            begin,
            sent: None,
            writes_back: None,
            end: run.trace.last(),
            status: Status::Open,
            replies: Vec::new(),
        };
        for (event, _, note) in run.notes(begin) {
            request.apply(*event, note);
            if request.status != Status::Open {
                request.end = *event;
                break;
            }
        }
        request.count_replies(run);
        request
    }

    fn apply(&mut self, event: u32, note: &Note) {
        match note {
            Note::Writing { op, version, .. } if *op == self.op => {
                self.sent = Some((event, *version));
            }
            Note::WritingBack { op, needs: 1.., .. } if *op == self.op => {
                self.writes_back = Some(event);
            }
            Note::Saved { op, .. } if *op == self.op => self.status = Status::Confirmed,
            Note::Answered { op, copy, .. } if *op == self.op => {
                self.status = Status::Answered(copy.clone());
            }
            Note::Refused { op, had, needs, .. } if *op == self.op => {
                self.status = Status::Failed { had: *had, needs: *needs };
            }
            _ => {}
        }
    }

    fn count_replies(&mut self, run: &Run) {
        let last = self.writes_back.unwrap_or(self.end);
        for (event, sent) in run.end.deliveries().take_while(|(event, _)| *event <= last) {
            let is_new = match sent.message {
                Message::Ack { op, .. } if *op == self.op => false,
                Message::Has { op, copy, .. } if *op == self.op && self.sent.is_none() => {
                    *copy != Copy::default()
                }
                _ => continue,
            };
            if !self.quorum().has(sent.from) {
                self.replies.push(Reply { event, from: sent.from, is_new });
            }
        }
    }

    /// Returns the nodes whose replies counted.
    pub fn quorum(&self) -> Clinics {
        let mut quorum = Clinics::default();
        self.replies.iter().for_each(|reply| quorum.insert(reply.from));
        quorum
    }

    /// Returns the clinics whose counted replies have the write.
    pub(crate) fn new_replies(&self) -> Clinics {
        let mut new = Clinics::default();
        self.replies.iter().filter(|reply| reply.is_new).for_each(|reply| new.insert(reply.from));
        new
    }

    /// Whether `copy` has the value of this write, or the entry of this add.
    pub(crate) fn is_in(&self, copy: &Copy) -> bool {
        let version = self.sent.map(|(_, version)| version);
        match chart::added(&self.value) {
            Some(entry) => chart::union(copy).contains(&entry),
            None => copy.items().iter().any(|item| Some(item.version) == version),
        }
    }

    /// Whether this request succeeds or fails before the `next` one begins, if there is one.
    pub(crate) fn ends_before(&self, next: Option<&Request>) -> bool {
        self.status != Status::Open && next.is_none_or(|next| self.end < next.begin)
    }

    /// Whether a fallback node's ACK counted.
    pub(crate) fn has_stand_in(&self, run: &Run) -> bool {
        !self.quorum().without(Clinics::all(run)).is_empty()
    }

    /// Returns whether this write is confirmed by W clinics or times out. Returns `None` if it ends
    /// in any other way, or never.
    pub(crate) fn is_confirmed(&self, run: &Run) -> Option<bool> {
        match self.status {
            _ if self.has_stand_in(run) => None,
            Status::Confirmed if self.quorum().len() == run.settings.w => Some(true),
            Status::Failed { .. } => Some(false),
            _ => None,
        }
    }

    /// Returns whether this read shows the allergy. Returns `None` unless its answer is the newest
    /// of R replies.
    pub(crate) fn sees_allergy(&self, run: &Run) -> Option<bool> {
        let Status::Answered(copy) = &self.status else { return None };
        let sees = *copy != Copy::default();
        let is_newest = sees != self.new_replies().is_empty();
        (is_newest && self.quorum().len() == run.settings.r).then_some(sees)
    }

    /// Whether this read misses a write that was confirmed before it began.
    pub fn is_stale(&self, run: &Run) -> bool {
        let Status::Answered(copy) = &self.status else { return false };
        let history = run.end.world.history();
        let entry = history.entries.get(&self.op);
        entry.is_some_and(|it| !history.missed(copy, it.began, run.settings.conflict).is_empty())
    }

    /// Returns what has stopped this request's messages to or from `clinics` by `event`. After its
    /// end, read repairs count too.
    pub(crate) fn obstacles(&self, run: &Run, clinics: Clinics, event: u32) -> Obstacles {
        Obstacles::find(run, self.op.node, clinics, event, &|message| match message {
            Message::Repair { .. } => event > self.end,
            // A write-back does not decide which version a read finds.
            Message::Write { .. } | Message::Ack { .. }
                if matches!(self.status, Status::Answered(_)) =>
            {
                false
            }
            _ => self.owns(message),
        })
    }

    /// Whether `message` is one of its requests or replies.
    pub(crate) fn owns(&self, message: &Message) -> bool {
        use Message::{Ack, Has, Read, Write};
        match message {
            Write { op, .. } | Ack { op, .. } | Read { op, .. } | Has { op, .. } => *op == self.op,
            _ => false,
        }
    }

    pub(crate) fn at_begin(&self, run: &Run) -> Cluster {
        Cluster::at(run, self.begin, self.op.node)
    }

    pub(crate) fn at_end(&self, run: &Run) -> Cluster {
        Cluster::at(run, self.end, self.op.node)
    }
}
