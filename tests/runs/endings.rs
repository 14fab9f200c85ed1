//! Tests that the shared narrator's ending says what users did not get, and what was not judged.

use export::narrator;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{RecordKind, VerdictStatus};
use test_catalog::catalog;
use testing::support::Rules;
use testing::support::grammar::disagreement;
use testing::support::nemesis::schedule;
use testing::times_of;

const ALL_WELL: &str = "No guarantee was broken in this run.";

fn ending(trace: &Trace) -> String {
    narrator::untold_outcome_parts(trace).pop().expect("an ending").text.replace('\u{a0}', " ")
}

fn check_endings(pattern: &str, cases: &[(&str, &str)]) {
    for (interventions, words) in cases {
        let link = Link::parse(&format!("{pattern}?skip=all&do={interventions}"));
        let text = ending(&catalog().run(&link).unwrap());
        assert!(text.contains(words), "{link}: {text}");
    }
}

#[test]
fn paxos_tells_each_proposal_without_paint() {
    check_endings(
        "paxos",
        &[
            ("0.split.M~100ms.propose.M.gold", "Mia's proposal failed in every try"),
            ("100ms.propose.T.gold~120ms.crash.T.1", "Tom's proposal ended when the robot crashed"),
            ("0.propose.M.gold~1s.order.M.gold.2~1.01s.pause.M", "1 of Mia's proposals still had"),
        ],
    );
}

#[test]
fn paxos_tells_a_chosen_color_that_its_robot_never_learns() {
    for more in [
        "145ms.cut.A,B,C-M",
        "145ms.crash.M",
        "145ms.pause.M",
        "145ms.cut.A,B,C-M~3s.heal~4s.propose.M.purple",
        "0.cut.A,B,C-M&protocol=first",
    ] {
        let link = Link::parse(&format!("paxos?skip=all&do=100ms.propose.M.gold~{more}"));
        let trace = catalog().run(&link).unwrap();
        let text = ending(&trace).to_lowercase();
        assert!(text.contains("gold is chosen") && !text.contains("failed"), "{link}: {text}");
        let parts = narrator::untold_outcome_parts(&trace);
        let choice = parts.iter().find(|part| part.text.contains("is chosen")).unwrap();
        assert_eq!(
            trace.record(choice.trigger_event.unwrap()).node,
            trace.node_by_code("B"),
            "{link}"
        );
    }
}

#[test]
fn caching_tells_each_kind_of_failed_read_and_write() {
    let outage = "100ms.read.A~150ms.crash.A~200ms.restart.A~1s.read.B~10s.read.B\
                  &leases=on&off=lease-expiry";
    check_endings(
        "caching",
        &[
            (outage, "Ana's read got no price"),
            (outage, "2 of 2 reads at Server B timed out"),
            ("100ms.read.B~150ms.pause.B", "Ben's read still had no price"),
            ("100ms.read.B~150ms.pause.B", "every read got a price"),
            ("0.cut.B-D~100ms.write.B.30~200ms.heal~1s.read.A", "$30 was never saved"),
            ("0.pause.D~100ms.write.B.30~1s.write.A.20", "2 price changes were still not saved"),
            ("0.drop.D-B.1~100ms.write.B.30", "saved, but not confirmed"),
            ("100ms.browse.A.40~1s.crash.A", "never started 36 further reads"),
            ("0.crash.A~100ms.read.A", "Server A missed 1 request"),
            ("0.pause.A~100ms.read.A~200ms.write.A.30", "2 requests got no further"),
        ],
    );
}

#[test]
fn the_queue_tells_each_order_without_a_parcel() {
    let paused = "0.pause.P1~100ms.order.S.Ana&packers=1";
    check_endings(
        "message-queue",
        &[
            (paused, "Ana 1 is still waiting"),
            (paused, "Not every order has shipped"),
            ("0.crash.D~100ms.rush.S.12", "12 orders are still waiting"),
            ("0.cut.B-S~100ms.order.S.Ana~600ms.crash.P1&commit=before", "Ana 1 is lost"),
            ("0.pause.P1~100ms.order.S.Ana&queue=off", "Ana 1 is still waiting"),
            ("100ms.poison.S.Cy", "Cy 1 is in the dead letters"),
            ("0.pause.S~100ms.order.S.Ana", "1 request got no further"),
        ],
    );
}

#[test]
fn isolation_tells_each_unfinished_transaction_and_each_ticket_without_a_seat() {
    check_endings(
        "isolation",
        &[
            ("0.sell.A.kids.2", "Ana's transaction was never committed"),
            ("0.sell.A.kids.2~1s.crash.A", "was lost in a crash"),
            ("0.sell.A.kids.2~6s.commit.A&retry=off", "ended with an error"),
            ("0.crash.D~1s.read.B.all", "Ben's transaction timed out"),
            ("0.drop.D-A.2~1s.add.A.kids.1~2s.commit.A", "committed, but not confirmed"),
            ("0.add.A.kids.4~1s.commit.A", "2 tickets had no seat"),
        ],
    );
}

#[test]
fn a_run_that_is_cut_off_says_so() {
    let link = Link::parse("message-queue?skip=all&do=100ms.rush.S.8");
    let text = ending(&catalog().get(&link.pattern).unwrap().run_within(&link, 20));
    for words in ["reached a limit", "8 orders are still waiting", "is not judged"] {
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn all_is_well_only_if_every_request_was_served() {
    const EVENTS: u32 = 2_000;
    for (pattern, begun, served) in [
        ("caching", &["reads", "writes"][..], &["shown", "confirmed"][..]),
        ("paxos", &["proposes"], &["painted"]),
        ("isolation", &["begins"], &["committed", "rolled-back"]),
        ("message-queue", &["ordered"], &["shipped"]),
    ] {
        let lesson = catalog().get(pattern).unwrap();
        for number in 0..effort::cases(300) {
            let link = schedule(lesson, Rules::MaybeOff, number, EVENTS);
            let trace = lesson.run_within(&link, EVENTS);
            let count =
                |facts: &[&str]| facts.iter().map(|it| times_of(&trace, it).len()).sum::<usize>();
            let is_served = count(begun) == count(served);
            let mut told = trace.state_queries().failed_outcomes(&trace);
            told.retain(|(_, sentence)| !sentence.contains("never started"));
            told.retain(|(_, sentence)| !sentence.contains("had no seat"));
            assert_eq!(told.is_empty(), is_served, "{link}");

            let mut requests = trace.records.iter().filter(|it| it.kind == RecordKind::Command);
            let is_well = is_served
                && requests.all(|it| !it.notes.is_empty())
                && trace.verdicts.iter().all(|it| it.status == VerdictStatus::Held);
            let text = ending(&trace);
            assert!(is_well || text != ALL_WELL, "{link}");
            assert_eq!(disagreement(&text), None, "{link}");
        }
    }
}
