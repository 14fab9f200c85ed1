//! `Item`, a group of shapes in a scene that is animated, clicked and checked for overlaps as a
//! unit. Its key identifies it from one moment to the next.

use super::geometry::Rect;
use super::shape::Shape;
use sim::NodeId;

/// The node or message that a click on an item selects.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A node. Exactly one top-level item stands for each node.
    Node(NodeId),
    /// A further item that belongs to a node, such as the phone in front of a server.
    PartOf(NodeId),
    /// A message, by its index in the trace.
    Message(u32),
}

/// A group of shapes with a stable key. All coordinates are those of the scene.
///
/// When two consecutive scenes have an item with the same key, the animation matches its shapes by
/// their index and its children by their key. Items without a match fade in or out. So make
/// anything that appears or disappears a child item, and change an item's key when it starts to
/// represent something else.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// Identifies the item among its siblings.
    pub key: String,
    /// The box that contains its text and its children.
    pub bounds: Rect,
    /// Its own shapes, back to front.
    pub shapes: Vec<Shape>,
    /// Items drawn on top of its shapes.
    pub children: Vec<Item>,
    /// The node or message that it stands for.
    pub click_target: Option<Subject>,
    /// Whether it may lie under other items, as a highlight or a track does.
    pub is_backdrop: bool,
    /// From 0 (invisible) to 1.
    pub opacity: f64,
}

impl Item {
    /// Creates an empty item.
    pub fn new(key: impl Into<String>, bounds: Rect) -> Item {
        Item {
            key: key.into(),
            bounds,
            shapes: Vec::new(),
            children: Vec::new(),
            click_target: None,
            is_backdrop: false,
            opacity: 1.0,
        }
    }

    /// Creates an item that is just one line of text.
    ///
    /// # Panics
    /// If `shape` is not text.
    pub fn of_text(key: impl Into<String>, shape: Shape) -> Item {
        Item::new(key, shape.as_text().expect("a text shape").bounds()).shape(shape)
    }

    /// Adds a shape on top.
    pub fn shape(mut self, shape: Shape) -> Item {
        self.shapes.push(shape);
        self
    }

    /// Adds shapes on top.
    pub fn shapes(mut self, shapes: impl IntoIterator<Item = Shape>) -> Item {
        self.shapes.extend(shapes);
        self
    }

    /// Adds a child on top.
    pub fn child(mut self, child: Item) -> Item {
        self.children.push(child);
        self
    }

    /// Adds children on top.
    pub fn children(mut self, children: impl IntoIterator<Item = Item>) -> Item {
        self.children.extend(children);
        self
    }

    /// Makes this the item that stands for `node`.
    pub fn node(self, node: NodeId) -> Item {
        Item { click_target: Some(Subject::Node(node)), ..self }
    }

    /// Makes a click on this item select `node`. The node's main item is a different one.
    pub fn with_click_node(self, node: NodeId) -> Item {
        Item { click_target: Some(Subject::PartOf(node)), ..self }
    }

    /// Allows other items to lie on top of this one.
    pub fn into_backdrop(self) -> Item {
        Item { is_backdrop: true, ..self }
    }

    /// Returns the text of this item and of all its descendants.
    pub fn texts(&self) -> Vec<&super::Text> {
        let own = self.shapes.iter().filter_map(Shape::as_text);
        own.chain(self.children.iter().flat_map(Item::texts)).collect()
    }
}

impl Item {
    /// The key of the child that holds an item's source code. Its text is monospaced, and
    /// translators skip it.
    pub const SOURCE_CODE_ITEM_KEY: &str = "source-code";
}
