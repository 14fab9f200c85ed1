//! Measures the built page and the engine in it, and prints one table with the aims.
//!
//! ```text
//! bench <engine> <folder> <peers> <command>
//!        │        │        │       └─ the native command
//!        │        │        └─ benches/peers, built natively
//!        └────────┴─ benches/engine: built natively, and as a page for the browser
//! ```
//!
//! `cargo xtask bench` builds all of it and runs this.

mod cores;
mod engine;
mod figures;
mod logs;
mod memory;
mod page;
mod peers;
mod table;
mod weight;

use std::env;
use std::path::PathBuf;
use std::process::ExitCode;

use table::Table;

fn main() -> ExitCode {
    match measure() {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            eprintln!("error: {sentence}");
            ExitCode::FAILURE
        }
    }
}

fn measure() -> Result<(), String> {
    let args: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [native, folder, peers, command] = args.as_slice() else {
        return Err("`cargo xtask bench` runs this, with what it needs.".to_owned());
    };
    // Asked first: a mistake in it should not be told after a quarter of an hour.
    let minutes = memory::minutes()?;
    let table = Table::begin();
    table.measure("what the page weighs", || weight::measure(&e2e::dist_folder()));
    let natively = engine::measure(&table, native, folder);
    table.measure("the engine and its peers", || Ok(peers::measure(peers, &natively)));
    table.measure("two cores / one", || cores::measure(command, &natively));
    page::measure(&table, minutes);
    Ok(())
}
