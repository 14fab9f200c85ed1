//! The box around the menu of the selected node or message. Once placed, it moves only if it grows,
//! or if the selection or the stage changes. Its lines are in `selection_menu.rs`, and
//! `crates/view/src/stage/placement.rs` chooses the position in a scene.
//!
//! A menu that the user opens takes the focus, and gives it back when it closes.

use super::scene::Fitted;
use crate::browser::window;
use crate::focus::should_focus_menu;
use patternscope::draw::Rect;
use patternscope::view::ring::overlay::Side;
use patternscope::view::stage::menu_position;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Maximum horizontal distance between a menu and its subject, in the scene's units.
const REACH: f64 = 120.0;

/// The position of a menu on the stage.
#[derive(Clone, PartialEq)]
pub enum Place {
    /// A fixed top left corner, in CSS pixels.
    At(f64, f64),
    /// Near these bounds in a scene.
    Beside(Fitted, Rect),
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub place: Option<Place>,
    /// The edge of the stage to use if there is no `place`.
    pub side: Side,
    /// The subject's name and state, for a screen reader.
    pub label: String,
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
}

/// The inputs from which a menu's current position was chosen.
struct Placed {
    frame: Rect,
    scale: f64,
    size: (f64, f64),
}

#[component]
pub fn MenuBox(Props { place, side, label, class, children }: &Props) -> Html {
    let root = use_node_ref();
    let placed = use_mut_ref(|| None);
    {
        let (root, place) = (root.clone(), place.clone());
        use_effect(move || {
            if let Some(menu) = root.cast::<HtmlElement>() {
                placed.replace(position(&menu, place.as_ref(), placed.take()));
            }
        });
    }
    use_effect_with(root.clone(), |root| {
        let focused = || window().document()?.active_element();
        let opener = focused().filter(|_| should_focus_menu());
        if let Some(menu) = root.cast::<HtmlElement>().filter(|_| opener.is_some()) {
            let _ = menu.focus();
        }
        move || {
            let is_lost = focused()
                .is_none_or(|it| it.matches("body, .picked, .picked *").unwrap_or_default());
            if let Some(opener) = opener.filter(|_| is_lost) {
                // The opener may be an SVG element, which has the same `focus` method.
                let _ = opener.unchecked_into::<HtmlElement>().focus();
            }
        }
    });
    let side = if place.is_some() { "near" } else { side.word() };
    html! {
        <div ref={root} class={classes!("picked", "action-menu", class.clone())}
            data-test="selected" data-side={side} role="group" aria-label={label.clone()}
                tabindex="-1">
            { children.clone() }
        </div>
    }
}

fn position(menu: &HtmlElement, place: Option<&Place>, before: Option<Placed>) -> Option<Placed> {
    let Some(Place::Beside(fitted, subject)) = place else {
        set_corner(menu, if let Some(Place::At(x, y)) = place { Some((*x, *y)) } else { None });
        return None;
    };
    let (frame, scale) = (fitted.frame, fitted.scale);
    let size = (f64::from(menu.offset_width()), f64::from(menu.offset_height()));
    // Keep the position unless the menu has grown or the layout has changed, so that the menu does
    // not jump away from the pointer.
    let still_fits = |it: &Placed| {
        (it.frame, it.scale) == (frame, scale) && size.0 <= it.size.0 && size.1 <= it.size.1
    };
    if before.as_ref().is_some_and(still_fits) {
        return before;
    }
    let (width, height) = (size.0 / scale, size.1 / scale);
    let left = frame.x.max(subject.x - REACH - width);
    let right = frame.right().min(subject.right() + REACH + width);
    let nearby = Rect::new(left, frame.y, right - left, frame.height);
    let (_, at) = menu_position(&fitted.scene, *subject, &[(width, height)], nearby);
    set_corner(menu, Some(((at.x - frame.x) * scale, (at.y - frame.y) * scale)));
    Some(Placed { frame, scale, size })
}

fn set_corner(menu: &HtmlElement, corner: Option<(f64, f64)>) {
    let style = corner.map(|(x, y)| format!("left:{}px;top:{}px", x as i32, y as i32));
    let _ = menu.set_attribute("style", &style.unwrap_or_default());
}
