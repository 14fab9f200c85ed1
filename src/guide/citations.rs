//! Citations such as `[riak]` in the guide's texts. They are removed from the displayed sentences,
//! and their sources (`texts/documents.txt`) are listed under "Where this is documented".

use super::read::Section;
use maud::{Html, html};

/// The sources for statements about real systems, one per line: `key | name | statement`.
const SOURCES: &str = include_str!("texts/documents.txt");

/// Returns the name of the source with this citation key, and the statement that the source
/// supports.
pub fn document(key: &str) -> Option<(&'static str, &'static str)> {
    SOURCES.lines().find_map(|line| {
        let (known, rest) = line.split_once(" | ")?;
        (known == key).then(|| rest.split_once(" | ").unwrap_or((rest, "")))
    })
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
pub fn sources(all: &[Section<'_>]) -> Html {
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
