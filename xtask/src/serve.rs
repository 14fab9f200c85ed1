//! `cargo xtask serve`: serves a development build of the page, and rebuilds it after each edit,
//! except in a few unwatched folders. It fails if the port is in use, and announces how long the
//! first start takes. The default port is in `cli.rs`.

use std::net::{Ipv4Addr, TcpListener};

use crate::build::{compile_in_background, trunk};
use crate::cli::ServeOptions;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};
use crate::{cargo_install, chunks};

/// Estimated CPU seconds for the first compilation of the page that `serve` shows.
const FIRST_BUILD_SECONDS: u32 = 800;

/// Folders in which an edit does not trigger a rebuild of the page.
const UNWATCHED: [&str; 5] = ["benches", "crates/effort", "crates/testing", "tests", "xtask"];

/// The cargo options with which Trunk.toml builds the development page.
const SERVE_OPTIONS: &str = "--profile serve";

pub fn serve(toolbox: &mut Toolbox, options: &ServeOptions) -> Result {
    // Fail early: trunk would report a busy port only after the build.
    check_port_free(options.port)?;
    let program = "wasm32-unknown-unknown/serve/page.wasm";
    let is_first = !chunks::target_folder(&toolbox.shell)?.join(program).is_file();
    let tools = toolbox.serve_tools_build_seconds()?;
    let page = if is_first { FIRST_BUILD_SECONDS } else { 0 };
    if tools + page > 0 {
        let time = cargo_install::estimate(tools + page);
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
            Ok(()) => report("The tools are installed. Waiting for the page to compile."),
            Err(_) => drop(page.kill()),
        }
        // Ignore the exit status: trunk builds the page again, reusing the artifacts, and reports
        // any compile errors.
        let _ = page.wait();
    }
    installed?;
    report("Trunk builds the page and then prints the address to open.");
    // Write the page to target/site. In dist/, it could be mistaken for the release page. In
    // target/serve, trunk would delete cargo's artifacts on every build.
    let mut line = format!("serve --dist target/site --port {}", options.port);
    let version = cargo_install::version_of(&toolbox.shell, "trunk").unwrap_or_default();
    for folder in ignore_patterns(&version) {
        line.push_str(" --ignore ");
        line.push_str(&folder);
    }
    if options.open {
        line.push_str(" --open");
    }
    shell::replace_process(&mut trunk(toolbox, &line))
}

fn pending_builds(tool_seconds: u32, page_seconds: u32) -> &'static str {
    match (tool_seconds, page_seconds) {
        (_, 0) => "the tools",
        (0, _) => "the page",
        _ => "the tools and the page",
    }
}

fn check_port_free(port: u16) -> Result {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop).map_err(|error| {
        format!("Cannot serve on port {port} ({error}): choose another with `--port`.")
    })
}

/// Returns [`UNWATCHED`] in the form that this trunk version expects: paths up to 0.21, globs from
/// 0.22 on.
fn ignore_patterns(trunk_version: &str) -> [String; 5] {
    let end = if cargo_install::version_numbers(trunk_version) < vec![0, 22] { "" } else { "/**" };
    UNWATCHED.map(|folder| format!("{folder}{end}"))
}

#[cfg(test)]
mod tests {
    use super::{UNWATCHED, check_port_free, ignore_patterns};
    use std::net::{Ipv4Addr, TcpListener};
    use std::path::Path;

    #[test]
    fn a_port_in_use_is_reported() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        assert!(check_port_free(port).unwrap_err().contains("--port"));
        assert_eq!(check_port_free(0), Ok(()), "any port");
    }

    #[test]
    fn ignored_folders_use_the_syntax_of_the_trunk_version() {
        assert_eq!(ignore_patterns("0.21.14"), UNWATCHED);
        assert_eq!(ignore_patterns("0.22.1")[..2], ["benches/**", "crates/effort/**"]);
    }

    /// trunk 0.21 does not start if an ignored path is missing.
    #[test]
    fn the_unwatched_folders_exist() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        assert!(UNWATCHED.iter().all(|folder| root.join(folder).is_dir()));
    }
}
