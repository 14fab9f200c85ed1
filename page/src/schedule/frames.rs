//! The page's one animation clock. It asks the browser for a frame only while a [`Ticker`] waits
//! for one, and tells all of them whether a dialog is open.

use crate::browser::{find, is_dialog_open, window};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// An animation frame.
#[derive(Copy, Clone)]
pub struct Frame {
    pub now_ms: f64,
    /// Whether a dialog covers the page. Playback waits meanwhile.
    pub is_dialog_open: bool,
}

type OnFrame = dyn Fn(Frame);

thread_local! {
    /// The receivers of the next frame. The browser has been asked for it if there are any.
    static WAITING: RefCell<Vec<Weak<OnFrame>>> = const { RefCell::new(Vec::new()) };
    static WAS_DIALOG_OPEN: Cell<bool> = const { Cell::new(false) };
    static TICK: Closure<dyn FnMut(f64)> = Closure::new(tick);
}

/// A receiver of animation frames. Dropping it cancels its request.
pub struct Ticker(Rc<OnFrame>);

impl Ticker {
    pub fn new(on_frame: impl Fn(Frame) + 'static) -> Ticker {
        Ticker(Rc::new(on_frame))
    }

    /// Asks for the next frame. It arrives once, however often it is asked for.
    pub fn request_frame(&self) {
        let own = Rc::downgrade(&self.0);
        WAITING.with_borrow_mut(|waiting| {
            if waiting.is_empty() {
                let _ =
                    TICK.with(|it| window().request_animation_frame(it.as_ref().unchecked_ref()));
            }
            if !waiting.iter().any(|other| other.ptr_eq(&own)) {
                waiting.push(own);
            }
        });
    }
}

fn tick(now_ms: f64) {
    let frame = Frame { now_ms, is_dialog_open: is_dialog_open() };
    mark_waiting(frame);
    for on_frame in WAITING.take().iter().filter_map(Weak::upgrade) {
        on_frame(frame);
    }
}

/// Sets `data-waiting` on the root element, which pauses the line in the Next button.
fn mark_waiting(Frame { is_dialog_open, .. }: Frame) {
    if WAS_DIALOG_OPEN.replace(is_dialog_open) != is_dialog_open
        && let Some(root) = find("html")
    {
        let _ = root.toggle_attribute_with_force("data-waiting", is_dialog_open);
    }
}
