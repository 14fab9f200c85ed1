//! Tests challenges in worksheets, in `--grade` and in `--challenge`.

use crate::grading::command::folder;
use challenges::{Challenge, new_run_link, source_of};
use course::worksheet::{Answer, Item, Submission, Worksheet};
use grading::{Grader, Ids, Plan, Repeats, Status, Upload};
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::code_grading::{Tested, challenge_name};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

const SOLUTIONS: &str = "crates/challenges/tests/solutions/order-numbers";

/// A worksheet and a hand-in in the formats of 0.4.0. The code is `on("take", (m) => reply(m, {
/// number: m.id }));`, which passes only the first test.
const OLD_FILE: &str =
    "worksheet 1\ntitle Lab\n\nexercise write?challenge=order-numbers\ntitle Numbers\n";
const OLD_LINK: &str = "/worksheet?v=1&title=Lab&exercise=write%3Fchallenge%3Dorder-numbers\
    &title=Numbers&end=1e9d3c52";
const OLD_HAND_IN: &str = "/worksheet?hand-in=1&sheet=539be27c&id=ada&name=&solution=write%3F\
    challenge%3Dorder-numbers%26code%3D1y8%5FTUCpJzE5V0lHQyNVUsLVTKEotyKnUyNVRqFbIK81NSi2yUsjVy0x\
    RqNXUtOYCAA&end=01";

fn link(name: &str, source: &str) -> Link {
    new_run_link(Challenge::named(name).expect("a challenge"), source)
}

fn command(args: &[&str]) -> (Output, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    let output = command.args(args).current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    let text = String::from_utf8(output.stdout.clone()).unwrap();
    (output, text)
}

