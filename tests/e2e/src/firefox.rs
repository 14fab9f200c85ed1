//! Firefox-specific code. Firefox has no DevTools protocol, so this uses privileged scripts that
//! geckodriver runs in the browser itself.

use std::env;
use std::path::PathBuf;
use std::thread;
use std::time::{Duration, Instant};

use fantoccini::error::CmdError;
use fantoccini::wd::Capabilities;
use serde_json::{Value, json};

use crate::driver::{Device, Driver, error_summary, is_stock};
use crate::page::TIMEOUT;

/// BiDi is not used, and its fixed port would keep a second driver from starting.
pub const DRIVER_ARGS: [&str; 2] = ["--allow-system-access", "--websocket-port=0"];

const LISTEN: &str = include_str!("firefox/listen.js");
const ERRORS: &str = include_str!("firefox/errors.js");
const LEAVE: &str = "window.leftDocuments.add(gBrowser.selectedBrowser.innerWindowID)";
const CLEAR: &str = "const browser = gBrowser.selectedBrowser;
    browser.purgeSessionHistory();
    for (const name of ['width', 'height']) {
        for (const bound of ['', 'min-', 'max-']) browser.style.removeProperty(bound + name);
    }";
const EMULATE: &str = include_str!("firefox/pretend.js");
/// A script that lists the resources that the current document failed to load.
const NOT_FOUND: &str = "return performance.getEntriesByType('resource')
    .filter((file) => file.responseStatus >= 400)
    .map((file) => `${file.name} - the server answered ${file.responseStatus}`)";

pub fn add_capabilities(all: &mut Capabilities) {
    all.remove("goog:chromeOptions");
    if !is_stock() {
        // Use one content process throughout, and keep no record of the pages that were left.
        let prefs = &mut all["moz:firefoxOptions"]["prefs"];
        prefs["fission.autostart"] = json!(false);
        prefs["dom.ipc.processCount"] = json!(1);
        prefs["dom.ipc.keepProcessesAlive.web"] = json!(1);
        prefs["dom.ipc.processPrelaunch.enabled"] = json!(false);
        prefs["browser.sessionhistory.max_total_viewers"] = json!(0);
        prefs["places.history.enabled"] = json!(false);
    }
    if let Some(browser) = env::var_os("FIREFOX") {
        all["moz:firefoxOptions"]["binary"] = json!(PathBuf::from(browser));
    }
}

/// Starts recording the console.
pub fn record_console(driver: &Driver) -> Result<(), CmdError> {
    privileged(driver, LISTEN, Vec::new()).map(drop)
}

/// Notes that the current document is about to be left, so that its canceled loads are no errors.
pub fn announce_leaving(driver: &Driver) -> Result<(), CmdError> {
    privileged(driver, LEAVE, Vec::new()).map(drop)
}

/// Forgets the tab's history and viewport.
pub fn clear_tab(driver: &Driver) -> Result<(), CmdError> {
    privileged(driver, CLEAR, Vec::new()).map(drop)
}

pub fn emulate(driver: &Driver, device: &Device) -> Result<(), String> {
    let mut prefs = serde_json::Map::new();
    // Firefox stores these features as numeric preferences, where 0 means light or the default.
    for name in ["ui.systemUsesDarkTheme", "ui.prefersReducedMotion"] {
        prefs.insert(name.to_owned(), json!(0));
    }
    for (name, value) in &device.features {
        let (pref, number) = match (name.as_str(), value.as_str()) {
            ("prefers-color-scheme", "dark") => ("ui.systemUsesDarkTheme", 1),
            ("prefers-color-scheme", _) => ("ui.systemUsesDarkTheme", 0),
            ("prefers-reduced-motion", "reduce") => ("ui.prefersReducedMotion", 1),
            ("prefers-reduced-motion", _) => ("ui.prefersReducedMotion", 0),
            _ => return Err(format!("Firefox cannot pretend {name}: {value}")),
        };
        prefs.insert(pref.to_owned(), json!(number));
    }
    let (width, height) = device.size.unzip();
    let args = vec![json!(width), json!(height), json!(device.scale), json!(device.medium)];
    let args = args.into_iter().chain([Value::Object(prefs)]).collect();
    privileged(driver, EMULATE, args).map_err(error_summary)?;
    wait_for_size(driver, device.size)
}

/// Waits for the new size, which the page sees only a few frames later.
fn wait_for_size(driver: &Driver, size: Option<(u32, u32)>) -> Result<(), String> {
    let Some((width, height)) = size else { return Ok(()) };
    let script = "return [innerWidth, innerHeight]";
    let deadline = Instant::now() + TIMEOUT;
    while Instant::now() < deadline {
        let now =
            driver.block_on(driver.client().execute(script, Vec::new())).map_err(error_summary)?;
        if now == json!([width, height]) {
            return Ok(());
        }
        thread::sleep(Duration::from_millis(20));
    }
    Err(format!("Firefox does not become {width} by {height} pixels large"))
}

/// Returns uncaught errors, rejections, missing or blocked scripts, `console.error` output, and the
/// files that the current document failed to load.
pub fn console_errors(driver: &Driver) -> Result<Vec<String>, CmdError> {
    let logged = privileged(driver, ERRORS, Vec::new())?;
    let missing = driver.block_on(driver.client().execute(NOT_FOUND, Vec::new()))?;
    let lines = [logged, missing].into_iter().flat_map(|list| match list {
        Value::Array(lines) => lines,
        _ => Vec::new(),
    });
    Ok(lines.filter_map(|line| line.as_str().map(str::to_owned)).collect())
}

/// Runs a script in the browser's own window instead of the page.
fn privileged(driver: &Driver, script: &str, args: Vec<Value>) -> Result<Value, CmdError> {
    let context = |name: &str| driver.vendor_command("moz/context", json!({ "context": name }));
    context("chrome")?;
    let result = driver.block_on(driver.client().execute(script, args));
    context("content")?;
    result
}
