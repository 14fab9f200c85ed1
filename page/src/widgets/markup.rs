//! Makes the shapes of the diagram, the charts and the ring of cards interactive. Nodes get a
//! `tabindex`, so that the Tab key reaches them.
//!
//! A group of shapes becomes a `<g>` element. Its `data-target` attribute says what a click
//! selects, and its `data-grip` attribute says what a drag moves.
//! [`gesture`](crate::widgets::gesture) reads both.

use crate::widgets::patch::{Drawn, Markup};
use view::diff::{Key, key};
use view::svg::element::{Element, Value};
use view::{Group, Point, Shape, Target};

/// The way in which the nodes and messages of a drawing can be selected.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum InputMode {
    Pointer,
    PointerAndKeyboard,
}

impl Drawn for Shape {
    type Options = InputMode;

    fn key(&self) -> Key<'_> {
        key(self)
    }

    fn markup(&self, input_mode: InputMode) -> Markup<'_, Shape> {
        let element = Element::of(self);
        match self {
            Shape::Dial(_) => Markup::leaf(element.with("data-motion", Value::Word(""))),
            Shape::Group(group) => Markup {
                element: interactive(element, group, input_mode),
                title: group.label.as_deref(),
                children: group.shapes.as_slice().into(),
            },
            _ if input_mode == InputMode::PointerAndKeyboard => Markup::unspoken(element),
            _ => Markup::leaf(element),
        }
    }
}

fn interactive<'s>(element: Element<'s>, group: &Group, input_mode: InputMode) -> Element<'s> {
    let is_placed = group.motion.is_some() || group.at != Point::default();
    // A node without a label, as in a large cluster, is not a tab stop. The N key still cycles
    // through all nodes.
    let is_named =
        group.label.is_some() && matches!(group.target, Some(Target::Node(_) | Target::Message(_)));
    let is_button = input_mode == InputMode::PointerAndKeyboard && is_named;
    let for_button = |word| if is_button { Value::Word(word) } else { Value::Absent };
    element
        .with("transform", if is_placed { Value::Translate(group.at) } else { Value::Absent })
        .with("data-motion", group.motion.map_or(Value::Absent, |_| Value::Word("")))
        .with("data-target", group.target.map_or(Value::Absent, Value::Target))
        .with("data-grip", group.drag_handle.map_or(Value::Absent, Value::DragHandle))
        .with("role", for_button("button"))
        .with("tabindex", for_button("0"))
}
