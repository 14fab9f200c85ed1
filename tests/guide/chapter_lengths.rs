//! Checks that the home page numbers a bookmarked part as its lesson does. `tests/golden.rs`
//! writes the table of the chapters' lengths.

use patternscope::guide::home::{StoryProgress, home};
use patternscope::patterns::catalog;
use session::{Action, Session};

#[test]
fn continue_names_the_part_that_the_lesson_shows() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let chapters = lesson.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
        for (number, chapter) in (1..).zip(chapters) {
            let first = Session::open(&catalog, chapter.link(name)).expect(name);
            for session in [first.update(&catalog, Action::End), first] {
                let (part, of) = session.story().place_in_story().expect("a chapter's part");
                let begun = StoryProgress::Begun(part as u32, of as u32);
                let progress = |it: &str| if it == name { begun } else { StoryProgress::New };
                let markup = home(&catalog, progress, |_| String::new()).into_string();
                let page = session.story().panel_content();
                let expected =
                    format!("Chapter {number}, part {} of {}<", page.stop_number, page.total_stops);
                assert!(markup.contains(&expected), "{}: {expected}", session.link);
            }
        }
    }
}
