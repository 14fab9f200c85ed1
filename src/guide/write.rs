//! Provides helpers that the guide's pages share for writing HTML. They build URLs, render links to
//! runs, and handle citations.

use super::document;
use super::read::{Item, Section};
use maud::{Markup, html};

#[doc(hidden)]
pub use crate::compat::renamed::guide_write::*;

/// The URL of the lab, relative to a static page. It names `index.html` explicitly, because some
/// web hosts do not serve that file for the URL of its folder.
pub(crate) const LAB: &str = "./index.html";

/// The context in which a page is rendered, which determines the form of its URLs.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum UrlContext {
    /// Inside the lab, under `#/`.
    Lab,
    /// A static HTML file next to the lab.
    Document,
}

impl UrlContext {
    /// Returns the URL of a run.
    pub fn run(self, link: &str) -> String {
        let link = crate::link::Link::parse(link).address();
        match self {
            UrlContext::Lab => format!("#{link}"),
            UrlContext::Document => format!("{LAB}#{link}"),
        }
    }

    /// Returns the URL of a page of the guide.
    pub fn page(self, name: &str) -> String {
        match self {
            UrlContext::Lab => format!("#/{name}"),
            UrlContext::Document => format!("{name}.html"),
        }
    }

    /// Returns the URL of a pattern's entry point: its story in the lab, or its static page.
    pub fn pattern(self, name: &str) -> String {
        self.page(name)
    }
}

/// Renders a ▷ link for each run that demonstrates `item`.
pub fn run_links(context: UrlContext, item: &Item<'_>) -> Markup {
    html! {
        @for run in &item.shown {
            " "
            a.see href=(context.run(run.link)) title="See it happen" aria-label="See it happen" {
                "▷"
            }
        }
    }
}

/// Returns `text` without its citations, such as `[riak]`.
pub fn strip_citations(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, key, after)) = split_citation(rest) {
        out.push_str(if key.is_empty() { before } else { before.trim_end() });
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Splits `text` at its next citation, such as `[riak]`. Returns the text before it, the
/// comma-separated keys in the brackets, and the text after it. Brackets that contain anything but
/// known keys, such as the vector `[1, 0]`, are not citations.
fn split_citation(text: &str) -> Option<(&str, &str, &str)> {
    let mut from = 0;
    loop {
        let open = from + text[from..].find('[')?;
        let close = open + text[open..].find(']')?;
        let keys = &text[open + 1..close];
        if keys.split(", ").all(|key| document(key).is_some()) {
            return Some((&text[..open], keys, &text[close + 1..]));
        }
        from = close;
    }
}

/// Returns the names of the sources that the sections cite, in order and without duplicates.
pub fn cited_sources(all: &[Section<'_>]) -> Vec<&'static str> {
    let parts = all.iter().flat_map(|section| &section.items).flat_map(|item| &item.parts);
    let mut found = Vec::new();
    for part in parts {
        let mut rest = *part;
        while let Some((_, keys, after)) = split_citation(rest) {
            for (name, _) in keys.split(", ").filter_map(document) {
                if !found.contains(&name) {
                    found.push(name);
                }
            }
            rest = after;
        }
    }
    found
}

/// Renders the list of sources for a page's statements about real systems.
pub fn sources(all: &[Section<'_>]) -> Markup {
    let names = cited_sources(all);
    html! {
        @if !names.is_empty() {
            details.sources {
                summary { "Where this is documented" }
                ul { @for name in names { li { (name) } } }
            }
        }
    }
}

/// Renders a section's items as a list of sentences, each with links to its runs.
pub fn sentences(context: UrlContext, section: &Section<'_>) -> Markup {
    html! {
        ul.said {
            @for item in &section.items {
                li { (strip_citations(item.part(0))) (run_links(context, item)) }
            }
        }
    }
}

/// Renders an interview question, with its answer collapsed.
pub fn question(context: UrlContext, section: &Section<'_>) -> Markup {
    html! {
        details.question data-question=(section.id) {
            summary { "“" (section.title) "”" }
            (sentences(context, section))
        }
    }
}
