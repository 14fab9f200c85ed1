//! Tests how `--serve` builds and caches the web page, with a fake in place of the real build.
//! `tests/runs/serve` covers the call to Cargo.

use super::*;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

/// An installation in a temporary folder.
struct Fixture {
    root: PathBuf,
    installation: Installation,
    builds: AtomicUsize,
}

impl Fixture {
    fn new(name: &str) -> Fixture {
        let root = env::temp_dir().join(format!("patternscope-{name}-{}", std::process::id()));
        let (sources, cache) = (root.join("checkout"), root.join("cache"));
        let others = [".cargo/config.toml", ".git/HEAD", "target/old", "src/target/mod.rs"];
        for name in REQUIRED.iter().chain(&others) {
            write(&sources.join(name), name);
        }
        let installation = Installation { sources, cache, version: 1 };
        Fixture { root, installation, builds: AtomicUsize::new(0) }
    }

    /// Returns the folder of the built page, as a server that is starting up would get it. The fake
    /// build just copies `index.html` to its output.
    fn start(&self) -> Result<PathBuf, String> {
        self.start_with(|sources, target| {
            self.builds.fetch_add(1, Ordering::Relaxed);
            write(&target.join("compiled"), "");
            write_page(sources, &index(sources));
            Ok(())
        })
    }

    fn start_with(
        &self,
        build: impl FnOnce(&Path, &Path) -> Result<(), String>,
    ) -> Result<PathBuf, String> {
        self.installation.page(|| Ok(()), build)
    }

    fn builds(&self) -> usize {
        self.builds.load(Ordering::Relaxed)
    }
}

impl Drop for Fixture {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.root);
    }
}

fn write(file: &Path, text: &str) {
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, text).unwrap();
}

/// Writes a complete page into `dist` in `sources`.
fn write_page(sources: &Path, html: &str) {
    for name in ["index.html", "code-engine-1f.wasm", "code-editor-2e.js"] {
        write(&sources.join("dist").join(name), html);
    }
}

fn index(folder: &Path) -> String {
    fs::read_to_string(folder.join("index.html")).unwrap()
}

#[test]
fn a_built_page_needs_neither_sources_nor_cargo() {
    let fixture = Fixture::new("cached");
    let page = fixture.start().unwrap();
    fs::remove_dir_all(&fixture.installation.sources).unwrap();
    let again = fixture.installation.page(|| Err("no cargo".into()), |_, _| Err("built".into()));
    assert_eq!(again, Ok(page));
}

#[test]
fn missing_sources_are_named_and_nothing_is_built() {
    let fixture = Fixture::new("gone");
    let Installation { sources, cache, .. } = &fixture.installation;
    fs::remove_dir_all(sources).unwrap();
    let why = fixture.start().unwrap_err();
    assert!(why.contains(sources.to_str().unwrap()) && why.contains("install --locked"), "{why}");
    assert!(fixture.builds() == 0 && !cache.exists());
}

#[test]
fn the_build_gets_a_copy_without_history_or_compiled_files() {
    let fixture = Fixture::new("copy");
    let Installation { sources, cache, .. } = &fixture.installation;
    let page = fixture.start_with(|copy, target| {
        assert!(copy.starts_with(cache) && target.starts_with(cache));
        assert!(copy.join(".cargo/config.toml").is_file());
        assert!(copy.join("src/target/mod.rs").is_file());
        assert!(!copy.join(".git").exists() && !copy.join("target").exists());
        write(&copy.join("index.html"), "edited");
        write_page(copy, "built");
        Ok(())
    });
    assert_eq!(index(&page.unwrap()), "built");
    assert!(index(sources) == "index.html" && !sources.join("dist").exists());
    assert!(!cache.join("page-build").exists());
}

#[test]
fn another_version_builds_its_own_page() {
    let mut fixture = Fixture::new("versions");
    let old = fixture.start().unwrap();
    write(&fixture.installation.sources.join("index.html"), "new");
    fixture.installation.version = 2;
    assert_eq!([index(&old), index(&fixture.start().unwrap())], ["index.html", "new"]);
}

#[test]
fn a_failed_build_leaves_no_page_and_keeps_what_it_compiled() {
    let fixture = Fixture::new("failed");
    let failed = fixture.start_with(|copy, target| {
        write_page(copy, "half");
        write(&target.join("compiled"), "");
        Err("disk full".to_string())
    });
    assert!(failed.unwrap_err().contains("disk full"));
    let without_output = fixture.start_with(|_, target| {
        assert!(target.join("compiled").is_file());
        Ok(())
    });
    assert!(without_output.is_err(), "the half-built page is not taken");
    assert_eq!(index(&fixture.start().unwrap()), "index.html");
}

#[test]
fn a_second_start_waits_for_the_running_build() {
    let fixture = Fixture::new("concurrent");
    thread::scope(|scope| {
        let mut second = None;
        let first = fixture.start_with(|copy, _| {
            second = Some(scope.spawn(|| fixture.start()));
            // Give the second server time to fail, which it would do if it did not wait.
            thread::sleep(Duration::from_millis(200));
            write_page(copy, "first");
            Ok(())
        });
        assert_eq!(second.unwrap().join().unwrap(), Ok(first.unwrap()));
    });
    assert_eq!(fixture.builds(), 0);
}

#[test]
fn an_incomplete_page_is_served_but_not_cached() {
    let fixture = Fixture::new("incomplete");
    let page = fixture.start_with(|copy, _| {
        write(&copy.join("dist/index.html"), "no challenges");
        Ok(())
    });
    assert_eq!(index(&page.unwrap()), "no challenges");
    assert!(!fixture.installation.folder("pages").exists());
    assert_eq!(index(&fixture.start().unwrap()), "index.html");
}

#[test]
fn an_incomplete_page_in_the_cache_is_built_again() {
    let fixture = Fixture::new("damaged");
    for name in ["code-engine-1f.wasm", "code-editor-2e.js"] {
        fs::remove_file(fixture.start().unwrap().join(name)).unwrap();
    }
    assert!(is_complete(&fixture.start().unwrap()));
    assert_eq!(fixture.builds(), 3);
}

#[test]
fn the_engine_is_built_alone_until_there_is_a_page() {
    let fixture = Fixture::new("engine");
    let installation = &fixture.installation;
    let build = |copy: &Path, _: &Path| {
        write(&copy.join("target/code").join(ENGINE_FILE_NAME), "alone");
        Ok(())
    };
    let built = installation.engine(|| Ok(()), build).unwrap();
    assert_eq!(fs::read_to_string(&built).unwrap(), "alone");
    assert!(!installation.sources.join("target/code").exists());
    assert!(!installation.cache.join("engine-build").exists());
    let cached = || installation.engine(|| Err("no cargo".into()), |_, _| Err("built".into()));
    assert_eq!(cached(), Ok(built));
    let page = fixture.start().unwrap();
    assert_eq!(cached(), Ok(page.join("code-engine-1f.wasm")));
}

#[test]
fn of_several_engines_the_one_that_the_page_names_is_used() {
    let fixture = Fixture::new("several");
    let site = fixture.root.join("site");
    for (added, expected) in [
        ("code-engine-1.wasm.gz", None),
        ("code-engine-1.wasm", Some("code-engine-1.wasm")),
        ("code-engine-2.wasm", None),
        (ENGINE_FILE_NAME, Some(ENGINE_FILE_NAME)),
        ("index.html", Some("code-engine-2.wasm")),
    ] {
        write(&site.join(added), "./code-engine-2.wasm");
        assert_eq!(engine_in(&site), expected.map(|name| site.join(name)), "with {added}");
    }
}
