//! A Raft server's event loop. It dispatches each input, adopts newer terms and steps down. It
//! applies committed entries, skipping duplicate requests, and takes snapshots to compact the log.
//!
//! After every step, the loop does the work that has become possible, such as committing and
//! applying entries.

use super::algorithm::Line;
use super::log::{Payload, Position};
use super::machine::Occurrence;
use super::message::{ChangeStatus, Command, Message, Note, Snapshot, Source, Timer, Why};
use super::rules::{Answer, LeaderContact, Round};
use super::state::{Role, Server};
use crate::Raft;
use sim::{Context, Input, NodeId};
use std::rc::Rc;

impl Raft {
    pub(crate) fn step_server(
        &self,
        s: &mut Server,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot => self.handle_boot(s, io),
            Input::Fsynced(_) => self.finish_write(s, io),
            Input::Command(Command::Damage) => self.damage(s, io),
            Input::Command(Command::Repair) => self.repair(s, io),
            Input::Command(Command::Reconfigure(change)) => {
                self.handle_change_command(s, change, io)
            }
            Input::Command(_) => {}
            Input::Timer(timer) => self.handle_timer(s, timer, io),
            Input::Message { from, message } => self.receive(s, from, message, io),
        }
        self.make_progress(s, io);
    }

    fn handle_timer(&self, s: &mut Server, timer: Timer, io: &mut Context<'_, Self>) {
        match timer {
            Timer::Election => self.election_timeout(s, io),
            Timer::Heartbeat => self.tick_heartbeat(s, io),
            Timer::Quorum => self.check_quorum(s, io),
            Timer::Report => self.report_lost_log(s, io),
            Timer::Fail => io.note(Note::Fails),
            Timer::Retry | Timer::Persist | Timer::Subscribe | Timer::Redeliver => {}
        }
    }

    fn receive(&self, s: &mut Server, from: NodeId, message: Message, io: &mut Context<'_, Self>) {
        if let Message::Request { sequence, ask } = message {
            return self.handle_request(s, from, sequence, ask, io);
        }
        if let Message::Reconfigure { change } = message {
            return self.enqueue_change(s, change, io);
        }
        if matches!(s.role, Role::Halted) {
            return self.receive_while_halted(s, &message, io);
        }
        if let Some(term) = self.term_to_adopt(s, &message, io)
            && term > s.term
        {
            self.become_follower(s, term, io);
        }
        match message {
            Message::Vote { term, last, round } => {
                self.handle_vote_request(s, from, (term, last, round), io);
            }
            Message::Voted { term, answer, round } => {
                self.handle_vote_response(s, from, (term, answer, round), io);
            }
            Message::Append { term, prev, entries, commit, round } => {
                self.handle_append_entries(s, from, (term, round), (prev, &entries, commit), io);
            }
            Message::Install { term, snapshot, round } => {
                self.handle_install_snapshot(s, from, (term, round), snapshot, io);
            }
            Message::Accepted { term, matched, round } if term == s.term => {
                self.handle_append_accepted(s, from, matched, round, io);
            }
            Message::Rejected { term, at, hint, round } if term == s.term => {
                self.handle_append_rejected(s, from, (at, hint), round, io);
            }
            Message::Published { next } => self.handle_published(s, next, io),
            _ => {}
        }
    }

    /// Returns the message's term, which a receiver with a lower term must adopt. Returns `None`
    /// for a message without a term, and in two special cases:
    ///
    /// - A PreVote request or grant, because its term is only a proposal.
    /// - A vote request that CheckQuorum ignores because a leader may still be alive. See
    ///   `leader_contact`.
    fn term_to_adopt(&self, s: &Server, message: &Message, io: &Context<'_, Self>) -> Option<u32> {
        match message {
            Message::Vote { round: Round::Pre, .. }
            | Message::Voted { round: Round::Pre, answer: Answer::Yes, .. } => None,
            Message::Vote { .. }
                if self.leader_contact(s, Round::Real, io) != LeaderContact::Nobody =>
            {
                None
            }
            Message::Vote { term, .. }
            | Message::Voted { term, .. }
            | Message::Append { term, .. }
            | Message::Install { term, .. }
            | Message::Accepted { term, .. }
            | Message::Rejected { term, .. } => Some(*term),
            _ => None,
        }
    }

    /// Moves to a higher term as a follower with no known leader and no vote.
    pub(crate) fn become_follower(&self, s: &mut Server, term: u32, io: &mut Context<'_, Self>) {
        io.line(Line::LaterTerm);
        self.step_down(s, Why::HigherTerm, io);
        s.role = Role::Follower(None);
        s.term = term;
        s.vote = None;
        s.mark_dirty(None);
    }

    /// Reverts a leader or candidate to follower. A candidate's election timer keeps running.
    pub(crate) fn step_down(&self, s: &mut Server, why: Why, io: &mut Context<'_, Self>) {
        match &s.role {
            Role::Leader(_) => {
                io.disarm(Timer::Heartbeat);
                io.disarm(Timer::Quorum);
                self.reset_election_timer(s, io);
            }
            Role::PreCandidate(_) | Role::Candidate(_) => {}
            Role::Follower(_) | Role::Halted => return,
        }
        // Only a candidate or a leader reports that it steps down. A pre-candidate has not started
        // an election yet, so it has nothing to give up.
        if !matches!(s.role, Role::PreCandidate(_)) {
            io.note(Note::StepsDown { term: s.term, why });
        }
        for change in s.lead().into_iter().flat_map(|lead| &lead.changes.0.queue) {
            io.note(Note::Reconfigures { change: *change, course: ChangeStatus::Dropped });
        }
        s.role = Role::Follower(None);
        s.heard = None;
    }

    /// Does the work that any step may have enabled: advances commitIndex, renews the lease,
    /// applies entries, answers reads, processes membership changes and persists dirty state.
    pub(crate) fn make_progress(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        loop {
            self.maybe_commit(s, io);
            self.renew_lease(s, io);
            self.apply(s, io);
            self.answer_reads(s, io);
            self.process_changes(s, io);
            if !self.start_write(s, io) {
                return;
            }
        }
    }

    pub(crate) fn apply(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let last = s.log.last().index;
        let until = if self.is_enabled(Line::CommittedOnly) { s.commit.min(last) } else { last };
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
            Some(Payload::Apply(request)) => request,
            Some(Payload::Voters(voters)) => {
                s.machine.voters.0 = Some(voters);
                return;
            }
            Some(Payload::Noop) | None => return,
        };
        io.line(Line::CommittedOnly);
        let is_duplicate = s.machine.has_applied(request.client, request.sequence);
        let occurrence = if is_duplicate && io.line(Line::ApplyOnce) {
            Occurrence::Again
        } else {
            Occurrence::First
        };
        io.note(Note::Applied { index, request, turn: occurrence });
        if occurrence == Occurrence::First {
            let was = s.machine.view.status;
            s.machine.apply(index, request);
            let status = s.machine.view.status;
            if status != was {
                io.note(Note::Machine { index, status });
            }
        }
        if s.lead().is_some() {
            let source = match occurrence {
                Occurrence::First => Source::Applied,
                Occurrence::Again => Source::Session,
            };
            self.reply(s, request, source, io);
        }
    }

    /// Takes a snapshot and compacts the log once enough entries have been applied.
    fn take_snapshot(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let Some(every) = self.snapshot else { return };
        if s.applied < s.log.base().index.saturating_add(every) || s.role == Role::Halted {
            return;
        }
        let Some(term) = s.log.term(s.applied) else { return };
        io.line(Line::Snapshot);
        let last = Position::new(term, s.applied);
        s.snapshot = Rc::new(Snapshot { last, machine: s.machine.clone() });
        s.log.compact(last);
        s.mark_dirty(None);
        io.note(Note::Snapshot { last });
    }
}
