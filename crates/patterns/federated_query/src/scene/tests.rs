//! Tests that each chapter's scenes show what the chapter's text says. Also tests the scenes under
//! settings that the chapters do not use.

use super::format::price;
use crate::Federation;
use crate::engine::message::Note;
use crate::story::chapters::STORY;
use lesson::SceneOptions;
use lesson::draw::{Color, Item, Room, Scene};
use lesson::run::Trace;
use sim::NodeId;
use testing::{notes, run};
use view::stage;

fn part_scene(id: &str, room: Room) -> Scene {
    let mut parts = STORY
        .storyboard()
        .chapters
        .iter()
        .flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction =
        SceneOptions { cues: [chapter.cues, part.cues].concat(), ..SceneOptions::default() };
    stage::scene(&run::<Federation>(chapter.query), part.event, room, &direction).expect("a scene")
}

fn scene_at(trace: &Trace, event: u32) -> Scene {
    stage::scene(trace, event, Room::Wide, &SceneOptions::default()).expect("a scene")
}

/// Returns the scene at the last event that emits the note `fact`.
fn scene_at_last(query: &str, fact: &str) -> Scene {
    let trace = run::<Federation>(query);
    let announces =
        |event: &u32| trace.record(*event).notes.iter().any(|note| note.fact_id == fact);
    scene_at(&trace, (0..=trace.last()).rfind(announces).expect("such an event"))
}

/// Returns the text of the items whose keys start with `prefix`, messages included.
fn item_text(scene: &Scene, prefix: &str) -> String {
    let layers = scene.items_back_to_front();
    let texts = layers.iter().filter(|item| item.key.starts_with(prefix)).flat_map(Item::texts);
    texts.map(|text| text.content.replace('\u{a0}', " ")).collect::<Vec<_>>().join(" ")
}

/// Each tuple holds the id of a chapter part, a prefix of item keys, and text that those items must
/// show in that part.
const CLAIMS: &[(&str, &str, &str)] = &[
    ("one-copy", "primary-0", "Portfolio DB holdings"),
    ("one-copy", "engine", "every 10 s"),
    ("one-copy", "engine", "copy of the holdings copy of the prices"),
    ("market-drops", "engine", "SAGE $180.00"),
    ("market-drops", "primary-2", "SAGE $166.24"),
    ("market-drops", "inset", "the copy has not changed copy $180.00 live $166.24"),
    ("from-the-copy", "screen", "$180.00 6.4 s old"),
    ("from-the-copy", "inset", "$14.64 too high"),
    ("costly-sale", "bubble", "$1,976.40 less"),
    ("costly-sale", "message", "Sold at $165.36"),
    ("data-stays", "engine", "Query engine Keeps no data"),
    ("four-sub-queries", "message", "client 1"),
    ("pushdown", "source-0", "client 1: 7 of 200 rows"),
    ("pushdown", "message", "7 rows"),
    (
        "rows-return",
        "engine",
        "waiting Read prices waiting Read prices 20 rows Read risk profiles 1 row",
    ),
    ("slowest", "engine", "34 ms (one by one: 130 ms) 34 ms 34 ms: the slowest 30 ms 32 ms"),
    ("join-and-sum", "bubble", "57 ms after I asked"),
    ("join-and-sum", "engine", "135 SAGE × SAGE $181.79 and 4 more Sum: $156,551.05"),
    ("join-and-sum", "engine", "sources 34 ms trip 23 ms"),
    ("join-and-sum", "screen", "Total $156,551.05"),
    ("falls-behind", "replica-2", "$181.79"),
    ("falls-behind", "source-2", "price of SAGE cut"),
    ("falls-behind", "primary-2", "$166.24"),
    ("stale-result", "screen", "$181.79 5.2 s old"),
    ("stale-result", "stale", "live price: $165.36"),
    ("stale-result", "inset", "live $165.36"),
    ("set-bound", "engine", "Freshness bound: 3 s"),
    ("behind-again", "replica-2", "5.2 s old"),
    ("behind-again", "inset", "bound: 3 s The replica is 5.2 s old"),
    ("too-old", "outcome", "too old"),
    ("from-primary", "screen", "$165.36 20 ms old"),
    ("primary-down", "primary-2", "crashed"),
    ("primary-down", "engine", "After 33 ms"),
    ("partial-result", "screen", "Feed B is missing Partial total $103,361"),
    ("partial-result", "engine", "primary: no reply for 500 ms"),
];

#[test]
fn every_part_shows_the_figures_that_its_text_states() {
    for room in [Room::Wide, Room::Presenting] {
        for (id, key, claim) in CLAIMS {
            let shown = item_text(&part_scene(id, room), key);
            assert!(shown.contains(claim), "{id} ({room:?}): {shown}");
        }
    }
}

#[test]
fn every_moment_of_every_chapter_is_laid_out_with_all_nodes() {
    for chapter in STORY.storyboard().chapters {
        let trace = run::<Federation>(chapter.query);
        for (event, room) in (0..=trace.last()).flat_map(|it| Room::ALL.map(|room| (it, room))) {
            let direction = STORY.storyboard().scene_options(chapter, event, "");
            let scene = stage::scene(&trace, event, room, &direction).expect("a scene");
            assert_eq!(scene.layout_problems(), [""; 0], "{} at {event}, {room:?}", chapter.title);
            assert!((0..).take(trace.cast.len()).all(|id| scene.node(NodeId(id)).is_some()));
        }
    }
}

