//! User actions on the page, as blocking calls that wait for the page and fail with a clear
//! message.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::{Client, Locator};
use serde_json::{Value, json};

use crate::chromium;
use crate::driver::{Browser, ColorScheme, error_summary};
use crate::hosts::{Host, StaticServer};
use crate::idle::FRAMES;
use crate::pool::PooledDriver;

/// Timeout for every wait. Only a failing test waits this long, so the limit allows for a machine
/// that is many times slower than usual.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(90);
const DESKTOP: (u32, u32) = (1440, 900);
const MOTION: &str = "prefers-reduced-motion";
/// The pause between two checks of a condition. It doubles from the first to the second value.
const POLL: [Duration; 2] = [Duration::from_millis(20), Duration::from_millis(80)];

/// A script that renames the current document if a URL differs from its own only in the fragment,
/// which would not reload the page. Returns `false` inside a frame, where it cannot do so.
const MAKE_WAY: &str = "
    if (window != top) return false;
    if (location.href.split('#')[0] == arguments[0].split('#')[0]) {
        History.prototype.replaceState.call(history, null, '', '?left');
    }
    return true";

/// A script that returns the center of `element` as `point`, if a click there would hit it.
const AIM: &str = "
    const box = element.getClientRects()[0] ?? new DOMRect(-1, -1);
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2].map(Math.floor);
    const isHit = window == top && element.contains(document.elementFromPoint(x, y));
    return { point: isHit ? { x, y } : null, isGroup: element instanceof SVGGElement }";

/// The page, in a browser that no other test is using.
///
/// Calls that take a CSS selector wait for a matching element and use the first one. Calls that
/// read or act first wait until the page has rendered all earlier input. A failed call panics with
/// a message that names what it was waiting for. Any failing test leaves a screenshot in
/// `target/e2e-failures/`.
pub struct Page {
    driver: PooledDriver,
    server: StaticServer,
}

impl Page {
    /// Opens a link into the page, such as `#/quorum?at=17`, in a viewport of 1440 by 900 pixels.
    ///
    /// To save time, the browser asks for reduced motion and the page starts no service worker.
    /// Tests of motion use [`Page::open_animated`], and tests of offline use [`Page::start`].
    #[track_caller]
    pub fn open(link: &str) -> Self {
        Self::open_sized(link, DESKTOP.0, DESKTOP.1)
    }

    /// Opens a link in a viewport of the given size.
    #[track_caller]
    pub fn open_sized(link: &str, width: u32, height: u32) -> Self {
        Self::open_as(link, (width, height), "reduce")
    }

    /// Like [`Page::open`], but with the page's animations.
    #[track_caller]
    pub fn open_animated(link: &str) -> Self {
        Self::open_animated_sized(link, DESKTOP.0, DESKTOP.1)
    }

    /// Like [`Page::open_sized`], but with the page's animations.
    #[track_caller]
    pub fn open_animated_sized(link: &str, width: u32, height: u32) -> Self {
        Self::open_as(link, (width, height), "no-preference")
    }

    #[track_caller]
    fn open_as(link: &str, size: (u32, u32), motion: &str) -> Self {
        let page = Self::start_as(Host::OnlineOnly, crate::dist_folder());
        let page = unwrap_or_fail("start", page);
        let result = page.driver.emulate(|device| {
            device.size = Some(size);
            device.set_feature(MOTION, motion);
        });
        unwrap_or_fail("emulate a device", result);
        page.visit(link);
        page
    }

    /// Starts a browser without loading the page. The page will have its animations and its
    /// service worker.
    pub fn start() -> Result<Self, String> {
        Self::start_at(crate::dist_folder())
    }

    /// Like `start`, but serves the page from `folder`.
    pub fn start_at(folder: PathBuf) -> Result<Self, String> {
        Self::start_as(Host::Plain, folder)
    }

