//! A student reads the chapters and runs of a worksheet. After each action, the tab and the session
//! get the calls that the page's worksheet bar makes.

use super::Memory;
use crate::patterns::catalog;
use crate::tests::send;
use crate::{Action, Edit, Play, Session, Set};
use course::worksheet::{Item, Kind, Worksheet};
use lesson::link::Link;
use saved_work::ownership::Tab;

const STUDENT: &str = "s1";

struct Reader {
    tab: Tab,
    sheet: Worksheet,
    session: Session,
    /// The index of the item that the student has opened.
    at: usize,
}

fn sheet_of(kinds: &[Kind]) -> Worksheet {
    let mut sheet =
        Worksheet::from_file("worksheet 1\ntitle Lab\nquestion Why?").expect("a worksheet");
    sheet.items = kinds.iter().map(|kind| Item::new("Read", kind.clone())).collect();
    sheet
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a known pattern")
}

impl Reader {
    fn new(kinds: &[Kind], at: usize) -> Reader {
        let sheet = sheet_of(kinds);
        let tab = Memory::default().open(&format!("#{}", sheet.to_link()));
        tab.activate(&sheet, None);
        tab.sign_in(&sheet, STUDENT).expect("a valid ID");
        tab.go_to_item(&sheet, Some(at));
        let link = sheet.items[at].link().expect("a link").clone();
        tab.begin_visit("", &format!("#{link}"));
        tab.show_current_entry();
        let session = open(link);
        Reader { tab, sheet, session, at }
    }

    /// Applies `action`, checks that the item is still assigned, and saves any answer.
    fn act(&mut self, action: impl Into<Action>) {
        self.session = send(&self.session, action);
        let Reader { tab, sheet, session, at } = &*self;
        let opened = tab.worksheet_position().and_then(|(_, item)| item);
        assert_eq!(
            session.teaching().worksheet_item_index(sheet, STUDENT, opened),
            Some(*at),
            "{}",
            session.link
        );
        assert_eq!(tab.is_last_item(), Some(at + 1 == sheet.items.len()));
        if let Some(answer) =
            session.teaching().worksheet_answer(&catalog(), &sheet.items[*at], STUDENT)
        {
            tab.record_answer(sheet, *at, answer);
        }
    }

    fn is_done(&self) -> bool {
        let work = self.tab.submission(&self.sheet).expect("the student's work");
        work.has_answered(&self.sheet, self.at)
    }

    /// Presses **Next part**, and lets the run play to its next stop.
    fn next_part(&mut self) {
        self.act(Play::NextPart);
        while self.session.transport.can_pause() {
            self.act(Play::Tick);
        }
    }

    /// Reads until the item is done. Returns the ids of the parts on the way.
    fn read(&mut self) -> Vec<&'static str> {
        let mut ids = Vec::new();
        loop {
            ids.push(self.session.story().part().expect("a part").id);
            if self.is_done() {
                return ids;
            }
            assert!(ids.len() < 40, "{} is never seen", self.session.link);
            self.next_part();
        }
    }
}

#[test]
fn every_chapter_stays_assigned_until_its_last_part_completes_it() {
    let mut count = 0;
    for lesson in catalog().iter() {
        let chapters = lesson.storyboard().expect("a storyboard").chapters;
        let links = chapters.iter().map(|chapter| chapter.link(lesson.about().name));
        let kinds: Vec<Kind> = links.map(Kind::Chapter).collect();
        for (at, chapter) in chapters.iter().enumerate() {
            let mut reader = Reader::new(&kinds, at);
            let written: Vec<&str> = chapter.parts.iter().map(|part| part.id).collect();
            assert_eq!(reader.read(), written);
            // The page then shows "Next item".
            assert!(
                reader.session.story().ends_chapter()
                    && reader.session.story().question().is_none()
            );
            let reloaded = open(reader.session.address());
            assert_eq!(
                reloaded.teaching().worksheet_item_index(&reader.sheet, STUDENT, None),
                Some(at)
            );
            count += 1;
        }
    }
    assert!(count >= 45, "{count} chapters");
}

#[test]
fn a_changed_chapter_is_completed_in_its_further_run() {
    let mut reader = Reader::new(&[Kind::Chapter(Link::of("quorum"))], 0);
    reader.act(Set::Param("read_repair", Some("off".into())));
    assert_eq!(reader.read().last(), Some(&"choose-quorums"));
    reader.act(Set::Param("r", Some("2".into())));
}

#[test]
fn a_pasted_moment_of_a_chapter_keeps_its_further_run() {
    let kinds = [Kind::Chapter(Link::of("quorum")), Kind::Run(Link::parse("quorum?at=10"))];
    let mut reader = Reader::new(&kinds, 1);
    while !reader.session.story().ends_chapter() {
        reader.next_part();
    }
    assert!(reader.session.story().is_further_run() && reader.is_done());
}

#[test]
fn other_runs_are_practice_and_the_closing_page_completes_no_chapter() {
    let sheet = sheet_of(&[Kind::Chapter(Link::of("quorum"))]);
    let closing = open(Link::parse("quorum?at=end"));
    assert_eq!(closing.teaching().worksheet_answer(&catalog(), &sheet.items[0], STUDENT), None);
    for other in ["quorum?r=4&note=chapter.1", "quorum?note=3.Why", "quorum?skip=all", "lease"] {
        assert_eq!(
            open(Link::parse(other)).teaching().worksheet_item_index(&sheet, STUDENT, Some(0)),
            None
        );
    }
}

#[test]
fn free_play_stays_assigned_when_the_student_acts_or_changes_a_setting() {
    for lesson in catalog().iter() {
        let kinds = [Kind::Chapter(Link::of(lesson.about().name)), Kind::Run(lesson.free_play())];
        let mut reader = Reader::new(&kinds, 1);
        reader.act(Edit::Add(format!("crash.{}", reader.session.trace.cast[0].code)));
        assert!(reader.is_done(), "{}", reader.session.link);
        // The browser's Back may return here from another item.
        assert_eq!(
            reader.session.teaching().worksheet_item_index(&reader.sheet, STUDENT, Some(0)),
            Some(1)
        );
        reader.act(Set::Param("seed", Some("77".into())));
    }
}
