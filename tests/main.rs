//! The tests that cover all patterns or the whole product. They are one program, so that the
//! library is linked once, and no core sits idle while one file's longest test finishes.
#![cfg(not(target_arch = "wasm32"))]

mod clocks;
mod docs;
mod exercises;
mod extension;
mod further_runs;
mod golden;
mod grading;
mod guide;
mod offered_links;
mod prepare;
mod runs;
mod scenes;
mod selectors;
mod tidy;
mod worksheet;

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fs, panic, thread};

/// Joins the files called `name` in the `tests` folders of the patterns, with blank lines between.
/// Only a complete pattern must have the file.
fn pattern_data(name: &str) -> String {
    let mut texts = Vec::new();
    for pattern in test_catalog::catalog().listed().iter().map(|listed| listed.about.name) {
        let path = test_catalog::folder(pattern).join("tests").join(name);
        if path.exists() || test_catalog::is_complete(pattern) {
            let text = fs::read_to_string(&path);
            texts.push(text.unwrap_or_else(|error| panic!("{}: {error}", path.display())));
        }
    }
    texts.join("\n")
}

/// Ordered parallel map, for work that other tests wait for or that would run last on one core.
fn parallel_map<T: Sync, R: Send>(items: &[T], map: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let work = || {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        indexes.map_while(|index| Some((index, map(items.get(index)?)))).collect::<Vec<_>>()
    };
    let threads = thread::available_parallelism().map_or(1, usize::from).min(items.len());
    let mut results: Vec<(usize, R)> = Vec::new();
    thread::scope(|scope| {
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        for worker in workers {
            results.extend(worker.join().unwrap_or_else(|payload| panic::resume_unwind(payload)));
        }
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}
