//! Checks that the run and the scenes of each chapter match that chapter's text.

use crate::VersionVectors;
use crate::story::chapters::STORY;
use course::catalog::{Catalog, CatalogEntry};
use lesson::draw::{Color, Geometry, Item, Room, Scene};
use lesson::link::Link;
use lesson::{ArgKind, SceneOptions};
use session::{Move, Session};
use sim::NodeId;
use testing::{experiment, metric, run, scenes};
use view::stage;

const WAREHOUSES: [&str; 3] = ["warehouse-A", "warehouse-B", "warehouse-C"];

fn part(id: &str, room: Room) -> Scene {
    let mut parts = STORY
        .storyboard()
        .chapters
        .iter()
        .flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction = STORY.storyboard().scene_options(chapter, part.event, id);
    let (query, event) = scenes::moment(chapter, part);
    stage::scene(&run::<VersionVectors>(query), event, room, &direction).expect("a scene")
}

fn at(query: &str, event: u32) -> Scene {
    stage::scene(&run::<VersionVectors>(query), event, Room::Wide, &SceneOptions::default())
        .expect("a scene")
}

fn text_of<'i>(items: impl IntoIterator<Item = &'i Item>) -> String {
    let texts = items.into_iter().flat_map(Item::texts).map(|text| text.content.as_str());
    texts.collect::<Vec<_>>().join(" ").replace('\u{a0}', " ")
}

fn child<'s>(scene: &'s Scene, key: &str, child: &str) -> Option<&'s Item> {
    let item = scene.item(key).expect("an item");
    // The content of a warehouse is in its only child, whose key names the layout.
    let body = if WAREHOUSES.contains(&key) { &item.children[0] } else { item };
    body.children.iter().find(|it| it.key == child)
}

fn stocks(scene: &Scene) -> [String; 3] {
    WAREHOUSES.map(|key| text_of(child(scene, key, "stock")))
}

/// Counts the crates of one `kind`, "crate" or "missing", in the warehouse whose item key is `key`.
/// A partly full crate counts as a fraction.
fn crates(scene: &Scene, key: &str, kind: &str) -> f64 {
    let all = child(scene, key, "crates").expect("a pile").children.iter();
    let share = |item: &Item| match item.shapes[0].geometry {
        Geometry::Rect(frame, _) => frame.height / frame.width,
        _ => panic!("a crate is a rectangle"),
    };
    all.filter(|it| it.key.starts_with(kind)).map(share).sum()
}

#[test]
fn every_part_shows_the_stocks_and_vectors_that_its_text_states() {
    for (id, shown, vectors) in [
        ("one-stock", ["100"; 3], [""; 3]),
        ("trucks", ["130", "60", "100"], [""; 3]),
        ("last-write", ["130"; 3], [""; 3]),
        ("vector", ["100"; 3], ["0 0 0"; 3]),
        ("own-entry", ["120", "100", "100"], ["1 0 0", "0 0 0", "0 0 0"]),
        ("fork", ["120", "60", "100"], ["1 0 0", "0 1 0", "0 0 0"]),
        ("descends", ["130", "60", "100"], ["2 0 0", "0 1 0", "0 0 0"]),
        ("sends-record", ["130", "60", "100"], ["2 0 0", "0 1 0", "0 0 0"]),
        ("compared", ["130", "?", "100"], ["2 0 0", "2 1 0", "0 0 0"]),
        ("join", ["130", "90", "100"], ["2 0 0", "2 1 0", "0 0 0"]),
        ("spreads", ["90"; 3], ["2 1 0"; 3]),
        ("next-write", ["90", "90", "65"], ["2 1 0", "2 1 0", "2 1 1"]),
        ("last-item", ["1"; 3], ["0 0 0"; 3]),
        ("partition", ["1"; 3], ["0 0 0"; 3]),
        ("first-sale", ["0", "1", "1"], ["1 0 0", "0 0 0", "0 0 0"]),
        ("second-sale", ["0", "0", "1"], ["1 0 0", "0 1 0", "0 0 0"]),
        ("too-late", ["0", "−1", "0"], ["1 0 0", "1 1 0", "1 0 0"]),
        ("coordinate", ["0"; 3], ["1 0 0"; 3]),
    ] {
        for room in Room::ALL {
            let scene = part(id, room);
            assert_eq!(stocks(&scene), shown, "{id}");
            assert_eq!(
                WAREHOUSES.map(|key| text_of(child(&scene, key, "vector"))),
                vectors,
                "{id}"
            );
        }
    }
}

