//! The default story: what it tells, how short it is, and what the ways to merge make of it.

use super::{VectorClocks, badges, events, keeps_its_promises, run, shown};
use crate::lesson::{Cell, Lesson, Picture};
use crate::patterns::testing::metric;
use crate::patterns::vector_clock::text;
use crate::run::trace::Trace;
use crate::sim::NodeId;

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    assert!(trace.records.len() <= 40, "{} events", trace.records.len());
    let came = trace.beats.iter().filter(|part| part.at.is_some());
    let ids: Vec<&str> = came.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "post",
            "like",
            "apart",
            "sends",
            "clock",
            "merge",
            "newer",
            "everywhere",
            "again",
            "known",
        ]
    );
    let at = |event: u32| -> Vec<(String, String)> {
        let cards = trace.stage().cards(event);
        cards.iter().map(|card| (card.badge.clone(), card.line.clone())).collect()
    };
    let pair = |badge: &str, line: &str| (badge.to_string(), line.to_string());
    assert_eq!(at(0), [pair("[0, 0]", "0 likes"), pair("[0, 0]", "0 likes")]);
    assert_eq!(at(2), [pair("[1, 0]", "1 like"), pair("[0, 1]", "1 like")]);
    assert_eq!(at(trace.last()), [pair("[1, 1]", "2 likes"), pair("[1, 1]", "2 likes")]);
    keeps_its_promises(&trace);
}

#[test]
fn predictions_are_settled_by_the_run() {
    for (query, expected) in [
        ("", [2, 1, 0]),
        ("merge=set-of-users", [2, 1, 0]),
        ("merge=last-writer-wins", [2, 0, 0]),
        ("merge=add", [2, 2, 0]),
    ] {
        let trace = run(query);
        let puzzles = trace.beats.iter().filter_map(|beat| beat.predict.as_ref());
        let answers: Vec<usize> =
            puzzles.filter_map(|puzzle| puzzle.answer.map(|(option, _)| option)).collect();
        assert_eq!(answers, expected, "{query}");
    }
}

/// What was asked in this run, and what answered it: the option, and the event.
fn asked(trace: &Trace) -> Vec<(&'static str, Option<(usize, u32)>)> {
    let told = trace.beats.iter().filter(|part| part.at.is_some());
    told.filter_map(|part| Some((part.name, part.predict.as_ref()?.answer))).collect()
}

#[test]
fn a_prediction_is_settled_by_what_it_asks_about() {
    // The second state is not the first once more: nothing is asked about that.
    let newer = "skip=all&do=10ms.like.S1.B~30ms.sync.S1~60ms.like.S2.C~70ms.sync.S2";
    assert_eq!(asked(&run(newer)), []);
    // Then it comes again, and only that answers; the new like before it does not.
    let again = format!("{newer}~90ms.sync.S2~91ms.like.S1.B");
    let trace = run(&format!("{again}&gossip=off&merge=add"));
    let [(_, Some((0, at)))] = asked(&trace)[..] else { panic!("{:?}", asked(&trace)) };
    let message = trace.record(at).message.expect("a message answers");
    assert!(trace.letters[message as usize].label.starts_with("STATE [1, 1]"), "{at}");
    // Server 3 sends first. Its copy is asked about if it has a like, and only that copy answers.
    for (like, questions) in [("", 0), ("~14ms.like.S3.D", 1)] {
        let trace = run(&format!(
            "servers=3&users=4&topology=line&gossip=off&skip=all&do=10ms.like.S1.B~\
             12ms.like.S2.C{like}~30ms.sync.S3~60ms.sync.S1"
        ));
        let all = asked(&trace);
        assert_eq!(all.len(), questions, "{all:?}");
        for (part, answer) in all {
            let (option, at) = answer.expect("answered");
            let message = trace.record(at).message.expect("a message answers");
            let from = trace.letters[message as usize].name.from;
            assert_eq!((part, option, from), ("sends", 2, NodeId(2)));
        }
    }
}

/// What a run does not answer is not asked.
#[test]
fn what_ifs_answer_what_they_ask() {
    let mut open = Vec::new();
    for preset in VectorClocks::presets() {
        let unanswered = asked(&run(preset.link)).into_iter().filter(|one| one.1.is_none());
        open.extend(unanswered.map(|(question, _)| (preset.title, question)));
    }
    assert!(open.is_empty(), "{open:?}");
}

/// A message brings a version and a vector clock. What is told of it keeps the two apart, and says
/// what comparing the versions has shown: an answer may be judged by it.
#[test]
fn versions_and_clocks_are_told_apart() {
    let told = |query: &str| {
        let trace = run(query);
        let part = trace.beats.iter().find(|part| part.name == "clock" && part.at.is_some());
        part.map(|part| part.text.clone()).unwrap_or_else(|| panic!("{query}: not told"))
    };
    let text = told("");
    for vector in ["[1, 0]", "[0, 1]", "[2, 0]", "[2, 2]"] {
        assert!(text.contains(vector), "{vector}: {text}");
    }
    for servers in 2..=6 {
        let text = told(&format!(
            "servers={servers}&topology=line&gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~\
             30ms.sync.S1"
        ));
        assert!(text.chars().count() <= 280, "{servers} servers: {text}");
    }
}

/// The setting says how many users the story has. Whoever else is named is one more.
#[test]
fn a_like_of_a_user_beyond_the_story_counts() {
    let acts = "10ms.like.S1.B~12ms.like.S1.H~14ms.like.S2.Zoe~30ms.sync.S1~60ms.sync.S2";
    for merge in ["per-slot-max", "set-of-users"] {
        for users in [2, 8] {
            let trace = run(&format!("merge={merge}&users={users}&skip=all&do={acts}"));
            assert_eq!(shown(&trace), ["3 likes", "3 likes"], "{merge}, {users} users");
            keeps_its_promises(&trace);
        }
    }
}

