//! Bundles the challenges' editor, `page/editor/editor.js`, with the CodeMirror packages that
//! `page/editor/package-lock.json` pins.

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::code_files::{Product, io_error};
use crate::install::install;
use crate::licenses::{self, Notice};
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox, report};

pub const EDITOR: Product = Product {
    name: "code-editor.js",
    loss: "The challenges lack their editor, and have a plain text field instead.",
    tools: "Node.js 26 or later with npm",
    sources: &[SOURCES, "xtask/src/editor.rs"],
    missing_tool: |toolbox| toolbox.shell.which("npm").is_none().then_some("npm"),
    build,
};

const SOURCES: &str = "page/editor";
const LOCK: &str = "package-lock.json";

fn build(toolbox: &mut Toolbox, _work: &Path, output: &Path) -> Result<String> {
    toolbox.need(&[Tool::Esbuild])?;
    if !toolbox.has_esbuild {
        return Err("npm could not provide esbuild.".to_owned());
    }
    let sources = toolbox.shell.root().join(SOURCES);
    let lock = fs::read_to_string(sources.join(LOCK)).map_err(io_error(&sources))?;
    let packages = install_packages(toolbox, &sources, &lock)?;
    let options = "--bundle --minify --format=esm --target=es2022 --log-level=warning";
    let mut bundle = toolbox.shell.command("esbuild", options.split(' '));
    bundle.arg(sources.join("editor.js")).arg(format!("--outfile={}", output.display()));
    shell::run(bundle.env("NODE_PATH", packages.join("node_modules")))?;

    let lock: Value = serde_json::from_str(&lock).unwrap_or_default();
    let paths = lock["packages"].as_object().into_iter().flat_map(|packages| packages.keys());
    let named = paths.filter_map(|path| Some((path.strip_prefix("node_modules/")?, path)));
    let notices =
        named.map(|(name, path)| Notice::read(name, &packages.join(path).join("LICENSE")));
    Ok(licenses::render(&notices.collect::<Result<Vec<_>>>()?))
}

/// Installs the packages of `lock` into the tool cache, and returns their folder.
fn install_packages(toolbox: &Toolbox, sources: &Path, lock: &str) -> Result<PathBuf> {
    let mut hasher = DefaultHasher::new();
    hasher.write(lock.as_bytes());
    let folder = toolbox.cache().join(format!("codemirror-{:016x}", hasher.finish()));
    // npm writes this file last.
    if folder.join("node_modules/.package-lock.json").is_file() {
        return Ok(folder);
    }
    report("Installing CodeMirror with npm.");
    fs::create_dir_all(&folder).map_err(io_error(&folder))?;
    for name in ["package.json", LOCK] {
        fs::copy(sources.join(name), folder.join(name)).map_err(io_error(&folder))?;
    }
    let mut npm =
        toolbox.shell.command("npm", "ci --no-audit --no-fund --ignore-scripts".split(' '));
    install("CodeMirror", npm.current_dir(&folder))?;
    Ok(folder)
}
