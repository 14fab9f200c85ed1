//! Completes two outcomes of one row that differ only in a figure. A pattern sees one run at a
//! time, so only this comparison may call a result late.

use crate::lesson::telling::{Holdup, Outcome};
use crate::live::duration;
use crate::sim::Span;

/// Ranks the outcomes by their figures, shows a wait in both cells, and names its cause.
pub(super) fn compare(usual: &mut Outcome, now: &mut Outcome) {
    let (Some(usual_row), Some(row)) = (&mut usual.row, &mut now.row) else { return };
    let Some([before, after]) = row.changed_amounts(usual_row) else { return };
    usual.harm.cost = before;
    now.harm.cost = after;
    if row.measure.is_some_and(|measure| measure.is_wait) {
        let [usual_wait, wait] = [before, after].map(|amount| duration(Span(amount)));
        usual_row.cell += &format!(" after {usual_wait}");
        row.cell += &format!(" after {wait}");
        now.result += &format!(" That takes {wait} instead of {usual_wait}.");
    }
    if let Some(holdup) = added_holdup(usual, now).filter(|_| after > before) {
        now.cause = holdup.sentence.clone();
    }
}

/// Returns the wait that has grown the most. The script's own faults cost time in both runs.
fn added_holdup<'o>(usual: &Outcome, now: &'o Outcome) -> Option<&'o Holdup> {
    let growth = |holdup: &&Holdup| {
        let same = usual.holdups.iter().find(|it| it.obstacle == holdup.obstacle);
        holdup.wait.0.saturating_sub(same.map_or(0, |it| it.wait.0))
    };
    now.holdups.iter().max_by_key(growth).filter(|holdup| growth(holdup) > 0)
}
