//! Tests that a leader keeps an acknowledgment despite late rejections, and discards it once the
//! follower has lost its disk.

use std::assert_matches;

use super::harness::TestNode;
use super::run;
use crate::Raft;
use crate::engine::log::Position;
use crate::engine::lost_entries::RECHECK_ROUND;
use crate::engine::machine::Action;
use crate::engine::message::{Command, Message, Timer};
use crate::engine::state::Peer;
use crate::engine::voters::Change;
use lesson::run::digest::{DigestMatch, compare, for_link};
use sim::{Input, NodeId, World};
use std::collections::BTreeMap;

const B: NodeId = NodeId(1);
const SENSOR: NodeId = NodeId(3);

/// The matchIndex of each (leader, term, follower) after the previous step of a run.
#[derive(Default)]
pub(super) struct MatchIndexes(BTreeMap<(NodeId, u32, NodeId), MatchIndex>);

#[derive(Copy, Clone, Default)]
struct MatchIndex {
    index: Option<u32>,
    /// Whether a damaged follower has lacked that entry since the leader recorded it.
    is_lost: bool,
}

impl MatchIndexes {
    /// Checks that a matchIndex falls only if a damaged disk has lost the acknowledged entry.
    pub(super) fn check(&mut self, raft: &Raft, world: &World<Raft>) -> Result<(), String> {
        let before = std::mem::take(&mut self.0);
        for (leader, server) in raft.leaders(world) {
            let lead = server.lead().expect("a leader");
            // One step can remove a node and begin to add it again, with no matchIndex.
            let is_new = |peer: &Peer| peer.matched.is_none() && peer.round == 0;
            for (id, peer) in lead.peers.iter().filter(|(_, peer)| !is_new(peer)) {
                let key = (leader, server.term, *id);
                let earlier = before.get(&key).copied().unwrap_or_default();
                if earlier.index > peer.matched && !earlier.is_lost {
                    return Err(format!("{leader:?} discards an acknowledgment of {id:?}"));
                }
                let stored = world.node(*id).server().map(|it| it.disk.log.last().index);
                let is_missing = stored < peer.matched && world.history().damaged.contains(id);
                let is_lost = is_missing || (earlier.is_lost && earlier.index == peer.matched);
                self.0.insert(key, MatchIndex { index: peer.matched, is_lost });
            }
        }
        Ok(())
    }
}

/// Returns a leader of term 1 that has sent entries up to `last` to Node B, then two heartbeats.
fn leader(more: &str, last: u32) -> TestNode {
    let mut node = TestNode::leader(&format!("nodes=3&force=off&prevote=off{more}"), 1, &[]);
    let first = node.server().log.last().index;
    node.receive(B, accepted(first, 0));
    for sequence in 1..=last - first {
        node.receive(SENSOR, Message::Request { sequence, ask: Action::Alert });
    }
    node.step(Input::Timer(Timer::Heartbeat));
    node.step(Input::Timer(Timer::Heartbeat));
    node
}

fn accepted(matched: u32, round: u32) -> Message {
    Message::Accepted { term: 1, matched, round }
}

fn rejected(at: u32, log_end: u32, round: u32) -> Message {
    Message::Rejected { term: 1, at, hint: Position::new(log_end.min(1), log_end), round }
}

fn peer(node: &TestNode) -> Peer {
    node.server().lead().expect("a leader").peers[&B]
}

#[test]
fn no_order_of_late_rejections_discards_an_acknowledgment() {
    for (more, log_end) in [("", 1), ("&snapshot=1", 1), ("&off=empty-entry", 0)] {
        let replies = [accepted(2, 0), rejected(2, log_end, 1), rejected(2, log_end, 2)];
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            let mut node = leader(more, 2);
            for reply in order {
                node.receive(B, replies[reply].clone());
            }
            assert_eq!(peer(&node).matched, Some(2), "{more} {order:?}");
        }
    }
}

#[test]
fn the_reply_to_a_recheck_decides_and_confirms_no_heartbeat_round() {
    for (log, matched) in [(&[1, 1, 1][..], Some(3)), (&[1], None)] {
        let mut node = leader("", 3);
        node.receive(B, accepted(3, 0)).receive(B, rejected(3, 1, 1));
        let recheck = node.sent_to(B).pop().expect("a recheck");
        let mut follower = TestNode::with_state(B, "nodes=3&force=off", (1, None), log);
        let (_, reply) = follower.receive(NodeId(0), recheck).sent().pop().expect("a reply");
        node.receive(B, reply);
        assert_eq!((peer(&node).matched, peer(&node).round), (matched, 1));
    }
}

