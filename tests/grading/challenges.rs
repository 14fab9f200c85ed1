//! Tests challenges in worksheets, in `--grade` and in `--challenge`.

use challenges::{Challenge, opening_link, source_of};
use patternscope::exercise::gradebook::{Grader, Ids, Plan, Repeats, Status};
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::code_grading::{Tested, challenge_name};
use patternscope::worksheet::{Answer, Item, Submission, Worksheet};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

const SOLUTIONS: &str = "crates/challenges/tests/solutions/order-numbers";

fn link(name: &str, source: &str) -> Link {
    opening_link(Challenge::named(name).expect("a challenge"), source)
}

fn command(args: &[&str]) -> (Output, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    let output = command.args(args).current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    let text = String::from_utf8(output.stdout.clone()).unwrap();
    (output, text)
}

#[test]
fn a_link_without_a_name_is_graded_as_the_challenge_that_it_opens() {
    let link = Link::parse("write");
    assert_eq!(challenge_name(&link), Some(challenges::challenge_of(&link).name()));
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
        let work = Submission { student: student.into(), answers, ..Submission::new(&sheet) };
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
            let bare_code = script::without_layout(&source_of(&link).unwrap().unwrap());
            let has_passed = bare_code == "good()";
            grader.record_test(&link, &Tested { has_passed, bare_code, ..Tested::default() });
            tests += 1;
        }
    }
    assert_eq!(tests, 3);
    let students = grader.gradebook(Repeats::Best).students;
    let results: Vec<_> = students.iter().map(|it| (it.grades[0].status, it.flags.len())).collect();
    let wrong = (Status::Wrong, 0);
    assert_eq!(results, [(Status::Right, 0), (Status::Right, 1), wrong, wrong, wrong]);
}

#[test]
fn the_grader_and_the_command_give_the_same_verdict_and_link() {
    let file = format!("{SOLUTIONS}/wrong-3.js");
    let (output, text) = command(&["--challenge", "order-numbers", &file]);
    assert_eq!(output.status.code(), Some(1));
    let (verdict, failure) = text.trim_end().split_once('\n').expect("two lines");
    assert!(verdict.starts_with("Failed in run"), "{verdict}");

    let source = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap();
    let list = Path::new(env!("CARGO_TARGET_TMPDIR")).join("challenge-hand-ins.txt");
    let own = link("order-numbers", &source).address();
    fs::write(&list, format!("Ada #{own}\nBob #/write?challenge=order-numbers&code=1cut\n"))
        .unwrap();
    let task = "write?challenge=order-numbers";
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
fn a_passing_file_exits_with_status_0() {
    let file = format!("{SOLUTIONS}/reference.js");
    let (output, text) = command(&["--challenge", "order-numbers", &file]);
    assert!(output.status.success() && text.starts_with("Passed 1,000 runs"), "{text}");
}

#[test]
fn the_engine_of_a_site_comes_before_that_of_the_sources() {
    let site = [("dist/index.html", "<title>patternscope"), ("dist/code-engine-1f.wasm", "bad")];
    let folder = crate::grading::command::folder("engine", &site);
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
