//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

use lesson::link::Link;
use lesson::run::Trace;
use lesson::telling::Telling;
use lesson::{AnyLesson, Lesson};
use sim::NodeId;
use testing::stories::{Asked, CatalogEntry, Subject};
use vector_clock::VectorClocks;

/// Returns a query for the first chapter's run with further interventions.
macro_rules! problem_with {
    ($interventions:literal) => {
        concat!(
            "merge=last-writer-wins&gossip=off&skip=all&note=chapter.1&",
            "do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2~",
            $interventions
        )
    };
}

/// Returns a query for the third chapter's run with further interventions.
macro_rules! limit_with {
    ($interventions:literal) => {
        concat!(
            "merge=add&users=4&gossip=off&skip=all&note=chapter.3&",
            "do=10ms.like.S1.D~20ms.sync.S1~40ms.like.S1.B~42ms.like.S2.C~60ms.sync.S1~",
            $interventions
        )
    };
}

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<VectorClocks>(vector_clock::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: &[
        problem_with!("0.delay.S1-S2.1.28ms"),
        problem_with!("0.drop.S2-S1.1"),
        problem_with!("45ms.crash.S1~70ms.restart.S1"),
        problem_with!("0.dup.S1-S2.1~45ms.crash.S1~70ms.restart.S1"),
        problem_with!("1ms.clock.S1.1s,100%"),
        problem_with!("11ms.pause.S2~15ms.resume.S2"),
        "merge=add&users=4&gossip=off&skip=all&note=chapter.3&do=0.drop.S1-S2.1~10ms.like.S1.D\
         ~20ms.sync.S1~40ms.like.S1.B~42ms.like.S2.C~60ms.sync.S1",
        "do=0.drop.S1-S2.1&note=chapter.2",
        "do=0.delay.S1-S2.1.900ms&note=chapter.2",
        "do=11ms.crash.S1~20ms.restart.S1&note=chapter.2",
        "do=41ms.crash.S1&note=chapter.2",
        problem_with!("0.split.S1"),
        "do=85ms.crash.S1&note=chapter.2",
        "do=5ms.crash.S2&note=chapter.2",
        "do=20ms.crash.S1&note=chapter.2",
        "do=5ms.pause.S2&note=chapter.2",
        "do=20ms.split.S1&note=chapter.2",
        "disk=lost&do=20ms.crash.S2~30ms.restart.S2&note=chapter.2",
        "servers=3&users=4&gossip=off&note=chapter.2",
        "gossip=50ms&delay=100ms&note=chapter.2",
        "off=own-entry&note=chapter.2",
        "merge=last-writer-wins&off=own-entry&note=chapter.2",
        "off=by-entry&note=chapter.2",
        "off=keep-larger&note=chapter.2",
        "servers=3&causal=off&note=chapter.2&\
         do=0.delay.S1-S3.1.30ms~1ms.comment.S1.B.Where?~20ms.comment.S2.C.Paris!",
        limit_with!("27ms.crash.S1"),
        limit_with!("42ms.split.S1"),
        limit_with!("20ms.delay.S1-S2.1.35ms"),
        limit_with!("0.dup.S1-S2.1&off=keep-larger"),
        problem_with!("11ms.crash.S1~11ms.crash.S2"),
        "do=5ms.pause.S2~1s.resume.S2&note=chapter.2",
        "do=50ms.pause.S1~1s.resume.S1&note=chapter.2",
        "do=20ms.crash.S1~1s.restart.S1&note=chapter.2",
        "do=20ms.split.S1~1s.crash.S1&note=chapter.2",
        "disk=lost&do=20ms.crash.S2&note=chapter.2",
        "do=1ms.comment.S1.B.Where?&note=chapter.2",
        "do=0.cut.S1-S2&note=chapter.2",
        limit_with!("30ms.crash.S1~30ms.crash.S2"),
        "do=5ms.crash.S2~20ms.restart.S2&note=chapter.2",
        // The meanings of message faults
        "do=0.dup.S1-S2.1&note=chapter.2",
        "do=0.dup.S2-S1.1&note=chapter.2",
        "do=0.drop.S2-S1.1&note=chapter.2",
        "merge=last-writer-wins&skip=2&do=200ms.like.S2.C&note=chapter.2",
        // A count that differs from the number of users
        "do=20ms.double.S1.D&note=chapter.2",
    ],
    is_true,
    has_problem,
    forecasts: &[],
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

fn announces(trace: &Trace, event: u32, prefix: &str) -> bool {
    trace.record(event).notes.iter().any(|note| note.fact_id.starts_with(prefix))
}

/// Returns the like count on each server's card.
fn counts(trace: &Trace, event: u32) -> Vec<i128> {
    let cards = trace.state_queries().cards(event);
    cards.iter().filter_map(|card| numbers(&card.line).first().copied()).collect()
}

fn numbers(text: &str) -> Vec<i128> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, decided, question, .. } = *asked;
    if asked.part == "two-likes" {
        let settled = (0..=trace.last()).rfind(|event| announces(trace, *event, "finds-"));
        let shown = counts(trace, settled.expect("an exchange"));
        return match numbers(option)[..] {
            [count] => shown.iter().all(|it| *it == count),
            _ => shown.iter().any(|it| *it != shown[0]),
        };
    }
    let receiver = NodeId(numbers(question)[0] as u16 - 1);
    let record = trace.record(decided);
    assert_eq!(record.node, Some(receiver), "{question}");
    if question.contains("tapped while") {
        let shown = |event| counts(trace, event)[receiver.index()];
        assert!((asked.event..decided).all(|event| shown(event) == shown(asked.event)));
        return numbers(option) == [shown(decided)];
    }
    match asked.part {
        "travels" => {
            let copy = &trace.messages[record.message.expect("a copy") as usize];
            let sender = copy.name.from;
            let [mine, theirs] = [1, 2].map(|at| {
                numbers(question.split('[').nth(at).and_then(|it| it.split(']').next()).unwrap())
            });
            assert_eq!(numbers(&copy.label)[..theirs.len()], theirs, "{question}");
            let is_ahead = |a: &[i128], b: &[i128]| a != b && a.iter().zip(b).all(|(a, b)| a >= b);
            match option.strip_prefix("The one ") {
                None => mine != theirs && !is_ahead(&mine, &theirs) && !is_ahead(&theirs, &mine),
                Some(place) if place.ends_with(trace.name(sender)) => is_ahead(&theirs, &mine),
                Some(_) => is_ahead(&mine, &theirs),
            }
        }
        "two-more" => {
            let [before, after] =
                [asked.event, decided].map(|event| counts(trace, event)[receiver.index()]);
            numbers(option) == [after] && option.starts_with("Still") == (before == after)
        }
        _ => panic!("unknown question: {question}"),
    }
}

