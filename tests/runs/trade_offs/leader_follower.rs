//! The gains, prices and pictures of leader and followers.

use super::subject;

#[test]
fn each_change_has_its_gain_and_price() {
    for (query, name, from, to, expected) in [
        ("", "replication", "async", "semi", &["lost", "wait"][..]),
        ("", "replication", "async", "sync", &["outdated", "blocked"]),
        ("", "replication", "semi", "sync", &["outdated", "blocked"]),
        ("", "replication", "semi", "async", &["wait", "lost"]),
        ("", "replication", "sync", "async", &["wait", "lost"]),
        ("", "replication", "sync", "semi", &["blocked", "outdated"]),
        ("reads=leader", "replication", "semi", "sync", &["copies", "blocked"]),
        ("lag=5s", "replication", "async", "sync", &["outdated", "late"]),
        ("lag=5s", "replication", "semi", "async", &["late", "lost"]),
        ("nodes=2", "replication", "semi", "sync", &["Nothing", "Nothing"]),
        ("off=wait-for-acks", "replication", "async", "semi", &["Nothing while", "Nothing while"]),
        ("", "reads", "any", "session", &["own-change", "held"]),
        ("", "reads", "any", "leader", &["outdated", "leader-down"]),
        ("", "reads", "session", "any", &["held", "own-change"]),
        ("", "reads", "session", "leader", &["outdated", "leader-down"]),
        ("", "reads", "leader", "any", &["leader-down", "own-change"]),
        ("", "reads", "leader", "session", &["leader-down", "outdated"]),
        ("lag=10ms&nodes=5", "reads", "any", "session", &["own-change", "held"]),
        ("replication=sync", "reads", "any", "session", &["goes-back", "held"]),
        ("", "lag", "200ms", "210ms", &["outdated"]),
        ("", "lag", "5s", "200ms", &["outdated"]),
        ("reads=leader", "lag", "200ms", "500ms", &["lost"]),
        ("replication=semi", "lag", "200ms", "500ms", &["wait"]),
    ] {
        let rows = subject("leader-follower").rows(query, name, from, to);
        let fits = rows.iter().zip(expected).all(|(row, start)| row.starts_with(start));
        assert!(fits && rows.len() == expected.len(), "?{query} {name} {from} → {to}: {rows:?}");
    }
}

#[test]
fn the_rows_show_failures_only_for_the_options_that_allow_them() {
    for (name, columns) in [
        ("replication", [("lost", "async"), ("behind", "async semi"), ("blocked", "sync")]),
        ("reads", [("ana", "any"), ("ben", "session any"), ("down", "leader")]),
    ] {
        let (sheet, all) = subject("leader-follower").measured("", name, 40);
        for (column, expected) in columns {
            let fails = |cell: &usize| {
                sheet.measured_figure(*cell, column, &all).expect("a figure").failing_seed.is_some()
            };
            let failing = (0..sheet.cells.len()).filter(fails);
            let options: Vec<&str> = failing.map(|it| &*sheet.cells[it].settings[0].1).collect();
            assert_eq!(options.join(" "), expected, "{column}");
        }
    }
}
