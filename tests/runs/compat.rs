//! Tests backward compatibility: public items of the first release (e1bfe16) are available under
//! their original paths. It covers the items that were missing in commit 158ba08.
#![allow(deprecated)]

use patternscope::lesson::Lesson;
use patternscope::link::Link;
use patternscope::patterns::lease::protocol::Lease;
use patternscope::patterns::lease::state::{Node, Registry, Shop};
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
