//! Tests that code is loaded on demand, that a failed load can be retried, and that a first visit
//! stays small.

use crate::kept_work::answer_own;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process;

use e2e::{Key, Page, StaticServer};

/// A copy of the built page, from which tests can remove files.
struct Site {
    page: Page,
    host: StaticServer,
    folder: PathBuf,
}

impl Site {
    /// Starts a site that prefetches nothing until a test calls `goIdle()`.
    fn start(name: &str) -> Site {
        let folder = env::temp_dir().join(format!("patternscope-{name}-{}", process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        for file in fs::read_dir(e2e::dist_folder()).expect("a built page").flatten() {
            fs::copy(file.path(), folder.join(file.file_name())).expect("a copy");
        }
        // The offline cache must not serve the files that these tests remove.
        fs::remove_file(folder.join("offline.js")).expect("a sealed page");
        // Emulate Save-Data, so that prefetching does not add to the chunks that these tests count.
        let save = "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })";
        let idle = "window.requestIdleCallback = (run) => (window.goIdle = run)";
        fs::write(folder.join("save.js"), format!("{save};{idle}")).expect("a file to write");
        let index = fs::read_to_string(folder.join("index.html")).expect("a page");
        let index = index.replacen("<script ", "<script src=\"save.js\"></script><script ", 1);
        fs::write(folder.join("index.html"), index).expect("a file to write");
        let host = StaticServer::start(folder.clone()).expect("a host");
        let page = Page::start().expect("a browser");
        page.set_viewport(1440, 900);
        page.reduce_motion();
        Site { page, host, folder }
    }

    fn visit(&self, link: &str) {
        self.page.exec(&format!("location.href = '{}{link}'", self.host.url()));
        let addresses = "[location.hash, location.hash.replace('&note=chapter.2', '')]";
        self.page.wait_until("the address", &format!("{addresses}.includes('{link}')"));
    }

    /// Returns the path of this pattern's chunk.
    fn chunk_path(&self, pattern: &str) -> PathBuf {
        let end = format!("-{pattern}.wasm");
        let files = fs::read_dir(&self.folder).expect("a folder").flatten();
        let mut paths = files.map(|file| file.path());
        let is_chunk = |path: &PathBuf| path.to_string_lossy().ends_with(&end);
        paths.find(is_chunk).unwrap_or_else(|| panic!("{pattern} has no part of its own"))
    }

    /// Returns the names of the files that the page has requested, in that order.
    fn files(&self) -> Vec<String> {
        let names = self.page.exec(
            "return performance.getEntriesByType('resource')\
             .map(entry => new URL(entry.name).pathname.split('/').pop())",
        );
        serde_json::from_value(names).expect("a list of names")
    }

    /// Returns the names of the chunks among them.
    fn requested(&self) -> Vec<String> {
        let chunk = |file: &str| {
            let (_hash, name) = file.strip_prefix("page-")?.split_once('-')?;
            Some(name.strip_suffix(".wasm")?.to_owned())
        };
        self.files().iter().filter_map(|file| chunk(file)).collect()
    }

    /// Returns the sorted names of the loaded chunks, such as `common quorum`.
    fn loaded(&self) -> String {
        let mut names = self.requested();
        names.sort();
        names.join(" ")
    }

    /// Returns the size of all files that the page has loaded, with gzip.
    fn downloaded_bytes(&self) -> u64 {
        let mut names = self.files();
        names.retain(|name| name != "save.js");
        names.push("index.html".to_owned());
        names.iter().map(|name| gzipped_bytes(&self.folder.join(name))).sum()
    }
}

fn gzipped_bytes(path: &Path) -> u64 {
    let file = fs::metadata(path.with_added_extension("gz")).or_else(|_| fs::metadata(path));
    file.unwrap_or_else(|_| panic!("{} exists", path.display())).len()
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

fn hidden_path(path: &Path) -> PathBuf {
    path.with_extension("away")
}

#[test]
fn a_pattern_is_loaded_when_it_is_opened() {
    let site = Site::start("opened");
    site.visit("#/");
    site.page.wait_for("[data-test=catalog]");
    assert_eq!(site.loaded(), "");
    site.visit("#/quorum?at=5");
    site.page.wait_event(5);
    assert_eq!(site.loaded(), "common quorum");
    site.visit("#/two-phase-commit?at=3");
    site.page.wait_event(3);
    assert_eq!(site.loaded(), "common quorum two-phase-commit");
    site.page.back();
    site.page.wait_event(5);
    assert_eq!(site.loaded(), "common quorum two-phase-commit", "nothing is loaded twice");
}

#[test]
fn free_play_is_loaded_when_it_is_opened() {
    let site = Site::start("free-play");
    site.visit("#/quorum");
    site.page.click("[data-test=free-play]");
    site.page.wait_for("[data-test=press-write]");
    assert_eq!(
        site.loaded(),
        "common free-play later narration quorum quorum-adaptive quorum-live"
    );
}

#[test]
fn the_adaptive_story_is_loaded_only_for_a_run_outside_the_chapters() {
    let site = Site::start("adaptive");
    let chunk = site.chunk_path("quorum-adaptive");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum?r=4&note=chapter.2&at=5");
    site.page.wait_event(5);
    site.page.wait_for("[data-test=change]");
    assert_eq!(site.loaded(), "common later narration quorum trade-offs");
    site.visit("#/quorum?r=5&at=7");
    site.page.wait_text("[data-test=lost]", "did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=try-again]");
    site.page.wait_event(7);
}

#[test]
fn a_failed_pattern_load_is_reported_and_retried() {
    let site = Site::start("lost");
    let chunk = site.chunk_path("lease");
    site.visit("#/quorum");
    site.page.wait_for("[data-test=stage] .node");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/lease?at=4");
    site.page.wait_text("[data-test=lost]", "did not arrive");
    site.page.wait_text("h1", "Quorum");
    site.page.click("[data-test=try-again]");
    site.page.wait_for("[data-test=lost]");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=try-again]");
    site.page.wait_event(4);
    site.page.wait_gone("[data-test=lost]");
}

#[test]
fn a_text_lesson_loads_the_pattern_of_its_part_and_retries() {
    let site = Site::start("lesson");
    let chunk = site.chunk_path("quorum");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/consistency?part=8");
    site.page.wait_text("[data-test=replay-failed]", "did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=replay-failed] button");
    site.page.wait_count(".plain-scene .scene", 2);
}

#[test]
fn the_builder_loads_an_engine_only_to_list_its_chapters() {
    let site = Site::start("worksheet");
    site.visit("#/worksheet");
    answer_own(&site.page);
    site.page.click("[data-test=open-ready]");
    site.page.wait_for("[data-item]");
    assert_eq!(site.loaded(), "common guide later narration worksheet");
    site.page.type_keys("[data-test=pattern]", "Quorum");
    site.page.wait_for("[data-test=add-chapter]");
    assert_eq!(site.loaded(), "common guide later narration quorum worksheet");
}

#[test]
fn a_text_lesson_retries_when_the_connection_returns() {
    let site = Site::start("lesson-online");
    let chunk = site.chunk_path("quorum");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/consistency?part=8");
    site.page.wait_for("[data-test=replay-failed]");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.exec("dispatchEvent(new Event('online'))");
    site.page.wait_count(".plain-scene .scene", 2);
}

#[test]
fn the_builder_loads_the_code_of_a_pasted_link() {
    let site = Site::start("pasted");
    site.visit("#/worksheet");
    answer_own(&site.page);
    let links = [
        "quorum?workload=empty&live=on&do=100ms.traffic.on&at=1.5s",
        "two-phase-commit?live=on&do=29.544ms.crash.C&at=128.271ms",
        "raft?workload=idle&live=on&do=980ms.crash.@leader&at=1.1s",
        "caching?skip=all&live=on&do=100ms.chaos.on&at=2s",
        "write?challenge=register&live=on",
    ];
    for (count, link) in (1..).zip(links) {
        site.page.type_keys("[data-test=item-link]", link);
        site.page.click("[data-test=add-link]");
        site.page.wait_count("[data-item]", count);
    }
}

#[test]
fn marking_waits_for_the_code_of_an_exercise_in_free_play() {
    let site = Site::start("marking");
    let chunk = site.chunk_path("quorum-live");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/mark-hand-ins");
    answer_own(&site.page);
    let link = "quorum?live=on&goal=break.fresh&may=read.1";
    site.page.type_keys("[data-test=mark-exercise]", link);
    site.page.type_keys("[data-test=mark-list]", link);
    site.page.click_text("Grade the class");
    site.page.wait_for("[data-test=not-arrived]");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=try-again]");
    site.page.wait_for("[data-test=marks] table");
}

#[test]
fn a_file_that_the_server_no_longer_has_offers_a_reload() {
    let site = Site::start("redeployed");
    let chunk = site.chunk_path("lease");
    site.visit("#/quorum");
    site.page.wait_gone(".arrival");
    site.page
        .exec("window.realFetch = fetch; window.fetch = () => Promise.reject(new TypeError())");
    site.visit("#/lease?at=4");
    site.page.wait_text("[data-test=lost]", "Check your connection");
    assert_eq!(site.page.count("[data-test=reload]"), 0);
    site.page.exec("window.fetch = realFetch");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.page.click("[data-test=try-again]");
    site.page.wait_text("[data-test=lost]", "may have been updated");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=reload]");
    site.page.wait_event(4);
}

