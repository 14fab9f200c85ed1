//! Checks where **Step** and **Step back** stop, and where the halo goes.

use super::*;
use session::{NarrationSource, Play};

fn place(session: &Session) -> (u64, u32, usize) {
    (session.trace.digest(), session.cursor(), session.story().panel_content().stop_number)
}

/// Whether the step to `next` changes nothing but what follows the time. Both states are drawn at
/// the same instant, so that a moving bar does not count.
fn is_empty(previous: &Session, next: &Session, room: Room) -> bool {
    let (trace, direction) = (&next.trace, next.story().scene_options());
    let now = trace.record(next.cursor()).time;
    let draw = |event| trace.state_queries().scene_at(trace, (event, now), room, &direction);
    let is_same_run = trace.digest() == previous.trace.digest();
    is_same_run
        && previous.cursor() < next.cursor()
        && draw(previous.cursor()) == draw(next.cursor())
}

fn faults(viewing: ViewOptions, link: &Link) -> Vec<String> {
    let all = steps(viewing, link);
    let draw =
        |session: &Session| session.inspector().scene(viewing.room?).map(|scene| picture(&scene));
    let pictures: Vec<_> = all.iter().map(draw).collect();
    let mut faults = Vec::new();
    let mut told = all[0].story().panel_content().stop_number;
    for (index, next) in all.iter().enumerate().skip(1) {
        let record = next.trace.record(next.cursor());
        if next.story().narration_source() == NarrationSource::Part {
            if next.story().panel_content().stop_number > told + 1 {
                faults.push(format!("{}: skips a part", next.link));
            }
            told = next.story().panel_content().stop_number;
        } else if pictures[index].is_some() && record.violated_guarantees.is_empty() {
            let has_next = next.cursor() < next.trace.last();
            if pictures[index] == pictures[index - 1]
                || has_next && is_empty(&all[index - 1], next, viewing.room.unwrap())
            {
                faults.push(format!("{}: changes nothing", next.link));
            }
            if next.playback().subtitle(viewing) == all[index - 1].playback().subtitle(viewing) {
                faults.push(format!(
                    "{}: repeats {:?}",
                    next.link,
                    next.playback().subtitle(viewing)
                ));
            }
        }
        let back = press_in(viewing, next, Action::Play(Play::StepBack));
        if place(&back) != place(&all[index - 1]) {
            faults.push(format!("{}: goes back to {}", next.link, back.link));
        }
    }
    faults
}

#[test]
fn a_step_shows_and_says_something_new_skips_no_part_and_can_be_undone() {
    check_runs(faults);
}

#[test]
fn a_press_during_an_animation_ends_it_and_takes_the_next_step() {
    for pattern in ["vector-clock", "two-phase-commit", "quorum"] {
        let patient = steps(LAPTOP, &Link::of(pattern));
        let mut hasty = patient[0].clone().seen_as(LAPTOP);
        for expected in &patient[1..] {
            hasty = hasty.update(&test_catalog::catalog(), Play::Step);
            assert_eq!(place(&hasty), place(expected), "{}", expected.link);
        }
    }
}

#[test]
fn idle_heartbeats_and_messages_between_changing_nodes_keep_those_rules() {
    for link in [
        "failure-detector?model=timeout&timeout=300s&latency=constant&workload=empty\
         &note=chapter.1",
        "failure-detector?mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000",
        "version-vector?warehouses=6&sync=100ms",
    ] {
        assert_eq!(faults(LAPTOP, &Link::parse(link)), [""; 0]);
    }
}

#[test]
fn preparing_playback_changes_no_step() {
    check_runs(|viewing, link| {
        let mut faults = Vec::new();
        for session in effort::thin(2, steps(viewing, link)).iter().take(12) {
            let [prepared, fresh] = [(); 2].map(|()| open(session.share()));
            assert!(prepared.playback().prepare_playback(viewing, &|| true));
            let clip = |it| press_in(viewing, it, Action::Play(Play::Step)).clip().cloned();
            if clip(&prepared) != clip(&fresh) {
                faults.push(session.link.to_string());
            }
        }
        faults
    });
}

