//! The box around every menu, with its heading. Once placed, it moves only if it grows, or if the
//! selection or the stage changes.
//! `crates/view/src/stage/placement.rs` chooses the position in a scene.
//!
//! A menu that the user opens takes the focus, and gives it back when it closes.

use crate::browser::{adopt_styles, find, focus, window};
use crate::focus::should_focus_menu;
use crate::stage::scene::Fitted;
use crate::text::prose;
use crate::widgets::icon::icon;
use lesson::draw::Rect;
use view::ring::overlay::PanelPosition;
use view::stage::menu_position;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Maximum horizontal distance between a menu and its subject, in the scene's units.
const REACH: f64 = 120.0;
/// A menu points at its subject if the gap between them is less than this, in the scene's units.
const POINTER_GAP: f64 = 20.0;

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
    pub side: PanelPosition,
    /// The subject's name and state, for a screen reader.
    pub label: String,
    pub title: AttrValue,
    #[prop_or_default]
    pub subtitle: String,
    pub test_id: &'static str,
    /// Leaves the form that the box shows.
    #[prop_or_default]
    pub back: Option<Callback<MouseEvent>>,
    pub close: Callback<()>,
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
pub fn MenuBox(props: &Props) -> Html {
    adopt_styles(include_str!("style.css"));
    let Props { place, side, label, class, children, .. } = props;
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
    use_effect_with((), |()| {
        let focused = || window().document()?.active_element();
        let opener = focused().filter(|_| should_focus_menu());
        if opener.is_some() {
            take_focus();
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
    // A form begins at its top, however far the list was scrolled.
    use_effect_with(props.back.is_some(), |_| {
        if let Some(body) = find(".menu-body") {
            body.set_scroll_top(0);
        }
    });
    let side = if place.is_some() { "near" } else { side.css_name() };
    // The page's shortcut reaches neither a field nor the menu of a split.
    let close = props.close.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    };
    html! {
        <div ref={root} class={classes!("picked", class.clone())} data-test={props.test_id}
            data-side={side} role="group" aria-label={label.clone()} tabindex="-1" {onkeydown}>
            { heading(props) }
            <div class="menu-body">{ children.clone() }</div>
            <button class="button square small bare close" aria-label="Close the menu" title="Esc"
                onclick={props.close.reform(|_: MouseEvent| ())}>{ icon("cross") }</button>
        </div>
    }
}

/// Moves the focus to the open menu, or to its field if it asks only for a duration.
pub fn take_focus() {
    if !focus(".picked .duration input") {
        focus(".picked");
    }
}

fn heading(Props { title, subtitle, back, .. }: &Props) -> Html {
    html! {
        <div class="menu-head">
            if let Some(back) = back {
                <button class="button square small bare" aria-label="Back" data-test="menu-back"
                    onclick={back}>{ icon("previous") }</button>
            }
            <p><strong>{ prose(title) }</strong>{ " " }<small>{ prose(subtitle) }</small></p>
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
    set_pointer(menu, Rect::new(at.x, at.y, width, height), *subject, scale);
    Some(Placed { frame, scale, size })
}

/// Gives a menu with these `bounds` a pointer, if it stands right beside its subject.
fn set_pointer(menu: &HtmlElement, bounds: Rect, subject: Rect, scale: f64) {
    let y = subject.center().y - bounds.y;
    let gaps = [("right", subject.x - bounds.right()), ("left", bounds.x - subject.right())];
    let edge = gaps.into_iter().find(|(_, gap)| (0.0..POINTER_GAP).contains(gap));
    let Some((edge, _)) = edge.filter(|_| (0.0..bounds.height).contains(&y)) else { return };
    let corner = menu.get_attribute("style").unwrap_or_default();
    let _ = menu.set_attribute("style", &format!("{corner};--pointer:{}px", (y * scale) as i32));
    let _ = menu.set_attribute("data-pointer", edge);
}

fn set_corner(menu: &HtmlElement, corner: Option<(f64, f64)>) {
    let _ = menu.remove_attribute("data-pointer");
    let style = corner.map(|(x, y)| format!("left:{}px;top:{}px", x as i32, y as i32));
    let _ = menu.set_attribute("style", &style.unwrap_or_default());
}
