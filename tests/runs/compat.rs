//! Tests backward compatibility: public items of the first release (e1bfe16) are available under
//! their original paths. It covers the items that were missing in commit 158ba08, and a struct
//! literal of 0.3.0.
#![allow(deprecated)]

use patternscope::lesson::Lesson;
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::patterns::lease::protocol::Lease;
use patternscope::patterns::lease::state::{Node, Registry, Shop};
use patternscope::patterns::state_machine_replication::{Raft, state as raft};
use patternscope::sim::{NodeId, World};

/// These modules never exported an item, so all that a program can do is import them.
#[allow(unused_imports)]
mod modules {
    use patternscope::patterns::failure_detector::{inspect as _, story as _};
    use patternscope::patterns::lease::{inspect as _, story as _};
    use patternscope::patterns::quorum::{inspect as _, story as _};
    use patternscope::patterns::state_machine_replication::{inspect as _, story as _};
    use patternscope::patterns::two_phase_commit::{inspect as _, story as _};
    use patternscope::patterns::vector_clock::{inspect as _, story as _};
    use patternscope::patterns::version_vector::{inspect as _, story as _};
}

#[test]
fn shops_and_registries_are_the_clients_and_coordinators() {
    for (link, shops, registries) in [
        ("lease?nodes=2", 0..2, 2..3),
        ("lease?nodes=3&coordinator=replicated", 0..3, 3..6),
        ("lease?nodes=3&coordination=none", 0..3, 3..3),
    ] {
        let (values, complaints) = Lease::params().resolve(&Link::parse(link).params);
        assert_eq!(complaints, [], "{link}");
        let lease = Lease::new(&values);
        assert!(lease.shops().eq(shops.clone().map(NodeId)), "{link}");
        assert!(lease.registries().eq(registries.clone().map(NodeId)), "{link}");
        for (NodeId(id), node) in World::new(&lease).nodes() {
            let shop: Option<&Shop> = Node::shop(node);
            let registry: Option<&Registry> = Node::registry(node);
            assert_eq!(shop.is_some(), shops.contains(&id), "{link}: node {id}");
            assert_eq!(registry.is_some(), registries.contains(&id), "{link}: node {id}");
        }
    }
}

#[test]
fn the_operators_of_raft_can_be_written_as_a_literal() {
    let (values, _) = Raft::params().resolve(&[]);
    let world = World::new(&Raft::new(&values));
    let is_desk = |node: &&raft::Node| matches!(node, raft::Node::Desk(_));
    let node = world.nodes().map(|(_, node)| node).find(is_desk).expect("the operators");
    let client = node.client().expect("a client").clone();
    let subscriber = node.subscriber().expect("a subscriber").clone();
    assert_eq!(raft::Node::Desk(raft::Desk { client, subscriber }), *node);
}

/// The flag for an unacknowledged subscription shares the queue of the operators' requests.
#[test]
fn a_pending_subscription_adds_no_request_to_those_of_the_operators() {
    let requests = |subscription: &str| {
        let commands = format!("{subscription}401ms.reset.OP~402ms.reset.OP");
        let link =
            format!("state-machine-replication?nodes=3&latency=constant&skip=all&do={commands}");
        let trace = catalog().run(&Link::parse(&link)).expect("a pattern of the catalog");
        assert_eq!(trace.complaints, [], "{link}");
        let own = trace.records.iter().filter(|record| record.node == trace.node("OP"));
        own.flat_map(|record| &record.notes).filter(|note| note.fact == "sends-reset").count()
    };
    assert_eq!([requests(""), requests("400ms.unsubscribe.OP~")], [2, 2]);
}
