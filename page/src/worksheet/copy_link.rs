//! The button that copies the link of a worksheet or of a hand-in. After a click, a field shows the
//! link. A warning appears if the browser refuses to copy, or if the link has changed since it was
//! copied.

use crate::clipboard::copy;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct CopyProps {
    /// The button's label.
    pub label: &'static str,
    /// The URL to copy, or `None` while there is none.
    pub url: Option<String>,
    /// The status message to show after a successful copy.
    pub copied: &'static str,
    /// Called on each click, whether or not there is a URL.
    #[prop_or_default]
    pub onclick: Callback<()>,
    /// Called once the result of a copy is on the screen.
    #[prop_or_default]
    pub onshown: Callback<()>,
    /// Called when the URL is on the clipboard.
    #[prop_or_default]
    pub oncopied: Callback<()>,
    /// Further buttons in the same row.
    pub children: Html,
}

/// A button that copies a URL to the clipboard. After a click it also displays the URL, so that the
/// user can copy it by hand if the clipboard is unavailable.
#[component]
pub fn CopyLink(props: &CopyProps) -> Html {
    let result = use_state(|| None::<(String, bool)>);
    let onclick = {
        let (result, url, notify) = (result.setter(), props.url.clone(), props.onclick.clone());
        move |_: MouseEvent| {
            notify.emit(());
            let (result, Some(url)) = (result.clone(), url.clone()) else { return };
            copy(&url.clone(), Callback::from(move |done| result.set(Some((url.clone(), done)))));
        }
    };
    let (onshown, oncopied) = (props.onshown.clone(), props.oncopied.clone());
    use_effect_with((*result).clone(), move |result| {
        if let Some((_, is_copied)) = result {
            if *is_copied {
                oncopied.emit(());
            }
            onshown.emit(());
        }
    });
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    // Ignore the result if the URL has changed since it was copied, because the copy is out of
    // date.
    let current = result.as_ref().filter(|(url, _)| Some(url) == props.url.as_ref());
    html! {
        <>
            <p class="actions">
                <button class="button primary" data-test="copy-link" {onclick}>{ props.label }
                </button>
                { props.children.clone() }
            </p>
            <p class="status" role="status" data-test="copied">{ match current {
                Some((_, true)) => props.copied,
                Some((_, false)) => "The browser did not allow copying. Copy the link below.",
                None if result.is_some() => "There are changes since you copied the link.",
                None => "",
            } }</p>
            if let Some((url, _)) = current {
                <input class="text mono" readonly=true aria-label="The link" data-test="link"
                    value={url.clone()} onfocus={select} />
            }
        </>
    }
}
