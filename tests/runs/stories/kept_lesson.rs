//! Checks that a chapter keeps its lesson after a fault, and that a setting gets no credit for it.

use super::walk::set;
use lesson::link::Link;
use lesson::run::fault_kinds::FaultKind;
use session::{Action, Edit, Move, Play, Session};
use test_catalog::{catalog, trade_offs};
use testing::page::send;

fn at(link: &str) -> Session {
    super::open(Link::parse(link))
}

fn after(session: &Session, action: impl Into<Action>) -> Session {
    send(&catalog(), session, action)
}

fn with(session: &Session, fault: &str) -> Session {
    after(session, Edit::Add(fault.to_string()))
}

fn closing_parts(session: &Session) -> Vec<&'static str> {
    let parts = session.chapter().unwrap().1.parts.iter();
    parts.filter(|part| part.further_run("").is_some()).map(|part| part.id).collect()
}

/// Returns the codes of the nodes that crash, in order.
fn crashes(session: &Session) -> Vec<&str> {
    let trace = &session.trace;
    let events = (0..=trace.last()).filter(|it| trace.fault_kind(*it) == Some(FaultKind::Crash));
    events.map(|it| trace.cast[trace.record(it).node.unwrap().index()].code.as_str()).collect()
}

/// Returns what the card about a changed setting says about the whole run.
fn credit(session: &Session) -> Option<String> {
    let end = after(session, Move::End);
    end.trade_offs().compare_own_run(trade_offs(&end.link.pattern))?.sentence(&end)
}

/// Reads on to the end of the chapter, and returns the parts that follow the run of `changed`.
fn read_on(changed: &Session) -> Vec<&'static str> {
    let mut session = after(changed, Move::End);
    let mut parts = Vec::new();
    while !session.story().ends_chapter() && parts.len() < 20 {
        session = after(&session, Move::Part(1));
        parts.push(session.story().part().unwrap().id);
        let earlier = session.story().earlier_what_if_at_end(&catalog()).expect("the reader's run");
        assert!(earlier.link.same_run(&changed.link) && earlier.story().has_what_if());
        assert!(session.story().own_settings_note().unwrap().contains("without your changes"));
    }
    parts
}

#[test]
fn every_closing_part_follows_a_crash_and_keeps_its_result() {
    let mut unoffered = 0;
    for lesson in catalog().iter().filter(|lesson| lesson.story().is_some()) {
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = super::open(chapter.link(lesson.about().name));
            let usual = closing_parts(&start);
            for info in effort::thin(3, start.trace.cast.iter().filter(|_| !usual.is_empty())) {
                let crashed = with(&start, &format!("crash.{}", info.code));
                if crashed.story().has_what_if() {
                    assert_eq!(read_on(&crashed), usual, "{}", crashed.link);
                    unoffered +=
                        usize::from(crashed.chapter().unwrap().1.offered_run_ids.is_empty());
                }
            }
        }
    }
    assert!(unoffered >= 10, "only {unoffered} crashes keep their chapter's problem away");
}

#[test]
fn the_closing_parts_follow_a_part_that_stands_in_for_them() {
    let lucky = at("quorum?chapter=3&do=106ms.split.E");
    assert!(lucky.story().printed_story().contains("The risk remains"));
    assert_eq!(read_on(&lucky), closing_parts(&at("quorum?chapter=3")));
}

#[test]
fn a_fault_brings_back_no_remedy_that_a_setting_has_made_needless() {
    let safe = at("isolation?chapter=3&level=serializable");
    assert!(!closing_parts(&with(&safe, "crash.A")).contains(&"strictest-level"));
}

#[test]
fn the_result_outlasts_a_setting_and_a_visit_to_the_next_chapter() {
    let crashed = with(&at("quorum?at=10"), "crash.B");
    let closing = after(&after(&crashed, Move::End), Move::Part(1));
    assert!(set(&closing, "r", "2").story().has_earlier_what_if());
    let next = after(&closing, Play::NextPart);
    assert!(!next.story().has_earlier_what_if());
    let back = after(&next, Action::Open(next.story().previous_chapter_link().unwrap().into()));
    assert!(back.story().has_earlier_what_if());
}

#[test]
fn the_result_of_a_fault_in_one_closing_part_stays_in_the_next() {
    let closing =
        super::open(at("caching?chapter=3").story().link_to_part("fill-with-leases").unwrap());
    assert_eq!(read_on(&with(&closing, "crash.C")), ["crowd-with-leases"]);
}

#[test]
fn the_leader_still_crashes_while_a_majority_remains() {
    let start = at("raft?at=15");
    let one = with(&start, "crash.B");
    assert_eq!(crashes(&one), ["B", "E", "C"], "{}", one.link);
    assert!(one.chapter().unwrap().1.parts.iter().any(|part| part.id == "new-leader"));
    let card = one.story().what_if().unwrap();
    assert_eq!(card.headings.len(), 1);
    assert!(after(&one, card.undo_action(&one).unwrap()).link.same_run(&start.link));
    assert_eq!(
        crashes(&super::open(one.acting().live_link_until(one.trace.last()))),
        ["B", "E", "C"]
    );

    let two = with(&one, "crash.A");
    assert_eq!(crashes(&two), ["B", "A", "E"], "{}", two.link);
    let undone = after(&two, two.story().what_if().unwrap().undo_action(&two).unwrap());
    assert!(undone.link.same_run(&one.link));
    assert_eq!(crashes(&set(&one, "nodes", "3")).len(), 2);
    assert_eq!(crashes(&set(&one, "nodes", "7")).len(), 3);
}

#[test]
fn a_stored_link_keeps_its_run_without_the_later_fault() {
    let interventions = "234.328ms.crash.B~1.165083s.reading.S1.temperature.64";
    assert_eq!(
        crashes(&at(&format!("raft?do={interventions}&skip=12&note=chapter.2"))),
        ["B", "E"]
    );
}

#[test]
fn a_setting_gets_no_credit_or_blame_for_moving_a_person() {
    for clinic in ["B", "D"] {
        let cut_off = at(&format!("quorum?do=20.411ms.split.{clinic}&note=chapter.2&at=21"));
        for count in ["3", "4", "6", "7"] {
            assert_eq!(credit(&set(&cut_off, "n", count)), None, "{clinic}, N = {count}");
        }
    }
}

#[test]
fn a_setting_gets_no_credit_for_a_fault_that_misses() {
    // With write-back, a write first asks for the versions, so its first messages are others.
    let lost = at("quorum?do=0.drop.A-B.2~0.drop.A-C.2&write_back=on&note=chapter.2");
    assert!(lost.story().what_if().unwrap().rows.iter().any(|row| row.is_changed));
    assert_eq!(credit(&set(&lost, "write_back", "off")), None);
    // On a faster network, the write has arrived before it can be dropped.
    let slow = at("quorum?latency=constant&timeout=30ms&do=9ms.drop.A-B.1&note=chapter.2");
    assert!(slow.story().what_if().unwrap().rows.iter().any(|row| row.is_changed));
    assert_eq!(credit(&set(&slow, "delay", "1ms")), None);
}

#[test]
fn a_setting_gets_credit_for_surviving_the_same_fault() {
    let cut_off = at("quorum?do=20.411ms.split.D&note=chapter.2&at=21");
    assert!(credit(&set(&cut_off, "r", "1")).unwrap().starts_with("now no read fails"));
}
