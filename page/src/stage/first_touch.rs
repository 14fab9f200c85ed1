//! Loads the effects of a recorded run's scene (`effects.rs`) when the user first points at the
//! stage or moves the focus by keyboard, so that they are no part of the first visit.

use super::choices::Effect;
use super::clicks::Acting;
use super::effects::{self, Effects};
use super::menu::wire::Wire;
use super::scene::handles;
use crate::browser::{Watcher, is_present};
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use lesson::draw::{Scene, Subject};
use lesson::run::Trace;
use std::rc::Rc;
use yew::prelude::*;

/// The state of the effects.
pub struct FirstTouch {
    /// Starts loading the effects.
    pub touch: Callback<()>,
    /// The component that loads them, once the stage has been touched.
    pub loader: Html,
    /// The acting items of the scene, if there is one.
    pub acting: Option<Acting>,
}

/// Returns the effects in `scene`. A tap that comes before they are loaded is applied afterwards.
/// `set_wire` opens the menu of a connection.
#[hook]
pub fn use_first_touch(
    panel: &Panel,
    effect: Effect,
    scene: Option<&Rc<Scene>>,
    set_wire: &UseStateSetter<Option<Wire>>,
) -> FirstTouch {
    let is_touched = use_state_eq(|| false);
    let effects = use_state(|| None::<(Rc<Trace>, Effects)>);
    let early_tap = use_mut_ref(|| None::<(String, u32)>);
    let touch = use_callback(is_touched.setter(), |(), is_touched| is_touched.set(true));
    // The people in the scene must be buttons by the time that Tab reaches them.
    let on_focus = touch.clone();
    use_state(move || {
        let notify = move |()| {
            if is_present(":focus-visible") {
                on_focus.emit(());
            }
        };
        Watcher::of("focusin", notify.into())
    });
    let notify = use_callback(effects.setter(), |loaded, effects| effects.set(Some(loaded)));
    let (session, cursor) = (&panel.session, panel.session.cursor());
    let effects = effects.as_ref().filter(|(run, _)| Rc::ptr_eq(run, &session.trace));
    let acting = scene.map(|scene| match effects {
        Some((_, effects)) => {
            effects.emit((panel.clone(), effect, scene.clone(), set_wire.clone()))
        }
        None => {
            let (early_tap, items) = (early_tap.clone(), scene.clone());
            let remember = move |key: String| {
                // A node opens its menu instead.
                let subject = items.item(&key).and_then(|item| item.click_target);
                let has_menu = matches!(subject, Some(Subject::Node(_) | Subject::PartOf(_)));
                early_tap.replace((!has_menu).then_some((key, cursor)));
                false
            };
            Acting { handles: handles(session, scene), intervene: remember.into() }
        }
    });
    let loaded = acting.clone().filter(|_| effects.is_some());
    use_effect_with(loaded.is_some(), move |_| {
        let tap = early_tap.take().filter(|(_, event)| *event == cursor);
        if let Some((acting, (key, _))) = loaded.zip(tap) {
            acting.intervene.emit(key);
        }
    });
    let loader = html! {
        if *is_touched && scene.is_some() && session.live().is_none() {
            <Lazy view={LazyView::Twin(effects::Props { session: session.clone(), notify })} />
        }
    };
    FirstTouch { touch, loader, acting }
}
