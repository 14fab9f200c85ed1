//! `split <program.wasm> <folder>`: takes a program apart at its split points.
//!
//! ```text
//! program.wasm ─▶ main.wasm           what runs from the beginning; wasm-bindgen comes next
//!                 common.wasm         what patterns have in common
//!                 search.wasm         what works out orders, and what all but patterns have in common
//!                 <name>.wasm         what only the split point of this name needs
//!                 <name>_checks.wasm  what only its checks need; the one above comes before it
//! ```
//!
//! A split point is a function that is imported and exported under names that
//! `wasm_split_cli_support` knows (src/split.rs makes them). Which functions and data each
//! needs is told by the relocations that the linker leaves in the program with `--emit-relocs`.
//! All parts share the memory and the table of functions, through which they call each other.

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
    // The linker puts constants first, and what can change after them.
    let constants_end = data(&program)?.get(1).map_or(0, |changing| changing.start);
    // There is a piece for every set of split points that have something in common: dozens, most
    // of them smaller than what it takes to ask for one.
    let mut parts: BTreeMap<String, Vec<Vec<u8>>> = BTreeMap::new();
    for file in files {
        let piece = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let users = needs.iter().filter(|(_, pieces)| pieces.contains(&piece));
        let users: Vec<&str> = users.map(|(name, _)| name.as_str()).collect();
        let bytes = fs::read(&file)?;
        let is_constant = data(&bytes)?.iter().all(|place| place.end <= constants_end);
        let own = piece.strip_prefix("split_").map(|own| vec![own]);
        for part in own.unwrap_or_else(|| parts_of(&users, &patterns, is_constant)) {
            parts.entry(part.to_owned()).or_default().push(bytes.clone());
        }
    }
    for (name, pieces) in parts {
        fs::write(folder.join(name).with_extension("wasm"), merge::merge(&pieces)?)?;
    }
    fs::remove_dir_all(&pieces)?;
    Ok(())
}

/// Where in memory a module puts data.
fn data(module: &[u8]) -> Result<Vec<Range<usize>>, Box<dyn Error>> {
    let mut places = Vec::new();
    for payload in Parser::new(0).parse_all(module) {
        let Payload::DataSection(section) = payload? else { continue };
        for segment in section {
            let segment = segment?;
            let DataKind::Active { offset_expr, .. } = segment.kind else { continue };
            let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
                return Err("data has no fixed place".into());
            };
            let start = usize::try_from(value)?;
            places.push(start..start + segment.data.len());
        }
    }
    places.retain(|place| !place.is_empty());
    Ok(places)
}

/// The parts in which a piece comes that several split points need. What only one pattern shares
/// with others comes twice, so that no other pattern waits for it; but not what holds a variable,
/// which the second would set back.
fn parts_of<'n>(users: &[&'n str], patterns: &[&str], is_constant: bool) -> Vec<&'n str> {
    let (own, others): (Vec<&str>, Vec<&str>) = users.iter().partition(|it| patterns.contains(it));
    match own[..] {
        [] => vec![SEARCH],
        [one] if others.iter().all(|other| other.strip_suffix(CHECKS) == Some(one)) => vec![one],
        [one] if is_constant => vec![one, SEARCH],
        _ => vec![COMMON],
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
        for (users, is_constant, parts) in [
            (["later", "your_log"], true, "search"),
            (["lease_checks", "lease"], false, "lease"),
            (["lease_checks", "quorum_checks"], true, "search"),
            (["search", "quorum_checks"], true, "search"),
            (["lease", "quorum"], true, "common"),
            (["lease", "quorum_checks"], false, "common"),
            (["later", "lease"], false, "common"),
            (["later", "lease"], true, "lease search"),
        ] {
            let found = super::parts_of(&users, &["lease", "quorum"], is_constant);
            assert_eq!(found.join(" "), parts, "{users:?}");
        }
    }
}
