//! Tests `.ci/date-sources`, on which cargo's reuse of another clone's artifacts depends.
#![cfg(target_os = "linux")]

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use std::time::SystemTime;

/// Creates a clone with these files and dates them. Returns for each whether it counts as changed.
/// Then marks all copies as old, as if a build had followed.
fn changed(root: &Path, clone: &str, files: [(&str, &str); 3]) -> [bool; 3] {
    let (clone, copies) = (root.join(clone), root.join("copies"));
    fs::create_dir_all(clone.join("src")).unwrap();
    for (name, text) in files {
        fs::write(clone.join(name), text).unwrap();
    }
    let mut sh = Command::new("sh");
    sh.args(["-c", "git init --quiet && git add . && \"$0\" \"$1\""]).current_dir(&clone);
    sh.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../.ci/date-sources")).arg(&copies);
    sh.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE").env_remove("GIT_WORK_TREE");
    assert!(sh.status().unwrap().success());
    files.map(|(name, _)| {
        File::open(copies.join(name)).unwrap().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        fs::metadata(clone.join(name)).unwrap().modified().unwrap() > SystemTime::UNIX_EPOCH
    })
}

#[test]
fn a_file_is_new_only_if_its_content_or_its_compiled_in_path_has_changed() {
    let root = std::env::temp_dir().join(format!("date-sources-{}", std::process::id()));
    let files = |text| [("src/a b.rs", text), ("b.rs", "b"), ("c.rs", "CARGO_MANIFEST_DIR")];
    assert_eq!(changed(&root, "one", files("a")), [true; 3]);
    assert_eq!(changed(&root, "one", files("a")), [false; 3]);
    assert_eq!(changed(&root, "one", files("edited")), [true, false, false]);
    assert_eq!(changed(&root, "one", files("a")), [true, false, false], "a reverted edit");
    assert_eq!(changed(&root, "two", files("a")), [false, false, true]);
    fs::remove_dir_all(&root).unwrap();
}
