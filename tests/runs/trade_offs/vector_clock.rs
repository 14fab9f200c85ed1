//! The gains, prices and pictures of vector clocks.

use super::subject;

const MAX: &str = "per-slot-max";
const SET: &str = "set-of-users";
const LAST: &str = "last-writer-wins";

#[test]
fn each_change_has_its_gain_and_price_and_the_way_back_swaps_them() {
    let it = subject("vector-clock");
    for query in ["", "servers=4&topology=line&delay=1s&gossip=50ms"] {
        for (name, from, to, [gain, price]) in [
            ("merge", MAX, SET, ["double", "size"]),
            ("merge", SET, LAST, ["size", "lost"]),
            ("merge", LAST, "add", ["lost", "twice"]),
            ("servers", "2", "3", ["online", "messages"]),
            ("servers", "5", "6", ["online", "messages"]),
        ] {
            assert_eq!(it.rows(query, name, from, to), [gain, price], "{query} {from} {to}");
            assert_eq!(it.rows(query, name, to, from), [price, gain], "{query} {to} {from}");
        }
    }
    assert_eq!(it.rows("", "users", "3", "4"), ["likers"]);
    assert_eq!(it.rows("merge=set-of-users", "users", "3", "4"), ["size"]);
}

#[test]
fn one_total_saves_bytes_only_with_many_servers() {
    let rows = |query| subject("vector-clock").rows(query, "merge", MAX, LAST);
    assert!(rows("")[0].starts_with("Only simplicity"));
    assert_eq!(rows("servers=6"), ["size", "lost"]);
}

#[test]
fn adding_totals_gains_only_simplicity() {
    for rule in [MAX, SET] {
        let rows = |from, to| subject("vector-clock").rows("servers=4", "merge", from, to);
        let (there, back) = (rows(rule, "add"), rows("add", rule));
        assert!(there[0].starts_with("Only simplicity") && there[1] == "twice", "{there:?}");
        assert!(back[0] == "twice" && back[1].starts_with("Only bookkeeping"), "{back:?}");
    }
}

#[test]
fn adding_totals_costs_nothing_while_a_shared_entry_hides_the_other_like() {
    let rows = subject("vector-clock").rows("off=own-entry", "merge", MAX, "add");
    assert!(rows[1].starts_with("Nothing while"), "{rows:?}");
}

#[test]
fn the_rules_that_meet_the_needs_lose_and_repeat_no_like() {
    let (sheet, all) = subject("vector-clock").measured("", "merge", 1);
    let column =
        |id| [0, 1, 2, 3].map(|at| sheet.measured_figure(at, id, &all).unwrap().value.unwrap());
    assert_eq!(column("lost"), [0.0, 0.0, 1.0, 0.0]);
    assert_eq!(column("twice"), [0.0, 0.0, 0.0, 1.0]);
    assert_eq!(column("double"), [2.0, 1.0, 2.0, 2.0]);
    assert!(column("size")[0] < column("size")[1]);
}
