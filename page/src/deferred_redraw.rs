//! Keeps playback smooth by redrawing the diagram, the code and the story a few frames after the
//! scene.
//!
//! A simulation event changes four regions of the page: the scene, the diagram, the code and the
//! story. Drawing them all in one frame would make the animation stutter, and nobody notices if the
//! code follows 50 ms later.
//!
//! The scene is therefore drawn at once, and the other regions wait. The playback loop redraws at
//! most one waiting region per frame, and none in a frame that starts a new event.

use crate::after_paint::use_after_scene;
use crate::panel::Panel;
use session::Session;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The regions that are redrawn after the scene. Each discriminant is the region's minimum delay in
/// frames. The first frame after an event is left to the scene, which creates its new shapes then.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Region {
    Diagram = 2,
    /// The code and the header.
    Code = 3,
    /// The story and the panels.
    Story = 4,
}

/// A pending redraw.
struct Redraw {
    region: Region,
    /// The number of the first frame in which it may run.
    due: u64,
    run: Box<dyn FnOnce()>,
}

thread_local! {
    static FRAME: Cell<u64> = const { Cell::new(0) };
    static PENDING: RefCell<Vec<Redraw>> = const { RefCell::new(Vec::new()) };
}

/// Advances the frame counter without redrawing, for a frame that is already busy.
pub fn skip_frame() {
    FRAME.set(FRAME.get() + 1);
}

/// Advances the frame counter, and redraws the most overdue region.
pub fn redraw_next() {
    skip_frame();
    let region = PENDING.with_borrow(|pending| {
        let due = pending.iter().filter(|redraw| redraw.due <= FRAME.get());
        due.min_by_key(|redraw| redraw.due).map(|redraw| redraw.region)
    });
    for redraw in PENDING.take() {
        if Some(redraw.region) == region {
            (redraw.run)();
        } else {
            PENDING.with_borrow_mut(|pending| pending.push(redraw));
        }
    }
}

/// Redraws every region that is waiting.
pub fn flush() {
    PENDING.take().into_iter().for_each(|redraw| (redraw.run)());
}

struct State {
    shown: Rc<Session>,
    latest: Rc<Session>,
    is_waiting: bool,
}

/// Returns the session that `region` should show: a few frames old while the run plays, and
/// otherwise the current one.
#[hook]
pub fn use_deferred(session: &Rc<Session>, region: Region) -> Rc<Session> {
    let shared = use_mut_ref(|| State {
        shown: session.clone(),
        latest: session.clone(),
        is_waiting: false,
    });
    let update = use_force_update();
    let mut state = shared.borrow_mut();
    state.latest = session.clone();
    let is_playing = session.is_playing() && state.shown.playing;
    if !is_playing || !Rc::ptr_eq(&session.trace, &state.shown.trace) {
        state.shown = session.clone();
    } else if !Rc::ptr_eq(&state.shown, session) && !state.is_waiting {
        state.is_waiting = true;
        let shared = shared.clone();
        let catch_up = move || {
            let mut state = shared.borrow_mut();
            (state.shown, state.is_waiting) = (state.latest.clone(), false);
            drop(state);
            update.force_update();
        };
        let redraw = Redraw { region, due: FRAME.get() + region as u64, run: Box::new(catch_up) };
        PENDING.with_borrow_mut(|pending| pending.push(redraw));
    }
    state.shown.clone()
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub region: Region,
    /// Renders the content. Memoize it, because a new callback forces an immediate render.
    pub view: Callback<Panel, Html>,
}

/// Renders a view with the session that its region should show.
#[component]
pub fn Deferred(props: &Props) -> Html {
    let session = use_after_scene(&props.panel.session);
    let session = use_deferred(&session, props.region);
    html! { <Shown panel={Panel { session, ..props.panel.clone() }} ..props.clone() /> }
}

/// A separate component, so that Yew skips `view` while the deferred session stays the same.
#[component]
fn Shown(props: &Props) -> Html {
    props.view.emit(props.panel.clone())
}
