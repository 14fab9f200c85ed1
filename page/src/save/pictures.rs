//! Saves the stage or the diagram as an SVG or PNG picture, in the light theme that films also use.
//! A saved diagram shows the range on the screen, with the selection and the clocks.
//! The user is told if a PNG was scaled down. `crates/view/src/svg/raster.rs` sets its resolution.

use super::{blob, download, save_text, status_message};
use crate::browser::window;
use crate::diagram::Viewport;
use crate::schedule::frames::Ticker;
use gloo_timers::callback::Interval;
use js_sys::Function;
use lesson::run::Trace;
use session::Session;
use std::fmt::Write;
use view::svg::raster::PixelSize;
use view::{
    Drawing, DrawingKind, SpacetimeOptions, TopologyOptions, diagram_with_charts, svg, topology,
};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleSheet, HtmlCanvasElement, HtmlImageElement, Url,
};
use yew::Callback;

/// Width per event in a saved diagram, in pixels.
const EVENT_WIDTH: f64 = 26.0;
/// Minimum and maximum width of a saved diagram, in pixels.
const WIDTHS: (f64, f64) = (800.0, 3_200.0);
/// Width of a saved diagram that shows only a part of the run, in pixels.
const RANGE_WIDTH: f64 = 1_200.0;
const FRAME_MS: u32 = 16;

/// Saves a drawing as SVG or PNG, depending on `name`, and calls `notify` with a status message.
pub fn save_drawing(name: String, scene: &Drawing, sheet: DrawingKind, notify: Callback<String>) {
    save_svg(name, svg(scene, sheet, &drawing_css()), (scene.width, scene.height), notify);
}

/// Saves an SVG picture of this size as it is, or as a PNG if `name` asks for one.
pub(super) fn save_svg(
    name: String,
    text: String,
    (width, height): (f64, f64),
    notify: Callback<String>,
) {
    if name.ends_with(".png") {
        png(name, text, PixelSize::of(width, height), notify);
    } else {
        notify.emit(save_text(&name, "image/svg+xml", &text));
    }
}

/// Returns the options for a diagram of the whole run, sized by its number of events.
pub fn whole_run_options(trace: &Trace) -> SpacetimeOptions {
    let width = trace.records.len() as f64 * EVENT_WIDTH;
    SpacetimeOptions { width: width.clamp(WIDTHS.0, WIDTHS.1), ..SpacetimeOptions::default() }
}

/// Returns the drawing to save: the stage at the current event, or the visible range of the
/// diagram with its charts.
pub(super) fn scene(session: &Session, sheet: DrawingKind) -> Drawing {
    let (trace, selected) = (&session.trace, session.selected());
    match sheet {
        DrawingKind::Stage => {
            let options = TopologyOptions { selected, ..TopologyOptions::default() };
            topology(trace, session.cursor(), &options)
        }
        DrawingKind::Diagram => {
            let shows_logical_clocks = session.inspector().shows_clocks();
            let Viewport { axis, from, to, .. } = Viewport::shown(session);
            let whole = whole_run_options(trace);
            let width = if to - from < 1.0 { RANGE_WIDTH } else { whole.width };
            let options = SpacetimeOptions {
                selected,
                shows_logical_clocks,
                axis,
                window_start: from,
                window_end: to,
                width,
                ..whole
            };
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

/// Rasterizes an SVG on a canvas and saves it as a PNG.
fn png(name: String, text: String, size: PixelSize, notify: Callback<String>) {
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
        // Chromium encodes in idle time, which may only begin after a frame, or else after 1 s.
        let frames = Ticker::new(|_| {});
        let frames = Interval::new(FRAME_MS, move || frames.request_frame());
        let done = Closure::once_into_js(move |blob: Option<Blob>| {
            drop(frames);
            let saved = blob.is_some_and(|blob| download(&name, &blob).is_ok());
            let mut status = status_message(&name, saved);
            if saved && size.is_downscaled {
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
