//! Checks the way through a changed chapter: its numbers, **Back**, answers, and a change or a
//! shared link in mid-animation.

use super::open;
use super::walk::{changed_links, set};
use lesson::link::Link;
use saved_work::progress::Progress;
use session::{Action, Guess, Move, Play, Read, Session};
use test_catalog::{catalog, has_quotas};
use testing::page::{play_out, send};

fn at(link: &str) -> Session {
    open(Link::parse(link))
}

fn after(session: &Session, action: impl Into<Action>) -> Session {
    session.update(&catalog(), action)
}

fn id(session: &Session) -> &'static str {
    session.story().part().unwrap().id
}

fn arrived(session: Session) -> Session {
    play_out(&catalog(), session)
}

fn next_part(session: &Session) -> Session {
    arrived(after(session, Play::NextPart))
}

fn last_part(mut session: Session) -> Session {
    while !session.story().ends_chapter() {
        session = next_part(&session);
    }
    session
}

#[test]
fn next_and_back_visit_consecutive_numbers_in_every_changed_chapter() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    crate::parallel_map(&lessons, |lesson| {
        for link in effort::sample(20, changed_links(*lesson)) {
            let opened = open(link.clone());
            let first = opened.chapter().unwrap().1.parts[0].id;
            let mut session = match opened.story().link_to_part(first) {
                Some(link) => after(&opened, Action::Open(Box::new(link))),
                None => opened,
            };
            let count = session.story().panel_content().total_stops;
            assert!(session.story().is_at_start(), "{link}");
            for number in 2..=count {
                session = next_part(&session);
                assert_eq!(
                    (
                        session.story().panel_content().stop_number,
                        session.story().panel_content().total_stops
                    ),
                    (number, count),
                    "{link}"
                );
                assert!(!session.story().is_at_start(), "{link}: part {number}");
            }
            assert!(session.story().ends_chapter(), "{link}");
            for number in (1..count).rev() {
                session = after(&session, Move::Part(-1));
                assert_eq!(
                    (
                        session.story().panel_content().stop_number,
                        session.story().panel_content().total_stops
                    ),
                    (number, count),
                    "{link}"
                );
            }
        }
    });
}

#[test]
fn going_back_from_the_next_chapter_returns_to_the_changed_run() {
    for (name, value) in [("w", "5"), ("r", "4"), ("r", "1")] {
        let end = last_part(set(&at("quorum"), name, value));
        let next = after(&end, Play::NextPart);
        assert_eq!((next.chapter().unwrap().0, next.story().is_changed()), (2, false));
        let back =
            after(&next, Action::Open(Box::new(next.story().previous_chapter_link().unwrap())));
        assert_eq!(
            (id(&back), back.story().panel_content().total_stops),
            (id(&end), end.story().panel_content().total_stops),
            "{name}={value}"
        );
        let earlier = after(&back, Move::Part(-1));
        assert_eq!(earlier.link.param(name), Some(value));
    }
}

#[test]
fn a_change_in_mid_animation_keeps_the_part_and_plays_on() {
    let catalog = catalog();
    for lesson in catalog.iter().filter(|lesson| has_quotas(lesson.about().name)) {
        let mut playing = after(&open(Link::of(lesson.about().name)), Play::NextPart);
        while !playing.is_playing() {
            playing = after(&playing, Play::NextPart);
        }
        let (number, part) = (
            playing.story().panel_content().stop_number,
            playing.story().written_part_index(playing.story().panel_content().stop_number - 1),
        );
        let changed = set(&playing, "loss", "0.1");
        assert!(changed.story().is_changed() && changed.is_playing(), "{}", changed.link);
        let end = arrived(changed.clone());
        assert_eq!(
            (changed.story().panel_content().stop_number, end.story().panel_content().stop_number),
            (number, number),
            "{}",
            end.link
        );
        assert_eq!(end.story().written_part_index(number - 1), part, "{}", end.link);
    }
    let playing = after(&after(&at("failure-detector"), Play::Step), Play::NextPart);
    for phi in ["0.5", "3", "16"] {
        let changed = set(&playing, "phi", phi);
        assert_eq!(
            (changed.story().panel_content().stop_number, changed.is_playing()),
            (2, true),
            "φ = {phi}"
        );
    }
}

