//! Minifies the scripts and the style sheet that a browser downloads on its first visit, and those
//! of the search, using esbuild. Its options, including the target JavaScript version, are here.

use std::path::Path;

use super::files::list_files;
use crate::shell::{self, Result};
use crate::tools::{Tool, Toolbox};

/// Minifies the files in `folder` in place. Does nothing if esbuild cannot be installed.
pub(super) fn minify(folder: &Path) -> Result {
    let mut toolbox = Toolbox::open()?;
    toolbox.need(&[Tool::Esbuild])?;
    if !toolbox.has_esbuild {
        return Ok(());
    }
    for file in list_files(folder)? {
        let Some(options) = options(&file.name) else { continue };
        let mut command = toolbox.shell.command("esbuild", options);
        command.args(["--log-level=warning", "--allow-overwrite", &file.name]);
        shell::run(command.arg(format!("--outfile={}", file.name)).current_dir(folder))?;
    }
    Ok(())
}

/// Returns esbuild's options for the file `name`, or `None` if the file stays as it is.
fn options(name: &str) -> Option<&'static [&'static str]> {
    let (stem, _) = name.split_once('-')?;
    match (stem, name.rsplit_once('.')?.1) {
        ("boot" | "page" | "search", "js") => Some(&["--minify", "--target=es2022"]),
        // Minify only whitespace, because rewriting the rules would save nothing more after
        // compression. drawing.css is left alone, because its values are copied verbatim into
        // exported drawings.
        ("style" | "search", "css") => Some(&["--minify-whitespace"]),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::options;

    #[test]
    fn only_the_bundles_the_script_of_the_engine_and_the_search_are_minified() {
        for name in ["boot-3d.js", "page-1f.js", "style-2e.css", "search-match.js"] {
            assert!(options(name).is_some(), "{name}");
        }
        for name in ["drawing-1.css", "page-1f_bg.wasm", "service-worker.js", "index.html"] {
            assert!(options(name).is_none(), "{name}");
        }
        assert!(options("search-index.json").is_none());
    }
}
