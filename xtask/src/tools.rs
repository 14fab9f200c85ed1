//! The external tools, such as trunk, wasm-opt, esbuild, ESLint and geckodriver: their required
//! versions, and how each is found or installed into the cache folder. The tools from npm are
//! optional: without npm, they are skipped with a warning.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use crate::browser;
use crate::cargo_install::Program;
use crate::shell::{self, Result, Shell};

/// The accepted trunk versions: the minimum and the exclusive maximum. Trunk.toml has the same
/// range.
const TRUNK: [&str; 2] = ["0.21.14", "0.23"];
/// The minimum version of Binaryen, which provides wasm-opt. It is the version that trunk 0.21.14
/// uses by default.
const BINARYEN: u32 = 123;
const GECKODRIVER: [&str; 2] = ["0.37.1", "0.38"];
const ESBUILD: &str = "0.28.2";
const AXE_CORE: &str = "4.14.1";
/// ESLint, and the packages that `eslint.config.cjs` loads.
const ESLINT: [&str; 3] = ["eslint@10.17.0", "@eslint/js@10.0.1", "globals@17.15.1"];
const WASM: &str = "wasm32-unknown-unknown";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Rustfmt,
    Clippy,
    WasmTarget,
    WasmBindgen,
    WasmOpt,
    Esbuild,
    Trunk,
    Chromium,
    Firefox,
    Geckodriver,
    AxeCore,
    Eslint,
}

/// A shell, and the tools that have been made available in it so far.
pub struct Toolbox {
    pub shell: Shell,
    /// Whether wasm-opt is available. Without it the page still works but is larger.
    pub has_wasm_opt: bool,
    /// Whether esbuild is available. Without it, scripts and style sheets are not minified.
    pub has_esbuild: bool,
    /// Folder with ESLint and its packages, once they are installed.
    pub eslint_modules: Option<PathBuf>,
    /// One warning for each optional tool that is unavailable.
    pub warnings: Vec<&'static str>,
    cache: PathBuf,
    ready: Vec<Tool>,
}

impl Toolbox {
    pub fn open() -> Result<Self> {
        // Read this variable at run time instead of with `env!`, because a compiled-in path could
        // refer to another clone of the repository.
        let manifest = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        let root = manifest
            .as_deref()
            .and_then(|folder| folder.parent())
            .ok_or("This program only works when started as `cargo xtask`.")?;
        Ok(Self {
            shell: Shell::new(root.to_owned()),
            has_wasm_opt: true,
            has_esbuild: false,
            eslint_modules: None,
            warnings: Vec::new(),
            cache: cache_folder()?,
            ready: Vec::new(),
        })
    }

    /// Makes the tools available, and returns those that had to be installed.
    pub fn need(&mut self, tools: &[Tool]) -> Result<Vec<Tool>> {
        let mut installed = Vec::new();
        for &tool in tools {
            if !self.ready.contains(&tool) {
                if self.provide(tool)? {
                    installed.push(tool);
                }
                self.ready.push(tool);
            }
        }
        Ok(installed)
    }

    /// Makes `tool` available. Returns whether it had to be installed.
    fn provide(&mut self, tool: Tool) -> Result<bool> {
        match tool {
            Tool::Rustfmt => self.component("fmt", "rustfmt"),
            Tool::Clippy => self.component("clippy", "clippy"),
            Tool::WasmTarget => self.wasm_target(),
            Tool::Trunk => self.program(&trunk()),
            Tool::WasmBindgen => self.program(&self.wasm_bindgen()?),
            Tool::WasmOpt => self.wasm_opt(),
            Tool::Esbuild => Ok(self.esbuild()),
            Tool::Chromium => browser::find_or_install(&mut self.shell, &browser::CHROMIUM),
            Tool::Firefox => browser::find_or_install(&mut self.shell, &browser::FIREFOX),
            Tool::Geckodriver => self.geckodriver(),
            Tool::AxeCore => self.axe_core(),
            Tool::Eslint => self.eslint(),
        }
    }

    /// Returns the estimated CPU seconds to compile the missing tools that `serve` needs.
    pub fn serve_tools_build_seconds(&mut self) -> Result<u32> {
        let programs = [trunk(), self.wasm_bindgen()?];
        let missing = programs.iter().filter(|one| !one.is_available(&mut self.shell, &self.cache));
        Ok(missing.map(|program| program.seconds).sum())
    }

