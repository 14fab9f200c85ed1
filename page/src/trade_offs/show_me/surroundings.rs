//! The page around a demonstration. The focus moves in and back out, and of the left column only
//! the card stays usable.

use crate::browser::{focus, window};
use gloo_timers::callback::Timeout;
use session::showing::Subject;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

const CARD: &str = "section.effect";
/// Time in ms until the title gets the focus. Orca follows each `<select>` that appears, such as a
/// setting's, so the title must come after them.
const TITLE_DELAY_MS: u32 = 250;

fn all(css: &str) -> Vec<HtmlElement> {
    let found = window().document().and_then(|document| document.query_selector_all(css).ok());
    let items = found.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at)));
    items.filter_map(|node| node.dyn_into().ok()).collect()
}

/// Moves the focus to the title for each new subject, and returns it afterwards.
#[hook]
pub(super) fn use_focus(subject: Option<Subject>) {
    use_effect_with(subject, move |subject| {
        let (opener, is_wanted) = (all(":focus").pop(), subject.is_some());
        let pending = is_wanted.then(|| Timeout::new(TITLE_DELAY_MS, || _ = focus(".show-title")));
        // All values is drawn anew, so its button is found by its column.
        let twin = match subject {
            Some(Subject::CountedRun(column, _)) => format!(".show-one[name='{column}']"),
            _ => ".shows-me".to_string(),
        };
        let restore = move || {
            let opener = opener.filter(|it| it.is_connected());
            let opener = opener.or_else(|| all(&twin).into_iter().next());
            let _ = opener.filter(|_| is_wanted && all(".show-me").is_empty()).map(|it| it.focus());
        };
        move || {
            drop(pending);
            Timeout::new(0, restore).forget();
        }
    });
}

/// Makes everything in the left column inert that neither is nor contains the card.
#[hook]
pub(super) fn use_inert_column() {
    use_effect(|| {
        // The column may be drawn after this component.
        mark_inert();
        Timeout::new(0, mark_inert).forget();
        || _ = Timeout::new(0, mark_inert).forget()
    });
}

fn mark_inert() {
    let column = ".showing > aside";
    // The card's live regions stand beside it.
    let others = format!(":not({CARD}, :has({CARD}), .hidden)");
    let wanted = all(&format!("{column} > {others}, {column} :has({CARD}) > {others}"));
    for element in all("aside [inert]").iter().chain(&wanted) {
        let _ = element.toggle_attribute_with_force("inert", wanted.contains(element));
    }
}
