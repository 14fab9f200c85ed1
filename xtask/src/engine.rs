//! `cargo xtask engine`: compiles the JavaScript engine of the challenges into
//! `target/code/code-engine.wasm`.
//!
//! The sources are QuickJS, from the crate `rquickjs-sys`, and `crates/script/guest`. The linker is
//! Rust's own. `xtask/meter` then adds the counters for steps and call depth.

mod compiler;

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::code_files::{self, Product, io_error};
use crate::licenses::{self, Notice};
use crate::shell::{self, Result, Shell};
use crate::tools::{Tool, Toolbox, report};
use compiler::Compiler;

/// `crates/script/src/native.rs` has the same name and sources.
pub const ENGINE: Product = Product {
    name: "code-engine.wasm",
    loss: "The challenges lack their JavaScript engine, and cannot run code.",
    tools: "clang for WebAssembly (on macOS: `brew install llvm`)",
    sources: &[GUEST, "xtask/meter", "xtask/quickjs", "xtask/src/engine", "xtask/src/engine.rs"],
    missing_tool: compiler::missing_tool,
    build,
};

const GUEST: &str = "crates/script/guest";

/// The scripts in `GUEST`, in the order in which `engine.c` runs them.
const SCRIPTS: [&str; 5] = ["api.js", "source.js", "watch.js", "hidden.js", "advice.js"];

const C_FLAGS: &str = "--target=wasm32-unknown-unknown -Os -w -mbulk-memory -mno-reference-types \
                       -DNDEBUG -D_GNU_SOURCE -DEMSCRIPTEN=1 -DFE_DOWNWARD=0 -DFE_UPWARD=0";

/// The stack comes first, so that an overflow traps and overwrites nothing.
const STACK_BYTES: u32 = 256 << 10;
/// Enough for the layout in `crates/script/guest/memory.h`.
const MEMORY_BYTES: u32 = 27 << 20;

/// Checks that the engine is cached or can be built. Compiles and installs nothing.
pub fn check_prerequisite(toolbox: &Toolbox) -> Result {
    let missing = |tool| format!("The challenges' engine needs a C compiler: install {tool}.");
    ENGINE.prerequisite(toolbox).map(missing).map_or(Ok(()), Err)
}

/// Builds the engine unless it is up to date, and prints its path.
pub fn engine(toolbox: &mut Toolbox) -> Result {
    toolbox.need(&[Tool::EngineCompiler])?;
    println!("{}", code_files::provide(toolbox, &ENGINE)?.display());
    Ok(())
}

/// Writes the engine to `output`, using the empty folder `work`. Returns its license notices.
fn build(toolbox: &mut Toolbox, work: &Path, output: &Path) -> Result<String> {
    let compiler = Compiler::find_or_install(toolbox)?;
    let shell = &toolbox.shell;
    let sys = quickjs_crate(shell)?;
    report("Compiling the JavaScript engine for the challenges.");
    let guest = shell.root().join(GUEST);
    let mut scripts = String::new();
    for name in SCRIPTS {
        let script = fs::read_to_string(guest.join(name)).map_err(io_error(&guest))?;
        scripts += &(without_comments(&script) + "\0");
    }
    fs::write(work.join("scripts.inc"), c_bytes(&scripts)).map_err(io_error(work))?;

    let mut compile = compiler.command(shell);
    compile.args(C_FLAGS.split_whitespace()).current_dir(work);
    for headers in ["vendor/wasi-libc/include", "wasm-shim/include"] {
        compile.arg("-isystem").arg(sys.join(headers));
    }
    compile.args(["-I.", "-I"]).arg(sys.join("quickjs")).arg("-c").arg(guest.join("engine.c"));
    let others = ["quickjs/libregexp.c", "quickjs/libunicode.c", "quickjs/dtoa.c"];
    shell::run(compile.args(others.map(|file| sys.join(file))).arg(sys.join("wasm-shim/shim.c")))?;

    let options = format!(
        "-flavor wasm --no-entry --stack-first -z stack-size={STACK_BYTES} --strip-all \
         --initial-memory={MEMORY_BYTES} --max-memory={MEMORY_BYTES} --compress-relocations \
         -o linked.wasm engine.o libregexp.o libunicode.o dtoa.o shim.o"
    );
    let mut link = shell.command(&linker(shell)?.to_string_lossy(), options.split_whitespace());
    shell::run(link.arg(sys.join("vendor/wasi-libc/lib/libc.a")).current_dir(work))?;

    let mut meter = shell.cargo("run --profile tool --package meter --");
    shell::run(meter.arg(work.join("linked.wasm")).arg(output).arg(STACK_BYTES.to_string()))?;
    notices(shell, &sys)
}

