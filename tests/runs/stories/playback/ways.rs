//! Watches **Next part** frame by frame: how long it takes, whether it keeps the rules of motion,
//! and whether effects follow their causes.

use super::rules::{FRAME_MS, Frame, broken_rules, delay_faults, labels};
use super::*;
use lesson::draw::{Capsule, DeliveryProgress};
use session::clip::Kind;
use session::{NarrationSource, Play, Subtitle};
use view::narration::{Importance, Table};

/// The limit for any way that has subtitles to spare.
const WAY_MAX_MS: f64 = 20_000.0;
/// The limit for a way of a changed chapter, even if all its subtitles are about key events.
const CHANGED_WAY_MAX_MS: f64 = 40_000.0;
/// The limit for a way of the twelve main chapters.
const MAIN_WAY_MAX_MS: f64 = 15_000.0;

pub fn words(session: &Session) -> Option<String> {
    match session.playback().subtitle(LAPTOP) {
        Subtitle::Sentence(words) | Subtitle::FastForward(words) => Some(words),
        _ => None,
    }
}

/// Returns the frames of `clips`, which set out from the resting session `start`.
pub fn frames(start: &Session, clips: &[Session], room: Room) -> Option<Vec<Frame>> {
    let mut all = vec![Frame { ms: 0.0, scene: start.inspector().scene(room)?, words: None }];
    for session in clips {
        let Frame { ms: begin_ms, scene: from, .. } = all.last()?.clone();
        let (target, words) = (session.inspector().scene(room)?, words(session));
        let count = (session.transport.clip_ms() / FRAME_MS).ceil() as u32;
        for share in (1..=count).map(|number| f64::from(number) / f64::from(count)) {
            let scene = session.playback().clip_frame(&from, &target, share);
            all.push(Frame {
                ms: begin_ms + share * session.transport.clip_ms(),
                scene,
                words: words.clone(),
            });
        }
    }
    Some(all)
}

/// Returns the faults in the order of one move: a value that changes before the message has landed,
/// a reply that leaves before the receiver has changed, or a status that changes before the end.
fn order_faults(session: &Session, frames: &[Frame]) -> Vec<String> {
    let [first, .., last] = frames else { return Vec::new() };
    let record = session.trace.record(session.cursor());
    let texts = |frame: &Frame| -> Vec<String> {
        let node = record.node.and_then(|node| frame.scene.node(node));
        node.into_iter().flat_map(Item::texts).map(|text| text.content.clone()).collect()
    };
    let (before, after) = (texts(first), texts(last));
    let mut faults = Vec::new();
    for pair in frames[..frames.len() - 1].windows(2) {
        let now = texts(&pair[0]);
        let is_flying = labels(&pair[0].scene).any(|old| {
            let is_its_message = Some(old.message.id) == record.message;
            let moves_on = |new: &&Capsule| {
                new.message.id == old.message.id && new.track_fraction > old.track_fraction
            };
            is_its_message && labels(&pair[1].scene).any(|new| moves_on(&new))
        });
        if is_flying && now.iter().any(|text| !text.is_empty() && !before.contains(text)) {
            faults.push(format!("event {} acts before its message arrives", session.cursor()));
        }
        let has_left = labels(&pair[0].scene).any(|it| {
            record.sent.contains(&it.message.id)
                && matches!(it.message.progress, DeliveryProgress::Moving(_))
        });
        if has_left && now.iter().any(|text| !text.is_empty() && !after.contains(text)) {
            faults.push(format!("event {} replies before its node changes", session.cursor()));
        }
        if pair[1].scene.verdict_line != first.scene.verdict_line {
            faults.push(format!("the status gives event {} away", session.cursor()));
        }
    }
    faults.dedup();
    faults
}

/// Returns the faults in the order of each move among `clips`.
fn move_faults(clips: &[Session], frames: &[Frame]) -> Vec<String> {
    let mut faults = Vec::new();
    let mut first = 0;
    for session in clips {
        let last = first + (session.transport.clip_ms() / FRAME_MS).ceil() as usize;
        if session.clip().is_some_and(|clip| clip.kind == Kind::Move && clip.from < clip.to) {
            faults.extend(order_faults(session, &frames[first..=last]));
        }
        first = last;
    }
    faults
}

/// Whether any subtitle before the last one is not about a key event. Only those outrank
/// [`WAY_MAX_MS`].
fn has_spare_words(clips: &[Session]) -> bool {
    let trace = &clips[0].trace;
    let table = Table::of(trace);
    let mut captions = clips.chunk_by(|one, next| words(one) == words(next)).rev().skip(1);
    captions.any(|same| {
        let clip = same[0].clip().unwrap();
        let is_spoken = clip.kind == Kind::Move && clip.subtitle.is_some() && clip.from < clip.to;
        is_spoken && table.row(trace, clip.from + 1).importance != Importance::Key
    })
}

