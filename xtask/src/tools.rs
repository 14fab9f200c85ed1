//! The external tools, such as trunk, wasm-opt, esbuild, ESLint and geckodriver: their required
//! versions, and how each is found or installed into the cache folder. The tools from npm are
//! optional: without npm, they are skipped with a warning.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use crate::cargo_install::Program;
use crate::install::install;
use crate::shell::{Result, Shell};
use crate::{browser, code_files, engine};

/// The trunk versions for a release build: the minimum and the exclusive maximum. Trunk.toml has
/// only the minimum.
const TRUNK: [&str; 2] = ["0.21.14", "0.23"];
/// The minimum version of Binaryen, which provides wasm-opt. Trunk.toml names it too.
const BINARYEN: u32 = 134;
const GECKODRIVER: [&str; 2] = ["0.37.1", "0.38"];
const ESBUILD: &str = "0.28.2";
const AXE_CORE: &str = "4.14.2";
/// ESLint, and the packages that `eslint.config.cjs` loads.
const ESLINT: [&str; 3] = ["eslint@10.18.0", "@eslint/js@10.0.1", "globals@17.16.0"];
const WASM: &str = "wasm32-unknown-unknown";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Rustfmt,
    Clippy,
    WasmTarget,
    /// A way to get the challenges' engine. Asking for it only checks, and installs nothing.
    EngineCompiler,
    /// The same for the engine and the editor, unless the user has opted out of them.
    Challenges,
    WasmBindgen,
    WasmOpt,
    Esbuild,
    Trunk,
    Chromium,
    Firefox,
    Geckodriver,
    /// Optional, because most systems have no driver for it.
    WebKit,
    AxeCore,
    Eslint,
}

impl Tool {
    /// Returns whether installing the tool means compiling it, which takes minutes.
    fn is_compiled(self) -> bool {
        matches!(self, Tool::WasmBindgen | Tool::Trunk | Tool::Geckodriver)
    }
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
    /// Warnings to repeat at the end of a run, such as that an optional tool is unavailable.
    pub warnings: Vec<String>,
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

    /// Returns the folder into which tools are installed.
    pub fn cache(&self) -> &Path {
        &self.cache
    }

    /// Makes the tools available. The error lists every tool that is missing. Nothing is compiled
    /// until all other tools are there, so that the user does not wait for that list.
    pub fn need(&mut self, tools: &[Tool]) -> Result {
        let (compiled, others): (Vec<_>, Vec<_>) = tools.iter().partition(|it| it.is_compiled());
        self.provide_all(&others)?;
        self.provide_all(&compiled)
    }

    fn provide_all(&mut self, tools: &[Tool]) -> Result {
        let mut errors = Vec::new();
        for (at, &tool) in tools.iter().enumerate() {
            if !self.ready.contains(&tool) && !tools[..at].contains(&tool) {
                match self.provide(tool) {
                    Ok(()) => self.ready.push(tool),
                    Err(error) => errors.push(error),
                }
            }
        }
        match errors.as_slice() {
            [] => Ok(()),
            [error] => Err(error.clone()),
            _ => Err(format!("{} tools are missing.\n- {}", errors.len(), errors.join("\n- "))),
        }
    }

    fn provide(&mut self, tool: Tool) -> Result {
        match tool {
            Tool::Rustfmt => self.component("fmt", "rustfmt")?,
            Tool::Clippy => self.component("clippy", "clippy")?,
            Tool::WasmTarget => self.wasm_target()?,
            Tool::EngineCompiler => engine::check_prerequisite(self)?,
            Tool::Challenges => code_files::check_prerequisites(self)?,
            Tool::Trunk => self.program(&trunk())?,
            Tool::WasmBindgen => self.program(&self.wasm_bindgen()?)?,
            Tool::WasmOpt => self.wasm_opt(),
            Tool::Esbuild => self.esbuild(),
            Tool::Chromium => browser::find_or_install(&mut self.shell, &browser::CHROMIUM)?,
            Tool::Firefox => browser::find_or_install(&mut self.shell, &browser::FIREFOX)?,
            Tool::Geckodriver => self.geckodriver()?,
            Tool::WebKit => browser::webkit::find_or_install(&mut self.shell)?,
            Tool::AxeCore => self.axe_core()?,
            Tool::Eslint => self.eslint()?,
        }
        Ok(())
    }

