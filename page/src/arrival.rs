//! Tells a screen reader which page has opened. It does not read a page by itself if the address
//! has a fragment, or if only the fragment has changed.
//!
//! A lesson announces its name and its part, and leaves the focus on the next thing to press. A
//! page that is read from its top moves the focus to its heading.

use crate::browser::find;
use crate::focus::expect_heading;
use crate::stage::announcer::focused_control;
use crate::widgets::live_region::LiveRegion;
use gloo_timers::callback::Timeout;
use session::Session;
use session::announcer::{passages, way_to_answers};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Delay of an announcement in ms. The focus moves meanwhile, which would cut the speech short.
pub const ARRIVAL_MS: u32 = 500;

thread_local! {
    static HAS_ARRIVED: Cell<bool> = const { Cell::new(false) };
}

#[derive(Properties, PartialEq)]
pub struct HeadingProps {
    /// The page's name in its address, which is empty for the home page.
    pub page: String,
}

/// An invisible component that moves the focus to the heading of each new page.
#[component]
pub fn HeadingFocus(HeadingProps { page }: &HeadingProps) -> Html {
    use_effect_with(page.clone(), |page| {
        // The home page is an ordinary document when a visit begins there.
        if HAS_ARRIVED.replace(true) || !page.is_empty() {
            expect_heading();
        }
    });
    Html::default()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// The live region that names each pattern and mode when it opens.
#[component]
pub fn Arrival(Props { session }: &Props) -> Html {
    let text = use_state_eq(String::new);
    let latest = use_mut_ref(|| session.clone());
    latest.replace(session.clone());
    let announced = use_mut_ref(|| None);
    let name = page_name(session);
    // The text is about one moment, and must not be found there later. A run that opens playing
    // has left that moment before the text is spoken.
    let moment = (name.clone(), Rc::as_ptr(&session.trace), session.cursor());
    let tell = text.setter();
    use_effect_with((!session.transport.can_pause()).then_some(moment), move |moment| {
        if moment.is_some() {
            tell.set(String::new());
        }
    });
    let tell = text.setter();
    use_effect_with(name, move |name| {
        HAS_ARRIVED.set(true);
        let name = name.clone();
        let delay = Timeout::new(ARRIVAL_MS, move || {
            // Each new run of a presentation is briefly not presented.
            if announced.replace(name.clone()) != name {
                let session = latest.borrow().clone();
                let whole = name.map(|name| name + &open_tab() + &current_part(&session));
                tell.set(whole.unwrap_or_default());
            }
        });
        move || drop(delay)
    });
    html! { <LiveRegion text={(*text).clone()} test="arrival" /> }
}

/// Names the pattern and the mode. An exercise and a challenge move the focus to their task
/// instead, and an embed must not speak over the page around it.
fn page_name(session: &Session) -> Option<String> {
    let is_task = session.exercise().is_some() || session.link.pattern == crate::code::PATTERN_NAME;
    if is_task || session.embedded() {
        return None;
    }
    let mode = if session.transport.is_presented() {
        "Presenting"
    } else if session.live().is_some() {
        "Free play"
    } else if session.story().shows_closing_page() {
        "Summary"
    } else {
        "Story"
    };
    Some(format!("{}. {mode}.", session.declared.about.title))
}

/// Names the drawer's open tab, after a space.
fn open_tab() -> String {
    let title = find(".drawer-head h2").and_then(|it| it.text_content());
    title.map(|title| format!(" {title} is open.")).unwrap_or_default()
}

/// Returns the number and the text of the part that is showing, after a space.
fn current_part(session: &Session) -> String {
    if session.live().is_some()
        || session.story().shows_closing_page()
        || session.settings().demonstration_spec().is_some()
    {
        return String::new();
    }
    let page = session.story().panel_content();
    let mut all = passages(session, &page);
    if page.stop_number > 0 && !session.story().hides_story() {
        // The name of the chapter comes first.
        let index = usize::from(session.chapter().is_some()).min(all.len());
        all.insert(index, crate::story::part_number(session, &page) + ".");
    }
    format!(" {}{}", all.join(" "), way_to_answers(session, focused_control()))
}
