//! The action bar of Raft's free play, and the counterparts of its actions under other settings.

use super::{LEADER, NEIGHBOR, has_room_for_two, neighbor, reading, running_sensor};
use crate::engine::commands::SEPARATOR;
use crate::engine::run_end::connected;
use crate::{Raft, Replication, text};
use lesson::live::{ActionStyle, AnyIntervention, Button, Target, with_partition};
use lesson::{Arg, Shot};
use sim::{NodeId, World};

pub(super) fn all(raft: &Raft, shot: &Shot<'_, Raft>) -> Vec<Button> {
    let world = shot.world;
    let send = Button::new("reading", text::SEND_READING, ActionStyle::Request);
    let send = match running_sensor(raft, world) {
        Some(number) => {
            send.with_action(reading(raft, world, number, None), format!("from Sensor {number}"))
        }
        None => send.unavailable("no sensor is up"),
    };
    let old_leader = spare_sensor(raft).map(|_| old_leader_button(raft, world));
    let always = [send, crash_button(raft, world), split_button(raft, shot)];
    always.into_iter().chain(old_leader).collect()
}

/// Returns the sensor that a split leaves with the leader. The others stay with the other nodes.
fn spare_sensor(raft: &Raft) -> Option<NodeId> {
    let is_spare = raft.replication == Replication::Raft && raft.nodes > 1 && raft.sensors > 1;
    is_spare.then(|| raft.sensor(1))
}

/// Returns the button that sends a reading to a leader that cannot commit it.
fn old_leader_button(raft: &Raft, world: &World<Raft>) -> Button {
    let button = Button::new("old-leader", "Send to the old leader", ActionStyle::Request);
    let working = raft.working_leader(world).map(|(id, _)| id);
    let mut leaders = raft.leaders(world).map(|(id, _)| id);
    let Some(old) = leaders.find(|id| Some(*id) != working && world.is_up(*id)) else {
        let is_whole = world.cut_links().is_empty();
        return button.unavailable(if is_whole { "split first" } else { "no old leader now" });
    };
    let mut near = (1..=raft.sensors).filter(|it| connected(world, raft.sensor(*it), old));
    let is_idle =
        |it: &u16| world.node(raft.sensor(*it)).client().is_some_and(|it| it.open.is_none());
    match near.clone().find(is_idle) {
        Some(number) => {
            button.with_action(reading(raft, world, number, Some(old)), text::node(old))
        }
        None if near.next().is_some() => button.unavailable("its sensor is waiting"),
        None => button.unavailable("no sensor reaches it"),
    }
}

fn crash_button(raft: &Raft, world: &World<Raft>) -> Button {
    if raft.replication == Replication::None {
        let button = Button::new("crash", "Crash a node", ActionStyle::Crash);
        return match raft.servers().find(|id| world.is_up(*id)) {
            Some(id) => button.with_action(AnyIntervention::crash(id), text::node(id)),
            None => button.unavailable("no node is running"),
        };
    }
    let button = Button::new("crash", "Crash the leader", ActionStyle::Crash);
    match raft.newest_leader(world) {
        Some(id) => button.with_action(AnyIntervention::crash(LEADER), text::node(id)),
        None => button.unavailable("no leader now"),
    }
}

/// Returns the button that cuts off the leader, with a neighbor if they are still a minority.
fn split_button(raft: &Raft, shot: &Shot<'_, Raft>) -> Button {
    let (world, button) =
        (shot.world, Button::new("split", "Split the network", ActionStyle::NetworkFault));
    if !world.cut_links().is_empty() {
        return button.unavailable("already split");
    }
    let leader = raft.newest_leader(world);
    let first = leader.unwrap_or(NodeId(0));
    let second = neighbor(raft, world, first).filter(|_| has_room_for_two(raft, world));
    let mut nodes = second.map_or(vec![first], |it| vec![first.min(it), first.max(it)]);
    if leader.is_none() {
        return with_partition(button, shot.trace, &nodes);
    }
    nodes.extend(spare_sensor(raft));
    let others = [second.map(|_| NEIGHBOR), spare_sensor(raft).map(Target::Node)];
    let by_role =
        AnyIntervention::partition([LEADER].into_iter().chain(others.into_iter().flatten()));
    Button { action: Some(by_role), ..with_partition(button, shot.trace, &nodes) }
}

/// Returns the counterpart of `intervention` for the settings `raft`. Without replication, Node A
/// stands in for the leader. In a small cluster, a split cuts off the leader without its neighbor.
pub(crate) fn adapt(raft: &Raft, intervention: AnyIntervention) -> Option<AnyIntervention> {
    let is_replicated = raft.replication == Replication::Raft;
    let mut intervention = intervention.map_targets(&|target| match target {
        _ if *target == NEIGHBOR
            && raft.nodes < 5
            && matches!(intervention, AnyIntervention::Partition(_)) =>
        {
            None
        }
        _ if is_replicated => Some(target.clone()),
        _ if *target == LEADER => Some(NodeId(0).into()),
        _ if *target == NEIGHBOR => Some(NodeId(raft.nodes - 1).into()),
        _ => Some(target.clone()),
    })?;
    if let AnyIntervention::Command(_, "reading", args) = &mut intervention
        && let Some(Arg::Word(word)) = args.first_mut()
        && let Some((quantity, code)) = word.split_once(SEPARATOR)
        && raft.addressee(code).is_none()
    {
        *word = quantity.to_string();
    }
    Some(intervention)
}
