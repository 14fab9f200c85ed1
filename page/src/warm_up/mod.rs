//! Makes the first change of a setting as quick as later ones. While the page is idle, it rehearses
//! the likeliest changes of each chapter and draws them unseen, which compiles their code and loads
//! their fonts. It sends no action, so the address, the progress and Undo stay as they are.
//!
//! This file waits for the code, `scheduler.rs` finds the idle moments, and `offscreen.rs` draws.

mod offscreen;
mod scheduler;

use crate::chunks::{LoadState, Place, Urgency, use_chunks};
use crate::lazy::trade_off;
use crate::panel::{Panel, anchored};
use crate::trade_offs::Part;
use session::Session;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// An invisible component that starts the warm-up once the prefetched chunks have loaded. A failed
/// download is not reported, because nobody has asked for it.
#[component]
pub fn WarmUp(Props { session }: &Props) -> Html {
    // A pattern's runs use another recorder once its adaptive story has loaded.
    let adaptive = session::chunks::adaptive(&session.link.pattern);
    let chunks = vec!["trade-offs".to_string(), "guide".to_string(), adaptive];
    let state = use_chunks(chunks, Place::InView, Urgency::InTurn);
    let panel = Panel { session: session.clone(), send: Callback::noop() };
    anchored(html! { if state == LoadState::Loaded { { trade_off(Part::WarmUp, &panel) } } })
}

/// Renders the warm-up itself. It is in the card's chunk, because another chunk would compile only
/// its own copy of the card's code.
pub fn render(session: Rc<Session>) -> Html {
    let key = chapter_key(&session);
    html! { <><scheduler::Scheduler {key} {session} /></> }
}

/// Identifies the chapter of `session`. A pattern's other runs share one key.
fn chapter_key(session: &Session) -> String {
    let chapter = session.chapter().map_or(0, |(index, _)| index + 1);
    format!("{} {chapter}", session.link.pattern)
}
