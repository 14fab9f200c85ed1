//! Tests of sessions, written as sequences of actions on the quorum pattern.

mod all_values;
mod announcer;
#[cfg(not(target_arch = "wasm32"))]
mod any_action;
mod branches;
mod exercises;
mod free_play;
mod interaction;
mod part_keys;
mod playhead;
mod saved_work;
mod set_param;
mod setting_texts;
mod showing;
mod simulations;
mod stale_ids;
mod undo;
mod verdicts;

use std::assert_matches;

use super::*;
use crate::patterns::catalog;
use ::what_if::first_difference;
use lesson::draw::Room;
use lesson::run::digest::DigestMatch;
use sim::{NodeId, Span, Time};

const WIDE: ViewOptions =
    ViewOptions { room: Some(Room::Wide), shows_events: false, reduces_motion: false };

fn open(text: &str) -> Session {
    Session::open(&catalog(), Link::parse(text)).expect("a known pattern")
}

/// Opens `text` as a button does. A link that names no chapter then has the adaptive story, while
/// a typed one may be told as chapter 2.
pub(crate) fn by_button(text: &str) -> Session {
    let link = Link::parse(text);
    open(&link.pattern).update(&catalog(), Action::Open(link.into()))
}

fn after(text: &str, actions: &[Action]) -> Session {
    let catalog = catalog();
    let first = open(text);
    actions.iter().fold(first, |session, action| session.update(&catalog, action.clone()))
}

/// Applies `action` in a wide window. The crate `testing` has another build of `Session`.
pub(crate) fn send(session: &Session, action: impl Into<Action>) -> Session {
    session.clone().seen_as(WIDE).update(&catalog(), action)
}

/// Lets the playback of `session` run until it comes to rest.
pub(crate) fn play_out(mut session: Session) -> Session {
    while session.transport.can_pause() {
        session = send(&session, session.transport.action_after_clip());
    }
    session
}

#[test]
fn an_unknown_pattern_leads_home_with_a_complaint() {
    match Route::open(&catalog(), Link::parse("#/nothing?n=3")) {
        Route::Home(link, Some(complaint)) => {
            assert_eq!(link.to_string(), "/nothing?n=3", "what was typed is kept");
            assert_eq!(complaint.part, "nothing");
        }
        _ => panic!("home was expected"),
    }
    assert!(matches!(Route::open(&catalog(), Link::parse("")), Route::Home(_, None)));
}

#[test]
fn view_state_is_parsed_and_errors_are_reported() {
    for (text, cursor, selected, complaints) in [
        ("quorum", 0, None, 0),
        ("quorum?at=4", 4, None, 0),
        ("quorum?at=4&select=B", 4, Some(Target::Node(NodeId(1))), 0),
        ("quorum?select=event.3", 0, Some(Target::Event(3)), 0),
        ("quorum?at=soon", 0, None, 1),
        ("quorum?at=-1&select=Z", 0, None, 2),
        ("quorum?select=event.99999", 0, None, 1),
        ("quorum?n=0&at=2", 2, None, 1),
    ] {
        let session = open(text);
        assert_eq!(session.cursor(), cursor, "{text}");
        assert_eq!(session.selected(), selected, "{text}");
        assert_eq!(session.complaints().count(), complaints, "{text}");
        assert_eq!(session.link.with_origin(None), Link::parse(text), "nothing typed is lost");
    }
    let beyond = open("quorum?at=99999");
    assert_eq!(beyond.cursor(), beyond.trace.last());
    assert_eq!(beyond.complaints().count(), 1);
}

