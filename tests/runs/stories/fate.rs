//! Checks that the story and the **What if** card say what became of the reader's fault.

use super::changes::{at, ids, text, with_faults};
use lesson::link::Link;
use lesson::run::trace::RecordKind;
use session::Session;

fn assert_told(session: &Session, id: &str, words: &str) {
    assert!(text(session, id).contains(words), "{words}: {}", session.story().printed_story());
}

fn assert_remarked(session: &Session, words: &str) {
    let remarks = session.story().what_if().unwrap().remarks;
    let is_found = remarks.iter().any(|remark| remark.text.contains(words));
    assert!(is_found, "{words}: {}", session.story().printed_story());
}

#[test]
fn rows_with_one_title_do_not_share_a_part() {
    let session =
        with_faults("state-machine-replication", 2, &["400ms.alert.S1", "900ms.alert.S2"]);
    let parts = &session.chapter().unwrap().1.parts;
    let mut told = 0;
    for row in session.story().what_if().unwrap().rows {
        for part in parts.iter().filter(|part| part.outcome_row_keys.contains(&row.key)) {
            assert_eq!(part.event, row.event, "{}", session.story().printed_story());
            told += 1;
        }
    }
    assert!(told > 0);
}

#[test]
fn a_card_without_a_change_says_why() {
    for (pattern, chapter, faults, reason) in [
        ("failure-detector", 2, &["0.drop.S4-M.1"][..], "another one follows"),
        ("paxos", 1, &["0.drop.M-A.1"], "gets through to Acceptor B and Acceptor C"),
        ("paxos", 1, &["0.drop.A-M.1"], "two other replies"),
        ("paxos", 1, &["0.drop.M-A.99"], "is never sent"),
        ("caching", 2, &["0.dup.B-C.1"], "its state stays the same"),
        ("quorum", 2, &["0.crash.E"], "is lost without it too"),
        ("two-phase-commit", 1, &["16ms.crash.C"], "the chapter crashes the same node"),
        ("vector-clock", 2, &["0.disk.S2.500ms"], "No step of Server 2 waits for a disk"),
        ("two-phase-commit", 2, &["1ms.split.N2", "2ms.heal"], "While your cut lasts, no message"),
        ("vector-clock", 2, &["0.drop.S2-S1.1"], "Server 1 would only have noted it"),
    ] {
        let session = with_faults(pattern, chapter, faults);
        assert_remarked(&session, reason);
        let card = session.story().what_if().unwrap();
        assert_eq!(card.remarks.len(), 1, "{}", session.link);
    }
}

#[test]
fn faults_that_change_no_result_share_one_remark() {
    let faults = ["1ms.split.N2", "2ms.heal", "3ms.split.N2", "4ms.heal"];
    let remarks = with_faults("two-phase-commit", 2, &faults).story().what_if().unwrap().remarks;
    let [both] = &remarks[..] else { panic!("not one remark about two cuts") };
    assert!(both.text.contains("cut at 1") && both.text.contains("cut at 3"), "{both:?}");
}

#[test]
fn only_a_retry_counts_as_the_same_message() {
    assert_remarked(&with_faults("leader-follower", 3, &["701ms.drop.A-B.2"]), "is sent again");
    let story = with_faults("caching", 1, &["0.delay.D-A.1.500ms"]).story().printed_story();
    assert!(!story.contains("sent again") && !story.contains("another one"), "{story}");
}

#[test]
fn the_card_says_when_the_script_overrides_a_fault() {
    let label =
        |session: Session| session.story().what_if().unwrap().headings[0].repair.unwrap().label;
    assert_eq!(label(with_faults("quorum", 3, &["0.pause.C"])), "Ended by the chapter");
    let cut = with_faults("version-vector", 3, &["50ms.split.C"]);
    assert!(label(cut).ends_with("by the chapter"));
    assert_remarked(&with_faults("quorum", 2, &["0.crash.E"]), "crashes the same node");
    assert_told(&with_faults("quorum", 2, &["5ms.crash.E"]), "fault-added-void", "down already");
}

#[test]
fn a_restart_before_the_delayed_crash_is_too_early() {
    let session = with_faults("two-phase-commit", 1, &["10ms.pause.C", "350ms.resume.C"]);
    assert_eq!(
        session.trace.record(session.story().what_if().unwrap().remarks[0].event).time.0,
        300_000
    );
    assert_remarked(&session, "restart comes too early");
}

