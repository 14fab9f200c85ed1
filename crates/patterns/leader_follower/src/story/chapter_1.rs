//! Chapter 1: reads at a lagging follower are stale.

use super::Run;
use super::facts::requests::Request;
use super::facts::{Transit, gets_change, leader_waits};
use super::pages::{anas_page, sees_twice, why_bens_pages};
use super::phrases::{confirmation_rule, keys, next_part, role};
use crate::LeaderFollower;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER};
use crate::scene::{NO_POSITIONS, ROLES};
use crate::settings::Reads;
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Plot, Question, Telling, intern_label};

pub(super) const PROBLEM: Plot<LeaderFollower> = Plot::new("The problem", "reads=any", tell)
    .cues(&[NO_POSITIONS])
    .hiding_settings(&["replication", "reads", "lag"])
    .hiding_mechanism();

const EITHER: &str = "Either address, depending on the node";
const ANAS_PAGE: Question = Question {
    text: "Ana was told “Saved”. What does she see if she reloads in a moment?",
    options: &["Always Elm St", "An error", EITHER],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    copies(run, story);
    let save = Request::anas_save(run)?;
    ana_moves(run, story, &save)?;
    let ana = ana_reloads(run, story, &save);
    ben_reloads(run, story, &save).and(ana)
}

fn copies(run: &Run, story: &mut Telling) {
    let nodes: Vec<_> = run.settings.replicas().collect();
    let count = number_in_words(nodes.len());
    let title = intern_label(format!("One address, {count} copies"));
    let part = story.part("three-copies", 0, title).focus(keys(&nodes)).say(format!(
        "An online store keeps [[Ana]]’s address on {count} servers, called nodes. The leader \
         takes every change."
    ));
    if run.settings.reads == Reads::Leader {
        part.say("It answers every read too, so a follower only keeps a copy.");
    } else if run.settings.followers() == 1 {
        part.cues(&[ROLES]).say("One follower copies it and answers reads.");
    } else {
        let followers = capitalize(&number_in_words(nodes.len() - 1));
        part.cues(&[ROLES]).say(format!("{followers} followers copy it and share the reads."));
    }
    part.say("A [[failover manager]] can replace a failed leader.");
}

fn ana_moves(run: &Run, story: &mut Telling, save: &Request) -> Option<()> {
    let appended = gets_change(run, FIRST_LEADER)?;
    let at = save.prompt_confirmation(run).unwrap_or(appended);
    let part = story.part("ana-moves", at, "Ana moves to Elm St").focus(&["phone-Ana", "node-A"]);
    let opening = "[[Ana]] saves her new address. [[Leader A]] adds [[Elm St]] to its log, the \
                   list of all changes";
    if leader_waits(run) {
        part.say(format!("{opening}.")).say(confirmation_rule(run));
        return Some(());
    }
    part.say(format!("{opening}, and confirms at once."));
    if [Transit::Arrived, Transit::Lost].iter().all(|it| it.followers(run, at).is_empty()) {
        part.say(match run.settings.followers() {
            1 => "The follower’s copy is still on its way.",
            _ => "The copies for the followers are still on their way.",
        });
    }
    Some(())
}

fn ana_reloads(run: &Run, story: &mut Telling, save: &Request) -> Option<()> {
    let read = Request::reload(run, ANA, 0)?;
    let node = role(read.node);
    let text = if read.is_stale() {
        format!(
            "{node} answers. The change has not reached it yet, so [[Ana]] sees [[Oak St]]. This \
             is a stale read, and the follower’s delay is called replication lag."
        )
    } else if read.held.is_some() {
        read.page()?;
        format!(
            "The change has not reached {node} yet. But with a session, [[Ana]]’s read asks for \
             her own change, so it waits until it can return [[Elm St]]."
        )
    } else {
        anas_page(run, save, &read)?
    };
    let at = read.held.unwrap_or(read.ended);
    let part = next_part(story, "ana-reloads", at, "Ana reloads the page");
    part.focus(keys(&[ANA, read.node])).say(text);
    if read.is_stale() && save.prompt_confirmation(run).is_some() {
        let reason =
            "“Saved” means only that the leader has the change. A follower may not have it yet.";
        part.answer_question(ANAS_PAGE, EITHER, reason);
    }
    Some(())
}

fn ben_reloads(run: &Run, story: &mut Telling, save: &Request) -> Option<()> {
    let first = Request::reload(run, BEN, 0)?;
    let second = Request::reload(run, BEN, 1)?;
    let sees = sees_twice(&first, &second)?;
    let reason = if second.page()?.went_back_from.is_some() {
        "For him, time runs backward.".to_string()
    } else if second.held.is_some() {
        "His session made the second read wait for what he had seen.".to_string()
    } else {
        why_bens_pages(run, save, [&first, &second])?
    };
    next_part(story, "time-runs-backward", second.ended, "Ben reloads twice")
        .focus(keys(&[BEN, second.node]))
        .say(format!("[[Ben]] shares the account. He {sees} {reason}"));
    Some(())
}
