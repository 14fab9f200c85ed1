//! `cargo xtask test`: runs the test steps in order, installs the tools that each needs, and
//! reports how long each took. The steps' commands, lint flags and wasm test timeouts are here, as
//! is the list of end-to-end tests that also run in Firefox.

use std::env;
use std::fmt::Write;
use std::time::{Duration, Instant};

use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};
use crate::{build, chunks, seal};

pub struct Step {
    name: &'static str,
    description: &'static str,
    tools: &'static [Tool],
    run: fn(&mut Toolbox) -> Result,
}

/// The steps during which the page may compile in the background. That compilation takes minutes
/// but occupies only one core, and these steps often leave a core idle.
const CONCURRENT_WITH_PAGE: [&str; 3] = ["clippy", "doc", "native"];
const PAGE: &str = "page";

/// The steps, cheapest first, so that most errors show up within seconds.
static STEPS: [Step; 10] = [
    Step {
        name: "fmt",
        description: "check that rustfmt would change nothing",
        tools: &[Tool::Rustfmt],
        run: |toolbox| cargo(toolbox, "fmt --all --check"),
    },
    Step {
        name: "eslint",
        description: "lint JavaScript, except the files that eslint.config.cjs exempts",
        tools: &[Tool::Eslint],
        run: |toolbox| eslint(toolbox),
    },
    Step {
        name: "clippy",
        description: "lint natively and for wasm32; a warning is an error",
        tools: &[Tool::Clippy, Tool::WasmTarget],
        run: |toolbox| {
            cargo(toolbox, "clippy --workspace --all-targets -- -D warnings")?;
            let wasm =
                "clippy --target wasm32-unknown-unknown --package patternscope --package page";
            cargo(toolbox, &format!("{wasm} --lib --bins --tests -- -D warnings"))
        },
    },
    Step {
        name: "doc",
        description: "build the API documentation natively and for wasm32; a warning is an error",
        tools: &[Tool::WasmTarget],
        run: |toolbox| {
            doc(toolbox, "--workspace")?;
            doc(toolbox, "--target wasm32-unknown-unknown --package page")
        },
    },
    Step {
        name: "native",
        description: "run the unit, integration and doc tests natively",
        tools: &[],
        run: native_tests,
    },
    Step {
        name: "wasm",
        description: "run the tests that need a browser, as wasm in headless Chromium",
        tools: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Chromium],
        run: |toolbox| wasm_tests(toolbox, "GECKODRIVER"),
    },
    Step {
        name: "wasm-firefox",
        description: "run the wasm tests in headless Firefox, which must give the same digests",
        tools: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Firefox, Tool::Geckodriver],
        run: |toolbox| wasm_tests(toolbox, "CHROMEDRIVER"),
    },
    Step {
        name: PAGE,
        description: "build the release page into dist/, and test the tools that build it",
        tools: build::BUILD_TOOLS,
        run: |toolbox| {
            build::build(toolbox)?;
            cargo(toolbox, "test --quiet --profile tool --package split")?;
            cargo(toolbox, "test --quiet --profile tool --package compress")
        },
    },
    Step {
        name: "e2e",
        description: "run the end-to-end tests on the page in dist/, in headless Chromium",
        tools: &[Tool::Chromium, Tool::AxeCore],
        run: |toolbox| e2e_tests(toolbox, "chromium"),
    },
    Step {
        name: "e2e-firefox",
        description: "run the browser-specific end-to-end tests in headless Firefox",
        tools: &[Tool::Firefox, Tool::Geckodriver, Tool::AxeCore],
        run: |toolbox| e2e_tests(toolbox, "firefox"),
    },
];

fn cargo(toolbox: &Toolbox, args: &str) -> Result {
    shell::run(&mut toolbox.shell.cargo(args))
}

fn doc(toolbox: &Toolbox, packages: &str) -> Result {
    let mut command = toolbox.shell.cargo(&format!("doc --no-deps {packages}"));
    shell::run(command.env("RUSTDOCFLAGS", "-D warnings"))
}

fn eslint(toolbox: &Toolbox) -> Result {
    // Without npm, the toolbox has already reported that this check is skipped.
    let Some(modules) = &toolbox.eslint_modules else { return Ok(()) };
    let mut command = toolbox.shell.command("node", [modules.join("eslint/bin/eslint.js")]);
    shell::run(command.args(["--max-warnings", "0", "."]).env("NODE_PATH", modules))
}

/// Runs the native tests, and lets the `page` step reuse the native command that they compiled.
fn native_tests(toolbox: &mut Toolbox) -> Result {
    // `e2e` needs the built page, and the page's tools are tested in the step that builds it.
    cargo(toolbox, "test --workspace --exclude e2e --exclude split --exclude compress")?;
    let command = format!("debug/patternscope{}", env::consts::EXE_SUFFIX);
    let command = chunks::target_folder(&toolbox.shell)?.join(command);
    if command.is_file() {
        toolbox.shell.set(seal::COMMAND, command);
    }
    Ok(())
}

/// Runs the wasm tests in one browser. The environment variable named by `other_driver` is unset,
/// so that the test runner cannot pick the other browser.
fn wasm_tests(toolbox: &Toolbox, other_driver: &str) -> Result {
    let args = "test --target wasm32-unknown-unknown --package patternscope --test wasm";
    let mut command = toolbox.shell.cargo(args);
    command.args(["--profile", "serve"]).env_remove(other_driver);
    // The default timeouts, 20 and 5 seconds, are too short for a browser's cold start on a busy
    // machine.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    command.env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "60");
    shell::run(&mut command)
}

