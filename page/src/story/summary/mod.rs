//! The tab Summary, which is also the page that closes a story. It decides the order of the
//! sections, most of which `src/guide/summary.rs` renders. The answer and the trade-offs come
//! first, except after an experiment or a changed run, whose recap then stays on top. A
//! presentation shows only the recap.

mod answer;
mod pager;
mod recap;

use crate::browser::{adopt_styles, window};
use crate::context::AppContext;
use crate::exercise::list::next_exercise;
use crate::ladder::invitation::invitation;
use crate::panel::{Memo, Panel};
use crate::story::open_answers::use_open_answers;
use crate::story::try_it_yourself::AllExperiments;
use crate::story::{about, experiments};
use crate::text::raw;
use answer::Answer;
use patternscope::guide::closing::next_pattern_link;
use patternscope::guide::write::{UrlContext, sources};
use patternscope::guide::{closing, summary};
use recap::Recap;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub fn Summary(panel: &Panel) -> Html {
    adopt_styles(include_str!("../../../../static/summary.css"));
    let context = use_context::<AppContext>().expect("the page has a catalog");
    let (session, catalog) = (&panel.session, &*context.catalog);
    let pattern = session.declared.about.name;
    let is_own_run = session.chapter().is_none();
    let root = use_node_ref();
    let onclick = use_open_answers(&root);
    use_effect_with((pattern, is_own_run, root.clone()), |(.., root)| {
        root.cast::<Element>().inspect(|root| root.set_scroll_top(0));
    });
    use_effect_with(pattern, |_| crate::focus::expect_heading());
    let recap = html! { <Recap ..panel.clone() /> };
    if session.transport.is_presented() {
        return html! {
            <main class="closing" aria-label="Summary" data-test="closing">{ recap }</main>
        };
    }
    html! {
        <main class="closing pattern-summary" aria-label="Summary" data-test="closing" ref={root}
            {onclick}>
            if is_own_run { { recap.clone() } }
            <div class="summary-top">
                { raw(summary::heading(catalog, pattern).into_string()) }
                { print_button() }
                { pager::pager(catalog, pattern) }
            </div>
            <div class="essentials">
                // A key takes effect only in a list.
                <><Answer key={pattern} context={context.clone()} {pattern} /></>
                { raw(summary::essentials(catalog, pattern, UrlContext::Lab).into_string()) }
            </div>
            <div class="summary-details">
                { raw(summary::details(pattern, UrlContext::Lab).into_string()) }</div>
            if !is_own_run { { recap } }
            <div class="ways-onward">
                { next_exercise(pattern) }
                <section class="card try">
                    <h2>{ "Experiments" }</h2>
                    <Memo panel={panel.clone()}
                        view={experiments::suggestions as fn(&Panel) -> Html} />
                    <AllExperiments />
                </section>
            </div>
            { invitation(pattern) }
            { raw(next_pattern_link(catalog, pattern, UrlContext::Lab).into_string()) }
            <section class="block" data-test="about">
                <h2>{ "About" }</h2>
                <p>{ session.declared.about.idea }</p>
                { about::omissions_and_sources(panel) }
                { raw(sources(&closing(pattern)).into_string()) }
            </section>
        </main>
    }
}

fn print_button() -> Html {
    html! {
        <button class="button print-button" aria-label="Print" data-test="print"
            onclick={|_: MouseEvent| drop(window().print())}>
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
                <path d={summary::PRINT_ICON} /></svg>
            <span>{ "Print" }</span>
        </button>
    }
}
