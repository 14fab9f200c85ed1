//! Checks the links behind the **What if** card, and when it opens. Each pattern's
//! `story` tests check the rows themselves.

use super::open;
use super::walk::set;
use lesson::link::Link;
use session::what_if::Trend;
use session::{Action, Edit, Move, Session};
use test_catalog::catalog;
use testing::page::send;
use what_if::first_difference;

const READ: &str = "Doctor 2’s read";

fn at(link: &str) -> Session {
    open(Link::parse(link))
}

/// Adds a fault as the page does.
fn with(session: &Session, fault: &str) -> Session {
    let link = session.link_with_fault(&catalog(), &Edit::Add(fault.to_string()));
    session.update(&catalog(), Action::Open(Box::new(link.unwrap())))
}

fn undone(session: &Session) -> Session {
    session.update(&catalog(), session.story().what_if().unwrap().undo_action(session).unwrap())
}

fn repaired_at_the_end(session: &Session) -> Session {
    open(session.update(&catalog(), Move::End).update(&catalog(), Edit::TakeOffer).link)
}

fn cells(session: &Session, subject: &str) -> [String; 2] {
    let row =
        session.story().what_if().unwrap().rows.into_iter().find(|row| row.subject == subject);
    let row = row.unwrap_or_else(|| panic!("{}", session.story().printed_story()));
    [row.usual_result, row.now]
}

#[test]
fn a_fault_opens_at_its_part_and_gives_no_result_away() {
    let crashed = with(&at("quorum?at=10"), "crash.B");
    assert_eq!(crashed.story().part().unwrap().title, "Clinic B crashes");
    let card = crashed.story().what_if().unwrap();
    assert!(!crashed.story().opens_what_if());
    let read = crashed.update(&catalog(), Move::To(card.rows[0].event));
    assert!(card.rows[0].cause.contains("Clinics A, C, and D"));
    assert_eq!(undone(&read).link, at("quorum?at=10").link);
}

#[test]
fn the_card_opens_by_itself_only_at_the_last_part_of_a_story_of_results() {
    for (link, opens) in [
        ("2pc?do=19.544ms.split.C&note=chapter.2", false),
        ("2pc?do=19.544ms.pause.C&note=chapter.2", true),
        ("caching?chapter=2&do=0.crash.D", true),
    ] {
        assert!(!at(link).story().opens_what_if(), "{link}");
        assert_eq!(at_end(link).story().opens_what_if(), opens, "{link}");
    }
}

#[test]
fn a_stalled_request_is_kept_but_not_in_a_stored_link() {
    let crashed = with(&at("quorum"), "crash.A");
    assert!(
        crashed.link.interventions.contains(&"26.411ms.read.D".to_string()),
        "{}",
        crashed.link
    );
    assert_eq!(crashed.story().what_if().unwrap().headings.len(), 1);
    assert_eq!(cells(&crashed, READ), ["Sees the allergy", "Misses the allergy"]);
    let stored = at("quorum?do=0.crash.A&note=chapter.2");
    assert!(stored.link.same_run(&Link::parse("quorum?do=0.crash.A")));
    assert_eq!(cells(&stored, READ)[1], "Not made");
}

#[test]
fn kept_requests_and_both_columns_follow_a_setting() {
    let crashed = with(&at("quorum"), "crash.A");
    for (name, value) in [("r", "2"), ("n", "3"), ("w", "1"), ("delay", "50ms")] {
        let (changed, plain) = (set(&crashed, name, value), set(&at("quorum"), name, value));
        assert!(changed.link.same_run_in_any_order(&with(&plain, "crash.A").link), "{name}");
        assert!(undone(&changed).link.same_run(&plain.link), "{name}");
    }
    assert_eq!(cells(&set(&crashed, "r", "2"), READ)[0], "Misses the allergy");
}

#[test]
fn several_faults_share_one_comparison_and_undo_removes_the_latest() {
    let one = with(&at("quorum?at=10"), "crash.B");
    let two = with(&one, "pause.C");
    let card = two.story().what_if().unwrap();
    assert_eq!((card.headings.len(), card.usual_column_label), (2, "Without them"));
    assert_eq!(two.story().part().unwrap().title, "Clinic C pauses");
    assert_eq!(undone(&two).link, one.link);
    let repaired = repaired_at_the_end(&two);
    let marks =
        repaired.story().what_if().unwrap().headings.into_iter().map(|it| it.repair.unwrap());
    assert!(marks.map(|mark| mark.label).eq(["Repaired"; 2]));
    assert!(undone(&repaired).link.same_run(&two.link));
}

