//! The moving elements of the diagram, the chart and the ring of cards.
//!
//! Between two events, nothing changes except the simulated time, so no component needs to render
//! again. A drawing renders once per event and registers its moving elements. Each frame then
//! positions them by setting their attributes directly.

use crate::widgets::dom;
use sim::Time;
use view::{Dial, Motion, format_length};
use web_sys::Element;

/// The drawings that have animated elements. The player keeps a separate list for each.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Layer {
    Stage,
    Diagram,
    Chart,
}

/// The kind of animation.
pub enum Animation {
    /// Movement between two points, with an optional trail: a line from the starting point to the
    /// current position.
    Motion(Motion, Option<Element>),
    /// A countdown: a shrinking arc or line.
    Dial(Dial),
}

/// An animated element.
pub struct Mover {
    element: Element,
    animation: Animation,
    /// The attribute value that was last written. Writing it again would make the browser repaint.
    written: String,
}

impl Mover {
    pub fn new(element: Element, animation: Animation) -> Mover {
        Mover { element, animation, written: String::new() }
    }

    fn place(&mut self, now: Time) {
        let (name, value) = match &self.animation {
            Animation::Motion(motion, _) => {
                let at = motion.at(now);
                ("transform", format!("translate({} {})", format_length(at.x), format_length(at.y)))
            }
            Animation::Dial(dial) => ("stroke-dashoffset", format_length(dial.elapsed_length(now))),
        };
        if value == self.written {
            return;
        }
        dom::set_text(&self.element, name, &value);
        self.written = value;
        if let Animation::Motion(motion, Some(trail)) = &self.animation {
            let (from, at) = (motion.from, motion.at(now));
            dom::set_length(trail, "x1", from.x - at.x);
            dom::set_length(trail, "y1", from.y - at.y);
        }
    }
}

/// The animated elements of all layers.
#[derive(Default)]
pub(super) struct Movers {
    layers: [Vec<Mover>; 3],
    /// The time for which they are positioned.
    now: Time,
}

impl Movers {
    /// Replaces the elements of `layer`, and positions the new ones.
    pub fn set(&mut self, layer: Layer, mut movers: Vec<Mover>) {
        movers.iter_mut().for_each(|mover| mover.place(self.now));
        self.layers[layer as usize] = movers;
    }

    /// Positions every element for the time `now`.
    pub fn place(&mut self, now: Time) {
        if std::mem::replace(&mut self.now, now) != now {
            self.layers.iter_mut().flatten().for_each(|mover| mover.place(now));
        }
    }
}
