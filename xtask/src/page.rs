//! The commands that serve the page, build it and take screenshots of it.

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::chunks;
use crate::cli::ServeOptions;
use crate::program;
use crate::seal;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};

pub const BUILD_TOOLS: &[Tool] =
    &[Tool::WasmTarget, Tool::WasmBindgen, Tool::WasmOpt, Tool::Esbuild, Tool::Trunk];

/// Estimated CPU seconds for the first compilation of the page that `serve` shows.
const FIRST_BUILD_SECONDS: u32 = 300;

/// Folders in which an edit does not trigger a rebuild of the page.
const UNWATCHED: [&str; 3] = ["benches", "tests", "xtask"];

/// The cargo options with which Trunk.toml builds the development page.
const SERVE_OPTIONS: &str = "--profile serve";

/// Options for building the release page: (for trunk, for cargo). They leave out `--release`. With
/// that flag, trunk would spend minutes running wasm-opt on a binary that `seal` then replaces with
/// split modules.
const RELEASE_OPTIONS: (&str, &str) =
    ("--cargo-profile page --features chunks", "--profile page --features chunks");

pub fn serve(toolbox: &mut Toolbox, options: &ServeOptions) -> Result {
    // Fail early: trunk would report a busy port only after the build.
    check_port_free(options.port)?;
    let program = "wasm32-unknown-unknown/serve/page.wasm";
    let is_first = !chunks::target_folder(&toolbox.shell)?.join(program).is_file();
    let tools = toolbox.serve_tools_build_seconds()?;
    let page = if is_first { FIRST_BUILD_SECONDS } else { 0 };
    if tools + page > 0 {
        let time = program::estimate(tools + page);
        report(&format!(
            "The first start takes {time} to compile {}.",
            pending_builds(tools, page)
        ));
    }
    toolbox.need(&[Tool::WasmTarget])?;
    let background =
        if tools > 0 && is_first { compile_in_background(toolbox, SERVE_OPTIONS) } else { None };
    let installed = toolbox.need(&[Tool::WasmBindgen, Tool::Trunk]);
    if let Some(mut page) = background {
        match installed {
            Ok(_) => report("The tools are installed. Waiting for the page to compile."),
            Err(_) => drop(page.kill()),
        }
        // Ignore the exit status: trunk builds the page again, reusing the artifacts, and reports
        // any compile errors.
        let _ = page.wait();
    }
    installed?;
    report("Trunk builds the page and then prints the address to open.");
    // Avoid dist/, where the unoptimized, auto-reloading page could be mistaken for the release
    // page. Also avoid cargo's target/serve, because trunk empties its output folder on every
    // build.
    let mut line = format!("serve --dist target/site --port {}", options.port);
    let version = program::version_of(&toolbox.shell, "trunk").unwrap_or_default();
    for folder in ignore_patterns(&version) {
        line.push_str(" --ignore ");
        line.push_str(&folder);
    }
    if options.open {
        line.push_str(" --open");
    }
    shell::replace_process(&mut trunk(toolbox, &line))
}

fn pending_builds(tools: u32, page: u32) -> &'static str {
    match (tools, page) {
        (_, 0) => "the tools",
        (0, _) => "the page",
        _ => "the tools and the page",
    }
}

/// Starts compiling the page in the background, with the cargo `options` that trunk will use. The
/// page's last crate occupies only one core, so other work can run meanwhile. Trunk later reuses
/// the artifacts and reports any compile errors.
fn compile_in_background(toolbox: &Toolbox, options: &str) -> Option<Child> {
    let line = "build --quiet --target wasm32-unknown-unknown --package page";
    let mut command = toolbox.shell.cargo(&format!("{line} {options}"));
    command.stdin(Stdio::null()).stderr(Stdio::null()).spawn().ok()
}

/// A background compilation of the release page's wasm binary.
pub struct BackgroundBuild(Child);

impl BackgroundBuild {
    /// Starts the compilation. Returns `None` if cargo cannot be started, in which case [`build`]
    /// does all the work.
    pub fn start(toolbox: &Toolbox) -> Option<Self> {
        compile_in_background(toolbox, RELEASE_OPTIONS.1).map(Self)
    }

    pub fn wait(mut self) {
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

fn check_port_free(port: u16) -> Result {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop).map_err(|error| {
        format!("Cannot serve on port {port} ({error}): choose another with `--port`.")
    })
}

/// Returns [`UNWATCHED`] in the form that this trunk version expects: paths up to 0.21, globs from
/// 0.22 on.
fn ignore_patterns(trunk: &str) -> [String; 3] {
    let end = if program::version_numbers(trunk) < vec![0, 22] { "" } else { "/**" };
    UNWATCHED.map(|folder| format!("{folder}{end}"))
}

pub fn build(toolbox: &mut Toolbox) -> Result {
    toolbox.need(BUILD_TOOLS)?;
    let line = format!("build {}", RELEASE_OPTIONS.0);
    shell::run(trunk(toolbox, &line).env(seal::SPLIT, "true"))
}

fn trunk(toolbox: &Toolbox, args: &str) -> Command {
    let mut command = toolbox.shell.command("trunk", args.split(' '));
    // By convention any value of NO_COLOR counts, but trunk accepts only `true` and `false`.
    if std::env::var_os("NO_COLOR").is_some() {
        command.env("NO_COLOR", "true");
    }
    command
}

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

#[cfg(test)]
mod tests {
    use super::{check_port_free, ignore_patterns};
    use std::net::{Ipv4Addr, TcpListener};

    #[test]
    fn a_port_in_use_is_reported() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        assert!(check_port_free(port).unwrap_err().contains("--port"));
        assert_eq!(check_port_free(0), Ok(()), "any port");
    }

    #[test]
    fn ignored_folders_use_the_syntax_of_the_trunk_version() {
        assert_eq!(ignore_patterns("0.21.14"), ["benches", "tests", "xtask"]);
        assert_eq!(ignore_patterns("0.22.1"), ["benches/**", "tests/**", "xtask/**"]);
    }
}
