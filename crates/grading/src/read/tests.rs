//! Tests which files are lists, and whose the others are. No engine is needed.

use super::{Expected, Reading, Submissions, Upload, Wanted};

pub(crate) const LINK: &str = "https://lab.example.edu/#/demo?exercise=first&do=1ms.crash.A";
pub(crate) const LIST: &str = "Name,Student ID,Email,Group\nAda Quill,s1001,ada@x.edu,Red\n\
    Ben Torr,s1002,ben@x.edu,Red\nCy Vance,s1003,cy@x.edu,Blue";

/// Returns a link to the variant for `id`.
pub(crate) fn link_for(id: &str) -> String {
    LINK.replace("first", &format!("first.id.{id}"))
}

pub(crate) fn read(files: &[(&str, &str)]) -> Submissions {
    let mut reading = Reading::new(Expected { tasks: vec![Wanted::Run], ..Expected::default() });
    let upload = |it: &(&str, &str)| Upload { path: it.0.into(), text: Ok(it.1.into()) }.examine();
    reading.load_files(&files.iter().map(upload).collect::<Vec<_>>(), |_| None).expect("files");
    while reading.advance(&[]).expect("lists") {}
    reading.result
}

/// Returns the ID or the name of the owner of the file at `path`, unless it is a list or skipped.
fn owner(path: &str, text: &str, others: &[(&str, &str)]) -> Option<String> {
    let files = read(&[others, &[(path, text)]].concat()).files;
    let sender = files.into_iter().find(|it| it.path == path)?.sender;
    Some(sender.id.unwrap_or(sender.name))
}

#[test]
fn a_file_that_names_a_listed_student_is_theirs_whatever_it_holds() {
    let others = [("class.csv", LIST), ("in/s1001.txt", LINK)];
    let rows = format!("Ada Quill {LINK}\nCy Vance {LINK}");
    let table = format!("Name,Student ID,Link\nAda Quill,s1001,{LINK}");
    for text in [&link_for("s1001"), &format!("{LINK}\nThanks"), &rows, &table] {
        for (path, expected) in [
            ("in/s1002.txt", "s1002"),
            ("in/s1002.csv", "s1002"),
            ("in/Ben Torr.txt", "Ben Torr"),
            ("in/s1002/s1001.txt", "s1002"),
            ("in/Ben Torr/hand-in-s1001-week-4.txt", "Ben Torr"),
            ("in/Red/Ben Torr.txt", "Ben Torr"),
            ("in/Ben Torr_7_assignsubmission_file/class.csv", "7"),
        ] {
            assert_eq!(owner(path, text, &others).as_deref(), Some(expected), "{path} {text}");
        }
    }
}

#[test]
fn a_folder_around_all_work_is_a_students_only_if_it_holds_no_class() {
    let path = "Ben Torr/s1001.txt";
    assert_eq!(owner(path, LINK, &[("class.csv", LIST)]).as_deref(), Some("Ben Torr"));
    let others = [("class.csv", LIST), ("Ben Torr/s1003.txt", LINK)];
    assert_eq!(owner(path, LINK, &others).as_deref(), Some("s1001"));
}

#[test]
fn an_id_confirms_a_part_of_a_name_but_decides_nothing_alone() {
    let others = [("class.csv", LIST), ("s1003.txt", LINK)];
    for (path, id, expected) in [
        ("ada.txt", "s1001", "s1001"),
        ("hand-in-ada-x-edu-week-4 (1).txt", "ada@x.edu", "ada@x.edu"),
        ("ada.txt", "s1002", "ada"),
        ("final.txt", "s1001", "final"),
    ] {
        assert_eq!(owner(path, &link_for(id), &others).as_deref(), Some(expected), "{path}");
    }
}

#[test]
fn without_a_class_list_a_file_among_the_students_files_is_a_students() {
    let rows = format!("First attempt: {LINK}\nBetter: {LINK}~2ms.crash.B");
    let table = format!("Name,Student ID,Link\nAda,s1,{LINK}");
    for (other, path, text, expected) in [
        ("s1.txt", "s2.txt", &rows, "s2"),
        ("s1.txt", "s10.csv", &table, "s10"),
        ("Ada.txt", "Ben.txt", &rows, "Ben"),
        ("Ada/answer.txt", "Ben/answer.txt", &rows, "Ben"),
    ] {
        assert_eq!(owner(path, text, &[(other, LINK)]).as_deref(), Some(expected), "{path}");
    }
}

#[test]
fn a_list_beside_the_students_files_stays_a_list() {
    let rows = format!("Ada Quill {LINK}\nBen Torr {LINK}");
    let bare = format!("{}\n{}", link_for("s1001"), link_for("s1002"));
    for (path, text, count) in [
        ("roster 2027.csv", LIST, 3),
        ("Red.csv", LIST, 3),
        ("late.txt", &rows, 2),
        ("hand-ins.txt", &bare, 2),
        ("lists/tutorial-b.txt", &rows, 2),
    ] {
        let Submissions { list, files, .. } = read(&[(path, text), ("s1003.txt", LINK)]);
        assert_eq!((list.hand_ins.len(), files.len()), (count, 1), "{path}");
    }
}

#[test]
fn in_canvas_download_a_students_table_is_theirs_and_the_gradebook_is_a_list() {
    let table = format!("Name,Link\nAda Quill,{LINK}\nCy Vance,{LINK}");
    let Submissions { list, files, .. } = read(&[
        ("2027-01-09T1343_Grades-DS_101_27_A.csv", LIST),
        ("quillada_101_9001_a.txt", LINK),
        ("torrben_102_9002_a.csv", &table),
    ]);
    assert_eq!((list.hand_ins.len(), files.len()), (3, 2));
}

#[test]
fn a_file_that_may_hold_anybodys_work_is_named() {
    let files = [("class.csv", LIST), ("s1001.pdf", "%PDF-1.7"), ("solution.pdf", "%PDF-1.7")];
    let Submissions { strays, reports, .. } = read(&files);
    assert_eq!((strays.with_work, reports.len()), (vec!["solution.pdf".to_string()], 2));
}
