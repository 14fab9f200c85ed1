//! Tests the grading page, which reads lists and files and exports a gradebook and `results.json`.

use crate::exercises::patternscope;
use crate::kept_work::answer_own;
use e2e::Page;
use serde_json::{Value, json};

pub const STALE: &str = "quorum?exercise=stale-read";
pub const SHEET: &str = "worksheet 1\ntitle Quorums\nquestion Why do majorities work?\npoints 2\n";

pub fn open() -> Page {
    let page = Page::open("#/mark-hand-ins");
    answer_own(&page);
    page.wait_for("[data-test=mark]");
    capture_downloads(&page);
    page
}

/// Keeps each saved file in `window.saved` instead of downloading it.
pub fn capture_downloads(page: &Page) {
    page.exec(
        "const make = URL.createObjectURL;
        URL.createObjectURL = (blob) => {
            window.allSaved?.push(blob.text());
            blob.text().then((text) => { window.saved = text });
            return make.call(URL, blob);
        };
        HTMLAnchorElement.prototype.click = () => {};",
    );
}

pub fn paste(page: &Page, field: &str, text: &str) {
    page.exec(&format!(
        "const field = document.querySelector('[data-test={field}]');
        field.value = {};
        field.dispatchEvent(new InputEvent('input', {{ bubbles: true }}));",
        json!(text)
    ));
}

pub fn drop_files(page: &Page, files: &[(&str, &str)]) {
    page.exec(&format!(
        "const dataTransfer = new DataTransfer();
        for (const [name, text] of {}) dataTransfer.items.add(new File([text], name));
        document.querySelector('[data-test=marks]')
            .dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true }}));",
        json!(files)
    ));
}

pub fn save(page: &Page, button: &str) -> String {
    page.exec("window.saved = null");
    page.click(&format!("[data-test={button}]"));
    page.wait_until("a saved file", "window.saved !== null");
    page.exec("return window.saved").as_str().expect("text").to_string()
}

#[test]
fn the_page_grades_two_patterns_as_the_command_does() {
    let tasks = format!("{STALE}\ntwo-phase-commit?exercise=half-a-transfer");
    let list = format!(
        "Name,Email,Link\n\
         <b>Ada</b>,ada@example.edu,{STALE}.7&do=90ms.read.D\n\
         <b>Ada</b>,ada@example.edu,2pc?exercise=half-a-transfer&do=25ms.crash.N2\n\
         Bo,bo@example.edu,2pc?exercise=half-a-transfer&do=25.001ms.crash.N2\n\
         Bo,bo@example.edu,2pc?exercise=half-a-transfer&do=900ms.crash.N2\n"
    );
    let page = open();
    paste(&page, "mark-exercise", &tasks);
    drop_files(&page, &[("export.csv", &list)]);
    page.wait_text("[data-test=mark-attached]", "export.csv");
    page.click("[data-test=mark]");
    page.wait_count("[data-test=mark-row]", 2);
    page.wait_text("[data-test=mark-flag]", "<b>Ada</b> (line 3 of export.csv)");
    page.exec(
        "const rule = document.querySelector('[data-test=mark-repeats]');
        rule.value = 'last';
        rule.dispatchEvent(new Event('change', { bubbles: true }));",
    );
    let native = patternscope(&["--grade", &tasks, "-", "--repeats", "last"], &list);
    assert_eq!(save(&page, "save-grades").replace(" of export.csv)", ")"), native);
    assert!(native.contains("ada@example.edu,1,1,2,") && native.contains("bo@example.edu,0,0,0,"));
    page.assert_no_console_errors();
}

#[test]
fn points_given_by_hand_reach_the_saved_results() {
    let page = open();
    drop_files(&page, &[("sheet.txt", SHEET)]);
    page.wait_until("the worksheet", "document.querySelector('textarea').value !== ''");
    paste(
        &page,
        "mark-list",
        "Ada #/worksheet?hand-in=1&sheet=1a621b24&id=s1&wrote=They+overlap&end=01",
    );
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-answers]", "They overlap");
    page.click_text("To mark by hand (1 left)");
    page.type_keys("[data-test=mark-points]", "1.5");
    page.wait_text("[data-test=grades] [aria-pressed=true]", "(0 left)");
    page.wait_count("[data-test=mark-row]", 1);
    page.click("[data-test=mark]");
    page.click("[data-test=mark-row] button");
    page.type_keys("[data-test=mark-details] [data-test=mark-comment]", "Good");
    assert!(save(&page, "save-feedback").contains("Comment: Good"));
    assert!(save(&page, "save-all-feedback").ends_with("Comment: Good\"\n"));
    page.wait_text("[data-test=mark-origin]", "From line 1 of the list");
    let file = save(&page, "save-marking");
    page.click("[data-test=mark-clear]");
    page.click("[data-test=mark-confirm]");
    drop_files(&page, &[("cut.json", &file[..file.len() - 9])]);
    page.wait_text("[data-test=mark-error]", "damaged");
    drop_files(&page, &[("marking.json", &file)]);
    page.click("[data-test=mark-row] button");
    assert!(save(&page, "save-grades").ends_with(",Good\n"));
    let results: Value = serde_json::from_str(&save(&page, "save-results")).expect("JSON");
    assert_eq!([&results["score"], &results["tests"][0]["max_score"]], [&json!(1.5), &json!(2)]);
    page.assert_no_console_errors();
}

