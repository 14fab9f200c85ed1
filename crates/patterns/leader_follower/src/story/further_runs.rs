//! The runs that follow chapter 3: a failover with a second copy, and a leader that is cut off.
//! The reader can change their settings too.

use super::facts::failover::{Failover, Fate};
use super::facts::requests::Request;
use super::facts::{Transit, gets_change, is_on, leader_waits, leader_waits_for_all};
use super::phrases::{confirmation_rule, key, letters, session_gap, usual_lag};
use super::{Run, chapter_scripts};
use crate::LeaderFollower;
use crate::activities::experiments::{STAY_AVAILABLE, STAY_CONSISTENT};
use crate::engine::algorithm::Line;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, letter};
use crate::scene::{CAP_CHOICE, SECOND_COPY};
use crate::settings::{Reads, Replication};
use lesson::telling::{Further, Telling, ToldPart, intern_all};
use sim::Span;

pub(super) const WAIT_FOR_COPY: &str = "second-copy";
pub(super) const CONSISTENT_OR_AVAILABLE: &str = "consistent-or-available";

pub(super) const FURTHER_RUNS: &[Further<LeaderFollower>] = &[
    Further::new(
        WAIT_FOR_COPY,
        27,
        "See a failover that loses nothing",
        "replication=semi&latency=constant&skip=all&do=0.drop.A-B.1~100ms.save.Ana.elm~\
         350ms.crash.A~400ms.failover.M~750ms.reload.Ana.B",
        second_copy,
    )
    .opening_with("This is a new run, in which the leader waits for a second copy.")
    .with_script_overrides(&[chapter_scripts::second_copy]),
    Further::new(
        CONSISTENT_OR_AVAILABLE,
        27,
        "See a stale answer and a missing one",
        "latency=constant&skip=all&do=50ms.cut.A-B,C~100ms.save.Ana.elm~200ms.reload.Ana.C~\
         250ms.reload.Ben.B",
        partition,
    )
    .opening_with("This is a new run, in which the leader is cut off.")
    .with_script_overrides(&[chapter_scripts::partition]),
];

/// The lag from which the leader of the first run crashes before any acknowledgment reaches it.
const FATAL_LAG: Span = Span::ms(230);

fn second_copy(run: &Run, story: &mut Telling) -> Option<()> {
    let save = Request::anas_save(run)?;
    let read = Request::reload(run, ANA, 0)?;
    let failover = Failover::find(run)?;
    if read.shows_change()? != failover.keeps_change() {
        return None;
    }
    let title = if leader_waits(run) { "Wait for a second copy" } else { "No wait for a copy" };
    let at = read.ended.max(save.ended).max(failover.promoted);
    let part = story.part(WAIT_FOR_COPY, at, title);
    part.focus(intern_all([&key(failover.leader), "inset"]));
    let lag = usual_lag(run);
    let new = letter(failover.leader);
    let text = match failover.fate(run, &save) {
        Fate::Safe if run.settings.replication == Replication::Semi => {
            semi_synchronous(run, part);
            return Some(());
        }
        Fate::Safe => "So the new leader has [[Elm St]], and [[Ana]] sees it.".to_string(),
        Fate::Lucky => format!(
            "[[Elm St]] survives only by luck: with a lag of {lag}, a copy reaches {new} in time \
             for the failover."
        ),
        Fate::Lost => {
            let cause = why_lost(run, &failover)?;
            format!("{cause}, so [[Ana]]’s saved change is lost and she sees [[Oak St]].")
        }
        Fate::UnconfirmedAndKept => {
            let cause = why_unconfirmed(run, &save, &failover)?;
            format!("{cause} [[Elm St]] still survives, because {new} got its copy and now leads.")
        }
        Fate::UnconfirmedAndGone => {
            let cause = why_unconfirmed(run, &save, &failover)?;
            format!("{cause} The new leader lacks [[Elm St]], but she was never told “Saved”.")
        }
    };
    part.say(confirmation_rule(run)).say(text);
    Some(())
}

fn semi_synchronous(run: &Run, part: &mut ToldPart) {
    part.cues(&[SECOND_COPY]).say(
        "With semi-synchronous replication, “Saved” waits until one follower has a copy, so \
         [[Elm St]] survives the failover. Synchronous replication waits for every follower, so a \
         slow one delays every save.",
    );
    if run.settings.followers() > 1 && is_on(run, Line::PromoteNewest) {
        part.detail(
            "With semi-synchronous replication, any follower will do, so saving continues if one \
             crashes. In a failover, the manager promotes the follower with the highest position, \
             which has every saved change.",
        );
    }
}

