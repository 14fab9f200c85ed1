//! Browser tests, with one file per user activity. They form one binary, so that no core idles
//! while the last test of a file finishes.

mod accessibility;
mod algorithm;
mod all_values;
mod assignments;
mod break_it;
mod challenges;
mod changed_stories;
mod charts;
mod code_grading;
mod compare_and_undo;
mod copying;
mod chunks;
mod unreadable_files;
mod vector_clocks;
mod two_phase_commit;
mod devices;
mod scene_modes;
mod exercises;
mod film;
mod frame;
mod front_door;
mod gain_and_price;
mod free_play;
mod recovery;
mod rendering;
mod finding;
mod first_paint;
mod grading;
mod grading_import;
mod guide;
mod harness;
mod history;
mod hosts;
mod diagram;
mod dialogs;
mod kept_work;
mod kept_work_students;
mod kept_work_teachers;
mod keys;
mod logs;
mod ladder;
mod layout;
mod membership;
mod menus;
mod interventions;
mod interview;
mod offline;
mod local_file;
mod basics;
mod panels;
mod panics;
mod main_stories;
mod mangled_links;
mod prepare;
mod print;
mod slide_settings;
mod save_screen;
mod scenes;
mod screen_reader;
mod screens;
mod search;
mod settings;
mod share;
mod show_me;
mod steady_scene;
mod stepping;
mod story;
mod summary;
mod sweeps;
mod text_encodings;
mod text_lesson;
mod translation;
mod twice_and_back;
mod typed_links;
mod physical_clocks;
mod webkit;
mod what_if;
mod workers;
mod worksheet_students;
mod worksheets;
mod zoom_and_contrast;

/// JavaScript condition that holds while a run is playing.
const PLAYING: &str = "document.querySelector('[data-test=play]').title == 'Pause'";

/// Presses Ctrl+Z outside any text field.
fn undo(page: &e2e::Page) {
    page.exec("document.activeElement.blur()");
    page.press_with(e2e::Key::Control, 'z');
}

/// Sends Ctrl+Shift+Z.
fn redo(page: &e2e::Page) {
    page.exec(
        "const keys = { key: 'Z', ctrlKey: true, shiftKey: true, bubbles: true };
         document.body.dispatchEvent(new KeyboardEvent('keydown', keys))",
    );
}

const PATTERNS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/patterns");

/// Returns the text of a file in the crate of `pattern`, if it has that file.
fn pattern_file(pattern: &str, path: &str) -> Option<String> {
    std::fs::read_to_string(format!("{PATTERNS}/{}/{path}", pattern.replace('-', "_"))).ok()
}

/// Returns the link name of every pattern. The catalog is not linked into these tests.
fn patterns() -> Vec<String> {
    let entries = std::fs::read_dir(PATTERNS).expect("the patterns' folder").flatten();
    let patterns = entries.filter(|entry| entry.path().join("src/guide").is_dir());
    let mut names: Vec<String> =
        patterns.map(|entry| entry.file_name().to_string_lossy().replace('_', "-")).collect();
    assert!(!names.is_empty(), "no pattern in {PATTERNS}");
    names.sort();
    names
}
