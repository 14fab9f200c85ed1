//! The captions of the replies to a request for a vote.

use super::deliveries::Arrival;
use super::{Clauses, has_note, has_notes};
use crate::engine::message::Note;
use crate::engine::rules::{Answer, Round};
use crate::engine::state::{Role, Votes};
use crate::text::actor;
use lesson::{Caption, caption};

pub(super) fn reply(arrival: &Arrival<'_>, answer: Answer, round: Round) -> Clauses {
    let effect = effect(arrival, round);
    let verb = match (round, answer) {
        (Round::Real, Answer::Yes) => return arrival.receives("a vote", effect),
        (Round::Real, Answer::No) => "does not",
        (Round::Pre, Answer::Yes) => "would",
        (Round::Pre, Answer::No) => "would not",
    };
    let voter = actor(arrival.from);
    vec![caption!("{} hears that {voter} {verb} vote for it", actor(arrival.to)), effect]
}

fn effect(arrival: &Arrival<'_>, round: Round) -> Caption {
    let has_won =
        has_note(arrival.now, |it| matches!(it, Note::Stands { .. } | Note::Leads { .. }));
    let effect = match (&arrival.server.role, round) {
        _ if has_won => ", which makes a majority",
        _ if has_notes(arrival.now) => "",
        (Role::PreCandidate(votes), Round::Pre) => return tally(arrival, votes, "trial votes"),
        (Role::Candidate(votes), Round::Real) => return tally(arrival, votes, "votes"),
        (Role::Leader(_), _) => ", but it is already the leader",
        (Role::Candidate(_), _) => ", but it is already a candidate",
        _ => ". That round of voting is over",
    };
    effect.into()
}

fn tally(arrival: &Arrival<'_>, votes: &Votes, noun: &'static str) -> Caption {
    let voters = arrival.now.protocol.voters(arrival.server);
    let count = voters.iter().filter(|id| votes.get(id) == Some(&Answer::Yes)).count();
    if count == 0 {
        return Caption::EMPTY;
    }
    caption!(". It has {count} of {} {noun} and needs {}", voters.count(), voters.majority())
}
