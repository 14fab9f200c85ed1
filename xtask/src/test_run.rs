//! `cargo xtask test`: chooses the steps and the effort, provides all their tools, and runs them in
//! order. It ends with each step's duration and with what the run left out. The steps themselves
//! are in `test_steps.rs`.

use std::time::{Duration, Instant};

use crate::build::BackgroundBuild;
use crate::cli::TestOptions;
use crate::code_files;
use crate::engine::ENGINE;
use crate::native_tests::{NEEDS_ENGINE, announce_first_run};
use crate::shell::{Result, is_ci};
use crate::test_steps::{CORE, NATIVE, NATIVE_EXTRA, PAGE, STEPS, Step, WASMTIME};
use crate::tools::{Tool, Toolbox, report};

/// The variable that `crates/effort` reads.
const EFFORT: &str = "PATTERNSCOPE_EFFORT";
const QUICK: &str = "quick";

/// The steps during which the page may compile in the background. That compilation takes minutes
/// but occupies only one core, and these steps often leave a core idle.
const CONCURRENT_WITH_PAGE: [&str; 5] = ["clippy", "doc", NATIVE, NATIVE_EXTRA, "search"];

/// The name and the duration of each part of a run.
type Times = Vec<(&'static str, Duration)>;

impl TestOptions {
    fn is_quick(&self) -> bool {
        self.core || !(self.full || self.deep || self.rest)
    }

    /// Returns the level of effort. Without a flag, it is that of the environment.
    fn effort(&self) -> String {
        match (self.deep, self.is_quick()) {
            (true, _) => "deep".to_owned(),
            (_, false) => "full".to_owned(),
            _ => std::env::var(EFFORT).unwrap_or_else(|_| QUICK.to_owned()),
        }
    }

    /// Whether a missing engine fails the native tests. Only a quick run outside CI goes on.
    fn requires_engine(&self) -> bool {
        is_ci() || !matches!(self.effort().as_str(), "" | QUICK)
    }

    fn includes(&self, step: &Step) -> bool {
        if !self.steps.is_empty() {
            return self.steps.iter().any(|name| name == step.name);
        }
        match step.name {
            NATIVE => !self.rest,
            NATIVE_EXTRA => true,
            WASMTIME => self.deep,
            name if self.core => CORE.contains(&name),
            _ => !self.is_quick(),
        }
    }

    /// Returns the steps to run, in their standard order.
    fn choose(&self) -> Result<Vec<&'static Step>> {
        let known: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        if let Some(unknown) = self.steps.iter().find(|name| !known.contains(&name.as_str())) {
            return Err(format!("`{unknown}` is not a step; the steps are: {}.", known.join(", ")));
        }
        Ok(STEPS.iter().filter(|step| self.includes(step)).collect())
    }

    /// Describes what a run leaves out of `--full`, and how to run it. May be empty.
    fn left_out(&self) -> String {
        let skipped = STEPS.iter().filter(|step| step.name != WASMTIME && !self.includes(step));
        // `--rest` follows a run of `cargo test`.
        let skipped = skipped.filter(|step| !(self.rest && step.name == NATIVE));
        let mut lines: Vec<_> = skipped.map(Step::summary).collect();
        if self.effort() == QUICK {
            lines.push("  most cases of the random and exhaustive tests".to_owned());
        }
        if lines.is_empty() {
            return String::new();
        }
        format!(
            "\nLeft out:\n{}\nRun it all with `cargo xtask test --full`, which needs Chromium and \
             Firefox.\nTo run only some steps, name them: `cargo xtask test fmt clippy`.\n",
            lines.join("\n")
        )
    }
}

/// Runs the steps until one fails. Always prints the duration of each step at the end.
pub fn run(toolbox: &mut Toolbox, options: &TestOptions) -> Result {
    let steps = options.choose()?;
    toolbox.shell.set(EFFORT, options.effort());
    let (start, mut times) = (Instant::now(), Times::new());
    if steps.iter().any(|step| step.name == NATIVE) {
        announce_first_run(toolbox)?;
    }
    println!("== tools: find or install the tools of all steps");
    provide_tools(toolbox, &steps, options)?;
    let steps = runnable(toolbox, steps, options)?;
    times.push(("tools", start.elapsed()));
    let result = run_steps(toolbox, &steps, &mut times);
    times.push(("total", start.elapsed()));
    println!("\n{:16}{:>10}", "step", "seconds");
    for (name, time) in &times {
        println!("{name:16}{:>10.1}", time.as_secs_f64());
    }
    result?;
    println!("\nPassed, at {} effort.", options.effort());
    toolbox.warnings.iter().for_each(|message| report(message));
    print!("{}", options.left_out());
    Ok(())
}

/// Provides the tools of `steps`, and builds the engine for the native tests.
fn provide_tools(toolbox: &mut Toolbox, steps: &[&Step], options: &TestOptions) -> Result {
    let mut tools: Vec<Tool> = steps.iter().flat_map(|step| step.tools).copied().collect();
    let uses_engine = steps.iter().any(|step| step.name == NATIVE_EXTRA);
    if uses_engine && options.requires_engine() {
        tools.push(Tool::EngineCompiler);
    }
    toolbox.need(&tools)?;
    if uses_engine && let Err(why) = code_files::provide(toolbox, &ENGINE) {
        if options.requires_engine() {
            return Err(why);
        }
        toolbox.warn(format!(
            "The tests that run JavaScript are left out: those of the sandbox, the challenges and \
             their grading, which have `{NEEDS_ENGINE}` in their names.\n{why}"
        ));
    }
    Ok(())
}