fn why_lost(run: &Run, failover: &Failover) -> Option<String> {
    if Transit::Arrived.followers(run, failover.promoted).is_empty() {
        let lag = usual_lag(run);
        return Some(format!("A copy takes {lag} and none arrives before the failover"));
    }
    let cause = "But the manager picks the first node to reply, which lacks the copy";
    (!is_on(run, Line::PromoteNewest)).then(|| cause.to_string())
}

/// Explains a save that times out because the leader lacks an acknowledgment.
fn why_unconfirmed(run: &Run, save: &Request, failover: &Failover) -> Option<String> {
    gets_change(run, FIRST_LEADER)?;
    if !save.has_timed_out() || save.answered.is_some() || save.ended < failover.promoted {
        return None;
    }
    let lost = Transit::Lost.followers(run, failover.promoted);
    let cause = if leader_waits_for_all(run) && !lost.is_empty() {
        format!("The copy for {} is lost and [[Node A]] [[crashes]]", letters(&lost))
    } else if run.settings.lag >= FATAL_LAG {
        format!("A copy takes {}, and [[Node A]] [[crashes]] too soon", usual_lag(run))
    } else {
        "[[Node A]] [[crashes]] while it still waits".to_string()
    };
    Some(format!("{cause}, so [[Ana]]’s save times out."))
}

fn partition(run: &Run, story: &mut Telling) -> Option<()> {
    let save = Request::anas_save(run)?;
    let ana = Request::reload(run, ANA, 0)?;
    let ben = Request::reload(run, BEN, 0)?;
    gets_change(run, FIRST_LEADER)?;
    let at = save.ended.max(ana.ended).max(ben.ended);
    let part = story.part(CONSISTENT_OR_AVAILABLE, at, "A leader that is cut off");
    if ana.held.is_some() && ana.has_timed_out() && ben.is_stale() {
        part.focus(&["inset"]).cues(&[CAP_CHOICE]).say(
            "If a network split (partition) cuts off the leader, followers answer with old data \
             or not at all. Nodes cannot both answer every request (availability) and act like \
             one copy (consistency): the CAP theorem.",
        );
    } else {
        part.title = "A partition and the CAP theorem";
        part.focus(&["phone-Ana", "phone-Ben"])
            .say("A network split (partition) cuts the leader off from its followers.")
            .say(one_choice(run, &save, [&ana, &ben])?);
    }
    part.detail(
        "Consistent here means linearizable: no read returns an older address than the last \
         confirmed one. That is more than losing no saved change. A session makes only its own \
         user wait, so it is not enough. A system that stays consistent in a partition is called \
         CP, and one that stays available is called AP, like an asynchronous leader. In this lab, \
         a semi-synchronous leader that is cut off stops confirming, whereas MySQL turns \
         asynchronous after a timeout. Either way, followers can give stale reads. So many real \
         systems are neither AP nor CP.",
    )
    .button("See it stay available", STAY_AVAILABLE)
    .button("See it stop confirming", STAY_CONSISTENT);
    Some(())
}

/// Tells a partition in which both users get the same page.
fn one_choice(run: &Run, save: &Request, [ana, ben]: [&Request; 2]) -> Option<String> {
    match (ana.shows_change()?, ben.shows_change()?) {
        (false, false) if ana.is_stale() && ben.is_stale() => Some(format!(
            "With {}, both users get the stale [[Oak St]]. The nodes answer every request \
             (availability), but no longer act like one copy (consistency).",
            session_gap(run, Line::RememberWrite)?
        )),
        (false, false) if leader_waits(run) && save.has_timed_out() => Some(format!(
            "{} [[Ana]]’s save times out, and both users see [[Oak St]]. No read is stale \
             (consistency), but saving has stopped (no availability).",
            confirmation_rule(run)
        )),
        (true, true) if run.settings.reads == Reads::Leader => Some(
            "With reads at the leader, both users see [[Elm St]] (consistency), but only because \
             they still reach it. A user who cannot would get no answer (no availability)."
                .to_string(),
        ),
        _ => None,
    }
}
