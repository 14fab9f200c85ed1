//! Tests writing notes and playing a run that has notes.

use super::{Author, STALE, open};
use lesson::link::Link;
use session::draft::Drafts;
use session::notes::{NOTE_CHARS_MAX, NOTES_MAX};
use session::{Edit, Move, Play, Session};
use test_catalog::catalog;
use testing::page::{play_out, send};

fn events(session: &Session) -> Vec<u32> {
    session.reading.notes().iter().map(|note| note.event).collect()
}

/// Presses the main button until the run ends, and returns the events at which playback stops.
fn stops(mut session: Session) -> Vec<u32> {
    let (catalog, mut stops) = (catalog(), Vec::new());
    while session.cursor() < session.trace.last() {
        session = play_out(&catalog, send(&catalog, &session, Play::NextPart));
        stops.push(session.cursor());
    }
    stops
}

#[test]
fn notes_are_added_edited_moved_and_restored() {
    let mut author = Author::new("quorum");
    author.note(9, "Second");
    author.note(3, "First ");
    assert_eq!(author.texts(), ["First ", "Second"], "the text stays as typed");
    author.edit(|draft, _| draft.note_mut(0).expect("a note").text = "a & b + <c> #1?".into());
    author.apply(Move::To(5));
    author.edit(|draft, session| draft.note_mut(1).expect("a note").move_to(session));
    author.edit(|draft, _| draft.remove_note(0));
    assert_eq!(events(&author.student()), [5]);
    author.edit(|draft, _| draft.restore_note());
    assert_eq!((events(&author.session), author.session.cursor()), (vec![5, 9], 5));
    assert_eq!(author.student().reading.notes()[1].text, "a & b + <c> #1?");
}

#[test]
fn the_link_opens_before_every_note() {
    for run in ["quorum", "quorum?seed=1", "quorum?select=B&at=20", STALE] {
        for (event, hides_story) in [(0, false), (0, true), (7, false), (7, true)] {
            let mut author = Author::new(run);
            author.note(event, "Look");
            author.apply(Move::End);
            author.edit(|draft, _| draft.hides_story = hides_story);
            let student = author.student();
            assert!(student.cursor() <= event.min(student.trace.opening_event), "{}", student.link);
            assert_eq!((student.selected(), student.story().hides_story()), (None, hides_story));
        }
    }
}

#[test]
fn a_hidden_story_leaves_only_the_notes() {
    let (catalog, session) = (catalog(), open("quorum?note=no-story&note=4.One&note=15.Two"));
    assert_eq!((session.complaints().count(), session.story().last_revealed_event()), (0, Some(0)));
    assert_eq!(session.trace.digest(), open("quorum").trace.digest());
    assert_eq!(stops(session.clone()), [4, 15, session.trace.last()]);
    for event in 0..=session.trace.last() {
        let now = session.update(&catalog, Move::To(event));
        assert!(now.story().part().is_none() && now.story().question().is_none(), "{event}");
        assert_eq!(now.story().current_notes().is_empty(), event < 4);
    }
    let end = session.update(&catalog, Move::End);
    assert_eq!(end.update(&catalog, Move::Part(-1)).cursor(), 15);
    assert!(!end.update(&catalog, Play::NextPart).story().shows_closing_page());
    assert!(session.update(&catalog, Edit::SetNotes(Vec::new())).story().hides_story());
}

#[test]
fn a_chapter_does_not_end_before_its_notes() {
    let storyboard = open("quorum").storyboard().expect("chapters");
    for chapter in storyboard.chapters {
        let link = chapter.link("quorum");
        let last = open(&link.to_url_safe()).trace.last();
        let link = Link { notes: vec![format!("{last}.Finally")], origin: None, ..link };
        assert_eq!(stops(open(&link.to_url_safe())).last(), Some(&last), "{link}");
    }
}

#[test]
fn a_note_keeps_its_moment_when_the_run_changes() {
    let mut author = Author::new(STALE);
    let read = author
        .session
        .trace
        .interventions
        .iter()
        .filter_map(|intervention| intervention.event)
        .max()
        .expect("the read");
    author.note(read, "The read");
    author.apply(Edit::AddTimed("30ms.pause.A".to_string()));
    let event = events(&author.session)[0];
    assert_ne!(event, read);
    assert_eq!(author.session.trace.record(event).text, open(STALE).trace.record(read).text);
    author.apply(Edit::Remove(3));
    assert_eq!(events(&author.session), [read]);
}

