//! Entry point of the `patternscope` command. The page is a separate program, in `page/`.

/// Empty for wasm32, where Cargo builds this binary along with the browser tests.
#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    patternscope::native::main(std::env::args().skip(1))
}
