//! Adapts the script of the third chapter to the number of nodes and the election timeout, so that
//! its partition still cuts off an elected leader and outlasts the next election.

use crate::lesson::{Lesson, Values};
use crate::run::limits::limits_within;
use crate::sim::{NodeId, Protocol, Simulation, Span};
use crate::{Raft, Replication};

/// The index of the chapter with the partition.
const PARTITION_CHAPTER: usize = 2;
/// The seed of the chapters.
const SEED: u64 = 1;
/// Number of events within which the first leader is looked for.
const SEARCHED_EVENTS: u32 = 1_000;

pub(crate) fn script(chapter: usize, values: &Values) -> Option<String> {
    let own = Raft::new(values);
    let is_replicated = own.replication == Replication::Raft;
    let has_usual_timeout = !is_replicated || own.election == Span::ms(150);
    if chapter != PARTITION_CHAPTER || own.nodes == 5 && has_usual_timeout {
        return None;
    }
    let typed = [
        ("nodes", own.nodes.to_string()),
        ("election", own.election.exact().to_string()),
        ("election_most", own.election_most.exact().to_string()),
        ("latency", "constant".to_string()),
    ];
    let raft = Raft::new(&Raft::params().resolve(&typed.map(|(key, it)| (key.to_string(), it))).0);
    // Without a leader, the times stay as they are, and Node A is cut off.
    let elected = is_replicated.then(|| first_leader(&raft)).flatten();
    let (leader, elected_ms) = elected.unwrap_or((NodeId(0), 0));
    let stretch = elected.map_or(1, |_| raft.election_most.0.div_ceil(Span::ms(300).0));
    let split_ms = (elected_ms + 150).next_multiple_of(10).max(400);
    let at = |ms| Span::ms(ms).exact();
    let [reading, alert, split] = [split_ms - 80, split_ms + 20, split_ms].map(at);
    let [vibration, heal] = [500, 900].map(|ms| at(split_ms + ms * stretch));
    let sides = sides(&raft, leader);
    Some(format!(
        "skip=all&do={reading}.reading.S1.temperature.71~{split}.split.{sides}~{alert}.alert.S1~\
         {vibration}.reading.S2.vibration.5~{heal}.heal"
    ))
}

/// Returns the winner of the first election in an undisturbed run, and its time in milliseconds.
fn first_leader(raft: &Raft) -> Option<(NodeId, u64)> {
    let limits = limits_within(raft.election_most.times(4), SEARCHED_EVENTS);
    let mut simulation = Simulation::new(raft, raft.network(), SEED, limits);
    loop {
        let time = simulation.step().ok()?.time;
        if let Some((_, leader)) = simulation.world().history().leaders.first_key_value() {
            return Some((*leader, time.0 / 1_000));
        }
    }
}

/// Spells the two sides of the partition. The first has Sensor 1, `leader` and the nodes just
/// before it, as many as stay under half of the cluster.
fn sides(raft: &Raft, leader: NodeId) -> String {
    let size = ((raft.nodes - 1) / 2).max(1);
    let is_cut_off = |id: NodeId| {
        id == raft.sensor(1)
            || id.0 < raft.nodes && (leader.0 + raft.nodes - id.0) % raft.nodes < size
    };
    let mut sides = [Vec::new(), Vec::new()];
    for (id, role) in (0..).map(NodeId).zip(raft.cast()) {
        sides[usize::from(!is_cut_off(id))].push(role.code);
    }
    sides.map(|side| side.join(",")).join(".")
}
