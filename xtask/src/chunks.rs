//! Turns the release page's wasm binary into chunks that load on demand, by running the splitter,
//! wasm-bindgen and wasm-opt. The chunks' file names are here. The splitter, `xtask/split`, decides
//! which code goes into which chunk.
//!
//! Each chunk is a wasm module. Below, `NAME` is the name that trunk gave the unsplit binary:
//!
//! - The main module goes through wasm-bindgen, which makes `NAME_bg.wasm` and `NAME.js` from it.
//! - The code that all patterns need is in `NAME-common.wasm`.
//! - Each pattern has its own module, such as `NAME-quorum.wasm`.
//!
//! Splitting needs the linker's relocations, so it must run before wasm-bindgen. Trunk, the tool
//! that builds the page, has no hook at that point. So trunk builds a complete page, and this
//! file's code then replaces that page's wasm binary and script.

mod imports;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::thread;

use serde_json::Value;

use crate::shell::{self, Result, Shell};
use crate::tools::{Tool, Toolbox};
use crate::wasm_opt;

/// The file name suffix of the engine, which is the page's main wasm module.
pub const ENGINE: &str = "_bg.wasm";

/// Replaces the wasm binary of the page in `folder` with split modules.
pub fn split_engine(folder: &Path) -> Result {
    let mut toolbox = Toolbox::open()?;
    toolbox.need(&[Tool::WasmBindgen, Tool::WasmOpt])?;
    let shell = &toolbox.shell;
    let name = engine_name(folder)?;
    let target = target_folder(shell)?;
    let program = target.join("wasm32-unknown-unknown/page/page.wasm");
    let split_dir = target.join("parts");
    let mut split = shell.cargo("run --profile tool --package split --");
    shell::run(split.arg(&program).arg(&split_dir))?;
    let main = split_dir.join("main.wasm");
    // The split modules import the function table. The linker exports it, and `--keep-lld-exports`
    // stops wasm-bindgen from removing that export.
    let args = "--keep-lld-exports --target web --no-typescript --out-name page --out-dir";
    let mut bindgen = shell.command("wasm-bindgen", args.split(' '));
    shell::run(bindgen.arg(&split_dir).arg(&main))?;
    renumber_imports(&split_dir)?;
    let replace_file = |from: &Path, to: String| {
        let to = folder.join(to);
        fs::copy(from, &to).map_err(|error| format!("Cannot write {}: {error}.", to.display()))
    };
    replace_file(&split_dir.join("page.js"), format!("{name}.js"))?;
    relink_script(folder, &format!("{name}.js"))?;
    remove(&main)?;
    let modules = modules(&split_dir)?;
    if toolbox.has_wasm_opt {
        optimize(shell, &modules)?;
        // Reordering needs the final code, without the names that wasm-opt removes.
        let mut reorder = shell.cargo("run --profile tool --package split --bin reorder --");
        shell::run(reorder.args(&modules))?;
    }
    for module in &modules {
        replace_file(module, published_name(&name, module))?;
    }
    Ok(())
}

/// Replaces the hashes in import names with sequence numbers, which compress better. Edits the
/// script and the wasm module that wasm-bindgen wrote to `folder`.
fn renumber_imports(folder: &Path) -> Result {
    let paths = ["page.js", "page_bg.wasm"].map(|name| folder.join(name));
    let failed = |error| format!("Cannot rename the imports in {}: {error}.", folder.display());
    let [script, module] = paths.each_ref().map(fs::read);
    let (mut script, mut module) = (script.map_err(failed)?, module.map_err(failed)?);
    imports::renumber(&mut script, &mut module);
    fs::write(&paths[0], script).and_then(|()| fs::write(&paths[1], module)).map_err(failed)
}

/// Returns the engine's file name without its suffix. The name is unique to a build. Every module's
/// name starts with it, so caches never mix two builds.
fn engine_name(folder: &Path) -> Result<String> {
    let name = names(folder).find_map(|name| name.strip_suffix(ENGINE).map(str::to_owned));
    name.ok_or_else(|| format!("The page in {} has no engine.", folder.display()))
}

fn names(folder: &Path) -> impl Iterator<Item = String> {
    let files = fs::read_dir(folder).into_iter().flatten().flatten();
    files.filter_map(|file| file.file_name().into_string().ok())
}

