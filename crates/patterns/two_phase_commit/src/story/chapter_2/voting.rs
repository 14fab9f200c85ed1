//! Chapter 2 under a voting protocol, up to the count of the votes.

use super::decision;
use crate::engine::algorithm::Line;
use crate::scene::step_card::{ALL_VOTES, CHECK, PHASE_ONE, PROMISE, TOO_LITTLE};
use crate::story::facts::votes::{Count, Tally, Votes};
use crate::story::facts::{NEVER, PAYEE, PAYER, Transfer};
use crate::story::phrases::{all, focus_on, nodes, order, shortage};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::{capitalize, count_in_words};
use lesson::live::duration;
use lesson::telling::{Question, Telling};
use sim::NodeId;

const ACCOUNT_B: Question = Question {
    text: "Node 1 has voted no, and Node 2 yes. What happens to account B?",
    options: &["It gets its money", "It stays as it is"],
};

pub(super) fn tell(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    ask_first(story, transfer);
    let count = Count::find(transfer);
    let votes = Votes::find(transfer, count.map_or(NEVER, |count| count.at));
    if let Some(votes) = &votes {
        check_and_lock(story, transfer, votes);
        promise(story, transfer, votes);
    }
    let count = count?;
    every_vote(story, transfer.settings, votes.as_ref(), count);
    match count.result {
        Tally::AllYes => decision::commit(story, transfer, count),
        Tally::No | Tally::TimedOut(_) => decision::abort(story, transfer, &votes?),
    }
}

fn ask_first(story: &mut Telling, transfer: &Transfer) {
    story
        .part("ask-first", transfer.begun, "Phase 1: ask first")
        .focus(&["coordinator"])
        .cues(&[PHASE_ONE])
        .say(order(transfer))
        .say(format!(
            "The [[coordinator]] adds BEGIN to its log. Dashed means not on disk yet. Before any \
             money moves, it asks {} nodes to [[prepare]].",
            all(transfer.settings)
        ));
}

/// Names `some` of the voters as a singular subject.
fn each_of(transfer: &Transfer, votes: &Votes, some: &[NodeId]) -> String {
    match transfer.banks.len() - some.len() {
        0 => "each node".to_string(),
        _ if some.len() == 1 => nodes(transfer.settings, some),
        1 if votes.is_short => "each other node".to_string(),
        _ => "each responding node".to_string(),
    }
}

fn check_and_lock(story: &mut Telling, transfer: &Transfer, votes: &Votes) {
    let lesson = transfer.settings;
    let part = story.part("check-and-lock", votes.asked, "Check and lock");
    if votes.is_short {
        part.cues(&[TOO_LITTLE]).say(format!("[[Node 1]] finds that {}.", shortage(lesson)));
    } else if !lesson.is_enabled(Line::CheckMoney) {
        part.say("With a rule switched off, A’s balance is not checked.");
    } else if votes.locking.contains(&PAYER) {
        part.cues(&[CHECK]).say("[[Node 1]] checks that A has enough money.");
    }
    part.focus(focus_on(&transfer.banks)).say(format!(
        "{} locks its account against other transfers and writes [[PREPARED]] to its own log. No \
         balance has changed yet.",
        capitalize(&each_of(transfer, votes, &votes.locking))
    ));
}

fn promise(story: &mut Telling, transfer: &Transfer, votes: &Votes) {
    let lesson = transfer.settings;
    let part = story.part("promise", votes.cast, "A yes is a promise").focus(focus_on(&votes.yes));
    if votes.is_short {
        part.say("[[Node 1]] votes no.");
    }
    let keeps_waiting = lesson.is_enabled(Line::NeverGuess);
    let end = if keeps_waiting { "hears commit or abort" } else { "is told or gives up" };
    let remembers = lesson.is_enabled(Line::LockAgain);
    part.say(format!(
        "Once PREPARED is on disk, {} votes [[yes]]. It promises to make its change if told to{}. \
         The node is [[in doubt]] until it {end}.",
        each_of(transfer, votes, &votes.yes),
        if remembers { ", even after a crash" } else { "" }
    ));
    if remembers && keeps_waiting {
        part.cues(&[PROMISE]).keep_cues();
    }
}

fn every_vote(story: &mut Telling, lesson: &TwoPhaseCommit, votes: Option<&Votes>, count: Count) {
    let part = story.part("every-vote", count.at, "Every vote counts").focus(&["coordinator"]);
    let timeout = duration(lesson.vote_timeout);
    let needs_all = lesson.is_enabled(Line::AllVotes) && lesson.is_enabled(Line::VoteTimeout);
    if needs_all {
        part.cues(&[ALL_VOTES]);
    }
    match count.result {
        Tally::AllYes => {
            let action = match lesson.variant {
                Variant::ThreePhase => "writes PRECOMMIT (“all voted yes”) to its log",
                _ if lesson.is_replicated() => {
                    let backups = count_in_words(usize::from(lesson.coordinators) - 1, "backup");
                    part.say(format!("This run gives the coordinator {backups}."));
                    "proposes [[COMMIT]] to every backup"
                }
                _ => "writes [[COMMIT]] to its log",
            };
            let all = all(lesson);
            part.say(format!("The [[coordinator]] has a yes from {all} nodes, so it {action}."));
            if needs_all {
                part.say(format!(
                    "A single no, or a vote missing after {timeout}, would abort the transfer."
                ));
            }
        }
        Tally::No => {
            part.say("The [[coordinator]] has a no from [[Node 1]], so it aborts the transfer.");
            part.say(match lesson.variant {
                Variant::PresumedAbort => {
                    "With Protocol set to Presumed abort, it sends [[ABORT]] without waiting for \
                     its disk."
                }
                _ => "It writes [[ABORT]] to its log.",
            });
            if needs_all && votes.is_some_and(|it| it.is_short && it.yes.contains(&PAYEE)) {
                part.answer_question(
                    ACCOUNT_B,
                    "It stays as it is",
                    "A transfer commits only if every node votes yes. A credit without the debit \
                     would create money.",
                );
            }
        }
        Tally::TimedOut(had) => {
            part.say(format!(
                "The Vote timeout of {timeout} has passed with {had} of {} votes in. That is not \
                 enough, so the [[coordinator]] decides to [[ABORT]] the [[customer]]’s transfer.",
                lesson.participants
            ));
        }
    }
}
