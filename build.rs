//! Registers the patterns: turns the `pub mod` lines of src/patterns/mod.rs into a call of
//! `register!`, which that file and tests/runs/nemesis.rs include. Also lists the patterns' golden
//! digests for tests/wasm.rs, which cannot read files in a browser.
//!
//! A macro cannot declare the modules instead, because rustfmt would then not find their files.

use std::path::Path;
use std::{env, fs, io};

const CATALOG: &str = "src/patterns/mod.rs";
/// The only public module in `CATALOG` that is not a pattern.
const KIT: &str = "kit";
const GOLDEN: &str = "tests/golden";

/// The declarations that `register!` needs from a folder: the file, the text to look for, and the
/// line to suggest if that text is missing.
const REQUIRED: [(&str, &str, &str); 3] = [
    ("mod.rs", ") mod guide;", "pub(super) mod guide;"),
    ("guide/mod.rs", "type Pattern", "pub(crate) type Pattern = super::YourLesson;"),
    ("guide/mod.rs", "const PROFILE", "pub(crate) const PROFILE: Profile = Profile::new(…);"),
];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={CATALOG}");
    let mut call = String::from("registry::register! {\n");
    let mut digests = Vec::new();
    for folder in fs::read_to_string(CATALOG)?.lines().filter_map(pattern_folder) {
        if let Err(why) = check_folder(folder) {
            // Cargo runs the script again after a failure, so it notices a repair in any file.
            let message = format!("{CATALOG} registers `{folder}`, but {why}");
            println!("cargo::error={message} (see docs/adding-a-pattern.md)");
        }
        let name = folder.replace('_', "-");
        call += &format!("    {folder} = \"{name}\",\n");
        digests.extend(include_digests(&name));
    }
    let out = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&out).join("digests.rs"), format!("&[{}]", digests.join(",\n")))?;
    fs::write(Path::new(&out).join("register.rs"), call + "}\n")
}

/// Returns an expression that includes the golden digests of a pattern, if it has any yet.
fn include_digests(name: &str) -> Option<String> {
    let file = format!("{GOLDEN}/{name}/digests.txt");
    if Path::new(&file).is_file() {
        return Some(format!(r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/{file}"))"#));
    }
    // Each rerun rebuilds the library, so watch the folder only while a file is missing. Watching
    // a path that does not exist would rerun the script in every build.
    if Path::new(GOLDEN).is_dir() {
        println!("cargo::rerun-if-changed={GOLDEN}");
    }
    None
}

/// Returns the folder of the pattern that `line` declares, if it declares one.
fn pattern_folder(line: &str) -> Option<&str> {
    let (name, _) = line.trim().strip_prefix("pub mod ")?.split_once(';')?;
    Some(name.trim()).filter(|name| *name != KIT)
}

fn check_folder(folder: &str) -> Result<(), String> {
    for (file, needle, line) in REQUIRED {
        let path = format!("src/patterns/{folder}/{file}");
        let text =
            fs::read_to_string(&path).map_err(|why| format!("{path} is unreadable: {why}"))?;
        if !text.contains(needle) {
            return Err(format!("{path} lacks the line `{line}`"));
        }
    }
    Ok(())
}
