//! Tests that the read inside an add is judged, and that the story tells the entries that it loses.
//!
//! The random test has its own judge, which tries every order of the requests on a single chart.
//! That judge compares values, and knows neither versions nor what an add has read.

use super::{answers, lesson, part_text, run};
use crate::Quorum;
use crate::checks::guarantees::{COMPLETE, FRESH, LINEARIZABLE, NEWEST};
use crate::engine::chart;
use crate::engine::message::Note;
use crate::engine::record::{INITIAL_VALUE, Version};
use lesson::SceneOptions;
use lesson::draw::{Color, Room};
use lesson::run::trace::VerdictStatus;
use lesson::run::{Trace, watch};
use sim::OpId;
use sim::random::uniform_below;
use std::collections::BTreeMap;
use testing::free_play::Game;
use testing::support::{link, pick, seeded_rng, violated_guarantee};
use testing::{assert_holds, assert_violated, metric, notes, verdict_status};

const SMALL: &str = "n=3&r=1&latency=constant&skip=all";

/// Returns a run in which an add at Clinic C misses the confirmed request `first`.
pub(super) fn outdated_add(first: &str, settings: &str) -> String {
    format!(
        "{SMALL}&w=1{settings}&do=0.split.C~5ms.{first}~50ms.add.C.lab.iron~58ms.heal~120ms.read.A"
    )
}

fn ending(trace: &Trace) -> String {
    part_text(trace, "ending").expect("an ending")
}

#[test]
fn an_add_that_reads_an_outdated_chart_breaks_the_guarantees_and_the_loss_is_told() {
    for first in ["write.A.latex", "add.A.allergy.latex"] {
        let query = outdated_add(first, "");
        let trace = run(&query);
        assert_eq!(answers(&query), ["lab: iron"]);
        for guarantee in [FRESH, LINEARIZABLE, COMPLETE] {
            assert_violated(&trace, guarantee);
        }
        let metrics = ["reads", "stale_reads", "fresh"].map(|name| metric(&trace, name));
        assert_eq!(metrics, [1.0, 2.0, 0.0].map(Some), "the add and the doctor are both outdated");
        for part in ["overwritten", "answer", "ending"] {
            assert!(part_text(&trace, part).is_some_and(|it| it.contains("latex")), "{part}");
        }
        assert!(ending(&trace).contains("is lost"));
        assert!(trace.parts.iter().all(|part| !part.text.contains("is up to date")));
        let scene = view::stage::scene(&trace, trace.last(), Room::Wide, &SceneOptions::default());
        let scene = scene.expect("a scene");
        let shapes = &scene.item("reader-speech").expect("a bubble").shapes;
        assert!(shapes.iter().any(|it| it.as_text().is_some() && it.fill == Some(Color::Bad)));
    }
}

#[test]
fn siblings_keep_the_entry_that_an_add_has_missed() {
    let trace = run(&outdated_add("write.A.latex", "&conflict=siblings"));
    assert_violated(&trace, FRESH);
    assert_holds(&trace, COMPLETE);
    assert!(!ending(&trace).contains("lost"));
}

#[test]
fn a_later_write_replaces_an_allergy_on_purpose_unless_it_leaves_no_trace() {
    let replaced = run(&format!("{}~90ms.write.B.soy", outdated_add("write.A.latex", "")));
    assert!(!ending(&replaced).contains("lost"));
    let lost_too = run(&outdated_add("write.A.latex~20ms.write.A.soy", ""));
    assert!(ending(&lost_too).contains("“allergy: soy” was confirmed, but is lost"));
    let unsent = run(&outdated_add("write.A.latex~19ms.crash.B.0~20ms.write.B.soy", ""));
    assert!(ending(&unsent).contains("“allergy: latex” was confirmed, but is lost"));
}

#[test]
fn an_allergy_that_an_overlapping_add_overwrites_breaks_only_complete() {
    let trace =
        run("latency=constant&skip=all&do=5ms.add.A.lab.iron~12ms.write.D.latex~80ms.read.B");
    assert_holds(&trace, FRESH);
    assert_holds(&trace, LINEARIZABLE);
    assert_violated(&trace, COMPLETE);
    assert!(ending(&trace).contains("“allergy: latex” was confirmed, but is lost"));
}

#[test]
fn an_unconfirmed_add_is_linearizable_until_a_read_returns_its_chart() {
    for end in ["", "~66ms.crash.C~170ms.restart.C"] {
        let query = format!("{SMALL}&w=2&do=0.split.C~5ms.write.A.latex~50ms.add.C.lab.iron{end}");
        let unseen = run(&query);
        assert_violated(&unseen, FRESH);
        assert_holds(&unseen, LINEARIZABLE);
        assert_violated(&run(&format!("{query}~200ms.read.C")), LINEARIZABLE);
    }
}

#[test]
fn an_add_that_takes_the_first_answer_breaks_newest() {
    let query = "n=3&r=3&w=1&latency=constant&skip=all&\
                 do=0.split.C~5ms.write.C.latex~30ms.heal~50ms.add.A.lab.iron";
    assert_holds(&run(query), NEWEST);
    assert_violated(&run(&format!("off=newest-copy&{query}")), NEWEST);
}

#[test]
fn free_play_tells_an_outdated_add_and_counts_the_read_of_its_chart() {
    let mut game = Game::open(lesson(), "n=3&r=1&w=1&latency=constant");
    game.play("press split\npress write\nwait 11\npress add\nwait 11\npress read\nwait 11");
    assert!(game.feed().join(" ").contains("An add read an outdated chart"), "{:#?}", game.feed());
    assert_eq!([game.score("lost"), game.score("outdated")], ["1", "100%"]);
}

