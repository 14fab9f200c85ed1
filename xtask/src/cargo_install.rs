//! Installs a tool such as trunk, unless an accepted version is present. It comes from conda-forge
//! if micromamba is there, and otherwise from `cargo install`. That uses settings that shorten the
//! compile time, and announces the wait. The versions are in `tools.rs`.

use std::fs;
use std::path::{Path, PathBuf};

use crate::estimate;
use crate::install::install;
use crate::shell::{self, Result, Shell};
use crate::tools::report;

/// Cargo settings that compile a tool without optimization, which cuts the compile time to a third.
/// The tools do not need to be fast, because they mostly wait for other processes.
const FAST_COMPILE: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_LTO", "false"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// A crates.io package and the executables that it installs.
pub struct Program {
    pub package: &'static str,
    /// The oldest accepted version.
    pub version: String,
    /// The exclusive upper bound of the accepted versions. If `None`, only `version` is accepted.
    pub version_below: Option<&'static str>,
    pub names: &'static [&'static str],
    /// Whether to pass `--no-default-features`. This leaves out TLS, which the tools need only for
    /// downloads that this project never makes.
    pub no_default_features: bool,
    /// Whether conda-forge has an accepted version, so that it need not be compiled.
    pub is_on_conda_forge: bool,
    /// CPU-bound dependencies, which are compiled with optimization.
    pub optimized_crates: &'static [&'static str],
    /// Compile time on a fast machine, in CPU seconds.
    pub seconds: u32,
}

impl Program {
    /// Returns whether an accepted version is on PATH or in `cache`. If none is on PATH, the
    /// program's folder in `cache` is added to the PATH of `shell`, even if nothing is installed
    /// there yet.
    pub fn is_available(&self, shell: &mut Shell, cache: &Path) -> bool {
        if self.is_on_path(shell) {
            return true;
        }
        shell.prepend_to_path(self.folder(cache).join("bin"));
        self.is_on_path(shell)
    }

    fn folder(&self, cache: &Path) -> PathBuf {
        cache.join(format!("{}-{}", self.package, self.version))
    }

    fn is_on_path(&self, shell: &Shell) -> bool {
        self.names.iter().all(|name| {
            let version = version_of(shell, name);
            version.is_some_and(|version| self.accepts(&version))
        })
    }

    fn accepts(&self, version: &str) -> bool {
        match self.version_below {
            None => version == self.version,
            Some(below) => (version_numbers(&self.version)..version_numbers(below))
                .contains(&version_numbers(version)),
        }
    }

    /// Returns the accepted versions for cargo or micromamba, which install the latest of them.
    fn requirement(&self) -> String {
        match self.version_below {
            None => format!("={}", self.version),
            Some(below) => format!(">={},<{below}", self.version),
        }
    }

    pub fn install(&self, shell: &Shell, cache: &Path) -> Result {
        if self.is_on_conda_forge && shell.which("micromamba").is_some() {
            match self.download(shell, cache) {
                Ok(()) => return Ok(()),
                Err(why) => report(&why),
            }
        }
        self.compile(shell, cache)
    }

    /// Installs conda-forge's build, which takes seconds.
    fn download(&self, shell: &Shell, cache: &Path) -> Result {
        let (package, versions) = (self.package, self.requirement());
        report(&format!("{package} is missing. Installing it from conda-forge."));
        let options = "create --yes --quiet --override-channels --channel conda-forge --prefix";
        let mut command = shell.command("micromamba", options.split(' '));
        shell::run(command.arg(self.folder(cache)).arg(format!("{package}{versions}")))?;
        if self.is_on_path(shell) {
            return Ok(());
        }
        // `cargo install` would refuse to replace its files.
        let _ = fs::remove_dir_all(self.folder(cache));
        Err(format!("conda-forge's {package} does not run here."))
    }

    fn compile(&self, shell: &Shell, cache: &Path) -> Result {
        let (package, versions) = (self.package, self.requirement());
        report(&format!(
            "{package} is missing. Compiling it takes {}.",
            estimate::minutes(self.seconds)
        ));
        let line = format!("install {package} --version {versions} --locked");
        let mut command = shell.cargo(&line);
        command.arg("--root").arg(self.folder(cache));
        if self.no_default_features {
            command.arg("--no-default-features");
        }
        for name in self.optimized_crates {
            command.arg(format!("--config=profile.release.package.{name}.opt-level=1"));
        }
        // Without CARGO_TARGET_DIR, `cargo install` builds in a temporary folder. A shared target
        // folder would keep these artifacts forever.
        command.env_remove("CARGO_TARGET_DIR").envs(FAST_COMPILE);
        install(package, &mut command)
    }
}

/// Parses the version from output such as `trunk 0.21.14` or `geckodriver 0.37.1 (…)`.
fn version_of(shell: &Shell, program: &str) -> Option<String> {
    shell.try_output(program, &["--version"])?.split_whitespace().nth(1).map(str::to_owned)
}

/// Returns the leading numeric components of a version, for comparison: 0.22.1-beta.2 gives 0.22.
fn version_numbers(version: &str) -> Vec<u32> {
    version.split('.').map_while(|number| number.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::Program;

    fn program(below: Option<&'static str>) -> Program {
        let version = "0.21.14".to_owned();
        Program {
            package: "",
            version,
            version_below: below,
            names: &[],
            no_default_features: false,
            is_on_conda_forge: false,
            optimized_crates: &[],
            seconds: 0,
        }
    }

    #[test]
    fn versions_within_the_range_are_accepted() {
        let program = program(Some("0.23"));
        for (version, is_accepted) in [
            ("0.21.14", true),
            ("0.21.15", true),
            ("0.22.0", true),
            ("0.22.10", true),
            ("0.21.13", false),
            ("0.9.99", false),
            ("0.23.0", false),
            ("1.0.0", false),
            ("", false),
        ] {
            assert_eq!(program.accepts(version), is_accepted, "{version}");
        }
    }

    #[test]
    fn without_an_upper_bound_only_the_exact_version_is_accepted() {
        assert!(program(None).accepts("0.21.14"));
        assert!(!program(None).accepts("0.21.15"));
    }
}
