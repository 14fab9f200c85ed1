//! Tests a lecturer's actions on the slides of every pattern: where the run stops, how a clicker
//! moves on and back, and how the diagram's window fits such a run.

use lesson::link::Link;
use lesson::live::AnyIntervention;
use session::{Action, Edit, Live, Move, Pace, Play, Read, Session, Set};
use sim::fault::MessageFault;
use sim::{NodeId, Time};
use test_catalog::{catalog, has_quotas};
use view::Axis;
use view::diagram::fit;

fn after(session: &Session, action: impl Into<Action>) -> Session {
    session.update(&catalog(), action)
}

fn presented(link: Link) -> Session {
    after(&Session::open(&catalog(), link).expect("a pattern"), Pace::Present(true))
}

fn acted(slide: &Session, intervention: &str) -> Session {
    after(
        slide,
        Action::Open(Box::new(slide.acting().branch_link(slide.intervention_time(), intervention))),
    )
}

/// Lets a minute pass on the clock.
fn waited(session: &Session) -> Session {
    after(session, Live::Advance(Time(session.intervention_time().0 + 60_000_000)))
}

/// Returns the interventions that crash the first and the last node, and that drop a message.
fn interventions(slide: &Session) -> Vec<String> {
    let cast = &slide.trace.cast;
    let crashes = [0, cast.len() as u16 - 1].map(|node| AnyIntervention::crash(NodeId(node)));
    let message = slide.trace.in_flight(slide.cursor()).next();
    let drop =
        message.map(|(_, message)| AnyIntervention::MessageFault(message.name, MessageFault::Drop));
    crashes.into_iter().chain(drop).map(|intervention| intervention.text(cast)).collect()
}

#[test]
fn an_action_on_a_slide_stops_at_its_consequence_and_a_clicker_leads_on_and_back() {
    for lesson in catalog().iter() {
        let chapters = lesson.storyboard().expect("a scene").chapters;
        let mut later = 0;
        for chapter in chapters {
            let placed = chapter.parts.iter().filter(|part| part.is_in_chapter_run()).count();
            let slide = presented(chapter.part_link(lesson.about().name, placed / 2));
            for intervention in interventions(&slide) {
                let branch = acted(&slide, &intervention);
                let (stop, start) = (waited(&branch), slide.intervention_time());
                let link = stop.share();
                assert!(!stop.is_playing(), "{link}");
                let has_news = stop.acting().pause_summary().is_some()
                    || !stop.acting().feed(1)[0].lines.is_empty();
                assert!(has_news || stop.intervention_time() == start, "{link}");
                later += usize::from(stop.intervention_time() > start);
                let opened = Session::open(&catalog(), link.clone()).expect("a pattern");
                assert_eq!(
                    (opened.intervention_time(), opened.acting().pause_summary()),
                    (stop.intervention_time(), stop.acting().pause_summary())
                );

                let running = after(&stop, Play::NextPart);
                let next = waited(&running);
                assert!(running.is_playing() && !next.is_playing(), "{link}");
                assert!(next.intervention_time() > stop.intervention_time(), "{link}");
                assert_eq!(
                    after(&running, Play::NextPart).intervention_time(),
                    next.intervention_time(),
                    "{link}"
                );

                let mut back = after(&next, Move::Part(1));
                let mut times = vec![
                    start,
                    stop.intervention_time(),
                    next.intervention_time(),
                    back.intervention_time(),
                ];
                times.dedup();
                for time in times.iter().rev().skip(1) {
                    assert_eq!(back.acting().previous_stop(), Some(*time), "{link}");
                    back = after(&back, Move::Part(-1));
                    assert_eq!(back.intervention_time(), *time, "{link}");
                }
                assert_eq!(back.acting().previous_stop(), None, "{link}");
                assert_eq!(
                    waited(&after(&back, Play::NextPart)).intervention_time(),
                    times[1],
                    "{link}"
                );
                assert_eq!(after(&back, Read::BackToStory).link, slide.link, "{link}");
            }
        }
        let name = lesson.about().name;
        assert!(later > 0 || !has_quotas(name), "{name}: no action has a later consequence");
    }
}

#[test]
fn the_clock_runs_past_a_consequence_only_after_play_or_outside_a_presentation() {
    let slide = presented(Link::parse("lease?at=7"));
    let stop = waited(&acted(&slide, "crash.L"));
    assert_eq!(stop.acting().pause_summary().as_deref(), Some("Node A stopped using the lease."));
    let played = waited(&after(&stop, Play::Toggle));
    assert!(played.is_playing() && played.acting().runs_until_paused());
    for action in [
        Action::Edit(Edit::Add("restart.L".into())),
        Action::Set(Set::Param("seed", Some("2".into()))),
    ] {
        assert!(!waited(&after(&played, action)).is_playing(), "it stops again");
    }
    let left = after(&after(&stop, Play::NextPart), Pace::Present(false));
    assert!(waited(&left).is_playing());
}

#[test]
fn a_clicker_passes_the_steps_of_the_protocol_that_the_feed_does_not_tell() {
    let first = waited(&acted(&presented(Link::parse("raft?at=106")), "crash.C"));
    let next = waited(&after(&first, Play::NextPart));
    let told = |session: &Session| format!("{:?}", session.acting().feed(usize::MAX));
    let skipped = first.cursor() + 1..next.cursor();
    assert!(skipped.filter(|at| !next.trace.record(*at).notes.is_empty()).count() > 1);
    assert_ne!(told(&next), told(&first));
    let last = (0..4).fold(next, |session, _| after(&session, Move::Part(1)));
    assert_eq!(
        last.acting().pause_summary().as_deref(),
        Some("There is no further consequence so far.")
    );
}

#[test]
fn news_that_would_come_anyway_is_no_consequence() {
    let slide = presented(Link::parse("version-vector?at=4"));
    let drop = interventions(&slide).pop().expect("a message");
    let stop = waited(&acted(&slide, &drop));
    assert!(
        stop.intervention_time() > Time(500_000),
        "the other copy arrives at 47 ms: {}",
        stop.link
    );
}

#[test]
fn a_page_of_the_diagram_holds_the_cursor_and_all_of_a_short_run() {
    assert_eq!(fit::page_around_cursor(3, 30, 20), (0, 30));
    for cursor in 0..=200 {
        let (first, last) = fit::page_around_cursor(cursor, 200, 20);
        assert!(first <= cursor && cursor <= last && last - first <= 20, "{cursor}");
    }
}

#[test]
fn a_late_event_piles_up_the_others_but_not_in_their_own_window() {
    let link = "version-vector?skip=all&do=10ms.crash.A~20ms.crash.B~30ms.crash.C~9s.restart.A";
    let trace = catalog().run(&Link::parse(link)).expect("a pattern");
    assert!(fit::are_events_squeezed(&trace, (0.0, 1.0), trace.last(), 900.0));
    for window in
        [fit::window_around, fit::growing_window].map(|fit| fit(&trace, Axis::Time, (0, 3)))
    {
        assert_eq!(fit::events_in(&trace, Axis::Time, window, trace.last()), Some((0, 3)));
        assert!(!fit::are_events_squeezed(&trace, window, trace.last(), 900.0));
    }
}
