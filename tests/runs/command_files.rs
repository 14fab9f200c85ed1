//! Tests the files of the native command: `--output`, encodings, and a folder for `--log`.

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
fn a_list_in_a_code_page_keeps_its_names_in_the_import() {
    for (bytes, name, encoding) in [
        (&b"\xa3ukasz \xafak"[..], "Łukasz Żak", "windows-1250"),
        (b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2", "Иван Петров", "windows-1251"),
        (b"Zo\xeb J\xf6rg", "Zoë Jörg", "windows-1252"),
    ] {
        let solution = format!("https://lab.example.edu/#/{EXERCISE}&do=40ms.read.B");
        let (own, other) = (format!("files/{name}/a.txt"), "files/Ben Torr/a.txt");
        let folder = folder("code-page", &[(&own, &solution), (other, &solution)]);
        let rest = b",a@example.edu,\r\nBen Torr,b@example.edu,\r\n";
        let list = [b"Name,Email,Grade\r\n", bytes, rest].concat();
        fs::write(folder.join("class.csv"), list).unwrap();
        fs::write(folder.join("files/Ben Torr/b.pdf"), b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\n").unwrap();
        let args = ["--grade", EXERCISE, "class.csv", "files", "--total-column", "Grade"];
        let Output { stdout, stderr, .. } = run(&folder, &args);
        let (table, notes) =
            (String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap());
        assert!(table.contains(&format!("{name},a@example.edu,1")), "{table}{notes}");
        assert_eq!(notes.matches("not valid UTF-8").count(), 1, "{notes}");
        assert!(notes.contains(&format!("{encoding} in “class.csv”;")), "{notes}");
    }
}

#[test]
fn a_log_that_is_cut_inside_its_last_character_keeps_its_hosts() {
    let folder =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/grading/inputs/classes/damaged-utf8");
    for files in [&["a.csv", "b.csv"][..], &["cut.csv"], &["whole.csv"]] {
        let text = String::from_utf8(run(&folder, &[&["--log"], files].concat()).stdout).unwrap();
        assert!(text.contains("zürich") && !text.contains('Ã'), "{text}");
    }
}

#[test]
fn utf16_without_a_byte_order_mark_is_refused_by_name() {
    let text: String = SENDS.chars().flat_map(|c| [c, '\0']).collect();
    let folder = folder("utf16", &[("a.txt", &text)]);
    for args in [
        &["--log", "a.txt"][..],
        &["--grade", EXERCISE, "a.txt"],
        &["--grade", "a.txt", "-"],
        &["--challenge", "order-numbers", "a.txt"],
    ] {
        assert_fails_with(&run(&folder, args), "UTF-16 without a byte order mark");
    }
}

#[cfg(unix)]
mod replacing {
    use super::*;
    use std::os::unix::fs::{PermissionsExt, symlink};

    /// Runs the command after these shell commands.
    fn run_after(folder: &Path, setup: &str, args: &[&str]) -> Output {
        let script = format!("{setup}; exec \"$0\" \"$@\"");
        let mut shell = Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_patternscope")]).args(args);
        shell.current_dir(folder).output().unwrap()
    }

    #[track_caller]
    fn assert_holds_only_the_old(folder: &Path, name: &str) {
        assert_eq!(fs::read_to_string(folder.join(name)).unwrap(), "kept");
        assert_eq!(fs::read_dir(folder).unwrap().count(), 1);
    }

    #[test]
    fn a_full_disk_leaves_the_old_file_and_no_other() {
        let list = format!("Ann {EXERCISE}");
        let folder = folder("full", &[("out/results.json", "kept"), ("list.txt", &list)]);
        for (blocks, args) in [
            (8, &["--json", "quorum", "--output", "out/results.json"][..]),
            (0, &["--grade", EXERCISE, "list.txt", "--gradescope", "out"]),
        ] {
            let output = run_after(&folder, &format!("trap '' XFSZ; ulimit -f {blocks}"), args);
            assert_fails_with(&output, "out/results.json");
            assert_holds_only_the_old(&folder.join("out"), "results.json");
        }
    }

    #[test]
    fn a_signal_in_the_middle_of_the_output_leaves_the_old_file_and_no_other() {
        let folder = folder("signal", &[("old", "kept")]);
        let args = ["--seeds", "1..1000", "quorum", "--output", "old"];
        // Reaching the size limit kills the command, as Ctrl+C does.
        let output = run_after(&folder, "ulimit -c 0; ulimit -f 8", &args);
        assert_eq!(output.status.code(), None);
        assert_holds_only_the_old(&folder, "old");
    }

    #[test]
    fn an_old_file_keeps_its_mode_and_a_new_one_gets_the_usual_mode() {
        let folder = folder("modes", &[("old", "")]);
        fs::set_permissions(folder.join("old"), fs::Permissions::from_mode(0o660)).unwrap();
        for (name, mode) in [("old", 0o660), ("new", 0o644)] {
            let output = run_after(&folder, "umask 022", &["quorum", "--output", name]);
            let file = fs::metadata(folder.join(name)).unwrap();
            assert!(output.status.success() && file.len() > 0);
            assert_eq!(file.permissions().mode() & 0o777, mode, "{name}");
        }
    }

    #[test]
    fn a_descriptor_that_the_shell_appends_to_keeps_its_file() {
        let folder = folder("append", &[("all.txt", "earlier\n")]);
        let printed = run(&folder, &["quorum"]).stdout;
        let output = run_after(&folder, "exec >> all.txt", &["quorum", "--output", "/dev/stdout"]);
        assert!(output.status.success(), "{output:?}");
        assert!(
            fs::read(folder.join("all.txt")).unwrap() == [&b"earlier\n"[..], &printed].concat()
        );
    }

    #[test]
    fn a_closed_pipe_ends_the_command_quietly() {
        let folder = folder("closed-pipe", &[("list.txt", "Ada")]);
        let closed = || std::io::pipe().unwrap().1;
        for args in [
            &["--json", "raft"][..],
            &["--seeds", "1..2000", "quorum"],
            &["quorum", "--output", "/dev/stdout"],
            &["--help"],
        ] {
            let output = command(&folder, args).stdout(closed()).output().unwrap();
            assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
        }
        for (args, status) in [(&["--grade", EXERCISE, "list.txt"][..], 0), (&["none"], 1)] {
            let ended = command(&folder, args).stdout(closed()).stderr(closed()).status().unwrap();
            assert_eq!(ended.code(), Some(status), "{args:?}");
        }
    }

    #[test]
    fn symbolic_links_are_followed_and_a_pipe_is_written_directly() {
        let folder = folder("links", &[("real/old", "")]);
        let printed = run(&folder, &["quorum"]).stdout;
        for name in ["old", "new"] {
            symlink(format!("real/{name}"), folder.join(name)).unwrap();
            assert!(run(&folder, &["quorum", "--output", name]).status.success());
            assert!(folder.join(name).is_symlink());
            assert!(fs::read(folder.join("real").join(name)).unwrap() == printed, "{name}");
        }
        assert!(run(&folder, &["quorum", "--output", "/dev/stdout"]).stdout == printed);
    }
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
