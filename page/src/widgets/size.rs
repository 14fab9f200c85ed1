//! A hook that tracks an element's size.

use crate::browser::{is_narrow, matches_media};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The inner width and height of `node` in CSS pixels; zero before it is on the page.
#[hook]
pub fn use_size(node: &NodeRef) -> (f64, f64) {
    use_measure(node, inner_size)
}

/// The size of a stage, and the size that it would have with the drawer closed. The second one
/// chooses the scene's room, so that opening the drawer only scales the drawing.
#[hook]
pub fn use_stage_sizes(node: &NodeRef) -> [(f64, f64); 2] {
    use_measure(node, |stage| {
        let (width, height) = inner_size(stage);
        let drawer = stage.parent_element().filter(|_| !is_narrow());
        let drawer = drawer.and_then(|it| it.query_selector(".divided .drawer").ok()?);
        let taken = drawer.map_or(0.0, |it| it.get_bounding_client_rect().height());
        [(width, height), (width, (height + taken).round())]
    })
}

fn inner_size(element: &Element) -> (f64, f64) {
    (f64::from(element.client_width()), f64::from(element.client_height()))
}

/// Calls `read` whenever `node` is resized, and returns its latest result.
#[hook]
fn use_measure<T>(node: &NodeRef, read: fn(&Element) -> T) -> T
where
    T: Copy + Default + PartialEq + 'static,
{
    let size = use_state_eq(T::default);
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
                    setter.set(read(&measured));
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
