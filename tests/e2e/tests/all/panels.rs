//! Opens the panels beside the run.

use e2e::Page;

/// Opens the `settings`, `guarantees`, `inspect` or `measure` panel, unless it is already open.
pub fn open(page: &Page, name: &str) {
    let button = format!("[data-test=panel-{name}]");
    page.wait_for(&button);
    if page.attr(&button, "aria-expanded").as_deref() != Some("true") {
        page.click(&button);
    }
    page.wait_for(&format!("{button}[aria-expanded=true]"));
}
