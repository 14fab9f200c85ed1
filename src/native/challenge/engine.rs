//! Finds the JavaScript engine for `--challenge`, `--grade` and links. Near a limit, a verdict can
//! depend on the compiler that built the engine, so a site's own file comes before a new build.

use crate::native::serve::build_page::{self, engine_in};
use script::native::{FILE_NAME, install_file, install_from_checkout};
use std::fs;
use std::path::Path;

/// Loads the engine that `--engine` names: a file, or the folder of a built site.
pub(in crate::native) fn install_chosen(path: &Path) -> Result<(), String> {
    if !path.is_dir() {
        return install_file(path);
    }
    let missing = || format!("{} does not have exactly one code-engine file", path.display());
    install_file(&engine_in(path).ok_or_else(missing)?)
}

/// Loads the engine of the page beside this program or in `dist`, or else that of this program's
/// sources. Does nothing if an engine is loaded.
pub(in crate::native) fn install_engine() -> Result<(), String> {
    if script::is_installed() {
        return Ok(());
    }
    let site = build_page::local_folders().find_map(|folder| engine_in(&folder));
    let sources = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Cargo marks its own checkouts, which must not be changed.
    let is_clone = sources.join("xtask").is_dir() && !sources.join(".cargo-ok").exists();
    match site {
        Some(file) if is_clone && is_inside(&file, &sources.join("dist")) => {
            // A clone's `dist` has a copy of the clone's engine, unless that has been edited since.
            install_from_checkout()?;
            if fs::read(&file).ok() != fs::read(sources.join("target/code").join(FILE_NAME)).ok() {
                eprintln!(
                    "patternscope: the engine in dist differs from that of the sources, which is \
                     used; to use the one in dist, add --engine dist"
                );
            }
            Ok(())
        }
        Some(file) => install_file(&file),
        None if is_clone => install_from_checkout(),
        None => install_file(&build_page::find_or_build_engine()?),
    }
}

fn is_inside(file: &Path, folder: &Path) -> bool {
    let paths = fs::canonicalize(file).ok().zip(fs::canonicalize(folder).ok());
    paths.is_some_and(|(file, folder)| file.starts_with(folder))
}
