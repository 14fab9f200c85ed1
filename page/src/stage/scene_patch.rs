//! Presents a scene to the DOM patcher in `page/src/widgets/patch.rs`. Nodes and messages get a
//! selection outline, the halo. Both can be reached with Tab. An item that is fading out takes no
//! input. Drawn text is hidden from screen readers, which get the scene's summary instead.

use crate::widgets::patch::{Drawn, Markup, Node, sync};
use lesson::draw::{Capsule, Geometry, Item, Rect, Scene, Shape, Subject};
use view::Target;
use view::diff::Key;
use view::stage::{ItemFate, element, group_element};
use view::svg::element::{Element, Value};
use yew::{Html, NodeRef, html};

/// Minimum width and height of the area in which an item can be clicked.
const HALO_MIN: f64 = 32.0;

/// The classes of a connection's handle. Its halo follows its line.
pub const WIRE_CLASS: &str = "acts wire";

/// The item that a handle belongs to.
#[derive(Clone, PartialEq)]
pub enum Handled {
    /// A node or a message, which a click selects.
    Target(Target),
    /// The item with this key, on which a click acts. It takes precedence.
    Key(String),
    /// Like `Key`, for an item that acts like an earlier one. Tab and screen readers skip it.
    Repeat(String),
    /// A child of the top-level item with the first key, on which a click acts. It is no tab stop,
    /// because its parent is one.
    PartOf(String, String),
}

/// The CSS classes and the tooltip of an item that the user can click.
#[derive(Clone, PartialEq)]
pub struct Handle {
    pub of: Handled,
    /// Its CSS classes: its kind, its status, and whether it is selected or pointed at.
    pub class: String,
    /// Its tooltip, which is also its name for a screen reader.
    pub label: String,
}

/// The three layers of a scene, back to front: backdrops and message trails, other items, and
/// messages.
#[derive(Default)]
pub struct Layers([Layer; 3]);

/// A `<g>` element, and the items and handles that are currently drawn in it.
#[derive(Default)]
struct Layer {
    root: NodeRef,
    nodes: Vec<Node>,
    items: Vec<Item>,
    fates: Vec<ItemFate>,
    handles: Vec<Handle>,
}

impl Layers {
    /// The empty layers, which `draw` fills.
    pub fn view(&self) -> Html {
        self.0.iter().map(|layer| html! { <g ref={layer.root.clone()} /> }).collect()
    }

    /// Updates the DOM to match `scene`, which is `target` or a frame of the transition to it.
    pub fn draw(&mut self, scene: &Scene, target: &Scene, handles: &[Handle]) {
        let parts = |draw: fn(&Capsule) -> Item| -> Vec<(Item, ItemFate)> {
            scene
                .visible_capsules()
                .map(|it| (draw(it), ItemFate::of_message(it, target)))
                .collect()
        };
        let (trails, messages) = (parts(Capsule::trail_item), parts(Capsule::to_item));
        let items = scene.items.iter().map(|item| (item, ItemFate::of(item, &target.items)));
        let (mut backdrops, foreground): (Vec<_>, Vec<_>) =
            items.partition(|(item, _)| item.is_backdrop);
        backdrops.extend(trails.iter().map(|(item, fate)| (item, fate.clone())));
        let messages = messages.iter().map(|(item, fate)| (item, fate.clone())).collect();
        for (layer, items) in self.0.iter_mut().zip([backdrops, foreground, messages]) {
            layer.draw(items, handles);
        }
    }
}

impl Layer {
    fn draw(&mut self, items: Vec<(&Item, ItemFate)>, handles: &[Handle]) {
        let Some(root) = self.root.cast::<web_sys::Element>() else { return };
        let old = self.items.iter().zip(&self.fates);
        let old: Vec<Part> = old.map(|(item, fate)| Part::of(item, fate, &self.handles)).collect();
        let new: Vec<Part> = items.iter().map(|(it, fate)| Part::of(it, fate, handles)).collect();
        sync(&root, &mut self.nodes, &old, &new, ());
        // Most items stay the same from one frame to the next, so copy only the others.
        self.items.truncate(items.len());
        self.fates.clear();
        for (index, (item, fate)) in items.into_iter().enumerate() {
            self.fates.push(fate);
            match self.items.get_mut(index) {
                Some(shown) if shown == item => {}
                Some(shown) => shown.clone_from(item),
                None => self.items.push(item.clone()),
            }
        }
        if self.handles != handles {
            self.handles = handles.to_vec();
        }
    }
}

