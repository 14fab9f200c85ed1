//! Tests `--grade` and its options.

use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, RIGHT, STALE, WRONG, records};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

pub fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("grading-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(path, text).expect("a file");
    }
    folder
}

pub fn run(folder: &Path, args: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    command.current_dir(folder).arg("--grade").args(args).output().expect("a command")
}

/// Returns the table that the command prints, or its error.
pub fn grade(folder: &Path, args: &[&str]) -> Result<Vec<Vec<String>>, String> {
    let output = run(folder, args);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() {
        Ok(records(&text(&output.stdout)))
    } else {
        Err(text(&output.stderr))
    }
}

#[test]
fn one_exercise_keeps_its_table_unless_a_flag_asks_for_students() {
    let list = format!("Ada {STALE}&do=25ms.read.B\nBo {STALE}&do=25.001ms.read.B\nAda {WRONG}");
    let folder = folder("single", &[("list", &list)]);
    let table = grade(&folder, &[STALE, "list"]).expect("a table");
    assert_eq!(
        table[0][..7],
        ["line", "name", "solved", "interventions", "reason", "same_as", "link"]
    );
    assert_eq!([&table[2][5], &table[2][8], &table[3][2]], ["1", "1", "no"]);
    let table = grade(&folder, &[STALE, "list", "--gradebook"]).expect("a table");
    assert_eq!((table.len(), &table[1][..2]), (3, &["Ada".to_string(), "1".to_string()][..]));
    assert_eq!(grade(&folder, &[STALE, "list", "--repeats", "last"]).expect("a table")[1][1], "0");
    let table = grade(&folder, &[STALE, "quorum?exercise=lost-write", "list"]).expect("a table");
    assert_eq!(table[1][..5], ["Ada", "1", "0", "1", "2"]);
}

#[test]
fn results_for_gradescope_are_written_for_one_student_or_for_each() {
    let ada = hand_in("s1", [1, 0], "");
    let list = format!("ID,Link\ns1,{ada}\n../s2,{ada}");
    let folder =
        folder("results", &[("sheet.txt", &sheet().to_file()), ("ada", &ada), ("list", &list)]);
    let score = |path: &str| {
        let text = fs::read_to_string(folder.join(path)).expect(path);
        serde_json::from_str::<Value>(&text).expect("JSON")["score"].as_f64()
    };
    grade(&folder, &["sheet.txt", "ada", "--student", "s1", "--gradescope", "one"])
        .expect("a table");
    grade(&folder, &["sheet.txt", "list", "--gradescope", "all"]).expect("a table");
    let paths = ["one/results.json", "all/2-s1/results.json", "all/3----s2/results.json"];
    assert_eq!(paths.map(score), [Some(6.0), Some(6.0), Some(0.0)]);
}

#[test]
fn the_output_has_a_byte_order_mark_only_on_request() {
    let folder = folder("bom", &[("list", &format!("Name,Link\nAda,{RIGHT}"))]);
    for (flags, start) in [
        (&[][..], "line,"),
        (&["--gradebook"], "Name,"),
        (&["--bom"], "\u{feff}line,"),
        (&["--gradebook", "--bom"], "\u{feff}Name,"),
    ] {
        let output = run(&folder, &[&[STALE, "list"], flags].concat());
        assert!(output.stdout.starts_with(start.as_bytes()), "{flags:?}");
    }
}

#[test]
fn a_shared_id_is_reported_on_standard_error() {
    let list = format!("Name,Student ID,Link\nFinch,4711,{RIGHT}\nWren,4711,{WRONG}");
    let output = run(&folder("shared", &[("list", &list)]), &[STALE, "list", "--gradebook"]);
    assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("4711"));
}

#[test]
fn every_file_of_hand_ins_is_graded() {
    let files = [
        ("monday.csv", &*format!("Name,Link\nFinch,{RIGHT}\nWren,{WRONG}\n")),
        ("tuesday.csv", &format!("Link;Name\n{RIGHT};Tern\n{WRONG};Rook")),
        ("more.txt", "2pc?exercise=blocked"),
        ("Lark.txt", &format!("{LAB}/{STALE}")),
        ("all/Crow/link.txt", RIGHT),
        ("all/Crow/notes.pdf", "%PDF-1.7"),
        ("all/Dove/link.txt", WRONG),
    ];
    let folder = folder("files", &files);
    let rows = |args: &[&str]| -> Vec<String> {
        let table = grade(&folder, &[&[STALE], args, &["--gradebook"]].concat()).expect("a table");
        let total = table[0].iter().position(|it| it == "total").expect("a column");
        table[1..].iter().map(|it| format!("{} {}/{}", it[0], it[total], it[total + 1])).collect()
    };
    let both = ["Finch 1/1", "Wren 0/1", "Tern 1/1", "Rook 0/1"];
    assert_eq!(rows(&["monday.csv", "tuesday.csv"]), both);
    assert_eq!(rows(&["more.txt", "monday.csv"]), ["Finch 1/2", "Wren 0/2"]);
    assert_eq!(rows(&["Lark.txt", "monday.csv"]), ["Finch 1/1", "Wren 0/1", "Lark /1"]);
    assert_eq!(rows(&["all"]), ["Crow 1/1", "Dove 0/1"]);
    let forgotten = grade(&folder, &["monday.csv", "tuesday.csv"]);
    assert!(forgotten.is_err_and(|why| why.contains("monday.csv")));
}

#[test]
fn bad_input_names_its_cause() {
    let folder = folder("bad", &[("list", "Ada"), ("book.xlsx", "PK\u{3}\u{4}")]);
    for (args, cause) in [
        (&[STALE, "book.xlsx"][..], "CSV"),
        (&["missing.txt", "list"], "missing.txt"),
        (&[STALE, "quorum?exercise=none", "list"], "item 2"),
        (&[STALE, "list", "--repeats", "worst"], "best"),
        (&[STALE], "file of hand-ins"),
    ] {
        assert!(grade(&folder, args).is_err_and(|why| why.contains(cause)), "{args:?}");
    }
}
