//! Tests saved work that an earlier or a later version has written, and files of it.

use super::browser::Memory;
use super::replies::{KEY, open, shown, write};
use super::{start, store, stored_answers, work_as};
use crate::ownership::{Area, Computer, ImportResult, Storage, StorageKey, Tab};
use crate::progress::Attempt;
use serde_json::{Value, json};

/// Returns progress with every field of version 0.6.0. Earlier versions have some of them.
fn released() -> Value {
    json!({
        "version": 1,
        "stories": [{ "pattern": "quorum", "part": 8, "of": 8, "done": true }],
        "answers": [{ "question": "q", "well": true }],
        "exercises": [{ "exercise": "quorum.lost-write", "used": 2 }],
        "bookmarks": [{ "pattern": "quorum", "part": 7, "of": 18, "link": "/quorum?at=10" }],
        "chapters": [["quorum", 0]],
        "challenges": [{
            "challenge": "gossip", "draft": "c", "passed": true, "earlier": ["a"], "ran": [7],
            "passing": "b",
        }],
        "tasks": [["quorum", "stale"]],
        "replies": [{ "question": "q", "text": "mine", "ticks": [{ "words": 7, "run": 9 }] }],
    })
}

fn with_progress(json: &Value) -> Memory {
    let memory = Memory::own();
    memory.set(Area::Browser, KEY, &json.to_string());
    memory
}

fn file(tab: &Tab) -> Value {
    serde_json::from_str(&tab.progress_file()).expect("JSON")
}

#[test]
fn released_progress_opens_whole_and_open_tabs_of_its_version_destroy_no_reply() {
    let memory = with_progress(&released());
    let window = open(&memory);
    assert_eq!(file(&window.tab), released());
    window.tab.migrate_progress();
    // Version 0.5.0 rewrites the main key without replies.
    let mut old = released();
    old.as_object_mut().expect("an object").remove("replies");
    memory.set(Area::Browser, KEY, &old.to_string());
    assert_eq!(file(&window.tab), released());
    // Version 0.6.0 puts its own there.
    old["replies"] = json!([{ "question": "q", "text": "old tab" }]);
    memory.set(Area::Browser, KEY, &old.to_string());
    assert_eq!(shown(&window, "q"), "old tab\n\nmine");
    assert_eq!(write(&window, "q", ""), None);
    assert_eq!(shown(&open(&memory), "q"), "");
}

#[test]
fn the_code_and_replies_of_version_0_12_0_wait_for_an_own_computer_even_if_it_is_full() {
    for (is_full, first) in [(false, None), (true, None), (false, Some(Computer::Shared))] {
        let (memory, mut main) = (Memory::default(), released());
        let replies = main.as_object_mut().expect("an object").remove("replies");
        memory.set(Area::Browser, KEY, &main.to_string());
        let replies = json!({ "version": 1, "replies": replies });
        memory.set(Area::Browser, "patternscope-replies", &replies.to_string());
        memory.is_full.set(is_full);
        let window = open(&memory);
        first.inspect(|it| window.tab.set_computer(*it).expect("room"));
        window.tab.migrate_progress();
        let progress = window.tab.progress();
        assert_eq!((progress.challenges.len(), shown(&window, "q")), (0, String::new()));
        assert!(progress.exercise("quorum.lost-write").is_some());
        assert!(window.tab.hidden_work()[0].is_available);
        assert_eq!(write(&window, "q", "typed"), None);
        assert_eq!(write(&window, "q", ""), None);
        window.tab.set_computer(Computer::Own).expect("nothing to move");
        assert_eq!(file(&window.tab), released());
    }
}

#[test]
fn the_latest_draft_stays_first() {
    let tab = open(&with_progress(&released())).tab;
    for name in ["register", "election"] {
        tab.change_progress(|progress| progress.save_attempt(Attempt::new(name, "a"), ""));
    }
    let names: Vec<_> = tab.progress().challenges.into_iter().map(|it| it.challenge).collect();
    assert_eq!(names, ["election", "register", "gossip"]);
}