#[test]
fn view_changes_update_the_link_without_a_rerun() {
    let first = by_button("quorum?n=4");
    let catalog = catalog();
    for (action, link) in [
        (Action::Move(Move::To(3)), "/quorum?n=4&at=3"),
        (Action::Play(Play::Step), "/quorum?n=4&at=1"),
        (Action::Play(Play::StepBack), "/quorum?n=4"),
        (Action::Select(Select::Target(Some(Target::Node(NodeId(2))))), "/quorum?n=4&select=C"),
        (Action::Select(Select::Target(Some(Target::Event(2)))), "/quorum?n=4&select=event.2"),
        (Action::Select(Select::Hover(Some(Target::Node(NodeId(2))))), "/quorum?n=4"),
        (Action::Pace(Pace::Speed(400)), "/quorum?n=4"),
    ] {
        let next = first.update(&catalog, action.clone());
        assert_eq!(next.link.to_string(), link, "{action:?}");
        assert!(Rc::ptr_eq(&next.trace, &first.trace), "{action:?}");
    }
    let end = first.update(&catalog, Move::End);
    assert_eq!(end.cursor(), first.trace.last());
    assert_eq!(end.update(&catalog, Play::Step).cursor(), end.cursor());
}

#[test]
fn message_names_round_trip() {
    let session = open("quorum?dup=50%");
    for at in 0..session.trace.messages.len() as u32 {
        let text = target_text::text(&session.trace, Target::Message(at));
        let read = target_text::read(&session.trace, &text);
        assert_eq!(read, Some(Target::Message(at)), "{text}");
    }
}

#[test]
fn a_change_keeps_the_moment_and_finds_the_first_difference() {
    let before = after("quorum", &[Action::Move(Move::To(9))]);
    let now = before.trace.record(9).time;
    let changed = before.update(&catalog(), Set::Param("w", Some("5".to_string())));
    assert_eq!(changed.link.param("w"), Some("5"));
    let (_, differs) = changed.changes.previous_run().cloned().expect("there was a run before");
    let differs = differs.expect("waiting for five is not waiting for three");
    assert_eq!(Some(differs), first_difference(&before.trace, &changed.trace));
    assert!(changed.trace.record(changed.cursor()).time <= now);
    let same = changed.update(&catalog(), Set::Param("w", Some("5".to_string())));
    assert_eq!(same.changes.previous_run().map(|(_, differs)| *differs), Some(None));
}

#[test]
fn undoing_a_change_restores_earlier_answers() {
    let catalog = catalog();
    let asked = by_button("quorum?seed=1&at=2");
    let (part, _) = asked.story().question().expect("a question");
    let part = part.name;
    let answered = asked.update(&catalog, Read::Guess(part, Guess::Chose(1)));
    assert_eq!(answered.reading.guesses().get(part), Some(&Guess::Chose(1)));
    let other = answered.update(&catalog, Set::Param("n", Some("4".to_string())));
    assert_eq!(other.reading.guesses().get(part), None, "another run asks anew");
    let back = other.update(&catalog, Set::Param("n", None));
    assert_eq!(back.reading.guesses().get(part), Some(&Guess::Chose(1)));
}

#[test]
fn an_intervention_is_made_now_and_changes_nothing_before() {
    let catalog = catalog();
    let first = open("quorum?skip=all&do=6ms.write.A.penicillin");
    for at in 0..=first.trace.last() {
        let before = first.update(&catalog, Move::To(at));
        let intervention = Action::Edit(Edit::Add("crash.C".to_string()));
        let after = before.update(&catalog, intervention);
        let diverges = first_difference(&before.trace, &after.trace).expect("C crashes");
        assert!(diverges > at, "at event {at} the past changed from {diverges} on");
        assert_eq!(after.link.interventions.len(), 2);
        let record = after.trace.record(after.cursor());
        assert_eq!(record.node, after.trace.node_by_code("C"), "the crash itself is shown");
        let back = after.update(&catalog, Edit::Remove(1));
        assert_eq!(first_difference(&before.trace, &back.trace), None);
    }
}

#[test]
fn an_intervention_at_a_script_line_comes_after_it() {
    let catalog = catalog();
    let first = open("quorum");
    for at in 0..=first.trace.last() {
        let before = first.update(&catalog, Move::To(at));
        let after = before.update(&catalog, Edit::Add("pause.B".to_string()));
        let diverges = first_difference(&before.trace, &after.trace);
        assert!(diverges.is_some_and(|diverges| diverges > at), "event {at}: {diverges:?}");
    }
}

