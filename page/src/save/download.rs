//! Hands a file to the browser as a download, and reports "Saved as …" or that the browser refused.

use crate::browser::window;
use gloo_timers::callback::Timeout;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlElement, Url};

/// Time after which a download's object URL is revoked.
const REVOKE_AFTER_MS: u32 = 30_000;

/// Saves text as a file and returns a status message.
pub fn save_text(name: &str, mime: &str, text: &str) -> String {
    let saved = blob(mime, text).and_then(|blob| download(name, &blob));
    status_message(name, saved.is_ok())
}

/// Returns the status message for a download.
pub fn status_message(name: &str, saved: bool) -> String {
    if saved {
        format!("Saved as {name}.")
    } else {
        format!("The browser does not let the page save {name}.")
    }
}

/// Creates a blob of the given MIME type from text.
pub fn blob(mime: &str, text: &str) -> Result<Blob, JsValue> {
    blob_of(mime, &Array::of1(&text.into()))
}

/// Concatenates `parts` into a blob of the given MIME type.
pub fn blob_of(mime: &str, parts: &Array) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(mime);
    Blob::new_with_blob_sequence_and_options(parts, &options)
}

/// Starts a download.
pub fn download(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let document = window().document().ok_or(JsValue::NULL)?;
    let url = Url::create_object_url_with_blob(blob)?;
    let anchor = document.create_element("a")?;
    anchor.set_attribute("href", &url)?;
    anchor.set_attribute("download", name)?;
    anchor.unchecked_into::<HtmlElement>().click();
    Timeout::new(REVOKE_AFTER_MS, move || drop(Url::revoke_object_url(&url))).forget();
    Ok(())
}
