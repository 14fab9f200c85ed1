//! Tests that the home page and each story's closing page agree with the chapters that the patterns
//! declare.

use super::home::entries;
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
