//! The parts of chapter 2 about the log: how a reading and the alert are copied and committed, and
//! how a crashed node catches up.

use super::Run;
use super::elections::takeover;
use super::facts::cluster::{
    Crash, Step, acknowledged, alerted, holders, reached, running, running_where, steps, until,
    wins,
};
use super::facts::requests::{Append, Request, requests};
use super::wording::{LOGS, MACHINE_AND_LOGS, all_nodes, doing, key, name, share};
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::scene::cue;
use crate::text;
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Question, Telling, ToldPart, intern_all, intern_label};
use sim::Span;

/// Two requests that a leader appends within this time count as almost simultaneous.
const CLOSE: Span = Span::ms(50);

pub(super) fn through_the_log(run: &Run, story: &mut Telling, crash: Option<Crash>) -> Option<()> {
    let raft = run.settings;
    let commits = Request::first_reading(run)?.commits(run);
    let end = crash.map_or(0, |crash| crash.at);
    let at = until(&commits, end).last().or(commits.first())?.at;
    let copies = match raft.initial_voters().count() {
        1 => ", and is a majority by itself",
        2 => " and copies it to the other node, its follower",
        _ => " and copies it to the other nodes, its followers",
    };
    let lasts = if raft.preserves_committed_entries() { ", and never changes again" } else { "" };
    let part = story.part("through-the-log", at, "Every input goes through the log");
    part.focus(LOGS).keep_cues().say(format!(
        "[[Sensor 1]] reports 71\u{a0}°C. The leader logs it{copies}. An entry from the leader's \
         own term is committed once a majority stores it{lasts}."
    ));
    if raft.initial_voters().count() == 1 {
        return Some(());
    }
    if raft.is_enabled(Line::OwnTerm) && raft.is_enabled(Line::EmptyEntry) {
        part.detail(
            "A majority is not enough for an entry from an earlier term. That entry is committed \
             only together with a later one from the leader's own term, such as its no-op.",
        );
    }
    part.cues(&[cue::ROUTINE]).detail(
        "The small dots are heartbeats and their replies. A heartbeat tells a follower that the \
         leader is alive. A request that only reads the machine's state is not logged.",
    );
    if raft.is_enabled(Line::AskBeforeRead) && !raft.uses_leases() {
        part.detail(
            "Before answering it, the leader asks a majority whether it still leads, because it \
             may have been replaced without knowing it.",
        );
    }
    Some(())
}

/// Tells the alert up to its commit, and returns the index of its entry.
pub(super) fn replicate_alert(
    run: &Run,
    story: &mut Telling,
    crash: &Crash,
    alert: &Request,
) -> Option<u32> {
    let commit = *alert.commits(run).first()?;
    let append = *alert.appends(run, commit.at).last()?;
    let mut opening = "The machine [[overheats]].";
    if let Some(win) = wins(run, story.parts.last()?.event, append.at).last() {
        let part = takeover(run, story, ["early-election", "An early election"], win);
        if alert.sent < win.at {
            let is_lost = alert.loss(run).is_some_and(|loss| loss.at < win.at);
            let fate = if is_lost { "was lost" } else { "has yet to reach the winner" };
            part.say(format!(
                "Meanwhile, the machine has begun to overheat. The alert from [[Sensor 1]] {fate}."
            ));
            opening = match alert.tries(run, append.at) {
                1 => "The alert arrives.",
                _ => "The sensor tries again.",
            };
        }
    }
    let copies = alert.copies(run);
    let copy = until(&copies, commit.at).iter().find(|copy| copy.at > append.at)?;
    // With a single follower, no AppendEntries is left on its way once that one has the alert.
    let at = if reached(run, append.at, append.node).count() > 1 { copy.at } else { append.at };
    let part = story.part("replicates", at, "The leader replicates the alert").keep_cues();
    part.focus(intern_all(["machine", &key(append.node)])).say(format!(
        "{opening} The leader logs the alert as entry {} and sends it to each \
         follower in a message called [[AppendEntries]].",
        append.index
    ));
    if run.settings.is_enabled(Line::CommittedOnly) {
        part.cues(&[cue::APPENDING]).say("No node acts on the alert until it is committed.");
    } else {
        part.say("In this run, the leader acts before the commit.");
    }
    if !wins(run, append.at, commit.at).is_empty() {
        return None;
    }
    let part = majority_commits(run, story, &append, commit)?;
    if run.settings.is_enabled(Line::CommittedOnly) && run.settings.is_enabled(Line::DiskFirst) {
        ask_for_copies(run, part, crash, at);
    }
    Some(append.index)
}

