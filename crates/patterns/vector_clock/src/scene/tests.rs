//! Checks that the run and the scenes of each chapter match that chapter's text.

use crate::VectorClocks;
use crate::engine::message::Note;
use crate::story::chapters::STORY;
use lesson::SceneOptions;
use lesson::draw::{Color, Item, Room, Scene};
use sim::{NodeId, VectorClock};
use testing::{notes, run, scenes};
use view::stage;

/// Returns the scene that is shown with the story part `id`.
fn part(id: &str, room: Room) -> Scene {
    let chapters = STORY.storyboard().chapters;
    let mut parts = chapters.iter().flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction =
        SceneOptions { cues: [chapter.cues, part.cues].concat(), ..SceneOptions::default() };
    let (query, event) = scenes::moment(chapter, part);
    stage::scene(&run::<VectorClocks>(query), event, room, &direction).expect("a scene")
}

fn last(query: &str) -> Scene {
    let trace = run::<VectorClocks>(query);
    stage::scene(&trace, trace.last(), Room::Wide, &SceneOptions::default()).expect("a scene")
}

/// Finds the item `key` and returns the texts of its visible children whose keys start with
/// `prefix`.
fn texts(scene: &Scene, key: &str, prefix: &str) -> Vec<String> {
    let children = scene.item(key).expect("an item").children.iter();
    let chosen = children.filter(|child| child.key.starts_with(prefix) && child.opacity > 0.0);
    chosen.flat_map(Item::texts).map(|text| text.content.replace('\u{a0}', " ")).collect()
}

fn counts(scene: &Scene) -> [String; 2] {
    ["phone-1", "phone-2"]
        .map(|key| texts(scene, key, "count")[0].replace(" likes", "").replace(" like", ""))
}

fn clocks(scene: &Scene) -> [String; 2] {
    ["server-1", "server-2"].map(|key| texts(scene, key, "entry").join(" "))
}

#[test]
fn every_part_shows_the_counts_clocks_and_verdict_that_its_text_states() {
    for (id, shown, entries, verdict) in [
        ("two-servers", ["0", "0"], ["", ""], ""),
        ("two-likes", ["1", "1"], ["", ""], ""),
        ("later-write", ["1", "1"], ["", ""], ""),
        ("lost-like", ["1", "1"], ["", ""], ""),
        ("counters", ["0", "0"], ["0 0", "0 0"], ""),
        ("own-entry", ["1", "0"], ["1 0", "0 0"], ""),
        ("other-entry", ["1", "1"], ["1 0", "0 1"], ""),
        ("travels", ["1", "1"], ["1 0", "0 1"], ""),
        ("compare", ["1", "1"], ["1 0", "0 1"], "concurrent"),
        ("maximum", ["1", "2"], ["1 0", "1 1"], "concurrent"),
        ("catch-up", ["2", "2"], ["1 1", "1 1"], "newer"),
        ("repeat", ["2", "2"], ["1 1", "1 1"], "equal"),
        ("add-totals", ["0", "0"], ["0 0", "0 0"], ""),
        ("shared-like", ["1", "1"], ["1 0", "1 0"], ""),
        ("two-more", ["2", "2"], ["2 0", "1 1"], ""),
        ("counted-twice", ["2", "4"], ["2 0", "2 1"], "concurrent"),
        ("safe-merge", ["2", "3"], ["2 0", "2 1"], "concurrent"),
    ] {
        for room in Room::ALL {
            let scene = part(id, room);
            assert_eq!(counts(&scene), shown, "{id}");
            assert_eq!(clocks(&scene), entries, "{id}");
            let drawn_verdict =
                scene.item("inset").map(|_| texts(&scene, "inset", "verdict").concat());
            assert_eq!(drawn_verdict.unwrap_or_default(), verdict, "{id}");
        }
    }
}

#[test]
fn the_earlier_write_is_overwritten_and_no_vector_is_shown() {
    let scene = part("lost-like", Room::Wide);
    assert_eq!(texts(&scene, "inset", "like-0"), ["Server 1", "10 ms", "B", "overwritten"]);
    assert_eq!(texts(&scene, "inset", "like-1"), ["Server 2", "12 ms", "C", "kept"]);
    assert!(scene.capsules[0].content.trailing_cells.is_empty() && !scene.summary.contains('['));
}

