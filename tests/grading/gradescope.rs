//! Runs the Gradescope script as the manual prints it, in a folder with Gradescope's layout.

use crate::grading::command::{folder, run};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{LAB, inputs};
use challenges::{Challenge, new_run_link};
use course::worksheet::{Answer, Submission, Worksheet};
use lesson::link::Link;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

const EMAIL: &str = "ada@example.edu";
/// The only student whose number Gradescope knows.
const MIRA: &str = "mira@example.edu";
/// The code that passes a test soonest. Only test 1 lets it pass.
const CODE: &str = "on('take', (m) => reply(m, { number: m.id }));";

/// Returns the `results.json` for a student who uploads `files`.
fn results(name: &str, email: &str, files: &[(&str, &[u8])]) -> Value {
    autograde(name, email, &[("worksheet.txt", sheet().to_file().as_bytes())], files).0
}

/// Like [`results`], for one address or a group's joined by commas, with
/// the lecturer's files in `source`. Also returns the warnings.
fn autograde(
    name: &str,
    email: &str,
    source: &[(&str, &[u8])],
    files: &[(&str, &[u8])],
) -> (Value, String) {
    let manual = include_str!("../../docs/teaching-reference.md");
    let script =
        manual.split("```bash run_autograder\n").nth(1).and_then(|it| it.split("```").next());
    let user = |email: &str| json!({ "email": email, "sid": (email == MIRA).then_some("s4001") });
    let users: Vec<Value> = email.split(',').map(user).collect();
    let ids = email.replace(MIRA, &format!("{MIRA},s4001"));
    let metadata = json!({ "users": users }).to_string();
    let folder = folder(
        &format!("gradescope-{name}"),
        &[("run_autograder", script.expect("a script")), ("submission_metadata.json", &metadata)],
    );
    for (place, files) in [("source", source), ("submission", files)] {
        fs::create_dir_all(folder.join(place).join("my work")).expect("a folder");
        for (name, bytes) in files {
            fs::write(folder.join(place).join(name), bytes).expect("a file");
        }
    }
    // Unlike a symbolic link, this does not lead the program back to the build's folder.
    fs::hard_link(env!("CARGO_BIN_EXE_patternscope"), folder.join("source/patternscope"))
        .expect("a copy");
    let paths: Vec<_> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    let lacks_cargo = |path: &&PathBuf| !path.join("cargo").exists() || path.join("bash").exists();
    let path = env::join_paths(paths.iter().filter(lacks_cargo)).expect("a path");
    let mut bash = Command::new("bash");
    bash.env_clear().env("PATH", path).env("HOME", &folder);
    if Command::new("jq").arg("--version").output().is_err() {
        // The autograder installs jq, but a developer's machine may lack it.
        bash.env("BASH_FUNC_jq%%", format!("() {{ echo '{ids}'; }}"));
    }
    let output = bash.arg("run_autograder").current_dir(&folder).output().expect("bash");
    assert!(output.status.success(), "{output:?}");
    let text = fs::read_to_string(folder.join("results/results.json")).expect("a result");
    (serde_json::from_str(&text).expect("JSON"), String::from_utf8_lossy(&output.stderr).into())
}

/// Returns a worksheet with a challenge and a question, and a hand-in with this link to code.
fn challenge_sheet(code: Link) -> (String, String) {
    let file = "worksheet 1\ntitle Lab\n\nexercise write?challenge=order-numbers\ntitle Numbers\n\
        points 3\n\nchoice How many of 5?\noption 2\nright 3\n";
    let empty = Submission::new(&Worksheet::from_file(file).expect("a worksheet"));
    let answers = vec![Answer::Solution(Box::new(code)), Answer::Choice(1)];
    let work = Submission { student_id: EMAIL.to_string(), answers, ..empty };
    (file.to_string(), format!("{LAB}{}", work.to_link()))
}

fn engine() -> Vec<u8> {
    script::native::install_from_checkout().expect("an engine");
    fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/target/code/code-engine.wasm")).expect("a file")
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_challenge_is_graded_from_a_hand_in_or_a_code_file_in_quickjs() {
    let (sheet, link) = challenge_sheet(new_run_link(Challenge::OrderNumbers, CODE));
    let source = [("worksheet.txt", sheet.as_bytes()), ("code-engine.wasm", &engine())];
    for (name, text, score) in [("hand-in.txt", link.as_str(), 4.0), ("server.js", CODE, 3.0)] {
        let (results, log) = autograde("code", EMAIL, &source, &[(name, text.as_bytes())]);
        assert_eq!(results["score"], score, "{results} {log}");
    }
}

/// The missing engine also shows that the program does not fall back on its checkout.
#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_challenge_that_cannot_be_tested_gets_no_score_and_costs_nothing_else_in_quickjs() {
    let (good, engine) = (new_run_link(Challenge::OrderNumbers, CODE), engine());
    // The engine still loads without the names in its JavaScript.
    let mut damaged = engine.clone();
    for at in (0..engine.len()).filter(|at| engine[*at..].starts_with(b"disk")) {
        damaged[at] = b'X';
    }
    for (name, bytes, code, reason) in [
        ("other.wasm", &engine[..], good.clone(), "code-engine.wasm"),
        ("code-engine.wasm", &engine[..1_000], good.clone(), "cannot load"),
        ("code-engine.wasm", &damaged, good.clone(), "is damaged"),
        ("code-engine.wasm", &engine, good.with_param("code", Some("1cut")), "link is damaged"),
    ] {
        let (sheet, link) = challenge_sheet(code);
        let source = [("worksheet.txt", sheet.as_bytes()), (name, bytes)];
        let (results, log) = autograde("stuck", EMAIL, &source, &[("a.txt", link.as_bytes())]);
        let test = &results["tests"][0];
        assert_eq!((&results["score"], test.get("score")), (&json!(1.0), None), "{results}");
        assert!(
            test["output"].to_string().contains(reason) && log.contains(reason),
            "{test} {log}"
        );
    }
}

