//! The native steps of `cargo xtask test`. `native` is plain `cargo test`, and `native-extra` has
//! what that leaves out.

use std::env;
use std::path::PathBuf;

use crate::engine::ENGINE;
use crate::shell::{self, Result};
use crate::tools::{Toolbox, report};
use crate::{chunks, estimate, seal};

/// The lab with its comparison with Stateright. Cargo unifies features over the selected packages,
/// so `--package peers` would compile the lab again.
const PEERS: &str = "--workspace --exclude e2e --exclude compress --exclude devserver \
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

/// Runs the tests of the lab's crates.
pub fn lab(toolbox: &mut Toolbox) -> Result {
    shell::run(toolbox.shell.cargo("test --no-fail-fast").env(WITHHELD, "1"))?;
    reuse_native_command(toolbox)
}

/// Runs the tests of xtask and of the comparison with Stateright, and, if the challenges' engine
/// could be built, those that run JavaScript.
pub fn extra(toolbox: &mut Toolbox) -> Result {
    let test = |line: &str| shell::run(&mut toolbox.shell.cargo(&format!("test {line}")));
    test("--no-fail-fast --package xtask")?;
    // Its modules are named, because `--bin peers` would compile the lab again too.
    test(&format!("{PEERS} --tests -- --quiet staleness::tests:: two_phase::tests::"))?;
    if ENGINE.is_cached(toolbox) {
        test(&format!("--no-fail-fast --tests {NEEDS_ENGINE} -- --include-ignored --quiet"))?;
        reuse_native_command(toolbox)?;
    }
    Ok(())
}

/// Lets the `page` step use the native command that was compiled with the lab's tests.
fn reuse_native_command(toolbox: &mut Toolbox) -> Result {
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
    shell::run(&mut toolbox.shell.cargo("test --test all -- --ignored guide::search::"))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::process::Command;

    #[test]
    fn the_comparison_with_stateright_changes_no_feature_of_the_labs_libraries() {
        let libraries = |selection: &str| -> BTreeSet<String> {
            let mut tree = Command::new(env!("CARGO"));
            tree.args(["tree", "--prefix", "none", "--format", "{p} {f}"]).current_dir("..");
            let output = tree.args(selection.split_whitespace()).output().unwrap();
            let text = String::from_utf8(output.stdout).unwrap();
            text.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
        };
        let (lab, with_peers) = (libraries(""), libraries(super::PEERS));
        let changed: Vec<_> = lab.difference(&with_peers).collect();
        assert!(!lab.is_empty() && changed.is_empty(), "{changed:?}");
    }

    #[test]
    fn the_native_loader_reads_the_same_variable() {
        assert!(include_str!("../../crates/script/src/native.rs").contains(super::WITHHELD));
    }
}
