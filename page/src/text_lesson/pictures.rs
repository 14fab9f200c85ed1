//! Shows a side's plain scene and its strip of operations, or else the pattern's own scene.

use crate::replay::scene::{self, Fade, SideView, fixed_picture};
use crate::widgets::size::use_size;
use patternscope::guide::text_lessons::Part;
use patternscope::guide::text_lessons::pictures::{Pictures, SCENE};
use session::trade_offs::DemonstrationRun;
use std::rc::Rc;
use view::format_length;
use yew::prelude::*;

/// The time in which the strip follows an event of the scene, in ms.
const STRIP_MS: f64 = 400.0;

/// Returns the view of the sides of `part`.
pub(super) fn of(part: &'static Part) -> scene::View {
    let picture =
        Callback::from(move |side: DemonstrationRun| Some(Pictures::of(&side, part)?.played()));
    // Keyed, so that a new run does not grow out of the old one's last strip.
    let show = Callback::from(move |side: scene::Props| {
        let key = Rc::as_ptr(&side.playback.0.demonstration) as usize;
        html! { <><SidePictures {key} {part} {side} /></> }
    });
    scene::View { picture, show }
}

#[derive(Properties, PartialEq)]
struct Props {
    part: &'static Part,
    side: scene::Props,
}

#[component]
fn SidePictures(Props { part, side }: &Props) -> Html {
    let container = use_node_ref();
    let size = use_size(&container);
    let pictures =
        use_memo((), |()| Pictures::of(&side.playback.0.demonstration.runs[side.index], part));
    let event = side.event;
    let strip = use_memo((event, size), |_| {
        let pictures = (*pictures).as_ref().filter(|_| size.0 > 0.0 && size.1 > 0.0)?;
        let layout = pictures.layout(size);
        Some((Rc::new(pictures.strip(event, &layout)), layout))
    });
    if pictures.is_none() {
        return html! { <SideView ..side.clone() /> };
    }
    let content = (*strip).as_ref().zip(side.scene.as_ref()).map(|((strip, layout), scene)| {
        let extent = if layout.is_beside { layout.area.width } else { layout.area.height };
        let fade = Fade { event, ms: STRIP_MS };
        html! {
            <div class={classes!("two-pictures", layout.is_beside.then_some("in-a-row"))}
                style={format!("--strip:{}px", format_length(extent * layout.scale))}>
                { fixed_picture("plain-scene", scene, SCENE, None) }
                { fixed_picture("operations", strip, layout.area, Some(fade)) }
            </div>
        }
    });
    html! {
        <div class="show-scene plain-side" ref={container} data-event={event.to_string()}>
            { content }</div>
    }
}
