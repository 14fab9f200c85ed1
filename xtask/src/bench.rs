//! `cargo xtask bench`: builds the engine's measurements natively and for the browser, those of its
//! peers, and the page, and lets the end-to-end harness measure them all and print one table.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::chunks::WASM_OPT;
use crate::page;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox};

/// In one build, or the features of what they share would differ and all of it be compiled twice.
const NATIVE: &str = "--release --package patternscope --bin patternscope --bench engine \
    --package peers --bin peers";
const WASM: &str =
    "--profile page --target wasm32-unknown-unknown --package patternscope --bench engine";

pub fn bench(toolbox: &mut Toolbox) -> Result {
    toolbox.need(page::BUILD_TOOLS)?;
    toolbox.need(&[Tool::Chromium])?;
    page::build(toolbox)?;
    let [engine, peers, command] = build(toolbox, NATIVE, ["engine", "peers", "patternscope"])?;
    let [wasm] = build(toolbox, WASM, ["engine"])?;
    let folder = engine_page(toolbox, &wasm)?;
    page::e2e_program(toolbox, "bench", &[&engine, &folder, &peers, &command])
}

/// Where cargo puts these programs; that of benches/engine gets a name that it makes up.
fn build<const N: usize>(toolbox: &Toolbox, what: &str, names: [&str; N]) -> Result<[PathBuf; N]> {
    let line = format!("build {what} --message-format json-render-diagnostics");
    let messages = shell::run_for_output(&mut toolbox.shell.cargo(&line))?;
    let programs = names.map(|name| messages.lines().find_map(|line| executable(name, line)));
    let found: Vec<PathBuf> = programs.into_iter().flatten().collect();
    found.try_into().map_err(|_| format!("`cargo {line}` does not say what it has built."))
}

/// Where `message` of cargo says that the program `name` is.
fn executable(name: &str, message: &str) -> Option<PathBuf> {
    let message: Value = serde_json::from_str(message).ok()?;
    let is_it = message["target"]["name"] == name;
    is_it.then(|| message["executable"].as_str().map(PathBuf::from))?
}

/// A page that runs it, made as trunk makes ours: by the same tools with the same options.
fn engine_page(toolbox: &Toolbox, wasm: &Path) -> Result<PathBuf> {
    let folder = toolbox.shell.root().join("target/bench");
    let module = folder.join("engine_bg.wasm");
    let words = ["--target", "web", "--no-typescript", "--out-name", "engine", "--out-dir"];
    let mut command = toolbox.shell.command("wasm-bindgen", words);
    shell::run(command.arg(&folder).arg(wasm))?;
    if toolbox.has_wasm_opt {
        let mut command = toolbox.shell.command("wasm-opt", WASM_OPT);
        shell::run(command.arg(&module).arg(&module))?;
    }
    let page = toolbox.shell.root().join("benches/engine/index.html");
    fs::copy(&page, folder.join("index.html"))
        .map_err(|error| format!("{} cannot be copied: {error}.", page.display()))?;
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::executable;
    use std::path::PathBuf;

    #[test]
    fn a_program_is_found_among_the_messages_of_cargo() {
        let message = |name, program| {
            format!(r#"{{"reason":"x","target":{{"name":"{name}"}},"executable":{program}}}"#)
        };
        assert_eq!(executable("engine", &message("engine", r#""/e""#)), Some(PathBuf::from("/e")));
        assert_eq!(executable("engine", &message("engine", "null")), None);
        assert_eq!(executable("engine", &message("other", r#""/e""#)), None);
        assert_eq!(executable("engine", "no JSON"), None);
    }
}