fn likes_given(trace: &Trace) -> i128 {
    (0..=trace.last()).filter(|event| announces(trace, *event, "likes")).count() as i128
}

fn has_problem(trace: &Trace, further_run: &str) -> bool {
    if further_run == "after-split" {
        // It shows what the chapter's exchange is good for.
        return (0..=trace.last()).any(|event| announces(trace, event, "finds-"));
    }
    assert_eq!(further_run, "safe-merge");
    let given = likes_given(trace);
    (0..=trace.last()).any(|event| counts(trace, event).iter().any(|count| *count > given))
}

/// Runs and tells the chapter with this index under the settings above the scene.
fn tell(chapter: usize, servers: u16, users: u16, merge: &str) -> (Trace, Telling) {
    let lesson: &dyn AnyLesson = vector_clock::guide::lesson();
    let story = lesson.story().expect("a story");
    let mut link = story.chapters()[chapter]
        .link(VectorClocks::about().name)
        .with_param("servers", Some(&servers.to_string()))
        .with_param("users", Some(&users.to_string()))
        .with_param("merge", Some(merge));
    let values = lesson.params().resolve(&link.params).0;
    if let Some(Some(script)) = story.scripts_for_settings((chapter, None), &values).first() {
        link.interventions = Link::parse(&format!("{}?{script}", link.pattern)).interventions;
    }
    let trace = lesson.run(&link);
    let telling = story.tell((chapter, None), &trace);
    (trace, telling)
}

fn says(telling: &Telling, words: &str) -> bool {
    telling.parts.iter().any(|part| part.text.contains(words))
}

fn is_exact(trace: &Trace) -> bool {
    counts(trace, trace.last()).iter().all(|count| *count == likes_given(trace))
}

