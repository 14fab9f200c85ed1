//! Keeps the generated sections of the manual current.

use crate::docs::copying;
use crate::docs::manual::{read, root};
use crate::docs::reference::{self, code_list, table};
use course::exercise::parse_all;
use patternscope::guide::home::entries;
use patternscope::guide::{interview, text_lessons};
use patternscope::patterns::catalog;
use std::{env, fs};

const BEGIN: &str =
    "<!-- Generated from the code by `UPDATE=1 cargo test --test all docs::`. -->\n";
const END: &str = "<!-- End of the generated section. -->\n";

/// Compares the generated section of a page with `current`, or rewrites it if `UPDATE=1`.
fn assert_current(path: &str, current: &str) {
    let text = read(path);
    let (before, rest) = text.split_once(BEGIN).expect("a generated section");
    let (section, after) = rest.split_once(END).expect("the end of a generated section");
    let current = format!("\n{}\n\n", current.trim());
    if section == current {
        return;
    }
    if env::var_os("UPDATE").is_some_and(|update| update == "1") {
        // Rename, so that tests running in parallel never read a half-written page.
        let temporary = root().join(format!("{path}.tmp"));
        fs::write(&temporary, format!("{before}{BEGIN}{current}{END}{after}"))
            .and_then(|()| fs::rename(&temporary, root().join(path)))
            .expect("a writable page");
        return;
    }
    let differing = section.lines().zip(current.lines()).find(|(old, new)| old != new);
    let (old, new) = differing.unwrap_or_default();
    panic!("{path} is out of date. Run UPDATE=1 cargo test --test all docs::\n- {old}\n+ {new}");
}

#[test]
fn the_pattern_reference_is_current() {
    assert_current("docs/reference.md", &reference::all_patterns(&catalog()));
}

/// The lessons of each week of the course outline, and the topics that the lab lacks for it.
const WEEKS: [(&[&str], &str); 10] = [
    (&["failure-detector"], "System models, RPC"),
    (&["idempotency", "message-queue"], "Backpressure"),
    (&["vector-clock"], "Clock synchronization, snapshot algorithms"),
    (&["leader-follower", "caching"], "Chain replication, CDNs"),
    (&["quorum", "version-vector"], "Merkle trees"),
    (&["consistency"], "Sequential consistency, the proof of CAP"),
    (&["lease"], "Coordination services such as ZooKeeper"),
    (&["state-machine-replication", "paxos"], "The proof of FLP, Byzantine faults"),
    (&["isolation", "two-phase-commit"], "Two-phase locking with shared locks"),
    (&["sharding", "federated-query"], "MapReduce, stream processing"),
];

#[test]
fn the_course_outline_and_the_figures_on_copying_are_current() {
    let catalog = catalog();
    let title = |name: &&str| match entries().iter().find(|entry| entry.pattern == *name) {
        Some(entry) => format!("{} ({} min)", interview::title(&catalog, name), entry.minutes),
        None => {
            let lesson = text_lessons::named(name).expect("a lesson");
            format!("{} ({} min)", lesson.title, lesson.card("minutes"))
        }
    };
    let row = |(at, (names, gaps)): (usize, (&[&str], &str))| {
        let patterns = names.iter().filter_map(|name| catalog.get(name));
        let exercises = patterns.flat_map(|it| parse_all(it.about().name, it.tables().exercises));
        let exercises: Vec<String> = exercises.map(|exercise| exercise.id).collect();
        [
            (at + 1).to_string(),
            names.iter().map(title).collect::<Vec<_>>().join(", "),
            code_list(exercises.iter().map(String::as_str)),
            gaps.to_owned(),
        ]
    };
    let columns = ["Week", "Lessons", "Exercises", "Not in the lab"];
    let outline = table(columns, WEEKS.into_iter().enumerate().map(row));
    assert_current("docs/teaching.md", &outline);
    if copying::is_exact() {
        assert_current("docs/teaching-reference.md", &copying::results_table());
    }
}
