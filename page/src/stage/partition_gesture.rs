//! Partitioning the network by dragging a line across the stage. If the line has nodes on both
//! sides, `menu/split.rs` offers the split. Otherwise the line is discarded. If the stage shows the
//! nodes as a ring of cards, the drag must start on the background.

use super::ring::Ring;
use super::scene::Fitted;
use crate::by_address::ByAddress;
use crate::widgets::gesture::{Drag, Phase};
use crate::widgets::svg::number;
use lesson::run::Trace;
use session::Session;
use sim::NodeId;
use std::rc::Rc;
use view::{Point, TopologyOptions};
use yew::prelude::*;

/// The drawn line, and the nodes on its left and right.
#[derive(Clone, PartialEq)]
pub struct CutLine {
    /// The run in which it was drawn.
    trace: ByAddress<Trace>,
    pub from: Point,
    pub to: Point,
    pub sides: (Vec<NodeId>, Vec<NodeId>),
    /// Whether the drag has ended, so that the menu is shown.
    pub done: bool,
}

impl CutLine {
    /// Whether it was drawn in the run of `session`. Another run may lack its nodes.
    pub fn belongs_to(&self, session: &Session) -> bool {
        Rc::ptr_eq(&self.trace.0, &session.trace)
    }
}

/// Returns the callback that turns a drag across the stage into a partition line. `fitted` is the
/// scene, if the stage shows one. Otherwise `ring` and `options` locate the nodes.
pub fn on_drag(
    trace: Rc<Trace>,
    options: TopologyOptions,
    fitted: Option<Fitted>,
    ring: Option<Ring>,
    line: UseStateSetter<Option<CutLine>>,
) -> Callback<Drag> {
    Callback::from(move |Drag { phase, target, from, to, .. }: Drag| {
        // On the ring of cards, a partition line must start on the background. In a scene it may
        // also start on a node, because a scene has little empty space.
        if target.is_some() && fitted.is_none() || phase == Phase::Canceled {
            return line.set(None);
        }
        let sides = match (&fitted, ring) {
            (Some(fitted), _) => fitted.sides(from, to),
            (None, Some(ring)) => (ring.sides_of_line)(&trace, &options, from, to),
            (None, None) => return,
        };
        let splits = !sides.0.is_empty() && !sides.1.is_empty();
        let done = phase == Phase::Dropped;
        let trace = ByAddress(trace.clone());
        line.set((splits || !done).then_some(CutLine { trace, from, to, sides, done }));
    })
}

/// Draws the partition line on top of the stage.
pub fn draw_line(line: &CutLine, (width, height): (f64, f64)) -> Html {
    let (from, to) = (line.from, line.to);
    html! {
        <svg class="knife" aria-hidden="true"
            viewBox={format!("0 0 {} {}", number(width), number(height))}>
            <line x1={number(from.x)} y1={number(from.y)} x2={number(to.x)} y2={number(to.y)} />
        </svg>
    }
}