#[test]
fn the_first_chapter_never_mentions_clocks() {
    for (servers, users) in [(2, 2), (2, 3), (2, 4), (3, 5), (6, 8)] {
        let (trace, telling) = tell(0, servers, users, "last-writer-wins");
        assert!(trace.messages.iter().all(|copy| !trace.message_title(copy).contains('[')));
        assert!(telling.fits);
        for part in &telling.parts {
            let reason = part.question.as_ref().map_or("", |question| &question.reason);
            let all = format!("{} {} {} {reason}", part.title, part.text, part.detail);
            assert!(["clock", "vector", "entry"].iter().all(|word| !all.contains(word)), "{all}");
        }
    }
}

#[test]
fn an_unsafe_rule_is_called_lucky_exactly_if_its_count_is_right() {
    for (chapter, merge) in [1, 2].into_iter().flat_map(|it| UNSAFE.map(|merge| (it, merge))) {
        for users in 2..=5 {
            let (trace, telling) = tell(chapter, 2, users, merge);
            assert_eq!(says(&telling, "is luck"), is_exact(&trace), "{chapter} {users} {merge}");
        }
    }
}

const UNSAFE: [&str; 2] = ["last-writer-wins", "add"];

#[test]
fn every_advised_setting_has_the_promised_effect() {
    for servers in 2..=6 {
        for (chapter, users) in [(0, 3), (1, 3), (2, 4)] {
            for merge in &UNSAFE[..if chapter == 0 { 1 } else { 2 }] {
                let (_, lucky) = tell(chapter, servers, 2, merge);
                assert!(says(&lucky, &format!("Set Users to {users}")));
                assert!(!is_exact(&tell(chapter, servers, users, merge).0));
            }
        }
        for (chapter, users) in [(1, 3), (1, 8), (2, 4), (2, 7)] {
            let (_, lossy) = tell(chapter, servers, users, "last-writer-wins");
            assert!(says(&lossy, &format!("That gives [[{} likes]]", users - 1)));
            assert!(is_exact(&tell(chapter, servers, users, "per-slot-max").0));
        }
    }
}

#[test]
fn the_trade_off_card_keeps_the_vector_that_the_scene_shows() {
    let lesson = vector_clock::guide::lesson();
    let subject = testing::trade_offs::Subject { lesson, declared: VectorClocks::trade_offs() };
    for (from, to) in [("per-slot-max", "last-writer-wins"), ("last-writer-wins", "per-slot-max")] {
        let rows = subject.rows("servers=3&users=5", "merge", from, to).join(" ");
        assert!(rows.contains("one timestamped total") && rows.contains("beside the vector"));
    }
}

