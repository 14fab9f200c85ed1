//! Draws one frame of an exported GIF, video or still picture. The "Chat" and "Slide" sizes are set
//! here, as are the fonts, the zoom, and how many lanes and events the diagram shows.
//!
//! A frame has a caption, the stage (the picture of the nodes) and the space-time diagram. These
//! are combined into one SVG, which is then drawn on a canvas.
//!
//! There are two frame sizes, one for chats and one for slides. Each has its own layout:
//!
//! ```text
//! chat             slide
//! ┌─────────┐      ┌─────────┬─────────────┐
//! │ caption │      │ caption │ stage       │
//! ├─────────┤      │         │             │
//! │ stage   │      │         ├─────────────┤
//! ├─────────┤      │         │ diagram     │
//! │ diagram │      └─────────┴─────────────┘
//! └─────────┘
//! ```

use super::plan::{Caption, Frame, Plan};
use super::wrap::lines;
use crate::browser::pause;
use crate::browser::window;
use crate::diagram::Viewport;
use crate::save::{blob, drawing_css};
use js_sys::{Object, Promise, Reflect};
use patternscope::draw::Room;
use patternscope::draw::text::MIN_SIZE;
use patternscope::session::{Session, Time};
use patternscope::view::diagram::fold;
use patternscope::view::{
    Anchor, Axis, Point, Scene, Shape, Sheet, SpacetimeOptions, TopologyOptions, lane_height,
    max_zoom, share_of, spacetime, stage, svg, topology,
};
use std::rc::Rc;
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
/// The diagram shows the whole run if it has at most this many events. Otherwise, it shows only the
/// events that the film covers.
const WHOLE_RUN_MAX: u32 = 60;
/// Margin at each end of the diagram when it shows only the film's events, as a fraction of their
/// time span.
const MARGIN: f64 = 0.04;

/// The frame size, by intended use.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Size {
    /// For a narrow chat column.
    Chat,
    /// For a projector.
    Slide,
}

/// The layout of a frame, in pixels.
struct Layout {
    /// The caption's left, top, width and bottom.
    caption: [f64; 4],
    /// Font sizes of the title and the text.
    font_sizes: [f64; 2],
    /// The stage's left, top, width and height. `diagram` has the same form.
    stage: [f64; 4],
    diagram: [f64; 4],
}

impl Size {
    /// Returns the width and the height, in pixels.
    pub fn pixels(self) -> (u32, u32) {
        match self {
            Size::Chat => (640, 640),
            Size::Slide => (1280, 720),
        }
    }

    /// Returns the text of the button that chooses this size.
    pub fn label(self) -> String {
        let name = match self {
            Size::Chat => "Chat",
            Size::Slide => "Slide",
        };
        let (width, height) = self.pixels();
        format!("{name} {width} × {height}")
    }

    /// Returns the room of the pattern's scene, or `None` if it has none that is legible.
    pub fn room(self, session: &Session) -> Option<Room> {
        let [_, _, width, height] = self.layout().stage;
        Room::fitting(width, height, MIN_SIZE).into_iter().find(|it| session.scene(*it).is_some())
    }

    fn layout(self) -> Layout {
        match self {
            Size::Chat => Layout {
                caption: [16.0, 10.0, 608.0, 154.0],
                font_sizes: [21.0, 17.0],
                stage: [0.0, 158.0, 640.0, 306.0],
                diagram: [0.0, 464.0, 640.0, 176.0],
            },
            Size::Slide => Layout {
                caption: [32.0, 36.0, 338.0, 690.0],
                font_sizes: [30.0, 22.0],
                stage: [400.0, 0.0, 880.0, 450.0],
                diagram: [400.0, 450.0, 880.0, 270.0],
            },
        }
    }
}

