//! The parts about nodes that act alone. Chapter 1 uses them, and so do the other chapters when
//! “Replication” is set to None.

use super::Run;
use super::chapter_3::network_splits;
use super::facts::cluster::{Crash, alerted, nodes_of, nodes_where, reached, running};
use super::facts::partition::Partition;
use super::facts::requests::{Replies, Request};
use super::wording::{LOGS, MACHINE_AND_LOGS, all_nodes, doing, ending, key, keys, list, name};
use crate::engine::machine::Action;
use crate::engine::voters::Voters;
use lesson::kit::words::capitalize;
use lesson::telling::{Telling, ToldPart, intern_all};

/// Tells chapter 2.
pub(super) fn with_crash(run: &Run, story: &mut Telling) -> Option<()> {
    no_leader(run, story, "same-inputs");
    first_reading(run, story, "through-the-log")?;
    let alert = Request::first(run, Action::Alert)?;
    let crash = Crash::of_last_voter(run, alert.sent)?;
    let node = name(crash.node);
    let part = story.part("follower-crashes", crash.at, "A node crashes");
    part.focus(keys(&[crash.node]));
    part.say(format!("{node} crashes, so it misses every input that is sent while it is down."));
    if run.settings.nodes == 1 {
        let lost = alert.loss(run)?;
        story.part("majority-commits", lost.at, "The alert").focus(MACHINE_AND_LOGS).say(
            "The machine [[overheats]], but the alert is lost at the crashed node. With “Nodes” \
             set to 1, no other node can take over, so the machine is never shut down.",
        );
        return Some(());
    }
    overheats(run, story, "majority-commits", &alert)?;
    let restart = crash.restart?.max(story.parts.last()?.event);
    if !alerted(run, restart).has(crash.node) {
        story.part("same-state", restart, "The node restarts").focus(LOGS).say(format!(
            "{node} restarts. Without replication, no node passes the alert on to it, so it says \
             [[running]]."
        ));
    }
    operator_asks(run, story, "new-leader")
}

/// Tells chapter 3.
pub(super) fn with_partition(run: &Run, story: &mut Telling) -> Option<()> {
    no_leader(run, story, "fresh-cluster");
    first_reading(run, story, "all-is-well")?;
    let partition = Partition::find(run)?;
    sensor_is_cut_off(run, story, partition.at);
    overheats(run, story, "minority-stuck", &partition.alert)?;
    let unaware = unaware(run, &partition.alert, partition.healed);
    if unaware.count() == 0 && run.settings.nodes > 1 {
        return None;
    }
    let part = story.part("heals", partition.healed, "The network heals").focus(LOGS);
    if run.settings.nodes == 1 {
        part.say(
            "The network heals. The alert got through only because the single node happened to \
             be on the side of [[Sensor 1]].",
        );
    } else {
        part.say(format!(
            "The network heals, but no node copies its log, so {} saying [[running]]. Without \
             replication, the alert did not wait for a majority, but the nodes disagree for good.",
            doing(unaware, "keep")
        ));
    }
    Some(())
}

fn sensor_is_cut_off(run: &Run, story: &mut Telling, at: u32) {
    let all = listening(run, 1);
    let reached = reached(run, at, run.settings.sensor(1));
    let near = list(nodes_where(run, &|id| all.has(id) && reached.has(id)));
    let far = nodes_where(run, &|id| all.has(id) && !reached.has(id));
    let but = if far.count() > 0 { format!(", but not {}", list(far)) } else { String::new() };
    network_splits(run, story, at).say(format!("The reports of [[Sensor 1]] reach {near}{but}."));
}

fn listening(run: &Run, sensor: u16) -> Voters {
    let raft = run.settings;
    nodes_where(run, &|id| raft.listeners(raft.sensor(sensor)).any(|it| it == id))
}

