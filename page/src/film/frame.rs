//! Draws one frame of an exported GIF, video or still picture. The layouts and sizes are set here,
//! as are the fonts, the zoom, and how many lanes the diagram shows.
//!
//! A frame has a title, words, the stage (the picture of the nodes) and perhaps the space-time
//! diagram. These are combined into one SVG, which is then drawn on a canvas.
//!
//! ```text
//! scene                    with the diagram
//! ┌─────────────────┐      ┌───────┬─────────┐
//! │      title      │      │ title │ stage   │
//! │      stage      │      │ words ├─────────┤
//! │      words      │      │       │ diagram │
//! └─────────────────┘      └───────┴─────────┘
//! ```

use super::plan::{Frame, Plan, diagram_window, explained_events};
use crate::browser::{pause, window};
use crate::diagram::{Viewport, is_studied};
use crate::present::SCENE_TEXT_PX;
use crate::save::{blob, drawing_css};
use crate::text::capitalize;
use js_sys::{Object, Promise, Reflect};
use lesson::draw::Room;
use lesson::draw::text::MIN_FONT_SIZE;
use session::Session;
use session::footage::Segment;
use sim::Time;
use std::rc::Rc;
use view::diagram::fit::EventBounds;
use view::diagram::fold;
use view::wrap::lines;
use view::{
    Anchor, Drawing, DrawingKind, Point, Shape, SpacetimeOptions, TopologyOptions, lane_height,
    max_zoom, spacetime, stage, svg, topology,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url};

/// Maximum zoom of the nodes' cards, which the stage shows if the pattern has no scene that fits.
const CARD_ZOOM_MAX: f64 = 1.6;
/// With at most this many nodes, the cards grow in proportion to the stage once it is wider than
/// `BASE_WIDTH` pixels.
const FEW_NODES: usize = 8;
const BASE_WIDTH: f64 = 700.0;
/// Zoom of a diagram that has at most `LANES` lanes.
const DIAGRAM_ZOOM: f64 = 1.2;
const LANES: usize = 6;
/// The width and the height of a film, which are also the units of a layout.
pub const FILM_PIXELS: (u32, u32) = (1280, 720);
/// The width and the height of a still picture.
const SLIDE_PIXELS: (u32, u32) = (1920, 1080);
/// Font sizes of the small print and of the title.
const SMALL_SIZE: f64 = 18.0;
const TITLE_SIZE: f64 = 30.0;
/// The words get the first of these font sizes at which they fit.
const WORDS_SIZES: [f64; 4] = [28.0, 25.0, 22.0, 18.0];
/// The height of a line, relative to its font size.
const LINE_HEIGHT: f64 = 1.32;
/// The space on each side of a scene.
const SCENE_MARGIN: f64 = 16.0;
/// The height of the bar that shows a film's progress.
const BAR_HEIGHT: f64 = 4.0;

/// The contents of a frame.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Layout {
    Scene,
    WithDiagram,
}

/// The places of a frame's contents.
struct Places {
    /// The x at which the texts are anchored, their top, their width and their bottom.
    texts: [f64; 4],
    anchor: Anchor,
    /// The top of the words, unless the title reaches further.
    words_top: f64,
    words_sizes: &'static [f64],
    /// The stage's left, top, width and height. `diagram` has the same form.
    stage: [f64; 4],
    diagram: Option<[f64; 4]>,
}

impl Layout {
    /// Returns the room of the pattern's scene, or `None` if it has none that is legible.
    pub fn room(self, session: &Session) -> Option<Room> {
        let [_, _, width, height] = self.places().stage;
        let text_px = if self == Layout::Scene { SCENE_TEXT_PX } else { MIN_FONT_SIZE };
        Room::legible_in(width, height, text_px)
            .into_iter()
            .find(|it| session.inspector().scene(*it).is_some())
    }