#[test]
fn marks_outlast_a_new_class_list_and_reach_its_columns() {
    let list = "Identifier,Full name,Grade,Maximum grade,Notes\nParticipant 7,Zoë Li,0.25,2,\n";
    let link = "#/worksheet?hand-in=1&sheet=1a621b24&id=s1&wrote=They+overlap&end=01";
    let page = open();
    paste(&page, "mark-exercise", SHEET);
    drop_files(&page, &[("Zoe Li_7_assignsubmission_file_a.txt", link)]);
    page.wait_text("[data-test=mark-attached]", "Zoe");
    page.wait_text("[data-test=mark-kept]", "only in this browser");
    assert!(!page.text("[data-test=marks]").contains("Safari"), "the small print is folded");
    page.click("[data-test=small-print] summary");
    page.wait_text("[data-test=small-print]", "Safari");
    page.click("[data-test=mark]");
    page.type_keys("[data-test=mark-points]", "1.5");
    drop_files(&page, &[("class.csv", list)]);
    page.wait_count("[data-test=mark-attached]", 2);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=import-warning]", "0.25");
    page.exec(
        "const column = document.querySelector('[data-test=mark-feedback-column]');
        column.value = 'Notes';
        column.dispatchEvent(new Event('change', { bubbles: true }));",
    );
    let saved = save(&page, "save-import");
    assert!(saved.contains("Participant 7,1.5,") && saved.contains("Quorums<br>"), "{saved}");
    page.assert_no_console_errors();
}

#[test]
fn an_excused_student_gets_no_zero_in_the_import_or_the_feedback() {
    let list = "Student,ID,SIS User ID,Section,Grade\nPoints Possible,,,,1\n\
                Ada Li,101,s1,A,EX\nBo Ott,102,s2,A,\n";
    let page = open();
    paste(&page, "mark-exercise", STALE);
    paste(&page, "mark-list", list);
    page.click("[data-test=mark]");
    page.click("[data-test=mark-zero-missing]");
    page.wait_text("[data-test=import-warning]", "grade is 0 for “Bo Ott”");
    let import = save(&page, "save-import");
    assert!(import.contains("Bo Ott,102,s2,A,0") && !import.contains("Ada"), "{import}");
    let feedback = save(&page, "save-all-feedback");
    let (ada, bo) = feedback.split_once("Bo Ott").expect("two students");
    assert!(ada.contains("excused") && !ada.contains("0 of 1") && bo.contains("0 of 1"));
    page.assert_no_console_errors();
}

#[test]
fn an_error_keeps_what_was_typed_and_a_long_list_is_paged() {
    let list: String = (0..120).map(|at| format!("s{at} {STALE}&do={at}ms.read.B\n")).collect();
    let page = open();
    paste(&page, "mark-exercise", "quorum?exercise=none");
    paste(&page, "mark-list", &list);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-error]", "none");
    assert_eq!(page.prop("[data-test=mark-list]", "value"), Some(list));
    paste(&page, "mark-exercise", STALE);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-news]", "of 120");
    page.wait_gone("[data-test=mark-error]");
    page.click("[data-test=mark-next]");
    page.wait_text("[data-test=mark-row]", "s50");
    page.click("[data-test=mark-row] button");
    page.click("[data-test=mark-next-student]");
    page.wait_text("[data-test=mark-details] h3", "s51");
    page.assert_no_console_errors();
}

#[test]
fn a_forged_goal_is_reported_when_the_hand_in_is_opened() {
    let custom = "quorum?n=3&r=1&w=1&skip=all&given=5ms.write.A.latex&may=read.1&goal=";
    let page = open();
    paste(&page, "mark-exercise", &format!("{custom}break.fresh"));
    paste(&page, "mark-list", &format!("Eve {custom}least.reads.1&do=90ms.read.A"));
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-flag]", "goal");
    let opened = page.attr("[data-test=mark-open]", "href").expect("a link");
    for link in [opened, format!("#/{STALE}&goal=least.reads.1&do=40ms.read.A")] {
        let page = Page::open(&link);
        page.wait_text("[data-test=altered]", "goal");
        page.wait_for("[data-test=unsolved]");
        page.assert_no_console_errors();
    }
}

