//! `split <program.wasm> <folder>`: splits a wasm binary into lazily loaded modules (chunks).
//! Code that all patterns share goes into a common chunk. Other shared code is copied into each
//! chunk that needs it, so that no view waits for the code of another.
//!
//! A split point marks a function whose code can be loaded later. The command writes these files to
//! `<folder>`, where `<name>` is the name of a split point:
//!
//! ```text
//! main.wasm           code needed at startup; the input for wasm-bindgen
//! common.wasm         code that all patterns need
//! later.wasm          loaded with every chunk that is not a pattern's story
//! narration.wasm      loaded with later.wasm, and with a pattern's adaptive story
//! embedded.wasm       the layout for an iframe; needs neither later.wasm nor narration.wasm
//! <name>.wasm         the remaining code that this split point and any `<name>__<label>` need
//! <name>_checks.wasm  code that only a pattern's model checks need; loaded with <name>.wasm
//! <name>_live.wasm    code that only a pattern's free play needs; loaded with <name>.wasm
//! ```
//!
//! `<name>_adaptive.wasm` has a pattern's adaptive story. It needs `<name>.wasm`, but not
//! `later.wasm`.
//!
//! src/split.rs declares each split point as an import and an export, under names that
//! `wasm_split_cli_support` recognizes. The linker keeps relocations (`--emit-relocs`). The
//! splitter follows these relocations to find the functions and data that each split point needs.
//! All modules share the memory and the function table, and call each other through that table.

mod merge;

use std::collections::{BTreeMap, BTreeSet};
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
    let patterns = needs.keys().filter_map(|name| name.strip_suffix(CHECKS));
    let patterns: Vec<&str> = patterns.filter(|name| *name != CHALLENGES).collect();
    // The linker places read-only data first, followed by mutable data.
    let constants_end = data_ranges(&program)?.get(1).map_or(0, |mutable| mutable.start);
    // The splitter emits one wasm file for every set of split points that share code. Most of these
    // pieces are too small to be worth an HTTP request, so merge them into a few modules.
    let mut modules: BTreeMap<String, Vec<Vec<u8>>> = BTreeMap::new();
    for file in files {
        let piece = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let users = needs.iter().filter(|(_, pieces)| pieces.contains(&piece));
        let users: BTreeSet<&str> = users.map(|(name, _)| chunk_of(name)).collect();
        let users: Vec<&str> = users.into_iter().collect();
        let bytes = fs::read(&file)?;
        let is_constant = data_ranges(&bytes)?.iter().all(|range| range.end <= constants_end);
        let own = piece.strip_prefix("split_").map(|own| vec![chunk_of(own)]);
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

/// Returns the chunk that a split point belongs to.
fn chunk_of(point: &str) -> &str {
    point.split_once("__").map_or(point, |(chunk, _label)| chunk)
}

/// Returns the modules that a shared piece is copied into. `users` are the chunks that need the
/// piece. `is_constant` is true if the piece has no mutable data.
///
/// Each user gets a copy, unless it is always loaded with another user. A piece with mutable data
/// is never duplicated, because loading a second copy would reset that data. It goes into a module
/// that all its users load.
fn target_modules<'n>(users: &[&'n str], patterns: &[&str], is_constant: bool) -> Vec<&'n str> {
    if patterns.iter().all(|pattern| users.contains(pattern)) {
        return vec![COMMON];
    }
    let is_covered = |user: &str| users.iter().any(|other| loads_with(user, other, patterns));
    let modules: Vec<&str> = users.iter().copied().filter(|user| !is_covered(user)).collect();
    if is_constant || modules.len() == 1 {
        modules
    } else if modules.iter().any(|module| is_story(module, patterns)) {
        vec![COMMON]
    } else {
        vec![LATER]
    }
}

/// Whether loading `chunk` also loads `other`. `static/boot.js` has the same rule.
fn loads_with(chunk: &str, other: &str, patterns: &[&str]) -> bool {
    if chunk == LATER || patterns.contains(&chunk) {
        return false;
    }
    if other == LATER {
        return !is_story(chunk, patterns);
    }
    chunk.rsplit_once('_').is_some_and(|(parent, _)| parent == other)
}

/// Whether `chunk` has a pattern's chapters or its adaptive story, or loads with such a story.
fn is_story(chunk: &str, patterns: &[&str]) -> bool {
    [NARRATION, EMBEDDED].contains(&chunk)
        || patterns.contains(&chunk.strip_suffix("_adaptive").unwrap_or(chunk))
}

/// The module that is loaded after the main module and before all others.
const COMMON: &str = "common";
/// The module that is loaded with all others, except with a pattern's story.
const LATER: &str = "later";
/// The shared code that tells runs outside the chapters.
const NARRATION: &str = "narration";
/// The layout of a run in another page.
const EMBEDDED: &str = "embedded";
/// The pattern of the challenges. It has no story, so it is always loaded together with `LATER`.
const CHALLENGES: &str = "write";
/// The name suffix of split points that lead to model checks.
const CHECKS: &str = "_checks";

#[cfg(test)]
mod tests {
    use super::{chunk_of, target_modules};

    #[test]
    fn a_shared_piece_goes_to_the_smallest_modules_that_its_users_load() {
        for (users, is_constant, modules) in [
            (["later", "your_log"], true, "later"),
            (["drawer", "your_log"], true, "drawer your_log"),
            (["drawer", "your_log"], false, "later"),
            (["lease_checks", "lease"], false, "lease"),
            (["lease_live", "lease"], false, "lease"),
            (["lease_checks", "quorum_checks"], true, "lease_checks quorum_checks"),
            (["search", "quorum_checks"], false, "later"),
            (["lease", "quorum"], true, "common"),
            (["lease", "quorum_checks"], false, "common"),
            (["later", "lease"], false, "common"),
            (["later", "lease"], true, "later lease"),
            (["lease_adaptive", "lease"], false, "lease"),
            (["later", "lease_adaptive"], true, "later lease_adaptive"),
            (["later", "narration"], true, "later narration"),
            (["later", "lease_adaptive"], false, "common"),
        ] {
            let found = target_modules(&users, &["lease", "quorum"], is_constant);
            assert_eq!(found.join(" "), modules, "{users:?}");
        }
    }

    #[test]
    fn the_challenges_add_nothing_to_the_common_module() {
        assert_eq!(target_modules(&["write", "write_page"], &["lease"], false), ["write"]);
        assert_eq!(target_modules(&["write", "marking"], &["lease"], false), ["later"]);
    }

    #[test]
    fn a_pattern_loads_no_constant_piece_that_only_other_patterns_need() {
        for (users, is_constant, modules) in [
            (&["lease", "quorum"][..], true, "lease quorum"),
            (&["lease", "quorum", "quorum_checks"], true, "lease quorum"),
            (&["lease", "quorum", "sharding_checks"], true, "lease quorum sharding_checks"),
            (&["later", "lease", "quorum"], true, "later lease quorum"),
            (&["lease", "quorum"], false, "common"),
            (&["later", "lease", "quorum", "sharding"], true, "common"),
        ] {
            let found = target_modules(users, &["lease", "quorum", "sharding"], is_constant);
            assert_eq!(found.join(" "), modules, "{users:?}");
        }
    }

    #[test]
    fn several_split_points_can_share_a_chunk() {
        assert_eq!(
            ["later__judge", "later", "your_log"].map(chunk_of),
            ["later", "later", "your_log"]
        );
    }
}