pub fn faults(viewing: ViewOptions, link: &Link) -> Vec<String> {
    let room = viewing.room.unwrap();
    let mut session = open(link.clone());
    let mut faults = Vec::new();
    while !is_over(&session) {
        let (clips, arrived) = watch_in(viewing, &session, Action::Play(Play::NextPart));
        let mut report = |fault: String| faults.push(format!("{}: {fault}", session.link));
        let ms = total_ms(&clips);
        let is_overlong = session.chapter().is_some() && ms > CHANGED_WAY_MAX_MS;
        if is_overlong || ms > WAY_MAX_MS && has_spare_words(&clips) {
            report(format!("takes {ms:.0} ms"));
        }
        if clips.iter().any(|it| it.story().narration_source() != NarrationSource::Title) {
            report("speaks early".to_string());
        }
        let planned: Vec<_> = clips.iter().filter_map(|it| Some(&**it.clip()?)).collect();
        delay_faults(&planned).into_iter().for_each(&mut report);
        if let Some(frames) = frames(&session, &clips, room).filter(|_| !clips.is_empty()) {
            broken_rules(&frames)
                .into_iter()
                .chain(move_faults(&clips, &frames))
                .for_each(&mut report);
            if arrived.inspector().scene(room).as_ref() != frames.last().map(|frame| &frame.scene) {
                report("ends with another picture than its part's".to_string());
            }
        }
        session = arrived;
    }
    faults
}

#[test]
fn a_way_is_short_keeps_the_rules_of_motion_and_ends_before_its_text() {
    check_runs(faults);
}

#[test]
fn no_way_of_the_main_chapters_takes_over_15_seconds() {
    let catalog = catalog();
    let mut long = Vec::new();
    for name in ["vector-clock", "two-phase-commit", "quorum", "failure-detector"] {
        for link in chapters(catalog.get(name).unwrap()) {
            let mut session = open(link);
            while !session.story().ends_chapter() {
                let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
                if total_ms(&clips) > MAIN_WAY_MAX_MS {
                    long.push(format!("{}: {:.0} ms", session.link, total_ms(&clips)));
                }
                session = arrived;
            }
        }
    }
    assert!(long.is_empty(), "{}", long.join("\n"));
}

#[test]
fn a_changed_chapter_with_many_key_events_between_two_parts_keeps_the_limit() {
    for link in [
        "idempotency?off=outbox&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S~100000us.rush.Ana\
         &skip=all&note=chapter.3",
        "state-machine-replication?latency=constant&do=320ms.reading.S1.temperature.71\
         ~400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5\
         ~1.3s.heal~365000us.remove.B.C&skip=all&note=chapter.3",
    ] {
        assert_eq!(faults(LAPTOP, &Link::parse(link)), [""; 0]);
    }
}

#[test]
fn a_countdown_changes_only_after_a_message_has_arrived_or_is_lost() {
    for link in [
        // The wait runs the entry's lifetime down, and the delayed update sets it back.
        "caching?on_write=update&do=0.delay.A-C.1.500ms~100ms.write.A.35~300ms.write.B.30\
         ~1s.read.B&skip=all&at=8",
        // The requests for the lease are drawn only once they are lost.
        "lease?latency=constant&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~0.drop.A-S.4\
         ~1.5s.cut.A-L~6s.update.B.96&skip=all&at=45",
    ] {
        assert_eq!(faults(LAPTOP, &Link::parse(link)), [""; 0]);
    }
}

#[test]
fn a_fault_that_changes_nothing_lights_the_nodes_that_it_is_about() {
    let late_delay = "message-queue?do=3850001us.delay.P2-B.5.289ms&note=chapter.2&at=28";
    let second_cut = "failure-detector?detector=swim&do=0.cut.M1-M2~0.cut.M2-M1&skip=all&at=0";
    for (link, event, expected) in [
        (late_delay, 46, &["focus-packer-2"][..]),
        (second_cut, 2, &["focus-member-1", "focus-member-2"]),
    ] {
        let (clips, _) = watch(&at(link), Action::Play(Play::NextPart));
        let session = clips.iter().find(|it| it.cursor() == event).unwrap();
        let end = session.inspector().scene(Room::Wide).unwrap();
        let midway = session.playback().clip_frame(&end, &end, 0.5);
        let mut halos: Vec<_> = midway.items.iter().map(|item| item.key.as_str()).collect();
        halos.retain(|key| key.starts_with("focus-"));
        halos.sort_unstable();
        assert_eq!(halos, expected);
    }
    assert_eq!(faults(LAPTOP, &Link::parse(late_delay)), [""; 0]);
}

#[test]
fn like_events_play_together_under_a_subtitle_that_names_their_nodes() {
    // Three clinics store the write at events 5 to 7.
    let (clips, _) = watch(&at("quorum?at=2"), Action::Play(Play::NextPart));
    let stores: Vec<_> = clips.iter().filter(|it| (5..=7).contains(&it.cursor())).collect();
    let [together] = stores[..] else { panic!("{} moves", stores.len()) };
    assert_eq!((together.clip().unwrap().from, together.cursor()), (4, 7));
    assert!(words(together).unwrap().starts_with("Clinics A, B and C each store"));
}