    /// Like `start_at`, but with another kind of host.
    pub fn start_as(host: Host, folder: PathBuf) -> Result<Self, String> {
        let server = StaticServer::start_as(host, folder)?;
        Ok(Self { driver: PooledDriver::take()?, server })
    }

    /// Returns the browser that shows the page.
    pub fn browser(&self) -> Browser {
        self.driver.browser
    }

    /// Loads the page from scratch at this link.
    #[track_caller]
    pub fn visit(&self, link: &str) {
        self.visit_url(&(self.server.url() + link));
    }

    /// Loads an absolute URL, for tests that run their own server.
    #[track_caller]
    pub fn visit_url(&self, url: &str) {
        unwrap_or_fail("announce the visit", self.driver.announce_leaving());
        self.once("leave the page", async |client| {
            match client.execute(MAKE_WAY, vec![json!(url)]).await {
                Ok(Value::Bool(true)) => Ok(()),
                _ => client.goto("about:blank").await,
            }
        });
        self.once(&format!("open `{url}`"), async |client| client.goto(url).await);
        self.reapply_emulation();
        self.wait_loaded();
    }

    /// Opens `link` in a second tab, in which `act` takes place. Then closes that tab.
    #[track_caller]
    pub fn in_new_tab(&self, link: &str, act: impl FnOnce()) {
        let first = self.once("find the tab", async |client| client.window().await);
        self.open_tab();
        self.visit(link);
        act();
        self.once("close the tab", async |client| {
            client.close_window().await?;
            client.switch_to_window(first.clone()).await
        });
    }

    /// Closes the tab without a question, and opens `link` in a new one.
    #[track_caller]
    pub fn replace_tab(&self, link: &str) {
        let old = self.once("find the tab", async |client| client.window().await);
        self.open_tab();
        self.once("close the tab", async |client| {
            let new = client.window().await?;
            client.switch_to_window(old.clone()).await?;
            client.close_window().await?;
            client.switch_to_window(new).await
        });
        self.visit(link);
    }

    #[track_caller]
    fn open_tab(&self) {
        self.wait_idle();
        self.once("open a tab", async |client| {
            client.switch_to_window(client.new_window(true).await?.handle).await
        });
        unwrap_or_fail("be the same device in the new tab", self.driver.emulate(|_| ()));
    }

    /// Directs all later calls to the first frame in the page.
    #[track_caller]
    pub fn enter_frame(&self) {
        self.once("enter a frame", async |client| client.enter_frame(0).await);
    }

    #[track_caller]
    pub fn reload(&self) {
        unwrap_or_fail("announce the reload", self.driver.announce_leaving());
        self.once("reload the page", async |client| client.refresh().await);
        self.reapply_emulation();
        self.wait_loaded();
    }

    /// Presses the browser's Back button.
    #[track_caller]
    pub fn back(&self) {
        self.wait_idle();
        self.once("go back", async |client| client.back().await);
    }

    /// Presses the browser's Forward button.
    #[track_caller]
    pub fn forward(&self) {
        self.wait_idle();
        self.once("go forward", async |client| client.forward().await);
    }

    /// Returns the URL's fragment, including the `#`.
    #[track_caller]
    pub fn link(&self) -> String {
        let hash = self.exec("return location.hash");
        hash.as_str().unwrap_or_default().to_owned()
    }

    #[track_caller]
    pub fn wait_for(&self, css: &str) {
        self.eventually(&format!("find `{css}`"), async |client| find(client, css).await.map(drop));
    }

    #[track_caller]
    pub fn wait_gone(&self, css: &str) {
        self.wait_idle_until(
            &format!("`{css}` gone"),
            &format!("!document.querySelector({css:?})"),
        );
    }

    /// Waits until the element's visible text contains `expected`.
    #[track_caller]
    pub fn wait_text(&self, css: &str, expected: &str) {
        self.wait_idle();
        let goal = format!("see \"{expected}\" in `{css}`");
        self.eventually(&goal, async |client| {
            let text = find(client, css).await?.text().await.map_err(error_summary)?;
            if text.contains(expected) { Ok(()) } else { Err(format!("it says \"{text}\"")) }
        });
    }

