//! Exports a film (an animated GIF or a video of a run) frame by frame, yielding to the browser
//! between frames.
//!
//! For a GIF, a few sample frames first determine the palette and the estimated file size. This
//! file also saves a single frame as a PNG.

use super::encoder::{Step, length};
use super::encoder_client::Encoding;
use super::frame::{Renderer, Size};
use super::plan::{self, Caption, Frame, Plan};
use super::settings::{CancelFlag, Format, Settings};
use super::video;
use crate::save::{blob_of, download, outcome};
use js_sys::{Array, Promise, Uint8Array};
use patternscope::session::Session;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::Callback;

/// Maximum number of samples in each of two groups. A sample is a pair of consecutive frames. One
/// group has the pairs in which the event or the caption changes, and the other has the rest.
const SAMPLES: usize = 5;

/// A progress report of an export.
pub enum Progress {
    /// The estimated file size, in bytes.
    About(usize),
    /// The fraction that is done.
    Made(f64),
    /// The final status message.
    Over(String),
}

/// An export in progress. Dropping it cancels the export.
pub struct Export(CancelFlag);

impl Drop for Export {
    fn drop(&mut self) {
        self.0.set(true);
    }
}

/// Estimates the size of the GIF in the background, and reports it as `Progress::About`.
pub fn estimate_size(settings: Settings, notify: Callback<Progress>) -> Export {
    let stopped = CancelFlag::default();
    let making = Export(stopped.clone());
    spawn_local(async move {
        if let Ok(Some((_, bytes))) = sample(&settings, &settings.plan(), &stopped).await {
            notify.emit(Progress::About(bytes));
        }
    });
    making
}

/// Renders the film and saves it.
pub fn make(settings: Settings, notify: Callback<Progress>) -> Export {
    let stopped = CancelFlag::default();
    let making = Export(stopped.clone());
    spawn_local(async move {
        let plan = settings.plan();
        let share = |share| notify.emit(Progress::Made(share));
        let (ending, made) = match settings.format {
            Format::Gif => ("gif", gif(&settings, &plan, &stopped, &share).await),
            Format::Video => {
                let ending = video::ending(video::kind().unwrap_or_default());
                (ending, video::record(&settings, &plan, &stopped, &share).await)
            }
        };
        let name = format!("{}.{ending}", settings.session.link.pattern);
        let saved = match made {
            Ok(None) => return,
            Ok(Some(film)) => download(&name, &film).map(|()| film.size()),
            Err(_) if stopped.get() => return,
            Err(_) => return notify.emit(Progress::Over(settings.format.failure().to_string())),
        };
        let size =
            saved.as_ref().map_or(String::new(), |size| format!(" It has {}.", bytes(*size)));
        notify.emit(Progress::Over(outcome(&name, saved.is_ok()) + &size));
    });
    making
}

/// Saves the current moment as a PNG in the slide size, and calls `notify` with a status message.
pub fn still(session: &Rc<Session>, notify: Callback<String>) {
    let (session, name) = (session.clone(), format!("{}.slide.png", session.link.pattern));
    spawn_local(async move {
        let drawn = async {
            let (event, trace) = (session.cursor, &session.trace);
            // The diagram shows only part of a long run, and that part must include the current
            // event.
            let (from, to) = plan::part(&session);
            let (from, to) = (from.min(event), to.max(event));
            let renderer = Renderer::new(&session, Size::Slide, from, to)?.like_page();
            let shot =
                Frame { event, time: trace.record(event).time, percent: 0, caption: 0, ms: 0 };
            // Several story parts can share an event. Use the caption of the part that the page
            // shows, not simply the event's last caption.
            let is_told = |caption: &Caption| {
                caption.part.is_empty() || session.part().is_none_or(|it| it.id == caption.part)
            };
            let said =
                plan::captions(&session, event).into_iter().rfind(is_told).unwrap_or_default();
            let happened = plan::happened(trace, event);
            let below = if said.text == happened { String::new() } else { happened };
            let said = Caption { below, ..said };
            renderer.draw(shot, &said).await?;
            let drawn = Promise::new(&mut |done, failed| {
                if let Err(error) = renderer.canvas.to_blob(&done) {
                    let _ = failed.call1(&JsValue::NULL, &error);
                }
            });
            let picture = JsFuture::from(drawn).await?.dyn_into::<Blob>()?;
            download(&name, &picture)
        };
        let drawn: Result<(), JsValue> = drawn.await;
        notify.emit(outcome(&name, drawn.is_ok()));
    });
}

