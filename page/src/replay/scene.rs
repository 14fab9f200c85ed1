//! The picture of one side. A run without a scene gets the ring of cards.

use super::Shared;
use crate::lazy::{Lazy, LazyView};
use crate::stage::animation::Animation;
use crate::stage::ring::Ring;
use crate::stage::scene::Fitted;
use crate::widgets::size::use_size;
use crate::widgets::svg::picture;
use lesson::draw::{Rect, Scene};
use patternscope::guide::event_clocks;
use session::trade_offs::{CustomPicture, DemonstrationRun};
use std::rc::Rc;
use view::{TopologyOptions, format_length};
use yew::prelude::*;

/// A scene is enlarged as for a projector, if there is room.
const LARGE_TEXT_PX: f64 = 20.0;

/// Another picture than the pattern's scene. It is passed in, so that its code stays in its own
/// chunk.
#[derive(Clone, PartialEq)]
pub struct View {
    /// Returns the picture that the playback moves for a side, unless that is the pattern's scene.
    pub picture: Callback<DemonstrationRun, Option<CustomPicture>>,
    /// Takes the place of `SideView`.
    pub show: Callback<Props, Html>,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub playback: Shared,
    pub index: usize,
    /// The latest event that it has shown.
    pub event: u32,
    /// The current frame, if the side has a scene.
    pub scene: Option<Rc<Scene>>,
}

#[component]
pub fn SideView(Props { playback, index, event, scene }: &Props) -> Html {
    let container = use_node_ref();
    let size @ (width, height) = use_size(&container);
    let trace = &playback.0.demonstration.runs[*index].trace;
    let redraw = use_force_update();
    let on_ring_loaded = use_callback((), move |(), ()| redraw.force_update());
    let mut label = scene.as_ref().map_or(&trace.record(*event).text, |it| &it.summary).clone();
    let drawing = match scene {
        _ if width == 0.0 || height == 0.0 => html! {},
        Some(scene) => svg(scene, Fitted::new(scene.clone(), size, LARGE_TEXT_PX).frame, None),
        None => match Ring::get() {
            Some(ring) => {
                let compact = width < 460.0 || height < 230.0;
                let options = TopologyOptions { width, height, compact, ..Default::default() };
                let cards = (ring.topology)(trace, *event, &options);
                label.clone_from(&cards.label);
                picture(&cards)
            }
            None => html! { <Lazy view={LazyView::Ring(on_ring_loaded)} /> },
        },
    };
    html! {
        <div class="show-scene" role="img" aria-label={label} ref={container}
            data-event={event.to_string()}><div inert=true>{ drawing }</div></div>
    }
}

/// The change of a picture that the playback does not move itself.
#[derive(Copy, Clone)]
pub struct Fade {
    /// The event that it leads to.
    pub event: u32,
    pub ms: f64,
}

/// Shows `area` of `scene`.
fn svg(scene: &Rc<Scene>, area: Rect, fade: Option<Fade>) -> Html {
    let view_box = [area.x, area.y, area.width, area.height].map(format_length).join(" ");
    let Fade { event, ms } = fade.unwrap_or(Fade { event: 0, ms: 0.0 });
    html! {
        // Keyed, so that a resize is not animated.
        <><svg key={view_box.clone()} class="scene" viewBox={view_box.clone()}>
            <Animation scene={scene.clone()} handles={Rc::default()} position={(event, 0)}
                duration_ms={ms} />
        </svg></>
    }
}

/// Shows `area` of a scene whose layout does not depend on the size of its box.
pub fn fixed_picture(
    class: &'static str,
    scene: &Rc<Scene>,
    area: Rect,
    fade: Option<Fade>,
) -> Html {
    html! {
        <div {class} role="img" aria-label={scene.summary.clone()}>
            <div inert=true>{ svg(scene, area, fade) }</div></div>
    }
}

/// Returns the view of a side's events with their vector clocks.
pub(super) fn event_clocks() -> View {
    let picture = Callback::from(|DemonstrationRun { trace, .. }: DemonstrationRun| {
        event_clocks::scene(&trace, 0)?;
        let painter = Rc::new(move |event| event_clocks::scene(&trace, event));
        Some(CustomPicture { painter, rows: Default::default() })
    });
    View { picture, show: Callback::from(|side: Props| html! { <SideView ..side /> }) }
}
