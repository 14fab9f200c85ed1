//! The project's build commands. `cargo xtask <command>` installs the required tools and runs the
//! command.

mod bench;
mod browser;
mod chunks;
mod cli;
mod package;
mod page;
mod program;
mod seal;
mod shell;
mod steps;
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
        Command::Serve(options) => page::serve(&mut Toolbox::open()?, &options),
        Command::Build { site_url } => {
            let mut toolbox = Toolbox::open()?;
            if let Some(url) = &site_url {
                toolbox.shell.set(seal::SITE_URL, url);
            }
            page::build(&mut toolbox)
        }
        Command::Package => package::package(&mut Toolbox::open()?),
        Command::Test { steps } => steps::run(&mut Toolbox::open()?, &steps::choose(&steps)?),
        Command::Bench => bench::bench(&mut Toolbox::open()?),
        Command::Screenshots { folder } => page::screenshots(&mut Toolbox::open()?, folder),
        Command::Seal => seal::seal(),
    }
}
