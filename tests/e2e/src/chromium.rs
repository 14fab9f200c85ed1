//! Chromium-specific code, which mostly uses the DevTools protocol.

use std::env;
use std::path::{Path, PathBuf};

use fantoccini::error::CmdError;
use fantoccini::wd::Capabilities;
use serde_json::{Value, json};

use crate::driver::{Device, Driver, error_summary, is_stock};

/// Narrower windows count as phones: overlay scroll bars, and the viewport meta tag applies.
const PHONE_WIDTH: u32 = 700;

/// Features that start a process or rebuild the frame for each navigation, and browser UI that is
/// rendered as web pages. Together they cost more than most tests. Unknown names are ignored.
const COSTLY_FEATURES: [&str; 8] = [
    "BackForwardCache",
    "OptimizationHints",
    "ProactivelySwapBrowsingInstance",
    "RenderDocument",
    "SpareRendererForSitePerProcess",
    "Translate",
    "WebUIOmniboxAimPopup",
    "WebUIOmniboxPopup",
];

/// Chromium logs this when a test leaves unsaved work without a click or a key since the last load.
const UNASKED_LEAVING: &str = "Blocked attempt to show a 'beforeunload' confirmation panel";

pub fn add_capabilities(all: &mut Capabilities, profile: &Path) {
    all.remove("moz:firefoxOptions");
    let options = &mut all["goog:chromeOptions"];
    if let Some(args) = options["args"].as_array_mut() {
        args.push(json!(format!("--user-data-dir={}", profile.display())));
        if !is_stock() {
            args.push(json!(format!("--disable-features={}", COSTLY_FEATURES.join(","))));
        }
    }
    if let Some(browser) = env::var_os("CHROME") {
        options["binary"] = json!(PathBuf::from(browser));
    }
    all.insert("goog:loggingPrefs".to_owned(), json!({ "browser": "SEVERE" }));
}

/// Sends a DevTools protocol command.
pub fn cdp(driver: &Driver, method: &str, params: Value) -> Result<Value, CmdError> {
    driver.vendor_command("goog/cdp/execute", json!({ "cmd": method, "params": params }))
}

/// Forgets the tab's history and viewport.
pub fn clear_tab(driver: &Driver) -> Result<(), CmdError> {
    cdp(driver, "Page.resetNavigationHistory", json!({}))?;
    cdp(driver, "Emulation.clearDeviceMetricsOverride", json!({})).map(drop)
}

/// Clicks at `point`, which has an `x` and a `y`. The driver's click on an element sends the same
/// events, but takes four times as long to find the point.
pub fn click(driver: &Driver, point: &Value) -> Result<(), CmdError> {
    for (kind, button, count) in
        [("mouseMoved", "none", 0), ("mousePressed", "left", 1), ("mouseReleased", "left", 1)]
    {
        let event = json!({ "type": kind, "button": button, "clickCount": count,
            "x": point["x"], "y": point["y"] });
        cdp(driver, "Input.dispatchMouseEvent", event)?;
    }
    Ok(())
}

pub fn emulate(driver: &Driver, device: &Device) -> Result<(), String> {
    let run = |method, params| cdp(driver, method, params).map(drop).map_err(error_summary);
    if let Some((width, height)) = device.size {
        // A zoomed desktop window is narrow too, but is not a phone.
        let mobile = width < PHONE_WIDTH && device.scale == 1.0;
        let size = json!({ "width": width, "height": height,
            "deviceScaleFactor": device.scale, "mobile": mobile });
        run("Emulation.setDeviceMetricsOverride", size)?;
    }
    let feature = |(name, value): &(String, String)| json!({ "name": name, "value": value });
    let features: Vec<_> = device.features.iter().map(feature).collect();
    let media = json!({ "media": device.medium, "features": features });
    run("Emulation.setEmulatedMedia", media)
}

/// Returns the console messages of level SEVERE: exceptions, and blocked or missing files.
pub fn console_errors(driver: &Driver) -> Result<Vec<String>, CmdError> {
    let entries = driver.vendor_command("se/log", json!({ "type": "browser" }))?;
    let message = |entry: &Value| entry["message"].as_str().unwrap_or_default().to_owned();
    let messages = entries.as_array().into_iter().flatten().map(message);
    Ok(messages.filter(|text| !text.contains(UNASKED_LEAVING)).collect())
}
