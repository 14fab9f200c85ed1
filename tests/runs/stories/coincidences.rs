//! Checks that the **What if** card gives a fault or a rule no share in a result that it has not
//! caused, and that a question stays only if the fault leaves its answer true.

use super::changes::{at, with_faults};
use session::Session;
use session::what_if::{Row, Trend};

fn row(session: &Session, subject: &str) -> Row {
    let row =
        session.story().what_if().unwrap().rows.into_iter().find(|row| row.subject == subject);
    row.unwrap_or_else(|| panic!("no {subject} in {}", session.story().printed_story()))
}

fn has_question(session: &Session) -> bool {
    session.chapter().unwrap().1.parts.iter().any(|part| {
        part.question.is_some() && ["finds-allergy", "asks-every-clinic"].contains(&part.id)
    })
}

fn remarks(session: &Session) -> String {
    session.story().what_if().unwrap().remarks.into_iter().map(|remark| remark.text).collect()
}

#[test]
fn a_question_lapses_if_a_later_fault_changes_its_answer() {
    assert!(has_question(&with_faults("quorum", 3, &["140ms.crash.A"])));
    assert!(!has_question(&with_faults("quorum", 3, &["140ms.crash.E"])));
}

#[test]
fn no_question_asks_about_replies_that_cannot_all_come() {
    assert!(has_question(&at("quorum?n=9&r=8&do=0.crash.B&note=chapter.2")));
    assert!(!has_question(&at("quorum?n=9&r=9&do=0.crash.B&note=chapter.2")));
}

#[test]
fn a_cut_is_blamed_for_a_slow_write_only_once_it_has_lost_it() {
    let session = with_faults("quorum", 1, &["14.124ms.split.A,B,C"]);
    assert!(row(&session, "Doctor 2’s read").cause.contains("Clinic D is still underway"));
    assert!(row(&session, "Up-to-date charts").cause.contains("cut kept the write from Clinic D"));
}

#[test]
fn a_running_machine_that_overheats_is_no_better_answer() {
    let session = with_faults("state-machine-replication", 1, &["0.crash.A"]);
    let check = row(&session, "The operator’s check");
    assert_eq!((check.trend, check.fails), (Trend::Different, true));
}

#[test]
fn a_stopped_node_on_the_smaller_side_had_no_majority_anyway() {
    let cause = |chapter, fault| {
        let session = with_faults("state-machine-replication", chapter, &[fault]);
        row(&session, "The hot machine").cause
    };
    assert!(cause(3, "373ms.pause.C").contains("Node C had no majority"));
    assert!(!cause(2, "373ms.pause.C").contains("had no majority"));
}

#[test]
fn a_missing_rule_explains_only_the_counts_that_its_harm_reaches() {
    for rule in ["keep-larger", "own-entry"] {
        let session = at(&format!("vector-clock?chapter=3&off={rule}"));
        let spared = row(&session, "Phone at Server 1");
        let harmed = row(&session, "Phone at Server 2");
        assert!(!spared.is_changed && harmed.is_changed, "{rule}");
        assert!(spared.cause.contains("gets no copy") && !harmed.cause.contains("gets no copy"));
    }
}

#[test]
fn a_reply_that_has_left_before_the_crash_is_named() {
    let first_query = |fault| row(&with_faults("federated-query", 2, &[fault]), "The first query");
    let escaped = first_query("2.047075s.crash.E");
    assert!(!escaped.is_changed && escaped.cause.contains("sent before your crash"));
    assert!(!first_query("2.047075s.crash.P1").cause.contains("sent before"));
}

#[test]
fn no_fault_is_called_harmless_beside_a_changed_row() {
    let paxos = with_faults("paxos", 1, &["0.pause.M", "340ms.split.M,A,B,C"]);
    assert!(row(&paxos, "The next car").cause.contains("Tom lacks a quorum"));
    for session in [
        paxos,
        with_faults("quorum", 2, &["0.split.D", "1ms.split.B"]),
        at("2pc?chapter=2&do=15ms.crash.C~16ms.restart.C~0.dup.C-N1.1"),
        at("caching?chapter=2&do=260ms.crash.C~261ms.restart.C~0.dup.D-A.1"),
    ] {
        assert_eq!(remarks(&session), "", "{}", session.link);
    }
}

#[test]
fn a_cut_around_a_paused_node_is_not_said_to_meet_no_message() {
    let session = with_faults("quorum", 2, &["21ms.pause.B", "22ms.split.B"]);
    assert!(remarks(&session).contains("by another fault"), "{}", remarks(&session));
}

