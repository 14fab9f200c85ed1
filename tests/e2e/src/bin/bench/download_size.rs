//! Measures the download size of the built page, per entry point and per file.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::table::Row;

/// The size target for the home page, which needs no engine. Lessons have load time targets
/// instead.
const HOME_MAX: f64 = 100_000.0;

pub fn measure(folder: &Path) -> Result<Vec<Row>, String> {
    size_rows(folder).map_err(|error| {
        let folder = folder.display();
        format!("{folder} cannot be read ({error}): run `cargo xtask build` first.")
    })
}

fn size_rows(folder: &Path) -> io::Result<Vec<Row>> {
    let row = |label: &str, bytes: usize| Row::new(label, "bytes", vec![bytes as f64]);
    let (mut files, mut chunks) = (Vec::new(), Vec::new());
    let (mut all, mut home, mut engine) = (0, 0, 0);
    for path in files_below(folder)? {
        let bytes = fs::read(&path)?;
        let zipped = gzip_size(&bytes)?;
        let name = path.strip_prefix(folder).unwrap_or(&path).display().to_string();
        files.push(row(&format!("  {name}, gzipped"), zipped));
        all += bytes.len();
        match Visit::that_loads(&name) {
            Some(Visit::Home) => home += zipped,
            Some(Visit::AnyPattern) => engine += zipped,
            Some(Visit::Pattern(name)) => chunks.push((name, zipped)),
            None => {}
        }
    }
    let mut rows = vec![
        row("page, raw", all),
        row("first visit, gzipped: home", home).at_most(HOME_MAX),
        row("  any pattern, without its own part", home + engine),
    ];
    for (name, size) in chunks {
        rows.push(row(&format!("  {name}"), home + engine + size));
    }
    rows.extend(files);
    Ok(rows)
}

/// The entry point of a first visit.
#[derive(Debug, PartialEq)]
enum Visit {
    Home,
    AnyPattern,
    Pattern(String),
}

impl Visit {
    /// Returns the smallest visit that needs the file `name`, or `None` if the page is usable
    /// before the file is requested.
    fn that_loads(name: &str) -> Option<Visit> {
        if let Some(chunk) = name.strip_prefix("page-") {
            // `page-1f_bg.wasm`, `page-1f-common.wasm`, `page-1f-two-phase-commit.wasm`
            let chunk = chunk.split_once('-').map(|(_, chunk)| chunk.trim_end_matches(".wasm"));
            return match chunk {
                None | Some("common") => Some(Visit::AnyPattern),
                Some("later" | "ring" | "search" | "your-log" | "worksheet") => None,
                Some("free-play" | "marking" | "trade-offs" | "write" | "write-page") => None,
                Some(part) if part.ends_with("-checks") || part.ends_with("-live") => None,
                Some(pattern) => Some(Visit::Pattern(pattern.to_owned())),
            };
        }
        let is_script = name.starts_with("boot-") && name.ends_with(".js");
        let is_style = name.ends_with(".css") && !name.starts_with("search-");
        let is_home = name == "index.html" || name == "icon.svg" || is_style;
        (is_home || is_script).then_some(Visit::Home)
    }
}

fn files_below(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            if path.is_dir() {
                folders.push(path);
            } else if !path.extension().is_some_and(|end| end == "br" || end == "gz") {
                files.push(path);
            }
        }
    }
    files.sort();
    Ok(files)
}

/// Returns the gzipped size, at the compression level that static hosts commonly use.
fn gzip_size(bytes: &[u8]) -> io::Result<usize> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len())
}

#[cfg(test)]
mod tests {
    use super::Visit;

    #[test]
    fn a_visit_counts_what_it_waits_for() {
        for (name, first) in [
            ("index.html", Some(Visit::Home)),
            ("boot-3d.js", Some(Visit::Home)),
            ("page-1f.js", Some(Visit::AnyPattern)),
            ("page-1f_bg.wasm", Some(Visit::AnyPattern)),
            ("page-1f-common.wasm", Some(Visit::AnyPattern)),
            ("page-1f-two-phase-commit.wasm", Some(Visit::Pattern("two-phase-commit".to_owned()))),
            ("page-1f-later.wasm", None),
            ("page-1f-lease-checks.wasm", None),
            ("page-1f-lease-live.wasm", None),
            ("page-1f-trade-offs.wasm", None),
            ("glossary.html", None),
            ("search-dialog.css", None),
            ("service-worker.js", None),
        ] {
            assert_eq!(Visit::that_loads(name), first, "{name}");
        }
    }
}