/// Formats a byte count as kB or MB.
pub fn bytes(count: f64) -> String {
    match count < 950_000.0 {
        true => format!("{:.0}\u{a0}kB", (count / 1e3).max(1.0)),
        false => format!("{:.1}\u{a0}MB", count / 1e6),
    }
}

/// Encodes a few sample frames to build the palette and to estimate the file size. Returns an
/// encoder that has begun a new file with that palette, and the estimate in bytes. Returns `None`
/// if canceled.
async fn sample(
    settings: &Settings,
    plan: &Plan,
    stopped: &CancelFlag,
) -> Result<Option<(Encoding, usize)>, JsValue> {
    let renderer = Renderer::new(&settings.session, settings.size, settings.from, settings.to)?;
    // Split the pairs of consecutive frames into two groups, and sample each separately. Many
    // pixels change when the event or the caption changes, but few change during motion.
    let turns = |at: &usize| {
        let (one, next) = (plan.shots[*at], plan.shots[at + 1]);
        (one.event, one.caption) != (next.event, next.caption)
    };
    let (turning, moving): (Vec<usize>, Vec<usize>) =
        (1..plan.shots.len()).map(|at| at - 1).partition(turns);
    let (mut encoding, mut pictures) = (Encoding::begin().await, Vec::new());
    encoding.take(Step::Count(&renderer.inks())).await?;
    let some = |places: &[usize]| {
        let step = places.len().div_ceil(SAMPLES).max(1);
        places.iter().copied().step_by(step).collect::<Vec<usize>>()
    };
    let chosen = [some(&turning), some(&moving)];
    for shot in chosen.iter().flatten().flat_map(|at| &plan.shots[*at..at + 2]) {
        renderer.draw(*shot, &plan.caption(shot)).await?;
        if stopped.get() {
            return Ok(None);
        }
        let pixels = renderer.pixels()?;
        encoding.take(Step::Count(&pixels)).await?;
        pictures.push(pixels);
    }
    let (width, height) = settings.size.pixels();
    let begin = Step::Begin(width as u16, height as u16);
    encoding.take(begin).await?;
    let mut sum = 0;
    let mut pairs = pictures.chunks(2);
    for (chosen, all) in chosen.iter().zip([&turning, &moving]) {
        let mut changed = 0;
        for pair in pairs.by_ref().take(chosen.len()) {
            let before = length(&encoding.take(Step::Add(&pair[0], 0)).await?);
            // The film's first frame is stored in full, so count the size of one full frame.
            sum = if sum == 0 { before } else { sum };
            changed += length(&encoding.take(Step::Add(&pair[1], 0)).await?) - before;
        }
        sum += changed * all.len() / chosen.len().max(1);
    }
    encoding.take(begin).await?;
    Ok(Some((encoding, sum)))
}

async fn gif(
    settings: &Settings,
    plan: &Plan,
    stopped: &CancelFlag,
    notify: &dyn Fn(f64),
) -> Result<Option<Blob>, JsValue> {
    let Some((mut encoding, _)) = sample(settings, plan, stopped).await? else { return Ok(None) };
    let renderer = Renderer::new(&settings.session, settings.size, settings.from, settings.to)?;
    for (number, shot) in (1..).zip(&plan.shots) {
        renderer.draw(*shot, &plan.caption(shot)).await?;
        if stopped.get() {
            return Ok(None);
        }
        encoding.take(Step::Add(&renderer.pixels()?, shot.ms)).await?;
        notify(f64::from(number) / plan.shots.len() as f64);
    }
    let file = encoding.take(Step::End).await?;
    blob_of("image/gif", &Array::of1(&Uint8Array::from(&file[..]))).map(Some)
}
