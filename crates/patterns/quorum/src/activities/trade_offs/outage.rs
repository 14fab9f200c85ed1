//! The assumption **Clinics down**, which measures the grid of R and W during an outage.

use super::pictures::{grid_columns, with_needs};
use super::{CLINICS, Design, READ, WRITE, count};
use crate::Handoff;
use crate::engine::record::letter;
use lesson::kit::trade_offs::{Column, FaultPlan, Figure, Picture, PlannedFault, Statistic};
use lesson::{Param, Values};

const SIZES: &[(&str, &str)] = &[
    ("0", "0"),
    ("1", "1"),
    ("2", "2"),
    ("3", "3"),
    ("4", "4"),
    ("5", "5"),
    ("6", "6"),
    ("7", "7"),
];

/// Adds the assumption. It has no size but 0 if an outage would stop the probe's requests.
pub(super) fn with_outage(picture: Picture) -> Picture {
    let size = Param::number("down", "Clinics down", 0, "").range(|values| {
        // The doctors of the probe need Clinics A and B.
        (0, if Design::of(values).asks_all { (values.number("n") - 2).max(0) } else { 0 })
    });
    picture
        .with_planned_fault(PlannedFault { size, size_in_run: |_| Some(0), columns, advise }, SIZES)
}

/// Crashes the last clinics before the probe's write.
fn columns(values: &Values, down: u64) -> Vec<Column> {
    let (design, down) = (Design::of(values), down as u16);
    let crashes = (design.n - down..design.n).map(|clinic| format!("0.crash.{}", letter(clinic)));
    let crashes = Vec::from_iter(crashes).join("~");
    let failing = [&WRITE, &READ].into_iter().filter(|request| design.spare(request) < down);
    let failing: Vec<Figure> = failing.map(|request| request.wait()).collect();
    let during_outage = |mut column: Column| {
        if matches!(column.statistic, Statistic::PassingStreak(_)) {
            return column;
        }
        column.queries.iter_mut().for_each(|query| *query += &format!("&do={crashes}"));
        // Both quorums come from the clinics that are left, so they overlap sooner.
        column.is_possible &= design.r + design.w <= design.n - down;
        if values.choice::<Handoff>("handoff") != Handoff::Off {
            // Hints for the crashed clinics make a run up to twice as long.
            column.runs = column.runs.div_ceil(2);
        }
        // A square whose request fails has no share of outdated reads, least of all 0%.
        if let (None, Some(wait)) = (column.only_relevant_setting, failing.first()) {
            column.figure.source = wait.source.clone();
        }
        if failing.iter().any(|wait| wait.source == column.figure.source) {
            column = Column { runs: 1, text_if_missing: Some("fails"), ..column };
        }
        column
    };
    grid_columns(values).into_iter().map(during_outage).collect()
}

fn advise(mut picture: Picture, plan: &FaultPlan<'_>) -> Picture {
    let down = plan.size as u16;
    if down == 0 {
        return picture;
    }
    picture.assumptions_text += &format!(
        " With {} down, a request fails if too few are left, and “survives” includes these \
         crashes. Replicas in one zone share power and network, so they fail together.",
        count(CLINICS, down)
    );
    picture.use_cases.clear();
    let design @ Design { n, .. } = Design::of(plan.own);
    if 2 * (n - down) <= n {
        picture.missing_needs = format!(
            "No values are safe with {down} of {n} clinics down. Reads and writes can each wait \
             for at most {}, so R\u{a0}+\u{a0}W cannot exceed {n}.",
            n - down
        );
    }
    with_needs(picture, design, down)
}
