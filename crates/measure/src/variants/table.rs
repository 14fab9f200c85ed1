//! Formats the "Compare settings" table as text for the command line.

use super::{Cell, ComparisonLine, VariantComparison};
use lesson::Tone;
use std::fmt;

/// Width of the label column. A longer label gets a row of its own.
const LABEL_WIDTH: usize = 32;

/// A table with one column for each value of the compared setting. A star marks the current value.
impl fmt::Display for VariantComparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (lines, all) = (self.exact_lines(), &self.all);
        let heads: Vec<String> = all
            .iter()
            .map(|one| if one.is_current { format!("{}*", one.value) } else { one.value.clone() })
            .collect();
        let differing: Vec<&ComparisonLine> = lines.iter().filter(|line| line.differs).collect();
        let widest = |at: usize| {
            let cells = differing.iter().map(|line| text(line.cells[at].as_ref()));
            cells.map(|text| width(&text)).fold(width(&heads[at]), usize::max)
        };
        let widths: Vec<usize> = (0..all.len()).map(widest).collect();
        let row = |f: &mut fmt::Formatter<'_>, label: &str, cells: &[String]| {
            if width(label) > LABEL_WIDTH {
                writeln!(f, "{label}")?;
            }
            let label = if width(label) > LABEL_WIDTH { "" } else { label };
            write!(f, "{label:<LABEL_WIDTH$}")?;
            for (cell, cell_width) in cells.iter().zip(&widths) {
                write!(f, "  {cell:>cell_width$}")?;
            }
            writeln!(f)
        };
        writeln!(
            f,
            "{}\n\nOther values of {} with the same seed (* current value)\n",
            self.link, self.param_name
        )?;
        row(f, self.param_label, &heads)?;
        for line in differing {
            let cells: Vec<String> = line.cells.iter().map(|cell| text(cell.as_ref())).collect();
            row(f, &line.label, &cells)?;
        }
        writeln!(f, "\nThe same for all values")?;
        for line in lines.iter().filter(|line| !line.differs) {
            writeln!(f, "  {}: {}", line.label, text(line.cells.first().and_then(Option::as_ref)))?;
        }
        for variant in all {
            let remarks = self.remarks(variant).join("; ");
            let remarks = if remarks.is_empty() { remarks } else { format!("\n  {remarks}") };
            writeln!(f, "\n{}: {}{remarks}", variant.value, variant.link)?;
        }
        Ok(())
    }
}

/// Returns the text of a cell. For a broken guarantee, adds the event that broke it.
pub(super) fn text(cell: Option<&Cell>) -> String {
    let Some(cell) = cell else { return "–".to_string() };
    let at = cell.event.filter(|_| cell.tone == Tone::Bad);
    at.map_or_else(|| cell.text.clone(), |event| format!("{} at {event}", cell.text))
}

fn width(text: &str) -> usize {
    text.chars().count()
}