#[test]
fn adding_counts_the_shared_like_twice_and_the_maximum_counts_it_once() {
    let (added, safe) = (part("counted-twice", Room::Wide), part("safe-merge", Room::Wide));
    assert_eq!(texts(&added, "inset", "like-"), ["D", "B", "D", "C"]);
    assert_eq!(texts(&added, "inset", "result"), ["4 likes"]);
    assert_eq!(texts(&safe, "inset", "like-"), ["D", "B", "C"]);
    assert_eq!(texts(&safe, "inset", "result"), ["3 likes"]);
    let offered = STORY.storyboard().chapters[2].parts.last().expect("a part").run_buttons[0].1;
    assert_eq!(counts(&last(offered)), ["3", "3"]);
}

#[test]
fn the_verdict_is_neutral_at_each_question_and_colored_at_the_end() {
    for (id, color) in [
        ("two-likes", Color::MutedText),
        ("later-write", Color::MutedText),
        ("travels", Color::MutedText),
        ("two-more", Color::MutedText),
        ("lost-like", Color::Bad),
        ("repeat", Color::Answer),
        ("counted-twice", Color::Bad),
    ] {
        assert_eq!(part(id, Room::Wide).verdict_line.expect("a verdict").1, color, "{id}");
    }
    let (text, _) = last("servers=6&users=8").verdict_line.expect("a verdict");
    assert!(text.chars().count() <= super::status_line::VERDICT_MAX, "{text}");
}

#[test]
fn the_event_clocks_match_the_more_detail_text() {
    let first = notes::<VectorClocks>("").into_iter().find_map(|(.., note)| match note {
        Note::Compared(comparison) => Some([comparison.stamp, comparison.events]),
        _ => None,
    });
    assert_eq!(
        first,
        Some([[2, 0], [2, 2]].map(|counts: [u64; 2]| VectorClock::from(&counts[..])))
    );
}

#[test]
fn a_reply_without_its_comment_waits_or_is_marked_as_early() {
    let script = "servers=3&gossip=off&skip=all&do=0.drop.S1-S3.1~10ms.comment.S1.B.Where to?~\
                  30ms.comment.S2.C.To the lake!";
    for (causal, state) in [("on", "waiting"), ("off", "too early")] {
        let trace = run::<VectorClocks>(&format!("causal={causal}&{script}"));
        let event = (0..=trace.last()).rfind(|it| trace.record(*it).node == Some(NodeId(2)));
        let scene =
            stage::scene(&trace, event.expect("an event"), Room::Wide, &SceneOptions::default());
        assert_eq!(
            texts(&scene.expect("a scene"), "inset", "comment-"),
            [state, "C: To the lake!"]
        );
    }
}

#[test]
fn every_number_of_servers_has_a_scene_in_every_room() {
    for servers in 2..=6 {
        let trace = run::<VectorClocks>(&format!("servers={servers}&users=8"));
        for room in Room::ALL {
            let scene = stage::scene(&trace, 12, room, &SceneOptions::default()).expect("a scene");
            assert_eq!(scene.layout_problems(), [""; 0], "{servers} servers in {room:?}");
            assert_eq!(texts(&scene, "server-1", "entry").len(), servers, "{room:?}");
        }
    }
}

#[test]
fn the_last_write_has_its_timestamp_beside_every_vector() {
    for (servers, room) in (2..=6).flat_map(|servers| Room::ALL.map(|room| (servers, room))) {
        let trace = run::<VectorClocks>(&format!("servers={servers}&merge=last-writer-wins"));
        let is_arrival = |it: &u32| {
            let record = trace.record(*it);
            record.node == Some(NodeId(1)) && record.message.is_some()
        };
        let event = (0..=trace.last()).find(is_arrival).expect("an arrival");
        let scene = stage::scene(&trace, event, room, &SceneOptions::default()).expect("a scene");
        assert_eq!(scene.layout_problems(), [""; 0], "{servers} servers in {room:?}");
        for (key, time) in [("server-1", "at 10 ms"), ("server-2", "at 12 ms")] {
            assert!(texts(&scene, key, "time").concat().ends_with(time), "{key} in {room:?}");
            assert_eq!(texts(&scene, key, "entry").len(), servers);
        }
        if scene.item("inset").is_some() {
            assert_eq!(texts(&scene, "inset", "time"), ["at 10 ms", "at 12 ms"], "{room:?}");
        }
    }
    assert_eq!(texts(&last(""), "server-1", "time"), [""; 0]);
}

