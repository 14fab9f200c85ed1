//! Runs the benchmarks of the built page and its engine in order, and names the groups of `--only`.
//! Each benchmark's own file sets its targets and how often it is repeated.
//!
//! ```text
//! bench <engine> <folder> <peers> <command>
//!        │        │        │       └─ the native command
//!        │        │        └─ benches/peers, built natively
//!        └────────┴─ benches/engine: built natively, and as a page for the browser
//!
//! bench --only <group>...    weight, first-visit, page, free-play, break-it, trade-offs or
//!                            challenges; needs only the page in dist/ or E2E_DIST
//! ```
//!
//! `cargo xtask bench` builds all four inputs and runs the first form.

mod break_it;
mod challenges;
mod cores;
mod engine;
mod samples;
mod first_visit;
mod free_play;
mod logs;
mod memory;
mod page;
mod peers;
mod proofs;
mod table;
mod trade_offs;
mod download_size;

use std::env;
use std::path::PathBuf;
use std::process::ExitCode;

use table::Table;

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

/// A group of rows that needs only the built page.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Group {
    DownloadSize,
    FirstVisit,
    Page,
    FreePlay,
    BreakIt,
    TradeOffs,
    Challenges,
}

const GROUPS: [(&str, Group); 7] = [
    ("weight", Group::DownloadSize),
    ("first-visit", Group::FirstVisit),
    ("page", Group::Page),
    ("free-play", Group::FreePlay),
    ("break-it", Group::BreakIt),
    ("trade-offs", Group::TradeOffs),
    ("challenges", Group::Challenges),
];

impl Group {
    fn measure(self, table: &Table, minutes: f64) {
        match self {
            Group::DownloadSize => {
                table.measure("what the page weighs", || {
                    download_size::measure(&e2e::dist_folder())
                });
            }
            Group::FirstVisit => first_visit::measure(table),
            Group::Page => page::measure(table, minutes),
            Group::FreePlay => free_play::measure(table),
            Group::BreakIt => break_it::measure(table),
            Group::TradeOffs => trade_offs::measure(table),
            Group::Challenges => challenges::measure(table),
        }
    }
}

/// Returns the groups with these names. There must be at least one.
fn groups(names: &[PathBuf]) -> Result<Vec<Group>, String> {
    let named = |name: &PathBuf| GROUPS.iter().find(|it| name.as_os_str() == it.0).map(|it| it.1);
    let groups: Option<Vec<Group>> = names.iter().map(named).collect();
    groups.filter(|groups| !groups.is_empty()).ok_or_else(|| {
        format!("`--only` takes one or more of: {}.", GROUPS.map(|(name, _)| name).join(", "))
    })
}

fn measure() -> Result<(), String> {
    let args: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    // Parse this first, so that an invalid value fails now instead of after 15 minutes.
    let minutes = memory::minutes()?;
    match args.as_slice() {
        [flag, names @ ..] if flag.as_os_str() == "--only" => {
            let groups = groups(names)?;
            let table = Table::begin();
            groups.into_iter().for_each(|group| group.measure(&table, minutes));
        }
        [native, folder, peers, command] => {
            let table = Table::begin();
            Group::DownloadSize.measure(&table, minutes);
            let natively = engine::measure(&table, native, folder);
            table.measure("the engine and its peers", || Ok(peers::measure(peers, &natively)));
            table.measure("two cores / one", || cores::measure(command, &natively));
            Group::FirstVisit.measure(&table, minutes);
            Group::Page.measure(&table, minutes);
            Group::FreePlay.measure(&table, minutes);
            Group::BreakIt.measure(&table, minutes);
            Group::TradeOffs.measure(&table, minutes);
            Group::Challenges.measure(&table, minutes);
        }
        _ => return Err("Run `cargo xtask bench`, or pass `--only` and groups.".to_owned()),
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Group, groups};

    #[test]
    fn groups_are_chosen_by_name() {
        let chosen = groups(&["page".into(), "first-visit".into()]);
        assert_eq!(chosen, Ok(vec![Group::Page, Group::FirstVisit]));
        assert!(groups(&["page".into(), "pages".into()]).is_err() && groups(&[]).is_err());
    }
}
