//! Runs the server on a project with the real `index.html`, static files and `Trunk.toml`, and a
//! program that compiles in a second. Needs trunk, so run it with `cargo xtask test build-tools`.

use std::fs;
use std::io::{BufRead, BufReader, Lines, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};

use serde_json::Value;
use walkdir::WalkDir;

const MAIN: &str = "page/src/main.rs";
const MANIFEST: &str = r#"
[package]
name = "page"
edition = "2024"
[dependencies]
wasm-bindgen = "*"
"#;
const WORKSPACE: &str = r#"
[workspace]
members = ["page"]
resolver = "3"
[profile.serve]
inherits = "dev"
debug = false
"#;

fn program(word: &str) -> String {
    format!("fn main() {{ wasm_bindgen::JsValue::from_str({word:?}); }}")
}

/// The tests take turns in one folder, so that its dependencies are compiled once.
struct Project {
    root: PathBuf,
    _turn: MutexGuard<'static, ()>,
}

impl Project {
    fn new() -> Project {
        static TURN: Mutex<()> = Mutex::new(());
        let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
        let real = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let temporary = Path::new(env!("CARGO_TARGET_TMPDIR"));
        let project = Project { root: temporary.join("serve"), _turn };
        let statics = fs::read_dir(real.join("static")).unwrap();
        let statics = statics.map(|file| format!("static/{}", file.unwrap().file_name().display()));
        for file in statics.chain(["index.html", "Trunk.toml", "Cargo.lock"].map(String::from)) {
            project.write(&file, fs::read(real.join(&file)).unwrap());
        }
        let (manifest, target) = (real.join("xtask/Cargo.toml"), temporary.parent().unwrap());
        // Cargo also reads the repository's alias, and cannot merge an array with that string.
        let alias = format!(
            "[alias]\nxtask = 'run --quiet --profile tool --manifest-path {} --target-dir {} --'",
            manifest.display(),
            target.display()
        );
        project.write(".cargo/config.toml", alias);
        project.write("Cargo.toml", WORKSPACE);
        project.write("page/Cargo.toml", MANIFEST);
        project.write(MAIN, program("first"));
        // Otherwise the first build would prune the lock file, which counts as an edit.
        let pruned = project.command("cargo").args(["update", "--quiet", "--workspace"]).status();
        assert!(pruned.unwrap().success());
        project
    }

    /// Replaces a file in one step, so that the server sees exactly one edit.
    fn write(&self, file: &str, content: impl AsRef<[u8]>) {
        let [unfinished, path] = ["target/unfinished", file].map(|it| self.root.join(it));
        for path in [&unfinished, &path] {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
        }
        fs::write(&unfinished, content).unwrap();
        fs::rename(unfinished, path).unwrap();
    }

    fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).env_remove("CARGO_TARGET_DIR").env_remove("NO_COLOR");
        command
    }

    fn serve(&self) -> Server {
        self.serve_with(&[])
    }

    fn serve_with(&self, flags: &[&str]) -> Server {
        let mut command = self.command(env!("CARGO_BIN_EXE_devserver"));
        command.args(["target/site", "0"]).args(flags);
        if flags.contains(&"--code-files") {
            let report = self.root.join("target/code-files.json");
            let _ = fs::remove_file(&report);
            command.env("PATTERNSCOPE_CODE_FILES_REPORT", report);
        }
        let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
        let output = BufReader::new(child.stdout.take().unwrap()).lines();
        let mut server = Server { child, output, address: String::new() };
        let rest = server.wait_for("The page is at http://");
        server.address = rest.split_once(". ").unwrap().0.to_owned();
        server
    }
}

struct Server {
    child: Child,
    output: Lines<BufReader<ChildStdout>>,
    address: String,
}

impl Server {
    /// Reads the output up to `words`, and returns the rest of their line.
    fn wait_for(&mut self, words: &str) -> String {
        let rest = |line: String| {
            let is_expected = line.contains(words) || self.address.is_empty();
            assert!(is_expected || !line.contains("build failed"), "{line}");
            Some(line.split_once(words)?.1.to_owned())
        };
        (&mut self.output).map(Result::unwrap).find_map(rest).expect("the server has stopped")
    }

    /// Returns the body of a successful response.
    fn get(&self, name: &str) -> Option<String> {
        let (mut stream, mut response) = (TcpStream::connect(&self.address).unwrap(), Vec::new());
        write!(stream, "GET /{name} HTTP/1.0\r\n\r\n").unwrap();
        stream.read_to_end(&mut response).unwrap();
        let response = String::from_utf8_lossy(&response);
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        head.contains(" 200 ").then(|| body.to_owned())
    }

    /// Returns the name of the file that the page loads and whose name contains `part`.
    fn linked(&self, part: &str) -> String {
        self.get("").unwrap().split('"').find(|it| it.contains(part)).unwrap()[2..].to_owned()
    }

