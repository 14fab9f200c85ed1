//! Chapter 3: a failover loses a saved change.

use super::facts::failover::{Failover, Fate};
use super::facts::requests::Request;
use super::facts::{Transit, gets_change, is_on, leader_waits, noted, sessions_cover, status};
use super::further_runs::{CONSISTENT_OR_AVAILABLE, FURTHER_RUNS, WAIT_FOR_COPY};
use super::phrases::{
    confirmation_rule, insert_part, key, keys, letters, next_part, replication, role_under,
    usual_lag,
};
use super::{Run, chapter_scripts};
use crate::engine::algorithm::Line;
use crate::engine::cast::{ANA, FIRST_LEADER, letter};
use crate::engine::note::Note;
use crate::scene::{DISCARDS, EPOCH_FIRST, FENCING, LOSS_AFTER_RELOAD, NO_WAIT};
use crate::settings::Reads;
use crate::{HOP, LeaderFollower};
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_all};
use sim::{NodeId, Status};

const QUERY: &str = "latency=constant&skip=all&do=100ms.save.Ana.elm~240ms.cut.A-B,C~\
                     250ms.crash.A~350ms.failover.M~600ms.reload.Ana.C~700ms.heal~700ms.restart.A";

pub(super) const LIMIT: Plot<LeaderFollower> = Plot::new("Where it breaks", QUERY, tell)
    .cues(&[LOSS_AFTER_RELOAD])
    .scripts_for_settings(&[chapter_scripts::limit])
    .further(FURTHER_RUNS);

const BRINGS_IT_BACK: Question = Question {
    text: "Ana’s session is at position 2. Does that bring her change back?",
    options: &["Yes, her read waits for it", "No", "Yes, once Node A returns"],
};

const LOSS: &str = "Changing leaders (failover) has lost her saved change.";

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    same_store(run, story);
    if gets_change(run, FIRST_LEADER).is_none() {
        without_change(run, story);
        return None;
    }
    let save = Request::anas_save(run)?;
    leader_fails(run, story, &save)?;
    let failover = Failover::find(run)?;
    if failover.fate(run, &save) == Fate::Lost && !leader_waits(run) {
        story.offer(WAIT_FOR_COPY);
    }
    story.offer(CONSISTENT_OR_AVAILABLE);
    let read = Request::reload(run, ANA, 0);
    follower_takes_over(run, story, &failover, read.as_ref());
    let reloaded = read.and_then(|read| ana_reloads(run, story, &failover, &save, &read));
    old_leader_returns(run, story, &failover)?;
    old_leader_steps_down(run, story, &failover);
    if save.has_timed_out() {
        save_times_out(run, story, &save);
    }
    reloaded
}

fn same_store(run: &Run, story: &mut Telling) {
    let part = story.part("same-store", 0, "The same store, a worse day").focus(&["node-A"]);
    part.say("Every node has [[Oak St]] again, and [[Ana]] is about to save her new address.");
    let has_sessions = sessions_cover(run, Line::RememberWrite);
    let reads = match run.settings.reads {
        Reads::Session if has_sessions => "Sessions are on",
        Reads::Session => "A rule of her session is switched off",
        Reads::Any => "Any node answers a read at once",
        Reads::Leader => "Reads go to the leader",
    };
    if leader_waits(run) {
        part.say(format!("{reads}.")).say(confirmation_rule(run));
        return;
    }
    part.say(format!("{reads}, and the leader still confirms without waiting for a follower."));
    if has_sessions {
        part.cues(&[NO_WAIT]);
    }
}

/// Tells the crash and the failover of a run in which Ana's save never reaches the first leader.
fn without_change(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("fails-too-soon", before_failover(run)?, "The leader fails").focus(&["node-A"]).say(
        "[[Node A]] has lost its network and crashed, so a failover is due. No save from [[Ana]] \
         has reached it, so there is no saved change to lose.",
    );
    let failover = Failover::find(run)?;
    follower_takes_over(run, story, &failover, None);
    let at = steps_down(run)?;
    failover.old_leaders_restart(run)?;
    next_part(story, "old-leader-forgets", at, "The old leader steps down")
        .focus(&["node-A"])
        .say("[[Node A]] has restarted. It learns of the new leader and becomes a follower.");
    Some(())
}

/// Returns the last event before the failover is due, if the first leader is down then.
fn before_failover(run: &Run) -> Option<u32> {
    let order = run.orders().into_iter().find(|it| it.node == run.settings.manager())?;
    let at = order.due_event - u32::from(order.event == Some(order.due_event));
    (status(run, FIRST_LEADER, at) == Status::Down).then_some(at)
}

