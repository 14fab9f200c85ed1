//! Tests the prerequisites of the challenges, the choice of the C compiler, and the files that
//! `seal` adds to a page.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::{Command, Output, Stdio};

use super::{CI_RUST, Project, error};

const OPT_OUT: &str = "PATTERNSCOPE_WITHOUT_CHALLENGES";
pub const ZIG: &str = "patternscope/tools/ziglang-0.17.1/ziglang/zig";

/// Returns a project with neither a C compiler nor npm.
pub fn without_tools(name: &str) -> Project {
    let project = Project::new(name, CI_RUST, "");
    project.add_program("clang", "echo arm64");
    project
}

/// Gives the project the sources of all cached files, and then these files as up to date.
pub fn fill_cache(project: &Project, names: &[&str]) {
    let sources = "Cargo.toml LICENSE crates/script/guest page/editor xtask/quickjs \
        xtask/src/editor.rs xtask/src/engine xtask/src/engine.rs xtask/src/licenses.rs \
        xtask/meter static/development-worker.js";
    sources.split(' ').for_each(|name| project.write(name, ""));
    for name in ["crates.txt", "code-engine.txt", "code-editor.txt"].iter().chain(names) {
        project.write(&format!("target/code/{name}"), &format!("{name} "));
    }
}

/// Runs a command as trunk's hook, on a fresh page in `dist`.
fn hook(project: &Project, command: &str, profile: &str, opt_out: &str) -> Output {
    project.write("dist/index.html", "<title>");
    let mut xtask = project.xtask(command);
    xtask.env("TRUNK_STAGING_DIR", project.0.join("dist")).env("TRUNK_SOURCE_DIR", &project.0);
    xtask.env("TRUNK_PROFILE", profile).env(OPT_OUT, opt_out).output().unwrap()
}

pub fn read(project: &Project, name: &str) -> String {
    fs::read_to_string(project.0.join("dist").join(name)).unwrap()
}

#[test]
fn missing_prerequisites_are_named_in_one_line_before_anything_is_compiled() {
    let project = without_tools("prerequisites");
    for command in ["build", "package"] {
        let why = error(&project.run(command));
        assert_eq!(why.lines().count(), 1, "{why}");
        for word in ["clang", "pip", "npm", "--without-challenges", OPT_OUT] {
            assert!(why.contains(word), "{why}");
        }
    }
    let why = error(&project.run("engine"));
    assert!(why.contains("clang") && !why.contains("npm"), "{why}");
    project.add_program("python3", "");
    assert!(!error(&project.run("build")).contains("clang"));
    assert_eq!(project.take_calls(), [""; 0]);
    project.run("build --without-challenges");
    assert!(!project.take_calls().is_empty());
}

#[test]
fn only_a_release_build_fails_without_the_challenges() {
    let project = without_tools("profiles");
    fill_cache(&project, &["code-engine.wasm"]);
    for command in ["preflight", "seal"] {
        let output = hook(&project, command, "debug", "");
        assert!(output.status.success(), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("npm"), "{output:?}");
        assert!(error(&hook(&project, command, "release", "0")).contains("npm"));
    }
    assert!(hook(&project, "preflight", "release", "1").status.success());
    assert!(hook(&project, "seal", "debug", "1").status.success());
    assert_eq!(read(&project, "index.html"), "<title>");
}

#[test]
fn trunks_first_hook_adds_the_wasm_target_or_starts_with_its_command() {
    const ADD: &str = "target add wasm32-unknown-unknown";
    let project = without_tools("target");
    let preflight = || hook(&project, "preflight", "debug", "");
    let assert_fails_with_command = || {
        let output = preflight();
        assert!(error(&output).contains(ADD), "{output:?}");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(text.lines().next().unwrap().contains(ADD) && !text.contains("npm"), "{text}");
    };
    fs::remove_dir_all(project.0.join("lib")).unwrap();
    assert_fails_with_command();
    project.add_program("rustup", "echo offline >&2; exit 1");
    assert_fails_with_command();

    project.add_program("rustup", "echo \"$*\" >>log; /bin/mkdir -p lib/rustlib/$3/lib");
    assert!(preflight().status.success());
    assert_eq!(project.take_calls(), [ADD]);
    assert!(preflight().status.success());
    assert_eq!(project.take_calls(), [""; 0]);
}

