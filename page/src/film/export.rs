//! Saves a run as a GIF or a video, or the current moment as a captioned PNG for a slide, and names
//! the file. A GIF's size is estimated in advance from a few sample frames.
//!
//! A film (a GIF or a video) is exported frame by frame. The export yields to the browser between
//! frames. For a GIF, the sample frames also determine the palette.

use super::encoder::{Command, file_size};
use super::encoder_client::EncoderClient;
use super::frame::{FILM_PIXELS, Layout, Renderer};
use super::plan::Plan;
use super::settings::{CancelFlag, Format, Settings};
use super::video;
use crate::save::{blob_of, download, status_message};
use js_sys::{Array, Promise, Uint8Array};
use patternscope::patterns::catalog;
use session::Session;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::Callback;

/// Maximum number of frame pairs to sample from the changes of words. The same limit applies to
/// the other pairs.
const SAMPLES: usize = 5;

/// A progress report of an export.
pub enum Progress {
    /// The estimated file size, in bytes.
    Estimate(usize),
    /// The fraction that is done.
    Fraction(f64),
    /// The final status message.
    Finished(String),
}

/// An export in progress. Dropping it cancels the export.
pub struct Export(CancelFlag);

impl Drop for Export {
    fn drop(&mut self) {
        self.0.set(true);
    }
}

/// Estimates the size of the GIF in the background, and reports it as `Progress::Estimate`.
pub fn estimate_size(settings: Settings, plan: Rc<Plan>, notify: Callback<Progress>) -> Export {
    let canceled = CancelFlag::default();
    let export = Export(canceled.clone());
    spawn_local(async move {
        if let Ok(Some((_, bytes))) = sample(&settings, &plan, &canceled).await {
            notify.emit(Progress::Estimate(bytes));
        }
    });
    export
}

/// Renders the film and saves it.
pub fn export_film(settings: Settings, plan: Rc<Plan>, notify: Callback<Progress>) -> Export {
    let canceled = CancelFlag::default();
    let export = Export(canceled.clone());
    spawn_local(async move {
        let progress = |progress| notify.emit(Progress::Fraction(progress));
        let (extension, result) = match settings.format {
            Format::Gif => ("gif", gif(&settings, &plan, &canceled, &progress).await),
            Format::Video => {
                let extension = video::extension(video::mime_type().unwrap_or_default());
                (extension, video::record(&settings, &plan, &canceled, &progress).await)
            }
        };
        let name = format!("{}.{extension}", settings.session.link.pattern);
        let saved = match result {
            Ok(None) => return,
            Ok(Some(film)) => download(&name, &film).map(|()| film.size()),
            Err(_) if canceled.get() => return,
            Err(_) => {
                return notify.emit(Progress::Finished(settings.format.failure().to_string()));
            }
        };
        let size =
            saved.as_ref().map_or(String::new(), |size| format!(" It has {}.", format_size(*size)));
        notify.emit(Progress::Finished(status_message(&name, saved.is_ok()) + &size));
    });
    export
}

/// Saves the current moment as a PNG in the slide size, and calls `notify` with a status message.
pub fn export_still(session: &Rc<Session>, notify: Callback<String>) {
    let (session, name) = (session.clone(), format!("{}.slide.png", session.link.pattern));
    spawn_local(async move {
        let drawn = async {
            let segment =
                session.playback().still_segment(&catalog(), Layout::WithDiagram.room(&session));
            let renderer = Renderer::of_slide(&session, &segment)?;
            let still = Plan::still(segment);
            renderer.draw(still.frames[0], &still).await?;
            let drawn = Promise::new(&mut |done, failed| {
                if let Err(error) = renderer.canvas.to_blob(&done) {
                    let _ = failed.call1(&JsValue::NULL, &error);
                }
            });
            let picture = JsFuture::from(drawn).await?.dyn_into::<Blob>()?;
            download(&name, &picture)
        };
        let drawn: Result<(), JsValue> = drawn.await;
        notify.emit(status_message(&name, drawn.is_ok()));
    });
}

