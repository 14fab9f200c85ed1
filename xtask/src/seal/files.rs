//! Lists, reads and writes the files of a build. Rejects a file name that would need escaping in a
//! URL.

use std::fs;
use std::path::Path;

use crate::shell::Result;

pub(super) struct File {
    /// The path relative to the build folder, with forward slashes.
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
}

/// Returns all files of the build, sorted by name. The build's version is a hash of the files, so
/// their order must be deterministic.
pub(super) fn list_files(folder: &Path) -> Result<Vec<File>> {
    let mut files = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(inner) = folders.pop() {
        let entries = fs::read_dir(&inner).map_err(|error| unreadable(&inner, &error))?;
        for entry in entries {
            let path = entry.map_err(|error| unreadable(&inner, &error))?.path();
            if path.is_dir() {
                folders.push(path);
            } else {
                let bytes = fs::read(&path).map_err(|error| unreadable(&path, &error))?;
                files.push(File { name: relative_name(folder, &path)?, bytes });
            }
        }
    }
    files.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(files)
}

/// Returns the relative URL of `path`. Rejects a name that would need percent-encoding.
fn relative_name(folder: &Path, path: &Path) -> Result<String> {
    let name = path.strip_prefix(folder).unwrap_or(path).to_string_lossy().replace('\\', "/");
    let is_plain =
        |character: char| character.is_ascii_alphanumeric() || "-_./".contains(character);
    if name.chars().all(is_plain) {
        Ok(name)
    } else {
        Err(format!("The file name `{name}` would need escaping in a URL."))
    }
}

pub(super) fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(|error| unreadable(path, &error))
}

pub(super) fn unreadable(path: &Path, error: &std::io::Error) -> String {
    format!("Cannot read {}: {error}.", path.display())
}

pub(super) fn write(path: &Path, text: &str) -> Result {
    fs::write(path, text).map_err(|error| format!("Cannot write {}: {error}.", path.display()))
}

#[cfg(test)]
mod tests {
    use super::relative_name;
    use std::path::Path;

    #[test]
    fn file_names_are_plain_relative_urls() {
        let name = |path| relative_name(Path::new("dist"), Path::new(path));
        assert_eq!(name("dist/a/b-1.js"), Ok("a/b-1.js".to_owned()));
        assert!(name("dist/a b.js").is_err());
    }
}
