//! Tests the controls of a playback outside a session.

use crate::ViewOptions;
use crate::patterns::catalog;
use crate::trade_offs::FirstPlayPhase::{Playing, Stopped, Waiting};
use crate::trade_offs::playhead::{Msg, Playhead};
use crate::trade_offs::{DrawingOptions, Excerpt, Playback};
use lesson::draw::Room;
use lesson::link::Link;
use std::rc::Rc;

const ANIMATED: ViewOptions =
    ViewOptions { room: None, shows_events: false, reduces_motion: false };
const REDUCED: ViewOptions = ViewOptions { reduces_motion: true, ..ANIMATED };
const HOUR_MS: f64 = 3_600_000.0;

/// Returns a playback that stops at event 10, and from there goes on to its outcome at event 20.
fn playback() -> Rc<Playback> {
    let link = Link::parse("quorum?at=20");
    let lesson = catalog().get("quorum").expect("a known pattern");
    let trace = lesson.run(&link);
    let stop_time = trace.record(10).time;
    let run = Excerpt { link, ..Excerpt::default() }.demonstration_run(lesson, trace);
    let excerpts = Playback::of_excerpts(vec![run]).demonstration;
    let mut shown = Rc::into_inner(excerpts).expect("the only owner");
    shown.stop_time = stop_time;
    let playback = Playback::new(shown);
    assert!(playback.stop_position < playback.end_position);
    Rc::new(playback)
}

fn after(playback: &Rc<Playback>, messages: &[Msg]) -> Playhead {
    let mut playhead = Playhead::new(playback.clone(), Waiting, ANIMATED);
    messages.iter().for_each(|msg| playhead.update(*msg, ANIMATED));
    playhead
}

/// Returns the position at which `playhead` comes to rest.
fn play_out(playhead: &mut Playhead) -> f64 {
    playhead.advance(HOUR_MS);
    assert!(!playhead.is_moving());
    playhead.position()
}

#[test]
fn it_plays_by_itself_only_in_that_phase_and_never_with_reduced_motion() {
    let playback = playback();
    let stop = playback.stop_position;
    for (phase, viewing, position, plays) in [
        (Waiting, ANIMATED, 0.0, false),
        (Playing, ANIMATED, 0.0, true),
        (Stopped, ANIMATED, stop, false),
        (Waiting, REDUCED, 0.0, false),
        (Playing, REDUCED, stop, false),
    ] {
        let playhead = Playhead::new(playback.clone(), phase, viewing);
        assert_eq!((playhead.position(), playhead.is_playing()), (position, plays), "{phase:?}");
    }
}

#[test]
fn play_rests_at_the_stop_and_at_the_end_and_then_starts_over() {
    let playback = playback();
    let mut playhead = after(&playback, &[]);
    let (start, stop) = (playback.motion_start(), playback.stop_position);
    for (from, to) in [(start, stop), (stop, playback.end_position), (start, stop)] {
        playhead.update(Msg::Toggle, ANIMATED);
        assert_eq!(playhead.position(), from);
        assert_eq!(play_out(&mut playhead), to);
    }
}

#[test]
fn time_moves_it_only_while_it_plays() {
    let mut playhead = Playhead::new(playback(), Playing, ANIMATED);
    playhead.advance(250.0);
    assert_eq!((playhead.position(), playhead.phase()), (250.0, Playing));
    playhead.update(Msg::Toggle, ANIMATED);
    assert_eq!(play_out(&mut playhead), 250.0);
}

#[test]
fn a_presenter_s_second_press_skips_to_the_stop() {
    let playback = playback();
    assert!(after(&playback, &[Msg::NextPart]).is_playing());
    let skipped = after(&playback, &[Msg::NextPart, Msg::NextPart]);
    assert_eq!((skipped.position(), skipped.is_moving()), (playback.stop_position, false));
}

#[test]
fn seeking_pauses_within_the_playback() {
    let playback = playback();
    for (wanted, position) in [(-1.0, 0.0), (700.0, 700.0), (f64::MAX, playback.end_position)] {
        let playhead = after(&playback, &[Msg::Toggle, Msg::Seek(wanted)]);
        assert_eq!((playhead.position(), playhead.is_moving()), (position, false));
    }
}

#[test]
fn a_step_moves_without_playing_and_a_second_press_ends_it_first() {
    let playback = playback();
    let first = playback.next_step_end(playback.motion_start());
    let mut once = after(&playback, &[Msg::Next]);
    assert!(once.is_moving() && !once.is_playing());
    assert_eq!(play_out(&mut once), first);
    let mut twice = after(&playback, &[Msg::Next, Msg::Next]);
    assert_eq!(twice.position(), first);
    assert_eq!(play_out(&mut twice), playback.next_step_end(first));
}

#[test]
fn steps_back_visit_the_places_of_the_steps_forward() {
    let playback = playback();
    let mut playhead = after(&playback, &[]);
    let mut places = Vec::new();
    while playhead.position() < playback.end_position {
        places.push(playhead.position());
        playhead.update(Msg::Next, REDUCED);
        assert!(!playhead.is_moving() && Some(&playhead.position()) > places.last());
    }
    playhead.update(Msg::Next, ANIMATED);
    assert!(!playhead.is_moving(), "there is no step after the last");
    for place in places.into_iter().rev() {
        playhead.update(Msg::Previous, ANIMATED);
        assert_eq!(playhead.position(), place);
    }
}

#[test]
fn a_step_stays_on_show_until_the_reader_plays_or_seeks() {
    let playback = playback();
    for (msg, stays) in [(Msg::Reach(Playing), true), (Msg::Toggle, false), (Msg::Seek(1.0), false)]
    {
        let mut playhead = after(&playback, &[Msg::Next]);
        play_out(&mut playhead);
        playhead.update(msg, ANIMATED);
        assert_eq!(!Rc::ptr_eq(playhead.shown(), &playback), stays, "{msg:?}");
    }
}

#[test]
fn an_earlier_phase_does_not_rewind() {
    let playback = playback();
    let messages = [Msg::Seek(f64::MAX), Msg::Reach(Playing), Msg::Reach(Stopped)];
    assert_eq!(after(&playback, &messages).position(), playback.end_position);
}

#[test]
fn other_pictures_keep_the_place_and_another_demonstration_starts_over() {
    let plain = playback();
    let options = DrawingOptions { preferred_rooms: vec![Room::Wide], ..DrawingOptions::default() };
    let staged = Rc::new(plain.with_staging(&options));
    assert_ne!(staged.stop_position, plain.stop_position);
    let mut playhead = after(&plain, &[Msg::Seek(plain.stop_position / 2.0), Msg::Toggle]);
    playhead.follow(&staged, Waiting, ANIMATED);
    assert!((playhead.position() - staged.stop_position / 2.0).abs() < 1e-6);
    assert_eq!(play_out(&mut playhead), staged.stop_position);
    playhead.follow(&playback(), Waiting, ANIMATED);
    assert_eq!(playhead.position(), 0.0);
}
