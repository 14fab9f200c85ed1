//! Finds the JavaScript engine for `--challenge`, `--grade` and links. Near a limit, a verdict can
//! depend on the compiler that built the engine, so a site's own file comes before a new build.

use crate::native::serve::build_page::{self, engine_in};
use script::native::{self, ENGINE_FILE_NAME, install_from_checkout};
use script::{HandlerInput, Input, Program};
use std::fs;
use std::path::Path;

/// Whether a missing engine may be built, which takes minutes.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(in crate::native) enum Build {
    IfMissing,
    Never,
}

/// Loads the engine in `file` and tries it, because a damaged one would fail every program.
fn install_file(file: &Path) -> Result<(), String> {
    native::install_engine_file(file)?;
    let program = Program::new("on('add', (msg) => { disk = { n: msg.n + 1 }; });", &["A"], &[]);
    let input = Input::Message { kind: "add", from: "A", fields: r#"{"n":41}"# };
    match program
        .run_handler(&HandlerInput { node: 0, disk: "{}", memory: "{}", now: 0, input }, &mut |_| 0)
    {
        Ok(step) if step.disk.contains("42") => Ok(()),
        _ => Err(format!("the engine {} is damaged, or of another version", file.display())),
    }
}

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
pub(in crate::native) fn install_engine(build: Build) -> Result<(), String> {
    if script::is_installed() {
        return Ok(());
    }
    let site = build_page::local_folders().find_map(|folder| engine_in(&folder));
    let sources = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Cargo marks its own checkouts, which must not be changed.
    let is_clone = sources.join("xtask").is_dir() && !sources.join(".cargo-ok").exists();
    match site {
        site if build == Build::Never => {
            let built = || engine_in(&sources.join("target/code"));
            install_file(&site.or_else(built).or_else(build_page::cached_engine).ok_or(
                "the JavaScript engine is missing; name the site's code-engine file with --engine",
            )?)
        }
        Some(file) if is_clone && is_inside(&file, &sources.join("dist")) => {
            // A clone's `dist` has a copy of the clone's engine, unless that has been edited since.
            install_from_checkout()?;
            if fs::read(&file).ok()
                != fs::read(sources.join("target/code").join(ENGINE_FILE_NAME)).ok()
            {
                crate::native::print::warn([
                    "the engine in dist differs from that of the sources, which is used; to use \
                     the one in dist, add --engine dist",
                ]);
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
