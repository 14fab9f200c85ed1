//! Watches the central moves of the likes, the bank, the clinics and φ.

use super::rules::{Frame, labels};
use super::ways::{frames, words};
use super::*;
use session::Play;
use session::clip::Kind;
use view::stage::foot_and_opacity;
use view::stage::obstacles::{crosses, vertices};

fn film(link: &str, viewing: ViewOptions) -> Vec<Frame> {
    let start = at(link);
    frames(
        &start,
        &watch_in(viewing, &start, Action::Play(Play::NextPart)).0,
        viewing.room.unwrap(),
    )
    .unwrap()
}

fn first(frames: &[Frame], holds: impl Fn(&Scene) -> bool) -> usize {
    frames.iter().position(|frame| holds(&frame.scene)).expect("a frame")
}

fn shows(scene: &Scene, key: &str, text: &str) -> bool {
    scene.item(key).is_some_and(|item| item.texts().iter().any(|it| it.content.contains(text)))
}

fn child<'s>(scene: &'s Scene, parent: &str, key: &str) -> Option<&'s Item> {
    scene.item(parent)?.children.iter().find(|child| child.key == key)
}

fn halos(scene: &Scene) -> Vec<&str> {
    let lit = scene.items.iter().filter(|item| item.opacity > 0.9);
    lit.filter_map(|item| item.key.strip_prefix("focus-")).collect()
}

#[test]
fn the_heart_arrives_before_the_count_rises() {
    let frames = film("vector-clock?chapter=2", LAPTOP);
    let heart = |scene: &Scene| scene.item("tap-1-1").map(|item| item.bounds);
    let end = &frames.last().unwrap().scene;
    let arrived = first(&frames, |scene| heart(scene) == heart(end));
    let count = |scene: &Scene| child(scene, "server-1", "count").cloned();
    assert!(arrived <= first(&frames, |scene| count(scene) != count(&frames[0].scene)));
    assert!(heart(end).unwrap().grown(8.0).overlaps(end.item("server-1").unwrap().bounds));
}

#[test]
fn the_status_does_not_give_away_the_merge() {
    let start = at("vector-clock?at=4.1");
    let (clips, end) = watch(&start, Action::Play(Play::NextPart));
    let status = |it: &Session| {
        it.playback().status_line(&it.inspector().scene(Room::Wide).unwrap()).cloned()
    };
    assert!(clips.iter().all(|it| status(it) == status(&start)));
    assert_ne!(status(&end), status(&start));
}

#[test]
fn the_bank_moves_its_banknotes_then_its_balance_then_its_lock_and_then_the_customer_speaks() {
    let frames = film("2pc?chapter=2&at=8", LAPTOP);
    let lock = |scene: &Scene| child(scene, "bank-1", "lock").cloned();
    let order = [
        first(&frames, |scene| child(scene, "bank-1", "note-4").is_none_or(|it| it.opacity < 1.0)),
        first(&frames, |scene| !shows(scene, "bank-1", "$2,500")),
        first(&frames, |scene| lock(scene) != lock(&frames[0].scene)),
        first(&frames, |scene| shows(scene, "speech", "has arrived")),
    ];
    assert!(order.is_sorted_by(|a, b| a < b), "{order:?}");
    for frame in &frames {
        for bank in ["bank-1", "bank-2"].map(|key| frame.scene.item(key).unwrap()) {
            assert!(bank.texts().iter().all(|text| bank.bounds.contains(text.bounds())));
        }
    }
}

#[test]
fn a_reply_lands_on_its_slot_before_the_coordinator_counts_it() {
    let frames = film("quorum?chapter=2&at=12", LAPTOP);
    let counted = first(&frames, |scene| shows(scene, "reader-seat", "Has 2 replies"));
    let slot = child(&frames[0].scene, "reader-seat", "replies-0").unwrap().bounds.center();
    let is_on_slot =
        |it: &Scene| it.visible_capsules().any(|it| it.body_bounds().center().distance(slot) < 2.0);
    assert!(first(&frames, is_on_slot) < counted);
}

#[test]
fn the_slow_write_stays_where_it_is_while_the_read_passes() {
    let place =
        |scene: &Scene| labels(scene).find(|it| it.message.id == 3).unwrap().body_bounds().center();
    let start = place(&at("quorum?chapter=2&at=11").inspector().scene(Room::Wide).unwrap());
    for link in ["quorum?chapter=2&at=11", "quorum?chapter=2&at=12"] {
        for frame in film(link, LAPTOP) {
            assert!(place(&frame.scene).distance(start) < 8.0, "{link} at {} ms", frame.ms);
        }
    }
}

#[test]
fn the_halo_is_on_the_clinic_that_crashes_and_returns_to_the_focus() {
    let start = at("quorum?chapter=2");
    let (clips, end) = watch(&start, Action::Play(Play::NextPart));
    let frames = frames(&start, &clips[..1], Room::Wide).unwrap();
    assert_eq!(halos(&frames[frames.len() / 2].scene), ["clinic-E"]);
    let focus = end.story().part().unwrap().focus;
    assert!(
        halos(&end.inspector().scene(Room::Wide).unwrap()).iter().all(|key| focus.contains(key))
    );
}

