//! Tests assignments: the lecturer's link, the student ID, the variant and its hand-in.

use crate::kept_work::{answer_own, asks_before_leaving};
use e2e::{Key, Page, StaticServer};
use std::{env, fs, process};

const ASSIGNMENT: &str = "#/quorum?exercise=stale-read.assigned";
const ID: &str = "[data-test=student-id]";

/// Clicks a button and returns the text that it copies.
fn copied_by(page: &Page, button: &str) -> String {
    page.exec(
        "window.copied = null;
         const clipboard = { writeText: async text => { window.copied = text; } };
         Object.defineProperty(navigator, 'clipboard', { value: clipboard, configurable: true });",
    );
    // The column's last buttons can be behind its sticky footer.
    page.wait_for(button);
    page.exec(&format!("document.querySelector('{button}').scrollIntoView({{ block: 'center' }})"));
    page.click(button);
    page.wait_until("a copied link", "window.copied !== null");
    page.exec("return window.copied").as_str().expect("text").to_string()
}

/// Replaces the text in the ID field and presses Enter.
fn enter_id(page: &Page, id: &str) {
    page.wait_for(ID);
    page.exec(&format!("document.querySelector('{ID}').value = ''"));
    page.type_keys(ID, id);
    page.press(Key::Enter);
}

