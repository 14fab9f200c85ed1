//! Checks that `.gitattributes` keeps files intact when Git is set up as on Windows.

use std::fs;
use std::path::Path;
use std::process::Command;

fn git(folder: &Path, args: &[&str]) {
    let mut git = Command::new("git");
    git.current_dir(folder).args(["-c", "core.autocrlf=true", "-c", "core.safecrlf=false"]);
    // A Git hook sets these, and they would point at the project's own repository.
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