#[test]
fn a_step_marks_the_value_that_has_changed() {
    let scene = at("2pc?chapter=2&at=9").inspector().scene(Room::Wide).unwrap();
    let texts = scene.item("bank-2").unwrap().texts();
    let balance = texts.iter().find(|text| text.content == "$3,500").unwrap().bounds();
    let mut marks = scene.items.iter().filter(|item| item.key.starts_with("changed-"));
    assert!(marks.any(|mark| mark.bounds.grown(2.0).overlaps(balance)));
}

#[test]
fn the_monitor_keeps_its_curve_and_shows_no_threshold_before_it_is_introduced() {
    for frame in film("failure-detector?chapter=2&at=28", LAPTOP) {
        assert!(!shows(&frame.scene, "monitor", "alert") && frame.scene.item("on-call").is_none());
    }
    for (event, viewing) in [(42, LAPTOP), (74, LAPTOP), (86, LAPTOP), (91, LAPTOP), (74, PHONE)] {
        for frame in film(&format!("failure-detector?chapter=2&at={event}"), viewing) {
            assert!(shows(&frame.scene, "monitor", "heartbeat gaps of"), "{event}: {}", frame.ms);
        }
    }
}

#[test]
fn a_new_layout_is_a_move_of_its_own_with_words() {
    for action in [Action::Play(Play::NextPart), Action::Play(Play::Step)] {
        let (clips, _) = watch(&at("failure-detector?chapter=2&at=42"), action);
        assert_eq!(clips[0].clip().unwrap().kind, Kind::LayoutChange);
        assert!(words(&clips[0]).unwrap().contains("Service 3"));
    }
}

#[test]
fn version_vectors_change_their_layout_once_in_chapter_2() {
    let mut session = at("version-vector?chapter=2");
    let mut count = 0;
    while !session.story().ends_chapter() {
        let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
        count += clips.iter().filter(|it| it.clip().unwrap().kind == Kind::LayoutChange).count();
        session = arrived;
    }
    assert_eq!(count, 1);
}

#[test]
fn a_phone_does_not_call_the_money_complete_between_the_credit_and_the_debit() {
    let scene = at("2pc?chapter=2&at=9").inspector().scene(Room::Narrow).unwrap();
    assert!(shows(&scene, "total", "Still to debit") && shows(&scene, "total", "$1,000"));
}

#[test]
fn the_knob_finds_its_line_all_the_way() {
    let start = at("failure-detector?chapter=2&at=41");
    let (clips, end) = watch(&start, Action::Play(Play::NextPart));
    let line = |it: &Session| {
        it.inspector().draggable_lines(&it.inspector().scene(Room::Wide).unwrap()).remove(0)
    };
    let (from, to) = (line(&start), line(&end));
    let frames = frames(&start, &clips, Room::Wide).unwrap();
    let places: Vec<f64> =
        frames.iter().map(|it| foot_and_opacity(&it.scene, &to).unwrap().0.x).collect();
    assert!(
        (places[0] - from.lower_end.x).abs() < 0.2
            && (places.last().unwrap() - to.lower_end.x).abs() < 0.2
    );
    assert!(
        places.is_sorted()
            && places.iter().any(|x| from.lower_end.x + 9.0 < *x && *x < to.lower_end.x - 9.0)
    );
}

#[test]
fn a_message_that_has_ended_does_not_fly_again_after_a_fast_forward() {
    let mut session = at("idempotency?chapter=3");
    let mut count = 0;
    while !session.story().ends_chapter() {
        let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
        for pair in clips.windows(2).filter(|pair| pair[0].transport.fast_forward_label().is_some())
        {
            let [from, to] = [0, 1].map(|it| pair[it].inspector().scene(Room::Wide).unwrap());
            let frame = pair[1].playback().clip_frame(&from, &to, 0.2);
            for past in frame.capsules.iter().filter(|it| !it.message.is_in_transit()) {
                let resting = to.capsules.iter().find(|it| it.message.id == past.message.id);
                assert_eq!(Some(past.track_fraction), resting.map(|it| it.track_fraction));
                count += 1;
            }
        }
        session = arrived;
    }
    assert!(count > 0);
}

#[test]
fn a_message_that_a_cut_stops_is_lost_at_the_cut() {
    let session = at("raft?chapter=3&at=182");
    let scene = session.inspector().scene(Room::Wide).unwrap();
    let id = session.trace.record(182).message.unwrap();
    let lost = scene.capsules.iter().find(|it| it.message.id == id).unwrap();
    let line = vertices(&scene.item("crack").unwrap().shapes[0]).unwrap();
    assert!(crosses(&line, lost.bounds().grown(12.0)), "{:?}", lost.bounds());
}