#[test]
fn the_parts_about_the_history_give_it_most_of_the_scene() {
    for id in ["fork", "descends", "compared", "join", "next-write"] {
        for room in [Room::Wide, Room::Presenting] {
            let scene = part(id, room);
            let inset = scene.item("inset").expect("the inset");
            assert!(inset.bounds.width > 0.6 * room.area().width, "{id} in {room:?}");
            assert_eq!(scene.layout_problems(), [""; 0], "{id} in {room:?}");
        }
    }
}

#[test]
fn every_room_shows_the_point_of_a_part_and_not_before_its_question() {
    for (id, point, before) in [
        ("last-write", "overwritten", "trucks"),
        ("vector", "writes seen", "last-write"),
        ("descends", "newer", "fork"),
        ("compared", "conflict", "sends-record"),
        ("join", "100 + 20 + 10 − 40 = 90", "compared"),
        ("join", "A also sent its changes: +20, +10", "compared"),
        ("next-write", "replaces", "spreads"),
        ("partition", "partition", "last-item"),
        ("too-late", "1 item too many was sold", "second-sale"),
        ("too-late", "from A", "second-sale"),
        ("coordinate", "no orders", "too-late"),
        ("coordinate", "sold out", "too-late"),
    ] {
        for room in Room::ALL {
            assert!(text_of(&part(id, room).items).contains(point), "{id} in {room:?}");
            assert!(!text_of(&part(before, room).items).contains(point), "{before} in {room:?}");
        }
    }
    for room in Room::ALL {
        let point = "130 ahead in A, 60 ahead in B";
        assert!(text_of(&part("compared", room).items).contains(point), "{room:?}");
        assert!(!text_of(&part("sends-record", room).items).contains(point), "{room:?}");
    }
}

#[test]
fn the_inset_keeps_the_merge_on_view_as_long_as_the_text_is_about_it() {
    let chapter = &STORY.storyboard().chapters[1];
    let trace = run::<VersionVectors>(chapter.query);
    for event in 6..12 {
        let direction = STORY.storyboard().scene_options(chapter, event, "");
        let scene = stage::scene(&trace, event, Room::Wide, &direction).expect("a scene");
        assert!(text_of(scene.item("inset")).contains("− 40 = 90"), "at {event}");
    }
}

#[test]
fn the_write_that_replaces_the_siblings_starts_from_their_merged_stock() {
    for room in Room::ALL {
        let shown = text_of(part("next-write", room).item("inset"));
        let (merged, change) = (shown.find("90").expect("90"), shown.find("−25").expect("−25"));
        assert!(merged < change, "{shown}");
    }
}

#[test]
fn the_right_answers_are_what_the_runs_do() {
    let answers =
        STORY.storyboard().chapters.iter().flat_map(|it| it.parts).filter_map(|part| part.question);
    let answers: Vec<&str> = answers.map(|question| question.options[question.answer]).collect();
    assert_eq!(answers[0], format!("{} items", stocks(&part("last-write", Room::Wide))[1]));
    let kept = text_of(child(&part("compared", Room::Wide), WAREHOUSES[1], "state"));
    assert_eq!((answers[1], kept.as_str()), ("Both versions", "2 siblings"));
    let sold = text_of(part("second-sale", Room::Wide).item("truck-B-1"));
    assert_eq!((answers[2], sold.as_str()), ("It sells the item", "−1"));
    let offered =
        at(STORY.storyboard().chapters[2].parts.last().expect("a part").run_buttons[0].1, u32::MAX);
    assert_eq!(stocks(&offered), ["0"; 3]);
    assert_eq!(text_of(child(&offered, WAREHOUSES[0], "state")), "order rejected");
}

#[test]
fn crates_are_in_proportion_to_the_stock() {
    for (query, event, unit) in [
        ("", 3, 10.0),
        ("", 15, 10.0),
        ("opening=1000", 3, 100.0),
        ("opening=40", 3, 5.0),
        ("skip=all&do=1ms.receive.A.900", 1, 50.0),
    ] {
        let scene = at(query, event);
        assert_eq!(text_of(scene.item("legend")), format!("1 crate = {unit} items"));
        for (key, stock) in WAREHOUSES.iter().zip(stocks(&scene)) {
            let stock: f64 = stock.parse().expect("a stock");
            assert!((crates(&scene, key, "crate") * unit - stock).abs() < 0.01, "{query}: {key}");
        }
    }
    let kinds =
        |id| ["crate", "missing"].map(|it| crates(&part(id, Room::Wide), WAREHOUSES[1], it));
    assert_eq!((kinds("last-write"), kinds("too-late")), ([9.0, 4.0], [0.0, 1.0]));
}