/// Where a merge loses a like, its event does not say that the two were merged.
#[test]
fn an_event_says_what_became_of_two_concurrent_copies() {
    let said = |query: &str| {
        let trace = run(query);
        let at = events(&trace, "finds-concurrent")[0];
        trace.record(at).notes[0].text.clone()
    };
    assert!(said("").contains("merges"));
    for query in ["merge=last-writer-wins", "mistake=overwrite"] {
        let text = said(query);
        assert!(!text.contains("merges"), "{query}: {text}");
    }
}

/// The same events, four ways to merge: 1, 2, 2 or 3 likes.
#[test]
fn ways_to_merge_run_on_the_same_luck() {
    for seed in 1..=20 {
        let run = |merge: &str| run(&format!("merge={merge}&seed={seed}"));
        let [right, set] = ["per-slot-max", "set-of-users"].map(run);
        let [last, add] = ["last-writer-wins", "add"].map(run);
        let times = |trace: &Trace| -> Vec<_> {
            trace.records.iter().map(|record| (record.time, record.kind, record.node)).collect()
        };
        for other in [&set, &last, &add] {
            assert_eq!(times(&right), times(other), "seed {seed}");
            assert_eq!(badges(&right), badges(other), "seed {seed}");
        }
        assert_eq!(shown(&right), ["2 likes", "2 likes"]);
        assert_eq!(shown(&set), ["2 likes", "2 likes"]);
        assert_eq!(shown(&last), ["1 like", "1 like"]);
        assert_eq!(shown(&add), ["3 likes", "2 likes"]);
    }
}

#[test]
fn the_card_shows_the_likes_and_both_vectors() {
    let trace = run("merge=set-of-users");
    let card = &trace.stage().cards(trace.last())[0];
    let row = |name: &str| card.rows.iter().find(|row| row.name == name).expect("a row");
    assert_eq!(row(text::card::POST).value, text::card::THE_POST);
    assert_eq!(row(text::card::LIKES).value, "2");
    assert_eq!(row(text::card::LIKED_BY).value, "B, C");
    let cells = |cells: &[Cell]| -> Vec<(String, String)> {
        cells.iter().map(|cell| (cell.label.clone(), cell.value.clone())).collect()
    };
    let expected = [("S1", "1"), ("S2", "1")].map(|(k, v)| (k.to_string(), v.to_string()));
    assert_eq!(cells(&row(text::card::VERSION).cells), expected);
    // On the stage are the version and the likes; the cells of the card are the vector clock.
    assert_eq!((card.badge.as_str(), card.line.as_str()), ("[1, 1]", "2 likes"));
    assert_eq!(card.picture, Some(Picture::Likes { count: 2 }));
    assert_eq!(cells(&card.cells), cells(&row(text::card::CLOCK).cells));
    // Server 1 had five events: a like, two syncs, and two receipts besides Server 2's state.
    let own: u32 =
        trace.records.iter().filter(|r| r.node.is_some_and(|id| id.0 == 0)).count() as u32;
    assert_eq!(row(text::card::CLOCK).cells[0].value, own.to_string());
}

#[test]
fn likes_cost_no_message_delay_and_each_click_is_an_operation() {
    let trace = run("");
    assert_eq!((trace.costs.operations, trace.costs.message_delays), (2, 0));
    assert_eq!(trace.costs.messages, 6, "three states, each answered");
    let twice = run("skip=all&do=10ms.double.S1.B~20ms.unlike.S2.B");
    assert_eq!(twice.costs.operations, 3);
    assert_eq!(metric(&twice, "likes_due"), Some(1.0));
    let set = run("merge=set-of-users&skip=all&do=10ms.like.S1.B~20ms.unlike.S2.B~30ms.sync.S1");
    assert_eq!(set.costs.operations, 1, "Server 2 knows of no like to take back");
    assert_eq!(shown(&set), ["1 like", "1 like"]);
    assert_eq!(events(&set, "nothing-to-undo").len(), 1);
}

/// The question is about one reply and is settled where that comes first, wherever else it has
/// been shown by then: at Server 1, which has what it answers, before Server 3 as often as not.
#[test]
fn a_reply_is_settled_where_it_comes_first() {
    let answer = |query: &str| {
        let trace = run(query);
        let beat = trace.beats.iter().find(|part| part.name == "overtakes").expect("listed");
        let puzzle = beat.predict.as_ref().unwrap_or_else(|| panic!("{query}: nothing asked"));
        puzzle.answer.map(|(option, _)| option)
    };
    let story = "servers=3&gossip=off&skip=all";
    let acts = "0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~30ms.comment.S2.C.To the lake!";
    for seed in 0..12 {
        let on = format!("{story}&seed={seed}&do={acts}");
        assert_eq!(answer(&on), Some(1), "{on}");
        assert_eq!(answer(&format!("causal=off&{on}")), Some(0), "{on}");
        // What it answers is there in time after all, though not when it is written.
        let mended = on.replace("80ms", "25ms");
        assert_eq!(answer(&format!("{mended}~0.delay.S2-S3.1.60ms")), Some(2), "{mended}");
    }
}

/// Whoever has predicted otherwise can see a run in which that answer is the right one.
#[test]
fn a_question_has_its_other_answers_elsewhere() {
    crate::patterns::testing::answers_are_elsewhere::<VectorClocks>();
}
