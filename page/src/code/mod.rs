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
mod playback;
mod result;
mod run;
mod screen;
mod task;
mod testing;
mod top;
mod typos;

use crate::browser::adopt_styles;
use crate::chunks::is_loaded;
use crate::free_play::{self, Part};
use crate::owner::tab;
use crate::stage::Props as Run;
use challenges::check::Version;
use challenges::{Challenge, challenge_of, source_of, texts};
use patternscope::link::Link;
use patternscope::live::MODE;
use patternscope::session::code_grading::{self, without_test};
use patternscope::session::ownership::is_too_long;
use patternscope::split_point;
use patternscope::worksheet::Answer;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub use challenges::PATTERN;

/// The name of this page's chunk.
pub const CHUNK: &str = "write-page";
/// The name under which `chunks.rs` loads the JavaScript engine.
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
/// a draft. [`CHUNK`] must be loaded.
pub fn attempt(link: &Link) -> Option<Answer> {
    let answer = Cell::new(None);
    let _ = call(&Call::Attempt(link, &answer));
    answer.take()
}

fn report_pass(pass: (Link, Version)) {
    if let Some(notify) = ON_PASS.with_borrow(Clone::clone) {
        notify.emit(pass);
    }
}

/// Tests the code in each of `links`, until the returned handle is dropped. The chunks of a
/// challenge must be loaded.
pub fn test_class(links: &[Link], notify: &class::OnTested) -> Option<Rc<dyn Any>> {
    let handle = Cell::new(None);
    let _ = call(&Call::TestClass(links, notify, &handle));
    handle.take()
}

/// Returns the code in a challenge's link, once [`CHUNK`] is loaded.
pub fn source(link: &Link) -> Option<String> {
    let source = Cell::new(None);
    if link.pattern == PATTERN && is_loaded(CHUNK) {
        let _ = call(&Call::Unpack(link, &source));
    }
    source.take()
}

/// Packs code for a link, unless it is too long. [`CHUNK`] must be loaded.
pub fn pack(source: &str) -> Option<String> {
    let packed = Cell::default();
    let _ = call(&Call::Pack(source, &packed));
    packed.take()
}

/// Whether the engine has loaded or failed to load. The page opens in either case.
pub fn has_tried_engine() -> bool {
    LOADED.with_borrow(Option::is_some)
}

/// Loads the engine, and then calls `notify`. [`CHUNK`] must be loaded.
pub fn load_engine(notify: Box<dyn FnOnce()>) {
    let _ = call(&Call::LoadEngine(Cell::new(Some(notify))));
}

/// Makes a challenge's link live, and gives it the draft or the starter if it has no code. Returns
/// any other link as it is. A challenge needs [`CHUNK`].
pub fn completed(link: Link) -> Link {
    if link.pattern != PATTERN {
        return link;
    }
    let link = RefCell::new(link);
    let _ = call(&Call::Complete(&link));
    link.into_inner()
}

/// Renders the page. [`CHUNK`] must be loaded.
pub fn draw(run: &Run) -> Html {
    call(&Call::Draw(run))
}

/// A call into the chunk. All calls go through the single split point below.
enum Call<'c> {
    LoadEngine(Cell<Option<Box<dyn FnOnce()>>>),
    Complete(&'c RefCell<Link>),
    Draw(&'c Run),
    Attempt(&'c Link, &'c Cell<Option<Answer>>),
    Pack(&'c str, &'c Cell<Option<String>>),
    Unpack(&'c Link, &'c Cell<Option<String>>),
    TestClass(&'c [Link], &'c class::OnTested, &'c Cell<Option<Rc<dyn Any>>>),
}

split_point!("write_page", fn call(what: &Call<'_>) -> Html = dispatch);

fn dispatch(call: &Call<'_>) -> Html {
    match call {
        Call::LoadEngine(notify) => {
            let notify = notify.take();
            spawn_local(async move {
                LOADED.set(Some(engine::load().await));
                notify.into_iter().for_each(|notify| notify());
            });
        }
        Call::Complete(link) => link.swap(&RefCell::new(complete(link.take()))),
        Call::Attempt(link, answer) => answer.set(tab().drafted_answer(link)),
        Call::Pack(source, packed) => packed.set(code_grading::packed(source)),
        Call::Unpack(link, source) => source.set(source_of(link).and_then(Result::ok)),
        Call::TestClass(links, notify, handle) => {
            handle.set(Some(class::start(links.to_vec(), (*notify).clone())));
        }
        Call::Draw(run) => {
            // These styles override those of free play, so they must come later.
            let _ = free_play::draw(&Part::Styles);
            adopt_styles(include_str!("style.css"));
            let key = challenge_of(&run.session.link).name();
            // A key takes effect only in a list.
            return html! { <><screen::Screen {key} ..(*run).clone() /></> };
        }
    }
    Html::default()
}

fn complete(link: Link) -> Link {
    let link = without_test(link).with_param(MODE.0, Some(MODE.1));
    tab().with_draft(playback::with_aftermath(link))
}

/// Returns the reason why the engine did not load.
fn engine_error() -> Option<String> {
    LOADED.with_borrow(|loaded| loaded.clone()?.err())
}

fn task_of(challenge: Challenge) -> &'static texts::Task {
    texts::task(challenge.name()).expect("every challenge has a task")
}

/// Returns the position of `challenge` on the ladder, counted from 1.
fn number_of(challenge: Challenge) -> usize {
    Challenge::ALL.iter().take_while(|other| **other != challenge).count() + 1
}

/// Returns the address that opens `challenge` with the learner's draft.
fn address_of(challenge: Challenge) -> String {
    format!("#/{PATTERN}?challenge={}", challenge.name())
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
