//! The payment service, which charges once per idempotency key until that key expires. It answers
//! “Busy” while all its workers are taken, and resends each order in its outbox every second until
//! the warehouse acknowledges it. A crash loses the running requests.

use super::algorithm::Line;
use super::message::{Answer, ChargeId, Key, Message, Note, Request, Timer};
use super::protocol::{Io, WAREHOUSE};
use crate::Idempotency;
use sim::{Input, LocalTime, NodeId, SortedMap, SortedSet, Span};

/// Number of requests that can run at the same time.
pub(crate) const WORKERS: u32 = 4;
/// The delay between saving the charge and saving its key, if they are not saved in one
/// transaction.
const KEY_WRITE_DELAY: Span = Span::ms(20);
const RELAY_INTERVAL: Span = Span::seconds(1);

/// A request that is running.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Job {
    /// The phone that gets the reply.
    pub(crate) from: NodeId,
    /// The request.
    pub(crate) request: Request,
    /// The charge, once it is saved.
    pub(crate) charge: Option<ChargeId>,
}

/// The state of the payment service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Service {
    /// The key of each charge, ordered by charge id. On disk.
    pub(crate) charges: Vec<Key>,
    /// For each key, its charge and the moment at which the key was saved. On disk.
    pub(crate) replies: SortedMap<Key, (ChargeId, LocalTime)>,
    /// The charges that the warehouse has not acknowledged. On disk, unless the rule `outbox` is
    /// off.
    pub(crate) outbox: SortedSet<ChargeId>,
    /// The job of each busy worker. In memory.
    pub(crate) running: SortedMap<u32, Job>,
}

impl Service {
    /// Returns the state that survives a crash. The running jobs are lost, and so is the outbox if
    /// the rule `outbox` is off.
    pub(crate) fn restarted(&self, settings: &Idempotency) -> Service {
        let mut service = self.clone();
        service.running.clear();
        if !settings.is_on(Line::Outbox) {
            service.outbox.clear();
        }
        service
    }

    /// Returns the id and the key of every charge.
    pub(crate) fn charges(&self) -> impl Iterator<Item = (ChargeId, Key)> {
        (1..).zip(self.charges.iter().copied())
    }

    /// Handles one input.
    pub(crate) fn step(
        &mut self,
        settings: &Idempotency,
        input: Input<Idempotency>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot => {
                self.replies.keys().for_each(|key| self.arm_expiry(settings, *key, io));
                self.relay(io);
            }
            Input::Message { from, message: Message::Charge(request) } => {
                if let Some(answer) = self.admit(settings, Job { from, request, charge: None }, io)
                {
                    io.send(from, Message::Reply(request, answer));
                }
            }
            Input::Message { message: Message::Ack(charge), .. } => {
                io.line(Line::OnAck);
                if self.outbox.remove(&charge) && self.outbox.is_empty() {
                    io.disarm(Timer::Relay);
                }
            }
            Input::Timer(Timer::Work(worker)) => self.charge(settings, worker, io),
            Input::Timer(Timer::SaveKey(worker)) => self.finish(settings, worker, io),
            Input::Timer(Timer::Relay) => self.relay(io),
            Input::Timer(Timer::Expire(key)) => {
                io.line(Line::Expire);
                self.replies.remove(&key);
                io.note(Note::Expires(key));
            }
            Input::Timer(_) | Input::Message { .. } | Input::Command(_) | Input::Fsynced(_) => {}
        }
    }

    /// Starts `job`, or returns the answer to send instead.
    fn admit(&mut self, settings: &Idempotency, job: Job, io: &mut Io<'_>) -> Option<Answer> {
        io.line(Line::OnCharge);
        let key = job.request.key;
        if let Some(&(charge, _)) = self.replies.get(&key)
            && io.line(Line::Replay)
        {
            io.note(Note::Replays(key));
            return Some(Answer::Stored(charge));
        }
        let is_running = self.running.values().any(|other| other.request.key == key);
        if settings.keys && is_running && io.line(Line::InProgress) {
            io.note(Note::StillRunning(key));
            return Some(Answer::InProgress);
        }
        let Some(worker) = (0..WORKERS).find(|worker| !self.running.contains_key(worker)) else {
            io.line(Line::ShedLoad);
            io.note(Note::Sheds);
            return Some(Answer::Busy);
        };
        io.line(Line::Start);
        self.running.insert(worker, job);
        io.note(Note::Starts(key));
        io.arm(Timer::Work(worker), settings.work);
        None
    }

    fn charge(&mut self, settings: &Idempotency, worker: u32, io: &mut Io<'_>) {
        let Some(job) = self.running.get_mut(&worker) else { return };
        io.line(Line::OnDone);
        io.line(Line::Charge);
        self.charges.push(job.request.key);
        let charge = self.charges.len() as ChargeId;
        job.charge = Some(charge);
        io.note(Note::Charges(job.request.key, charge));
        // With this rule off, the outbox is only in memory: `restarted` erases it.
        io.line(Line::Outbox);
        if self.outbox.is_empty() {
            io.arm(Timer::Relay, RELAY_INTERVAL);
        }
        self.outbox.insert(charge);
        if settings.keys && !io.line(Line::Atomic) {
            io.arm(Timer::SaveKey(worker), KEY_WRITE_DELAY);
        } else {
            self.finish(settings, worker, io);
        }
    }

    /// Finishes a job whose charge is already saved. Saves the job's key if keys are on, then sends
    /// the order to the warehouse and the reply to the phone.
    fn finish(&mut self, settings: &Idempotency, worker: u32, io: &mut Io<'_>) {
        let Some(Job { from, request, charge: Some(charge) }) = self.running.remove(&worker) else {
            return;
        };
        if settings.keys {
            self.replies.insert(request.key, (charge, io.monotonic_now()));
            io.note(Note::SavesKey(request.key));
            self.arm_expiry(settings, request.key, io);
        }
        io.line(Line::Reply);
        io.send(WAREHOUSE, Message::OrderPaid(charge));
        io.send(from, Message::Reply(request, Answer::Paid(charge)));
    }

    fn arm_expiry(&self, settings: &Idempotency, key: Key, io: &mut Io<'_>) {
        if let (Some(ttl), Some((_, saved))) = (settings.key_ttl, self.replies.get(&key)) {
            let age = io.monotonic_now().since(*saved);
            io.arm(Timer::Expire(key), Span(ttl.0.saturating_sub(age.0)));
        }
    }

    fn relay(&self, io: &mut Io<'_>) {
        if self.outbox.is_empty() {
            return;
        }
        io.line(Line::Relay);
        io.note(Note::Relays);
        io.arm(Timer::Relay, RELAY_INTERVAL);
        self.outbox.iter().for_each(|charge| io.send(WAREHOUSE, Message::OrderPaid(*charge)));
    }
}
