//! Tests the page on a host that goes offline, is updated or is broken. Also tests the content
//! security policy (CSP).
//!
//! These tests use no browser-specific protocol, so they run in every browser.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs, process};

use e2e::{Browser, Page, StaticServer};
use serde_json::{Value, json};

use crate::panels;

/// A copy of the built page on its own server.
struct Site {
    page: Page,
    host: Option<StaticServer>,
    url: String,
    folder: PathBuf,
}

static COUNT: AtomicU32 = AtomicU32::new(0);

impl Site {
    fn start() -> Site {
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("patternscope-site-{}-{count}", process::id());
        let folder = env::temp_dir().join(name);
        copy(&e2e::dist_folder(), &folder);
        let host = StaticServer::start(folder.clone()).expect("a host");
        let page = Page::start().expect("a browser");
        page.set_viewport(1440, 900);
        page.reduce_motion();
        Site { page, url: host.url(), host: Some(host), folder }
    }

    /// Loads the page from scratch, even if it is already open.
    fn visit(&self, link: &str) {
        let query = format!("?visit={}", COUNT.fetch_add(1, Ordering::Relaxed));
        self.page.exec(&format!("location.href = '{}{query}{link}'", self.url));
        self.page.wait_until("the address", &format!("location.search == '{query}'"));
    }

    /// Reloads until the service worker serves the page.
    fn visit_cached(&self, link: &str) {
        self.visit(link);
        self.page.wait_for("h1");
        self.page.exec("return navigator.serviceWorker.ready.then(() => true)");
        self.visit(link);
        self.page.wait_for("h1");
        self.page.wait_until("a kept page", "navigator.serviceWorker.controller");
    }

    fn wait_event(&self, event: u32) {
        self.page.wait_event(event);
    }

    /// Returns the version that the page declares.
    fn version(&self) -> String {
        let meta = self.page.attr("meta[name=offline]", "content").expect("a sealed page");
        meta.split_once('?').expect("a version").1.to_owned()
    }

    fn change(&self, file: &str, from: &str, to: &str) {
        let path = self.folder.join(file);
        let text = fs::read_to_string(&path).expect("text");
        assert!(text.contains(from), "{file} has no `{from}`");
        // The browser checks for updates at any time, and must not see a half-written file.
        let draft = path.with_extension("draft");
        fs::write(&draft, text.replace(from, to)).expect("a file to write");
        fs::rename(draft, path).expect("a file to replace");
    }

    /// Injects a script that runs before all others.
    fn inject_script(&self, script: &str) {
        fs::write(self.folder.join("first.js"), script).expect("a file to write");
        self.change("index.html", "<script ", "<script src=\"first.js\"></script><script ");
    }

    /// Returns the only file of the build whose name ends with `end`.
    fn file(&self, end: &str) -> PathBuf {
        let mut paths = names(&self.folder).into_iter().filter(|name| name.ends_with(end));
        self.folder.join(paths.next().expect("a file of this kind"))
    }

    /// Fires `visibilitychange`, which triggers an update check, until `expression` is truthy. A
    /// single event would be lost if it came before `offline.js` listens or during an earlier
    /// check.
    #[track_caller]
    fn check_for_update_until(&self, goal: &str, expression: &str) {
        let check = "document.dispatchEvent(new Event('visibilitychange'))";
        self.page.wait_until(goal, &format!("({expression}) || ({check}, false)"));
    }

