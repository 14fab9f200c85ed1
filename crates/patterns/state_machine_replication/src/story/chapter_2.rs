//! Chapter 2: Raft keeps the nodes consistent through two crashes. The parts about votes are in
//! `elections.rs`, and those about the log are in `replication.rs`.

use super::facts::cluster::{Crash, crashes, replaceable_leader, running};
use super::facts::requests::Request;
use super::wording::{LOGS, MACHINE_AND_LOGS, keys, name, share, with_size};
use super::{Run, elections, no_replication, replication};
use crate::engine::machine::Action;
use crate::scene::{GUIDED, TIMER, cue};
use crate::{Raft, Replication};
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Plot, Telling, ToldPart};

pub(super) const PATTERN: Plot<Raft> = Plot::new("The pattern", "", tell).cues(&[GUIDED]);

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.replication == Replication::None {
        return no_replication::with_crash(run, story);
    }
    same_inputs(run, story);
    elections::first_election(run, story)?;
    if after_election(run, story).is_some() {
        return Some(());
    }
    // A failover is worth telling even if a fault has spoiled the parts before it.
    if story.parts.iter().all(|part| part.id != "leader-fails") {
        let told = story.parts.last()?.event;
        let crash = crashes(run).into_iter().find(|it| it.at > told && it.hits_leader(run))?;
        elections::failover(run, story, &crash);
    }
    None
}

fn after_election(run: &Run, story: &mut Telling) -> Option<()> {
    let alert = Request::first(run, Action::Alert);
    let crash = alert.and_then(|alert| Crash::of_last_voter(run, alert.sent));
    replication::through_the_log(run, story, crash)?;
    let (alert, crash) = alert.zip(crash)?;
    if run.settings.initial_voters().count() < 3 {
        return too_few_nodes(run, story, &crash, &alert);
    }
    follower_crashes(run, story, &crash)?;
    let index = replication::replicate_alert(run, story, &crash, &alert)?;
    let restart = crash.restart?;
    let second_crash = crashes(run).into_iter().find(|it| it.at > restart && it.hits_leader(run));
    let end = second_crash.map_or(u32::MAX, |crash| crash.at);
    replication::same_state(run, story, &crash, index, end)?;
    // The script also crashes a leader that is paused, and whose heartbeats have already stopped.
    let ends_pause = |it: &Crash| it.at > restart && !running(run, it.at - 1).has(it.node);
    match second_crash {
        Some(crash) => elections::failover(run, story, &crash),
        None if crashes(run).iter().any(ends_pause) => None,
        None => leader_is_spared(run, story),
    }
}

fn same_inputs(run: &Run, story: &mut Telling) {
    let voters = run.settings.initial_voters().count();
    let part = story.part("same-inputs", 0, "Same inputs, same order").focus(LOGS);
    part.cues(&[TIMER, cue::SAME_LOG]).keep_cues().detail(
        "A log is a numbered list of inputs, and every node runs the same program on it. Agreeing \
         on one order despite failures is called consensus. Raft is a consensus algorithm.",
    );
    if voters == 1 {
        part.cues(&[TIMER]).say(format!(
            "{}, a single node controls a factory machine, and must stop it in time. It keeps a \
             log, a numbered list of inputs.",
            with_size(run)
        ));
    } else {
        let standby = match run.settings.standby {
            0 => String::new(),
            count => format!(", with {count} more standing by,"),
        };
        part.say(format!(
            "{} nodes{standby} control a factory machine, and must agree when to stop it. Each \
             logs the sensors' inputs, and matching logs give the same state.",
            capitalize(&number_in_words(voters))
        ));
    }
    part.say("The Raft algorithm elects a leader to choose the order.");
}

fn follower_crashes(run: &Run, story: &mut Telling, crash: &Crash) -> Option<()> {
    let voters = run.settings.initial_voters();
    let at = crash.at.max(story.parts.last()?.event);
    let left = run.at(at, |now| run.settings.largest_group(now.world));
    if left < voters.majority() {
        majority_is_lost(run, story, crash);
        return None;
    }
    let rest = if left + 1 == voters.count() {
        format!("the other {}", number_in_words(left))
    } else {
        format!("{} connected nodes", number_in_words(left))
    };
    let node = name(crash.node);
    let part = story.part("follower-crashes", at, "A follower crashes");
    part.focus(keys(&[crash.node])).cues(&[cue::ODD_SIZE]).keep_cues();
    if at == crash.at && crash.hits_leader(run) {
        part.title = "A node crashes";
        part.say(format!("{node}, by chance the leader, crashes, but {rest} are a majority."));
    } else {
        let crashes = if at == crash.at { "crashes" } else { "is down" };
        part.say(format!("{node} {crashes}, but {rest} are still a majority."));
    }
    odd_sizes(part, voters.count());
    Some(())
}

