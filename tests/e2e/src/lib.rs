//! End-to-end harness: the built page on a static host, opened in a real browser.
//!
//! A test is a plain function: it opens a [`Page`], acts as a user would, and asserts. Each page
//! has its own server and origin, and a cleared tab, so tests share no state and can run in
//! parallel. E2E_BROWSER selects the browser: `chromium`, `firefox` or `webkit`.

mod axe;
mod chromium;
mod driver;
mod firefox;
mod hosts;
mod idle;
mod input;
mod page;
mod pool;
mod webkit;

use std::env;
use std::path::PathBuf;

pub use driver::{Browser, ColorScheme, use_stock_browsers};
pub use fantoccini::key::Key;
pub use hosts::{Host, StaticServer};
pub use page::Page;

/// The folder of the built page.
pub fn dist_folder() -> PathBuf {
    env::var_os("E2E_DIST").map_or_else(|| workspace().join("dist"), PathBuf::from)
}

/// Returns the workspace root. It is resolved at run time, because a compiled-in path could refer
/// to a clone that no longer exists.
fn workspace() -> PathBuf {
    let package = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from).unwrap_or_default();
    package.ancestors().nth(2).unwrap_or(&package).to_owned()
}
