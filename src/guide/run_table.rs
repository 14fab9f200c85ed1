//! Renders the `# table` of a closing page, whose cells say whether a setting prevents an anomaly.
//! Each cell opens the run that shows it.
//!
//! The table follows the first screen of its summary, as in transaction isolation. Its lines are:
//!
//! - `lead`, `group` and `note`: the sentence above the table, the heading of the next rows, and a
//!   footnote.
//! - `column` and `row`: a name and a short explanation. A row is followed by one cell for each
//!   column.
//! - `possible` and `prevented`: a cell, with its result and optionally a footnote's number. A `>`
//!   line follows, with the link and its facts.

use super::closing;
use super::read::{Item, Section};
use super::write::{UrlContext, strip_citations};
use maud::{Html, html};
use view::icons;

/// Renders the table of `pattern`, if it has one.
pub fn run_table(pattern: &str, context: UrlContext) -> Html {
    let all = closing(pattern);
    let Some(section) = all.iter().find(|it| it.kind == "table") else { return html! {} };
    let lines = |kind: &'static str| section.items.iter().filter(move |it| it.part(0) == kind);
    let columns: Vec<&Item<'_>> = lines("column").collect();
    html! {
        section.card.run-table data-test="run-table" {
            h2 { (section.title) }
            @for lead in lines("lead") { p.soft { (lead.part(1)) } }
            (table(section, &columns, context))
            ol { @for note in lines("note") { li { (strip_citations(note.part(1))) } } }
        }
    }
}

fn table(section: &Section<'_>, columns: &[&Item<'_>], context: UrlContext) -> Html {
    html! {
        table aria-label=(section.title) {
            thead { tr {
                td {}
                @for it in columns { th scope="col" { (it.part(1)) " " small { (it.part(2)) } } }
            } }
            @for group in blocks(&section.items, "group") {
                tbody {
                    tr { th scope="rowgroup" colspan=(columns.len() + 1) { (group[0].part(1)) } }
                    @for row in blocks(group, "row") {
                        tr {
                            th scope="row" { (row[0].part(1)) " " small { (row[0].part(2)) } }
                            @for (item, column) in row[1..].iter().zip(columns) {
                                td { (cell(item, [&row[0], column], context)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Returns each line of this kind together with the lines up to the next one.
fn blocks<'i, 't>(items: &'i [Item<'t>], kind: &str) -> Vec<&'i [Item<'t>]> {
    let all = items.chunk_by(|_, next| next.part(0) != kind);
    all.filter(|block| block[0].part(0) == kind).collect()
}

fn cell(item: &Item<'_>, [row, column]: [&Item<'_>; 2], context: UrlContext) -> Html {
    let (verdict, icon) =
        if item.part(0) == "possible" { ("Possible", "alert") } else { ("Prevented", "check") };
    let (class, path) = icons::class_and_path(icon);
    html! {
        a.(item.part(0)) href=[item.shown.first().map(|run| context.run(run.link))] {
            svg class=(class) viewBox="0 0 16 16" aria-hidden="true" { path d=(path) {} }
            span.hidden { (row.part(1)) ", " (column.part(1)) ": " }
            b { (verdict) @if !item.part(2).is_empty() { " " sup { (item.part(2)) } } }
            " "
            small { (item.part(1)) }
        }
    }
}
