//! The browsers for the tests. Chromium, chromedriver and Firefox are found through an environment
//! variable or on the PATH, or else installed with apt-get. The browsers' paths go into a copy of
//! `webdriver.json`.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::shell::{self, Result, Shell};
use crate::tools::report;

/// An executable: the environment variable that overrides its path, and its possible names.
struct Program {
    variable: &'static str,
    names: &'static [&'static str],
}

/// The executables and configuration needed to drive a browser.
pub struct Browser {
    name: &'static str,
    programs: &'static [Program],
    /// The Debian packages that provide the executables.
    packages: &'static str,
    /// The key of the browser's options in webdriver.json.
    options: &'static str,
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
        },
        Program { variable: "CHROMEDRIVER", names: &["chromedriver"] },
    ],
    packages: "chromium chromium-driver",
    options: "goog:chromeOptions",
};

/// Firefox without its driver, because Debian does not package geckodriver.
pub static FIREFOX: Browser = Browser {
    name: "Firefox",
    programs: &[Program { variable: "FIREFOX", names: &["firefox", "firefox-esr"] }],
    packages: "firefox-esr",
    options: "moz:firefoxOptions",
};

/// Finds or installs the browser, and sets the variables in `shell` that point to its executables.
/// Returns whether it had to be installed.
pub fn find_or_install(shell: &mut Shell, browser: &Browser) -> Result<bool> {
    let missing = find(shell, browser)?.is_none();
    if missing {
        install(shell, browser)?;
    }
    let found = find(shell, browser)?.ok_or_else(|| {
        let (name, variables) = (browser.name, browser.variables());
        format!("{name} was installed but is still not on PATH: set {variables}.")
    })?;
    let config = write_webdriver_config(shell, browser, &found[0])?;
    shell.set("WASM_BINDGEN_TEST_WEBDRIVER_JSON", config);
    for (program, path) in browser.programs.iter().zip(found) {
        shell.set(program.variable, path);
    }
    Ok(missing)
}

impl Browser {
    fn variables(&self) -> String {
        let names: Vec<_> = self.programs.iter().map(|program| program.variable).collect();
        names.join(" and ")
    }
}

/// Returns the paths of the browser's executables, or `None` if any is missing.
fn find(shell: &Shell, browser: &Browser) -> Result<Option<Vec<PathBuf>>> {
    browser
        .programs
        .iter()
        .map(|program| find_program(shell, program.variable, program.names))
        .collect()
}

/// Returns the path in the environment variable `variable`, or else searches PATH for `names`.
pub fn find_program(shell: &Shell, variable: &str, names: &[&str]) -> Result<Option<PathBuf>> {
    match env::var_os(variable).map(PathBuf::from) {
        Some(path) if path.is_file() => Ok(Some(path)),
        Some(path) => Err(format!("{variable} is not a file: {}.", path.display())),
        None => Ok(names.iter().find_map(|name| shell.which(name))),
    }
}

fn install(shell: &Shell, browser: &Browser) -> Result {
    let Browser { name, packages, .. } = browser;
    let variables = browser.variables();
    if shell.which("apt-get").is_none() {
        return Err(format!("{name} is missing: install it, or set {variables} to its path."));
    }
    report(&format!("{name} is missing. Installing {packages} with apt-get."));
    let is_root = shell.try_output("id", &["-u"]).is_some_and(|id| id.trim() == "0");
    let apt = |words: &str| {
        let sudo = if is_root { "" } else { "sudo -n " };
        let line = format!("{sudo}env DEBIAN_FRONTEND=noninteractive apt-get {words}");
        let mut words = line.split(' ');
        shell::run(&mut shell.command(words.next().unwrap_or_default(), words))
    };
    apt("update")
        .and_then(|()| apt(&format!("install -y --no-install-recommends {packages}")))
        .map_err(|_| {
            format!("{name} could not be installed: run `apt-get install {packages}` as root.")
        })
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
