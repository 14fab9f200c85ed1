//! Completes two outcomes of one row that differ only in a figure. A pattern sees one run at a
//! time, so only this comparison may call a result late.

use lesson::live::duration;
use lesson::telling::{FaultDelay, Outcome, Row};
use sim::Span;

/// Ranks the outcomes by their figures, shows a wait in both cells, and names its cause.
pub(super) fn compare(usual: &mut Outcome, now: &mut Outcome) {
    let (Some(usual_row), Some(row)) = (&mut usual.row, &mut now.row) else { return };
    let Some([before, after]) = row.changed_amounts(usual_row) else {
        // Two results that are equally right still differ in the figure that their cells show.
        if let Some(amounts) = shown_amounts(usual_row, row).filter(|_| usual.harm == now.harm) {
            [usual.harm.cost, now.harm.cost] = amounts;
        }
        return;
    };
    usual.harm.cost = before;
    now.harm.cost = after;
    if row.compared_figure.is_some_and(|measure| measure.is_wait) {
        let [usual_wait, wait] = [before, after].map(|amount| duration(Span(amount)));
        usual_row.cell_text += &format!(" after {usual_wait}");
        row.cell_text += &format!(" after {wait}");
        *now = now.clone().with_remark(&format!("That takes {wait} instead of {usual_wait}."));
    }
    if let Some(holdup) = added_holdup(usual, now).filter(|_| after > before) {
        now.cause = holdup.sentence.clone();
    }
}

/// Returns the figures in the cells of both rows, if they differ by more than their tolerance.
fn shown_amounts(usual: &Row, now: &Row) -> Option<[u64; 2]> {
    let (before, after) =
        usual.compared_figure.zip(now.compared_figure).filter(|(it, _)| !it.is_wait)?;
    // Another result, such as another price, is not better for coming sooner.
    if after.amount < before.amount && now.compared_value != now.cell_text {
        return None;
    }
    let amounts = [before.amount, after.amount];
    (before.amount.abs_diff(after.amount) > before.tolerance).then_some(amounts)
}

/// Returns the wait that has grown the most. The script's own faults cost time in both runs.
fn added_holdup<'o>(usual: &Outcome, now: &'o Outcome) -> Option<&'o FaultDelay> {
    let growth = |holdup: &&FaultDelay| {
        let same = usual.fault_delays.iter().find(|it| it.obstacle == holdup.obstacle);
        holdup.wait.0.saturating_sub(same.map_or(0, |it| it.wait.0))
    };
    now.fault_delays.iter().max_by_key(growth).filter(|holdup| growth(holdup) > 0)
}