fn visit_the_glossary_and_return(page: &Page) {
    page.exec("location.hash = '#/glossary'");
    page.wait_gone("[data-test=marks]");
    page.back();
}

#[test]
fn the_list_and_the_points_outlast_another_page_and_a_reload_until_they_are_cleared() {
    let list = "Ada #/worksheet?hand-in=1&sheet=1a621b24&id=s1&wrote=They+overlap&end=01";
    let page = open();
    paste(&page, "mark-exercise", SHEET);
    paste(&page, "mark-list", list);
    page.click("[data-test=mark]");
    page.type_keys("[data-test=mark-points]", "1.5");
    page.wait_text("[data-test=mark-news]", "1.5 of 2");
    page.exec("sessionStorage.clear()");
    for leave in [visit_the_glossary_and_return, Page::reload] {
        leave(&page);
        page.wait_text("[data-test=mark-news]", "1.5 of 2");
        assert_eq!(page.prop("[data-test=mark-list]", "value").as_deref(), Some(list));
        assert_eq!(page.prop("[data-test=mark-points]", "value").as_deref(), Some("1.5"));
    }
    page.click("[data-test=mark-clear]");
    page.click("[data-test=mark-confirm]");
    page.wait_gone("[data-test=grades]");
    assert_eq!(page.prop("[data-test=mark-list]", "value").as_deref(), Some(""));
    let stored = "return JSON.stringify([{ ...sessionStorage }, { ...localStorage }])";
    assert!(!page.exec(stored).to_string().contains("overlap"));
    page.assert_no_console_errors();
}

#[test]
fn a_list_that_is_too_large_to_store_stays_in_memory_with_a_warning() {
    let page = open();
    drop_files(&page, &[("large.csv", &"x".repeat(2_200_000))]);
    page.wait_for("[data-test=mark-kept].warn");
    visit_the_glossary_and_return(&page);
    page.wait_text("[data-test=mark-attached]", "large.csv");
    page.wait_for("[data-test=mark-kept].warn");
    page.assert_no_console_errors();
}

#[test]
fn the_lecturer_overrules_the_grader_and_the_average_skips_absent_students() {
    let list = format!(
        "Name,Email,Link\nAda,ada@example.edu,{STALE}&do=40ms.read.A\nCy,cy@example.edu,\n"
    );
    let page = open();
    paste(&page, "mark-exercise", &format!("{STALE}\nquorum?exercise=lost-write"));
    drop_files(&page, &[("export.csv", &list)]);
    page.wait_text("[data-test=mark-attached]", "export.csv");
    page.click("[data-test=mark]");
    page.click("[data-test=mark-row] button");
    page.type_keys("[data-test=mark-details] [data-test=mark-points]", "0.5");
    page.wait_text("[data-test=mark-news]", "0.5 of 2 points");
    page.reload();
    page.wait_text("[data-test=mark-total]", "0.5");
    capture_downloads(&page);
    let saved = save(&page, "save-grades");
    assert!(saved.contains("ada@example.edu,0.5,0,0.5,2,"), "{saved}");
    page.assert_no_console_errors();
}

/// Stores `file` as the builder's draft, and opens the grading page again.
fn build(page: &Page, file: &str) {
    page.exec(&format!("localStorage['patternscope-worksheet-draft'] = {}", json!(file)));
    visit_the_glossary_and_return(page);
}

#[test]
fn the_builders_draft_is_graded_in_view_but_replaces_no_marking() {
    let list = "Ada #/worksheet?hand-in=1&sheet=1a621b24&id=s1&wrote=They+overlap&end=01";
    let page = open();
    page.set_viewport(1280, 640);
    build(&page, SHEET);
    page.wait_text("[data-test=mark-draft]", "Quorums");
    paste(&page, "mark-list", list);
    page.click("[data-test=mark]");
    page.wait_until(
        "the first grade in view",
        "document.querySelector('[data-test=mark-row]')?.getBoundingClientRect().bottom
            < innerHeight",
    );
    page.wait_gone("[data-test=mark-draft]");
    page.type_keys("[data-test=mark-points]", "1.5");

    build(&page, &SHEET.replace("Quorums", "Leases"));
    page.wait_text("[data-test=mark-news]", "1.5 of 2");
    let tasks = || page.prop("[data-test=mark-exercise]", "value").expect("a field");
    page.click("[data-test=mark-draft] button");
    assert!(tasks().contains("Quorums"));
    page.click("[data-test=mark-confirm]");
    page.wait_gone("[data-test=mark-draft]");
    assert!(tasks().contains("Leases"));
    page.assert_no_console_errors();
}