#[test]
fn a_crash_of_the_script_that_no_longer_happens_is_named_once() {
    let omitted = "the chapter crashes the coordinator";
    let session = with_faults("two-phase-commit", 1, &["10ms.pause.C"]);
    assert_remarked(&session, omitted);
    assert_eq!(session.story().printed_story().matches(omitted).count(), 1);
    assert_eq!(
        with_faults("idempotency", 2, &["0.crash.S"]).story().what_if().unwrap().remarks,
        []
    );
}

#[test]
fn a_run_at_its_limit_names_the_unreached_fault_and_has_no_final_state() {
    let unreached = "never reaches “Node A crashes” at 600\u{a0}s";
    assert_told(&at("raft?note=chapter.2&do=600s.crash.A"), "fault-added-limit", unreached);
    let session = at("raft?note=chapter.2&do=234ms.crash.B~600s.crash.A");
    assert_remarked(&session, unreached);
    let last = session.trace.last();
    assert!(session.story().what_if().unwrap().rows.iter().all(|row| row.event < last));
    assert_eq!(
        session.trace.parts.iter().filter(|part| part.trigger_event == Some(last)).count(),
        1
    );
}

#[test]
fn a_fault_is_not_late_before_or_during_a_sync() {
    for (fault, is_late) in [
        ("18ms.split.B", false),
        ("19ms.pause.A", false),
        ("40.001ms.split.B", false),
        ("40.001ms.pause.B", false),
        ("1s.disk.B.5ms", true),
    ] {
        let card = with_faults("version-vector", 1, &[fault]).story().what_if().unwrap();
        assert_eq!(card.is_fault_late, is_late, "{fault}");
    }
}

#[test]
fn the_final_state_comes_after_every_request() {
    let session = with_faults("vector-clock", 2, &["0.crash.S1"]);
    let request = session.trace.records.iter().rposition(|it| it.kind == RecordKind::Command);
    let rows = session.story().what_if().unwrap().rows;
    for subject in ["The servers’ copies", "Phone at Server 1"] {
        let state = rows.iter().find(|row| row.subject == subject).unwrap();
        assert!(state.event as usize >= request.unwrap(), "{subject}");
    }
}

#[test]
fn only_a_repair_at_the_instant_of_its_fault_says_that_no_time_has_passed() {
    for (repair, is_instant) in [("0.restart.A", true), ("1ms.restart.A", false)] {
        let session = with_faults("caching", 2, &["0.crash.A", repair]);
        assert_eq!(text(&session, "fault-added-2").contains("No time has passed"), is_instant);
    }
}

#[test]
fn clocks_disks_and_one_way_cuts_are_named_exactly() {
    for (fault, heading) in [
        ("0.clock.S2.0,50%", "The clock of Server 2 runs at half speed"),
        ("0.clock.S2.0,110%", "The clock of Server 2 runs at 110% speed"),
        ("0.clock.S2.-20ms,100%", "The clock of Server 2 is set 20\u{a0}ms behind"),
        ("0.disk.S2.50ms", "The disk of Server 2 takes 50\u{a0}ms per write"),
        ("0.cut.S1-S2", "One-way cut from Server 1 to Server 2"),
    ] {
        let card = with_faults("vector-clock", 2, &[fault]).story().what_if().unwrap();
        assert_eq!(card.headings[0].text, heading);
    }
    let both = with_faults("vector-clock", 2, &["0.cut.S1-S2", "1ms.cut.S2-S1"]);
    assert_told(&both, "fault-added", "other direction stays open");
    assert!(!text(&both, "fault-added-2").contains("stays open"));
}

#[test]
fn a_request_that_is_not_made_has_a_cause() {
    let rows = with_faults("quorum", 2, &["0.crash.A"]).story().what_if().unwrap().rows;
    assert!(rows.iter().find(|row| row.now == "Not made").unwrap().cause.contains("your crash"));
}

#[test]
fn short_results_share_a_part_and_links_to_their_parts_still_open() {
    for number in 1..=3 {
        let session = at(&format!("idempotency?do=0.crash.S&note=chapter.2&at=16.{number}"));
        assert_eq!((session.cursor(), session.complaints().count()), (16, 0));
        assert!(!ids(&session).contains(&"other-course-3"), "{}", session.story().printed_story());
    }
}

#[test]
fn several_faults_make_no_part_too_long() {
    let session = with_faults("federated-query", 2, &["5600000us.split.M", "6434657us.pause.R1"]);
    assert!(session.trace.parts.iter().all(|part| part.text.split(' ').count() <= 55));
}

