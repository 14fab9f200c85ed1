//! Tests the positions that are saved as text, before the page has its JSON code.

use super::browser::Memory;
use super::replies::open;
use crate::link::Link;
use crate::patterns::catalog;
use crate::progress::Progress;
use crate::{Action, Session};

/// Returns the sessions of a reader who presses **Next part** up to the closing page.
fn reading(link: &str) -> Vec<Session> {
    let catalog = catalog();
    let next = |it: &Session| (!it.is_closed()).then(|| it.update(&catalog, Action::Onward));
    let first = Session::open(&catalog, Link::parse(link)).expect("a known pattern");
    std::iter::successors(Some(first), next).take(200).collect()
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
                let tab = open(&memory).tab;
                if at < early {
                    tab.save_position_as_text(session);
                } else {
                    tab.change_progress(|it| it.record_position(session));
                }
                expected.record_position(session);
                assert_eq!(tab.progress(), expected, "{}", session.link);
            }
            open(&memory).tab.migrate_progress();
            assert_eq!(Vec::from_iter(memory.browser.take().into_values()), [expected.text()]);
        }
    }
}

#[test]
fn a_jump_counts_once_the_parts_before_it_are_read_and_rereading_takes_no_room() {
    let memory = Memory::default();
    let tab = open(&memory).tab;
    let sessions = &reading("quorum")[..7];
    let part = || tab.progress().bookmark("quorum").map(|it| it.part as usize);
    tab.save_position_as_text(&sessions[6]);
    assert_eq!(part(), None);
    let [once, twice] = [(); 2].map(|()| {
        sessions.iter().for_each(|it| tab.save_position_as_text(it));
        memory.browser.borrow().clone()
    });
    assert_eq!(part(), sessions[6].place_in_story().map(|it| it.0));
    assert_eq!(once, twice);
}