#[test]
fn undo_returns_to_the_last_part_and_not_to_a_closing_part_at_its_event() {
    let last = open(at("isolation?chapter=1").story().link_to_part("card-declined").unwrap());
    assert_eq!(undone(&with(&last, "pause.D")).story().part().unwrap().id, "card-declined");
}

#[test]
fn a_repair_leaves_the_past_as_it_was() {
    let paused = with(&at("quorum"), "pause.A");
    let repaired = repaired_at_the_end(&paused);
    assert_eq!(first_difference(&paused.trace, &repaired.trace), Some(paused.trace.last() + 1));
}

#[test]
fn the_blocked_bank_recovers_after_a_repair() {
    let blocked = at("2pc?do=29.544ms.crash.C&note=chapter.2");
    assert_eq!(cells(&blocked, "The transfer"), ["Goes through", "Never ends"]);
    assert!(
        blocked.story().what_if().unwrap().broken_guarantee.unwrap().title.contains("termination")
    );
    let repaired = repaired_at_the_end(&blocked).update(&catalog(), Move::End);
    assert_eq!(cells(&repaired, "The transfer")[1], "Canceled");
    let card = repaired.story().what_if().unwrap();
    assert!(card.broken_guarantee.is_none() && repaired.story().repair_label().is_none());
}

#[test]
fn the_rows_of_one_event_share_one_part() {
    let blocked = at("2pc?do=29.544ms.pause.C&note=chapter.2");
    let rows = blocked.story().what_if().unwrap().rows;
    assert_eq!(rows[0].event, rows[1].event);
    let shown = blocked.update(&catalog(), Move::To(rows[1].event));
    assert_eq!(shown.story().part().unwrap().title, rows[0].subject);
    assert!(rows[0].is_told_now(&shown) && shown.story().opens_what_if());
}

#[test]
fn a_fault_that_the_script_ends_is_marked_so() {
    let crashed = with(&at("quorum"), "crash.E");
    let repaired = crashed.story().what_if().unwrap().headings[0].repair.unwrap();
    assert_eq!(repaired.label, "Repaired by the chapter");
    assert!(crashed.trace.parts.iter().any(|part| part.trigger_event >= Some(repaired.event)));
}

#[test]
fn a_late_fault_moves_before_the_last_request() {
    let late = with(&at("quorum?at=20"), "split.D,E");
    let card = late.story().what_if().unwrap();
    assert!(card.is_fault_late && card.rows.iter().all(|row| row.is_changed));
    let moved = open(card.link_with_earlier_fault(&catalog(), &late).unwrap());
    assert_eq!(moved.story().part().unwrap().id, "fault-added");
    assert_eq!(cells(&moved, READ), ["Sees the allergy", "No chart"]);
}

#[test]
fn a_rule_that_breaks_nothing_offers_a_run_that_needs_it() {
    let card = at("lease?off=reject-lower&note=chapter.2").story().what_if().unwrap();
    let example = open(card.harmless_rule_remark.unwrap().counterexample);
    assert_eq!(example.link.param("off"), Some("reject-lower"));
    assert!(example.trace.records.iter().any(|record| !record.violated_guarantees.is_empty()));
}

#[test]
fn a_broken_guarantee_has_its_reason_if_no_row_changes() {
    let card = at("failure-detector?off=true-tail&note=chapter.2").story().what_if().unwrap();
    assert!(card.rows.iter().all(|row| !row.is_changed));
    assert!(card.broken_guarantee.unwrap().remark.unwrap().contains('φ'));
}

#[test]
fn a_rule_that_another_setting_has_off_gets_no_card() {
    assert!(!at("quorum?off=ask-first&note=chapter.2").story().has_what_if());
    assert!(at("quorum?write_back=on&off=ask-first&note=chapter.2").story().has_what_if());
}

#[test]
fn a_fault_in_a_further_run_keeps_its_part_and_gets_its_own() {
    let further = open(at("quorum").story().link_to_part("choose-quorums").unwrap());
    let crashed = with(&further, "crash.A");
    assert!(crashed.story().is_further_run() && crashed.story().has_what_if());
    assert_eq!(crashed.story().part().unwrap().title, "Clinic A crashes");
    let back = crashed.update(&catalog(), Move::Part(-1));
    assert_eq!(
        (back.story().part().unwrap().id, &back.link.interventions),
        ("choose-quorums", &crashed.link.interventions)
    );
}

