//! The browsers for the tests. Chromium, chromedriver and Firefox are found through an environment
//! variable, on the PATH, in the application folders of macOS and Windows, or as Ubuntu's snaps.
//! `missing` handles a browser that is not found. The browsers' paths go into a copy of
//! `webdriver.json`.

mod missing;
pub mod webkit;

use std::env;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::shell::{Result, Shell};

/// The folder in which snaps are mounted.
const SNAPS: &str = "/snap";

/// An executable, and the places where it may be.
struct Program {
    /// The environment variable that overrides its path.
    variable: &'static str,
    /// Its possible names on the PATH.
    names: &'static [&'static str],
    /// Its possible paths in an application folder of macOS or Windows.
    applications: &'static [&'static str],
}

/// The executables and configuration needed to drive a browser.
pub struct Browser {
    name: &'static str,
    /// The browser, then its driver unless `tools.rs` installs that.
    programs: &'static [Program],
    snap: Snap,
    packages: missing::Packages,
    /// The key of the browser's options in webdriver.json.
    options: &'static str,
}

/// A browser's snap package. Only the snap's own driver can start the browser, and it needs the
/// path of the real executable instead of the launcher's.
struct Snap {
    name: &'static str,
    /// The variables for the browser and its driver, with their paths below [`SNAPS`].
    programs: [(&'static str, &'static str); 2],
}

pub static CHROMIUM: Browser = Browser {
    name: "Chromium or chromedriver",
    programs: &[
        Program {
            variable: "CHROME",
            names: &[
                "chromium",
                "chromium-browser",
                "google-chrome",
                "google-chrome-stable",
                "chrome",
            ],
            applications: &[
                "Google Chrome.app/Contents/MacOS/Google Chrome",
                "Chromium.app/Contents/MacOS/Chromium",
                "Google/Chrome/Application/chrome.exe",
                "Chromium/Application/chrome.exe",
            ],
        },
        Program { variable: "CHROMEDRIVER", names: &["chromedriver"], applications: &[] },
    ],
    snap: Snap {
        name: "chromium",
        programs: [
            ("CHROME", "chromium/current/usr/lib/chromium-browser/chrome"),
            ("CHROMEDRIVER", "bin/chromium.chromedriver"),
        ],
    },
    packages: missing::Packages {
        debian: "chromium chromium-driver",
        fedora: "chromium chromedriver",
        arch: "chromium",
        alternate_answers: "Google Chrome, and put the chromedriver of the same version on PATH \
                    (https://googlechromelabs.github.io/chrome-for-testing/)",
    },
    options: "goog:chromeOptions",
};

/// Firefox without its driver, because Debian does not package geckodriver.
pub static FIREFOX: Browser = Browser {
    name: "Firefox",
    programs: &[Program {
        variable: "FIREFOX",
        names: &["firefox", "firefox-esr"],
        applications: &["Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox.exe"],
    }],
    snap: Snap {
        name: "firefox",
        programs: [
            ("FIREFOX", "firefox/current/usr/lib/firefox/firefox"),
            ("GECKODRIVER", "bin/firefox.geckodriver"),
        ],
    },
    packages: missing::Packages {
        debian: "firefox-esr",
        fedora: "firefox",
        arch: "firefox",
        alternate_answers: "Firefox (https://www.firefox.com)",
    },
    options: "moz:firefoxOptions",
};

