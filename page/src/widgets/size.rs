//! A hook that tracks an element's size.

use crate::browser::matches_media;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The inner width and height of `node` in CSS pixels; zero before it is on the page.
#[hook]
pub fn use_size(node: &NodeRef) -> (f64, f64) {
    let size = use_state_eq(|| (0.0, 0.0));
    let setter = size.setter();
    let node = node.clone();
    use_effect_with((), move |()| {
        let watched = node.cast::<Element>().and_then(|element| {
            let measured = element.clone();
            let measure = move || {
                // Ignore resizes while printing. In print, the element takes the size of the
                // drawing inside it, and the drawing is sized to the element, so each would keep
                // shrinking the other.
                if !matches_media("print") {
                    let (width, height) = (measured.client_width(), measured.client_height());
                    setter.set((f64::from(width), f64::from(height)));
                }
            };
            // The observer reports only in the next frame, which a busy page may delay for long.
            measure();
            let measure = Closure::<dyn FnMut()>::new(measure);
            let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok()?;
            observer.observe(&element);
            Some((observer, measure))
        });
        move || {
            if let Some((observer, _)) = watched {
                observer.disconnect();
            }
        }
    });
    *size
}
