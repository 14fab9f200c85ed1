//! Downloads files and copies text to the clipboard.

use crate::browser::window;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Reflect};
use patternscope::draw::Room;
use patternscope::export::json::Document;
use patternscope::export::mermaid::{self, mermaid};
use patternscope::export::shiviz::shiviz;
use patternscope::patterns::catalog;
use patternscope::run::Trace;
use patternscope::session::Session;
use patternscope::view::svg::raster::Pixels;
use patternscope::view::{
    Scene, Sheet, SpacetimeOptions, TopologyOptions, diagram_with_charts, stage, svg, topology,
};
use std::fmt::Write;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, CssStyleSheet, HtmlCanvasElement, HtmlElement,
    HtmlImageElement, Url,
};
use yew::Callback;

/// Width per event in a saved diagram, in pixels.
const EVENT_WIDTH: f64 = 26.0;
/// Minimum and maximum width of a saved diagram, in pixels.
const WIDTHS: (f64, f64) = (800.0, 3_200.0);
/// Time after which a download's object URL is revoked.
const REVOKE_AFTER_MS: u32 = 30_000;

/// An export format.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Format {
    /// A drawing as vector graphics.
    Svg(Sheet),
    /// A drawing as a bitmap.
    Png(Sheet),
    /// The run as a document.
    Json,
    /// The run as a sequence diagram.
    Mermaid,
    /// The run as a log with vector clocks.
    Shiviz,
}

impl Format {
    /// The format's name.
    pub fn name(self) -> &'static str {
        match self {
            Format::Svg(_) => "SVG",
            Format::Png(_) => "PNG",
            Format::Json => "JSON",
            Format::Mermaid => "Mermaid",
            Format::Shiviz => "ShiViz",
        }
    }

    /// Returns the accessible label of the format's button.
    pub fn label(self) -> String {
        match self {
            Format::Svg(sheet) | Format::Png(sheet) => {
                format!("Save {} as {}", sheet.word(), self.name())
            }
            _ => format!("Download {}", self.name()),
        }
    }

    /// Returns the suffix of the file name.
    pub fn suffix(self) -> String {
        match self {
            Format::Svg(sheet) => format!("{}.svg", sheet.word()),
            Format::Png(sheet) => format!("{}.png", sheet.word()),
            Format::Json => "json".to_string(),
            Format::Mermaid => "mmd".to_string(),
            Format::Shiviz => "shiviz.log".to_string(),
        }
    }
}

/// Exports the session in the given format, and calls `notify` with a status message.
pub fn save(session: &Session, format: Format, notify: Callback<String>) {
    let name = format!("{}.{}", session.link.pattern, format.suffix());
    let (link, trace) = (&session.link, &session.trace);
    let (mime, text) = match format {
        Format::Svg(sheet) | Format::Png(sheet) => {
            if let Some(scene) = session.scene(Room::Wide).filter(|_| sheet == Sheet::Stage) {
                let (text, area) = (stage::to_svg(&scene, &drawing_css()), scene.room.area());
                return save_svg(name, text, (area.width, area.height), notify);
            }
            return save_drawing(name, &scene(session, sheet), sheet, notify);
        }
        Format::Json => {
            // In a chapter, export a fresh run of the link that has no chapter attached. The JSON
            // then equals the command line's output.
            let plain = session.chapter().and_then(|_| catalog().run(link));
            let text = serde_json::to_string(&Document::new(link, plain.as_ref().unwrap_or(trace)));
            ("application/json", text.unwrap_or_default())
        }
        Format::Mermaid => ("text/plain", mermaid(link, trace)),
        Format::Shiviz => ("text/plain", shiviz(trace)),
    };
    let saved = blob(mime, &text).and_then(|blob| download(&name, &blob));
    notify.emit(status_message(&name, saved.is_ok()));
}

/// Saves a drawing as SVG or PNG, depending on `name`, and calls `notify` with a status message.
pub fn save_drawing(name: String, scene: &Scene, sheet: Sheet, notify: Callback<String>) {
    save_svg(name, svg(scene, sheet, &drawing_css()), (scene.width, scene.height), notify);
}

/// Saves an SVG picture of this size as it is, or as a PNG if `name` asks for one.
fn save_svg(name: String, text: String, (width, height): (f64, f64), notify: Callback<String>) {
    if name.ends_with(".png") {
        png(name, text, Pixels::of(width, height), notify);
    } else {
        notify.emit(save_text(&name, "image/svg+xml", &text));
    }
}

/// Returns the options for a diagram of the whole run, sized by its number of events.
pub fn whole_run_options(trace: &Trace) -> SpacetimeOptions {
    let width = trace.records.len() as f64 * EVENT_WIDTH;
    SpacetimeOptions { width: width.clamp(WIDTHS.0, WIDTHS.1), ..SpacetimeOptions::default() }
}