/// Returns the points in the first row of the gradebook for `list`, and the warnings.
fn points(name: &str, tasks: &[&str], list: &str) -> (Vec<String>, String) {
    let list = folder(name, &[("list.txt", list)]).join("list.txt");
    let args = [&["--gradebook", "--grade"], tasks, &[list.to_str().unwrap()]].concat();
    let (output, table) = command(&args);
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let head = reader.headers().unwrap().clone();
    let row = reader.records().next().expect("a student").unwrap();
    let cells = head.iter().zip(&row).filter(|(heading, _)| heading.starts_with(char::is_numeric));
    (cells.map(|(_, cell)| cell.to_string()).collect(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn a_worksheet_keeps_its_test_in_every_stored_form() {
    let old = Worksheet::from_file(OLD_FILE).unwrap();
    let work = Submission::from_link(OLD_HAND_IN).unwrap();
    assert_eq!(Worksheet::from_link(OLD_LINK).unwrap(), old);
    assert_eq!([old.to_file(), old.to_link(), work.to_link()], [OLD_FILE, OLD_LINK, OLD_HAND_IN]);
    assert!(old.items[0].uses_legacy_test() && work.is_for(&old));

    let new = Worksheet { items: vec![old.items[0].clone().with_latest_test()], ..old.clone() };
    assert!(!new.items[0].uses_legacy_test() && !work.is_for(&new));
    assert_eq!(Worksheet::from_link(&new.to_link()).unwrap(), new);
    assert_eq!(Worksheet::from_file(&new.to_file()).unwrap(), new);

    let with_test = |test| Worksheet::from_file(&new.to_file().replace("test=2", test));
    assert!(work.is_for(&with_test("test=1").unwrap()));
    assert!(with_test("test=3").unwrap_err().contains("1 or 2"));
    let pasted = Item::from_link(&catalog(), Link::parse("write?challenge=gossip&test=1"));
    assert!(pasted.unwrap().with_latest_test().uses_legacy_test());
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_worksheet_is_graded_with_its_own_test_in_quickjs() {
    assert_eq!(points("old-sheet", &[OLD_LINK], &format!("ada #{OLD_HAND_IN}")).0, ["1"]);
    let new = Worksheet::from_file(&OLD_FILE.replace("-numbers", "-numbers&test=2")).unwrap();
    let work = Submission {
        worksheet_fingerprint: new.fingerprint(),
        ..Submission::from_link(OLD_HAND_IN).unwrap()
    };
    let (points, log) = points("new-sheet", &[&new.to_link()], &format!("ada #{}", work.to_link()));
    assert!(points == ["0"] && log.contains("1 of 1"), "{points:?} {log}");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn only_the_lecturers_link_chooses_the_test_in_quickjs() {
    let code = link("order-numbers", "on('take', (m) => reply(m, { number: m.id }));");
    let list = format!("Ada #{}", code.with_param("test", Some("1")).to_url_safe());
    let tasks = ["write?challenge=order-numbers&test=1", "write?challenge=order-numbers"];
    assert_eq!(points("both-tests", &tasks, &list).0, ["1", "0"]);
    let unknown = Plan::parse("write?challenge=gossip&test=3").unwrap();
    assert!(Grader::new(&catalog(), unknown, Ids::Detect).is_err());
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_command_plays_and_exports_a_failing_link_in_quickjs() {
    let (_, text) = command(&["--challenge", "order-numbers", &format!("{SOLUTIONS}/wrong-3.js")]);
    let link = text.lines().nth(1).expect("a link");
    for flags in [&[][..], &["--json"], &["--scene"], &["--mermaid"], &["--seeds", "1..3"]] {
        let (output, text) = command(&[&[link], flags].concat());
        assert!(output.status.success() && output.stderr.is_empty(), "{flags:?}: {output:?}");
        assert!(!text.is_empty() && !text.contains("not loaded"), "{flags:?}: {text}");
    }
    assert!(command(&[link]).1.contains("in time: broken at event"));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_code_file_may_have_any_encoding_of_a_log_in_quickjs() {
    let source = "throw new Error('café');";
    let utf16 = format!("\u{feff}{source}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows: Vec<u8> = source.chars().map(|c| c as u8).collect();
    let file = folder("encodings", &[]).join("node.js");
    for bytes in [utf16, windows] {
        fs::write(&file, bytes).unwrap();
        let (_, text) = command(&["--challenge", "order-numbers", file.to_str().unwrap()]);
        let link = Link::parse(text.lines().nth(1).expect("a link"));
        assert_eq!(source_of(&link), Some(Ok(source.to_string())));
    }
}

#[test]
fn a_link_without_a_name_is_graded_as_the_challenge_that_it_opens() {
    let link = Link::parse("write");
    assert_eq!(challenge_name(&link), Some(challenges::challenge_of(&link).name()));
}

#[test]
fn a_worksheets_challenge_that_names_no_test_gets_a_warning() {
    for (link, count) in [("-numbers", 1), ("-numbers&test=2", 0)] {
        let book = crate::grading::book(&OLD_FILE.replace("-numbers", link), "Name,ID\nAda,s1");
        assert_eq!(book.warnings.iter().filter(|it| it.contains("&test=2")).count(), count);
    }
}

#[test]
fn an_unknown_challenge_is_refused() {
    let text = "write?challenge=paxos";
    assert!(Item::from_link(&catalog(), Link::parse(text)).is_err());
    assert!(Grader::new(&catalog(), Plan::parse(text).unwrap(), Ids::Detect).is_err());
    let (output, _) = command(&["--challenge", "paxos", "node.js"]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("charge-once"));
}

#[test]
fn a_worksheet_drops_the_teachers_code_and_has_each_program_tested_once() {
    let catalog = catalog();
    let item = Item::from_link(&catalog, link("charge-once", "the teacher's")).unwrap();
    let sheet = Worksheet { title: "Lab".into(), items: vec![item], ..Worksheet::default() };
    let sheet = Worksheet::from_link(&sheet.to_link()).unwrap();
    assert_eq!(sheet.items[0].link(), Some(&Link::parse("write?challenge=charge-once")));

    let hand_in = |(student, name, source): (&str, &str, &str)| {
        let answers = vec![Answer::Solution(Box::new(link(name, source)))];
        let work = Submission { student_id: student.into(), answers, ..Submission::new(&sheet) };
        format!("{student} https://lab.example/#{}\n", work.to_link())
    };
    let class = [
        ("ada", "charge-once", "good()"),
        ("bob", "charge-once", "good() // mine"),
        ("cyd", "charge-once", "bad()"),
        ("dan", "charge-once", "bad()"),
        ("eve", "register", "good()"),
    ];
    let plan = Plan::parse(&sheet.to_file()).unwrap();
    let mut grader = Grader::new(&catalog, plan, Ids::Detect).unwrap();
    grader.load(class.map(hand_in).concat());
    let mut tests = 0;
    while grader.advance(&catalog).unwrap() {
        for link in grader.take_untested() {
            let has_passed = source_of(&link).unwrap().unwrap().starts_with("good()");
            let fingerprint = (0..200).collect();
            grader.record_test(&link, &Tested { has_passed, fingerprint, ..Tested::default() });
            tests += 1;
        }
    }
    assert_eq!(tests, 3);
    let students = grader.gradebook(Repeats::Best).students;
    let results: Vec<_> =
        students.iter().map(|it| (it.grades[0].status, it.cheating_flags.len())).collect();
    let wrong = (Status::Wrong, 0);
    assert_eq!(results, [(Status::Right, 0), (Status::Right, 1), wrong, wrong, wrong]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_grader_and_the_command_give_the_same_verdict_and_link_in_quickjs() {
    let file = format!("{SOLUTIONS}/wrong-3.js");
    let (output, text) = command(&["--challenge", "order-numbers", &file]);
    assert_eq!(output.status.code(), Some(1));
    let [verdict, failure, ..] = text.lines().collect::<Vec<_>>()[..] else { panic!("{text}") };
    assert!(verdict.starts_with("Failed in run"), "{verdict}");

    let source = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap();
    let list = Path::new(env!("CARGO_TARGET_TMPDIR")).join("challenge-hand-ins.txt");
    let own = link("order-numbers", &source).to_url_safe();
    fs::write(&list, format!("Ada #{own}\nBob #/write?challenge=order-numbers&code=1cut\n"))
        .unwrap();
    let task = "write?challenge=order-numbers&test=2";
    let (output, table) = command(&["--grade", task, list.to_str().unwrap()]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("2 of 2"), "progress");
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let head = reader.headers().unwrap().clone();
    let rows: Vec<_> = reader.records().map(Result::unwrap).collect();
    let cell = |row: usize, name| &rows[row][head.iter().position(|it| it == name).unwrap()];
    assert_eq!([cell(0, "solved"), cell(0, "reason")], ["no", verdict]);
    assert_eq!(Link::parse(cell(0, "failure")), Link::parse(failure));
    assert!(cell(1, "reason").contains("damaged"), "{table}");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_passing_file_exits_with_status_0_and_gets_a_link_to_hand_in_in_quickjs() {
    let file = format!("{SOLUTIONS}/reference.js");
    let (output, text) = command(&["--challenge", "order-numbers", &file]);
    assert!(output.status.success() && text.starts_with("Passed 1,000 runs"), "{text}");
    let task = challenges::texts::task_texts("order-numbers").unwrap();
    assert!(text.contains(&[task.why_it_works, task.possible_saving].join(" ")));

    let catalog = catalog();
    let plan = Plan::parse("write?challenge=order-numbers&test=2").unwrap();
    let mut grader = Grader::new(&catalog, plan, Ids::Detect).unwrap();
    let upload = Upload { path: "ada.txt".into(), text: Ok(text.lines().last().unwrap().into()) };
    grader.load_files(&[upload.examine()], |_| None).unwrap();
    let source = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap();
    while grader.advance(&catalog).unwrap() {
        for link in grader.take_untested() {
            let has_passed = source_of(&link) == Some(Ok(source.clone()));
            grader.record_test(&link, &Tested { has_passed, ..Tested::default() });
        }
    }
    let book = grader.gradebook(Repeats::Best);
    assert!(book.students[0].total() == 1.0 && book.csv().contains("\nada,"), "{}", book.csv());
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_engine_of_a_site_comes_before_that_of_the_sources_in_quickjs() {
    let site = [("dist/index.html", "<title>patternscope"), ("dist/code-engine-1f.wasm", "bad")];
    let folder = folder("engine", &site);
    let file = format!("{}/{SOLUTIONS}/wrong-3.js", env!("CARGO_MANIFEST_DIR"));
    let error = |options: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
        command.args(["--challenge", "order-numbers", file.as_str()]).args(options);
        String::from_utf8(command.current_dir(&folder).output().unwrap().stderr).unwrap()
    };
    assert!(error(&[]).contains("code-engine-1f.wasm"));
    assert!(error(&["--engine", "dist"]).contains("code-engine-1f.wasm"));
    assert!(error(&["--engine", "absent.wasm"]).contains("absent.wasm"));
    script::native::install_from_checkout().unwrap();
    let engine = concat!(env!("CARGO_MANIFEST_DIR"), "/target/code/code-engine.wasm");
    assert!(error(&["--engine", engine]).contains("wrong-3.js failed"));
}