    fn places(self) -> Places {
        match self {
            Layout::Scene => Places {
                texts: [640.0, 6.0, 1200.0, 714.0],
                anchor: Anchor::Middle,
                words_top: 612.0,
                words_sizes: &WORDS_SIZES,
                stage: [0.0, 80.0, 1280.0, 522.0],
                diagram: None,
            },
            Layout::WithDiagram => Places {
                texts: [32.0, 36.0, 338.0, 690.0],
                anchor: Anchor::Start,
                words_top: 0.0,
                words_sizes: &WORDS_SIZES[2..],
                stage: [400.0, 0.0, 880.0, 450.0],
                diagram: Some([400.0, 450.0, 880.0, 270.0]),
            },
        }
    }
}

/// Renders the frames of one film.
pub struct Renderer {
    places: Places,
    css: String,
    /// The CSS for the texts and the background, including the theme's colors.
    caption_css: String,
    /// The font family.
    fonts: String,
    /// The zoom factor of the ring of cards.
    zoom: f64,
    /// The diagram of a still picture. A film's follows its frames.
    fixed_diagram: Option<SpacetimeOptions>,
    /// The description of the current event, which only a still picture shows.
    below: String,
    /// The canvas that frames are drawn on.
    pub canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Renderer {
    /// Creates a renderer for frames with this width and height in pixels.
    pub fn new(
        session: &Session,
        layout: Layout,
        (width, height): (u32, u32),
    ) -> Result<Renderer, JsValue> {
        let document = window().document().ok_or(JsValue::NULL)?;
        let canvas = document.create_element("canvas")?.unchecked_into::<HtmlCanvasElement>();
        canvas.set_width(width);
        canvas.set_height(height);
        // Tell the browser that the pixels of every frame are read back.
        let options = Object::new();
        Reflect::set(&options, &"willReadFrequently".into(), &true.into())?;
        let context = canvas.get_context_with_context_options("2d", &options)?;
        let context = context.ok_or(JsValue::NULL)?.unchecked_into::<CanvasRenderingContext2d>();
        let places = layout.places();
        let css = drawing_css();
        let fonts = css_variable(&css, "--sans").unwrap_or("sans-serif").to_string();
        let palette = css.split_inclusive('}').next().unwrap_or_default();
        let mut caption_css = format!(
            "{palette}
             .drawing {{ font-family: var(--sans); }}
             .paper {{ fill: var(--panel); }}
             .film-small {{ font-size: {SMALL_SIZE}px; fill: var(--soft); }}
             .film-title {{ font-size: {TITLE_SIZE}px; font-weight: 700; fill: var(--ink); }}"
        );
        for size in WORDS_SIZES {
            caption_css += &format!(".film-{size} {{ font-size: {size}px; fill: var(--ink); }}");
        }
        let trace = &session.trace;
        let [_, _, area_width, area_height] = places.stage;
        let min_zoom =
            if trace.cast.len() <= FEW_NODES { (area_width / BASE_WIDTH).max(1.0) } else { 1.0 };
        Ok(Renderer {
            zoom: max_zoom(trace, (area_width, area_height), CARD_ZOOM_MAX).max(min_zoom),
            places,
            fixed_diagram: None,
            below: String::new(),
            css,
            caption_css,
            fonts,
            canvas,
            context,
        })
    }

    /// Creates the renderer of `still`, a picture of the page's `session`. Its diagram has the
    /// page's selection, compared event, cut, clocks and hidden events. It covers what a story's
    /// text explains, unless the reader has chosen what to look at.
    pub fn of_slide(session: &Session, still: &Segment) -> Result<Renderer, JsValue> {
        let renderer = Renderer::new(session, Layout::WithDiagram, SLIDE_PIXELS)?;
        let is_same_run = Rc::ptr_eq(&session.trace, &still.session.trace);
        let session = if is_same_run { session } else { &still.session };
        let area = renderer.places.diagram.ok_or(JsValue::NULL)?;
        let mut options = diagram(session, area, explained_events(session));
        let shown = Viewport::shown(session);
        if !session.follows_story() || shown.is_pinned() || is_studied(session) {
            (options.axis, options.window_start, options.window_end) =
                (shown.axis, shown.from, shown.to);
        }
        let fixed_diagram = Some(SpacetimeOptions {
            selected: session.selected(),
            last_revealed: session.story().last_revealed_event(),
            hides_future: session.story().has_open_question(),
            shows_logical_clocks: session.inspector().shows_clocks(),
            compared_event: session.selection.compared_event(),
            cut: session.selection.cut().cloned(),
            divergence_event: session.changes.previous_run().and_then(|(_, differs)| *differs),
            ..options
        });
        let mut below = session.playback().event_sentence();
        if still.clip.subtitle.as_ref().is_some_and(|words| words.starts_with(&below)) {
            below.clear();
        }
        Ok(Renderer { fixed_diagram, below, ..renderer })
    }

    /// Draws a frame on the canvas. Yields to the browser after rendering the stage and after
    /// rendering the diagram.
    pub async fn draw(&self, frame: Frame, plan: &Plan) -> Result<(), JsValue> {
        let segment = &plan.footage[frame.segment];
        let stage = self.scene(frame, plan);
        let stage = stage.unwrap_or_else(|| self.ring_of_cards(&segment.session, frame));
        pause(0.0).await;
        let mut diagram = String::new();
        if let Some(area) = self.places.diagram {
            diagram = self.diagram(frame, plan, area);
            pause(0.0).await;
        }
        let bar = self.progress_bar(f64::from(frame.at_ms) / f64::from(plan.ms()));
        let mut text =
            svg(&self.caption_scene(segment, frame), DrawingKind::Diagram, &self.caption_css);
        text.truncate(text.rfind("</svg>").unwrap_or(text.len()));
        let image = load(&format!("{text}{stage}{diagram}{bar}</svg>")).await?;
        let (width, height) = (self.canvas.width().into(), self.canvas.height().into());
        self.context
            .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
    }

    /// Redraws the current frame, because the video recorder captures the canvas only when
    /// something is drawn on it.
    pub fn redraw(&self) -> Result<(), JsValue> {
        self.context.draw_image_with_html_canvas_element(&self.canvas, 0.0, 0.0)
    }

    /// Returns synthetic pixels in every theme color, to add to a GIF's palette. The palette is
    /// built from a sample of the frames, which can miss colors that are rare or appear late.
    pub fn theme_pixels(&self) -> Vec<u8> {
        const REPEATS: usize = 1_000;
        let colors = self.caption_css.split('#').skip(1).filter_map(|rest| rest.get(..6));
        let colors = colors.filter_map(|digits| u32::from_str_radix(digits, 16).ok());
        colors.flat_map(|color| (color << 8).to_be_bytes().repeat(REPEATS)).collect()
    }

    /// Returns the canvas's RGBA pixels.
    pub fn pixels(&self) -> Result<Vec<u8>, JsValue> {
        let (width, height) = (self.canvas.width(), self.canvas.height());
        let data = self.context.get_image_data(0.0, 0.0, width.into(), height.into())?;
        Ok(data.data().0)
    }

    /// Returns the pattern's own scene as SVG, or `None` if it has none.
    fn scene(&self, frame: Frame, plan: &Plan) -> Option<String> {
        let [left, top, area_width, area_height] = self.places.stage;
        let scene = plan.scene(&frame)?;
        let area = scene.room.area();
        let scale = scene.room.scale_in(area_width - 2.0 * SCENE_MARGIN, area_height);
        let (x, y) =
            ((area_width - area.width * scale) / 2.0, (area_height - area.height * scale) / 2.0);
        let background = css_variable(&self.css, "--bg")?;
        Some(format!(
            "<g transform=\"translate({left} {top})\">\
             <rect width=\"{area_width}\" height=\"{area_height}\" fill=\"{background}\"/>\
             <g transform=\"translate({x:.0} {y:.0}) scale({scale:.3})\">{}</g></g>",
            stage::to_svg(&scene, &self.css)
        ))
    }

    fn ring_of_cards(&self, session: &Session, frame: Frame) -> String {
        let [left, top, area_width, area_height] = self.places.stage;
        let options = TopologyOptions {
            width: area_width / self.zoom,
            height: area_height / self.zoom,
            selected: self.fixed_diagram.as_ref().and_then(|it| it.selected),
            shows_all_nodes: !session.follows_story(),
            ..TopologyOptions::default()
        };
        let scene = topology(&session.trace, frame.event, &options);
        self.positioned(scene, frame, DrawingKind::Stage, [left, top, self.zoom])
    }

    fn diagram(&self, frame: Frame, plan: &Plan, area: [f64; 4]) -> String {
        let [left, top, _, area_height] = area;
        let session = &plan.footage[frame.segment].session;
        let options = self.fixed_diagram.clone();
        let options = options.unwrap_or_else(|| diagram(session, area, plan.events_of(session)));
        // Hide later events, which would give away what happens next.
        let last_revealed = Some(options.last_revealed.unwrap_or(frame.event).max(frame.event));
        let scene =
            spacetime(&session.trace, frame.event, &SpacetimeOptions { last_revealed, ..options });
        let zoom = diagram_zoom(session).min(area_height / scene.height);
        self.positioned(scene, frame, DrawingKind::Diagram, [left, top, zoom])
    }

    /// Returns the bar along the bottom edge, which shows that a resting film has not ended.
    fn progress_bar(&self, done: f64) -> String {
        let color = css_variable(&self.css, "--accent").unwrap_or_default();
        let (width, y) = (f64::from(FILM_PIXELS.0) * done, f64::from(FILM_PIXELS.1) - BAR_HEIGHT);
        format!("<rect y=\"{y}\" width=\"{width:.0}\" height=\"{BAR_HEIGHT}\" fill=\"{color}\"/>")
    }

    /// Returns a drawing as SVG, positioned by `place`, which is `[left, top, scale]`.
    fn positioned(
        &self,
        mut scene: Drawing,
        frame: Frame,
        sheet: DrawingKind,
        place: [f64; 3],
    ) -> String {
        move_to(&mut scene.shapes, frame.time);
        let ([left, top, scale], drawn) = (place, svg(&scene, sheet, &self.css));
        format!("<g transform=\"translate({left} {top}) scale({scale:.3})\">{drawn}</g>")
    }

    /// Returns the background with the texts on it.
    fn caption_scene(
        &self,
        Segment { session, title, clip, .. }: &Segment,
        frame: Frame,
    ) -> Drawing {
        let (width, height) = FILM_PIXELS;
        let mut scene =
            Drawing { width: width.into(), height: height.into(), ..Drawing::default() };
        let [x, top, _, bottom] = self.places.texts;
        let mut write = |mut y: f64, text: &str, font: (u32, f64), class: &str| {
            let line_height = font.1 * LINE_HEIGHT;
            for line in self.lines(text, font, ((bottom - y) / line_height).max(0.0) as usize) {
                y += line_height;
                let at = Point::new(x, y - font.1 * 0.3);
                scene.shapes.push(Shape::text(at, self.places.anchor, line, class.to_string()));
            }
            y + font.1 * 0.25
        };
        // A scene draws only some of the connections, so the cut ones are named.
        let cuts = capitalize(&stage::describe_cuts(&session.trace, frame.event).join("; "));
        let name = if cuts.is_empty() { session.declared.about.title } else { &cuts };
        let y = write(top, name, (400, SMALL_SIZE), "film-small");
        let y = write(y, title, (700, TITLE_SIZE), "film-title").max(self.places.words_top);
        let words = clip.subtitle_at(frame.share).unwrap_or_default();
        let size = self.fitting_size(words, bottom - y);
        let y = write(y, words, (400, size), &format!("film-{size}"));
        write(y, &self.below, (400, SMALL_SIZE), "film-small");
        scene
    }

    /// Returns the largest font size at which `words` fit into `height`, or else the smallest.
    fn fitting_size(&self, words: &str, height: f64) -> f64 {
        let fits = |size: &f64| {
            let count = self.lines(words, (400, *size), usize::MAX).len();
            count as f64 * size * LINE_HEIGHT <= height
        };
        let sizes = self.places.words_sizes;
        sizes.iter().copied().find(fits).unwrap_or(sizes[sizes.len() - 1])
    }

    /// Wraps `text` in the font with this weight and size.
    fn lines(&self, text: &str, (weight, size): (u32, f64), max_lines: usize) -> Vec<String> {
        self.context.set_font(&format!("{weight} {size}px {}", self.fonts));
        let measured = |text: &str| {
            self.context.measure_text(text).map_or(f64::INFINITY, |measured| measured.width())
        };
        lines(text, self.places.texts[2], max_lines, &measured)
    }
}

/// Returns the value in the first declaration of a CSS variable, such as `--bg`.
fn css_variable<'a>(css: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = css.split_once(format!("{name}:").as_str())?;
    rest.split(';').next().map(str::trim)
}

