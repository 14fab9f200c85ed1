//! A WebDriver process and its browser session. Both end on drop.
//!
//! `chromium.rs`, `firefox.rs` and `webkit.rs` have each browser's startup, device emulation and
//! console errors.

use std::cell::{Cell, RefCell};
use std::env;
use std::ffi::OsString;
use std::fs;
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::thread;
use std::time::Duration;

use fantoccini::actions::{InputSource, MouseActions, PointerAction};
use fantoccini::error::CmdError;
use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::{chromium, firefox, webkit};

/// The browsers' options, shared with the wasm tests.
const WEBDRIVER_JSON: &str = include_str!("../../../webdriver.json");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    Chromium,
    Firefox,
    WebKit,
}

impl Browser {
    /// Returns the browser that E2E_BROWSER names. The default is Chromium.
    pub fn from_env() -> Result<Self, String> {
        match env::var("E2E_BROWSER").as_deref() {
            Err(_) | Ok("chromium") => Ok(Self::Chromium),
            Ok("firefox") => Ok(Self::Firefox),
            Ok("webkit") => Ok(Self::WebKit),
            Ok(other) => Err(format!("E2E_BROWSER is `{other}`, not chromium, firefox or webkit.")),
        }
    }

    /// Returns the environment variable that can name the driver, its executable, and a hint for
    /// when it is missing.
    fn program(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Chromium => (
                "CHROMEDRIVER",
                "chromedriver",
                "install chromium and chromium-driver in the same version, or set CHROME and \
                 CHROMEDRIVER",
            ),
            Self::Firefox => (
                "GECKODRIVER",
                "geckodriver",
                "run `cargo xtask test e2e-firefox`, which installs what is missing, or set \
                 FIREFOX and GECKODRIVER",
            ),
            Self::WebKit => (
                "WEBKITDRIVER",
                "WebKitWebDriver",
                "install xvfb, and webkit2gtk-driver or webkitgtk-webdriver",
            ),
        }
    }

    fn driver_path(self) -> OsString {
        let (variable, name, _) = self.program();
        env::var_os(variable).unwrap_or_else(|| name.into())
    }

    fn start_error(self, error: &io::Error) -> String {
        let path = self.driver_path();
        format!("`{}` cannot be started ({error}): {}.", path.display(), self.program().2)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColorScheme {
    Light,
    Dark,
}

/// The device that the browser emulates.
#[derive(Clone, Debug, PartialEq)]
pub struct Device {
    /// The viewport in CSS pixels. `None` keeps the initial window size.
    pub size: Option<(u32, u32)>,
    /// Device pixels in a CSS pixel.
    pub scale: f64,
    /// `screen` or `print`.
    pub medium: &'static str,
    /// Media features and their values, such as (`prefers-reduced-motion`, `reduce`).
    pub features: Vec<(String, String)>,
}

impl Device {
    /// Sets one media feature and keeps the others.
    pub fn set_feature(&mut self, name: &str, value: &str) {
        self.features.retain(|(other, _)| other != name);
        self.features.push((name.to_owned(), value.to_owned()));
    }
}

static IS_STOCK: AtomicBool = AtomicBool::new(false);

/// Makes all browsers that start later manage their processes and caches as they do for users.
/// Benchmarks need that. Tests reuse processes and tabs instead, which takes far less CPU time.
pub fn use_stock_browsers() {
    IS_STOCK.store(true, Ordering::Relaxed);
}

pub fn is_stock() -> bool {
    IS_STOCK.load(Ordering::Relaxed)
}

const DEFAULT_DEVICE: Device =
    Device { size: None, scale: 1.0, medium: "screen", features: Vec::new() };

/// Maximum number of attempts to start a driver.
const START_ATTEMPTS: u32 = 3;

pub struct Driver {
    pub browser: Browser,
    process: Child,
    profile: PathBuf,
    runtime: Runtime,
    client: Option<Client>,
    device: RefCell<Device>,
    is_tab_retired: Cell<bool>,
}

impl Driver {
    pub fn start(browser: Browser) -> Result<Self, String> {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .map_err(|error| format!("The asynchronous runtime does not start: {error}."))?;
        let profile = new_profile_folder()?;
        let started = match browser {
            Browser::Chromium | Browser::Firefox => spawn_with_retries(browser, &profile),
            Browser::WebKit => webkit::spawn(&browser.driver_path(), &profile)
                .map_err(|error| browser.start_error(&error)),
        };
        let (process, port) = started.inspect_err(|_| drop(fs::remove_dir_all(&profile)))?;
        let device = RefCell::new(DEFAULT_DEVICE);
        let is_tab_retired = Cell::new(false);
        // From here on, dropping the value cleans up.
        let mut driver =
            Self { browser, process, profile, runtime, client: None, device, is_tab_retired };
        driver.client = Some(driver.open_session(port)?);
        if browser == Browser::Firefox {
            firefox::record_console(&driver).map_err(error_summary)?;
        }
        Ok(driver)
    }

    fn open_session(&self, port: u16) -> Result<Client, String> {
        let mut capabilities: Capabilities = serde_json::from_str(WEBDRIVER_JSON)
            .map_err(|error| format!("webdriver.json is not valid: {error}."))?;
        match self.browser {
            Browser::Chromium => chromium::add_capabilities(&mut capabilities, &self.profile),
            Browser::Firefox => firefox::add_capabilities(&mut capabilities),
            Browser::WebKit => webkit::set_capabilities(&mut capabilities),
        }
        // The default of 30 s is too short for axe-core on a busy machine.
        capabilities.insert("timeouts".to_owned(), json!({ "script": 180_000 }));
        let mut builder = ClientBuilder::new(HttpConnector::new());
        builder.capabilities(capabilities);
        let url = format!("http://127.0.0.1:{port}");
        self.runtime.block_on(builder.connect(&url)).map_err(|error| {
            let (error, browser) = (error.to_string().replace('\n', " "), self.browser);
            format!("{browser:?} does not start ({error}): {}.", browser.program().2)
        })
    }

    /// Resets the browser to one blank tab, with no history, no keys held, no emulation and an
    /// empty console.
    pub fn reset(&self) -> Result<(), String> {
        if self.browser == Browser::WebKit {
            return Err("WebKit cannot clear a tab".to_owned());
        }
        self.reset_tabs().map_err(error_summary)?;
        self.emulate(|device| *device = DEFAULT_DEVICE)?;
        self.console_errors().map(drop).map_err(error_summary)
    }

    /// Makes the next `reset` replace the tab, after a change that it could not undo.
    pub fn retire_tab(&self) {
        self.is_tab_retired.set(true);
    }

    /// Keeps the tab if possible, because a new one starts a process with cold caches.
    fn reset_tabs(&self) -> Result<(), CmdError> {
        let client = self.client();
        self.block_on(client.release_actions())?;
        let old = self.block_on(client.windows())?;
        if self.is_tab_retired.take() || old.len() > 1 || is_stock() {
            return self.block_on(async {
                let new = client.new_window(true).await?.handle;
                for tab in old {
                    client.switch_to_window(tab).await?;
                    client.close_window().await?;
                }
                client.switch_to_window(new).await
            });
        }
        self.block_on(client.goto("about:blank"))?;
        // Otherwise the next page would start with whatever is under the pointer hovered.
        let corner = PointerAction::MoveTo { duration: None, x: 0.0, y: 0.0 };
        self.block_on(client.perform_actions(MouseActions::new("mouse".to_owned()).then(corner)))?;
        match self.browser {
            Browser::Chromium => chromium::clear_tab(self),
            Browser::Firefox => firefox::clear_tab(self),
            Browser::WebKit => unreachable!("it is never reset"),
        }
    }

    pub fn client(&self) -> &Client {
        self.client.as_ref().expect("a started driver has a session until it is dropped")
    }

    pub fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    /// Applies `change` to the emulated device.
    pub fn emulate(&self, change: impl FnOnce(&mut Device)) -> Result<(), String> {
        let mut device = self.device.borrow_mut();
        change(&mut device);
        match self.browser {
            Browser::Chromium => chromium::emulate(self, &device),
            Browser::Firefox => firefox::emulate(self, &device),
            Browser::WebKit => webkit::emulate(self, &device),
        }
    }

    /// Prepares for another document. Only Firefox needs to know.
    pub fn announce_leaving(&self) -> Result<(), String> {
        match self.browser {
            Browser::Firefox => firefox::announce_leaving(self).map_err(error_summary),
            Browser::Chromium | Browser::WebKit => Ok(()),
        }
    }

    /// Reapplies the emulation, because Firefox loses part of it when it opens another document.
    /// WebKit loses its error listeners.
    pub fn reapply_emulation(&self) -> Result<(), String> {
        match self.browser {
            Browser::Chromium => Ok(()),
            Browser::Firefox => firefox::emulate(self, &self.device.borrow()),
            Browser::WebKit => webkit::record_console(self).map_err(error_summary),
        }
    }

    /// Returns the console errors since the last call.
    pub fn console_errors(&self) -> Result<Vec<String>, CmdError> {
        match self.browser {
            Browser::Chromium => chromium::console_errors(self),
            Browser::Firefox => firefox::console_errors(self),
            Browser::WebKit => webkit::console_errors(self),
        }
    }

    /// Sends a vendor-specific command that is not in the WebDriver standard.
    pub fn vendor_command(&self, path: &'static str, body: Value) -> Result<Value, CmdError> {
        self.block_on(self.client().issue_cmd(VendorCommand { path, body }))
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Close the session first, because killing only the driver would leave the browser running.
        if let Some(client) = self.client.take() {
            let close =
                async { tokio::time::timeout(Duration::from_secs(10), client.close()).await };
            let _ = self.runtime.block_on(close);
        }
        // WebKit's script ends its processes when `wait` closes its stdin.
        if self.browser != Browser::WebKit {
            let _ = self.process.kill();
        }
        let _ = self.process.wait();
        let _ = fs::remove_dir_all(&self.profile);
    }
}

/// Returns the first line of the driver's message. The rest is the driver's stack trace.
pub fn error_summary(error: CmdError) -> String {
    let text = error.to_string();
    text.lines().next().unwrap_or_default().to_owned()
}

fn spawn(browser: Browser, profile: &Path) -> Result<(Child, BufReader<ChildStdout>), String> {
    let name = browser.program().1;
    let mut command = Command::new(browser.driver_path());
    command.arg("--port=0");
    if browser == Browser::Firefox {
        command.args(firefox::DRIVER_ARGS).arg("--profile-root").arg(profile);
    }
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut process = command.spawn().map_err(|error| browser.start_error(&error))?;
    let stdout = process.stdout.take().ok_or_else(|| format!("{name} has no output to read."))?;
    Ok((process, BufReader::new(stdout)))
}

/// Starts a driver and returns it with its port. Retries, because on a busy machine about one start
/// in hundreds exits immediately.
fn spawn_with_retries(browser: Browser, profile: &Path) -> Result<(Child, u16), String> {
    for _ in 0..START_ATTEMPTS {
        let (mut process, mut stdout) = spawn(browser, profile)?;
        if let Some(port) = read_port(&mut stdout) {
            // Drain stdout, because a full pipe would block the driver and its browser.
            thread::spawn(move || io::copy(&mut stdout, &mut io::sink()));
            return Ok((process, port));
        }
        let _ = process.wait();
    }
    Err(format!("{} ended {START_ATTEMPTS} times without naming its port.", browser.program().1))
}

/// Reads the port from the driver's output. The driver picks it, so two processes cannot race for
/// the same free port.
fn read_port(stdout: &mut impl BufRead) -> Option<u16> {
    stdout.lines().map_while(Result::ok).find_map(|line| parse_port(&line))
}

fn parse_port(line: &str) -> Option<u16> {
    let chromium = line.split_once("started successfully on port ");
    let firefox = || line.split_once("Listening on 127.0.0.1:");
    chromium.or_else(firefox)?.1.trim_end_matches('.').parse().ok()
}

fn new_profile_folder() -> Result<PathBuf, String> {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let count = COUNT.fetch_add(1, Ordering::Relaxed);
    let name = format!("patternscope-e2e-{}-{count}", std::process::id());
    let folder = env::temp_dir().join(name);
    fs::create_dir_all(&folder)
        .map_err(|error| format!("{} cannot be made: {error}.", folder.display()))?;
    Ok(folder)
}

#[derive(Debug)]
struct VendorCommand {
    path: &'static str,
    body: Value,
}

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(
        &self,
        base_url: &url::Url,
        session_id: Option<&str>,
    ) -> Result<url::Url, url::ParseError> {
        base_url.join(&format!("session/{}/{}", session_id.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _request_url: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.body.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use super::parse_port;

    #[test]
    fn each_driver_announces_its_port() {
        for (line, port) in [
            ("ChromeDriver was started successfully on port 41567.", Some(41567)),
            ("1795368056108\tgeckodriver\tINFO\tListening on 127.0.0.1:46177", Some(46177)),
            ("Starting ChromeDriver on port 0", None),
        ] {
            assert_eq!(parse_port(line), port);
        }
    }
}
