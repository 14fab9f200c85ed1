//! Measures **Mark hand-ins** and `--grade` on classes of different sizes. No two students hand in
//! the same work, so few results can be reused.

use std::path::Path;

use e2e::Page;
use url::form_urlencoded::Serializer;

use crate::growth::{self, Cost, Scratch, hash};
use crate::page::start;
use crate::table::{Row, Table};

/// The sizes of a form's export with a worksheet's hand-in in each row, up to the limit.
const ROWS: [usize; 3] = [30, 1_000, 10_000];
/// The sizes of Moodle's download. Its class list takes the other half of the limit.
const FILES: [usize; 3] = [30, 500, 5_000];

const EXERCISES: [&str; 3] = [
    "quorum?exercise=stale-read.assigned",
    "quorum?exercise=lost-write",
    "two-phase-commit?exercise=half-a-transfer",
];
const QUESTIONS: &str = "choice How many of 5 are a majority?\noption 2\nright 3\noption 4\n\
                         question Why do majorities work?\n";
/// The hash by which a hand-in names the worksheet with these exercises and questions.
const FINGERPRINT: &str = "aa7ad2af";
const SITE: &str = "https://lab.example.edu/#/";
const WORDS: &str = "any two majorities share a clinic so every read meets the latest confirmed \
                     write because more than half of them must answer and overlap despite faults";

pub fn measure(table: &Table, command: Result<&Path, String>) {
    table.measure("marking", || {
        let scratch = Scratch::new();
        write_classes(&scratch)?;
        table.measure("--grade", || with_command(command?, &scratch));
        in_page(&start()?, &scratch)
    });
}

fn with_command(command: &Path, scratch: &Scratch) -> Result<Vec<Row>, String> {
    let mut rows = growth::measure("--grade, a worksheet", (&ROWS, "rows"), 1, |size| {
        let [sheet, list] = ["sheet.txt", &format!("{size}.csv")].map(|it| scratch.path(it));
        Cost::of_command(command, &["--grade", &sheet, &list], ",1,1,1,1,,4,5,")
    })?;
    rows.extend(growth::measure("--grade, an import", (&FILES, "files"), 1, |size| {
        let [tasks, folder] = ["tasks.txt", &size.to_string()].map(|it| scratch.path(it));
        let args = ["--grade", &tasks, &folder, "--total-column", "Grade"];
        Cost::of_command(command, &args, &format!("results for {size} of {size} students"))
    })?);
    Ok(rows)
}

fn in_page(page: &Page, scratch: &Scratch) -> Result<Vec<Row>, String> {
    let mark = |tasks: &str, (chooser, hand_ins): (&str, &str), result: &str| {
        page.visit("#/");
        page.exec("localStorage.clear(); sessionStorage.clear()");
        page.visit("#/mark-hand-ins");
        page.click("[data-test=own-computer]");
        page.type_keys("[data-test=mark-exercise]", tasks);
        let choose = || page.type_keys(chooser, &scratch.path(hand_ins));
        let read = Cost::in_page(page, choose, "[data-test=mark-attached]");
        let graded = Cost::in_page(page, || page.click("[data-test=mark]"), result);
        let blocked_ms = [read, graded].iter().filter_map(|it| it.blocked_ms).reduce(f64::max);
        Ok(Cost { ms: read.ms + graded.ms, blocked_ms, ..graded })
    };
    let mut rows = growth::measure("Mark hand-ins, a worksheet", (&ROWS, "rows"), 1, |size| {
        let list = ("[data-test=mark-file]", &*format!("{size}.csv"));
        mark(&worksheet(), list, "[data-test=mark-answers]")
    })?;
    rows.extend(growth::measure("Mark hand-ins, an import", (&FILES, "files"), 1, |size| {
        let folder = ("[data-test=mark-folder]", &*size.to_string());
        mark(&EXERCISES.join("\n"), folder, "[data-test=import-summary]")
    })?);
    Ok(rows)
}

