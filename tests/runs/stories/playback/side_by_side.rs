//! Watches **Show me**, the text lessons and the interview's sentences frame by frame. They keep
//! the stories' rules of motion, and two runs never go their own ways at the same time.

use super::rules::{FRAME_MS, Frame, delay_faults, pace_faults, standstill};
use super::*;
use lesson::run::trace::RecordKind;
use patternscope::guide::text_lessons::pictures::Pictures;
use patternscope::guide::text_lessons::{self, Part};
use session::trade_offs::{DemonstrationRun, DrawingOptions, Excerpt, Playback, PlaybackKind};
use testing::trade_offs::Subject;

/// The limits for a whole playback of Show me, for one of excerpts, and for a whole text lesson.
const COMPARISON_MAX_MS: f64 = 45_000.0;
const EXCERPTS_MAX_MS: f64 = 40_000.0;
const LESSON_MAX_MS: f64 = 360_000.0;

fn in_rooms(playback: Playback, rooms: &[Room]) -> Playback {
    playback.with_staging(&DrawingOptions {
        preferred_rooms: rooms.to_vec(),
        ..DrawingOptions::default()
    })
}

fn show_me(link: &str) -> Playback {
    let session = at(link);
    let shown = session
        .trade_offs()
        .demonstration(test_catalog::trade_offs(&session.link.pattern))
        .unwrap();
    in_rooms(Playback::new(shown), &[Room::Narrow])
}

pub(super) fn excerpts(excerpts: &[Excerpt]) -> Playback {
    let side = |excerpt: &Excerpt| {
        let link = catalog().normalize(excerpt.link.clone());
        let lesson = catalog().get(&link.pattern).unwrap();
        excerpt.demonstration_run(lesson, lesson.run(&link))
    };
    Playback::of_excerpts(excerpts.iter().map(side).collect())
}

pub fn lesson_part(part: &'static Part) -> Playback {
    let playback = excerpts(&part.excerpts());
    let picture = |side: &DemonstrationRun| Some(Pictures::of(side, part)?.played());
    let custom_pictures = playback.demonstration.runs.iter().map(picture).collect();
    playback.with_staging(&DrawingOptions {
        preferred_rooms: vec![Room::Narrow],
        custom_pictures,
        reduces_motion: false,
    })
}

/// Returns the words of the clip at `position`, even if they still wait for its message.
fn planned(playback: &Playback, position: f64) -> Option<String> {
    playback.clip(position)?.subtitle.as_deref().map(String::from)
}

/// Returns positions from the opening to the end, with each at which a subtitle ends.
fn positions(playback: &Playback) -> Vec<f64> {
    let words = |position: f64| (planned(playback, position), playback.acting_side(position));
    let mut all = vec![playback.motion_start()];
    while let Some(last) = all.last().copied().filter(|last| *last < playback.end_position) {
        let own = words(last + 0.01);
        let (mut inside, mut next) = (last, playback.end_position.min(last + FRAME_MS));
        while words(next) != own && next - inside > 0.001 {
            let middle = (inside + next) / 2.0;
            if words(middle) == own { inside = middle } else { next = middle }
        }
        all.push(if words(next) == own { next } else { inside.max(last + 0.01) });
    }
    all
}

/// Returns the subtitles in order, each with the side that it is about.
fn subtitles(playback: &Playback) -> Vec<(Option<usize>, String)> {
    let told = |position| Some((playback.acting_side(position), planned(playback, position)?));
    let mut all: Vec<_> = positions(playback).into_iter().filter_map(told).collect();
    all.dedup();
    all
}

fn has_halo(scene: &Scene) -> bool {
    scene.items.iter().any(|item| item.key.starts_with("focus-"))
}

