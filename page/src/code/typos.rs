//! Finds errors in the draft while the learner types. After a pause, it runs the draft's top level,
//! which also finds every syntax error.

use super::is_too_long;
use super::screen::View;
use challenges::top_level_error;
use gloo_timers::callback::Timeout;
use script::Error;
use std::rc::Rc;
use yew::prelude::*;

/// The pause in typing after which the draft is checked, in ms.
const PAUSE_MS: u32 = 700;

/// Returns the error in the editor's code, if that code is not the run's. The run reports its own.
#[hook]
pub fn use_typo(view: &View) -> Option<Error> {
    let found = use_state_eq(|| None::<(Rc<str>, Error)>);
    let text = view.is_edited().then(|| view.draft.text.clone());
    let (challenge, setter) = (view.challenge, found.setter());
    use_effect_with(text.clone().filter(|text| !is_too_long(text)), move |text| {
        let check = |text: Rc<str>| {
            move || setter.set(top_level_error(challenge, &text).map(|error| (text, error)))
        };
        let timeout = text.clone().map(|text| Timeout::new(PAUSE_MS, check(text)));
        move || drop(timeout)
    });
    let (checked, error) = (*found).as_ref()?;
    (text.as_ref() == Some(checked)).then(|| error.clone())
}
