//! Chooses the worksheet view that the URL asks for: the builder, a student's worksheet, or the
//! review of a hand-in. If the link cannot be opened, says why.

use super::{builder, controls, review, student};
use crate::browser::hash;
use crate::context::AppContext;
use course::worksheet::{Submission, Worksheet};
use lesson::link::Link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct RouteProps {
    pub(super) context: AppContext,
    pub(super) link: Link,
}

/// The builder, a worksheet or a hand-in, depending on the address.
#[component]
pub(super) fn Route(RouteProps { context, link }: &RouteProps) -> Html {
    // The order of a worksheet's fields matters, but `Link` does not preserve it. So read the URL's
    // fragment directly.
    let address = use_memo(link.clone(), |_| hash());
    let key = address.as_str();
    let shown = if Submission::is_link(key) {
        Submission::from_link(key).map(|submission| html! { <review::Review {key} {submission} /> })
    } else if Worksheet::is_link(key) || link.param("v").is_some() {
        Worksheet::from_link(key)
            .map(|sheet| html! { <student::Student {key} sheet={Rc::new(sheet)} /> })
    } else {
        Ok(html! { <builder::Builder ..context.clone() /> })
    };
    html! { <main>{ shown.unwrap_or_else(|why| unreadable(&why)) }</main> }
}

fn unreadable(why: &str) -> Html {
    html! {
        <article class="guide worksheet">
            <h1>{ "This link cannot be opened" }</h1>
            <p class="notice warn" role="alert" data-test="worksheet-error">
                { controls::sentence(why) }</p>
            <p>{ "Copy the whole link again, or ask its sender for a new one. Any answers that \
                you have saved in this browser are unchanged." }</p>
        </article>
    }
}
