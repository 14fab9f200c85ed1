//! Checks that `.gitattributes` preserves line endings when Git has `core.autocrlf=true`, as is
//! usual on Windows.

use std::fs;
use std::path::Path;
use std::process::Command;

fn git(folder: &Path, args: &[&str]) {
    let mut git = Command::new("git");
    git.current_dir(folder).args(["-c", "core.autocrlf=true", "-c", "core.safecrlf=false"]);
    // Git sets these variables when the tests run from a hook. They would point at the project's
    // own repository instead of the temporary one.
    git.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE").env_remove("GIT_WORK_TREE");
    assert!(git.args(args).status().expect("git is installed").success(), "git {args:?}");
}

#[test]
fn a_checkout_with_autocrlf_changes_no_line_ending() {
    let folder = std::env::temp_dir().join(format!("checkout-{}", std::process::id()));
    let files = [
        (".gitattributes", include_str!("../../.gitattributes")),
        ("run", "#!/usr/bin/env bash\ntrue\n"),
        ("Trunk.toml", "a\nb\n"),
        ("golden.txt", "a\nb\n"),
        ("unix.csv", "a\nb\n"),
        ("windows.csv", "a\r\nb\r\n"),
    ];
    fs::create_dir_all(&folder).unwrap();
    for (name, text) in files {
        fs::write(folder.join(name), text).unwrap();
    }
    git(&folder, &["init", "--quiet"]);
    git(&folder, &["add", "."]);
    git(&folder, &["checkout-index", "--all", "--prefix=copy/"]);
    for (name, text) in files {
        assert_eq!(fs::read_to_string(folder.join("copy").join(name)).unwrap(), text, "{name}");
    }
    fs::remove_dir_all(&folder).unwrap();
}
