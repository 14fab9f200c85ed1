//! Writes each visible shape of an exported diagram or ring view, with its computed style as
//! attributes.

use super::cascade::Cascade;
use super::element::{Element, Escaped, Value};
use crate::shapes::{Point, Shape};
use std::fmt::Write;

/// Writes elements with their computed styles.
pub(super) struct SvgWriter<'c> {
    pub(super) cascade: Cascade<'c>,
    pub(super) out: String,
}

impl SvgWriter<'_> {
    /// Writes `shape` as a child of the element `parent`.
    pub(super) fn draw(&mut self, shape: &Shape, parent: usize) {
        let (element, class) = (Element::of(shape), shape.class());
        let index = self.cascade.intern(Some(parent), element.tag, class);
        let (computed, out) = (self.cascade.style(index), &mut self.out);
        // Skip hidden elements and invisible hit areas.
        if computed.is_hidden || class == "hit" {
            return;
        }
        // Writing to a `String` cannot fail.
        if let Some(halo) = computed.halo.as_ref().filter(|_| element.text.is_some()) {
            let mut behind = element.clone().with("aria-hidden", Value::Word("true"));
            behind.attributes.retain(|(name, _)| *name != "class");
            let _ = writeln!(out, "{}", styled(behind, halo));
        }
        let mut element = styled(element, &computed.attributes);
        let Shape::Group(group) = shape else {
            let _ = writeln!(out, "{element}");
            return;
        };
        if group.at != Point::default() {
            element = element.with("transform", Value::Translate(group.at));
        }
        out.push_str(&element.start_tag());
        if let Some(label) = &group.label {
            let _ = write!(out, "<title>{}</title>", Escaped(label));
        }
        out.push('\n');
        group.shapes.iter().for_each(|shape| self.draw(shape, index));
        self.out.push_str("</g>\n");
    }
}

/// Adds a computed style to the attributes of `element`.
pub(super) fn styled<'s>(element: Element<'s>, style: &'s [(&'static str, String)]) -> Element<'s> {
    style.iter().fold(element, |it, (name, value)| it.with(name, Value::Text(value.into())))
}
