//! Invisible live regions, which only a screen reader presents, and the speech of a timeline.
//!
//! They have no role, because Orca reads an empty `status` as "statusbar".

use crate::browser::{Watcher, is_dialog_open, is_present};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// A value of Measure's chart that has the focus. Its label says what a key press has changed.
const SPEAKS_FOR_ITSELF: &str = ".values-body :is([data-cell], [aria-valuetext]):focus";

#[derive(Properties, PartialEq)]
pub struct RegionProps {
    pub text: String,
    /// The test id.
    pub test: &'static str,
}

/// Announces each new `text`, but not the one that it is created with, nor one that comes while the
/// reader moves through a chart.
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
    let is_muted = *use_memo(text.clone(), |_| is_present(SPEAKS_FOR_ITSELF));
    let shown = if is_dismissed || is_muted { "" } else { text };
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

/// Returns `aria-valuenow` and `aria-valuetext` of a timeline. `resting_at` describes its position,
/// and is `None` during playback. Both then stand still, because a screen reader speaks every
/// change of a slider that has the focus.
pub fn timeline_speech(resting_at: Option<String>) -> (Option<&'static str>, String) {
    match resting_at {
        Some(text) => (None, text),
        None => (Some("0"), "Playing".to_string()),
    }
}
