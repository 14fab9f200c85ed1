//! Tests the import's rule on random classes, in the lists of Canvas, Moodle and a spreadsheet.

use crate::grading::classes::{EXTENDED, NOTHING, SUBMITTED};
use crate::grading::import::{column, fill};
use crate::grading::{LAB, RIGHT, STALE, WRONG};
use sim::random::uniform_below;
use testing::support::{pick, seeded_rng};

const OTHER: &str = "2pc?exercise=blocked";
const NAMES: [&str; 6] = ["Ada Quill", "Ben Torr", "Cy Vance", "Di Teal", "Ed Wren", "Flo Lark"];

/// A file, and the tasks that it solves if it can be judged.
#[derive(Clone, Debug)]
struct File {
    student: usize,
    extension: &'static str,
    text: String,
    solves: Option<[bool; 2]>,
}

#[derive(Debug)]
struct Listed {
    status: &'static str,
    grade: &'static str,
    comment: &'static str,
}

#[derive(Copy, Clone, Debug, PartialEq)]
enum Platform {
    Canvas,
    Moodle,
    Plain,
}

impl Platform {
    /// Returns the list, with a maximum of 10, and its headings for names, grades and comments.
    fn list(self, class: &[Listed]) -> (String, [&'static str; 3]) {
        let (head, headings) = match self {
            Platform::Canvas => (
                "Student,ID,SIS User ID,SIS Login ID,Section,Lab (5)\n  Points Possible,,,,,10.00",
                ["Student", "Lab (5)", ""],
            ),
            Platform::Moodle => (
                "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,\
                 Last modified (submission),Last modified (grade),Feedback comments",
                ["Identifier", "Grade", "Feedback comments"],
            ),
            Platform::Plain => (
                "Name,Student ID,Status,Lab (out of 10),Notes",
                ["Name", "Lab (out of 10)", "Notes"],
            ),
        };
        let row = |((id, name), it): ((usize, &str), &Listed)| {
            let Listed { status, grade, comment } = it;
            match self {
                Platform::Canvas => format!("\n{name},{id},s{id},u{id},A,{grade}"),
                Platform::Moodle => {
                    format!(
                        "\nParticipant {id},{name},\"{status}\",{grade},10.00,Yes,-,-,{comment}"
                    )
                }
                Platform::Plain => format!("\n{name},s{id},\"{status}\",{grade},{comment}"),
            }
        };
        let rows: String = (1001..).zip(NAMES).zip(class).map(row).collect();
        (format!("{head}{rows}"), headings)
    }

    fn path(self, serial: usize, File { student, extension, .. }: &File) -> String {
        let (id, name) = (1001 + student, NAMES[*student]);
        match self {
            Platform::Canvas => {
                let name: String = name.to_lowercase().rsplit(' ').collect();
                format!("work/{name}_{id}_{serial}_a.{extension}")
            }
            Platform::Moodle => {
                format!("work/{name}_{id}_assignsubmission_file/{serial}.{extension}")
            }
            Platform::Plain => format!("work/s{id}/answer{serial}.{extension}"),
        }
    }

    /// Returns each student's imported grade, with default options.
    fn imported(self, class: &[Listed], files: &[File]) -> Vec<Option<f64>> {
        let (list, [names, grades, comments]) = self.list(class);
        let paths: Vec<String> = (1..).zip(files).map(|(at, it)| self.path(at, it)).collect();
        let files: Vec<_> = paths.iter().zip(files).map(|(a, b)| (&**a, &*b.text)).collect();
        let filled = fill(&format!("{STALE}\n{OTHER}"), &list, &files, [grades, comments]);
        let mut imported = vec![None; class.len()];
        for (name, grade) in column(&filled, names).iter().zip(column(&filled, grades)) {
            let is_meant =
                |at: &usize| NAMES[*at] == name || name.ends_with(&(1001 + at).to_string());
            let at = (0..NAMES.len()).find(is_meant).expect("a listed student");
            let stored = (grade.parse::<f64>().expect("a number") * 1e5).round() / 1e5;
            assert_eq!(imported[at].replace(stored), None, "{name}");
        }
        imported
    }
}

#[test]
fn an_import_holds_only_judged_work_changes_no_entry_and_never_drops_with_another_file() {
    let blocked = format!("{LAB}/{OTHER}&do=30ms.crash.C");
    let kinds = [
        ("txt", RIGHT.to_string(), Some([true, false])),
        ("txt", WRONG.to_string(), Some([false, false])),
        ("txt", blocked.clone(), Some([false, true])),
        ("txt", format!("{WRONG}\n{blocked}\n{RIGHT}"), Some([true, true])),
        ("txt", format!("{LAB}/{STALE}&do=41ms.re"), None),
        ("pdf", "%PDF-1.7".to_string(), None),
        ("zip", "PK\u{3}\u{4}".to_string(), None),
    ];
    let mut checked = 0;
    for seed in 0..effort::cases(600) {
        let mut rng = seeded_rng(0x96ade, seed);
        let platform = [Platform::Canvas, Platform::Moodle, Platform::Plain][seed as usize % 3];
        let class = NAMES.map(|_| Listed {
            status: pick::<&str>(&mut rng, &[SUBMITTED, SUBMITTED, NOTHING, EXTENDED]),
            grade: pick::<&str>(&mut rng, &["", "", "", "", "-", "0", "5.00", "7.5", "10", "EX"]),
            comment: pick::<&str>(&mut rng, &["", "", "", "Late"]),
        });
        let mut file = |_| {
            let (extension, text, solves) = pick(&mut rng, &kinds).clone();
            File { student: uniform_below(&mut rng, 6) as usize, extension, text, solves }
        };
        let files: Vec<File> = (0..9).map(&mut file).collect();
        let before = platform.imported(&class, &files[1..]);
        for (student, grade) in platform.imported(&class, &files).into_iter().enumerate() {
            let context = format!("{student} in {platform:?}, {class:?}, {files:?}");
            let (listed, own) = (&class[student], files.iter().filter(|it| it.student == student));
            let judged: Vec<[bool; 2]> = own.clone().filter_map(|it| it.solves).collect();
            let solved = [0, 1].into_iter().filter(|task| judged.iter().any(|it| it[*task]));
            let earned = 5.0 * solved.count() as f64;
            let has_comment = platform != Platform::Canvas && !listed.comment.is_empty();
            let has_entry = !matches!(listed.grade, "" | "-")
                && (listed.grade.parse() != Ok(earned) || has_comment);
            let is_extended = platform != Platform::Canvas && listed.status == EXTENDED;
            if judged.is_empty() || has_entry || is_extended && earned < 10.0 {
                assert_eq!(grade, None, "{context}");
            } else if earned == 10.0 || own.clone().all(|it| it.solves.is_some()) {
                assert_eq!(grade, Some(earned), "{context}");
                checked += 1;
            } else if own.clone().any(|it| it.extension != "txt") {
                assert_eq!(grade, None, "{context}");
            }
            assert!(grade.is_none() || grade >= before[student], "{context}");
        }
    }
    assert!(checked >= effort::minimum(200), "only {checked} grades were imported");
}