#[test]
fn an_undrawn_event_is_a_step_only_where_events_are_shown() {
    // Event 3 only slows a message down.
    let start = at("quorum?at=2");
    assert_eq!(press(&start, Play::Step).cursor(), 4);
    for viewing in
        [ViewOptions { shows_events: true, ..LAPTOP }, ViewOptions { room: None, ..LAPTOP }]
    {
        assert_eq!(press_in(viewing, &start, Action::Play(Play::Step)).cursor(), 3);
    }
    assert_eq!(press(&at("quorum?at=2&note=3.Look"), Play::Step).cursor(), 3);
    assert_eq!(start.update(&catalog(), Play::Step).cursor(), 3);
}

#[test]
fn in_an_exercise_every_event_is_a_step() {
    let mut session = at("raft?exercise=deposed");
    assert!(session.exercise().is_some());
    for event in session.cursor() + 1..session.cursor() + 20 {
        session = press(&session, Play::Step);
        assert_eq!(session.cursor(), event);
    }
}

#[test]
fn the_halo_is_on_the_item_that_changed() {
    for (link, text) in [("quorum?at=5", "Clinic B"), ("quorum?at=8", "Write coordinator")] {
        let scene = at(link).inspector().scene(Room::Wide).unwrap();
        let lit: Vec<_> =
            scene.items.iter().filter_map(|it| it.key.strip_prefix("focus-")).collect();
        assert_eq!(lit.len(), 1, "{link}");
        assert!(scene.item(lit[0]).unwrap().texts().iter().any(|it| it.content == text), "{lit:?}");
    }
}

#[test]
fn like_steps_after_the_first_are_one_step_that_names_their_nodes() {
    // Three clinics store the write at events 5 to 7.
    let first = watch(&at("quorum?at=4"), Action::Play(Play::Step)).1;
    let rest = watch(&first, Action::Play(Play::Step)).1;
    assert_eq!((first.cursor(), rest.cursor()), (5, 7));
    let words = super::ways::words(&rest).unwrap();
    assert!(words.starts_with("Clinic C ") && words.ends_with("for Clinic A.)"), "{words}");
    let shared = open(rest.share());
    assert_eq!(shared.playback().subtitle(LAPTOP), rest.playback().subtitle(LAPTOP));
    assert_eq!(shared.inspector().scene(Room::Wide), rest.inspector().scene(Room::Wide));
    assert_eq!(
        press_in(ViewOptions { shows_events: true, ..LAPTOP }, &first, Action::Play(Play::Step))
            .cursor(),
        6
    );
}

#[test]
fn replies_that_differ_are_never_one_step() {
    for link in ["quorum?chapter=1&at=12", "quorum?chapter=2&at=12"] {
        // Five clinics reply to the read at events 13 to 17.
        let mut session = at(link);
        while session.cursor() < 17 {
            let next = watch(&session, Action::Play(Play::Step)).1;
            let has_allergy = |event| next.trace.record(event).text.contains("penicillin");
            let mut events = session.cursor() + 1..=next.cursor();
            assert!(
                events.all(|it| has_allergy(it) == has_allergy(next.cursor())),
                "{}",
                next.link
            );
            session = next;
        }
    }
}

#[test]
fn a_repeated_heartbeat_leaves_and_arrives_in_one_step() {
    // Service 2 sends its second heartbeat at event 11.
    let (clips, arrived) = watch(&at("failure-detector?chapter=2&at=4"), Action::Play(Play::Step));
    assert_eq!((clips.len(), arrived.cursor()), (2, 12));
    let sent = arrived.trace.record(12).message.unwrap();
    let leaving = clips[0].clip().unwrap().end_scene().unwrap();
    assert!(leaving.visible_capsules().any(|it| it.message.id == sent));
}

#[test]
fn a_question_stays_open_under_its_own_title_while_the_reader_steps() {
    let mut count = 0;
    for link in catalog().iter().take(3).flat_map(chapters) {
        for pair in steps(LAPTOP, &link).windows(2) {
            if pair[0].story().question().is_some()
                && pair[1].story().narration_source() == NarrationSource::Step
            {
                assert!(pair[1].story().panel_content().question.is_some(), "{}", pair[1].link);
                assert_eq!(
                    pair[1].story().panel_content().stop_number,
                    pair[0].story().panel_content().stop_number,
                    "{}",
                    pair[1].link
                );
                count += 1;
            }
        }
    }
    assert!(count > 0);
}
