//! Tests that an answer to a story's question plays on.

use course::catalog::Catalog;
use lesson::link::Link;
use session::{Action, Guess, Session};
use test_catalog::catalog;
use testing::page::{play_out, send};

/// Answers the open question, and waits until playback stops.
fn answered(catalog: &Catalog, mut session: Session) -> Session {
    for action in session.story().answer_actions(0) {
        session = send(catalog, &session, action);
    }
    play_out(catalog, session)
}

/// Returns the session at each stop of `link` that has an open question.
fn at_questions(catalog: &Catalog, link: Link) -> Vec<Session> {
    let start = Session::open(catalog, link).expect("a known pattern");
    let stops = start
        .story()
        .stops()
        .into_iter()
        .map(|stop| start.update(catalog, Action::GoToEvent(stop.event)));
    stops.filter(|it| it.story().has_open_question()).collect()
}

#[test]
fn an_answer_in_a_chapter_plays_to_its_verdict() {
    let catalog = catalog();
    let mut count = 0;
    for lesson in catalog.iter() {
        for chapter in lesson.storyboard().iter().flat_map(|it| it.chapters) {
            for asked in at_questions(&catalog, chapter.link(lesson.about().name)) {
                let name = asked.story().question().expect("a question").0.name;
                let session = answered(&catalog, asked);
                let judged = session.story().panel_content().recent_answers;
                assert!(judged.iter().any(|it| it.question.part.name == name), "{}", session.link);
                count += 1;
            }
        }
    }
    assert!(count >= 30, "only {count} questions");
}

#[test]
fn an_answer_in_any_other_run_skips_no_question() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let link = Link::parse(&format!("{}?seed=1", lesson.about().name));
        for asked in at_questions(&catalog, link) {
            let session = answered(&catalog, asked.clone());
            assert!(
                session.cursor() > asked.cursor() || session.story().has_open_question(),
                "{}",
                asked.link
            );
            assert!(
                session.reading.guesses().iter().all(|(_, it)| *it != Guess::Skipped),
                "{}",
                asked.link
            );
        }
    }
}

#[test]
fn a_guess_alone_starts_no_playback() {
    let catalog = catalog();
    let asked = at_questions(&catalog, Link::of("quorum")).remove(0);
    let name = asked.story().question().expect("a question").0.name;
    let guessed = asked.update(&catalog, Action::Guess(name, Guess::Chose(0)));
    assert_eq!((guessed.is_playing(), guessed.cursor()), (false, asked.cursor()));
}
