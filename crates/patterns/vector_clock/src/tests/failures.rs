//! Tests which state survives a crash and which state is lost. Also tests how a node's card shows
//! these two kinds of state.

use super::{events, run, shown};
use crate::VectorClocks;
use crate::checks::guarantees::{EXACT, OWNER, SAME};
use crate::checks::violations::broken;
use crate::engine::feed::Feed;
use crate::engine::message::{Body, Command, Message, Revision};
use crate::engine::slot::Slot;
use crate::text::cards::wording as words;
use lesson::run::trace::RecordKind;
use lesson::{Durability, Lesson};
use sim::random::StreamPurpose;
use sim::{Event, Fault, LexicographicClock, NodeId, Protocol, Random, Time, World};
use testing::{assert_holds, assert_no_violations, assert_violated, badges, metric};

#[test]
fn durable_state_survives_a_crash() {
    let story = "skip=all&users=4&do=10ms.like.S1.B~11ms.comment.S1.B.Hi~12ms.unlike.S1.B~\
                 13ms.like.S1.C~20ms.crash.S1";
    for merge in ["per-slot-max", "set-of-users", "last-writer-wins"] {
        let down = run(&format!("merge={merge}&gossip=off&{story}"));
        let up = run(&format!("merge={merge}&gossip=off&{story}~40ms.restart.S1"));
        let disk = |trace: &lesson::run::Trace, event: u32| {
            let card = trace.state_queries().cards(event).remove(0);
            let rows = card.rows.into_iter().filter(|row| row.keep == Durability::Durable);
            let rows = rows.filter(|row| row.name != words::CLOCK);
            rows.map(|row| (row.name, row.value)).collect::<Vec<_>>()
        };
        let before = events(&up, "likes")[1];
        assert_eq!(disk(&up, before), disk(&up, up.last()), "{merge}");
        assert_eq!(disk(&up, before), disk(&down, down.last()), "{merge}");
        assert!(disk(&up, before).iter().any(|(name, _)| name == "comment S1.1"), "{merge}");
    }
    let story = format!("{story}~40ms.restart.S1~50ms.like.S1.D");
    let trace = run(&story);
    assert_eq!(
        (badges(&trace), shown(&trace)),
        (vec!["[4, 0]".into(); 2], vec!["2 likes".into(); 2])
    );
    assert_holds(&trace, EXACT);
    assert_no_violations(&trace);
}

#[test]
fn a_lost_disk_is_seen_on_the_card() {
    let story = "disk=lost&gossip=off&skip=all&do=10ms.like.S1.B~30ms.crash.S1";
    let trace = run(story);
    let before = &trace.state_queries().cards(1)[0];
    for name in [words::LIKES, words::VERSION, words::LIKED_HERE] {
        let row = before.rows.iter().find(|row| row.name == name).expect(name);
        assert_eq!(row.keep, Durability::Volatile, "{name}");
    }
    let down = &trace.state_queries().cards(trace.last())[0];
    assert_eq!((down.badge.as_str(), down.line.as_str()), ("lost", words::DISK_LOST));
    assert!(down.cells.is_empty() && down.rows.iter().all(|row| row.name != words::LIKES));
    let back = run(&format!("{story}~40ms.restart.S1"));
    let card = &back.state_queries().cards(back.last())[0];
    let clock = card.rows.iter().find(|row| row.name == words::VERSION).expect("a row");
    let own = clock.cells.last().expect("cells");
    assert_eq!((own.label.as_str(), own.value.as_str()), ("S1#2", "0"));
    assert_eq!(own.about, words::entry(Slot { generation: 1, server: NodeId(0) }, 0, true, false));
}

#[test]
fn held_back_comments_are_lost_in_a_crash_and_restored_by_gossip() {
    let story = "servers=3&skip=all&do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~\
                 30ms.comment.S2.C.To the lake!~50ms.crash.S3";
    let waits = |trace: &lesson::run::Trace, event: u32| {
        let card = &trace.state_queries().cards(event)[2];
        let row = card.rows.iter().find(|row| row.name == "waiting S2.1");
        row.map(|row| (row.value.clone(), row.keep))
    };
    let trace = run(&format!("{story}~60ms.restart.S3"));
    assert_eq!(metric(&trace, "comments_waited"), Some(1.0));
    let crash = trace.event_at(Time(50_000));
    let needs = "user C's “To the lake!”, needs S1.1".to_string();
    assert_eq!(waits(&trace, crash - 1), Some((needs, Durability::Volatile)));
    assert_eq!(waits(&trace, crash), None);
    let cards = trace.state_queries().cards(trace.last());
    let comments = cards[2].rows.iter().filter(|row| row.name.starts_with("comment ")).count();
    assert_eq!(comments, 2, "gossip brings both");
    assert_no_violations(&trace);
}

