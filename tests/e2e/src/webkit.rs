//! WebKitGTK-specific code. Its browser has no headless mode, so each driver gets a virtual
//! display. It always asks for reduced motion, and emulates only a window's size.
//!
//! The driver has no console. Listeners collect the errors of the current document once it has
//! loaded, and an earlier crash shows as the page's own dialog.

use std::ffi::OsStr;
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use fantoccini::error::CmdError;
use fantoccini::wd::Capabilities;
use serde_json::Value;

use crate::driver::{Device, Driver, error_summary};
use crate::page::TIMEOUT;

const START: &str = include_str!("webkit/start.sh");
const LISTEN: &str = "if (window.e2eErrors) return;
    window.e2eErrors = [];
    const keep = (...words) => e2eErrors.push(words.join(' '));
    addEventListener('error', (event) => keep(event.message ?? event.target.outerHTML), true);
    addEventListener('unhandledrejection', (event) => keep(event.reason));
    addEventListener('securitypolicyviolation', (event) => keep(event.violatedDirective));
    console.error = keep";
const ERRORS: &str = "const crashes = [...document.querySelectorAll('.breakdown')];
    return e2eErrors.splice(0).concat(crashes.map((dialog) => dialog.textContent))";

/// Height of the browser's toolbar, in pixels.
const TOOLBAR: u32 = 38;

const ENVIRONMENT: [(&str, &str); 5] = [
    ("GDK_BACKEND", "x11"),
    // GTK would start a session bus and its services, which outlive the browser.
    ("DBUS_SESSION_BUS_ADDRESS", "disabled:"),
    ("GSETTINGS_BACKEND", "memory"),
    ("NO_AT_BRIDGE", "1"),
    // Without a GPU, compositing takes most of the time. The price is that the driver sometimes
    // takes no screenshot of a page at rest.
    ("WEBKIT_DISABLE_COMPOSITING_MODE", "1"),
];
const HOMES: [&str; 4] = ["HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"];

/// Starts the driver, and returns it with its port. Closing its stdin ends the driver, the browser
/// and the display, so they also end if this process is killed.
pub fn spawn(program: &OsStr, profile: &Path) -> io::Result<(Child, u16)> {
    let settings = profile.join("gtk-3.0");
    fs::create_dir_all(&settings)?;
    fs::write(settings.join("settings.ini"), "[Settings]\ngtk-enable-animations=false\n")?;
    // This driver does not name a port that it has picked itself.
    let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
    let mut command = shell_in_own_group()?;
    command.args(["-c", START, "sh"]).arg(program);
    command.arg("--host=127.0.0.1").arg(format!("--port={}", address.port()));
    command.envs(ENVIRONMENT).envs(HOMES.map(|name| (name, profile)));
    let mut process = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn()?;
    let deadline = Instant::now() + TIMEOUT;
    while TcpStream::connect(address).is_err() {
        if process.try_wait()?.is_some() || Instant::now() > deadline {
            process.wait()?;
            return Err(io::Error::other("it did not open its port"));
        }
        thread::sleep(Duration::from_millis(50));
    }
    Ok((process, address.port()))
}

#[cfg(unix)]
fn shell_in_own_group() -> io::Result<Command> {
    use std::os::unix::process::CommandExt;

    let mut command = Command::new("sh");
    command.process_group(0);
    Ok(command)
}

#[cfg(not(unix))]
fn shell_in_own_group() -> io::Result<Command> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Removes the other browsers' options. The driver knows where its own browser is.
pub fn set_capabilities(all: &mut Capabilities) {
    all.retain(|name, _| !name.contains(':'));
}

pub fn emulate(driver: &Driver, device: &Device) -> Result<(), String> {
    let has_features = device.features.iter().any(|(_, value)| value != "reduce");
    if has_features || device.scale != 1.0 || device.medium != "screen" {
        return Err(format!("WebKit cannot emulate {device:?}"));
    }
    let Some((width, height)) = device.size else { return Ok(()) };
    driver.block_on(driver.client().set_window_size(width, height + TOOLBAR)).map_err(error_summary)
}

/// Starts recording the errors of the current document.
pub fn record_console(driver: &Driver) -> Result<(), CmdError> {
    driver.block_on(driver.client().execute(LISTEN, Vec::new())).map(drop)
}

pub fn console_errors(driver: &Driver) -> Result<Vec<String>, CmdError> {
    let errors = driver.block_on(driver.client().execute(ERRORS, Vec::new()))?;
    let lines = errors.as_array().into_iter().flatten();
    Ok(lines.filter_map(Value::as_str).map(str::to_owned).collect())
}