fn faults(playback: &Playback) -> Vec<String> {
    let positions = positions(playback);
    let mut faults = Vec::new();
    for (index, side) in playback.demonstration.runs.iter().enumerate() {
        let frame = |ms: &f64| {
            let scene = Scene::clone(&*playback.scene_at(index, *ms)?);
            Some(Frame { ms: *ms, scene, words: planned(playback, *ms) })
        };
        let Some(frames) = positions.iter().map(frame).collect::<Option<Vec<_>>>() else {
            continue;
        };
        faults.extend(pace_faults(&frames));
        let interventions = |frame: &Frame| {
            let leads = playback.acting_side(frame.ms).unwrap_or(0) == index;
            leads && playback.is_side_animating(index, frame.ms - 0.1)
        };
        let ways = frames.chunk_by(|one, next| interventions(one) == interventions(next));
        faults.extend(ways.filter(|way| interventions(&way[0])).filter_map(standstill));
        let is_idle = |frame: &&Frame| playback.is_side_waiting(index, frame.ms);
        if frames.iter().filter(is_idle).any(|it| interventions(it) || has_halo(&it.scene)) {
            faults.push(format!("side {index} draws the eye while the other plays"));
        }
        if playback.event_and_time(index, playback.end_position).0 < side.outcome.event {
            faults.push(format!("side {index} misses its outcome"));
        }
    }
    let is_change = playback.kind == PlaybackKind::SettingChange;
    if playback.end_position > if is_change { COMPARISON_MAX_MS } else { EXCERPTS_MAX_MS } {
        faults.push(format!("takes {:.0} ms", playback.end_position));
    }
    let told = subtitles(playback);
    let last = |side| told.iter().rfind(|it| it.0.unwrap_or(side) == side).map(|it| &it.1);
    if let [one, other] = &playback.demonstration.runs[..]
        && one.outcome.text != other.outcome.text
        && last(0) == last(1)
    {
        faults.push(format!("ends on {:?} on both sides", last(0)));
    }
    let mut clips: Vec<_> = positions.iter().filter_map(|it| playback.clip(*it)).collect();
    clips.dedup_by(|one, next| std::ptr::eq(*one, *next));
    faults.extend(delay_faults(&clips));
    faults.extend(step_faults(playback));
    faults
}

/// Returns the playback of each step, with the positions at which it begins and ends.
pub(super) fn steps_of(playback: &Playback) -> Vec<(Playback, f64, f64)> {
    let mut all: Vec<(Playback, f64, f64)> = Vec::new();
    let mut from = playback.motion_start();
    while from < playback.end_position && all.len() < STEPS_MAX {
        let to = playback.next_step_end(from);
        assert!(to > from, "{from}");
        all.push((all.last().map_or(playback, |it| &it.0).single_step(from), from, to));
        from = to;
    }
    all
}

/// Returns the steps that have no sentence of their own, or that do not lead back the same way.
fn step_faults(playback: &Playback) -> Vec<String> {
    let mut faults = Vec::new();
    for (step, from, to) in steps_of(playback) {
        let words = step.subtitle(to).unwrap_or_default();
        if words.is_empty() || words.starts_with("Fast forward") {
            faults.push(format!("the step to {to:.0} ms says “{words}”"));
        }
        if playback.previous_step_end(to).max(playback.motion_start()) != from {
            faults.push(format!("the step to {to:.0} ms does not lead back"));
        }
    }
    faults
}

fn named_faults(name: &str, playback: &Playback) -> Vec<String> {
    faults(playback).into_iter().map(|fault| format!("{name}: {fault}")).collect()
}

