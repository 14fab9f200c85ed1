//! Chapter 3: a partition cuts the leader off from the majority. The parts after the partition are
//! in `healing.rs`.

use super::facts::cluster::{Win, leaders, reached, running_where, steps, until, wins};
use super::facts::partition::{Partition, Stuck};
use super::facts::requests::Request;
use super::further_runs::{CONSISTENCY_FIRST, FURTHER_RUNS};
use super::wording::{
    LOGS, MACHINE_AND_LOGS, doing, failover_time, keys, list, name, share, term, with_size,
};
use super::{Run, chapter_scripts, healing, no_replication};
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::scene::{GUIDED, cue};
use crate::{Raft, Replication, text};
use lesson::kit::words::{capitalize, number_in_words};
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use lesson::telling::{Plot, Telling, ToldPart};
use pieces::causes::obstacle_clause;
use sim::NodeId;
use sim::sorted::sort_by_key;

const QUERY: &str = "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
                     400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~\
                     900ms.reading.S2.vibration.5~1.3s.heal";

pub(super) const LIMIT: Plot<Raft> = Plot::new("Where it breaks", QUERY, tell)
    .cues(&[GUIDED])
    .scripts_for_settings(&[chapter_scripts::cut_off_leader])
    .further(FURTHER_RUNS);

const ALERT_TITLE: &str = "An alert on the smaller side";

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.replication == Replication::None {
        return no_replication::with_partition(run, story);
    }
    fresh_cluster(run, story);
    let partition = Partition::find(run);
    all_is_well(run, story, partition.as_ref().map_or(u32::MAX, |it| it.at));
    let partition = partition?;
    if partition.alert.tries(run, run.trace.last()) > 1 {
        story.offer(CONSISTENCY_FIRST);
    }
    split(run, story, &partition);
    if run.settings.nodes == 1 {
        return healing::single_node(run, story, &partition);
    }
    let stuck = Stuck::find(run, &partition);
    match &stuck {
        Some(stuck) => minority_stuck(run, story, stuck),
        None => alert_finds_no_leader(run, story, &partition)?,
    }
    if !until(&partition.alert.commits(run), partition.healed).is_empty() {
        return None;
    }
    match wins(run, partition.at, partition.healed).first() {
        Some(win) => two_leaders(run, story, &partition, stuck.as_ref(), win)?,
        None => no_election(run, story, &partition),
    }
    if let Some(stuck) = &stuck {
        gives_up(run, story, &partition, stuck);
    }
    // The two sides act independently, so their parts may come in any order.
    sort_by_key(&mut story.parts, |part| part.event);
    healing::tell(run, story, &partition, stuck.as_ref())
}

fn fresh_cluster(run: &Run, story: &mut Telling) {
    let nodes = run.settings.nodes;
    let part = story.part("fresh-cluster", 0, "The same cluster, from the start");
    part.cues(&[cue::FRESH_START]).keep_cues().focus(LOGS);
    if nodes == 1 {
        part.say("A single node starts with an empty log. This time its network will fail.");
        return;
    }
    part.say(format!(
        "{} followers start again with empty logs. This time the network between them \
         will fail.",
        capitalize(&number_in_words(nodes.into()))
    ));
}

/// Tells the first election, if it is won before the event `end`.
fn all_is_well(run: &Run, story: &mut Telling, end: u32) {
    let Some(&win) = wins(run, 0, end).first() else { return };
    let part = story.part("all-is-well", win.at, "A leader").focus(keys(&[win.node]));
    let term = term(part, win.term);
    part.say(format!("{} is elected leader of {term}.", name(win.node)));
    let Some(reading) = Request::first_reading(run) else { return };
    let commit = until(&reading.commits(run), end).first().copied();
    let Some(commit) = commit.filter(|commit| commit.node == win.node) else { return };
    part.event = reading.answer(run).map_or(commit.at, |(at, _)| at.clamp(commit.at, end - 1));
    part.say("It commits");
    if run.settings.is_enabled(Line::EmptyEntry) {
        part.say("its no-op, and then").title = "A leader and two entries";
    }
    part.say("a reading of 71\u{a0}°C from [[Sensor 1]].");
}

