//! The entry point. In a browser, it calls `page::start`. On native targets, it prints a hint.

#[cfg(target_arch = "wasm32")]
fn main() {
    page::start();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    eprintln!("error: The page needs a browser: `cargo xtask serve` shows it in one.");
    std::process::ExitCode::FAILURE
}