/// Name filters for the end-to-end tests that also run in Firefox. They cover browser-specific
/// behavior: focus, keys, pointers, history, storage and workers. The other tests are not repeated,
/// because drawing is the same in all browsers and the wasm tests already compare the runs'
/// digests.
const FIREFOX_TESTS: [&str; 11] = [
    "accessibility::",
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
/// are slow there. The dark theme differs only in colors, so one browser is enough for its
/// accessibility checks.
const FIREFOX_SKIPS: [&str; 3] =
    ["on_a_desktop_in_dark_mode", "on_a_phone_in_dark_mode", "every_chapter_without_a_jump"];

fn e2e_tests(toolbox: &Toolbox, browser: &str) -> Result {
    let dist = toolbox.shell.root().join("dist");
    if !dist.join("index.html").is_file() {
        return Err("There is no page in dist/ to test: run `cargo xtask build` first.".to_owned());
    }
    let mut command = toolbox.shell.cargo("test --package e2e --no-fail-fast");
    command.env("E2E_DIST", &dist).env("E2E_BROWSER", browser);
    if browser == "firefox" {
        command.args(["--test", "all", "--"]).args(FIREFOX_TESTS);
        command.args(FIREFOX_SKIPS.iter().flat_map(|name| ["--skip", name]));
    }
    shell::run(&mut command)
}

/// Returns the list of steps for `--help`.
pub fn list() -> String {
    let mut text = String::new();
    for step in &STEPS {
        let _ = writeln!(text, "  {:14}{}", step.name, step.description);
    }
    text
}

/// Returns the named steps in their standard order, or all steps if `names` is empty.
pub fn choose(names: &[String]) -> Result<Vec<&'static Step>> {
    if let Some(unknown) = names.iter().find(|name| STEPS.iter().all(|step| step.name != **name)) {
        let known: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        return Err(format!("`{unknown}` is not a step; the steps are: {}.", known.join(", ")));
    }
    let chosen = |step: &&Step| names.is_empty() || names.iter().any(|name| name == step.name);
    Ok(STEPS.iter().filter(chosen).collect())
}

/// Runs the steps until one fails. Always prints the duration of each step at the end.
pub fn run(toolbox: &mut Toolbox, steps: &[&Step]) -> Result {
    let start = Instant::now();
    let mut rows = Vec::new();
    let mut background: Option<build::BackgroundBuild> = None;
    let result = steps.iter().enumerate().try_for_each(|(at, step)| {
        let builds_page_later = || steps[at + 1..].iter().any(|step| step.name == PAGE);
        if CONCURRENT_WITH_PAGE.contains(&step.name) && background.is_none() && builds_page_later()
        {
            toolbox.need(&[Tool::WasmTarget])?;
            background = build::BackgroundBuild::start(toolbox);
        } else if let Some(background) = background.take_if(|_| step.name == PAGE) {
            background.wait();
        }
        run_step(toolbox, step, &mut rows)
    });
    drop(background);
    println!("\n{:32}{:>10}", "step", "seconds");
    for (name, time) in &rows {
        println!("{name:32}{:>10.1}", time.as_secs_f64());
    }
    println!("{:32}{:>10.1}", "total", start.elapsed().as_secs_f64());
    if result.is_ok() {
        println!("\nAll {} steps passed.", steps.len());
        toolbox.warnings.iter().for_each(|message| report(message));
    }
    result
}

fn run_step(toolbox: &mut Toolbox, step: &Step, rows: &mut Vec<(String, Duration)>) -> Result {
    println!("\n== {}: {}", step.name, step.description);
    let start = Instant::now();
    let installed = toolbox.need(step.tools);
    let install_time = start.elapsed();
    match &installed {
        Ok(tools) if tools.is_empty() => {}
        Ok(tools) => rows.push((format!("{} (installing {tools:?})", step.name), install_time)),
        Err(_) => rows.push((format!("{} (tools)", step.name), install_time)),
    }
    installed?;
    let start = Instant::now();
    let result = (step.run)(toolbox);
    let time = start.elapsed();
    let verdict = if result.is_ok() { "passed" } else { "FAILED" };
    report(&format!("{} {verdict} in {:.1} s", step.name, time.as_secs_f64()));
    rows.push((step.name.to_owned(), time));
    result.map_err(|message| format!("step `{}` failed: {message}", step.name))
}

#[cfg(test)]
mod tests {
    use super::{FIREFOX_SKIPS, FIREFOX_TESTS, STEPS, choose};
    use std::fs;

    fn chosen(line: &str) -> Result<Vec<&'static str>, String> {
        let names: Vec<_> = line.split_whitespace().map(str::to_owned).collect();
        choose(&names).map(|steps| steps.iter().map(|step| step.name).collect())
    }

    /// Cargo accepts a filter that matches nothing, so renaming a test could silently drop it.
    #[test]
    fn every_firefox_filter_matches_a_test() {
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
        for filter in FIREFOX_TESTS.iter().chain(&FIREFOX_SKIPS) {
            assert!(tests.iter().any(|test| test.contains(filter)), "no test matches {filter}");
        }
    }

    #[test]
    fn no_name_means_every_step() {
        assert_eq!(chosen("").unwrap().len(), STEPS.len());
    }

    #[test]
    fn named_steps_keep_the_order_of_the_list() {
        assert_eq!(chosen("e2e fmt"), Ok(vec!["fmt", "e2e"]));
    }

    #[test]
    fn an_unknown_step_is_named() {
        assert!(chosen("fmt clipy").unwrap_err().contains("`clipy`"));
    }
}
