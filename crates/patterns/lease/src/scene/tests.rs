//! Tests that the lease scenes show what the chapters' texts say. Also tests that the scenes agree
//! with the simulation.

use crate::Lease;
use crate::story::chapters::STORY;
use lesson::draw::{Color, DeliveryProgress, Item, Room, Scene};
use lesson::run::Trace;
use lesson::{SceneOptions, Tone};
use testing::{experiment, metric, run};
use view::stage;

fn scene(trace: &Trace, event: u32, room: Room) -> Scene {
    stage::scene(trace, event, room, &SceneOptions::default()).expect("a scene")
}

fn part(id: &str, room: Room) -> Scene {
    let mut parts = STORY
        .storyboard()
        .chapters
        .iter()
        .flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction =
        SceneOptions { cues: [chapter.cues, part.cues].concat(), ..SceneOptions::default() };
    stage::scene(&run::<Lease>(chapter.query), part.event, room, &direction).expect("a scene")
}

/// Returns the last event that announces `fact`.
fn last_event_with(trace: &Trace, fact: &str) -> u32 {
    let has_it = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).rfind(has_it).expect(fact)
}

fn text_of<'i>(items: impl IntoIterator<Item = &'i Item>) -> String {
    let texts = items.into_iter().flat_map(Item::texts).map(|text| text.content.as_str());
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns the text of the item with this key. The special key "messages" returns the text of all
/// visible messages.
fn item_text(scene: &Scene, key: &str) -> String {
    if key == "messages" {
        return text_of(&scene.visible_capsules().map(|it| it.to_item()).collect::<Vec<_>>());
    }
    text_of(scene.item(key))
}

fn is_red(scene: &Scene, key: &str) -> bool {
    let item = scene.item(key).expect(key);
    let mut shapes = item.shapes.iter().chain(item.children.iter().flat_map(|it| &it.shapes));
    shapes.any(|shape| [shape.stroke, shape.fill].contains(&Some(Color::Bad)))
}

/// A part id, an item key, and text that the item must show in that part.
type Claim = (&'static str, &'static str, &'static str);

const IN_EVERY_ROOM: &[Claim] = &[
    ("two-nodes", "node-B", "$100"),
    ("price-drops", "node-A", "$95"),
    ("price-drops", "store", "$95"),
    ("price-drops", "untold-1", "ever told"),
    ("first-trader", "bubble-1", "$95"),
    ("second-trader", "bubble-2", "$100"),
    ("second-trader", "bill", "$500 too much"),
    ("lock-with-limit", "messages", "Acquire"),
    ("gets-key", "node-A", "33"),
    ("gets-key", "coordinator", "Node A has token 33"),
    ("stops-first", "inset", "margin"),
    ("stops-first", "remark-1", "Denied"),
    ("holder-writes", "messages", "33"),
    ("holder-writes", "store", "$95"),
    ("same-price", "bubble-1", "$95"),
    ("same-price", "bubble-2", "$95"),
    ("renews", "node-A", "1.3 s"),
    ("renews", "messages", "Renew"),
    ("no-write", "remark-1", "$97"),
    ("holder-crashes", "node-A", "crashed"),
    ("holder-crashes", "coordinator", "4.0 s"),
    ("next-holder", "coordinator", "Node B has token 34"),
    ("next-holder", "messages", "Grant"),
    ("updates-continue", "node-B", "34"),
    ("updates-continue", "store", "$96"),
    ("from-the-start", "store", "$100"),
    ("worst-pause", "node-A", "paused"),
    ("worst-pause", "remark-0", "$95"),
    ("others-move-on", "node-A", "33"),
    ("others-move-on", "node-B", "34"),
    ("old-holder", "messages", "33"),
    ("late-write-arrives", "store", "$96"),
    ("both-ask", "bubble-1", "$96"),
    ("both-ask", "bubble-2", "$96"),
    ("lock-with-limit", "callout", "set the price"),
    ("gets-key", "callout", "higher token"),
    ("holder-writes", "callout", "lower token"),
    ("no-write", "remark-0", "enewed"),
    ("holder-crashes", "callout", "plain lock would stay locked"),
    ("old-holder", "callout", "7.0 s"),
    ("old-holder", "remark-1", "enewed"),
    ("both-ask", "callout", "lease did not"),
    ("from-the-start", "callout", "All nodes"),
    ("next-holder", "gate", "33"),
    ("others-move-on", "gate", "34"),
];

const IN_LARGE_ROOMS: &[Claim] = &[
    ("stops-first", "inset", "1.7 s margin, as clock speeds vary"),
    ("stops-first", "callout", "3.3 s"),
    ("stops-first", "callout", "5.0 s"),
    ("others-move-on", "inset", "The pause outlasted the lease"),
    ("gets-key", "callout", "3.3 s of 5.0 s"),
    ("lock-with-limit", "coordinator", "It lasts 5.0 s"),
    ("holder-writes", "gate", "highest token seen"),
    ("no-write", "inset", "margin"),
    ("next-holder", "node-B", "on its way"),
    ("others-move-on", "node-A", "thinks 2.3 s left"),
    ("old-holder", "node-A", "thinks it is valid"),
    ("same-price", "node-B", "reads from the store"),
    ("next-holder", "inset", "do not overlap"),
    ("updates-continue", "inset", "4.1 s"),
    ("old-holder", "remark-0", "7.0 s"),
    ("late-write-arrives", "decision", "33 < 34: rejected"),
];

#[test]
fn every_part_shows_what_its_text_states() {
    let mut missing = Vec::new();
    for room in Room::ALL {
        let more = if room == Room::Narrow { &[] } else { IN_LARGE_ROOMS };
        let is_missing =
            |(id, key, expected): &&Claim| !item_text(&part(id, room), key).contains(expected);
        missing.extend(IN_EVERY_ROOM.iter().chain(more).filter(is_missing).map(|it| (room, it)));
    }
    assert_eq!(missing, []);
}

#[test]
fn the_nodes_and_the_timeline_keep_their_places_through_a_chapter() {
    let chapters = STORY.storyboard().chapters.iter();
    for (chapter, room) in chapters.flat_map(|it| Room::ALL.map(|room| (it, room))) {
        let trace = run::<Lease>(chapter.query);
        let scenes = Vec::from_iter((0..=trace.last()).map(|event| {
            let direction = STORY.storyboard().scene_options(chapter, event, "");
            stage::scene(&trace, event, room, &direction).expect("a scene")
        }));
        for key in ["node-A", "node-B", "store", "inset"] {
            let mut places =
                Vec::from_iter(scenes.iter().flat_map(|it| Some(it.item(key)?.bounds)));
            places.dedup();
            assert!(places.len() <= 1, "{key} in {}: {places:?}", chapter.title);
        }
    }
}

#[test]
fn the_status_line_stops_praising_the_margin_once_a_pause_exceeds_it() {
    let color = |id| part(id, Room::Wide).verdict_line.map(|(_, color)| color);
    assert_eq!(color("worst-pause"), Some(lesson::draw::Color::Answer));
    assert_eq!(color("late-write-arrives"), Some(lesson::draw::Color::Warn));
}

#[test]
fn a_narrow_scene_names_the_margin_and_the_token() {
    assert!(item_text(&part("stops-first", Room::Narrow), "callout").contains("margin"));
    assert!(item_text(&part("updates-continue", Room::Narrow), "gate").contains("34"));
}

#[test]
fn each_question_is_answered_by_its_run_and_not_before() {
    let correct_answer = |chapter: usize| {
        let question =
            STORY.storyboard().chapters[chapter].parts.iter().find_map(|part| part.question);
        question.map(|question| question.options[question.answer]).expect("a question")
    };
    let asked = part("first-trader", Room::Wide);
    assert!(asked.item("bubble-2").is_none() && !is_red(&asked, "node-B"));
    assert!(item_text(&part("second-trader", Room::Wide), "bubble-2").ends_with(correct_answer(0)));

    let wait = metric(&run::<Lease>(""), "unavailable_ms").expect("a crash") / 1_000.0;
    assert_eq!(correct_answer(1), format!("About {}\u{a0}s after the crash", wait.round()));

    let decided = part("late-write-arrives", Room::Wide);
    assert!(!is_red(&part("old-holder", Room::Wide), "gate") && is_red(&decided, "gate"));
    assert!(decided.capsules.iter().any(|it| it.message.progress == DeliveryProgress::Lost));
    assert_eq!(correct_answer(2), "Reject it");
}

#[test]
fn a_late_write_marks_its_sender_and_the_trader_but_not_the_holder() {
    for id in ["paused", "reject-lower", "growing-token"] {
        let trace = run::<Lease>(experiment::<Lease>(id));
        let trade = last_event_with(&trace, "trades");
        for room in Room::ALL {
            let scene = scene(&trace, trade, room);
            let red = ["node-A", "node-B", "bubble-1"].map(|key| is_red(&scene, key));
            assert_eq!(red, [true, false, true], "{id} {room:?}");
            assert_eq!(scene.verdict_line.expect("a verdict").0, "A newer price was overwritten");
        }
        assert_eq!(metric(&trace, "stale_dollars"), Some(100.0));
        let cards = trace.state_queries().cards(trade);
        assert_eq!([cards[0].tone, cards[1].tone], [Tone::Bad, Tone::Warn], "{id}");
    }
}

#[test]
fn a_late_write_that_the_next_holder_loads_marks_no_node() {
    // The write arrives after Node B has the lease, but before its Load.
    let interventions = "do=1s.update.A.95~1.01s.pause.A~5.07s.resume.A";
    let trace = run::<Lease>(&format!("latency=constant&skip=all&{interventions}"));
    let accepted = last_event_with(&trace, "accepts");
    assert!(accepted > last_event_with(&trace, "holds"));
    assert!((accepted..=trace.last()).all(|at| !is_red(&scene(&trace, at, Room::Wide), "store")));
}

#[test]
fn the_verdict_shows_the_margin_that_the_engine_measures() {
    for (query, expected, color) in [
        ("", "Holder stops 1.7 s early", Color::Answer),
        ("skew=-40%", "Holder stops 0.5 s too late", Color::Bad),
        ("lease=20s&deadline=4s", "Holder stops 16.0 s early", Color::Answer),
    ] {
        let trace = run::<Lease>(query);
        let margin = metric(&trace, "margin_ms").expect("a margin").abs() / 1_000.0;
        assert!(expected.contains(&format!(" {margin:.1} s")));
        assert_eq!(scene(&trace, 0, Room::Wide).verdict_line, Some((expected.to_string(), color)));
    }
}

#[test]
fn the_inset_shows_an_overlap_exactly_when_two_nodes_have_held_the_lease() {
    for id in ["slow-clock", "fast-coordinator", "within-ratio", "offset", "own-clock", "paused"] {
        let trace = run::<Lease>(experiment::<Lease>(id));
        let takeover = last_event_with(&trace, "holds");
        let has_overlap = |at: u32| {
            let scene = scene(&trace, at, Room::Wide);
            let inset = scene.item("inset").expect("the inset");
            inset.children.iter().any(|it| it.key.starts_with("overlap"))
        };
        assert!(!has_overlap(takeover - 1), "{id}");
        assert_eq!(has_overlap(takeover), !trace.overlaps().is_empty(), "{id}");
    }
}

#[test]
fn each_variant_shows_its_own_state() {
    let restart = "skip=all&do=1s.crash.L~1.5s.restart.L";
    for (query, fact, key, expected) in [
        ("fencing=off", "holds", "no-gate", "No fencing"),
        ("nodes=5", "holds", "node-E", "Node E"),
        ("skew=-40%&skip=all&do=1s.read.T1.A", "trades", "remark-0", "60%"),
        ("offset=-3s&skip=all&do=1s.read.T1.A", "trades", "remark-0", "3.0 s"),
        ("skip=all&do=1s.release.A", "stops", "remark-0", "eleased"),
        ("coordinator=durable", "holds", "coordinator-remark", "On disk: Node B"),
        ("coordinator=replicated&do=1s.crash.L1", "holds", "coordinator", "crashed"),
        ("coordinator=replicated&do=1s.crash.L1", "holds", "coordinator-2", "Node B"),
        (restart, "restarts", "coordinator", "Waits"),
        ("skip=all&do=1s.crash.S~1s.read.T2.B", "unanswered", "store", "crashed"),
        ("skip=all&do=1s.crash.S~1s.read.T2.B", "unanswered", "bubble-2", "no answer"),
        ("skip=all&do=1s.cut.A-L", "stops", "remark-0", "Stops"),
    ] {
        let trace = run::<Lease>(query);
        for room in Room::ALL {
            let found = item_text(&scene(&trace, last_event_with(&trace, fact), room), key);
            assert!(found.contains(expected), "{query} {room:?}: {found}");
        }
    }
    let cut = run::<Lease>("skip=all&do=1s.cut.A-L");
    assert!(scene(&cut, cut.last(), Room::Wide).item("cut-track-0-2").is_some());
}

#[test]
fn the_poster_takes_its_prices_from_the_run() {
    let poster = stage::poster(crate::tests::lesson());
    assert_eq!(text_of(&poster).trim(), "Why do I pay $100? Others pay $95.");
}
