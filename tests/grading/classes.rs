//! Builds classes in Moodle's layout, and imports their grades.

use crate::grading::records;
use crate::grading::uploads::graded;
use grading::{FilledClassList, Grader, Ids, Policy, Repeats};

pub const NAMES: [&str; 4] = ["Ada", "Ben", "Cy", "Di"];
pub const SUBMITTED: &str = "Submitted for grading -  - ";
pub const NOTHING: &str = "No submission -  - ";
pub const EXTENDED: &str = "No submission - Extension granted until: Friday, 1 February 2036, 5:00";
pub const ZEROS: Policy = Policy { zeroes_missing: true, replaces_grades: false };
pub const REPLACE: Policy = Policy { zeroes_missing: false, replaces_grades: true };

/// Returns a grading worksheet for the first of [`NAMES`], each with a status, grade and comment.
pub fn moodle(maximum: &str, students: &[[&str; 3]]) -> String {
    let mut list = "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be \
        changed,Last modified (submission),Last modified (grade),Feedback comments"
        .to_string();
    for ((number, name), [status, grade, comment]) in (1..).zip(NAMES).zip(students) {
        let address = format!("{}@example.edu", name.to_lowercase());
        list += &format!("\nParticipant {number},{name},{address},\"{status}\",");
        list += &format!("{grade},{maximum},Yes,-,-,{comment}");
    }
    list
}

/// Returns a worksheet in which `count` students have handed in, and have no grade.
pub fn submitted(count: usize) -> String {
    moodle("1.00", &vec![[SUBMITTED, "", ""]; count])
}

/// Grades `list` with files that are given as the index of a student, a name and a text.
pub fn grader(tasks: &str, list: &str, files: &[(usize, &str, &str)]) -> Grader {
    let path = |(at, name, _): &(usize, &str, &str)| {
        format!("files/{}_{}_assignsubmission_file/{name}", NAMES[*at], at + 1)
    };
    let paths: Vec<String> = files.iter().map(path).collect();
    let files = paths.iter().zip(files).map(|(path, file)| (path.as_str(), file.2));
    graded(tasks, Ids::Detect, &[("class.csv", list)].into_iter().chain(files).collect::<Vec<_>>())
}

/// Fills in Moodle's two columns. Everybody's feedback is "Seen".
pub fn import(grader: &mut Grader, policy: Policy) -> FilledClassList {
    grader.policy = policy;
    let book = grader.gradebook(Repeats::Best);
    grader.filled_list(&book, &grader.moodle_targets(), &|_| "Seen".into()).expect("a list")
}

/// Returns `NAME=GRADE` for each row of an import for Moodle.
pub fn grades(filled: &FilledClassList) -> Vec<String> {
    records(&filled.csv)[1..].iter().map(|row| format!("{}={}", row[1], row[4])).collect()
}

pub fn default_grades(tasks: &str, list: &str, files: &[(usize, &str, &str)]) -> Vec<String> {
    grades(&import(&mut grader(tasks, list, files), Policy::default()))
}
