//! Checks that the subtitles and the frames of the bank, the clinics and the likes agree with the
//! events that they show.

use super::rules::{Frame, labels};
use super::ways::{frames, words};
use super::*;
use lesson::draw::Geometry;
use lesson::run::trace::RecordKind;
use session::Play;
use session::clip::Kind;
use view::narration::Table;

/// Returns the frames of the way that starts at `link`.
fn film(link: &str, viewing: ViewOptions) -> Vec<Frame> {
    let start = at(link);
    frames(
        &start,
        &watch_in(viewing, &start, Action::Play(Play::NextPart)).0,
        viewing.room.unwrap(),
    )
    .unwrap()
}

/// Plays the chapter's own run. Returns its subtitles, and the session at its last part.
fn subtitles(link: &str) -> (Vec<String>, Session) {
    let (mut session, mut all) = (at(link), Vec::new());
    while !is_over(&session) && !session.story().has_next_part_elsewhere() {
        let (clips, arrived) = watch(&session, Action::Play(Play::NextPart));
        all.extend(clips.iter().filter_map(words));
        session = arrived;
    }
    (all, session)
}

fn texts(scene: &Scene, key: &str) -> Vec<String> {
    scene.item(key).into_iter().flat_map(Item::texts).map(|it| it.content.clone()).collect()
}

fn shows(scene: &Scene, key: &str, text: &str) -> bool {
    texts(scene, key).iter().any(|it| it.contains(text))
}

#[test]
fn a_late_reply_is_called_stale_only_if_its_own_sender_gets_the_repair() {
    let mut kinds = Vec::new();
    for link in ["quorum?chapter=2", "quorum?chapter=2&r=1&w=1", "quorum?chapter=2&w=1"] {
        let trace = at(link).trace;
        let table = Table::of(&trace);
        for (event, record) in (0..).zip(&trace.records) {
            let has_fact = |id: &str| record.notes.iter().any(|note| note.fact_id == id);
            if !has_fact("repairs") || has_fact("answered") {
                continue;
            }
            let sender = trace.messages[record.message.unwrap() as usize].name.from;
            let is_stale =
                record.sent.iter().any(|id| trace.messages[*id as usize].name.to == sender);
            let words = table.row(&trace, event).subtitle(&trace, &[event]);
            assert!(
                words.contains(if is_stale { "is stale" } else { "is newer" }),
                "{link}: {words}"
            );
            kinds.push(is_stale);
        }
    }
    assert!(kinds.contains(&true) && kinds.contains(&false));
}

#[test]
fn a_transfer_stays_only_in_a_log_that_has_it() {
    for (rest, is_empty) in
        [("off=commit-point&do=40ms.crash.C~200ms.restart.C", true), ("do=48ms.crash.C", false)]
    {
        let (_, end) = subtitles(&format!("2pc?chapter=2&{rest}"));
        let scene = end.inspector().scene(Room::Wide).unwrap();
        assert_eq!(shows(&scene, "coordinator", "nothing on disk"), is_empty, "{rest}");
        assert_eq!(end.story().printed_story().contains("open in its log"), !is_empty, "{rest}");
    }
}

#[test]
fn the_total_changes_in_the_same_frame_as_the_balance() {
    let mut uneven = 0;
    for Frame { scene, ms, .. } in film("2pc?chapter=2&part=6", LAPTOP) {
        let is_even = shows(&scene, "bank-1", "$2,500") == shows(&scene, "bank-2", "$2,500");
        assert_eq!(shows(&scene, "total", "as before"), is_even, "at {ms} ms");
        uneven += usize::from(!is_even);
    }
    assert!(uneven > 0);
}

#[test]
fn the_count_of_running_clinics_changes_in_the_same_frame_as_they_crash() {
    let mut counts = Vec::new();
    for Frame { scene, ms, .. } in film("quorum?chapter=3&do=7ms.crash.B&part=2", LAPTOP) {
        let clinics = scene.items.iter().filter(|item| item.key.starts_with("clinic-"));
        let up = clinics.filter(|item| !shows(&scene, &item.key, "crashed")).count();
        for label in texts(&scene, "result-0").iter().filter(|it| it.contains(" up")) {
            assert!(label.starts_with(&format!("{up} up")), "{label} at {ms} ms");
            counts.push(up);
        }
    }
    assert!(counts.contains(&2) && counts.contains(&1));
}

