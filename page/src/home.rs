//! The home page, and the pages that are read: the guide's markup in the frame of the lab.
//!
//! A released page has the home page before the engine comes, with pictures of real runs in it.
//! They are kept for when the reader comes back; where there are none they are drawn one by one.

use crate::Begin;
use crate::address::window;
use crate::exercise::list::All;
use crate::exercise::mark::Mark;
use crate::header::brand;
use crate::later::{Later, Part};
use crate::practice::{self, Practice};
use crate::progress::progress;
use crate::theme::ThemeButton;
use crate::words::set_title;
use gloo_timers::callback::Timeout;
use patternscope::guide::home::{Entry, Standing, entries, home_with_bookmarks, picture};
use patternscope::guide::write::Place;
use patternscope::guide::{Page, pages};
use patternscope::lesson::{Complaint, Link};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The pictures of patterns, by their names.
    static PICTURES: RefCell<Vec<(&'static str, Rc<str>)>> = const { RefCell::new(Vec::new()) };
    /// Markup of the links to the static documents. Empty in a development build, which has none.
    static DOCUMENTS: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Keeps the pictures and document links of the static home page, before it is replaced.
pub fn keep_static_parts() {
    let Some(document) = window().document() else { return };
    if let Ok(Some(links)) = document.query_selector("#home .documents") {
        DOCUMENTS.set(links.outer_html());
    }
    for Entry { pattern, .. } in entries() {
        let css = format!("#home [data-picture={pattern}]");
        let drawn = document.query_selector(&css).ok().flatten().map(|it| it.inner_html());
        if let Some(drawn) = drawn.filter(|drawn| !drawn.is_empty()) {
            PICTURES.with_borrow_mut(|all| all.push((pattern, drawn.into())));
        }
    }
}

fn drawn(pattern: &str) -> Option<Rc<str>> {
    let own = |all: &Vec<(&str, Rc<str>)>| {
        all.iter().find(|(name, _)| *name == pattern).map(|(_, drawn)| drawn.clone())
    };
    PICTURES.with_borrow(own)
}

/// How far the reader has come with `pattern`.
fn standing(pattern: &str) -> Standing {
    let progress = progress();
    match (progress.story(pattern), progress.bookmark(pattern)) {
        (Some(story), _) if story.done => Standing::Done,
        (_, Some(bookmark)) => Standing::Begun(bookmark.part, bookmark.of),
        (Some(story), None) => Standing::Begun(story.part, story.of),
        (None, None) => Standing::New,
    }
}

/// Returns the link to the furthest part that the reader has reached in the chapters of `pattern`.
fn bookmark(pattern: &str) -> Option<Link> {
    progress().bookmark(pattern).map(|bookmark| Link::parse(&bookmark.link))
}

/// The frame around everything that is not a pattern.
pub fn frame(inner: Html) -> Html {
    let link = |page: Page, words: &'static str| {
        html! { <a href={format!("#/{}", page.name())}>{ words }</a> }
    };
    html! {
        <>
            <header class="top">
                { brand() }
                <nav class="modes" aria-label="To read">
                    { link(Page::Which, "Which pattern when?") }
                    { link(Page::Interview, "Interview") }
                    { link(Page::Exercises, "Exercises") }
                    { link(Page::Glossary, "Glossary") }
                    { link(Page::Log, "Your own log") }
                </nav>
                <span class="space"></span>
                <ThemeButton />
            </header>
            { inner }
        </>
    }
}

/// The properties of a page that is read.
#[derive(Properties, PartialEq)]
pub struct Reading {
    pub begin: Begin,
    pub link: Link,
}

/// The catalog as a way in.
#[component]
pub fn Home(Begin { catalog }: &Begin) -> Html {
    use_effect_with((), |()| practice::leave());
    let count = use_state(|| 0);
    {
        // One a frame, so that the page is there first.
        let (catalog, count) = (catalog.clone(), count.clone());
        use_effect_with(*count, move |_| {
            let missing = entries().into_iter().find(|entry| drawn(entry.pattern).is_none());
            let timeout =
                missing.filter(|entry| super::arrival::is_here(entry.pattern)).map(|entry| {
                    Timeout::new(0, move || {
                        if let Some(trace) = catalog.run(&Link::of(entry.pattern)) {
                            let drawn = picture(&entry, &trace).into_string();
                            PICTURES.with_borrow_mut(|all| all.push((entry.pattern, drawn.into())));
                        }
                        count.set(*count + 1);
                    })
                });
            move || drop(timeout)
        });
    }
    let picture = |name: &str| drawn(name).map_or_else(String::new, |it| it.to_string());
    let shown = home_with_bookmarks(catalog, standing, bookmark, picture);
    let mut markup = shown.into_string();
    DOCUMENTS.with_borrow(|links| markup.push_str(links));
    html! { <main class="home">{ raw(markup) }</main> }
}

/// Markup that was escaped where it was made.
pub fn raw(markup: String) -> Html {
    Html::from_html_unchecked(AttrValue::from(markup))
}

/// What stands at `#/` and at addresses that are no pattern's.
pub fn reading(begin: &Begin, link: &Link, complaint: Option<&Complaint>) -> Html {
    // Only a name is asked for here: the pages and their texts come later.
    let read = match Page::named(&link.pattern) {
        Some(Page::Log) => html! { <Later key="log" part={Part::Log(begin.clone())} /> },
        _ => html! { <Later part={Part::Read(begin.clone(), link.clone())} /> },
    };
    frame(html! {
        <>
            if let Some(complaint) = complaint {
                <p class="notice warn" role="status" data-test="complaints">
                    <span><code>{ &complaint.part }</code>{ ": " }{ &complaint.why }{ "." }</span>
                </p>
            }
            { read }
        </>
    })
}

/// The page that is read at `link`, or the way in.
#[component]
pub fn Read(Reading { begin, link }: &Reading) -> Html {
    let page = Page::named(&link.pattern);
    use_effect_with(page, |page| {
        let title = page.map(|page| format!("{} · patternscope", page.title()));
        set_title(title.as_deref().unwrap_or("patternscope"));
    });
    let Some(page) = page else { return html! { <Home ..begin.clone() /> } };
    match page {
        Page::Interview => {
            let topic = link.param("topic").unwrap_or_default().to_string();
            html! { <Practice begin={begin.clone()} {topic} /> }
        }
        Page::Exercises => html! { <All /> },
        Page::Mark => {
            let exercise = link.param("of").unwrap_or_default().to_string();
            html! { <Mark begin={begin.clone()} {exercise} /> }
        }
        page => html! {
            <main>{ raw(pages::page(page, &begin.catalog, Place::Lab).into_string()) }</main>
        },
    }
}