/// Environment variables with the paths of a browser's executables. The browser itself is first.
type Paths = Vec<(&'static str, PathBuf)>;

/// The places to search besides the PATH.
struct Places {
    /// The paths that the user has set.
    chosen: Paths,
    applications: Vec<PathBuf>,
    snaps: PathBuf,
}

impl Places {
    fn of_this_machine(browser: &Browser) -> Result<Self> {
        let mut chosen = Vec::new();
        for (variable, _) in browser.snap.programs {
            chosen.extend(chosen_path(variable)?.map(|path| (variable, path)));
        }
        let windows = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map(env::var_os);
        let mut applications: Vec<_> = windows.into_iter().flatten().map(PathBuf::from).collect();
        applications.push("/Applications".into());
        applications.extend(env::home_dir().map(|home| home.join("Applications")));
        Ok(Self { chosen, applications, snaps: SNAPS.into() })
    }

    fn chosen(&self, variable: &str) -> Option<PathBuf> {
        self.chosen.iter().find(|(name, _)| *name == variable).map(|(_, path)| path.clone())
    }

    /// Returns the browser's executables, or `None` if any is missing. A snap is the last choice.
    fn find(&self, shell: &Shell, browser: &Browser) -> Option<Paths> {
        let ordinary = browser.programs.iter().map(|program| {
            let path = self.chosen(program.variable).or_else(|| self.search(shell, program))?;
            Some((program.variable, path))
        });
        let snap = browser.snap.programs.iter().map(|&(variable, file)| {
            let path = self.chosen(variable).unwrap_or_else(|| self.snaps.join(file));
            path.is_file().then_some((variable, path))
        });
        ordinary.collect::<Option<_>>().or_else(|| snap.collect())
    }

    fn search(&self, shell: &Shell, program: &Program) -> Option<PathBuf> {
        let on_path = program.names.iter().filter_map(|name| shell.which(name));
        let installed = (self.applications.iter())
            .flat_map(|folder| program.applications.iter().map(|file| folder.join(file)));
        on_path.chain(installed).find(|file| file.is_file() && !is_snap_launcher(file))
    }
}

/// Returns whether `file` is a link to `snap`, or a script that starts a snap. Ubuntu has such
/// scripts even if the snap is not installed.
fn is_snap_launcher(file: &Path) -> bool {
    let mut start = Vec::new();
    let _ = fs::File::open(file).and_then(|file| file.take(4_096).read_to_end(&mut start));
    let start = String::from_utf8_lossy(&start);
    (start.starts_with("#!") && start.contains("/snap/bin/"))
        || file.canonicalize().is_ok_and(|target| target.ends_with("snap"))
}

/// Finds or installs the browser, and sets the variables in `shell` that point to its executables.
pub fn find_or_install(shell: &mut Shell, browser: &Browser) -> Result {
    let places = Places::of_this_machine(browser)?;
    if places.find(shell, browser).is_none() {
        missing::install_or_advise(shell, browser)?;
    }
    let found = places.find(shell, browser).ok_or_else(|| {
        let (name, variables) = (browser.name, browser.variables());
        format!("{name} was installed but is still not on PATH: set {variables}.")
    })?;
    let config = write_webdriver_config(shell, browser, &found[0].1)?;
    shell.set("WASM_BINDGEN_TEST_WEBDRIVER_JSON", config);
    for (variable, path) in found {
        shell.set(variable, path);
    }
    Ok(())
}

impl Browser {
    fn variables(&self) -> String {
        let names: Vec<_> = self.programs.iter().map(|program| program.variable).collect();
        names.join(" and ")
    }

    /// If the browser is a snap, gives `command` a temporary folder that the snap can read. A snap
    /// has a private /tmp, so it would see neither its profile nor the files that tests upload.
    pub fn share_temp_folder(&self, shell: &Shell, command: &mut Command) -> Result {
        let program = shell.var(self.programs[0].variable).map(Path::new);
        let is_snap = program.is_some_and(|path| path.starts_with(SNAPS));
        let Some(home) = env::home_dir().filter(|_| is_snap) else { return Ok(()) };
        let folder = home.join("snap").join(self.snap.name).join("common/patternscope");
        fs::create_dir_all(&folder)
            .map_err(|error| format!("Cannot create {}: {error}.", folder.display()))?;
        command.env("TMPDIR", folder);
        Ok(())
    }
}

/// Returns the path in the environment variable `variable`, if it is set.
pub fn chosen_path(variable: &str) -> Result<Option<PathBuf>> {
    match env::var_os(variable).map(PathBuf::from) {
        Some(path) if !path.is_file() => {
            Err(format!("{variable} is not a file: {}.", path.display()))
        }
        path => Ok(path),
    }
}

/// Writes a copy of webdriver.json with the paths of all browsers found so far, because the
/// committed file cannot contain machine-specific paths.
fn write_webdriver_config(shell: &Shell, browser: &Browser, program: &Path) -> Result<PathBuf> {
    let folder = shell.root().join("target");
    let file = folder.join("webdriver.json");
    let committed = shell.root().join("webdriver.json");
    let source = shell.var("WASM_BINDGEN_TEST_WEBDRIVER_JSON").map_or(committed, PathBuf::from);
    let text = fs::read_to_string(&source)
        .map_err(|error| format!("Cannot read {}: {error}.", source.display()))?;
    let mut config: Value = serde_json::from_str(&text)
        .map_err(|error| format!("{} is not valid: {error}.", source.display()))?;
    config[browser.options]["binary"] = json!(program);
    fs::create_dir_all(&folder)
        .and_then(|()| fs::write(&file, config.to_string()))
        .map_err(|error| format!("Cannot write {}: {error}.", file.display()))?;
    Ok(file)
}

#[cfg(test)]
mod tests;
