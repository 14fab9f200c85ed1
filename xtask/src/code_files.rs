//! The files that the page loads when a challenge opens: the JavaScript engine, the editor, and
//! their licenses. They are cached in `target/code`, and rebuilt when a source is newer.
//!
//! Both need tools that may be missing. The page is then built without them, with a warning.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use walkdir::WalkDir;

use crate::editor::EDITOR;
use crate::engine::ENGINE;
use crate::shell::Result;
use crate::tools::Toolbox;

/// The start of these files' names. The service worker caches such files on first use.
pub const PREFIX: &str = "code-";

const CACHE: &str = "target/code";
const LICENSES: &str = "code-licenses.txt";

/// A file that is built from outside code.
pub struct Product {
    pub name: &'static str,
    /// The files and folders that it depends on, relative to the repository's root.
    pub sources: &'static [&'static str],
    /// Takes an empty folder and the path to write to. Returns the license notices.
    pub build: fn(&mut Toolbox, &Path, &Path) -> Result<String>,
}

/// Builds `product` unless it is up to date, and returns its path.
pub fn provide(toolbox: &mut Toolbox, product: &Product) -> Result<PathBuf> {
    let root = toolbox.shell.root().to_owned();
    let cache = root.join(CACHE);
    let file = cache.join(product.name);
    fs::create_dir_all(&cache).map_err(io_error(&cache))?;
    // Several test programs can ask at the same time. Truncating the lock file would count as an
    // edit, and `trunk serve` would rebuild endlessly if cargo's target folder is elsewhere.
    let lock =
        File::options().create(true).append(true).read(true).open(file.with_extension("lock"));
    let lock = lock.map_err(io_error(&cache))?;
    lock.lock().map_err(io_error(&cache))?;
    if !is_up_to_date(&file, &root, product.sources) {
        let work = file.with_extension("");
        let _ = fs::remove_dir_all(&work);
        fs::create_dir(&work).map_err(io_error(&work))?;
        let built = work.join(product.name);
        let notices = (product.build)(toolbox, &work, &built)?;
        fs::write(file.with_extension("txt"), notices).map_err(io_error(&cache))?;
        fs::rename(built, &file).map_err(io_error(&file))?;
    }
    Ok(file)
}

/// Copies the files that can be built into the page's `folder`.
pub fn add_to_page(folder: &Path) -> Result {
    let mut toolbox = Toolbox::open()?;
    let mut licenses = "The challenges use the following software.\n".to_owned();
    let products = [(&ENGINE, "cannot run"), (&EDITOR, "have a plain text field as their editor")];
    for (product, loss) in products {
        match provide(&mut toolbox, product) {
            Ok(file) => {
                fs::copy(&file, folder.join(product.name)).map_err(io_error(&file))?;
                let notices = file.with_extension("txt");
                licenses += &fs::read_to_string(&notices).map_err(io_error(&notices))?;
            }
            Err(why) => toolbox.warn(format!("In this build, the challenges {loss}. {why}")),
        }
    }
    fs::write(folder.join(LICENSES), licenses).map_err(io_error(folder))
}

/// Returns the text of the file `license` under the heading `name`.
pub fn notice(name: &str, license: &Path) -> Result<String> {
    let text = fs::read_to_string(license).map_err(io_error(license))?;
    Ok(format!("\n\n{name}\n{}\n\n{}\n", "=".repeat(name.len()), text.trim()))
}

pub fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("Cannot use {}: {error}.", path.display())
}

fn is_up_to_date(file: &Path, root: &Path, sources: &[&str]) -> bool {
    let modified = |path: &Path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    let Some(built) = modified(file) else { return false };
    let mut entries = sources.iter().flat_map(|source| WalkDir::new(root.join(source)));
    entries.all(|entry| entry.is_ok_and(|entry| modified(entry.path()) <= Some(built)))
}
