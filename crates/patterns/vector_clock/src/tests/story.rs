//! Tests the default story: its parts, its length, and its outcome under each merge rule.

use super::{VectorClocks, assert_no_violations, badges, events, run, shown};
use crate::engine::message::Body;
use crate::text::cards::wording as words;
use lesson::run::trace::Trace;
use lesson::{Cell, Lesson, Picture};
use sim::NodeId;
use testing::{messages, metric};

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    assert!(trace.records.len() <= 40, "{} events", trace.records.len());
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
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
            "ending",
        ]
    );
    let at = |event: u32| -> Vec<(String, String)> {
        let cards = trace.state_queries().cards(event);
        cards.iter().map(|card| (card.badge.clone(), card.line.clone())).collect()
    };
    let pair = |badge: &str, line: &str| (badge.to_string(), line.to_string());
    assert_eq!(at(0), [pair("[0, 0]", "0 likes"), pair("[0, 0]", "0 likes")]);
    assert_eq!(at(2), [pair("[1, 0]", "1 like"), pair("[0, 1]", "1 like")]);
    assert_eq!(at(trace.last()), [pair("[1, 1]", "2 likes"), pair("[1, 1]", "2 likes")]);
    assert_no_violations(&trace);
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
        let predictions = trace.parts.iter().filter_map(|part| part.question.as_ref());
        let answers: Vec<usize> = predictions
            .filter_map(|prediction| prediction.revealed_answer.map(|(option, _)| option))
            .collect();
        assert_eq!(answers, expected, "{query}");
    }
}

/// Returns the questions asked in a run as (story part, answer). An answer is the index of the
/// correct option and the event that settled it, or `None` if the run does not settle the question.
fn questions_asked(trace: &Trace) -> Vec<(&'static str, Option<(usize, u32)>)> {
    let narrated = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    narrated.filter_map(|part| Some((part.name, part.question.as_ref()?.revealed_answer))).collect()
}

#[test]
fn a_prediction_is_settled_by_what_it_asks_about() {
    // The story asks what happens when a server receives a copy that it already has. Here both
    // syncs carry something new, so nothing is asked.
    let newer = "skip=all&do=10ms.like.S1.B~30ms.sync.S1~60ms.like.S2.C~70ms.sync.S2";
    assert_eq!(questions_asked(&run(newer)), []);
    // Now Server 2 sends the same state again. Server 1 counts a like while that message is in
    // flight. The question must be settled by the message's arrival, not by this like.
    let again = format!("{newer}~90ms.sync.S2~91ms.like.S1.B");
    let query = format!("{again}&gossip=off&merge=add");
    let trace = run(&query);
    let [(_, Some((0, at)))] = questions_asked(&trace)[..] else {
        panic!("{:?}", questions_asked(&trace))
    };
    let message = trace.record(at).message.expect("a message answers");
    let Body::State { feed, .. } = &messages::<VectorClocks>(&query)[message as usize].1.body
    else {
        panic!("event {at} does not deliver a copy of the post")
    };
    assert_eq!(feed.post.clock.to_string(), "[1, 1]");
    // Server 3 sends first. The question about which copy is newer is asked only if Server 3's copy
    // has a like, and only the arrival of that copy settles it.
    for (like, questions) in [("", 0), ("~14ms.like.S3.D", 1)] {
        let trace = run(&format!(
            "servers=3&users=4&topology=line&gossip=off&skip=all&do=10ms.like.S1.B~\
             12ms.like.S2.C{like}~30ms.sync.S3~60ms.sync.S1"
        ));
        let all = questions_asked(&trace);
        assert_eq!(all.len(), questions, "{all:?}");
        for (part, answer) in all {
            let (option, at) = answer.expect("answered");
            let message = trace.record(at).message.expect("a message answers");
            let from = trace.messages[message as usize].name.from;
            assert_eq!((part, option, from), ("sends", 2, NodeId(2)));
        }
    }
}

/// A question that the run does not settle must not be asked.
#[test]
fn experiments_settle_every_question_they_ask() {
    let mut open = Vec::new();
    for experiment in VectorClocks::TABLES.experiments {
        let unanswered =
            questions_asked(&run(experiment.query)).into_iter().filter(|one| one.1.is_none());
        open.extend(unanswered.map(|(question, _)| (experiment.title, question)));
    }
    assert!(open.is_empty(), "{open:?}");
}

/// A message carries both a version vector and an event clock. The narration must distinguish the
/// two, so each part shows only one kind.
#[test]
fn the_narration_distinguishes_version_vectors_from_event_clocks() {
    let narrated = |query: &str| {
        let trace = run(query);
        let part =
            trace.parts.iter().find(|part| part.name == "clock" && part.trigger_event.is_some());
        part.map(|part| part.text.clone()).unwrap_or_else(|| panic!("{query}: not narrated"))
    };
    let text = narrated("");
    for (vector, is_told) in
        [("[1, 0]", false), ("[0, 1]", false), ("[2, 0]", true), ("[2, 2]", true)]
    {
        assert_eq!(text.contains(vector), is_told, "{vector}: {text}");
    }
    for servers in 2..=6 {
        let text = narrated(&format!(
            "servers={servers}&topology=line&gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~\
             30ms.sync.S1"
        ));
        assert!(text.chars().count() <= 280, "{servers} servers: {text}");
    }
}

/// The `users` setting only limits which users the script involves. A command may name any other
/// user.
#[test]
fn a_like_by_an_unscripted_user_counts() {
    let interventions = "10ms.like.S1.B~12ms.like.S1.H~14ms.like.S2.Zoe~30ms.sync.S1~60ms.sync.S2";
    for merge in ["per-slot-max", "set-of-users"] {
        for users in [2, 8] {
            let trace = run(&format!("merge={merge}&users={users}&skip=all&do={interventions}"));
            assert_eq!(shown(&trace), ["3 likes", "3 likes"], "{merge}, {users} users");
            assert_no_violations(&trace);
        }
    }
}

