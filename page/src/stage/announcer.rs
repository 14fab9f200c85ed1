//! The live region of a story or an exercise. [`Heard`] chooses its text.
//!
//! `arrival.rs` announces a new page, and the card a changed setting.

use crate::browser::window;
use crate::drawer::{Tab, use_drawer};
use crate::panel::Panel;
use crate::widgets::live_region::LiveRegion;
use session::Embed;
use session::announcer::{Focus, Heard, Surroundings};
use yew::prelude::*;

/// The live region of a recorded run.
#[component]
pub fn Announcer(Panel { session, .. }: &Panel) -> Html {
    let tab = use_drawer().and_then(|drawer| drawer.tab());
    let shows_code = tab == Some(Tab::Algorithm) || session.embed() == Some(Embed::Code);
    let heard = use_mut_ref(|| Heard::all_of(session));
    let mut heard = heard.borrow_mut();
    heard.follow(session, Surroundings { focus: focused_control(), shows_code });
    html! { <LiveRegion text={heard.text().to_string()} test="announcement" /> }
}

/// Returns the control that has the keyboard's focus.
pub fn focused_control() -> Focus {
    let active = window().document().and_then(|document| document.active_element());
    let is = |css| active.as_ref().is_some_and(|it| it.matches(css).unwrap_or_default());
    if is(".next:focus") {
        Focus::NextButton
    } else if is(".transport :focus") {
        Focus::PlaybackBar
    } else {
        Focus::Elsewhere
    }
}
