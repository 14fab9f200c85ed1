//! The steps of `cargo xtask test`, with the tools that each needs, and the list of those that CI
//! runs. Most commands are in `lints.rs`, `native_tests.rs` and `e2e_tests.rs`.

use crate::browser::{Browser, CHROMIUM, FIREFOX, webkit};
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox};
use crate::{build, e2e_tests, lints, native_tests, released_tutorial};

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

    /// Returns why the step cannot run on this machine, once its tools have been asked for.
    pub fn obstacle(&self, toolbox: &Toolbox) -> Option<String> {
        match self.name {
            ESLINT => lints::eslint_obstacle(toolbox),
            SEARCH => native_tests::search_obstacle(toolbox),
            TUTORIAL => released_tutorial::obstacle(toolbox),
            WEBKIT => webkit::obstacle(&toolbox.shell),
            _ => None,
        }
    }
}

const ESLINT: &str = "eslint";
const TUTORIAL: &str = "tutorial";
const SEARCH: &str = "search";
const WEBKIT: &str = "e2e-webkit";
pub const NATIVE: &str = "native";
pub const NATIVE_EXTRA: &str = "native-extra";
pub const PAGE: &str = "page";
/// The only step that `--full` leaves to `--deep`, because it compiles wasmtime.
pub const WASMTIME: &str = "wasmtime";

/// The steps of `--core`, which gates every change.
pub const CORE: [&str; 9] =
    ["fmt", ESLINT, "clippy", "doc", NATIVE, NATIVE_EXTRA, SEARCH, PAGE, "e2e-core"];

/// The programs that xtask runs to build a page. They are tested in the profile that they run in,
/// and one by one, because cargo would unify their features and compile dependencies again.
const TOOLS: [&str; 4] = ["compress", "devserver", "meter", "split"];

/// The steps, cheapest first, so that most errors show up within seconds.
pub static STEPS: [Step; 17] = [
    Step {
        name: "fmt",
        description: "check that rustfmt would change nothing",
        tools: &[Tool::Rustfmt],
        run: lints::fmt,
    },
    Step {
        name: ESLINT,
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
        name: TUTORIAL,
        description: "build the released tutorial's pattern and front page example, unedited",
        tools: &[],
        run: released_tutorial::check,
    },
    Step {
        name: NATIVE,
        description: "run the lab's unit, integration and doc tests, as `cargo test` does",
        tools: &[],
        run: native_tests::lab,
    },
    Step {
        name: NATIVE_EXTRA,
        description: "test xtask, the comparison with Stateright, and what runs JavaScript",
        // `test_run.rs` provides the engine, which only some runs require.
        tools: &[],
        run: native_tests::extra,
    },
    Step {
        name: SEARCH,
        description: "check the first result of each listed query, with Node.js",
        tools: &[],
        run: native_tests::search,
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
        name: "e2e-core",
        description: "test the core features of the page in dist/ in headless Chromium",
        tools: &[Tool::Chromium, Tool::AxeCore],
        run: e2e_tests::core,
    },
    Step {
        name: "e2e",
        description: "run all end-to-end tests, and those of their harness, in headless Chromium",
        tools: &[Tool::Chromium, Tool::AxeCore],
        run: e2e_tests::chromium,
    },
    Step {
        name: "e2e-firefox",
        description: "run the browser-specific end-to-end tests in headless Firefox",
        tools: &[Tool::Firefox, Tool::Geckodriver, Tool::AxeCore],
        run: e2e_tests::firefox,
    },
    Step {
        name: WEBKIT,
        description: "run a few end-to-end tests in WebKitGTK, if this system has its driver",
        tools: &[Tool::WebKit],
        run: e2e_tests::webkit,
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
    let line = format!("test --release {selection} engines:: -- --include-ignored");
    shell::run(&mut toolbox.shell.cargo(&line))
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
    browser.share_temp_folder(&toolbox.shell, &mut command)?;
    shell::run(&mut command)
}

/// Returns the list of steps for `--help`.
pub fn list() -> String {
    STEPS.iter().map(Step::summary).collect::<Vec<_>>().join("\n")
}
