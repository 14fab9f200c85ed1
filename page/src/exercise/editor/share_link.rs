//! The link that the exercise editor produces, with "Copy link", "Preview" and "Add to my
//! worksheet". Warns if the link is too long, or explains why there is none yet.

use crate::browser::{focus, href, window};
use crate::clipboard::copy;
use crate::worksheet::add_to_draft;
use lesson::link::Link;
use lesson::text::pluralize;
use session::draft::{DraftReview, Solvability};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Link length above which some programs truncate links.
const LONG_LINK: usize = 2_000;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub review: Rc<DraftReview>,
    /// Called when the link has been copied, or passed to the worksheet builder.
    pub onexport: Callback<()>,
}

#[component]
pub(super) fn Output(Props { review, onexport }: &Props) -> Html {
    let copied = use_state(|| None::<(String, &'static str)>);
    let link = match &review.link {
        Ok(link) => link,
        Err(why) => {
            return html! {
                <div class="made">
                    <p class="problem" role="status" data-test="make-status">
                        <b>{ "No link yet. " }</b>{ why }</p>
                </div>
            };
        }
    };
    let page = window().location().href().unwrap_or_default();
    let url = format!("{}{}", page.split('#').next().unwrap_or_default(), href(link));
    let onclick = {
        let (copied, url, onexport) = (copied.setter(), url.clone(), onexport.clone());
        move |_: MouseEvent| {
            let (copied, copied_url, onexport) = (copied.clone(), url.clone(), onexport.clone());
            let notify = move |is_copied: bool| {
                let status = if is_copied {
                    onexport.emit(());
                    "The link is copied."
                } else {
                    focus("#made-link");
                    "The browser does not let the page copy. The link is selected."
                };
                copied.set(Some((copied_url.clone(), status)));
            };
            copy(&url, Callback::from(notify));
        }
    };
    let address = link.to_url_safe();
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let status = copied.as_ref().filter(|(copied_url, _)| *copied_url == url);
    let status = status.map_or_else(|| summary(review, link), |(_, status)| status.to_string());
    html! {
        <div class="made">
            <p class="hint"><span role="status" data-test="make-status">{ status }</span>{ " " }
                <button class="inline" data-test="add-to-worksheet"
                    onclick={onexport.reform(move |_: MouseEvent| add_to_draft(&address))}>
                    { "Add to my worksheet" }</button></p>
            if url.len() > LONG_LINK {
                <p class="problem">{ format!("The link has {} characters, and some programs cut \
                    links after {LONG_LINK}.", url.len()) }</p>
            }
            <div class="row">
                <input id="made-link" class="text mono grow" readonly=true data-test="made-link"
                    aria-label="The link to share" value={url.clone()} {onfocus} />
                <a class="button" data-test="preview" href={url} target="_blank" rel="noopener"
                    title="Opens in a new tab">{ "Preview" }</a>
                <button class="button primary" data-test="copy-made" {onclick}>
                    { "Copy link" }</button>
            </div>
        </div>
    }
}

/// Says what the link contains, and warns if the exercise is already solved at its start or the
/// author's solution fails. The editor's "Check" section warns too, but may be out of view.
fn summary(review: &DraftReview, link: &Link) -> String {
    let kind = if link.goal.is_some() || link.exercise.is_some() { "exercise" } else { "run" };
    let notes = match review.note_count {
        0 => String::new(),
        count => format!(", with {}", pluralize(count as u64, "note")),
    };
    let caveat = match review.solvability {
        Some(Solvability::AlreadySolved) => " It is already solved.",
        Some(Solvability::Unsolved(_)) => " Your solution fails.",
        _ => "",
    };
    format!("The link opens the {kind} at its start{notes}.{caveat}")
}
