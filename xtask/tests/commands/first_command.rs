//! Tests `serve` and `test` on machines where pip, npm or Zig is missing or fails.

use std::process::Output;

use super::code_files::{ZIG, fill_cache, read, without_tools};
use super::{Project, error};

const FAILING_NPM: &str = "echo npm >>log; echo npm error ENOSPC >&2; exit 1";

/// Each way to have no C compiler: a program, its script, and the words that name the cause.
const NO_COMPILER: [(&str, &str, &str); 5] = [
    ("python3", "exit 1", "Python with pip"),
    ("python3", "[ $3 = --version ] && exit; echo pip >>log; echo offline >&2; exit 1", "offline"),
    ("python3", "", "does not run"),
    (ZIG, "exit 1", "does not run"),
    (ZIG, "[ $1 = version ]", "does not run"),
];

/// Returns a project with one more program. Its server builds the page into `first`, then the
/// challenges' files if it is asked to, then the page twice into `dist`, and exits.
fn project_with(name: &str, program: &str, script: &str) -> Project {
    let project = without_tools(name);
    fill_cache(&project, &[]);
    project.write("first/index.html", "");
    let xtask = env!("CARGO_BIN_EXE_xtask");
    let server = format!(
        "set -e
         seal() {{
             echo '<title>' >$1/index.html
             TRUNK_STAGING_DIR=$1 TRUNK_SOURCE_DIR=. '{xtask}' seal
         }}
         seal first
         echo served >>log
         case \"$*\" in *--code-files*) '{xtask}' code-files;; esac
         seal dist
         seal dist"
    );
    project.add_program("target/tool/devserver", &server);
    project.add_program(program, script);
    project
}

/// Returns everything that a successful command has printed.
fn printed(output: Output) -> String {
    assert!(output.status.success(), "{output:?}");
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

/// Runs `serve`, and returns its last warning.
fn last_warning(project: &Project) -> String {
    let text = printed(project.run("serve --port 0"));
    text.rsplit_once("warning: ").unwrap_or_default().1.to_owned()
}

#[test]
fn the_page_is_served_before_a_missing_file_is_built_and_says_so_until_then() {
    let project = project_with("serve-first", "npm", FAILING_NPM);
    let is_pending = |page| read(&project, page).contains("code-pending");
    fill_cache(&project, &["code-engine.wasm"]);
    printed(project.run("serve --port 0"));
    assert!(project.take_calls().ends_with(&["served".to_owned(), "npm".to_owned()]));
    assert!(is_pending("../first/index.html") && !is_pending("index.html"));

    printed(project.run("serve --port 0 --without-challenges"));
    assert!(!is_pending("../first/index.html"));
    fill_cache(&project, &["code-engine.wasm", "code-editor.js"]);
    printed(project.run("serve --port 0"));
    assert!(!is_pending("../first/index.html"));
}

#[test]
fn a_first_run_announces_its_time_and_its_disk_space() {
    let project = project_with("estimate", "python3", "");
    for line in ["serve --port 0", "test"] {
        let text = printed(project.run(line));
        assert!(text.contains(" minutes") && text.contains(" GB"), "{text}");
    }
}

#[test]
fn serve_goes_on_without_the_engine_and_says_what_to_install() {
    for (program, script, cause) in NO_COMPILER {
        let project = project_with("serve-engine", program, script);
        fill_cache(&project, &["code-editor.js"]);
        let warning = last_warning(&project);
        assert!(warning.contains(cause) && warning.contains("clang"), "{warning}");
        assert!(!read(&project, "index.html").contains("code-engine"));
        assert!(project.take_calls().iter().filter(|call| *call == "pip").count() <= 1);
    }
}

#[test]
fn serve_goes_on_without_the_editor_and_tries_again_at_the_next_start() {
    let project = project_with("serve-editor", "python3", "");
    fill_cache(&project, &["code-engine.wasm"]);
    assert!(last_warning(&project).contains("npm"));
    project.add_program("npm", FAILING_NPM);
    for _ in 0..2 {
        assert!(last_warning(&project).contains("npm"));
        assert_eq!(project.take_calls().iter().filter(|call| *call == "npm").count(), 1);
    }
    let page = read(&project, "index.html");
    assert!(page.contains("code-engine") && !page.contains("code-editor"), "{page}");
}

#[test]
fn only_the_quick_test_goes_on_without_the_engine() {
    for (program, script, cause) in NO_COMPILER {
        let project = project_with("test-engine", program, script);
        let text = printed(project.run("test"));
        let (_, summary) = text.split_once("\nPassed").unwrap();
        assert!(["quickjs", "clang", cause].iter().all(|it| summary.contains(it)), "{summary}");
        let calls = project.take_calls().join("\n");
        assert!(calls.contains("test --no-fail-fast") && !calls.contains("ignored"), "{calls}");

        for line in ["test --full native-extra", "test --deep native-extra", "engine"] {
            assert!(error(&project.run(line)).contains(cause), "{line}");
        }
        for (name, value) in [("CI", "true"), ("PATTERNSCOPE_EFFORT", "full")] {
            let output = project.xtask("test").env(name, value).output().unwrap();
            assert!(error(&output).contains(cause), "{name}");
        }
    }
}

#[test]
fn a_release_build_fails_with_a_failing_tool() {
    for (program, script, cause) in NO_COMPILER.into_iter().chain([("npm", FAILING_NPM, "npm")]) {
        let project = project_with("release", program, script);
        let other_file = if program == "npm" { "code-engine.wasm" } else { "code-editor.js" };
        fill_cache(&project, &[other_file]);
        project.add_program("trunk", "echo trunk 0.21.14");
        for name in ["wasm-bindgen", "wasm-bindgen-test-runner"] {
            project.add_program(name, &format!("echo {name} 0.2.0"));
        }
        let why = error(&project.run("build"));
        assert!(why.contains(cause) && why.contains("--without-challenges"), "{why}");
    }
}

#[test]
fn with_the_engine_every_group_of_tests_runs_and_can_fail() {
    let groups = [
        "[ -z \"$PATTERNSCOPE_TEST_WITHOUT_ENGINE\" ]",
        "case $* in *xtask) exit 1; esac",
        "case $* in *staleness::*) exit 1; esac",
        "case $* in *quickjs*--include-ignored*) exit 1; esac",
    ];
    for (cargo, calls) in groups.into_iter().zip(1..) {
        let project = Project::new("groups", super::CI_RUST, cargo);
        fill_cache(&project, &["code-engine.wasm"]);
        assert!(!project.run("test").status.success(), "{cargo}");
        assert_eq!(project.take_calls().len(), calls, "{cargo}");
    }
}

#[test]
fn the_clang_of_homebrew_need_not_be_on_the_path() {
    let project = project_with("homebrew", "brew", "echo llvm");
    assert!(error(&project.run("engine")).contains("C compiler"));
    project.add_program("llvm/bin/clang", "echo wasm32");
    assert!(String::from_utf8(project.run("engine").stdout).unwrap().contains("system's clang"));
}
