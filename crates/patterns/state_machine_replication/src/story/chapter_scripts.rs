//! Adapts the scripts of chapter 3 and of its further run to the number of nodes and the election
//! timeout, which decide which node leads and from when.

use super::wording::USUAL_TIMEOUT;
use crate::text::letter;
use crate::{Raft, Replication};
use lesson::Lesson;
use lesson::run::limits::limits_with_max_events;
use sim::{NodeId, Protocol, Simulation, Span};

/// The seed of the chapters.
const SEED: u64 = 1;
/// Number of events within which the first leader is looked for.
const SEARCHED_EVENTS: u32 = 1_000;

/// Chapter 3: cuts off Sensor 1 and the leader, with as many of the nodes just before it as stay
/// under half of the cluster. The partition outlasts the next election.
pub(crate) fn cut_off_leader(own: &Raft) -> Option<String> {
    let Plan { raft, leader, split_ms, stretch } = Plan::new(own)?;
    let at = |ms| Span::ms(ms).exact();
    let [reading, alert, split] = [split_ms - 80, split_ms + 20, split_ms].map(at);
    let [vibration, heal] = [500, 900].map(|ms| at(split_ms + ms * stretch));
    let size = ((raft.nodes - 1) / 2).max(1);
    let sides = sides(&raft, &|id| {
        id == raft.sensor(1) || places_before(&raft, leader, id).is_some_and(|it| it < size)
    });
    Some(format!(
        "skip=all&do={reading}.reading.S1.temperature.71~{split}.split.{sides}~{alert}.alert.S1~\
         {vibration}.reading.S2.vibration.5~{heal}.heal"
    ))
}

/// The further run: drops the leader's reply, and cuts off as many followers as it can spare.
pub(super) fn lost_reply(own: &Raft) -> Option<String> {
    let Plan { raft, leader, split_ms, .. } = Plan::new(own)?;
    let spare = 1..=(raft.nodes - 1) / 2;
    let mut script = format!("skip=all&do=0.drop.{}-S1.1", letter(leader));
    if !spare.is_empty() {
        let is_cut_off =
            |id| places_before(&raft, leader, id).is_some_and(|it| spare.contains(&it));
        script += &format!("~{}.split.{}", Span::ms(split_ms).exact(), sides(&raft, &is_cut_off));
    }
    Some(format!("{script}~{}.alert.S1", Span::ms(split_ms + 20).exact()))
}

struct Plan {
    /// The chapter's settings, with the reader's number of nodes and timeouts.
    raft: Raft,
    leader: NodeId,
    split_ms: u64,
    /// The factor by which the partition is longer than in the unchanged chapter.
    stretch: u64,
}

impl Plan {
    /// Returns `None` if the unchanged scripts suit these settings.
    fn new(own: &Raft) -> Option<Plan> {
        let is_replicated = own.replication == Replication::Raft;
        let has_usual_timeout = !is_replicated || own.election == USUAL_TIMEOUT;
        if own.nodes == 5 && has_usual_timeout {
            return None;
        }
        let typed = [
            ("nodes", own.nodes.to_string()),
            ("election", own.election.exact().to_string()),
            ("election_most", own.election_most.exact().to_string()),
            ("latency", "constant".to_string()),
        ];
        let raft =
            Raft::new(&Raft::params().resolve(&typed.map(|(key, it)| (key.to_string(), it))).0);
        // Without a leader, the times stay as they are, and Node A takes its place.
        let elected = is_replicated.then(|| first_leader(&raft)).flatten();
        let (leader, elected_ms) = elected.unwrap_or((NodeId(0), 0));
        let stretch = elected.map_or(1, |_| raft.election_most.0.div_ceil(Span::ms(300).0));
        let split_ms = (elected_ms + 150).next_multiple_of(10).max(400);
        Some(Plan { raft, leader, split_ms, stretch })
    }
}

/// Returns the winner of the first election in an undisturbed run, and its time in milliseconds.
fn first_leader(raft: &Raft) -> Option<(NodeId, u64)> {
    let limits = limits_with_max_events(raft.election_most.times(4), SEARCHED_EVENTS);
    let mut simulation = Simulation::new(raft, raft.network(), SEED, limits);
    loop {
        let time = simulation.step().ok()?.time;
        if let Some((_, leader)) = simulation.world().history().leaders.first_key_value() {
            return Some((*leader, time.0 / 1_000));
        }
    }
}

/// Returns how far `id` is before `leader` in the ring of nodes, or `None` if it is not a node.
fn places_before(raft: &Raft, leader: NodeId, id: NodeId) -> Option<u16> {
    (id.0 < raft.nodes).then(|| (leader.0 + raft.nodes - id.0) % raft.nodes)
}

/// Spells the two sides of a partition.
fn sides(raft: &Raft, is_cut_off: &dyn Fn(NodeId) -> bool) -> String {
    let mut sides = [Vec::new(), Vec::new()];
    for (id, role) in (0..).map(NodeId).zip(raft.cast()) {
        sides[usize::from(!is_cut_off(id))].push(role.code);
    }
    sides.map(|side| side.join(",")).join(".")
}
