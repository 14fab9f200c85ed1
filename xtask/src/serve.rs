//! `cargo xtask serve`: checks the port and the wasm32 target, and announces how long the first
//! start takes. It compiles the page and the server in `xtask/serve` side by side, and then hands
//! over to that server. The default port is in `cli.rs`.

use std::env::consts::EXE_SUFFIX;
use std::net::{Ipv4Addr, TcpListener};

use crate::cli::ServeOptions;
use crate::code_files::{self, deferred};
use crate::shell::{self, Result, Shell};
use crate::tools::{Tool, Toolbox, report};
use crate::{chunks, estimate};

/// The cargo options with which the server and Trunk.toml build the development page.
const PAGE: &str = "--profile serve --target wasm32-unknown-unknown --package page";

pub fn serve(toolbox: &mut Toolbox, options: &ServeOptions) -> Result {
    check_port_free(options.port)?;
    toolbox.need(&[Tool::WasmTarget])?;
    let target = chunks::target_folder(&toolbox.shell)?;
    if !target.join("wasm32-unknown-unknown/serve/page.wasm").is_file() {
        report(&format!("The first start takes {}.", estimate::SERVE.cost()));
    }
    compile(toolbox)?;
    let program = target.join(format!("tool/devserver{EXE_SUFFIX}"));
    // Each port has its own folder, so that two servers do not delete each other's files.
    let folder = target.join(format!("site-{}", options.port));
    let lacks_code_files = deferred::is_needed(toolbox);
    if lacks_code_files {
        deferred::begin(toolbox, &folder)?;
    }
    let mut server = toolbox.shell.command(&program.to_string_lossy(), [folder]);
    server.arg(options.port.to_string());
    server.args(options.open.then_some("--open")).args(options.poll.then_some("--poll"));
    server.args(lacks_code_files.then_some("--code-files"));
    shell::replace_process(&mut server)
}

fn compile(toolbox: &Toolbox) -> Result {
    let mut page = toolbox.shell.cargo(&format!("build {PAGE}"));
    let mut page = page.spawn().map_err(|error| format!("Cannot start cargo: {error}."))?;
    // The server's first build reports an error.
    let _ = code_files::crate_notices(toolbox);
    let server = compile_server(&toolbox.shell);
    if server.is_err() {
        let _ = page.kill();
    }
    // The server builds the page again, reusing the artifacts. It shows any compile error, and
    // waits for the edit that fixes it.
    let _ = page.wait();
    server
}

/// Compiles the server at a low priority, so that it fills the cores that the page leaves idle.
fn compile_server(shell: &Shell) -> Result {
    let args = "cargo build --profile tool --package devserver".split(' ');
    let mut command = match shell.which("nice") {
        Some(_) => shell.command("nice", ["-n", "7"].into_iter().chain(args)),
        None => shell.command("cargo", args.skip(1)),
    };
    // The page's build draws a progress bar in the same terminal.
    shell::run(command.env("CARGO_TERM_PROGRESS_WHEN", "never"))
}

fn check_port_free(port: u16) -> Result {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop).map_err(|error| {
        format!("Cannot serve on port {port} ({error}): choose another with `--port`.")
    })
}

#[cfg(test)]
mod tests {
    use super::check_port_free;
    use std::net::{Ipv4Addr, TcpListener};

    #[test]
    fn a_port_in_use_is_reported() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        assert!(check_port_free(port).unwrap_err().contains("--port"));
        assert_eq!(check_port_free(0), Ok(()), "any port");
    }
}