    /// Describes the wasm-bindgen CLI, whose version must match the library's.
    fn wasm_bindgen(&self) -> Result<Program> {
        Ok(Program {
            package: "wasm-bindgen-cli",
            version: self.locked_version("wasm-bindgen")?,
            version_below: None,
            names: &["wasm-bindgen", "wasm-bindgen-test-runner"],
            no_default_features: true,
            // These crates process the page's whole wasm binary after every edit.
            optimized_crates: &["walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
            seconds: 180,
        })
    }

    fn geckodriver(&mut self) -> Result<bool> {
        const VARIABLE: &str = "GECKODRIVER";
        let named = env::var_os(VARIABLE).is_some();
        let driver = Program {
            package: "geckodriver",
            version: GECKODRIVER[0].to_owned(),
            version_below: Some(GECKODRIVER[1]),
            names: &["geckodriver"],
            no_default_features: false,
            optimized_crates: &[],
            seconds: 60,
        };
        let installed = !named && self.program(&driver)?;
        let program = browser::find_program(&self.shell, VARIABLE, driver.names)?;
        self.shell.set(VARIABLE, program.unwrap_or_default());
        Ok(installed)
    }

    fn component(&self, subcommand: &str, component: &str) -> Result<bool> {
        if self.shell.try_output("cargo", &[subcommand, "--version"]).is_some() {
            return Ok(false);
        }
        self.rustup(["component", "add", component])
    }

    fn wasm_target(&self) -> Result<bool> {
        let sysroot = self.shell.try_output("rustc", &["--print", "sysroot"]).unwrap_or_default();
        let library = PathBuf::from(sysroot.trim()).join("lib/rustlib").join(WASM).join("lib");
        if library.is_dir() {
            return Ok(false);
        }
        self.rustup(["target", "add", WASM])
    }

    /// Runs rustup and retries once, because a timeout on a slow network rarely repeats.
    fn rustup(&self, args: [&str; 3]) -> Result<bool> {
        report(&format!("{} is missing. Adding it with rustup.", args[2]));
        let mut command = self.shell.command("rustup", args);
        shell::run(&mut command).or_else(|_| shell::run(&mut command)).map_err(|_| {
            format!("{} is missing: go online and run `rustup {}`.", args[2], args.join(" "))
        })?;
        Ok(true)
    }

    fn program(&mut self, program: &Program) -> Result<bool> {
        let missing = !program.is_available(&mut self.shell, &self.cache);
        if missing {
            program.install(&self.shell, &self.cache)?;
        }
        Ok(missing)
    }

    fn locked_version(&self, package: &str) -> Result<String> {
        let lock = self.shell.root().join("Cargo.lock");
        let text = fs::read_to_string(&lock).unwrap_or_default();
        version_in_lock(&text, package).map(str::to_owned).ok_or_else(|| {
            format!(
                "Cargo.lock does not list {package}: run `cargo generate-lockfile` and commit it."
            )
        })
    }

    /// Provides wasm-opt from npm, because Binaryen is not on crates.io and Debian's version is too
    /// old.
    fn wasm_opt(&mut self) -> Result<bool> {
        if self.wasm_opt_is_recent() {
            return Ok(false);
        }
        let folder = self.cache.join(format!("binaryen-{BINARYEN}"));
        self.shell.prepend_to_path(folder.join("node_modules/.bin"));
        if self.wasm_opt_is_recent() {
            return Ok(false);
        }
        let package = format!("binaryen@{BINARYEN}");
        // wasm-opt is optional, so treat a failed download like a missing npm.
        if self.npm_install(&folder, &[&package]).unwrap_or(false) && self.wasm_opt_is_recent() {
            return Ok(true);
        }
        self.warn_skipped("wasm-opt could not be installed with npm, so the page will be larger.");
        self.has_wasm_opt = false;
        Ok(false)
    }

    /// Provides esbuild from npm. Returns whether it had to be installed.
    fn esbuild(&mut self) -> bool {
        let folder = self.cache.join(format!("esbuild-{ESBUILD}"));
        self.shell.prepend_to_path(folder.join("node_modules/.bin"));
        let is_ready = |shell: &Shell| {
            shell.try_output("esbuild", &["--version"]).is_some_and(|it| it.trim() == ESBUILD)
        };
        let missing = !is_ready(&self.shell);
        if missing {
            // esbuild is optional, so treat a failed download like a missing npm.
            let _ = self.npm_install(&folder, &[&format!("esbuild@{ESBUILD}")]);
        }
        self.has_esbuild = is_ready(&self.shell);
        if !self.has_esbuild {
            self.warn_skipped("esbuild could not be installed with npm, so nothing is minified.");
        }
        missing && self.has_esbuild
    }

    /// Provides axe-core, the accessibility checker that the end-to-end harness runs in the page.
    fn axe_core(&mut self) -> Result<bool> {
        const VARIABLE: &str = "AXE";
        let folder = self.cache.join(format!("axe-core-{AXE_CORE}"));
        let script = folder.join("node_modules/axe-core/axe.min.js");
        if let Some(named) = browser::find_program(&self.shell, VARIABLE, &[])? {
            self.shell.set(VARIABLE, named);
            return Ok(false);
        }
        let missing = !script.is_file();
        if missing && !self.npm_install(&folder, &[&format!("axe-core@{AXE_CORE}")])? {
            self.warn_skipped("npm is missing, so the axe-core checks are skipped.");
            self.shell.set(VARIABLE, "none");
            return Ok(false);
        }
        self.shell.set(VARIABLE, script);
        Ok(missing)
    }

    fn eslint(&mut self) -> Result<bool> {
        let folder = self.cache.join(ESLINT.join("-").replace(['@', '/'], "-"));
        let modules = folder.join("node_modules");
        // Check for the link in `.bin`, which npm creates last. An interrupted installation then
        // counts as missing and is repeated.
        let missing = !modules.join(".bin/eslint").is_file();
        if missing && !self.npm_install(&folder, &ESLINT)? {
            self.warn_skipped("npm is missing, so ESLint is skipped.");
            return Ok(false);
        }
        self.eslint_modules = Some(modules);
        Ok(missing)
    }

    /// Installs `packages` into `folder`. Returns `false` if npm is missing.
    fn npm_install(&self, folder: &Path, packages: &[&str]) -> Result<bool> {
        if self.shell.which("npm").is_none() {
            return Ok(false);
        }
        let package = packages.join(" ");
        report(&format!("Installing {package} with npm."));
        let args = ["install", "--no-audit", "--no-fund", "--save-exact", "--prefix"];
        let mut command = self.shell.command("npm", args);
        shell::run(command.arg(folder).args(packages)).map_err(|_| {
            format!("{package} is missing: go online and run `npm install {package}`.")
        })?;
        Ok(true)
    }

    fn warn_skipped(&mut self, message: &'static str) {
        report(message);
        self.warnings.push(message);
    }

    fn wasm_opt_is_recent(&self) -> bool {
        let answer = self.shell.try_output("wasm-opt", &["--version"]).unwrap_or_default();
        let version = answer.split_whitespace().nth(2).and_then(|word| word.parse().ok());
        version.is_some_and(|version: u32| version >= BINARYEN)
    }
}

fn trunk() -> Program {
    Program {
        package: "trunk",
        version: TRUNK[0].to_owned(),
        version_below: Some(TRUNK[1]),
        names: &["trunk"],
        no_default_features: true,
        optimized_crates: &[],
        seconds: 300,
    }
}

pub fn report(message: &str) {
    println!("-- {message}");
}

fn cache_folder() -> Result<PathBuf> {
    let cache = env::var_os("XDG_CACHE_HOME")
        .map(PathBuf::from)
        .filter(|folder| folder.is_absolute())
        .or_else(|| env::home_dir().map(|home| home.join(".cache")))
        .ok_or("Cannot find a home folder for the tool cache: set XDG_CACHE_HOME.")?;
    Ok(cache.join("patternscope/tools"))
}

fn version_in_lock<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name).skip(1);
    lines.next()?.strip_prefix("version = \"")?.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::{TRUNK, version_in_lock};

    const LOCK: &str = "\
[[package]]
name = \"wasm-bindgen\"
version = \"0.2.129\"

[[package]]
name = \"wasm-bindgen-macro\"
version = \"9.9.9\"
";

    #[test]
    fn finds_the_version_of_exactly_the_package_named() {
        assert_eq!(version_in_lock(LOCK, "wasm-bindgen"), Some("0.2.129"));
        assert_eq!(version_in_lock(LOCK, "wasm-bindgen-macro"), Some("9.9.9"));
        assert_eq!(version_in_lock(LOCK, "wasm"), None);
    }

    #[test]
    fn trunk_toml_requires_the_same_versions() {
        let settings = include_str!("../../Trunk.toml");
        let [from, below] = TRUNK;
        let wanted = format!("trunk-version = \">={from}, <{below}\"");
        assert!(settings.lines().any(|line| line == wanted));
    }
}