/// Appends the part about the split, with its first sentence.
pub(super) fn network_splits<'t>(run: &Run, story: &'t mut Telling, at: u32) -> &'t mut ToldPart {
    let part = story.part("partition", at, "The network splits");
    // The scene draws no crack between fewer nodes.
    if run.settings.nodes > 2 {
        part.focus(&["crack"]);
    }
    let mut earlier = run.trace.fault_intervals.iter().filter(|it| it.start_event < at);
    let is_cut = earlier.any(|it| {
        matches!(it.kind, FaultIntervalKind::Cut(_)) && it.end_event.is_none_or(|end| end > at)
    });
    if is_cut {
        return part.say("Beside your cut, the network splits again. This is called a partition.");
    }
    part.say("The network splits in two, which is called a partition.")
}

fn split(run: &Run, story: &mut Telling, partition: &Partition) {
    let voters = run.settings.initial_voters();
    let near = reached(run, partition.at, partition.alert.op.node);
    let leaders = leaders(run, partition.at);
    let part = network_splits(run, story, partition.at);
    let Some(leader) = leaders.iter().find(|leader| near.has(*leader)) else {
        part.say("There is no leader on the side of [[Sensor 1]].");
        if let Some(leader) = leaders.iter().next() {
            let side = reached(run, partition.at, leader).count() + 1;
            let others = if side < voters.majority() { " or a majority" } else { "" };
            part.say(format!("{} leads, but cannot reach the sensor{others}.", name(leader)));
        }
        return;
    };
    let node = name(leader);
    if near.count() >= voters.majority() {
        part.say(format!("{node} still leads, and [[Sensor 1]] happens to be on its side."));
        return;
    }
    let followers = reached(run, partition.at, leader);
    let partners = match followers.count() {
        0 => String::new(),
        1 => format!("{} and ", list(followers)),
        _ => format!("{}, plus ", list(followers)),
    };
    part.say(format!("{node} still leads, but it can reach only {partners}[[Sensor 1]]."));
    let is_far = |id: &NodeId| run.at(partition.at, |now| now.is_cut(leader, *id));
    let far = match voters.iter().filter(is_far).count() {
        1 => "node".to_string(),
        count => format!("{} nodes", number_in_words(count)),
    };
    part.say(format!("Its heartbeats to the other {far} are lost."));
    let ordered = partition.alert.ordered(run);
    for message in run.trace.messages.iter().filter(|message| message.name.from == leader) {
        if let MessageOutcome::Lost(at, _) = message.outcome
            && (part.event..ordered).contains(&at)
        {
            part.event = at;
        }
    }
}

fn minority_stuck(run: &Run, story: &mut Telling, stuck: &Stuck) {
    let title = if run.settings.nodes == 2 { "An alert at the leader" } else { ALERT_TITLE };
    let part = story.part("minority-stuck", stuck.counted, title).focus(MACHINE_AND_LOGS);
    let receive = match stuck.followers.count() {
        0 => "no follower receives".to_string(),
        _ => format!("only {}", doing(stuck.followers, "receive")),
    };
    let copies = share(run, part, stuck.holders().count());
    let result = if run.settings.is_enabled(Line::CommittedOnly) {
        "so no node acts"
    } else {
        "yet the leader does not wait, and shuts the machine down"
    };
    part.say(format!(
        "The machine [[overheats]]. {} appends the alert, but {receive} it. {copies} is not a \
         majority, {result}.",
        name(stuck.append.node)
    ));
}

fn alert_finds_no_leader(run: &Run, story: &mut Telling, partition: &Partition) -> Option<()> {
    let alert = partition.alert;
    if !alert.appends(run, partition.healed).is_empty() {
        return None;
    }
    let ordered = alert.ordered(run);
    let text = if ordered < alert.sent {
        "[[Sensor 1]] measures a dangerous temperature. But it sends one request at a time, and \
         its reading has had no reply yet, so the alert has to wait."
    } else {
        "The machine [[overheats]], and [[Sensor 1]] sends an alert. No leader receives it during \
         the partition, so no node acts."
    };
    story.part("minority-stuck", ordered, ALERT_TITLE).focus(&["sensor-1"]).say(text);
    Some(())
}