#[test]
fn the_hand_in_is_found_among_other_files() {
    let link = hand_in(EMAIL, [1, 0], "");
    let utf16: Vec<u8> =
        format!("\u{feff}{link}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let picture = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\n".repeat(20_000);
    for (name, bytes) in [("hand-in.txt", link.as_bytes()), ("my work/-x y.txt", &utf16)] {
        let files = [
            ("a.pdf", &b"%PDF-1.7"[..]),
            ("b.docx", b"PK\x03\x04"),
            ("c.png", &picture),
            (name, bytes),
            ("notes.txt", b"My notes"),
        ];
        let results = results("files", EMAIL, &files);
        assert_eq!(results["score"], 6.0, "{results}");
        assert!(results["output"].as_str().is_some_and(|it| it.contains("a.pdf")), "{results}");
    }
}

#[test]
fn a_hand_in_may_be_made_for_the_address_or_the_student_number() {
    let read = |path: &str| fs::read(inputs().join("classes").join(path)).expect(path);
    let source = [("worksheet.txt", &*read("week-4.txt"))];
    for (path, score) in
        [("own/hand-in.txt", 10.0), ("number/hand-in.txt", 10.0), ("pdf/hand-in.pdf", 0.0)]
    {
        let file = (path.rsplit('/').next().unwrap(), &*read(&format!("gradescope-zero/{path}")));
        let (results, _) = autograde("number", MIRA, &source, &[file]);
        let is_open = results["output"].to_string().contains("not final");
        assert!(results["score"] == score && is_open == (score == 0.0), "{results}");
    }
}

#[test]
fn a_groups_hand_in_may_be_made_for_any_member() {
    let link = hand_in(EMAIL, [1, 0], "");
    for (members, score) in [("bo@example.edu,ada@example.edu", 6.0), ("bo@x.edu,cy@x.edu", 0.0)] {
        assert_eq!(results("group", members, &[("a.txt", link.as_bytes())])["score"], score);
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn code_that_outlasts_the_time_limit_is_ungraded_and_the_other_items_count_in_quickjs() {
    let (sheet, link) = challenge_sheet(new_run_link(Challenge::OrderNumbers, CODE));
    let folder = folder("time-limit", &[("sheet.txt", &sheet), ("a.txt", &link)]);
    fs::write(folder.join("engine.wasm"), engine()).expect("a file");
    let options = ["--engine", "engine.wasm", "--gradescope", ".", "--time-limit", "0"];
    let output =
        run(&folder, &[&["sheet.txt", "a.txt", "--student", EMAIL][..], &options].concat());
    let text = fs::read_to_string(folder.join("results.json")).expect("a result");
    let results: Value = serde_json::from_str(&text).expect("JSON");
    assert_eq!((&results["score"], results["tests"][0].get("score")), (&json!(1.0), None));
    assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("limit"));
}

#[test]
fn there_is_always_a_result() {
    let link = hand_in(EMAIL, [1, 0], "");
    for (email, files) in [
        (EMAIL, &[][..]),
        (EMAIL, &[("a.pdf", &b"%PDF-1.7"[..])]),
        ("", &[("hand-in.txt", link.as_bytes())]),
    ] {
        assert_eq!(results("empty", email, files)["score"].as_f64(), Some(0.0));
    }
}

#[test]
fn what_a_student_sees_does_not_depend_on_the_chosen_options() {
    let visible = |choices| {
        let results =
            results("hidden", EMAIL, &[("a.txt", hand_in(EMAIL, choices, "").as_bytes())]);
        let tests = results["tests"].as_array().expect("tests").iter();
        let shown = tests.filter(|it| it["visibility"] != "after_published");
        (results["output"].clone(), shown.cloned().collect::<Vec<_>>())
    };
    let right = visible([1, 0]);
    assert_eq!((right.1.len(), &right), (2, &visible([0, 1])));
}

#[test]
fn uploading_every_combination_of_options_gains_nothing() {
    let all = [[1, 0], [0, 0], [1, 1], [0, 1]].map(|it| hand_in(EMAIL, it, "")).join("\n");
    assert_eq!(results("all", EMAIL, &[("a.txt", all.as_bytes())])["score"], 4.0);
}
