//! The page's files that are made from outside code: the challenges' JavaScript engine, their
//! editor, and the license notices. They are cached in `target/code`, and rebuilt when a source is
//! newer.
//!
//! The engine and the editor need tools that may be missing. A release build then fails, unless the
//! user has opted out of the challenges. A development build goes on with a warning.

pub mod deferred;

use std::env;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hasher};
use std::io;
use std::path::{Path, PathBuf};

use walkdir::WalkDir;

use crate::editor::EDITOR;
use crate::engine::ENGINE;
use crate::licenses;
use crate::seal::Profile;
use crate::shell::Result;
use crate::tools::Toolbox;

/// The start of the engine's and the editor's names. The service worker caches such files on first
/// use.
pub const PREFIX: &str = "code-";

/// Environment variable that leaves the engine and the editor out of the page.
/// `--without-challenges` sets it.
pub const OPT_OUT: &str = "PATTERNSCOPE_WITHOUT_CHALLENGES";

const CACHE: &str = "target/code";
/// `page/src/code/drawer.rs` links to this name.
const LICENSES: &str = "licenses.txt";

/// A file that is built from outside code.
pub struct Product {
    /// The name in the cache. In the page, a hash precedes the extension.
    pub name: &'static str,
    /// A sentence that says what the lab is like without the file.
    pub loss: &'static str,
    /// The tools that build the file, for the advice after a failure.
    pub tools: &'static str,
    /// The files and folders that it depends on, relative to the repository's root.
    pub sources: &'static [&'static str],
    /// Returns what the user must install before `build` can work, if anything.
    pub missing_tool: fn(&Toolbox) -> Option<&'static str>,
    /// Takes an empty folder and the path to write to. Returns the license notices.
    pub build: fn(&mut Toolbox, &Path, &Path) -> Result<String>,
}

impl Product {
    /// Returns what the user must install to get this file. A cached file needs nothing.
    pub fn prerequisite(&self, toolbox: &Toolbox) -> Option<&'static str> {
        if self.is_cached(toolbox) { None } else { (self.missing_tool)(toolbox) }
    }

    pub fn is_cached(&self, toolbox: &Toolbox) -> bool {
        is_up_to_date(toolbox.shell.root(), self.name, self.sources)
    }
}

/// Returns the products that the page is to have.
fn wanted(toolbox: &Toolbox) -> &'static [Product] {
    let value = toolbox.shell.var(OPT_OUT).map(ToOwned::to_owned).or_else(|| env::var_os(OPT_OUT));
    if value.is_some_and(|it| !it.is_empty() && it != "0") { &[] } else { &[ENGINE, EDITOR] }
}

/// Checks that the engine and the editor can be built. Compiles and installs nothing.
pub fn check_prerequisites(toolbox: &mut Toolbox) -> Result {
    let missing: Vec<_> =
        wanted(toolbox).iter().filter_map(|product| product.prerequisite(toolbox)).collect();
    if missing.is_empty() {
        return Ok(());
    }
    Err(format!("The challenges need tools: install {}. {}", missing.join(", and "), way_out()))
}

fn way_out() -> String {
    format!("To leave them out, add --without-challenges to `cargo xtask`, or set {OPT_OUT}=1.")
}

/// Builds the engine, the editor and the notices into the cache.
pub fn prepare(toolbox: &mut Toolbox) -> Result {
    for product in wanted(toolbox) {
        provide(toolbox, product).map_err(|why| format!("{why}\n{}", way_out()))?;
    }
    crate_notices(toolbox).map(drop)
}

/// Builds `product` unless it is up to date, and returns its path. The error says what to install.
pub fn provide(toolbox: &mut Toolbox, product: &Product) -> Result<PathBuf> {
    let Product { loss, tools, .. } = product;
    if let Some(why) = deferred::failure(product).filter(|_| !product.is_cached(toolbox)) {
        return Err(why);
    }
    if let Some(tool) = product.prerequisite(toolbox) {
        return Err(format!("{loss} Install {tool}, and run this command again."));
    }
    let root = toolbox.shell.root().to_owned();
    cached(&root, product.name, product.sources, |work, output| {
        let notices = (product.build)(toolbox, work, output)?;
        fs::write(work.with_extension("txt"), notices).map_err(io_error(work))
    })
    .map_err(|why| {
        format!("{loss} {why}\nFix that or install {tools}, and run this command again.")
    })
}