/// Makes index.html load `script`, and removes trunk's own script if that has a different name.
///
/// Trunk 0.21 names its script after the engine, so the name equals `script`. Trunk 0.22 names its
/// script after a hash of the content. That hash is out of date once the script is regenerated.
fn relink_script(folder: &Path, script: &str) -> Result {
    let is_old =
        |name: &String| name.starts_with("page-") && name.ends_with(".js") && name != script;
    let page = folder.join("index.html");
    for old in names(folder).filter(is_old) {
        let html = fs::read_to_string(&page)
            .map_err(|error| format!("Cannot read {}: {error}.", page.display()))?;
        fs::write(&page, html.replace(&old, script))
            .map_err(|error| format!("Cannot write {}: {error}.", page.display()))?;
        remove(&folder.join(old))?;
    }
    Ok(())
}

/// Returns a module's published file name. Underscores in a pattern's name become hyphens, as in
/// the lab's links.
fn published_name(engine: &str, module: &Path) -> String {
    let name = module.file_stem().unwrap_or_default().to_string_lossy();
    match name.as_ref() {
        "page_bg" => format!("{engine}{ENGINE}"),
        name => format!("{engine}-{}.wasm", name.replace('_', "-")),
    }
}

/// Returns cargo's target directory.
pub fn target_folder(shell: &Shell) -> Result<PathBuf> {
    let args = ["metadata", "--format-version=1", "--no-deps", "--offline"];
    let output = shell.try_output("cargo", &args).unwrap_or_default();
    let metadata: Value = serde_json::from_str(&output).unwrap_or_default();
    let folder = metadata["target_directory"].as_str().map(PathBuf::from);
    folder.ok_or_else(|| "`cargo metadata` did not report a target directory.".to_owned())
}

fn remove(file: &Path) -> Result {
    fs::remove_file(file).map_err(|error| format!("Cannot remove {}: {error}.", file.display()))
}

/// Returns the wasm files in `folder`, largest first.
fn modules(folder: &Path) -> Result<Vec<PathBuf>> {
    let files = fs::read_dir(folder)
        .map_err(|error| format!("Cannot read {}: {error}.", folder.display()))?;
    let paths = files.flatten().map(|file| file.path());
    let mut modules: Vec<_> =
        paths.filter(|path| path.extension().is_some_and(|end| end == "wasm")).collect();
    let size = |path: &PathBuf| fs::metadata(path).map_or(0, |file| file.len());
    modules.sort_by_cached_key(|path| std::cmp::Reverse(size(path)));
    Ok(modules)
}

/// Runs wasm-opt on several modules in parallel, because its npm build is single-threaded.
fn optimize(shell: &Shell, modules: &[PathBuf]) -> Result {
    let queue = Mutex::new(modules.iter());
    let next = || queue.lock().ok().and_then(|mut queue| queue.next());
    let work = || {
        while let Some(module) = next() {
            wasm_opt::optimize(shell, module)?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        let failed = || "A wasm-opt worker thread panicked.".to_owned();
        workers.into_iter().try_for_each(|worker| worker.join().map_err(|_| failed())?)
    })
}

#[cfg(test)]
mod tests {
    use super::{engine_name, published_name, relink_script};
    use std::fs;
    use std::path::Path;

    #[test]
    fn chunks_are_named_after_the_engine_and_the_pattern() {
        let name = |module| published_name("page-1f", Path::new(module));
        assert_eq!(name("parts/page_bg.wasm"), "page-1f_bg.wasm");
        assert_eq!(name("parts/two_phase_commit.wasm"), "page-1f-two-phase-commit.wasm");
    }

    #[test]
    fn the_page_loads_the_script_that_matches_the_engine() {
        let folder = std::env::temp_dir().join(format!("chunks-{}", std::process::id()));
        for (trunk, old) in [("0.21", "page-1f.js"), ("0.22", "page-2e.js")] {
            fs::create_dir_all(&folder).unwrap();
            for file in ["boot-3d.js", "page-1f_bg.wasm", "page-1f.js", old] {
                fs::write(folder.join(file), "").unwrap();
            }
            fs::write(folder.join("index.html"), format!("<link href=\"./{old}\">")).unwrap();
            assert_eq!(engine_name(&folder).unwrap(), "page-1f");
            relink_script(&folder, "page-1f.js").unwrap();
            let page = fs::read_to_string(folder.join("index.html")).unwrap();
            assert_eq!(page, "<link href=\"./page-1f.js\">", "{trunk}");
            assert_eq!(fs::read_dir(&folder).unwrap().count(), 4, "{trunk}");
            fs::remove_dir_all(&folder).unwrap();
        }
    }
}
