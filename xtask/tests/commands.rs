//! Runs `cargo xtask` in an empty project, with shell scripts in place of cargo and rustc.
#![cfg(unix)]

#[path = "commands/code_files.rs"]
mod code_files;
#[path = "commands/first_command.rs"]
mod first_command;

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

const CI_RUST: &str = concat!(env!("CARGO_PKG_RUST_VERSION"), ".0");

/// A temporary project folder. It is also the whole PATH, and the sysroot of the fake rustc.
struct Project(PathBuf);

impl Project {
    /// `cargo` is the body of the fake cargo, which first logs the effort and its arguments.
    fn new(name: &str, rust: &str, cargo: &str) -> Project {
        let root = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        fs::create_dir_all(root.join("dist")).unwrap();
        fs::create_dir_all(root.join("lib/rustlib/wasm32-unknown-unknown/lib")).unwrap();
        let lock = "name = \"wasm-bindgen\"\nversion = \"0.2.0\"";
        for (file, text) in
            [("dist/index.html", ""), ("webdriver.json", "{}"), ("Cargo.lock", lock)]
        {
            fs::write(root.join(file), text).unwrap();
        }
        let project = Project(root);
        let queries = r#"case "$*" in
            metadata*) echo '{"target_directory":"target"}'; exit;;
            *\ --version) exit;;
        esac"#;
        let log = r#"echo "$PATTERNSCOPE_EFFORT $*" >>log"#;
        project.add_program("cargo", &format!("{queries}\n{log}\n{cargo}"));
        project.add_program("rustc", &format!("[ $1 = --version ] && echo rustc {rust} || pwd"));
        project.add_program("clang", "echo wasm32");
        project
    }

    fn add_program(&self, name: &str, script: &str) {
        fs::create_dir_all(self.0.join(name).parent().unwrap()).unwrap();
        // Write the script from a child process. If this process opened the file, a concurrent
        // fork could inherit the descriptor and keep the script busy.
        let write = "printf '#!/bin/sh\\n%s\\n' \"$1\" >$0 && chmod +x $0";
        let mut sh = Command::new("sh");
        assert!(
            sh.args(["-c", write, name, script]).current_dir(&self.0).status().unwrap().success()
        );
    }

    fn write(&self, name: &str, text: &str) {
        let file = self.0.join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }

    fn xtask(&self, line: &str) -> Command {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.args(line.split(' ')).env_clear().env("PATH", &self.0).env("XDG_CACHE_HOME", &self.0);
        xtask.env("CARGO_MANIFEST_DIR", self.0.join("xtask"));
        xtask
    }

    fn run(&self, line: &str) -> Output {
        self.xtask(line).output().unwrap()
    }

    /// Returns the logged calls of cargo, and clears the log.
    fn take_calls(&self) -> Vec<String> {
        let log = fs::read_to_string(self.0.join("log")).unwrap_or_default();
        fs::write(self.0.join("log"), "").unwrap();
        log.lines().map(str::to_owned).collect()
    }
}

