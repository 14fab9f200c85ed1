//! Exports a scene as a standalone SVG file: static, in the light theme, and the same in any
//! viewer.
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
//! Many programs that open SVG files do not support style sheets, `paint-order` or font fallbacks.
//! So all styling uses attributes, and a text's halo (its outline in the background color) is a
//! second text element behind it.

mod cascade;
pub(super) mod path;
#[doc(hidden)]
pub mod raster;

use crate::view::shapes::{Anchor, Group, Point, Scene, Shape, Track};
use cascade::{Cascade, simplify_selectors};
use path::number;
use std::fmt::{self, Write};

/// The kind of drawing, which selects its top-level class in `static/drawing.css`.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The ring of nodes, or a thumbnail of it.
    Stage,
    /// The space-time diagram.
    Diagram,
}

impl Sheet {
    /// Returns its name, which is also its CSS class.
    pub fn word(self) -> &'static str {
        match self {
            Sheet::Stage => "stage",
            Sheet::Diagram => "diagram",
        }
    }
}

/// Returns `scene` as an SVG file, styled by `css`, which is the text of `static/drawing.css`.
pub fn svg(scene: &Scene, sheet: Sheet, css: &str) -> String {
    let (width, height) = (Number(scene.width), Number(scene.height));
    let css = simplify_selectors(&resolve_variables(css));
    let mut writer = SvgWriter { cascade: Cascade::new(&css), out: String::new() };
    let root = writer.cascade.intern(None, "svg", "drawing");
    let sheet_group = writer.cascade.intern(Some(root), "g", sheet.word());
    let paper = writer.cascade.intern(Some(sheet_group), "rect", "paper");
    let [root, style, paper] =
        [root, sheet_group, paper].map(|at| Style(&writer.cascade.style(at).attributes));
    // Writing to a String cannot fail.
    let _ = write!(
        writer.out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" width=\"{width}\" \
         height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\"{root}>\n\
         <title>{}</title>\n<g class=\"{}\"{style}>\n\
         <rect class=\"paper\" width=\"{width}\" height=\"{height}\"{paper}/>\n",
        Escaped(&scene.label),
        sheet.word(),
    );
    scene.shapes.iter().for_each(|shape| writer.draw(shape, sheet_group));
    writer.out.push_str("</g>\n</svg>\n");
    writer.out
}

/// Writes elements with their computed styles.
struct SvgWriter<'c> {
    cascade: Cascade<'c>,
    out: String,
}

impl SvgWriter<'_> {
    /// Writes `shape` as a child of the element `parent`.
    fn draw(&mut self, shape: &Shape, parent: usize) {
        let (name, class) = match shape {
            Shape::Line { class, .. } => ("line", class),
            Shape::Path { class, .. } => ("path", class),
            Shape::Circle { class, .. } => ("circle", class),
            Shape::Rect { class, .. } => ("rect", class),
            Shape::Text { class, .. } => ("text", class),
            Shape::Dial(dial) => match dial.track {
                Track::Circle => ("circle", &dial.class),
                Track::Line => ("path", &dial.class),
            },
            Shape::Group(group) => ("g", &group.class),
        };
        let index = self.cascade.intern(Some(parent), name, class);
        let (computed, out) = (self.cascade.style(index), &mut self.out);
        // Skip hidden elements and invisible hit areas.
        if computed.is_hidden || class == "hit" {
            return;
        }
        let (style, class) = (Style(&computed.attributes), Escaped(class));
        let _ = match shape {
            Shape::Line { from, to, .. } => {
                let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(Number);
                writeln!(
                    out,
                    "<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" \
                     class=\"{class}\"{style}/>"
                )
            }
            Shape::Path { d, .. } => {
                writeln!(out, "<path d=\"{}\" class=\"{class}\"{style}/>", Escaped(d))
            }
            Shape::Circle { at, r, .. } => {
                let [x, y, r] = [at.x, at.y, *r].map(Number);
                writeln!(out, "<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\" class=\"{class}\"{style}/>")
            }
            Shape::Rect { at, width, height, r, .. } => {
                let [x, y, width, height, r] = [at.x, at.y, *width, *height, *r].map(Number);
                writeln!(
                    out,
                    "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{r}\" \
                     class=\"{class}\"{style}/>"
                )
            }
            Shape::Text { at, anchor, text, .. } => {
                let ([x, y], text) = ([at.x, at.y].map(Number), Escaped(text));
                let position =
                    format!("x=\"{x}\" y=\"{y}\" text-anchor=\"{}\"", anchor_word(*anchor));
                if let Some(halo) = &computed.halo {
                    let halo = Style(halo);
                    let _ =
                        writeln!(out, "<text {position} aria-hidden=\"true\"{halo}>{text}</text>");
                }
                writeln!(out, "<text {position} class=\"{class}\"{style}>{text}</text>")
            }
            Shape::Dial(dial) if dial.track == Track::Line => {
                let [x, y, length, offset] =
                    [dial.at.x, dial.at.y, dial.length(), dial.elapsed_length(dial.now)]
                        .map(Number);
                writeln!(
                    out,
                    "<path d=\"M{x} {y}h{length}\" class=\"{class}\" \
                     stroke-dasharray=\"{length} {length}\" stroke-dashoffset=\"{offset}\"{style}/>"
                )
            }
            Shape::Dial(dial) => {
                let [x, y, r, length, offset] =
                    [dial.at.x, dial.at.y, dial.r, dial.length(), dial.elapsed_length(dial.now)]
                        .map(Number);
                writeln!(
                    out,
                    "<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\" class=\"{class}\" \
                     transform=\"rotate(-90 {x} {y})\" stroke-dasharray=\"{length} {length}\" \
                     stroke-dashoffset=\"{offset}\"{style}/>"
                )
            }
            Shape::Group(group) => {
                open(group, style, out);
                group.shapes.iter().for_each(|shape| self.draw(shape, index));
                writeln!(self.out, "</g>")
            }
        };
    }
}

