//! Gives access to the lazily loaded code for the ring of cards, the fallback view that shows each
//! node's state on a card. The drawing itself is in `crates/view/src/ring/`.
//!
//! Most runs do not need the ring, because they are shown as a scene. The ring's code is therefore
//! in a separate wasm chunk. The chunk is loaded only if the pattern has no scene, or if the run
//! has too many nodes for a scene. The limit on nodes is lower on a small screen.

use crate::widgets::svg::{self, SvgDrawing};
use lesson::chunk;
use lesson::run::Trace;
use sim::NodeId;
use view::ring::overlay::{PanelPosition, best_panel_position, panel_corner_near};
use view::{Drawing, Point, TopologyOptions, max_zoom, sides_of_line, topology};
use yew::prelude::*;

/// A width and a height.
type Size = (f64, f64);
/// The nodes on either side of a line.
type Sides = (Vec<NodeId>, Vec<NodeId>);

/// The functions of `view::ring` that the stage calls. Calling them directly would move them into
/// the main chunk.
#[derive(Copy, Clone)]
pub struct Ring {
    pub drawing: fn(svg::Props) -> Html,
    pub topology: fn(&Trace, u32, &TopologyOptions) -> Drawing,
    pub max_zoom: fn(&Trace, Size, f64) -> f64,
    pub sides_of_line: fn(&Trace, &TopologyOptions, Point, Point) -> Sides,
    pub beside: fn(&Trace, &TopologyOptions, NodeId, Size) -> Point,
    pub best_side: fn(&Trace, &TopologyOptions, Size) -> PanelPosition,
}

impl Ring {
    /// Returns the ring's functions, or `None` until their chunk is loaded.
    pub fn get() -> Option<Ring> {
        chunk!("ring", Ring, functions()).get()
    }
}

fn drawing(props: svg::Props) -> Html {
    html! { <SvgDrawing ..props /> }
}

fn functions() -> Ring {
    Ring {
        drawing,
        topology,
        max_zoom,
        sides_of_line,
        beside: panel_corner_near,
        best_side: best_panel_position,
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub notify: Callback<()>,
}

/// Calls `notify` once the ring's chunk is loaded. `Lazy` mounts this component only then.
#[component]
pub fn Loaded(Props { notify }: &Props) -> Html {
    let notify = notify.clone();
    use_effect_with((), move |()| notify.emit(()));
    Html::default()
}
