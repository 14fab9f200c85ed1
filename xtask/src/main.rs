//! The project's build commands. This file only dispatches `cargo xtask <command>` to that
//! command's module. The module installs the required tools and runs the command.

mod bench;
mod browser;
mod build;
mod cargo_install;
mod chunks;
mod cli;
mod code_files;
mod editor;
mod engine;
mod install;
mod lints;
mod map;
mod package;
mod screenshots;
mod seal;
mod serve;
mod shell;
mod test_run;
mod test_steps;
mod tools;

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
    match command {
        Command::Serve(options) => serve::serve(&mut Toolbox::open()?, &options),
        Command::Build { site_url } => {
            let mut toolbox = Toolbox::open()?;
            if let Some(url) = &site_url {
                toolbox.shell.set(seal::SITE_URL, url);
            }
            build::build(&mut toolbox)
        }
        Command::Engine => engine::engine(&mut Toolbox::open()?),
        Command::Package => package::package(&mut Toolbox::open()?),
        Command::Test(options) => test_run::run(&mut Toolbox::open()?, &options),
        Command::Bench => bench::bench(&mut Toolbox::open()?),
        Command::Screenshots { folder } => screenshots::screenshots(&mut Toolbox::open()?, folder),
        Command::Map { paths } => map::map(Toolbox::open()?.shell.root(), &paths),
        Command::Seal => seal::seal(),
    }
}
