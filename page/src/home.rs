//! Shows the pages that have no run of their own: the home page, and the guide's pages such as the
//! glossary. They all share one header.
//!
//! The home page contains pictures of real runs. A release build serves it as static HTML before
//! the engine loads. This module saves the pictures from that HTML, and reuses them when the reader
//! returns to the home page. Missing pictures are drawn one at a time.

use crate::browser::set_title;
use crate::browser::window;
use crate::context::AppContext;
use crate::exercise::grading::Grading;
use crate::exercise::list::AllExercises;
use crate::header::brand;
use crate::lazy::{Lazy, LazyView};
use crate::practice::{self, Practice};
use crate::progress::progress;
use crate::text::raw;
use crate::theme::ThemeButton;
use crate::worksheet::View;
use gloo_timers::callback::Timeout;
use patternscope::guide::home::{
    LIVE, LIVE_PATTERN, StoryProgress, entries, home_with_bookmarks, live_scene,
};
use patternscope::guide::write::UrlContext;
use patternscope::guide::{Page, pages, pictures};
use patternscope::lesson::Catalog;
use patternscope::link::{Complaint, Link};
use patternscope::patterns::catalog_with_exercises;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The markup of the home page's pictures, by name: each pattern's poster, and the animated
    /// scene (`LIVE`).
    static PICTURES: RefCell<Vec<(&'static str, Rc<str>)>> = const { RefCell::new(Vec::new()) };
    /// Markup of the links to the static documents. Empty in a development build, which has none.
    static DOCUMENTS: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Saves the pictures and document links of the static home page, before the app replaces it.
pub fn keep_static_parts() {
    let Some(document) = window().document() else { return };
    if let Ok(Some(links)) = document.query_selector("#home .documents") {
        DOCUMENTS.set(links.outer_html());
    }
    // The reader can crash a node in the animated scene, which opens a `details` element. Close it
    // before saving the markup, so that the next visit starts without the crash.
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

/// Returns each picture's name, with the pattern that draws it. The animated scene comes last,
/// because every newly drawn picture replaces the page's markup, which would restart the animation.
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

fn cached_picture(pattern: &str) -> Option<Rc<str>> {
    let own = |all: &Vec<(&str, Rc<str>)>| {
        all.iter().find(|(name, _)| *name == pattern).map(|(_, drawn)| drawn.clone())
    };
    PICTURES.with_borrow(own)
}

/// Returns the reader's progress in `pattern`.
fn story_progress(pattern: &str) -> StoryProgress {
    let progress = progress();
    match (progress.story(pattern), progress.bookmark(pattern)) {
        (Some(story), _) if story.done => StoryProgress::Done,
        (_, Some(bookmark)) => StoryProgress::Begun(bookmark.part, bookmark.of),
        (Some(story), None) => StoryProgress::Begun(story.part, story.of),
        (None, None) => StoryProgress::New,
    }
}

/// Returns the link to the furthest part that the reader has reached in the chapters of `pattern`.
fn bookmark(pattern: &str) -> Option<Link> {
    progress().bookmark(pattern).map(|bookmark| Link::parse(&bookmark.link))
}

/// Wraps a page that is not a pattern in the site header.
pub fn with_header(inner: Html) -> Html {
    let link = |page: Page, text: &'static str| {
        html! { <a href={format!("#/{}", page.name())}>{ text }</a> }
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

#[derive(Properties, PartialEq)]
pub struct GuidePageProps {
    pub context: AppContext,
    pub link: Link,
}

/// The home page, which lists the catalog.
#[component]
pub fn Home(AppContext { catalog }: &AppContext) -> Html {
    use_effect_with((), |()| practice::end_visit());
    let count = use_state(|| 0);
    {
        // Draw one missing picture after each render, so that the page appears without waiting for
        // all of them.
        let (catalog, count) = (catalog.clone(), count.clone());
        use_effect_with(*count, move |_| {
            let missing = picture_names().find(|(name, pattern)| {
                cached_picture(name).is_none() && crate::chunks::is_loaded(pattern)
            });
            let timeout = missing.map(|(name, _)| {
                Timeout::new(0, move || {
                    draw(&catalog, name);
                    count.set(*count + 1);
                })
            });
            move || drop(timeout)
        });
    }
    let picture = |name: &str| cached_picture(name).map_or_else(String::new, |it| it.to_string());
    let shown = home_with_bookmarks(&catalog_with_exercises(), story_progress, bookmark, picture);
    let mut markup = shown.into_string();
    DOCUMENTS.with_borrow(|links| markup.push_str(links));
    html! { <main class="home">{ raw(markup) }</main> }
}

/// The view for `#/` and for any address that does not name a pattern.
pub fn view(context: &AppContext, link: &Link, complaint: Option<&Complaint>) -> Html {
    // Only match the name here, because the pages and their texts are loaded lazily.
    let content = match Page::named(&link.pattern) {
        Some(Page::Log) => html! { <Lazy key="log" view={LazyView::Log(context.clone())} /> },
        Some(Page::WORKSHEET) => {
            let lazy_view = LazyView::Worksheet(context.clone(), View::Page(link.clone()));
            html! { <Lazy key="worksheet" view={lazy_view} /> }
        }
        _ => html! { <Lazy view={LazyView::Guide(context.clone(), link.clone())} /> },
    };
    with_header(html! {
        <>
            if let Some(complaint) = complaint {
                <p class="notice warn" role="status" data-test="complaints">
                    <span><code>{ &complaint.part }</code>{ ": " }{ &complaint.why }{ "." }</span>
                </p>
            }
            { content }
        </>
    })
}

/// The guide page that `link` names, or else the home page.
#[component]
pub fn GuidePage(GuidePageProps { context, link }: &GuidePageProps) -> Html {
    let page = Page::named(&link.pattern);
    use_effect_with(page, |page| {
        let title = page.map(|page| format!("{} · patternscope", page.title()));
        set_title(title.as_deref().unwrap_or("patternscope"));
    });
    let Some(page) = page else { return html! { <Home ..context.clone() /> } };
    match page {
        Page::Interview => {
            let topic = link.param("topic").unwrap_or_default().to_string();
            html! { <Practice context={context.clone()} {topic} /> }
        }
        Page::Exercises => html! { <AllExercises /> },
        Page::Mark => {
            let exercise = link.param("of").unwrap_or_default().to_string();
            html! { <Grading context={context.clone()} {exercise} /> }
        }
        page => html! {
            <main>{ raw(pages::page(page, &context.catalog, UrlContext::Lab).into_string()) }</main>
        },
    }
}
