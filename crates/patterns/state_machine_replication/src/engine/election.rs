//! Leader election, with the random election timer, PreVote, RequestVote and CheckQuorum. A node
//! may ignore candidates for a while after it hears from a leader, or after it restarts. The
//! conditions for granting a vote and for winning are in `rules/voting.rs`.
//!
//! See sections 3.4, 4.2.3 and 9.6 of Ongaro's thesis (2014).
//!
//! PreVote is a trial round that changes no node's term. With CheckQuorum, a leader steps down if
//! it no longer hears from a majority.
//!
//! A candidate that wins calls `become_leader`, which is in `leader.rs`.

use super::algorithm::Line;
use super::log::Position;
use super::message::{Message, Note, Timer, Why};
use super::rules::{self, Answer, Candidacy, LeaderContact, Refusal, Round, Tally, Voter};
use super::state::{Role, Server, Votes};
use crate::Raft;
use lesson::Switch;
use sim::{Context, NodeId};

impl Raft {
    /// Handles an election timeout: no leader was heard from, or an election was not decided in
    /// time.
    pub(crate) fn election_timeout(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        match &s.role {
            Role::Leader(_) | Role::Halted => return,
            Role::Candidate(_) => io.note(Note::SplitVote { term: s.term }),
            Role::Follower(_) | Role::PreCandidate(_) => {}
        }
        // A node that knows it has been removed does not campaign.
        if !self.may_campaign(s, io.me()) {
            s.role = Role::Follower(None);
            return;
        }
        io.line(Line::RandomTimeout);
        self.reset_election_timer(s, io);
        // This node's disk lost entries that it had acknowledged. It must not become leader without
        // them.
        if s.disk.lost.is_some() {
            s.role = Role::Follower(None);
            return;
        }
        if self.prevote == Switch::On && io.line(Line::AskFirst) {
            self.become_pre_candidate(s, io)
        } else {
            self.become_candidate(s, io)
        }
    }

    /// Resets the election timer, or stops it if this node may not campaign.
    pub(crate) fn reset_election_timer(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        if !self.may_campaign(s, io.me()) {
            return io.disarm(Timer::Election);
        }
        s.waits_since = io.monotonic_now();
        let max_timeout =
            if self.is_enabled(Line::RandomTimeout) { self.election_most } else { self.election };
        io.arm_between(Timer::Election, self.election, max_timeout);
    }

    /// Starts a PreVote round: asks the other voters whether they would grant a vote in the next
    /// term.
    fn become_pre_candidate(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (term, round) = (s.term + 1, Round::Pre);
        io.note(Note::Stands { term, round });
        s.role = Role::PreCandidate(Votes::new());
        let message = Message::Vote { term, last: s.log.last(), round };
        for other in self.other_voters(s, io.me()) {
            self.send_when_durable(s, other, message.clone(), io);
        }
        self.handle_vote_response(s, io.me(), (term, Answer::Yes, round), io);
    }

    /// Starts an election: increments the term, votes for itself and sends RequestVote.
    fn become_candidate(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let me = io.me();
        io.line(Line::Stand);
        (s.term, s.vote) = (s.term + 1, Some(me));
        s.mark_dirty(None);
        let (term, round) = (s.term, Round::Real);
        io.note(Note::Stands { term, round });
        s.role = Role::Candidate(Votes::new());
        let message = Message::Vote { term, last: s.log.last(), round };
        self.send_when_durable(s, me, Message::Voted { term, answer: Answer::Yes, round }, io);
        for other in self.other_voters(s, me) {
            self.send_when_durable(s, other, message.clone(), io);
        }
    }

    /// Returns whether this node has heard from a leader recently, in which case it refuses votes
    /// (leader stickiness). Stickiness always applies to PreVote, but applies to a real vote only
    /// with CheckQuorum.
    ///
    /// With leases, a node also refuses votes for one election timeout after a restart, because it
    /// may have heard from a leader just before the crash.
    pub(crate) fn leader_contact(
        &self,
        s: &Server,
        round: Round,
        io: &Context<'_, Self>,
    ) -> LeaderContact {
        let is_sticky = round == Round::Pre || self.is_enabled(Line::QuorumCheck);
        let recent = |at| io.monotonic_now().since(at) < self.election;
        match s.restarted.0 {
            _ if !is_sticky => LeaderContact::Nobody,
            _ if s.lead().is_some() || s.heard.is_some_and(recent) => LeaderContact::Leader,
            Some(at) if recent(at) && self.is_enabled(Line::WaitAfterRestart) => {
                LeaderContact::Forgotten
            }
            _ => LeaderContact::Nobody,
        }
    }

