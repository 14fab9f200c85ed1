//! Watches **Play** in embeds and exercises, which have no parts to rest at.

use super::rules::pace_faults;
use super::ways::{frames, words};
use super::*;
use course::exercise;
use session::clip::Kind;
use session::{Edit, Move, Play};

/// Only the beginning of a longer run is watched.
const CLIPS_MAX: usize = 40;

fn faults(viewing: ViewOptions, link: &Link) -> Vec<String> {
    let start = open(link.clone());
    let mut clips = vec![press_in(viewing, &start, Action::Play(Play::Toggle))];
    while let Some(last) = clips.last().filter(|it| it.clip().is_some()) {
        let next = press_in(viewing, last, last.transport.action_after_clip());
        if clips.len() >= CLIPS_MAX && words(&next) != words(last) {
            break;
        }
        clips.push(next);
    }
    clips.retain(|session| session.clip().is_some());
    let frames = frames(&start, &clips, Room::Wide).unwrap_or_default();
    if frames.len() < 2 {
        return Vec::new();
    }
    pace_faults(&frames).into_iter().map(|fault| format!("{link}: {fault}")).collect()
}

#[test]
fn an_embed_and_an_exercise_keep_the_rules_of_speed_and_reading_time() {
    check_patterns(|lesson| {
        let name = lesson.about().name;
        let embed = Link::parse(&format!("{name}?embed=1"));
        let mut all = faults(ViewOptions { shows_events: true, ..LAPTOP }, &embed);
        for exercise in effort::thin(1, exercise::parse_all(name, lesson.tables().exercises)) {
            let link = Link { exercise: Some(exercise.id), ..Link::of(name) };
            all.extend(faults(LAPTOP, &link));
        }
        all
    });
}

#[test]
fn an_exercise_says_that_time_passes_while_only_heartbeats_travel() {
    let link = "raft?exercise=former-leader";
    assert_eq!(faults(LAPTOP, &Link::parse(link)), [""; 0]);
    let playing = press(&press(&at(link), Move::To(80)), Play::Toggle);
    assert_eq!(words(&playing).as_deref(), Some("Time passes."));
}

#[test]
fn an_embedded_live_run_plays_step_by_step_until_it_is_paused() {
    let link = "quorum?live=on&skip=all&do=10ms.write.A.latex&at=1ms&embed=1";
    let viewing = ViewOptions { shows_events: true, ..LAPTOP };
    assert_eq!(faults(viewing, &Link::parse(link)), [""; 0]);
    let playing = press_in(viewing, &at(link), Action::Play(Play::Toggle));
    let later = press_in(viewing, &playing, Action::Play(Play::Tick));
    assert!(words(&playing).unwrap().contains("latex"));
    assert!(later.transport.can_pause() && later.cursor() > playing.cursor());
    assert!(!press_in(viewing, &later, Action::Play(Play::Toggle)).transport.can_pause());
}

#[test]
fn an_exercise_shows_two_lost_retries_each_time_that_its_result_plays() {
    let mut session = at("two-phase-commit?exercise=blocked");
    for _ in 0..5 {
        session = watch(&session, Action::Play(Play::Step)).1;
    }
    let (first_time, end) = watch(&session, Action::Edit(Edit::Add("crash.N2".into())));
    let crash =
        end.trace.interventions.iter().filter_map(|intervention| intervention.event).max().unwrap();
    let (second_time, _) = watch(&press(&end, Move::To(crash)), Action::Play(Play::Toggle));
    for clips in [first_time, second_time] {
        let moves = clips.iter().filter_map(Session::clip).filter(|clip| clip.kind == Kind::Move);
        let losses = moves.filter(|clip| {
            let text = &end.trace.record(clip.to).text;
            clip.to < end.cursor() && text.contains("COMMIT") && text.contains("lost")
        });
        let told: Vec<_> = clips.iter().map(|it| (it.cursor(), words(it))).collect();
        assert_eq!(losses.count(), 2, "{told:?}");
        assert!(
            clips.iter().any(|it| it.transport.fast_forward_label().is_some())
                && total_ms(&clips) <= 20_000.0
        );
    }
}