fn leader_fails(run: &Run, story: &mut Telling, save: &Request) -> Option<()> {
    let at = before_failover(run)?;
    if gets_change(run, FIRST_LEADER)? > at {
        return None;
    }
    let holders = Transit::Arrived.followers(run, at);
    let title = if holders.is_empty() { "The leader fails too soon" } else { "The leader fails" };
    let part = story.part("fails-too-soon", at, title).focus(&["node-A"]);
    part.say(if save.is_confirmed_by(at) {
        "[[Ana]] is told that [[Elm St]] is saved."
    } else {
        "[[Ana]] sends [[Elm St]] and waits for “Saved”."
    });
    let lag = usual_lag(run);
    let followers = usize::from(run.settings.followers());
    let copies = if !holders.is_empty() {
        format!(". The change has already reached {}", letters(&holders))
    } else if Transit::Lost.followers(run, at).len() == followers {
        let all = match followers {
            1 => "the copy is",
            2 => "both copies are",
            _ => "all copies are",
        };
        format!(", and {all} lost on the way")
    } else if Transit::Lagging.followers(run, at).is_empty() {
        " before any follower has a copy".to_string()
    } else {
        format!(". With a lag of {lag}, no follower has a copy yet")
    };
    part.say(format!("Then [[Node A]] loses its network and [[crashes]]{copies}."));
    Some(())
}

fn follower_takes_over(
    run: &Run,
    story: &mut Telling,
    failover: &Failover,
    read: Option<&Request>,
) {
    // The part waits for the new log to spread, but not for a fault that stops a follower.
    let followers: Vec<NodeId> = run.settings.peers(FIRST_LEADER).collect();
    let is_calm = |event: &u32| followers.iter().all(|id| status(run, *id, *event) == Status::Up);
    let settled = read.map(|read| read.began - 1).filter(is_calm);
    let at = settled.unwrap_or(0).max(failover.promoted);
    let new = letter(failover.leader);
    let part = story.part("follower-takes-over", at, "A follower takes over");
    let is_newest = is_on(run, Line::PromoteNewest);
    let choice = if is_newest {
        "a follower with the highest position"
    } else {
        "the first follower that replies"
    };
    part.focus(intern_all(["manager", &key(failover.leader)])).say(format!(
        "The [[failover manager]] promotes {new}, {choice}. Leaders are numbered by epoch: A had \
         1, {new} gets 2."
    ));
    if !is_on(run, Line::Fence) {
        part.say("Here, nodes do not reject changes from epoch 1.");
        return;
    }
    let reject = if followers.len() == 1 { "rejects" } else { "reject" };
    part.say(format!("{} {reject} changes from epoch 1 (fencing).", letters(&followers)));
    if is_newest && failover.is_tie_of_two() {
        part.cues(&[FENCING]).detail(format!(
            "The manager asks the nodes for their positions. B and C are both at position {}, so \
             it picks the first by name.",
            failover.inherited.length
        ));
    }
    part.detail(
        "Fencing is needed because a leader that seems to have crashed may still be running.",
    );
}

fn ana_reloads(
    run: &Run,
    story: &mut Telling,
    failover: &Failover,
    save: &Request,
    read: &Request,
) -> Option<()> {
    let page = &read.page()?.reply;
    let is_after_failover = read.ended > failover.promoted && read.node != FIRST_LEADER;
    if !is_after_failover || read.shows_change()? != failover.keeps_change() {
        return None;
    }
    let node = role_under(failover.leader, read.node);
    let fate = failover.fate(run, save);
    let verdict = verdict(run, fate);
    let address = &page.address;
    let at = read.held.unwrap_or(read.ended);
    let part = next_part(story, "saved-change-is-gone", at, "Ana reloads after the failover");
    part.focus(&["phone-Ana", "inset"]);
    if read.held.is_some() {
        part.say(held_read(run, &node, read.ended, failover));
        let wait = duration(page.latency);
        next_part(story, "wait-ends", read.ended, "Ana’s wait ends").focus(&["phone-Ana"]).say(
            format!(
                "The log of epoch 2 replaces all older logs, so after {wait}, {node} answers \
                 [[Ana]] with [[{address}]]. {verdict}"
            ),
        );
    } else if read.is_stale() && sessions_cover(run, Line::RememberWrite) {
        newer_epoch_wins(run, part, &node);
    } else {
        let whether = if failover.keeps_change() { "has" } else { "never got" };
        part.say(format!(
            "[[Ana]] sees [[{address}]] from {node}, because the new leader {whether} her change. \
             {verdict}"
        ));
    }
    Some(())
}

/// Tells why `node` holds a read whose page arrives at the event `shown`.
fn held_read(run: &Run, node: &str, shown: u32, failover: &Failover) -> String {
    let lag = run.settings.lag;
    let is_lag = run.time_between(failover.promoted, shown).0 == lag.0 + HOP.0;
    // Without a fault, NewEpoch, Report and Promote take one hop each.
    let starts = run.events_with_note(|note| matches!(note, Note::StartedEpoch { .. }));
    let is_slow =
        starts.first().is_some_and(|at| run.time_between(*at, failover.promoted) > HOP.times(3));
    let opening = if is_slow {
        "The failover is held up, so the".to_string()
    } else if is_lag {
        format!("With a lag of {lag}, the")
    } else {
        "The".to_string()
    };
    format!(
        "{opening} new leader’s log has not reached {node} yet. It is at position 1 and [[Ana]]’s \
         session asks for 2, so it holds her read."
    )
}

