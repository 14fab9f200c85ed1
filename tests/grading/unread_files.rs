//! Tests that a wrong draft earns no 0 while a file that was not judged may hold a better answer.

use crate::grading::uploads::{BAD, GOOD, NUMBERS, book, graded};
use crate::grading::{RIGHT, STALE, WRONG};
use grading::{Gradebook, Ids, Repeats};

const PDF: &str = "%PDF-1.7";
const LIST: &str = "Name,Student ID\nAda Finch,s1001\nBo Wren,s1002";

fn points(book: &Gradebook) -> Vec<Option<f64>> {
    book.students.iter().map(|it| it.grades[0].points).collect()
}

#[test]
fn an_unread_file_holds_only_its_students_total_in_every_layout() {
    for (ada, unread, bo) in [
        ("finchada_1_7_a.txt", "finchada_1_8_a.zip", "wrenbo_2_9_a.txt"),
        ("Ada Finch/a.txt", "Ada Finch/a.pdf", "Bo Wren/a.txt"),
        ("Ada Finch/a.txt", "Ada Finch/scans/page.pdf", "Bo Wren/a.txt"),
        ("s1001.txt", "s1001.pdf", "s1002.txt"),
        ("s1001.txt", "s1001_report.tar.gz", "s1002.txt"),
        ("Ada Finch.txt", "Ada Finch - report.pdf", "Bo Wren.txt"),
    ] {
        for (tasks, wrong, right) in [(STALE, WRONG, RIGHT), (NUMBERS, BAD, GOOD)] {
            for (work, expected) in [(wrong, None), (right, Some(1.0))] {
                let files = [("class.csv", LIST), (ada, work), (unread, PDF), (bo, wrong)];
                for files in [&files[..], &files[1..]] {
                    assert_eq!(points(&book(tasks, files)), [expected, Some(0.0)], "{files:?}");
                }
            }
        }
    }
}

#[test]
fn an_unread_file_holds_a_row_with_a_link() {
    let list = format!("Name,Student ID,Link\nAda Finch,s1001,{WRONG}\nBo Wren,s1002,{WRONG}");
    let book = book(STALE, &[("class.csv", &list), ("s1001.pdf", PDF), ("slides.pdf", PDF)]);
    assert_eq!(points(&book), [None, Some(0.0)]);
}

#[test]
fn an_unread_file_holds_the_total_of_a_single_student() {
    for (tasks, name, wrong) in [(STALE, "answer.txt", WRONG), (NUMBERS, "server.js", BAD)] {
        let grader = graded(tasks, Ids::Student("al".into()), &[(name, wrong), ("scan.pdf", PDF)]);
        assert_eq!(points(&grader.gradebook(Repeats::Best)), [None], "{name}");
    }
    assert_eq!(points(&book(NUMBERS, &[("server.js", BAD), ("final.pdf", PDF)])), [None]);
}

#[test]
fn a_file_that_is_judged_only_in_part_holds_the_total() {
    let many: String =
        (100..170).map(|ms| WRONG.replace("40ms", &format!("{ms}ms")) + "\n").collect();
    for (tasks, wrong, name, text) in [
        (STALE, WRONG, "b.txt", many + RIGHT),
        (STALE, WRONG, "b.txt", format!("{}{RIGHT}", "Hello\n".repeat(200_000))),
        (STALE, WRONG, "b.txt", "Corrected: https://short.example/3xYz".to_string()),
        (STALE, WRONG, "b.html", "<p><img src=\"run.png\"></p>".to_string()),
        (STALE, WRONG, "b.html", "<p><a href=\"/files/7\">Mine</a></p>".to_string()),
        (STALE, WRONG, "b.js", format!("// {RIGHT}\n{GOOD}")),
        (NUMBERS, BAD, "b.rtf", format!("{{\\rtf1 {}}}", GOOD.replace('\n', "\\par "))),
        (NUMBERS, BAD, "b.txt", format!("{RIGHT}\n\n{GOOD}")),
        (NUMBERS, BAD, "README.md", format!("```\n{GOOD}```")),
        (NUMBERS, BAD, "b.js", GOOD.replace("\"take\"", "TAKE")),
    ] {
        let files = [("al_1_7_a.txt", wrong), (&format!("al_1_8_{name}"), &text)];
        assert_eq!(points(&book(tasks, &files)), [None], "{}", &text[..20]);
    }
}

#[test]
fn litter_and_notes_hold_nothing() {
    let worksheet = crate::grading::worksheets::sheet().to_file();
    for (name, text) in [
        ("s1001/.DS_Store", "\0"),
        ("s1001/thumbs.db", "\0"),
        ("s1001/package-lock.json", "{\"resolved\": \"https://registry.example/a.tgz\"}"),
        ("s1001/notes.txt", "This was hard."),
        ("s1001/helpers.js", "function f() {\n}\n"),
        ("s1001/worksheet.txt", &worksheet),
        ("s1001.txt", "This was hard."),
    ] {
        let files = [("class.csv", LIST), ("s1001/a.js", BAD), ("s1002/a.js", GOOD), (name, text)];
        assert_eq!(points(&book(NUMBERS, &files)), [Some(0.0), Some(1.0)], "{name}");
    }
}