impl Drop for Project {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Returns xtask's own error message, without the output of its subprocesses.
fn error(output: &Output) -> String {
    assert!(!output.status.success());
    let stderr = format!("\n{}", String::from_utf8_lossy(&output.stderr));
    stderr.rsplit_once("\nerror: ").unwrap().1.to_owned()
}

#[test]
fn the_short_test_needs_only_cargo_and_says_what_it_left_out() {
    let project = Project::new("short", CI_RUST, "");
    let output = project.run("test");
    assert!(output.status.success(), "{output:?}");
    let calls = project.take_calls();
    assert!(!calls.is_empty() && calls.iter().all(|it| it.starts_with("quick test ")), "{calls:?}");
    let stdout = String::from_utf8(output.stdout).unwrap();
    let (_, left_out) = stdout.split_once("Left out").unwrap();
    for words in ["clippy", "wasm-firefox", "e2e", "random", "cargo xtask test --full"] {
        assert!(left_out.contains(words), "{left_out}");
    }
}

/// Different arguments would make CI compile the native tests twice.
#[test]
fn more_effort_changes_only_the_environment() {
    let project = Project::new("effort", CI_RUST, "");
    code_files::fill_cache(&project, &["code-engine.wasm"]);
    project.run("test");
    let quick = project.take_calls().join("\n");
    for effort in ["full", "deep"] {
        project.run(&format!("test --{effort} native native-extra"));
        let expected = quick.replace("quick test", &format!("{effort} test"));
        assert_eq!(project.take_calls().join("\n"), expected);
    }
}

/// Windows cannot replace a running program.
#[test]
fn the_running_xtask_is_never_built_again() {
    let config = include_str!("../../.cargo/config.toml");
    assert!(config.contains("xtask = \"run --profile tool --package xtask --\""));
    assert!(include_str!("../../Trunk.toml").contains(r#"command_arguments = ["xtask", "seal"]"#));
    let project = Project::new("relink", CI_RUST, "");
    assert!(project.run("test clippy doc native native-extra").status.success());
    let calls = project.take_calls();
    assert!(calls.iter().all(|call| !call.contains("--profile tool")), "{calls:?}");
}

#[test]
fn a_lint_fails_only_on_the_rust_version_of_ci() {
    let has_a_lint = r#"case "$* $RUSTDOCFLAGS" in *"--cap-lints warn"*) ;; *) exit 1;; esac"#;
    let ci = Project::new("strict", CI_RUST, has_a_lint);
    let newer = Project::new("lenient", "1.999.0", has_a_lint);
    for step in ["test fmt", "test clippy", "test doc"] {
        assert!(!ci.run(step).status.success(), "{step}");
        assert!(newer.run(step).status.success(), "{step}");
    }
    let calls = ci.take_calls();
    assert!(calls.iter().any(|call| call.ends_with("-- -D warnings")), "{calls:?}");
    let broken = Project::new("broken", "1.999.0", "exit 1");
    assert!(!broken.run("test clippy").status.success(), "a compile error still fails");
}

#[test]
fn all_missing_tools_are_reported_before_anything_is_compiled() {
    let project = Project::new("tools", CI_RUST, "");
    fs::remove_dir_all(project.0.join("lib")).unwrap();
    let mut xtask = project.xtask("test --full");
    let why = error(&xtask.envs([("CHROME", "absent"), ("FIREFOX", "absent")]).output().unwrap());
    for tool in ["wasm32-unknown-unknown", "CHROME", "FIREFOX", "install npm"] {
        assert_eq!(why.matches(tool).count(), 1, "{why}");
    }
    assert_eq!(project.take_calls(), [""; 0]);
}

#[test]
fn a_target_that_rustup_adds_to_another_rust_is_an_error_that_names_the_rust_in_use() {
    let project = Project::new("other-rust", "1.999.0", "");
    fs::remove_dir_all(project.0.join("lib")).unwrap();
    project.add_program("rustup", "");
    let sysroot = fs::canonicalize(&project.0).unwrap();
    for line in ["preflight", "serve --port 0"] {
        let why = error(&project.run(line));
        for words in ["wasm32-unknown-unknown", "rustc 1.999.0", sysroot.to_str().unwrap()] {
            assert!(why.contains(words), "{why}");
        }
    }
    assert_eq!(project.take_calls(), [""; 0]);
}

#[test]
fn the_webkit_step_names_its_packages_until_its_programs_exist() {
    let project = Project::new("webkit", CI_RUST, "");
    for program in ["WebKitWebDriver", "Xvfb"] {
        let why = error(&project.run("test e2e-webkit"));
        assert!(why.contains("webkit2gtk-driver") && why.contains("webkitgtk-webdriver"), "{why}");
        assert_eq!(project.take_calls(), [""; 0]);
        project.add_program(program, "");
    }
    assert!(project.run("test e2e-webkit").status.success());
    assert!(project.take_calls().concat().contains("webkit::"));
}

#[test]
fn system_packages_are_installed_unasked_only_in_ci() {
    let project = Project::new("apt", CI_RUST, "");
    project.add_program("id", "echo 0");
    project.add_program("apt-get", "");
    project.add_program("env", "echo \"$*\" >>log");
    assert!(error(&project.run("test e2e-webkit")).contains("apt-get install"));
    assert_eq!(project.take_calls(), [""; 0]);
    let system = fs::read_to_string("/etc/os-release").unwrap_or_default();
    if system.lines().any(|line| line == "ID=debian") {
        project.xtask("test e2e-webkit").env("CI", "true").output().unwrap();
        assert!(project.take_calls().concat().contains("apt-get install"));
        let newer_release = r#"case "$*" in
            *webkit2gtk-driver*) exit 100;;
            *webkitgtk-webdriver*) : >WebKitWebDriver; : >Xvfb;;
        esac"#;
        project.add_program("env", newer_release);
        let output = project.xtask("test e2e-webkit").env("CI", "true").output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
}

#[test]
fn a_failed_install_shows_its_cause() {
    let cargo = r#"echo "cc: error: $2 got$CFLAGS" >&2; exit 101"#;
    let project = Project::new("install", CI_RUST, cargo);
    project.add_program("npm", "echo npm error code ENOSPC >&2; exit 1");
    let output = project.xtask("build").env("CFLAGS", " -pipe").output().unwrap();
    let why = error(&output);
    assert!(why.contains("cc: error: wasm-bindgen-cli got -pipe\n"), "{why}");
    assert!(why.contains("cc: error: trunk got -pipe\n"), "{why}");
    assert_eq!(String::from_utf8(output.stdout).unwrap().matches("ENOSPC").count(), 2);
    assert!(error(&project.run("test eslint")).contains("ENOSPC"));

    fs::remove_dir_all(project.0.join("lib")).unwrap();
    project.add_program("rustup", "echo rustup: permission denied >&2; exit 1");
    assert!(error(&project.run("test clippy")).contains("permission denied"));
}

fn passes_in_chromium(project: &Project, line: &str) -> bool {
    // The tools only have to exist as files, because the fake `cargo` starts none of them.
    let tools = ["CHROME", "CHROMEDRIVER", "AXE"].map(|tool| (tool, project.0.join("rustc")));
    project.xtask(line).envs(tools).output().unwrap().status.success()
}

#[test]
fn a_test_that_fails_once_fails_the_step() {
    let fails_once = "[ $1 = build ] || [ -e ran ] && exit 0
        : >ran; echo 'test server::x ... FAILED'; exit 101";
    let project = Project::new("retry", CI_RUST, fails_once);
    assert!(!passes_in_chromium(&project, "test e2e"));
    assert!(passes_in_chromium(&project, "test e2e"), "the first run failed for another reason");
}

#[test]
fn the_browser_tests_get_the_native_command_without_the_native_step() {
    let cargo = r#"case $1 in
        build) : >target/tool/patternscope;;
        test) [ -e "$PATTERNSCOPE_COMMAND" ];;
    esac"#;
    for step in ["e2e", "e2e-core"] {
        let project = Project::new(step, CI_RUST, cargo);
        fs::create_dir_all(project.0.join("target/tool")).unwrap();
        assert!(passes_in_chromium(&project, &format!("test {step}")), "{step}");
    }
}
