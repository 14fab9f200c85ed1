//! Measures `--story` on chapters with more and more faults, on changed chapters, and on the runs
//! that `--break` finds.

use std::path::Path;
use std::process::Command;

use crate::growth::{self, Cost, hash};
use crate::table::Row;

/// Numbers of faults and repairs, up to the limit of a link.
const FAULTS: [usize; 3] = [10, 100, 1_000];
const ROUNDS: usize = 5;

/// For each pattern: its name, the length of chapter 2 in µs, three of its nodes, and an unsafe
/// setting.
const PATTERNS: [(&str, usize, [&str; 3], &str); 3] = [
    ("quorum", 70_000, ["A", "B", "C"], "w=2"),
    ("two-phase-commit", 80_000, ["C", "N1", "N2"], "protocol=none"),
    ("raft", 2_200_000, ["A", "B", "C"], "off=compare-logs"),
];

pub fn measure(command: &Path) -> Result<Vec<Row>, String> {
    let story = |args: &[&str]| Cost::of_command(command, &[&["--story"], args].concat(), "event");
    let mut rows = Vec::new();
    for (pattern, length, nodes, setting) in PATTERNS {
        let chapter = format!("{pattern}?chapter=2");
        let job = format!("--story, {pattern}");
        rows.extend(growth::measure(&job, (&FAULTS, "faults"), ROUNDS, |count| {
            story(&[&format!("{chapter}&do={}", faults(count, length, nodes))])
        })?);
        let found = failing_run(command, &format!("{pattern}?{setting}"))?;
        for (what, args) in
            [("changed", &[&*chapter, "--set", setting][..]), ("failing", &[&found])]
        {
            let ratio = |_| Ok(story(args)?.ms / story(&[&chapter])?.ms);
            let ratios = (0..ROUNDS).map(ratio).collect::<Result<_, String>>()?;
            let label = format!("  a {what} run / chapter 2");
            rows.push(Row::new(&label, "ratio", ratios).at_most(5.0));
        }
    }
    Ok(rows)
}

/// Returns `count` crashes, pauses, splits and their repairs, evenly spread over `length` µs.
fn faults(count: usize, length: usize, nodes: [&str; 3]) -> String {
    let fault = |at: usize| {
        let pick = |subject: &str| hash(subject, &(at / 2).to_string()) % 3;
        let verb = [["crash", "restart"], ["pause", "resume"], ["split", "heal"]][pick("verb")];
        let time = (at + 1) * length / (count + 1);
        match verb[at % 2] {
            "heal" => format!("{time}us.heal"),
            verb => format!("{time}us.{verb}.{}", nodes[pick("node")]),
        }
    };
    (0..count).map(fault).collect::<Vec<_>>().join("~")
}

/// Returns the link that `--break` finds for the settings in `link`.
fn failing_run(command: &Path, link: &str) -> Result<String, String> {
    let output = Command::new(command).args(["--break", link]).output();
    let output = output.map_err(|why| format!("{}: {why}", command.display()))?;
    let found = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    if found.contains("do=") { Ok(found) } else { Err(format!("`--break {link}`: {found}")) }
}
