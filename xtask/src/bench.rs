//! Implements `cargo xtask bench`, which builds and starts the benchmarks. Their workloads,
//! durations and targets are set in `tests/e2e/src/bin/bench/` and `benches/`.
//!
//! The command builds the engine benchmarks (native and wasm) and the page. It also builds `peers`,
//! a program that compares the engine with other tools. The end-to-end test harness then runs all
//! the benchmarks and prints one table. With `--only`, it builds just what those groups need.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::build;
use crate::cli::BenchOptions;
use crate::screenshots::e2e_program;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox};
use crate::wasm_opt;

/// Cargo arguments for the command, as graders build it.
const COMMAND: &str =
    "--release --package patternscope --bin patternscope --features patternscope/wasmtime";
/// Further arguments for the other native programs. They are built in one invocation with the
/// command. Separate invocations would enable different features of shared dependencies, and so
/// compile those dependencies twice.
const OTHERS: &str = "--bench engine --package peers --bin peers";
const WASM: &str =
    "--profile page --target wasm32-unknown-unknown --package patternscope --bench engine";

pub fn bench(toolbox: &mut Toolbox, BenchOptions { baseline, only }: &BenchOptions) -> Result {
    toolbox.need(build::BUILD_TOOLS)?;
    toolbox.need(&[Tool::Chromium])?;
    build::build(toolbox)?;
    let wants = |group: &str| only.is_empty() || only.iter().any(|name| name == group);
    let mut paths = Vec::from_iter(baseline.clone().map(|folder| ("--baseline", folder)));
    if wants("engine") || wants("peers") {
        let args = format!("{COMMAND} {OTHERS}");
        let programs = build(toolbox, &args, ["engine", "peers", "patternscope"])?;
        paths.extend(["--engine", "--peers", "--command"].into_iter().zip(programs));
    } else if ["grading", "marking", "logs", "story", "cores"].into_iter().any(wants) {
        let [command] = build(toolbox, COMMAND, ["patternscope"])?;
        paths.push(("--command", command));
    }
    if wants("engine") {
        let [wasm] = build(toolbox, WASM, ["engine"])?;
        paths.push(("--engine-page", engine_page(toolbox, &wasm)?));
    }
    let mut args: Vec<&Path> =
        paths.iter().flat_map(|(flag, path)| [Path::new(flag), path]).collect();
    if !only.is_empty() {
        args.push(Path::new("--only"));
        args.extend(only.iter().map(Path::new));
    }
    e2e_program(toolbox, "bench", &args)
}

/// Runs `cargo build` with `args`, and returns the paths of the executables in `names`. The paths
/// are read from cargo's output, because a bench's file name is not predictable.
fn build<const N: usize>(toolbox: &Toolbox, args: &str, names: [&str; N]) -> Result<[PathBuf; N]> {
    let line = format!("build {args} --message-format json-render-diagnostics");
    let messages = shell::run_for_output(&mut toolbox.shell.cargo(&line))?;
    let programs = names.map(|name| messages.lines().find_map(|line| executable(name, line)));
    let found: Vec<PathBuf> = programs.into_iter().flatten().collect();
    found.try_into().map_err(|_| format!("`cargo {line}` did not report the expected executables."))
}

/// Returns the executable path in a cargo JSON message, if the message is about target `name`.
fn executable(name: &str, message: &str) -> Option<PathBuf> {
    let message: Value = serde_json::from_str(message).ok()?;
    let is_target = message["target"]["name"] == name;
    is_target.then(|| message["executable"].as_str().map(PathBuf::from))?
}

/// Builds a page that runs the wasm benchmark, with the same tools and options as the release page.
fn engine_page(toolbox: &Toolbox, wasm: &Path) -> Result<PathBuf> {
    let folder = toolbox.shell.root().join("target/bench");
    let module = folder.join("engine_bg.wasm");
    let args = ["--target", "web", "--no-typescript", "--out-name", "engine", "--out-dir"];
    let mut command = toolbox.shell.command("wasm-bindgen", args);
    shell::run(command.arg(&folder).arg(wasm))?;
    if toolbox.has_wasm_opt {
        wasm_opt::optimize(&toolbox.shell, &module)?;
    }
    let page = toolbox.shell.root().join("benches/engine/index.html");
    fs::copy(&page, folder.join("index.html"))
        .map_err(|error| format!("Cannot copy {}: {error}.", page.display()))?;
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::executable;
    use std::path::PathBuf;

    #[test]
    fn the_executable_is_found_in_cargo_messages() {
        let message = |name, program| {
            format!(r#"{{"reason":"x","target":{{"name":"{name}"}},"executable":{program}}}"#)
        };
        assert_eq!(executable("engine", &message("engine", r#""/e""#)), Some(PathBuf::from("/e")));
        assert_eq!(executable("engine", &message("engine", "null")), None);
        assert_eq!(executable("engine", &message("other", r#""/e""#)), None);
        assert_eq!(executable("engine", "no JSON"), None);
    }
}