    /// Waits until the playback controls show `event` as the current event.
    #[track_caller]
    pub fn wait_event(&self, event: u32) {
        self.wait_idle();
        self.eventually(&format!("be at event {event}"), async |client| {
            let position = find(client, "[data-test=position]").await?;
            let text = position.html(true).await.map_err(error_summary)?;
            let shown = text.split(|c: char| !c.is_ascii_digit()).find_map(|it| it.parse().ok());
            if shown == Some(event) { Ok(()) } else { Err(format!("it says \"{text}\"")) }
        });
    }

    /// Waits until a JavaScript expression is truthy. `goal` describes it in the failure message.
    #[track_caller]
    pub fn wait_until(&self, goal: &str, expression: &str) {
        let script = format!("return Boolean({expression})");
        self.eventually(&format!("see {goal}"), async |client| {
            let value = client.execute(&script, Vec::new()).await.map_err(error_summary)?;
            if value == json!(true) { Ok(()) } else { Err("it did not come true".to_owned()) }
        });
    }

    /// Waits until the page is idle, and then until `expression` is truthy.
    #[track_caller]
    fn wait_idle_until(&self, goal: &str, expression: &str) {
        if self.exec(&format!("return Boolean({expression})")) != true {
            self.wait_until(goal, expression);
        }
    }

    /// Returns the element's visible text.
    #[track_caller]
    pub fn text(&self, css: &str) -> String {
        self.with_element(&format!("read `{css}`"), css, async |element| element.text().await)
    }

    #[track_caller]
    pub fn attr(&self, css: &str, name: &str) -> Option<String> {
        let goal = format!("read the attribute {name} of `{css}`");
        self.with_element(&goal, css, async |element| element.attr(name).await)
    }

    /// Returns a DOM property such as `value` or `checked`. Unlike the attribute, it reflects user
    /// input.
    #[track_caller]
    pub fn prop(&self, css: &str, name: &str) -> Option<String> {
        let goal = format!("read the property {name} of `{css}`");
        self.with_element(&goal, css, async |element| element.prop(name).await)
    }

    /// Returns the number of elements that match now.
    #[track_caller]
    pub fn count(&self, css: &str) -> usize {
        let script = format!("return document.querySelectorAll({css:?}).length");
        let count = self.exec_quiet(&format!("count `{css}`"), 0, None, &script);
        count.as_u64().expect("a length is a number") as usize
    }

    /// Waits until exactly `count` elements match. Rendering lags slightly behind a change.
    #[track_caller]
    pub fn wait_count(&self, css: &str, count: usize) {
        let found = format!("document.querySelectorAll({css:?}).length");
        self.wait_idle_until(&format!("{count} of `{css}`"), &format!("{found} == {count}"));
    }

    /// Waits until at least `least` elements match.
    #[track_caller]
    pub fn wait_at_least(&self, css: &str, least: usize) {
        let found = format!("document.querySelectorAll({css:?}).length");
        self.wait_until(&format!("{least} of `{css}`"), &format!("{found} >= {least}"));
    }

    /// Clicks an element as a user would, so a covered or hidden element cannot be clicked.
    #[track_caller]
    pub fn click(&self, css: &str) {
        let goal = format!("click `{css}`");
        let script = format!("const element = document.querySelector({css:?}); {AIM}");
        let aim = self.exec_quiet(&goal, FRAMES, Some(css), &script);
        match self.browser() {
            Browser::Chromium if aim["point"].is_object() => {
                let result = chromium::click(&self.driver, &aim["point"]);
                unwrap_or_fail(&goal, result.map_err(error_summary));
            }
            // Firefox's driver cannot find a click point in an SVG group.
            Browser::Firefox if aim["isGroup"] == true => self.click_group(css),
            // The driver scrolls the element into view, and refuses while something covers it.
            _ => self.eventually(&goal, async |client| {
                find(client, css).await?.click().await.map_err(error_summary)
            }),
        }
    }

