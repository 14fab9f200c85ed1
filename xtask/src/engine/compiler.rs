//! Finds or installs a C compiler for wasm32. The engine's step counts depend on the compiler, so
//! the first choice is the clang inside one pinned version of Zig, which pip installs without root
//! on every platform. The system's clang is the fallback.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::install::install;
use crate::shell::{Result, Shell};
use crate::tools::{Toolbox, report};

const ZIG: &str = "0.17.1";

pub(super) enum Compiler {
    /// The name or the path of the program.
    Clang(String),
    /// The folder of the Python package `ziglang`.
    Zig(PathBuf),
}

impl Compiler {
    pub(super) fn find_or_install(toolbox: &mut Toolbox) -> Result<Self> {
        let why = match provide_zig(toolbox) {
            Ok(package) => return Ok(Self::Zig(package)),
            Err(why) => why,
        };
        let Some(clang) = find_clang(&toolbox.shell) else { return Err(why) };
        toolbox.warn(format!(
            "{why}\nThe engine is compiled with the system's clang instead. Near a limit, its \
             verdicts may differ from those of other builds."
        ));
        Ok(Self::Clang(clang))
    }

    pub(super) fn command(&self, shell: &Shell) -> Command {
        match self {
            Self::Clang(clang) => shell.command(clang, [""; 0]),
            Self::Zig(package) => {
                let mut command = shell.command(&zig(package).to_string_lossy(), ["clang"]);
                command.arg("-idirafter").arg(package.join("lib/include"));
                command
            }
        }
    }
}

/// Returns what the user must install to get a compiler, if anything.
pub(super) fn missing_tool(toolbox: &Toolbox) -> Option<&'static str> {
    let (shell, package) = (&toolbox.shell, zig_package(toolbox));
    if zig_runs(shell, &package) || find_clang(shell).is_some() {
        None
    } else if zig(&package).is_file() {
        Some("clang (on macOS: `brew install llvm`), because Zig does not run on this system")
    } else {
        python_with_pip(shell).is_none().then_some("Python with pip or clang for WebAssembly")
    }
}

/// Returns a clang with the WebAssembly target. Apple's lacks it, and Homebrew does not put its own
/// on the PATH.
fn find_clang(shell: &Shell) -> Option<String> {
    let has_target = |clang: &String| {
        shell.try_output(clang, &["--print-targets"]).is_some_and(|it| it.contains("wasm32"))
    };
    Some("clang".to_owned()).filter(has_target).or_else(|| {
        let prefix = shell.try_output("brew", &["--prefix", "llvm"])?;
        Some(format!("{}/bin/clang", prefix.trim())).filter(has_target)
    })
}

fn python_with_pip(shell: &Shell) -> Option<&'static str> {
    let has_pip = |python: &&str| shell.try_output(python, &["-m", "pip", "--version"]).is_some();
    ["python3", "python", "py"].into_iter().find(has_pip)
}

fn zig_package(toolbox: &Toolbox) -> PathBuf {
    toolbox.cache().join(format!("ziglang-{ZIG}")).join("ziglang")
}

fn zig(package: &Path) -> PathBuf {
    package.join(format!("zig{EXE_SUFFIX}"))
}

/// Compiles an empty file. pip may install a Zig that needs a newer operating system.
fn zig_runs(shell: &Shell, package: &Path) -> bool {
    let args = ["clang", "--target=wasm32-unknown-unknown", "-xc", "-S", "-o", "-", "-"];
    shell.try_output(&zig(package).to_string_lossy(), &args).is_some()
}

/// Returns a command that installs wheels into `folder` and nowhere else. It overrides the user's
/// settings for where pip may install, and keeps all others, such as the index and the proxy.
fn pip_install(shell: &Shell, python: &str, folder: &Path) -> Command {
    let options = "-m pip install --retries 2 --no-deps --no-compile --only-binary :all: --upgrade";
    let mut command = shell.command(python, options.split(' '));
    command.args(["--no-user", "--prefix=", "--target"]).arg(folder);
    // pip has no empty root, and on Windows any root also selects a drive.
    if cfg!(unix) {
        command.arg("--root=/");
    }
    // This setting has two names, and no flag that turns it off.
    command.env("PIP_REQUIRE_VIRTUALENV", "0").env("PIP_REQUIRE_VENV", "0");
    command
}

/// Installs Zig if necessary, and returns its package's folder.
fn provide_zig(toolbox: &Toolbox) -> Result<PathBuf> {
    let (shell, package) = (&toolbox.shell, zig_package(toolbox));
    if !zig(&package).is_file() {
        let python = python_with_pip(shell).ok_or("Python with pip is missing, and so is Zig.")?;
        report("Installing Zig's C compiler with pip: 100 MB to download, 400 MB on disk.");
        let mut command = pip_install(shell, python, &package.with_file_name(""));
        install("Zig", command.arg(format!("ziglang=={ZIG}")))?;
    }
    if zig_runs(shell, &package) {
        Ok(package)
    } else {
        Err(format!("{} does not run on this system.", zig(&package).display()))
    }
}
