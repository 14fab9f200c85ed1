//! An SVG element with its attributes, and its text as XML. Every drawing passes through this type:
//! files and static pages print it, and the page writes it to the DOM.

use super::path::format_length;
use crate::shapes::{Anchor, Dial, DragHandle, Point, Shape, Target, Track};
use lesson::draw::Color;
use std::borrow::Cow;
use std::fmt::{self, Write};

/// The value of an attribute. It is formatted only if it has to be written.
#[derive(Clone, Debug, PartialEq)]
pub enum Value<'s> {
    /// The element does not have the attribute.
    Absent,
    /// A length, which is written with at most one decimal.
    Length(f64),
    /// A keyword or a list of CSS classes.
    Word(&'s str),
    /// Any text, not yet escaped.
    Text(Cow<'s, str>),
    /// A color, which is written as its CSS variable.
    Color(Color),
    /// A transform that moves the origin to this point.
    Translate(Point),
    /// The item that a click selects.
    Target(Target),
    /// The handle that a drag moves.
    DragHandle(DragHandle),
}

impl Value<'_> {
    /// Returns the value as text, or `None` if the attribute is absent.
    pub fn text(&self) -> Option<Cow<'_, str>> {
        Some(match self {
            Value::Absent => return None,
            Value::Length(length) => format_length(*length).into(),
            Value::Word(word) => Cow::Borrowed(*word),
            Value::Text(text) => Cow::Borrowed(&**text),
            Value::Color(color) => ["var(", color.css_variable(), ")"].concat().into(),
            Value::Translate(at) => {
                ["translate(", &format_length(at.x), " ", &format_length(at.y), ")"].concat().into()
            }
            Value::Target(target) => encode_target(*target).into(),
            Value::DragHandle(grip) => encode_grip(*grip).into(),
        })
    }
}

/// Encodes a target for the `data-target` attribute.
fn encode_target(target: Target) -> String {
    match target {
        Target::Node(node) => format!("n{}", node.0),
        Target::Event(event) => format!("e{event}"),
        Target::Message(message) => format!("l{message}"),
    }
}

/// Encodes a handle for the `data-grip` attribute.
fn encode_grip(grip: DragHandle) -> String {
    match grip {
        DragHandle::Arrowhead(message) => format!("h{message}"),
        DragHandle::CutPoint(node) => format!("c{}", node.0),
        DragHandle::WholeCut => "c".to_string(),
        DragHandle::Playhead => "p".to_string(),
    }
}

/// An SVG element without its child elements. All shapes of one kind have the same attributes in
/// the same order, so that two of them can be compared attribute by attribute.
#[derive(Clone, Debug, PartialEq)]
pub struct Element<'s> {
    /// Its tag name.
    pub tag: &'static str,
    /// Its attributes, including the absent ones.
    pub attributes: Vec<(&'static str, Value<'s>)>,
    /// The content of a `<text>`, not yet escaped.
    pub text: Option<&'s str>,
}

impl<'s> Element<'s> {
    /// Creates an element without attributes.
    pub fn new(tag: &'static str) -> Element<'s> {
        Element { tag, attributes: Vec::with_capacity(10), text: None }
    }

    /// Adds an attribute.
    pub fn with(mut self, name: &'static str, value: Value<'s>) -> Element<'s> {
        self.attributes.push((name, value));
        self
    }

    /// Adds attributes that are lengths.
    pub fn with_lengths(mut self, lengths: &[(&'static str, f64)]) -> Element<'s> {
        self.attributes.extend(lengths.iter().map(|(name, it)| (*name, Value::Length(*it))));
        self
    }

    /// Converts a shape of a diagram, chart or ring to its geometry and classes. A group gets only
    /// its classes.
    pub fn of(shape: &'s Shape) -> Element<'s> {
        let (element, class) = match shape {
            Shape::Line { from, to, class } => {
                let ends = [("x1", from.x), ("y1", from.y), ("x2", to.x), ("y2", to.y)];
                (Element::new("line").with_lengths(&ends), class)
            }
            Shape::Path { d, class } => (Element::path(d.into()), class),
            Shape::Circle { at, r, class } => (Element::circle(*at, *r), class),
            Shape::Rect { at, width, height, r, class } => {
                let lengths =
                    [("x", at.x), ("y", at.y), ("width", *width), ("height", *height), ("rx", *r)];
                (Element::new("rect").with_lengths(&lengths), class)
            }
            Shape::Text { at, anchor, text, class } => {
                let placed = Element::new("text").with_lengths(&[("x", at.x), ("y", at.y)]);
                let anchored = placed.with("text-anchor", Value::Word(anchor_word(*anchor)));
                (Element { text: Some(text), ..anchored }, class)
            }
            Shape::Dial(dial) => return Element::dial(dial),
            Shape::Group(group) => (Element::new("g"), &group.class),
        };
        element.with("class", Value::Word(class))
    }

    fn path(d: Cow<'s, str>) -> Element<'s> {
        Element::new("path").with("d", Value::Text(d))
    }

    fn circle(at: Point, r: f64) -> Element<'s> {
        Element::new("circle").with_lengths(&[("cx", at.x), ("cy", at.y), ("r", r)])
    }

    /// A countdown along an arc or a straight line. During playback, the page animates it by
    /// updating `stroke-dashoffset`.
    fn dial(dial: &'s Dial) -> Element<'s> {
        let (x, y, length) =
            (format_length(dial.at.x), format_length(dial.at.y), format_length(dial.length()));
        let (track, transform) = match dial.track {
            Track::Circle => {
                let from_top = Value::Text(format!("rotate(-90 {x} {y})").into());
                (Element::circle(dial.at, dial.r), from_top)
            }
            Track::Line => (Element::path(format!("M{x} {y}h{length}").into()), Value::Absent),
        };
        track
            .with("class", Value::Word(&dial.class))
            .with("transform", transform)
            .with("stroke-dasharray", Value::Text(format!("{length} {length}").into()))
            .with("stroke-dashoffset", Value::Length(dial.elapsed_length(dial.now)))
    }

    /// Returns the start tag, for an element whose children follow.
    pub(crate) fn start_tag(&self) -> String {
        format!("<{}{}>", self.tag, Attributes(&self.attributes))
    }
}

/// Prints the complete element.
impl fmt::Display for Element<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (tag, attributes) = (self.tag, Attributes(&self.attributes));
        match self.text {
            Some(text) => write!(f, "<{tag}{attributes}>{}</{tag}>", Escaped(text)),
            None => write!(f, "<{tag}{attributes}/>"),
        }
    }
}

/// Prints the attributes that are present, each after a space.
struct Attributes<'s>(&'s [(&'static str, Value<'s>)]);

impl fmt::Display for Attributes<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| match value.text() {
            Some(text) => write!(f, " {name}=\"{}\"", Escaped(&text)),
            None => Ok(()),
        })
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
