//! **With each value of a setting** as a chart. Its saved picture folds away the same rows as the
//! page, and its CSV has them all.

use super::{Description, interventions_note, own_broken_rules};
use crate::Session;
use lesson::Tone;
use lesson::link::Link;
use lesson::live::is_live;
use measure::variants::{self, ComparisonCategory, ComparisonLine, VariantComparison};
use measure::wording::MISSING;
use view::handout::{Block, Cell, Handout, Table};

const ONE_RUN: &str = "This is one run. A value that works here can still fail in another.";
const IN_FREE_PLAY: &str = " It goes on for at least two minutes of play after your last action.";

/// Returns the rows of the table.
pub fn lines(variants: &VariantComparison) -> Vec<ComparisonLine> {
    let mut all = variants.lines();
    all.retain(|line| line.topic != ComparisonCategory::End);
    all
}

/// Returns the class of a cell with a bad result.
pub fn tone(cell: &variants::Cell) -> Option<&'static str> {
    match cell.tone {
        Tone::Bad => Some("tone-bad"),
        Tone::Warn => Some("tone-warn"),
        _ => None,
    }
}

/// Describes the comparison. `is_shown` says whether the page shows a row.
pub fn describe(
    session: &Session,
    variants: &VariantComparison,
    is_shown: impl Fn(&ComparisonLine) -> bool,
) -> Description {
    let mut notes = Vec::new();
    for variant in &variants.all {
        let all = variants.remarks(variant);
        notes.extend((!all.is_empty()).then(|| format!("{}: {}.", variant.value, all.join("; "))));
    }
    for line in lines(variants).iter().filter(|line| is_shown(line)) {
        let note = |reason| format!("{}: {MISSING} means that {reason}.", line.label);
        notes.extend(line.missing_reason.as_ref().map(note));
    }
    let links: Vec<Link> = variants.all.iter().map(|variant| variant.link.clone()).collect();
    let settings = session.settings().shared_settings(&links, &[variants.param_name]);
    Description {
        title: format!("{}: every value with the same seed", variants.param_label),
        warnings: Vec::from_iter(own_broken_rules(session, Some(variants.param_name))),
        lead: [ONE_RUN, if is_live(&variants.link) { IN_FREE_PLAY } else { "" }].concat(),
        notes,
        method: vec![interventions_note(session, &links), settings],
    }
}

/// Returns the saved file.
pub fn handout(
    session: &Session,
    variants: &VariantComparison,
    is_shown: impl Fn(&ComparisonLine) -> bool,
) -> Handout {
    let lines = lines(variants);
    let mut head = vec![Cell::heading(variants.param_label)];
    for variant in &variants.all {
        let remark = if variant.is_current { "this run" } else { "" };
        let own = Cell { remark, ..Cell::heading(&variant.value) };
        head.push(own.with_class(variant.is_current.then_some("is-now")));
    }
    let row = |line: &ComparisonLine| -> Vec<Cell> {
        let cells = line.cells.iter().map(|cell| match cell {
            Some(cell) => Cell::new(&cell.text).with_class(tone(cell)),
            None => Cell::new("–"),
        });
        [Cell::new(&line.label)].into_iter().chain(cells).collect()
    };
    let records = [head.clone()].into_iter().chain(lines.iter().map(row));
    let records = records.map(|row| row.into_iter().map(|cell| cell.text).collect()).collect();
    // A table of nothing but its headings would say nothing.
    let is_empty = !lines.iter().any(&is_shown);
    let is_shown = |line: &ComparisonLine| is_empty || is_shown(line);
    let rows = lines.iter().filter(|line| is_shown(line)).map(row);
    let findings = session.lesson().map(|lesson| variants.findings(lesson));
    let mut blocks = Vec::from_iter(findings.into_iter().flatten().map(Block::Warning));
    blocks.push(Block::Table(Table([head].into_iter().chain(rows).collect())));
    describe(session, variants, is_shown).handout(blocks, records)
}