#[test]
fn alike_obstacles_share_a_clause() {
    for (pattern, chapter, fault, subject, clause) in [
        ("lease", 1, "0.split.S", "Further changes", "Nodes A and B are cut off from the store"),
        ("leader-follower", 1, "0.split.Ana,Ben", "Further saves", "phone and Ben's phone are cut"),
        (
            "state-machine-replication",
            1,
            "0.cut.OP-A,B",
            "The operator’s check",
            "to Nodes A and B",
        ),
    ] {
        let cause = row(&with_faults(pattern, chapter, &[fault]), subject).cause;
        assert!(cause.contains(clause), "{cause}");
    }
}

#[test]
fn a_one_way_cut_is_named_after_its_single_node() {
    for (fault, title) in [
        ("0.cut.A-B,C", "One-way cut from Clinic A"),
        ("0.cut.B,C-A", "One-way cut to Clinic A"),
        ("0.cut.A,B-C,D", "The network is cut one way"),
    ] {
        assert_eq!(
            with_faults("quorum", 2, &[fault]).story().what_if().unwrap().headings[0].text,
            title
        );
    }
}

#[test]
fn replies_to_another_request_of_the_same_event_are_no_substitute() {
    let session = with_faults("state-machine-replication", 2, &["1.427532s.delay.ES-A.1.35ms"]);
    assert!(remarks(&session).contains("arrives after 35"), "{}", remarks(&session));
    assert!(!remarks(&session).contains("other replies"), "{}", remarks(&session));
}

#[test]
fn a_request_that_waits_for_split_votes_does_not_blame_the_cut() {
    let cause = row(&at("raft?chapter=3&off=random-timeout"), "Sensor readings").cause;
    assert!(cause.contains("tries. Equal timers") && !cause.contains("because"), "{cause}");
}

#[test]
fn a_crash_after_the_last_attempt_does_not_explain_the_phone() {
    let session = with_faults("idempotency", 3, &["0.split.Ana", "11.329916s.crash.S"]);
    assert!(!row(&session, "Ana's phone").cause.contains("crash"));
}

#[test]
fn a_delayed_heartbeat_that_heads_into_a_cut_names_both() {
    let cause = row(&with_faults("failure-detector", 1, &["1.895s.split.M"]), "False alarms").cause;
    assert!(cause.contains("Service 2 is delayed, and the cut"), "{cause}");
}

#[test]
fn a_restart_that_a_missing_rule_brings_forward_is_named() {
    let cause = row(&at("quorum?chapter=1&off=wait-for-w"), "Up-to-date charts").cause;
    assert!(cause.contains("after the early confirmation"), "{cause}");
}

#[test]
fn a_copy_that_has_expired_is_not_called_stale() {
    for faults in ["1020ms.crash.A~7000ms.restart.A", "1020ms.crash.A"] {
        let session = at(&format!("caching?chapter=3&do={faults}"));
        assert!(!row(&session, "Later shoppers").now.contains("Stale"), "{faults}");
    }
}

#[test]
fn a_crash_after_the_confirmation_is_not_dated_back() {
    let cause = row(&at("quorum?chapter=2&do=26411us.crash.D"), "Up-to-date charts").cause;
    assert!(cause.contains("before the write could arrive"), "{cause}");
}

#[test]
fn a_crash_outweighs_the_chapters_pause_at_the_same_time() {
    let session = at("failure-detector?chapter=3&do=3700ms.crash.S3");
    let cause = row(&session, "Service 3’s clients").cause;
    assert!(cause.contains("crash") && !cause.contains("pause"), "{cause}");
}

#[test]
fn a_decision_that_a_node_has_asked_for_is_named() {
    let cause = row(&at("2pc?chapter=2&do=47919us.delay.C-N1.2.200ms"), "The transfer").cause;
    assert!(cause.contains("Node 1 asks for the decision"), "{cause}");
    let delayed = row(&at("2pc?chapter=2&do=47919us.delay.C-N1.2.20ms"), "The transfer").cause;
    assert!(!delayed.contains("asks"), "{delayed}");
}

#[test]
fn a_question_closes_once_the_script_has_done_what_it_announces() {
    // The coordinator restarts at event 7, and the delay takes effect at event 8.
    let link = "2pc?chapter=1&do=15ms.delay.C-N1.2.200ms";
    assert!(at(&format!("{link}&at=6")).story().question().is_some());
    assert!(at(&format!("{link}&at=8")).story().question().is_none());
}

#[test]
fn a_message_that_is_dropped_twice_is_told_once() {
    let session = at("vector-clock?chapter=3&do=0.drop.S1-S2.1~0.drop.S1-S2.1");
    let parts = session.trace.parts.iter().filter(|part| part.name.starts_with("fault-added"));
    assert_eq!(parts.count(), 1);
}

#[test]
fn another_price_is_not_better_for_coming_sooner() {
    let look = row(&at("caching?chapter=2&do=520ms.pause.D"), "Ana's second look");
    assert!(look.is_changed && look.trend.label() == "different", "{look:?}");
}
