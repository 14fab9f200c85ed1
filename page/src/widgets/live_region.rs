//! Invisible live regions, which only a screen reader presents.
//!
//! They have no role, because Orca reads an empty `status` as "statusbar".

use crate::browser::{Watcher, is_dialog_open};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RegionProps {
    pub text: String,
    /// The test id.
    pub test: &'static str,
}

/// Announces each new `text`, but not the one that it is created with.
///
/// A dialog empties it until the next text. The page returns to the accessibility tree when the
/// dialog closes, and a screen reader would take the old text for news.
#[component]
pub fn LiveRegion(RegionProps { text, test }: &RegionProps) -> Html {
    let dismissed = use_state_eq(|| Some(text.clone()));
    let is_dismissed = dismissed.as_ref() == Some(text);
    let dismiss = dismissed.setter();
    use_effect_with(text.clone(), move |text| {
        if !is_dismissed {
            dismiss.set(None);
        }
        let text = text.clone();
        // A modal dialog takes the focus when it opens.
        let on_focus = move |()| {
            if is_dialog_open() {
                dismiss.set(Some(text.clone()));
            }
        };
        let watcher = Watcher::of("focusin", on_focus.into());
        move || drop(watcher)
    });
    let shown = if is_dismissed { "" } else { text };
    html! {
        <p class="hidden" aria-live="polite" aria-atomic="true" data-test={*test}>{ shown }</p>
    }
}

#[derive(Properties, PartialEq)]
pub struct AnnouncementProps {
    pub text: String,
    /// The test id.
    pub test: &'static str,
    pub delay_ms: u32,
}

/// Announces `text`, also the first one, once it has stayed the same for `delay_ms`.
#[component]
pub fn Announcement(AnnouncementProps { text, test, delay_ms }: &AnnouncementProps) -> Html {
    let told = use_state_eq(String::new);
    let tell = told.setter();
    let delay_ms = *delay_ms;
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        let delay = Timeout::new(delay_ms, move || tell.set(text));
        move || drop(delay)
    });
    html! { <LiveRegion text={(*told).clone()} test={*test} /> }
}
