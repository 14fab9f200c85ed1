//! `split <program.wasm> <folder>`: splits a wasm binary into lazily loaded modules (chunks).
//! Shared code either goes into a common chunk or is copied into each chunk that needs it.
//! Code that only some patterns share is copied, so that a new pattern does not enlarge the first
//! visit to the others.
//!
//! A split point marks a function whose code can be loaded later. The command writes these files to
//! `<folder>`, where `<name>` is the name of a split point:
//!
//! ```text
//! main.wasm           code needed at startup; the input for wasm-bindgen
//! common.wasm         code that all patterns need
//! search.wasm         background computations, and code that is shared outside the patterns
//! <name>.wasm         the remaining code that this split point needs
//! <name>_checks.wasm  code that only a pattern's model checks need; loaded after <name>.wasm
//! <name>_live.wasm    code that only a pattern's free play needs; loaded after <name>.wasm
//! ```
//!
//! src/split.rs declares each split point as an import and an export, under names that
//! `wasm_split_cli_support` recognizes. The linker keeps relocations (`--emit-relocs`). The
//! splitter follows these relocations to find the functions and data that each split point needs.
//! All modules share the memory and the function table, and call each other through that table.

mod merge;

use std::collections::BTreeMap;
use std::env;
use std::error::Error;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use wasm_split_cli_support::{Options, SplitWasm, transform};
use wasmparser::{DataKind, Operator, Parser, Payload};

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
    // The linker places read-only data first, followed by mutable data.
    let constants_end = data_ranges(&program)?.get(1).map_or(0, |mutable| mutable.start);
    // The splitter emits one wasm file for every set of split points that share code. Most of these
    // pieces are too small to be worth an HTTP request, so merge them into a few modules.
    let mut modules: BTreeMap<String, Vec<Vec<u8>>> = BTreeMap::new();
    for file in files {
        let piece = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let users = needs.iter().filter(|(_, pieces)| pieces.contains(&piece));
        let users: Vec<&str> = users.map(|(name, _)| name.as_str()).collect();
        let bytes = fs::read(&file)?;
        let is_constant = data_ranges(&bytes)?.iter().all(|range| range.end <= constants_end);
        let own = piece.strip_prefix("split_").map(|own| vec![own]);
        for module in own.unwrap_or_else(|| target_modules(&users, &patterns, is_constant)) {
            modules.entry(module.to_owned()).or_default().push(bytes.clone());
        }
    }
    for (name, pieces) in modules {
        fs::write(folder.join(name).with_extension("wasm"), merge::merge(&pieces)?)?;
    }
    fs::remove_dir_all(&pieces)?;
    Ok(())
}

/// Returns the memory ranges of a module's active data segments.
fn data_ranges(module: &[u8]) -> Result<Vec<Range<usize>>, Box<dyn Error>> {
    let mut ranges = Vec::new();
    for payload in Parser::new(0).parse_all(module) {
        let Payload::DataSection(section) = payload? else { continue };
        for segment in section {
            let segment = segment?;
            let DataKind::Active { offset_expr, .. } = segment.kind else { continue };
            let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
                return Err("a data segment has no constant offset".into());
            };
            let start = usize::try_from(value)?;
            ranges.push(start..start + segment.data.len());
        }
    }
    ranges.retain(|range| !range.is_empty());
    Ok(ranges)
}

/// Returns the modules that a shared piece is copied into. `users` are the split points that need
/// the piece. `is_constant` is true if the piece has no mutable data.
///
/// A piece that only some patterns need is copied into each of their modules, so that a first visit
/// loads no code for other patterns. If split points outside those patterns need the piece too, it
/// is also copied into `SEARCH`.
///
/// A piece with mutable data is never duplicated, because loading a second copy would reset that
/// data. If several modules need such a piece, it goes into `COMMON`.
fn target_modules<'n>(users: &[&'n str], patterns: &[&str], is_constant: bool) -> Vec<&'n str> {
    let (mut modules, others): (Vec<&str>, Vec<&str>) =
        users.iter().partition(|it| patterns.contains(it));
    if modules.len() == patterns.len() {
        return vec![COMMON];
    }
    // A pattern's model checks and its free play are loaded after the pattern itself. So they need
    // no copy of a piece that is already in the pattern's module.
    let is_covered = |user: &&str| {
        let pattern = user.strip_suffix(CHECKS).or(user.strip_suffix(LIVE));
        pattern.is_some_and(|it| modules.contains(&it))
    };
    if !others.iter().all(is_covered) {
        modules.push(SEARCH);
    }
    if modules == [CHALLENGES, SEARCH] {
        return vec![SEARCH];
    }
    if modules.len() > 1 && !is_constant { vec![COMMON] } else { modules }
}

/// The module that is loaded after the main module and before all others.
const COMMON: &str = "common";
/// The pattern of the challenges. Unlike the others, it is always loaded together with `SEARCH`.
const CHALLENGES: &str = "write";

/// The name suffix of split points that lead to model checks.
const CHECKS: &str = "_checks";
/// The name suffix of split points that lead to free play.
const LIVE: &str = "_live";
/// The split point for background computations. Its module also holds the code shared outside the
/// patterns.
const SEARCH: &str = "search";

#[cfg(test)]
mod tests {
    #[test]
    fn a_shared_piece_goes_to_the_smallest_module_that_all_its_users_load() {
        for (users, is_constant, modules) in [
            (["later", "your_log"], true, "search"),
            (["lease_checks", "lease"], false, "lease"),
            (["lease_live", "lease"], false, "lease"),
            (["lease_checks", "quorum_checks"], true, "search"),
            (["search", "quorum_checks"], true, "search"),
            (["lease", "quorum"], true, "common"),
            (["lease", "quorum_checks"], false, "common"),
            (["later", "lease"], false, "common"),
            (["later", "lease"], true, "lease search"),
        ] {
            let found = super::target_modules(&users, &["lease", "quorum"], is_constant);
            assert_eq!(found.join(" "), modules, "{users:?}");
        }
    }

    #[test]
    fn the_challenges_add_nothing_to_the_common_module() {
        let found = super::target_modules(&["write", "write_page"], &["lease", "write"], false);
        assert_eq!(found, ["search"]);
    }

    #[test]
    fn a_pattern_loads_no_constant_piece_that_only_other_patterns_need() {
        for (users, is_constant, modules) in [
            (&["lease", "quorum"][..], true, "lease quorum"),
            (&["lease", "quorum", "quorum_checks"], true, "lease quorum"),
            (&["lease", "quorum", "sharding_checks"], true, "lease quorum search"),
            (&["later", "lease", "quorum"], true, "lease quorum search"),
            (&["lease", "quorum"], false, "common"),
            (&["later", "lease", "quorum", "sharding"], true, "common"),
        ] {
            let found = super::target_modules(users, &["lease", "quorum", "sharding"], is_constant);
            assert_eq!(found.join(" "), modules, "{users:?}");
        }
    }
}