#[test]
fn a_repair_says_that_it_ends_a_fault_of_the_script_too() {
    for (pattern, faults, words) in [
        ("federated-query", ["2037ms.split.R2", "3s.heal"], "ends the chapter’s own cut"),
        ("quorum", ["0.crash.E", "5ms.restart.E"], "the chapter would have stopped too"),
    ] {
        let session = with_faults(pattern, 2, &faults);
        assert_remarked(&session, words);
        assert_eq!(session.story().printed_story().matches(words).count(), 1);
    }
    let early = with_faults("federated-query", 2, &["2037ms.split.R2", "2100ms.heal"]);
    assert!(!early.story().printed_story().contains("Your repair"));
}

#[test]
fn a_harmless_fault_gets_no_reason_that_the_run_contradicts() {
    for (pattern, chapter, faults, claim) in [
        ("isolation", 3, &["0.dup.A-D.1", "0.hold.A-D.1"][..], "never arrives"),
        ("state-machine-replication", 3, &["400ms.drop.A-D.1"], "another reply"),
        ("vector-clock", 3, &["0.hold.S2-S1.1"], "has to wait for that"),
        ("idempotency", 1, &["0.dup.Ana-S.1"], "It sends no"),
        ("caching", 1, &["0.dup.A-D.1"], "nothing in return"),
    ] {
        let story = with_faults(pattern, chapter, faults).story().printed_story();
        assert!(!story.contains(claim), "{story}");
    }
}

#[test]
fn a_duplicate_that_is_lost_with_its_original_says_why() {
    let story = with_faults("two-phase-commit", 3, &["25ms.dup.N2-C.1"]).story().printed_story();
    let (_, reason) = story.split_once("Neither copy arrives.").expect(&story);
    assert!(reason.contains("because the coordinator is down"), "{story}");
}

#[test]
fn two_faults_that_stop_the_same_request_are_explained_once() {
    let card = at("quorum?chapter=2&do=20411us.crash.B~26411us.crash.A").story().what_if().unwrap();
    let reason = &card.remarks[0].text;
    assert_eq!(reason.matches("gets through").count(), 1, "{reason}");
    assert!(reason.contains("three messages") && !reason.contains("later"), "{reason}");
}

#[test]
fn a_fault_that_ends_the_run_early_says_so_before_its_result() {
    assert_told(&at("vector-clock?chapter=3&do=42ms.pause.S1"), "fault-added", "run ends here");
    let late = at("quorum?chapter=2&do=1s.split.A,B,C");
    assert!(!text(&late, "fault-added").contains("run ends here"));
}

#[test]
fn only_a_disk_that_is_slower_than_usual_is_blamed() {
    for (pattern, others) in [
        ("two-phase-commit", &[][..]),
        ("state-machine-replication", &["0.crash.A", "0.crash.B", "0.crash.D"]),
    ] {
        for (disk, is_slow) in [("0.disk.C.1ms", false), ("0.disk.C.2s", true)] {
            let session = with_faults(pattern, 2, &[&[disk][..], others].concat());
            let rows = session.story().what_if().unwrap().rows;
            let is_blamed = rows.iter().any(|row| row.cause.contains("is slow"));
            assert_eq!(is_blamed, is_slow, "{}", session.story().printed_story());
        }
    }
}

#[test]
fn a_query_that_would_wait_in_line_does_not_count_as_unanswered() {
    let session = at("caching?cache=off&loss=27%&seed=1&skip=all&note=chapter.1\
                      &do=100ms.rush.A.8~0.hold.A-D.3");
    assert_remarked(&session, "“Query” from Server A never arrives.");
}

#[test]
fn a_set_is_not_called_delayed_if_its_duplicate_is_on_time() {
    let mut link = with_faults("caching", 3, &["0.dup.A-C.2"]).link.clone();
    assert!(ids(&super::open(link.clone())).contains(&"slow-fill"));
    // A duplicate that is made before the delay escapes it.
    link.interventions.rotate_right(1);
    assert!(!ids(&super::open(link)).contains(&"slow-fill"));
}

#[test]
fn equal_requests_keep_their_rows_if_one_is_listed_first_or_removed() {
    let changes = |link: Link| -> Vec<[String; 2]> {
        let rows = super::open(link).story().what_if().unwrap().rows.into_iter();
        let trades = rows.filter(|row| row.is_changed && row.subject.starts_with("Trader 2"));
        trades.map(|row| [row.subject, row.usual_result]).collect()
    };
    let mut added = with_faults("lease", 3, &["500ms.read.T2.B"]).link.clone();
    added.interventions.rotate_right(1);
    assert_eq!(changes(added), [["Trader 2’s first trade", "Not made"]]);

    let mut removed = with_faults("lease", 3, &["0.crash.T1"]).link.clone();
    removed.interventions.retain(|it| it != "6.5s.read.T2.B");
    assert_eq!(changes(removed), [["Trader 2’s first trade", "Pays $96"]]);
}
