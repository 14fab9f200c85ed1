//! Finds the built web app (the page) for `--serve`: beside the program, in `dist`, or in the
//! cache. If there is none, builds it into the cache and tells the user how long that will take.
//!
//! The build uses the sources that `cargo install` left behind. The cache has this layout:
//!
//! ```text
//! <cache>/patternscope/
//!   pages/<hash of this program>/   a finished page, moved here by a single rename
//!   page-build.lock                 a lock that is held during a build
//!   page-build/sources/             a copy of the sources, as Cargo's checkout must not be changed
//!   page-build/target/              build output, kept after a failure so the next build resumes
//! ```

use std::fs::{self, File, TryLockError};
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use std::{env, io, thread};

/// The folder that this program was compiled from.
const SOURCES: &str = env!("CARGO_MANIFEST_DIR");
/// Files that a build cannot do without.
const REQUIRED: [&str; 4] = ["Cargo.toml", "index.html", "page/Cargo.toml", "xtask/Cargo.toml"];
/// Top-level entries of the sources that are not copied.
const NOT_SOURCES: [&str; 4] = [".git", "dist", "node_modules", "target"];
/// Minutes that one core needs to compile the tools and the page.
const CPU_MINUTES: usize = 30;
/// Number of cores beyond which a build gets no faster.
const CORES_MAX: usize = 4;

/// Returns the folder of the built page. Looks for `page` beside this program (the layout of a
/// release archive), then for `dist` in the current directory (a clone), and then in the cache.
/// Builds the page if none of them has it. Another project's `dist` is skipped.
pub(in crate::native) fn find_or_build() -> Result<PathBuf, String> {
    let program = env::current_exe();
    let beside = program.iter().map(|program| program.with_file_name("page"));
    let dist = Some(PathBuf::from("dist")).filter(|folder| is_lab(folder));
    if let Some(folder) = beside.chain(dist).find(|folder| is_page(folder)) {
        return std::path::absolute(&folder).map_err(with_path(&folder));
    }
    let program = program.map_err(|why| format!("cannot locate this executable: {why}"))?;
    let installation = Installation {
        sources: PathBuf::from(SOURCES),
        cache: cache_folder()?,
        version: content_hash(&program).map_err(with_path(&program))?,
    };
    installation.page(check_cargo, run_xtask)
}

fn is_page(folder: &Path) -> bool {
    folder.join("index.html").is_file()
}

/// Returns whether `folder` holds a build of this project. Many projects build into a `dist`.
fn is_lab(folder: &Path) -> bool {
    let html = fs::read_to_string(folder.join("index.html"));
    html.is_ok_and(|html| html.contains("<title>patternscope"))
}

/// Formats an error together with the path that it concerns.
fn with_path(path: &Path) -> impl Fn(io::Error) -> String {
    move |why| format!("{}: {why}", path.display())
}

/// Returns the cache folder, which xtask also uses for its tools.
fn cache_folder() -> Result<PathBuf, String> {
    let cache = env::var_os("XDG_CACHE_HOME")
        .map(PathBuf::from)
        .filter(|folder| folder.is_absolute())
        .or_else(|| env::home_dir().map(|home| home.join(".cache")))
        .ok_or("there is no page, and no home folder to build one in; set XDG_CACHE_HOME")?;
    Ok(cache.join("patternscope"))
}

fn content_hash(file: &Path) -> io::Result<u64> {
    let mut hasher = DefaultHasher::new();
    hasher.write(&fs::read(file)?);
    Ok(hasher.finish())
}

/// An installed program without a page of its own.
struct Installation {
    sources: PathBuf,
    cache: PathBuf,
    /// A hash of the executable, which names its page in the cache. The sources cannot be hashed
    /// instead, because Cargo may have deleted them. The package version would not do either: it is
    /// the same for many commits.
    version: u64,
}

