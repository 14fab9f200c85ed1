//! The pieces of HTML that the guide's pages share: the ▷ link ("See it happen"), a list of
//! sentences, and an interview question with its collapsed answer.
//!
//! This file also re-exports the helpers from `urls.rs` and `citations.rs`.

use super::read::{Item, Section};
use super::urls::LAB;
use maud::{Html, html};

pub use super::citations::{cited_sources, sources, strip_citations};
pub use super::urls::UrlContext;

/// Renders a ▷ link for each run that demonstrates `item`, and the link to its chart.
pub fn run_links(context: UrlContext, item: &Item<'_>) -> Html {
    let runs = item.shown.iter().map(|run| run.link);
    html! { (see_links(context, runs)) (chart_link(context, item)) }
}

/// Renders the link to the chart of `item`, if it has one.
pub fn chart_link(context: UrlContext, item: &Item<'_>) -> Html {
    let lab = if context == UrlContext::Document { LAB } else { "" };
    html! {
        @if let Some(chart) = item.chart {
            " "
            a.chart-link href={ (lab) "#/" (chart.address) } data-test="chart-link" {
                "Chart: " (chart.title)
            }
        }
    }
}

/// Like [`run_links`], for a page that does not explain ▷.
pub(super) fn labeled_run_links(context: UrlContext, item: &Item<'_>) -> Html {
    links(context, "▷\u{a0}See\u{a0}it", item.shown.iter().map(|run| run.link))
}

/// Renders a ▷ link for each of `runs`.
pub(super) fn see_links(context: UrlContext, runs: impl Iterator<Item: AsRef<str>>) -> Html {
    links(context, "▷", runs)
}

/// Several links in a row are numbered, so that a reader can tell them apart.
fn links(context: UrlContext, text: &str, runs: impl Iterator<Item: AsRef<str>>) -> Html {
    let urls: Vec<String> = runs.map(|run| context.run(run.as_ref())).collect();
    html! {
        @for (number, url) in (1..).zip(&urls) {
            @let (text, label) = match urls.len() {
                1 => (text.to_string(), "See it happen".to_string()),
                all => (format!("▷\u{a0}Run\u{a0}{number}"), format!("See run {number} of {all}")),
            };
            // A link must not wrap onto a line of its own.
            "\u{a0}"
            a.see href=(url) title=(label) aria-label=(label) { (text) }
        }
    }
}

/// Renders a section's items as a list of sentences, each with links to its runs.
pub fn sentences(context: UrlContext, section: &Section<'_>) -> Html {
    html! {
        ul.said {
            @for item in &section.items {
                li { (strip_citations(item.part(0))) (run_links(context, item)) }
            }
        }
    }
}

/// Renders an interview question, with its answer collapsed.
pub fn question(context: UrlContext, section: &Section<'_>) -> Html {
    html! {
        details.question data-question=(section.id) {
            summary { "“" (section.title) "”" }
            (sentences(context, section))
        }
    }
}