#[test]
fn every_example_of_show_me_keeps_the_rules_of_motion() {
    check_patterns(|lesson| {
        let declared = test_catalog::trade_offs(lesson.about().name);
        let lesson = catalog().get(lesson.about().name).unwrap();
        let subject = Subject { lesson, declared };
        let (mut seen, mut faults) = (Vec::new(), Vec::new());
        for setting in effort::thin(1, declared.settings) {
            let query = subject.query_for(&Link::of(lesson.about().name), setting.name);
            let Some(query) = query else { continue };
            for (from, to) in effort::thin(2, subject.changes(&query, setting.name)) {
                let pair = subject.pair(&query, setting.name, &from, &to);
                for claim in pair.claims() {
                    let Some((_, effect)) = &claim.demonstrated_effect else { continue };
                    let example = (setting.name, effect.id, claim.role);
                    let Some(shown) = pair.demonstration(&claim) else { continue };
                    if !seen.contains(&example) {
                        let name = format!("{} {example:?} {from} → {to}", lesson.about().name);
                        let playback = in_rooms(Playback::new(shown), &[Room::Narrow, Room::Wide]);
                        faults.extend(named_faults(&name, &playback));
                        seen.push(example);
                    }
                }
            }
        }
        faults
    });
}

#[test]
fn every_part_of_a_text_lesson_keeps_the_rules_of_motion_and_plays_each_request() {
    for part in text_lessons::all().iter().flat_map(|lesson| &lesson.parts) {
        let playback = lesson_part(part);
        assert_eq!(named_faults(part.title, &playback), [""; 0]);
        let told = subtitles(&playback);
        for (index, side) in playback.demonstration.runs.iter().enumerate() {
            let is_request = |event: &u32| side.trace.record(*event).kind == RecordKind::Command;
            let played = playback.event_and_time(index, 0.0).0 + 1..=side.outcome.event;
            let is_told = |position: &f64| {
                let is_own = playback.acting_side(*position).is_none_or(|actor| actor == index);
                is_own && playback.subtitle(*position).is_some_and(|it| it != "Fast forward")
            };
            let ends = playback.slider_positions().into_iter().filter(is_told);
            let events = ends.map(|it| playback.event_and_time(index, it).0).filter(is_request);
            assert!(events.eq(played.filter(is_request)), "{}: {told:?}", part.title);
        }
        let stepped = steps_of(&playback).into_iter().filter_map(|(step, _, to)| step.subtitle(to));
        let mut absent = vec!["Node ", "Doctor 1", "Doctor 2", "coordinator", "v1", "v2"];
        if part.number < 13 {
            absent.push("write-back");
        }
        for words in told.into_iter().map(|it| it.1).chain(stepped) {
            assert!(!absent.iter().any(|it| words.contains(it)), "{}: {words}", part.title);
        }
    }
}

#[test]
fn a_text_lesson_plays_for_at_most_six_minutes_and_the_healing_starts_at_the_heal() {
    for lesson in text_lessons::all() {
        let total_ms: f64 = lesson.parts.iter().map(|part| lesson_part(part).end_position).sum();
        assert!(total_ms <= LESSON_MAX_MS, "{total_ms}");
    }
    let healing = text_lessons::named("consistency").unwrap().part(9).unwrap();
    let told = subtitles(&lesson_part(healing));
    assert_eq!(told[0].1, "All connections work again.");
    assert!(told.iter().any(|(side, words)| *side == Some(1) && words.contains("overwrites")));
}

#[test]
fn a_single_run_and_a_live_one_keep_the_rules_of_motion() {
    for link in ["raft?chapter=2&at=300", "quorum?r=1&w=1&at=25", "failure-detector?at=400"] {
        let excerpt = Excerpt { link: Link::parse(link), ..Excerpt::default() };
        let playback = in_rooms(excerpts(&[excerpt]), &[Room::Wide]);
        assert_eq!(named_faults(link, &playback), [""; 0]);
    }
    let live = "quorum?w=5&live=on&skip=all&do=1s.crash.E~20s.write.A.latex&at=22s&with=own~w:3";
    assert_eq!(named_faults(live, &show_me(live)), [""; 0]);
}

