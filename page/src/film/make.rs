//! Exports a film frame by frame, yielding to the browser between frames.
//!
//! ```text
//! order ─▶ plan ─▶ some pictures ─▶ palette, about how many bytes
//!                  all pictures ──▶ GIF or video ─▶ file
//! ```

use super::encoder::{Step, length};
use super::encoding::Encoding;
use super::picture::{Size, Studio};
use super::plan::{self, Caption, Plan, Shot};
use super::video;
use crate::address::window;
use crate::save::{blob_of, download, outcome};
use js_sys::{Array, Promise, Uint8Array};
use patternscope::session::Session;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::Callback;

/// Number of frame pairs to sample at events, and again between events.
const SAMPLES: usize = 5;

/// The file format of a film.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Format {
    Gif,
    Video,
}

impl Format {
    /// Returns the message shown when a film in this format could not be made.
    fn failure(self) -> &'static str {
        match self {
            Format::Gif => "The browser could not make the GIF. Try again, or choose fewer events.",
            Format::Video => "The browser could not record the video. Try again, or choose GIF.",
        }
    }
}

/// The settings of a film to export.
#[derive(Clone, PartialEq)]
pub struct Order {
    pub session: Rc<Session>,
    pub from: u32,
    pub to: u32,
    pub size: Size,
    pub format: Format,
}

impl Order {
    /// Returns the film's frames and captions.
    pub fn plan(&self) -> Plan {
        plan::plan(&self.session, self.from, self.to)
    }
}

/// A progress report of an export.
pub enum News {
    /// The estimated file size, in bytes.
    About(usize),
    /// The fraction that is done.
    Made(f64),
    /// The final status message.
    Over(String),
}

/// A cancellation flag.
pub type Stopped = Rc<Cell<bool>>;

/// An export in progress. Dropping it cancels the export.
pub struct Making(Stopped);

impl Drop for Making {
    fn drop(&mut self) {
        self.0.set(true);
    }
}

/// Estimates the size of a GIF.
pub fn weigh(order: Order, told: Callback<News>) -> Making {
    let stopped = Stopped::default();
    let making = Making(stopped.clone());
    spawn_local(async move {
        if let Ok(Some((_, bytes))) = sample(&order, &order.plan(), &stopped).await {
            told.emit(News::About(bytes));
        }
    });
    making
}

/// Renders the film and saves it.
pub fn make(order: Order, told: Callback<News>) -> Making {
    let stopped = Stopped::default();
    let making = Making(stopped.clone());
    spawn_local(async move {
        let plan = order.plan();
        let share = |share| told.emit(News::Made(share));
        let (ending, made) = match order.format {
            Format::Gif => ("gif", gif(&order, &plan, &stopped, &share).await),
            Format::Video => {
                let ending = video::ending(video::kind().unwrap_or_default());
                (ending, video::record(&order, &plan, &stopped, &share).await)
            }
        };
        let name = format!("{}.{ending}", order.session.link.pattern);
        let saved = match made {
            Ok(None) => return,
            Ok(Some(film)) => download(&name, &film).map(|()| film.size()),
            Err(_) if stopped.get() => return,
            Err(_) => return told.emit(News::Over(order.format.failure().to_string())),
        };
        let size =
            saved.as_ref().map_or(String::new(), |size| format!(" It has {}.", bytes(*size)));
        told.emit(News::Over(outcome(&name, saved.is_ok()) + &size));
    });
    making
}

/// Saves a picture of what the page shows, for a slide.
pub fn still(session: &Rc<Session>, told: Callback<String>) {
    let (session, name) = (session.clone(), format!("{}.slide.png", session.link.pattern));
    spawn_local(async move {
        let drawn = async {
            let (event, trace) = (session.cursor, &session.trace);
            // The diagram shows only part of a long run, and that part must include the current
            // event.
            let (from, to) = plan::part(&session);
            let (from, to) = (from.min(event), to.max(event));
            let studio = Studio::new(&session, Size::Slide, from, to)?.like_page();
            let shot =
                Shot { event, time: trace.record(event).time, percent: 0, caption: 0, ms: 0 };
            // A later part may share the event.
            let is_told = |caption: &Caption| {
                caption.part.is_empty() || session.part().is_none_or(|it| it.id == caption.part)
            };
            let said =
                plan::captions(&session, event).into_iter().rfind(is_told).unwrap_or_default();
            let happened = plan::happened(trace, event);
            let below = if said.text == happened { String::new() } else { happened };
            let said = Caption { below, ..said };
            studio.draw(shot, &said).await?;
            let drawn = Promise::new(&mut |done, failed| {
                if let Err(error) = studio.canvas.to_blob(&done) {
                    let _ = failed.call1(&JsValue::NULL, &error);
                }
            });
            let picture = JsFuture::from(drawn).await?.dyn_into::<Blob>()?;
            download(&name, &picture)
        };
        let drawn: Result<(), JsValue> = drawn.await;
        told.emit(outcome(&name, drawn.is_ok()));
    });
}

