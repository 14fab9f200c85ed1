//! Runs the `patternscope` command. Calls the module that implements the selected mode, prints
//! errors, and sets the exit status. The flags and their allowed values are in `cli.rs`.

mod break_it;
mod challenge;
mod cli;
mod grade;
mod link_argument;
mod log;
mod print;
mod model_check;
mod output;
mod replace;
mod serve;
mod site;
mod story;
mod threads;

use crate::patterns::catalog;
use clap::CommandFactory;
use cli::Cli;
use lesson::AnyLesson;
use link_argument::{check_has_no_errors, find_lesson, only_link, warn_of_unused_settings};
use output::Output;
use print::{output_format, print, warn};
use std::io::{self, Write};
use std::path::Path;
use std::process::ExitCode;

/// Runs the command with these arguments (without the program's name).
pub fn main(args: impl Iterator<Item = String>) -> ExitCode {
    let outcome = match Cli::from_args(args) {
        Ok(cli) => run_and_finish(&cli),
        // Report usage errors ourselves. clap would exit with status 2, but released versions exit
        // with 1 for every error.
        Err(error) if error.use_stderr() => {
            Err(error.to_string().trim_start_matches("error: ").trim_end().to_string())
        }
        Err(help) => match write!(io::stdout(), "{help}") {
            Err(why) if why.kind() != io::ErrorKind::BrokenPipe => Err(why.to_string()),
            _ => Ok(()),
        },
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            warn([why]);
            ExitCode::FAILURE
        }
    }
}

fn run_and_finish(cli: &Cli) -> Result<(), String> {
    let mut out = Output::new(cli)?;
    let outcome = run(cli, &mut out).and_then(|()| out.finish().map_err(|e| e.to_string()));
    // A challenge's verdict is in the exit status, whether or not anybody reads the text.
    if out.is_closed && cli.challenge.is_none() { Ok(()) } else { outcome }
}

fn run(cli: &Cli, out: &mut Output) -> Result<(), String> {
    if cli.threads.is_some() && cli.check.is_none() {
        return Err("--threads needs --check".to_string());
    }
    if !cli.set.is_empty() && !cli.story && !cli.scene {
        return Err("--set needs --story or --scene".to_string());
    }
    if let Some(path) = &cli.engine {
        if cli.grade.is_none() && cli.challenge.is_none() && cli.links.is_empty() {
            return Err("--engine needs --grade or --challenge, or a link".to_string());
        }
        // The grader goes on without an engine.
        if cli.grade.is_none() {
            challenge::install_chosen(path)?;
        }
    }
    if let Some([folder, url @ ..]) = cli.pages.as_deref() {
        return site::write(Path::new(folder), url.first().map(String::as_str));
    }
    if let Some(args) = &cli.grade {
        return grade::grade(&catalog(), args, &cli.grading, cli.engine.as_deref(), out);
    }
    if let Some([name, file]) = cli.challenge.as_deref() {
        return challenge::challenge(name, file, out);
    }
    if let Some(address) = &cli.serve {
        return serve::serve(address.as_deref(), out);
    }
    if let Some(shell) = cli.completions {
        // Generate into a buffer, because `clap_complete` panics if it writes to a closed pipe.
        let mut script = Vec::new();
        clap_complete::generate(shell, &mut Cli::command(), "patternscope", &mut script);
        return out.write_all(&script).map_err(|e| e.to_string());
    }
    if !cli.log.is_empty() {
        return log::print(cli, out);
    }
    let format = output_format(cli)?;
    let catalog = catalog();
    if cli.links.is_empty() && cli.check.as_deref() == Some(model_check::ALL) {
        let lessons: Vec<&dyn AnyLesson> = catalog.iter().collect();
        return model_check::run_all_checks(&lessons, cli.threads(), out)
            .map_err(|e| e.to_string());
    }
    let mut typed = catalog.resolve_alias(only_link(&cli.links)?);
    if format.plays_link() {
        typed = challenge::runnable(typed)?;
    }
    let link = session::full_link(&catalog, typed.clone());
    let lesson = find_lesson(&catalog, &link.pattern)?;
    if format.measures() {
        check_has_no_errors(&link)?;
    }
    if format.keeps_settings() {
        warn_of_unused_settings(lesson, &typed, &link, &cli.set);
    }
    print(lesson, (&typed, &link), format, out).map_err(|e| e.to_string())
}
