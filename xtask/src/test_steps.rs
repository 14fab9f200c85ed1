//! The steps of `cargo xtask test`, with the tools that each needs. The test commands and the wasm
//! tests' timeouts are here, as are the end-to-end tests for Firefox and WebKit. The lint
//! commands are in `lints.rs`, and the native tests' in `native_tests.rs`.

use std::process::Command;

use crate::browser::{Browser, CHROMIUM, FIREFOX, webkit};
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox};
use crate::{build, lints, native_tests};

pub struct Step {
    pub name: &'static str,
    pub description: &'static str,
    pub tools: &'static [Tool],
    pub run: fn(&mut Toolbox) -> Result,
}

impl Step {
    /// Returns the step's line in a list of steps.
    pub fn summary(&self) -> String {
        format!("  {:14}{}", self.name, self.description)
    }
}

pub const NATIVE: &str = "native";
pub const PAGE: &str = "page";
/// The only step that `--full` leaves to `--deep`, because it compiles wasmtime.
pub const WASMTIME: &str = "wasmtime";

// Cargo unifies features over the selected packages, so any other selection than these would
// compile dependencies again.

/// The programs that xtask runs to build a page. They are tested in the profile that they run in.
const TOOLS: [&str; 4] = ["compress", "devserver", "meter", "split"];
/// The browser tests and their harness, whose WebDriver client is slow to compile.
const E2E: &str = "--package e2e";

/// The steps, cheapest first, so that most errors show up within seconds.
pub static STEPS: [Step; 13] = [
    Step {
        name: "fmt",
        description: "check that rustfmt would change nothing",
        tools: &[Tool::Rustfmt],
        run: lints::fmt,
    },
    Step {
        name: "eslint",
        description: "lint JavaScript, except the files that eslint.config.cjs exempts",
        tools: &[Tool::Eslint],
        run: lints::eslint,
    },
    Step {
        name: "clippy",
        description: "lint natively and for wasm32",
        tools: &[Tool::Clippy, Tool::WasmTarget],
        run: lints::clippy,
    },
    Step {
        name: "doc",
        description: "build the API documentation and lint it",
        tools: &[],
        run: lints::doc,
    },
    Step {
        name: NATIVE,
        description: "run the unit, integration and doc tests natively",
        // `test_run.rs` provides the engine, which only some runs require.
        tools: &[],
        run: native_tests::run,
    },
    Step {
        name: "build-tools",
        description: "test the programs that build a page; the served one must match trunk's",
        tools: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Trunk],
        run: tool_tests,
    },
    Step {
        name: "wasm",
        description: "run the tests that need a browser, as wasm in headless Chromium",
        tools: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Chromium],
        run: |toolbox| wasm_tests(toolbox, &CHROMIUM, "GECKODRIVER"),
    },
    Step {
        name: "wasm-firefox",
        description: "run the wasm tests in headless Firefox, which must give the same digests",
        tools: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Firefox, Tool::Geckodriver],
        run: |toolbox| wasm_tests(toolbox, &FIREFOX, "CHROMEDRIVER"),
    },
    Step {
        name: PAGE,
        description: "build the release page into dist/",
        tools: build::BUILD_TOOLS,
        run: build::build,
    },
    Step {
        name: "e2e",
        description: "test the browser harness, and with it the page in dist/ in headless Chromium",
        tools: &[Tool::Chromium, Tool::AxeCore],
        run: |toolbox| e2e_tests(toolbox, &CHROMIUM, "chromium"),
    },
    Step {
        name: "e2e-firefox",
        description: "run the browser-specific end-to-end tests in headless Firefox",
        tools: &[Tool::Firefox, Tool::Geckodriver, Tool::AxeCore],
        run: |toolbox| e2e_tests(toolbox, &FIREFOX, "firefox"),
    },
    Step {
        name: "e2e-webkit",
        description: "run a few end-to-end tests in WebKitGTK, if this system has its driver",
        tools: &[Tool::WebKit],
        run: webkit_tests,
    },
    Step {
        name: WASMTIME,
        description: "lint that feature, and compare it with the interpreter; not part of --full",
        tools: &[Tool::Clippy, Tool::EngineCompiler],
        run: wasmtime_tests,
    },
];

fn wasmtime_tests(toolbox: &mut Toolbox) -> Result {
    let selection = "--package challenges --features wasmtime";
    lints::clippy_with(toolbox, &format!("--package patternscope {selection} --all-targets"))?;
    // An unoptimized wasmtime takes minutes to compile the engine.
    shell::run(&mut toolbox.shell.cargo(&format!("test --release {selection} engines::")))
}

fn tool_tests(toolbox: &mut Toolbox) -> Result {
    TOOLS.iter().try_for_each(|package| {
        shell::run(&mut toolbox.shell.cargo(&format!("test --profile tool --package {package}")))
    })
}

