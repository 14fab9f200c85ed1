//! Dragging a mark in the scene, such as a threshold, to change its setting.

use crate::panel::Panel;
use crate::stage::clicks::item_key;
use crate::stage::scene::Fitted;
use crate::widgets::gesture::{Drag, Phase};
use lesson::live::ClickEffect;
use session::{Action, Set};
use yew::prelude::*;

/// The mark that the pointer holds.
struct Held {
    setting: &'static str,
    /// The value that the drag has set last.
    value: Option<String>,
}

/// Returns the listener for a press, which takes hold of a mark among `clicks`, and the one for a
/// drag. A drag without a mark goes to `otherwise`.
#[hook]
pub fn use_slide(
    panel: &Panel,
    fitted: Option<Fitted>,
    clicks: &[(String, ClickEffect)],
    otherwise: Callback<Drag>,
) -> (Callback<PointerEvent>, Callback<Drag>) {
    let held = use_mut_ref(|| None::<Held>);
    let mark = |(key, click): &(String, ClickEffect)| match click {
        ClickEffect::DragSetting(_, setting) => Some((key.clone(), *setting)),
        _ => None,
    };
    let marks: Vec<_> = clicks.iter().filter_map(mark).collect();
    let press = {
        let held = held.clone();
        move |event: PointerEvent| {
            let mark = item_key(&event).and_then(|key| marks.iter().find(|it| it.0 == key));
            held.replace(mark.map(|&(_, setting)| Held { setting, value: None }));
        }
    };
    let panel = panel.clone();
    let drag = move |drag: Drag| {
        let Some(Held { setting, value: last }) = held.take() else { return otherwise.emit(drag) };
        let value = fitted.as_ref().filter(|_| drag.phase != Phase::Canceled).and_then(|it| {
            let to = it.frame.at(drag.to.x, drag.to.y);
            panel.session.trace.live_dragged_value(setting, it.scene.room, to)
        });
        held.replace(Some(Held { setting, value: value.clone() }));
        if value.is_some() && value != last {
            panel.send.emit(Action::Set(Set::Param(setting, value)));
        }
    };
    (press.into(), drag.into())
}
