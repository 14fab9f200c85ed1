//! Renders shapes as SVG elements. The attributes `data-target` and `data-grip` of a group say what
//! a click selects and what a drag moves. [`gesture`](crate::widgets::gesture) reads them.
//!
//! Few shapes change from one event to the next. Each is its own component, so that only the
//! changed ones are rebuilt and diffed.

use crate::widgets::gesture::{Gestures, Phase, use_handlers, write_grip, write_target};
use crate::widgets::player::{Animation, Layer, Mover, Player};
use patternscope::view::svg::anchor_word;
use patternscope::view::{Dial, Group, Point, Scene, Shape, Target, Track};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::html::IntoPropValue;
use yew::prelude::*;
use yew::virtual_dom::VNode;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Picture,
    /// Identifies this drawing to the player.
    pub layer: Layer,
    /// Animates the moving shapes.
    pub player: Player,
    /// The gesture callbacks.
    pub gestures: Gestures,
    /// Whether nodes can be reached and selected by keyboard.
    #[prop_or_default]
    pub reachable: bool,
    /// The zoom factor.
    #[prop_or(1.0)]
    pub zoom: f64,
}

/// A scene with reference-counted shapes, so that unchanged ones can be reused.
#[derive(Clone, PartialEq)]
pub struct Picture {
    width: f64,
    height: f64,
    label: AttrValue,
    shapes: Vec<Rc<Shape>>,
}

impl IntoPropValue<Picture> for Scene {
    fn into_prop_value(self) -> Picture {
        let Scene { width, height, label, shapes } = self;
        let shapes = shapes.into_iter().map(Rc::new).collect();
        Picture { width, height, label: label.into(), shapes }
    }
}

#[derive(Properties, PartialEq)]
struct Drawn {
    shape: Rc<Shape>,
    reachable: bool,
}

/// One top-level shape, including its children.
struct Piece;

impl Component for Piece {
    type Message = ();
    type Properties = Drawn;

    fn create(_: &Context<Piece>) -> Piece {
        Piece
    }

    fn view(&self, ctx: &Context<Piece>) -> Html {
        draw(&ctx.props().shape, ctx.props().reachable)
    }
}

/// An interactive, animated drawing of a scene.
#[component]
pub fn Drawing(props: &Props) -> Html {
    let root = use_node_ref();
    // Unregister this drawing's moving elements from the player, because this render may reuse them
    // for other shapes. The effect below registers the new ones.
    props.player.set_movers(props.layer, Vec::new());
    {
        let (root, player, layer) = (root.clone(), props.player.clone(), props.layer);
        let mut moves = Vec::new();
        props.scene.shapes.iter().for_each(|shape| collect(shape, &mut moves));
        use_effect(move || {
            if let Some(root) = root.cast::<Element>() {
                player.set_movers(layer, pair(&root, moves));
            }
        });
    }
    let (width, height) = (props.scene.width, props.scene.height);
    let handlers = use_handlers(&root, width, props.gestures.clone());
    let role = if props.reachable { "group" } else { "img" };
    let (shapes, reachable) = (props.scene.shapes.iter(), props.reachable);
    html! {
        <svg ref={root} class="drawing" {role} aria-label={props.scene.label.clone()}
            width={number(width * props.zoom)} height={number(height * props.zoom)}
            viewBox={format!("0 0 {} {}", number(width), number(height))}
            onclick={handlers.click()} onkeydown={handlers.key()}
            onpointerdown={handlers.down()} onpointermove={handlers.moved()}
            onpointerup={handlers.up(Phase::Dropped)} onpointercancel={handlers.up(Phase::Canceled)}
            onpointerover={handlers.over()} onpointerleave={handlers.leave()}>
            { for shapes.map(|shape| html! { <Piece shape={shape.clone()} {reachable} /> }) }
        </svg>
    }
}

/// A static drawing without interaction.
pub fn picture(scene: &Scene) -> Html {
    still(scene, "img", html! {})
}

/// A static drawing with an interactive overlay.
pub fn overlaid(scene: &Scene, over: Html) -> Html {
    still(scene, "group", over)
}

fn still(scene: &Scene, role: &'static str, over: Html) -> Html {
    let (width, height) = (number(scene.width), number(scene.height));
    html! {
        <svg class="drawing" {role} aria-label={scene.label.clone()}
            viewBox={format!("0 0 {width} {height}")}>
            { for scene.shapes.iter().map(|shape| draw(shape, false)) }
            { over }
        </svg>
    }
}