#[test]
fn a_late_second_fault_says_so_and_moves_by_itself() {
    let late = with(&with(&at("quorum?at=10"), "crash.B").update(&catalog(), Move::End), "crash.C");
    let card = late.story().what_if().unwrap();
    assert!(card.is_fault_late);
    let moved = open(card.link_with_earlier_fault(&catalog(), &late).unwrap());
    assert_eq!(moved.link.interventions, ["20.411ms.crash.B", "25.411ms.crash.C"]);
}

#[test]
fn a_full_card_keeps_the_request_that_breaks_the_guarantee() {
    let split = at("leader-follower?do=120ms.split.A,B&note=chapter.2");
    assert!(cells(&split, "Ben’s second reload")[1].contains("Oak St"));
}

#[test]
fn requests_that_fail_at_the_same_event_are_each_explained() {
    let end = at_end("message-queue?do=250ms.crash.B&note=chapter.2");
    let card = end.story().what_if().unwrap();
    for person in ["Ana", "Ben"] {
        let mut rows = card.explained_rows(&end);
        rows.extend(card.rows.iter().filter(|row| row.is_told_in_part));
        assert!(rows.iter().any(|row| row.subject.starts_with(person) && row.fails), "{person}");
    }
}

#[test]
fn the_card_counts_and_shows_every_changed_result() {
    let end = at_end("caching?chapter=2&do=0.crash.D");
    let card = end.story().what_if().unwrap();
    assert_eq!(card.changed_count_text().unwrap(), "5 of 5 results changed.");
    let told = card.rows.iter().filter(|row| row.is_told_in_part).count();
    assert_eq!((told, card.explained_rows(&end).len()), (2, 3));
    let crashed = at("leader-follower?chapter=2&do=0.crash.Ana");
    let card = crashed.story().what_if().unwrap();
    assert!(card.shown_rows(&crashed).iter().any(|row| row.subject == "Ben’s second reload"));
}

#[test]
fn the_open_card_shows_the_unchanged_results_too() {
    let end = at_end("caching?chapter=2&do=0.dup.A-C.1");
    let card = end.story().what_if().unwrap();
    assert_eq!((card.shown_rows(&end).len(), card.rows.len()), (5, 5));
}

#[test]
fn a_much_longer_wait_for_another_price_is_worse() {
    let rows =
        at("caching?chapter=2&do=260ms.crash.C~261ms.restart.C").story().what_if().unwrap().rows;
    let crowd = rows.iter().find(|row| row.subject == "The 8 shoppers").unwrap();
    assert_eq!((crowd.trend, crowd.fails), (Trend::Worse, false));
}

#[test]
fn the_columns_name_the_change() {
    for (change, with) in [
        ("do=0.crash.B", "With the crash"),
        ("do=0.crash.B~5ms.restart.B", "With the crash"),
        ("do=0.split.B", "With the cut"),
        ("do=0.drop.A-B.1", "With the loss"),
        ("do=0.crash.B~0.pause.C", "With the faults"),
        ("do=18ms.write.B.latex", "With your change"),
        ("off=read-repair", "Without the rule"),
    ] {
        let card = at(&format!("quorum?{change}&note=chapter.2")).story().what_if().unwrap();
        assert_eq!(card.column_labels()[1], with);
    }
}

#[test]
fn undoing_a_setting_after_a_fault_opens_the_same_time_without_a_warning() {
    let larger = set(&at("two-phase-commit"), "participants", "6");
    for event in 1..=larger.trace.last() {
        for fault in ["crash.N1", "crash.N3"] {
            let moment = larger.update(&catalog(), Move::To(event));
            let crashed = send(&catalog(), &moment, Edit::Add(fault.into()));
            let change = crashed.settings().settings_change().unwrap();
            assert_eq!(change.side_effects_text, "", "{}", crashed.link);
            let smaller = open(change.undo);
            assert!(smaller.complaints().next().is_none(), "{}", crashed.link);
            let time = crashed.trace.record(crashed.cursor()).time;
            let past = smaller.trace.records.iter().filter(|it| it.time <= time).count();
            assert_eq!(smaller.cursor() as usize + 1, past, "{}", crashed.link);
        }
    }
}

