//! Checks that a changed chapter says each thing once: a part tells what happened, and the
//! **What if** card tells why.

use super::changes::{at, ids, text};
use super::open;
use lesson::draw::{Capsule, CapsuleDetail, DeliveryProgress, Room};
use lesson::telling::ToldPart;
use session::{Action, Edit, Move, Session};
use test_catalog::{catalog, has_quotas};
use testing::page::send;

/// Returns the parts of the run itself from its first fault on, without further runs.
fn from_the_fault(session: &Session, event: u32) -> Vec<&ToldPart> {
    let parts = session.chapter().unwrap().1.parts.iter();
    let own = parts.filter(|part| part.further_run("").is_none());
    own.skip_while(|part| part.event < event).collect()
}

fn is_added(part: &ToldPart) -> bool {
    let is_chapters_own = part.id.starts_with("fault-added-by-chapter");
    part.is_about_fault() && !is_chapters_own || part.id.starts_with("other-")
}

fn words(part: &ToldPart) -> usize {
    part.title.split(' ').count() + part.text.split(' ').count()
}

fn median(mut values: Vec<usize>) -> usize {
    values.sort();
    values[values.len() / 2]
}

/// Crashes a running node at the chapter's middle part, preferably the one that acts there.
fn crashed_halfway(start: &Session) -> Session {
    let stops = start.story().stops();
    let before = start.update(&catalog(), Move::To(stops[(stops.len() - 1) / 2].event));
    let cast = &start.trace.cast;
    let acting = start.trace.record(before.cursor()).node.map(|node| &cast[node.index()]);
    let crash = |code: &str| send(&catalog(), &before, Edit::Add(format!("crash.{code}")));
    let mut all = acting.into_iter().chain(cast).map(|info| crash(&info.code));
    all.find(|it| it.story().has_what_if()).unwrap()
}

#[test]
fn after_a_crash_in_each_chapter_the_story_is_short_and_each_cause_is_told_once() {
    let mut part_counts = Vec::new();
    let mut word_counts = Vec::new();
    let mut changed_rows = 0;
    for lesson in catalog().iter().filter(|it| has_quotas(it.about().name)) {
        for chapter in lesson.storyboard().unwrap().chapters {
            let crashed = crashed_halfway(&open(chapter.link(lesson.about().name)));
            let story = crashed.story().printed_story();
            let parts = from_the_fault(&crashed, crashed.cursor());
            // The story of a recovery takes the card's place, and has its own transcripts.
            let tells_outage = crashed.chapter().unwrap().1.tells_outage;
            if !tells_outage {
                part_counts.push(parts.len());
                word_counts.push(parts.iter().map(|part| words(part)).sum());
            }
            assert!(parts.iter().filter(|part| is_added(part)).count() <= 3, "{story}");
            let card = crashed.story().what_if().unwrap();
            let end = crashed.update(&catalog(), Move::To(parts.last().unwrap().event));
            for row in card.rows.iter().filter(|row| row.is_changed) {
                changed_rows += 1;
                let is_on_card = card.explained_rows(&end).contains(&row);
                assert!(is_on_card != row.is_told_in_part, "{}: {story}", row.subject);
                assert!(row.event <= end.cursor() || tells_outage, "{}: {story}", row.subject);
            }
        }
    }
    assert_eq!(part_counts.len(), 21);
    assert!(changed_rows >= 45, "only {changed_rows} rows change");
    let [parts, words] = [part_counts, word_counts].map(median);
    assert!(parts <= 3 && words <= 75, "the median is {parts} parts and {words} words");
}

#[test]
fn only_the_first_and_the_last_change_get_a_part() {
    let crashed = at("caching?chapter=2&do=0.crash.D");
    let mut changes: Vec<u32> =
        crashed.story().what_if().unwrap().rows.iter().map(|it| it.event).collect();
    changes.sort();
    changes.dedup();
    assert!(changes.len() > 2);
    let parts = crashed.chapter().unwrap().1.parts.iter();
    let results = parts.filter(|part| part.id.starts_with("other-course")).map(|part| part.event);
    assert!(
        results.eq([changes[0], changes[changes.len() - 1]]),
        "{}",
        crashed.story().printed_story()
    );
}

#[test]
fn a_result_at_the_event_of_its_fault_joins_that_part() {
    let crashed = at("quorum?chapter=2&do=26411us.crash.D~0.dup.A-B.1");
    assert!(text(&crashed, "fault-added-2").contains("Doctor 2 cannot open the chart."));
    assert!(!ids(&crashed).contains(&"other-course-2"));
}

#[test]
fn a_chapters_part_about_the_crash_replaces_the_general_one() {
    let holder = at("lease?chapter=2&do=2500ms.crash.A");
    assert!(ids(&holder).contains(&"holder-crashes") && !ids(&holder).contains(&"fault-added"));
    assert!(ids(&at("lease?chapter=2&do=2500ms.crash.B")).contains(&"fault-added"));
}