/// Renders frames of one run.
pub struct Renderer {
    session: Rc<Session>,
    size: Size,
    room: Option<Room>,
    css: String,
    /// The CSS for the caption and the background, including the theme's colors.
    caption_css: String,
    /// The font family.
    fonts: String,
    /// The stage's zoom factor.
    zoom: f64,
    diagram: SpacetimeOptions,
    /// The canvas that frames are drawn on.
    pub canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Renderer {
    /// Creates a renderer for the events `from` to `to`.
    pub fn new(session: &Rc<Session>, size: Size, from: u32, to: u32) -> Result<Renderer, JsValue> {
        let document = window().document().ok_or(JsValue::NULL)?;
        let canvas = document.create_element("canvas")?.unchecked_into::<HtmlCanvasElement>();
        let (width, height) = size.pixels();
        canvas.set_width(width);
        canvas.set_height(height);
        // Tell the browser that the pixels of every frame are read back.
        let options = Object::new();
        Reflect::set(&options, &"willReadFrequently".into(), &true.into())?;
        let context = canvas.get_context_with_context_options("2d", &options)?;
        let context = context.ok_or(JsValue::NULL)?.unchecked_into::<CanvasRenderingContext2d>();
        let layout = size.layout();
        let [title, text] = layout.font_sizes;
        let css = drawing_css();
        let fonts = css_variable(&css, "--sans").unwrap_or("sans-serif").to_string();
        let palette = css.split_inclusive('}').next().unwrap_or_default();
        let caption_css = format!(
            "{palette}
             .drawing {{ font-family: var(--sans); }}
             .paper {{ fill: var(--panel); }}
             .film-name {{ font-size: {}px; fill: var(--soft); }}
             .film-title {{ font-size: {title}px; font-weight: 700; fill: var(--ink); }}
             .film-text {{ font-size: {text}px; fill: var(--ink); }}",
            text - 3.0
        );
        let trace = &session.trace;
        let [_, _, area_width, area_height] = layout.stage;
        let min_zoom =
            if trace.cast.len() <= FEW_NODES { (area_width / BASE_WIDTH).max(1.0) } else { 1.0 };
        Ok(Renderer {
            zoom: max_zoom(trace, (area_width, area_height), CARD_ZOOM_MAX).max(min_zoom),
            diagram: diagram(session, layout.diagram, from, to),
            session: session.clone(),
            size,
            room: size.room(session),
            css,
            caption_css,
            fonts,
            canvas,
            context,
        })
    }

    /// Makes the frames' diagram match the page's: the same range, selection, compared event, cut,
    /// clocks and hidden events.
    pub fn like_page(mut self) -> Renderer {
        let session = &self.session;
        let Viewport { axis, from, to, .. } = Viewport::shown(session);
        self.diagram = SpacetimeOptions {
            axis,
            from,
            to,
            selected: session.selected,
            until: session.until(),
            discreet: session.has_open_question(),
            clocks: session.clocks(),
            compared: session.compared,
            cut: session.cut.clone(),
            differs: session.previous.as_ref().and_then(|(_, differs)| *differs),
            ..self.diagram
        };
        self
    }

    /// Draws a frame on the canvas. Yields to the browser after rendering the stage and after
    /// rendering the diagram.
    pub async fn draw(&self, frame: Frame, plan: &Plan) -> Result<(), JsValue> {
        let caption = &plan.caption(&frame);
        let stage = self.scene(frame, plan).unwrap_or_else(|| self.ring_of_cards(frame));
        pause(0.0).await;
        let diagram = self.diagram(frame);
        pause(0.0).await;
        let mut text = svg(&self.caption_scene(caption), Sheet::Diagram, &self.caption_css);
        text.truncate(text.rfind("</svg>").unwrap_or(text.len()));
        let image = load(&format!("{text}{stage}{diagram}</svg>")).await?;
        self.context.draw_image_with_html_image_element(&image, 0.0, 0.0)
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
        let (width, height) = self.size.pixels();
        let data = self.context.get_image_data(0.0, 0.0, width.into(), height.into())?;
        Ok(data.data().0)
    }

    /// Returns the pattern's own scene as SVG, or `None` if it has no scene that is legible at this
    /// size.
    fn scene(&self, frame: Frame, plan: &Plan) -> Option<String> {
        let [left, top, area_width, area_height] = self.size.layout().stage;
        let scene = plan.scene(&frame, self.room?)?;
        let (area, scale) = (scene.room.area(), scene.room.scale_in(area_width, area_height));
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

    fn ring_of_cards(&self, frame: Frame) -> String {
        let (session, [left, top, area_width, area_height]) =
            (&self.session, self.size.layout().stage);
        let options = TopologyOptions {
            width: area_width / self.zoom,
            height: area_height / self.zoom,
            selected: self.diagram.selected,
            whole: !session.follows(),
            ..TopologyOptions::default()
        };
        let scene = topology(&session.trace, frame.event, &options);
        self.positioned(scene, frame, Sheet::Stage, [left, top, self.zoom])
    }

    fn diagram(&self, frame: Frame) -> String {
        let [left, top, _, area_height] = self.size.layout().diagram;
        // Hide later events, which would give away what happens next.
        let until = Some(self.diagram.until.unwrap_or(frame.event).max(frame.event));
        let options = SpacetimeOptions { until, ..self.diagram.clone() };
        let scene = spacetime(&self.session.trace, frame.event, &options);
        let zoom = diagram_zoom(&self.session).min(area_height / scene.height);
        self.positioned(scene, frame, Sheet::Diagram, [left, top, zoom])
    }

    /// Returns a drawing as SVG, positioned by `place`, which is `[left, top, scale]`.
    fn positioned(&self, mut scene: Scene, frame: Frame, sheet: Sheet, place: [f64; 3]) -> String {
        move_to(&mut scene.shapes, frame.time);
        let ([left, top, scale], drawn) = (place, svg(&scene, sheet, &self.css));
        format!("<g transform=\"translate({left} {top}) scale({scale:.3})\">{drawn}</g>")
    }

    /// Returns the background with the caption on it.
    fn caption_scene(&self, caption: &Caption) -> Scene {
        let layout = self.size.layout();
        let ([left, top, area_width, bottom], [title, text]) = (layout.caption, layout.font_sizes);
        let (width, height) = self.size.pixels();
        let mut scene = Scene { width: width.into(), height: height.into(), ..Scene::default() };
        let mut y = top;
        for (class, size, weight, content) in [
            ("film-name", text - 3.0, 400, self.session.declared.about.title),
            ("film-title", title, 700, &caption.title),
            ("film-text", text, 400, &caption.text),
            ("film-name", text - 3.0, 400, &caption.below),
        ] {
            self.context.set_font(&format!("{weight} {size}px {}", self.fonts));
            let measured = |text: &str| {
                self.context.measure_text(text).map_or(f64::INFINITY, |measured| measured.width())
            };
            let max_lines = ((bottom - y) / (size * 1.32)).max(0.0) as usize;
            for line in lines(content, area_width, max_lines, &measured) {
                y += size * 1.32;
                let at = Point::new(left, y - size * 0.3);
                scene.shapes.push(Shape::text(at, Anchor::Start, line, class));
            }
            y += size * 0.25;
        }
        scene
    }
}

/// Returns the value in the first declaration of a CSS variable, such as `--bg`.
fn css_variable<'a>(css: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = css.split_once(format!("{name}:").as_str())?;
    rest.split(';').next().map(str::trim)
}

/// Returns the diagram's options: the whole run, or the film's range if the run is long.
fn diagram(
    session: &Session,
    [_, _, area_width, area_height]: [f64; 4],
    from: u32,
    to: u32,
) -> SpacetimeOptions {
    let trace = &session.trace;
    let window = match trace.last() {
        last if last <= WHOLE_RUN_MAX => (0.0, 1.0),
        _ => {
            let at = |event| share_of(trace, Axis::Time, event);
            let margin = ((at(to) - at(from)) * MARGIN).max(0.002);
            ((at(from) - margin).max(0.0), (at(to) + margin).min(1.0))
        }
    };
    let zoom = diagram_zoom(session);
    let (width, height) = (area_width / zoom, area_height / zoom);
    let options =
        SpacetimeOptions { width, from: window.0, to: window.1, ..SpacetimeOptions::default() };
    match trace.cast.len() {
        few if few <= fold::LANES_MAX => {
            SpacetimeOptions { lane_height: lane_height(few, height), ..options }
        }
        _ => {
            let lanes = Rc::from(fold::most_relevant_nodes(trace, &options, None, LANES));
            let lane_height = lane_height(LANES, height - fold::BAND);
            SpacetimeOptions { lanes: Some(lanes), lane_height, ..options }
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
