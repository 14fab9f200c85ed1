//! The top bar of a text lesson. **Share** copies the link to the part.

use super::reader::Reader;
use crate::clipboard::copy;
use crate::header::{PresentButton, SkipButton, brand, search_button};
use crate::help::Help;
use crate::share::links::url;
use yew::prelude::*;

pub(super) fn header(reader: &Reader, present: Callback<()>) -> Html {
    html! {
        <header class="top">
            if reader.part().is_some() {
                <SkipButton />
            }
            { brand() }
            <span class="slash" aria-hidden="true">{ "/" }</span>
            <h1>{ reader.lesson.title }</h1>
            <span class="space"></span>
            { search_button() }
            <PresentButton {present} />
            <Share url={url(&reader.lesson.link(reader.number).to_url_safe())} />
            <Help />
        </header>
    }
}

#[derive(Properties, PartialEq)]
struct ShareProps {
    url: String,
}

#[component]
fn Share(ShareProps { url }: &ShareProps) -> Html {
    let result = use_state(|| None::<(String, bool)>);
    let onclick = use_callback((url.clone(), result.setter()), |_: MouseEvent, (url, result)| {
        let (copied, result) = (url.clone(), result.clone());
        copy(url, Callback::from(move |is_done| result.set(Some((copied.clone(), is_done)))));
    });
    let status = match &*result {
        Some((copied, true)) if copied == url => "The link to this part is copied.",
        Some((copied, false)) if copied == url => {
            "The browser did not allow copying. The address bar has the link to this part."
        }
        _ => "",
    };
    html! {
        <>
            <button class="button share-button" data-test="share" {onclick}>{ "Share" }</button>
            <p class="share-status" role="status" data-test="copied">{ status }</p>
        </>
    }
}
