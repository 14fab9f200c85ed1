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

/// Returns the index of the student and the grade that Moodle stores, for each row of an import.
pub fn stored_grades(filled: &FilledClassList) -> Vec<(usize, f64)> {
    let stored = |row: &Vec<String>| {
        let number: usize = row[0].rsplit(' ').next().unwrap().parse().expect("a participant");
        (number - 1, (row[1].parse::<f64>().expect("a grade") * 1e5).round() / 1e5)
    };
    let files = std::iter::once(&filled.csv).chain(&filled.second_csv);
    let mut all: Vec<_> =
        files.flat_map(|it| records(it).split_off(1)).map(|it| stored(&it)).collect();
    all.sort_by_key(|it| it.0);
    all
}

/// Returns `NAME=GRADE` for each row of an import for Moodle.
pub fn grades(filled: &FilledClassList) -> Vec<String> {
    stored_grades(filled).iter().map(|(at, grade)| format!("{}={grade}", NAMES[*at])).collect()
}

pub fn default_grades(tasks: &str, list: &str, files: &[(usize, &str, &str)]) -> Vec<String> {
    grades(&import(&mut grader(tasks, list, files), Policy::default()))
}
