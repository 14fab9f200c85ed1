//! Runs the benchmarks of the built page and its engine in order, and names the groups of `--only`.
//! Each benchmark's own file sets its targets and how often it is repeated.
//!
//! ```text
//! bench [--baseline <site>]       another build of the page, for `click`, `drag` and `step`
//!       [--command <program>]     the native command, for `grading`, `marking`, `logs`, `story`
//!                                   and `cores`
//!       [--engine <program>]      benches/engine, built natively,
//!       [--engine-page <folder>]    and as a page, for `engine`
//!       [--peers <program>]       benches/peers, for `peers`
//!       [--only <group>...]
//! ```
//!
//! The page is in dist/ or E2E_DIST. `cargo xtask bench` builds it and the programs.

mod break_it;
mod challenges;
mod cores;
mod engine;
mod samples;
mod first_visit;
mod free_play;
mod growth;
mod logs;
mod marking;
mod memory;
mod page;
mod peers;
mod proofs;
mod settings;
mod slow_link;
mod stepping;
mod story;
mod table;
mod trade_offs;
mod download_size;

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use samples::Results;
use table::{Row, Table};

fn main() -> ExitCode {
    e2e::use_stock_browsers();
    match measure() {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("error: {message}");
            ExitCode::FAILURE
        }
    }
}

const FLAGS: [&str; 5] = ["--baseline", "--command", "--engine", "--engine-page", "--peers"];

/// The name of a group of rows, and the function that adds them to the table.
type Group = (&'static str, fn(&Table, &mut Inputs));

const GROUPS: [Group; 21] = [
    ("click", |table, inputs| settings::measure_clicks(table, inputs.path("--baseline").ok())),
    ("drag", |table, inputs| settings::measure_drag(table, inputs.path("--baseline").ok())),
    ("step", |table, inputs| stepping::measure(table, inputs.path("--baseline").ok())),
    ("first-visit", |table, _| table.measure("first visit to a lesson", first_visit::measure)),
    ("trade-offs", |table, _| trade_offs::measure(table)),
    ("grading", |table, inputs| {
        table.measure("grading", || challenges::compare_with_command(inputs.path("--command")?));
    }),
    ("from-home", |table, _| table.measure("home page to a lesson", first_visit::from_home)),
    ("weight", |table, _| table.measure("sizes", || download_size::measure(&e2e::dist_folder()))),
    ("page", |table, _| page::measure(table)),
    ("slow-cpu", |table, _| {
        let row = || Ok(vec![page::measure_slow_cpu(&page::start_playing()?)]);
        table.measure("frames on a slow CPU", row);
    }),
    ("free-play", |table, _| free_play::measure(table)),
    ("break-it", |table, _| break_it::measure(table)),
    ("challenges", |table, _| challenges::measure(table)),
    ("proofs", |table, _| table.measure("proving a par", || proofs::measure(&page::start()?))),
    ("marking", |table, inputs| marking::measure(table, inputs.path("--command"))),
    ("logs", |table, inputs| logs::measure(table, inputs.path("--command"))),
    ("story", |table, inputs| {
        table.measure("--story", || story::measure(inputs.path("--command")?));
    }),
    ("memory", |table, inputs| {
        let (start, minutes) = (page::start_playing, inputs.minutes);
        table.measure("memory while playing", || memory::measure(&start()?, minutes));
        table.measure("memory over ten minutes", || memory::measure_ten_minutes(&start()?));
    }),
    ("engine", |table, inputs| match (inputs.path("--engine"), inputs.path("--engine-page")) {
        (Ok(native), Ok(folder)) => inputs.engine = engine::measure(table, native, folder),
        (Err(reason), _) | (_, Err(reason)) => table.add(&Row::missing("the engine", reason)),
    }),
    ("peers", |table, inputs| {
        table.measure("peers", || Ok(peers::measure(inputs.path("--peers")?, &inputs.engine)));
    }),
    ("cores", |table, inputs| {
        table.measure("cores", || cores::measure(inputs.path("--command")?, &inputs.engine));
    }),
];

#[derive(Default)]
struct Inputs {
    /// The flags that were given, with their values.
    paths: Vec<(String, PathBuf)>,
    /// The length of the playback in `memory`.
    minutes: f64,
    /// The native results of `engine`. With them, `peers` and `cores` add a row for each pattern.
    engine: Results,
}

impl Inputs {
    fn path(&self, flag: &str) -> Result<&Path, String> {
        let found = self.paths.iter().find(|(given, _)| given == flag);
        found.map(|(_, path)| path.as_path()).ok_or_else(|| format!("This needs `{flag}`."))
    }
}

/// Returns the groups with these names. There must be at least one.
fn groups(names: &[String]) -> Result<Vec<Group>, String> {
    let named = |name: &String| GROUPS.into_iter().find(|group| group.0 == name);
    let groups: Option<Vec<Group>> = names.iter().map(named).collect();
    groups.filter(|groups| !groups.is_empty()).ok_or_else(|| {
        format!("`--only` takes one or more of: {}.", GROUPS.map(|(name, _)| name).join(", "))
    })
}

fn parse(mut args: &[String]) -> Result<(Inputs, Vec<Group>), String> {
    let mut inputs = Inputs::default();
    loop {
        match args {
            [] => return Ok((inputs, GROUPS.into())),
            [flag, names @ ..] if flag == "--only" => return Ok((inputs, groups(names)?)),
            [flag, path, rest @ ..] if FLAGS.contains(&flag.as_str()) => {
                inputs.paths.push((flag.clone(), path.into()));
                args = rest;
            }
            _ => return Err(format!("Pass a path to {}, and `--only` last.", FLAGS.join(", "))),
        }
    }
}

fn measure() -> Result<(), String> {
    let (mut inputs, groups) = parse(&env::args().skip(1).collect::<Vec<_>>())?;
    // Parse this first, so that an invalid value fails now instead of after 15 minutes.
    inputs.minutes = memory::minutes()?;
    let table = Table::begin();
    for (_, measure) in groups {
        measure(&table, &mut inputs);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{GROUPS, parse};

    fn groups(line: &str) -> Result<Vec<&'static str>, String> {
        let args: Vec<String> = line.split_whitespace().map(String::from).collect();
        Ok(parse(&args)?.1.into_iter().map(|(name, _)| name).collect())
    }

    #[test]
    fn groups_are_chosen_by_name() {
        assert_eq!(groups("--baseline old --only page drag"), Ok(vec!["page", "drag"]));
        assert_eq!(groups("--baseline old").map(|all| all.len()), Ok(GROUPS.len()));
        for line in ["--only page pages", "--only", "--baseline", "--other x"] {
            assert!(groups(line).is_err(), "{line}");
        }
    }
}