#[test]
fn two_runs_move_together_and_then_take_turns() {
    let playback = show_me("quorum?w=5&at=13&with=price~w:3");
    let told = subtitles(&playback);
    let mut actors: Vec<_> = told.iter().map(|(actor, _)| *actor).collect();
    actors.dedup();
    assert_eq!(actors, [None, Some(0), Some(1)]);
    let is_shared = |position: &f64| playback.acting_side(*position).is_none();
    for position in positions(&playback).into_iter().take_while(is_shared) {
        assert_eq!(playback.event_and_time(0, position).0, playback.event_and_time(1, position).0);
    }
}

#[test]
fn words_wait_for_their_message_on_either_side_and_keep_their_speaker() {
    let playback = show_me("quorum?w=5&at=13&with=price~w:3");
    let planned_words = subtitles(&playback);
    let mut arrivals = 0;
    for position in positions(&playback) {
        if let Some(words) = playback.subtitle(position) {
            assert!(planned_words.contains(&(playback.subtitled_side(position), words)));
        }
    }
    for (step, from, to) in steps_of(&playback) {
        let side = step.acting_side(to).unwrap_or(0);
        let event = step.event_and_time(side, to).0;
        if playback.demonstration.runs[side].trace.record(event).kind == RecordKind::Deliver {
            arrivals += 1;
            assert_eq!(step.subtitle(from), None, "event {event}");
        }
    }
    assert!(arrivals > 0);
    let is_waiting = |it: &f64| playback.subtitle(*it) != planned(&playback, *it);
    let mut sides: Vec<_> = positions(&playback)
        .into_iter()
        .filter(is_waiting)
        .map(|it| playback.acting_side(it))
        .collect();
    sides.dedup();
    assert_eq!(sides, [None, Some(0), Some(1)]);
}

#[test]
fn nothing_moves_while_the_title_is_read() {
    let playback = show_me("two-phase-commit?protocol=three-phase&with=gain~protocol:basic");
    let words = playback.demonstration.title.split(' ').count() as f64;
    assert!(playback.motion_start() >= 1_000.0 + 150.0 * words);
    assert_eq!(playback.scene_at(1, 0.0), playback.scene_at(1, playback.motion_start()));
}

#[test]
fn each_step_has_words_and_steps_back_the_same_way() {
    let playback = show_me("quorum?w=5&at=13&with=price~w:3");
    assert_eq!(step_faults(&playback), [""; 0]);
}

#[test]
fn step_stops_at_the_same_events_as_in_a_story_even_inside_a_fast_forward() {
    let link = "2pc?latency=constant&do=30ms.crash.C~400ms.restart.C";
    let excerpt = Excerpt { link: Link::parse(&format!("{link}&at=27")), ..Excerpt::default() };
    let playback = in_rooms(excerpts(&[excerpt]), &[Room::Wide]);
    assert!(subtitles(&playback).iter().any(|(_, words)| words == "Fast forward"));
    let stops: Vec<u32> =
        steps_of(&playback).iter().map(|(it, _, to)| it.event_and_time(0, *to).0).collect();
    let in_story = steps(LAPTOP, &Link::parse(link));
    let cursors =
        in_story.iter().take_while(|it| !it.story().is_further_run()).map(|it| it.cursor());
    assert_eq!(stops, cursors.filter(|it| (1..=27).contains(it)).collect::<Vec<_>>());
}

#[test]
fn a_comparison_tells_the_cause_that_only_one_side_has() {
    for (link, side, cause) in [
        ("isolation?level=serializable&note=chapter.2&with=gain~level:snapshot", 1, "COMMIT fails"),
        ("paxos?q1=1&note=chapter.2&with=price~q1:2", 0, "Acceptor B promises, and reports"),
        ("paxos?q1=1&note=chapter.2&with=price~q1:2", 1, "keeps its own"),
    ] {
        let told = subtitles(&show_me(link));
        let is_cause =
            |it: &(Option<usize>, String)| it.0.unwrap_or(side) == side && it.1.contains(cause);
        assert!(told.iter().any(is_cause), "{link}: {told:?}");
    }
}