fn majority_commits<'t>(
    run: &Run,
    story: &'t mut Telling,
    append: &Append,
    commit: Step,
) -> Option<&'t mut ToldPart> {
    let holders = holders(run, commit, append.index)?;
    let part = story.part("majority-commits", commit.at, "The copies are counted");
    part.focus(MACHINE_AND_LOGS).keep_cues();
    let copies = share(run, part, holders.count());
    let itself = if holders.has(commit.node) { ", including itself," } else { "" };
    let waits_for_disk = run.settings.is_enabled(Line::DiskFirst);
    if waits_for_disk {
        part.say(format!("The leader knows that {copies} nodes{itself} have stored the alert."));
    } else {
        part.say(format!("In this run, {copies} copies count, on disk or not."));
    }
    part.say("That is a majority, so the alert is committed.");
    if run.settings.is_enabled(Line::CommittedOnly) {
        part.cues(&[cue::CONFIRMED]);
        part.say("Only now does the leader apply it and shut the machine down.");
    } else {
        part.say("By luck, acting before the commit did no harm this time.");
    }
    let reading = requests(run).into_iter().find(|it| it.op.node == run.settings.sensor(2));
    let next = reading.and_then(|reading| reading.appends(run, commit.at).pop());
    if let Some(next) =
        next.filter(|it| it.at > append.at && run.time_between(append.at, it.at) < CLOSE)
    {
        part.detail(format!(
            "Sensor 2 sent a reading at almost the same time. It reached the leader after the \
             alert, so it is entry {} in every log.",
            next.index
        ));
    }
    if waits_for_disk && run.settings.force.is_some() {
        part.detail("A commit costs one round trip to a majority and one write to disk (fsync).");
    }
    Some(part)
}

/// Lets `part` answer how many copies a commit takes. The question is shown at the event `asked`.
fn ask_for_copies(run: &Run, part: &mut ToldPart, crash: &Crash, asked: u32) {
    let voters = run.settings.initial_voters();
    let running = running(run, asked);
    if running.has(crash.node) || run.settings.standby > 0 {
        return;
    }
    let all = number_in_words(voters.count());
    let majority = capitalize(&number_in_words(voters.majority()));
    let answer = format!("{majority} nodes");
    let mut options = vec!["Only the leader".to_string(), answer.clone()];
    if running.count() > voters.majority() {
        options.push(format!("All {} that run", number_in_words(running.count())));
    }
    options.push(format!("All {all} nodes"));
    let text = intern_label(format!(
        "{} is down. How many nodes must store the alert before the leader acts on it?",
        text::node(crash.node)
    ));
    let reason = format!(
        "{majority} is a majority of {all}. It is enough because any two majorities share a node, \
         so every later election includes a node that has the alert."
    );
    part.answer_question(Question { text, options: intern_all(options) }, &answer, reason);
}

/// Tells an election by the event `end` that replaces a leader which has stopped or is cut off.
fn leader_is_replaced(run: &Run, story: &mut Telling, end: u32) -> Option<()> {
    let told = story.parts.last()?.event;
    let old = wins(run, 0, told).pop()?.node;
    let win = wins(run, told, end).pop()?;
    if win.node != old && !reached(run, win.at, win.node).has(old) {
        takeover(run, story, ["leader-is-replaced", "An early election"], &win)
            .say(format!("It replaces {}, whose heartbeats no longer arrive.", name(old)));
    }
    Some(())
}

/// Tells whether the crashed node gets the alert, which is entry `index`, before the event `end`.
pub(super) fn same_state(
    run: &Run,
    story: &mut Telling,
    crash: &Crash,
    index: u32,
    end: u32,
) -> Option<()> {
    let restart = crash.restart?;
    let caught_up = acknowledged(run, restart, crash.node, index).filter(|at| *at < end);
    let at = caught_up.unwrap_or(restart);
    let log_end = |at| run.at(at, |now| Some(now.world.node(crash.node).server()?.log.last()));
    let last = log_end(at)?;
    let has_noted = |is_wanted: &dyn Fn(&Note) -> bool| {
        until(&steps(run, is_wanted), at).iter().any(|it| it.node == crash.node && it.at > restart)
    };
    let has_snapshot = has_noted(&|note| matches!(note, Note::Installed { .. }));
    let catches_up = match last.index.checked_sub(log_end(restart)?.index)? {
        0 => "without the alert".to_string(),
        _ if has_snapshot => "and gets a snapshot of the leader's state".to_string(),
        1 => "and gets the entry it missed".to_string(),
        missed => format!("and gets the {} entries it missed", number_in_words(missed as usize)),
    };
    let restarts = format!("{} restarts {catches_up}.", name(crash.node));
    let voters = run.settings.initial_voters();
    let alerted = alerted(run, at);
    let title =
        if alerted.has(crash.node) { "The followers catch up" } else { "The crashed node returns" };
    leader_is_replaced(run, story, at);
    let part = story.part("same-state", at, title).focus(LOGS);
    if alerted == voters && run.settings.is_enabled(Line::CommittedOnly) {
        part.say("The followers learn that the alert is committed, and apply it too.");
    }
    part.say(restarts);
    if alerted == voters && running_where(run, at, &|it| it.log.last() == last) == voters {
        let all = capitalize(&all_nodes(voters.count()));
        part.cues(&[cue::RESTARTED]);
        part.say(format!("{all} have the same log, so all say [[shut down]]."));
    } else {
        part.say(format!("At this point, {} [[shut down]].", doing(alerted, "say")));
    }
    if !has_snapshot && has_noted(&|note| matches!(note, Note::Mismatch { .. })) {
        let node = text::node(crash.node);
        part.detail(format!(
            "{node} rejects the first heartbeat, because it lacks the entry that the heartbeat \
             names (the consistency check). The leader then sends everything after {node}'s last \
             entry."
        ));
    }
    if run.settings.snapshot.is_some() {
        part.detail(
            "Logs cannot grow forever, so nodes replace old entries with a saved copy of their \
             state, a snapshot. A node that has missed those entries gets the snapshot instead.",
        );
    }
    Some(())
}