fn no_leader(run: &Run, story: &mut Telling, id: &'static str) {
    let part = story.part(id, 0, "Without replication").focus(LOGS);
    part.say(
        "With “Replication” set to None, each node decides alone when a factory machine must \
         stop.",
    );
    part.say(listeners(run));
}

/// Says which nodes listen to the first two sensors.
pub(super) fn listeners(run: &Run) -> String {
    let raft = run.settings;
    let listen =
        |number| format!("{} to [[Sensor {number}]]", doing(listening(run, number), "listen"));
    if raft.nodes.min(raft.sensors) == 1 {
        return format!("{}.", listen(1));
    }
    format!("{}, and {}.", listen(1), listen(2))
}

pub(super) fn first_reading(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let arrivals = Request::first_reading(run)?.applications(run);
    let last = arrivals.last()?;
    let nodes = usize::from(run.settings.nodes);
    let result = if nodes > 1 && running(run, last.at).count() == nodes {
        format!("{} still say that the machine is", all_nodes(nodes))
    } else {
        "the machine keeps".to_string()
    };
    let part = story.part(id, last.at, "A sensor reports");
    part.focus(intern_all(["sensor-1", &key(arrivals[0].node)])).say(format!(
        "[[Sensor 1]] reports 71\u{a0}°C to {}. That is a normal temperature, so {result} \
         [[running]].",
        list(nodes_of(run, &arrivals))
    ));
    Some(())
}

fn overheats(run: &Run, story: &mut Telling, id: &'static str, alert: &Request) -> Option<()> {
    let part = story.part(id, alert.applications(run).last()?.at, "The alert");
    alert_arrives(run, part.say("The machine [[overheats]]."), alert);
    Some(())
}

/// Returns the nodes that run at `event`, and that never get the alert.
fn unaware(run: &Run, alert: &Request, event: u32) -> Voters {
    let aware = nodes_of(run, &alert.applications(run));
    let running = running(run, event);
    nodes_where(run, &|id| running.has(id) && !aware.has(id))
}

/// Says which nodes get an alert that reaches at least one.
pub(super) fn alert_arrives(run: &Run, part: &mut ToldPart, alert: &Request) {
    let aware = nodes_of(run, &alert.applications(run));
    let receive = doing(aware, "receive");
    part.focus(LOGS);
    part.say(format!("{receive} the alert and shut{} the machine down.", ending(aware)));
    let unaware = unaware(run, alert, part.event);
    if unaware.count() > 0 {
        let miss = doing(unaware, "never hear");
        let still_say = if unaware.count() == 1 { "it still says" } else { "they still say" };
        part.say(format!("{miss} about it, so {still_say} [[running]]."));
    }
}

pub(super) fn operator_asks(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let replies = Replies::find(run, &Request::first(run, Action::Read)?)?;
    let silent = nodes_where(run, &|id| !replies.shut_down.with(replies.running).has(id));
    let all = all_nodes(run.settings.nodes.into());
    let shut_down = format!("{} [[shut down]]", doing(replies.shut_down, "say"));
    let running = format!("{} [[running]]", doing(replies.running, "say"));
    let part = story.part(id, replies.at, "The operator checks the machine").focus(&["operator"]);
    part.say(format!("The [[operator]] asks {all}."));
    if replies.disagree() {
        part.say(format!("{shut_down}, and {running}."));
    } else if replies.running.count() > 0 {
        part.say(format!("{running}, although the machine is shut down."));
    } else {
        part.say(format!("{shut_down}."));
    }
    if silent.count() > 0 {
        part.say(format!("No reply arrives from {}.", list(silent)));
    } else if replies.disagree() {
        let all = capitalize(&all);
        part.say(format!("{all} work correctly, but they have heard different things."));
    } else if run.settings.nodes == 1 {
        part.say("No node can contradict it, but one crash would leave the machine uncontrolled.");
    } else if replies.running.count() == 0 {
        part.say("They agree only because they share one sensor, and none missed its alert.");
    }
    Some(())
}
