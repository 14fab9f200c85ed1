//! Checks that no message is drawn beyond the cut on its connection.

use lesson::SceneOptions;
use lesson::draw::{Geometry, Room};
use lesson::link::Link;
use test_catalog::catalog;
use testing::free_play::Game;
use view::stage;

#[test]
fn a_message_stops_in_front_of_a_cut() {
    let mut seen = 0;
    let catalog = catalog();
    for lesson in catalog.iter().filter_map(|it| catalog.get(it.about().name)) {
        let mut game = Game::open(lesson, "");
        if game.live().setup.traffic_interval_and_text.is_some() {
            game.start_traffic();
        }
        let code = game.trace.cast[0].code.clone();
        game.act(&format!("split.{code}"));
        for _ in 0..40 {
            let scene = game.wait(0.4).scene(Room::Wide).expect("a scene");
            let cuts = game.trace.state_queries().cut_connections(game.event());
            let items = scene.items.iter().filter(|item| item.key.starts_with("cut-"));
            let rings = items.flat_map(|item| &item.shapes).filter_map(|it| match it.geometry {
                Geometry::Rect(ring, _) if ring.width <= 20.0 => Some(ring.center()),
                _ => None,
            });
            let rings: Vec<_> = rings.collect();
            for capsule in &scene.capsules {
                let name = game.trace.messages[capsule.message.id as usize].name;
                if cuts.contains(&(name.from, name.to)) {
                    let shares = (0..100).map(|step| f64::from(step) / 100.0);
                    let is_ahead = shares.filter(|it| *it > capsule.track_fraction).any(|share| {
                        rings.iter().any(|it| it.distance(capsule.track.at(share)) < 10.0)
                    });
                    assert!(is_ahead || capsule.track_fraction < 0.5, "{name:?} in {}", game.link);
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 100, "only {seen} messages met a cut");
}

#[test]
fn a_recorded_message_is_in_front_of_its_cut_or_drawn_as_lost() {
    let link = Link::parse("two-phase-commit?do=19.544ms.split.C");
    let trace = catalog().get(&link.pattern).unwrap().run(&link);
    let mut seen = 0;
    for event in 0..=trace.last() {
        let cuts = trace.state_queries().cut_connections(event);
        for room in [Room::Wide, Room::Narrow] {
            let scene = stage::scene(&trace, event, room, &SceneOptions::default()).unwrap();
            for capsule in scene.visible_capsules().filter(|it| it.message.is_in_transit()) {
                let name = trace.messages[capsule.message.id as usize].name;
                if cuts.contains(&(name.from, name.to)) {
                    assert!(capsule.track_fraction < 0.5, "{name:?} at {event} in {room:?}");
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 10, "only {seen} messages met the cut");
}

#[test]
fn a_story_shows_only_the_latest_retry_in_each_direction() {
    let link = Link::parse("two-phase-commit?do=19.544ms.split.C");
    let trace = catalog().get(&link.pattern).unwrap().run(&link);
    let direction =
        SceneOptions { show_losses_after: Some(trace.last() / 2), ..SceneOptions::default() };
    let scene = stage::scene(&trace, trace.last(), Room::Wide, &direction).unwrap();
    // Each of the two banks asks for the decision, and the coordinator sends it to each.
    assert_eq!(scene.capsules.len(), 4);
}
