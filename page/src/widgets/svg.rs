//! The components that show a list of shapes on the page as SVG, either interactive and animated or
//! as a static picture. The SVG files that the user saves come from `crates/view/src/svg/`.

use crate::widgets::gesture::{Gestures, Phase, use_handlers};
use crate::widgets::markup::InputMode;
use crate::widgets::patch::{Drawn, Markup, Node, collect_movers, sync};
use crate::widgets::player::{Layer, Player};
use std::rc::Rc;
use view::svg::element as svg;
use view::{Drawing, Shape};
use web_sys::Element;
use yew::prelude::*;
use yew::virtual_dom::VTag;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Rc<Drawing>,
    /// Identifies this drawing to the player.
    pub layer: Layer,
    /// Animates the moving shapes.
    pub player: Player,
    /// The gesture callbacks.
    pub gestures: Gestures,
    /// Whether nodes and messages can be reached and selected by keyboard. It must not change
    /// after the first render.
    #[prop_or_default]
    pub is_focusable: bool,
    /// The zoom factor.
    #[prop_or(1.0)]
    pub zoom: f64,
}

/// An interactive, animated drawing of a scene. Its shapes bypass the virtual DOM.
#[component]
pub fn SvgDrawing(props: &Props) -> Html {
    let root = use_node_ref();
    let shown = use_mut_ref(<(Rc<Drawing>, Vec<Node>)>::default);
    let (role, input_mode) = if props.is_focusable {
        ("group", InputMode::PointerAndKeyboard)
    } else {
        ("img", InputMode::Pointer)
    };
    {
        let (root, player, layer) = (root.clone(), props.player.clone(), props.layer);
        let scene = props.scene.clone();
        use_effect(move || {
            let Some(root) = root.cast::<Element>() else { return };
            let (old, nodes) = &mut *shown.borrow_mut();
            sync(&root, nodes, &old.shapes, &scene.shapes, input_mode);
            let mut movers = Vec::new();
            collect_movers(nodes, &scene.shapes, &mut movers);
            player.set_movers(layer, movers);
            *old = scene;
        });
    }
    let (width, height) = (props.scene.width, props.scene.height);
    let handlers = use_handlers(&root, width, props.gestures.clone());
    html! {
        <svg ref={root} class="drawing" {role} aria-label={props.scene.label.clone()}
            width={number(width * props.zoom)} height={number(height * props.zoom)}
            viewBox={format!("0 0 {} {}", number(width), number(height))}
            onclick={handlers.click()} onkeydown={handlers.key()}
            onpointerdown={handlers.down()} onpointermove={handlers.moved()}
            onpointerup={handlers.up(Phase::Dropped)} onpointercancel={handlers.up(Phase::Canceled)}
            onpointerover={handlers.over()} onpointerleave={handlers.leave()} />
    }
}

/// A static drawing without interaction.
pub fn picture(scene: &Drawing) -> Html {
    still(scene, "img", html! {})
}

/// A static drawing with an interactive overlay.
pub fn overlaid(scene: &Drawing, overlay: Html) -> Html {
    still(scene, "group", overlay)
}

fn still(scene: &Drawing, role: &'static str, overlay: Html) -> Html {
    let (width, height) = (number(scene.width), number(scene.height));
    html! {
        <svg class="drawing" {role} aria-label={scene.label.clone()}
            viewBox={format!("0 0 {width} {height}")}>
            { for scene.shapes.iter().map(draw) }
            { overlay }
        </svg>
    }
}

/// A shape without interaction, for an `<svg>` of the caller.
pub fn draw(shape: &Shape) -> Html {
    let Markup { element, title, children } = shape.markup(InputMode::Pointer);
    let svg::Element { tag, attributes, text } = element;
    let mut element = VTag::new(tag);
    for (name, value) in &attributes {
        if let Some(value) = value.text() {
            element.add_attribute(name, value.into_owned());
        }
    }
    element.add_children(title.map(|title| html! { <title>{ title }</title> }));
    element.add_children(text.map(|text| html! { text }));
    element.add_children(children.iter().map(draw));
    element.into()
}

/// Formats a length as an attribute value.
pub fn number(x: f64) -> AttrValue {
    AttrValue::from(view::format_length(x))
}
