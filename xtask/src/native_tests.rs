//! The `native` step of `cargo xtask test`. The tests that run JavaScript are a group of their own,
//! which is left out if the challenges' engine could not be built.

use std::env;

use crate::engine::ENGINE;
use crate::shell::{self, Result};
use crate::tools::Toolbox;
use crate::{chunks, seal};

/// The product and xtask. Cargo unifies features over the selected packages, so any other selection
/// would compile dependencies again.
const MAIN: &str = "--workspace --exclude e2e --exclude compress --exclude devserver \
                    --exclude meter --exclude split";

/// The word in the path of every test that needs the engine.
pub const NEEDS_ENGINE: &str = "quickjs";

/// The variable that makes `crates/script/src/native.rs` refuse to load the engine. A test that
/// lacks [`NEEDS_ENGINE`] by mistake thus fails on every machine.
const WITHHELD: &str = "PATTERNSCOPE_TEST_WITHOUT_ENGINE";

pub fn run(toolbox: &mut Toolbox) -> Result {
    let test = |filter: &str| {
        toolbox.shell.cargo(&format!("test --no-fail-fast {MAIN} {filter} {NEEDS_ENGINE}"))
    };
    let others = shell::run(test("-- --skip").env(WITHHELD, "1"));
    if ENGINE.is_cached(toolbox) {
        shell::run(&mut test("--quiet --tests"))?;
    }
    others?;
    reuse_native_command(toolbox)
}

/// Lets the `page` step use the native command that is compiled with the native tests.
pub fn reuse_native_command(toolbox: &mut Toolbox) -> Result {
    shell::run(&mut toolbox.shell.cargo(&format!("test --quiet --no-run {MAIN}")))?;
    let command = format!("debug/patternscope{}", env::consts::EXE_SUFFIX);
    let command = chunks::target_folder(&toolbox.shell)?.join(command);
    if command.is_file() {
        toolbox.shell.set(seal::COMMAND, command);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_native_loader_reads_the_same_variable() {
        assert!(include_str!("../../crates/script/src/native.rs").contains(super::WITHHELD));
    }
}
