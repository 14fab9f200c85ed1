//! How far the reader has come, kept in the browser.

use crate::address::window;
use patternscope::lesson::Link;
use patternscope::session::Session;
use patternscope::session::progress::Progress;
use std::rc::Rc;
use yew::prelude::*;

/// Where it is kept; `static/boot.js` looks whether there is any.
const KEY: &str = "patternscope-progress";

/// What is kept; nothing where storage is forbidden.
pub fn progress() -> Progress {
    kept().and_then(|text| Progress::read(&text)).unwrap_or_default()
}

/// What is kept, as a text.
pub fn kept() -> Option<String> {
    window().local_storage().ok()??.get_item(KEY).ok()?
}

/// Keeps what `change` makes of it, unless a newer version has left something there.
pub fn change(change: impl FnOnce(&mut Progress)) {
    let kept = kept();
    let Some(mut progress) = kept.as_deref().map_or(Some(Progress::default()), Progress::read)
    else {
        return;
    };
    let before = progress.clone();
    change(&mut progress);
    if progress != before {
        replace(&progress);
    }
}

/// Keeps this in place of what there was.
pub fn replace(progress: &Progress) {
    let text = progress.text();
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(KEY, &text);
    }
}

/// What is being read.
#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// Remembers how far the reader has come with the story as it is.
#[component]
pub fn Came(Props { session }: &Props) -> Html {
    let story = Link::of(session.declared.about.name);
    let counts = session.follows() && story.same_experiment(&session.link);
    let page = session.page();
    let is_over = session.is_closed();
    let come = (counts && page.number > 0, page.number as u32, page.of as u32, is_over);
    use_effect_with((story.pattern, come), |(pattern, (counts, part, of, is_over))| {
        if *counts {
            change(|progress| progress.came(pattern, (*part, *of), *is_over));
        }
    });
    Html::default()
}
