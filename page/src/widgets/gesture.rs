//! Recognizes hovering, clicking, dragging and pinching on an SVG drawing, by mouse, pen or finger.
//! `diagram/gestures.rs` decides what each gesture does in the diagram.
//!
//! A press is a click until it has moved by `CLICK_TOLERANCE`, and then becomes a drag. A drag that
//! starts on a handle (`DragHandle`), such as an arrowhead, moves that handle. Any other drag moves
//! the whole drawing.
//!
//! The listeners are on the drawing's root element, so the shapes inside it need no listeners of
//! their own.

use sim::NodeId;
use std::cell::RefCell;
use std::rc::Rc;
use view::{DragHandle, Point, Target};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A press that moves less than this distance, in drawing units, is a click.
const CLICK_TOLERANCE: f64 = 4.0;

/// A click, or its keyboard equivalent.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Pick {
    /// The clicked object, or `None` for the background.
    pub target: Option<Target>,
    /// The position in drawing units.
    pub at: Point,
    /// Whether Shift was held, which extends the selection.
    pub extends: bool,
}

/// The phase of a drag.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    Moving,
    Dropped,
    Canceled,
}

/// A drag.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Drag {
    pub phase: Phase,
    /// The dragged handle, or `None` for the drawing itself.
    pub grip: Option<DragHandle>,
    /// The object under the pointer when the drag began.
    pub target: Option<Target>,
    /// The starting, previous and current positions.
    pub from: Point,
    pub last: Point,
    pub to: Point,
}

/// A two-finger pinch, with its scale factor and center.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Pinch {
    pub factor: f64,
    pub at: Point,
}

/// The callbacks for a drawing's gestures.
#[derive(Clone, PartialEq)]
pub struct Gestures {
    pub pick: Callback<Pick>,
    pub hover: Callback<Option<Target>>,
    pub drag: Callback<Drag>,
    pub pinch: Callback<Pinch>,
}

#[derive(Default)]
struct State {
    fingers: Vec<(i32, Point)>,
    /// The current press, and whether it has moved far enough to count as a drag.
    drag: Option<(Drag, bool)>,
    ignore_click: bool,
}

/// Creates the DOM event handlers of a drawing, which turn raw events into calls to `Gestures`.
#[derive(Clone)]
pub struct Handlers {
    root: NodeRef,
    /// The width of the drawing in its own units.
    width: f64,
    gestures: Gestures,
    state: Rc<RefCell<State>>,
}

/// The handlers of the drawing at `root`, which is `width` units wide.
#[hook]
pub fn use_handlers(root: &NodeRef, width: f64, gestures: Gestures) -> Handlers {
    let state = use_mut_ref(State::default);
    Handlers { root: root.clone(), width, gestures, state }
}

impl Handlers {
    pub fn down(&self) -> Callback<PointerEvent> {
        let me = self.clone();
        Callback::from(move |event: PointerEvent| {
            let mut state = me.state.borrow_mut();
            state.ignore_click = false;
            if event.button() != 0 {
                return;
            }
            let at = me.position(&event);
            state.fingers.retain(|(id, _)| *id != event.pointer_id());
            state.fingers.push((event.pointer_id(), at));
            let (grip, target) = (read_grip(&event), read_target(&event));
            let drag = Drag { phase: Phase::Moving, grip, target, from: at, last: at, to: at };
            let interrupted = state.drag.take();
            state.drag = (state.fingers.len() == 1).then_some((drag, false));
            drop(state);
            if let Some((drag, true)) = interrupted {
                me.gestures.drag.emit(Drag { phase: Phase::Canceled, last: drag.to, ..drag });
            }
        })
    }

    pub fn moved(&self) -> Callback<PointerEvent> {
        let me = self.clone();
        Callback::from(move |event: PointerEvent| {
            let at = me.position(&event);
            let mut state = me.state.borrow_mut();
            if state.fingers.len() == 2 {
                let pinch = pinch(&mut state.fingers, event.pointer_id(), at);
                state.ignore_click = true;
                drop(state);
                if let Some(pinch) = pinch {
                    me.gestures.pinch.emit(pinch);
                }
                return;
            }
            if !state.fingers.iter().any(|(id, _)| *id == event.pointer_id()) {
                return;
            }
            let Some((drag, is_dragging)) = &mut state.drag else {
                return;
            };
            if !*is_dragging && drag.from.distance(at) < CLICK_TOLERANCE {
                return;
            }
            if !*is_dragging {
                *is_dragging = true;
                me.capture(event.pointer_id());
            }
            (drag.last, drag.to) = (drag.to, at);
            let drag = *drag;
            drop(state);
            me.gestures.drag.emit(drag);
        })
    }