fn set(page: &Page, name: &str, value: u32) {
    page.wait_for(&format!(".may-set #param-{name}"));
    page.exec(&format!(
        "const field = document.querySelector('.may-set #param-{name}'); field.value = {value}; \
         field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
    page.wait_until("the new address", &format!("location.hash.includes('{name}={value}')"));
}

#[test]
fn a_student_solves_an_assignment_and_hands_it_in_with_the_id() {
    let page = Page::open_sized("#/quorum?exercise=choose-quorum", 1440, 900);
    page.click("[data-test=course-buttons]");
    let assignment = copied_by(&page, "[data-test=copy-assignment]");
    assert!(assignment.ends_with("#/quorum?exercise=choose-quorum.assigned"), "{assignment}");
    assert_eq!(page.count("[data-test=practice-only]"), 0);

    page.visit_url(&assignment);
    page.wait_for(ID);
    assert_eq!(page.count("[data-test=hand-in]"), 0);
    answer_own(&page);
    enter_id(&page, "Ada@Example.edu");
    page.wait_text("[data-test=student]", "ada@example.edu");
    page.wait_text("[data-test=task]", "Some of the 9 clinics");
    set(&page, "r", 5);
    set(&page, "w", 5);
    page.wait_text("[data-test=solved]", "Solved with 2");
    assert!(asks_before_leaving(&page), "only the address has the solution");
    let hand_in = copied_by(&page, "[data-test=hand-in]");
    assert!(!asks_before_leaving(&page));
    let work = "exercise=choose-quorum.id.ada%40example.edu&r=5&w=5";
    assert!(hand_in.ends_with(work), "{hand_in}");
    page.click("[data-test=mode-exercises]");
    page.wait_text("[data-test=exercises]", "solved with 2");

    page.visit_url(&hand_in.replace("ada%40example.edu", "s1234567"));
    page.wait_text("[data-test=student]", "s1234567");
    assert_eq!(page.count("[data-test=solved]"), 0, "the copy does not fit another variant");
    page.assert_no_console_errors();
}

#[test]
fn the_id_is_checked_remembered_and_changed() {
    let page = Page::open_sized(ASSIGNMENT, 1440, 900);
    answer_own(&page);
    page.click("[data-test=open-variant]");
    page.wait_text("[data-test=id-error]", "empty");
    enter_id(&page, "<b>ada");
    page.wait_text("[data-test=id-error]", "“<”");
    assert_eq!(page.prop(ID, "value").as_deref(), Some("<b>ada"));
    assert_eq!(page.link(), ASSIGNMENT);
    assert_eq!(page.axe(), Vec::<String>::new());

    enter_id(&page, "S1234567");
    page.wait_text("[data-test=student]", "s1234567");
    let first = page.text("[data-test=task]");
    page.click("[data-test=change-id]");
    page.wait_for(ID);
    page.reload();
    page.wait_for(ID);
    assert_eq!(page.prop(ID, "value").as_deref(), Some("s1234567"));
    enter_id(&page, "ada@example.edu");
    page.wait_text("[data-test=student]", "ada@example.edu");
    assert_ne!(page.text("[data-test=task]"), first);
    page.assert_no_console_errors();
}

#[test]
fn a_shared_computer_forgets_the_id() {
    let page = Page::open(ASSIGNMENT);
    page.click("[data-test=shared-computer]");
    enter_id(&page, "s1234567");
    page.wait_text("[data-test=student]", "s1234567");
    page.replace_tab(ASSIGNMENT);
    page.wait_text("[data-test=computer]", "Shared");
    assert_eq!(page.prop(ID, "value").as_deref(), Some(""));
    assert_eq!(page.exec("return JSON.stringify(localStorage).includes('s1234567')"), false);
}

#[test]
fn an_exercise_that_can_be_copied_is_marked_in_the_list_and_at_its_assignment_link() {
    let page = Page::open_sized("#/vector-clock?exercise=count-once", 1440, 900);
    page.click("[data-test=course-buttons]");
    page.wait_text(".assign [data-test=practice-only]", "Practice only");
    page.click("[data-test=mode-exercises]");
    page.wait_count("[data-test=practice-tag]", 1);
    page.wait_text("li:has([data-test=practice-tag])", "Count a user once");
    page.assert_no_console_errors();
}

#[test]
fn an_embedded_assignment_stores_nothing_and_can_be_handed_in() {
    for part in ["1", "story"] {
        let page = Page::open_sized(&format!("{ASSIGNMENT}&embed={part}"), 760, 560);
        enter_id(&page, "s1234567");
        page.wait_text(".embedded [data-test=student]", "s1234567");
        page.wait_text(".embedded", "is cut off from");
        page.visit(&format!("{}&do=2440ms.read.B", page.link()));
        page.wait_text("[data-test=embedded-verdict]", "Solved");
        let hand_in = copied_by(&page, "[data-test=hand-in]");
        assert!(hand_in.ends_with("exercise=stale-read.id.s1234567&do=2440ms.read.B"), "{hand_in}");
        assert_eq!(page.exec("return localStorage.length"), 0);
        page.assert_no_console_errors();
    }
}

#[test]
fn the_id_can_be_entered_in_a_frame_that_allows_only_scripts() {
    let host = StaticServer::start(e2e::dist_folder()).expect("a host");
    let source = format!("{}{ASSIGNMENT}&embed=1", host.url());
    let frame = format!("<iframe sandbox='allow-scripts' width='760' height='560' src='{source}'>");
    let folder = env::temp_dir().join(format!("patternscope-assignment-{}", process::id()));
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("index.html"), format!("<!doctype html>{frame}</iframe>"))
        .expect("a page");
    let page = Page::start_at(folder.clone()).expect("a browser");
    page.visit("");
    page.enter_frame();
    enter_id(&page, "s1234567");
    page.wait_text("[data-test=student]", "s1234567");
    let _ = fs::remove_dir_all(folder);
}

#[test]
fn an_exercise_without_variants_is_the_same_task_for_everyone() {
    let page = Page::open_sized("#/caching?exercise=slow-fill.assigned", 1440, 900);
    page.click("[data-test=course-buttons]");
    let link = copied_by(&page, "[data-test=copy-assignment]");
    assert!(link.ends_with("#/caching?exercise=slow-fill"), "{link}");
    page.wait_text("[data-test=assignment-hint]", "same task");

    page.visit("#/worksheet");
    answer_own(&page);
    page.wait_for("[data-test=item-link]");
    page.type_keys("[data-test=item-link]", &link);
    page.click("[data-test=add-link]");
    page.wait_for("[data-test=same-task]");
}
