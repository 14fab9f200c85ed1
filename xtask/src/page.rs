//! The commands around the page itself: serving, building and photographing it.

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::chunks;
use crate::program;
use crate::seal;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, say};

pub const BUILD_TOOLS: &[Tool] = &[Tool::WasmTarget, Tool::WasmBindgen, Tool::WasmOpt, Tool::Trunk];

/// How many seconds one processor takes to compile the page that `serve` shows, for the first time.
const FIRST_PAGE: u32 = 300;

/// What the page is not made of: an edit there does not build it anew.
const NOT_THE_PAGE: [&str; 3] = ["benches", "tests", "xtask"];

/// How Trunk.toml has the page built that is being worked on.
const TO_SERVE: &str = "--profile serve";

/// How the page to publish is built, as trunk and as cargo call it. Not `--release`: trunk would
/// have wasm-opt work for minutes on a program that `seal`, at the end of the build, takes apart.
const TO_PUBLISH: (&str, &str) =
    ("--cargo-profile page --features chunks", "--profile page --features chunks");

#[derive(Debug, PartialEq)]
pub struct ServeOptions {
    port: u16,
    open: bool,
}

impl ServeOptions {
    pub fn parse(args: &[String]) -> Result<Self> {
        let mut options = Self { port: 8080, open: false };
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            match arg.as_str() {
                "--open" => options.open = true,
                "--port" => {
                    let port = args.next().and_then(|word| word.parse().ok());
                    options.port = port.ok_or("`--port` needs a number from 0 to 65535.")?;
                }
                other => return Err(format!("`serve` does not know what to do with `{other}`.")),
            }
        }
        Ok(options)
    }
}

pub fn serve(toolbox: &mut Toolbox, options: &ServeOptions) -> Result {
    // Trunk would find that out after the build.
    free(options.port)?;
    let program = "wasm32-unknown-unknown/serve/page.wasm";
    let is_first = !chunks::target_folder(&toolbox.shell)?.join(program).is_file();
    let tools = toolbox.seconds_to_serve()?;
    let page = if is_first { FIRST_PAGE } else { 0 };
    if tools + page > 0 {
        let time = program::estimate(tools + page);
        say(&format!("The first page takes {time}: {} compiled once.", what(tools, page)));
    }
    toolbox.need(&[Tool::WasmTarget])?;
    let meanwhile = if tools > 0 && is_first { compile_meanwhile(toolbox, TO_SERVE) } else { None };
    let installed = toolbox.need(&[Tool::WasmBindgen, Tool::Trunk]);
    if let Some(mut page) = meanwhile {
        match installed {
            Ok(_) => say("The tools are there. The page, compiled meanwhile, comes next."),
            Err(_) => drop(page.kill()),
        }
        // Its mistakes are told by trunk, which finds what is compiled and goes on from there.
        let _ = page.wait();
    }
    installed?;
    say("Trunk builds the page and then prints the address to open.");
    // Not into dist/, where its unoptimised, reloading page would pass for the one to publish, nor
    // into target/serve, which is cargo's: trunk empties its folder at every build.
    let mut line = format!("serve --dist target/site --port {}", options.port);
    let version = program::version_of(&toolbox.shell, "trunk").unwrap_or_default();
    for folder in ignored(&version) {
        line.push_str(" --ignore ");
        line.push_str(&folder);
    }
    if options.open {
        line.push_str(" --open");
    }
    shell::become_program(&mut trunk(toolbox, &line))
}

fn what(tools: u32, page: u32) -> &'static str {
    match (tools, page) {
        (_, 0) => "tools are",
        (0, _) => "it is",
        _ => "tools and page are",
    }
}

/// Starts to compile the page as trunk will when it is given these `options`: the last of its
/// crates keeps only one processor busy. Its mistakes are told by trunk, which finds what is
/// compiled and goes on from there.
fn compile_meanwhile(toolbox: &Toolbox, options: &str) -> Option<Child> {
    let line = "build --quiet --target wasm32-unknown-unknown --package page";
    let mut command = toolbox.shell.cargo(&format!("{line} {options}"));
    command.stdin(Stdio::null()).stderr(Stdio::null()).spawn().ok()
}

/// The program of the page to publish, being compiled beside whatever else is done.
pub struct Ahead(Child);

impl Ahead {
    /// `None` where it cannot be started; then [`build`] does it all.
    pub fn start(toolbox: &Toolbox) -> Option<Self> {
        compile_meanwhile(toolbox, TO_PUBLISH.1).map(Self)
    }

    pub fn wait(mut self) {
        let _ = self.0.wait();
    }
}

/// Nobody needs it any more.
impl Drop for Ahead {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn free(port: u16) -> Result {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop).map_err(|error| {
        format!("The page cannot be served on port {port} ({error}): choose another by `--port`.")
    })
}

/// [`NOT_THE_PAGE`] as this version of trunk wants it: up to 0.21 paths, from 0.22 on globs.
fn ignored(trunk: &str) -> [String; 3] {
    let end = if program::numbers(trunk) < vec![0, 22] { "" } else { "/**" };
    NOT_THE_PAGE.map(|folder| format!("{folder}{end}"))
}

pub fn build(toolbox: &mut Toolbox) -> Result {
    toolbox.need(BUILD_TOOLS)?;
    let line = format!("build {}", TO_PUBLISH.0);
    shell::run(trunk(toolbox, &line).env(seal::APART, "true"))
}

fn trunk(toolbox: &Toolbox, words: &str) -> Command {
    let mut command = toolbox.shell.command("trunk", words.split(' '));
    // By convention any value of NO_COLOR counts, but trunk stops at all but `true` and `false`.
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
    say(&format!("The screenshots are in {}.", folder.display()));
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
    use super::{ServeOptions, free, ignored};
    use std::net::{Ipv4Addr, TcpListener};

    fn parse(line: &str) -> Result<ServeOptions, String> {
        ServeOptions::parse(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn serve_takes_its_options_in_any_order() {
        assert_eq!(parse(""), Ok(ServeOptions { port: 8080, open: false }));
        assert_eq!(parse("--open --port 9000"), Ok(ServeOptions { port: 9000, open: true }));
    }

    #[test]
    fn serve_names_the_word_it_does_not_know() {
        assert!(parse("--prot 9000").unwrap_err().contains("`--prot`"));
        assert!(parse("--port many").unwrap_err().contains("number"));
    }

    #[test]
    fn a_port_in_use_is_told_before_anything_is_built() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        assert!(free(port).unwrap_err().contains("--port"));
        assert_eq!(free(0), Ok(()), "any port");
    }

    #[test]
    fn trunk_is_told_in_its_own_way_what_the_page_is_not_made_of() {
        assert_eq!(ignored("0.21.14"), ["benches", "tests", "xtask"]);
        assert_eq!(ignored("0.22.1"), ["benches/**", "tests/**", "xtask/**"]);
    }
}
