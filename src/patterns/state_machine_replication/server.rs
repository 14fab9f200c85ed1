//! A node: what reaches it, terms, and what follows from every step.

use super::Raft;
use super::algorithm::Line;
use super::log::What;
use super::machine::Turn;
use super::message::{Command, Course, Message, Note, Source, Timer, Why};
use super::rules::{Answer, Hears, Round};
use super::state::{Role, Server};
use crate::sim::{Context, Input, NodeId};

impl Raft {
    pub(super) fn server(&self, s: &mut Server, input: Input<Self>, io: &mut Context<'_, Self>) {
        match input {
            Input::Boot => self.begin(s, io),
            Input::Forced(_) => self.written(s, io),
            Input::Command(Command::Damage) => self.damage(s, io),
            Input::Command(Command::Repair) => self.repair(s, io),
            Input::Command(Command::Reconfigure(change)) => self.asked_to_change(s, change, io),
            Input::Command(_) => {}
            Input::Timer(timer) => self.timer(s, timer, io),
            Input::Message { from, message } => self.receive(s, from, message, io),
        }
        self.follow_up(s, io);
    }

    fn timer(&self, s: &mut Server, timer: Timer, io: &mut Context<'_, Self>) {
        match timer {
            Timer::Election => self.election_timeout(s, io),
            Timer::Heartbeat => self.heartbeat(s, io),
            Timer::Quorum => self.check_quorum(s, io),
            Timer::Report => self.report(s, io),
            Timer::Fail => io.note(Note::Fails),
            Timer::Retry | Timer::Persist | Timer::Subscribe | Timer::Redeliver => {}
        }
    }

    fn receive(&self, s: &mut Server, from: NodeId, message: Message, io: &mut Context<'_, Self>) {
        if let Message::Request { sequence, ask } = message {
            return self.request(s, from, sequence, ask, io);
        }
        if let Message::Reconfigure { change } = message {
            return self.take_change(s, change, io);
        }
        if matches!(s.role, Role::Halted) {
            return self.halted(s, &message, io);
        }
        if let Some(term) = self.binding_term(s, &message, io)
            && term > s.term
        {
            self.enter(s, term, io);
        }
        match message {
            Message::Vote { term, last, round } => {
                self.asked_for_vote(s, from, (term, last, round), io);
            }
            Message::Voted { term, answer, round } => {
                self.voted(s, from, (term, answer, round), io);
            }
            Message::Append { term, prev, entries, commit, round } => {
                self.append(s, from, (term, round), (prev, &entries, commit), io);
            }
            Message::Install { term, snapshot, round } => {
                self.install(s, from, (term, round), snapshot, io);
            }
            Message::Accepted { term, matched, round } if term == s.term => {
                self.accepted(s, from, matched, round, io);
            }
            Message::Rejected { term, at, hint, round } if term == s.term => {
                self.rejected(s, from, (at, hint), round, io);
            }
            Message::Published { next } => self.published(s, next, io),
            _ => {}
        }
    }

    /// The term of a message, if a lower one gives way to it. A question before an election and a
    /// yes to it speak of a term that nobody has entered; a vote that is asked of a node that hears
    /// a leader is not heard.
    fn binding_term(&self, s: &Server, message: &Message, io: &Context<'_, Self>) -> Option<u32> {
        match message {
            Message::Vote { round: Round::Pre, .. }
            | Message::Voted { round: Round::Pre, answer: Answer::Yes, .. } => None,
            Message::Vote { .. } if self.hears(s, Round::Real, io) != Hears::Nobody => None,
            Message::Vote { term, .. }
            | Message::Voted { term, .. }
            | Message::Append { term, .. }
            | Message::Install { term, .. }
            | Message::Accepted { term, .. }
            | Message::Rejected { term, .. } => Some(*term),
            _ => None,
        }
    }

    /// Enters a higher term, as nothing but a follower.
    pub(super) fn enter(&self, s: &mut Server, term: u32, io: &mut Context<'_, Self>) {
        io.line(Line::LaterTerm);
        self.step_down(s, Why::HigherTerm, io);
        s.role = Role::Follower(None);
        s.term = term;
        s.vote = None;
        s.changed(None);
    }

    /// Gives up leading or wanting to lead. A candidate's election timer runs on.
    pub(super) fn step_down(&self, s: &mut Server, why: Why, io: &mut Context<'_, Self>) {
        match &s.role {
            Role::Leader(_) => {
                io.disarm(Timer::Heartbeat);
                io.disarm(Timer::Quorum);
                self.wait(s, io);
            }
            Role::PreCandidate(_) | Role::Candidate(_) => {}
            Role::Follower(_) | Role::Halted => return,
        }
        // Who only asks whether it could win has nothing to step down from: if it stood or led in
        // this term before, that is over.
        if !matches!(s.role, Role::PreCandidate(_)) {
            io.note(Note::StepsDown { term: s.term, why });
        }
        for change in s.lead().into_iter().flat_map(|lead| &lead.changes.0.queue) {
            io.note(Note::Reconfigures { change: *change, course: Course::Dropped });
        }
        s.role = Role::Follower(None);
        s.heard = None;
    }

    /// Sets the election timer. Who may not stand for election waits for nothing.
    pub(super) fn wait(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if !self.may_stand(s, io.me()) {
            return io.disarm(Timer::Election);
        }
        s.waits_since = io.stopwatch();
        let most = if self.keeps(Line::RandomTimeout) { self.election_most } else { self.election };
        io.arm_between(Timer::Election, self.election, most);
    }

    /// What every step may have made possible: a leader's commit index moves on, its lease is
    /// renewed, entries are applied, requests answered, and what has changed is written.
    pub(super) fn follow_up(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        loop {
            self.advance(s, io);
            self.renew_lease(s, io);
            self.apply(s, io);
            self.answer_reads(s, io);
            self.change_voters(s, io);
            if !self.save(s, io) {
                return;
            }
        }
    }

    pub(super) fn apply(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let last = s.log.last().index;
        let until = if self.keeps(Line::CommittedOnly) { s.commit.min(last) } else { last };
        let before = s.machine.transitions.len();
        while s.applied < until {
            s.applied += 1;
            self.apply_one(s, s.applied, io);
        }
        if s.machine.transitions.len() > before {
            self.publish(s, io);
        }
        self.take_snapshot(s, io);
    }

    fn apply_one(&self, s: &mut Server, index: u32, io: &mut Context<'_, Self>) {
        let request = match s.log.get(index).map(|entry| entry.what) {
            Some(What::Apply(request)) => request,
            Some(What::Voters(voters)) => {
                s.machine.voters.0 = Some(voters);
                return;
            }
            Some(What::Noop) | None => return,
        };
        io.line(Line::CommittedOnly);
        let known = s.machine.has_applied(request.client, request.sequence);
        let turn = match known && io.line(Line::ApplyOnce) {
            true => Turn::Again,
            false => Turn::First,
        };
        io.note(Note::Applied { index, request, turn });
        if turn == Turn::First {
            let was = s.machine.view.status;
            s.machine.apply(index, request);
            let status = s.machine.view.status;
            if status != was {
                io.note(Note::Machine { index, status });
            }
        }
        if s.lead().is_some() {
            let source = match turn {
                Turn::First => Source::Applied,
                Turn::Again => Source::Session,
            };
            self.reply(s, request, source, io);
        }
    }
}
