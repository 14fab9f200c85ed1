//! Takes the program of a released page apart, so that a pattern is loaded when it is opened.
//!
//! ```text
//! program ─▶ split ─┬─▶ main ─▶ wasm-bindgen ─▶ …_bg.wasm, ….js   in the place of trunk's own
//!                   ├─▶ common ──────────────▶ …-common.wasm     what patterns share
//!                   └─▶ quorum ──────────────▶ …-quorum.wasm     and so on, one a pattern
//! ```
//!
//! It has to be done before wasm-bindgen, because it takes what the linker knows. Trunk has no
//! place for that, so that the page it has built is complete and only these files are exchanged.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::thread;

use serde_json::Value;

use crate::shell::{self, Result, Shell};
use crate::tools::{Tool, Toolbox};

/// How the name of the engine ends.
pub const ENGINE: &str = "_bg.wasm";

/// How wasm-opt is called. Putting large functions into their only callers would take half of its
/// time, and save no byte once the page is zipped.
pub const WASM_OPT: [&str; 3] = ["-O", "--one-caller-inline-max-function-size=0", "--output"];

/// Exchanges the program of the page in `folder` for one in parts.
pub fn take_apart(folder: &Path) -> Result {
    let mut toolbox = Toolbox::open()?;
    toolbox.need(&[Tool::WasmBindgen, Tool::WasmOpt])?;
    let shell = &toolbox.shell;
    let name = engine_name(folder)?;
    let target = target_folder(shell)?;
    let program = target.join("wasm32-unknown-unknown/page/page.wasm");
    let parts = target.join("parts");
    let mut split = shell.cargo("run --quiet --profile tool --package split --");
    shell::run(split.arg(&program).arg(&parts))?;
    let main = parts.join("main.wasm");
    // The parts need the table of functions, which is an export of the linker.
    let words = "--keep-lld-exports --target web --no-typescript --out-name page --out-dir";
    let mut bindgen = shell.command("wasm-bindgen", words.split(' '));
    shell::run(bindgen.arg(&parts).arg(&main))?;
    let exchange = |from: &Path, to: String| {
        let to = folder.join(to);
        fs::copy(from, &to).map_err(|error| format!("{} cannot be written: {error}.", to.display()))
    };
    exchange(&parts.join("page.js"), format!("{name}.js"))?;
    name_script(folder, &format!("{name}.js"))?;
    remove(&main)?;
    let modules = modules(&parts)?;
    if toolbox.has_wasm_opt {
        optimise(shell, &modules)?;
    }
    for module in &modules {
        exchange(module, name_in_page(&name, module))?;
    }
    Ok(())
}

/// The name of the engine without its end: all parts begin with it, so that a host or a browser
/// that still has some of an older build never mixes the two.
fn engine_name(folder: &Path) -> Result<String> {
    let name = names(folder).find_map(|name| name.strip_suffix(ENGINE).map(str::to_owned));
    name.ok_or_else(|| format!("The page in {} has no engine.", folder.display()))
}

fn names(folder: &Path) -> impl Iterator<Item = String> {
    let files = fs::read_dir(folder).into_iter().flatten().flatten();
    files.filter_map(|file| file.file_name().into_string().ok())
}

/// Trunk 0.21 names the engine's script like the engine, 0.22 after what it wrote into it. That is
/// exchanged, so the page has to ask for the new one.
fn name_script(folder: &Path, script: &str) -> Result {
    let is_old =
        |name: &String| name.starts_with("page-") && name.ends_with(".js") && name != script;
    let page = folder.join("index.html");
    for old in names(folder).filter(is_old) {
        let html = fs::read_to_string(&page)
            .map_err(|error| format!("{} cannot be read: {error}.", page.display()))?;
        fs::write(&page, html.replace(&old, script))
            .map_err(|error| format!("{} cannot be written: {error}.", page.display()))?;
        remove(&folder.join(old))?;
    }
    Ok(())
}

