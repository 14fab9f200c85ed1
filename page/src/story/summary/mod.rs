//! The tab Summary, which is also the page that closes a story. It decides the order of the
//! sections, most of which `src/guide/summary.rs` renders. The answer and the trade-offs come
//! first, except after an experiment or a changed run, which has a recap on top. A presentation
//! shows only the recap.

mod answer;
mod onward;
mod pager;
mod recap;

use crate::browser::{adopt_styles, window};
use crate::context::AppContext;
use crate::panel::Panel;
use crate::story::open_answers::use_open_answers;
use crate::text::raw;
use answer::Answer;
use patternscope::guide::summary;
use patternscope::guide::write::UrlContext;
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
            if is_own_run { { recap } }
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
            { onward::ways_onward(catalog, pattern) }
            { raw(summary::sources(&session.declared.about).into_string()) }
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
