//! Updates the SVG elements of a drawing, such as a scene or the diagram, to match its new parts.
//!
//! A diagram may have thousands of shapes, and a step or a frame changes only a few. So each shape
//! keeps its element, and only the attributes that differ are written. That is several times
//! cheaper than building and comparing Yew's virtual DOM.

use crate::widgets::dom;
use crate::widgets::player::{Animation, Mover};
use std::borrow::Cow;
use view::Shape;
use view::diff::{Key, Origin, origins};
use view::svg::element::{self as svg, Value};
use web_sys::Element;

/// A part of a drawing that has its own SVG element.
pub trait Drawn: Clone + PartialEq {
    /// Settings that are the same for the whole drawing.
    type Options: Copy;

    /// Returns its identity. Parts with equal keys must have the same tag and attribute names.
    fn key(&self) -> Key<'_>;

    fn markup(&self, options: Self::Options) -> Markup<'_, Self>;
}

/// The element of a part, and its content.
pub struct Markup<'s, T: Clone> {
    pub element: svg::Element<'s>,
    /// The `<title>` of a group, which is its tooltip and its accessible name. Text that is drawn
    /// inside the group is not part of that name.
    pub title: Option<&'s str>,
    pub children: Cow<'s, [T]>,
}

impl<'s, T: Clone> Markup<'s, T> {
    pub fn leaf(element: svg::Element<'s>) -> Self {
        Markup { element, title: None, children: Cow::Borrowed(&[]) }
    }

    /// Creates a leaf that screen readers skip. Without its position, drawn text means little.
    pub fn unspoken(mut element: svg::Element<'s>) -> Self {
        if element.text.is_some() {
            element = element.with("aria-hidden", Value::Word("true"));
        }
        Markup::leaf(element)
    }
}

/// The DOM elements of one part: its own, its `<title>`, and those of its children.
pub struct Node {
    element: Element,
    title: Option<Element>,
    children: Vec<Node>,
}

/// Updates `nodes`, which show the parts in `old`, to show those in `new`. The nodes' elements
/// must be the last children of `parent`.
pub fn sync<T: Drawn>(
    parent: &Element,
    nodes: &mut Vec<Node>,
    old: &[T],
    new: &[T],
    options: T::Options,
) {
    let origins = origins(old, new, T::key);
    let mut unused: Vec<Option<Node>> = nodes.drain(..).map(Some).collect();
    // Go backward. An element is inserted before its next sibling, so that sibling must already be
    // in place.
    for (part, origin) in new.iter().zip(origins).rev() {
        let node = match origin {
            Origin::New => Node::new(part, options),
            Origin::Kept(index) | Origin::Moved(index) => {
                let mut node = unused[index].take().expect("an old part is matched once");
                if old[index] != *part {
                    node.write(Some(&old[index].markup(options)), &part.markup(options), options);
                }
                node
            }
        };
        if !matches!(origin, Origin::Kept(_)) {
            let _ = parent.insert_before(&node.element, nodes.last().map(|next| &*next.element));
        }
        nodes.push(node);
    }
    nodes.reverse();
    unused.into_iter().flatten().for_each(|node| node.element.remove());
}

/// Adds the animated elements among `nodes` to `movers`. `shapes` holds the shape of each node.
pub fn collect_movers(nodes: &[Node], shapes: &[Shape], movers: &mut Vec<Mover>) {
    let is_trail = |shape: &Shape| matches!(shape, Shape::Line { class, .. } if class == "trail");
    for (node, shape) in nodes.iter().zip(shapes) {
        match shape {
            Shape::Group(group) => {
                if let Some(motion) = group.motion {
                    let trail = group.shapes.iter().position(is_trail);
                    let trail = trail.map(|index| node.children[index].element.clone());
                    movers.push(Mover::new(node.element.clone(), Animation::Motion(motion, trail)));
                }
                collect_movers(&node.children, &group.shapes, movers);
            }
            Shape::Dial(dial) => {
                movers.push(Mover::new(node.element.clone(), Animation::Dial(dial.clone())));
            }
            _ => {}
        }
    }
}

impl Node {
    fn new<T: Drawn>(part: &T, options: T::Options) -> Node {
        let markup = part.markup(options);
        let element = dom::create(markup.element.tag);
        let mut node = Node { element, title: None, children: Vec::new() };
        node.write(None, &markup, options);
        node
    }

    /// Writes the differences between two parts of one kind, or all of `new` if there is no `old`.
    fn write<T: Drawn>(&mut self, old: Option<&Markup<T>>, new: &Markup<T>, options: T::Options) {
        self.write_element(old.map(|old| &old.element), &new.element);
        if new.title != old.and_then(|old| old.title) {
            self.set_title(new.title);
        }
        let children = old.map_or(&[][..], |old| &old.children);
        if *children != *new.children {
            sync(&self.element, &mut self.children, children, &new.children, options);
        }
    }

    fn write_element(&self, old: Option<&svg::Element>, new: &svg::Element) {
        for (index, (name, value)) in new.attributes.iter().enumerate() {
            if !looks_same(value, old.map_or(&Value::Absent, |old| &old.attributes[index].1)) {
                set(&self.element, name, value);
            }
        }
        if new.text != old.and_then(|old| old.text) {
            dom::set_content(&self.element, new.text);
        }
    }

    fn set_title(&mut self, text: Option<&str>) {
        if text.is_none() {
            return self.title.take().iter().for_each(Element::remove);
        }
        let title = self.title.get_or_insert_with(|| {
            let title = dom::create("title");
            let _ = self.element.prepend_with_node_1(&title);
            title
        });
        dom::set_content(title, text);
    }
}

/// Whether two values are written alike. Writing a value again would make the browser repaint.
fn looks_same(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Length(one), Value::Length(other)) if one != other => {
            dom::rounded(*one) == dom::rounded(*other)
        }
        _ => one == other,
    }
}

fn set(element: &Element, name: &'static str, value: &Value) {
    match value {
        Value::Length(length) => dom::set_length(element, name, *length),
        Value::Word(word) => dom::set_word(element, name, word),
        _ => match value.text() {
            Some(text) => dom::set_text(element, name, &text),
            None => drop(element.remove_attribute(name)),
        },
    }
}
