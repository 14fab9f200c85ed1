//! Checks that the home page resumes a lesson at the reader's last place, or at the bookmark of an
//! earlier release, and numbers it as the lesson does. `tests/golden.rs` writes the table of the
//! chapters' lengths.

use lesson::link::Link;
use patternscope::guide::home::home;
use patternscope::patterns::catalog;
use saved_work::progress::Progress;
use session::{Move, Session, Set};

fn markup(progress: &Progress) -> String {
    home(&catalog(), progress, |_| String::new()).into_string().replace("&amp;", "&")
}

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a pattern")
}

/// Checks that **Continue** and the card lead to `session`, and have its numbers.
#[track_caller]
fn assert_resumes(progress: &Progress, session: &Session) {
    let (markup, page) = (markup(progress), session.story().panel_content());
    let (link, number) = (&session.link, session.chapter().expect("a chapter").0 + 1);
    for expected in [
        format!("Chapter {number}, part {} of {}<", page.stop_number, page.total_stops),
        format!("Continue chapter {number}<"),
        format!("href=\"#{link}\" data-test=\"start\""),
        format!("href=\"#{link}\" data-test=\"entry-"),
    ] {
        assert!(markup.contains(&expected), "{link}: {expected}");
    }
    assert_eq!(markup.matches("<i class=\"read").count(), number - 1, "{link}");
}

#[test]
fn continue_names_and_opens_the_part_that_the_lesson_shows() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        for chapter in lesson.storyboard().map_or(&[][..], |storyboard| storyboard.chapters) {
            let first = Session::open(&catalog, chapter.link(name)).expect(name);
            for session in [first.update(&catalog, Move::End), first] {
                let (part, of) = session.story().place_in_story().expect("a chapter's part");
                let link = session.link.to_string();
                let released = serde_json::json!({"version": 1, "bookmarks": [
                    {"pattern": name, "part": part, "of": of, "link": link},
                ]});
                if part < of {
                    assert_resumes(&Progress::read(&released.to_string()).unwrap(), &session);
                }
                let mut progress = Progress::default();
                progress.move_to(session.story().last_place().expect("a place"));
                assert_resumes(&progress, &session);
            }
        }
    }
}

#[test]
fn continue_keeps_the_readers_changes() {
    let session =
        open("quorum?chapter=2&part=3").update(&catalog(), Set::Param("r", Some("4".into())));
    let mut progress = Progress::default();
    progress.move_to(session.story().last_place().expect("a place"));
    assert_resumes(&progress, &session);
}

#[test]
fn a_finished_story_says_so_on_its_tile_and_resumes_only_if_the_reader_has_been_back() {
    let mut progress = Progress::default();
    let mut read = |session: Session| {
        session.record_position(&mut progress);
        progress.move_to(session.story().last_place().expect("a place"));
        let markup = markup(&progress);
        (markup.matches("Done ✓").count(), markup.contains("Continue with"))
    };
    assert_eq!(read(open("vector-clock?chapter=1")), (0, true));
    assert_eq!(read(open("vector-clock?chapter=3&part=5")), (2, false));
    assert_eq!(read(open("vector-clock?chapter=2&part=2")), (2, true));
}
