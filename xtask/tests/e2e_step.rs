//! Runs `cargo xtask test e2e` with a fake `cargo` to check that failed tests are not retried.
#![cfg(unix)]

use std::fs;
use std::process::Command;

/// A shell script that reports a failed test on its first run, and passes on later runs.
const FAILS_ONCE: &str = "[ -e ran ] && exit 0; : >ran; echo 'test server::x ... FAILED'; exit 101";

#[test]
fn a_test_that_fails_once_fails_the_step() {
    let root = std::env::temp_dir().join(format!("e2e-step-{}", std::process::id()));
    fs::create_dir_all(root.join("dist")).unwrap();
    for (file, text) in [("dist/index.html", ""), ("webdriver.json", "{}"), ("test", FAILS_ONCE)] {
        fs::write(root.join(file), text).unwrap();
    }
    // With `cargo` linked to `sh`, `cargo test` runs the script named `test`.
    std::os::unix::fs::symlink("/bin/sh", root.join("cargo")).unwrap();
    let step_passes = || {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.args(["test", "e2e"]).env("PATH", &root).env("XDG_CACHE_HOME", &root);
        xtask.env("CARGO_MANIFEST_DIR", root.join("xtask"));
        // The tools only have to exist as files, because the fake `cargo` starts none of them.
        xtask.envs(["CHROME", "CHROMEDRIVER", "AXE"].map(|tool| (tool, root.join("test"))));
        xtask.output().unwrap().status.success()
    };
    assert!(!step_passes());
    assert!(step_passes(), "the first run failed for another reason");
    fs::remove_dir_all(&root).unwrap();
}