    /// Clicks the button, link, tab or label with exactly this text.
    #[track_caller]
    pub fn click_text(&self, text: &str) {
        let quote = if text.contains('\'') { '"' } else { '\'' };
        let path = format!(
            "//*[self::button or self::a or self::label or self::summary or @role]\
             [normalize-space()={quote}{text}{quote}]"
        );
        self.wait_drawn();
        self.eventually(&format!("click the text \"{text}\""), async |client| {
            let element = client.find(Locator::XPath(&path)).await.map_err(error_summary)?;
            element.click().await.map_err(error_summary)
        });
    }

    /// Types into an element.
    #[track_caller]
    pub fn type_keys(&self, css: &str, keys: &str) {
        let goal = format!("type into `{css}`");
        self.with_element(&goal, css, async |element| element.send_keys(keys).await);
    }

    /// Runs JavaScript in the page and returns its result.
    #[track_caller]
    pub fn exec(&self, script: &str) -> Value {
        self.exec_quiet("run JavaScript", 0, None, script)
    }

    /// Runs a command of the DevTools protocol, which only Chromium has.
    #[track_caller]
    pub fn cdp(&self, method: &str, params: Value) -> Value {
        assert_eq!(self.browser(), Browser::Chromium, "{method} needs the DevTools protocol");
        self.driver.retire_tab();
        let result = chromium::cdp(&self.driver, method, params).map_err(error_summary);
        unwrap_or_fail(&format!("run {method}"), result)
    }

    /// Sets the viewport in CSS pixels, even below the minimum size of a window.
    #[track_caller]
    pub fn set_viewport(&self, width: u32, height: u32) {
        self.set_zoomed_viewport(width, height, 1.0);
    }

    /// Sets the viewport of a zoomed page. `width` and `height` are the CSS pixels after zooming.
    #[track_caller]
    pub fn set_zoomed_viewport(&self, width: u32, height: u32, zoom: f64) {
        let size = Some((width, height));
        let result = self.driver.emulate(|device| (device.size, device.scale) = (size, zoom));
        unwrap_or_fail(&format!("be {width} by {height} pixels large"), result);
        self.wait_drawn();
    }

    #[track_caller]
    pub fn set_color_scheme(&self, scheme: ColorScheme) {
        let value = match scheme {
            ColorScheme::Light => "light",
            ColorScheme::Dark => "dark",
        };
        self.set_media_feature("prefers-color-scheme", value);
    }

    /// Asks for reduced motion, so that the page skips its animations.
    #[track_caller]
    pub fn reduce_motion(&self) {
        self.set_media_feature(MOTION, "reduce");
    }

    #[track_caller]
    fn set_media_feature(&self, name: &str, value: &str) {
        let result = self.driver.emulate(|device| device.set_feature(name, value));
        unwrap_or_fail(&format!("emulate {name}: {value}"), result);
        self.wait_drawn();
    }

    /// Replaces the media features emulated so far, such as `prefers-reduced-motion`.
    #[track_caller]
    pub fn emulate_media(&self, features: &[(&str, &str)]) {
        let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let features: Vec<_> = features.iter().map(own).collect();
        let result = self.driver.emulate(|device| device.features = features);
        unwrap_or_fail("emulate media features", result);
        self.wait_drawn();
    }

    /// Emulates print media at the current viewport width.
    #[track_caller]
    pub fn emulate_print(&self) {
        unwrap_or_fail("emulate paper", self.driver.emulate(|device| device.medium = "print"));
        self.wait_drawn();
    }

    #[track_caller]
    fn reapply_emulation(&self) {
        unwrap_or_fail("be the same device as before", self.driver.reapply_emulation());
    }

    /// Returns a screenshot of the viewport in PNG format.
    #[track_caller]
    pub fn png(&self) -> Vec<u8> {
        unwrap_or_fail("take a screenshot", self.try_png())
    }