/// A pattern's part is named as the pattern is in links.
fn name_in_page(engine: &str, module: &Path) -> String {
    let name = module.file_stem().unwrap_or_default().to_string_lossy();
    match name.as_ref() {
        "page_bg" => format!("{engine}{ENGINE}"),
        name => format!("{engine}-{}.wasm", name.replace('_', "-")),
    }
}

/// Where cargo builds.
pub fn target_folder(shell: &Shell) -> Result<PathBuf> {
    let words = ["metadata", "--format-version=1", "--no-deps", "--offline"];
    let answer = shell.ask("cargo", &words).unwrap_or_default();
    let metadata: Value = serde_json::from_str(&answer).unwrap_or_default();
    let folder = metadata["target_directory"].as_str().map(PathBuf::from);
    folder.ok_or_else(|| "`cargo metadata` does not say where it builds.".to_owned())
}

fn remove(file: &Path) -> Result {
    fs::remove_file(file).map_err(|error| format!("{} cannot be removed: {error}.", file.display()))
}

/// The largest first.
fn modules(folder: &Path) -> Result<Vec<PathBuf>> {
    let files = fs::read_dir(folder)
        .map_err(|error| format!("{} cannot be read: {error}.", folder.display()))?;
    let paths = files.flatten().map(|file| file.path());
    let mut modules: Vec<_> =
        paths.filter(|path| path.extension().is_some_and(|end| end == "wasm")).collect();
    let size = |path: &PathBuf| fs::metadata(path).map_or(0, |file| file.len());
    modules.sort_by_cached_key(|path| std::cmp::Reverse(size(path)));
    Ok(modules)
}

/// Several at a time: wasm-opt keeps to one processor where it comes from npm.
fn optimise(shell: &Shell, modules: &[PathBuf]) -> Result {
    let waiting = Mutex::new(modules.iter());
    let next = || waiting.lock().ok().and_then(|mut waiting| waiting.next());
    let work = || {
        while let Some(module) = next() {
            let mut command = shell.command("wasm-opt", WASM_OPT);
            shell::run(command.arg(module).arg(module))?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        let failed = || "wasm-opt could not be waited for.".to_owned();
        workers.into_iter().try_for_each(|worker| worker.join().map_err(|_| failed())?)
    })
}

#[cfg(test)]
mod tests {
    use super::{engine_name, name_in_page, name_script};
    use std::fs;
    use std::path::Path;

    #[test]
    fn parts_are_named_after_the_engine_and_the_pattern() {
        let name = |module| name_in_page("page-1f", Path::new(module));
        assert_eq!(name("parts/page_bg.wasm"), "page-1f_bg.wasm");
        assert_eq!(name("parts/two_phase_commit.wasm"), "page-1f-two-phase-commit.wasm");
    }

    #[test]
    fn the_page_asks_for_the_script_that_fits_the_engine() {
        let folder = std::env::temp_dir().join(format!("chunks-{}", std::process::id()));
        for (trunk, old) in [("0.21", "page-1f.js"), ("0.22", "page-2e.js")] {
            fs::create_dir_all(&folder).unwrap();
            for file in ["boot-3d.js", "page-1f_bg.wasm", "page-1f.js", old] {
                fs::write(folder.join(file), "").unwrap();
            }
            fs::write(folder.join("index.html"), format!("<link href=\"./{old}\">")).unwrap();
            assert_eq!(engine_name(&folder).unwrap(), "page-1f");
            name_script(&folder, "page-1f.js").unwrap();
            let page = fs::read_to_string(folder.join("index.html")).unwrap();
            assert_eq!(page, "<link href=\"./page-1f.js\">", "{trunk}");
            assert_eq!(fs::read_dir(&folder).unwrap().count(), 4, "{trunk}");
            fs::remove_dir_all(&folder).unwrap();
        }
    }
}