/// Leaves out the steps that cannot run here, with a warning. Fails if the user has named one.
fn runnable<'s>(
    toolbox: &mut Toolbox,
    steps: Vec<&'s Step>,
    options: &TestOptions,
) -> Result<Vec<&'s Step>> {
    let mut runnable = Vec::new();
    for step in steps {
        match step.obstacle(toolbox) {
            None => runnable.push(step),
            Some(why) if options.steps.is_empty() => {
                toolbox.warn(format!("The step `{}` is skipped. {why}", step.name));
            }
            Some(why) => return Err(format!("step `{}` cannot run: {why}", step.name)),
        }
    }
    Ok(runnable)
}

fn run_steps(toolbox: &mut Toolbox, steps: &[&Step], times: &mut Times) -> Result {
    let builds_page = steps.iter().any(|step| step.name == PAGE);
    let mut background = None;
    for step in steps {
        if builds_page && background.is_none() && CONCURRENT_WITH_PAGE.contains(&step.name) {
            background = BackgroundBuild::start(toolbox);
        }
        println!("\n== {}: {}", step.name, step.description);
        let start = Instant::now();
        if let Some(background) = background.take_if(|_| step.name == PAGE) {
            background.wait();
        }
        let result = (step.run)(toolbox);
        let (verdict, time) = (if result.is_ok() { "passed" } else { "FAILED" }, start.elapsed());
        report(&format!("{} {verdict} in {:.1} s", step.name, time.as_secs_f64()));
        times.push((step.name, time));
        result.map_err(|message| format!("step `{}` failed: {message}", step.name))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{STEPS, Toolbox, runnable};
    use crate::cli::{Command, TestOptions};
    use crate::shell::Shell;
    use clap::Parser;

    fn options(line: &str) -> TestOptions {
        match Command::parse_from(format!("xtask test {line}").split_whitespace()) {
            Command::Test(options) => options,
            other => panic!("{other:?}"),
        }
    }

    fn chosen(line: &str) -> Result<Vec<&'static str>, String> {
        options(line).choose().map(|steps| steps.iter().map(|step| step.name).collect())
    }

    #[test]
    fn no_name_means_the_native_tests_or_with_more_effort_every_step() {
        assert_eq!(chosen(""), Ok(vec!["native", "native-extra"]));
        let mut full = chosen("--full").unwrap();
        full.push("wasmtime");
        assert_eq!(full.len(), STEPS.len());
        assert_eq!(chosen("--deep"), Ok(full));
        for line in ["--full", "--deep"] {
            assert_eq!(options(line).left_out(), "");
        }
    }

    #[test]
    fn the_rest_is_every_step_but_that_of_cargo_test() {
        let mut all = chosen("--full").unwrap();
        all.retain(|name| *name != "native");
        assert_eq!((chosen("--rest"), options("--rest").effort()), (Ok(all), "full".to_owned()));
    }

    #[test]
    fn the_core_is_a_fixed_list_and_names_every_other_step_as_left_out() {
        let mut core = vec![
            "fmt",
            "eslint",
            "clippy",
            "doc",
            "native",
            "native-extra",
            "search",
            "page",
            "e2e-core",
        ];
        assert_eq!(chosen("--core").unwrap(), core);
        let left_out = options("--core --rest").left_out();
        for name in chosen("--full").unwrap() {
            assert_eq!(left_out.contains(&format!("\n  {name} ")), !core.contains(&name), "{name}");
        }
        core.retain(|name| *name != "native");
        assert_eq!(chosen("--core --rest").unwrap(), core);
        assert!(options("--core --rest").is_quick());
    }

    #[test]
    fn named_steps_keep_the_order_of_the_list() {
        assert_eq!(chosen("e2e fmt"), Ok(vec!["fmt", "e2e"]));
        assert_eq!(chosen("--deep native"), Ok(vec!["native"]));
    }

    #[test]
    fn a_step_that_cannot_run_is_skipped_with_a_warning_unless_it_is_named() {
        let mut toolbox = Toolbox::open().unwrap();
        toolbox.shell = Shell::with_only("absent".into());
        let mut count = |line: &str| {
            let options = options(line);
            runnable(&mut toolbox, options.choose()?, &options).map(|steps| steps.len())
        };
        let blocked = ["eslint", "tutorial", "search", "e2e-webkit"];
        for name in blocked {
            assert!(count(&format!("--full fmt {name}")).unwrap_err().contains(name));
        }
        assert_eq!(count("--deep"), Ok(STEPS.len() - blocked.len()));
        let warnings = toolbox.warnings.concat();
        assert!(blocked.iter().all(|it| warnings.contains(&format!("`{it}` is skipped"))));
    }

    #[test]
    fn an_unknown_step_is_named() {
        assert!(chosen("fmt clipy").unwrap_err().contains("`clipy`"));
    }
}
