//! Lets `cargo xtask serve` build the challenges' engine and editor after the page is served.
//!
//! The server runs `cargo xtask code-files`, which ends by writing a report. Until then, builds of
//! the page leave out the missing files, and mark them as pending. After that, they repeat the
//! report's errors, because a download can take minutes to fail again.

use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::{Map, Value};

use super::{Product, io_error, provide, wanted};
use crate::shell::Result;
use crate::tools::Toolbox;

/// Environment variable with the path of the report, a JSON object of errors by product name.
const REPORT: &str = "PATTERNSCOPE_CODE_FILES_REPORT";

/// `page/src/code/pending.rs` looks for this tag.
pub(super) const PENDING_TAG: &str = "<meta name=\"code-pending\">\n    ";

fn report_path() -> Option<PathBuf> {
    env::var_os(REPORT).map(PathBuf::from)
}

/// Returns whether a file that the page is to have must still be built.
pub fn is_needed(toolbox: &Toolbox) -> bool {
    wanted(toolbox).iter().any(|product| !product.is_cached(toolbox))
}

/// Makes later subprocesses treat the files as pending, until `folder` has a new report.
pub fn begin(toolbox: &mut Toolbox, folder: &Path) -> Result {
    let folder = toolbox.shell.root().join(folder);
    fs::create_dir_all(&folder).map_err(io_error(&folder))?;
    let report = folder.join("code-files.json");
    if report.exists() {
        fs::remove_file(&report).map_err(io_error(&report))?;
    }
    toolbox.shell.set(REPORT, report);
    Ok(())
}

/// Builds every file that can be built, and writes the report.
pub fn finish(toolbox: &mut Toolbox) -> Result {
    let report = report_path().ok_or("`code-files` is called by `cargo xtask serve`.")?;
    let mut failures = Map::new();
    for product in wanted(toolbox) {
        if let Err(why) = provide(toolbox, product) {
            failures.insert(product.name.to_owned(), why.into());
        }
    }
    fs::write(&report, Value::Object(failures).to_string()).map_err(io_error(&report))
}

pub(super) fn is_pending() -> bool {
    report_path().is_some_and(|report| !report.exists())
}

/// Returns why the running server could not build `product`.
pub(super) fn failure(product: &Product) -> Option<String> {
    let report = fs::read_to_string(report_path()?).ok()?;
    let failures: Value = serde_json::from_str(&report).ok()?;
    failures[product.name].as_str().map(str::to_owned)
}