#[test]
fn a_link_that_is_shared_in_mid_animation_opens_the_part_and_the_event_that_were_shown() {
    for start in ["quorum?at=2", "failure-detector", "quorum?r=4&note=chapter.2&at=2"] {
        let mut playing = after(&at(start), Play::NextPart);
        while playing.is_playing() {
            let opened = at(&playing.share().to_url_safe());
            assert_eq!((id(&opened), opened.cursor()), (id(&playing), playing.cursor()), "{start}");
            assert_eq!((opened.complaints().count(), opened.is_playing()), (0, false), "{start}");
            assert_eq!(id(&next_part(&opened)), id(&playing), "{start}");
            playing = send(&catalog(), &playing, Play::Tick);
        }
    }
}

#[test]
fn a_stored_link_keeps_its_event_when_its_part_is_gone() {
    let changed = at("quorum?r=4&note=chapter.2&at=11.2");
    assert_eq!((changed.cursor(), changed.complaints().count()), (11, 0));
    assert_eq!(at("quorum?at=11.2").complaints().count(), 1);
}

/// Returns `session` after answering its open question rightly, at the part that shows the answer.
fn answered(session: &Session) -> Session {
    let (part, question) = session.story().question().unwrap();
    next_part(&after(
        session,
        Read::Guess(part.name, Guess::Chose(question.revealed_answer.unwrap().0)),
    ))
}

#[test]
fn an_answer_is_graded_by_the_run_in_which_it_was_given() {
    let limits = at("caching").storyboard().unwrap().chapters[2];
    let asking = open(limits.part_link("caching", 2));
    let usual = asking.story().question().unwrap().1.revealed_answer.unwrap().0;
    let leased = set(&asking, "leases", "on");
    assert_ne!(leased.story().question().unwrap().1.revealed_answer.unwrap().0, usual);
    let graded = answered(&leased);
    assert_eq!(graded.story().panel_content().recent_answers[0].question.is_correct(), Some(true));
    let elsewhere = after(&graded, Action::Open(Box::new(Link::of("caching"))));
    assert_eq!(
        [graded.story().answer_correctness(), elsewhere.story().answer_correctness()],
        [[true], [true]]
    );
}

#[test]
fn a_question_is_answered_after_a_harmless_fault_between_it_and_its_answer() {
    let time = at("quorum").trace.record(14).time.exact();
    let asking = at(&format!("quorum?do={time}.crash.B&note=chapter.2&at=12"));
    let name = asking.story().question().unwrap().0.name;
    let mut session = answered(&asking);
    assert_eq!(id(&session), "fault-added");
    assert!(session.story().panel_content().recent_answers.is_empty());
    session = next_part(&session);
    let judged = &session.story().panel_content().recent_answers[0].question;
    assert_eq!((judged.part.name, judged.is_correct()), (name, Some(true)));
}

#[test]
fn reading_the_last_part_finishes_a_story() {
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        let chapter = lesson.storyboard().unwrap().chapters.last().unwrap();
        let mut session = open(chapter.link(pattern));
        let mut progress = Progress::default();
        session.record_position(&mut progress);
        for _ in 1..chapter.parts.len() {
            assert!(!progress.has_finished(pattern), "{}", session.link);
            session = after(&session, Move::Part(1));
            session.record_position(&mut progress);
        }
        assert!(progress.story(pattern).is_some_and(|story| story.done), "{}", session.link);
        progress.stories.clear();
        assert!(progress.has_finished(pattern), "earlier versions saved only the bookmark");
        let mut visitor = Progress::default();
        session.record_position(&mut visitor);
        assert!(!visitor.has_finished(pattern), "a mere link to {}", session.link);
    }
}
