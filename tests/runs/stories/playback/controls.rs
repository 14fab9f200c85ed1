//! Checks **Play**, **Pause**, **Replay**, and other input while a way plays.

use super::*;
use lesson::split::set_is_loaded_hook;
use session::{Edit, Guess, NarrationSource, Pace, Play, Read, Select, Set, Show};
use sim::NodeId;
use view::Target;

#[test]
fn play_rests_at_every_part_and_stops_only_at_questions_and_at_the_end() {
    check_patterns(|lesson| {
        for link in effort::thin(1, chapters(lesson)) {
            let mut session = open(link.clone());
            let mut told = vec![session.story().panel_content().stop_number];
            while !session.story().ends_chapter() {
                let (clips, stopped) = watch(&session, Action::Play(Play::Toggle));
                let read = clips.iter().filter(|it| {
                    it.transport.is_in_reading_pause() && it.transport.clip_ms() > 2_000.0
                });
                told.extend(
                    read.chain([&stopped]).map(|it| it.story().panel_content().stop_number),
                );
                assert!(
                    stopped.story().question().is_some() || stopped.story().ends_chapter(),
                    "{link}"
                );
                assert!(clips.iter().all(|it| it.story().question().is_none()), "{link}");
                session = stopped;
            }
            assert!(
                told.iter().copied().eq(1..=session.story().panel_content().total_stops),
                "{link}: {told:?}"
            );
        }
        Vec::new()
    });
}

#[test]
fn play_stops_at_the_note_of_a_teacher() {
    assert_eq!(watch(&at("quorum?note=6.Look"), Action::Play(Play::Toggle)).1.cursor(), 6);
}

#[test]
fn next_part_shows_the_text_at_once_and_pause_stops_during_any_clip() {
    for link in ["quorum?at=2", "failure-detector?at=74", "vector-clock?at=4.1"] {
        let (clips, end) = watch(&at(link), Action::Play(Play::NextPart));
        for session in clips {
            let skipped = press(&session, Play::NextPart);
            assert_eq!(
                (skipped.story().narration_source(), &skipped.link),
                (NarrationSource::Part, &end.link)
            );
            let paused = press(&session, Play::Toggle);
            assert!(!paused.transport.can_pause() && paused.cursor() == session.cursor(), "{link}");
            assert_ne!(paused.story().narration_source(), NarrationSource::Title, "{link}");
        }
    }
}

#[test]
fn replay_plays_the_same_way_again() {
    for link in catalog().iter().take(3).flat_map(chapters) {
        let mut session = open(link);
        assert_eq!(session.playback().replay_actions(), None);
        while !session.story().ends_chapter() {
            let (first, arrived) = watch(&session, Action::Play(Play::NextPart));
            if let Some([back, onward]) = arrived.playback().replay_actions() {
                let (again, end) = watch(&press(&arrived, back), onward);
                assert!(
                    again[0].playback().rewinds_from(&arrived)
                        && !first[0].playback().rewinds_from(&session)
                );
                assert_eq!(end.story().part().unwrap().id, arrived.story().part().unwrap().id);
                assert_eq!(again.last().unwrap().clip(), first.last().unwrap().clip());
            } else {
                assert!(first.is_empty(), "{}", arrived.link);
            }
            session = arrived;
        }
    }
}

#[test]
fn an_answer_gets_its_verdict_and_its_title_after_the_last_frame() {
    let asking = at("two-phase-commit?at=7");
    let guess =
        Action::Read(Read::Guess(asking.story().question().unwrap().0.name, Guess::Chose(0)));
    let (clips, end) = watch(&press(&asking, guess), Action::Play(Play::NextPart));
    for page in clips.iter().map(|it| it.story().panel_content()) {
        assert!(
            page.recent_answers.is_empty()
                && page.question.unwrap().correct_option_and_event.is_none()
        );
        assert_eq!(page.stop_number, asking.story().panel_content().stop_number);
    }
    assert!(!clips.is_empty() && end.story().panel_content().recent_answers.len() == 1);
}

#[test]
fn play_goes_on_after_a_menu_a_hover_and_a_changed_setting() {
    let playing = press(&at("quorum?at=2"), Play::Toggle);
    let node = Some(Target::Node(NodeId(1)));
    assert_eq!(press(&playing, Select::Hover(node)).clip(), playing.clip());
    let held = press(&playing, Select::Target(node));
    assert!(held.clip().is_none());
    assert!(watch(&held, Action::Show(Show::Escape)).1.story().question().is_some());
    assert!(watch(&playing, Action::Set(Set::Param("n", Some("7".into())))).1.cursor() > 10);
}

#[test]
fn an_exercise_is_never_fast_forwarded() {
    let (clips, end) = watch(&at("raft?exercise=deposed"), Action::Play(Play::Toggle));
    assert!(
        end.cursor() == end.trace.last()
            && !clips.iter().any(|it| it.transport.fast_forward_label().is_some())
    );
}

#[test]
fn the_result_of_an_exercise_shows_a_retry_twice_and_then_fast_forwards() {
    let mut session = at("two-phase-commit?exercise=blocked");
    for _ in 0..5 {
        session = watch(&session, Action::Play(Play::Step)).1;
    }
    let (clips, end) = watch(&session, Action::Edit(Edit::Add("crash.N2".to_string())));
    assert!(clips[0].solving.awaits_result() && !end.solving.awaits_result());
    assert!(
        clips.iter().any(|it| it.transport.fast_forward_label().is_some())
            && total_ms(&clips) <= 20_000.0
    );
}

#[test]
fn the_controls_lead_to_the_same_places_before_the_code_for_motion_has_loaded() {
    let places = |action: &Action| {
        let mut all = vec![at("quorum?chapter=2")];
        while let Some(last) = all.last().filter(|it| !it.story().ends_chapter()) {
            all.push(watch(last, action.clone()).1);
        }
        all.into_iter().map(|it| it.link).collect::<Vec<_>>()
    };
    for action in
        [Action::Play(Play::NextPart), Action::Play(Play::Step), Action::Play(Play::Toggle)]
    {
        set_is_loaded_hook(|_| true);
        let expected = places(&action);
        set_is_loaded_hook(|chunk| chunk != session::chunks::motion());
        assert_eq!(places(&action), expected, "{action:?}");
        assert_eq!(watch(&at("quorum?at=2"), Action::Play(Play::NextPart)).0.len(), 1);
    }
}

#[test]
fn a_story_opens_at_normal_speed_and_keeps_a_chosen_one() {
    let swim = Action::Set(Set::Param("detector", Some("swim".to_string())));
    assert_eq!(at("failure-detector?detector=swim").transport.speed(), 100);
    let start = at("failure-detector");
    assert_eq!(press(&start, swim.clone()).transport.speed(), 100);
    assert_eq!(press(&press(&start, Pace::Speed(50)), swim).transport.speed(), 50);
}
