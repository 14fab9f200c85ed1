//! Loads the engine natively, and builds it if necessary. Each thread gets its own instance, which
//! is interpreted. With the feature `wasmtime`, it switches to machine code under a longer load.

#[cfg(feature = "wasmtime")]
mod compiled;
mod interpreted;
#[cfg(feature = "wasmtime")]
mod tiered;

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::OnceLock;

#[cfg(feature = "wasmtime")]
pub use tiered::TieredEngine;

/// The engine's name. A built page adds a hash before the extension.
pub const ENGINE_FILE_NAME: &str = "code-engine.wasm";

/// The files and folders that the engine is built from, as in `xtask/src/engine.rs`.
const SOURCES: [&str; 5] = [
    "crates/script/guest",
    "xtask/meter",
    "xtask/quickjs",
    "xtask/src/engine",
    "xtask/src/engine.rs",
];

/// The variable that `xtask/src/native_tests.rs` sets for the tests that must not need the engine.
const WITHHELD: &str = "PATTERNSCOPE_TEST_WITHOUT_ENGINE";

/// The engine that all threads use.
static LOADED: OnceLock<Loaded> = OnceLock::new();

struct Loaded {
    module: wasmi::Module,
    #[cfg(feature = "wasmtime")]
    bytes: Vec<u8>,
}

/// Makes all threads use the engine in `file`, unless they already have one.
pub fn install_engine_file(file: &Path) -> Result<(), String> {
    let invalid = |why: String| format!("cannot load the engine {}: {why}", file.display());
    let bytes = fs::read(file).map_err(|error| invalid(error.to_string()))?;
    let module = interpreted::load(&bytes).map_err(invalid)?;
    let _ = LOADED.set(Loaded {
        module,
        #[cfg(feature = "wasmtime")]
        bytes,
    });
    Ok(())
}

/// Makes all threads use the engine of the checkout that this program was compiled in. Runs
/// `cargo xtask engine` if that engine is missing or older than its sources.
pub fn install_from_checkout() -> Result<(), String> {
    static OUTCOME: OnceLock<Result<(), String>> = OnceLock::new();
    if std::env::var_os(WITHHELD).is_some() {
        let why = "a test that runs JavaScript needs `#[ignore]`, and `quickjs` in its path";
        return Err(why.to_owned());
    }
    let install = || {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let file = root.join("target/code").join(ENGINE_FILE_NAME);
        if !SOURCES.iter().all(|source| is_newer(&file, &root.join(source))) {
            build(&root)?;
        }
        install_engine_file(&file)
    };
    OUTCOME.get_or_init(install).clone()
}

/// Returns whether `file` is at least as new as `source` and everything in it.
fn is_newer(file: &Path, source: &Path) -> bool {
    let modified = |path: &Path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    let mut entries = fs::read_dir(source).into_iter().flatten().flatten();
    modified(file).is_some_and(|built| modified(source) <= Some(built))
        && entries.all(|entry| is_newer(file, &entry.path()))
}

fn build(root: &Path) -> Result<(), String> {
    let mut command = Command::new("cargo");
    // Standard output may be a table that the user redirects.
    command.args(["xtask", "engine"]).current_dir(root).stdin(Stdio::null());
    match command.stdout(std::io::stderr()).status() {
        Ok(status) if status.success() => Ok(()),
        _ => Err("the JavaScript engine is missing, and `cargo xtask engine` failed".to_owned()),
    }
}

pub(crate) fn install_on_this_thread() {
    #[cfg(feature = "wasmtime")]
    let engine = TieredEngine::new(tiered::default_steps());
    #[cfg(not(feature = "wasmtime"))]
    let engine = interpreted::Interpreted::new();
    if let Some(engine) = engine {
        crate::install(Box::new(engine));
    }
}
