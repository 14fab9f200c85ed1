//! Who leads: election timeouts, votes before and in an election (Ongaro 2014, 3.4, 4.2.3, 9.6).

use super::Raft;
use super::algorithm::Line;
use super::log::Position;
use super::message::{Message, Note, Timer, Why};
use super::rules::{self, Answer, Candidacy, Hears, Refusal, Round, Tally, Voter};
use super::state::{Role, Server, Votes};
use crate::lesson::Switch;
use crate::sim::{Context, NodeId};

impl Raft {
    /// Nothing was heard from a leader, or an election was not decided in time.
    pub(super) fn election_timeout(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        match &s.role {
            Role::Leader(_) | Role::Halted => return,
            Role::Candidate(_) => io.note(Note::SplitVote { term: s.term }),
            Role::Follower(_) | Role::PreCandidate(_) => {}
        }
        // Who votes no longer, and knows that, has no election to stand for.
        if !self.may_stand(s, io.me()) {
            s.role = Role::Follower(None);
            return;
        }
        io.line(Line::RandomTimeout);
        self.wait(s, io);
        // Whoever has lost entries that it vouched for must not lead without them.
        if s.disk.lost.is_some() {
            s.role = Role::Follower(None);
            return;
        }
        match self.prevote == Switch::On && io.line(Line::AskFirst) {
            true => self.stand_first(s, io),
            false => self.stand(s, io),
        }
    }

    /// Asks everybody whether they would vote for this node in the next term.
    fn stand_first(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (term, round) = (s.term + 1, Round::Pre);
        io.note(Note::Stands { term, round });
        s.role = Role::PreCandidate(Votes::new());
        let message = Message::Vote { term, last: s.log.last(), round };
        for other in self.electors(s, io.me()) {
            self.answer(s, other, message.clone(), io);
        }
        self.voted(s, io.me(), (term, Answer::Yes, round), io);
    }

    /// Enters a new term, votes for itself and asks everybody for their vote.
    fn stand(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let me = io.me();
        io.line(Line::Stand);
        (s.term, s.vote) = (s.term + 1, Some(me));
        s.changed(None);
        let (term, round) = (s.term, Round::Real);
        io.note(Note::Stands { term, round });
        s.role = Role::Candidate(Votes::new());
        let message = Message::Vote { term, last: s.log.last(), round };
        self.answer(s, me, Message::Voted { term, answer: Answer::Yes, round }, io);
        for other in self.electors(s, me) {
            self.answer(s, other, message.clone(), io);
        }
    }

    /// Whether this node hears a leader, as far as that counts in this round: in PreVote always, in
    /// an election only where leaders that hear nobody step down. Where leaders rely on whom it
    /// heard, a restarted node waits as long as it may have heard one.
    pub(super) fn hears(&self, s: &Server, round: Round, io: &Context<'_, Self>) -> Hears {
        let counts = round == Round::Pre || self.keeps(Line::QuorumCheck);
        let recent = |at| io.stopwatch().since(at) < self.election;
        match s.restarted.0 {
            _ if !counts => Hears::Nobody,
            _ if s.lead().is_some() || s.heard.is_some_and(recent) => Hears::Leader,
            Some(at) if recent(at) && self.keeps(Line::WaitAfterRestart) => Hears::Forgotten,
            _ => Hears::Nobody,
        }
    }

    pub(super) fn asked_for_vote(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, last, round): (u32, Position, Round),
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnVote);
        let hears = self.hears(s, round, io);
        let mine = match self.keeps(Line::CompareLogs) {
            true => s.vouches(),
            false => Position::default(),
        };
        let voter = Voter { term: s.term, vote: s.vote, last: mine, hears };
        let verdict = rules::vote(&voter, &Candidacy { from, term, last, round })
            .and_then(|()| self.protect_lease(s, hears));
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
                self.answer(s, from, Message::Voted { term, answer: Answer::Yes, round }, io);
            }
            (Ok(()), Round::Real) => {
                if s.vote.is_none() {
                    s.vote = Some(from);
                    s.changed(None);
                }
                self.wait(s, io);
                self.answer(s, from, Message::Voted { term, answer: Answer::Yes, round }, io);
            }
            // As if it had not been asked.
            (Err(why @ (Refusal::HearsLeader | Refusal::Restarted)), Round::Real) => {
                io.note(Note::Refuses { term, candidate: from, why });
            }
            (Err(why), _) => {
                io.note(Note::Refuses { term, candidate: from, why });
                let term = s.term;
                self.answer(s, from, Message::Voted { term, answer: Answer::No, round }, io);
            }
        }
    }

    pub(super) fn voted(
        &self,
        s: &mut Server,
        from: NodeId,
        (term, answer, round): (u32, Answer, Round),
        io: &mut Context<'_, Self>,
    ) {
        let asked = match (&s.role, round, answer) {
            (Role::PreCandidate(_), Round::Pre, Answer::Yes) => s.term + 1,
            (Role::PreCandidate(_), Round::Pre, Answer::No) => s.term,
            (Role::Candidate(_), Round::Real, _) => s.term,
            _ => return,
        };
        // A no to a question before an election comes from a node of this term or an earlier one.
        if term != asked && (round, answer) != (Round::Pre, Answer::No) {
            return;
        }
        let voters = self.voters(s);
        let (Role::PreCandidate(votes) | Role::Candidate(votes)) = &mut s.role else { return };
        votes.insert(from, answer);
        match round {
            Round::Pre => io.line(Line::AskFirst),
            // An own vote counts when it is on disk, and that is another line.
            Round::Real => from != io.me() && io.line(Line::Win),
        };
        let all: Vec<_> = voters.iter().map(|id| votes.get(&id).copied()).collect();
        match (rules::tally(&all), round) {
            (Tally::Won, Round::Pre) => self.stand(s, io),
            (Tally::Won, Round::Real) => self.lead(s, io),
            (Tally::Lost, _) => self.step_down(s, Why::Outvoted, io),
            (Tally::Pending, _) => {}
        }
    }

    /// Follows the leader of its term, and waits for it anew.
    pub(super) fn follow(&self, s: &mut Server, leader: NodeId, io: &mut Context<'_, Self>) {
        self.step_down(s, Why::Leader(leader), io);
        if s.role != Role::Follower(Some(leader)) {
            io.note(Note::Follows { term: s.term, leader });
            s.role = Role::Follower(Some(leader));
        }
        s.heard = Some(io.stopwatch());
        self.wait(s, io);
    }

    /// Without a majority that it hears, a leader steps down: others may have elected another.
    pub(super) fn check_quorum(&self, s: &mut Server, io: &mut Context<'_, Self>) {
        let (voters, me) = (self.voters(s), io.me());
        let Role::Leader(lead) = &mut s.role else { return };
        let hears = |id: &NodeId| match lead.peers.get(id) {
            Some(peer) => peer.heard == Answer::Yes,
            None => *id == me,
        };
        let heard = voters.iter().filter(hears).count();
        for peer in lead.peers.values_mut() {
            peer.heard = Answer::No;
        }
        match rules::keeps_quorum(heard, voters.count()) {
            true => io.arm(Timer::Quorum, self.election_most),
            false => {
                io.line(Line::QuorumCheck);
                self.step_down(s, Why::NoQuorum, io);
            }
        }
    }
}
