//! The gains, prices and pictures of Raft.

use super::subject;

const RAFT: &str = "state-machine-replication";
const SLOW: &str = "Nothing in practice: votes outlast most timeouts, so elections keep failing.";

#[test]
fn each_change_has_its_gain_and_price() {
    for (query, name, from, to, rows) in [
        ("", "election", "150ms", "160ms", ["pause", "crash"]),
        ("", "election", "1.55s", "1.5s", ["crash", "pause"]),
        ("", "election", "50ms", "2s", ["pause", "crash"]),
        ("nodes=3&force=off", "election", "150ms", "160ms", ["pause", "crash"]),
        ("nodes=9&prevote=off", "election", "160ms", "150ms", ["crash", "pause"]),
        (
            "nodes=2",
            "election",
            "150ms",
            "300ms",
            ["Nothing while **Nodes** is set to 2.", "crash"],
        ),
        ("", "nodes", "4", "5", ["crashes", "copies"]),
        ("", "nodes", "3", "2", ["copies", "crashes"]),
        ("", "nodes", "5", "6", ["Nothing yet: 6 nodes survive 2 crashes, as 5 do.", "copies"]),
        ("", "nodes", "4", "3", ["copies", "Nothing: 3 nodes survive 1 crash, as 4 do."]),
        ("", "replication", "raft", "none", ["wait", "agreement"]),
        ("standby=2", "replication", "raft", "none", ["wait", "agreement"]),
        ("delay=1s", "nodes", "4", "5", [SLOW, SLOW]),
        ("sensors=1", "replication", "none", "raft", ["agreement", "wait"]),
    ] {
        assert_eq!(subject(RAFT).rows(query, name, from, to), rows, "{query} {name} {from} {to}");
    }
}

#[test]
fn the_node_that_pauses_is_the_leader_on_both_sides() {
    for nodes in 3..=9 {
        let pair = subject(RAFT).pair(&format!("nodes={nodes}"), "election", "100ms", "200ms");
        for side in pair.demonstration(&pair.claims()[0]).unwrap().runs {
            let mut notes = side.trace.records.iter().flat_map(|record| &record.notes);
            let leader = notes.find(|note| note.fact_id == "leads").map(|note| note.node);
            assert_eq!(leader, side.trace.node_by_code("A"), "{}", side.link);
        }
    }
}

#[test]
fn a_timeout_that_outlasts_a_pause_delays_the_next_leader() {
    let (sheet, all) = subject(RAFT).measured("nodes=3", "election", 2);
    let figures = |timeout: &str| {
        let cell = sheet.cells.iter().position(|it| it.settings[0].1 == timeout).unwrap();
        ["needless", "takeover"]
            .map(|id| sheet.measured_figure(cell, id, &all).unwrap().value.unwrap())
    };
    let (short, needed) = (figures("150ms"), figures("550ms"));
    assert_eq!(sheet.picture.use_cases[1].settings_query, "election=550ms");
    assert_eq!([short[0], needed[0]], [1.0, 0.0]);
    assert!(short[1] < needed[1]);
}

#[test]
fn each_need_outlasts_its_pause() {
    let raft = subject(RAFT);
    let needs = raft.measured("nodes=3", "election", 0).0.picture.use_cases;
    for (need, pause_ms) in needs.iter().zip([100, 500, 1_000]) {
        let pair =
            raft.pair("", "election", "50ms", need.settings_query.split_once('=').unwrap().1);
        let kept = &pair.demonstration(&pair.claims()[0]).unwrap().runs[1];
        let pause = &kept.trace.fault_intervals[0];
        let [from, to] =
            [pause.start_event, pause.end_event.unwrap()].map(|at| kept.trace.record(at).time);
        assert_eq!(kept.outcome.timeline_label, "still leads");
        assert!(to.since(from).as_ms() >= f64::from(pause_ms), "{}", need.title);
    }
}
