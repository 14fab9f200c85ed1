//! Tests that the scene for each part of a chapter shows what that part's text says. Also tests
//! that the scene fits its space at extreme settings.

use crate::Sharding;
use crate::engine::placement::COORDINATOR;
use lesson::SceneOptions;
use lesson::draw::{Color, Geometry, Room, Scene};
use testing::{run, scenes};
use view::stage;

/// Words that each part must show, in the order of the chapters.
const SHOWN: [&[&str]; 16] = [
    &["mod 3", "12 carts on 3 nodes"],
    &["63 mod 3 = 0: Node A", "Book"],
    &["63 mod 4 = 3: Node D", "Cart is empty", "cart 63 is still here", "No such cart"],
    &["New owner for 9 of 12 carts", "3 carts must move", "cart 63 is not here"],
    &["The next point after cart 63 is C", "Node C owns cart 63"],
    &["1 point each | A: 9 carts", "3 points each | A: 4 carts"],
    &["3 of 12 carts move", "New map", "adding Node D"],
    &["stopped serving 13", "stopped serving 38", "stopped serving 63", "old map: 63 is on C"],
    &["Add tea", "waiting for 63", "old map: 63 is on C"],
    &["Moved: ask D"],
    &["Add tea: held", "cart 63 is on Node D", "Handoff: cart 63", "stopped serving 63"],
    &["Book, tea", "4 nodes, all Done"],
    &["24 requests a second", "a node’s limit: 10", "If requests spread evenly"],
    &["overloaded", "| 15 |", "in the queue", "A hot key overloads Node B"],
    &["overloaded", "| 14 |", "5 nodes"],
    &["cache: cart 55", "Cache | 12", "The cache answers the fans"],
];

#[test]
fn every_part_shows_what_its_text_says() {
    let (parts, mut missing) = (scenes::part_scenes::<Sharding>(), Vec::new());
    assert_eq!(parts.len(), SHOWN.len());
    for ((part, scene), expected) in parts.into_iter().zip(SHOWN) {
        let shown = scenes::texts(&scene).join(" | ");
        missing.extend(expected.iter().filter(|it| !shown.contains(**it)).map(|it| (part, it)));
    }
    assert_eq!(missing, []);
}

#[test]
fn extreme_settings_are_laid_out_in_every_room() {
    for query in [
        "nodes=7&vnodes=256&carts=1000",
        "nodes=7&vnodes=3",
        "vnodes=16&do=1ms.view.R.999",
        "vnodes=256",
        "nodes=7&placement=mod&carts=1000&do=1ms.add.R.1000.a very long name of an item",
        "nodes=2&vnodes=1&carts=1&do=300ms.crash.A~310ms.pause.R~320ms.split.K",
        "nodes=7&traffic=100&hot=100%&do=20ms.leave.K.A",
    ] {
        let trace = run::<Sharding>(query);
        for event in (0..=trace.last()).step_by(trace.records.len() / 12 + 1) {
            for room in Room::ALL {
                let scene = stage::scene(&trace, event, room, &SceneOptions::default());
                let problems = scene.expect("a scene").layout_problems();
                assert_eq!(problems, [""; 0], "{query} at {event} in {room:?}");
            }
        }
    }
}

fn last_scene(query: &str, room: Room) -> Scene {
    let trace = run::<Sharding>(query);
    stage::scene(&trace, trace.last(), room, &SceneOptions::default()).expect("a scene")
}

#[test]
fn the_ring_shows_the_followed_cart_and_the_letter_of_its_next_point() {
    for settings in ["vnodes=4", "vnodes=8", "vnodes=16", "vnodes=256&carts=1000"] {
        for seed in 1..=4 {
            let query = format!("{settings}&seed={seed}&skip=all");
            let texts = scenes::texts(&last_scene(&query, Room::Wide));
            let owner = texts.iter().find_map(|it| it.strip_prefix("cart 2 is on Node "));
            for room in Room::ALL {
                let scene = last_scene(&query, room);
                let ring = scene.item("inset").expect("an inset").texts();
                let shows = |words: &str| ring.iter().any(|text| text.content == words);
                assert!(shows("2") && shows(owner.expect("a route")), "{query} in {room:?}");
                assert!(ring.iter().any(|text| text.content.starts_with("Random hashes")));
            }
        }
    }
}

#[test]
fn the_cost_of_a_join_is_not_shown_as_a_success() {
    let (_, color) = last_scene("vnodes=16", Room::Wide).verdict_line.expect("a verdict");
    assert_ne!(color, Color::Answer);
}

#[test]
fn the_coordinator_is_dimmed_only_while_it_is_idle() {
    let is_dimmed = |query: &str, event: u32| {
        let scene =
            stage::scene(&run::<Sharding>(query), event, Room::Wide, &SceneOptions::default());
        let scene = scene.expect("a scene");
        scene.node(COORDINATOR).expect("an item").children[0].opacity < 1.0
    };
    assert_eq!([0, 4, 10].map(|event| is_dimmed("", event)), [true, false, false]);
    assert!(!is_dimmed("do=1ms.crash.K", 3));
}

#[test]
fn a_basket_slides_along_with_its_number() {
    let trace = run::<Sharding>("");
    let [before, after] = [0, trace.last()].map(|event| {
        stage::scene(&trace, event, Room::Wide, &SceneOptions::default()).expect("a scene")
    });
    // Cart 47 moves one place to the left on Node A once cart 38 is gone.
    let positions = [0.0, 0.25, 1.0].map(|time| {
        let frame = stage::frame(&before, &after, time);
        let carts = &frame.item("node-A").expect("a node").children;
        let cart = carts.iter().find(|it| it.key == "cart-47").expect("a cart");
        let Geometry::Path { at, .. } = cart.shapes[0].geometry else { panic!("not a path") };
        assert!((at.x - cart.bounds.x).abs() < 0.01, "at {time}");
        at.x
    });
    assert!(positions[2] < positions[0]);
}
