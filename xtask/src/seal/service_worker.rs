//! Generates a build's service worker: `static/service-worker.js`, preceded by the build's version
//! and the list of files to cache for offline use. The images for link previews are not cached.

use std::hash::{DefaultHasher, Hasher};

use serde_json::json;

use super::files::File;
use super::previews::is_preview;
use super::security_policy::POLICY;

/// Returns a content hash that distinguishes builds. It is not cryptographic.
pub(super) fn version(files: &[File], worker: &str) -> String {
    let mut hasher = DefaultHasher::new();
    let mut add = |bytes: &[u8]| {
        hasher.write(&(bytes.len() as u64).to_le_bytes());
        hasher.write(bytes);
    };
    add(worker.as_bytes());
    add(POLICY.as_bytes());
    for file in files {
        add(file.name.as_bytes());
        add(&file.bytes);
    }
    format!("{:016x}", hasher.finish())
}

pub(super) fn sealed_worker(worker: &str, version: &str, files: &[File]) -> String {
    let names: Vec<_> =
        files.iter().map(|file| &file.name).filter(|name| !is_preview(name)).collect();
    format!("const VERSION = {};\nconst FILES = {};\n{worker}", json!(version), json!(names))
}

#[cfg(test)]
mod tests {
    use super::{sealed_worker, version};
    use crate::seal::tests::file;

    #[test]
    fn the_worker_knows_its_version_and_its_files() {
        let files = [file("a/b.png", b""), file("index.html", b""), file("preview-a.png", b"")];
        let worker = sealed_worker("rest", "v1", &files);
        let files = r#"const FILES = ["a/b.png","index.html"];"#;
        assert_eq!(worker, format!("const VERSION = \"v1\";\n{files}\nrest"));
    }

    #[test]
    fn any_change_gives_a_new_version() {
        let all = [
            version(&[file("a", b"x"), file("b", b"y")], "worker"),
            version(&[file("a", b"x"), file("b", b"y")], "another"),
            version(&[file("a", b"y"), file("b", b"x")], "worker"),
            version(&[file("a", b"xb"), file("", b"y")], "worker"),
            version(&[file("a", b"x")], "worker"),
        ];
        for (at, one) in all.iter().enumerate() {
            assert!(!all[..at].contains(one), "{at}");
        }
    }
}
