//! Lets the scene answer first. The other regions keep their earlier session until it is their
//! turn, which comes in one of two ways.
//!
//! When a setting changes or playback starts, the story, the subtitle, the card, the address and
//! the saved progress follow once the scene's frame is painted.
//!
//! During playback, an event changes the scene, the diagram, the code and the story. Drawing them
//! all in one frame would make the animation stutter, and nobody notices if the code follows 50 ms
//! later. So at most one waiting region is redrawn per frame, and none in a frame that starts a new
//! event.

use super::frames::Ticker;
use crate::browser::{find, is_visible};
use crate::panel::Panel;
use gloo_timers::callback::Timeout;
use session::Session;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The delay from the start of a frame, in ms. The timer cannot fire while the browser paints, and
/// a delay above zero lets the tasks that were queued meanwhile go first.
const PAINT_DELAY_MS: u32 = 1;

/// The regions that follow the scene during playback. Each discriminant is the region's minimum
/// delay in frames. The first frame after an event is left to the scene, which creates its new
/// shapes then.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Region {
    Diagram = 2,
    /// The code and the header.
    Code = 3,
    /// The story and the panels.
    Story = 4,
}

/// The occasion for which work waits.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Turn {
    AfterPaint,
    /// A frame of playback that is given to this region.
    Of(Region),
}

struct Work {
    turn: Turn,
    /// The number of the frame of playback in which it was queued.
    queued_in: u64,
    run: Box<dyn FnOnce()>,
}

thread_local! {
    static FRAME: Cell<u64> = const { Cell::new(0) };
    static QUEUE: RefCell<Vec<Work>> = const { RefCell::new(Vec::new()) };
    static PAINT: Ticker = Ticker::new(|_| _ = Timeout::new(PAINT_DELAY_MS, catch_up).forget());
}

/// Runs `work` once the next frame is painted, or at once in a hidden tab, which paints nothing.
pub fn after_paint(work: Box<dyn FnOnce()>) {
    enqueue(Turn::AfterPaint, work);
}

fn enqueue(turn: Turn, run: Box<dyn FnOnce()>) {
    if turn == Turn::AfterPaint && !is_visible() {
        return run();
    }
    let was_behind = is_behind();
    QUEUE.with_borrow_mut(|queue| queue.push(Work { turn, queued_in: FRAME.get(), run }));
    if is_behind() && !was_behind {
        PAINT.with(Ticker::request_frame);
        mark_behind();
    }
}

/// Runs the work whose turn has come, in the order in which it was queued.
fn run_queued(has_come: &dyn Fn(Turn) -> bool) {
    let due: Vec<Work> =
        QUEUE.with_borrow_mut(|queue| queue.extract_if(.., |work| has_come(work.turn)).collect());
    due.into_iter().for_each(|work| (work.run)());
}

fn catch_up() {
    run_queued(&|turn| turn == Turn::AfterPaint);
    mark_behind();
}

fn is_behind() -> bool {
    QUEUE.with_borrow(|queue| queue.iter().any(|work| work.turn == Turn::AfterPaint))
}

/// Sets `data-behind` while work waits for a paint, for tests and screenshots to wait on.
fn mark_behind() {
    if let Some(root) = find("html") {
        let _ = root.toggle_attribute_with_force("data-behind", is_behind());
    }
}

/// Counts a frame of playback that is already busy, and redraws nothing.
pub fn skip_frame() {
    FRAME.set(FRAME.get() + 1);
}

/// Counts a frame of playback, and redraws the most overdue region.
pub fn next_region() {
    skip_frame();
    let due_frame = |work: &Work| match work.turn {
        Turn::Of(region) => Some((work.queued_in + region as u64, work.turn)),
        Turn::AfterPaint => None,
    };
    let first = QUEUE.with_borrow(|queue| queue.iter().filter_map(due_frame).min_by_key(|it| it.0));
    if let Some((_, next)) = first.filter(|(frame, _)| *frame <= FRAME.get()) {
        run_queued(&|turn| turn == next);
    }
}

/// Redraws every region that is waiting for a frame of playback.
pub fn all_regions() {
    run_queued(&|turn| turn != Turn::AfterPaint);
}

/// Returns `session`, or the previous one until the scene has answered.
#[hook]
pub fn use_after_scene(session: &Rc<Session>) -> Rc<Session> {
    let waits =
        |shown: &Session, now: &Session| is_setting_change(shown, now) || starts_moving(shown, now);
    use_held(session, Turn::AfterPaint, waits)
}

/// Returns the session that `region` should show: a few frames old while the run plays, and
/// otherwise the current one.
#[hook]
pub fn use_deferred(session: &Rc<Session>, region: Region) -> Rc<Session> {
    use_held(session, Turn::Of(region), plays_on)
}

/// Whether a region may keep the first session for now, although the second has replaced it.
type Waits = fn(&Session, &Session) -> bool;

#[derive(Default)]
struct Held {
    shown: Option<Rc<Session>>,
    is_queued: bool,
}

/// Returns `session`, or the one that is showing if the change `waits` for its `turn`.
#[hook]
fn use_held(session: &Rc<Session>, turn: Turn, waits: Waits) -> Rc<Session> {
    let held = use_mut_ref(Held::default);
    let update = use_force_update();
    let shown = held.borrow().shown.clone();
    let Some(shown) = shown.filter(|it| !Rc::ptr_eq(it, session) && waits(it, session)) else {
        held.borrow_mut().shown = Some(session.clone());
        return session.clone();
    };
    let was_queued = std::mem::replace(&mut held.borrow_mut().is_queued, true);
    if !was_queued {
        let release = move || {
            held.take();
            update.force_update();
        };
        enqueue(turn, Box::new(release));
    }
    shown
}

/// Whether `now` is the story of `before` with another setting.
fn is_setting_change(before: &Session, now: &Session) -> bool {
    let is_story = |it: &Session| it.live().is_none() && it.link.with.is_none();
    now.settings().has_changed_setting()
        && now.link.params != before.link.params
        && now.link.pattern == before.link.pattern
        && is_story(before)
        && is_story(now)
}

/// Whether `now` sets the resting story of `before` in motion.
fn starts_moving(before: &Session, now: &Session) -> bool {
    let is_same_story = now.live().is_none() && Rc::ptr_eq(&now.trace, &before.trace);
    is_same_story && before.clip().is_none() && now.clip().is_some()
}

/// Whether `now` continues the playback of `before`.
fn plays_on(before: &Session, now: &Session) -> bool {
    before.is_playing() && now.is_playing() && Rc::ptr_eq(&now.trace, &before.trace)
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
