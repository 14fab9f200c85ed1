//! Checks that the list has every handler, and each fault in its true place.

use super::RunEntries;
use crate::challenge::Challenge;
use crate::free_play::quickjs_tests::Game;
use crate::handler_report_at;

fn assert_in_order(lines: &[String], expected: &[&str]) {
    let mut rest = lines.iter();
    for text in expected {
        assert!(rest.any(|line| line.contains(text)), "no {text:?} in its place: {lines:#?}");
    }
}

const SHOP: &str = r#"disk = { items: [] };
    on("order", (msg) => {
      disk.items.push(msg.item);
      send("B", "ship", { id: 7, n: 2 });
      log("took", msg.item);
    });
    on("ship", (msg) => {});
    on("shipped", (msg) => { log(msg.nmber + 1); throw new Error("stop"); });"#;

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_handler_that_did_nothing_or_threw_is_listed_with_every_field_and_log_line() {
    let mut game = Game::with_source(Challenge::ShipOnce, SHOP);
    let lines = game.press("order").wait(30).press("shipped").wait(30).lines();
    let expected = [
        r#"Shop A handled order {item: "tea", id: "#,
        r#"disk.items [] → ["tea"]"#,
        "Sent ship {id: 7, n: 2} to Warehouse B",
        "took tea",
        "Warehouse B handled ship {id: 7, n: 2} from Shop A and changed nothing.",
        "and failed.",
        "NaN",
        "no field nmber",
        "stop",
    ];
    assert_in_order(&lines, &expected);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_fault_follows_its_message_and_only_a_second_arrival_is_again() {
    let mut game = Game::with_source(Challenge::ShipOnce, SHOP);
    game.act("dup.A-B.1").act("delay.A-B.1.50ms").wait(20).press("order").wait(100);
    let lines = game.lines();
    let arrivals = ["from Shop A and changed", "from Shop A again"];
    assert_in_order(&lines, &["Sent ship", "was duplicated", arrivals[0], arrivals[1]]);
    assert_in_order(&lines, &["Sent ship", "was delayed until 82", "It was sent at 32"]);
    let list = RunEntries::of(&game.trace).unwrap().without_pending_faults();
    assert_eq!(list.fault_indexes(list.entry_count_until(game.event())).len(), 2);
    assert!(list.row(0).title_parts[0].ends_with(" sent "), "{:?}", list.row(0));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn heartbeats_fold_but_no_handler_is_left_out() {
    let source = include_str!("../../tests/solutions/election/reference.js");
    let mut game = Game::with_source(Challenge::Election, source);
    let (end, trace) = (game.wait(2_000).event(), &game.trace);
    let list = RunEntries::of(trace).unwrap();
    let all = (0..=end).filter(|event| handler_report_at(trace, *event).is_some());
    assert!(list.handler_events().take_while(|event| *event <= end).eq(all));
    let (count, groups) =
        (list.entry_count_until(end), list.group_routine_entries(list.entry_count_until(end)));
    assert!(groups.len() * 3 < count, "{} of {count}", groups.len());
    assert!(groups.into_iter().flatten().eq(0..count));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_timers_message_that_changes_nothing_is_unfolded_if_it_has_consequences() {
    let source = r#"memory = { n: 0 };
        every(20, () => send(me, "ask", { n: ++memory.n }));
        on("ask", (msg) => reply(msg, { n: msg.n }));
        on("ask_ok", (msg) => { if (msg.n == 4) disk.done = true; });"#;
    let mut game = Game::with_source(Challenge::ChargeOnce, source);
    let (end, list) = (game.wait(200).event(), RunEntries::of(&game.trace).unwrap());
    let single = list
        .group_routine_entries(list.entry_count_until(end))
        .into_iter()
        .filter(|it| !list.is_routine(it.start));
    let shown: Vec<_> = single.map(|it| list.row(it.start).title_parts[1].clone()).collect();
    assert!(shown.contains(&"ask {n: 4}".into()) && !shown.contains(&"ask {n: 7}".into()));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_fault_beyond_the_assumptions_ends_the_judging() {
    let lines = Game::with_starter(Challenge::FailureDetector).act("split.C").wait(10).lines();
    assert_in_order(&lines, &["The network cut off", "the run is not judged"]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_failing_run_ends_before_a_step_that_comes_too_late() {
    let source = "disk = { term: 1 }; memory = { leader: null };
        on('start', () => after(me == 'A' ? 1000 : 2005, 'follow'));
        on('follow', () => { memory.leader = 'A'; });";
    let mut game = Game::with_source(Challenge::Election, source);
    let failure = crate::first_failure(&game.wait(2_100).trace).unwrap();
    let list = RunEntries::of(&game.trace).unwrap();
    let rows = (0..list.entry_count_until(failure.detection_event))
        .map(|it| list.row(it).title_parts.concat());
    let rows: Vec<_> = rows.skip(3).collect();
    let expected =
        ["Controller A ran the timer follow.", "The controllers do not agree on a leader."];
    assert_eq!(rows, expected);
}
