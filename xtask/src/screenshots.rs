//! `cargo xtask screenshots`: builds the page, and starts the program that takes the screenshots.
//! This file sets the default output folder. `tests/e2e/src/bin/screenshots.rs` chooses which
//! screenshots to take.
//!
//! The screenshot program belongs to the end-to-end test harness (the `e2e` package).
//!
//! `cargo xtask bench` runs another program from that package in the same way.

use std::path::{Path, PathBuf};

use crate::build::build;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};

pub fn screenshots(toolbox: &mut Toolbox, folder: Option<PathBuf>) -> Result {
    toolbox.need(&[Tool::Chromium])?;
    build(toolbox)?;
    let folder = folder.unwrap_or_else(|| toolbox.shell.root().join("target/screenshots"));
    e2e_program(toolbox, "screenshots", &[&folder])?;
    report(&format!("The screenshots are in {}.", folder.display()));
    Ok(())
}

/// Runs a program of the end-to-end harness on the page in dist/.
pub fn e2e_program(toolbox: &Toolbox, name: &str, args: &[&Path]) -> Result {
    let mut command = toolbox.shell.cargo(&format!("run --quiet --package e2e --bin {name} --"));
    command.args(args).env("E2E_DIST", toolbox.shell.root().join("dist"));
    shell::run(&mut command)
}
