//! Zooming and panning the diagram with the mouse wheel: the zoom speed and the modifier keys.
//!
//! The wheel zooms while Ctrl or ⌘ is held, or if there is nothing to scroll. The wheel pans while
//! Shift is held, or when the user scrolls sideways.

use super::gesture::position_in;
use std::f64::consts::LN_2;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{AddEventListenerOptions, Element, WheelEvent};
use yew::prelude::*;

/// Wheel distance, in pixels, that doubles the visible time range.
const DOUBLING_PX: f64 = 320.0;
const LINE_PX: f64 = 30.0;

/// A wheel gesture.
#[derive(Copy, Clone, Debug, PartialEq)]
pub enum WheelGesture {
    /// Zoom: the factor by which the visible range is scaled, and the x position in pixels that
    /// stays fixed.
    Zoom(f64, f64),
    /// Pan right by this many pixels.
    Pan(f64),
}

/// Handles wheel events over `node`. The page does not scroll if `on_wheel` returns `true`.
#[hook]
pub fn use_wheel(node: &NodeRef, on_wheel: Callback<WheelGesture, bool>) {
    let latest = use_mut_ref(|| on_wheel.clone());
    *latest.borrow_mut() = on_wheel;
    let node = node.clone();
    use_effect_with((), move |()| {
        let handler = node.cast::<Element>().map(|element| {
            let target = element.clone();
            let closure = Closure::<dyn FnMut(WheelEvent)>::new(move |event: WheelEvent| {
                let on_wheel = latest.borrow().clone();
                if gesture_for(&target, &event).is_some_and(|gesture| on_wheel.emit(gesture)) {
                    event.prevent_default();
                }
            });
            // A passive listener cannot prevent scrolling, so ask for one that is not passive.
            let options = AddEventListenerOptions::new();
            options.set_passive(false);
            let function = closure.as_ref().unchecked_ref();
            let _ = element.add_event_listener_with_callback_and_add_event_listener_options(
                "wheel", function, &options,
            );
            (element, closure)
        });
        move || {
            if let Some((element, closure)) = handler {
                let function = closure.as_ref().unchecked_ref();
                let _ = element.remove_event_listener_with_callback("wheel", function);
            }
        }
    });
}

fn gesture_for(target: &Element, event: &WheelEvent) -> Option<WheelGesture> {
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { LINE_PX };
    let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
    if event.shift_key() || dx.abs() > dy.abs() {
        return Some(WheelGesture::Pan(if dx == 0.0 { dy } else { dx }));
    }
    let scrolls = target.scroll_height() > target.client_height();
    if scrolls && !event.ctrl_key() && !event.meta_key() {
        return None;
    }
    Some(WheelGesture::Zoom(libm::exp(dy / DOUBLING_PX * LN_2), position_in(target, event).x))
}