    /// Returns the version that the page has, and the last build's error.
    fn status(&self) -> (String, Option<String>) {
        let status: Value = serde_json::from_str(&self.get("build.json").unwrap()).unwrap();
        let version = status["version"].as_str().unwrap();
        assert!(self.get("").unwrap().contains(&format!("data-version=\"{version}\"")));
        (version.to_owned(), status["error"].as_str().map(String::from))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Removes the hashes from the file names in `text`.
fn without_hashes(text: &str) -> String {
    let part = |part: &str| {
        let rest = part.trim_start_matches(|it: char| it.is_ascii_hexdigit());
        if part.len() - rest.len() >= 10 { rest } else { part }.to_owned()
    };
    text.split('-').map(part).collect::<Vec<_>>().join("-")
}

/// Returns the name and content of each file below `folder`, without hashes. The page's lines are
/// its tags in sorted order, except that scripts and style sheets keep their order.
fn contents(folder: &Path) -> Vec<(String, String)> {
    let files = WalkDir::new(folder).into_iter().map(|entry| entry.unwrap().into_path());
    let content = |file: PathBuf| {
        let name = without_hashes(&file.strip_prefix(folder).unwrap().to_string_lossy());
        let mut text = without_hashes(&String::from_utf8_lossy(&fs::read(&file).unwrap()));
        if name == "page-_bg.wasm" {
            // This last section names the versions of wasm-bindgen's own dependencies.
            text.truncate(text.rfind("producers").unwrap());
        }
        if name == "index.html" {
            let tags = text.split('<').map(str::trim).filter(|tag| *tag != "/script>");
            let tags = tags.filter(|tag| !tag.contains("./reload.js"));
            let (ordered, mut others): (Vec<_>, Vec<_>) =
                tags.partition(|tag| tag.starts_with("script") || tag.contains("stylesheet"));
            others.sort();
            text = [ordered, others].concat().join("\n");
        }
        (name, text)
    };
    let mut all: Vec<_> = files.filter(|file| file.is_file()).map(content).collect();
    all.retain(|(name, _)| name != "reload.js" && name != "build.json");
    all.sort();
    all
}

#[test]
fn the_page_has_the_same_files_as_under_trunk() {
    let project = Project::new();
    let trunk = project.command("trunk").args(["build", "--dist", "target/trunk"]).status();
    assert!(trunk.expect("trunk is installed").success());
    assert_eq!(project.serve().status().1, None);
    let [ours, trunks] = ["site/served", "trunk"].map(|it| project.root.join("target").join(it));
    let (ours, trunks) = (contents(&ours), contents(&trunks));
    let names = |all: &[(String, String)]| all.iter().map(|it| it.0.clone()).collect::<Vec<_>>();
    assert_eq!(names(&ours), names(&trunks));
    assert!(names(&ours).contains(&"page-_bg.wasm".to_owned()));
    for (ours, trunks) in ours.iter().zip(&trunks) {
        let difference = ours.1.lines().zip(trunks.1.lines()).find(|(one, other)| one != other);
        assert!(ours == trunks, "{} differs: {difference:?}", ours.0);
    }
}

#[test]
fn an_edit_replaces_the_served_files() {
    let project = Project::new();
    let mut server = project.serve();
    let (first, old) = (server.status().0, server.linked("_bg.wasm"));
    project.write(MAIN, program("a changed word"));
    server.wait_for("Built the page");
    let (second, new) = (server.status().0, server.linked("_bg.wasm"));
    assert!(server.get(&new).unwrap().contains("a changed word"));
    assert_eq!(server.get(&old), None);

    project.write("static/worker.js", "// A file whose name has no hash.");
    server.wait_for("Built the page");
    assert_eq!(server.get("worker.js").as_deref(), Some("// A file whose name has no hash."));
    assert_eq!(server.linked("_bg.wasm"), new);
    let third = server.status();
    assert!(first != second && second != third.0);

    project.write("page/notes.txt", "");
    server.wait_for("has not changed");
    assert_eq!(server.status(), third);
}

#[test]
fn only_the_build_that_adds_the_challenges_lets_a_page_put_off_its_reload() {
    let project = Project::new();
    let mut server = project.serve_with(&["--code-files"]);
    let completed = |server: &Server| {
        let status: Value = serde_json::from_str(&server.get("build.json").unwrap()).unwrap();
        status["completes"].as_str().map(String::from)
    };
    server.wait_for("Built the page");
    assert!(!server.get("").unwrap().contains("code-pending"));
    assert!(completed(&server).is_some_and(|first| first != server.status().0));
    project.write(MAIN, program("an edit"));
    server.wait_for("Built the page");
    assert_eq!(completed(&server), None);
}

#[test]
fn polling_notices_an_edit() {
    let project = Project::new();
    let mut server = project.serve_with(&["--poll"]);
    project.write(MAIN, program("a polled word"));
    server.wait_for("Built the page");
    assert!(server.get(&server.linked("_bg.wasm")).unwrap().contains("a polled word"));
}

#[test]
fn a_failed_rebuild_reports_its_error_and_keeps_the_last_page() {
    let project = Project::new();
    let mut server = project.serve();
    let (page, wasm) = (server.get("").unwrap(), server.linked("_bg.wasm"));
    let unknown_tag = r#"<head><link data-trunk rel="scss" href="a.scss"></head>"#;
    for (file, text, cause) in [
        (MAIN, "fn main() { misspelled() }", "misspelled"),
        ("index.html", unknown_tag, "a.scss"),
        ("index.html", r#"<script data-trunk src="absent.js"></script>"#, "absent.js"),
    ] {
        project.write(file, text);
        server.wait_for("build failed");
        assert!(server.status().1.unwrap().contains(cause), "{cause}");
        assert!(server.get("").unwrap() == page && server.get(&wasm).is_some(), "{cause}");
    }
}

#[test]
fn a_failed_first_build_is_served_as_an_error_until_it_is_fixed() {
    let project = Project::new();
    project.write(MAIN, "fn main() { misspelled() }");
    let mut server = project.serve();
    assert!(server.status().1.unwrap().contains("misspelled"));
    project.write(MAIN, program("fixed"));
    server.wait_for("Built the page");
    assert_eq!(server.status().1, None);
    assert!(server.get(&server.linked("_bg.wasm")).is_some());
}