/// Returns the notices for the Rust code in the page.
pub fn crate_notices(toolbox: &Toolbox) -> Result<String> {
    let sources = ["Cargo.lock", "Cargo.toml", "LICENSE", "xtask/src/licenses.rs"];
    let file = cached(toolbox.shell.root(), "crates.txt", &sources, |_, output| {
        let notices = licenses::of_package(&toolbox.shell, "page", "wasm32-unknown-unknown", &[])?;
        fs::write(output, notices).map_err(io_error(output))
    })?;
    fs::read_to_string(&file).map_err(io_error(&file))
}

/// Returns the path of `name` in the cache. If that file is out of date, first calls `build` with
/// an empty folder and the path to write to.
fn cached(
    root: &Path,
    name: &str,
    sources: &[&str],
    build: impl FnOnce(&Path, &Path) -> Result,
) -> Result<PathBuf> {
    let cache = root.join(CACHE);
    let file = cache.join(name);
    fs::create_dir_all(&cache).map_err(io_error(&cache))?;
    // Several test programs can ask at the same time. Truncating the lock file would count as an
    // edit, and `trunk serve` would rebuild endlessly if cargo's target folder is elsewhere.
    let lock =
        File::options().create(true).append(true).read(true).open(file.with_extension("lock"));
    let lock = lock.map_err(io_error(&cache))?;
    if lock.try_lock().is_err() {
        eprintln!("-- Waiting for another build, which holds the lock on {}.", file.display());
        lock.lock().map_err(io_error(&cache))?;
    }
    if !is_up_to_date(root, name, sources) {
        let work = file.with_extension("");
        let _ = fs::remove_dir_all(&work);
        fs::create_dir(&work).map_err(io_error(&work))?;
        let built = work.join(name);
        build(&work, &built)?;
        fs::rename(built, &file).map_err(io_error(&file))?;
    }
    Ok(file)
}

/// Copies the files into the page's `folder`, and names the engine and the editor in its
/// `index.html`.
pub fn add_to_page(toolbox: &mut Toolbox, folder: &Path, profile: Profile) -> Result {
    let mut notices = profile.tolerate(crate_notices(toolbox))?.unwrap_or_default();
    let mut tags = String::new();
    let is_pending = deferred::is_pending();
    if is_pending {
        tags += deferred::PENDING_TAG;
    }
    for product in wanted(toolbox) {
        if is_pending && !product.is_cached(toolbox) {
            continue;
        }
        let mut provided = provide(toolbox, product);
        if profile == Profile::Release {
            provided = provided.map_err(|why| format!("{why}\n{}", way_out()));
        }
        let Some(file) = profile.tolerate(provided)? else { continue };
        tags += &publish(&file, folder)?;
        notices += &fs::read_to_string(file.with_extension("txt")).map_err(io_error(&file))?;
    }
    fs::write(folder.join(LICENSES), notices).map_err(io_error(folder))?;
    let page = folder.join("index.html");
    let html = fs::read_to_string(&page).map_err(io_error(&page))?;
    fs::write(&page, html.replacen("<title>", &(tags + "<title>"), 1)).map_err(io_error(&page))
}

/// Copies `file` into `folder` under a hashed name, so that a cached page never gets the file of
/// another version. Returns the tag in which `static/boot.js` finds that name.
fn publish(file: &Path, folder: &Path) -> Result<String> {
    let bytes = fs::read(file).map_err(io_error(file))?;
    let mut hasher = DefaultHasher::new();
    hasher.write(&bytes);
    let [stem, extension] =
        [file.file_stem(), file.extension()].map(|part| part.unwrap_or_default().display());
    let name = format!("{stem}-{:016x}.{extension}", hasher.finish());
    fs::write(folder.join(&name), bytes).map_err(io_error(folder))?;
    Ok(format!("<meta name=\"{stem}\" content=\"./{name}\">\n    "))
}

pub fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("Cannot use {}: {error}.", path.display())
}

fn is_up_to_date(root: &Path, name: &str, sources: &[&str]) -> bool {
    let modified = |path: &Path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    let Some(built) = modified(&root.join(CACHE).join(name)) else { return false };
    let mut entries = sources.iter().flat_map(|source| WalkDir::new(root.join(source)));
    entries.all(|entry| entry.is_ok_and(|entry| modified(entry.path()) <= Some(built)))
}
