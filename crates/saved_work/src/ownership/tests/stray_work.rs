//! Tests which answers count after **They are mine: add them**.

use super::browser::{Memory, Window};
use super::{handed_in, start, work_as};
use crate::ownership::StrayWork;
use course::worksheet::{Answer, Worksheet};
use lesson::link::Link;

fn stale_read() -> Worksheet {
    let file = "worksheet 1\ntitle Lab\nexercise quorum?exercise=stale-read\ntitle Read";
    Worksheet::from_file(file).expect("a worksheet")
}

/// Returns the answers that a student can have, from the worst to the best.
fn answers(sheet: &Worksheet, id: &str) -> [Answer; 3] {
    let task = sheet.items[0].link_for(id).expect("an exercise");
    let read = |node| Link::parse(&format!("{task}&do=40ms.read.{node}"));
    [Answer::Blank, Answer::attempt(read("A")), Answer::Solution(Box::new(read("B")))]
}

/// Saves one answer under the ID 1001 and one under 1010, who then adds the first.
fn adopt(sheet: &Worksheet, stray: &Answer, own: &Answer) -> Window {
    let window = Window::new(&Memory::own(), sheet);
    for (id, answer) in [("1001", stray), ("1010", own)] {
        window.tab.sign_in(sheet, id).expect("a valid ID");
        window.tab.edit_submission(sheet, |work| {
            work.name = "Ada".into();
            work.answers[0] = answer.clone();
        });
    }
    window.tab.copy_work_of(sheet, "1001").expect("room");
    assert_eq!(window.tab.stray_work(sheet), None);
    window
}

fn answer_of(window: &Window, sheet: &Worksheet, id: &str) -> Answer {
    window.tab.sign_in(sheet, id).expect("a valid ID");
    window.tab.submission(sheet).expect("a student").answers.remove(0)
}

#[test]
fn a_name_gives_no_access_to_the_answers_under_another_id() {
    let (memory, sheet) = start();
    let mut first = work_as(&memory, &sheet, "s2001");
    first.tab.edit_submission(&sheet, |work| work.name = "Alex".into());
    first.write("// By s2001");
    let second = work_as(&memory, &sheet, "s7777");
    second.tab.edit_submission(&sheet, |work| work.name = "alex".into());
    assert_eq!(second.tab.stray_work(&sheet), Some(StrayWork::SameName));
    second.tab.adopt_stray_work(&sheet).expect("nothing to adopt");
    for guess in ["", "alex", "s7777", "s2002"] {
        assert!(second.tab.copy_work_of(&sheet, guess).is_err(), "{guess}");
    }
    assert_eq!(handed_in(&second, &sheet), None);
    assert_eq!(work_as(&memory, &sheet, "s2001").code(), Some("// By s2001"));
}

#[test]
fn the_better_answer_counts() {
    let sheet = stale_read();
    let all = answers(&sheet, "");
    for (stray, own) in (0..9).map(|it| (it / 3, it % 3)) {
        let window = adopt(&sheet, &all[stray], &all[own]);
        assert_eq!(answer_of(&window, &sheet, "1010"), all[stray.max(own)]);
        assert_eq!(answer_of(&window, &sheet, "1001"), all[stray]);
    }
}

#[test]
fn the_solution_to_another_variant_stays_under_its_id() {
    let mut sheet = stale_read();
    sheet.items[0].assign_per_student();
    let [.., solution] = answers(&sheet, "1001");
    for own in &answers(&sheet, "1010")[1..] {
        let window = adopt(&sheet, &solution, own);
        assert_eq!(answer_of(&window, &sheet, "1010"), *own);
        assert_eq!(answer_of(&window, &sheet, "1001"), solution);
    }
}

#[test]
fn code_that_passed_is_handed_in_and_the_draft_stays() {
    let (memory, sheet) = start();
    let mut first = work_as(&memory, &sheet, "1001");
    first.tab.edit_submission(&sheet, |work| work.name = "Ada".into());
    first.write("// Passed");
    first.pass();
    let mut window = work_as(&memory, &sheet, "1010");
    window.tab.edit_submission(&sheet, |work| work.name = "Ada".into());
    window.write("// Draft");
    window.tab.copy_work_of(&sheet, "1001").expect("room");
    window.reload();
    assert_eq!(window.code(), Some("// Draft"));
    assert_eq!(handed_in(&window, &sheet).as_deref(), Some("// Passed"));
}
