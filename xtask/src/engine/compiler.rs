//! Finds or installs a C compiler for wasm32: clang, or the clang inside Zig. pip installs Zig
//! without root on every platform.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::install::install;
use crate::shell::{Result, Shell};
use crate::tools::{Toolbox, report};

const ZIG: &str = "0.17.1";

pub(super) enum Compiler {
    Clang,
    /// The folder of the Python package `ziglang`.
    Zig(PathBuf),
}

impl Compiler {
    pub(super) fn find_or_install(toolbox: &Toolbox) -> Result<Self> {
        let shell = &toolbox.shell;
        // Apple's clang has no WebAssembly target.
        let targets = shell.try_output("clang", &["--print-targets"]).unwrap_or_default();
        if targets.contains("wasm32") {
            return Ok(Self::Clang);
        }
        let folder = toolbox.cache().join(format!("ziglang-{ZIG}"));
        let package = folder.join("ziglang");
        if !zig(&package).is_file() {
            install_zig(shell, &folder)?;
        }
        Ok(Self::Zig(package))
    }

    pub(super) fn command(&self, shell: &Shell) -> Command {
        match self {
            Self::Clang => shell.command("clang", [""; 0]),
            Self::Zig(package) => {
                let mut command = shell.command(&zig(package).to_string_lossy(), ["clang"]);
                command.arg("-idirafter").arg(package.join("lib/include"));
                command
            }
        }
    }
}

fn zig(package: &Path) -> PathBuf {
    package.join(format!("zig{EXE_SUFFIX}"))
}

fn install_zig(shell: &Shell, folder: &Path) -> Result {
    let has_pip = |python: &&str| shell.try_output(python, &["-m", "pip", "--version"]).is_some();
    let python = ["python3", "python", "py"].into_iter().find(has_pip).ok_or(
        "There is no C compiler for WebAssembly. Install clang, or Python with pip, which can then \
         fetch one.",
    )?;
    report("There is no clang for WebAssembly. Installing Zig's with pip.");
    let options = "-m pip install --quiet --no-deps --no-compile --only-binary :all: --upgrade";
    let mut command = shell.command(python, options.split(' '));
    install("Zig", command.arg(format!("ziglang=={ZIG}")).arg("--target").arg(folder))
}