#[test]
fn a_crash_says_when_the_write_under_way_survives() {
    let mut results = Vec::new();
    for seed in 1..=12 {
        // Node 1 writes PREPARED from 20 ms on, and is in doubt later only if that record is saved.
        let query = format!("latency=constant&seed={seed}&do=21ms.crash.N1~100ms.restart.N1");
        let session = at(&format!("two-phase-commit?{query}&note=chapter.2"));
        let node = session.trace.node_by_code("N1");
        let mut notes = session.trace.records.iter().flat_map(|record| &record.notes);
        let is_saved = notes.any(|it| Some(it.node) == node && it.fact_id == "asks-for-decision");
        assert_eq!(session.story().printed_story().contains("just in time"), is_saved, "{query}");
        results.push(is_saved);
    }
    assert!(results.contains(&true) && results.contains(&false));
}

fn at_end(link: &str) -> Session {
    at(link).update(&catalog(), Move::End)
}

#[test]
fn a_result_is_better_or_worse_and_a_wrong_baseline_is_marked() {
    let lucky = "2pc?protocol=none&latency=constant&note=chapter.1\
                 &do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C~0.crash.N1";
    let frozen = "federated-query?centralised=on&replicas=1&do=47.624ms.crash.FB1&note=chapter.1";
    for (link, cell, expected) in [
        ("2pc?do=29.544ms.crash.C&note=chapter.2", "Never ends", (Trend::Worse, false)),
        ("quorum?do=20.411ms.split.D&note=chapter.2", "No chart", (Trend::Worse, false)),
        ("quorum?do=20.411ms.crash.B&note=chapter.2", "Sees the allergy", (Trend::Same, false)),
        (lucky, "No money lost", (Trend::Different, true)),
        ("2pc?do=0.crash.C&note=chapter.2", "Never locked", (Trend::Different, false)),
        (frozen, "Old, cannot check", (Trend::Different, true)),
    ] {
        let rows = at(link).story().what_if().unwrap().rows;
        let row = rows.iter().rfind(|row| row.now == cell).expect(link);
        assert_eq!((row.trend, row.usually_fails), expected, "{link}");
    }
}

#[test]
fn a_second_like_of_one_user_is_explained_by_what_a_counter_cannot_know() {
    for (merge, cell, has_remark) in
        [("per-slot-max", "3 likes", true), ("set-of-users", "2 likes", false)]
    {
        for server in ["S1", "S2"] {
            let link = format!("vector-clock?merge={merge}&do=90ms.like.{server}.B&note=chapter.2");
            let row = at(&link).story().what_if().unwrap().rows.remove(0);
            let remark =
                row.cause.contains("cannot tell who") && row.cause.contains("set of users");
            assert!(row.now.starts_with(cell), "{link}: {}", row.now);
            assert_eq!(remark, has_remark, "{link}: {}", row.cause);
        }
    }
}

#[test]
fn every_pattern_has_a_crash_that_makes_a_result_worse() {
    for lesson in catalog().iter().filter(|it| test_catalog::is_complete(it.about().name)) {
        let mut rows = Vec::new();
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = open(chapter.link(lesson.about().name));
            for info in &start.trace.cast {
                rows.extend(
                    with(&start, &format!("crash.{}", info.code)).story().what_if().unwrap().rows,
                );
            }
        }
        assert!(rows.iter().any(|row| row.trend == Trend::Worse), "{}", lesson.about().name);
    }
}

#[test]
fn the_rows_keep_their_places_and_the_summary_counts_the_changed_ones() {
    let link = "quorum?do=20.411ms.split.E&note=chapter.2";
    let card = at(link).story().what_if().unwrap();
    assert_eq!(card.changed_count_text().unwrap(), "1 of 2 results changed.");
    for session in [at(link), at_end(link)] {
        assert_eq!(card.shown_rows(&session)[0].subject, READ);
    }
}

#[test]
fn every_changed_row_has_its_cause_open() {
    let end = at_end("2pc?do=29.544ms.crash.C&note=chapter.2");
    let card = end.story().what_if().unwrap();
    let explained = card.explained_rows(&end).into_iter().map(|row| &row.subject);
    assert!(explained.eq(["The transfer", "The accounts"]));
}

#[test]
fn a_closing_part_keeps_the_result_of_the_changed_run() {
    let crashed = with(&at("quorum?at=10"), "crash.B");
    let link = crashed.story().link_to_part("choose-quorums").unwrap();
    let closing = crashed.update(&catalog(), Action::Open(Box::new(link.clone())));
    assert!(closing.story().has_earlier_what_if() && !open(link).story().has_earlier_what_if());
    let earlier = closing.story().earlier_what_if_at_end(&catalog()).unwrap();
    assert_eq!(earlier.link.interventions, crashed.link.interventions);
    assert!(earlier.story().is_at_last_own_part());
}
