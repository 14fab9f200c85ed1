//! How far the reader has come, kept in the browser.

use crate::address::window;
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
    let place = (session.link.experiment(), session.page().number, session.is_closed());
    let session = session.clone();
    use_effect_with((place, session.follows()), move |_| change(|it| it.read_to(&session)));
    Html::default()
}
