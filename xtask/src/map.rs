//! `cargo xtask map`: prints a summary of each folder, or of each Rust, CSS and JavaScript file.
//! Some folders, such as `tests`, are listed only when named.
//!
//! A file's summary is the first paragraph of its header, so there is no separate map to maintain.

use std::fs;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use walkdir::{DirEntry, WalkDir};

use crate::shell::Result;

/// The folders that the overview covers.
const PRODUCT: [&str; 4] = ["crates", "src", "page/src", "xtask/src"];

/// The extensions of the files that are listed.
const SOURCES: [&str; 3] = ["rs", "css", "js"];

/// Folders that are listed only when the user names them.
const SKIPPED: [&str; 2] = ["tests", "target"];

/// Prints the source files below `paths`, or an overview of all folders if `paths` is empty. Paths
/// are relative to `root`.
pub fn map(root: &Path, paths: &[PathBuf]) -> Result {
    let text = if paths.is_empty() { overview(root)? } else { files(root, paths)? };
    match io::stdout().write_all(text.as_bytes()) {
        // A reader such as `head` may close the pipe early.
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.to_string()),
        _ => Ok(()),
    }
}

/// Lists each folder of the product with the first sentence of its module's header.
fn overview(root: &Path) -> Result<String> {
    let mut text = String::new();
    for path in PRODUCT {
        for folder in walk(root, Path::new(path))?.iter().filter(|path| path.is_dir()) {
            let own = ["mod.rs", "lib.rs", "main.rs"].map(|name| folder.join(name));
            let mut modules = own.into_iter().chain([folder.with_extension("rs")]);
            if let Some(module) = modules.find(|file| file.is_file()) {
                let summary = read_summary(&module)?;
                text += &format!("{}/: {}\n", display(root, folder), first_sentence(&summary));
            }
        }
    }
    Ok(text)
}

/// Lists each source file below `paths` with its summary, including a folder's own module.
fn files(root: &Path, paths: &[PathBuf]) -> Result<String> {
    let mut text = String::new();
    for path in paths {
        let mut sources = walk(root, path)?;
        // The module of a folder `x` may be the file `x.rs` beside it.
        let module = root.join(path).with_extension("rs");
        if root.join(path).is_dir() && module.is_file() {
            sources.insert(0, module);
        }
        sources.retain(|file| SOURCES.iter().any(|it| file.extension() == Some(it.as_ref())));
        if sources.is_empty() {
            return Err(format!("{} has no Rust, CSS or JavaScript files.", path.display()));
        }
        for file in sources {
            text += &format!("{}: {}\n", display(root, &file), read_summary(&file)?);
        }
    }
    Ok(text)
}

/// Returns `path` and everything below it in alphabetical order, except the skipped folders.
fn walk(root: &Path, path: &Path) -> Result<Vec<PathBuf>> {
    if !root.join(path).exists() {
        return Err(format!(
            "{} does not exist. `cargo xtask map` lists the folders.",
            path.display()
        ));
    }
    let is_listed = |entry: &DirEntry| {
        entry.depth() == 0 || !SKIPPED.iter().any(|name| entry.file_name() == *name)
    };
    let entries = WalkDir::new(root.join(path)).sort_by_file_name().into_iter();
    let entries = entries.filter_entry(is_listed);
    entries.map(|entry| entry.map(DirEntry::into_path).map_err(|error| error.to_string())).collect()
}

/// Formats `path` relative to `root`, with forward slashes on every system.
fn display(root: &Path, path: &Path) -> String {
    path.strip_prefix(root).unwrap_or(path).to_string_lossy().replace('\\', "/")
}

fn read_summary(file: &Path) -> Result<String> {
    let source = fs::read_to_string(file);
    Ok(summary(&source.map_err(|error| format!("cannot read {}: {error}", file.display()))?))
}

/// Returns the first paragraph of the comment with which `source` starts, on one line.
fn summary(source: &str) -> String {
    let lines: Vec<&str> = match source.strip_prefix("/*") {
        Some(rest) => rest.split("*/").next().unwrap_or_default().lines().collect(),
        None => {
            let comments = source.lines().map_while(|line| line.strip_prefix("//"));
            comments.map(|line| line.trim_start_matches('!')).collect()
        }
    };
    let paragraph = lines.into_iter().take_while(|line| !line.trim().is_empty());
    paragraph.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

/// Returns `text` up to the first period that a space follows.
fn first_sentence(text: &str) -> &str {
    text.split_inclusive(". ").next().unwrap_or_default().trim_end()
}

#[cfg(test)]
mod tests {
    use super::{files, overview, summary};
    use std::fs;
    use std::path::PathBuf;

    /// Creates a small project in which each file's header is its own path.
    fn project(name: &str) -> PathBuf {
        let root = std::env::temp_dir().join(format!("map-{name}-{}", std::process::id()));
        let paths = "src/lib.rs src/b/mod.rs src/a.rs src/a/z.rs src/b/tests/mod.rs src/c/x.txt \
                     page/src/lib.rs xtask/src/main.rs crates/p/q/src/lib.rs";
        for path in paths.split_whitespace() {
            let file = root.join(path);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, format!("//! In {path}. More.\n")).unwrap();
        }
        root
    }

    #[test]
    fn the_summary_is_the_first_paragraph_of_the_header() {
        for (source, expected) in [
            ("//! One. Two.\n\n// Three.\n", "One. Two."),
            ("//! One\r\n//! line.\r\n//!\r\n//! Two.\r\n", "One line."),
            ("// A\n// script.\nlet a; // Two.\n", "A script."),
            ("/* A style\n   sheet. */\n/* Two. */", "A style sheet."),
            ("/* One.\n\n   Two. */", "One."),
            ("fn main() {}\n//! Late.\n", ""),
        ] {
            assert_eq!(summary(source), expected);
        }
    }

    #[test]
    fn the_overview_describes_each_folder_by_its_module() {
        let root = project("overview");
        let expected = "crates/p/q/src/: In crates/p/q/src/lib.rs.\n\
                        src/: In src/lib.rs.\nsrc/a/: In src/a.rs.\nsrc/b/: In src/b/mod.rs.\n\
                        page/src/: In page/src/lib.rs.\nxtask/src/: In xtask/src/main.rs.\n";
        assert_eq!(overview(&root).unwrap(), expected);
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn a_folder_is_listed_with_the_module_file_beside_it() {
        let root = project("module");
        let list = |path: &str| files(&root, &[path.into()]).unwrap();
        let (module, child) =
            ("src/a.rs: In src/a.rs. More.\n", "src/a/z.rs: In src/a/z.rs. More.\n");
        assert_eq!(list("src/a"), [module, child].concat());
        assert_eq!(list("src/a/"), [module, child].concat());
        assert_eq!(list("src/a.rs"), module);
        assert_eq!(list("src").matches(module).count(), 1);
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn tests_are_listed_only_when_named() {
        let root = project("tests");
        let list = |path: &str| files(&root, &[path.into()]).unwrap();
        assert_eq!(list("src/b/"), "src/b/mod.rs: In src/b/mod.rs. More.\n");
        assert_eq!(list("src/b/tests"), "src/b/tests/mod.rs: In src/b/tests/mod.rs. More.\n");
        fs::remove_dir_all(root).unwrap();
    }

    #[test]
    fn a_path_without_source_files_is_an_error_that_names_it() {
        let root = project("errors");
        for path in ["src/absent", "src/c"] {
            assert!(files(&root, &["src".into(), path.into()]).unwrap_err().starts_with(path));
        }
        fs::remove_dir_all(root).unwrap();
    }
}
