//! The steps that test the page in `dist/` in a browser, with the lists of tests for the core,
//! Firefox and WebKit.

use std::env;
use std::process::Command;

use crate::browser::{Browser, CHROMIUM, FIREFOX};
use crate::shell::{self, Result};
use crate::tools::Toolbox;
use crate::{chunks, seal};

/// The browser tests and their harness, whose WebDriver client is slow to compile.
const E2E: &str = "--package e2e";

/// Name filters for the Chromium tests that gate every change.
const CORE_TESTS: [&str; 22] = [
    // Each pattern's digest and first visit.
    "webkit::every_pattern_reproduces_its_native_digest",
    "chunks::no_first_visit_grows",
    "main_stories::every_story_plays_on_a_first_visit",
    // The way to the three main stories and their settings.
    "front_door::the_scenarios_are_on_the_first_screen",
    "front_door::continue_opens",
    "front_door::the_button_to_the_main_settings",
    "first_paint::an_early_click_on_the_way_to_the_settings",
    // The three main stories.
    "main_stories::the_likes",
    "main_stories::the_bank",
    "main_stories::the_clinics",
    // A crash, its repair and the recovery.
    "recovery::a_crash_is_repaired",
    // Dragging φ, and reading a chapter by each control.
    "twice_and_back::",
    // Sharing.
    "share::share_copies_the_link_to_this_moment",
    "basics::a_shared_link_reports_whether_its_run_is_reproduced",
    // Saved work.
    "scenes::the_home_page_continues_at_the_furthest_part",
    "worksheet_students::answers_and_drafts_of_earlier_versions",
    "kept_work::every_kind_of_work_follows_the_answer",
    "kept_work_students::answers_of_version_0_11_0",
    // Marking.
    "grading::marks_outlast_a_new_class_list",
    "grading_import::a_class_is_graded_twice",
    "worksheets::a_worksheet_is_built_solved_by_three_students",
    // A challenge.
    "challenges::a_wrong_solution",
];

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

/// The name filter for the tests that the steps `e2e` and `e2e-firefox` leave to WebKit.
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

fn command_for(toolbox: &Toolbox, browser: &Browser, name: &str) -> Result<Command> {
    let mut command = e2e_command(toolbox, name)?;
    browser.share_temp_folder(&toolbox.shell, &mut command)?;
    Ok(command)
}

/// Some Chromium tests compare the page with the native command. Without the step `native`, they
/// get the unoptimized one, which the step `page` also uses.
fn chromium_command(toolbox: &Toolbox) -> Result<Command> {
    let mut command = command_for(toolbox, &CHROMIUM, "chromium")?;
    if toolbox.shell.var(seal::COMMAND).is_none() {
        shell::run(&mut toolbox.shell.cargo("build --profile tool --package patternscope"))?;
        let program = format!("tool/patternscope{}", env::consts::EXE_SUFFIX);
        command.env(seal::COMMAND, chunks::target_folder(&toolbox.shell)?.join(program));
    }
    Ok(command)
}

pub fn core(toolbox: &mut Toolbox) -> Result {
    let mut command = chromium_command(toolbox)?;
    shell::run(command.args(["--test", "all", "--"]).args(CORE_TESTS))
}

pub fn chromium(toolbox: &mut Toolbox) -> Result {
    let mut command = chromium_command(toolbox)?;
    shell::run(command.args(["--", "--skip", WEBKIT_TOUR]))
}

pub fn firefox(toolbox: &mut Toolbox) -> Result {
    let mut command = command_for(toolbox, &FIREFOX, "firefox")?;
    command.args(["--test", "all", "--"]).args(FIREFOX_TESTS);
    shell::run(command.args(FIREFOX_SKIPS.iter().flat_map(|name| ["--skip", name])))
}

pub fn webkit(toolbox: &mut Toolbox) -> Result {
    let mut command = e2e_command(toolbox, "webkit")?;
    // One at a time, so that no test takes the port that another has chosen for its driver.
    shell::run(command.args(["--test", "all", "--", "--test-threads=1"]).args(WEBKIT_TESTS))
}

#[cfg(test)]
mod tests {
    use super::{CORE_TESTS, FIREFOX_SKIPS, FIREFOX_TESTS, WEBKIT_TESTS};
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
        for filter in [&CORE_TESTS[..], &FIREFOX_TESTS, &FIREFOX_SKIPS, &WEBKIT_TESTS].concat() {
            assert!(tests.iter().any(|test| test.contains(filter)), "no test matches {filter}");
        }
    }
}
