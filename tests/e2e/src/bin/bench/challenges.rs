//! Measures the challenges: the time until a wrong solution shows its failure, the time of a
//! passing test in the page and with `--challenge`, and the time until a challenge is usable after
//! a lesson on a slow connection.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use e2e::Page;
use serde_json::json;

use crate::first_visit::Visit;
use crate::page::start;
use crate::table::{Row, Table, catch_panic};

const SOLUTIONS: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/challenges/tests/solutions");
const WRONG: [&str; 3] = ["wrong-1.js", "wrong-2.js", "wrong-3.js"];
const REPEATS: usize = 3;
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
        Ok(vec![Row::new("challenge, wrong solution until its failure", "ms", times)])
    });
    table.measure("passing tests", || {
        let times = test_all(&page, &["reference.js"], "passed")?;
        let slowest = times.iter().copied().fold(0.0, f64::max);
        Ok(vec![
            Row::new("challenge, passing test", "ms", times),
            Row::new("  the slowest challenge", "ms", vec![slowest]),
        ])
    });
}

/// Tests these files of every challenge, and returns the times until the verdict `state` shows.
fn test_all(page: &Page, files: &[&str], state: &str) -> Result<Vec<f64>, String> {
    let mut times = Vec::new();
    for folder in fs::read_dir(SOLUTIONS).map_err(|why| why.to_string())?.flatten() {
        let name = folder.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') {
            continue;
        }
        for file in files {
            times.push(test(page, &name, file, state)?);
        }
    }
    Ok(times)
}

/// Returns the time from **Test it** until the verdict `state` shows, in ms.
fn test(page: &Page, name: &str, file: &str, state: &str) -> Result<f64, String> {
    eprintln!("testing {name}/{file}");
    open(page, name, &Path::new(SOLUTIONS).join(name).join(file))?;
    let shown = format!("document.querySelector('.write-verdict[data-state={state}]')");
    Ok(time(page, "document.querySelector('[data-test=test]').click()", &shown))
}

/// Tests the reference for `register` in the page and with `command`, by turns.
pub fn compare_with_command(command: &Path) -> Result<Vec<Row>, String> {
    let page = start()?;
    let mut challenge = Command::new(command);
    challenge.args(["--challenge", "register"]).arg(format!("{SOLUTIONS}/register/reference.js"));
    challenge.arg("--engine").arg(e2e::dist_folder());
    let (mut in_page, mut natively) = (Vec::new(), Vec::new());
    for _ in 0..REPEATS {
        in_page.push(test(&page, "register", "reference.js", "passed")?);
        page.visit_url("about:blank");
        let begin = Instant::now();
        let output = challenge.output().map_err(|why| format!("{}: {why}", command.display()))?;
        natively.push(begin.elapsed().as_secs_f64() * 1e3);
        if !output.status.success() {
            return Err(format!(
                "The test did not pass: {}",
                String::from_utf8_lossy(&output.stderr)
            ));
        }
    }
    let ratios = natively.iter().zip(&in_page).map(|(native, page)| native / page).collect();
    Ok(vec![
        Row::new("a passing register, in the page", "ms", in_page),
        Row::new("  with --challenge", "ms", natively),
        Row::new("  --challenge / the page", "ratio", ratios).at_most(2.5),
    ])
}

/// Opens the challenge `name` with `file` as its draft.
fn open(page: &Page, name: &str, file: &Path) -> Result<(), String> {
    let draft = fs::read_to_string(file).map_err(|why| format!("{}: {why}", file.display()))?;
    let progress = json!({ "version": 1, "challenges": [{ "challenge": name, "draft": draft }] });
    page.visit("#/");
    let progress = json!(progress.to_string());
    page.exec("localStorage.clear(); localStorage.setItem('patternscope-computer', 'own')");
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
        Row::new("lesson to a usable challenge, 1.6 Mbit/s", "ms", open_when(SETTLED)?),
        Row::new("  if opened as soon as the lesson responds", "ms", open_when("true")?),
    ])
}

/// Returns the times to open a challenge from a lesson, once `condition` holds there.
fn open_when(condition: &str) -> Result<Vec<f64>, String> {
    let once = |_| {
        let visit = Visit::open("#/idempotency")?;
        visit.times();
        visit.page.exec("navigator.serviceWorker.ready.then(() => (window.isKept = true))");
        visit.connection.unthrottled(|| visit.page.wait_until(condition, condition));
        Ok(time(&visit.page, "location.hash = '#/write?challenge=charge-once'", USABLE))
    };
    (0..REPEATS).map(once).collect()
}