fn worksheet() -> String {
    let exercises = EXERCISES.map(|link| format!("exercise {link}\ntitle Solve it\n")).concat();
    format!("worksheet 1\ntitle Quorums\n{exercises}{QUESTIONS}")
}

fn write_classes(scratch: &Scratch) -> Result<(), String> {
    scratch.write("sheet.txt", &worksheet())?;
    scratch.write("tasks.txt", &EXERCISES.join("\n"))?;
    for size in ROWS {
        let row = |it: Student| format!("{},{},{}\n", it.name, it.id, it.worksheet_link());
        let rows: String = (0..size).map(Student::new).map(row).collect();
        scratch.write(&format!("{size}.csv"), &format!("Name,Student ID,Link\n{rows}"))?;
    }
    for size in FILES {
        let mut list = "Identifier,Full name,ID number,Grade,Maximum Grade\n".to_owned();
        for (number, student) in (1..).zip((0..size).map(Student::new)) {
            let Student { name, id } = &student;
            list += &format!("Participant {number},{name},{id},,100.00\n");
            let links = student.solutions().map(|link| format!("{SITE}{link}\n")).concat();
            let path = format!("{size}/{name}_{number}_assignsubmission_file/links.txt");
            scratch.write(&path, &links)?;
        }
        scratch.write(&format!("{size}/class.csv"), &list)?;
    }
    Ok(())
}

struct Student {
    name: String,
    id: String,
}

impl Student {
    fn new(number: usize) -> Self {
        let id = format!("s{}", 1_000_000 + number * 7_919 % 1_000_003);
        let letter = |at: usize| char::from(b'a' + (hash(&at.to_string(), &id) % 26) as u8);
        let [first, last] = [0..5, 5..12].map(|range| range.map(letter).collect::<String>());
        Self { name: format!("A{first} B{last}"), id }
    }

    /// Returns this student's own number below `limit` for each `subject`.
    fn pick(&self, subject: &str, limit: usize) -> usize {
        hash(subject, &self.id) % limit
    }

    /// Returns an attempt at each exercise. Some are wrong, as one in ten reads comes too late.
    fn solutions(&self) -> [String; 3] {
        let time = |subject: &str, from_ms: usize, range_ms: usize| {
            let us = self.pick(subject, range_ms * 1_000);
            format!("{}.{:03}ms", from_ms + us / 1_000, us % 1_000)
        };
        let variant = self.pick("stale-read", 60);
        let late = if self.pick("late", 10) == 0 { 200 } else { 0 };
        let read = time("read", 230 + variant % 12 * 200 + late, 40);
        let clinic = ["C", "A", "B", "A", "D"][variant / 12];
        let crashes = format!("{}.crash.A~{}.crash.B", time("A", 20, 9), time("B", 20, 9));
        let restarts = format!("{}.restart.A~{}.restart.B", time("a", 30, 5), time("b", 30, 5));
        let (delay, last) = (70 + self.pick("delay", 60), time("last", 36, 9));
        [
            format!("quorum?exercise=stale-read.id.{}&do={read}.read.{clinic}", self.id),
            format!(
                "{}&do=0.delay.A-C.1.{delay}ms~{crashes}~{restarts}~{last}.read.B",
                EXERCISES[1]
            ),
            format!("{}&do={}.crash.N2", EXERCISES[2], time("N2", 10, 20)),
        ]
    }

    fn worksheet_link(&self) -> String {
        let words: Vec<&str> = WORDS.split(' ').collect();
        let word = |at: usize| words[self.pick(&format!("word {at}"), words.len())];
        let text: Vec<&str> = (0..10 + self.pick("length", 80)).map(word).collect();
        let query = Serializer::new(String::new())
            .extend_pairs([("sheet", FINGERPRINT), ("id", &self.id), ("name", &self.name)])
            .extend_pairs(self.solutions().map(|link| ("solution", link)))
            .append_pair("chose", &(1 + self.pick("choice", 3)).to_string())
            .append_pair("wrote", &text.join(" "))
            .finish();
        format!("{SITE}worksheet?hand-in=1&{query}&end=05")
    }
}
