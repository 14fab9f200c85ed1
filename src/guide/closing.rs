//! The key moments of a story, from the pattern's `guide/closing.txt`, and the "Next pattern" link,
//! which follows the order of the home page.
//!
//! `summary.rs` renders the rest of that file, and `recap.rs` the cards with pictures of the run.

use super::read::Item;
use super::write::UrlContext;
use super::{CLOSINGS, closing};
use course::catalog::Catalog;
use maud::{Html, html};

/// A key moment of the story, which the closing page recaps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMoment {
    /// A short title.
    pub title: String,
    /// A one-sentence summary.
    pub text: String,
    /// The number of the event at which this moment occurs.
    pub at: u32,
}

/// Returns the key moments of the default run of `pattern`, each with the id of its story part.
pub fn key_moments(pattern: &str) -> Vec<(KeyMoment, &'static str)> {
    let all = closing(pattern);
    let items = all.iter().filter(|section| section.kind == "seen").flat_map(|it| &it.items);
    let moment = |item: &Item<'static>| {
        let link = lesson::link::Link::parse(item.shown.first()?.link);
        let at = link.cursor_event?.parse().ok()?;
        let [title, text] = [0, 1].map(|part| item.part(part).to_string());
        Some((KeyMoment { title, text, at }, item.part(2)))
    };
    items.filter_map(moment).collect()
}

/// Returns the title of the pattern called `name`, if there is one.
pub(super) fn title(catalog: &Catalog, name: &str) -> Option<&'static str> {
    let listed = catalog.listed().iter().find(|listed| listed.about.name == name);
    listed.map(|listed| listed.about.title)
}

/// Returns the URL of the first chapter of `pattern`.
pub(crate) fn story_url(pattern: &str, context: UrlContext) -> String {
    let entry = super::home::entries().into_iter().find(|entry| entry.pattern == pattern);
    context.run(&entry.map_or_else(|| pattern.to_string(), |entry| entry.start().to_string()))
}

/// Returns the pattern after `pattern` on the learning path, or `None` if `pattern` is the last one
/// or is unknown.
pub fn next(pattern: &str) -> Option<&'static str> {
    let at = CLOSINGS.iter().position(|(name, _)| *name == pattern)?;
    CLOSINGS.get(at + 1).map(|(name, _)| *name)
}

/// Renders the link to the next pattern.
pub fn next_pattern_link(catalog: &Catalog, pattern: &str, context: UrlContext) -> Html {
    let Some((name, title)) = next(pattern).and_then(|name| Some((name, title(catalog, name)?)))
    else {
        return html! {};
    };
    let url = match context {
        UrlContext::Lab => story_url(name, context),
        UrlContext::Document => context.pattern(name),
    };
    way_onward("next-pattern", &url, ["Next pattern", title, super::home::hook(name)])
}

/// Renders one of the links at the end of a summary. `id` is its test id.
pub fn way_onward(id: &str, url: &str, [kind, title, text]: [&str; 3]) -> Html {
    html! {
        a.card href=(url) data-test=(id) {
            span.eyebrow { (kind) }
            strong { (title) }
            span { (text) }
        }
    }
}
