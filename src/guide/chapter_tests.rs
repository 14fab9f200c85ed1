//! Tests that the home page and each story's closing page agree with the chapters that the patterns
//! declare.

use super::home::{StoryProgress, entries, home_with_bookmarks};
use super::recap::{lines, recaps};
use crate::patterns::catalog;
use lesson::draw::Room;
use session::Session;
use view::stage::poster;

#[test]
fn every_card_has_a_poster_and_opens_the_first_chapter() {
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let entry = entries().into_iter().find(|entry| entry.pattern == name).expect(name);
        let storyboard = lesson.storyboard().expect(name);
        let chapters = storyboard.chapters.len();
        assert_eq!(entry.chapters, chapters, "{name}: guide/recap.txt needs a line per chapter");
        assert_eq!(storyboard.chapter_of(&entry.start()), Some(0), "{name}: guide/home.txt");
        assert!(!poster(lesson).is_empty(), "{name} has no poster");
    }
}

#[test]
fn a_card_shows_the_chapter_of_its_bookmark() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        for (index, chapter) in lesson.storyboard().expect(name).chapters.iter().enumerate() {
            // Open a session to get the link, because a real bookmark stores the session's link,
            // which may differ from the one that the chapter declares.
            let link = Session::open(&catalog, chapter.link(name)).expect(name).link;
            let progress =
                |it: &str| if it == name { StoryProgress::Begun(1, 9) } else { StoryProgress::New };
            let bookmark = |_: &str| Some(link.clone());
            let page =
                home_with_bookmarks(&catalog, progress, bookmark, |_| String::new()).into_string();
            assert!(page.contains(&format!("Continue chapter {}", index + 1)), "{link}");
            assert_eq!(page.matches("<i class=\"read").count(), index, "{link}");
        }
    }
}

#[test]
fn every_chapter_has_a_closing_card_that_opens_the_part_it_names() {
    let catalog = catalog();
    for listed in catalog.listed() {
        let name = listed.about.name;
        let lines = lines(name);
        let recaps = recaps(&catalog, name);
        let chapters = catalog.get(name).and_then(|it| it.storyboard()).expect(name).chapters;
        assert_eq!(recaps.len(), chapters.len(), "{name}");
        if test_catalog::is_complete(name) {
            assert_eq!((lines.len(), chapters.len()), (3, 3), "{name}");
        }
        for (index, (line, recap)) in lines.iter().zip(recaps).enumerate() {
            let session = Session::open(&catalog, recap.link).expect(name);
            let opened =
                session.chapter().zip(session.story().part()).map(|((at, _), it)| (at, it.id));
            assert_eq!(opened, Some((index, line.part(0))), "{name}: guide/recap.txt");
            assert!(session.inspector().scene(Room::Narrow).is_some(), "{}", session.link);
            assert!(line.part(1).len() <= 45 && line.part(2).split(' ').count() <= 35, "{name}");
        }
    }
}
