//! The story's prediction questions. Each is about one node, term or request, and each answer is a
//! condition on the rest of the run. The wording is in `wording/questions.rs`.

use super::crashes::{elected, node_crashed};
use super::elections::voters_of;
use super::logs::{copies, known_replicas};
use super::requests::applied_by;
use super::wording::{self as text, Straggler};
use super::{Now, cluster, name};
use crate::Raft;
use crate::engine::log::Entry;
use crate::engine::machine::{Action, Request};
use crate::engine::message::Note;
use crate::engine::state::{Role, Server};
use lesson::kit::story::find_note;
use lesson::narration::Question;
use sim::{NodeId, OpId, Status};
use std::ops::RangeInclusive;

/// Asks who wins the term of the first campaign.
pub(super) fn election(now: &Now<'_>) -> Option<Question<Raft>> {
    let (who, term) = find_note(now, |who, note| match note {
        Note::Stands { term, .. } => Some((who, *term)),
        _ => None,
    })?;
    voters_of(now, who).filter(|voters| voters.count() > 1)?;
    let winner = move |now: &Now<'_>| Some(elected(now).filter(|it| it.1 == term)?.0);
    let [wins, loses, no_winner] = text::ELECTION_ANSWERS;
    let question = Question::new(text::election_question(who, term))
        .answer(wins, move |now| (winner(now)? == who).then(|| text::HEAD_START.to_string()))
        .answer(loses, move |now| Some(text::overtaken(who, winner(now).filter(|id| *id != who)?)))
        .answer(no_winner, move |now| {
            let why = || now.protocol.obstacle(now.world);
            is_lost(now, term).then(|| text::term_without_winner(now.protocol, term, why()))
        });
    Some(question.closing_when(move |now| now.world.history().leaders.contains_key(&term)))
}

/// Whether `term` has no leader and no candidate, and too few votes are left for a new candidate.
fn is_lost(now: &Now<'_>, term: u32) -> bool {
    let voters = now.protocol.latest_voters(now.world);
    let servers = || voters.iter().filter_map(|id| Some((id, now.world.node(id).server()?)));
    let campaigns = |(id, server): (NodeId, &Server)| {
        now.world.slot(id).status != Status::Down
            && server.term == term
            && matches!(server.role, Role::Candidate(_))
    };
    let can_vote = |(_, it): &(NodeId, &Server)| {
        it.disk.term < term || it.disk.term == term && it.disk.vote.is_none()
    };
    !now.world.history().leaders.contains_key(&term)
        && !servers().any(campaigns)
        && servers().filter(can_vote).count() < voters.majority()
}

/// Asks when the leader applies the entry that it has just appended. With fewer than three voters,
/// a majority would be the same as every node.
pub(super) fn apply_time(now: &Now<'_>) -> Option<Question<Raft>> {
    let (who, request, index) = find_note(now, |who, note| match note {
        Note::TakesUp { request, index } => Some((who, *request, *index)),
        _ => None,
    })?;
    let server = now.world.node(who).server().filter(|it| it.applied < index)?;
    let (term, voters) = (server.term, now.protocol.voters(server));
    let (majority, all) = (voters.majority(), voters.count());
    let applies = move |by: NodeId, note: &Note| by == who && is_applied(note, index, request);
    let with_copies = move |counts: RangeInclusive<usize>| {
        move |now: &Now<'_>| {
            now.notes().find(|(by, note)| applies(*by, note))?;
            let known = known_replicas(now, who, index).filter(|it| counts.contains(it))?;
            let is_stored = copies(now, voters, index, term) >= known;
            is_stored.then(|| text::acts_with(who, index, known, cluster(now, voters)))
        }
    };
    let [at_once, with_majority, with_all, never] = text::APPLY_TIME_ANSWERS;
    let asked_at = now.step.time;
    let question = Question::new(text::apply_time_question(who, index))
        .answer(at_once, move |now| {
            with_copies(0..=majority - 1)(now).filter(|_| now.step.time == asked_at)
        })
        .answer(with_majority, with_copies(majority..=all - 1))
        .answer(with_all, with_copies(all..=all))
        .answer_at_end(never, move |_| Some(text::never_acts(who)))
        .closing_when(move |now| {
            let installs = |by, note: &Note| by == who && matches!(note, Note::Installed { .. });
            now.notes().any(|(by, note)| applies(by, note) || installs(by, note))
        });
    (all > 2).then_some(question)
}

