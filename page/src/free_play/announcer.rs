//! The live region of a live run. It looks for news on a timer, so that it adds no work to a click
//! or a frame. `Announcements` chooses the text and limits the rate.

use crate::panel::Panel;
use gloo_timers::callback::Interval;
use session::Announcements;
use yew::prelude::*;

/// The interval between two looks at the feed, in ms.
const POLL_MS: u32 = 400;

#[component]
pub fn Announcer(Panel { session, .. }: &Panel) -> Html {
    let latest = use_mut_ref(|| session.clone());
    latest.replace(session.clone());
    let announced = use_state(|| (0_u32, AttrValue::default()));
    let announce = announced.setter();
    use_effect_with((), move |()| {
        let mut announcements = Announcements::new(&latest.borrow());
        let mut count = 0;
        let timer = Interval::new(POLL_MS, move || {
            let news = announcements.poll(&latest.borrow(), POLL_MS);
            if let Some(text) = news {
                count += 1;
                announce.set((count, text.into()));
            }
        });
        move || drop(timer)
    });
    let (count, text) = (*announced).clone();
    html! {
        <p class="hidden" aria-live="polite" aria-atomic="true" data-test="live-news">
            // A new element is announced even if it has the text of the last one.
            <span key={count}>{ text }</span>
        </p>
    }
}