fn open(group: &Group, style: Style, out: &mut String) {
    let _ = write!(out, "<g class=\"{}\"{style}", Escaped(&group.class));
    if group.at != Point::default() {
        let _ =
            write!(out, " transform=\"translate({} {})\"", Number(group.at.x), Number(group.at.y));
    }
    out.push('>');
    if let Some(label) = &group.label {
        let _ = write!(out, "<title>{}</title>", Escaped(label));
    }
    out.push('\n');
}

/// Formats a computed style as XML attributes.
struct Style<'l>(&'l [(&'static str, String)]);

impl fmt::Display for Style<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| write!(f, " {name}=\"{}\"", Escaped(value)))
    }
}

/// Returns the SVG `text-anchor` value for `anchor`.
pub fn anchor_word(anchor: Anchor) -> &'static str {
    match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    }
}

/// Formats a length with at most one decimal.
struct Number(f64);

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&number(self.0))
    }
}

/// Text escaped for XML content or a double-quoted attribute. Characters that XML 1.0 forbids
/// become `�`.
pub struct Escaped<'t>(pub &'t str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for c in self.0.chars() {
            match c {
                '<' => f.write_str("&lt;")?,
                // XML content must not contain `]]>`. Escape every `>`, because the `]]` could be
                // at the end of the previous piece of text.
                '>' => f.write_str("&gt;")?,
                '&' => f.write_str("&amp;")?,
                '"' => f.write_str("&quot;")?,
                '\n' | '\t' => f.write_char(c)?,
                '\0'..' ' | '\u{fffe}' | '\u{ffff}' => f.write_char('\u{fffd}')?,
                _ => f.write_char(c)?,
            }
        }
        Ok(())
    }
}

/// Replaces each `var(--name)` in `css` with its value from the first rule, which defines the
/// palette, and drops that rule. Many viewers do not support variables.
fn resolve_variables(css: &str) -> String {
    let (palette, mut rest) = css.split_once('}').unwrap_or(("", css));
    let lines = palette.split_once('{').map_or("", |cut| cut.1).split(';');
    let values: Vec<(&str, &str)> = lines.filter_map(|line| line.split_once(':')).collect();
    let mut out = String::with_capacity(css.len());
    while let Some(at) = rest.as_bytes().windows(4).position(|four| four == b"var(") {
        let (name, after) = rest[at + 4..].split_once(')').unwrap_or_default();
        let value = values.iter().find(|(known, _)| known.trim() == name);
        out.push_str(&rest[..at]);
        out.push_str(value.map_or("currentColor", |(_, value)| value.trim()));
        rest = after;
    }
    out.push_str(rest);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    const CSS: &str = include_str!("../../../static/drawing.css");

    #[test]
    fn variables_become_their_values() {
        let css = "/* a */ :root { --ink: #123; --mono: \"A B\", serif; }\
                   .x { fill: var(--ink); } .y { font: 1px var(--mono); }";
        assert_eq!(resolve_variables(css), ".x { fill: #123; } .y { font: 1px \"A B\", serif; }");
        assert_eq!(resolve_variables(""), "");
    }

    /// Drawings use only colors from the palette. A color defined only by the page would be lost in
    /// every exported picture.
    #[test]
    fn every_color_of_the_drawings_is_in_the_palette() {
        let palette = CSS.split_once('}').expect("a palette").0;
        for part in CSS.split("var(").skip(1) {
            let Some((name, _)) = part.split_once(')') else { continue };
            let known = name.is_empty() || palette.contains(&format!("{name}:"));
            assert!(known, "static/drawing.css uses {name}, which is not in its first block");
        }
        for unknown in ["color-mix", "@media", "light-dark", "&"] {
            assert!(
                !CSS.contains(unknown),
                "static/drawing.css uses {unknown}, which few viewers do"
            );
        }
    }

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
        let scene = Scene { shapes: vec![Shape::Group(lost)], ..Scene::default() };
        let text = svg(&scene, Sheet::Diagram, CSS);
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
        let mut scene = Scene { width: 10.04, height: 5.0, ..Scene::default() };
        scene.label = "<&\">\u{1}".to_string();
        scene.shapes = vec![
            Shape::text(Point::new(-0.04, 1.26), Anchor::Middle, "</text>", "a\"b"),
            Shape::path("M0 0", "hit"),
        ];
        let text = svg(&scene, Sheet::Stage, "");
        assert!(text.contains("<title>&lt;&amp;&quot;&gt;\u{fffd}</title>"), "{text}");
        let shown = "<text x=\"0\" y=\"1.3\" text-anchor=\"middle\" class=\"a&quot;b\">\
                     &lt;/text&gt;</text>";
        assert!(text.contains(shown), "{text}");
        assert!(text.contains("width=\"10\" height=\"5\" viewBox=\"0 0 10 5\""), "{text}");
        assert!(!text.contains("hit"), "{text}");
    }
}
