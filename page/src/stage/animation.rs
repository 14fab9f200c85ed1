//! Draws a scene, and animates the way from one scene to the next.

use crate::address::window;
use crate::motion::reduced_motion;
use crate::widgets::gesture::write_target;
use patternscope::draw::{Item, Scene, Subject};
use patternscope::view::stage::{Element, element, frame};
use patternscope::view::{Target, number};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// How a node or a message is presented beyond its shapes.
#[derive(Clone, PartialEq)]
pub struct Handle {
    pub target: Target,
    /// Its CSS classes: its kind, its status, and whether it is selected or pointed at.
    pub class: String,
    /// Its tooltip, which is also its name for a screen reader.
    pub label: String,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Rc<Scene>,
    pub handles: Rc<[Handle]>,
    /// The position in the story. When it decreases, the transition plays in reverse.
    pub position: (u32, usize),
    /// How long the transition to this scene takes.
    pub duration_ms: f64,
}

struct Transition {
    from: Rc<Scene>,
    is_reverse: bool,
    duration_ms: f64,
    /// Set by the first frame.
    start_ms: Option<f64>,
}

/// The items of a scene, inside an `<svg>`.
pub struct Animation {
    shown: Rc<Scene>,
    transition: Option<Transition>,
    on_frame: Closure<dyn FnMut(f64)>,
    /// The id of the pending animation frame.
    request: Option<i32>,
}

impl Component for Animation {
    /// The time of an animation frame, in ms.
    type Message = f64;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Animation {
        let link = ctx.link().clone();
        let on_frame = Closure::new(move |now_ms: f64| link.send_message(now_ms));
        Animation { shown: ctx.props().scene.clone(), transition: None, on_frame, request: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let new = ctx.props();
        if new.scene == old.scene {
            return true;
        }
        if reduced_motion() || new.scene.room != self.shown.room {
            (self.shown, self.transition) = (new.scene.clone(), None);
            return true;
        }
        self.transition = Some(Transition {
            from: self.shown.clone(),
            is_reverse: new.position < old.position,
            duration_ms: new.duration_ms.max(1.0),
            start_ms: None,
        });
        self.request_frame();
        true
    }

    fn update(&mut self, ctx: &Context<Self>, now_ms: f64) -> bool {
        self.request = None;
        let Some(transition) = &mut self.transition else { return false };
        // The first frame already moves, or fast playback would restart before anything did.
        let start_ms = *transition.start_ms.get_or_insert(now_ms - 16.0);
        let (time, target) = ((now_ms - start_ms) / transition.duration_ms, &ctx.props().scene);
        if time >= 1.0 {
            (self.shown, self.transition) = (target.clone(), None);
            return true;
        }
        self.shown = Rc::new(if transition.is_reverse {
            frame(target, &transition.from, 1.0 - time)
        } else {
            frame(&transition.from, target, time)
        });
        self.request_frame();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let handle = |target: Target| ctx.props().handles.iter().find(|it| it.target == target);
        // Separate groups keep the nodes in place in the DOM, and with them the keyboard focus.
        let mut groups: [Vec<Html>; 3] = Default::default();
        for item in self.shown.layers() {
            let (group, handle) = match item.subject {
                Some(Subject::Node(node)) => (1, handle(Target::Node(node))),
                Some(Subject::Message(id)) => (2, handle(Target::Letter(id))),
                _ => (usize::from(!item.is_backdrop), None),
            };
            let key = item.key.clone();
            groups[group].push(html! { <Piece {key} {item} handle={handle.cloned()} /> });
        }
        let is_moving = self.transition.is_some().then_some("");
        let group = |items: Vec<Html>| html! { <g>{ for items.into_iter() }</g> };
        html! { <g data-moving={is_moving}>{ for groups.into_iter().map(group) }</g> }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Some(request) = self.request {
            let _ = window().cancel_animation_frame(request);
        }
    }
}

impl Animation {
    fn request_frame(&mut self) {
        if self.request.is_none() {
            let callback = self.on_frame.as_ref().unchecked_ref();
            self.request = window().request_animation_frame(callback).ok();
        }
    }
}

#[derive(Properties, PartialEq)]
struct PieceProps {
    item: Item,
    handle: Option<Handle>,
}

/// A top-level item. As a component, it is drawn again only when it has changed.
#[component]
fn Piece(PieceProps { item, handle }: &PieceProps) -> Html {
    let target = item.subject.map(|subject| match subject {
        Subject::Node(node) | Subject::PartOf(node) => write_target(Target::Node(node)),
        Subject::Message(id) => write_target(Target::Letter(id)),
    });
    let is_button = matches!(item.subject, Some(Subject::Node(_)));
    let hit = item.bounds.grown(4.0);
    html! {
        <g class={handle.as_ref().map(|handle| handle.class.clone())} data-key={item.key.clone()}
            data-target={target} opacity={item.opacity_attribute()}
            role={is_button.then_some("button")} tabindex={is_button.then_some("0")}>
            if let Some(handle) = handle {
                <title>{ handle.label.clone() }</title>
                <rect class="halo" x={number(hit.x)} y={number(hit.y)} width={number(hit.width)}
                    height={number(hit.height)} rx="14" />
            }
            { contents(item) }
        </g>
    }
}

fn contents(item: &Item) -> Html {
    let shapes = item.shapes.iter().map(|shape| {
        let Element { tag, attributes, text } =
            element(shape, &|color| format!("var({})", color.variable()));
        let mut tag = VTag::new(tag);
        for (name, value) in attributes {
            tag.add_attribute(name, value);
        }
        if let Some(text) = text {
            tag.add_child(text.to_string().into());
        }
        Html::from(tag)
    });
    let children = item.children.iter().map(|child| {
        html! {
            <g key={child.key.clone()} data-key={child.key.clone()}
                opacity={child.opacity_attribute()}>{ contents(child) }</g>
        }
    });
    html! { <><>{ for shapes }</><>{ for children }</></> }
}
