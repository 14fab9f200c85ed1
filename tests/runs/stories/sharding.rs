//! The story oracle of sharding, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use session::{Action, Session, Set};
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("kept", "on no disk"),
        ("fresh", "A shopper saw cart"),
        ("minimal", "although neither node joined or left"),
        ("settled", "The move is unfinished"),
        ("settled", "not own"),
    ],
    turns,
};

fn is_true(asked: &Asked, option: &str) -> bool {
    let minimal = asked.trace.verdicts.iter().find(|it| it.name == "minimal").unwrap();
    match option {
        "Only carts that this node gains or gives up" => minimal.promised.is_ok(),
        "Any cart" => minimal.promised.is_err(),
        "Only carts that are created later" => false,
        _ => panic!("unknown: {option}"),
    }
}

fn count(trace: &Trace, fact: &str) -> usize {
    trace.records.iter().flat_map(|record| &record.notes).filter(|it| it.fact_id == fact).count()
}

fn failures(trace: &Trace) -> Vec<String> {
    match count(trace, "asks") - count(trace, "answered") - count(trace, "confirmed") {
        0 => Vec::new(),
        1 | 2 => vec!["got no answer".to_string()],
        many => vec![format!("{many} requests got no answer")],
    }
}

/// Returns the first view that lacks an item.
fn turns(trace: &Trace) -> Vec<u32> {
    let is_fresh = |verdict: &u32| trace.verdicts[*verdict as usize].name == "fresh";
    (0..=trace.last())
        .filter(|at| trace.record(*at).violated_guarantees.iter().any(is_fresh))
        .collect()
}

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

fn text<'s>(session: &'s Session, name: &str) -> &'s str {
    &session.trace.parts.iter().find(|part| part.name == name).expect("a part").text
}

#[test]
fn a_deletion_in_a_step_that_crashes_is_told() {
    let session = open("sharding?off=keep-until-ack&do=205322us.crash.C.0");
    assert!(text(&session, "handoff").contains("deletes its copy of cart 63"));
    assert!(text(&session, "ending").contains("Cart 63 has lost “book”"));
}

#[test]
fn each_placement_is_told_for_what_it_does() {
    let (ring, modulo) = (open("sharding?vnodes=1"), open("sharding?placement=mod"));
    assert!(text(&ring, "placement").contains("has 1 point,"));
    assert!(text(&ring, "placement").contains("1 to 9 carts"));
    assert!(text(&ring, "new-map").contains("only the arcs"));
    assert!(text(&modulo, "new-map").contains("mod 3 becomes hash mod 4"));
    assert!(text(&modulo, "ending").contains("neither node joined or left"));
}

#[test]
fn every_chapter_adds_a_node_and_follows_a_moving_cart_with_any_number_of_nodes() {
    let chapters = open("sharding").storyboard().unwrap().chapters;
    for (chapter, fact) in chapters.iter().zip(["answered", "waits", "move-done"]) {
        let start = Session::open(&catalog(), chapter.link("sharding")).unwrap();
        for nodes in 2..=7 {
            let changed = Action::Set(Set::Param("nodes", Some(nodes.to_string())));
            let Session { trace, link, .. } = &start.update(&catalog(), changed);
            assert!(trace.complaints.is_empty() && count(trace, "new-map") == 1, "{link}");
            assert!(count(trace, fact) > 0, "{link}");
            assert!(fact != "answered" || turns(trace).len() == 1, "{link}");
        }
    }
}
