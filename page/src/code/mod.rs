//! The page of a challenge, on which the learner writes a server and tests it. It is a separate
//! chunk, and reuses the stage and the controls of free play. `style.css` arranges its regions:
//!
//! ```text
//! ┌──────────────────────────────────────────────────────────────────┐
//! │ top bar                                                          │
//! ├─────────────────┬───────────────────────┬────────────────────────┤
//! │ task, or result │ editor                │ stage                  │
//! │ and run list    │ API or hint           │ action bar, handler    │
//! │ new run, next   │ run again, test       │ timeline               │
//! └─────────────────┴───────────────────────┴────────────────────────┘
//! ```
//!
//! Typing changes only the draft. The run on the stage is that of the link, which carries its own
//! copy of the code. The buttons that run or test the draft write a new link.

mod buttons;
mod class;
mod drafts;
mod drawer;
mod editor;
pub(crate) mod engine;
mod eviction;
mod feed;
mod icons;
mod keyboard;
mod marks;
mod outcome;
mod pane;
pub(crate) mod pending;
mod playback;
mod result;
mod run;
mod screen;
mod task;
mod testing;
mod top;
mod typos;

use crate::browser::adopt_styles;
use crate::free_play::{self, Part};
use crate::owner::tab;
use crate::stage::Props as Run;
use challenges::check::Version;
use challenges::{Challenge, challenge_of, source_of, texts};
use course::worksheet::Answer;
use lesson::chunk;
use lesson::link::Link;
use lesson::live::LIVE_MODE_PARAM;
use lesson::split::Chunk;
use saved_work::ownership::is_too_long;
use session::code_grading::{self, without_test_setting};
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub use challenges::PATTERN_NAME;

/// The functions of this page's chunk.
pub struct Code {
    load_engine: fn(Box<dyn FnOnce()>),
    complete: fn(Link) -> Link,
    render: fn(&Run) -> Html,
    attempt: fn(&Link) -> Option<Answer>,
    pack: fn(&str) -> Option<String>,
    source: fn(&Link) -> Option<String>,
    test_class: fn(Vec<Link>, class::OnTested) -> Rc<dyn Any>,
}

pub const CHUNK: Chunk<Code> = chunk!(
    "write_page",
    Code,
    Code {
        load_engine: start_engine,
        complete,
        render,
        attempt: |link| tab().drafted_answer(link),
        pack: code_grading::pack_for_link,
        source: |link| source_of(link)?.ok(),
        test_class: class::start,
    }
);
/// The name under which a `Wait` loads the JavaScript engine, after [`CHUNK`].
pub const ENGINE: &str = "code-engine";

thread_local! {
    /// The result of loading the engine, once there is one.
    static LOADED: RefCell<Option<Result<(), String>>> = const { RefCell::new(None) };
    static ON_PASS: RefCell<Option<Callback<(Link, Version)>>> = const { RefCell::new(None) };
    static ON_EDIT: RefCell<Callback<()>> = RefCell::default();
    /// The version of the test that **Test it** starts.
    static VERSION: Cell<Version> = Cell::default();
}

/// Chooses the version of later tests.
pub fn set_test_version(version: Version) {
    VERSION.set(version);
}

/// Makes `notify` receive the link of each program that passes **Test it**, with the test's
/// version.
pub fn on_pass(notify: Callback<(Link, Version)>) {
    ON_PASS.set(Some(notify));
}

/// Makes `notify` hear of each change to a draft.
pub fn on_edit(notify: Callback<()>) {
    ON_EDIT.set(notify);
}

/// Returns the learner's draft for the challenge in `link` as an answer to a worksheet, if there is
/// a draft.
pub fn attempt(link: &Link) -> Option<Answer> {
    (CHUNK.get()?.attempt)(link)
}

fn report_pass(pass: (Link, Version)) {
    if let Some(notify) = ON_PASS.with_borrow(Clone::clone) {
        notify.emit(pass);
    }
}

/// Tests the code in each of `links`, until the returned handle is dropped. Returns `None` until
/// [`CHUNK`] is loaded.
pub fn test_class(links: &[Link], notify: &class::OnTested) -> Option<Rc<dyn Any>> {
    Some((CHUNK.get()?.test_class)(links.to_vec(), notify.clone()))
}

/// Returns the code in a challenge's link, once [`CHUNK`] is loaded.
pub fn source(link: &Link) -> Option<String> {
    (chunk_for(link)?.source)(link)
}

/// Packs code for a link, unless it is too long or [`CHUNK`] is not loaded.
pub fn pack(source: &str) -> Option<String> {
    (CHUNK.get()?.pack)(source)
}

/// Whether the engine has loaded or failed to load. The page opens in either case.
pub fn has_tried_engine() -> bool {
    LOADED.with_borrow(Option::is_some)
}

/// Loads the engine, and then calls `notify`. [`CHUNK`] must be loaded.
pub fn load_engine(notify: Box<dyn FnOnce()>) {
    (CHUNK.require().load_engine)(notify);
}

/// Makes a challenge's link live, and gives it the draft or the starter if it has no code. Returns
/// any other link as it is. A challenge needs [`CHUNK`].
pub fn completed(link: Link) -> Link {
    match chunk_for(&link) {
        Some(code) => (code.complete)(link),
        None => link,
    }
}

/// Renders the page, once [`CHUNK`] is loaded.
pub fn draw(run: &Run) -> Html {
    CHUNK.get().map(|code| (code.render)(run)).unwrap_or_default()
}

/// Returns the chunk's functions if `link` is a challenge's.
fn chunk_for(link: &Link) -> Option<Code> {
    if link.pattern == PATTERN_NAME { CHUNK.get() } else { None }
}

fn start_engine(notify: Box<dyn FnOnce()>) {
    spawn_local(async move {
        LOADED.set(Some(engine::load().await));
        notify();
    });
}

fn render(run: &Run) -> Html {
    // These styles override those of free play, so they must come later.
    let _ = free_play::draw(&Part::Styles);
    adopt_styles(include_str!("style.css"));
    let key = challenge_of(&run.session.link).name();
    // A key takes effect only in a list.
    html! { <><screen::Screen {key} ..run.clone() /></> }
}

fn complete(link: Link) -> Link {
    let link = without_test_setting(link).with_param(LIVE_MODE_PARAM.0, Some(LIVE_MODE_PARAM.1));
    tab().with_draft(playback::with_aftermath(link))
}

/// Returns the reason why the engine did not load.
fn engine_error() -> Option<String> {
    LOADED.with_borrow(|loaded| loaded.clone()?.err())
}

fn task_of(challenge: Challenge) -> &'static texts::TaskTexts {
    texts::task_texts(challenge.name()).expect("every challenge has a task")
}

/// Returns the position of `challenge` on the ladder, counted from 1.
fn number_of(challenge: Challenge) -> usize {
    Challenge::ALL.iter().take_while(|other| **other != challenge).count() + 1
}

/// Returns the address that opens `challenge` with the learner's draft.
fn address_of(challenge: Challenge) -> String {
    format!("#/{PATTERN_NAME}?challenge={}", challenge.name())
}

/// Renders one of the lab's texts, in which backticks mark code.
fn with_code_spans(text: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            html! { piece }
        }
    };
    text.split('`').enumerate().map(piece).collect()
}
