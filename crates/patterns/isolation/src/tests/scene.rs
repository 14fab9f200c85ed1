//! Tests the SQL windows and the inset: the order of the statements, the marks of anomalies, and
//! the cycle of a deadlock.

use crate::Isolation;
use lesson::SceneOptions;
use lesson::draw::{Color, Item, Room, Scene};

const LOST_UPDATE: &str = "sell.A.adults.2 sell.B.adults.2 commit.A commit.B";
const WRITE_SKEW: &str = "read.A.all read.B.all sell.A.kids.2 sell.B.adults.2 commit.A commit.B";
const DEADLOCK: &str = "sell.A.adults.1 sell.B.kids.1 sell.A.kids.1 sell.B.adults.1";

/// Returns the scene at the time `ms` of a run with one of `interventions` every 100 ms.
fn scene(settings: &str, interventions: &str, ms: u64, room: Room) -> Scene {
    let timed: Vec<_> =
        (1..).zip(interventions.split(' ')).map(|(at, it)| format!("{at}00ms.{it}")).collect();
    let trace = testing::run::<Isolation>(&format!("{settings}&skip=all&do={}", timed.join("~")));
    let event = trace.event_at(sim::Time(ms * 1_000));
    trace.state_queries().scene(&trace, event, room, &SceneOptions::default()).expect("a scene")
}

fn summary(settings: &str, interventions: &str, ms: u64) -> String {
    scene(settings, interventions, ms, Room::Narrow).summary
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part:?} in {text}")).1;
    }
}

/// Returns the values that stand on red.
fn red_values(items: &[Item]) -> Vec<&str> {
    let shapes =
        items.iter().flat_map(|item| &item.shapes).filter(|it| it.fill == Some(Color::TextOnFill));
    let own = shapes.filter_map(|it| Some(it.as_text()?.content.as_str()));
    own.chain(items.iter().flat_map(|item| red_values(&item.children))).collect()
}

#[test]
fn screen_readers_get_the_statements_in_the_order_of_the_database() {
    let statements = [
        "Ana: BEGIN; SELECT * FROM tickets, returns 3 adults, 1 kid, 2 seats free.",
        "Ana: UPDATE tickets SET n = 5 WHERE kind = 'adults', lost.",
        "Ben: BEGIN; SELECT * FROM tickets, returns 3 adults (misleading)",
        "waited for Ana's lock. Ana: COMMIT. Ben: wrote adults = 5. Ben: COMMIT.",
    ];
    assert_in_order(&summary("level=read-committed", LOST_UPDATE, 420), &statements);
}

#[test]
fn a_statement_in_flight_comes_last_and_its_result_waits_for_the_reply() {
    let at = |ms| summary("retry=on", "delay.A-D.1.300ms read.A.adults read.B.kids", ms);
    assert_in_order(&at(315), &["'kids'. Ana:", "'adults'. "]);
    assert_in_order(&at(400), &["'kids', returns 1 kid. Ana:", "'adults'. "]);
    assert_in_order(&at(600), &["'kids', returns 1 kid. Ana:", "'adults', returns 3 adults"]);
}

#[test]
fn only_an_absent_row_is_inserted() {
    let interventions =
        "set.A.dogs.1 add.A.dogs.1 add.B.dogs.2 commit.A commit.B add.A.dogs.-1 read.A.cats";
    let statements = [
        "INSERT INTO tickets VALUES ('dogs', 1).",
        "UPDATE tickets SET n = n + 1 WHERE",
        "VALUES ('dogs', 2) ON CONFLICT (kind) DO UPDATE SET n = tickets.n + 2",
        "UPDATE tickets SET n = n - 1 WHERE",
        "'cats' FOR UPDATE, returns no rows",
    ];
    assert_in_order(
        &summary("level=read-committed&for_update=on", interventions, 800),
        &statements,
    );
}

#[test]
fn a_lost_update_and_write_skew_look_different_in_every_room() {
    for room in Room::ALL {
        let lost = scene("level=read-committed", LOST_UPDATE, 420, room);
        assert_eq!(red_values(&lost.items), ["3 adults"]);
        assert_in_order(&testing::scenes::texts(&lost).join(" "), &[" lost ", "Lost update"]);
        let skew = scene("level=snapshot", WRITE_SKEW, 620, room);
        assert_eq!(red_values(&skew.items), ["3 adults", "1 kid"]);
        let texts = testing::scenes::texts(&skew).join(" ");
        assert!(texts.contains("Write skew") && !texts.contains("lost"), "{texts}");
        assert_eq!(red_values(&scene("level=snapshot", WRITE_SKEW, 520, room).items), [""; 0]);
    }
}

#[test]
fn a_deadlock_stays_until_a_member_begins_a_new_transaction() {
    let at = |ms| summary("retry=on", &format!("{DEADLOCK} commit.A commit.B read.A.all"), ms);
    let cycle = [
        "Deadlock at 410",
        "Ben was aborted",
        "Ana needs Ben's lock on kids",
        "Ana's lock on adults",
    ];
    for ms in [410, 450, 690] {
        assert_in_order(&at(ms), &cycle);
    }
    assert!(!at(400).contains("Deadlock") && !at(700).contains("Deadlock"));
}

#[test]
fn a_deadlock_of_three_includes_a_rejected_locking_read() {
    let interventions =
        "read.A.adults read.B.kids set.C.dogs.1 read.A.kids set.B.dogs.2 read.C.all";
    let cycle =
        ["Cy was aborted", "Ben's lock on kids", "Cy's lock on dogs", "Ana's lock on adults"];
    assert_in_order(&summary("clerks=3&for_update=on", interventions, 650), &cycle);
}

#[test]
fn a_clerk_who_has_given_up_no_longer_waits() {
    let interventions = "sell.A.adults.2 sell.B.adults.2 pause.D";
    assert!(summary("level=snapshot", interventions, 400).contains("(Ben waits)"));
    assert!(summary("level=snapshot", interventions, 13_000).contains("(Ben waited)"));
}
