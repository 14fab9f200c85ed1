//! Takes every kind of work through every answer about the computer, with reloads, second tabs,
//! closed tabs and a full storage.

use crate::challenges::{code, write};
use crate::grading::paste;
use crate::kept_work_students::{ANSWER, SHEET, paste_log, sign_in};
use crate::kept_work_teachers::{field_texts, grade_ada};
use crate::worksheets::{by_test_id as id, item};
use e2e::Page;

const STUDENT: &str = "s1001";
const OLD: &str = "Heron";
/// It is longer than [`OLD`], so a full storage refuses it.
const NEW: &str = "KingfisherKingfisherKingfisherKingfisherKingfisherKingfisherKingfisher";

struct Kind {
    name: &'static str,
    link: &'static str,
    /// Leads from the link to the work, also after a reload and in a new tab.
    enter: fn(&Page),
    /// Makes the work contain a word.
    write: fn(&Page, &str),
    /// Returns the work that is shown.
    read: fn(&Page) -> String,
    /// The test id of the notice that the stored work lacks later changes, if it has one.
    outdated: Option<&'static str>,
}

const KINDS: [Kind; 8] = [
    Kind {
        name: "answers",
        link: SHEET,
        enter: |page| sign_in(page, STUDENT),
        write: |page, word| page.type_keys(ANSWER, word),
        read: field_texts,
        outdated: Some("outdated"),
    },
    Kind {
        name: "code in a worksheet",
        link: SHEET,
        enter: |page| {
            if page.link().starts_with("#/worksheet") {
                sign_in(page, STUDENT);
                page.click(&item(1, &id("open-item")));
            }
            code(page);
        },
        write: |page, word| write(page, &format!("// {word}")),
        read: code,
        outdated: Some("outdated"),
    },
    Kind {
        name: "practice code",
        link: "#/write?challenge=charge-once",
        enter: |page| drop(code(page)),
        write: |page, word| write(page, &format!("// {word}")),
        read: code,
        outdated: Some("outdated"),
    },
    Kind {
        name: "an interview answer",
        link: "#/interview?question=quorum.choose",
        enter: |page| page.wait_for(&id("own-answer")),
        write: |page, word| paste(page, "own-answer", word),
        read: field_texts,
        outdated: None,
    },
    Kind {
        name: "a prepared task",
        link: "#/quorum?n=3&r=1&w=1&skip=all&do=1ms.split.A.B,C",
        enter: |page| {
            page.wait_for(&id("share"));
            if page.count(&id("make")) == 0 {
                page.click(&id("share"));
                page.click(&id("prepare"));
            }
            page.click(&id("make-tab-exercise"));
        },
        write: |page, word| {
            if page.count(&id("make-task")) == 0 {
                page.click(&id("make-exercise"));
            }
            paste(page, "make-task", word);
        },
        read: field_texts,
        outdated: Some("outdated"),
    },
    Kind {
        name: "a log",
        link: "#/your-log",
        enter: |page| page.wait_for(&id("log-text")),
        write: |page, word| {
            paste_log(page, &format!("host,event\nA,{word}\n"));
            page.wait_text(".logged", word);
        },
        read: |page| {
            page.wait_gone(".notice[data-test=log-news]");
            page.text(&id("your-log"))
        },
        outdated: Some("outdated"),
    },
    Kind {
        name: "a worksheet",
        link: "#/worksheet",
        enter: |page| page.wait_for("[data-test=title], [data-test=older-draft]"),
        write: |page, word| paste(page, "title", word),
        read: field_texts,
        outdated: Some("older-draft"),
    },
    Kind {
        name: "a marking",
        link: "#/mark-hand-ins",
        enter: |page| {
            page.wait_for("[data-test=mark], [data-test=mark-older]");
            if field_texts(page).contains("Ada") {
                page.wait_for(&id("mark-comment"));
            }
        },
        write: |page, word| {
            if page.count(&id("mark-comment")) == 0 {
                grade_ada(page);
            }
            paste(page, "mark-comment", word);
        },
        read: field_texts,
        outdated: Some("mark-older"),
    },
];

/// Says that this is the user's own computer, unless the question has been answered.
pub fn answer_own(page: &Page) {
    page.wait_for("[data-test=ask-computer], [data-test=computer]");
    if page.count("[data-test=own-computer]") > 0 {
        page.click("[data-test=own-computer]");
    }
}

pub fn asks_before_leaving(page: &Page) -> bool {
    page.exec("return !dispatchEvent(new Event('beforeunload', { cancelable: true }))") == true
}

