//! Shuffles, renames and drops the files and rows of random classes. No work may count for the
//! wrong student, no student with work may get 0, and no file may vanish unreported.

use crate::grading::uploads::graded;
use crate::grading::{RIGHT, STALE, warns_of};
use grading::{Ids, Repeats};
use rand_pcg::Pcg32;
use sim::random::uniform_below;

/// Names as a list has them, and as a download may. Some belong to two students.
const NAMES: [(&str, &str); 12] = [
    ("José García", "Jose Garcia"),
    ("Zoë Müller-Ng", "Zoe\u{308} Mu\u{308}ller-Ng"),
    ("Seán O’Brien", "Sean OBrien"),
    ("Søren Weiß", "Soren Weiss"),
    ("Łukasz Nguyễn", "Lukasz Nguyen"),
    ("王 伟", "王 伟"),
    ("王 薇", "王 薇"),
    ("Wei Li", "Wei Li"),
    ("Wei Li", "WEI LI"),
    ("Li Wei", "Li Wei"),
    ("Ada Finch", "Ada Finch"),
    ("Ada Finch Wren", "Ada Finch Wren"),
];

struct Class {
    rows: Vec<String>,
    /// Each file's path and student.
    files: Vec<(String, usize)>,
    is_intact: bool,
}

struct Dice(Pcg32);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        uniform_below(&mut self.0, bound as u64) as usize
    }

    fn shuffle<T>(&mut self, items: &mut [T]) {
        for at in 1..items.len() {
            items.swap(at, self.below(at + 1));
        }
    }
}

fn path(layout: usize, name: &str, number: usize, serial: usize) -> String {
    let words: Vec<String> = name.rsplit(' ').map(str::to_lowercase).collect();
    match layout {
        0 => format!("{name}_{number}_assignsubmission_file/work{serial}.txt"),
        1 => format!("{}_{number}_{serial}_work.txt", words.concat()),
        2 => format!("{}_LATE_{number}_{serial}_work.txt", words.concat()),
        _ => format!("{}{number}_question_7_{serial}_work.txt", words.join("_")),
    }
}

fn class(dice: &mut Dice) -> Class {
    let (layout, has_numbers) = (dice.below(4), dice.below(4) > 0);
    let label = if layout == 0 { ["Participant ", "Teilnehmer/in"][dice.below(2)] } else { "" };
    let is_intact = has_numbers && dice.below(4) == 0;
    let mut class = Class { rows: Vec::new(), files: Vec::new(), is_intact };
    for (student, (listed, written)) in NAMES.into_iter().enumerate() {
        // Without numbers, nothing tells a student whose row was dropped from a namesake.
        let may_be_dropped = !is_intact && (has_numbers || !(7..=9).contains(&student));
        if !may_be_dropped || dice.below(6) > 0 {
            let id = if has_numbers {
                format!("{label}{}", 100 + student)
            } else {
                format!("s{student}")
            };
            class.rows.push(format!("{id},{listed},{student}@example.edu"));
        }
        for _ in 0..[0, 1, 1, 2][dice.below(4)] {
            let serial = 9_000 + class.files.len();
            let name = [listed, written][dice.below(2)];
            let path = match if is_intact { usize::MAX } else { dice.below(12) } {
                0 => path(layout, "Renamed Person", 100 + student, serial),
                1 if has_numbers => path(layout, NAMES[dice.below(12)].0, 100 + student, serial),
                2 => format!("work{serial}.html"),
                _ => path(layout, name, 100 + student, serial),
            };
            class.files.push((format!("all/{path}"), student));
        }
    }
    dice.shuffle(&mut class.rows);
    dice.shuffle(&mut class.files);
    class
}

#[test]
fn no_point_goes_to_the_wrong_student_and_no_file_vanishes() {
    for seed in 0..effort::cases(300) {
        let Class { rows, files, is_intact } = class(&mut Dice(Pcg32::new(seed, 1)));
        let list = format!("ID,Name,Email\n{}", rows.join("\n"));
        let mut uploads: Vec<(&str, &str)> =
            files.iter().map(|it| (it.0.as_str(), RIGHT)).collect();
        uploads.insert(seed as usize % (files.len() + 1), ("class.csv", &list));
        let grader = graded(STALE, Ids::Detect, &uploads);
        let book = grader.gradebook(Repeats::Best);
        let context = format!("seed {seed}\n{list}\n{files:#?}\n{:#?}", book.warnings);
        let mut credited = Vec::new();
        for (row, result) in rows.iter().zip(&book.students) {
            let student: usize =
                result.class_list_cells[2].split('@').next().unwrap().parse().unwrap();
            let own: Vec<&String> =
                files.iter().filter(|it| it.1 == student).map(|it| &it.0).collect();
            let grade = &result.grades[0];
            match grade.points {
                Some(0.0) => assert!(own.is_empty(), "{row} gets 0: {context}"),
                Some(_) => {
                    assert!(
                        own.contains(&&grader.hand_in_location(grade.hand_in_line)),
                        "{row}: {context}"
                    )
                }
                None => assert!(!is_intact && warns_of(&book, "ungraded"), "{row}: {context}"),
            }
            credited.extend(grade.points.map(|_| student));
        }
        let lines = rows.len() + 2..rows.len() + 2 + files.len();
        let graded: Vec<String> = lines.map(|line| grader.hand_in_location(line as u32)).collect();
        for (path, student) in &files {
            let is_credited = graded.contains(path) && credited.contains(student);
            assert!(is_credited || warns_of(&book, path), "{path} vanishes: {context}");
        }
        assert!(!is_intact || book.warnings.is_empty(), "{context}");
    }
}
