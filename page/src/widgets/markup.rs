//! Converts a shape into the tag and attributes of an SVG element. The diagram, the charts and the
//! ring of cards use this. Nodes get a `tabindex`, so that the Tab key reaches them.
//!
//! A group of shapes becomes a `<g>` element. Its `data-target` attribute says what a click
//! selects, and its `data-grip` attribute says what a drag moves.
//! [`gesture`](crate::widgets::gesture) reads both.

use crate::widgets::gesture::{encode_grip, encode_target};
use patternscope::view::svg::anchor_word;
use patternscope::view::{Dial, Grip, Group, Point, Shape, Target, Track, number};
use std::borrow::Cow;

/// The value of an attribute. It is formatted only if it has to be written.
#[derive(PartialEq)]
pub enum Value<'s> {
    Absent,
    Length(f64),
    /// A keyword or a list of CSS classes.
    Word(&'s str),
    Text(Cow<'s, str>),
    Translate(Point),
    Target(Target),
    Grip(Grip),
}

impl Value<'_> {
    /// Returns the value as text, or `None` if the attribute is absent.
    pub fn text(&self) -> Option<Cow<'_, str>> {
        Some(match self {
            Value::Absent => return None,
            Value::Length(length) => number(*length).into(),
            Value::Word(word) => Cow::Borrowed(*word),
            Value::Text(text) => Cow::Borrowed(&**text),
            Value::Translate(at) => {
                ["translate(", &number(at.x), " ", &number(at.y), ")"].concat().into()
            }
            Value::Target(target) => encode_target(*target).into(),
            Value::Grip(grip) => encode_grip(*grip).into(),
        })
    }
}

/// The way in which the nodes and messages of a drawing can be selected.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum InputMode {
    Pointer,
    PointerAndKeyboard,
}

type Attributes<'s> = Vec<(&'static str, Value<'s>)>;

/// An SVG element. All shapes of one kind have the same attributes in the same order.
pub struct Markup<'s> {
    pub tag: &'static str,
    pub attributes: Attributes<'s>,
    /// The content of a `<text>`.
    pub text: Option<&'s str>,
    /// The `<title>` of a group, which is its tooltip and its accessible name. Text that is drawn
    /// inside the group is not part of that name.
    pub title: Option<&'s str>,
    pub children: &'s [Shape],
}

impl<'s> Markup<'s> {
    pub fn of(shape: &'s Shape, input_mode: InputMode) -> Markup<'s> {
        match shape {
            Shape::Line { from, to, class } => {
                let ends = [("x1", from.x), ("y1", from.y), ("x2", to.x), ("y2", to.y)];
                Markup::new("line", class, &ends)
            }
            Shape::Path { d, class } => {
                Markup::new("path", class, &[]).with("d", Value::Text(d.into()))
            }
            Shape::Circle { at, r, class } => {
                Markup::new("circle", class, &[("cx", at.x), ("cy", at.y), ("r", *r)])
            }
            Shape::Rect { at, width, height, r, class } => {
                let lengths =
                    [("x", at.x), ("y", at.y), ("width", *width), ("height", *height), ("rx", *r)];
                Markup::new("rect", class, &lengths)
            }
            Shape::Text { at, anchor, text, class } => {
                let placed = Markup::new("text", class, &[("x", at.x), ("y", at.y)]);
                let anchored = placed.with("text-anchor", Value::Word(anchor_word(*anchor)));
                Markup { text: Some(text), ..anchored }
            }
            Shape::Dial(dial) => Markup::dial(dial),
            Shape::Group(group) => Markup::group(group, input_mode),
        }
    }

    fn new(tag: &'static str, class: &'s str, lengths: &[(&'static str, f64)]) -> Markup<'s> {
        let mut attributes = Vec::with_capacity(8);
        attributes.push(("class", Value::Word(class)));
        attributes.extend(lengths.iter().map(|(name, length)| (*name, Value::Length(*length))));
        Markup { tag, attributes, text: None, title: None, children: &[] }
    }

    fn with(mut self, name: &'static str, value: Value<'s>) -> Markup<'s> {
        self.attributes.push((name, value));
        self
    }

    fn group(group: &'s Group, input_mode: InputMode) -> Markup<'s> {
        let is_placed = group.motion.is_some() || group.at != Point::default();
        // A node without a label, as in a large cluster, is not a tab stop. The N key still cycles
        // through all nodes.
        let is_named = group.label.is_some()
            && matches!(group.target, Some(Target::Node(_) | Target::Letter(_)));
        let is_button = input_mode == InputMode::PointerAndKeyboard && is_named;
        let for_button = |word| if is_button { Value::Word(word) } else { Value::Absent };
        let markup = Markup::new("g", &group.class, &[])
            .with("transform", if is_placed { Value::Translate(group.at) } else { Value::Absent })
            .with("data-motion", group.motion.map_or(Value::Absent, |_| Value::Word("")))
            .with("data-target", group.target.map_or(Value::Absent, Value::Target))
            .with("data-grip", group.grip.map_or(Value::Absent, Value::Grip))
            .with("role", for_button("button"))
            .with("tabindex", for_button("0"));
        Markup { title: group.label.as_deref(), children: &group.shapes, ..markup }
    }

    /// A countdown along an arc or a straight line. During playback, `Player` animates it by
    /// updating `stroke-dashoffset`.
    fn dial(dial: &'s Dial) -> Markup<'s> {
        let (x, y, length) = (number(dial.at.x), number(dial.at.y), number(dial.length()));
        let track = match dial.track {
            Track::Circle => {
                let lengths = [("cx", dial.at.x), ("cy", dial.at.y), ("r", dial.r)];
                Markup::new("circle", &dial.class, &lengths)
                    .with("transform", Value::Text(format!("rotate(-90 {x} {y})").into()))
            }
            Track::Line => Markup::new("path", &dial.class, &[])
                .with("d", Value::Text(format!("M{x} {y}h{length}").into())),
        };
        track
            .with("data-motion", Value::Word(""))
            .with("stroke-dasharray", Value::Text(format!("{length} {length}").into()))
            .with("stroke-dashoffset", Value::Length(dial.elapsed_length(dial.now)))
    }
}