#[test]
fn the_ring_is_loaded_only_for_a_run_without_a_scene() {
    let site = Site::start("ring");
    site.visit("#/failure-detector");
    site.page.wait_for("[data-test=stage] .scene .node");
    assert_eq!(site.loaded(), "common failure-detector");
    site.visit("#/failure-detector?detector=swim&members=40&note=0.Look");
    site.page.wait_for("[data-test=stage] .drawing .node");
    assert_eq!(
        site.loaded(),
        "common failure-detector failure-detector-adaptive later narration ring"
    );
}

#[test]
fn a_failed_load_of_the_lazy_views_can_be_retried() {
    let site = Site::start("drawer");
    let chunk = site.chunk_path("drawer");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum");
    site.page.wait_for("[data-test=stage] .node");
    site.page.click("[data-test=more-settings]");
    site.page.wait_text("[data-test=settings-panel]", "did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=settings-panel] .later button");
    site.page.wait_for("[data-test=settings-panel] input");
    site.visit("#/glossary");
    site.page.wait_text("h1", "Glossary");
}

#[test]
fn a_failed_pattern_load_at_startup_is_reported() {
    let site = Site::start("link");
    let chunk = site.chunk_path("quorum");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum?at=5");
    site.page.wait_text("[data-test=failure]", "The engine did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click("[data-test=failure] button");
    site.page.wait_event(5);
}

/// The size of a first visit to each story, in KB with gzip. Lower a figure when you can. A
/// pattern without a row may be as large as the largest.
const FIRST_VISIT_KB: &[(&str, u64)] = &[
    ("caching", 637),
    ("failure-detector", 765),
    ("federated-query", 850),
    ("idempotency", 653),
    ("isolation", 659),
    ("leader-follower", 672),
    ("lease", 700),
    ("message-queue", 659),
    ("paxos", 646),
    ("quorum", 710),
    ("sharding", 682),
    ("state-machine-replication", 783),
    ("two-phase-commit", 717),
    ("vector-clock", 699),
    ("version-vector", 713),
];

#[test]
fn no_first_visit_grows_by_more_than_3_percent() {
    let site = Site::start("size");
    site.visit("#/quorum");
    site.page.wait_gone(".arrival");
    site.page.click("[data-test=beat-next]");
    site.page.wait_text("[data-test=beat-count]", "2 of");
    let chunk_bytes = |pattern: &str| gzipped_bytes(&site.chunk_path(pattern));
    let shared = site.downloaded_bytes() - chunk_bytes("quorum");
    let largest = FIRST_VISIT_KB.iter().map(|(_, kb)| *kb).max().expect("a row");
    let size = |name: String| {
        let pinned = FIRST_VISIT_KB.iter().find(|row| row.0 == name).map_or(largest, |row| row.1);
        let present = (shared + chunk_bytes(&name)) / 1_000;
        (name, pinned, present)
    };
    let sizes: Vec<_> = crate::patterns().into_iter().map(size).collect();
    let is_small = sizes.iter().all(|(_, was, is)| is * 100 <= was * 103);
    assert!(is_small, "pattern, pinned KB and present KB: {sizes:?}");
}

#[test]
fn a_story_and_its_settings_work_without_any_further_chunk() {
    let site = Site::start("story");
    let chunk = site.chunk_path("later");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    for link in ["#/quorum?r=1&note=chapter.2", "#/quorum?r=9&do=5ms.crash.A", "#/quorum?w=2"] {
        site.visit(link);
        site.page.wait_gone(".arrival");
        site.page.click("[data-test='key-n+1']");
        site.page.wait_until("the new run", "location.hash.includes('n=6')");
        site.page.click("[data-test=beat-next]");
        site.page.click("[data-test=back]");
        // The cut of this key waits for its code.
        site.page.press('x');
        site.page.press(Key::Home);
        site.page.wait_event(0);
    }
    let errors = site.page.console_errors();
    assert!(errors.iter().all(|error| error.contains("404")), "{errors:?}");
}

#[test]
fn a_link_to_an_exercise_loads_its_code_first() {
    for (link, css) in [
        ("#/quorum?exercise=stale-read", "[data-test=task]"),
        ("#/quorum?exercise=none", "[data-test=complaints]"),
    ] {
        let running = Site::start("exercise-running");
        running.visit("#/quorum");
        running.page.wait_gone(".arrival");
        running.visit(link);
        running.page.wait_for(css);
        let fresh = Site::start("exercise-fresh");
        fresh.visit(link);
        fresh.page.wait_for(css);
    }
}

#[test]
fn the_likeliest_chunks_are_prefetched_in_turn() {
    let site = Site::start("turns");
    site.visit("#/quorum");
    site.page.wait_until("the start", "window.goIdle && !document.querySelector('.arrival')");
    assert_eq!(site.loaded(), "common quorum");
    site.page.exec("goIdle()");
    site.page.wait_until("the last chunk", "patternscope.has('guide')");
    assert_eq!(
        site.requested()[2..],
        ["narration", "quorum-adaptive", "later", "drawer", "trade-offs", "guide"]
    );
}

#[test]
fn a_failed_prefetch_is_reported_and_retried() {
    let site = Site::start("prefetch");
    let chunk = site.chunk_path("later");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum");
    site.page.wait_until("the start", "window.goIdle && !document.querySelector('.arrival')");
    site.page.exec("goIdle()");
    site.page.wait_text(".later[role=alert]", "did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click(".later[role=alert] button");
    site.page.wait_for("[data-test=share]");
    site.page.wait_gone(".later[role=alert]");
}

#[test]
fn parts_read_before_the_prefetch_count_as_progress() {
    for leaves_first in [false, true] {
        let site = Site::start("early");
        site.visit("#/quorum");
        site.page.wait_gone(".arrival");
        for count in ["2 of", "3 of", "4 of"] {
            site.page.press_with(Key::Shift, Key::Right);
            site.page.wait_text("[data-test=beat-count]", count);
        }
        let reached = site.page.exec("return document.querySelector('.telling h2').textContent");
        if !leaves_first {
            site.page.exec("goIdle()");
            site.page
                .wait_until("saving", "localStorage['patternscope-progress'].includes('part')");
        }
        site.page.click("[data-test=brand]");
        site.page.wait_text("[data-test=entry-quorum]", "Continue");
        site.page.click("[data-test=entry-quorum]");
        site.page.wait_text(".telling h2", reached.as_str().expect("a title"));
    }
}

#[test]
fn parts_read_while_the_prefetch_fails_outlast_a_reload() {
    let site = Site::start("unsaved");
    let chunk = site.chunk_path("later");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum");
    site.page.wait_until("the start", "window.goIdle && !document.querySelector('.arrival')");
    site.page.exec("goIdle()");
    for count in ["2 of", "3 of", "4 of"] {
        site.page.press_with(Key::Shift, Key::Right);
        site.page.wait_text("[data-test=beat-count]", count);
    }
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.exec("history.replaceState(null, '', '#/'); location.reload()");
    site.page.wait_text("[data-test=entry-quorum]", "Continue");
    site.page.click("[data-test=entry-quorum]");
    site.page.wait_text("[data-test=beat-count]", "4 of");
}

#[test]
fn a_job_waits_for_its_code_until_a_retry_succeeds() {
    // Without a pattern's checks, the worker fails and the job moves to the main thread.
    for name in ["search", "quorum-checks"] {
        let site = Site::start("job");
        let chunk = site.chunk_path(name);
        fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
        site.visit("#/quorum?tab=guarantees.proofs");
        site.page.click("[data-test=check-run]");
        site.page.wait_text(".coming[role=alert]", "did not arrive");
        // Stopping the job withdraws the notice.
        site.page.click("[data-test=check-run]");
        site.page.wait_gone(".coming[role=alert]");
        site.page.click("[data-test=check-run]");
        site.page.wait_for(".coming[role=alert]");
        fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
        site.page.click(".coming[role=alert] button");
        site.page.wait_for("[data-test=check] [role=status] p");
        site.page.wait_gone(".coming[role=alert]");
    }
}

#[test]
fn a_failed_load_of_an_exercises_buttons_is_reported_and_retried() {
    let site = Site::start("buttons");
    let chunk = site.chunk_path("quorum-live");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum?exercise=stale-read");
    site.page.wait_text(".coming[role=alert]", "did not arrive");
    fs::rename(hidden_path(&chunk), &chunk).expect("a file to move");
    site.page.click(".coming[role=alert] button");
    site.page.wait_until("the buttons", "patternscope.has('quorum-live')");
    site.page.wait_gone(".coming[role=alert]");
}

#[test]
fn the_story_stays_if_present_cannot_load() {
    let site = Site::start("present");
    let chunk = site.chunk_path("later");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum");
    site.page.wait_until("the start", "window.goIdle && !document.querySelector('.arrival')");
    site.page.click("[data-test=present]");
    site.page.exec("goIdle()");
    site.page.wait_text(".coming[role=alert]", "did not arrive");
    site.page.press_with(Key::Shift, Key::Right);
    site.page.wait_text("[data-test=beat-count]", "2 of");
}

#[test]
fn the_story_goes_on_if_free_play_cannot_load() {
    let site = Site::start("give-up");
    let chunk = site.chunk_path("free-play");
    fs::rename(&chunk, hidden_path(&chunk)).expect("a file to move");
    site.visit("#/quorum");
    site.page.click("[data-test=free-play]");
    site.page.click("[data-test=give-up]");
    site.page.wait_gone("[data-test=lost]");
    site.page.press_with(Key::Shift, Key::Right);
    site.page.wait_text("[data-test=beat-count]", "2 of");
}

#[test]
fn failed_loads_are_retried_when_the_connection_returns() {
    let site = Site::start("online");
    let chunks = ["drawer", "lease"].map(|name| site.chunk_path(name));
    chunks.iter().for_each(|it| fs::rename(it, hidden_path(it)).expect("a file to move"));
    site.visit("#/quorum");
    site.page.click("[data-test=more-settings]");
    site.page.wait_text("[data-test=settings-panel]", "did not arrive");
    site.visit("#/lease?at=4");
    site.page.wait_for("[data-test=lost]");
    chunks.iter().for_each(|it| fs::rename(hidden_path(it), it).expect("a file to move"));
    site.page.exec("dispatchEvent(new Event('online'))");
    site.page.wait_event(4);
    site.page.wait_for("[data-test=settings-panel] input");
}
