//! `cargo xtask build`: builds the release page with trunk, the bundler. Other commands can start
//! the compilation early, in the background. The optimization levels are in `Cargo.toml`, trunk's
//! options in `Trunk.toml`, and wasm-opt's in `wasm_opt.rs`.
//!
//! At the end, trunk calls `cargo xtask seal` (`seal.rs`), which makes the page self-contained and
//! usable offline.

use std::process::{Child, Command, Stdio};

use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};
use crate::{code_files, seal};

pub const BUILD_TOOLS: &[Tool] = &[
    Tool::Challenges,
    Tool::WasmTarget,
    Tool::WasmBindgen,
    Tool::WasmOpt,
    Tool::Esbuild,
    Tool::Trunk,
];

/// Options for building the release page: (for trunk, for cargo). They leave out `--release`. With
/// that flag, trunk would spend minutes running wasm-opt on a binary that `seal` then replaces with
/// split modules.
const RELEASE_OPTIONS: (&str, &str) =
    ("--cargo-profile page --features chunks", "--profile page --features chunks");

/// A background compilation of the release page's wasm binary. Once the dependencies are built, the
/// compiler uses only one core, so other work can run meanwhile. Trunk later reuses the artifacts
/// and reports any compile errors.
pub struct BackgroundBuild(Child);

impl BackgroundBuild {
    /// Starts the compilation. Returns `None` if cargo cannot be started, in which case [`build`]
    /// does all the work.
    pub fn start(toolbox: &Toolbox) -> Option<Self> {
        let line = "build --quiet --target wasm32-unknown-unknown --package page";
        let mut command = toolbox.shell.cargo(&format!("{line} {}", RELEASE_OPTIONS.1));
        command.stdin(Stdio::null()).stderr(Stdio::null()).spawn().ok().map(Self)
    }

    pub fn wait(mut self) {
        if matches!(self.0.try_wait(), Ok(None)) {
            report("Waiting for the release page, which is compiling in the background.");
        }
        let _ = self.0.wait();
    }
}

/// Cancels the compilation if it is still running.
impl Drop for BackgroundBuild {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

pub fn build(toolbox: &mut Toolbox) -> Result {
    toolbox.need(BUILD_TOOLS)?;
    // A failed download should end the build now, and not after the page has compiled.
    code_files::prepare(toolbox)?;
    let line = format!("build {}", RELEASE_OPTIONS.0);
    shell::run(trunk(toolbox, &line).env(seal::SPLIT, "true"))?;
    // Trunk 0.22 leaves this file, which is no part of the site.
    let _ = std::fs::remove_file(toolbox.shell.root().join("dist/.trunk-lock"));
    Ok(())
}

fn trunk(toolbox: &Toolbox, args: &str) -> Command {
    let mut command = toolbox.shell.command("trunk", args.split(' '));
    // By convention any value of NO_COLOR counts, but trunk accepts only `true` and `false`.
    if std::env::var_os("NO_COLOR").is_some() {
        command.env("NO_COLOR", "true");
    }
    command
}
