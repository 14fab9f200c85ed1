//! Runs `benches/engine` natively and in the browser by turns, and sets the number of rounds. Sets
//! the targets for growth with the input, for wasm relative to native code, and for memory use.

use std::path::Path;

use e2e::Page;

use crate::samples::{Results, Samples, compare, parse, run};
use crate::table::{Row, Table, catch_panic};

/// Number of rounds. Native and wasm runs alternate, so that machine load affects both.
const ROUNDS: usize = 5;

const RATIO: &str = "ratio";
/// Label of a cold measurement, taken while the browser is still compiling.
const FIRST: &str = "  the same, the first time after loading";

/// Name prefix of the measurements of a pattern's model checks.
pub const CHECKS: &str = "checks/";

/// Adds the engine's rows to `table`, and returns the native measurements.
pub fn measure(table: &Table, native: &Path, folder: &Path) -> Results {
    let page = catch_panic(|| Page::start_at(folder.to_owned()));
    let in_browser = |mode: &str| {
        page.as_ref().map_err(String::clone).and_then(|page| catch_panic(|| in_page(page, mode)))
    };
    let (mut natively, mut in_wasm, mut ratios) = <(Results, Results, Results)>::default();
    for round in 1..=ROUNDS {
        eprintln!("the engine, round {round} of {ROUNDS}");
        let native = run(native, &[]);
        let wasm = in_browser("");
        natively.append(&native);
        in_wasm.append(&wasm);
        ratios.append(&native.and_then(|native| wasm.map(|wasm| compare(&wasm, &native))));
    }
    const EVENTS: &str = "engine_events_per_s";
    const EVENT: &str = "rederive_event_us";
    const FEW_FAULTS: &str = "tell_100_faults_ms";
    const MANY_FAULTS: &str = "tell_1000_faults_ms";
    const RAFT: &str = "raft_events_per_s";
    const SURVEY: &str = "survey_runs_per_s";
    for row in [
        natively.row("noise: the same work each time, native", "ms", "fixed_work_ms"),
        natively.row("engine alone, native", "events/s", EVENTS),
        in_wasm.row("engine alone, wasm", "events/s", EVENTS),
        ratios.row("  wasm / native", RATIO, EVENTS),
        natively.row("five nodes replicate by Raft, native", "events/s", RAFT),
        in_wasm.row("five nodes replicate by Raft, wasm", "events/s", RAFT),
        ratios.row("  wasm / native", RATIO, RAFT),
        natively.row("re-derived event, native", "µs", EVENT),
        in_wasm.row("re-derived event, wasm", "µs", EVENT),
        ratios.row("  wasm / native", RATIO, EVENT),
        in_wasm.row("re-derive a 5,000-event link, wasm", "ms", "rederive_5000_ms"),
        in_wasm.row("  the first time after loading", "ms", "first_5000_ms"),
        in_wasm.row("re-derive the default story, wasm", "ms", "story_ms"),
        natively.row("tell a chapter with 100 faults, native", "ms", FEW_FAULTS),
        natively.row("  with 1,000 faults", "ms", MANY_FAULTS),
        natively.row("  1,000 / 100", RATIO, "tell_growth").at_most(12.0),
        in_wasm.row("tell a chapter with 100 faults, wasm", "ms", FEW_FAULTS),
        in_wasm.row("  with 1,000 faults", "ms", MANY_FAULTS),
        in_wasm.row("  1,000 / 100", RATIO, "tell_growth").at_most(12.0),
        in_wasm.row("seek in 10,000 events, wasm: median", "ms", "seek_median_ms"),
        in_wasm.row("seek in 10,000 events, wasm: worst", "ms", "seek_worst_ms"),
        natively.row("curve over R and W, native", "runs/s", SURVEY),
        in_wasm.row("curve over R and W, wasm", "runs/s", SURVEY),
        ratios.row("  wasm / native", RATIO, SURVEY).at_least(0.6),
        ratios.row(FIRST, RATIO, "first_survey_runs_per_s"),
    ] {
        table.add(&row);
    }
    checks(&natively, &in_wasm, &ratios).iter().for_each(|row| table.add(row));
    eprintln!("the engine at ten times the usual size");
    natively.append(&run(native, &["scale"]));
    in_wasm.append(&in_browser("scale"));
    for (results, platform) in [(&natively, "native"), (&in_wasm, "wasm")] {
        let label = format!("grading 1,200 hand-ins, {platform}: time / that of 120");
        table.add(&results.row(&label, RATIO, "grading_growth").at_most(12.0));
    }
    for (results, label, name, most_mb) in [
        (&natively, "200,000 runs, native", "runs", 2_000.0),
        (&in_wasm, "200,000 runs, wasm", "runs", 500.0),
        (&natively, "2,000,000 states, native", "states", 2_000.0),
        (&natively, "2,000,000 states, two threads", "parallel_states", 2_000.0),
        (&in_wasm, "200,000 states, wasm", "states", 500.0),
    ] {
        let label = format!("{label}: time / that of a tenth");
        table.add(&results.row(&label, RATIO, &format!("{name}_growth")));
        table.add(&results.row("  memory", "MB", &format!("{name}_mb")).at_most(most_mb));
    }
    natively
}

/// Returns the throughput of every pattern's model checks natively, and of some also in wasm.
fn checks(natively: &Results, in_wasm: &Results, ratios: &Results) -> Vec<Row> {
    const STATES: &str = "states/s";
    let mut rows = Vec::new();
    for pattern in natively.names_with_prefix(CHECKS) {
        let name = format!("{CHECKS}{pattern}");
        rows.push(natively.row(&format!("checks of {pattern}, native"), STATES, &name));
        if in_wasm.names_with_prefix(CHECKS).any(|other| other == pattern) {
            rows.push(in_wasm.row(&format!("checks of {pattern}, wasm"), STATES, &name));
            rows.push(ratios.row("  wasm / native", RATIO, &name).at_least(0.6));
            rows.push(ratios.row(FIRST, RATIO, &format!("first_{name}")));
        }
    }
    rows
}

fn in_page(page: &Page, mode: &str) -> Result<Samples, String> {
    page.visit(&format!("#{mode}"));
    page.wait_until("the figures", "document.querySelector('pre').textContent");
    parse(&page.text("pre"))
}
