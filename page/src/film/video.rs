//! Records a run as an MP4 or WebM video by capturing a canvas in real time. The codec and the bit
//! rate, which bounds the file size, are set here. Recording skips frames if the browser is slow,
//! and pauses while the tab is hidden.

use super::frame::{FILM_PIXELS, Renderer};
use super::plan::Plan;
use super::recording::Recording;
use super::settings::{CancelFlag, Settings};
use crate::browser::{is_visible, pause};
use js_sys::Date;
use wasm_bindgen::JsValue;
use web_sys::{Blob, MediaRecorder, MediaRecorderOptions};

/// MIME types in order of preference. Those that presentation software can open come first.
const MIME_TYPES: [&str; 4] =
    ["video/mp4;codecs=avc1.42E01F", "video/webm;codecs=vp9", "video/webm", "video/mp4"];
/// Requested bit rate, in bits per second for each pixel of the frame. Browsers treat it as an
/// approximate maximum.
const BITS_PER_PIXEL: f64 = 1.0;
/// Interval in ms at which an unchanged frame is drawn again. Recorders drop the last frame that
/// was drawn, so a frame that is drawn only once could be lost.
const REDRAW_MS: f64 = 250.0;

/// Returns the first MIME type that the browser can record, if any.
pub fn mime_type() -> Option<&'static str> {
    let has_recorder = js_sys::Reflect::has(&js_sys::global(), &"MediaRecorder".into());
    let is_supported = |mime: &&&str| MediaRecorder::is_type_supported(mime);
    MIME_TYPES.iter().filter(|_| has_recorder == Ok(true)).find(is_supported).copied()
}

/// Returns the file extension for a MIME type.
pub fn extension(mime: &str) -> &'static str {
    if mime.starts_with("video/mp4") { "mp4" } else { "webm" }
}

fn bit_rate() -> f64 {
    let (width, height) = FILM_PIXELS;
    f64::from(width * height) * BITS_PER_PIXEL
}

/// Returns the approximate maximum size in bytes of a video that lasts `ms`.
pub fn max_size(ms: u32) -> usize {
    (bit_rate() / 8.0 * f64::from(ms) / 1_000.0) as usize
}

/// Plays the film once and records it. Returns `None` if the user stopped it, and an error if the
/// recording failed or is empty.
pub async fn record(
    settings: &Settings,
    plan: &Plan,
    canceled: &CancelFlag,
    notify: &dyn Fn(f64),
) -> Result<Option<Blob>, JsValue> {
    let mime = mime_type().ok_or(JsValue::NULL)?;
    let renderer = Renderer::new(&settings.session, settings.layout, FILM_PIXELS)?;
    let options = MediaRecorderOptions::new();
    options.set_mime_type(mime);
    options.set_video_bits_per_second(bit_rate() as u32);
    let stream = renderer.canvas.capture_stream()?;
    let recorder =
        MediaRecorder::new_with_media_stream_and_media_recorder_options(&stream, &options)?;
    let recording = Recording::of(&recorder);
    let total_ms = f64::from(plan.ms().max(1));
    let mut played = 0.0;
    let mut due = 0.0;
    let mut remaining = plan.frames.iter().peekable();
    while let Some(frame) = remaining.next() {
        // If the browser draws too slowly, skip frames so that the video keeps its
        // announced duration.
        let is_late = played > 0.0 && due + f64::from(frame.ms) < Date::now();
        if is_late && remaining.peek().is_some() {
            due += f64::from(frame.ms);
            played += f64::from(frame.ms);
            continue;
        }
        renderer.draw(*frame, plan).await?;
        if played == 0.0 {
            recorder.start()?;
            due = Date::now();
        }
        due += f64::from(frame.ms);
        while !canceled.get() {
            recording.check()?;
            let left = due - Date::now();
            if !is_visible() {
                // Browsers throttle hidden tabs, so pause the recording.
                recorder.pause()?;
                while !is_visible() && !canceled.get() {
                    pause(REDRAW_MS).await;
                }
                recorder.resume()?;
                due = Date::now() + left;
            }
            if left <= 0.0 {
                break;
            }
            pause(left.min(REDRAW_MS)).await;
            renderer.redraw()?;
        }
        if canceled.get() {
            return Ok(None);
        }
        played += f64::from(frame.ms);
        notify(played / total_ms);
    }
    let file = recording.finish(mime.split(';').next().unwrap_or(mime)).await;
    if canceled.get() { Ok(None) } else { file.map(Some) }
}
