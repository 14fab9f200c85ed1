//! Downloads the patterns of excerpts and derives their runs, one after the other.

use super::Shared;
use crate::by_address::ByAddress;
use crate::chunks::{self, LoadState, Place, Urgency, use_chunks};
use crate::context::AppContext;
use crate::schedule::slices::derive;
use session::trade_offs::{DemonstrationRun, Excerpt, Playback};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the playback of `excerpts`, or else what to show in its place.
#[hook]
pub(super) fn use_playback(context: &AppContext, excerpts: &[Excerpt]) -> Result<Shared, Html> {
    let needed = use_memo(excerpts.to_vec(), |excerpts| {
        let links = excerpts.iter().map(|it| context.catalog.resolve_alias(it.link.clone()));
        links.flat_map(|link| chunks::of_run(&link)).collect::<Vec<_>>()
    });
    let state = use_chunks(needed.to_vec(), Place::InView, Urgency::Now);
    let wanted = (excerpts.to_vec(), state);
    let result = use_state(|| None);
    let (context, set_result) = (context.clone(), result.setter());
    use_effect_with(wanted.clone(), move |wanted| {
        let is_wanted = Rc::new(Cell::new(true));
        let (key, is_still_wanted) = (wanted.clone(), is_wanted.clone());
        let done = Callback::from(move |playback: Option<Shared>| {
            if is_still_wanted.get() {
                set_result.set(Some((key.clone(), playback)));
            }
        });
        if state == LoadState::Loaded {
            load(context, wanted.0.clone(), Vec::new(), done);
        }
        move || is_wanted.set(false)
    });
    match result.as_ref().filter(|(key, _)| *key == wanted) {
        Some((_, Some(playback))) => Ok(playback.clone()),
        Some((_, None)) => Err(html! {
            <p class="replay-status" role="alert">{ "The lab has no pattern of this name." }</p>
        }),
        None if state == LoadState::Failed => Err(html! {
            <p class="replay-status" role="alert" data-test="replay-failed">
                { format!("The pattern did not arrive. {} ", chunks::advice()) }
                { chunks::buttons() }
            </p>
        }),
        None => Err(html! { <p class="replay-status" role="status">{ "Loading the run…" }</p> }),
    }
}

/// Adds the missing sides to `sides`. `done` gets `None` if a pattern is unknown.
fn load(
    context: AppContext,
    excerpts: Vec<Excerpt>,
    mut sides: Vec<DemonstrationRun>,
    done: Callback<Option<Shared>>,
) {
    let Some(excerpt) = excerpts.get(sides.len()).cloned() else {
        return done.emit(Some(ByAddress(Rc::new(Playback::of_excerpts(sides)))));
    };
    let link = context.catalog.resolve_alias(excerpt.link.clone());
    let Some(lesson) = context.catalog.get(&link.pattern) else { return done.emit(None) };
    derive(lesson.derive(&context.catalog.normalize(link)), move |trace| {
        sides.push(excerpt.demonstration_run(lesson, trace));
        load(context, excerpts, sides, done);
    });
}