#[test]
fn a_way_with_a_single_move_takes_about_two_seconds() {
    let (clips, _) = watch(&at("two-phase-commit?at=0"), Action::Play(Play::NextPart));
    assert!(clips.len() == 1 && (2_000.0..3_000.0).contains(&total_ms(&clips)));
}

#[test]
fn every_further_run_begins_with_a_statement_of_its_own() {
    check_patterns(|lesson| {
        let mut openings = Vec::new();
        for link in chapters(lesson) {
            let mut session = open(link);
            while !session.story().ends_chapter() {
                let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
                if arrived.trace.digest() != session.trace.digest()
                    && arrived.story().is_further_run()
                {
                    openings.push((arrived.link.clone(), clips.first().and_then(words)));
                }
                session = arrived;
            }
        }
        let is_stated = |words: &Option<String>| {
            words.as_ref().is_some_and(|it| it.starts_with("This is a new run, "))
        };
        let unstated = openings.iter().filter(|(_, words)| !is_stated(words));
        unstated.map(|(link, words)| format!("{link}: {words:?}")).collect()
    });
}

#[test]
fn routine_heartbeats_and_repeats_give_way_to_what_happens() {
    let (clips, end) = watch(&at("failure-detector?chapter=2&at=42"), Action::Play(Play::NextPart));
    let moves = clips.iter().filter_map(Session::clip).filter(|clip| clip.kind == Kind::Move);
    assert!(moves.map(|clip| clip.to).eq([end.cursor()]));
    // The coordinator restarts amid the participants' retries.
    let (clips, end) = watch(&at("2pc?chapter=3&at=12"), Action::Play(Play::NextPart));
    let restart = (13..end.cursor()).find(|at| end.trace.fault_kind(*at).is_some()).unwrap();
    assert!(
        clips
            .iter()
            .any(|it| it.cursor() == restart && it.transport.fast_forward_label().is_none())
    );
}

#[test]
fn the_silence_grows_at_one_speed() {
    let (clips, end) = watch(&at("failure-detector?at=74"), Action::Play(Play::NextPart));
    assert_eq!(end.story().part().unwrap().id, "sure-enough");
    let time = |event: u32| end.trace.record(event).time.0 as f64;
    let waits = clips.iter().filter_map(Session::clip).filter(|clip| clip.kind == Kind::Wait);
    let speeds: Vec<f64> = waits.map(|it| (time(it.to) - time(it.from)) / it.ms()).collect();
    assert!(speeds.len() > 1 && speeds.iter().all(|it| (it / speeds[0] - 1.0).abs() < 0.01));
}

#[test]
fn only_an_unchanged_run_says_what_it_fast_forwards() {
    let duel = "paxos?skip=all&do=100ms.propose.M.gold~130ms.propose.T.purple";
    for (rest, label) in [
        ("", "Fast forward: the robots outbid each other until Mia's gives up"),
        ("&n=5&note=chapter.3", "Fast forward"),
    ] {
        let mut session = at(&format!("{duel}{rest}"));
        let mut labels = Vec::new();
        while !session.story().ends_chapter() {
            let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
            // A further run is never a changed one.
            let own = clips.iter().filter(|it| !it.story().is_further_run());
            labels.extend(own.filter_map(|it| it.transport.fast_forward_label().map(String::from)));
            session = arrived;
        }
        assert!(labels.iter().any(|it| it == label), "{labels:?}");
        assert!(labels.iter().all(|it| it == label || it == "Fast forward"), "{labels:?}");
    }
}

#[test]
fn with_reduced_motion_each_move_is_a_still_picture() {
    let viewing = ViewOptions { reduces_motion: true, ..LAPTOP };
    let start = at("failure-detector");
    let (clips, _) = watch_in(viewing, &start, Action::Play(Play::NextPart));
    assert!(clips.len() > 1 && total_ms(&clips) <= WAY_MAX_MS);
    for session in clips {
        let target = session.inspector().scene(Room::Wide).unwrap();
        let first = session.playback().clip_frame(
            &start.inspector().scene(Room::Wide).unwrap(),
            &target,
            0.01,
        );
        assert!(
            session.transport.clip_ms() >= 700.0
                && first.items_back_to_front() == target.items_back_to_front()
        );
    }
}

#[test]
fn words_about_an_arrival_wait_until_the_message_has_landed() {
    for link in ["vector-clock?chapter=2&part=3", "2pc?chapter=2&part=3", "quorum?chapter=2&part=3"]
    {
        let (mut count, mut earlier) = (0, None);
        let mut session = at(link);
        for _ in 0..3 {
            let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
            for clip in clips.iter().filter_map(Session::clip) {
                if let Some(approach) = &clip.approach {
                    count += 1;
                    assert!(approach.subtitle.is_none() || approach.subtitle == earlier, "{link}");
                    assert_eq!(clip.subtitle_at(0.0), approach.subtitle.as_deref());
                    assert_eq!(clip.subtitle_at(1.0), clip.subtitle.as_deref());
                }
                if clip.approach.as_ref().is_none_or(|it| it.ms < clip.ms()) {
                    earlier.clone_from(&clip.subtitle);
                }
            }
            session = arrived;
        }
        assert!(count > 0, "{link}");
    }
}