#[test]
fn cached_files_need_no_tools_and_are_named_after_their_content() {
    let project = without_tools("hashes");
    fill_cache(&project, &["code-engine.wasm", "code-editor.js"]);
    assert!(hook(&project, "preflight", "release", "").status.success());
    let names = || {
        assert!(hook(&project, "seal", "debug", "").status.success());
        let html = read(&project, "index.html");
        ["engine", "editor"].map(|kind| {
            let (_, rest) = html.split_once(&format!("\"code-{kind}\" content=\"")).unwrap();
            rest.split('"').next().unwrap().to_owned()
        })
    };
    let [engine, editor] = names();
    assert_eq!(read(&project, &engine), "code-engine.wasm ");
    assert_eq!(read(&project, "licenses.txt"), "crates.txt code-engine.txt code-editor.txt ");
    project.write("target/code/code-engine.wasm", "another");
    let [new_engine, new_editor] = names();
    assert!(new_engine != engine && new_editor == editor);
}

#[test]
fn a_build_says_that_it_waits_for_a_lock() {
    let project = without_tools("lock");
    fill_cache(&project, &["code-engine.wasm"]);
    assert_eq!(project.run("engine").stderr, b"");
    let lock = fs::File::create(project.0.join("target/code/code-engine.lock")).unwrap();
    lock.lock().unwrap();
    let mut xtask = project.xtask("engine");
    let mut build = xtask.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut stderr = BufReader::new(build.stderr.take().unwrap()).lines();
    let (sender, first_line) = std::sync::mpsc::channel();
    std::thread::spawn(move || sender.send(stderr.next()));
    let line = first_line.recv_timeout(std::time::Duration::from_secs(60));
    lock.unlock().unwrap();
    assert!(build.wait().unwrap().success());
    assert!(line.unwrap().unwrap().unwrap().contains("Waiting"));
}

#[test]
fn clang_is_used_only_if_zig_cannot_be_installed_or_does_not_run() {
    let project = Project::new("compiler", CI_RUST, "");
    let falls_back = || String::from_utf8(project.run("engine").stdout).unwrap().contains("clang");
    assert!(falls_back());
    project.add_program("python3", "echo \"$*\" >>log");
    assert!(falls_back());
    assert!(project.take_calls().iter().any(|call| call.contains("ziglang==")));
    project.add_program(ZIG, "exit 1");
    assert!(falls_back());
    project.add_program(ZIG, "");
    assert!(!falls_back());
    assert_eq!(project.take_calls(), [""; 0], "Zig is downloaded only once");
}

/// Runs the real pip on a wheel whose Zig does nothing. Passes at once without a working pip.
#[test]
fn pip_keeps_the_source_of_its_settings_but_not_their_destination() {
    let find =
        Command::new("python3").args(["-c", "import pip, sys; print(sys.executable)"]).output();
    let Some(found) = find.ok().filter(|it| it.status.success()) else { return };
    let python = String::from_utf8(found.stdout).unwrap();
    let help =
        Command::new(python.trim()).args(["-m", "pip", "install", "--help"]).env_clear().output();
    if !help.is_ok_and(|it| it.status.success()) {
        return;
    }
    let project = Project::new("pip", CI_RUST, "");
    project.add_program("python3", &format!("exec '{}' \"$@\"", python.trim()));
    let info = "ziglang-0.17.1.dist-info";
    let metadata = "Metadata-Version: 2.1\nName: ziglang\nVersion: 0.17.1";
    project.write(&format!("{info}/METADATA"), metadata);
    project.write(&format!("{info}/WHEEL"), "Wheel-Version: 1.0\nRoot-Is-Purelib: true");
    project.write(&format!("{info}/RECORD"), "");
    project.add_program("ziglang/zig", "");
    let zip = ["-m", "zipfile", "-c", "ziglang-0.17.1-py3-none-any.whl", "ziglang", info];
    assert!(
        Command::new(python.trim()).args(zip).current_dir(&project.0).status().unwrap().success()
    );

    let source = "[global]\nno-index = 1\nfind-links = .\n";
    let destination = "user = 1\nrequire-virtualenv = 1\nprefix = a\nroot = b\ntarget = c";
    let variables = ["USER", "REQUIRE_VIRTUALENV", "REQUIRE_VENV", "PREFIX", "ROOT", "TARGET"];
    for (settings, variables) in [(destination, &[][..]), ("", &variables[..])] {
        project.write("pip.conf", &format!("{source}{settings}"));
        let mut xtask = project.xtask("engine");
        xtask.env("PIP_CONFIG_FILE", project.0.join("pip.conf"));
        let output = xtask.envs(variables.iter().map(|it| (format!("PIP_{it}"), "1"))).output();
        assert!(fs::remove_file(project.0.join(ZIG)).is_ok(), "{output:?}");
    }
}