    /// Saves a screenshot of the viewport as a PNG file.
    #[track_caller]
    pub fn screenshot(&self, file: &Path) {
        unwrap_or_fail(&format!("save {}", file.display()), self.try_screenshot(file));
    }

    /// Returns the console errors since the last call. All browsers report exceptions, rejections,
    /// `console.error`, and blocked or missing scripts. Firefox reports other missing files only
    /// for the current document.
    #[track_caller]
    pub fn console_errors(&self) -> Vec<String> {
        unwrap_or_fail("read the console", self.driver.console_errors().map_err(error_summary))
    }

    #[track_caller]
    pub fn assert_no_console_errors(&self) {
        let errors = self.console_errors();
        assert!(errors.is_empty(), "the console shows {errors:#?}");
    }

    fn try_png(&self) -> Result<Vec<u8>, String> {
        let client = self.driver.client();
        // WebKit's driver may never answer, which would hide the failure that is being reported.
        let answer = async { tokio::time::timeout(TIMEOUT, client.screenshot()).await };
        let answer = self.driver.block_on(answer).map_err(|error| error.to_string())?;
        answer.map_err(error_summary)
    }

    fn try_screenshot(&self, file: &Path) -> Result<(), String> {
        let png = self.try_png()?;
        let folder = file.parent().unwrap_or(Path::new("."));
        let saved = fs::create_dir_all(folder).and_then(|()| fs::write(file, png));
        saved.map_err(|error| error.to_string())
    }

    #[track_caller]
    pub(crate) fn with_element<T>(
        &self,
        goal: &str,
        css: &str,
        action: impl AsyncFn(&Element) -> Result<T, CmdError>,
    ) -> T {
        self.wait_idle();
        self.eventually(goal, async |client| {
            action(&find(client, css).await?).await.map_err(error_summary)
        })
    }

    #[track_caller]
    pub(crate) fn once<T>(
        &self,
        goal: &str,
        action: impl AsyncFn(&Client) -> Result<T, CmdError>,
    ) -> T {
        let result = self.driver.block_on(action(self.driver.client())).map_err(error_summary);
        unwrap_or_fail(goal, result)
    }

    /// Retries until the call succeeds, because the page renders asynchronously and replaces
    /// elements.
    #[track_caller]
    pub(crate) fn eventually<T>(
        &self,
        goal: &str,
        action: impl AsyncFn(&Client) -> Result<T, String>,
    ) -> T {
        let deadline = Instant::now() + TIMEOUT;
        let [mut pause, longest] = POLL;
        let result = self.driver.block_on(async {
            loop {
                match action(self.driver.client()).await {
                    Err(_) if Instant::now() < deadline => tokio::time::sleep(pause).await,
                    result => return result,
                }
                pause = longest.min(pause * 2);
            }
        });
        unwrap_or_fail(goal, result.map_err(|error| format!("{error} (waited {TIMEOUT:?})")))
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if thread::panicking() {
            let file = failure_file(self.browser());
            match self.try_screenshot(&file) {
                Ok(()) => eprintln!("the page at that moment: {}", file.display()),
                Err(error) => eprintln!("no screenshot of the failure: {error}"),
            }
        }
    }
}

async fn find(client: &Client, css: &str) -> Result<Element, String> {
    client.find(Locator::Css(css)).await.map_err(error_summary)
}

#[track_caller]
pub(crate) fn unwrap_or_fail<T>(goal: &str, result: Result<T, String>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("could not {goal}: {error}"),
    }
}

/// Returns the path for a failure screenshot. It contains the test's name, which the test harness
/// uses as the thread name.
fn failure_file(browser: Browser) -> PathBuf {
    let thread = thread::current();
    let name = thread.name().unwrap_or("unnamed").replace("::", "-");
    let file = format!("{name}-{browser:?}.png").to_lowercase();
    crate::workspace().join("target/e2e-failures").join(file)
}
