//! Tests that the builder and **Mark hand-ins** lose no work and no choice, and show none to the
//! next person at a shared computer.

use crate::grading::{self, SHEET, STALE, capture_downloads, drop_files, paste, save};
use crate::kept_work::{answer_own, asks_before_leaving, fill, is_stored};
use crate::worksheets::{by_test_id as id, choose_file, item, open_builder, select};
use e2e::Page;
use serde_json::json;

const ADA: &str = "Ada #/worksheet?hand-in=1&sheet=1a621b24&id=s1&wrote=They+overlap&end=01";
const THREE_ITEMS: &str = "worksheet 1\ntitle Mine\nquestion One?\nquestion Two?\n\
    choice Three?\noption A\nright B\noption C\noption D";

fn value(page: &Page, field: &str) -> String {
    page.prop(&id(field), "value").expect("a field")
}

/// Returns the text of all fields.
pub fn field_texts(page: &Page) -> String {
    let all = "[...document.querySelectorAll('input, textarea')].map(it => it.value).join(' ')";
    page.exec(&format!("return {all}")).to_string()
}

/// Clicks whatever is at the place of `css` twice, as a mouse does.
fn double_click(page: &Page, css: &str) {
    page.wait_for(css);
    page.exec(&format!(
        "const first = document.querySelector({css:?});
        first.scrollIntoView({{ block: 'center' }});
        window.place = first.getBoundingClientRect();"
    ));
    for detail in [1, 2] {
        page.exec(&format!(
            "document.elementFromPoint(place.x + place.width / 2, place.y + place.height / 2)
                .dispatchEvent(new MouseEvent('click', {{ bubbles: true, detail: {detail} }}))"
        ));
    }
}

pub fn grade_ada(page: &Page) {
    paste(page, "mark-exercise", SHEET);
    paste(page, "mark-list", ADA);
    page.click(&id("mark"));
    page.wait_for(&id("mark-points"));
}

#[test]
fn work_from_the_last_release_opens_only_on_an_own_computer() {
    let inputs = json!({ "format": "patternscope-marking", "version": 1, "inputs":
        { "tasks": SHEET, "pasted": ADA, "files": [], "column": null, "repeats": "best" } });
    for (link, key, text, word) in [
        ("#/worksheet", "worksheet-draft", THREE_ITEMS.to_string(), "Mine"),
        ("#/mark-hand-ins", "marking-inputs", inputs.to_string(), "Ada"),
    ] {
        let page = Page::open(link);
        page.exec(&format!("localStorage['patternscope-{key}'] = {}", json!(text)));
        page.reload();
        page.wait_for(&id("ask-computer"));
        assert!(!field_texts(&page).contains(word));
        page.click(&id("shared-computer"));
        page.wait_for(&id("hidden-work"));
        assert!(!field_texts(&page).contains(word));
        page.click(&id("change-computer"));
        page.wait_text(&id("computer"), "Own");
        assert!(field_texts(&page).contains(word));
    }
}

#[test]
fn a_host_with_a_folder_for_each_person_gets_no_keys_or_grades() {
    let page = open_builder();
    paste(&page, "title", "Stored");
    page.exec("history.replaceState(history.state, '', '/~teacher/lab/' + location.hash)");
    paste(&page, "title", "Changed");
    page.wait_text("[data-test=computer].notice", "Save your file");
    assert!(asks_before_leaving(&page) && is_stored(&page, "Stored"));
    assert!(!is_stored(&page, "Changed"));
    page.wait_for(&id("delete-hidden"));
}

#[test]
fn ready_worksheets_never_displace_the_own_one_and_an_edited_one_asks_first() {
    let page = open_builder();
    choose_file(&page, "sheet-file", THREE_ITEMS);
    page.wait_count("[data-item]", 3);
    page.click(&id("open-ready"));
    select(&page, &id("ready"), "Quorum reads and writes");
    page.click(&id("open-ready"));
    page.click(&id("open-empty"));
    page.click(&id("open-ready"));
    page.click(&item(1, &id("remove")));
    page.click(&id("open-empty"));
    page.wait_text(&id("draft-question"), "“Mine”");
    capture_downloads(&page);
    assert!(save(&page, "save-draft").contains("right B"));
    page.click(&id("draft-cancel"));
    page.reload();
    page.click(&id("undo"));
    page.wait_count("[data-item]", 3);
    assert_eq!(value(&page, "title"), "Mine");
    page.click(&id("open-empty"));
    page.wait_text(&id("draft-question"), "“Quorum reads and writes”");
    page.click(&id("draft-confirm"));
    page.wait_gone("[data-item]");
    page.click(&id("undo"));
    page.wait_count("[data-item]", 3);
    page.assert_no_console_errors();
}

