//! Collects a video from the browser's `MediaRecorder`. Treats the recording as failed if it ends
//! early, or if the file is below a minimum size.

use crate::save::blob_of;
use js_sys::{Array, Function, Promise};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobEvent, Event, MediaRecorder};

/// Size below which a file holds only container headers. One frame of a film is larger.
const MIN_BYTES: f64 = 1_024.0;

#[derive(Copy, Clone, PartialEq, Eq)]
enum State {
    Running,
    Stopped,
    Failed,
}

/// A recording in progress. Dropping it stops the recorder.
pub struct Recording {
    recorder: MediaRecorder,
    chunks: Array,
    state: Rc<Cell<State>>,
    /// Resolves when the recorder stops or fails.
    ended: Promise,
    _on_data: Closure<dyn FnMut(BlobEvent)>,
    _on_end: Closure<dyn FnMut(Event)>,
}

impl Recording {
    /// Listens to a recorder that has not been started yet.
    pub fn of(recorder: &MediaRecorder) -> Recording {
        let chunks = Array::new();
        let on_data = {
            let chunks = chunks.clone();
            Closure::<dyn FnMut(BlobEvent)>::new(move |event: BlobEvent| {
                if let Some(chunk) = event.data() {
                    chunks.push(&chunk);
                }
            })
        };
        let mut resolve: Option<Function> = None;
        let ended = Promise::new(&mut |done, _| resolve = Some(done));
        let state = Rc::new(Cell::new(State::Running));
        let on_end = {
            let state = state.clone();
            Closure::<dyn FnMut(Event)>::new(move |event: Event| {
                // An error is followed by a stop event, which must not clear it.
                if event.type_() == "error" {
                    state.set(State::Failed);
                } else if state.get() == State::Running {
                    state.set(State::Stopped);
                }
                if let Some(resolve) = &resolve {
                    let _ = resolve.call0(&JsValue::NULL);
                }
            })
        };
        recorder.set_ondataavailable(Some(on_data.as_ref().unchecked_ref()));
        recorder.set_onerror(Some(on_end.as_ref().unchecked_ref()));
        recorder.set_onstop(Some(on_end.as_ref().unchecked_ref()));
        let recorder = recorder.clone();
        Recording { recorder, chunks, state, ended, _on_data: on_data, _on_end: on_end }
    }

    /// Returns an error if the recorder has failed or has stopped by itself.
    pub fn check(&self) -> Result<(), JsValue> {
        if self.state.get() == State::Running { Ok(()) } else { Err("it ended early".into()) }
    }

    /// Stops the recorder and returns the file, or an error if it is incomplete or empty.
    pub async fn finish(self, mime_type: &str) -> Result<Blob, JsValue> {
        self.check()?;
        self.recorder.stop()?;
        JsFuture::from(self.ended.clone()).await?;
        let file = blob_of(mime_type, &self.chunks)?;
        if self.state.get() == State::Failed || file.size() < MIN_BYTES {
            return Err("it failed or is empty".into());
        }
        Ok(file)
    }
}

impl Drop for Recording {
    fn drop(&mut self) {
        // Detach the handlers, because events can still arrive after the closures are freed.
        self.recorder.set_ondataavailable(None);
        self.recorder.set_onerror(None);
        self.recorder.set_onstop(None);
        let _ = self.recorder.stop();
    }
}
