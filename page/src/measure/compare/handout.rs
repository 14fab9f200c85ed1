//! The saved file of **With each value of a setting**. Its picture folds away the same rows as the
//! page, and its CSV has them all.

use super::{Compare, ONE_RUN, caption, tone};
use crate::measure::handout::interventions_note;
use crate::measure::own_broken_rules;
use crate::measure::place::EACH;
use crate::save::offer::{Savable, Subject};
use lesson::link::Link;
use measure::variants::{ComparisonCategory, ComparisonLine, VariantComparison};
use measure::wording::MISSING;
use patternscope::patterns::catalog;
use session::Session;
use std::rc::Rc;
use view::handout::{Block, Cell, Handout, Table};
use yew::prelude::*;

impl Compare {
    /// Offers `variants`, once they are complete and about the present run.
    pub(super) fn savable(&self, variants: &VariantComparison) -> Html {
        if self.pending.is_some() {
            return html! {};
        }
        let name = format!("{EACH}{}", variants.param_name);
        let (variants, shows_same) = (variants.clone(), self.state.shows_same);
        let content = move |session: Rc<Session>| {
            handout(&session, &variants, |line| line.differs || shows_same)
        };
        html! { <Savable subject={Subject::Table} {name} content={Callback::from(content)} /> }
    }
}

/// `is_shown` says whether the page shows a line.
fn handout(
    session: &Session,
    variants: &VariantComparison,
    is_shown: impl Fn(&ComparisonLine) -> bool,
) -> Handout {
    let mut lines = variants.lines();
    lines.retain(|line| line.topic != ComparisonCategory::End);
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
    let rows = lines.iter().filter(|line| is_empty || is_shown(line)).map(row);

    let findings = catalog().get(session.trace.pattern).map(|lesson| variants.findings(lesson));
    let warnings = own_broken_rules(session, Some(variants.param_name)).into_iter();
    let mut blocks: Vec<Block> =
        warnings.chain(findings.into_iter().flatten()).map(Block::Warning).collect();
    blocks.push(Block::Paragraph(ONE_RUN.to_string()));
    blocks.push(Block::Table(Table([head].into_iter().chain(rows).collect())));
    let mut notes = Vec::new();
    for variant in &variants.all {
        let all = variants.remarks(variant);
        notes.extend((!all.is_empty()).then(|| format!("{}: {}.", variant.value, all.join("; "))));
    }
    for line in lines.iter().filter(|line| is_empty || is_shown(line)) {
        let note = |reason| format!("{}: {MISSING} means that {reason}.", line.label);
        notes.extend(line.missing_reason.as_ref().map(note));
    }
    let links: Vec<Link> = variants.all.iter().map(|variant| variant.link.clone()).collect();
    notes.push(interventions_note(&session.trace));
    notes.push(session.settings().shared_settings(&links, &[variants.param_name]));
    Handout { title: caption(variants), blocks, notes, records, ..Handout::default() }
}