/// Returns the license notices of the code that comes from the crate in the folder `sys`.
fn notices(shell: &Shell, sys: &Path) -> Result<String> {
    let mut unicode = Notice::read("Unicode data", &sys.join("quickjs/libunicode-table.h"))?;
    let comment = unicode.text.split("/*").find(|it| it.contains("PERMISSION NOTICE"));
    let comment = comment.and_then(|it| it.split("*/").next());
    unicode.text = comment.ok_or("QuickJS's Unicode tables have no license notice.")?.to_owned();
    // The crate has wasi-libc as a binary, without its license files.
    let libc = shell.root().join("xtask/quickjs/wasi-libc-notices.txt");
    Ok(licenses::render(&[
        Notice::read("QuickJS", &sys.join("quickjs/LICENSE"))?,
        unicode,
        Notice::read("wasi-libc, with musl and cloudlibc", &libc)?,
        licenses::mit_notice(shell, "rquickjs-sys", "The authors of rquickjs")?,
    ]))
}

/// Downloads the crate with QuickJS's sources if necessary, and returns its folder.
fn quickjs_crate(shell: &Shell) -> Result<PathBuf> {
    let line = "metadata --format-version=1 --locked --manifest-path xtask/quickjs/Cargo.toml";
    let output = shell::run_for_output(&mut shell.cargo(line))?;
    let metadata: Value = serde_json::from_str(&output).unwrap_or_default();
    let mut packages = metadata["packages"].as_array().into_iter().flatten();
    let package = packages.find(|package| package["name"] == "rquickjs-sys");
    let folder = package.and_then(|it| Path::new(it["manifest_path"].as_str()?).parent());
    folder.map(Path::to_owned).ok_or_else(|| "Cargo did not download rquickjs-sys.".to_owned())
}

/// Returns Rust's own linker, or else LLVM's. Rust from a Linux distribution has only the latter.
fn linker(shell: &Shell) -> Result<PathBuf> {
    let libraries = shell.try_output("rustc", &["--print", "target-libdir"]).unwrap_or_default();
    let name = format!("bin/rust-lld{}", std::env::consts::EXE_SUFFIX);
    let own = Path::new(libraries.trim()).with_file_name(name);
    let found = Some(own).filter(|file| file.is_file()).or_else(|| shell.which("lld"));
    found.ok_or_else(|| "Neither rust-lld nor lld is installed.".to_owned())
}

/// Drops indentation, and comments that have their own lines. The scripts are part of the engine's
/// download.
fn without_comments(script: &str) -> String {
    let is_code = |line: &&str| !["//", "/*", "*"].iter().any(|start| line.starts_with(start));
    script.lines().map(str::trim).filter(is_code).collect::<Vec<_>>().join("\n")
}

/// Returns the elements of a C array that holds `text` and a final zero.
fn c_bytes(text: &str) -> String {
    text.bytes().map(|byte| format!("{},", byte.cast_signed())).chain(["0".to_owned()]).collect()
}

#[cfg(test)]
mod tests {
    use super::ENGINE;

    #[test]
    fn the_native_loader_checks_the_same_file_against_the_same_sources() {
        let loader = include_str!("../../crates/script/src/native.rs");
        assert!(loader.contains(&format!("{:?}", ENGINE.name)));
        let packed = |text: &str| text.split_whitespace().collect::<String>().replace(",]", "]");
        assert!(packed(loader).contains(&packed(&format!("{:?}", ENGINE.sources))));
    }
}
