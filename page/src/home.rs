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
use patternscope::guide::home::{
    LIVE, LIVE_PATTERN, Standing, entries, home_with_bookmarks, live_scene,
};
use patternscope::guide::write::Place;
use patternscope::guide::{Page, pages, pictures};
use patternscope::lesson::Catalog;
use patternscope::link::{Complaint, Link};
use patternscope::patterns::catalog_with_exercises;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The posters by the names of their patterns, and the live scene.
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
    // The live scene starts again on the next visit, even if the reader has crashed it.
    if let Ok(Some(crashed)) = document.query_selector("#home .live details[open]") {
        let _ = crashed.remove_attribute("open");
    }
    for (name, _) in picture_names() {
        let css = format!("#home [data-picture={name}]");
        let drawn = document.query_selector(&css).ok().flatten().map(|it| it.inner_html());
        if let Some(drawn) = drawn.filter(|drawn| !drawn.is_empty()) {
            PICTURES.with_borrow_mut(|all| all.push((name, drawn.into())));
        }
    }
}

/// Returns the name of every picture with the pattern that draws it. The live scene is last,
/// because each new picture replaces the markup, which would restart its animation.
fn picture_names() -> impl Iterator<Item = (&'static str, &'static str)> {
    let posters = entries().into_iter().map(|entry| (entry.pattern, entry.pattern));
    posters.chain([(LIVE, LIVE_PATTERN)])
}

fn draw(catalog: &Catalog, name: &'static str) {
    let picture = match name {
        LIVE => live_scene(catalog),
        pattern => catalog.get(pattern).map(pictures::poster),
    };
    let markup = picture.map(|picture| picture.into_string()).unwrap_or_default();
    PICTURES.with_borrow_mut(|all| all.push((name, markup.into())));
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
                <span class="space"></span>
                <nav class="modes" aria-label="To read">
                    { link(Page::Which, "Which pattern when?") }
                    { link(Page::Interview, "Interview") }
                    { link(Page::Exercises, "Exercises") }
                    { link(Page::Glossary, "Glossary") }
                    { link(Page::Log, "Your own log") }
                </nav>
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
            let missing = picture_names()
                .find(|(name, pattern)| drawn(name).is_none() && super::arrival::is_here(pattern));
            let timeout = missing.map(|(name, _)| {
                Timeout::new(0, move || {
                    draw(&catalog, name);
                    count.set(*count + 1);
                })
            });
            move || drop(timeout)
        });
    }
    let picture = |name: &str| drawn(name).map_or_else(String::new, |it| it.to_string());
    let shown = home_with_bookmarks(&catalog_with_exercises(), standing, bookmark, picture);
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