/// Fills `localStorage` or `sessionStorage` to the last byte.
pub fn fill(page: &Page, storage: &str) {
    page.exec(&format!(
        "let text = '';
         for (let size = 1 << 23; size >= 1; ) {{
           try {{
             {storage}.setItem('f', text + 'x'.repeat(size));
             text += 'x'.repeat(size);
           }} catch {{ size >>= 1; }}
         }}"
    ));
}

#[test]
fn every_kind_of_work_follows_the_answer_about_the_computer() {
    for kind in &KINDS {
        let (page, name) = (Page::open(kind.link), kind.name);
        (kind.enter)(&page);
        assert!(!asks_before_leaving(&page), "{name}: there is no work yet");
        (kind.write)(&page, OLD);
        for (button, answer) in [
            (None, "Is this your own"),
            (Some("own-computer"), "Own"),
            (Some("change-computer"), "Shared"),
            (Some("change-computer"), "Own"),
        ] {
            button.inspect(|button| page.click(&id(button)));
            check(&page, kind, answer);
        }
        page.replace_tab(kind.link);
        assert!(shows(&page, kind, OLD), "{name}: a closed tab");

        // Without an ID, work from another tab may be another person's.
        page.click(&id("change-computer"));
        if kind.link != SHEET {
            page.wait_for(&id("save-hidden"));
            assert!(!shows(&page, kind, OLD) && is_stored(&page, OLD), "{name}: hidden");
            page.click(&id("delete-hidden"));
            page.click(&id("confirm-hidden"));
        }
        page.wait_gone(&id("hidden-work"));
        (kind.write)(&page, NEW);
        page.replace_tab(kind.link);
        assert!(!shows(&page, kind, NEW), "{name}: the next person");
        for typed in [OLD, NEW, STUDENT, "Ada"] {
            assert!(!is_stored(&page, typed), "{name}: {typed} is left behind");
        }
        page.assert_no_console_errors();
    }
}

/// Checks the work under the answer that starts with these words, also after a reload and in a
/// second tab.
fn check(page: &Page, kind: &Kind, answer: &str) {
    let (is_lasting, case) = (answer == "Own", format!("{}, {answer}", kind.name));
    for when in ["at once", "after a reload"] {
        assert!(shows(page, kind, OLD), "{case}: {when}");
        page.wait_text(".computer", answer);
        assert_eq!(asks_before_leaving(page), !is_lasting, "{case}: leaving {when}");
        assert_eq!(is_stored(page, OLD), is_lasting, "{case}: the storage {when}");
        let warnings = page.count(&id("hidden-work")) + outdated_notices(page, kind);
        assert_eq!(warnings, 0, "{case}: {when}");
        if when == "at once" {
            page.reload();
        }
    }
    page.in_new_tab(kind.link, || {
        assert_eq!(shows(page, kind, OLD), is_lasting, "{case}: a second tab");
        page.wait_text(".computer", answer);
    });
}

#[test]
fn every_kind_of_work_says_what_a_full_storage_has_refused() {
    for kind in &KINDS {
        for (computer, storage) in [("own", "localStorage"), ("shared", "sessionStorage")] {
            let (page, case) = (Page::open(kind.link), format!("{}, full {storage}", kind.name));
            (kind.enter)(&page);
            page.click(&id(&format!("{computer}-computer")));
            (kind.write)(&page, OLD);
            fill(&page, storage);
            (kind.write)(&page, NEW);
            assert!(asks_before_leaving(&page), "{case}: leaving");
            if let Some(outdated) = kind.outdated {
                page.reload();
                let is_current = shows(&page, kind, NEW);
                assert_ne!(is_current, outdated_notices(&page, kind) > 0, "{case}: a reload");
                if computer == "own" {
                    page.replace_tab(kind.link);
                    (kind.enter)(&page);
                    page.wait_for(&id(outdated));
                }
            }
            let stored = page.exec(&format!("return JSON.stringify({storage}).includes('{OLD}')"));
            assert_eq!(stored, true, "{case}: the older copy stays");
            page.assert_no_console_errors();
        }
    }
}

fn outdated_notices(page: &Page, kind: &Kind) -> usize {
    kind.outdated.map_or(0, |name| page.count(&id(name)))
}

fn shows(page: &Page, kind: &Kind, word: &str) -> bool {
    (kind.enter)(page);
    (kind.read)(page).contains(word)
}

pub fn is_stored(page: &Page, word: &str) -> bool {
    page.exec(&format!("return JSON.stringify(localStorage).includes('{word}')")) == true
}