/// Returns the options of a diagram that shows `events` in this area.
fn diagram(
    session: &Session,
    [_, _, area_width, area_height]: [f64; 4],
    events: EventBounds,
) -> SpacetimeOptions {
    let (trace, zoom) = (&session.trace, diagram_zoom(session));
    let (width, height) = (area_width / zoom, area_height / zoom);
    let (axis, (window_start, window_end)) = diagram_window(trace, events, width);
    let options =
        SpacetimeOptions { width, axis, window_start, window_end, ..SpacetimeOptions::default() };
    match trace.cast.len() {
        few if few <= fold::LANES_MAX => {
            SpacetimeOptions { lane_height: lane_height(few, height), ..options }
        }
        _ => {
            let lanes = Rc::from(fold::most_relevant_nodes(trace, &options, None, LANES));
            let lane_height = lane_height(LANES, height - fold::BAND_HEIGHT);
            SpacetimeOptions { nodes_with_lane: Some(lanes), lane_height, ..options }
        }
    }
}

/// Returns the diagram's zoom factor.
fn diagram_zoom(session: &Session) -> f64 {
    if session.trace.cast.len() <= LANES { DIAGRAM_ZOOM } else { 1.0 }
}

/// Positions every moving shape at time `now`.
fn move_to(shapes: &mut [Shape], now: Time) {
    for shape in shapes {
        match shape {
            Shape::Dial(dial) => dial.now = now,
            Shape::Group(group) => {
                if let Some(motion) = group.motion {
                    group.at = motion.at(now);
                    let behind = Point::new(motion.from.x - group.at.x, motion.from.y - group.at.y);
                    for shape in &mut group.shapes {
                        if let Shape::Line { from, class, .. } = shape
                            && class == "trail"
                        {
                            *from = behind;
                        }
                    }
                }
                move_to(&mut group.shapes, now);
            }
            _ => {}
        }
    }
}

/// Decodes an SVG into an image element.
async fn load(text: &str) -> Result<HtmlImageElement, JsValue> {
    let url = Url::create_object_url_with_blob(&blob("image/svg+xml", text)?)?;
    let image = HtmlImageElement::new()?;
    let read = Promise::new(&mut |done, failed| {
        image.set_onload(Some(&done));
        image.set_onerror(Some(&failed));
        image.set_src(&url);
    });
    let read = JsFuture::from(read).await;
    let _ = Url::revoke_object_url(&url);
    read.map(|_| image)
}