#[test]
fn the_timeout_drains_to_zero_before_the_write_fails() {
    for (link, viewing) in [
        ("quorum?chapter=3&part=2", LAPTOP),
        ("quorum?chapter=3&part=2", PHONE),
        ("quorum?chapter=2&part=8", LAPTOP),
    ] {
        let share = |frame: &Frame| {
            let mut children = frame.scene.items.iter().flat_map(|item| &item.children);
            let bar = children.find(|it| it.key == "timeout")?;
            let Geometry::Rect(filled, _) = bar.shapes[1].geometry else { return None };
            Some(filled.width / bar.bounds.width)
        };
        let frames = film(link, viewing);
        let has_failed = |it: &&Frame| shows(&it.scene, "writer-speech", "Was it saved?");
        let shares: Vec<f64> =
            frames.iter().take_while(|it| !has_failed(it)).filter_map(share).collect();
        let steps = shares.windows(2).map(|pair| pair[0] - pair[1]);
        assert!(shares[0] > 0.7 && shares[shares.len() - 1] < 0.01, "{link}: {shares:?}");
        assert!(steps.into_iter().all(|it| (-0.001..0.2).contains(&it)), "{link}: {shares:?}");
    }
}

#[test]
fn the_overlap_has_a_sentence_of_its_own() {
    let start = at("quorum?chapter=2&part=6");
    let (clips, end) = watch(&start, Action::Play(Play::NextPart));
    assert_eq!(end.story().part().unwrap().id, "quorums-overlap");
    assert!(clips.iter().all(|it| words(it).is_some_and(|it| it.contains("share a clinic"))));
}

#[test]
fn a_subtitle_says_that_the_majority_is_missing_exactly_if_it_is() {
    for (crashes, is_missing) in [
        ("31ms.crash.C~32ms.crash.N4", true),
        ("30ms.crash.N3~30ms.crash.N4", true),
        ("31ms.crash.C", false),
    ] {
        let (all, _) = subtitles(&format!("2pc?chapter=2&coordinators=3&do={crashes}"));
        let says_so = all.iter().any(|it| it.contains("majority") && it.contains("too few"));
        assert_eq!(says_so, is_missing, "{crashes}: {all:?}");
    }
}

#[test]
fn the_labels_of_a_takeover_do_not_pile_up() {
    for viewing in [LAPTOP, PHONE] {
        for Frame { scene, ms, .. } in film("2pc?chapter=3&part=4", viewing) {
            assert!(labels(&scene).count() <= 4, "at {ms} ms");
        }
    }
}

#[test]
fn a_closing_run_starts_with_its_words_and_then_plays_its_difference() {
    for (link, kind) in [
        ("vector-clock?chapter=3&part=4", RecordKind::Deliver),
        ("2pc?chapter=3&part=7", RecordKind::Deliver),
        ("quorum?chapter=2&part=8", RecordKind::Lost),
    ] {
        let (clips, end) = watch(&at(link), Action::Play(Play::NextPart));
        assert!(end.story().is_further_run() && words(&clips[0]).is_some(), "{link}");
        let mut all = clips.iter().filter_map(Session::clip).skip(1);
        let first = all.find(|clip| clip.kind != Kind::Wait).unwrap();
        assert!(first.kind != Kind::FastForward && first.from > 0, "{link}");
        assert_eq!(end.trace.record(first.from + 1).kind, kind, "{link}");
    }
}

#[test]
fn the_story_tells_the_write_that_a_read_returns() {
    let session = at("quorum?n=3&r=2&w=2&latency=constant&skip=all&do=0.drop.A-B.1\
                      ~5ms.write.A.latex~30ms.crash.C~40ms.write.A.iodine~80ms.read.B");
    let mut texts = session.trace.parts.iter().map(|part| &part.text);
    let first = texts.find(|text| text.contains("iodine")).unwrap();
    assert!(first.contains("Clinic A"), "{first}");
}
