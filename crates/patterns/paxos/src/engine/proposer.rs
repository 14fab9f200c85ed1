//! A proposer: a robot that runs ballots until it may paint its half of a car, or gives up.

use super::algorithm::Line;
use super::ballot::{Ballot, Car, Paint, Vote};
use super::cast::acceptors;
use super::commands::Command;
use super::message::{Message, Note, Reply, Timer};
use super::protocol::Io;
use crate::Paxos;
use crate::settings::Settings;
use sim::{Input, NodeId, OpId, SortedMap, Span};

/// Maximum number of ballots for one command. A real proposer would go on forever.
pub(crate) const TRIES_MAX: u32 = 6;
pub(crate) const TIMEOUT: Span = Span::ms(300);
const BACKOFF_MIN: Span = Span::ms(100);
const BACKOFF_MAX: Span = Span::ms(200);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Proposer {
    /// The number of its latest ballot for each car. On disk.
    pub(crate) ballots: SortedMap<Car, u32>,
    /// The color of its half of each car, which no crash removes.
    pub(crate) painted: SortedMap<Car, Paint>,
    /// The cars that it is busy with. In memory.
    pub(crate) attempts: SortedMap<Car, Attempt>,
}

/// A ballot in progress, or the wait after it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Attempt {
    pub(crate) ballot: Ballot,
    pub(crate) own_color: Paint,
    /// Number of ballots for this command, including this one.
    pub(crate) tries: u32,
    pub(crate) phase: Phase,
    /// The replies of this phase. They are sorted, so that their order makes no new state.
    pub(crate) replies: Vec<Reply>,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    Preparing,
    Accepting,
    /// The ballot has failed, and the next one must exceed this number.
    BackingOff(u32),
}

impl Proposer {
    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Proposer {
        Proposer { attempts: SortedMap::new(), ..self.clone() }
    }

    pub(crate) fn step(&mut self, settings: &Settings, input: Input<Paxos>, io: &mut Io<'_>) {
        match input {
            Input::Boot if !settings.is_on(Line::SaveBallot) && !self.ballots.is_empty() => {
                self.ballots.clear();
                io.note(Note::ForgotBallots);
            }
            Input::Command(command) => self.on_propose(settings, command, io),
            Input::Message { message: Message::Reject(ballot, promised), .. } => {
                self.on_reject(settings, ballot, promised, io);
            }
            Input::Message { from, message } => self.on_reply(settings, from, message, io),
            Input::Timer(Timer::Timeout(car)) => self.abandon(settings, car, 0, io),
            Input::Timer(Timer::Backoff(car)) => self.retry(settings, car, io),
            Input::Boot | Input::Fsynced(_) => {}
        }
    }

    fn on_propose(&mut self, settings: &Settings, command: Command, io: &mut Io<'_>) {
        let Command { car, color } = command;
        if self.painted.contains_key(&car) {
            return io.note(Note::AlreadyPainted);
        }
        if self.attempts.contains_key(&car) {
            return io.note(Note::Busy);
        }
        io.note(Note::Proposes(OpId { node: io.me(), number: car }, color));
        let latest = self.ballots.get(&car).copied().unwrap_or(0);
        self.start(settings, Attempt::new(Ballot::above(latest, car, io.me()), color, 1), io);
    }

    fn start(&mut self, settings: &Settings, mut attempt: Attempt, io: &mut Io<'_>) {
        let ballot = attempt.ballot;
        io.line(Line::OnPropose);
        self.ballots.insert(ballot.car, ballot.number);
        io.note(Note::Started(ballot, attempt.own_color));
        io.arm(Timer::Timeout(ballot.car), TIMEOUT);
        if settings.is_paxos() {
            io.line(Line::SaveBallot);
            io.line(Line::SendPrepare);
            broadcast(settings, Message::Prepare(ballot), io);
        } else {
            attempt.send_accept(settings, attempt.own_color, io);
        }
        self.attempts.insert(ballot.car, attempt);
    }

    /// Handles a Promise or an Accepted.
    fn on_reply(&mut self, settings: &Settings, from: NodeId, message: Message, io: &mut Io<'_>) {
        io.line(Line::OnReply);
        let car = message.ballot().car;
        let Some(attempt) = self.attempts.get_mut(&car).filter(|it| it.is_in_phase_of(message))
        else {
            return io.note(Note::Outdated);
        };
        if io.line(Line::ThisBallot) && message.ballot() != attempt.ballot {
            return io.note(Note::Outdated);
        }
        if io.line(Line::CountOnce) && attempt.replies.iter().any(|reply| reply.from == from) {
            return io.note(Note::Repeated);
        }
        let reply = Reply { from, vote: message.vote() };
        attempt.insert(reply);
        if attempt.phase == Phase::Preparing {
            attempt.count_promise(settings, reply, io);
        } else if let Some(chosen) = attempt.count_accepted(settings, reply, io) {
            self.paint(chosen, io);
        }
    }

