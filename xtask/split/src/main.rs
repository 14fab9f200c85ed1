//! `split <program.wasm> <folder>`: takes a program apart at its split points.
//!
//! ```text
//! program.wasm ─▶ main.wasm           what runs from the beginning; wasm-bindgen comes next
//!                 common.wasm         what a pattern has in common with any other of those below
//!                 search.wasm         what works out orders, and what all but patterns have in common
//!                 <name>.wasm         what only the split point of this name needs
//!                 <name>_checks.wasm  what only its checks need; the one above comes before it
//! ```
//!
//! A split point is a function that is imported and exported under names that
//! `wasm_split_cli_support` knows (src/patterns/mod.rs makes them). Which functions and data each
//! needs is told by the relocations that the linker leaves in the program with `--emit-relocs`.
//! All parts share the memory and the table of functions, through which they call each other.

mod merge;

use std::collections::BTreeMap;
use std::env;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use wasm_split_cli_support::{Options, SplitWasm, transform};

fn main() -> ExitCode {
    let args: Vec<_> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [program, folder] = args.as_slice() else {
        eprintln!("usage: split <program.wasm> <folder>");
        return ExitCode::FAILURE;
    };
    match split(program, folder) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("split: {error}");
            ExitCode::FAILURE
        }
    }
}

fn split(program: &Path, folder: &Path) -> Result<(), Box<dyn Error>> {
    let program = fs::read(program)?;
    let pieces = folder.join("pieces");
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(&pieces)?;
    let main = folder.join("main.wasm");
    let mut options = Options::new(&program);
    options.output_dir = &pieces;
    options.main_out_path = &main;
    let SplitWasm { split_modules: mut files, prefetch_map: needs, .. } = transform(options)?;
    files.sort();
    let patterns: Vec<&str> = needs.keys().filter_map(|name| name.strip_suffix(CHECKS)).collect();
    // There is a piece for every set of split points that have something in common: dozens, most
    // of them smaller than what it takes to ask for one.
    let mut parts: BTreeMap<String, Vec<Vec<u8>>> = BTreeMap::new();
    for file in files {
        let piece = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let users = needs.iter().filter(|(_, pieces)| pieces.contains(&piece));
        let users: Vec<&str> = users.map(|(name, _)| name.as_str()).collect();
        let part = piece.strip_prefix("split_").unwrap_or_else(|| part_of(&users, &patterns));
        parts.entry(part.to_owned()).or_default().push(fs::read(&file)?);
    }
    for (name, pieces) in parts {
        fs::write(folder.join(name).with_extension("wasm"), merge::merge(&pieces)?)?;
    }
    fs::remove_dir_all(&pieces)?;
    Ok(())
}

/// The part in which a piece comes that several split points need.
fn part_of<'n>(users: &[&'n str], patterns: &[&str]) -> &'n str {
    let pattern = |name: &'n str| name.strip_suffix(CHECKS).unwrap_or(name);
    let first = users.first().map_or(COMMON, |name| pattern(name));
    if users.iter().all(|name| pattern(name) == first) {
        first
    } else if users.iter().all(|name| !patterns.contains(name)) {
        SEARCH
    } else {
        COMMON
    }
}

/// The part that comes before all others but the first.
const COMMON: &str = "common";

/// How the names of split points end that lead to checks.
const CHECKS: &str = "_checks";
/// The split point that leads to what works out orders. It comes with all that is no pattern.
const SEARCH: &str = "search";

#[cfg(test)]
mod tests {
    #[test]
    fn a_piece_comes_with_the_smallest_part_that_all_who_need_it_have_loaded() {
        let part_of = |users: &[&'static str]| super::part_of(users, &["lease", "quorum"]);
        assert_eq!(part_of(&["later", "your_log"]), "search");
        assert_eq!(part_of(&["lease_checks", "lease"]), "lease");
        assert_eq!(part_of(&["lease_checks", "quorum_checks"]), "search");
        assert_eq!(part_of(&["search", "quorum_checks"]), "search");
        assert_eq!(part_of(&["lease", "quorum_checks"]), "common");
        assert_eq!(part_of(&["later", "lease"]), "common");
    }
}
