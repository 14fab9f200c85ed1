//! Tests starting the server in a folder without a built page, as after `cargo install`. A shell
//! script stands in for cargo.

use super::{Folder, Server, command};
use std::fs::{self, File};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

/// A fake build script. The page that it writes has two lines: the build's working directory and
/// its target directory.
const BUILD: &str = r#"
test "$*" = "xtask build" -a -f .cargo/config.toml -a -f static/boot.js || exit 2
echo "compiling http://not.the.page:1"
mkdir dist
touch dist/code-engine-1f.wasm dist/code-editor-2e.js
printf '%s\n' "$(pwd -P)" "$CARGO_TARGET_DIR" > dist/index.html
"#;

fn install_cargo(folder: &Folder, build: &str) {
    let path = std::env::var("PATH").unwrap();
    let script = format!("#!/bin/sh\nPATH='{path}'\ntest \"$1\" = --version && exit 0\n{build}");
    // Write the script from a child process. If this process opened the file, a concurrent fork
    // could inherit the descriptor and keep the script busy.
    let write = "mkdir -p bin && printf %s \"$0\" > bin/cargo && chmod +x bin/cargo";
    let status = Command::new("sh").args(["-c", write, &script]).current_dir(&folder.0).status();
    assert!(status.unwrap().success());
}

/// Returns the working directory and the target directory of the build that produced the served
/// page.
fn build_folders(server: &Server) -> [String; 2] {
    let page = String::from_utf8(server.client().get("/", &[]).content()).unwrap();
    page.lines().map(str::to_string).collect::<Vec<_>>().try_into().unwrap()
}

/// Runs a command that must fail, and returns the last line of its standard error.
fn error_line(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert_eq!((output.status.code(), output.stdout.len()), (Some(1), 0), "{output:?}");
    String::from_utf8(output.stderr).unwrap().lines().last().unwrap().to_string()
}

#[test]
fn the_first_start_builds_the_page_and_later_starts_need_no_cargo() {
    let folder = Folder::new("first");
    install_cargo(&folder, BUILD);
    let log = folder.0.join("log");
    let first = Server::start(command(&folder.0, "0", 64).stderr(File::create(&log).unwrap()));
    assert_eq!(first.hosts, ["127.0.0.1"], "the build's output is not on standard output");
    let folders = build_folders(&first);
    assert!(folders.iter().all(|it| Path::new(it).starts_with(folder.0.join("cache"))));
    let log = fs::read_to_string(log).unwrap();
    let (before, after) = log.split_once("compiling").unwrap();
    assert!(before.contains(" minutes") && after.contains(" min "), "{log}");

    let elsewhere = Folder::new("elsewhere");
    let mut second = command(&elsewhere.0, "0", 64);
    let second = Server::start(second.env("XDG_CACHE_HOME", folder.0.join("cache")));
    assert_eq!(build_folders(&second), folders);
}

#[test]
fn the_dist_folder_of_another_project_is_not_served() {
    let folder = Folder::new("foreign");
    install_cargo(&folder, BUILD);
    folder.write("dist/index.html", b"<title>A shop</title>\nMade with patternscope");
    let server = Server::on(&folder, 64);
    assert!(Path::new(&build_folders(&server)[0]).starts_with(folder.0.join("cache")));
}

#[test]
fn the_build_uses_cargo_target_dir_and_leaves_it_there() {
    let folder = Folder::new("target");
    install_cargo(&folder, BUILD);
    folder.write("compiled/file", b"");
    let server = Server::start(command(&folder.0, "0", 64).env("CARGO_TARGET_DIR", "compiled"));
    assert_eq!(Path::new(&build_folders(&server)[1]), folder.0.join("compiled"));
    assert!(folder.0.join("compiled/file").is_file());
}

#[test]
fn a_missing_cargo_and_a_failed_build_are_errors() {
    let folder = Folder::new("errors");
    let missing = error_line(&mut command(&folder.0, "0", 64));
    assert!(missing.contains("cargo") && missing.contains("PATH"), "{missing}");
    assert!(!folder.0.join("cache").exists());
    install_cargo(&folder, "exit 7");
    let failed = error_line(&mut command(&folder.0, "0", 64));
    assert!(failed.contains("cargo xtask build") && failed.contains("status: 7"), "{failed}");
}

#[test]
fn a_port_in_use_is_reported_before_the_build() {
    let folder = Folder::new("port");
    install_cargo(&folder, BUILD);
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap().to_string();
    assert!(error_line(&mut command(&folder.0, &address, 64)).contains(&address));
    assert!(!folder.0.join("cache").exists());
}
