//! The space-time diagram, which has a lane for each node and an arrow for each message. This
//! folder makes it interactive, and `crates/view/src/diagram/` draws its shapes. Code outside the
//! chunk "drawer" renders it through `LazyView::Diagram`, which keeps it out of the first download.

mod chart;
mod chart_legend;
mod gestures;
pub mod shortcuts;
mod lanes;
mod legend;
mod selection;
mod toolbar;
mod viewport;

use crate::browser::adopt_styles;
use crate::schedule::redraw::{Region, use_deferred};
use crate::stage::Props;
use lanes::Lanes;
use lesson::run::Trace;
use sim::Time;
use std::rc::Rc;
use view::SpacetimeOptions;
use yew::prelude::*;

pub use viewport::{Viewport, asks_for_delay, is_studied};

/// The state shared by the event handlers of one render.
#[derive(Clone)]
struct Render {
    props: Props,
    options: SpacetimeOptions,
    viewport: Viewport,
    set_viewport: Callback<Viewport>,
    /// The message whose arrowhead is being dragged, and its new arrival time.
    dragged: UseStateHandle<Option<(u32, Time)>>,
}

/// The run as a diagram.
#[component]
pub fn Diagram(props: &Props) -> Html {
    adopt_styles(include_str!("style.css"));
    let session = use_deferred(&props.session, Region::Diagram);
    html! { <Lanes {session} ..props.clone() /> }
}

impl Render {
    fn trace(&self) -> &Rc<Trace> {
        &self.props.session.trace
    }
}
