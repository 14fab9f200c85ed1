//! Updates the SVG elements of a drawing, such as the diagram, to match a new list of shapes.
//!
//! A diagram may have thousands of shapes, and stepping to the next event changes only a few. So
//! each shape keeps its element, and only the attributes that differ are written.

use crate::widgets::dom;
use crate::widgets::markup::{InputMode, Markup, Value};
use crate::widgets::player::{Animation, Mover};
use patternscope::view::Shape;
use patternscope::view::diff::{Origin, origins};
use web_sys::Element;

/// The DOM elements of one shape: its own, its `<title>`, and those of its children.
pub struct Node {
    element: Element,
    title: Option<Element>,
    children: Vec<Node>,
}

/// Updates `nodes`, which show the shapes in `old`, to show those in `new`. The nodes' elements
/// must be the last children of `parent`.
pub fn sync(
    parent: &Element,
    nodes: &mut Vec<Node>,
    old: &[Shape],
    new: &[Shape],
    input_mode: InputMode,
) {
    let origins = origins(old, new);
    let mut unused: Vec<Option<Node>> = nodes.drain(..).map(Some).collect();
    // Go backward. An element is inserted before its next sibling, so that sibling must already be
    // in place.
    for (shape, origin) in new.iter().zip(origins).rev() {
        let node = match origin {
            Origin::New => Node::new(shape, input_mode),
            Origin::Kept(index) | Origin::Moved(index) => {
                let mut node = unused[index].take().expect("an old shape is matched once");
                if old[index] != *shape {
                    node.write(
                        Some(&Markup::of(&old[index], input_mode)),
                        &Markup::of(shape, input_mode),
                        input_mode,
                    );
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
    fn new(shape: &Shape, input_mode: InputMode) -> Node {
        let markup = Markup::of(shape, input_mode);
        let mut node = Node { element: dom::create(markup.tag), title: None, children: Vec::new() };
        node.write(None, &markup, input_mode);
        node
    }

    /// Writes the differences between two shapes of one kind, or all of `new` if there is no `old`.
    fn write(&mut self, old: Option<&Markup>, new: &Markup, input_mode: InputMode) {
        for (index, (name, value)) in new.attributes.iter().enumerate() {
            if value != old.map_or(&Value::Absent, |old| &old.attributes[index].1) {
                set(&self.element, name, value);
            }
        }
        if new.text != old.and_then(|old| old.text) {
            dom::set_content(&self.element, new.text);
        }
        if new.title != old.and_then(|old| old.title) {
            self.set_title(new.title);
        }
        let children = old.map_or(&[][..], |old| old.children);
        if children != new.children {
            sync(&self.element, &mut self.children, children, new.children, input_mode);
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