#[test]
fn a_row_names_the_cause_in_its_own_run() {
    let lesson = vector_clock::guide::lesson();
    for (query, key, cell, cause) in [
        ("do=11ms.crash.S1&note=chapter.2", "phone-2", "1 like", "Server 1 is down"),
        (
            "do=11ms.crash.S1~5s.restart.S1&note=chapter.2",
            "phone-2",
            "2 likes",
            "has reached Server 2",
        ),
        ("do=5ms.crash.S2&note=chapter.2", "likes", "1 of 2", "User C"),
        ("do=20ms.split.S1&note=chapter.2", "phone-1", "1 like", "cut"),
        ("do=1s.split.S1&note=chapter.2", "network", "Cut both ways", "cut"),
        (limit_with!("27ms.crash.S1"), "phone-2", "2 likes", "no such merge"),
        (limit_with!("66ms.crash.S2"), "phone-2", "No connection", "4 likes"),
        (limit_with!("0.drop.S1-S2.1"), "phone-2", "3 likes", "share no like"),
        ("off=keep-larger", "phone-1", "1 like", "overwrites"),
        ("off=keep-larger", "phone-2", "1 like", "erases User C’s like"),
        (limit_with!("0.drop.S1-S2.2"), "phone-2", "2 likes", "no such merge"),
        (problem_with!("0.drop.S1-S2.1"), "servers", "Equal, but wrong", "same wrong count"),
        (problem_with!("0.drop.S1-S2.1"), "phone-2", "1 like", "misses User B’s like"),
        (problem_with!("0.split.S1"), "phone-1", "1 like", "only the later count"),
        (problem_with!("0.split.S1"), "servers", "Out of sync", "is cut off"),
        ("do=5ms.crash.S2", "phone-1", "1 like", "comes from User B"),
        (limit_with!("43ms.crash.S2"), "phone-2", "No connection", "no such merge"),
        (limit_with!("42ms.split.S1"), "phone-2", "2 likes", "no such merge"),
        (limit_with!("0.crash.S1"), "phone-2", "1 like", "count a like twice"),
        ("off=own-entry", "likes", "2 of 2", "seems to have heard of both"),
        ("merge=last-writer-wins&off=own-entry", "phone-2", "1 like", "Even with the rule"),
        ("merge=last-writer-wins", "phone-2", "1 like", "later timestamp"),
        ("off=own-entry", "servers", "Equal, but wrong", "one entry"),
        ("do=5ms.crash.S2", "servers", "Out of sync", "Server 2 is down"),
        ("do=0.cut.S1-S2", "network", "Cut one way", "the other direction is open"),
        ("do=0.cut.S1-S2", "phone-1", "2 likes", "has reached Server 1"),
        ("do=0.cut.S1-S2", "phone-2", "1 like", "messages from Server 1 to Server 2"),
        ("do=20ms.double.S1.B", "phone-1", "4 likes", "it counts clicks"),
        (limit_with!("30ms.crash.S1~30ms.crash.S2"), "likes", "1 of 3", "Users B and C"),
        ("do=5ms.pause.S2", "likes", "1 of 2", "still waiting"),
    ] {
        let trace = lesson.run(&Link::parse(&format!("vector-clock?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.key == key).expect(key);
        assert_eq!(row.cell_text, cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn a_row_says_how_copies_with_equal_counts_differ() {
    let lesson = vector_clock::guide::lesson();
    let link = Link::parse(concat!("vector-clock?", problem_with!("0.drop.S2-S1.1")));
    let outcomes = lesson.story().expect("a story").outcomes(&lesson.run(&link));
    assert!(outcomes.iter().any(|outcome| outcome.remark.contains("know of different likes")));
}

#[test]
fn a_late_first_copy_keeps_the_double_count_and_its_remedy() {
    let lesson = vector_clock::guide::lesson();
    let link = Link::parse(concat!("vector-clock?", limit_with!("0.delay.S1-S2.1.35ms")));
    let telling = lesson.story().expect("a story").tell((2, None), &lesson.run(&link));
    assert!(telling.parts.iter().any(|part| part.id == "counted-twice"));
    assert_eq!(telling.offered_run_ids, ["safe-merge"]);
}

#[test]
fn a_phone_waits_longer_only_if_the_fault_delays_its_likes() {
    let card = SUBJECT.card("servers=4&topology=line&note=chapter.2&do=90ms.crash.S1");
    let row = card.rows.iter().find(|row| row.key == "phone-4").expect("the last phone");
    assert!(!row.is_changed && !row.cause.contains("Server 1"), "{row:?}");

    let card = SUBJECT.card("do=11ms.crash.S1~5s.restart.S1&note=chapter.2");
    let row = card.rows.iter().find(|row| row.key == "phone-2").expect("the second phone");
    assert!(row.is_changed && row.now.starts_with("2 likes after"), "{row:?}");
    assert!(row.cause.contains("Server 1 was down"), "{row:?}");
}

#[test]
fn the_likes_are_told_before_the_final_state() {
    let query = "do=0.crash.S1~56.636ms.sync.S2~84.033ms.sync.S1&skip=4~5&note=chapter.2";
    let rows = SUBJECT.card(query).rows;
    let likes = rows.iter().find(|row| row.key == "likes").expect("the likes");
    assert!(rows.iter().all(|row| row == likes || row.event > likes.event), "{rows:?}");
}

#[test]
fn servers_with_the_same_count_and_timestamp_are_not_out_of_sync() {
    let card = SUBJECT.card(problem_with!("30ms.drop.S1-S2.1"));
    let row = card.rows.iter().find(|row| row.key == "servers").expect("the servers");
    assert!(row.now == "Equal, but wrong" && !row.is_changed, "{row:?}");
    assert!(card.broken_guarantee.is_none());
    let phone = card.rows.iter().find(|row| row.key == "phone-2").expect("the second phone");
    assert!(phone.event < row.event, "the phone does not wait for the end: {phone:?}");
}