/// Formats a byte count as kB or MB.
pub fn bytes(count: f64) -> String {
    match count < 950_000.0 {
        true => format!("{:.0}\u{a0}kB", (count / 1e3).max(1.0)),
        false => format!("{:.1}\u{a0}MB", count / 1e6),
    }
}

/// Samples some frames. Returns an empty GIF with their palette and the estimated final size, or
/// `None` if canceled.
async fn sample(
    order: &Order,
    plan: &Plan,
    stopped: &Stopped,
) -> Result<Option<(Encoding, usize)>, JsValue> {
    let studio = Studio::new(&order.session, order.size, order.from, order.to)?;
    // More pixels change at an event than between events.
    let turns = |at: &usize| {
        let (one, next) = (plan.shots[*at], plan.shots[at + 1]);
        (one.event, one.caption) != (next.event, next.caption)
    };
    let (turning, moving): (Vec<usize>, Vec<usize>) =
        (1..plan.shots.len()).map(|at| at - 1).partition(turns);
    let (mut encoding, mut pictures) = (Encoding::begin().await, Vec::new());
    encoding.take(Step::Count(&studio.inks())).await?;
    let some = |places: &[usize]| {
        let step = places.len().div_ceil(SAMPLES).max(1);
        places.iter().copied().step_by(step).collect::<Vec<usize>>()
    };
    let chosen = [some(&turning), some(&moving)];
    for shot in chosen.iter().flatten().flat_map(|at| &plan.shots[*at..at + 2]) {
        studio.draw(*shot, &plan.caption(shot)).await?;
        if stopped.get() {
            return Ok(None);
        }
        let pixels = studio.pixels()?;
        encoding.take(Step::Count(&pixels)).await?;
        pictures.push(pixels);
    }
    let (width, height) = order.size.pixels();
    let begin = Step::Begin(width as u16, height as u16);
    encoding.take(begin).await?;
    let mut sum = 0;
    let mut pairs = pictures.chunks(2);
    for (chosen, all) in chosen.iter().zip([&turning, &moving]) {
        let mut changed = 0;
        for pair in pairs.by_ref().take(chosen.len()) {
            let before = length(&encoding.take(Step::Add(&pair[0], 0)).await?);
            // The first frame is stored in full.
            sum = if sum == 0 { before } else { sum };
            changed += length(&encoding.take(Step::Add(&pair[1], 0)).await?) - before;
        }
        sum += changed * all.len() / chosen.len().max(1);
    }
    encoding.take(begin).await?;
    Ok(Some((encoding, sum)))
}

async fn gif(
    order: &Order,
    plan: &Plan,
    stopped: &Stopped,
    told: &dyn Fn(f64),
) -> Result<Option<Blob>, JsValue> {
    let Some((mut encoding, _)) = sample(order, plan, stopped).await? else { return Ok(None) };
    let studio = Studio::new(&order.session, order.size, order.from, order.to)?;
    for (number, shot) in (1..).zip(&plan.shots) {
        studio.draw(*shot, &plan.caption(shot)).await?;
        if stopped.get() {
            return Ok(None);
        }
        encoding.take(Step::Add(&studio.pixels()?, shot.ms)).await?;
        told(f64::from(number) / plan.shots.len() as f64);
    }
    let file = encoding.take(Step::End).await?;
    blob_of("image/gif", &Array::of1(&Uint8Array::from(&file[..]))).map(Some)
}

/// Whether the tab is visible.
pub fn visible() -> bool {
    window().document().is_some_and(|document| !document.hidden())
}

/// Yields to the browser for `ms`. A zero pause is skipped in a hidden tab, whose timers are
/// throttled and which has nothing else to do.
pub async fn pause(ms: f64) {
    if ms == 0.0 && !visible() {
        return;
    }
    let over = Promise::new(&mut |done, _| {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&done, ms as i32);
    });
    let _ = JsFuture::from(over).await;
}
