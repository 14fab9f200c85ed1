//! Watches **Next part** frame by frame: how long it takes, and whether the picture keeps moving.

use super::*;
use patternscope::session::Narrator;
use patternscope::session::clip::Kind;

const WAY_MAX_MS: f64 = 12_000.0;
const STILL_MAX_MS: f64 = 1_000.0;
const FRAME_MS: f64 = 100.0;

/// Returns the frames of `clips`, each with its time.
pub fn frames(start: &Session, clips: &[Session], room: Room) -> Option<Vec<(f64, Scene)>> {
    let mut all = vec![(0.0, start.scene(room)?)];
    for session in clips {
        let (begin_ms, from) = all.last()?.clone();
        let target = session.scene(room)?;
        let count = (session.clip_ms() / FRAME_MS).ceil() as u32;
        for share in (1..=count).map(|number| f64::from(number) / f64::from(count)) {
            let frame = session.clip_frame(&from, &target, share);
            all.push((begin_ms + share * session.clip_ms(), frame));
        }
    }
    Some(all)
}

/// Returns the start and the length of the longest time without a change.
fn longest_still(frames: &[(f64, Scene)]) -> (f64, f64) {
    let pictures: Vec<_> = frames.iter().map(|(ms, scene)| (ms, scene.layers())).collect();
    let stills = pictures.chunk_by(|one, next| one.1 == next.1);
    let stills = stills.map(|same| (*same[0].0, same[same.len() - 1].0 - same[0].0));
    stills.max_by(|a, b| a.1.total_cmp(&b.1)).unwrap()
}

fn faults(viewing: Viewing, link: &Link) -> Vec<String> {
    let room = viewing.room.unwrap();
    let mut session = open(link.clone());
    let mut faults = Vec::new();
    while !is_over(&session) {
        let (clips, arrived) = watch_in(viewing, &session, Action::Onward);
        let mut report = |fault: String| faults.push(format!("{}: {fault}", session.link));
        if total_ms(&clips) > WAY_MAX_MS {
            report(format!("takes {:.0} ms", total_ms(&clips)));
        }
        if clips.iter().any(|it| it.narrator() != Narrator::Title) {
            report("speaks early".to_string());
        }
        if let Some(frames) = frames(&session, &clips, room).filter(|_| !clips.is_empty()) {
            let (start_ms, still_ms) = longest_still(&frames);
            if still_ms > STILL_MAX_MS {
                report(format!("stands still for {still_ms:.0} ms after {start_ms:.0} ms"));
            }
            if arrived.scene(room).as_ref() != frames.last().map(|(_, scene)| scene) {
                report("ends with another picture than its part's".to_string());
            }
        }
        session = arrived;
    }
    faults
}

#[test]
fn a_way_is_short_keeps_moving_and_ends_before_its_text() {
    check_runs(faults);
}

#[test]
fn like_steps_that_are_due_together_are_one_move() {
    // Three clinics store the write at events 5 to 7.
    let (clips, _) = watch(&at("quorum?at=2"), Action::Onward);
    assert!(clips.iter().filter_map(Session::clip).any(|clip| (clip.from, clip.to) == (4, 7)));
}

#[test]
fn the_silence_grows_at_one_speed() {
    let (clips, end) = watch(&at("failure-detector?at=74"), Action::Onward);
    assert_eq!(end.part().unwrap().id, "sure-enough");
    let time = |event: u32| end.trace.record(event).time.0 as f64;
    let waits = clips.iter().filter_map(Session::clip).filter(|clip| clip.kind == Kind::Wait);
    let speeds: Vec<f64> = waits.map(|it| (time(it.to) - time(it.from)) / it.ms()).collect();
    assert!(speeds.len() > 1 && speeds.iter().all(|it| (it / speeds[0] - 1.0).abs() < 0.01));
}

#[test]
fn only_an_unchanged_run_says_what_it_fast_forwards() {
    let duel = "paxos?skip=all&do=100ms.propose.M.gold~130ms.propose.T.purple";
    for (rest, label) in [
        ("", "Fast forward: ballots 4 to 11 fail too"),
        ("&n=5&note=chapter.3", "Fast forward to the next part"),
    ] {
        let mut session = at(&format!("{duel}{rest}"));
        let mut labels = Vec::new();
        while !session.ends_chapter() {
            let (clips, arrived) = watch(&session, Action::Onward);
            labels.extend(clips.iter().filter_map(Session::fast_forward_label));
            session = arrived;
        }
        labels.dedup();
        assert_eq!(labels, [label]);
    }
}

#[test]
fn with_reduced_motion_each_move_is_a_still_picture() {
    let viewing = Viewing { reduces_motion: true, ..LAPTOP };
    let start = at("failure-detector");
    let (clips, _) = watch_in(viewing, &start, Action::Onward);
    assert!(clips.len() > 1 && total_ms(&clips) <= WAY_MAX_MS);
    for session in clips {
        let target = session.scene(Room::Wide).unwrap();
        let first = session.clip_frame(&start.scene(Room::Wide).unwrap(), &target, 0.01);
        assert!(session.clip_ms() >= 700.0 && first.layers() == target.layers());
    }
}
