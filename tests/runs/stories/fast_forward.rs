//! Checks the released pace of `Action::Tick` and `Session::gap_ms`. The page's is in `playback/`.

use super::open;
use patternscope::draw::Room;
use patternscope::link::Link;
use patternscope::session::{Action, Session};
use test_catalog::{catalog, is_example};

const WAY_MAX_MS: f64 = 15_000.0;
/// The parts of Raft's story whose ways have too little repetition for that limit, with their own.
const LONGER_WAYS: [(&str, f64); 2] = [("through-the-log", 22_500.0), ("same-state", 20_500.0)];
const DUEL: &str = "paxos?skip=all&do=100ms.propose.M.gold~130ms.propose.T.purple";

/// Presses Next. Returns each picture of the playback at 1×, and the session on arrival.
fn play(start: &Session) -> (Vec<Session>, Session) {
    let catalog = catalog();
    let mut frames = Vec::new();
    let mut session = start.update(&catalog, Action::Onward).update(&catalog, Action::Speed(100));
    while session.playing {
        let next = session.update(&catalog, Action::Tick);
        frames.push(std::mem::replace(&mut session, next));
    }
    (frames, session)
}

fn duration_ms(frames: &[Session]) -> f64 {
    frames.iter().map(Session::gap_ms).sum::<f64>().round()
}

/// Reads a chapter to its end. Returns the id of each later part, with the pictures on its way.
fn ways(link: Link) -> Vec<(&'static str, Vec<Session>)> {
    let mut session = open(link);
    let mut all = Vec::new();
    while !session.ends_chapter() {
        let (frames, arrived) = play(&session);
        all.push((arrived.part().unwrap().id, frames));
        session = arrived;
    }
    all
}

#[test]
fn no_part_of_an_unchanged_chapter_plays_for_more_than_15_seconds() {
    let mut long = Vec::new();
    for lesson in catalog().iter().filter(|lesson| !is_example(lesson.about().name)) {
        let pattern = lesson.about().name;
        let story = lesson.story().unwrap();
        let all: Vec<_> = story.chapters().iter().flat_map(|it| ways(it.link(pattern))).collect();
        for (id, frames) in &all {
            let ms = duration_ms(frames);
            let limit = LONGER_WAYS.iter().find(|it| it.0 == *id).map_or(WAY_MAX_MS, |it| it.1);
            long.extend((ms > limit).then(|| format!("{pattern} {id}: {ms:.0} ms")));
        }
        for (id, events, _) in story.released_repetitions() {
            let (_, frames) = all.iter().find(|(part, _)| part == id).expect(id);
            let is_on_the_way =
                frames[0].cursor <= events.start && events.end <= frames[0].next_stop();
            assert!(is_on_the_way, "{pattern} {id}");
        }
    }
    assert_eq!(long, [""; 0]);
}

#[test]
fn the_duel_passes_in_3_seconds_under_a_true_label() {
    let start = open(Link::parse(&format!("{DUEL}&at=38")));
    let (frames, end) = play(&start);
    let (fast, usual): (Vec<_>, Vec<_>) = frames.into_iter().partition(Session::is_fast_forwarding);
    assert_eq!(duration_ms(&fast), 3_000.0);
    assert!(usual.iter().map(|frame| frame.cursor).eq(135..end.cursor));
    assert!(fast.iter().all(|frame| frame.scene(Room::Wide).unwrap().capsules.is_empty()));
    assert_eq!(fast[0].fast_forward_label().unwrap(), "Fast forward: ballots 4 to 11 fail too");
    let notes = start.trace.records[38..=135].iter().flat_map(|record| &record.notes);
    let failed: String = notes.filter(|it| it.fact == "abandoned").map(|it| &*it.text).collect();
    assert!((4..=11).all(|ballot| failed.contains(&format!("ballot {ballot}."))), "{failed}");
}

#[test]
fn a_step_a_pause_and_a_note_get_their_events_and_a_jump_plays_on() {
    let catalog = catalog();
    let (frames, _) = play(&open(Link::parse(&format!("{DUEL}&at=38"))));
    assert_eq!(frames[0].update(&catalog, Action::Step(1)).cursor, 39);
    assert!(!frames[1].update(&catalog, Action::TogglePlay).is_fast_forwarding());
    let jumped = frames[0].update(&catalog, Action::Jump);
    assert_eq!((jumped.cursor, jumped.playing), (135, true));
    assert_eq!(play(&open(Link::parse(&format!("{DUEL}&note=51.Look&at=38")))).1.cursor, 51);
}

#[test]
fn a_long_way_through_a_changed_chapter_is_fast_forwarded_without_a_claim() {
    for link in [
        format!("{DUEL}~0.crash.A&note=chapter.3"),
        format!("{DUEL}&n=5&note=chapter.3"),
        "paxos?do=200ms.crash.A~200ms.crash.B&note=chapter.2".to_string(),
    ] {
        let all = ways(Link::parse(&link));
        let (_, frames) =
            all.iter().rfind(|(_, it)| it.iter().any(Session::is_fast_forwarding)).expect(&link);
        assert!(duration_ms(frames) <= WAY_MAX_MS, "{link}");
        let mut labels = frames.iter().filter_map(Session::fast_forward_label);
        assert!(labels.all(|label| label == "Fast forward to the next part"), "{link}");
    }
}
