//! A scene as an SVG file that stands alone: the same picture in any viewer, light, unmoving.
//!
//! ```text
//! <svg …><title>label</title><g class="diagram">
//!   <rect class="paper" fill="#fffefb"/>shapes, each with its colours</g></svg>
//! ```
//!
//! Style sheets, `paint-order` and fonts that are not the first of their list are unknown to half
//! of the programs that open such a file: all is said by attributes, and what lies around a text
//! is a text of its own below it.

mod cascade;
pub(super) mod path;
pub mod raster;

use crate::view::shapes::{Anchor, Group, Point, Scene, Shape, Track};
use cascade::Dresser;
use path::number;
use std::fmt::{self, Write};

/// Which drawing a scene is: the class under which `static/drawing.css` knows it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The stage.
    Stage,
    /// The space-time diagram.
    Diagram,
}

impl Sheet {
    /// Its name, which is its class.
    pub fn word(self) -> &'static str {
        match self {
            Sheet::Stage => "stage",
            Sheet::Diagram => "diagram",
        }
    }
}

/// `scene` as the text of an SVG file, dressed by `css`: the text of `static/drawing.css`.
pub fn svg(scene: &Scene, sheet: Sheet, css: &str) -> String {
    let (width, height) = (Number(scene.width), Number(scene.height));
    let css = resolved(css);
    let mut pen = Pen { dresser: Dresser::new(&css), out: String::new() };
    let root = pen.dresser.meet(None, "svg", "drawing");
    let ground = pen.dresser.meet(Some(root), "g", sheet.word());
    let paper = pen.dresser.meet(Some(ground), "rect", "paper");
    let [root, worn, paper] = [root, ground, paper].map(|at| Worn(&pen.dresser.look(at).says));
    // Writing to a String cannot fail.
    let _ = write!(
        pen.out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" width=\"{width}\" \
         height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\"{root}>\n\
         <title>{}</title>\n<g class=\"{}\"{worn}>\n\
         <rect class=\"paper\" width=\"{width}\" height=\"{height}\"{paper}/>\n",
        Escaped(&scene.label),
        sheet.word(),
    );
    scene.shapes.iter().for_each(|shape| pen.draw(shape, ground));
    pen.out.push_str("</g>\n</svg>\n");
    pen.out
}

/// Writes elements, each in its dress.
struct Pen<'c> {
    dresser: Dresser<'c>,
    out: String,
}

impl Pen<'_> {
    /// `shape` in the group `around`.
    fn draw(&mut self, shape: &Shape, around: usize) {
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
        let met = self.dresser.meet(Some(around), name, class);
        let (look, out) = (self.dresser.look(met), &mut self.out);
        // What is only there to be pointed at is not drawn either.
        if look.gone || class == "hit" {
            return;
        }
        let (worn, class) = (Worn(&look.says), Escaped(class));
        let _ = match shape {
            Shape::Line { from, to, .. } => {
                let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(Number);
                writeln!(
                    out,
                    "<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" \
                     class=\"{class}\"{worn}/>"
                )
            }
            Shape::Path { d, .. } => {
                writeln!(out, "<path d=\"{}\" class=\"{class}\"{worn}/>", Escaped(d))
            }
            Shape::Circle { at, r, .. } => {
                let [x, y, r] = [at.x, at.y, *r].map(Number);
                writeln!(out, "<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\" class=\"{class}\"{worn}/>")
            }
            Shape::Rect { at, width, height, r, .. } => {
                let [x, y, width, height, r] = [at.x, at.y, *width, *height, *r].map(Number);
                writeln!(
                    out,
                    "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{r}\" \
                     class=\"{class}\"{worn}/>"
                )
            }
            Shape::Text { at, anchor, text, .. } => {
                let ([x, y], text) = ([at.x, at.y].map(Number), Escaped(text));
                let place = format!("x=\"{x}\" y=\"{y}\" text-anchor=\"{}\"", anchor_word(*anchor));
                if let Some(halo) = &look.halo {
                    let halo = Worn(halo);
                    let _ = writeln!(out, "<text {place} aria-hidden=\"true\"{halo}>{text}</text>");
                }
                writeln!(out, "<text {place} class=\"{class}\"{worn}>{text}</text>")
            }
            Shape::Dial(dial) if dial.track == Track::Line => {
                let [x, y, length, gone] =
                    [dial.at.x, dial.at.y, dial.length(), dial.gone(dial.now)].map(Number);
                writeln!(
                    out,
                    "<path d=\"M{x} {y}h{length}\" class=\"{class}\" \
                     stroke-dasharray=\"{length} {length}\" stroke-dashoffset=\"{gone}\"{worn}/>"
                )
            }
            Shape::Dial(dial) => {
                let [x, y, r, length, gone] =
                    [dial.at.x, dial.at.y, dial.r, dial.length(), dial.gone(dial.now)].map(Number);
                writeln!(
                    out,
                    "<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\" class=\"{class}\" \
                     transform=\"rotate(-90 {x} {y})\" stroke-dasharray=\"{length} {length}\" \
                     stroke-dashoffset=\"{gone}\"{worn}/>"
                )
            }
            Shape::Group(group) => {
                open(group, worn, out);
                group.shapes.iter().for_each(|shape| self.draw(shape, met));
                writeln!(self.out, "</g>")
            }
        };
    }
}

fn open(group: &Group, worn: Worn, out: &mut String) {
    let _ = write!(out, "<g class=\"{}\"{worn}", Escaped(&group.class));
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

/// What a look says, as attributes.
struct Worn<'l>(&'l [(&'static str, String)]);

impl fmt::Display for Worn<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| write!(f, " {name}=\"{}\"", Escaped(value)))
    }
}

/// Where a text is anchored, as SVG says it.
pub fn anchor_word(anchor: Anchor) -> &'static str {
    match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    }
}

/// A length to a tenth.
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
                // Content must not contain `]]>`, not even across two pieces of text.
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

/// `css` with every `var(--name)` replaced by what its first block says, and without that block:
/// many viewers know no variables.
fn resolved(css: &str) -> String {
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
        assert_eq!(resolved(css), ".x { fill: #123; } .y { font: 1px \"A B\", serif; }");
        assert_eq!(resolved(""), "");
    }

    /// What is drawn is dressed from the palette alone: a colour that only the page knows would be
    /// lost in every picture that is saved.
    #[test]
    fn every_colour_of_the_drawings_is_in_the_palette() {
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

    /// What a person sees of a text is the same where nothing is known of style sheets.
    #[test]
    fn a_picture_is_dressed_by_attributes_alone() {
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
    fn words_of_a_link_stay_words() {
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
