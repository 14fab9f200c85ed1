//! The browser front end. This is the only crate that uses yew, web-sys and gloo. It is empty on
//! native targets.
//!
//! `app` owns the browser's address and the session (the open run and the user's position in it).
//! Each region of the page has a folder, and `frame` arranges them: `story` or the feed of
//! `free_play` on the left, then `stage`, and the `drawer` with `diagram`, `algorithm` and
//! `panels`. All regions share `widgets` and `browser`, and those two modules import no region.
//! `lazy` loads the views that a first visit does not need, and `schedule` has the animation clock
//! and postpones work.
//!
//! Data flows in a loop:
//!
//! 1. `App` reads the address and passes the session, as an `Rc<Session>`, to the panels and to the
//!    player, which keeps the time of playback.
//! 2. The panels send back an `Action` for what the user does. The player sends a `Tick` action
//!    whenever a clip has ended.
//! 3. `App` applies each action with `Session::update` and writes the result to the address.
#![cfg(target_arch = "wasm32")]

mod algorithm;
mod app;
mod arrival;
mod break_it;
mod breakdown;
mod browser;
mod by_address;
mod chunks;
mod clipboard;
mod code;
mod computer;
mod context;
mod diagram;
mod drawer;
mod embedded;
mod example;
mod exercise;
mod film;
mod focus;
mod frame;
mod free_play;
mod guide_pages;
mod header;
mod help;
mod home;
mod ladder;
mod lazy;
mod logs;
mod measure;
mod owner;
mod page;
mod panel;
mod panels;
mod playback_controls;
mod practice;
mod present;
mod presenter;
mod reason;
mod replay;
mod save;
mod saved_progress;
mod schedule;
#[cfg(not(feature = "chunks"))]
mod search_index;
mod share;
mod shortcuts;
mod small_print;
mod speed;
mod stage;
mod storage_warning;
mod story;
mod tab_only;
mod text;
mod text_file;
mod text_lesson;
mod theme;
mod trade_offs;
mod what_if;
mod widgets;
mod workers;
mod worksheet;

/// Mounts the page, or serves background jobs when running in a worker.
pub fn start() {
    chunks::connect();
    match web_sys::window() {
        Some(_) => {
            #[cfg(not(feature = "chunks"))]
            search_index::offer();
            app::mount();
        }
        None => workers::serve_jobs(),
    }
}
