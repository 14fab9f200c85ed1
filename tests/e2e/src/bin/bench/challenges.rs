//! Measures the challenges: the time until a wrong solution shows its failure, the time of a
//! passing test, and the time until a challenge is usable after a lesson on a slow connection.

use std::fs;
use std::path::Path;

use e2e::Page;
use serde_json::json;

use crate::first_visit::Visit;
use crate::page::start;
use crate::table::{Row, Table, catch_panic};

const SOLUTIONS: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/challenges/tests/solutions");
const WRONG: [&str; 3] = ["wrong-1.js", "wrong-2.js", "wrong-3.js"];
const VISITS: usize = 3;
/// JavaScript condition that holds once the scene and the editor are there.
const USABLE: &str = "document.querySelector('.write .scene [data-key]') \
                      && document.querySelector('[data-test=editor]').shadowRoot";
/// JavaScript condition that holds once a lesson's background downloads have ended, as they have
/// long before a reader finishes it.
const SETTLED: &str = "patternscope.has('later') && window.isKept";

pub fn measure(table: &Table) {
    table.measure("opening a challenge", opening);
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("challenges", reason)),
    };
    table.measure("failing tests", || {
        let times = test_all(&page, &WRONG, "failed")?;
        Ok(vec![Row::new("challenge, wrong solution until its failure", "ms", times).at_most(2e3)])
    });
    table.measure("passing tests", || {
        let times = test_all(&page, &["reference.js"], "passed")?;
        let slowest = times.iter().copied().fold(0.0, f64::max);
        Ok(vec![
            Row::new("challenge, passing test", "ms", times).at_most(5e3),
            Row::new("  the slowest challenge", "ms", vec![slowest]).at_most(15e3),
        ])
    });
}

/// Tests these files of every challenge, and returns the times until the verdict `state` shows.
fn test_all(page: &Page, files: &[&str], state: &str) -> Result<Vec<f64>, String> {
    let mut times = Vec::new();
    for folder in fs::read_dir(SOLUTIONS).map_err(|why| why.to_string())?.flatten() {
        let name = folder.file_name().to_string_lossy().into_owned();
        for file in files {
            eprintln!("testing {name}/{file}");
            open(page, &name, &folder.path().join(file))?;
            let shown = format!("document.querySelector('.write-verdict[data-state={state}]')");
            times.push(time(page, "document.querySelector('[data-test=test]').click()", &shown));
        }
    }
    Ok(times)
}

/// Opens the challenge `name` with `file` as its draft.
fn open(page: &Page, name: &str, file: &Path) -> Result<(), String> {
    let draft = fs::read_to_string(file).map_err(|why| format!("{}: {why}", file.display()))?;
    let progress = json!({ "version": 1, "challenges": [{ "challenge": name, "draft": draft }] });
    page.visit("#/");
    let progress = json!(progress.to_string());
    page.exec(&format!("localStorage.setItem('patternscope-progress', {progress})"));
    page.exec(&format!("location.hash = '#/write?challenge={name}'"));
    page.wait_until("the challenge", USABLE);
    Ok(())
}

/// Runs the script `action`, and returns the time in ms until `condition` holds.
fn time(page: &Page, action: &str, condition: &str) -> f64 {
    page.exec(&format!(
        "const start = performance.now();
         window.took = null;
         const look = () =>
           ({condition}) ? (took = performance.now() - start) : requestAnimationFrame(look);
         {action};
         look();"
    ));
    page.wait_until(condition, "took !== null");
    page.exec("return took").as_f64().unwrap_or(f64::NAN)
}

fn opening() -> Result<Vec<Row>, String> {
    Ok(vec![
        Row::new("lesson to a usable challenge, 1.6 Mbit/s", "ms", open_when(SETTLED)?)
            .at_most(3e3),
        Row::new("  if opened as soon as the lesson responds", "ms", open_when("true")?),
    ])
}

/// Returns the times to open a challenge from a lesson, once `condition` holds there.
fn open_when(condition: &str) -> Result<Vec<f64>, String> {
    let once = |_| {
        let visit = Visit::open("#/idempotency")?;
        visit.times();
        visit.page.exec("navigator.serviceWorker.ready.then(() => (window.isKept = true))");
        visit.page.wait_until(condition, condition);
        Ok(time(&visit.page, "location.hash = '#/write?challenge=charge-once'", USABLE))
    };
    (0..VISITS).map(once).collect()
}
