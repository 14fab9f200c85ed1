//! Tests that every link is judged, and that a total stays open while something unread could raise
//! it.

use crate::grading::classes::{default_grades, submitted};
use crate::grading::import::{column, fill};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, RIGHT, STALE, WRONG, book, graded};
use grading::{Ids, Repeats};

fn ada(files: &[(&str, &str)]) -> Vec<String> {
    let files: Vec<_> = files.iter().map(|(name, text)| (0, *name, *text)).collect();
    default_grades(STALE, &submitted(1), &files)
}

#[test]
fn the_best_link_of_a_hand_in_counts() {
    let cut = &RIGHT[..RIGHT.len() - 4];
    for [one, other] in [[WRONG, RIGHT], [RIGHT, WRONG], [cut, RIGHT], [STALE, RIGHT]] {
        let text = format!("My first try: {one}\nMy final answer: {other}");
        assert_eq!(ada(&[("a.txt", &text)]), ["Ada=1"], "{text}");
    }
    assert_eq!(ada(&[("a.txt", &format!("Task: {LAB}/{STALE}\nMine: {WRONG}"))]), ["Ada=0"]);
}

#[test]
fn an_unread_file_keeps_anything_but_full_marks_open() {
    for unread in [("final.zip", "PK\u{3}\u{4}"), ("final.pdf", "%PDF-1.7")] {
        assert_eq!(ada(&[("draft.txt", WRONG), unread]), [""; 0]);
        assert_eq!(ada(&[("draft.txt", RIGHT), unread]), ["Ada=1"]);
    }
}

#[test]
fn a_link_that_is_cut_off_anywhere_is_left_ungraded() {
    let wrong = WRONG.replace("40ms", "7ms");
    for end in RIGHT.find("quorum").unwrap() + 3..RIGHT.len() {
        assert_eq!(ada(&[("a.txt", &RIGHT[..end])]), [""; 0], "{}", &RIGHT[..end]);
    }
    for cut in ["&do=40ms.re", "&do=40ms.read.A~", "&do=40ms.read.A…"] {
        let cut = format!("{LAB}/{STALE}{cut}");
        assert_eq!(ada(&[("a.txt", &wrong), ("b.txt", &cut)]), [""; 0], "{cut}");
    }
}

#[test]
fn a_link_that_was_also_handed_in_whole_holds_nothing_back() {
    assert_eq!(ada(&[("a.txt", &WRONG[..WRONG.len() - 4]), ("b.txt", WRONG)]), ["Ada=0"]);
    let (whole, other) = (hand_in("s1", [0, 0], ""), hand_in("s1", [1, 0], ""));
    for (second, expected) in [(&whole, Some("5")), (&other, None)] {
        let list = format!("s1 {whole}\ns1 {}", &second[..second.len() - 7]);
        let total = book(&sheet().to_file(), &list).students[0].total_text();
        assert_eq!(total.as_deref(), expected);
    }
}

#[test]
fn a_written_answer_in_any_hand_in_waits_for_its_points() {
    let (blank, written) = (hand_in("s1", [1, 0], ""), hand_in("s1", [0, 0], "They meet."));
    let same = hand_in("s1", [1, 0], "They meet.");
    for [one, other] in [[&blank, &written], [&written, &blank], [&same, &blank]] {
        let student = &book(&sheet().to_file(), &format!("s1 {one}\ns1 {other}")).students[0];
        let grade = &student.grades[3];
        assert_eq!((grade.points, grade.answer.as_str()), (None, "They meet."));
        assert_eq!((student.total(), student.ungraded_count()), (6.0, 1));
    }
    let texts = ["They", "They meet.", "Luck"].map(|it| hand_in("s1", [1, 0], it));
    let list = texts.map(|link| format!("s1 {link}\n")).concat();
    let grader = graded(&sheet().to_file(), &list, Ids::Detect).expect("a list");
    let answer = |rule| grader.gradebook(rule).students[0].grades[3].answer.clone();
    assert_eq!(answer(Repeats::Best), "They meet.\n\n[From a later hand-in]\nLuck");
    assert_eq!([Repeats::First, Repeats::Last].map(answer), ["They", "Luck"]);
}

#[test]
fn a_file_counts_for_the_listed_student_in_its_name_whatever_else_it_says() {
    let list = "Name,Student ID,Grade\nAda Quill,s1001,\nBen Torr,s1002,";
    for (path, text) in [
        ("work/s1002_v2.txt", RIGHT.to_string()),
        ("work/s1002 final.txt", format!("My answer: {RIGHT}")),
        ("work/Ben Torr - lab.txt", format!("Ben Torr\ns1002\n{RIGHT}")),
    ] {
        let files = [("work/s1001.txt", WRONG), ("work/s1002.txt", WRONG), (path, &text)];
        assert_eq!(
            column(&fill(STALE, list, &files, ["Grade", ""]), "Grade"),
            ["0", "1"],
            "{path}"
        );
    }
}

#[test]
fn an_address_or_a_cut_off_link_beside_a_judged_one_keeps_the_total_open() {
    let tasks = format!("{STALE}\n2pc?exercise=blocked");
    let list = format!(
        "Name,Link 1,Link 2,Home page,Grade\nAda,{RIGHT},https://bit.ly/3a,,\n\
         Ben,{WRONG} https://bit.ly/3b,,,\nCy,{RIGHT},,https://example.org,"
    );
    assert_eq!(column(&fill(&tasks, &list, &[], ["Grade", ""]), "Name"), ["Cy"]);
    for cut in ["two-phase", "two-phase-commit?", "two-phase-commit?exer"] {
        let text = format!("{RIGHT}\n\n{LAB}/{cut}");
        assert_eq!(default_grades(&tasks, &submitted(1), &[(0, "a.txt", &text)]), [""; 0], "{cut}");
    }
}

#[test]
fn a_shortened_link_on_a_line_of_its_own_keeps_that_students_total_open() {
    let list = format!("Ada {WRONG}\nAda https://bit.ly/3a\nBen {WRONG}");
    let totals: Vec<_> = book(STALE, &list).students.iter().map(|it| it.total_text()).collect();
    assert_eq!(totals, [None, Some("0".to_string())]);
}

#[test]
fn a_text_beside_a_worksheet_may_be_its_written_answer() {
    let (tasks, link) = (sheet().to_file(), hand_in("ada@example.edu", [1, 0], ""));
    let files = [(0, "a.txt", link.as_str()), (0, "why.txt", "Each has over half of the nodes.")];
    assert_eq!(default_grades(&tasks, &submitted(1), &files[..1]), ["Ada=0.75"]);
    assert_eq!(default_grades(&tasks, &submitted(1), &files), [""; 0]);
}
