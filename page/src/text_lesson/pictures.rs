//! Shows a side's plain scene and its strip of operations, or else the pattern's own scene.

use crate::replay::scene::{self, SideView};
use crate::stage::animation::Animation;
use crate::widgets::size::use_size;
use patternscope::draw::{Rect, Scene};
use patternscope::guide::text_lessons::Part;
use patternscope::guide::text_lessons::pictures::{Pictures, SCENE};
use patternscope::view::number;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the view of the sides of `part`.
pub(super) fn of(part: &'static Part) -> scene::View {
    // Keyed, so that a new run does not grow out of the old one's last scene.
    Callback::from(move |side: scene::Props| {
        let key = Rc::as_ptr(&side.playback.0) as usize;
        html! { <><SidePictures {key} {part} {side} /></> }
    })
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
    let pictures = use_memo((), |()| Pictures::of(&side.playback.0.shown.sides[side.index], part));
    let Some(pictures) = &*pictures else { return html! { <SideView ..side.clone() /> } };
    let event = side.moment.0;
    let layout = (size.0 > 0.0 && size.1 > 0.0).then(|| pictures.layout(size));
    let content = layout.map(|layout| {
        let extent = if layout.is_beside { layout.area.width } else { layout.area.height };
        html! {
            <div class={classes!("two-pictures", layout.is_beside.then_some("in-a-row"))}
                style={format!("--strip:{}px", number(extent * layout.scale))}>
                { picture("plain-scene", pictures.scene(event), SCENE, side) }
                { picture("operations", pictures.strip(event, &layout), layout.area, side) }
            </div>
        }
    });
    html! {
        <div class="show-scene plain-side" ref={container} data-event={event.to_string()}>
            { content }</div>
    }
}

fn picture(class: &'static str, scene: Scene, area: Rect, side: &scene::Props) -> Html {
    let view_box = [area.x, area.y, area.width, area.height].map(number).join(" ");
    let label = scene.summary.clone();
    html! {
        <div {class} role="img" aria-label={label}>
            // Keyed, so that a resize is not animated.
            <div inert=true><svg key={view_box.clone()} class="scene" viewBox={view_box.clone()}>
                <Animation scene={Rc::new(scene)} handles={Rc::default()}
                    position={(side.moment.0, 0)} duration_ms={side.duration_ms} />
            </svg></div>
        </div>
    }
}