/// Returns a warning about this run's Mermaid export, if there is one.
pub fn mermaid_warning(session: &Session) -> Option<String> {
    mermaid::size_warning(&mermaid(&session.link, &session.trace))
}

/// Saves text as a file and returns a status message.
pub fn save_text(name: &str, mime: &str, text: &str) -> String {
    let saved = blob(mime, text).and_then(|blob| download(name, &blob));
    status_message(name, saved.is_ok())
}

/// Returns the status message for a download.
pub fn status_message(name: &str, saved: bool) -> String {
    match saved {
        true => format!("Saved as {name}."),
        false => format!("The browser does not let the page save {name}."),
    }
}

/// Returns the drawing to save: the stage at the current event, or the diagram of the whole run
/// with its charts.
fn scene(session: &Session, sheet: Sheet) -> Scene {
    let (trace, selected) = (&session.trace, session.selected);
    match sheet {
        Sheet::Stage => {
            let options = TopologyOptions { selected, ..TopologyOptions::default() };
            topology(trace, session.cursor, &options)
        }
        Sheet::Diagram => {
            let clocks = session.clocks();
            let options = SpacetimeOptions { selected, clocks, ..whole_run_options(trace) };
            diagram_with_charts(trace, trace.last(), &options)
        }
    }
}

/// The rules of `static/drawing.css`, which the page has already loaded.
pub fn drawing_css() -> String {
    let mut css = String::new();
    let sheets = window().document().map(|document| document.style_sheets());
    let sheets = sheets.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at)));
    for sheet in sheets {
        let drawing = sheet.href().ok().flatten().is_some_and(|href| {
            href.rsplit('/').next().is_some_and(|name| name.starts_with("drawing"))
        });
        if let (true, Ok(sheet)) = (drawing, sheet.dyn_into::<CssStyleSheet>())
            && let Ok(rules) = sheet.css_rules()
        {
            for rule in (0..rules.length()).filter_map(|at| rules.item(at)) {
                css.push_str(&rule.css_text());
                css.push('\n');
            }
        }
    }
    css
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

/// Rasterizes an SVG on a canvas and saves it as a PNG.
fn png(name: String, text: String, size: Pixels, notify: Callback<String>) {
    let failed = (name.clone(), notify.clone());
    let rasterize = move |image: &HtmlImageElement| -> Result<(), JsValue> {
        let document = window().document().ok_or(JsValue::NULL)?;
        let canvas = document.create_element("canvas")?.unchecked_into::<HtmlCanvasElement>();
        canvas.set_width(size.width);
        canvas.set_height(size.height);
        let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
        let context = context.unchecked_into::<CanvasRenderingContext2d>();
        let (width, height) = (f64::from(size.width), f64::from(size.height));
        context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)?;
        let done = Closure::once_into_js(move |blob: Option<Blob>| {
            let saved = blob.is_some_and(|blob| download(&name, &blob).is_ok());
            let mut status = status_message(&name, saved);
            if saved && size.fewer {
                let _ = write!(
                    status,
                    " The picture is scaled down to {} × {} pixels, because browsers hold no more. \
                     The SVG is sharp at any size.",
                    size.width, size.height
                );
            }
            notify.emit(status);
        });
        canvas.to_blob(done.unchecked_ref())
    };
    let report_failure = move || failed.1.emit(status_message(&failed.0, false));
    let prepared = blob("image/svg+xml", &text).and_then(|blob| {
        let url = Url::create_object_url_with_blob(&blob)?;
        Ok((url, HtmlImageElement::new()?))
    });
    let Ok((url, image)) = prepared else {
        return report_failure();
    };
    let (source, loading) = (url.clone(), image.clone());
    let on_end = Closure::once_into_js(move |event: web_sys::Event| {
        let _ = Url::revoke_object_url(&url);
        if event.type_() != "load" || rasterize(&image).is_err() {
            report_failure();
        }
    });
    let on_end: &Function = on_end.unchecked_ref();
    loading.set_onload(Some(on_end));
    loading.set_onerror(Some(on_end));
    loading.set_src(&source);
}

/// Copies text and reports whether that succeeded. The clipboard only exists in secure contexts.
pub fn copy(text: &str, notify: Callback<bool>) {
    let navigator = window().navigator();
    let property = Reflect::get(&navigator, &JsValue::from_str("clipboard"));
    if !property.is_ok_and(|clipboard| clipboard.is_object()) {
        notify.emit(false);
        return;
    }
    let promise = navigator.clipboard().write_text(text);
    let failed = notify.clone();
    let done = Closure::once_into_js(move |_: JsValue| notify.emit(true));
    let failed = Closure::once_into_js(move |_: JsValue| failed.emit(false));
    let then = Reflect::get(&promise, &JsValue::from_str("then"));
    if let Ok(then) = then {
        let then: Function = then.unchecked_into();
        let _ = then.call2(&promise, &done, &failed);
    }
}