/// A part of a scene that has its own element.
#[derive(Clone, PartialEq)]
enum Part<'s> {
    /// An item with its fate, its handle, and the handles of its children by their keys. Its `<g>`
    /// contains, in this order: a tooltip and a halo if it has a handle, its shapes, and its
    /// children.
    Group(&'s Item, &'s ItemFate, Option<&'s Handle>, Vec<(&'s str, &'s Handle)>),
    /// The halo around these bounds.
    Halo(Rect),
    /// The halo along this line.
    LineHalo(&'s Shape),
    Shape(&'s Shape),
}

impl<'s> Part<'s> {
    /// Returns the part for a top-level item.
    fn of(item: &'s Item, fate: &'s ItemFate, handles: &'s [Handle]) -> Part<'s> {
        let target = match item.click_target {
            Some(Subject::Node(node)) => Some(Target::Node(node)),
            Some(Subject::Message(id)) => Some(Target::Message(id)),
            Some(Subject::PartOf(_)) | None => None,
        };
        let (mut by_key, mut by_target, mut of_children) = (None, None, Vec::new());
        for handle in handles {
            match &handle.of {
                Handled::Key(key) | Handled::Repeat(key) if *key == item.key => {
                    by_key = by_key.or(Some(handle))
                }
                Handled::Target(it) if Some(*it) == target => {
                    by_target = by_target.or(Some(handle))
                }
                Handled::PartOf(owner, key) if *owner == item.key => {
                    of_children.push((key.as_str(), handle));
                }
                _ => {}
            }
        }
        Part::Group(item, fate, by_key.or(by_target), of_children)
    }
}

impl<'s> Drawn for Part<'s> {
    type Options = ();

    fn key(&self) -> Key<'_> {
        let kind = match self {
            Part::Group(item, ..) => return (0, None, &item.key),
            Part::Halo(_) => 1,
            Part::LineHalo(_) => 6,
            Part::Shape(shape) => match shape.geometry {
                Geometry::Rect(..) => 2,
                Geometry::Path { .. } => 3,
                Geometry::Arc { .. } => 4,
                Geometry::Text(_) => 5,
            },
        };
        (kind, None, "")
    }

    fn markup(&self, (): ()) -> Markup<'_, Part<'s>> {
        match *self {
            Part::Group(item, fate, handle, ref of_children) => {
                let handle = handle.filter(|_| *fate != ItemFate::FadesOut);
                let line =
                    item.shapes.first().filter(|_| handle.is_some_and(|it| it.class == WIRE_CLASS));
                let halo = handle.map(|_| line.map_or(Part::Halo(item.bounds), Part::LineHalo));
                let children = item.children.iter().enumerate().map(|(index, child)| {
                    let found = of_children.iter().find(|(key, _)| *key == child.key);
                    let handle = found.map(|(_, handle)| *handle);
                    Part::Group(child, fate.of_child(index), handle, Vec::new())
                });
                let shapes = item.shapes.iter().map(Part::Shape);
                Markup {
                    element: group(item, fate, handle),
                    title: handle.map(|handle| handle.label.as_str()),
                    children: halo.into_iter().chain(shapes).chain(children).collect(),
                }
            }
            Part::Halo(bounds) => {
                // Even a dot must be large enough to tap.
                let margin = (HALO_MIN - bounds.width.min(bounds.height)) / 2.0;
                let Rect { x, y, width, height } = bounds.grown(margin.max(4.0));
                let lengths =
                    [("x", x), ("y", y), ("width", width), ("height", height), ("rx", 14.0)];
                let halo = Element::new("rect").with("class", Value::Word("halo"));
                Markup::leaf(halo.with_lengths(&lengths))
            }
            Part::LineHalo(line) => Markup::leaf(element(line).with("class", Value::Word("halo"))),
            Part::Shape(shape) => Markup::unspoken(element(shape)),
        }
    }
}

fn group<'s>(item: &'s Item, fate: &ItemFate, handle: Option<&'s Handle>) -> Element<'s> {
    let is_leaving = *fate == ItemFate::FadesOut;
    let subject = item.click_target.filter(|_| !is_leaving);
    let target = subject.map(|subject| match subject {
        Subject::Node(node) | Subject::PartOf(node) => Target::Node(node),
        Subject::Message(id) => Target::Message(id),
    });
    let interventions = handle.is_some_and(|handle| matches!(handle.of, Handled::Key(_)));
    let is_message = handle.is_some() && matches!(subject, Some(Subject::Message(_)));
    let is_button = interventions || is_message || matches!(subject, Some(Subject::Node(_)));
    let for_button = |word| if is_button { Value::Word(word) } else { Value::Absent };
    let is_repeat = !is_button && handle.is_some_and(|it| matches!(it.of, Handled::Repeat(_)));
    let is_hidden = is_leaving || is_repeat;
    // An item that becomes a repeat must not lose the focus.
    let tab_index = if is_repeat { Value::Word("-1") } else { for_button("0") };
    group_element(item)
        .with("class", handle.map_or(Value::Absent, |handle| Value::Word(&handle.class)))
        .with("data-target", target.map_or(Value::Absent, Value::Target))
        .with("role", for_button("button"))
        .with("tabindex", tab_index)
        .with("pointer-events", if is_leaving { Value::Word("none") } else { Value::Absent })
        .with("aria-hidden", if is_hidden { Value::Word("true") } else { Value::Absent })
}
