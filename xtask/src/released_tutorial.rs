//! The test step `tutorial`, which checks the stable Rust names. It takes the tutorial's pattern
//! and the example on the crate's front page from the commit of a release, and builds them,
//! unedited, against the working tree. It needs that commit in Git's history.

use std::fs;
use std::path::Path;

use crate::code_files::io_error;
use crate::shell::{self, Result, Shell};
use crate::tools::Toolbox;

/// The commit of 0.12.0, the oldest release whose examples must keep working.
const RELEASE: &str = "b070d429d";
const PATTERN: &str = "examples/sequence_number";
const FRONT_PAGE: &str = "src/lib.rs";

/// A user's project, with both examples. `MANIFEST` finds the lab two folders above it.
const PROJECT: &str = "target/released-tutorial";
const MANIFEST: &str = r#"
[package]
name = "front_page"
edition.workspace = true

[dependencies]
patternscope.path = "../.."

[workspace]
members = ["examples/sequence_number"]

[workspace.package]
version = "0.12.0"
edition = "2024"
rust-version = "1.100"
license = "MIT"
publish = false

[workspace.dependencies]
claims.path = "../../crates/claims"
lesson.path = "../../crates/lesson"
pieces.path = "../../crates/pieces"
testing.path = "../../crates/testing"

[profile.dev]
debug = false
"#;

pub fn obstacle(toolbox: &Toolbox) -> Option<String> {
    let found = toolbox.shell.try_output("git", &["cat-file", "-e", RELEASE]);
    found.is_none().then(|| format!("It needs Git, and a clone that has the commit {RELEASE}."))
}

pub fn check(toolbox: &mut Toolbox) -> Result {
    let shell = &toolbox.shell;
    let project = shell.root().join(PROJECT);
    write_project(shell, &project)?;
    shell::run(shell.cargo("test --package sequence_number").current_dir(&project))?;
    shell::run(shell.cargo("check --package front_page").current_dir(&project))
}

fn write_project(shell: &Shell, project: &Path) -> Result {
    write(&project.join("Cargo.toml"), MANIFEST)?;
    // The lab's lock file keeps the dependencies at the versions that the lab is tested with.
    let lock = shell.root().join("Cargo.lock");
    fs::copy(&lock, project.join("Cargo.lock")).map_err(io_error(&lock))?;
    for path in git(shell, &["ls-tree", "-r", "--name-only", RELEASE, PATTERN])?.lines() {
        write(&project.join(path), &released_file(shell, path)?)?;
    }
    let program = first_example(&released_file(shell, FRONT_PAGE)?)
        .ok_or_else(|| format!("{FRONT_PAGE} has no example in the commit {RELEASE}."))?;
    write(&project.join("src/main.rs"), &program)
}

fn released_file(shell: &Shell, path: &str) -> Result<String> {
    git(shell, &["show", &format!("{RELEASE}:{path}")])
}

fn git(shell: &Shell, args: &[&str]) -> Result<String> {
    shell.try_output("git", args).ok_or_else(|| format!("`git {}` failed.", args.join(" ")))
}

fn write(file: &Path, text: &str) -> Result {
    file.parent().map_or(Ok(()), fs::create_dir_all).map_err(io_error(file))?;
    fs::write(file, text).map_err(io_error(file))
}

/// Returns the first code block in the header of `source`, as a program.
fn first_example(source: &str) -> Option<String> {
    let block = source.split("//! ```\n").nth(1)?;
    let lines: Vec<&str> = block.lines().map(|line| line.trim_start_matches("//!")).collect();
    Some(format!("fn main() {{\n{}\n}}\n", lines.join("\n")))
}

#[cfg(test)]
mod tests {
    use super::first_example;

    #[test]
    fn only_the_first_code_block_becomes_the_program() {
        let source = "//! Text.\n//! ```\n//! a();\n//!\n//! b();\n//! ```\n//! ```\n//! c();\n";
        assert_eq!(first_example(source).unwrap(), "fn main() {\n a();\n\n b();\n}\n");
        assert_eq!(first_example("//! Only text.\n"), None);
    }
}
