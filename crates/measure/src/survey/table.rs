//! Formats the results of a parameter sweep as text tables for the command line.

use super::{Survey, SurveyCurve, SurveyRow};
use lesson::{Plot, Sweep, format_rounded};
use std::fmt::{self, Write};

impl Survey {
    /// Formats these results of `sweep` with one table per plot. A table has a column for each
    /// curve of the plot (`SurveyCurve`), and a row for each value of the varied parameter.
    pub fn table(&self, sweep: &Sweep) -> String {
        let mut out = String::new();
        // Writing to a String cannot fail.
        let _ = self.write(sweep, &mut out);
        out
    }

    fn write(&self, sweep: &Sweep, out: &mut String) -> fmt::Result {
        writeln!(out, "{}\n{}\n", sweep.title, sweep.watch)?;
        for line in &self.curves {
            let name = if line.name.is_empty() { "measured" } else { line.name };
            writeln!(out, "{name}: {}", line.link)?;
        }
        writeln!(out, "Seeds 1 to {}. Mean, 95 % interval; = theory", self.runs_per_row)?;
        for plot in sweep.plots {
            writeln!(out, "\n{}", self.label(plot.metric))?;
            self.write_plot(plot, out)?;
            for source in self.theory_sources(plot.metric) {
                writeln!(out, "theory: {source}")?;
            }
        }
        Ok(())
    }

    fn write_plot(&self, plot: &Plot, out: &mut String) -> fmt::Result {
        let over = self.varied_param.map_or("", |over| over.name);
        let first = &self.curves[0].rows;
        let head = |line: &SurveyCurve| line.name.to_string();
        let mut rows = vec![(over.to_string(), self.curves.iter().map(head).collect::<Vec<_>>())];
        for (at, row) in first.iter().enumerate() {
            let cells = self.curves.iter().map(|line| cell(&line.rows[at], plot));
            rows.push((row.value.clone(), cells.collect()));
        }
        let width = |text: &String| text.chars().count();
        let label = rows.iter().map(|(label, _)| width(label)).fold(0, usize::max);
        let widest =
            |at: usize| rows.iter().map(|(_, cells)| width(&cells[at])).fold(0, usize::max);
        let widths: Vec<usize> = (0..self.curves.len()).map(widest).collect();
        for (name, cells) in &rows {
            write!(out, "{name:>label$}")?;
            for (cell, cell_width) in cells.iter().zip(&widths) {
                write!(out, "  {cell:>cell_width$}")?;
            }
            out.push('\n');
        }
        Ok(())
    }
}

/// Formats a cell as "36 (35.1–36.9) = 36": the mean, its 95% confidence interval, and the
/// theoretical value if there is one. Returns a dash if no run had the metric.
fn cell(row: &SurveyRow, plot: &Plot) -> String {
    let Some(summary) = row.summary(plot) else { return "–".to_string() };
    let [mean, low, high] =
        [summary.mean, summary.confidence_interval.0, summary.confidence_interval.1]
            .map(format_rounded);
    let theory =
        row.prediction_for(plot.metric).map(|it| format!(" = {}", format_rounded(it.mean)));
    format!("{mean} ({low}–{high}){}", theory.unwrap_or_default())
}