/// Runs the wasm tests in one browser. The environment variable named by `other_driver` is unset,
/// so that the test runner cannot pick the other browser.
fn wasm_tests(toolbox: &Toolbox, browser: &Browser, other_driver: &str) -> Result {
    let args = "test --target wasm32-unknown-unknown --package patternscope --test wasm";
    let mut command = toolbox.shell.cargo(args);
    command.args(["--profile", "serve"]).env_remove(other_driver);
    // The default timeouts, 20 and 5 seconds, are too short for a browser's cold start on a busy
    // machine.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    command.env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "60");
    browser.share_temp_folder(&toolbox.shell, &mut command)?;
    shell::run(&mut command)
}

/// Name filters for the end-to-end tests that also run in Firefox. They cover browser-specific
/// behavior: focus, keys, pointers, history, storage and workers. The other tests are not repeated,
/// because drawing is the same in all browsers and the wasm tests already compare the runs'
/// digests.
const FIREFOX_TESTS: [&str; 12] = [
    "accessibility::",
    "challenges::a_wrong_solution",
    "film::a_video",
    "film::a_failed",
    "first_paint::",
    "harness::",
    "hosts::",
    "interventions::",
    "offline::",
    "basics::",
    "share::",
    "workers::",
];

/// Name filters for the tests that Firefox skips although they match `FIREFOX_TESTS`, because they
/// are slow there. axe and the sizes of click targets depend on the markup and the styles, so one
/// browser is enough for them.
const FIREFOX_SKIPS: [&str; 3] =
    ["axe_finds_nothing_on_a_", "click_targets_are_large_enough", "every_chapter_without_a_jump"];

/// The name filter for the tests that the other browsers leave to WebKit.
const WEBKIT_TOUR: &str = "webkit::";
const WEBKIT_TESTS: [&str; 2] = [WEBKIT_TOUR, "challenges::a_wrong_solution"];

fn e2e_command(toolbox: &Toolbox, name: &str) -> Result<Command> {
    let dist = toolbox.shell.root().join("dist");
    if !dist.join("index.html").is_file() {
        return Err("There is no page in dist/ to test: run `cargo xtask build` first.".to_owned());
    }
    let mut command = toolbox.shell.cargo(&format!("test --no-fail-fast {E2E}"));
    command.env("E2E_DIST", &dist).env("E2E_BROWSER", name);
    Ok(command)
}

fn e2e_tests(toolbox: &Toolbox, browser: &Browser, name: &str) -> Result {
    let mut command = e2e_command(toolbox, name)?;
    browser.share_temp_folder(&toolbox.shell, &mut command)?;
    if name == "firefox" {
        command.args(["--test", "all", "--"]).args(FIREFOX_TESTS);
        command.args(FIREFOX_SKIPS.iter().flat_map(|name| ["--skip", name]));
    } else {
        command.args(["--", "--skip", WEBKIT_TOUR]);
    }
    shell::run(&mut command)
}

fn webkit_tests(toolbox: &mut Toolbox) -> Result {
    if toolbox.shell.var(webkit::DRIVER).is_none() {
        toolbox.warn(format!(
            "The WebKit tests are skipped, because WebKitWebDriver or Xvfb is missing. On Debian, \
             run `sudo apt-get install {}`.",
            webkit::PACKAGES
        ));
        return Ok(());
    }
    let mut command = e2e_command(toolbox, "webkit")?;
    // One at a time, so that no test takes the port that another has chosen for its driver.
    shell::run(command.args(["--test", "all", "--", "--test-threads=1"]).args(WEBKIT_TESTS))
}

/// Returns the list of steps for `--help`.
pub fn list() -> String {
    STEPS.iter().map(Step::summary).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::{FIREFOX_SKIPS, FIREFOX_TESTS, WEBKIT_TESTS};
    use std::fs;

    /// Cargo accepts a filter that matches nothing, so renaming a test could silently drop it.
    #[test]
    fn every_filter_matches_a_test() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/e2e/tests/all");
        let mut tests = Vec::new();
        for file in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if file.extension().is_some_and(|extension| extension == "rs") {
                let module = file.file_stem().unwrap().to_str().unwrap();
                let source = fs::read_to_string(&file).unwrap();
                let names = source.lines().filter_map(|line| line.strip_prefix("fn "));
                tests.extend(names.map(|name| format!("{module}::{name}")));
            }
        }
        for filter in FIREFOX_TESTS.iter().chain(&FIREFOX_SKIPS).chain(&WEBKIT_TESTS) {
            assert!(tests.iter().any(|test| test.contains(filter)), "no test matches {filter}");
        }
    }
}
