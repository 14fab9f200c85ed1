//! Runs wasm-opt on a module, with the options of the release page.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::Command;

use crate::shell::{self, Result, Shell};

/// Arguments for wasm-opt. Inlining into a function's only caller is off, because it doubles the
/// running time and saves nothing after compression. The lowest addresses are the far end of the
/// stack, so additions can be folded into the offsets of loads, which saves 5 KB. `-Oz` is no
/// smaller.
const ARGUMENTS: [&str; 4] =
    ["-O", "--one-caller-inline-max-function-size=0", "--low-memory-unused", "--output"];

const NODE_SHEBANG: &[u8] = b"#!/usr/bin/env node";

/// Optimizes `module` in place.
pub fn optimize(shell: &Shell, module: &Path) -> Result {
    shell::run(command(shell).args(ARGUMENTS).arg(module).arg(module))
}

/// npm's wasm-opt is itself WebAssembly, which Node would optimize anew in every process. That
/// takes longer than it saves, so Node is limited to its baseline compiler.
fn command(shell: &Shell) -> Command {
    match shell.which("wasm-opt").filter(|program| is_node_script(program)) {
        Some(script) => shell.command("node", ["--liftoff-only".as_ref(), script.as_os_str()]),
        None => shell.command("wasm-opt", [""; 0]),
    }
}

fn is_node_script(program: &Path) -> bool {
    let mut start = [0; NODE_SHEBANG.len()];
    let read = File::open(program).and_then(|mut file| file.read_exact(&mut start));
    read.is_ok() && start == NODE_SHEBANG
}

#[cfg(test)]
mod tests {
    use super::{Shell, command};
    use std::fs;

    #[test]
    fn only_the_build_from_npm_is_started_through_node() {
        let folder = std::env::temp_dir().join(format!("wasm-opt-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let shell = Shell::with_only(folder.clone());
        for (content, program) in [
            ("#!/usr/bin/env node\nvar Module;", "node"),
            ("\x7fELF, and then a native program", "wasm-opt"),
            ("#!/bin/sh", "wasm-opt"),
        ] {
            fs::write(folder.join("wasm-opt"), content).unwrap();
            assert_eq!(command(&shell).get_program(), program);
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
