//! Copies the images for link previews (Open Graph) into the build. A pattern without its own image
//! gets the home page's image. `examples/previews.rs` draws the images.

use std::fs;
use std::path::Path;

use super::files::unreadable;
use crate::shell::Result;

/// Returns whether a file is a link preview image, which only other sites load.
pub(super) fn is_preview(name: &str) -> bool {
    name.starts_with("preview") && name.ends_with(".png")
}

/// Copies the preview images from the repository at `root` into the build in `folder`, under the
/// names that the static pages' Open Graph tags use.
pub(super) fn copy_previews(root: &Path, folder: &Path) -> Result {
    let patterns = root.join("crates/patterns");
    let entries = fs::read_dir(&patterns).map_err(|error| unreadable(&patterns, &error))?;
    let home = root.join("static/preview.png");
    let of_patterns =
        entries.flatten().filter(|it| it.path().join("src/guide").is_dir()).map(|entry| {
            let name = entry.file_name().to_string_lossy().replace('_', "-");
            let own = entry.path().join("src/guide/preview.png");
            (if own.is_file() { own } else { home.clone() }, format!("preview-{name}.png"))
        });
    for (from, name) in of_patterns.chain([(home.clone(), "preview.png".to_string())]) {
        let to = folder.join(name);
        fs::copy(from, &to).map_err(|error| format!("Cannot write {}: {error}.", to.display()))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    #[test]
    fn every_pattern_gets_its_preview_under_its_link_name() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let folder =
            std::env::temp_dir().join(format!("patternscope-previews-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a temporary folder");
        super::copy_previews(&root, &folder).expect("copied previews");
        let crates = fs::read_dir(root.join("crates/patterns")).expect("the patterns").flatten();
        let names = crates.map(|it| it.file_name().to_string_lossy().replace('_', "-"));
        let names = names.filter(|name| !name.starts_with('.'));
        let files = names.map(|name| format!("preview-{name}.png"));
        let files = files.chain(["preview.png".to_string()]);
        let missing: Vec<String> = files.filter(|file| !folder.join(file).is_file()).collect();
        fs::remove_dir_all(&folder).expect("a removable folder");
        assert_eq!(missing, [""; 0]);
    }
}
