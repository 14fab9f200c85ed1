//! Tests the page while the engine is still loading: prerendered chapter openings, early input, the
//! progress bar and prefetching.
//!
//! These tests use no browser-specific protocol, so they run in every browser.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs, process};

use e2e::{ColorScheme, Key, Page, StaticServer};
use serde_json::Value;

const PICTURE: &str = ".first-paint .scene text";
const NEXT: &str = ".first-paint .steps .next";
const SIZES: [(u32, u32); 3] = [(1440, 790), (1366, 650), (390, 750)];

static COUNT: AtomicU32 = AtomicU32::new(0);

/// A copy of the built page whose wasm downloads stall halfway until they are released.
struct Site {
    page: Page,
    host: StaticServer,
    folder: PathBuf,
}

impl Site {
    fn start() -> Site {
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let folder = env::temp_dir().join(format!("patternscope-held-{}-{count}", process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        for file in fs::read_dir(e2e::dist_folder()).expect("a built page").flatten() {
            fs::copy(file.path(), folder.join(file.file_name())).expect("a copy");
        }
        let index = fs::read_to_string(folder.join("index.html")).expect("a page");
        let index = index.replacen("<script ", "<script src=\"hold.js\"></script><script ", 1);
        let hold = include_str!("first_paint/hold.js");
        // Without `offline.js` there is no service worker, so every visit is a first visit.
        for (name, text) in [("index.html", index.as_str()), ("hold.js", hold), ("offline.js", "")]
        {
            fs::write(folder.join(name), text).expect("a file to write");
        }
        let host = StaticServer::start(folder.clone()).expect("a host");
        let page = Page::start().expect("a browser");
        page.set_viewport(1440, 790);
        Site { page, host, folder }
    }

    /// Loads the page from scratch, without waiting for the engine. `link` may start with
    /// `&save-data`.
    fn visit(&self, link: &str) {
        let query = format!("?visit={}", COUNT.fetch_add(1, Ordering::Relaxed));
        self.page
            .exec(&format!("location.href = {:?}", format!("{}{query}{link}", self.host.url())));
        let is_there = format!("location.search.split('&')[0] == '{query}'");
        self.page
            .wait_until("the page", &format!("{is_there} && document.readyState == 'complete'"));
    }

    fn with_first_paint(link: &str) -> Site {
        let site = Site::start();
        site.visit(link);
        site.page.wait_for(PICTURE);
        site
    }

    fn release(&self) {
        self.page.exec("held.release()");
        self.page.wait_gone(".arrival, .first-paint");
    }

    /// Returns the layout of each chapter at each size.
    fn layouts(&self, chapters: &[String]) -> Vec<(String, Vec<String>)> {
        let mut layouts = Vec::new();
        for link in chapters {
            self.page.exec(&format!("location.hash = {link:?}"));
            self.page.wait_for(&format!(".lab:has(.scene text) [aria-current][href={link:?}]"));
            self.page.wait_gone("[data-moving]");
            for (width, height) in SIZES {
                self.page.set_viewport(width, height);
                layouts.push((
                    format!("{link} at {width}×{height}"),
                    self.eval_strings("held.layout()"),
                ));
            }
        }
        layouts
    }

    fn eval_strings(&self, expression: &str) -> Vec<String> {
        serde_json::from_value(self.page.exec(&format!("return {expression}"))).expect("texts")
    }

    fn wait_requested(&self, part: &str) {
        self.page.wait_until(part, &format!("held.asked.some(url => url.includes('{part}'))"));
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

#[track_caller]
fn assert_same(before: &[String], after: &[String], label: &str) {
    assert_eq!(before.iter().zip(after).find(|(old, new)| old != new), None, "{label}");
    assert_eq!(before.len(), after.len(), "{label}");
}

#[test]
fn the_engine_takes_over_every_chapter_without_a_jump() {
    let site = Site::start();
    site.page.reduce_motion();
    for pattern in crate::patterns() {
        site.visit(&format!("#/{pattern}"));
        site.page.wait_for(PICTURE);
        let chapters =
            site.eval_strings("[...document.querySelectorAll('.chapters a')].map(a => a.hash)");
        let before = site.layouts(&chapters);
        let controls = site
            .eval_strings("[...document.querySelectorAll('[data-live]')].map(e => e.dataset.live)");
        site.release();
        let missing =
            format!("{}.filter(css => !document.querySelector(css))", Value::from(controls));
        assert_eq!(
            site.eval_strings(&missing),
            [""; 0],
            "{pattern}: controls without a counterpart"
        );
        for ((label, before), (_, after)) in before.iter().zip(site.layouts(&chapters)) {
            assert_same(before, &after, label);
        }
    }
    site.page.assert_no_console_errors();
}

#[test]
fn no_frame_shows_the_home_page_or_lacks_the_picture() {
    let site = Site::with_first_paint("#/quorum");
    site.page.set_color_scheme(ColorScheme::Dark);
    assert_eq!(site.page.axe(), [""; 0]);
    let before = site.eval_strings("held.layout()");
    site.release();
    assert_same(&before, &site.eval_strings("held.layout()"), "in the dark");
    assert_eq!(site.page.exec("return [held.homeFrames, held.blankFrames].join()"), "0,0");
}

#[test]
fn an_early_click_on_the_way_to_the_settings_ends_with_the_focus_on_them() {
    let site = Site::with_first_paint("#/quorum?chapter=1");
    site.page.click(".first-paint .to-settings");
    site.page.wait_for(".first-paint .stepper");
    site.release();
    site.page.wait_for("[data-setting=n] :focus");
}

#[test]
fn an_early_click_is_carried_out_once() {
    let site = Site::with_first_paint("#/quorum");
    for _ in 0..3 {
        site.page.click(".first-paint [aria-label='Increase W, now 3']");
    }
    site.page.wait_text(".arrival", "Loading the engine");
    // This key has no binding, so it does not replace the queued click.
    site.page.press('q');
    site.release();
    site.page.wait_until("another W", "location.hash.includes('w=')");
    assert_eq!(site.page.text("#key-w"), "4");
}

#[test]
fn an_early_click_on_next_leads_to_the_second_part() {
    let site = Site::with_first_paint("#/quorum");
    site.page.click(NEXT);
    site.release();
    site.page.wait_text("[data-test=beat-count]", "Part 2 of");
}

#[test]
fn an_early_key_on_a_term_opens_its_definition() {
    let site = Site::with_first_paint("#/quorum");
    let display = site.page.exec(
        "const term = document.querySelector('.first-paint .term');
         term.focus();
         return getComputedStyle(term).display",
    );
    assert_eq!(display, "inline", "anything else splits the sentence for a translator");
    site.page.press(' ');
    site.release();
    site.page.wait_for("[data-test=meaning]");
}

#[test]
fn an_early_key_is_carried_out_once() {
    let site = Site::with_first_paint("#/quorum");
    site.page.press(Key::Right);
    site.release();
    site.page.wait_event(1);
    site.page.press(Key::Right);
    site.page.wait_event(2);
}

#[test]
fn an_open_fold_and_the_keyboard_focus_are_kept() {
    let site = Site::with_first_paint("#/quorum");
    site.page.click(".first-paint .more-detail summary");
    site.page.press(Key::Tab);
    site.page.wait_text(".first-paint .steps :focus", "Back");
    site.page.press(Key::Tab);
    site.page.wait_for(&format!("{NEXT}:focus"));
    site.release();
    assert_eq!(site.page.count(".more-detail[open]"), 1);
    assert_eq!(site.page.count("[data-test=beat-next]:focus"), 1);
}

#[test]
fn leaving_an_opening_drops_its_picture_and_its_early_click() {
    let site = Site::with_first_paint("#/quorum");
    site.page.click(".first-paint [aria-label='Step forward']");
    site.page.click(".first-paint .brand");
    site.page.wait_gone(".first-paint");
    site.page.click("[data-test=entry-lease]");
    site.page.wait_text(".first-paint h1", "Lease");
    site.release();
    site.page.wait_text("h1", "Lease");
    site.page.wait_event(0);
}

#[test]
fn any_other_link_shows_its_title_and_real_progress_but_no_picture() {
    let site = Site::start();
    for link in ["#/quorum?n=4", "#/quorum?at=5", "#/quorum?embed=1"] {
        site.visit(link);
        site.page.wait_text(".arrival h1", "Quorum");
        // Every file is requested while the others are still incomplete. This shows that they load
        // in parallel.
        for part in ["_bg.wasm", "-common.wasm", "-quorum.wasm"] {
            site.wait_requested(part);
        }
        let half = "Math.abs(document.querySelector('.arrival progress').position - 0.5) < 0.001";
        site.page.wait_until("half of the download", half);
        assert_eq!(site.page.exec("return held.pictureFrames + held.homeFrames"), 0, "{link}");
    }
}

#[test]
fn a_bookmark_in_a_later_part_shows_no_opening() {
    let site = Site::with_first_paint("#/quorum");
    site.page.click(NEXT);
    site.release();
    site.page.wait_text("[data-test=beat-count]", "Part 2 of");
    site.page.wait_gone("[data-test=play][title=Pause]");
    site.page.click("[data-test=brand]");
    site.page.wait_text("[data-test=entry-quorum]", "Continue");
    site.visit(&site.page.attr("[data-test=entry-quorum]", "href").expect("a link"));
    site.page.wait_text(".arrival h1", "Quorum");
    assert_eq!(site.page.exec("return held.pictureFrames"), 0);
    // The chapter's own link still opens its first part.
    site.visit("#/quorum");
    site.page.wait_text(".first-paint .part-count", "Part 1 of");
    site.release();
    site.page.wait_text("[data-test=beat-count]", "Part 1 of");
}

#[test]
fn a_failed_download_replaces_the_picture_with_the_error() {
    let site = Site::with_first_paint("#/quorum");
    site.page.exec("held.fail()");
    site.page.wait_text("[data-test=failure]", "The engine did not arrive");
    assert_eq!(site.page.count(".first-paint"), 0);
}

#[test]
fn the_lab_starts_without_its_openings() {
    let site = Site::start();
    let files = fs::read_dir(&site.folder).expect("a folder").flatten().map(|file| file.path());
    for file in files.filter(|file| file.extension().is_some_and(|end| end == "json")) {
        fs::remove_file(file).expect("a file to remove");
    }
    site.visit("#/quorum");
    site.page.wait_text(".arrival h1", "Quorum");
    site.release();
    site.page.wait_for("[data-test=stage] .node");
}

#[test]
fn the_home_page_prefetches_the_suggested_lesson_and_a_card_under_the_pointer() {
    let site = Site::start();
    site.visit("#/");
    let start = site.page.attr("[data-test=scenario-vector-clock]", "href").expect("a link");
    let suggested = start[2..].split('?').next().expect("a pattern");
    site.wait_requested(&format!("-{suggested}.wasm"));
    let other = crate::patterns().into_iter().find(|it| it != suggested).expect("a pattern");
    site.wait_requested(&format!("first-{other}-1"));
    let count = format!("return held.asked.filter(url => url.endsWith('-{other}.wasm')).length");
    assert_eq!(site.page.exec(&count), 0);
    site.page.hover(&format!("[data-test=entry-{other}]"));
    site.wait_requested(&format!("-{other}.wasm"));
    site.page.click(&format!("[data-test=entry-{other}]"));
    site.release();
    site.page.wait_for("[data-test=stage] .node");
    assert_eq!(site.page.exec(&count), 1, "nothing is loaded twice");
}

#[test]
fn nothing_is_prefetched_under_save_data() {
    let site = Site::start();
    site.visit("&save-data#/");
    site.page.hover("[data-test=entry-lease]");
    // Idle callbacks run in order, so this one comes after the page's.
    site.page.exec("return new Promise(done => requestIdleCallback(() => done(0)))");
    assert_eq!(site.eval_strings("held.asked"), ["./home-pictures.json"]);
    site.page.click("[data-test=entry-lease]");
    site.page.wait_for(PICTURE);
    site.release();
    site.page.wait_for("[data-test=stage] .node");
}

#[test]
fn a_short_link_paints_its_own_chapter_and_never_an_unchanged_one_for_other_settings() {
    let site = Site::with_first_paint("#/2pc?chapter=3");
    site.page.wait_text(".first-paint .chapters [aria-current]", "Where it breaks");
    site.visit("#/quorum?chapter=2&n=7");
    site.page.wait_text(".arrival .pattern", "Quorum");
    assert_eq!(site.page.count(".first-paint, .expecting"), 0);
    site.release();
    site.page.wait_text("[data-test=story] h2", "of seven");
}
