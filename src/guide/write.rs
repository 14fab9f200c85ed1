//! Pieces of markup that the guide's pages are made of.

use super::document;
use super::read::{Item, Section};
use maud::{Markup, html};

/// Address of the lab, relative to a document. It names the file because some hosts have no folder
/// indexes.
pub(crate) const LAB: &str = "./index.html";

/// Where links of a page lead: it is a part of the lab, or a document in a folder beside it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// In the lab, behind `#/`.
    Lab,
    /// A document of its own, beside the lab.
    Document,
}

impl Place {
    /// The address of a run.
    pub fn run(self, link: &str) -> String {
        let link = crate::link::Link::parse(link).address();
        match self {
            Place::Lab => format!("#{link}"),
            Place::Document => format!("{LAB}#{link}"),
        }
    }

    /// The address of a page of the guide.
    pub fn page(self, name: &str) -> String {
        match self {
            Place::Lab => format!("#/{name}"),
            Place::Document => format!("{name}.html"),
        }
    }

    /// The address at which a pattern is met first: its story, or its document.
    pub fn pattern(self, name: &str) -> String {
        self.page(name)
    }
}

/// The signs that lead to the runs that show an item.
pub fn seen(place: Place, item: &Item<'_>) -> Markup {
    html! {
        @for run in &item.shown {
            " "
            a.see href=(place.run(run.link)) title="See it happen" aria-label="See it happen" {
                "▷"
            }
        }
    }
}

/// `text` without the keys of documents.
pub fn plain(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, key, after)) = keyed(rest) {
        out.push_str(if key.is_empty() { before } else { before.trim_end() });
        rest = after;
    }
    out.push_str(rest);
    out
}

/// The text before the next bracket, the keys in it, and what follows. A bracket with anything but
/// keys, such as a vector, stays in the text.
fn keyed(text: &str) -> Option<(&str, &str, &str)> {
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

/// Every document that these sections name, once, in order.
pub fn documents(all: &[Section<'_>]) -> Vec<&'static str> {
    let parts = all.iter().flat_map(|section| &section.items).flat_map(|item| &item.parts);
    let mut found = Vec::new();
    for part in parts {
        let mut rest = *part;
        while let Some((_, keys, after)) = keyed(rest) {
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

/// What confirms what a page says of real systems.
pub fn sources(all: &[Section<'_>]) -> Markup {
    let documents = documents(all);
    html! {
        @if !documents.is_empty() {
            details.sources {
                summary { "Where this is documented" }
                ul { @for name in documents { li { (name) } } }
            }
        }
    }
}

/// The items of a section as a list of sentences, each with its runs.
pub fn sentences(place: Place, section: &Section<'_>) -> Markup {
    html! {
        ul.said {
            @for item in &section.items { li { (plain(item.part(0))) (seen(place, item)) } }
        }
    }
}

/// A question of an interviewer, with the answer folded away.
pub fn question(place: Place, section: &Section<'_>) -> Markup {
    html! {
        details.question data-question=(section.id) {
            summary { "“" (section.title) "”" }
            (sentences(place, section))
        }
    }
}