#[test]
fn the_overview_shows_the_plan_the_rows_and_the_times_together() {
    let scene = scene_at(&run::<Federation>(""), 23);
    for (key, claim) in [
        ("engine", "Join 7 holdings Sum $156,551.05"),
        ("screen", "4 more Total $156,551.05"),
        ("inset", "34 ms 34 ms 30 ms 32 ms one by one: 130 ms in parallel: 34 ms"),
    ] {
        assert!(item_text(&scene, key).contains(claim), "{key}");
    }
}

#[test]
fn each_chapter_begins_where_its_link_opens() {
    for chapter in STORY.storyboard().chapters {
        assert_eq!(chapter.parts[0].event, run::<Federation>(chapter.query).opening_event);
    }
}

#[test]
fn the_narrow_layout_shows_the_key_figures() {
    for (id, claim) in [
        ("costly-sale", "$1,976.40 less"),
        ("slowest", "34 ms, not 130 ms"),
        ("stale-result", "SAGE $181.79 5.2 s old"),
        ("partial-result", "Feed B is missing Partial total"),
    ] {
        let shown = item_text(&part_scene(id, Room::Narrow), "");
        assert!(shown.contains(claim), "{id}: {shown}");
    }
}

#[test]
fn the_part_after_each_question_shows_its_answer() {
    let expected = [
        ("Still $180.00", "screen", "SAGE $180.00"),
        ("34\u{a0}ms", "engine", "the slowest: 34 ms"),
        ("A full result with the old price", "screen", "$181.79 5.2 s old Total"),
        ("A result marked as partial", "screen", "Partial total"),
    ];
    let pairs = STORY.storyboard().chapters.iter().flat_map(|chapter| chapter.parts.windows(2));
    let questions: Vec<_> = pairs.filter_map(|two| Some((two[0].question?, two[1].id))).collect();
    assert_eq!(questions.len(), expected.len());
    for ((question, next), (answer, key, claim)) in questions.into_iter().zip(expected) {
        assert_eq!(question.options[question.answer], answer);
        assert!(item_text(&part_scene(next, Room::Wide), key).contains(claim), "{next}");
    }
}

#[test]
fn the_screen_never_shows_a_total_that_the_engine_has_replaced() {
    let trace = run::<Federation>("");
    let total = |(.., note): (_, _, Note)| match note {
        Note::Answered { answer } => answer.total.map(price),
        _ => None,
    };
    let totals: Vec<String> = notes::<Federation>("").into_iter().filter_map(total).collect();
    assert_eq!(totals.len(), 3);
    for event in 0..=trace.last() {
        let scene = scene_at(&trace, event);
        let shown = |key| totals.iter().find(|total| item_text(&scene, key).contains(*total));
        assert!(shown("screen").is_none() || shown("screen") == shown("engine"), "{event}");
    }
    assert!(item_text(&scene_at(&trace, 57), "engine").contains(&totals[1]));
}

#[test]
fn the_verdict_describes_the_last_result() {
    for (id, verdict, color) in [
        ("rows-return", "Waiting for the result", Color::MutedText),
        ("join-and-sum", "Complete, data up to 1.6\u{a0}s old", Color::Answer),
        ("stale-result", "Complete, data up to 5.2\u{a0}s old", Color::Warn),
        ("from-the-copy", "Complete, data up to 6.4\u{a0}s old", Color::Warn),
        ("partial-result", "Partial: Feed B is missing", Color::Warn),
    ] {
        assert_eq!(part_scene(id, Room::Wide).verdict_line, Some((verdict.to_string(), color)));
    }
}

#[test]
fn the_runs_at_the_end_give_a_complete_and_a_wrong_result() {
    let runs = STORY.storyboard().chapters[2].parts.last().expect("a part").run_buttons;
    let color = |query| scene_at_last(query, "receives-result").verdict_line.expect("a verdict").1;
    assert_eq!([color(runs[0].1), color(runs[1].1)], [Color::Answer, Color::Bad]);
    let is_missing = |(.., note): &(_, _, Note)| matches!(note, Note::Missing { .. });
    assert!(!notes::<Federation>(runs[0].1).iter().any(is_missing));
}

#[test]
fn each_variant_shows_its_own_state() {
    for (query, key, claim) in [
        ("query=sectors", "engine", "Sum by sector"),
        ("query=limits", "screen", "clients"),
        ("query=movers&top=3", "engine", "Top 3 3 rows"),
        ("query=largest", "screen", "200 shares"),
        ("query=crowded", "screen", "avg"),
        ("query=crowded", "engine", "unused"),
        ("sources=6", "engine", "skipped"),
        ("cache=10s", "engine", "20 cached"),
        ("execution=sequential", "inset", "one by one"),
        ("moment=common", "engine", "Prices as of 2.3 s ago"),
        ("replicas=3&do=1s.crash.FB2", "replica-2-1", "crashed"),
        ("skip=all&do=1s.crash.FB2~2s.ask.M", "outcome", "no reply"),
        ("mistake=limit-once&query=largest&sources=5", "screen", "Wrong result 10 rows"),
    ] {
        let shown = item_text(&scene_at_last(query, "receives-result"), key);
        assert!(shown.contains(claim), "{query}: {shown}");
    }
}

#[test]
fn a_replica_is_stale_only_after_it_has_missed_an_update() {
    let trace = run::<Federation>("");
    let is_stale = |event| item_text(&scene_at(&trace, event), "replica-2").contains("stale");
    assert_eq!([29, 30, 68, 69].map(is_stale), [false, true, true, false]);
}