/// Formats a byte count as kB or MB.
pub fn format_size(count: f64) -> String {
    if count < 950_000.0 {
        format!("{:.0}\u{a0}kB", (count / 1e3).max(1.0))
    } else {
        format!("{:.1}\u{a0}MB", count / 1e6)
    }
}

/// Encodes a few sample frames to build the palette and to estimate the file size. Returns an
/// encoder that has begun a new file with that palette, and the estimate in bytes. Returns `None`
/// if canceled.
async fn sample(
    settings: &Settings,
    plan: &Plan,
    canceled: &CancelFlag,
) -> Result<Option<(EncoderClient, usize)>, JsValue> {
    let renderer = Renderer::new(&settings.session, settings.layout, FILM_PIXELS)?;
    // Split the pairs of consecutive frames into two groups, and sample each separately. Many
    // pixels change with the words, but few change during motion.
    let words =
        |at: usize| plan.footage[plan.frames[at].segment].clip.subtitle_at(plan.frames[at].share);
    let is_transition = |at: &usize| words(*at) != words(at + 1);
    let (transitions, moving): (Vec<usize>, Vec<usize>) =
        (1..plan.frames.len()).map(|at| at - 1).partition(is_transition);
    let (mut encoder, mut pictures) = (EncoderClient::start().await, Vec::new());
    encoder.execute(Command::Count(&renderer.theme_pixels())).await?;
    let pick_samples = |indices: &[usize]| {
        let step = indices.len().div_ceil(SAMPLES).max(1);
        indices.iter().copied().step_by(step).collect::<Vec<usize>>()
    };
    let chosen = [pick_samples(&transitions), pick_samples(&moving)];
    for frame in chosen.iter().flatten().flat_map(|at| &plan.frames[*at..at + 2]) {
        renderer.draw(*frame, plan).await?;
        if canceled.get() {
            return Ok(None);
        }
        let pixels = renderer.pixels()?;
        encoder.execute(Command::Count(&pixels)).await?;
        pictures.push(pixels);
    }
    let (width, height) = FILM_PIXELS;
    let begin = Command::Begin(width as u16, height as u16);
    encoder.execute(begin).await?;
    let mut estimate = 0;
    let mut pairs = pictures.chunks(2);
    for (chosen, all) in chosen.iter().zip([&transitions, &moving]) {
        let mut changed = 0;
        for pair in pairs.by_ref().take(chosen.len()) {
            let before = file_size(&encoder.execute(Command::Add(&pair[0], 0)).await?);
            // The film's first frame is stored in full, so count the size of one full frame.
            estimate = if estimate == 0 { before } else { estimate };
            changed += file_size(&encoder.execute(Command::Add(&pair[1], 0)).await?) - before;
        }
        estimate += changed * all.len() / chosen.len().max(1);
    }
    encoder.execute(begin).await?;
    Ok(Some((encoder, estimate)))
}

async fn gif(
    settings: &Settings,
    plan: &Plan,
    canceled: &CancelFlag,
    notify: &dyn Fn(f64),
) -> Result<Option<Blob>, JsValue> {
    let Some((mut encoder, _)) = sample(settings, plan, canceled).await? else { return Ok(None) };
    let renderer = Renderer::new(&settings.session, settings.layout, FILM_PIXELS)?;
    for (number, frame) in (1..).zip(&plan.frames) {
        renderer.draw(*frame, plan).await?;
        if canceled.get() {
            return Ok(None);
        }
        encoder.execute(Command::Add(&renderer.pixels()?, frame.ms)).await?;
        notify(f64::from(number) / plan.frames.len() as f64);
    }
    let file = encoder.execute(Command::End).await?;
    blob_of("image/gif", &Array::of1(&Uint8Array::from(&file[..]))).map(Some)
}
