//! Tests how a session opens and grades exercises. Also tests how a session shows a teacher's
//! notes, which are stored in the link.

use super::*;
use crate::teaching::notes::{NOTES_MAX, Note};
use lesson::link::intervention::AnyIntervention;

fn refused(session: &Session) -> Option<&str> {
    session.solving.refusal_reason()
}

#[test]
fn an_exercise_allows_only_its_declared_interventions() {
    let catalog = catalog();
    let start = open("quorum?exercise=stale-read");
    assert_eq!(start.address().to_string(), "/quorum?exercise=stale-read");
    assert!(
        !start.teaching().attempt().expect("an exercise").is_solved()
            && start.story().last_revealed_event().is_none()
    );
    for action in [
        Action::Set(Set::Param("r", Some("2".to_string()))),
        Action::Edit(Edit::Add("crash.B".to_string())),
        Action::Edit(Edit::AddTimed("2ms.heal".to_string())),
        Action::Edit(Edit::SwitchLine("read-repair", false)),
    ] {
        let after = start.update(&catalog, action.clone());
        assert!(refused(&after).is_some(), "{action:?}");
        assert_eq!(after.link, start.link, "{action:?}");
        assert_eq!(refused(&after.update(&catalog, Move::By(1))), None);
    }
    let solved = start.update(&catalog, Edit::AddTimed("40ms.read.B".to_string()));
    assert!(solved.teaching().attempt().expect("an exercise").is_solved());
    assert_eq!(
        solved.teaching().hand_in_link().to_string(),
        "/quorum?exercise=stale-read&do=40ms.read.B"
    );
    let twice = solved.update(&catalog, Edit::AddTimed("50ms.read.C".to_string()));
    assert_eq!(refused(&twice), Some("this run has 2 × Read, but the task allows 1 × Read"));
    let again = solved.update(&catalog, Edit::Reset);
    assert_eq!(again.address().to_string(), "/quorum?exercise=stale-read");
}

#[test]
fn an_intervention_is_accepted_only_on_an_allowed_target_and_within_the_budget() {
    let start = open("quorum?goal=break.fresh&may=crash.1.B~dup.1~clock.1");
    let accepted = |session: &Session| {
        let parse = |text: &str| {
            AnyIntervention::parse(&[], &session.trace.cast, &format!("0.{text}")).expect(text).1
        };
        "crash.A crash.B restart.B dup.A-B.1 drop.A-B.1 clock.A.0,90% clock.B.0,90%"
            .split(' ')
            .filter(|text| session.teaching().budget_allows(&parse(text)))
            .collect::<Vec<_>>()
    };
    assert_eq!(accepted(&start), ["crash.B", "dup.A-B.1", "clock.A.0,90%", "clock.B.0,90%"]);
    let interventions = ["1ms.crash.B", "1ms.dup.A-C.1", "1ms.clock.A.5ms,100%"];
    let spent = interventions.iter().fold(start, |it, intervention| {
        it.update(&catalog(), Edit::AddTimed(intervention.to_string()))
    });
    assert_eq!(accepted(&spent), ["restart.B", "clock.A.0,90%"]);
    assert_eq!(accepted(&open("quorum")).len(), 7);
}

#[test]
fn the_result_of_a_solution_is_ahead_until_the_guarantee_breaks() {
    let solved = open("quorum?exercise=stale-read&do=40ms.read.B");
    let breaks = |at: &u32| !solved.trace.record(*at).violated_guarantees.is_empty();
    let event = (0..=solved.trace.last()).find(breaks).expect("a stale read");
    assert!(solved.update(&catalog(), Move::To(event - 1)).teaching().is_before_goal_result());
    assert!(!solved.update(&catalog(), Move::To(event)).teaching().is_before_goal_result());
}

/// Choosing a setting's default normally removes it from the link. In an exercise, that would bring
/// back the exercise's own starting value. So the default must be written out.
#[test]
fn the_default_of_a_setting_can_solve_an_exercise() {
    let catalog = catalog();
    let own = "quorum?n=5&r=5&w=1&latency=constant&skip=all&goal=keep.fresh~least.reads.1\
        &given=1ms.crash.D~2ms.crash.E~6ms.write.A.latex~40ms.read.C&may=set.r:5,w:1";
    for text in ["quorum?exercise=choose-quorum", own] {
        let mut session = open(text);
        assert!(!session.teaching().attempt().expect("an exercise").is_solved(), "{text}");
        for name in ["r", "w"] {
            session = session.update(&catalog, Set::Param(name, None));
            assert_eq!(session.link.param(name), Some("3"), "{text}");
        }
        assert!(session.teaching().attempt().expect("an exercise").is_solved(), "{text}");
        let reopened = open(&session.teaching().hand_in_link().to_string());
        assert!(reopened.teaching().attempt().expect("an exercise").is_solved(), "{text}");
    }
}

/// Leaving an exercise for free play keeps the run. `BackToStory` first returns to the exercise,
/// and a second time to the story.
#[test]
fn free_play_returns_to_the_exercise() {
    let catalog = catalog();
    let start = open("quorum?exercise=stale-read");
    let free = start.update(&catalog, Read::LeaveStory);
    assert!(free.exercise().is_none() && free.reading.return_link().is_some());
    assert_eq!(free.trace.digest(), start.trace.digest(), "the same run");
    let broken = free.update(&catalog, Edit::Add("crash.B".to_string()));
    assert_eq!(refused(&broken), None);
    let back = broken.update(&catalog, Read::BackToStory);
    assert_eq!(back.address(), start.address());
    let story = back.update(&catalog, Read::BackToStory);
    assert_eq!(story.link, Link::of("quorum"));
}

