//! Applies `testing::clutter` to every story part, and shows that each of its checks finds a fault.

use super::{open, stops, storyboards};
use lesson::draw::{
    CapsuleContent, DeliveryProgress, Item, Point, Rect, Room, Scene, SceneMessage, Shape, Track,
};
use lesson::link::Link;
use session::Session;
use testing::clutter::{self, PartMoment};

/// Messages that stay on purpose, so that the scene shows every attempt at one payment.
const KEPT_MESSAGES: &[&str] =
    &["message “Charge $40” is left over", "message “Paid” is left over"];

#[test]
fn no_story_part_is_cluttered() {
    let (mut problems, mut accepted) = (Vec::new(), Vec::new());
    for (lesson, storyboard) in storyboards() {
        let pattern = lesson.about().name;
        let all: Vec<_> = storyboard.chapters.iter().flat_map(|it| stops(pattern, it)).collect();
        for (index, stop) in all.iter().enumerate() {
            let is_seen = |earlier: &Session| earlier.link.same_run(&stop.link);
            let is_new_run = index > 0 && !all[..index].iter().any(is_seen);
            assert!(
                !is_new_run || stop.story().has_just_switched_run(),
                "{pattern}, part {}",
                index + 1
            );
            let since = stop.story().scene_options().show_losses_after.expect("a story part");
            let moment = PartMoment { since, ..moment(stop) };
            for room in Room::ALL {
                let place = format!("{pattern}, part {} ({room:?})", index + 1);
                for problem in
                    clutter::problems(&stop.inspector().scene(room).expect("a scene"), moment)
                {
                    if pattern == "idempotency" && KEPT_MESSAGES.contains(&problem.as_str()) {
                        accepted.push(problem);
                    } else {
                        problems.push(format!("{place}: {problem}"));
                    }
                }
            }
        }
    }
    let stale = KEPT_MESSAGES.iter().filter(|kept| !accepted.iter().any(|it| it == *kept));
    problems.extend(stale.map(|problem| format!("remove the stale exception: {problem}")));
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

fn moment(session: &Session) -> PartMoment<'_> {
    PartMoment { trace: &session.trace, event: session.cursor(), since: 0 }
}

/// Returns the session and the scene of a moment of the first chapter of two-phase commit.
fn transfer(event: u32) -> (Session, Scene) {
    let run = "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C";
    let session = open(Link::parse(&format!("two-phase-commit?{run}&at={event}")));
    let scene = session.inspector().scene(Room::Wide).expect("a scene");
    (session, scene)
}

fn track() -> Track {
    Track::from(Point::new(100.0, 50.0)).line_to(Point::new(500.0, 50.0))
}

#[test]
fn a_message_an_arrowhead_or_a_cross_on_a_box_is_found() {
    let mut scene = Scene::new(Room::Wide);
    let flight = SceneMessage { id: 0, is_reply: false, progress: DeliveryProgress::Moving(1.0) };
    scene.send(flight, track(), CapsuleContent::new("PAY", "PAY"));
    scene.add_cut_link("wire", &track());
    assert_eq!(clutter::covered_marks(&scene), [""; 0]);
    let message = &scene.capsules[0];
    for (center, expected) in [
        (message.body_bounds().center(), "message “PAY” lies on box"),
        (message.tip_bounds().expect("a tip").center(), "tip of message “PAY” lies on box"),
        (track().at(0.5), "cross of cut-wire lies on box"),
    ] {
        let mut faulty = scene.clone();
        faulty.add(Item::new("box", Rect::around(center, 4.0, 4.0)));
        assert_eq!(clutter::covered_marks(&faulty), [expected]);
    }
    scene.capsules[0].track_fraction = 0.5;
    assert_eq!(clutter::covered_marks(&scene), ["message “PAY” lies on cross of cut-wire"]);
}