/// If a merge loses a like, the event's text must not say that the copies were merged.
#[test]
fn an_event_says_what_became_of_two_concurrent_copies() {
    let event_text = |query: &str| {
        let trace = run(query);
        let at = events(&trace, "finds-concurrent")[0];
        trace.record(at).notes[0].text.clone()
    };
    assert!(event_text("").contains("merges"));
    for query in ["merge=last-writer-wins", "mistake=overwrite"] {
        let text = event_text(query);
        assert!(!text.contains("merges"), "{query}: {text}");
    }
}

/// With the same seed, all four merge rules see the same events. Server 1 ends with 2 likes under
/// `per-slot-max` and `set-of-users`, 1 under `last-writer-wins`, and 3 under `add`.
#[test]
fn merge_rules_see_the_same_events_for_a_seed() {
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
    let card = &trace.state_queries().cards(trace.last())[0];
    let row = |name: &str| card.rows.iter().find(|row| row.name == name).expect("a row");
    assert_eq!(row(words::POST).value, words::THE_POST);
    assert_eq!(row(words::LIKES).value, "2");
    assert_eq!(row(words::LIKED_BY).value, "B, C");
    let cells = |cells: &[Cell]| -> Vec<(String, String)> {
        cells.iter().map(|cell| (cell.label.clone(), cell.value.clone())).collect()
    };
    let expected = [("S1", "1"), ("S2", "1")].map(|(k, v)| (k.to_string(), v.to_string()));
    assert_eq!(cells(&row(words::VERSION).cells), expected);
    // The badge shows the version vector. Both the summary line and the picture show the likes. The
    // cells show the event clock.
    assert_eq!((card.badge.as_str(), card.line.as_str()), ("[1, 1]", "2 likes"));
    assert_eq!(card.picture, Some(Picture::Likes { count: 2 }));
    assert_eq!(cells(&card.cells), cells(&row(words::CLOCK).cells));
    // Server 1's own entry of the event clock counts all of its events: likes, syncs and received
    // messages.
    let own: u32 =
        trace.records.iter().filter(|r| r.node.is_some_and(|id| id.0 == 0)).count() as u32;
    assert_eq!(row(words::CLOCK).cells[0].value, own.to_string());
}

#[test]
fn likes_cost_no_message_delay_and_each_click_is_an_operation() {
    let trace = run("");
    assert_eq!((trace.costs.operations, trace.costs.message_delays), (2, 0));
    assert_eq!(trace.costs.messages, 6, "three states, each answered");
    let twice = run("skip=all&do=10ms.double.S1.B~20ms.unlike.S1.B");
    assert_eq!(twice.costs.operations, 3);
    assert_eq!(metric(&twice, "likes_due"), Some(1.0));
    let set = run("merge=set-of-users&skip=all&do=10ms.like.S1.B~20ms.unlike.S2.B~30ms.sync.S1");
    assert_eq!(set.costs.operations, 1, "Server 2 knows of no like to take back");
    assert_eq!(shown(&set), ["1 like", "1 like"]);
    assert_eq!(events(&set, "nothing-to-undo").len(), 1);
}

/// A reply to a comment reaches Server 3 before the comment does. The story's question about this
/// reply must be settled at Server 3.
///
/// About half the time, the reply first reaches Server 1, which already has the comment. That
/// arrival must not settle the question.
#[test]
fn the_reply_question_is_settled_where_the_reply_overtakes_its_parent() {
    let answer = |query: &str| {
        let trace = run(query);
        let told = trace.parts.iter().find(|part| part.name == "overtakes").expect("listed");
        let prediction = told.question.as_ref().unwrap_or_else(|| panic!("{query}: nothing asked"));
        prediction.revealed_answer.map(|(option, _)| option)
    };
    let story = "servers=3&gossip=off&skip=all";
    let interventions =
        "0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~30ms.comment.S2.C.To the lake!";
    for seed in 0..12 {
        let on = format!("{story}&seed={seed}&do={interventions}");
        assert_eq!(answer(&on), Some(1), "{on}");
        assert_eq!(answer(&format!("causal=off&{on}")), Some(0), "{on}");
        // The parent reaches Server 3 after the reply is written, but before the reply arrives.
        let in_time = on.replace("80ms", "25ms");
        assert_eq!(answer(&format!("{in_time}~0.delay.S2-S3.1.60ms")), Some(2), "{in_time}");
    }
}

/// A learner who predicted wrongly can open a run in which that prediction is correct.
#[test]
fn every_other_answer_is_correct_in_some_run() {
    testing::check_alternative_answers::<VectorClocks>();
}

#[test]
fn the_merge_of_two_sets_tells_what_an_unlike_removes() {
    for (clicks, expected) in [
        ("1.5s.like.S1.D~1.5s.like.S2.C", "keeps the users of both copies"),
        ("1.5s.unlike.S1.B~1.5s.like.S2.C", "drops User B, whose like Server 1 has seen"),
        ("1.5s.unlike.S1.B~1.5s.like.S1.D~1.5s.like.S2.C", "neither copy has removed"),
        ("1.5s.unlike.S2.B~1.5s.like.S1.C", "neither copy has removed"),
    ] {
        let query = "merge=set-of-users&gossip=off&skip=all&do=10ms.like.S1.B~20ms.sync.S1";
        let trace = run(&format!("{query}~{clicks}~2s.sync.S1"));
        let merge = trace.parts.iter().find(|part| part.name == "merge").expect("a part");
        assert!(merge.text.contains(expected), "{clicks}: {}", merge.text);
    }
}
