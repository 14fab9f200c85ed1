//! The links from one summary to its neighbors on the learning path. The last one leads to the
//! interview.

use crate::browser::href;
use crate::widgets::icon::icon;
use course::catalog::Catalog;
use lesson::link::Link;
use patternscope::guide::interview::title;
use patternscope::guide::{CLOSINGS, Page, next};
use yew::prelude::*;

pub(super) fn pager(catalog: &Catalog, pattern: &str) -> Html {
    let Some(index) = CLOSINGS.iter().position(|(name, _)| *name == pattern) else {
        return html! {};
    };
    let previous = index.checked_sub(1).map(|previous| CLOSINGS[previous].0);
    let (onward, label) = match next(pattern) {
        Some(name) => (session::summary_link(name), title(catalog, name)),
        None => (Link::of(Page::Interview.name()), Page::Interview.title()),
    };
    html! {
        <nav class="summary-pager" aria-label="Summaries">
            if let Some(name) = previous {
                <a class="button" rel="prev" href={href(&session::summary_link(name))}
                    aria-label={format!("Previous: {}", title(catalog, name))}
                    data-test="previous-summary">
                    { icon("previous") }<span>{ title(catalog, name) }</span></a>
            }
            <span data-test="summary-count">
                { format!("{} of {}", index + 1, CLOSINGS.len()) }</span>
            <a class="button" rel="next" href={href(&onward)} aria-label={format!("Next: {label}")}
                data-test="next-summary">{ label }{ icon("next") }</a>
        </nav>
    }
}
