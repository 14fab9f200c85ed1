//! The gains, prices and pictures of sharding.

use super::subject;

#[test]
fn each_change_has_its_gain_and_price_and_the_way_back_swaps_them() {
    let it = subject("sharding");
    for (query, name, from, to, [gain, price]) in [
        ("", "vnodes", "3", "4", ["spread", "points"]),
        ("nodes=2", "vnodes", "1", "2", ["spread", "points"]),
        ("nodes=4&traffic=24&hot=50%", "vnodes", "7", "8", ["spread", "points"]),
        ("nodes=5", "vnodes", "2", "3", ["spread", "points"]),
        ("nodes=6", "vnodes", "16", "20", ["spread", "points"]),
        ("nodes=7", "vnodes", "128", "256", ["spread", "points"]),
        ("", "placement", "ring", "mod", ["spread", "moves"]),
        ("nodes=2&vnodes=256", "placement", "ring", "mod", ["spread", "moves"]),
        ("vnodes=1", "nodes", "6", "7", ["spread", "waits"]),
        ("placement=mod", "nodes", "2", "3", ["spread", "waits"]),
    ] {
        assert_eq!(it.rows(query, name, from, to), [gain, price], "{query} {from} {to}");
        assert_eq!(it.rows(query, name, to, from), [price, gain], "{query} {to} {from}");
    }
}

#[test]
fn a_small_step_of_virtual_nodes_claims_no_luck() {
    let it = subject("sharding");
    assert!(it.rows("", "vnodes", "100", "101")[0].starts_with("Very little"));
    assert!(it.rows("", "vnodes", "101", "100")[1].starts_with("Very little"));
}

#[test]
fn a_ring_changes_fewer_owners_also_while_no_cart_is_handed_off() {
    let rows = subject("sharding").rows("off=hand-off", "placement", "mod", "ring");
    assert!(rows[0].contains("owner of **only 1 in 4 carts**"), "{rows:?}");
    let rows = subject("sharding").rows("off=hand-off", "placement", "ring", "mod");
    assert!(rows[1].contains("owner of **3 in 4 carts**"), "{rows:?}");
}

#[test]
fn more_virtual_nodes_meet_the_needs() {
    let (sheet, all) = subject("sharding").measured("nodes=7", "vnodes", 12);
    let excess = |points: &str| {
        let cell = sheet.cells.iter().position(|cell| cell.label == points).unwrap();
        sheet.measured_figure(cell, "fullest", &all).unwrap().value.unwrap() * 7.0 / 1_000.0 - 1.0
    };
    assert!(excess("16") < excess("1") / 2.0);
    assert!(excess("128") < 0.2);
}