#[test]
fn a_violation_names_the_users_in_each_set() {
    let trace = run("merge=set-of-users&mistake=shared-slot");
    let message = assert_violated(&trace, SAME);
    assert!(message.contains("(user B)") && message.contains("(user C)"), "{message}");
}

/// A server that loses its disk retires its slot in the vector. No server may hold a higher count
/// for that slot than its owner ever reached. Correct servers never do, so the test forges a
/// message.
#[test]
fn an_inflated_count_for_a_retired_slot_is_a_violation() {
    let params = [("disk".to_string(), "lost".to_string())];
    let (values, _) = VectorClocks::params().resolve(&params);
    let protocol = VectorClocks::new(&values);
    let (s1, s2) = (NodeId(0), NodeId(1));
    let check_owner = |claimed: u64| {
        let mut world = World::new(&protocol);
        let mut random = Random::Seeded(Random::stream(0, StreamPurpose::Test, [0; 3]));
        let mut feed = Feed::new(2, protocol.merge);
        (0..claimed).for_each(|_| {
            feed.post.clock.tick(Slot::first(s1));
        });
        let body = Body::State { feed, revision: Revision::default() };
        let message = Message { stamp: LexicographicClock::default(), body };
        for event in [
            Event::Start,
            Event::Command { node: s1, command: Command::Like("B".to_string()) },
            Event::Fault(Fault::Crash(s1)),
            Event::Fault(Fault::Restart(s1)),
            Event::Deliver { from: s1, to: s2, message },
        ] {
            world.apply(&protocol, &event, Time(0), &mut random);
        }
        let guarantee_checks = protocol.guarantee_checks();
        let owner =
            guarantee_checks.iter().find(|guarantee| guarantee.name == OWNER).expect("declared");
        (owner.holds)(&protocol, &world)
    };
    assert_eq!(
        check_owner(1),
        Ok(()),
        "as many as were counted, in a slot that is not used any more"
    );
    let why = broken::never_counted(s2, 2, Slot::first(s1), 1);
    assert_eq!(check_owner(2), Err(why));
}

/// If the only copy of a like is on a disk that is lost, the story says so at the crash. It does
/// not wait for the restart.
#[test]
fn a_like_on_a_lost_disk_is_lost_at_the_crash() {
    let at = |interventions: &str| {
        let query = format!("disk=lost&gossip=off&skip=all&do=10ms.like.S1.B~{interventions}");
        let trace = run(&query);
        let narrated =
            trace.parts.iter().find(|part| part.name == "lost").and_then(|part| part.trigger_event);
        narrated.map(|event| trace.record(event).kind)
    };
    assert_eq!(at("30ms.crash.S1"), Some(RecordKind::Fault));
    // Server 2 has the like, or will receive it from a message in flight.
    assert_eq!(at("20ms.sync.S1~40ms.crash.S1"), None);
    assert_eq!(at("20ms.sync.S1~21ms.crash.S1"), None);
    let lost = at("20ms.sync.S1~21ms.crash.S1~22ms.crash.S2");
    assert_eq!(lost, Some(RecordKind::Lost), "it reaches nobody");
}

/// After losing its disk, a server switches to a new slot in the vector without any fsync. The
/// texts must explain how a real server can do that: it picks a random name for the slot.
#[test]
fn the_text_explains_how_a_new_slot_is_named() {
    let trace = run("disk=lost&skip=all&do=10ms.like.S1.B~30ms.crash.S1~40ms.restart.S1");
    let narrated = trace.parts.iter().find(|part| part.name == "restart").expect("listed");
    for text in [narrated.text.as_str(), VectorClocks::about().omitted] {
        assert!(text.contains("a new random name"), "{text}");
    }
    assert_eq!(trace.costs.forced_writes, 0);
}
