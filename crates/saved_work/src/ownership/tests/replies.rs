//! Tests that replies to interview questions survive reloads, other tabs and a failing storage.

use super::browser::{Memory, Window, sheet};
use super::{start, work_as};
use crate::ownership::{Area, ImportResult, Storage, UnsavedReason};
use crate::progress::{Point, Reply};

pub const KEY: &str = "patternscope-progress";

pub fn open(memory: &Memory) -> Window {
    Window::at(memory, &sheet(""), "#/interview")
}

pub fn write(window: &Window, question: &str, text: &str) -> Option<UnsavedReason> {
    let mut open = window.tab.open_reply(question);
    open.reply.text = text.to_string();
    window.tab.save_reply(&mut open);
    window.tab.why_unsaved(&open)
}

pub fn shown(window: &Window, question: &str) -> String {
    window.tab.open_reply(question).reply.text
}

#[test]
fn two_tabs_keep_each_others_texts_and_ticks() {
    let memory = Memory::own();
    let [first, second] = [open(&memory), open(&memory)];
    let points = [Point::new("a", None), Point::new("b", None)];
    let stale = [&first, &second].map(|it| (it, it.tab.open_reply("q")));
    write(&first, "other", "kept");
    for (at, (window, mut open)) in stale.into_iter().enumerate() {
        open.reply.text = format!("tab {at}");
        open.reply.toggle(&points, at);
        window.tab.save_reply(&mut open);
    }
    let reply = first.tab.open_reply("q").reply;
    assert_eq!((&*reply.text, reply.ticked(&points)), ("tab 1\n\ntab 0", 2));
    for text in ["tab", ""] {
        assert_eq!(write(&first, "q", text), None);
        assert_eq!([shown(&second, "q"), shown(&second, "other")], [text, "kept"]);
    }
    memory.clear();
    assert_eq!(shown(&first, "other"), "");
}

#[test]
fn a_reply_that_cannot_be_saved_is_reported_and_survives_a_reload() {
    let longest = "🙂".repeat(Reply::CHARS_MAX);
    for why in [UnsavedReason::TooLong, UnsavedReason::Refused, UnsavedReason::Unreadable] {
        let memory = Memory::own();
        let mut window = open(&memory);
        write(&window, "q", "short");
        let saved = memory.get(Area::Browser, KEY).expect("progress");
        let mut text = longest.clone();
        match why {
            UnsavedReason::TooLong => text.push('!'),
            UnsavedReason::Refused => memory.is_full.set(true),
            UnsavedReason::Unreadable => {
                assert!(memory.set(Area::Browser, KEY, r#"{"version":2}"#))
            }
        }
        let before = memory.get(Area::Browser, KEY);
        assert_eq!(write(&window, "q", &text), Some(why));
        window.reload();
        assert_eq!((shown(&window, "q"), memory.get(Area::Browser, KEY)), (text, before));
        memory.is_full.set(false);
        memory.set(Area::Browser, KEY, &saved);
        window.tab.save_reply(&mut window.tab.open_reply("q"));
        assert_eq!(write(&window, "q", &longest), None);
        assert_eq!(shown(&open(&memory), "q"), longest);
    }
}

#[test]
fn a_students_reply_is_practice_and_leaves_their_work_alone() {
    let (memory, sheet) = start();
    let mut window = work_as(&memory, &sheet, "ada");
    window.write("// Assessed");
    let work = window.tab.progress();
    window.visit("#/interview");
    write(&window, "q", "mine");
    window.go(-1);
    assert_eq!(window.tab.progress(), work);
    assert_eq!(shown(&open(&memory), "q"), "mine");
}

#[test]
fn an_import_reports_what_became_of_the_saved_replies() {
    let file = r#"{"version":1,"replies":[{"question":"q","text":"file"}]}"#;
    let memory = Memory::own();
    let window = open(&memory);
    write(&window, "q", "here");
    assert_eq!(window.tab.import_progress(r#"{"version":2}"#), ImportResult::UnreadableFile);
    memory.is_full.set(true);
    assert_eq!(window.tab.import_progress(file), ImportResult::StorageRefused);
    assert_eq!(shown(&window, "q"), "here");
    memory.is_full.set(false);
    assert_eq!(window.tab.import_progress(file), ImportResult::Merged);
    assert_eq!(shown(&window, "q"), "file\n\nhere");

    let newer = r#"{"version":2,"replies":7}"#;
    memory.set(Area::Browser, KEY, newer);
    assert_eq!(window.tab.import_progress(file), ImportResult::NewerSaved);
    assert_eq!(memory.get(Area::Browser, KEY).as_deref(), Some(newer));
    memory.set(Area::Browser, KEY, r#"{"version":1,"rep"#);
    assert_eq!(window.tab.import_progress(file), ImportResult::ReplacedDamaged);
    assert_eq!(shown(&window, "q"), "file\n\nhere", "the damage does not reach the replies");
}
