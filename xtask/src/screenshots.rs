//! `cargo xtask screenshots`: builds the page and saves screenshots of it, by default in
//! target/screenshots. They are chosen and taken by `tests/e2e/src/bin/screenshots`, a program
//! of the end-to-end test harness. `tests/e2e/src/bin/animation/main.rs` adds the README's GIF.

use std::path::{Path, PathBuf};

use crate::browser::CHROMIUM;
use crate::build::build;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};

pub fn screenshots(toolbox: &mut Toolbox, folder: Option<PathBuf>) -> Result {
    toolbox.need(&[Tool::Chromium])?;
    build(toolbox)?;
    let folder = folder.unwrap_or_else(|| toolbox.shell.root().join("target/screenshots"));
    e2e_program(toolbox, "screenshots", &[&folder])?;
    e2e_program(toolbox, "animation", &[&folder.join("bank-transfer.gif")])?;
    report(&format!("The screenshots are in {}.", folder.display()));
    Ok(())
}

/// Runs a program of the end-to-end harness on the page in dist/.
pub fn e2e_program(toolbox: &Toolbox, name: &str, args: &[&Path]) -> Result {
    let mut command = toolbox.shell.cargo(&format!("run --package e2e --bin {name} --"));
    command.args(args).env("E2E_DIST", toolbox.shell.root().join("dist"));
    CHROMIUM.share_temp_folder(&toolbox.shell, &mut command)?;
    shell::run(&mut command)
}