#[test]
fn a_wrong_timestamp_is_shown_as_its_server_wrote_it() {
    let trace = run::<VectorClocks>("merge=last-writer-wins&do=1ms.clock.S1.3600s,100%");
    for room in Room::ALL {
        let scene = stage::scene(&trace, 5, room, &SceneOptions::default()).expect("a scene");
        assert_eq!(scene.layout_problems(), [""; 0], "{room:?}");
        assert!(texts(&scene, "inset", "time-0").concat().contains("3600"), "{room:?}");
    }
}

#[test]
fn a_user_stays_in_the_scene_when_another_likes_on_the_same_server() {
    let trace = run::<VectorClocks>("servers=3&users=5&merge=last-writer-wins");
    for (room, expected) in [
        (Room::Wide, &["User B", "User E", "User C", "User D"][..]),
        (Room::Presenting, &["B, E", "User C", "User D"]),
    ] {
        let scene = stage::scene(&trace, 6, room, &SceneOptions::default()).expect("a scene");
        let users = scene.items.iter().filter(|item| item.key.starts_with("user-"));
        let names: Vec<&str> = users.flat_map(Item::texts).map(|it| it.content.as_str()).collect();
        assert_eq!(names, expected);
    }
}

#[test]
fn the_first_chapter_shows_no_vector_with_any_number_of_servers() {
    let chapter = &STORY.storyboard().chapters[0];
    let direction = SceneOptions { cues: chapter.cues.to_vec(), ..SceneOptions::default() };
    for (servers, room) in (2..=6).flat_map(|servers| Room::ALL.map(|room| (servers, room))) {
        let trace = run::<VectorClocks>(&format!("servers={servers}&{}", chapter.query));
        let scene = stage::scene(&trace, trace.last(), room, &direction).expect("a scene");
        assert_eq!(scene.layout_problems(), [""; 0], "{servers} servers in {room:?}");
        assert_eq!(texts(&scene, "server-1", "entry"), [""; 0]);
        assert_eq!(texts(&scene, "server-1", "time"), ["12 ms"]);
    }
}

#[test]
fn servers_show_their_comments_in_place_of_likes_unless_the_run_has_a_like() {
    let script = "latency=constant&skip=all&do=0.delay.S1-S2.1.80ms~10ms.comment.S1.B.Where?";
    let more = "20ms.comment.S1.C.Paris!~30ms.pause.S1~40ms.crash.S2";
    for (servers, room) in (2..=6).flat_map(|servers| Room::ALL.map(|room| (servers, room))) {
        let trace = run::<VectorClocks>(&format!("servers={servers}&{script}~{more}"));
        for event in 0..=trace.last().min(24) {
            let scene =
                stage::scene(&trace, event, room, &SceneOptions::default()).expect("a scene");
            assert_eq!(scene.layout_problems(), [""; 0], "{servers} servers in {room:?}");
            assert_eq!(texts(&scene, "server-1", "entry"), [""; 0]);
            assert!(!scene.summary.contains("like"));
            let (status, _) = scene.verdict_line.expect("a status line");
            assert!(status.contains(" comment") || status == "No server is running", "{status}");
        }
    }
    assert_eq!(texts(&last(script), "server-2", "comments"), ["B: Where?"]);
    let liked = last(&format!("{script}~20ms.like.S1.B"));
    assert_eq!(texts(&liked, "server-1", "entry"), ["1", "0"]);
}

#[test]
fn a_reply_that_was_held_back_says_so_once_it_is_shown() {
    let trace = run::<VectorClocks>(
        "servers=3&latency=constant&gossip=off&skip=all&\
         do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where?~30ms.comment.S2.C.Paris!",
    );
    for room in Room::ALL {
        let scene = stage::scene(&trace, 7, room, &SceneOptions::default()).expect("a scene");
        let rows = texts(&scene, "inset", "comment-");
        assert_eq!(rows, ["shown", "B: Where?", "waited", "C: Paris!"]);
    }
}

#[test]
fn a_double_click_and_an_unlike_without_a_like_are_judged_by_users() {
    use lesson::draw::Color;
    for (clicks, line, color) in [
        ("1ms.double.S1.B", "Servers show 2 likes, not 1", Color::Bad),
        ("1ms.like.S1.C~2ms.unlike.S1.B", "Servers show 0 of 1 like", Color::Bad),
        ("1ms.like.S1.C~2ms.unlike.S1.C", "Servers show 0 likes", Color::Answer),
    ] {
        let scene = last(&format!("gossip=off&skip=all&do={clicks}~30ms.sync.S1"));
        assert_eq!(scene.verdict_line, Some((line.to_string(), color)));
    }
}