    pub(crate) fn handle_vote_request(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, last, round): (u32, Position, Round),
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnVote);
        let contact = self.leader_contact(s, round, io);
        let own_last = if self.is_enabled(Line::CompareLogs) {
            s.last_for_voting()
        } else {
            Position::default()
        };
        let voter = Voter { term: s.term, vote: s.vote, last: own_last, hears: contact };
        let verdict = rules::vote(&voter, &Candidacy { from, term, last, round })
            .and_then(|()| self.protect_lease(s, contact));
        match verdict {
            Err(Refusal::HearsLeader) => io.line(Line::HearsLeader),
            Err(Refusal::Restarted) => io.line(Line::WaitAfterRestart),
            Err(Refusal::Voted(_)) => io.line(Line::OneVote),
            Err(Refusal::LogBehind) => io.line(Line::CompareLogs),
            Err(Refusal::OldTerm) | Ok(()) => false,
        };
        match (verdict, round) {
            (Ok(()), Round::Pre) => {
                io.note(Note::WouldVote { term, candidate: from });
                self.send_when_durable(
                    s,
                    from,
                    Message::Voted { term, answer: Answer::Yes, round },
                    io,
                );
            }
            (Ok(()), Round::Real) => {
                if s.vote.is_none() {
                    s.vote = Some(from);
                    s.mark_dirty(None);
                }
                self.reset_election_timer(s, io);
                self.send_when_durable(
                    s,
                    from,
                    Message::Voted { term, answer: Answer::Yes, round },
                    io,
                );
            }
            // Ignore the request: no response is sent.
            (Err(why @ (Refusal::HearsLeader | Refusal::Restarted)), Round::Real) => {
                io.note(Note::Refuses { term, candidate: from, why });
            }
            (Err(why), _) => {
                io.note(Note::Refuses { term, candidate: from, why });
                let term = s.term;
                self.send_when_durable(
                    s,
                    from,
                    Message::Voted { term, answer: Answer::No, round },
                    io,
                );
            }
        }
    }

    pub(crate) fn handle_vote_response(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, answer, round): (u32, Answer, Round),
        io: &mut Context<'_, Self>,
    ) {
        let expected_term = match (&s.role, round, answer) {
            (Role::PreCandidate(_), Round::Pre, Answer::Yes) => s.term + 1,
            (Role::PreCandidate(_), Round::Pre, Answer::No) => s.term,
            (Role::Candidate(_), Round::Real, _) => s.term,
            _ => return,
        };
        // Ignore responses for another term. PreVote rejections are exempt, because they carry the
        // voter's own term, which may be earlier than ours.
        if term != expected_term && (round, answer) != (Round::Pre, Answer::No) {
            return;
        }
        let voters = self.voters(s);
        let (Role::PreCandidate(votes) | Role::Candidate(votes)) = &mut s.role else { return };
        votes.insert(from, answer);
        match round {
            Round::Pre => io.line(Line::AskFirst),
            // A node counts its own vote when the vote's fsync completes. That step highlights
            // `VoteOnDisk` in the pseudocode, so do not highlight `Win` too.
            Round::Real => from != io.me() && io.line(Line::Win),
        };
        let all: Vec<_> = voters.iter().map(|id| votes.get(&id).copied()).collect();
        match (rules::tally(&all), round) {
            (Tally::Won, Round::Pre) => self.become_candidate(s, io),
            (Tally::Won, Round::Real) => self.become_leader(s, io),
            (Tally::Lost, _) => self.step_down(s, Why::Outvoted, io),
            (Tally::Pending, _) => {}
        }
    }

    /// Recognizes `leader` as the leader of the current term and resets the election timer.
    pub(crate) fn follow_leader(&self, s: &mut Server, leader: NodeId, io: &mut Context<'_, Self>) {
        self.step_down(s, Why::Leader(leader), io);
        if s.role != Role::Follower(Some(leader)) {
            io.note(Note::Follows { term: s.term, leader });
            s.role = Role::Follower(Some(leader));
        }
        s.heard = Some(io.monotonic_now());
        self.reset_election_timer(s, io);
    }

    /// Steps down if no majority has responded since the last check, because the others may have
    /// elected a new leader.
    pub(crate) fn check_quorum(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (voters, me) = (self.voters(s), io.me());
        let Role::Leader(lead) = &mut s.role else { return };
        let has_responded = |id: &NodeId| match lead.peers.get(id) {
            Some(peer) => peer.heard == Answer::Yes,
            None => *id == me,
        };
        let heard = voters.iter().filter(has_responded).count();
        for peer in lead.peers.values_mut() {
            peer.heard = Answer::No;
        }
        if rules::keeps_quorum(heard, voters.count()) {
            io.arm(Timer::Quorum, self.election_most)
        } else {
            io.line(Line::QuorumCheck);
            self.step_down(s, Why::NoQuorum, io);
        }
    }
}
