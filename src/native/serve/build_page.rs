//! Finds the built web app (the page) for `--serve`: beside the program, in `dist`, or in the
//! cache. If there is none, builds it into the cache and tells the user how long that will take.
//! `--challenge` and `--grade` get the JavaScript engine in the same way, without the rest.
//!
//! The build uses the sources that `cargo install` left behind. The cache has this layout:
//!
//! ```text
//! <cache>/patternscope/
//!   pages/<hash of this program>/   a complete page, moved here by a single rename
//!   page-build.lock                 a lock that is held during a build
//!   page-build/sources/             a copy of the sources, as Cargo's checkout must not be changed
//!   page-build/target/              build output, kept after a failure so the next build resumes
//!   incomplete-page/                a page without the challenges, built again at every start
//!   engines/<hash of this program>/ an engine that was built without a page
//!   engine-build.lock, engine-build/
//! ```

use script::native::ENGINE_FILE_NAME;
use std::fs::{self, File, TryLockError};
use std::hash::{DefaultHasher, Hasher};
use std::ops::RangeInclusive;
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
/// The name of the challenges' editor, without its hash.
const EDITOR: &str = "code-editor.js";
/// Minutes that one core needs to compile the tools and the page, on a fast and a slow machine.
const CPU_MINUTES: RangeInclusive<usize> = 20..=50;
/// Number of cores beyond which a build gets no faster.
const CORES_MAX: usize = 4;

/// Returns the folder of the built page. Looks in [`local_folders`], and then in the cache. Builds
/// the page if none of them has it.
pub(in crate::native) fn find_or_build() -> Result<PathBuf, String> {
    if let Some(folder) = local_folders().find(|folder| is_page(folder)) {
        return std::path::absolute(&folder).map_err(with_path(&folder));
    }
    Installation::of_this_program()?.page(check_cargo, |from, to| run_xtask("build", from, to))
}

/// Returns the engine in the cache, and builds it first if it is missing.
pub(in crate::native) fn find_or_build_engine() -> Result<PathBuf, String> {
    Installation::of_this_program()?.engine(check_cargo, |from, to| run_xtask("engine", from, to))
}

/// Returns the engine in the cache, if there is one.
pub(in crate::native) fn cached_engine() -> Option<PathBuf> {
    Installation::of_this_program().ok()?.cached_engine()
}

/// Returns `page` beside this program (the layout of a release archive), and `dist` in the current
/// directory (a clone). Another project's `dist` is skipped.
pub(in crate::native) fn local_folders() -> impl Iterator<Item = PathBuf> {
    let beside = env::current_exe().map(|program| program.with_file_name("page"));
    beside.into_iter().chain(Some(PathBuf::from("dist")).filter(|folder| is_lab(folder)))
}

/// Returns the engine in a site's `folder`.
pub(in crate::native) fn engine_in(folder: &Path) -> Option<PathBuf> {
    code_file(folder, ENGINE_FILE_NAME)
}

/// Returns the file `name` in `folder`, with or without a hash before its extension. An upload can
/// leave several. Then it is the one that `index.html` names, or else the one without a hash.
fn code_file(folder: &Path, name: &str) -> Option<PathBuf> {
    let (stem, extension) = name.split_at(name.rfind('.')?);
    let names: Vec<String> = fs::read_dir(folder)
        .ok()?
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|it| it.starts_with(stem) && it.ends_with(extension))
        .collect();
    let html = fs::read_to_string(folder.join("index.html")).unwrap_or_default();
    let named = names.iter().find(|it| html.contains(it.as_str()));
    let plain = names.iter().find(|it| it.as_str() == name);
    let only = names.first().filter(|_| names.len() == 1);
    named.or(plain).or(only).map(|it| folder.join(it))
}