#[test]
fn a_tab_that_missed_another_tabs_change_does_not_overwrite_it() {
    let page = open_builder();
    paste(&page, "title", "Stale");
    page.exec(&format!("localStorage['patternscope-worksheet-draft'] = {}", json!(THREE_ITEMS)));
    paste(&page, "title", "Staler");
    page.wait_text(&id("builder-status"), "Another tab");
    page.reload();
    page.wait_count("[data-item]", 3);
}

#[test]
fn a_double_click_removes_one_item_and_every_removal_can_be_undone() {
    let page = open_builder();
    choose_file(&page, "sheet-file", THREE_ITEMS);
    page.wait_count("[data-item]", 3);
    capture_downloads(&page);
    let before = save(&page, "save-file");
    double_click(&page, &item(1, &id("remove")));
    page.wait_text("#items", "2 items");
    page.click(&item(2, &id("toggle")));
    double_click(&page, "[aria-label='Remove option 2']");
    page.wait_count(&id("option"), 3);
    page.click(&item(1, &id("remove")));
    page.wait_text("#items", "1 item");
    paste(&page, "title", "Ours");
    page.click(&item(1, &id("toggle")));
    paste(&page, "option", "Edited");
    page.reload();
    (0..3).for_each(|_| page.click(&id("restore-item")));
    page.wait_gone(&id("restore-item"));
    capture_downloads(&page);
    assert_eq!(
        save(&page, "save-file"),
        before.replace("Mine", "Ours").replace("option A", "option Edited")
    );
    page.assert_no_console_errors();
}

#[test]
fn points_that_are_no_whole_number_are_rejected_with_a_reason() {
    let page = open_builder();
    page.click(&id("add-text"));
    select(&page, &id("points"), "3");
    for typed in ["2.5", "-1", ""] {
        select(&page, &id("points"), typed);
        page.wait_text(&id("points-error"), "keeps 3 points");
        assert_eq!(value(&page, "points"), "3");
    }
    select(&page, &id("points"), "2");
    page.wait_gone(&id("points-error"));
    page.wait_text("#items", "2 points");
}

#[test]
fn chosen_columns_outlast_grading_again_other_files_and_a_reload() {
    const CHOICES: [(&str, &str); 3] =
        [("mark-ids", "Email"), ("mark-total-column", "Lab 2"), ("mark-feedback-column", "Notes")];
    let list = format!(
        "Name,Student ID,Email,Link,Grade,Lab 2,Notes\n\
         Ada,s1,ada@example.edu,{STALE}&do=40ms.read.B,,,\n"
    );
    let page = grading::open();
    paste(&page, "mark-exercise", STALE);
    paste(&page, "mark-list", &list);
    page.click(&id("mark"));
    CHOICES.iter().for_each(|(field, column)| select(&page, &id(field), column));
    let assert_chosen = |students| {
        page.wait_count(&id("mark-row"), students);
        CHOICES.iter().for_each(|(field, column)| assert_eq!(value(&page, field), *column));
        assert_eq!(page.count(&id("mark-changed")), 0);
    };
    page.click(&id("mark"));
    assert_chosen(1);
    drop_files(&page, &[("late.csv", &list.replace("Ada,s1,ada", "Bo,s2,bo"))]);
    page.wait_for(&id("mark-attached"));
    page.click(&id("mark"));
    assert_chosen(2);
    page.reload();
    assert_chosen(2);

    page.click("[data-test=mark-attached] button");
    paste(&page, "mark-list", &list.replace("Email", "Address").replace("Notes", "Remarks"));
    page.click(&id("mark"));
    page.wait_text(&id("mark-no-column"), "“Email”");
    assert_eq!(value(&page, "mark-total-column"), "Lab 2");
    paste(&page, "mark-list", &list);
    page.click(&id("mark"));
    page.wait_gone(&id("mark-no-column"));
    assert_chosen(1);
    page.assert_no_console_errors();
}

