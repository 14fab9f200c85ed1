//! Reports the results of benches/peers, which compares the engine with similar tools.

use std::path::Path;

use crate::engine::CHECKS;
use crate::samples::{Results, median, run};
use crate::table::Row;

const RATIO: &str = "ratio";
const STATES: &str = "states/s";
const READS: &str = "reads/s";

/// Runs `program` and returns its rows. `engine` holds the native engine results measured just
/// before.
pub fn measure(program: &Path, engine: &Results) -> Vec<Row> {
    eprintln!("the engine and its peers");
    let mut all = Results::default();
    all.append(&run(program, &[]));
    let mut rows = vec![
        all.row("two-phase commit of TLA+, our checker", STATES, "two_phase_states_per_s"),
        all.row("  the same by Stateright", STATES, "two_phase_stateright_states_per_s"),
        all.row("  ours / Stateright", RATIO, "two_phase_per_stateright").at_least(1.0),
        all.row("  with 3 participants", RATIO, "two_phase_small_per_stateright").at_least(1.0),
        all.row("proof for 10 participants by symmetry, our checker", "ms", "symmetry_ms"),
        all.row("  time / Stateright with symmetry", RATIO, "symmetry_time_per_stateright")
            .at_most(0.25),
        all.row("  with a full sort in Stateright", RATIO, "symmetry_time_per_stateright_tuned"),
        all.row("  with 6 participants", RATIO, "symmetry_small_time_per_stateright"),
        all.row("reads after a write, a loop for nothing else", READS, "fresh_loop_per_s"),
        all.row("  the same by our theory", READS, "fresh_model_per_s"),
        all.row("  theory / loop", RATIO, "fresh_model_per_loop").at_least(0.5),
        all.row("  the same by runs of the engine", READS, "fresh_engine_per_s"),
        all.row("  engine / loop", RATIO, "fresh_engine_per_loop"),
        all.row("  share of fresh reads, by all three", "", "fresh_share"),
    ];
    let stateright = median(all.samples("two_phase_stateright_states_per_s"));
    for pattern in engine.names_with_prefix(CHECKS).filter(|_| stateright.is_finite()) {
        let rates = engine.samples(&format!("{CHECKS}{pattern}"));
        let ratios = rates.iter().map(|rate| rate / stateright).collect();
        let what = format!("checks of {pattern} / Stateright");
        rows.push(Row::new(&what, RATIO, ratios).at_least(1.0 / 3.0));
    }
    rows
}
