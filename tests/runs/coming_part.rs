//! Checks what the story shows while **Next part** plays: the part that it leads to, unless that
//! would give away an answer.

use crate::scenes::{Problems, scenes_on_the_way};
use lesson::link::Link;
use session::{Guess, Play, Read, Session};
use test_catalog::catalog;
use testing::page::{play_out, send};

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).unwrap()
}

fn texts(session: &Session) -> Vec<String> {
    session.story().panel_content().parts.iter().map(|part| part.text.clone()).collect()
}

/// Presses Next. Returns the session at its start and in each clip on the way, and then at rest.
fn play(start: &Session) -> (Vec<Session>, Session) {
    let (catalog, mut frames) = (catalog(), Vec::new());
    let mut session = start.update(&catalog, Play::NextPart);
    while session.is_playing() {
        let next = send(&catalog, &session, Play::Tick);
        frames.push(std::mem::replace(&mut session, next));
    }
    (frames, play_out(&catalog, session))
}

#[test]
fn a_part_is_shown_while_it_plays_unless_it_answers_a_question() {
    let (catalog, mut layout) = (catalog(), Problems::default());
    let (mut announced, mut held_back) = (0, 0);
    for lesson in catalog.iter() {
        for chapter in lesson.storyboard().unwrap().chapters {
            let mut session = open(chapter.link(lesson.about().name));
            while !session.story().ends_chapter() && !session.story().has_next_part_elsewhere() {
                let asking = session.story().question().map(|(part, _)| part.name);
                if let Some(name) = asking {
                    session = session.update(&catalog, Read::Guess(name, Guess::Chose(0)));
                }
                let (frames, arrived) = play(&session);
                for frame in &frames {
                    let place = format!("{} at {}", frame.link, frame.cursor());
                    let shown = if asking.is_some() { &session } else { &arrived };
                    assert_eq!(texts(frame), texts(shown), "{place}");
                    assert_eq!(
                        frame.story().panel_content().stop_number,
                        shown.story().panel_content().stop_number,
                        "{place}"
                    );
                    assert_eq!(
                        frame.story().part().unwrap().id,
                        shown.story().part().unwrap().id,
                        "{place}"
                    );
                    assert_eq!(
                        frame.story().scene_options().focus,
                        shown.story().scene_options().focus,
                        "{place}"
                    );
                    assert_eq!(
                        frame.story().panel_content().question.map(|it| it.part.name),
                        asking,
                        "{place}"
                    );
                }
                for (event, scene) in frames.first().map(scenes_on_the_way).unwrap_or_default() {
                    layout.check(&scene, &session.trace, &format!("{} at {event}", session.link));
                }
                announced += usize::from(asking.is_none() && !frames.is_empty());
                held_back += usize::from(asking.is_some() && !frames.is_empty());
                session = arrived;
            }
        }
    }
    layout.assert_none();
    assert!(announced >= 80 && held_back >= 20, "{announced} and {held_back} moves");
}

#[test]
fn a_pause_shows_the_coming_part_and_so_does_a_step_unless_a_question_is_open() {
    let catalog = catalog();
    for (link, is_asking) in
        [("quorum?r=1&w=1&read_repair=off&seed=2", false), ("quorum?seed=1&at=12", true)]
    {
        let start = testing::page::by_button(&catalog, Link::parse(link));
        let (frames, arrived) = play(&start);
        let midway = frames[0].update(&catalog, Play::Step).update(&catalog, Play::NextPart);
        let paused = midway.update(&catalog, Play::Toggle);
        assert!(!paused.is_playing(), "{link}");
        assert_eq!(texts(&paused), texts(&arrived), "{link}");
        assert_ne!(texts(&start), texts(&arrived), "{link}");
        assert_eq!(start.story().question().is_some(), is_asking, "{link}");
        let shown = if is_asking { &start } else { &arrived };
        assert_eq!(texts(&start.update(&catalog, Play::Step)), texts(shown), "{link}");
    }
}