#[test]
fn a_line_through_a_label_and_opposite_messages_on_one_line_are_found() {
    let exchange = |drop: f64| {
        let mut scene = Scene::new(Room::Wide);
        let [start, end] = [1.0, 0.0].map(|it| track().at(it).offset(0.0, drop));
        for (id, label, track) in [(0, "PAY", track()), (1, "OK", Track::from(start).line_to(end))]
        {
            let flight =
                SceneMessage { id, is_reply: id == 1, progress: DeliveryProgress::Moving(1.0) };
            scene.send(flight, track, CapsuleContent::new(label, label));
        }
        scene
    };
    let (mut apart, merged) = (exchange(40.0), exchange(0.0));
    assert_eq!([clutter::crossed_labels(&apart), clutter::merged_trails(&apart)].concat(), [""; 0]);
    assert_eq!(clutter::merged_trails(&merged), ["“PAY” and “OK” share one line"]);
    let expected = ["line of “PAY” crosses “OK”", "line of “OK” crosses “PAY”"];
    assert_eq!(clutter::crossed_labels(&merged), expected);
    apart.add(Item::of_text("note", Shape::centered_label(track().at(0.5), "Total", 14.0)));
    assert_eq!(clutter::crossed_labels(&apart), ["line of “PAY” crosses “Total”"]);
}

#[test]
fn text_that_touches_its_border_is_found() {
    let problems = |indent: f64| {
        let (mut scene, frame) = (Scene::new(Room::Wide), Rect::new(50.0, 50.0, 100.0, 30.0));
        let text = Shape::text(frame.at(indent, 20.0), "Total", 14.0);
        scene.add(Item::new("card", frame).shapes([Shape::rect(frame, 4.0), text]));
        clutter::cramped_texts(&scene).len()
    };
    assert_eq!((problems(1.0), problems(8.0)), (1, 0));
}

#[test]
fn highlights_stay_inside_the_scene_and_apart_and_a_clipped_one_is_found() {
    let mut scene = Scene::new(Room::Wide);
    for (key, x) in [("a", 3.0), ("b", 107.0)] {
        scene.add(Item::new(key, Rect::new(x, 3.0, 100.0, 100.0)));
    }
    scene.highlight("a");
    scene.highlight("b");
    assert_eq!(clutter::clipped_highlights(&scene), [""; 0]);
    scene.items[0].bounds = scene.items[0].bounds.grown(4.0);
    let expected = ["focus-b is cut off at the edge", "focus-b merges with focus-a"];
    assert_eq!(clutter::clipped_highlights(&scene), expected);
}

#[test]
fn a_message_or_a_cut_from_an_earlier_part_is_found() {
    let ((_, mut scene), (later, _)) = (transfer(2), transfer(5));
    scene.capsules.retain(|it| it.message.progress == DeliveryProgress::Arrived);
    assert_eq!(clutter::leftovers(&scene, moment(&later)), [""; 0]);
    scene.add_cut_link("wire", &track());
    assert_eq!(clutter::leftovers(&scene, PartMoment { since: 2, ..moment(&later) }).len(), 2);
}

#[test]
fn an_effect_whose_message_is_still_drawn_on_its_way_is_found() {
    let (session, mut scene) = transfer(2);
    assert_eq!(clutter::early_effects(&scene, moment(&session)), [""; 0]);
    assert!(testing::scenes::texts(&scene).contains(&"arrived".to_string()));
    assert_eq!(
        clutter::early_effects(&scene, PartMoment { event: 1, ..moment(&session) }).len(),
        1
    );
    for capsule in &mut scene.capsules {
        capsule.message.progress = DeliveryProgress::Moving(0.5);
    }
    assert_eq!(clutter::early_effects(&scene, moment(&session)).len(), 1);
}

#[test]
fn a_restart_without_a_sign_is_found() {
    let (session, mut scene) = transfer(13);
    assert_eq!(clutter::unmarked_restarts(&scene, moment(&session)), [""; 0]);
    scene.items.retain(|item| !item.key.starts_with("restarted-"));
    let problems = clutter::unmarked_restarts(&scene, moment(&session));
    assert_eq!(problems, ["Coordinator has restarted without a sign"]);
}