/// A request as its doctor sees it, with the value that it has sent or returned.
#[derive(Clone, Default)]
struct Request {
    began: usize,
    succeeded: Option<usize>,
    is_read: bool,
    value: Option<String>,
    version: Option<Version>,
}

/// Returns the requests that have sent or returned a value.
fn requests(query: &str) -> Vec<Request> {
    let mut all = BTreeMap::<OpId, Request>::new();
    for (at, (.., note)) in notes::<Quorum>(query).into_iter().enumerate() {
        let new = Request { began: at, ..Request::default() };
        match note {
            Note::Reading { op, .. } | Note::Asking { op, .. } => drop(all.insert(op, new)),
            Note::Writing { op, value, version, .. } => {
                let write = all.entry(op).or_insert(new);
                (write.value, write.version) = (Some(value), Some(version));
            }
            Note::Saved { op, .. } => all.entry(op).or_insert(new).succeeded = Some(at),
            Note::Answered { op, copy, .. } => {
                let read = all.entry(op).or_insert(new);
                (read.is_read, read.succeeded) = (true, Some(at));
                read.value = Some(copy.items()[0].value.clone());
            }
            _ => {}
        }
    }
    all.into_values().filter(|request| request.value.is_some()).collect()
}

/// Whether a single copy that holds `stored` can take the remaining steps of every successful
/// request. `steps` has their number for each request. An add starts with two.
fn single_copy_explains(requests: &[Request], steps: &[u8], stored: &str) -> bool {
    let open = || requests.iter().zip(steps).filter(|(_, left)| **left > 0);
    let Some(deadline) = open().filter_map(|(it, _)| it.succeeded).min() else { return true };
    let mut next =
        (0..requests.len()).filter(|at| steps[*at] > 0 && requests[*at].began < deadline);
    next.any(|at| {
        let value = requests[at].value.as_deref().expect("a value");
        let mut left = steps.to_vec();
        left[at] -= 1;
        if requests[at].is_read {
            value == stored && single_copy_explains(requests, &left, stored)
        } else if steps[at] == 2 {
            chart::entries(value).rev().skip(1).eq(chart::entries(stored).rev())
                && single_copy_explains(requests, &left, stored)
        } else {
            single_copy_explains(requests, &left, value)
        }
    })
}

/// Whether the newest chart at the end lacks a confirmed entry that no plain write has followed.
fn has_lost_entry(query: &str, requests: &[Request]) -> bool {
    let mut newest = None;
    watch::<Quorum>(&link(lesson(), query), |now| {
        newest = now.protocol.replicas().map(|id| now.world.node(id).copy.clone()).max();
    });
    let newest = newest.expect("a replica");
    let writes = || requests.iter().filter_map(|it| Some((it, it.value.as_deref()?, it.version?)));
    writes().filter(|(it, ..)| it.succeeded.is_some()).any(|(_, value, version)| {
        let entry = chart::entries(value).next_back().expect("an entry");
        version < newest.newest()
            && !chart::union(&newest).contains(&entry)
            && writes().all(|(_, other, later)| later <= version || chart::is_chart(other))
    })
}

/// Returns a run of six requests with distinct values, a split and a crash.
fn random_query(number: u64) -> String {
    let mut rng = seeded_rng(0xadd1, number);
    let [r, w] = [(); 2].map(|()| 1 + uniform_below(&mut rng, 2));
    let more = pick(&mut rng, &["", "&write_back=on", "&handoff=sloppy", "&loss=20%"]);
    let mut interventions = Vec::new();
    for (at, verb) in ["split", "heal", "crash", "", "", "", "", "", ""].into_iter().enumerate() {
        let (time, node) = (uniform_below(&mut rng, 150), pick(&mut rng, &["A", "B", "C"]));
        interventions.push(match (verb, uniform_below(&mut rng, 5)) {
            ("split", _) => format!("{}ms.split.{node}", time / 4),
            ("heal", _) => format!("{time}ms.heal"),
            ("crash", _) => format!("{time}ms.crash.{node}~{}ms.restart.{node}", time + 20),
            (_, 0) => format!("{time}ms.write.{node}.w{at}"),
            (_, 1 | 2) => format!("{time}ms.add.{node}.lab.a{at}"),
            _ => format!("{}ms.read.{node}", time + 30),
        });
    }
    format!("n=3&r={r}&w={w}{more}&seed={number}&skip=all&do={}", interventions.join("~"))
}

#[test]
fn linearizable_breaks_exactly_if_no_single_copy_explains_the_run_and_each_loss_is_told() {
    let (mut broken, mut losses) = (0, 0);
    for number in 0..effort::cases(1_500) {
        let query = random_query(number);
        let (trace, requests) = (run(&query), requests(&query));
        let is_add = |it: &Request| !it.is_read && it.value.as_deref().is_some_and(chart::is_chart);
        let steps: Vec<u8> = requests.iter().map(|it| 1 + u8::from(is_add(it))).collect();
        let holds = matches!(verdict_status(&trace, LINEARIZABLE), VerdictStatus::Held);
        assert_eq!(holds, single_copy_explains(&requests, &steps, INITIAL_VALUE), "{query}");
        assert_eq!(violated_guarantee(&trace), None, "{query}");
        broken += u32::from(!holds);
        if has_lost_entry(&query, &requests) {
            assert!(ending(&trace).contains(" lost"), "{query}");
            losses += 1;
        }
    }
    assert!(broken.min(losses) >= effort::minimum(100), "{broken} and {losses}");
}