/// Returns whether `folder` has a page with the challenges' engine and editor.
fn is_complete(folder: &Path) -> bool {
    is_page(folder)
        && [ENGINE_FILE_NAME, EDITOR].iter().all(|name| code_file(folder, name).is_some())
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
    fn of_this_program() -> Result<Installation, String> {
        let program =
            env::current_exe().map_err(|why| format!("cannot locate this executable: {why}"))?;
        Ok(Installation {
            sources: PathBuf::from(SOURCES),
            cache: cache_folder()?,
            version: content_hash(&program).map_err(with_path(&program))?,
        })
    }

    /// Returns this program's folder among the cached `pages` or `engines`.
    fn folder(&self, kind: &str) -> PathBuf {
        self.cache.join(kind).join(format!("{:016x}", self.version))
    }

    /// Returns the folder of the cached page, and builds the page first if it is missing or
    /// incomplete.
    ///
    /// A build starts only if `check_tools` passes. `build` receives a copy of the sources and a
    /// target folder. It must write `dist` into that copy.
    fn page(
        &self,
        check_tools: impl FnOnce() -> Result<(), String>,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<PathBuf, String> {
        let page = self.folder("pages");
        if is_complete(&page) {
            return Ok(page);
        }
        let _lock = self.begin("page-build.lock", check_tools)?;
        // Check again, because another process may have built this page while we waited for the
        // lock.
        if is_complete(&page) { Ok(page) } else { self.build_into(&page, build) }
    }

    fn cached_engine(&self) -> Option<PathBuf> {
        engine_in(&self.folder("pages")).or_else(|| engine_in(&self.folder("engines")))
    }

    /// Like [`Self::page`], for the engine alone. The cached page's engine comes first. `build`
    /// must write the engine into `target/code` in the copy.
    fn engine(
        &self,
        check_tools: impl FnOnce() -> Result<(), String>,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<PathBuf, String> {
        let folder = self.folder("engines");
        if let Some(file) = self.cached_engine() {
            return Ok(file);
        }
        let _lock = self.begin("engine-build.lock", check_tools)?;
        let (file, work) = (folder.join(ENGINE_FILE_NAME), self.cache.join("engine-build"));
        if !file.is_file() {
            eprintln!("Building the JavaScript engine. This happens once and needs the internet.");
            let copy = self.fresh_copy(&work)?;
            build(&copy, &work.join("target"))
                .map_err(|why| format!("the engine was not built: {why}"))?;
            let built = copy.join("target/code").join(ENGINE_FILE_NAME);
            fs::create_dir_all(&folder).map_err(with_path(&folder))?;
            fs::rename(&built, &file).map_err(with_path(&built))?;
            clean_up(&work);
        }
        Ok(file)
    }

    /// Checks that a build can start, and takes the lock with this name.
    fn begin(
        &self,
        lock: &str,
        check_tools: impl FnOnce() -> Result<(), String>,
    ) -> Result<File, String> {
        self.check_sources()?;
        check_tools()?;
        fs::create_dir_all(&self.cache).map_err(with_path(&self.cache))?;
        let lock = self.cache.join(lock);
        acquire(&lock).map_err(with_path(&lock))
    }

    fn check_sources(&self) -> Result<(), String> {
        if REQUIRED.iter().all(|file| self.sources.join(file).is_file()) {
            return Ok(());
        }
        Err(format!(
            "there is no page beside this program or in dist, and the sources to build one are no \
             longer in {}; install again with `cargo install --locked --force --git URL \
             patternscope`, or start this program in a clone after `cargo xtask build`",
            self.sources.display()
        ))
    }

    /// Builds the page and returns its folder, which is `page` only if the page is complete.
    fn build_into(
        &self,
        page: &Path,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<PathBuf, String> {
        let cores = thread::available_parallelism().map_or(1, usize::from).min(CORES_MAX);
        eprintln!(
            "Building the page into {}. This happens once, needs internet access and takes {} to \
             {} minutes.",
            page.display(),
            CPU_MINUTES.start().div_ceil(cores),
            CPU_MINUTES.end().div_ceil(cores)
        );
        let (started, work) = (Instant::now(), self.cache.join("page-build"));
        let copy = self.fresh_copy(&work)?;
        build(&copy, &work.join("target")).map_err(|why| {
            format!("the page was not built: {why}; the next start resumes in {}", work.display())
        })?;
        let dist = copy.join("dist");
        if !is_page(&dist) {
            return Err(format!("the build left no page in {}", dist.display()));
        }
        if !is_complete(&dist) {
            eprintln!("This page lacks the challenges, so the next start builds it again.");
            return move_folder(&dist, &self.cache.join("incomplete-page"));
        }
        let page = move_folder(&dist, page)?;
        clean_up(&work);
        let seconds = started.elapsed().as_secs();
        eprintln!("Built the page in {} min {} s.", seconds / 60, seconds % 60);
        Ok(page)
    }

    /// Copies the sources into `work`, and returns the copy's folder.
    fn fresh_copy(&self, work: &Path) -> Result<PathBuf, String> {
        let copy = work.join("sources");
        remove(&copy)?;
        self.copy_sources(&self.sources, &copy)?;
        Ok(copy)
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
            eprintln!("Waiting for another patternscope to finish its build.");
            file.lock()?;
        }
        Err(TryLockError::Error(why)) => return Err(why),
    }
    Ok(file)
}

/// Replaces the folder `to` with `from`, and returns `to`.
fn move_folder(from: &Path, to: &Path) -> Result<PathBuf, String> {
    remove(to)?;
    let parent = to.parent().map_or(Ok(()), fs::create_dir_all);
    parent.and_then(|()| fs::rename(from, to)).map_err(with_path(to))?;
    Ok(to.to_path_buf())
}

/// Deletes a build folder to free disk space. A failure is only reported, because the build's
/// result works anyway.
fn clean_up(work: &Path) {
    if let Err(why) = remove(work) {
        eprintln!("patternscope: {why}");
    }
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

/// Runs `cargo xtask COMMAND` in `sources`. It compiles into `CARGO_TARGET_DIR` if the user has set
/// that, and into `target` otherwise.
fn run_xtask(command: &str, sources: &Path, target: &Path) -> Result<(), String> {
    let chosen = env::var_os("CARGO_TARGET_DIR").filter(|folder| !folder.is_empty());
    let target = chosen.as_deref().map_or(target, Path::new);
    // A relative path refers to the current directory, but the build runs in another one.
    let target = std::path::absolute(target).map_err(with_path(target))?;
    let status = Command::new("cargo")
        .args(["xtask", command])
        .current_dir(sources)
        .env("CARGO_TARGET_DIR", target)
        .stdin(Stdio::null())
        // Send the build's output to standard error, because standard output is reserved for the
        // server's URLs or the verdicts.
        .stdout(io::stderr())
        .status();
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`cargo xtask {command}` failed ({status})")),
        Err(why) => Err(format!("cargo did not start ({why})")),
    }
}

#[cfg(test)]
mod tests;
