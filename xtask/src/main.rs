//! The project's build commands. This file only dispatches `cargo xtask <command>` to that
//! command's module. The module installs the required tools and runs the command.

mod bench;
mod browser;
mod build;
mod cargo_install;
mod chunks;
mod cli;
mod code_files;
mod e2e_tests;
mod editor;
mod engine;
mod estimate;
mod install;
mod json;
mod licenses;
mod lints;
mod map;
mod native_tests;
mod package;
mod released_tutorial;
mod screenshots;
mod seal;
mod serve;
mod shell;
mod test_run;
mod test_steps;
mod tools;
mod wasm_opt;

use std::process::ExitCode;

use clap::Parser;

use cli::Command;
use shell::Result;
use tools::Toolbox;

fn main() -> ExitCode {
    match run(Command::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("error: {message}");
            ExitCode::FAILURE
        }
    }
}

fn run(command: Command) -> Result {
    let toolbox = &mut Toolbox::open()?;
    if command.is_without_challenges() {
        toolbox.shell.set(code_files::OPT_OUT, "1");
    }
    match command {
        Command::Serve(options) => serve::serve(toolbox, &options),
        Command::Build { site_url, .. } => {
            if let Some(url) = &site_url {
                toolbox.shell.set(seal::SITE_URL, url);
            }
            build::build(toolbox)
        }
        Command::Engine => engine::engine(toolbox),
        Command::Package { .. } => package::package(toolbox),
        Command::Test(options) => test_run::run(toolbox, &options),
        Command::Bench(options) => bench::bench(toolbox, &options),
        Command::Screenshots { folder } => screenshots::screenshots(toolbox, folder),
        Command::Map { paths } => map::map(toolbox.shell.root(), &paths),
        Command::Preflight => seal::preflight(toolbox),
        Command::CodeFiles => code_files::deferred::finish(toolbox),
        Command::Seal => seal::seal(toolbox),
    }
}