/// Tells the script's first crash, if other faults have left no node to spare.
fn majority_is_lost(run: &Run, story: &mut Telling, crash: &Crash) {
    let raft = run.settings;
    let had_majority = run.with_world_before(crash.at, |world| raft.has_majority(world));
    let left = run.at(crash.at, |now| raft.largest_group(now.world));
    let needed = raft.initial_voters().majority();
    if !had_majority || left >= needed || story.parts.iter().any(|part| part.event > crash.at) {
        return;
    }
    let part = story.part("follower-crashes", crash.at, "One crash too many");
    let left = share(run, part, left);
    part.focus(keys(&[crash.node])).say(format!(
        "Now {} crashes too, and that costs the majority. Only {left} nodes can still work \
         together, but a commit or an election takes {}.",
        name(crash.node),
        number_in_words(needed)
    ));
}

/// Says how many crashes a cluster of three to nine nodes survives.
fn odd_sizes(part: &mut ToldPart, nodes: usize) {
    const ONE_MORE: [&str; 4] = ["A fourth", "A sixth", "An eighth", "A tenth"];
    let spare = (nodes - 1) / 2;
    let all = number_in_words(nodes);
    let crashes = if spare == 1 { "crash" } else { "crashes" };
    part.say(format!("{} nodes survive {} {crashes}.", capitalize(&all), number_in_words(spare)));
    let (comparison, majority) = if nodes % 2 == 1 {
        (format!("{} node would not help", ONE_MORE[spare - 1]), spare + 2)
    } else {
        (format!("{} would do as well", capitalize(&number_in_words(nodes - 1))), spare + 1)
    };
    part.say(format!(
        "{comparison}, because a majority would then be {}. So clusters usually have odd sizes.",
        number_in_words(majority)
    ));
    part.detail(format!(
        "With {} of {all} nodes down, nothing more is committed. A larger cluster tolerates more \
         crashes, but is no faster.",
        number_in_words(spare + 1)
    ));
}

/// Ends the chapter for one or two voters, which do not survive the crash.
fn too_few_nodes(run: &Run, story: &mut Telling, crash: &Crash, alert: &Request) -> Option<()> {
    let consequence = if run.settings.initial_voters().count() == 1 {
        "no other node has a copy of the log, so none can take over"
    } else {
        "a majority takes both voters, so the other can neither commit an entry nor win an election"
    };
    let part = story.part("follower-crashes", crash.at, "A node crashes");
    part.focus(keys(&[crash.node]));
    part.say(format!("{} crashes. {}, {consequence}.", name(crash.node), with_size(run)));
    let end = run.trace.last();
    if crash.restart.is_some() || !alert.applications(run).is_empty() || alert.tries(run, end) < 2 {
        return None;
    }
    story.part("replicates", alert.sent, "The machine overheats").focus(&["machine"]).say(
        "The machine [[overheats]], and [[Sensor 1]] sends an alert. It takes a leader and a \
         majority to commit that alert.",
    );
    story.part("majority-commits", end, "The sensor keeps trying").focus(MACHINE_AND_LOGS).say(
        "[[Sensor 1]] keeps sending the alert, but without a majority it is [[never committed]]. \
         The machine goes on overheating. A cluster needs three nodes to survive one crash.",
    );
    Some(())
}

/// Says that the script leaves out its second crash.
fn leader_is_spared(run: &Run, story: &mut Telling) -> Option<()> {
    let last = run.trace.last();
    run.settings.working_leader(run.end.world)?;
    let reason = match replaceable_leader(run, last) {
        Some(_) => "With your changes, this run leaves that crash out",
        None => "This run leaves that crash out, and too few healthy nodes would remain",
    };
    story.part("leader-fails", last, "The chapter ends early").focus(LOGS).say(format!(
        "Next, the chapter would crash the leader. {reason}. The machine is \
         [[shut down]]."
    ));
    Some(())
}