#[test]
fn an_unknown_exercise_is_reported() {
    let session = open("quorum?exercise=no-such&do=1ms.crash.A");
    let complaint = session.complaints().next().map(ToString::to_string).unwrap_or_default();
    assert!(complaint.starts_with("exercise=no-such"), "{complaint}");
    assert!(session.trace.records.len() > 2, "the run is there");
}

#[test]
fn notes_appear_at_their_events() {
    let catalog = catalog();
    let session = open("quorum?note=9.Why%3F+%2B1&note=4-.Look&note=x&note=999.late");
    assert_eq!(session.complaints().count(), 2);
    let texts: Vec<&str> = session.reading.notes().iter().map(|note| note.text.as_str()).collect();
    assert_eq!(texts, ["Look", "Why? +1"]);
    let at = |event| session.update(&catalog, Move::To(event)).story().current_notes().to_vec();
    assert_eq!((at(3).len(), at(9)[0].text.as_str()), (0, "Why? +1"));
    // Playback stops at event 9, but not at the non-stopping note at event 4.
    let playing = send(&send(&session, Read::LeaveStory), Play::Toggle);
    assert_eq!(play_out(playing).cursor(), 9);
    let many = vec![Note { event: 1, text: "x".repeat(999), stops_playback: true }; 99];
    let written = session.update(&catalog, Edit::SetNotes(many));
    assert_eq!(written.reading.notes().len(), NOTES_MAX);
    assert!(written.link.to_url_safe().len() < 7_000);
}

#[test]
fn an_exercise_opens_after_its_setup() {
    let own = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
        &given=1ms.split.A.B,C~5ms.write.A.penicillin&goal=break.fresh&may=read.1";
    for text in ["quorum?exercise=stale-read", "quorum?exercise=stale-read.1", own] {
        let start = open(text);
        assert!(start.cursor() > 0 && start.link.cursor_event.is_none(), "{text}");
        let read = start.update(&catalog(), Edit::Add("read.C".to_string()));
        assert!(read.teaching().attempt().expect("an exercise").is_solved(), "{text}");
    }
}

#[test]
fn an_exercise_opens_while_its_delayed_message_is_in_flight() {
    for text in ["leader-follower?exercise=back-in-time", "leader-follower?exercise=back-in-time.1"]
    {
        let start = open(text);
        assert!(start.cursor() > 0, "{text}");
        assert_eq!(start.trace.in_flight(start.cursor()).count(), 1, "{text}");
    }
}

#[test]
fn an_exercise_opens_before_the_commands_that_a_fault_has_to_disturb() {
    for text in ["quorum?exercise=sloppy-quorum", "lease?exercise=old-price"] {
        assert_eq!(open(text).cursor(), 0, "{text}");
    }
    let text = "quorum?skip=all&given=1ms.crash.E~5ms.write.A.latex&goal=break.fresh&may=crash.1";
    assert_eq!(open(text).intervention_time(), Time(1_000));
}

#[test]
fn hand_ins_and_links_with_a_moment_open_where_they_did() {
    for (text, cursor) in [
        ("quorum?exercise=stale-read&at=0", 0),
        ("quorum?exercise=stale-read&at=1", 1),
        ("quorum?exercise=stale-read&do=40ms.read.B", 0),
        ("quorum?exercise=choose-quorum&r=3&w=3", 0),
        ("quorum?exercise=stale-read&note=0.Look", 0),
    ] {
        assert_eq!(open(text).cursor(), cursor, "{text}");
    }
}

#[test]
fn the_address_of_an_exercise_keeps_every_moment() {
    let catalog = catalog();
    for text in ["quorum?exercise=stale-read", "quorum?exercise=stale-read&do=40ms.read.B"] {
        let start = open(text);
        for event in 0..=start.trace.last() {
            let session = start.update(&catalog, Move::To(event));
            for link in [session.address(), session.share()] {
                assert_eq!(open(&link.to_string()).cursor(), event, "{link}");
            }
            assert_eq!(session.update(&catalog, Read::LeaveStory).cursor(), event, "{text}");
        }
    }
}

#[test]
fn start_again_rewinds_to_the_opening() {
    let read = Action::Edit(Edit::AddTimed("40ms.read.B".to_string()));
    let set = Action::Set(Set::Param("r", Some("3".to_string())));
    for (text, action) in [
        ("quorum?exercise=stale-read", read),
        ("quorum?exercise=stale-read", Action::Play(Play::Toggle)),
        ("quorum?exercise=choose-quorum", set),
        ("2pc?exercise=blocked", Action::Edit(Edit::AddTimed("30ms.crash.C".to_string()))),
    ] {
        for moved in [Action::Move(Move::Home), Action::Move(Move::End)] {
            let (start, again) =
                (open(text), after(text, &[moved, action.clone(), Action::Edit(Edit::Reset)]));
            assert_eq!((again.cursor(), again.is_playing()), (start.cursor(), false), "{text}");
            assert_eq!(again.address(), start.address());
        }
    }
}

#[test]
fn the_last_allowed_intervention_ends_the_selection() {
    let read = |session: &Session| session.update(&catalog(), Edit::Add("read.B".to_string()));
    let once = read(&open("quorum?goal=break.fresh&may=read.2&select=B"));
    assert!(once.selected().is_some() && !once.teaching().is_budget_spent());
    let twice = read(&once);
    assert!(
        twice.selected().is_none()
            && twice.link.select.is_none()
            && twice.teaching().is_budget_spent()
    );
}
