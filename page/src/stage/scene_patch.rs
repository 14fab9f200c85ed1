//! Updates the SVG elements in the DOM to match a scene. Nodes and messages get a selection
//! outline, the halo. Both can be reached with Tab.
//!
//! The update bypasses Yew's virtual DOM. Each frame of an animation changes only a few attributes
//! of a few shapes. Writing just those attributes is several times cheaper than building and
//! comparing a virtual DOM.

use crate::widgets::dom;
use crate::widgets::gesture::encode_target;
use patternscope::draw::{Capsule, Item, Rect, Scene, Shape, Subject};
use patternscope::view::stage::{element, opacity_attribute};
use patternscope::view::{Target, number};
use web_sys::Element;
use yew::{Html, NodeRef, html};

type Attributes = Vec<(&'static str, String)>;

/// The item that a handle belongs to.
#[derive(Clone, PartialEq)]
pub enum Handled {
    /// A node or a message, which a click selects.
    Target(Target),
    /// The item with this key, on which a click acts. It takes precedence.
    Key(String),
    /// A child of the top-level item with the first key, on which a click acts.
    PartOf(String, String),
    /// That child, as seen from its parent. It is no tab stop, because its parent is one.
    Part(String),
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

impl Handle {
    /// Returns this handle for the children of `parent`, if it belongs to one of them.
    fn within(&self, parent: &str) -> Option<Handle> {
        let Handled::PartOf(owner, key) = &self.of else { return None };
        (owner == parent).then(|| Handle { of: Handled::Part(key.clone()), ..self.clone() })
    }
}

/// An element, with the attributes and the text that it was last given.
struct Tag {
    element: Element,
    name: &'static str,
    attributes: Attributes,
    text: Option<String>,
}

impl Tag {
    fn new(name: &'static str) -> Tag {
        Tag { element: dom::create(name), name, attributes: Vec::new(), text: None }
    }

    fn set(&mut self, attributes: Attributes, text: Option<&str>) {
        for (name, _) in &self.attributes {
            if attributes.iter().all(|(kept, _)| kept != name) {
                let _ = self.element.remove_attribute(name);
            }
        }
        for (name, value) in attributes.iter().filter(|new| !self.attributes.contains(new)) {
            dom::set_text(&self.element, name, value);
        }
        self.attributes = attributes;
        if self.text.as_deref() != text {
            dom::set_content(&self.element, text);
            self.text = text.map(str::to_string);
        }
    }
}

/// The `<g>` element of an item. It contains, in this order: a tooltip and a halo if the item has a
/// `Handle`, the item's shapes, and the groups of its children.
struct Group {
    tag: Tag,
    key: String,
    /// The subject, opacity and handle that were last written to the `<g>`, if any.
    written: Option<(Option<Subject>, f64, Option<Handle>)>,
    /// The tooltip, the halo, and the bounds that the halo surrounds.
    handle: Option<(Tag, Tag, Option<Rect>)>,
    shapes: Vec<(Shape, Tag)>,
    children: Vec<Group>,
}

/// The three layers of a scene, back to front: backdrops and message trails, other items, and
/// messages. Each is a `<g>` element with the groups that are currently drawn in it.
#[derive(Default)]
pub struct Layers([(NodeRef, Vec<Group>); 3]);

impl Layers {
    /// The empty layers, which `draw` fills.
    pub fn view(&self) -> Html {
        self.0.iter().map(|(layer, _)| html! { <g ref={layer.clone()} /> }).collect()
    }

    /// Updates the DOM to match `scene`.
    pub fn draw(&mut self, scene: &Scene, handles: &[Handle]) {
        let trails: Vec<Item> = scene.visible_capsules().map(Capsule::trail).collect();
        let messages: Vec<Item> = scene.visible_capsules().map(Capsule::item).collect();
        let (mut backdrops, foreground): (Vec<&Item>, Vec<&Item>) =
            scene.items.iter().partition(|item| item.is_backdrop);
        backdrops.extend(&trails);
        let items = [backdrops, foreground, messages.iter().collect()];
        for ((layer, groups), items) in self.0.iter_mut().zip(items) {
            if let Some(layer) = layer.cast::<Element>() {
                sync(&layer, groups, &items, handles);
            }
        }
    }
}

/// Updates the DOM elements in `groups`, which are the last children of `parent`, to match `items`.
fn sync(parent: &Element, groups: &mut Vec<Group>, items: &[&Item], handles: &[Handle]) {
    // Remove stale groups first, so that the remaining elements do not have to be moved. Moving an
    // element would take the keyboard focus from it.
    let mut at_same_index = items.iter();
    groups.retain(|group| {
        let has_same_key = |item: &&Item| item.key == group.key;
        let stays =
            at_same_index.next().is_some_and(has_same_key) || items.iter().any(has_same_key);
        if !stays {
            group.tag.element.remove();
        }
        stays
    });
    for (index, item) in items.iter().enumerate() {
        let found = groups[index..].iter().position(|group| group.key == item.key);
        if found != Some(0) {
            let group = found.map_or_else(|| Group::new(&item.key), |at| groups.remove(index + at));
            let next = groups.get(index).map(|next| &*next.tag.element);
            let _ = parent.insert_before(&group.tag.element, next);
            groups.insert(index, group);
        }
        groups[index].show(item, handles);
    }
    groups.drain(items.len()..).for_each(|group| group.tag.element.remove());
}

impl Group {
    fn new(key: &str) -> Group {
        let (tag, shapes, children) = (Tag::new("g"), Vec::new(), Vec::new());
        Group { tag, key: key.to_string(), written: None, handle: None, shapes, children }
    }

    fn show(&mut self, item: &Item, handles: &[Handle]) {
        let target = match item.subject {
            Some(Subject::Node(node)) => Some(Target::Node(node)),
            Some(Subject::Message(id)) => Some(Target::Letter(id)),
            Some(Subject::PartOf(_)) | None => None,
        };
        let by_key = |it: &&Handle| match &it.of {
            Handled::Key(key) | Handled::Part(key) => *key == item.key,
            Handled::Target(_) | Handled::PartOf(..) => false,
        };
        let by_target =
            || handles.iter().find(|it| Some(&it.of) == target.map(Handled::Target).as_ref());
        let handle = handles.iter().find(by_key).or_else(by_target);
        let old =
            self.written.as_ref().map(|(subject, opacity, it)| (*subject, *opacity, it.as_ref()));
        if old != Some((item.subject, item.opacity, handle)) {
            self.tag.set(group_attributes(item, handle), None);
            self.written = Some((item.subject, item.opacity, handle.cloned()));
        }
        self.show_handle(item.bounds, handle);
        self.show_shapes(&item.shapes);
        if !(item.children.is_empty() && self.children.is_empty()) {
            let children: Vec<&Item> = item.children.iter().collect();
            let parts: Vec<Handle> = handles.iter().filter_map(|it| it.within(&item.key)).collect();
            sync(&self.tag.element, &mut self.children, &children, &parts);
        }
    }

    fn show_handle(&mut self, bounds: Rect, handle: Option<&Handle>) {
        let Some(handle) = handle else {
            if let Some((title, halo, _)) = self.handle.take() {
                title.element.remove();
                halo.element.remove();
            }
            return;
        };
        let (title, halo, around) = self.handle.get_or_insert_with(|| {
            let (title, halo) = (Tag::new("title"), Tag::new("rect"));
            let _ = self.tag.element.prepend_with_node_2(&title.element, &halo.element);
            (title, halo, None)
        });
        title.set(Vec::new(), Some(&handle.label));
        if around.replace(bounds) != Some(bounds) {
            let Rect { x, y, width, height } = bounds.grown(4.0);
            let lengths = [("x", x), ("y", y), ("width", width), ("height", height), ("rx", 14.0)];
            let lengths = lengths.map(|(name, length)| (name, number(length)));
            halo.set([("class", "halo".to_string())].into_iter().chain(lengths).collect(), None);
        }
    }

    fn show_shapes(&mut self, shapes: &[Shape]) {
        let kept = shapes.len().min(self.shapes.len());
        self.shapes.drain(kept..).for_each(|(_, tag)| tag.element.remove());
        for (index, shape) in shapes.iter().enumerate() {
            if self.shapes.get(index).is_some_and(|(old, _)| old == shape) {
                continue;
            }
            let new = element(shape, &|color| ["var(", color.variable(), ")"].concat());
            if index == self.shapes.len() {
                let tag = Tag::new(new.tag);
                let next = self.children.first().map(|child| &*child.tag.element);
                let _ = self.tag.element.insert_before(&tag.element, next);
                self.shapes.push((shape.clone(), tag));
            }
            let (old, tag) = &mut self.shapes[index];
            if tag.name != new.tag {
                let replaced = std::mem::replace(tag, Tag::new(new.tag));
                let _ = replaced.element.replace_with_with_node_1(&tag.element);
            }
            tag.set(new.attributes, new.text);
            old.clone_from(shape);
        }
    }
}

fn group_attributes(item: &Item, handle: Option<&Handle>) -> Attributes {
    let target = item.subject.map(|subject| match subject {
        Subject::Node(node) | Subject::PartOf(node) => encode_target(Target::Node(node)),
        Subject::Message(id) => encode_target(Target::Letter(id)),
    });
    let acts = handle.is_some_and(|handle| matches!(handle.of, Handled::Key(_)));
    let is_message = handle.is_some() && matches!(item.subject, Some(Subject::Message(_)));
    let is_button = acts || is_message || matches!(item.subject, Some(Subject::Node(_)));
    let all = [
        ("class", handle.map(|handle| handle.class.clone())),
        ("data-key", Some(item.key.clone())),
        ("data-target", target.map(|target| target.to_string())),
        ("opacity", opacity_attribute(item)),
        ("role", is_button.then(|| "button".to_string())),
        ("tabindex", is_button.then(|| "0".to_string())),
    ];
    all.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}