impl Installation {
    /// Returns the folder of the cached page, and builds the page first if it is missing.
    ///
    /// A build starts only if `check_tools` passes. `build` receives a copy of the sources and a
    /// target folder. It must write `dist` into that copy.
    fn page(
        &self,
        check_tools: impl FnOnce() -> Result<(), String>,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<PathBuf, String> {
        let pages = self.cache.join("pages");
        let page = pages.join(format!("{:016x}", self.version));
        if is_page(&page) {
            return Ok(page);
        }
        self.check_sources()?;
        check_tools()?;
        fs::create_dir_all(&pages).map_err(with_path(&pages))?;
        let lock = self.cache.join("page-build.lock");
        let _lock = acquire(&lock).map_err(with_path(&lock))?;
        // Check again, because another process may have built this page while we waited for the
        // lock.
        if !is_page(&page) {
            self.build_into(&page, build)?;
        }
        Ok(page)
    }

    fn check_sources(&self) -> Result<(), String> {
        if REQUIRED.iter().all(|file| self.sources.join(file).is_file()) {
            return Ok(());
        }
        Err(format!(
            "there is no page beside this program or in dist, and the sources to build one are no \
             longer in {}; install again with `cargo install --force --git URL patternscope`, or \
             start this program in a clone after `cargo xtask build`",
            self.sources.display()
        ))
    }

    fn build_into(
        &self,
        page: &Path,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<(), String> {
        let cores = thread::available_parallelism().map_or(1, usize::from).min(CORES_MAX);
        eprintln!(
            "Building the page into {}. This happens once, needs internet access and takes about \
             {} minutes.",
            page.display(),
            CPU_MINUTES.div_ceil(cores)
        );
        let (started, work) = (Instant::now(), self.cache.join("page-build"));
        let copy = work.join("sources");
        remove(&copy)?;
        self.copy_sources(&self.sources, &copy)?;
        build(&copy, &work.join("target")).map_err(|why| {
            format!("the page was not built: {why}; the next start resumes in {}", work.display())
        })?;
        let dist = copy.join("dist");
        if !is_page(&dist) {
            return Err(format!("the build left no page in {}", dist.display()));
        }
        remove(page)?;
        fs::rename(&dist, page).map_err(with_path(page))?;
        // Delete the build folder to free disk space. A failure is only reported, because the page
        // works anyway.
        if let Err(why) = remove(&work) {
            eprintln!("patternscope: {why}");
        }
        let seconds = started.elapsed().as_secs();
        eprintln!("Built the page in {} min {} s.", seconds / 60, seconds % 60);
        Ok(())
    }

    fn copy_sources(&self, from: &Path, to: &Path) -> Result<(), String> {
        fs::create_dir_all(to).map_err(with_path(to))?;
        for entry in fs::read_dir(from).map_err(with_path(from))? {
            let entry = entry.map_err(with_path(from))?;
            let (path, name) = (entry.path(), entry.file_name());
            let is_output = from == self.sources && NOT_SOURCES.iter().any(|skip| name == *skip);
            if is_output || path == self.cache {
                continue;
            }
            let copy = to.join(name);
            if entry.file_type().map_err(with_path(&path))?.is_dir() {
                self.copy_sources(&path, &copy)?;
            } else if path.is_file() {
                // Avoid `fs::copy`, which keeps read-only modes and sometimes modification times.
                // An old time would make Cargo reuse another version's build output.
                fs::write(&copy, fs::read(&path).map_err(with_path(&path))?)
                    .map_err(with_path(&copy))?;
            }
        }
        Ok(())
    }
}

/// Takes an exclusive lock, which ends when the file is closed or the process dies.
fn acquire(path: &Path) -> io::Result<File> {
    let file = File::create(path)?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            eprintln!("Waiting for another patternscope to finish building the page.");
            file.lock()?;
        }
        Err(TryLockError::Error(why)) => return Err(why),
    }
    Ok(file)
}

/// Removes a folder if it exists.
fn remove(folder: &Path) -> Result<(), String> {
    match fs::remove_dir_all(folder) {
        Err(why) if why.kind() != io::ErrorKind::NotFound => Err(with_path(folder)(why)),
        _ => Ok(()),
    }
}

fn check_cargo() -> Result<(), String> {
    let why = match Command::new("cargo").arg("--version").output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => String::from_utf8_lossy(&output.stderr).trim().to_string(),
        Err(why) => why.to_string(),
    };
    Err(format!(
        "there is no page yet, and cargo, which builds it, does not run ({why}); install Rust \
         from https://rustup.rs and put cargo on PATH"
    ))
}

/// Runs `cargo xtask build` in `sources`. It compiles into `CARGO_TARGET_DIR` if the user has set
/// that, and into `target` otherwise.
fn run_xtask(sources: &Path, target: &Path) -> Result<(), String> {
    let chosen = env::var_os("CARGO_TARGET_DIR").filter(|folder| !folder.is_empty());
    let target = chosen.as_deref().map_or(target, Path::new);
    // A relative path refers to the current directory, but the build runs in another one.
    let target = std::path::absolute(target).map_err(with_path(target))?;
    let status = Command::new("cargo")
        .args(["xtask", "build"])
        .current_dir(sources)
        .env("CARGO_TARGET_DIR", target)
        .stdin(Stdio::null())
        // Send the build's output to standard error, because standard output is reserved for the
        // server's URLs.
        .stdout(io::stderr())
        .status();
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`cargo xtask build` failed ({status})")),
        Err(why) => Err(format!("cargo did not start ({why})")),
    }
}

#[cfg(test)]
mod tests;