#[test]
fn every_variant_shows_its_own_state() {
    let of = experiment::<VersionVectors>;
    for (query, event, expected) in [
        ("resolve=priority", 5, "Warehouse A has priority the true stock is 90"),
        ("resolve=keep-highest", 5, "130 or 60 gives 130"),
        ("resolve=keep-siblings", 5, "a person has to decide"),
        ("mistake=sum-stocks", 5, "130 + 60 = 190"),
        ("mistake=compare-by-sum", 6, "overwritten"),
        ("mistake=compare-by-sum&skip=all&do=1ms.receive.A.5~2ms.sync.A", 3, "sees a larger sum"),
        ("scheme=dotted", 5, "dot B.1"),
        ("do=15ms.crash.B", 3, "crashed"),
        ("clerks=1&do=1ms.pause.K1", 1, "paused"),
        (of("clerks"), 6, "Clerk 2 read 100"),
        (of("clerks"), 11, "overwritten"),
        (of("clerks-dotted"), 11, "siblings: 120 and 60"),
        (of("pruned"), 12, "100 was written on top of 130"),
        ("skip=all&do=1ms.count.B.88", 1, "shelves counted"),
        (of("clock-ahead"), u32::MAX, "overwritten"),
    ] {
        let shown = text_of(&at(query, event).items);
        assert!(shown.contains(expected), "{query}: {shown}");
    }
}

#[test]
fn the_verdict_agrees_with_the_engine() {
    for (query, color) in [
        ("", Color::Answer),
        ("warehouses=7&scheme=dotted", Color::Answer),
        ("resolve=priority", Color::Bad),
        ("scheme=last-writer-wins", Color::Bad),
    ] {
        let trace = run::<VersionVectors>(query);
        let [due, most] =
            ["stock_due", "stock_most"].map(|it| metric(&trace, it).expect("a stock"));
        let (verdict, ink) = at(query, u32::MAX).verdict_line.expect("a verdict");
        assert!(verdict.starts_with(&format!("Stock: {due} ")), "{verdict}");
        assert!(verdict.ends_with(&format!(" {most}")) && ink == color, "{verdict}");
        assert!(verdict.chars().count() <= super::status_line::VERDICT_MAX, "{verdict}");
    }
    for id in ["trucks", "sends-record", "first-sale"] {
        assert_eq!(
            part(id, Room::Wide).verdict_line.expect("a verdict").1,
            Color::MutedText,
            "{id}"
        );
    }
}

#[test]
fn the_suggested_shipment_fits_the_opening_stock() {
    let lesson = crate::tests::lesson();
    for opening in [1, 4, 5, 19, 20, 89, 100, 1_000] {
        let link = Link::parse(&format!("version-vector?clerks=1&opening={opening}"));
        let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
        for spec in commands.iter().filter(|it| ["ship", "out", "count"].contains(&it.verb)) {
            let Some(ArgKind::Number(.., suggested)) = spec.args.last().map(|it| it.kind) else {
                panic!("{} takes a number", spec.verb)
            };
            assert!((1..=opening).contains(&suggested), "{} {suggested} of {opening}", spec.verb);
        }
    }
}

#[test]
fn the_suggested_shipment_fits_the_current_stock_of_its_warehouse() {
    let entry = || CatalogEntry::lazy::<VersionVectors>(crate::tests::lesson);
    let link = Link::parse("version-vector?sync=off&skip=all&do=5ms.ship.A.93~9ms.ship.B.100");
    let start = Session::open(&Catalog::new(vec![entry()]), link).expect("a known pattern");
    let end = start.update(&Catalog::new(vec![entry()]), Move::End);
    let suggested = |session: &Session, verb| {
        [0, 1, 2]
            .map(|node| session.teaching().number_field_default_at(NodeId(node), verb, (1, 20)))
    };
    assert_eq!(suggested(&start, "ship"), [20, 20, 20]);
    assert_eq!(suggested(&end, "ship"), [7, 1, 20]);
    assert_eq!(suggested(&end, "receive"), [20, 20, 20]);
}