#[test]
fn going_back_keeps_notes_that_were_written_since() {
    let mut author = Author::new("quorum?seed=1");
    author.note(2, "Before");
    let before = author.session.link.clone();
    author.apply(Edit::AddTimed("30ms.crash.C".to_string()));
    author.note(4, "After");
    author.visit(before);
    assert_eq!(author.texts(), ["Before", "After"]);
    author.apply(Edit::Reset);
    assert_eq!(author.session.reading.notes().len(), 2);
}

#[test]
fn input_past_a_limit_is_reported_and_kept() {
    let mut author = Author::new("quorum");
    let long = "é".repeat(NOTE_CHARS_MAX + 1);
    author.note(1, &long);
    assert!(author.review().link.is_err());
    assert_eq!(author.texts(), [long.as_str()]);
    author.edit(|draft, _| draft.note_mut(0).expect("a note").text = "é".repeat(NOTE_CHARS_MAX));
    author.edit(|draft, _| draft.hides_story = true);
    for _ in 0..NOTES_MAX {
        author.note(2, "More");
    }
    assert_eq!(author.drafts.current.new_note, "More");
    assert_eq!(author.student().reading.notes().len(), NOTES_MAX);
}

#[test]
fn a_replaced_draft_can_be_restored() {
    let mut author = Author::new(STALE);
    author.note(2, "Mine");
    author.visit(Link::parse("quorum?n=4&note=3.Theirs"));
    assert_eq!(author.texts(), ["Theirs"]);
    let run = author.drafts.restore(&author.session).expect("an earlier draft");
    // The page draws once more before the address changes.
    author.settle();
    author.visit(run);
    assert_eq!((author.texts(), author.session.link.interventions.len()), (vec!["Mine"], 3));
    author.drafts.clear(&author.session);
    author.settle();
    assert!(author.session.reading.notes().is_empty());
    let run = author.drafts.restore(&author.session).expect("the cleared draft");
    author.visit(run);
    assert_eq!(author.texts(), ["Mine"]);
}

#[test]
fn looking_at_two_other_runs_loses_no_draft() {
    let mut author = Author::new(STALE);
    author.note(2, "Mine");
    author.visit(Link::parse("quorum?n=4&note=3.First"));
    author.visit(Link::parse("quorum?n=6&note=3.Second"));
    author.drafts = Drafts::from_text(&author.drafts.to_text()).expect("its own text");
    for text in ["First", "Mine", "Second"] {
        let run = author.drafts.restore(&author.session).expect("an earlier draft");
        author.visit(run);
        assert_eq!(author.texts(), [text]);
    }
}

#[test]
fn a_stored_draft_continues_in_its_own_run_only() {
    let mut author = Author::new(STALE);
    author.note(2, "Mine");
    author.edit(|draft, _| draft.new_note = "Half a th".to_string());
    let mut stored = Drafts::from_text(&author.drafts.to_text()).expect("its own text");
    stored.resume(&open(&author.session.link.to_url_safe()));
    assert_eq!(stored, author.drafts);
    stored.resume(&open("quorum?n=4"));
    assert!(!stored.current.has_work() && stored.has_earlier());
    assert_eq!(Drafts::from_text("{\"current\":7"), None);
}

#[test]
fn notes_can_be_added_to_a_built_in_exercise() {
    let session = open("quorum?exercise=stale-read&do=40ms.read.B");
    let mut author = Author { session, drafts: Drafts::default() };
    author.note(2, "Look");
    assert_eq!(author.link().to_string(), "/quorum?exercise=stale-read&note=2.Look");
}

#[test]
fn typing_ahead_of_the_session_loses_nothing() {
    let mut author = Author::new("quorum");
    author.note(2, "a");
    let mut late = Vec::new();
    for text in ["ab", "abc", "abcd"] {
        author.drafts.current.note_mut(0).expect("a note").text = text.to_string();
        late.extend(author.drafts.annotate(&author.session));
    }
    for link in late {
        author.visit(link);
        assert_eq!(author.texts(), ["abcd"]);
    }
    assert!(!author.drafts.has_earlier());
}