#[test]
fn the_third_copy_commits_despite_a_late_rejection() {
    let trace = run("delay=9.6ms");
    assert!(trace.record(135).notes.iter().any(|note| note.fact_id == "commits"));
    let shared = "f493-pt12CvvCZ__H81MBQruoKKShI2vMHpoIfRYiMV1t4GF-Ycl15oQ-djDIeR92U8sn91BJ";
    assert_matches!(compare(shared, &trace), DigestMatch::FromEarlierRelease(_));
}

#[test]
fn reordered_replies_lower_no_match_index() {
    let busy = "nodes=3&latency=exponential&heartbeat=10ms&skip=all&\
                do=400ms.alert.S1~400ms.alert.S2~401ms.alert.S1~401ms.alert.S2";
    let random = (0..effort::cases(250)).map(|seed| format!("{busy}&seed={seed}"));
    let mut rechecks = 0;
    for query in random.chain(["delay=9.6ms", "seed=75"].map(String::from)) {
        let mut indexes = MatchIndexes::default();
        testing::moments::<Raft>(&query, |now| {
            assert_eq!(indexes.check(now.protocol, now.world), Ok(()), "{query}");
            if let Some((.., Message::Append { round: RECHECK_ROUND, .. })) =
                now.delivered_message()
            {
                rechecks += 1;
            }
        });
    }
    assert!(rechecks > effort::minimum::<u32>(20), "{rechecks}");
}

#[test]
fn a_node_with_a_new_disk_gets_the_log_again() {
    let faults = "latency=constant&skip=all&do=320ms.alert.S1~600ms.damage.E~610ms.crash.E~\
                  620ms.restart.E~900ms.repair.E";
    for more in ["", "&off=empty-entry", "~450ms.remove.C.A", "~700ms.alert.S1&snapshot=1"] {
        assert!(super::announces(&run(&format!("{faults}{more}")), "log-is-complete"), "{more}");
    }
}

/// Node E gets a new disk, and its message 15 to the leader rejects a recheck.
const RECHECKED: &str = "latency=constant&skip=all&do=320ms.alert.S1~450ms.remove.C.A~\
                         600ms.damage.E~610ms.crash.E~620ms.restart.E~900ms.repair.E";

#[test]
fn a_late_rejection_of_a_recheck_discards_no_later_acknowledgment() {
    for delay in (10..=300).step_by(20) {
        let query = format!("{RECHECKED}~966ms.delay.E-C.15.{delay}ms");
        let mut indexes = MatchIndexes::default();
        testing::moments::<Raft>(&query, |now| {
            assert_eq!(indexes.check(now.protocol, now.world), Ok(()), "{query}");
        });
        assert!(super::announces(&run(&query), "log-is-complete"), "{query}");
    }
}

#[test]
fn each_loss_is_found_once_even_while_another_recheck_is_open() {
    let mut node = leader("", 3);
    let first_loss = rejected(3, 1, RECHECK_ROUND);
    node.receive(B, accepted(3, 0)).receive(B, rejected(3, 1, 1)).receive(B, first_loss.clone());
    assert_eq!(peer(&node).matched, None);

    node.receive(B, accepted(3, 1)).receive(B, rejected(3, 1, 2));
    let Some(Message::Append { round, .. }) = node.sent_to(B).pop() else { panic!("no recheck") };
    node.receive(B, first_loss);
    assert_eq!(peer(&node).matched, Some(3));
    node.receive(B, rejected(3, 1, round));
    assert_eq!(peer(&node).matched, None);
}

#[test]
fn a_loss_stays_known_after_the_follower_is_removed_and_added_again() {
    let reconfigure = |change| Input::Command(Command::Reconfigure(change));
    let mut node = leader("", 3);
    let loss = rejected(3, 1, RECHECK_ROUND);
    node.receive(B, accepted(3, 0)).receive(B, rejected(3, 1, 1)).receive(B, loss.clone());

    node.step(reconfigure(Change::Remove(B)));
    node.receive(NodeId(2), accepted(4, 0));
    assert!(node.server().lead().expect("a leader").peers.get(&B).is_none());

    node.step(reconfigure(Change::Add(B)));
    node.receive(B, accepted(3, 0)).receive(B, loss);
    assert_eq!(peer(&node).matched, Some(3));
}

#[test]
fn only_a_late_rejection_changes_a_shared_run_with_a_recheck() {
    let on_time = "gf398-RfgPgrojxLVVuiGRtBLWhMgW6n5ZdSZexo_xfR6sK97B3N3LYSmYZuuK7YVOxzuhqBRM";
    assert_eq!(for_link(&run(RECHECKED)), on_time);

    let late = "gf410-BBpdgrBetEJtljKHuy_jg9B5qm2yaTT2K_PfRUwZrZ3bg0QWgNCjRHMDvYQCYmhlzPxK";
    let trace = run(&format!("{RECHECKED}~966ms.delay.E-C.15.150ms"));
    assert_matches!(compare(late, &trace), DigestMatch::FromEarlierRelease(_));
    assert!(for_link(&trace).starts_with("hf"));
}