fn is_applied(note: &Note, at: u32, wanted: Request) -> bool {
    matches!(note, Note::Applied { index, request, .. } if (*index, *request) == (at, wanted))
}

/// Asks how many running nodes have applied an alert when its sensor gets the answer.
pub(super) fn applied_count(now: &Now<'_>) -> Option<Question<Raft>> {
    let alert = find_note(now, |_, note| match note {
        Note::Asked { op, ask: Action::Alert } => Some(*op),
        _ => None,
    })?;
    let when = move |holds: fn(usize, usize) -> bool| {
        move |now: &Now<'_>| {
            now.notes().find(|(_, note)| is_answer(note, alert))?;
            let ((have, running), (by, ..)) = (applied_by(now)?, now.delivered_message()?);
            let replication = now.protocol.replication;
            (running > 0 && holds(have.len(), running))
                .then(|| text::applied_when_answered(by, (have.len(), running), replication))
        }
    };
    let [none, some, all] = text::APPLIED_COUNT_ANSWERS;
    let question = Question::new(text::applied_count_question(&name(now, alert.node)))
        .answer(none, when(|have, _| have == 0))
        .answer(some, when(|have, running| 0 < have && have < running))
        .answer(all, when(|have, running| have == running));
    (now.protocol.nodes > 1).then_some(question)
}

fn is_answer(note: &Note, request: OpId) -> bool {
    matches!(note, Note::Answered { op, .. } if *op == request)
}

/// Asks how the restarted node gets to the last entry that is committed now.
pub(super) fn catch_up(now: &Now<'_>) -> Option<Question<Raft>> {
    let who = find_note(now, |who, note| matches!(note, Note::Back { .. }).then_some(who))?;
    let history = now.world.history();
    let goal = history.committed().len() as u32;
    let has_caught_up =
        move |now: &Now<'_>| now.world.node(who).server().is_some_and(|it| it.applied >= goal);
    if history.leading.len() != 1 || has_caught_up(now) {
        return None;
    }
    let has_snapshot = move |now: &Now<'_>| now.world.history().has_installed(who);
    let [by_log, by_snapshot, never] = text::CATCH_UP_ANSWERS;
    let question = Question::new(text::catch_up_question(who))
        .answer(by_log, move |now| {
            (has_caught_up(now) && !has_snapshot(now)).then(|| text::replays_log(who, goal))
        })
        .answer(by_snapshot, move |now| {
            super::logs::installed(now)?;
            has_snapshot(now).then(|| text::COMPACTED.to_string())
        })
        .answer_at_end(never, move |run| {
            let why = match run.world.node(who).server()?.role {
                Role::Halted => Straggler::LostLog,
                _ if !run.world.is_up(who) => Straggler::Stopped,
                _ => Straggler::Uninformed,
            };
            Some(text::stays_behind(who, goal, why))
        });
    Some(question.closing_when(move |now| has_caught_up(now) || has_snapshot(now)))
}

/// Asks how many of the entries that are committed now the next leader has.
pub(super) fn survival(now: &Now<'_>) -> Option<Question<Raft>> {
    let (who, history) = (node_crashed(now)?, now.world.history());
    let count = history.committed().len();
    if count == 0 || !history.leading.is_empty() {
        return None;
    }
    let with_entries = move |counts: RangeInclusive<usize>| {
        move |now: &Now<'_>| {
            let (leader, _) = elected(now)?;
            let log = &now.world.node(leader).server()?.log;
            let has = |(index, entry): &(u32, &Entry)| {
                *index <= log.base().index || log.get(*index) == Some(entry)
            };
            let kept = (1..).zip(&now.world.history().committed()[..count]).filter(has).count();
            counts.contains(&kept).then(|| text::inherits(now.protocol, leader, (kept, count)))
        }
    };
    let [all, some, none, no_leader] = text::SURVIVAL_ANSWERS;
    let question = Question::new(text::survival_question(who))
        .answer(all, with_entries(count..=count))
        .answer(some, with_entries(1..=count - 1))
        .answer(none, with_entries(0..=0))
        .answer_at_end(no_leader, |run| {
            Some(text::no_successor(run.protocol, run.protocol.obstacle(run.world)))
        });
    Some(question.closing_when(|now| elected(now).is_some()))
}
