//! The gains, prices and pictures of version vectors.

use super::subject;

#[test]
fn each_change_has_its_gain_and_price_and_the_way_back_swaps_them() {
    let it = subject("version-vector");
    for query in ["", "opening=0&warehouses=2&clerks=3&delay=1s"] {
        for (name, from, to, [gain, price]) in [
            ("scheme", "last-writer-wins", "version-vector", ["lost", "versions"]),
            ("scheme", "last-writer-wins", "dotted", ["lost", "versions"]),
            ("scheme", "version-vector", "dotted", ["clerks", "versions"]),
            ("resolve", "merge-movements", "priority", ["counts", "movements"]),
            ("resolve", "merge-movements", "keep-highest", ["counts", "movements"]),
            ("resolve", "priority", "keep-highest", ["delivery", "shipment"]),
            ("resolve", "merge-movements", "keep-siblings", ["choose", "undecided"]),
            ("resolve", "keep-highest", "keep-siblings", ["choose", "undecided"]),
            ("warehouses", "2", "3", ["online", "messages"]),
            ("warehouses", "6", "7", ["online", "messages"]),
        ] {
            assert_eq!(it.rows(query, name, from, to), [gain, price], "{query} {from} {to}");
            assert_eq!(it.rows(query, name, to, from), [price, gain], "{query} {to} {from}");
        }
    }
}

#[test]
fn an_input_shows_what_it_changes() {
    for (query, name, from, to, effect) in [
        ("", "opening", "1", "0", "empty"),
        ("", "opening", "1", "2", "oversold"),
        ("scheme=last-writer-wins", "opening", "1000", "999", "oversold"),
        ("", "clerks", "0", "1", "kept"),
        ("", "clerks", "1", "2", "lost"),
        ("scheme=dotted", "clerks", "1", "2", "kept"),
    ] {
        assert_eq!(subject("version-vector").rows(query, name, from, to), [effect], "{name} {to}");
    }
}

#[test]
fn vectors_gain_nothing_if_a_conflict_keeps_only_one_version() {
    let it = subject("version-vector");
    let rows = it.rows("off=keep-both", "scheme", "last-writer-wins", "dotted");
    assert!(rows[0].starts_with("Nothing while"), "{rows:?}");
}

#[test]
fn only_a_person_gets_both_movements_and_counts_right() {
    let (sheet, all) = subject("version-vector").measured("", "resolve", 1);
    let column =
        |id| [0, 1, 2, 3].map(|at| sheet.measured_figure(at, id, &all).unwrap().value.unwrap());
    assert_eq!(column("shipment"), [0.0, 10.0, 40.0, 0.0]);
    assert_eq!(column("delivery"), [0.0, 40.0, 10.0, 0.0]);
    assert_eq!(column("counts"), [10.0, 0.0, 0.0, 0.0]);
    assert_eq!(column("decisions"), [0.0, 0.0, 0.0, 1.0]);
}
