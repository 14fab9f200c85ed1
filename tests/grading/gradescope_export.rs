//! Tests grading Gradescope's export, whose folders have numbers in place of names.

use crate::grading::uploads::{BAD, GOOD, NUMBERS, book, rows};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, WRONG, flagged, totals, warns_of};
use grading::Gradebook;

const METADATA: &str = "export/submission_metadata.yml";
const STUDENTS: &str = r#"---
submission_71:
  :submitters: &1
  - :name: "Zo\u00EB O'Neil: Jr."
    :sid: 0012
    :email: zoe@example.edu
  :created_at: !ruby/object:ActiveSupport::TimeWithZone
    utc: 2027-01-04 09:10:00.000000000 Z
  :results:
    output: 'Done

'
    tests:
    - name: Not a student
      output: |
        submission_72:
          :submitters:
  :history:
  - :id: 70
    :submitters:
    - :name: Former Partner
  - :submitters: *1
submission_72:
  :submitters:
  - :name: !binary |-
      546LIOS8nw==
    :sid:
    :email: wei@example.edu
  - :name: Cy Vance
    :sid: '2003'
    :email: cy@example.edu
"#;

fn export(tasks: &str, work: [&str; 2], others: &[(&str, &str)]) -> Gradebook {
    let paths = ["export/submission_71/answer.txt", "export/submission_72/lab/mine.txt"];
    book(tasks, &paths.into_iter().zip(work).chain(others.iter().copied()).collect::<Vec<_>>())
}

#[test]
fn the_metadata_names_the_students_of_each_folder() {
    for (tasks, work) in [(STALE, [WRONG, RIGHT]), (NUMBERS, [BAD, GOOD])] {
        let book = export(tasks, work, &[(METADATA, STUDENTS)]);
        let expected = ["Zoë O'Neil: Jr.|0012|0", "王 伟|wei@example.edu|1", "Cy Vance|2003|1"];
        assert_eq!(rows(&book), expected);
        assert_eq!((flagged(&book), book.warnings), (vec![], vec![]));
    }
}

#[test]
fn folders_join_a_list_by_any_id_or_by_their_number() {
    let numbered = "Name,Login,Submission ID\nZ,z,71\nW,w,72\nCy Vance,c,72\nDi,d,";
    for list in [
        "Name,SID\nZ,0012\n王 伟,2002\nC,2003\nDi,2004",
        "Name,Email\nZ,zoe@example.edu\nW,WEI@example.edu\nC,cy@example.edu\nDi,di@example.edu",
        numbered,
    ] {
        let book = export(STALE, [WRONG, RIGHT], &[(METADATA, STUDENTS), ("scores.csv", list)]);
        assert_eq!(totals(&book), [0.0, 1.0, 1.0, 0.0], "{list}");
        assert!(book.students[0].has_work() && !warns_of(&book, "submission_"), "{book:?}");
    }
    for list in [numbered, &numbered.replace("Submission", "Assignment Submission")] {
        let book = export(STALE, [WRONG, RIGHT], &[("scores.csv", list)]);
        assert_eq!(rows(&book)[..3], ["Z|z|0", "W|w|1", "Cy Vance|c|1"]);
    }
}

#[test]
fn a_copied_hand_in_keeps_the_name_of_the_student_who_uploaded_it() {
    let (tasks, files) = (sheet().to_file(), [(METADATA, STUDENTS)]);
    let [zoe, cy] = ["zoe@example.edu", "2003"].map(|id| hand_in(id, [1, 0], ""));
    let honest = export(&tasks, [&zoe, &cy], &files);
    assert_eq!((totals(&honest), flagged(&honest)), (vec![6.0; 3], vec![]));
    let copied = export(&tasks, [&zoe, &zoe], &files);
    let names: Vec<&str> = copied.students.iter().map(|it| it.name.as_str()).collect();
    assert_eq!(names, ["Zoë O'Neil: Jr.", "王 伟", "Cy Vance"]);
    assert_eq!((totals(&copied), flagged(&copied)), (vec![6.0, 0.0, 0.0], vec![1, 2]));
}

#[test]
fn damaged_metadata_is_reported_and_a_students_own_is_not_read() {
    let book = export(NUMBERS, [BAD, GOOD], &[(METADATA, "submission_71: [")]);
    assert!(totals(&book) == [0.0, 1.0] && warns_of(&book, METADATA), "{book:?}");
    let own = "submission_71:\n  :submitters:\n  - :name: Cy Vance";
    let files = [(METADATA, STUDENTS), ("export/submission_72/submission_metadata.yml", own)];
    assert_eq!(export(NUMBERS, [BAD, GOOD], &files).students[0].id, "0012");
}