fn draw(shape: &Shape, reachable: bool) -> Html {
    match shape {
        Shape::Line { from, to, class } => html! {
            <line x1={number(from.x)} y1={number(from.y)} x2={number(to.x)} y2={number(to.y)}
                class={AttrValue::from(class.clone())} />
        },
        Shape::Path { d, class } => html! {
            <path d={d.clone()} class={AttrValue::from(class.clone())} />
        },
        Shape::Circle { at, r, class } => html! {
            <circle cx={number(at.x)} cy={number(at.y)} r={number(*r)}
                class={AttrValue::from(class.clone())} />
        },
        Shape::Rect { at, width, height, r, class } => html! {
            <rect x={number(at.x)} y={number(at.y)} width={number(*width)}
                height={number(*height)} rx={number(*r)}
                class={AttrValue::from(class.clone())} />
        },
        Shape::Text { at, anchor, text, class } => html! {
            <text x={number(at.x)} y={number(at.y)} text-anchor={anchor_word(*anchor)}
                class={AttrValue::from(class.clone())}>{ text.clone() }</text>
        },
        Shape::Dial(dial) => match dial.track {
            Track::Circle => draw_dial(dial),
            Track::Line => draw_fuse(dial),
        },
        Shape::Group(group) => draw_group(group, reachable),
    }
}

fn draw_group(group: &Group, reachable: bool) -> VNode {
    // The player positions moving groups. They still need an initial transform, or an element
    // reused for a static group would keep its last position.
    let placed = group.motion.is_some() || group.at != Point::default();
    let (x, y) = (number(group.at.x), number(group.at.y));
    let transform = placed.then(|| format!("translate({x} {y})"));
    let moves = group.motion.map(|_| AttrValue::from(""));
    // A node without a label, as in a large cluster, is not a tab stop. The N key still cycles
    // through all nodes.
    let named = group.label.is_some();
    let button = reachable && named && matches!(group.target, Some(Target::Node(_)));
    html! {
        <g class={AttrValue::from(group.class.clone())} {transform} data-motion={moves}
            data-target={group.target.map(write_target)} data-grip={group.grip.map(write_grip)}
            role={button.then_some("button")} tabindex={button.then_some("0")}>
            // The `<title>` is the tooltip and also the button's accessible name. Text that is
            // drawn inside the group is not part of that name.
            if let Some(label) = &group.label {
                <title>{ label.clone() }</title>
            }
            { for group.shapes.iter().map(|shape| draw(shape, reachable)) }
        </g>
    }
}

/// A countdown arc. The player updates its dash offset.
fn draw_dial(dial: &Dial) -> Html {
    let (x, y, length) = (number(dial.at.x), number(dial.at.y), number(dial.length()));
    html! {
        <circle cx={x.clone()} cy={y.clone()} r={number(dial.r)} data-motion=""
            class={AttrValue::from(dial.class.clone())} transform={format!("rotate(-90 {x} {y})")}
            stroke-dasharray={format!("{length} {length}")}
            stroke-dashoffset={number(dial.gone(dial.now))} />
    }
}

/// A countdown along a straight line.
fn draw_fuse(dial: &Dial) -> Html {
    let (x, y, length) = (number(dial.at.x), number(dial.at.y), number(dial.length()));
    html! {
        <path d={format!("M{x} {y}h{length}")} data-motion=""
            class={AttrValue::from(dial.class.clone())}
            stroke-dasharray={format!("{length} {length}")}
            stroke-dashoffset={number(dial.gone(dial.now))} />
    }
}

/// Formats a length as an attribute value.
pub fn number(x: f64) -> AttrValue {
    AttrValue::from(patternscope::view::number(x))
}

/// Collects a shape's animations in document order.
fn collect(shape: &Shape, moves: &mut Vec<Animation>) {
    match shape {
        Shape::Group(group) => {
            moves.extend(group.motion.map(Animation::Way));
            group.shapes.iter().for_each(|shape| collect(shape, moves));
        }
        Shape::Dial(dial) => moves.push(Animation::Dial(dial.clone())),
        _ => {}
    }
}

fn pair(root: &Element, moves: Vec<Animation>) -> Vec<Mover> {
    let Ok(found) = root.query_selector_all("[data-motion]") else {
        return Vec::new();
    };
    let elements = (0..found.length()).filter_map(|at| found.item(at));
    let elements = elements.filter_map(|node| node.dyn_into::<Element>().ok());
    let mover = |(element, moves): (Element, Animation)| {
        let trail = element.query_selector(":scope > .trail").ok().flatten();
        Mover { element, trail, moves }
    };
    elements.zip(moves).map(mover).collect()
}
