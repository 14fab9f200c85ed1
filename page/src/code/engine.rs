//! Runs the challenges' JavaScript engine in the browser's WebAssembly, on the main thread or in a
//! worker. `cargo xtask engine` builds the file.

use js_sys::{Function, Object, Promise, Reflect, Uint8Array, WebAssembly};
use script::{Engine, Operation, OperationResult};
use std::string::FromUtf8Error;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

const UNREACHABLE: &str =
    "The JavaScript engine could not be loaded. Check your connection, and reload the page.";
const MISSING: &str = "The JavaScript engine for this version of the lab is missing from the \
                       server. Switch to the new version if one is offered, or reload the page.";
pub(crate) const NOT_BUILT: &str = "This copy of the lab was built without its JavaScript engine, \
    so the challenges cannot run code. Install Python with pip, and start or build the lab again. \
    If that fails, install clang (on macOS, Homebrew's llvm).";

#[wasm_bindgen]
extern "C" {
    fn fetch(url: &str) -> Promise;

    type Response;
    #[wasm_bindgen(method, structural, js_name = arrayBuffer)]
    fn array_buffer(this: &Response) -> Promise;

    type ServiceWorker;
    #[wasm_bindgen(method, structural, js_name = postMessage)]
    fn post_message(this: &ServiceWorker, message: &str);

    type Exports;
    #[wasm_bindgen(method, structural)]
    fn buffer(this: &Exports) -> u32;
    #[wasm_bindgen(method, structural, catch)]
    fn run(this: &Exports, work: u32, node: u32, length: u32, fuel: u32) -> Result<u32, JsValue>;
}

/// Loads the engine for this thread, unless it has one. The error is a message for the learner.
pub(crate) async fn load() -> Result<(), String> {
    if script::is_installed() {
        return Ok(());
    }
    // Set by `static/boot.js`, or in a worker by `static/worker.js`.
    let host = property(&js_sys::global(), "patternscope");
    let url = property(&host, "codeEngine").as_string().ok_or(NOT_BUILT)?;
    let response = JsFuture::from(fetch(&url)).await.map_err(|_| UNREACHABLE)?;
    if property(&response, "status").as_f64().is_some_and(|status| status >= 500.0) {
        return Err(UNREACHABLE.to_string());
    }
    let bytes = response.unchecked_into::<Response>().array_buffer();
    let bytes = JsFuture::from(bytes).await.map_err(|_| UNREACHABLE)?;
    // Some hosts answer a request for a missing file with a page.
    let Ok(module) = JsFuture::from(WebAssembly::compile(&bytes)).await else {
        if let Ok(report) = property(&host, "reportMissing").dyn_into::<Function>() {
            let _ = report.call0(&host);
        }
        return Err(MISSING.to_string());
    };
    if !script::is_installed() {
        script::install(Box::new(Host { module: module.unchecked_into(), instance: None }));
        spawn_local(keep_for_offline_use());
    }
    Ok(())
}

/// Asks `static/service-worker.js` to cache the engine and the editor. It does not see the requests
/// of a first visit.
async fn keep_for_offline_use() {
    let container = property(&property(&js_sys::global(), "navigator"), "serviceWorker");
    let ready = property(&container, "ready");
    if !ready.is_undefined()
        && let Ok(registration) = JsFuture::from(ready.unchecked_into::<Promise>()).await
    {
        let worker: ServiceWorker = property(&registration, "active").unchecked_into();
        worker.post_message("keep the code files");
    }
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

struct Host {
    module: WebAssembly::Module,
    /// `None` before the first program, or if the browser has no memory for an instance.
    instance: Option<Instance>,
}

struct Instance {
    exports: Exports,
    /// The engine's memory, which never grows.
    memory: Uint8Array,
    buffer: u32,
    fuel: WebAssembly::Global,
}

impl Instance {
    fn new(module: &WebAssembly::Module) -> Option<Self> {
        let exports = WebAssembly::Instance::new(module, &Object::new()).ok()?.exports();
        let memory = Uint8Array::new(&property(&property(&exports, "memory"), "buffer"));
        let fuel = property(&exports, "fuel").unchecked_into();
        let exports: Exports = exports.unchecked_into();
        Some(Self { buffer: exports.buffer(), exports, memory, fuel })
    }

    fn text(&self, length: u32) -> Uint8Array {
        self.memory.subarray(self.buffer, self.buffer.saturating_add(length))
    }
}

impl Engine for Host {
    fn reset(&mut self) {
        self.instance = Instance::new(&self.module);
    }

    fn run(
        &mut self,
        operation: Operation,
        node: u32,
        input: &str,
        remaining_fuel: u32,
    ) -> OperationResult {
        let Some(instance) = &self.instance else {
            return OperationResult { output: None, remaining_fuel: 0 };
        };
        let length = input.len() as u32;
        instance.text(length).copy_from(input.as_bytes());
        let length = instance.exports.run(operation as u32, node, length, remaining_fuel).ok();
        let lossy = |error: FromUtf8Error| String::from_utf8_lossy(error.as_bytes()).into_owned();
        let read = |length| String::from_utf8(instance.text(length).to_vec()).unwrap_or_else(lossy);
        let remaining_fuel = instance.fuel.value().as_f64().unwrap_or_default() as i32;
        OperationResult { output: length.map(read), remaining_fuel }
    }
}
