//! Exports the diagram or the ring view as a standalone SVG file, with its title and background. A
//! pattern's own scene is exported by `crates/view/src/stage/markup.rs`.
//!
//! The file is static, uses the light theme, and looks the same in any viewer.
//!
//! In outline, the file for a space-time diagram looks like this:
//!
//! ```text
//! <svg …>
//!   <title>the scene's label</title>
//!   <g class="diagram">
//!     <rect class="paper" fill="#fffefb"/>    <!-- the background -->
//!     …                                       <!-- the shapes, each with its colors -->
//!   </g>
//! </svg>
//! ```
//!
//! All styling uses attributes, because many SVG viewers do not support style sheets, `paint-order`
//! or font fallbacks. For the same reason, a text's outline is a second text element behind it.

mod cascade;
pub mod element;
mod palette;
pub(super) mod path;
pub mod raster;
mod writer;

use crate::shapes::Drawing;
use cascade::{Cascade, simplify_selectors};
use element::{Element, Value};
use palette::resolve_variables;
use path::format_length;
use writer::{SvgWriter, styled};

pub use element::{Escaped, anchor_word};

/// The kind of drawing, which selects its top-level class in `static/drawing.css`.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DrawingKind {
    /// The ring of nodes, or a thumbnail of it.
    Stage,
    /// The space-time diagram.
    Diagram,
}

impl DrawingKind {
    /// Returns its name, which is also its CSS class.
    pub fn css_class(self) -> &'static str {
        match self {
            DrawingKind::Stage => "stage",
            DrawingKind::Diagram => "diagram",
        }
    }
}

/// Returns `scene` as an SVG file, styled by `css`, which is the text of `static/drawing.css`.
pub fn svg(scene: &Drawing, sheet: DrawingKind, css: &str) -> String {
    let size = [("width", scene.width), ("height", scene.height)];
    let view_box = format!("0 0 {} {}", format_length(scene.width), format_length(scene.height));
    let css = simplify_selectors(&resolve_variables(css));
    let mut writer = SvgWriter { cascade: Cascade::new(&css), out: String::new() };
    let root = writer.cascade.intern(None, "svg", "drawing");
    let sheet_group = writer.cascade.intern(Some(root), "g", sheet.css_class());
    let paper = writer.cascade.intern(Some(sheet_group), "rect", "paper");
    let element = |tag, class| Element::new(tag).with("class", Value::Word(class));
    let style = |at| &writer.cascade.style(at).attributes;
    let root_element = Element::new("svg")
        .with("xmlns", Value::Word("http://www.w3.org/2000/svg"))
        .with("class", Value::Word("drawing"))
        .with_lengths(&size)
        .with("viewBox", Value::Text(view_box.into()))
        .with("role", Value::Word("img"));
    writer.out = format!(
        "{}\n<title>{}</title>\n{}\n{}\n",
        styled(root_element, style(root)).start_tag(),
        Escaped(&scene.label),
        styled(element("g", sheet.css_class()), style(sheet_group)).start_tag(),
        styled(element("rect", "paper").with_lengths(&size), style(paper)),
    );
    scene.shapes.iter().for_each(|shape| writer.draw(shape, sheet_group));
    writer.out.push_str("</g>\n</svg>\n");
    writer.out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shapes::{Anchor, Group, Point, Shape};

    const CSS: &str = include_str!("../../../../static/drawing.css");

    /// An exported picture looks the same in a viewer without style sheet support.
    #[test]
    fn a_picture_is_styled_by_attributes_alone() {
        let lost = Group {
            class: "letter look-request lost".into(),
            shapes: vec![
                Shape::path("M0 0", "arrow"),
                Shape::text(Point::default(), Anchor::Start, "v2", "dragged-time"),
            ],
            ..Group::default()
        };
        let scene = Drawing { shapes: vec![Shape::Group(lost)], ..Drawing::default() };
        let text = svg(&scene, DrawingKind::Diagram, CSS);
        for unknown in ["<style", "currentColor", "paint-order", "var(", "px"] {
            assert!(!text.contains(unknown), "{unknown}: {text}");
        }
        let arrow = "class=\"arrow\" fill=\"none\" stroke=\"#0067a8\" stroke-width=\"1.6\" \
                     opacity=\".55\"/>";
        assert!(text.contains(arrow), "{text}");
        let (below, above) = text.split_once("</text>").expect("a text");
        assert!(below.contains("stroke-width=\"4\"") && below.contains(" fill=\"#fffefb\""));
        assert!(above.contains(">v2</text>") && !above.contains("stroke"), "{text}");
    }

    #[test]
    fn text_is_escaped() {
        let mut scene = Drawing { width: 10.04, height: 5.0, ..Drawing::default() };
        scene.label = "<&\">\u{1}".to_string();
        scene.shapes = vec![
            Shape::text(Point::new(-0.04, 1.26), Anchor::Middle, "</text>", "a\"b"),
            Shape::path("M0 0", "hit"),
        ];
        let text = svg(&scene, DrawingKind::Stage, "");
        assert!(text.contains("<title>&lt;&amp;&quot;&gt;\u{fffd}</title>"), "{text}");
        let shown = "<text x=\"0\" y=\"1.3\" text-anchor=\"middle\" class=\"a&quot;b\">\
                     &lt;/text&gt;</text>";
        assert!(text.contains(shown), "{text}");
        assert!(text.contains("width=\"10\" height=\"5\" viewBox=\"0 0 10 5\""), "{text}");
        assert!(!text.contains("hit"), "{text}");
    }
}
