//! Tests that stepping from part to part, as Shift and an arrow key do, comes to an end.

use super::*;

/// Steps until nothing changes. Fails if a part comes up again.
fn step_to_the_end(mut session: Session, by: i32) -> Session {
    let catalog = catalog();
    let mut seen = Vec::new();
    loop {
        let next = session.update(&catalog, Move::Part(by));
        if next.link == session.link {
            return next;
        }
        assert!(!seen.contains(&next.link), "stepping by {by} returns to {}", next.link);
        seen.push(next.link.clone());
        session = next;
    }
}

fn assert_stops_at_both_ends(session: Session) {
    let last = step_to_the_end(session, 1);
    assert!(last.chapter().is_none() || last.story().ends_chapter(), "{}", last.link);
    let first = step_to_the_end(last, -1);
    assert!(first.chapter().is_none() || first.story().parts_shown() <= 1, "{}", first.link);
}

#[test]
fn stepping_stops_at_both_ends_of_every_chapter() {
    assert_stops_at_both_ends(open("message-queue?packers=1&note=chapter.2"));
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        assert_stops_at_both_ends(open(pattern));
        for chapter in lesson.storyboard().into_iter().flat_map(|it| it.chapters) {
            let link = chapter.link(pattern).to_string();
            assert_stops_at_both_ends(open(&link));
            // Without the script, several parts share the first or the last event.
            assert_stops_at_both_ends(after(&link, &[Action::Edit(Edit::SkipScript)]));
        }
    }
}