fn newer_epoch_wins(run: &Run, part: &mut ToldPart, node: &str) {
    let reason = "A session is a number, not a copy. The log of epoch 2 replaces every older log, \
                  even a longer one.";
    part.cues(&[EPOCH_FIRST])
        .say(format!(
            "[[Ana]]’s session is from epoch 1. {node} has the log of epoch 2, which replaces all \
             older logs, so it answers at once with [[Oak St]]. {LOSS}"
        ))
        .detail(
            "A follower compares epochs first, and positions only within the same epoch. Waiting \
             would not help, because the new leader never had Elm St.",
        )
        .answer_question(BRINGS_IT_BACK, "No", reason);
    if is_on(run, Line::RememberRead) {
        part.detail("Ana’s session moves up to position 1 of epoch 2.");
    }
    part.detail(
        "A busy store loses more. With 20 writes per second and 200 ms of lag, a failover loses \
         about 20 × 0.2 = 4 saved changes.",
    );
}

fn verdict(run: &Run, fate: Fate) -> String {
    let mode = replication(run);
    match fate {
        Fate::Lost => LOSS.to_string(),
        Fate::Safe => format!("With {mode}, “Saved” had to wait for a copy, so nothing is lost."),
        Fate::Lucky => format!("That is luck: with {mode}, “Saved” did not wait for a copy."),
        Fate::UnconfirmedAndKept => "It survives, although she was never told “Saved”.".to_string(),
        Fate::UnconfirmedAndGone if leader_waits(run) => {
            format!("But with {mode}, she was never told “Saved”, so no saved change is lost.")
        }
        Fate::UnconfirmedAndGone => "The old leader’s “Saved” did not reach her.".to_string(),
    }
}

fn old_leader_returns(run: &Run, story: &mut Telling, failover: &Failover) -> Option<()> {
    let at = failover.old_leaders_restart(run)?;
    if steps_down(run).is_some_and(|event| event < at) {
        return None;
    }
    let part = insert_part(story, "old-leader-returns", at, "The old leader returns");
    part.focus(keys(&[FIRST_LEADER, failover.leader]))
        .say("[[Node A]] restarts. It has not heard of epoch 2, so it still acts as the leader.");
    if leader_waits(run) && is_on(run, Line::Fence) {
        part.say(
            "But it cannot confirm a write without a follower, and the other nodes reject epoch 1.",
        );
    } else if !leader_waits(run) && status(run, failover.leader, at) == Status::Up {
        part.say("Two leaders can now both confirm writes, which is called split brain.");
    }
    Some(())
}

fn steps_down(run: &Run) -> Option<u32> {
    noted(run, FIRST_LEADER, |note| matches!(note, Note::SteppedDown { .. }))
}

fn old_leader_steps_down(run: &Run, story: &mut Telling, failover: &Failover) {
    let applied = noted(run, FIRST_LEADER, |note| matches!(note, Note::Applied { .. }));
    let at = applied.unwrap_or(run.trace.last());
    let part = insert_part(story, "old-leader-forgets", at, "The old leader steps down");
    part.focus(&["node-A"]);
    if applied.is_none() {
        part.title = "The old leader keeps its log";
        let cause = if is_on(run, Line::Resend) { "In this run" } else { "Without a resend" };
        part.say(format!(
            "{cause}, the new leader’s log never reaches [[Node A]], which keeps its log of epoch \
             1 with [[Elm St]]."
        ));
        return;
    }
    let rejection = run.find_note_from(0, |note| matches!(note, Note::Fenced { .. }).then_some(()));
    part.say(if steps_down(run) == applied {
        "The new leader’s log reaches [[Node A]], which learns of epoch 2 and becomes a follower."
    } else if rejection.is_some() {
        "A late copy from [[Node A]] was rejected, so A learned of epoch 2 and became a \
         follower. Now it receives the new leader’s log."
    } else {
        "[[Node A]] has become a follower, and the new leader’s log reaches it."
    });
    if failover.keeps_change() {
        part.say("That log has [[Elm St]] too, so nothing is discarded.");
    } else {
        let is_last = Transit::Arrived.followers(run, at).is_empty();
        let which = if is_last { "the last" } else { "its" };
        part.cues(&[DISCARDS]);
        part.say(format!("It takes that log and discards {which} copy of [[Elm St]]."));
    }
}

fn save_times_out(run: &Run, story: &mut Telling, save: &Request) {
    let timeout = run.settings.timeout;
    let part = insert_part(story, "save-times-out", save.ended, "Ana’s save ends");
    part.focus(&["phone-Ana"]).say(format!(
        "After {timeout} without “Saved”, [[Ana]]’s app gives up. It cannot tell whether the save \
         took effect."
    ));
    if save.answered.is_none() {
        part.say(format!("That is the price of {}.", replication(run)));
    }
}
