//! Tests the link of **Show me**, and the pace and the marks of its playback.

use super::*;
use crate::settings::showing::Subject;
use crate::trade_offs::{DrawingOptions, Playback};
use lesson::draw::Room;

const PRICE: &str = "quorum?w=5&at=13&with=price~w:3";
const LIVE: &str = "quorum?live=on&skip=all&do=1s.crash.E~20s.write.A.latex&at=21s";

fn playback(session: &Session) -> Playback {
    let declared = crate::patterns::trade_offs(&session.link.pattern);
    let staging =
        DrawingOptions { preferred_rooms: vec![Room::Narrow], ..DrawingOptions::default() };
    Playback::new(session.trade_offs().demonstration(declared).expect("a demonstration"))
        .with_staging(&staging)
}

fn set_w(text: &str) -> Action {
    Action::Set(Set::Param("w", Some(text.to_string())))
}

fn shown(session: &Session, subject: Subject) -> Session {
    session
        .update(&catalog(), Show::Demonstration(session.settings().demonstration_spec_for(subject)))
}

#[test]
fn closing_restores_the_moment_and_undo_does_not_reopen() {
    let (catalog, mut undo) = (catalog(), UndoHistory::default());
    let run = after("quorum?at=13&select=B", &[set_w("5")]);
    let showing = shown(&run, Subject::Price);
    assert!(
        showing.settings().demonstration_spec().is_some()
            && showing.update(&catalog, Action::Show(Show::Escape)) == run
    );
    undo.record_visit(None, &showing, None);
    let changed = showing.update(&catalog, set_w("4"));
    undo.record_action((&showing, &changed), &set_w("4"), 0.0);
    assert_eq!(changed.settings().demonstration_spec(), showing.settings().demonstration_spec());
    assert_eq!(undo.undo(&changed).expect("a step").with, None);
    assert_eq!(undo.redo(&run).expect("a step").with, None);
}

#[test]
fn a_link_that_shows_nothing_gets_one_complaint_and_keeps_the_run() {
    for with in ["price", "price~w", "price~x:3", "price~w:99", "price~w:5", "best~w:3", "one.x"] {
        let session = by_button(&format!("quorum?w=5&at=13&with={with}"));
        assert_eq!((session.complaints().count(), session.cursor()), (1, 13), "{with}");
        assert!(
            session.settings().demonstration_spec().is_none()
                && !session.settings().has_changed_setting(),
            "{with}"
        );
        assert!(
            session.update(&catalog(), set_w("4")).settings().demonstration_spec().is_none(),
            "{with}"
        );
    }
}

#[test]
fn free_play_waits_and_its_link_shows_the_same_difference() {
    let later = Action::Live(Live::Advance(Time(22_000_000)));
    let run = after(LIVE, &[set_w("5"), Action::Play(Play::Toggle), later]);
    let showing = shown(&run, Subject::OwnRun);
    assert!(
        !showing.is_playing()
            && showing.update(&catalog(), Action::Show(Show::Escape)).is_playing()
    );
    let [own, shared] = [&showing, &open(&showing.share().to_url_safe())].map(playback);
    assert_eq!(own.demonstration.stop_time, shared.demonstration.stop_time);
    assert!(own.time(own.next_step_end(0.0)) > Time(19_000_000), "it starts near the difference");
}

#[test]
fn a_demonstration_takes_less_than_a_minute_and_ends_at_its_outcomes() {
    let long = [
        "failure-detector?phi=0.5&with=gain~phi:8",
        "state-machine-replication?nodes=7&with=gain~nodes:5",
    ];
    for link in [PRICE, "quorum?w=5&at=13&with=own~w:3"].into_iter().chain(long) {
        let playback = playback(&open(link));
        assert!(
            (3_900.0..60_000.0).contains(&playback.stop_position),
            "{link}: {}",
            playback.stop_position
        );
        let moves = |side: &usize| playback.is_side_animating(*side, playback.motion_start() + 1.0);
        assert!(
            [0, 1].iter().any(moves) || playback.subtitle(playback.next_step_end(0.0)).is_some(),
            "{link}"
        );
        assert_eq!(
            playback.time(playback.stop_position),
            playback.demonstration.stop_time,
            "{link}"
        );
        for (index, side) in playback.demonstration.runs.iter().enumerate() {
            assert_eq!(
                playback.event_and_time(index, playback.end_position).0,
                side.outcome.event,
                "{link}"
            );
        }
    }
}

#[test]
fn labels_neither_overlap_nor_leave_the_timeline() {
    for link in [PRICE, "quorum?w=5&at=13&with=own~w:3", "quorum?n=7&with=gain~n:5"] {
        let session = open(link);
        let playback = playback(&session);
        for width in [160.0, 300.0, 500.0, 900.0] {
            let mut edge = -18.0;
            let marks = playback.marks(&session.declared.commands, width);
            for mark in marks.iter().filter(|mark| !mark.label.is_empty()) {
                assert!(mark.label_x - mark.reach() > edge - 0.01, "{link}: {marks:?}");
                edge = mark.label_x + mark.reach();
            }
            assert!(edge < width + 18.0, "{link}: {marks:?}");
        }
    }
}