fn two_leaders(
    run: &Run,
    story: &mut Telling,
    partition: &Partition,
    stuck: Option<&Stuck>,
    win: &Win,
) -> Option<()> {
    let steps_down = stuck.and_then(|stuck| stuck.steps_down);
    let end = steps_down.filter(|at| *at > win.at).unwrap_or(partition.healed);
    // The picture waits until the new leader's side knows of its first commit.
    let commits = steps(run, &|it| matches!(it, Note::Committed { term, .. } if *term == win.term));
    let informed = until(&commits, end).get(reached(run, win.at, win.node).count());
    let at = informed.map_or(win.at, |step| step.at);
    let part = story.part("two-leaders", at, "An election on the larger side");
    let new_term = term(part, win.term);
    part.focus(keys(&[win.node]));
    part.say(format!("The majority elects {} for {new_term}.", name(win.node)));
    let Some(stuck) = stuck else {
        part.say("The alert does not reach this leader while the network is split.");
        return Some(());
    };
    let old = stuck.append.node;
    let old_term = wins(run, 0, stuck.append.at).iter().rfind(|it| it.node == old)?.term;
    if running_where(run, at, &|it| it.lead().is_some() && it.term == old_term).has(old) {
        let old_term = term(part, old_term);
        let copies = share(run, part, stuck.holders().count());
        part.focus(keys(&[old, win.node])).say(format!(
            "{} still leads {old_term}, but its alert is stuck at {copies}. There are two leaders, \
             and only one can commit.",
            name(old)
        ));
        if run.settings.is_enabled(Line::CommittedOnly) {
            part.detail(
                "If both leaders could confirm writes, that would be a split brain. Raft prevents \
                 it because a commit needs a majority, and at most one side of a partition has \
                 one.",
            );
        }
    } else {
        if win.term > old_term + 1 {
            part.say("That took more than one round of voting.");
        }
        part.say("This side can commit again, but it does not have the alert.");
    }
    part.say(failover_time(run, partition.at, win.at));
    Some(())
}

/// Adds a part if neither side has a leader that can commit when the partition ends.
fn no_election(run: &Run, story: &mut Telling, partition: &Partition) {
    let raft = run.settings;
    let at = partition.healed - 1;
    if run.at(at, |now| raft.working_leader(now.world).is_some()) {
        return;
    }
    let part = story.part("two-leaders", at, "The other side").focus(LOGS);
    let has_majority = run.at(at, |now| raft.has_majority(now.world));
    let because = match raft.servers().find_map(|id| run.slow_disk(id, at)) {
        Some(disk) if has_majority => format!(", while {}", obstacle_clause(run, disk, at)),
        _ => text::because(raft, run.at(at, |now| raft.obstacle(now.world))),
    };
    part.say(format!("No leader is elected during the partition{because}."));
    if raft.initial_voters().count() == 2 {
        part.say(format!("{}, any split between the two stops the cluster.", with_size(run)));
    }
}

fn gives_up(run: &Run, story: &mut Telling, partition: &Partition, stuck: &Stuck) {
    let leader = stuck.append.node;
    let node = name(leader);
    let at = stuck.steps_down.unwrap_or(partition.healed - 1);
    if !run.settings.is_enabled(Line::QuorumCheck) && leaders(run, at).has(leader) {
        story.part("gives-up", at, "The old leader").focus(keys(&[leader])).say(format!(
            "With CheckQuorum off, {node} does not count its replies, so it leads on without a \
             majority. It cannot commit the alert, but it does not step down either."
        ));
    }
    let followers = reached(run, at, leader);
    let side = followers.count() + 1;
    if stuck.steps_down.is_none() || side >= run.settings.initial_voters().majority() {
        return;
    }
    let part = story.part("gives-up", at, "The old leader counts its replies");
    let replies = match followers.count() {
        0 => "no replies. Alone it is".to_string(),
        _ => format!("replies only from {}. Together they are", list(followers)),
    };
    let side = share(run, part, side);
    part.focus(keys(&[leader])).cues(&[cue::STEPS_DOWN]).say(format!(
        "{node} gets {replies} {side}, not a majority, so {node} steps down. This rule, called \
         CheckQuorum, is an addition to basic Raft."
    ));
    if !run.settings.is_enabled(Line::CommittedOnly) {
        return;
    }
    part.detail(format!(
        "In basic Raft, {} would lead until it heard of a higher term. That is safe, because it \
         cannot commit, but its clients would keep waiting. With CheckQuorum, it stops taking \
         their requests.",
        text::node(leader)
    ));
    if !wins(run, partition.at, at).is_empty() && partition.alert.tries(run, partition.healed) > 1 {
        part.detail("Here the sensor tries other nodes, but cannot reach the new leader.");
    }
}