/// Grades Ada and Bo, whose file is too large to store.
fn grade_a_large_class(page: &Page) {
    let (bo, padding) = (ADA.replace("Ada", "Bo").replace("s1", "s2"), " ".repeat(2_200_000));
    drop_files(page, &[("bo.txt", &(bo + &padding))]);
    page.wait_for(&id("mark-attached"));
    page.click(&id("mark"));
    page.wait_count(&id("mark-row"), 2);
}

#[test]
fn a_class_too_large_to_store_asks_before_leaving_and_its_older_copy_is_not_graded() {
    let page = grading::open();
    grade_ada(&page);
    assert!(!asks_before_leaving(&page));
    grade_a_large_class(&page);
    assert!(asks_before_leaving(&page));
    page.type_keys("[aria-label^='Points of Bo']", "1.5");
    let assert_withheld = || {
        page.wait_for(&id("mark-show-older"));
        assert_eq!(page.count("[data-test=grades], textarea"), 0);
    };
    page.in_new_tab("#/mark-hand-ins", assert_withheld);
    page.reload();
    assert_withheld();
    page.click(&id("mark-show-older"));
    page.wait_for(&id("mark"));
    assert_eq!((value(&page, "mark-list").as_str(), page.count(&id("grades"))), (ADA, 0));
    page.reload();
    page.click(&id("mark-show-older"));
    grade_a_large_class(&page);
    assert!(field_texts(&page).contains("1.5"));
    page.assert_no_console_errors();
}

#[test]
fn a_saved_marking_brings_back_a_large_class_and_keeps_the_points_given_since() {
    let page = grading::open();
    grade_ada(&page);
    grade_a_large_class(&page);
    let file = save(&page, "save-marking");
    assert!(!asks_before_leaving(&page));
    page.type_keys(&id("mark-points"), "1.5");
    assert!(asks_before_leaving(&page));
    page.reload();
    page.wait_for(&id("mark-older"));
    drop_files(&page, &[("marking.json", &file)]);
    page.click(&id("mark-confirm"));
    page.wait_count(&id("mark-row"), 2);
    assert_eq!(value(&page, "mark-points"), "1.5");
}

#[test]
fn hand_ins_that_a_full_storage_refuses_outdate_the_stored_ones_but_not_the_points() {
    let page = grading::open();
    grade_ada(&page);
    fill(&page, "localStorage");
    paste(&page, "mark-comment", &"Good. ".repeat(100));
    paste(&page, "mark-list", &format!("{ADA}\n{}", ADA.replace("Ada", "Bo").replace("s1", "s2")));
    page.wait_for("[data-test=mark-kept].warn");
    assert!(asks_before_leaving(&page));
    page.reload();
    page.click(&id("mark-show-older"));
    page.click(&id("mark"));
    assert_eq!(value(&page, "mark-comment"), "Good. ".repeat(100));
}

#[test]
fn the_form_gives_up_no_worksheet_or_file_without_a_question_or_a_way_back() {
    let page = grading::open();
    grade_ada(&page);
    drop_files(&page, &[("other.txt", THREE_ITEMS), ("a.txt", "a"), ("b.txt", "b")]);
    page.click(&id("mark-cancel"));
    assert_eq!(value(&page, "mark-exercise"), SHEET);
    double_click(&page, "[data-test=mark-attached] button");
    page.wait_text(&id("mark-restore"), "a.txt");
    page.click("[data-test=mark-attached] button");
    page.wait_gone(&id("mark-attached"));
    (0..2).for_each(|_| page.click(&id("mark-restore")));
    page.wait_count(&id("mark-attached"), 2);

    page.exec("localStorage.clear(); localStorage['patternscope-marking-inputs'] = 'damaged'");
    let file = save(&page, "save-marking");
    page.reload();
    answer_own(&page);
    page.wait_text(&id("mark-kept"), "damaged");
    drop_files(&page, &[("marking.json", &file)]);
    page.wait_for(&id("mark-question"));
    assert_eq!(page.exec("return localStorage['patternscope-marking-inputs']"), "damaged");
    page.assert_no_console_errors();
}