    fn paint(&mut self, chosen: Vote, io: &mut Io<'_>) {
        let car = chosen.ballot.car;
        io.line(Line::Paint);
        io.disarm(Timer::Timeout(car));
        self.attempts.remove(&car);
        self.painted.insert(car, chosen.color);
        io.note(Note::Painted(chosen));
    }

    fn on_reject(&mut self, settings: &Settings, ballot: Ballot, promised: u32, io: &mut Io<'_>) {
        let attempt = self.attempts.get(&ballot.car).filter(|attempt| attempt.ballot == ballot);
        if attempt.is_none_or(|attempt| matches!(attempt.phase, Phase::BackingOff(_))) {
            return io.note(Note::Outdated);
        }
        io.disarm(Timer::Timeout(ballot.car));
        self.abandon(settings, ballot.car, promised, io);
    }

    /// Ends the current ballot. `promised` is the number in its Reject, or 0 after a timeout.
    fn abandon(&mut self, settings: &Settings, car: Car, promised: u32, io: &mut Io<'_>) {
        let Some(attempt) = self.attempts.get_mut(&car) else { return };
        io.line(Line::Abandon);
        io.note(Note::Abandoned(attempt.ballot));
        if attempt.tries == TRIES_MAX {
            io.line(Line::GiveUp);
            io.note(Note::GaveUp(attempt.ballot));
            self.attempts.remove(&car);
            return;
        }
        io.line(Line::Retry);
        attempt.enter(Phase::BackingOff(promised.max(attempt.ballot.number)));
        if settings.backoff {
            io.note(Note::BacksOff);
            io.arm_between(Timer::Backoff(car), BACKOFF_MIN, BACKOFF_MAX);
        } else {
            self.retry(settings, car, io);
        }
    }

    fn retry(&mut self, settings: &Settings, car: Car, io: &mut Io<'_>) {
        let Some(failed) = self.attempts.get(&car) else { return };
        let Phase::BackingOff(floor) = failed.phase else { return };
        let ballot = Ballot::above(floor, car, io.me());
        self.start(settings, Attempt::new(ballot, failed.own_color, failed.tries + 1), io);
    }
}

impl Attempt {
    fn new(ballot: Ballot, own_color: Paint, tries: u32) -> Attempt {
        Attempt { ballot, own_color, tries, phase: Phase::Preparing, replies: Vec::new() }
    }

    /// Whether the current phase counts replies of this kind.
    pub(crate) fn is_in_phase_of(&self, reply: Message) -> bool {
        matches!(
            (self.phase, reply),
            (Phase::Preparing, Message::Promise(..)) | (Phase::Accepting, Message::Accepted(_))
        )
    }

    pub(crate) fn insert(&mut self, reply: Reply) {
        let index = self.replies.partition_point(|other| *other < reply);
        self.replies.insert(index, reply);
    }

    fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        self.replies.clear();
    }

    fn votes(&self) -> impl Iterator<Item = Vote> {
        self.replies.iter().filter_map(|reply| reply.vote)
    }

    fn count_promise(&mut self, settings: &Settings, reply: Reply, io: &mut Io<'_>) {
        let count = self.replies.len() as u16;
        io.note(Note::CountedPromise(self.ballot, reply, count));
        if count == settings.q1 {
            let color = self.pick_color(io);
            self.send_accept(settings, color, io);
        }
    }

    /// Returns the color for phase 2. If a lower ballot has chosen a color, or still can, then the
    /// highest report has that color.
    fn pick_color(&self, io: &mut Io<'_>) -> Paint {
        io.line(Line::OnQuorum);
        let report = if io.line(Line::Highest) { self.votes().max() } else { self.votes().min() };
        if let Some(report) = report
            && self.votes().any(|other| other.color != report.color)
        {
            io.note(Note::Compared(report));
        }
        if io.line(Line::Adopt)
            && let Some(report) = report
            && report.color != self.own_color
        {
            io.note(Note::Adopted(self.ballot, report));
            return report.color;
        }
        self.own_color
    }

    fn send_accept(&mut self, settings: &Settings, color: Paint, io: &mut Io<'_>) {
        let vote = Vote { ballot: self.ballot, color };
        io.line(Line::SendAccept);
        self.enter(Phase::Accepting);
        io.note(Note::Asked(vote));
        broadcast(settings, Message::Accept(vote), io);
    }

    /// Returns the vote to paint, if `reply` completes a quorum of one color.
    fn count_accepted(&self, settings: &Settings, reply: Reply, io: &mut Io<'_>) -> Option<Vote> {
        let color = reply.vote?.color;
        let count = self.votes().filter(|vote| vote.color == color).count() as u16;
        io.note(Note::CountedAccepted(self.ballot, reply, count));
        (count == settings.q2).then_some(Vote { ballot: self.ballot, color })
    }
}

fn broadcast(settings: &Settings, message: Message, io: &mut Io<'_>) {
    for acceptor in acceptors(settings.n) {
        io.send(acceptor, message);
    }
}
