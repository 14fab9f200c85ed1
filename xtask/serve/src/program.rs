//! Compiles the page's program with the options that `Trunk.toml` gives trunk, and generates its
//! JavaScript bindings with wasm-bindgen's library.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

use serde_json::Value;
use wasm_bindgen_cli_support::Bindgen;

use crate::site::{hash, reset};
use crate::{Result, io_error};

/// Compiles the binary `bin` of the package at `manifest`. Returns the name of the result and its
/// folder below `cache`, which holds `NAME.js` and `NAME_bg.wasm`.
pub fn build(manifest: &str, bin: &str, cache: &Path) -> Result<(String, PathBuf)> {
    let wasm = compile(manifest, bin)?;
    // Cargo writes the file only after a change, and hashing its content would take a second.
    let written = fs::metadata(&wasm).and_then(|file| file.modified()).map_err(io_error(&wasm))?;
    let name = format!("{bin}-{}", hash(&written));
    let folder = cache.join(&name);
    if !folder.is_dir() {
        let unfinished = cache.join("unfinished");
        reset(cache)?;
        let mut bindgen = Bindgen::new();
        let bindgen = bindgen.input_path(&wasm).out_name(bin).omit_default_module_path(false);
        let generated = bindgen.web(true).and_then(|bindgen| bindgen.generate(&unfinished));
        generated.map_err(|error| format!("wasm-bindgen failed: {error:#}"))?;
        for suffix in [".js", "_bg.wasm"] {
            let [from, to] = [bin, &name].map(|stem| unfinished.join(format!("{stem}{suffix}")));
            fs::rename(&from, to).map_err(io_error(&from))?;
        }
        fs::rename(&unfinished, &folder).map_err(io_error(&folder))?;
    }
    Ok((name, folder))
}

fn compile(manifest: &str, bin: &str) -> Result<PathBuf> {
    let options = "build --target wasm32-unknown-unknown --profile serve \
                   --message-format json-render-diagnostics";
    let mut cargo = Command::new("cargo");
    cargo.args(options.split_whitespace()).args(["--manifest-path", manifest, "--bin", bin]);
    let executable = |line: &str| {
        let message: Value = serde_json::from_str(line).ok()?;
        message["executable"].as_str().map(PathBuf::from)
    };
    let found = run_cargo(&mut cargo)?.lines().rev().find_map(executable);
    found.ok_or_else(|| format!("Cargo built no program called `{bin}`."))
}

/// Runs `cargo`, and returns its standard output. Its standard error is shown as it arrives. After
/// a failure, that is also the error, from its first line that starts with `error`.
pub fn run_cargo(cargo: &mut Command) -> Result<String> {
    let failed = |error| format!("Cannot run cargo: {error}.");
    cargo.env("CARGO_TERM_COLOR", "never").stdin(Stdio::null());
    let mut child = cargo.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().map_err(failed)?;
    let stderr = BufReader::new(child.stderr.take().expect("a pipe was requested"));
    let echo = thread::spawn(|| {
        let lines = stderr.split(b'\n').map_while(std::io::Result::ok);
        let lines = lines.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        lines.inspect(|line| eprintln!("{line}")).collect::<Vec<_>>()
    });
    let output = child.wait_with_output().map_err(failed)?;
    let lines = echo.join().unwrap_or_default();
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    match lines.iter().position(|line| line.starts_with("error")) {
        Some(first) => Err(lines[first..].join("\n")),
        None => Err(format!("Cargo failed ({}).", output.status)),
    }
}
