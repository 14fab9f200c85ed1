//! The test steps that lint: rustfmt, ESLint, clippy and rustdoc. Rust's lints fail a step only on
//! the Rust version that CI uses, because every release adds new ones.

use crate::shell::{self, Result, Shell};
use crate::tools::Toolbox;

/// The Rust version that CI uses. It is also the oldest that the project supports.
const CI_RUST: &str = env!("CARGO_PKG_RUST_VERSION");

const NO_ESLINT: &str = "ESLint comes from npm, which is missing.";

/// Returns whether the output of `rustc --version` names a stable release of [`CI_RUST`].
fn is_ci_rust(version: &str) -> bool {
    let number = version.split_whitespace().nth(1).unwrap_or_default();
    let patch = number.strip_prefix(CI_RUST).and_then(|rest| rest.strip_prefix('.'));
    patch.is_some_and(|patch| patch.parse::<u32>().is_ok())
}

fn has_ci_rust(shell: &Shell) -> bool {
    is_ci_rust(&shell.try_output("rustc", &["--version"]).unwrap_or_default())
}

/// Returns the compiler flags that set the level of lints. Leaving out `-D warnings` would not be
/// enough on another Rust, because some lints are errors by default.
fn lint_flags(toolbox: &mut Toolbox) -> &'static str {
    if has_ci_rust(&toolbox.shell) {
        return "-D warnings";
    }
    toolbox
        .warn(format!("Lints were only warnings. CI uses Rust {CI_RUST}, where they are errors."));
    "--cap-lints warn"
}

pub fn fmt(toolbox: &mut Toolbox) -> Result {
    let result = shell::run(&mut toolbox.shell.cargo("fmt --all --check"));
    if result.is_ok() || has_ci_rust(&toolbox.shell) {
        return result;
    }
    toolbox.warn(format!("rustfmt would change files. In CI, with Rust {CI_RUST}, that may fail."));
    Ok(())
}

pub fn eslint_obstacle(toolbox: &Toolbox) -> Option<String> {
    toolbox.eslint_modules.is_none().then(|| NO_ESLINT.to_owned())
}

pub fn eslint(toolbox: &mut Toolbox) -> Result {
    let modules = toolbox.eslint_modules.as_ref().ok_or(NO_ESLINT)?;
    let mut command = toolbox.shell.command("node", [modules.join("eslint/bin/eslint.js")]);
    shell::run(command.args(["--max-warnings", "0", "."]).env("NODE_PATH", modules))
}

pub fn clippy(toolbox: &mut Toolbox) -> Result {
    let native = "--workspace --all-targets";
    // Only the code that runs in a browser. Clippy also lints the workspace crates that it uses.
    let wasm = "--target wasm32-unknown-unknown --package patternscope --package page \
                --lib --bins --test wasm";
    [native, wasm].iter().try_for_each(|selection| clippy_with(toolbox, selection))
}

/// Lints the packages, targets and features in `selection`.
pub fn clippy_with(toolbox: &mut Toolbox, selection: &str) -> Result {
    let flags = lint_flags(toolbox);
    shell::run(&mut toolbox.shell.cargo(&format!("clippy {selection} -- {flags}")))
}

/// Builds the documentation natively. That covers `page` too, which documents only its root.
pub fn doc(toolbox: &mut Toolbox) -> Result {
    let flags = lint_flags(toolbox);
    shell::run(toolbox.shell.cargo("doc --no-deps --workspace").env("RUSTDOCFLAGS", flags))
}

#[cfg(test)]
mod tests {
    use super::{CI_RUST, is_ci_rust};

    #[test]
    fn only_stable_releases_of_one_version_are_strict() {
        for (suffix, is_strict) in
            [(".0", true), (".1", true), (".0-nightly", false), ("0.0", false)]
        {
            assert_eq!(
                is_ci_rust(&format!("rustc {CI_RUST}{suffix} (a b)")),
                is_strict,
                "{suffix}"
            );
        }
        assert!(!is_ci_rust("rustc 2.0.0 (a b)") && !is_ci_rust(""));
    }

    #[test]
    fn the_github_workflow_uses_the_same_version() {
        let workflow = include_str!("../../.github/workflows/pages.yml");
        assert!(workflow.contains(&format!("RUSTUP_TOOLCHAIN: '{CI_RUST}'")));
    }
}
