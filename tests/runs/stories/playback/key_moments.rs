//! Checks that every key moment plays, and that causes show before their effects.

use super::super::walk::set;
use super::ways::frames;
use super::*;
use session::Play;
use session::clip::Kind;

/// Plays a chapter. Returns the id of each part that has a key moment, with the groups that play.
fn played(viewing: ViewOptions, mut session: Session) -> Vec<(&'static str, Vec<&'static str>)> {
    let mut all = Vec::new();
    while !session.story().ends_chapter() {
        let (clips, arrived) = watch_in(viewing, &session, Action::Play(Play::NextPart));
        for clip in clips.iter().filter_map(Session::clip) {
            if let Kind::KeyMoment(sequence) = &clip.kind {
                assert!(sequence.duration_ms() - sequence.arrival_ms() <= 3_500.0);
                all.push((arrived.story().part().unwrap().id, sequence.groups().to_vec()));
            }
        }
        session = arrived;
    }
    all
}

#[test]
fn every_group_has_an_item_in_each_room() {
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        for room in Room::ALL {
            let viewing = ViewOptions { room: Some(room), ..LAPTOP };
            let play = |link| played(viewing, open(link));
            let all: Vec<_> = chapters(lesson).into_iter().flat_map(play).collect();
            for moment in lesson.story().unwrap().all_key_moments() {
                let groups = all.iter().find(|(id, _)| *id == moment.part).map(|it| &it.1[..]);
                if groups != Some(moment.item_key_groups) {
                    faults.push(format!("{} in {room:?} plays {groups:?}", moment.part));
                }
            }
        }
        faults
    });
}

#[test]
fn the_four_main_ones_play_under_changed_settings() {
    let mut missing = Vec::new();
    for (pattern, part, groups, changes) in [
        ("vector-clock", "maximum", 4, [("servers", "3"), ("servers", "5"), ("users", "4")]),
        (
            "2pc",
            "point-of-commit",
            2,
            [("amount", "1"), ("participants", "3"), ("participants", "6")],
        ),
        ("quorum", "quorums-overlap", 3, [("r", "2"), ("w", "1"), ("n", "7")]),
        ("failure-detector", "sure-enough", 1, [("phi", "4"), ("phi", "12"), ("phi", "16")]),
    ] {
        for (name, value) in changes {
            let changed = set(&at(pattern), name, value);
            assert!(changed.story().is_changed(), "{name}");
            for viewing in [LAPTOP, PHONE] {
                let all = played(viewing, changed.clone());
                // With many nodes, a phone has no room for some of the items.
                let least = if viewing == PHONE { 1 } else { groups };
                if !all.iter().any(|it| it.0 == part && it.1.len() >= least) {
                    missing.push(format!("{} in {:?}: {all:?}", changed.link, viewing.room));
                }
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn the_merge_reaches_the_server_then_the_phone_and_only_then_the_ack_leaves() {
    let start = at("vector-clock?at=4.1");
    let frames =
        frames(&start, &watch(&start, Action::Play(Play::NextPart)).0, Room::Wide).unwrap();
    let first = |key: &str, text: &str| {
        let shows = |item: &Item| {
            item.key.starts_with(key) && item.texts().iter().any(|it| it.content == text)
        };
        frames
            .iter()
            .position(|frame| frame.scene.items_back_to_front().iter().any(shows))
            .expect(text)
    };
    let order = [
        first("inset", "Max of each"),
        first("server-2", "2"),
        first("phone-2", "2 likes"),
        first("message", "ACK: got it"),
    ];
    assert!(order.is_sorted_by(|a, b| a < b), "{order:?}");
    let opacity = |frame: usize, key: &str| frames[frame].scene.item(key).unwrap().opacity;
    assert!(opacity(order[1], "server-2") == 1.0 && opacity(order[1], "phone-2") < 0.3);
    assert!(opacity(order[2], "server-2") == 1.0 && opacity(order[2], "server-1") < 0.3);
}
