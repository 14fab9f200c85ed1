//! The pages that compare two designs: a verdict, a table, two runs side by side, and notes.
//!
//! A page has these sections in `texts/comparisons.txt`, and its id in `COMPARISON_IDS`:
//!
//! - `# compare ID | TITLE`: the verdict, which also describes the page to search engines.
//! - `# row | HEADING`: a row of the table, with a line for each design.
//! - `# notes`: sentences that fit no row.
//! - `# side`: a line `NAME | CAPTION` for each design, and the run that is embedded for it.

use super::read::{Item, Section, sections};
use super::write::{UrlContext, labeled_run_links, sources, strip_citations};
use super::{COMPARISONS, needs};
use maud::{Html, html};
use session::page_names::COMPARISON_IDS;

/// The sections of one page. The first is `compare`.
pub(super) struct Comparison(Vec<Section<'static>>);

impl Comparison {
    pub(super) fn named(id: &str) -> Option<Comparison> {
        let all = sections(COMPARISONS);
        let mut pages = all.chunk_by(|_, next| next.kind != "compare");
        pages.find(|page| page[0].id == id).map(|page| Comparison(page.to_vec()))
    }

    pub(super) fn title(&self) -> &'static str {
        self.0[0].title
    }

    pub(super) fn verdict(&self) -> &'static str {
        self.0[0].items.first().map_or("", |item| item.part(0))
    }

    /// Returns the cells and the notes for the search. A cell starts with its column and its row.
    pub(super) fn passages(&self) -> Vec<String> {
        let cells = self.of_kind("row").flat_map(|row| {
            self.lines("side").zip(&row.items).map(|(side, cell)| {
                format!("{} · {}: {}", side.part(0), row.title, strip_citations(cell.part(0)))
            })
        });
        cells.chain(self.lines("notes").map(|note| strip_citations(note.part(0)))).collect()
    }

    fn of_kind(&self, kind: &'static str) -> impl Iterator<Item = &Section<'static>> {
        self.0.iter().filter(move |section| section.kind == kind)
    }

    fn lines(&self, kind: &'static str) -> impl Iterator<Item = &Item<'static>> {
        self.of_kind(kind).flat_map(|section| &section.items)
    }

    /// Renders the page below its title.
    pub(super) fn markup(&self, context: UrlContext) -> Html {
        let id = self.0[0].id;
        html! {
            p.choose data-test="verdict" { (self.verdict()) }
            (self.table(context))
            (needs::links(context, |chart| chart.linked_from.contains(&id)))
            h2.on-screen { "Watch both" }
            div.beside.on-screen {
                @for side in self.lines("side") { (embedded_run(context, side)) }
            }
            h2 { "Also worth knowing" }
            ul.said { @for note in self.lines("notes") { li { (sentence(context, note)) } } }
            (sources(&self.0))
            h2 id="other-comparisons" { "Other comparisons" }
            nav.comparisons aria-labelledby="other-comparisons" { (links(context, Some(id))) }
        }
    }

    fn table(&self, context: UrlContext) -> Html {
        html! {
            table.versus aria-label=(self.title()) {
                thead { tr {
                    td {}
                    @for side in self.lines("side") { th scope="col" { (side.part(0)) } }
                } }
                tbody {
                    @for row in self.of_kind("row") {
                        tr {
                            th scope="row" { (row.title) }
                            @for cell in &row.items { td { (sentence(context, cell)) } }
                        }
                    }
                }
            }
        }
    }
}

/// Renders a link to each comparison but the `current` one.
pub(super) fn links(context: UrlContext, current: Option<&str>) -> Html {
    html! {
        @for id in COMPARISON_IDS.iter().filter(|id| Some(**id) != current) {
            a href=(context.page(id)) { (Comparison::named(id).map_or("", |it| it.title())) }
        }
    }
}

fn sentence(context: UrlContext, item: &Item<'_>) -> Html {
    html! { (strip_citations(item.part(0))) (labeled_run_links(context, item)) }
}

/// Renders one side as a playable run in an `iframe`, which has its own link to the lab.
fn embedded_run(context: UrlContext, side: &Item<'_>) -> Html {
    let (name, caption) = (side.part(0), strip_citations(side.part(1)));
    html! {
        @if let Some(run) = side.shown.first() {
            figure {
                figcaption { b { (name) "." } " " (caption) }
                iframe src=(context.run(&format!("{}&embed=1", run.link)))
                    title={ (name) ". " (caption) } loading="lazy" {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_comparison_has_a_verdict_and_a_full_table_of_its_two_designs() {
        for id in COMPARISON_IDS {
            let page = Comparison::named(id).expect(id);
            assert_eq!(page.0[0].items.len(), 1, "{id}");
            assert_eq!(page.lines("side").filter(|it| it.shown.len() == 1).count(), 2, "{id}");
            assert_eq!(page.verdict().matches("Choose ").count(), 2, "{id}");
            assert!(page.of_kind("row").count() >= 3 && page.lines("notes").count() >= 1, "{id}");
            for section in &page.0[1..] {
                let is_pair = matches!(section.kind, "row" | "side") && section.items.len() == 2;
                assert!(is_pair || section.kind == "notes", "{id}: {}", section.title);
            }
        }
    }
}
