//! Renders a pattern's scenes as inline SVG for the guide's pages. Colors are CSS variables, so a
//! picture follows the page's theme.

use lesson::draw::{Item, POSTER, Rect, Room, Shape};
use lesson::run::Trace;
use lesson::{AnyLesson, SceneOptions};
use maud::{Html, html};
use view::stage::{self, element, opacity_attribute, source_code_attributes};
use view::{DrawingKind, format_length, svg, thumbnail};

/// The width and height of the row of node cards that is drawn for a run without a scene.
const CARDS: (f64, f64) = (360.0, 130.0);
/// The margin around a scene, for the halos of highlighted items.
const MARGIN: f64 = 6.0;

/// Returns the picture on a pattern's card on the home page.
pub fn poster(lesson: &dyn AnyLesson) -> Html {
    canvas(POSTER, "", &items(&stage::poster(lesson)))
}

/// Returns the scene after `event` in the narrow layout, or a row of node cards if the run has no
/// scene.
pub fn still(trace: &Trace, event: u32, direction: &SceneOptions) -> Html {
    match stage::scene(trace, event, Room::Narrow, direction) {
        Some(scene) => {
            canvas(scene.room.area().grown(MARGIN), "", &items(&scene.items_back_to_front()))
        }
        None => Html::from_already_escaped(svg(
            &thumbnail(trace, event, &[], CARDS),
            DrawingKind::Stage,
            "",
        )),
    }
}

/// Wraps `content` in an `svg` element. It is hidden from screen readers, because the text beside
/// a picture describes it.
pub(super) fn canvas(area: Rect, class: &str, content: &Html) -> Html {
    let view_box = [area.x, area.y, area.width, area.height].map(format_length).join(" ");
    html! { svg.picture.(class) viewBox=(view_box) aria-hidden="true" { (content) } }
}

fn items(all: &[Item]) -> Html {
    html! {
        @for item in all {
            @let [font, translate] = source_code_attributes(item);
            g opacity=[opacity_attribute(item)] font-family=[font] translate=[translate] {
                @for one in &item.shapes { (shape(one)) }
                (items(&item.children))
            }
        }
    }
}

/// Returns the SVG element for one shape.
pub(super) fn shape(shape: &Shape) -> Html {
    Html::from_already_escaped(element(shape).to_string())
}