    /// Describes the wasm-bindgen CLI, whose version must match the library's.
    fn wasm_bindgen(&self) -> Result<Program> {
        Ok(Program {
            package: "wasm-bindgen-cli",
            version: self.locked_version("wasm-bindgen")?,
            version_below: None,
            names: &["wasm-bindgen", "wasm-bindgen-test-runner"],
            no_default_features: true,
            is_on_conda_forge: false,
            // These crates process the page's whole wasm binary.
            optimized_crates: &["walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
            seconds: 180,
        })
    }

    fn geckodriver(&mut self) -> Result {
        const VARIABLE: &str = "GECKODRIVER";
        // A Firefox snap has already set the variable to its own driver.
        if self.shell.var(VARIABLE).is_some() || browser::chosen_path(VARIABLE)?.is_some() {
            return Ok(());
        }
        self.program(&Program {
            package: "geckodriver",
            version: GECKODRIVER[0].to_owned(),
            version_below: Some(GECKODRIVER[1]),
            names: &["geckodriver"],
            no_default_features: false,
            is_on_conda_forge: true,
            optimized_crates: &[],
            seconds: 60,
        })?;
        let program = self.shell.which("geckodriver");
        self.shell.set(VARIABLE, program.unwrap_or_default());
        Ok(())
    }

    fn component(&self, subcommand: &str, component: &str) -> Result {
        let is_present = || self.shell.try_output("cargo", &[subcommand, "--version"]).is_some();
        self.rustup("component", component, is_present)
    }

    fn wasm_target(&self) -> Result {
        let library = self.sysroot().join("lib/rustlib").join(WASM).join("lib");
        self.rustup("target", WASM, || library.is_dir())
    }

    /// Returns the folder of the Rust installation in use.
    fn sysroot(&self) -> PathBuf {
        self.shell.try_output("rustc", &["--print", "sysroot"]).unwrap_or_default().trim().into()
    }

    /// Adds a component or a target unless it is present. Retries once, because a timeout on a slow
    /// network rarely repeats.
    fn rustup(&self, kind: &str, name: &str, is_present: impl Fn() -> bool) -> Result {
        if is_present() {
            return Ok(());
        }
        if self.shell.which("rustup").is_none() {
            return Err(format!(
                "A Rust {kind} is missing, and so is rustup. Get rustup from https://rustup.rs and \
                 run `rustup {kind} add {name}`, or add that {kind} the way you installed Rust."
            ));
        }
        report(&format!("A Rust {kind} is missing. Adding it with `rustup {kind} add {name}`."));
        let mut command = self.shell.command("rustup", [kind, "add", name]);
        install(name, &mut command).or_else(|_| install(name, &mut command))?;
        if is_present() {
            return Ok(());
        }
        // Another Rust, such as Homebrew's, often precedes rustup's on the PATH.
        let version = self.shell.try_output("rustc", &["--version"]).unwrap_or_default();
        Err(format!(
            "rustup added the {kind} {name}, but the Rust in use still lacks it: {}, in {}. \
             If that Rust is not rustup's, uninstall it, or put rustup's folder (usually \
             ~/.cargo/bin) first on your PATH.",
            version.trim(),
            self.sysroot().display()
        ))
    }

    fn program(&mut self, program: &Program) -> Result {
        if program.is_available(&mut self.shell, &self.cache) {
            return Ok(());
        }
        program.install(&self.shell, &self.cache)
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
    fn wasm_opt(&mut self) {
        if self.wasm_opt_is_recent() {
            return;
        }
        let folder = self.cache.join(format!("binaryen-{BINARYEN}"));
        self.shell.prepend_to_path(folder.join("node_modules/.bin"));
        if self.wasm_opt_is_recent() {
            return;
        }
        let installed = self.npm_install(&folder, &[&format!("binaryen@{BINARYEN}")]);
        self.has_wasm_opt = self.wasm_opt_is_recent();
        if !self.has_wasm_opt {
            self.warn(format!("Without wasm-opt, the page is larger. {}", cause(installed)));
        }
    }

    /// Provides esbuild from npm.
    fn esbuild(&mut self) {
        let folder = self.cache.join(format!("esbuild-{ESBUILD}"));
        self.shell.prepend_to_path(folder.join("node_modules/.bin"));
        let is_ready = |shell: &Shell| {
            shell.try_output("esbuild", &["--version"]).is_some_and(|it| it.trim() == ESBUILD)
        };
        self.has_esbuild = is_ready(&self.shell);
        if self.has_esbuild {
            return;
        }
        let installed = self.npm_install(&folder, &[&format!("esbuild@{ESBUILD}")]);
        self.has_esbuild = is_ready(&self.shell);
        if !self.has_esbuild {
            self.warn(format!("Without esbuild, nothing is minified. {}", cause(installed)));
        }
    }

    /// Provides axe-core, the accessibility checker that the end-to-end harness runs in the page.
    fn axe_core(&mut self) -> Result {
        const VARIABLE: &str = "AXE";
        if browser::chosen_path(VARIABLE)?.is_some() {
            return Ok(());
        }
        let folder = self.cache.join(format!("axe-core-{AXE_CORE}"));
        let script = folder.join("node_modules/axe-core/axe.min.js");
        if script.is_file() || self.npm_install(&folder, &[&format!("axe-core@{AXE_CORE}")])? {
            self.shell.set(VARIABLE, script);
        } else {
            self.warn("npm is missing, so the axe-core checks are skipped.".to_owned());
            self.shell.set(VARIABLE, "none");
        }
        Ok(())
    }

    fn eslint(&mut self) -> Result {
        let folder = self.cache.join(ESLINT.join("-").replace(['@', '/'], "-"));
        let modules = folder.join("node_modules");
        // Check for the link in `.bin`, which npm creates last. An interrupted installation then
        // counts as missing and is repeated.
        if modules.join(".bin/eslint").is_file() || self.npm_install(&folder, &ESLINT)? {
            self.eslint_modules = Some(modules);
        }
        Ok(())
    }

    /// Installs `packages` into `folder`. Returns `false` if npm is missing.
    fn npm_install(&self, folder: &Path, packages: &[&str]) -> Result<bool> {
        if self.shell.which("npm").is_none() {
            return Ok(false);
        }
        let package = packages.join(" ");
        report(&format!("Installing {package} with npm."));
        let args = ["install", "--no-audit", "--no-fund", "--save-exact", "--prefix"];
        install(&package, self.shell.command("npm", args).arg(folder).args(packages))?;
        Ok(true)
    }

    /// Prints a warning, and keeps it for the end of the run.
    pub fn warn(&mut self, message: String) {
        if !self.warnings.contains(&message) {
            report(&message);
            self.warnings.push(message);
        }
    }

    fn wasm_opt_is_recent(&self) -> bool {
        let answer = self.shell.try_output("wasm-opt", &["--version"]).unwrap_or_default();
        let version = answer.split_whitespace().nth(2).and_then(|word| word.parse().ok());
        version.is_some_and(|version: u32| version >= BINARYEN)
    }
}

/// Explains why a program from npm does not run, given the result of installing it.
fn cause(installed: Result<bool>) -> String {
    match installed {
        Ok(true) => "npm installed it, but it does not run.".to_owned(),
        Ok(false) => "It comes from npm, which is missing.".to_owned(),
        Err(why) => why,
    }
}

fn trunk() -> Program {
    Program {
        package: "trunk",
        version: TRUNK[0].to_owned(),
        version_below: Some(TRUNK[1]),
        names: &["trunk"],
        no_default_features: false,
        is_on_conda_forge: true,
        optimized_crates: &[],
        seconds: 420,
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
    use super::{BINARYEN, TRUNK, version_in_lock};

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
    fn trunk_toml_requires_the_same_versions_or_a_newer_trunk() {
        let settings = include_str!("../../Trunk.toml");
        let wanted = format!("trunk-version = \">={}\"", TRUNK[0]);
        assert!(settings.lines().any(|line| line == wanted));
        let wasm_opt = format!("wasm_opt = \"version_{BINARYEN}\"");
        assert!(settings.lines().any(|line| line == wasm_opt));
    }
}