    /// Handles `pointerup` and `pointercancel`.
    pub fn up(&self, phase: Phase) -> Callback<PointerEvent> {
        let me = self.clone();
        Callback::from(move |event: PointerEvent| {
            let mut state = me.state.borrow_mut();
            state.fingers.retain(|(id, _)| *id != event.pointer_id());
            let Some((drag, true)) = state.drag.take() else {
                return;
            };
            state.ignore_click = true;
            drop(state);
            me.gestures.drag.emit(Drag { phase, ..drag });
        })
    }

    pub fn click(&self) -> Callback<MouseEvent> {
        let me = self.clone();
        Callback::from(move |event: MouseEvent| {
            // Ignore the click that ends a drag.
            if std::mem::take(&mut me.state.borrow_mut().ignore_click) {
                return;
            }
            let (target, at) = (read_target(&event), me.position(&event));
            me.gestures.pick.emit(Pick { target, at, extends: event.shift_key() });
        })
    }

    pub fn over(&self) -> Callback<PointerEvent> {
        let me = self.clone();
        Callback::from(move |event: PointerEvent| {
            let dragging = matches!(me.state.borrow().drag, Some((_, true)));
            if event.pointer_type() == "mouse" && !dragging {
                me.gestures.hover.emit(read_target(&event));
            }
        })
    }

    pub fn leave(&self) -> Callback<PointerEvent> {
        self.gestures.hover.reform(|_| None)
    }

    pub fn key(&self) -> Callback<KeyboardEvent> {
        let pick = self.gestures.pick.clone();
        Callback::from(move |event: KeyboardEvent| {
            let (target, extends) = (read_target(&event), event.shift_key());
            if let (" " | "Enter", Some(_)) = (event.key().as_str(), target) {
                event.prevent_default();
                pick.emit(Pick { target, at: Point::default(), extends });
            }
        })
    }

    fn capture(&self, pointer: i32) {
        if let Some(root) = self.root.cast::<Element>() {
            // A pointer that is already gone cannot be captured, and need not be.
            let _ = root.set_pointer_capture(pointer);
        }
    }

    fn position(&self, event: &MouseEvent) -> Point {
        position_of(event, &self.root, self.width)
    }
}

/// Updates one finger's position and returns the resulting pinch.
fn pinch(fingers: &mut [(i32, Point)], pointer: i32, at: Point) -> Option<Pinch> {
    let apart = |fingers: &[(i32, Point)]| fingers[0].1.distance(fingers[1].1);
    let before = apart(fingers);
    fingers.iter_mut().find(|(id, _)| *id == pointer)?.1 = at;
    let after = apart(fingers);
    let middle = fingers[0].1.toward(fingers[1].1, 0.5);
    (before > 1.0 && after > 1.0).then(|| Pinch { factor: after / before, at: middle })
}

/// Returns an event's position in the units of a drawing that is `width` units wide.
pub fn position_of(event: &MouseEvent, root: &NodeRef, width: f64) -> Point {
    let Some(root) = root.cast::<Element>() else {
        return Point::default();
    };
    let bounds = root.get_bounding_client_rect();
    let scale = if bounds.width() > 0.0 { width / bounds.width() } else { 1.0 };
    Point {
        x: (f64::from(event.client_x()) - bounds.left()) * scale,
        y: (f64::from(event.client_y()) - bounds.top()) * scale,
    }
}

/// Returns an event's position relative to `element`, in the element's own CSS pixels. These differ
/// from the viewport's pixels in presentation mode, which scales the page.
pub fn position_in(element: &Element, event: &MouseEvent) -> Point {
    let bounds = element.get_bounding_client_rect();
    let scale = f64::from(element.client_width()) / bounds.width().max(1.0);
    Point {
        x: (f64::from(event.client_x()) - bounds.left()) * scale,
        y: (f64::from(event.client_y()) - bounds.top()) * scale,
    }
}

/// Returns the attribute `name` of the event's target or of its nearest ancestor that has it.
fn closest_attribute(event: &web_sys::Event, name: &str) -> Option<String> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let element = element.closest(&format!("[{name}]")).ok()??;
    element.get_attribute(name)
}

pub fn read_target(event: &web_sys::Event) -> Option<Target> {
    let text = closest_attribute(event, "data-target")?;
    let (kind, number) = text.split_at_checked(1)?;
    let number: u32 = number.parse().ok()?;
    match kind {
        "n" => u16::try_from(number).ok().map(|id| Target::Node(NodeId(id))),
        "e" => Some(Target::Event(number)),
        "l" => Some(Target::Message(number)),
        _ => None,
    }
}

fn read_grip(event: &web_sys::Event) -> Option<DragHandle> {
    let text = closest_attribute(event, "data-grip")?;
    match text.split_at_checked(1)? {
        ("c", "") => Some(DragHandle::WholeCut),
        ("p", "") => Some(DragHandle::Playhead),
        ("c", node) => node.parse().ok().map(|id| DragHandle::CutPoint(NodeId(id))),
        ("h", message) => message.parse().ok().map(DragHandle::Arrowhead),
        _ => None,
    }
}
