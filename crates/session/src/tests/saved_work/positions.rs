//! Tests which positions count as progress, also while they are saved as text because the page
//! lacks its JSON code.

use super::Memory;
use crate::patterns::catalog;
use crate::{Play, Session};
use lesson::link::Link;
use saved_work::ownership::Tab;
use saved_work::progress::Progress;

/// Returns the sessions of a reader who presses **Next part** up to the closing page.
fn reading(link: &str) -> Vec<Session> {
    let catalog = catalog();
    let next = |it: &Session| {
        (!it.story().shows_closing_page()).then(|| it.update(&catalog, Play::NextPart))
    };
    let first = Session::open(&catalog, Link::parse(link)).expect("a known pattern");
    std::iter::successors(Some(first), next).take(200).collect()
}

fn open(memory: &Memory) -> Tab {
    memory.open("#/interview")
}

fn save_as_text(tab: &Tab, session: &Session) {
    session.positions().iter().for_each(|position| tab.save_position_as_text(position));
}

#[test]
fn progress_is_the_same_whenever_the_json_code_arrives() {
    let catalog = catalog();
    let patterns = catalog.iter().map(|lesson| lesson.about().name);
    for link in patterns.chain(["quorum?n=4&note=chapter.2"]) {
        let sessions = reading(link);
        for early in [1, 7, sessions.len()] {
            let memory = Memory::default();
            let mut expected = Progress::default();
            for (at, session) in sessions.iter().enumerate() {
                let tab = open(&memory);
                if at < early {
                    save_as_text(&tab, session);
                } else {
                    tab.change_progress(|it| session.record_position(it));
                }
                session.record_position(&mut expected);
                assert_eq!(tab.progress(), expected, "{}", session.link);
            }
            open(&memory).migrate_progress();
            assert_eq!(Vec::from_iter(memory.browser.take().into_values()), [expected.text()]);
        }
    }
}

#[test]
fn a_jump_counts_once_the_parts_before_it_are_read_and_rereading_takes_no_room() {
    let memory = Memory::default();
    let tab = open(&memory);
    let sessions = &reading("quorum")[..7];
    let part = || tab.progress().bookmark("quorum").map(|it| it.part as usize);
    save_as_text(&tab, &sessions[6]);
    assert_eq!(part(), None);
    let [once, twice] = [(); 2].map(|()| {
        sessions.iter().for_each(|it| save_as_text(&tab, it));
        memory.browser.borrow().clone()
    });
    assert_eq!(part(), sessions[6].story().place_in_story().map(|it| it.0));
    assert_eq!(once, twice);
}

#[test]
fn the_last_place_follows_every_move_and_counts_as_nothing_read() {
    let memory = Memory::default();
    let sessions = reading("quorum");
    for (index, is_migrated) in [(6, false), (2, true), (4, false), (1, false)] {
        let place = sessions[index].story().last_place().expect("a chapter's part");
        open(&memory).save_place(&place);
        if is_migrated {
            open(&memory).migrate_progress();
        }
        let progress = open(&memory).progress();
        assert_eq!((progress.place("quorum"), progress.bookmark("quorum")), (Some(&place), None));
    }
    assert_eq!(memory.browser.borrow()["patternscope-positions"].lines().count(), 1);
}

#[test]
fn a_skipped_chapter_does_not_count_as_read() {
    let mut progress = Progress::default();
    let chapters = |progress: &Progress| {
        [0, 1, 2].map(|it| Progress::lists_chapter(&progress.text(), "quorum", it))
    };
    read(&mut progress, "quorum?at=26");
    assert_eq!(chapters(&progress), [false; 3], "a link to the last part");
    for at in ["0", "2", "10", "12", "19", "20.1", "20", "24", "26"] {
        read(&mut progress, &format!("quorum?at={at}"));
    }
    assert_eq!(chapters(&progress), [false, true, false]);
    assert_eq!(Progress::read(&progress.text()), Some(progress));
}

fn read(progress: &mut Progress, link: &str) {
    let session = Session::open(&catalog(), Link::parse(link));
    session.expect("a known pattern").record_position(progress);
}

#[test]
fn reading_chapters_keeps_the_progress_saved_before_they_existed() {
    let saved = concat!(
        r#"{"version":1,"#,
        r#""stories":[{"pattern":"quorum","part":7,"of":8,"done":false}],"#,
        r#""answers":[{"question":"quorum.choose","well":true}]}"#,
    );
    let mut progress = Progress::read(saved).expect("version 1");
    let before = progress.clone();
    for link in ["quorum", "quorum?at=2&select=B", "quorum?at=20", "quorum?n=4&at=9"] {
        read(&mut progress, link);
    }
    assert_eq!((&progress.stories, &progress.answers), (&before.stories, &before.answers));
    let again = Progress::read(&progress.text()).expect("what was written");
    let bookmark = again.bookmark("quorum").expect("a bookmark");
    assert_eq!((bookmark.part, bookmark.of, &*bookmark.link), (6, 20, "/quorum?at=2"));
    read(&mut progress, "quorum?chapter=3&at=41");
    assert!(progress.story("quorum").is_some_and(|story| story.done));
}

#[test]
fn opening_the_summary_is_no_progress() {
    let saved = r#"{"version":1,"stories":[{"pattern":"quorum","part":7,"of":8,"done":false}]}"#;
    for mut progress in [Progress::default(), Progress::read(saved).expect("version 1")] {
        let before = progress.clone();
        read(&mut progress, "quorum?at=end");
        assert_eq!(progress, before);
    }
}
