//! Tests that an answer to a story's question plays on, and that a reload keeps it.

use course::catalog::Catalog;
use lesson::link::Link;
use session::{Action, Guess, KeptAnswers, Move, Play, Read, Session};
use test_catalog::catalog;
use testing::page::{play_out, send};

/// Answers the open question, and waits until playback stops.
fn answered(catalog: &Catalog, mut session: Session) -> Session {
    for action in session.answer_actions(Guess::Chose(0)) {
        session = send(catalog, &session, action);
    }
    play_out(catalog, session)
}

/// Returns the session at each stop of `link` that has an open question.
fn at_questions(catalog: &Catalog, link: Link) -> Vec<Session> {
    let start = Session::open(catalog, link).expect("a known pattern");
    let stops =
        start.story().stops().into_iter().map(|stop| start.update(catalog, Move::To(stop.event)));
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
    let guessed = asked.update(&catalog, Read::Guess(name, Guess::Chose(0)));
    assert_eq!((guessed.is_playing(), guessed.cursor()), (false, asked.cursor()));
}

/// Returns the first session of every chapter.
fn chapter_starts(catalog: &Catalog) -> Vec<Session> {
    let mut all = Vec::new();
    for lesson in catalog.iter() {
        for chapter in lesson.storyboard().iter().flat_map(|it| it.chapters) {
            all.extend(Session::open(catalog, chapter.link(lesson.about().name)));
        }
    }
    all
}

fn played(catalog: &Catalog, session: &Session, action: Action) -> Session {
    play_out(catalog, send(catalog, session, action))
}

#[test]
fn play_goes_on_after_each_answer_until_the_chapter_ends() {
    let catalog = catalog();
    for start in effort::thin(8, chapter_starts(&catalog)) {
        let mut session = played(&catalog, &start, Action::Play(Play::Toggle));
        while session.story().question().is_some() {
            session = answered(&catalog, session);
        }
        assert!(session.story().ends_chapter(), "{} stops at {}", start.link, session.link);
    }
}

#[test]
fn only_an_answer_to_the_question_at_which_play_has_stopped_plays_on() {
    let catalog = catalog();
    let start = opened(&catalog, "two-phase-commit?chapter=2");
    let stopped = played(&catalog, &start, Action::Play(Play::Toggle));
    let skip = stopped.answer_actions(Guess::Skipped).into_iter();
    let skipped = skip.fold(stopped.clone(), |session, action| played(&catalog, &session, action));
    let left = played(&catalog, &stopped, Action::Move(Move::Part(-1)));
    let returned = answered(&catalog, played(&catalog, &left, Action::Play(Play::NextPart)));
    let part = |session: &Session| session.story().panel_content().stop_number;
    assert_eq!([part(&skipped), part(&returned)], [part(&stopped) + 1; 2]);
    assert!(part(&answered(&catalog, stopped.clone())) > part(&stopped) + 1);
}

fn opened(catalog: &Catalog, link: &str) -> Session {
    let link = session::full_link(catalog, Link::parse(link));
    Session::open(catalog, link).expect("a known pattern")
}

/// Opens the address of `session` anew, with the text that its tab has kept.
fn reloaded(catalog: &Catalog, session: &Session) -> Session {
    let mut kept = KeptAnswers::default();
    kept.record(session);
    KeptAnswers::read(kept.text()).restored(opened(catalog, &session.address().to_string()))
}

/// Returns the shown answers, each with whether it is right and its explanation.
fn shown_answers(session: &Session) -> Vec<(Option<Guess>, Option<bool>, Option<String>)> {
    let answers = session.story().panel_content().recent_answers.into_iter();
    answers.map(|it| (it.question.guess, it.question.is_correct(), it.reason)).collect()
}

#[test]
fn every_answer_outlasts_two_reloads() {
    let catalog = catalog();
    let adaptive = catalog.iter().map(|it| Link::parse(&format!("{}?seed=1", it.about().name)));
    let chapters = chapter_starts(&catalog).into_iter().map(|it| it.link);
    let mut graded = 0;
    for link in chapters.chain(adaptive) {
        for asked in at_questions(&catalog, link) {
            let guess = Action::Read(Read::Guess(
                asked.story().question().expect("a question").0.name,
                Guess::Chose(1),
            ));
            let session = asked.update(&catalog, guess).update(&catalog, Move::Part(1));
            let again = reloaded(&catalog, &reloaded(&catalog, &session));
            assert_eq!(shown_answers(&again), shown_answers(&session), "{}", session.link);
            assert_eq!(again.story().answer_correctness(), session.story().answer_correctness());
            graded += shown_answers(&again).iter().filter(|it| it.1.is_some()).count();
        }
    }
    assert!(graded >= 30, "only {graded} graded answers");
}

#[test]
fn a_reload_in_a_later_chapter_keeps_the_answers_of_an_earlier_one() {
    let catalog = catalog();
    let asked = at_questions(&catalog, opened(&catalog, "quorum?chapter=1").link).remove(0);
    let first = answered(&catalog, asked);
    let open = |session: &Session, link: Link| send(&catalog, session, Action::Open(link.into()));
    let second = reloaded(&catalog, &open(&first, Link::of("quorum")));
    assert_eq!((second.reading.guesses().len(), second.story().answer_correctness().len()), (0, 1));
    assert_eq!(shown_answers(&open(&second, first.link.clone())), shown_answers(&first));
}

#[test]
fn kept_answers_stay_with_their_pattern_and_damaged_lines_have_no_effect() {
    let catalog = catalog();
    let session = answered(&catalog, at_questions(&catalog, Link::of("quorum")).remove(0));
    let mut kept = KeptAnswers::read("\nquorum\nquorum read x 1 1\n");
    assert!(kept.restored(opened(&catalog, "quorum")).reading.guesses().is_empty());
    assert!(kept.record(&session) && !kept.record(&session));
    assert!(!kept.record(&opened(&catalog, "lease")));
    assert!(kept.restored(opened(&catalog, "lease")).story().answer_correctness().is_empty());
    assert_eq!(
        kept.restored(opened(&catalog, "quorum")).reading.guesses(),
        session.reading.guesses()
    );
}