#[test]
fn unknown_fields_follow_their_entries_through_changes_and_files() {
    for (before, after) in [
        ("", ""),
        ("/stories/0", "/stories/1"),
        ("/answers/0", "/answers/1"),
        ("/exercises/0", "/exercises/0"),
        ("/bookmarks/0", "/bookmarks/0"),
        ("/challenges/0", "/challenges/0"),
        ("/replies/0", "/replies/1"),
        ("/replies/0/ticks/0", "/replies/1/ticks/0"),
    ] {
        let mut saved = released();
        saved.pointer_mut(before).expect("an object")["future"] = json!([1]);
        let window = open(&with_progress(&saved));
        window.tab.change_progress(|progress| {
            progress.record_part("lease", (1, 9), false);
            progress.answered("other", false);
            progress.solved("quorum.lost-write", 1);
            progress.save_attempt(Attempt::new("gossip", "d"), "c");
        });
        write(&window, "other", "new");
        write(&window, "q", "edited");
        let elsewhere = open(&Memory::own()).tab;
        elsewhere.import_progress(&window.tab.progress_file());
        elsewhere.import_progress(r#"{"version":1}"#);
        assert_eq!(file(&elsewhere).pointer(&format!("{after}/future")), Some(&json!([1])));
        assert_eq!(elsewhere.progress_file().matches("future").count(), 1, "{before}");
    }
}

#[test]
fn an_import_keeps_the_better_of_two_results() {
    let worse = json!({
        "version": 1,
        "stories": [{ "pattern": "quorum", "part": 2, "of": 8, "done": false }],
        "answers": [{ "question": "q", "well": false }],
        "exercises": [{ "exercise": "quorum.lost-write", "used": 5 }],
        "bookmarks": [{ "pattern": "quorum", "part": 1, "of": 18, "link": "/quorum" }],
        "challenges": [{ "challenge": "gossip", "draft": "c" }],
    });
    for (here, imported) in [(&released(), &worse), (&worse, &released())] {
        let tab = open(&with_progress(here)).tab;
        assert_eq!(tab.import_progress(&imported.to_string()), ImportResult::Merged);
        assert_eq!(file(&tab), released());
    }
}

#[test]
fn an_import_evicts_no_version_of_a_draft() {
    let [here, imported] = ["a", "b"].map(|name| {
        let mut attempt = Attempt::new("gossip", name);
        (0..8).for_each(|number| attempt.replace(&format!("{name}{number}")));
        json!({ "version": 1, "challenges": [attempt] })
    });
    let tab = open(&with_progress(&here)).tab;
    tab.import_progress(&imported.to_string());
    assert_eq!(tab.progress().challenges[0].earlier.len(), 17);
}

#[test]
fn unreadable_work_is_never_overwritten() {
    let (_, sheet) = start();
    let answers = stored_answers(&sheet, "ada", "// Ada").replace("&wrote=", "&drew=");
    for (key, text) in [
        ("progress", r#"{"version":300}"#),
        ("progress", r#"{"version":1,"chall"#),
        ("replies", r#"{"version":2}"#),
        ("work-reply-other", r#"{"version":2}"#),
        ("positions", "a later format\n"),
        ("worksheet-answers-*", &answers),
        ("worksheet-aside-*", "900 a later format\n"),
        ("worksheet-draft", "worksheet 2\ntitle Later"),
    ] {
        let memory = Memory::own();
        let mut student = work_as(&memory, &sheet, "ada");
        store(&memory, &sheet, &[(key, text.to_string())]);
        student.write("// New");
        work_as(&memory, &sheet, "ben").write("// Ben");
        let window = open(&memory);
        write(&window, "other", "new");
        window.tab.import_progress(&released().to_string());
        window.tab.save_builder_draft(&sheet, None);
        assert!(memory.browser.borrow().values().any(|it| it.contains(text)), "{key}");
        assert_eq!(shown(&window, "other"), "new");
        assert_eq!(window.tab.get(StorageKey::BuilderDraft), Some(sheet.to_file()));
    }
}
