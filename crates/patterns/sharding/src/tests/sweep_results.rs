//! Sweeps for sharding claims 1, 2 and 5: the share of carts that move, the balance between nodes,
//! and the load from a hot key.

use testing::sweeps::{falls, measured, rises};

#[test]
fn claim_1_a_ring_moves_less_as_it_grows_and_mod_n_moves_more() {
    let joins = measured(crate::tests::lesson(), "moved");
    assert_eq!(joins.assert_matches_theory("moved_percent", 0.0), 12);
    assert!(falls(&joins.means("ring", "moved_percent")));
    assert!(rises(&joins.means("mod N", "moved_percent")));
}

#[test]
fn claim_2_virtual_nodes_even_out_the_shares() {
    let shares = measured(crate::tests::lesson(), "balance");
    assert_eq!(shares.assert_matches_theory("variance", 0.0), 5);
    assert!(falls(&shares.means("", "variance")));
}

#[test]
fn claim_5_the_hot_node_keeps_at_least_the_hot_share() {
    let load = measured(crate::tests::lesson(), "hot-key");
    assert_eq!(load.assert_matches_theory("hot_node_percent", 0.0), 12);
    let shares = load.means("half for one cart", "hot_node_percent");
    assert!(shares.iter().all(|share| *share > 50.0), "{shares:?}");
}
