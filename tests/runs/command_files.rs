//! Tests the files of the native command: `--output`, and a folder for `--log`.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const SENDS: &str = "time_ms,host,event,msg_id\n1,a,sends it,m1\n";
const RECEIVES: &str = "time_ms,host,event,msg_id\n2,b,receives it,m1\n";
const EXERCISE: &str = "quorum?exercise=stale-read";

/// Creates a fresh folder with these (path, text) pairs.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("command-files-{name}"));
    let _ = fs::remove_dir_all(&folder);
    for (path, text) in files {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

fn command(folder: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    command.current_dir(folder).args(args);
    command
}

fn run(folder: &Path, args: &[&str]) -> Output {
    command(folder, args).output().unwrap()
}

#[track_caller]
fn assert_fails_with(output: &Output, words: &str) {
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(1) && error.contains(words), "{error}");
}

#[test]
fn the_output_file_gets_exactly_what_would_be_printed() {
    let list = format!("Zoë {EXERCISE}");
    let longer = "an earlier result\n".repeat(100_000);
    let folder = folder("output", &[("a.csv", SENDS), ("list.txt", &list), ("out", &longer)]);
    for args in [
        &["--scene", "2pc?at=8"][..],
        &["--log", "a.csv"],
        &["--grade", EXERCISE, "list.txt", "--bom"],
    ] {
        let printed = run(&folder, args).stdout;
        let output = run(&folder, &[args, &["--output", "out"]].concat());
        assert!(output.status.success() && output.stdout.is_empty() && !printed.is_empty());
        assert!(fs::read(folder.join("out")).unwrap() == printed, "{args:?}");
        assert!(run(&folder, &[args, &["--output", "-"]].concat()).stdout == printed, "{args:?}");
    }
}

#[test]
fn an_input_is_never_overwritten() {
    let folder = folder("inputs", &[("in/a.csv", SENDS), ("other.csv", RECEIVES)]);
    fs::hard_link(folder.join("in/a.csv"), folder.join("alias.csv")).unwrap();
    for (args, output) in [
        (&["--log", "other.csv", "in/a.csv"][..], "in/a.csv"),
        (&["--log", "in/a.csv"], "./in/../in/a.csv"),
        (&["--log", "in/a.csv"], "alias.csv"),
        (&["--log", "in"], "in/a.csv"),
        (&["--log", "-"], "in/a.csv"),
        (&["--grade", EXERCISE, "in/a.csv"], "in/a.csv"),
        (&["--grade", "in/a.csv", "other.csv"], "in/a.csv"),
        (&["--grade", EXERCISE, "in"], "in/a.csv"),
        (&["--grade", EXERCISE, "in"], "in/grades.csv"),
        (&["--challenge", "quorum", "in/a.csv"], "in/a.csv"),
        (&["quorum", "--engine", "in/a.csv"], "in/a.csv"),
    ] {
        let mut command = command(&folder, &[args, &["--output", output]].concat());
        command.stdin(File::open(folder.join("in/a.csv")).unwrap());
        assert_fails_with(&command.output().unwrap(), "the command reads");
        assert_eq!(fs::read_to_string(folder.join("in/a.csv")).unwrap(), SENDS, "{args:?}");
    }
}

#[test]
fn a_failed_command_leaves_the_output_file_alone() {
    let folder = folder("failure", &[("old", "kept")]);
    for output in ["old", "new"] {
        assert_fails_with(&run(&folder, &["nothing", "--output", output]), "no pattern");
    }
    assert_eq!(fs::read_to_string(folder.join("old")).unwrap(), "kept");
    assert!(!folder.join("new").exists());
    assert_fails_with(&run(&folder, &["quorum", "--output", "absent/a"]), "--output absent/a");
    assert_fails_with(&run(&folder, &["quorum", "--output", "."]), "is a folder");
}

#[test]
fn a_folder_of_logs_is_read_without_its_hidden_files() {
    let files = [
        ("logs/a.csv", SENDS),
        ("logs/more/b.csv", RECEIVES),
        ("logs/.a.csv", SENDS),
        ("empty/.hidden", ""),
    ];
    let folder = folder("logs", &files);
    let listing = String::from_utf8(run(&folder, &["--log", "logs"]).stdout).unwrap();
    assert!(listing.starts_with("2 hosts, 2 events, 1 arrow"), "{listing}");
    assert_fails_with(&run(&folder, &["--log", "empty"]), "has no files");
}
