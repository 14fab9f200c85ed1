//! Runs the GIF encoder in its own worker, or on the main thread if workers are unavailable.
//!
//! Only the encoding moves to the worker. The main thread always renders the frames, because a
//! worker cannot draw an SVG.

use super::encoder::{Command, Encoder};
use crate::browser::pause;
use crate::workers::hire;
use js_sys::{Function, Promise, Uint8Array};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// An [`Encoder`] in a worker or on the main thread.
pub enum EncoderClient {
    /// The encoder runs in a web worker.
    InWorker(Worker),
    OnMainThread(Box<Encoder>),
}

impl EncoderClient {
    /// Starts a worker, and falls back to the main thread if it does not reply.
    pub async fn start() -> EncoderClient {
        match Worker::spawn() {
            Ok(worker) if worker.request(Command::Count(&[])).await.is_some() => {
                EncoderClient::InWorker(worker)
            }
            _ => EncoderClient::OnMainThread(Box::default()),
        }
    }

    /// Executes an encoder command and returns its reply, or an error if the encoder fails.
    pub async fn execute(&mut self, command: Command<'_>) -> Result<Vec<u8>, JsValue> {
        let reply = match self {
            EncoderClient::InWorker(worker) => worker.request(command).await,
            EncoderClient::OnMainThread(encoder) => {
                pause(0.0).await;
                encoder.execute(&command.to_bytes())
            }
        };
        reply.ok_or_else(|| "the GIF cannot be encoded".into())
    }
}

/// A worker that handles one request at a time. Dropping it terminates the worker.
pub struct Worker {
    /// `send("", message)` sends a message, and `send()` terminates the worker. The first argument
    /// is a pattern's name, which the encoder does not need.
    send: Function,
    /// Resolves the promise of the pending request.
    waiting: Rc<Cell<Option<Function>>>,
}

impl Worker {
    fn spawn() -> Result<Worker, JsValue> {
        let waiting: Rc<Cell<Option<Function>>> = Rc::default();
        let resolve = waiting.clone();
        let handler = Closure::<dyn FnMut(JsValue)>::new(move |reply: JsValue| {
            if let Some(resolve) = resolve.take() {
                let _ = resolve.call1(&JsValue::NULL, &reply);
            }
        });
        // The same handler receives replies and worker failures. On a failure it is called without
        // an argument, so `request` returns `None`.
        let handler = handler.into_js_value();
        Ok(Worker { send: hire(&handler, &handler)?, waiting })
    }

    async fn request(&self, command: Command<'_>) -> Option<Vec<u8>> {
        let reply = Promise::new(&mut |resolve, _| self.waiting.set(Some(resolve)));
        self.send
            .call2(&JsValue::NULL, &"".into(), &Uint8Array::from(&command.to_bytes()[..]))
            .ok()?;
        Some(JsFuture::from(reply).await.ok()?.dyn_ref::<Uint8Array>()?.to_vec())
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        let _ = self.send.call0(&JsValue::NULL);
    }
}
