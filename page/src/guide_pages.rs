//! Routes an address that names no pattern to the home page or a guide page. These pages get their
//! browser tab title here, and a top bar with links such as "Which pattern when?" and "Interview".

use crate::arrival::HeadingFocus;
use crate::browser::{set_title, window};
use crate::context::AppContext;
use crate::exercise::list::AllExercises;
use crate::header::{brand, search_button};
use crate::home::Home;
use crate::ladder::Ladder;
use crate::lazy::{Lazy, LazyView};
use crate::owner::tab;
use crate::practice::Practice;
use crate::text::{raw, with_period};
use crate::theme::ThemeButton;
use crate::worksheet::View;
use lesson::link::{Complaint, Link};
use patternscope::guide::write::UrlContext;
use patternscope::guide::{Page, header, pages, text_lessons};
use session::page_names::TEACHERS;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Wraps a page that is not a pattern in the site header.
fn with_header(name: &str, inner: Html) -> Html {
    let links = header::links(UrlContext::Lab).map(|(href, text)| {
        let current = (href.strip_prefix("#/") == Some(name)).then_some("page");
        html! { <a {href} aria-current={current}>{ text }</a> }
    });
    html! {
        <>
            <header class="top">
                { brand() }
                <span class="space"></span>
                <nav class="modes" aria-label="To read">{ for links }</nav>
                { search_button() }
                <ThemeButton />
            </header>
            <HeadingFocus page={name.to_string()} />
            { inner }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct GuidePageProps {
    pub context: AppContext,
    pub link: Link,
}

/// The view for `#/` and for any address that does not name a pattern.
pub fn view(context: &AppContext, link: &Link, complaint: Option<&Complaint>) -> Html {
    if text_lessons::NAMES.contains(&link.pattern.as_str()) {
        let view = LazyView::Replay(context.clone(), link.clone());
        // The key keeps a reader's predictions from passing to another owner.
        return html! { <Lazy key={tab().storage_key_suffix()} {view} /> };
    }
    // Only match the name here, because the pages and their texts are loaded lazily.
    let content = match Page::named(&link.pattern) {
        Some(Page::Log) => {
            html! { <Lazy key="log" view={LazyView::Log(context.clone(), link.clone())} /> }
        }
        Some(Page::Worksheet) => {
            let lazy_view = LazyView::Worksheet(context.clone(), View::Page(link.clone()));
            html! { <Lazy key="worksheet" view={lazy_view} /> }
        }
        _ => html! { <Lazy view={LazyView::Guide(context.clone(), link.clone())} /> },
    };
    let inner = html! {
        <>
            if let Some(complaint) = complaint {
                <p class="notice warn" role="status" data-test="complaints">
                    <span><code>{ &complaint.part }</code>{ ": " }
                        { with_period(&complaint.why) }</span>
                </p>
            }
            { content }
        </>
    };
    with_header(&link.pattern, inner)
}

/// Moves the focus to the term, problem or section with this id, which scrolls to it.
fn focus_entry(id: &str) -> Option<HtmlElement> {
    let entry: HtmlElement = window().document()?.get_element_by_id(id)?.dyn_into().ok()?;
    entry.set_attribute("tabindex", "-1").ok()?;
    entry.focus().ok()?;
    Some(entry)
}

/// The guide page that `link` names, or else the home page.
#[component]
pub fn GuidePage(GuidePageProps { context, link }: &GuidePageProps) -> Html {
    use_effect_with((), |()| tab().migrate_progress());
    let page = Page::named(&link.pattern);
    use_effect_with(page, |page| {
        let title = page.map(|page| format!("{} · patternscope", page.title()));
        set_title(title.as_deref().unwrap_or("patternscope"));
    });
    let entry = if link.pattern == TEACHERS { Some(TEACHERS) } else { link.param("entry") };
    use_effect_with(entry.map(str::to_string), |id| {
        let entry = id.as_deref().and_then(focus_entry);
        move || drop(entry.map(|entry| entry.remove_attribute("tabindex")))
    });
    let Some(page) = page else { return html! { <Home ..context.clone() /> } };
    match page {
        Page::Interview => html! { <Practice context={context.clone()} link={link.clone()} /> },
        Page::Challenges => html! { <Ladder /> },
        Page::Exercises => html! { <AllExercises /> },
        Page::Mark => {
            let exercise = link.param("of").unwrap_or_default().to_string();
            html! { <Lazy view={LazyView::Marking(context.clone(), exercise)} /> }
        }
        page => html! {
            <main>{ raw(pages::page(page, &context.catalog, UrlContext::Lab).into_string()) }</main>
        },
    }
}