#[test]
fn a_chapter_that_stops_early_keeps_the_request_with_its_lesson() {
    let end = at("isolation?chapter=1&do=220ms.crash.A").update(&catalog(), Move::End);
    let card = end.story().what_if().unwrap();
    let lesson = card.rows.iter().find(|it| it.cause.contains("dirty read"));
    assert!(
        lesson.is_some_and(|row| row.is_told_in_part && !row.is_changed),
        "{}",
        end.story().printed_story()
    );
}

#[test]
fn a_wrong_count_is_told_rather_than_the_phone_of_the_crashed_server() {
    let crashed = at("vector-clock?chapter=2&do=12ms.crash.S1~0.dup.S2-S1.9");
    assert!(crashed.trace.parts.iter().any(|part| part.text.contains("Server 2 ends with")));
}

#[test]
fn a_result_has_its_cause_in_its_part_and_not_again_on_the_card() {
    let crashed = at("2pc?chapter=2&do=37919us.pause.C");
    let card = crashed.story().what_if().unwrap();
    let row = &card.rows[0];
    let part = crashed.trace.parts.iter().find(|part| part.name == "other-course").unwrap();
    assert_eq!(part.text, format!("The transfer never finishes. {}", row.cause));
    assert!(card.explained_rows(&crashed).iter().all(|it| it.key != row.key));
    let unrepaired = at("quorum?read_repair=off&note=chapter.2");
    assert!(text(&unrepaired, "other-settings").contains("Read repair"));
}

#[test]
fn a_stored_link_to_a_removed_part_keeps_its_event() {
    let link = "2pc?chapter=2&do=37919us.crash.C";
    for event in 1..=at(link).trace.last() {
        for number in 1..=2 {
            let stored = at(&format!("{link}&at={event}.{number}"));
            assert_eq!((stored.cursor(), stored.complaints().count()), (event, 0));
        }
    }
}

#[test]
fn a_fault_at_the_time_of_a_part_follows_that_part() {
    let crashed = ids(&at("leader-follower?chapter=3&do=310ms.crash.Ben"));
    assert_eq!(crashed[1..3], ["fails-too-soon", "fault-added"]);
}

#[test]
fn a_part_about_an_outcome_has_its_result_as_the_heading() {
    let crashed = at("2pc?chapter=2&do=37919us.pause.C");
    let card = crashed.story().what_if().unwrap();
    for part in &crashed.trace.parts {
        let expected = match part.name {
            "other-course" => ("The transfer never finishes", card.rows[0].cause.as_str()),
            _ => (part.title, part.text.as_str()),
        };
        assert_eq!(crashed.story().heading_and_text(part), expected);
    }
    let unrepaired = at("quorum?read_repair=off&note=chapter.2");
    let part = unrepaired.trace.parts.iter().find(|part| part.name == "other-settings").unwrap();
    let (result, cause) = unrepaired.story().heading_and_text(part);
    assert!(result.contains("up to date") && cause.contains("Read repair"), "{result} / {cause}");
}

#[test]
fn after_any_crash_no_part_shows_a_lost_message_twice() {
    let mut problems = Vec::new();
    let mut losses = 0;
    for lesson in catalog().iter().filter(|it| has_quotas(it.about().name)) {
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = open(chapter.link(lesson.about().name));
            let stops = start.story().stops();
            let before = start.update(&catalog(), Move::To(stops[(stops.len() - 1) / 2].event));
            for info in &start.trace.cast {
                let crash = Action::Edit(Edit::Add(format!("crash.{}", info.code)));
                let crashed = send(&catalog(), &before, crash);
                for stop in crashed.story().stops().iter().filter(|it| it.event > before.cursor()) {
                    let session = crashed.update(&catalog(), Move::To(stop.event));
                    let mut lost = lost_labels(&session);
                    losses += lost.len();
                    lost.sort();
                    if lost.windows(2).any(|pair| pair[0] == pair[1]) {
                        problems.push(format!("{}: {lost:?}", session.link));
                    }
                }
            }
        }
    }
    assert!(losses > 100, "only {losses} messages are lost");
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the sender, the receiver and the label of each message that the scene shows as lost.
fn lost_labels(session: &Session) -> Vec<String> {
    let Some(scene) = session.inspector().scene(Room::Wide) else { return Vec::new() };
    let lost = scene.visible_capsules().filter(|it| it.message.progress == DeliveryProgress::Lost);
    let describe = |capsule: &Capsule| {
        let name = session.trace.messages[capsule.message.id as usize].name;
        format!("{} to {}: {}", name.from.0, name.to.0, capsule.content.label)
    };
    lost.filter(|it| it.detail != CapsuleDetail::Dot).map(describe).collect()
}