#[test]
fn script_lines_are_left_out_and_put_back() {
    let session = after(
        "quorum",
        &[Action::Edit(Edit::SkipScriptLine(2)), Action::Edit(Edit::SkipScriptLine(1))],
    );
    assert_eq!(session.link.to_string(), "/quorum?skip=2~1&note=chapter.2");
    let session = session.update(&catalog(), Edit::UnskipScriptLine(2));
    assert_eq!(session.link.to_string(), "/quorum?skip=1&note=chapter.2");
    let none = open("quorum?skip=all");
    assert_eq!(
        none.trace.interventions.iter().filter(|intervention| intervention.skipped).count(),
        5
    );
    let one = none.update(&catalog(), Edit::UnskipScriptLine(3));
    assert_eq!(one.link.to_string(), "/quorum?skip=1~2~4~5");
    assert_eq!(session.update(&catalog(), Edit::Reset).link, Link::of("quorum"));
}

#[test]
fn the_player_stops_at_story_parts_and_at_the_end() {
    let catalog = catalog();
    let mut session = send(&by_button("quorum?seed=1"), Play::NextPart);
    let last = session.trace.last();
    let expected =
        session.story().stops().iter().filter(|stop| (1..last).contains(&stop.event)).count();
    let mut stops = 0;
    for _ in 0..2 * session.trace.last() {
        session = play_out(session);
        if session.cursor() < session.trace.last() {
            assert!(
                session.trace.parts.iter().any(|part| part.trigger_event == Some(session.cursor()))
            );
            stops += 1;
            session = send(&session, Play::NextPart);
        }
    }
    assert!(expected >= 5 && stops == expected, "{stops} stops where {expected} are expected");
    assert_eq!((session.cursor(), session.is_playing()), (session.trace.last(), false));
    let again = session.update(&catalog, Play::Toggle);
    assert_eq!((again.cursor(), again.is_playing()), (0, true));
}

#[test]
fn a_shared_link_reports_whether_its_run_is_reproduced() {
    let session = after("quorum?seed=7", &[Action::Move(Move::To(5))]);
    let shared = session.share();
    let opened = open(&shared.to_string());
    assert_eq!(opened.report.digest_match(), Some(DigestMatch::Same));
    assert_eq!(opened.cursor(), 5);
    let other = shared.with_param("seed", Some("8"));
    assert_matches!(
        open(&other.to_string()).report.digest_match(),
        Some(DigestMatch::DiffersBetween(..))
    );
    assert_eq!(open("quorum?run=x").report.digest_match(), Some(DigestMatch::Unreadable));
}

#[test]
fn back_and_forward_change_only_what_they_must() {
    let catalog = catalog();
    let before = after("quorum", &[Action::Move(Move::To(9))]);
    let looked = before.update(&catalog, Action::Open(Box::new(Link::parse("quorum?at=3"))));
    assert!(Rc::ptr_eq(&before.trace, &looked.trace));
    assert_eq!(looked.cursor(), 3);
    let other = looked.update(&catalog, Action::Open(Box::new(Link::parse("quorum?seed=9&at=2"))));
    assert!(!Rc::ptr_eq(&before.trace, &other.trace));
    assert_eq!(other.cursor(), 2);
}

#[test]
fn a_guarantee_does_not_reveal_its_final_verdict_early() {
    use crate::inspection::verdict::StatusIcon;
    let catalog = catalog();
    let session = after(
        "quorum?n=3&r=1&w=1&workload=probe&latency=exponential\
        &read_repair=off&seed=2",
        &[],
    );
    let end = session.update(&catalog, Move::End);
    for verdict in &session.trace.verdicts {
        assert_ne!(
            session.inspector().guarantee_status(verdict).icon,
            StatusIcon::Broken,
            "{}",
            verdict.name
        );
    }
    let broken = end
        .trace
        .verdicts
        .iter()
        .filter(|v| end.inspector().guarantee_status(v).icon == StatusIcon::Broken);
    assert!(broken.count() > 0, "a stale read breaks something");
}
