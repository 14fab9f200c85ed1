//! Tests the import that the grading page saves, with missing work, an appeal and a fresh list.

use crate::grading::{STALE, drop_files, open, paste, save};
use e2e::Page;

/// Returns Moodle's worksheet out of 100, with this grade and comment for Ada.
fn list(ada: &str) -> String {
    let (grade, comment) = ada.split_once(' ').unwrap_or_default();
    let date = if grade.is_empty() { "-" } else { "9 January 2027 9:00" };
    format!(
        "Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),\
         Last modified (grade),Feedback comments\n\
         Participant 1,Ada,x,{grade},100.00,-,{date},{comment}\n\
         Participant 2,Ben,x,,100.00,-,-,\nParticipant 3,Cy,x,,100.00,-,-,\n"
    )
}

fn add_and_grade(page: &Page, files: &[(&str, &str)], count: usize, summary: &str) {
    drop_files(page, files);
    page.wait_count("[data-test=mark-attached]", count);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=import-summary]", summary);
}

/// Saves the import, and returns the name and the grade in each row of its files.
fn grades(page: &Page) -> Vec<String> {
    page.exec("window.allSaved = []");
    save(page, "save-import");
    page.exec(
        "window.files = null; Promise.all(window.allSaved).then((it) => { window.files = it })",
    );
    page.wait_until("all files", "window.files !== null");
    let files = page.exec("return window.files.join('')");
    let mut rows: Vec<&str> = files.as_str().expect("text").lines().collect();
    rows.retain(|row| row.starts_with("Participant"));
    rows.sort_unstable();
    let rows = rows.iter().map(|row| row.split(',').collect::<Vec<_>>());
    let name = |id: &str| ["Ada", "Ben", "Cy"][usize::from(id.as_bytes()[id.len() - 1] - b'1')];
    rows.map(|cells| format!("{}={}", name(cells[0]), cells[1].replace("0.000001", "0"))).collect()
}

#[test]
fn a_class_is_graded_twice_and_an_appeal_stays_until_it_is_replaced() {
    let [wrong, right] = ["A", "B"].map(|node| format!("#/{STALE}&do=40ms.read.{node}"));
    let page = open();
    paste(&page, "mark-exercise", STALE);
    let first = [("class.csv", &*list("")), ("Ada_1_assignsubmission_file_a.txt", &wrong)];
    add_and_grade(&page, &first, 2, "1 of 3 students. Totals are scaled");
    page.wait_text("[data-test=import-warning]", "“Ben”, “Cy”: no work");
    assert_eq!(grades(&page), ["Ada=0"]);

    let later = [("class.csv", &*list("75 Appeal")), ("Ben_2_assignsubmission_file_a.txt", &right)];
    add_and_grade(&page, &later, 3, "1 of 3 students");
    page.wait_text("[data-test=file-note]", "Replaced");
    page.wait_text("[data-test=import-warning]", "75 in the list");
    page.wait_text("[data-test=mark-outcome]", "Keeps 75");
    assert_eq!(grades(&page), ["Ben=100"]);
    for (checkbox, expected) in [
        ("mark-zero-missing", &["Ben=100", "Cy=0"][..]),
        ("mark-replace", &["Ada=0", "Ben=100", "Cy=0"]),
        ("mark-zero-missing", &["Ada=0", "Ben=100"]),
        ("mark-replace", &["Ben=100"]),
    ] {
        page.click(&format!("[data-test={checkbox}]"));
        page.wait_text("[data-test=import-summary]", &format!("{} of 3", expected.len()));
        assert_eq!(grades(&page), expected);
        // Ada's comment keeps her out of the file with the feedback.
        assert_eq!(page.text(".import").contains("import-2.csv"), expected[0] == "Ada=0");
    }
    page.assert_no_console_errors();
}

#[test]
fn invalid_points_keep_their_student_out_of_the_import_after_the_details_are_closed() {
    let page = open();
    paste(&page, "mark-exercise", STALE);
    let link = format!("#/{STALE}&do=40ms.read.A");
    let files = [("class.csv", &*list("")), ("Ada_1_assignsubmission_file_a.txt", &link)];
    add_and_grade(&page, &files, 2, "1 of 3 students");
    page.click("[data-test=mark-row] button");
    page.type_keys("[data-test=mark-details] [data-test=mark-points]", "0.125");
    page.click("[data-test=mark-row] button");
    page.wait_text("[data-test=mark-invalid]", "Ada");
    page.wait_text("[data-test=import-summary]", "0 of 3");
    assert!(grades(&page).is_empty());
    page.assert_no_console_errors();
}

#[test]
fn a_column_with_a_scale_gets_a_reason_and_no_file() {
    let page = open();
    paste(&page, "mark-exercise", STALE);
    let list = list("").replace("100.00", "Pass").replace("Maximum Grade", "Scale");
    paste(&page, "mark-list", &list);
    page.click("[data-test=mark]");
    page.wait_text("[data-test=import-error]", "does not take points");
    page.click("[data-test=save-import]");
    page.wait_text(".import", "Nothing was saved");
    page.assert_no_console_errors();
}
