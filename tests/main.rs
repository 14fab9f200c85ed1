//! The tests that cover all patterns or the whole product. They are one program, so that the
//! library is linked once, and no core sits idle while one file's longest test finishes.
#![cfg(not(target_arch = "wasm32"))]

mod clocks;
mod docs;
mod exercises;
mod further_runs;
mod golden;
mod grading;
mod guide;
mod prepare;
mod runs;
mod scenes;
mod tidy;
mod worksheet;

use std::fs;

/// Joins the files called `name` in the `tests` folders of all patterns, with blank lines between.
fn pattern_data(name: &str) -> String {
    let read = |lesson: &dyn patternscope::lesson::AnyLesson| {
        let (root, folder) = (env!("CARGO_MANIFEST_DIR"), lesson.about().name.replace('-', "_"));
        let path = format!("{root}/crates/patterns/{folder}/tests/{name}");
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
    };
    patternscope::patterns::catalog().iter().map(read).collect::<Vec<_>>().join("\n")
}
