//! Lets the reader drag a line in the scene, such as a φ threshold, to change its setting. Each
//! line gets a knob. The keyboard uses the setting's slider above the scene instead.
//!
//! A drag keeps the scale that it began with, because each step reruns the story, which may move
//! the picture or replace it.

use super::scene::Fitted;
use crate::panel::Panel;
use crate::widgets::dom;
use crate::widgets::gesture::position_in;
use crate::widgets::svg::number;
use lesson::draw::{DraggableSettingLine, Scene};
use session::{Action, Set};
use std::rc::Rc;
use view::stage::foot_and_opacity;
use web_sys::Element;
use yew::prelude::*;

struct Drag {
    line: DraggableSettingLine,
    pointer: i32,
    /// The pointer's x when the drag began, in CSS pixels.
    from: f64,
    /// CSS pixels per unit of the scene.
    scale: f64,
    /// The value that was sent last.
    sent: Option<i64>,
}

/// Returns the knobs, which lie above the scene `fitted`, and the callback that moves them with
/// their lines in each picture of an animation.
#[hook]
pub fn use_setting_lines(
    panel: &Panel,
    fitted: &Option<Fitted>,
) -> (Html, Option<Callback<Rc<Scene>>>) {
    let (root, drag) = (use_node_ref(), use_mut_ref(|| None::<Drag>));
    let Some(fitted) = fitted else { return (html! {}, None) };
    let lines = panel.session.inspector().draggable_lines(&fitted.scene);
    let on_draw = (!lines.is_empty()).then(|| {
        let (root, lines, scale) = (root.clone(), lines.clone(), fitted.scale);
        Callback::from(move |picture: Rc<Scene>| follow_lines(&root, &lines, &picture, scale))
    });
    let grip = |line: &DraggableSettingLine, class: &'static str, content: Html| {
        let Fitted { scale, frame, .. } = *fitted;
        let [left, top, height, knob] = [
            line.lower_end.x - frame.x,
            line.lower_end.y - line.height - frame.y,
            line.height,
            line.knob_height,
        ]
        .map(|length| number(length * scale));
        let style = format!(
            "left:{left}px;top:{top}px;height:{height}px;--knob:{knob}px;color:var({});\
             translate:var(--{name}-shift);opacity:var(--{name}-opacity)",
            line.color.css_variable(),
            name = line.setting,
        );
        let (setting, line, root, drag) = (line.setting, line.clone(), root.clone(), drag.clone());
        let onpointerdown = move |event: PointerEvent| {
            let Some(root) = root.cast::<Element>().filter(|_| event.button() == 0) else { return };
            event.prevent_default();
            // The root outlives the line, which a change may remove.
            let _ = root.set_pointer_capture(event.pointer_id());
            let (pointer, from) = (event.pointer_id(), position_in(&root, &event).x);
            *drag.borrow_mut() =
                Some(Drag { line: line.clone(), pointer, from, scale, sent: None });
        };
        html! {
            <div class={classes!("setting-line", class)} data-setting-line={setting} {style}
                title="Drag to change this threshold" {onpointerdown}>{ content }</div>
        }
    };
    let onpointermove = {
        let (root, drag, panel) = (root.clone(), drag.clone(), panel.clone());
        move |event: PointerEvent| {
            let Some(root) = root.cast::<Element>() else { return };
            let action = drag.borrow_mut().as_mut().and_then(|it| it.follow(&panel, &root, &event));
            action.into_iter().for_each(|action| panel.send.emit(action));
        }
    };
    let release = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            drag.borrow_mut().take_if(|drag| drag.pointer == event.pointer_id());
        })
    };
    let knobs = html! {
        <div class="setting-lines" aria-hidden="true" ref={root.clone()} {onpointermove}
            onpointerup={release.clone()} onpointercancel={release}>
            // Each grip is a stacking context, so all knobs have to follow all strips.
            { for lines.iter().map(|line| grip(line, "is-strip", html! {})) }
            { for lines.iter().map(|line| grip(line, "has-knob", html! { <i /> })) }
        </div>
    };
    (knobs, on_draw)
}

/// Moves each knob to where `picture` has its line. The variables are on the root, because a knob
/// may not have been rendered yet.
fn follow_lines(root: &NodeRef, lines: &[DraggableSettingLine], picture: &Scene, scale: f64) {
    let Some(root) = root.cast::<Element>() else { return };
    let mut style = String::new();
    for line in lines {
        let (foot, opacity) = foot_and_opacity(picture, line).unwrap_or((line.lower_end, 0.0));
        let [x, y] =
            [foot.x - line.lower_end.x, foot.y - line.lower_end.y].map(|it| number(it * scale));
        let (name, opacity) = (line.setting, number(opacity));
        style += &format!("--{name}-shift:{x}px {y}px;--{name}-opacity:{opacity};");
    }
    if root.get_attribute("style").as_ref() != Some(&style) {
        dom::set_text(&root, "style", &style);
    }
}

impl Drag {
    /// Returns the change that moves the line with the pointer, unless it has been sent already.
    fn follow(&mut self, panel: &Panel, root: &Element, event: &PointerEvent) -> Option<Action> {
        let declared = &panel.session.declared;
        let param = declared.params.get(self.line.setting);
        let param = param.filter(|_| event.pointer_id() == self.pointer)?;
        let moved = (position_in(root, event).x - self.from) / self.scale;
        // A press alone must not change a value whose line rests at the end of the axis.
        if self.sent.is_none() && moved.abs() < 1.0 {
            return None;
        }
        let (least, most) = param.range_for(&declared.values);
        let value = (self.line.value_at_x)(self.line.lower_end.x + moved).clamp(least, most);
        let is_new = self.sent.replace(value) != Some(value);
        is_new.then(|| {
            Action::Set(Set::Param(param.name, Some(param.text(param.value_from_amount(value)))))
        })
    }
}