    fn caches(&self) -> Vec<String> {
        strings(&self.page.exec("return caches.keys()"))
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for name in names(from) {
        fs::copy(from.join(&name), to.join(&name)).expect("a copy");
    }
}

/// Returns the file names of a build, which has no subfolders.
fn names(folder: &Path) -> BTreeSet<String> {
    let entries = fs::read_dir(folder).expect("a built page").map(|entry| entry.expect("a file"));
    entries.map(|entry| entry.file_name().into_string().expect("a plain name")).collect()
}

fn strings(value: &Value) -> Vec<String> {
    let values = value.as_array().expect("a list").iter();
    values.map(|value| value.as_str().expect("a text").to_owned()).collect()
}

#[test]
fn the_second_visit_needs_no_network() {
    let mut site = Site::start();
    site.visit("#/lease");
    site.page.wait_for("[data-test=stage] .node");
    site.page.exec("return navigator.serviceWorker.ready.then(() => true)");
    site.host = None;
    site.visit("#/quorum?n=4&at=5");
    site.wait_event(5);
    site.page.click("[data-test=forward]");
    site.wait_event(6);
    panels::proofs(&site.page);
    site.page.click("[data-test=check-run]");
    site.page.wait_for("[data-test=check] .pinned");
    site.page.click("[data-test=brand]");
    site.page.wait_for("[data-test=catalog]");
    site.page.assert_no_console_errors();
}

#[test]
fn exactly_the_files_of_the_build_are_cached() {
    let site = Site::start();
    site.visit_cached("#/quorum");
    assert_eq!(site.caches().len(), 1);
    let cached = site.page.exec(
        "return caches.keys().then(([name]) => caches.open(name)).then(cache => cache.keys())\
         .then(requests => requests.map(request => request.url))",
    );
    let cached = strings(&cached);
    let name = |url: &String| url.strip_prefix(&site.url).expect("a file of this host").to_owned();
    let mut built = names(&site.folder);
    assert!(built.remove("service-worker.js"), "a worker does not keep itself");
    assert!(built.contains("preview.png") && built.contains("preview-quorum.png"));
    built.retain(|name| !name.starts_with("preview") && !name.starts_with("code-"));
    assert!(built.contains("index.html.br") && built.contains("index.html.gz"));
    built.retain(|name| !name.ends_with(".br") && !name.ends_with(".gz"));
    assert_eq!(cached.iter().map(name).collect::<BTreeSet<_>>(), built);
    assert_eq!(cached.len(), built.len());
    for (file, status) in [("./index.html?a#b", 200), ("icon.svg", 200), ("elsewhere/", 404)] {
        let fetched = site.page.exec(&format!("return fetch('{file}').then(r => r.status)"));
        assert_eq!(fetched, json!(status), "{file}");
    }
}

#[test]
fn a_newer_version_is_offered_and_never_forced() {
    const SNAPSHOT: &str = "return JSON.stringify([performance.timeOrigin, \
        document.querySelector('[data-test=stage]').getBoundingClientRect()])";
    let site = Site::start();
    site.visit_cached("#/quorum?at=5");
    site.wait_event(5);
    site.page.wait_for("[data-test=share]");
    site.page.wait_still("[data-test=stage]");
    let (old, new) = (site.version(), "0123456789abcdef");
    let (snapshot, caches) = (site.page.exec(SNAPSHOT), site.caches());
    site.page.exec("return navigator.serviceWorker.ready.then(r => r.update()).then(() => 0)");
    assert_eq!(site.page.count("[data-test=update]"), 0, "nothing is new yet");

    for file in ["index.html", "service-worker.js"] {
        site.change(file, &old, new);
    }
    site.check_for_update_until("the offer", "document.querySelector('[data-test=update]')");
    site.page.wait_text("[data-test=update]", "A new version is ready.");
    assert_eq!(site.page.exec(SNAPSHOT), snapshot, "nothing moves and nothing is loaded");
    // One step shows two deliveries of the same kind.
    site.page.click("[data-test=forward]");
    site.wait_event(7);
    site.page.wait_until("the address", "location.hash == '#/quorum?at=7'");
    site.page.click("[data-test=update-later]");
    site.page.wait_gone("[data-test=update]");
    assert!(caches.iter().all(|name| site.caches().contains(name)), "the old one still works");

    site.page.reload();
    site.wait_event(7);
    if site.version() == new {
        // Firefox may release the old version between the two page loads. No running page was
        // forced to update.
        assert_eq!(site.page.browser(), Browser::Firefox, "a reload is not a yes");
        assert_eq!(site.page.link(), "#/quorum?at=7");
        return;
    }
    site.page.click("[data-test=update-now]");
    site.page.wait_until("the new version", &format!("document.head.innerHTML.includes('{new}')"));
    site.wait_event(7);
    assert_eq!(site.page.link(), "#/quorum?at=7");
    site.page.wait_until("a kept page", "navigator.serviceWorker.controller");
    assert!(site.caches().iter().all(|name| name.ends_with(new)), "the old one is forgotten");
    assert_eq!(site.page.count("[data-test=update]"), 0);
    site.page.assert_no_console_errors();
}

const CHALLENGE: &str = "#/write?challenge=charge-once";

/// Publishes a version in which the challenges' engine has another hash.
fn deploy_another_engine(site: &Site) {
    let url = site.page.attr("meta[name=code-engine]", "content").expect("an engine");
    let (old, new) = (url.trim_start_matches("./"), "code-engine-0.wasm");
    fs::rename(site.folder.join(old), site.folder.join(new)).expect("a file to move");
    let version = site.version();
    for file in ["index.html", "service-worker.js"] {
        site.change(file, old, new);
        site.change(file, &version, "0123456789abcdef");
    }
}

#[test]
fn a_challenge_works_offline_after_an_update_of_its_engine() {
    let mut site = Site::start();
    site.visit_cached(CHALLENGE);
    site.page.exec(
        "const kept = () => caches.match(patternscope.codeEngine, { ignoreVary: true })
           .then(found => found ? window.isKept = true : setTimeout(kept, 50));
         kept();",
    );
    site.page.wait_until("the engine is kept", "window.isKept");
    deploy_another_engine(&site);
    site.check_for_update_until("the offer", "document.querySelector('[data-test=update]')");
    site.host = None;
    site.page.click("[data-test=update-now]");
    site.page.wait_until("the new version", "document.head.innerHTML.includes('code-engine-0.')");
    site.page.wait_for("[data-test=test]");
    assert_eq!(site.page.count("[data-test=no-engine]"), 0);
}

#[test]
fn the_update_is_offered_if_the_engine_of_the_challenges_is_gone() {
    let site = Site::start();
    site.visit_cached("#/quorum");
    deploy_another_engine(&site);
    site.check_for_update_until("the offer", "document.querySelector('[data-test=update]')");
    site.page.wait_text("[data-test=update]", "A new version is ready.");
    let shift = site.page.exec(
        "const later = document.querySelector('[data-test=update-later]');
         const withText = later.getBoundingClientRect().x;
         document.querySelector('[data-test=update] p').textContent = '';
         return Math.round(Math.abs(later.getBoundingClientRect().x - withText))",
    );
    assert_eq!(shift, json!(0), "the buttons are in their places before the text arrives");
    site.page.click("[data-test=update-later]");
    site.page.wait_gone("[data-test=update]");
    site.page.exec(&format!("location.hash = '{CHALLENGE}'"));
    site.page.wait_for("[data-test=no-engine]");
    site.page.wait_for("[data-test=update]");
}

#[test]
fn a_half_uploaded_version_is_not_cached() {
    let site = Site::start();
    site.visit_cached("#/quorum");
    let (old, caches) = (site.version(), site.caches());
    site.page.exec(
        "return navigator.serviceWorker.ready.then(ours => ours.addEventListener('updatefound', \
         () => { window.next ??= ours.installing }))",
    );
    site.change("service-worker.js", &old, "0123456789abcdef");
    site.check_for_update_until("the new worker", "window.next");
    site.page.wait_until("it rejected", "next.state == 'redundant'");
    assert_eq!(site.caches(), caches);
    assert_eq!(site.page.count("[data-test=update]"), 0);
}

#[test]
fn the_page_makes_no_third_party_request_and_violates_no_csp_rule() {
    let site = Site::start();
    site.inject_script(
        "window.refused = []; \
         addEventListener('securitypolicyviolation', e => refused.push(e.effectiveDirective))",
    );
    site.visit("#/");
    site.page.wait_for("[data-test=catalog]");
    site.page.click("[data-test=theme]");
    site.page.click("[data-test=scenario-vector-clock]");
    site.page.click("[data-test=play]");
    site.page.wait_for("[data-test=beat-text]");
    site.page.exec("return navigator.serviceWorker.ready.then(() => true)");
    let requests =
        "return performance.getEntries().map(e => e.name).filter(n => n.includes('://'))";
    let requests = strings(&site.page.exec(requests));
    assert!(requests.len() >= 5, "{requests:?}");
    assert!(requests.iter().all(|name| name.starts_with(&site.url)), "{requests:?}");
    assert_eq!(site.page.exec("return refused"), json!([]));
}

#[test]
fn the_csp_blocks_inline_and_third_party_content() {
    let site = Site::start();
    site.visit("#/");
    site.page.wait_for("[data-test=catalog]");
    site.page.exec(
        "window.refused = []; \
         addEventListener('securitypolicyviolation', e => refused.push(e.effectiveDirective))",
    );
    let add = |name: &str, property: &str, value: &str| {
        format!(
            "const e = document.createElement('{name}'); e.{property} = '{value}'; \
             document.body.append(e)"
        )
    };
    for (directive, attempt) in [
        ("script-src-elem", add("script", "textContent", "window.theirs = true")),
        ("script-src-elem", add("script", "src", "http://127.0.0.1:9/theirs.js")),
        // The browser may evaluate the handler lazily.
        (
            "script-src-attr",
            "const e = document.createElement('i'); e.setAttribute('onclick', 'theirs = true'); \
             document.body.append(e); e.click()"
                .to_owned(),
        ),
        ("style-src-elem", add("style", "textContent", "body { display: none }")),
        ("img-src", add("img", "src", "http://127.0.0.1:9/theirs.png")),
        ("connect-src", "fetch('http://127.0.0.1:9/').catch(() => {})".to_owned()),
    ] {
        site.page.exec(&format!("refused.length = 0; {attempt}"));
        site.page.wait_until(&format!("{attempt} refused"), "refused.length");
        let refused = site.page.exec("return [...new Set(refused)]");
        assert_eq!(refused, json!([directive]), "{attempt}");
    }
    assert_eq!(site.page.exec("return window.theirs ?? null"), json!(null));
}

#[test]
fn the_theme_is_applied_before_the_engine_loads() {
    let site = Site::start();
    site.visit("#/");
    for theme in ["light", "dark"] {
        site.page.click("[data-test=theme]");
        let shown = format!("document.documentElement.dataset.theme == '{theme}'");
        site.page.wait_until(theme, &shown);
    }
    fs::remove_file(site.file("_bg.wasm")).expect("a file to remove");
    site.visit("#/quorum");
    site.page.wait_for("[data-test=failure]");
    assert_eq!(site.page.attr("html", "data-theme").as_deref(), Some("dark"));
}

#[test]
fn a_failed_engine_download_is_reported_and_retried() {
    let site = Site::start();
    let (engine, hidden) = (site.file("_bg.wasm"), site.folder.join("away"));
    fs::rename(&engine, &hidden).expect("a file to move");
    site.visit("#/quorum?at=5");
    site.page.wait_text("[data-test=failure]", "The engine did not arrive");
    let is_loading = "return [...document.querySelectorAll('[data-test=arrival] .waiting')]
        .some((it) => it.getClientRects().length > 0)";
    assert_eq!(site.page.exec(is_loading), json!(false));
    let registered = "return navigator.serviceWorker.getRegistrations().then(all => all.length)";
    assert_eq!(site.page.exec(registered), json!(0), "a broken page is not kept");
    fs::rename(&hidden, &engine).expect("a file to move");
    site.page.click("[data-test=failure] button");
    site.wait_event(5);
}

#[test]
fn a_corrupt_engine_is_reported() {
    let site = Site::start();
    fs::write(site.file("_bg.wasm"), "no engine").expect("a file to write");
    site.visit("#/quorum");
    site.page.wait_text("[data-test=failure]", "The engine does not start");
}

#[test]
fn missing_webassembly_support_is_reported() {
    let site = Site::start();
    site.inject_script("delete window.WebAssembly");
    site.visit("#/");
    site.page.wait_text("[data-test=catalog]", "Vector clocks");
    site.page.click("[data-test=scenario-vector-clock]");
    site.page.wait_text("[data-test=failure]", "WebAssembly is switched off");
}

#[test]
fn the_page_can_be_installed() {
    let site = Site::start();
    site.visit("#/");
    let manifest = site.page.attr("link[rel=manifest]", "href").expect("a manifest");
    let manifest = site.page.exec(&format!("return fetch('{manifest}').then(r => r.json())"));
    for field in ["name", "short_name", "description", "theme_color", "background_color"] {
        assert!(manifest[field].is_string(), "{field}");
    }
    let icons = manifest["icons"].as_array().expect("icons");
    let links = strings(&site.page.exec(
        "return [...document.querySelectorAll('link[rel*=icon]')].map(l => l.getAttribute('href'))",
    ));
    assert!(links.len() >= 2);
    let links = links.into_iter().map(|link| (link, "any".to_owned()));
    let text = |icon: &Value, field: &str| icon[field].as_str().expect("a text").to_owned();
    let icons = icons.iter().map(|icon| (text(icon, "src"), text(icon, "sizes")));
    for (icon, sizes) in icons.chain(links) {
        let size = site.page.exec(&format!(
            "const i = new Image(); i.src = '{icon}'; \
             return i.decode().then(() => i.naturalWidth + 'x' + i.naturalHeight, () => 'none')"
        ));
        let size = size.as_str().expect("a size").to_owned();
        assert!(size == sizes || (sizes == "any" && size != "none"), "{icon}: {size}");
    }
}

/// Replaces the site with a bare page, as if another program had taken over the port. `worker` is
/// its answer to a request for the service worker.
fn replace_site(site: &Site, worker: Option<&str>) {
    fs::write(site.folder.join("index.html"), "<h1 id=edit>The latest edit</h1>").expect("a page");
    let path = site.folder.join("service-worker.js");
    worker.map_or_else(|| fs::remove_file(&path), |text| fs::write(&path, text)).expect("a worker");
}

fn assert_offline_copy_is_gone(site: &Site) {
    site.page.wait_for("#edit");
    let registered = "return navigator.serviceWorker.getRegistrations().then(all => all.length)";
    assert_eq!(site.page.exec(registered), json!(0));
    assert_eq!(site.caches(), [""; 0]);
}

const DEVELOPMENT_WORKER: &str = include_str!("../../../../static/development-worker.js");

#[test]
fn a_development_build_removes_the_offline_copy_of_an_old_release() {
    let site = Site::start();
    // Up to 0.3.0, the worker answered from its cache without asking the server.
    site.change("service-worker.js", "IS_LOCAL = ", "IS_LOCAL = false && ");
    site.visit_cached("#/quorum");
    replace_site(&site, Some(DEVELOPMENT_WORKER));
    site.page.exec("location.reload()");
    assert_offline_copy_is_gone(&site);
    assert!(site.page.link().starts_with("#/quorum"));
}

#[test]
fn the_offline_copy_never_hides_another_local_server() {
    for worker in [Some(DEVELOPMENT_WORKER), Some("<!doctype html>"), None] {
        let site = Site::start();
        site.visit_cached("#/quorum");
        replace_site(&site, worker);
        site.visit("#/quorum");
        assert_offline_copy_is_gone(&site);
    }
}
