//! The `native` step of `cargo xtask test`. The tests that run JavaScript are ignored by default.
//! They run as a second group, which is left out if the challenges' engine could not be built.

use std::env;
use std::path::PathBuf;

use crate::engine::ENGINE;
use crate::shell::{self, Result};
use crate::tools::{Toolbox, report};
use crate::{chunks, estimate, seal};

/// The product and xtask. Cargo unifies features over the selected packages, so any other selection
/// would compile dependencies again.
const MAIN: &str = "--workspace --exclude e2e --exclude compress --exclude devserver \
                    --exclude meter --exclude split";

/// The word in the path of every test that needs the engine.
pub const NEEDS_ENGINE: &str = "quickjs";

/// The variable that makes `crates/script/src/native.rs` refuse to load the engine. A test that
/// lacks `#[ignore]` by mistake thus fails on every machine, and not only on those without Python.
const WITHHELD: &str = "PATTERNSCOPE_TEST_WITHOUT_ENGINE";

/// Says how long the tests take, if they have never been compiled.
pub fn announce_first_run(toolbox: &Toolbox) -> Result {
    if !native_command(toolbox)?.is_file() {
        let cost = estimate::TEST.cost();
        report(&format!("At quick effort, the first run of the native tests takes {cost}."));
    }
    Ok(())
}

fn native_command(toolbox: &Toolbox) -> Result<PathBuf> {
    let command = format!("debug/patternscope{}", env::consts::EXE_SUFFIX);
    Ok(chunks::target_folder(&toolbox.shell)?.join(command))
}

pub fn run(toolbox: &mut Toolbox) -> Result {
    let test = || toolbox.shell.cargo(&format!("test --no-fail-fast {MAIN}"));
    let others = shell::run(test().env(WITHHELD, "1"));
    if ENGINE.is_cached(toolbox) {
        shell::run(test().args(["--tests", NEEDS_ENGINE, "--", "--include-ignored", "--quiet"]))?;
    }
    others?;
    reuse_native_command(toolbox)
}

/// Lets the `page` step use the native command that is compiled with the native tests.
pub fn reuse_native_command(toolbox: &mut Toolbox) -> Result {
    shell::run(&mut toolbox.shell.cargo(&format!("test --no-run {MAIN}")))?;
    let command = native_command(toolbox)?;
    if command.is_file() {
        toolbox.shell.set(seal::COMMAND, command);
    }
    Ok(())
}

pub fn search_obstacle(toolbox: &Toolbox) -> Option<String> {
    toolbox.shell.which("node").is_none().then(|| "Node.js is missing.".to_owned())
}

/// Runs the `search` step, which is the one test that needs Node.js.
pub fn search(toolbox: &mut Toolbox) -> Result {
    let line = format!("test {MAIN} --test all -- --ignored guide::search::");
    shell::run(&mut toolbox.shell.cargo(&line))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_native_loader_reads_the_same_variable() {
        assert!(include_str!("../../crates/script/src/native.rs").contains(super::WITHHELD));
    }
}
