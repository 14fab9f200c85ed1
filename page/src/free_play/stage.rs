//! The stage of free play, and what a click, a right-click, a key or a drag on it does. A run
//! without a scene gets the stage of the stories, with its ring of cards.

use super::clock::Clock;
use super::menu::menu;
use super::motion::Motion;
use crate::stage::key_settings::key_settings;
use crate::stage::partition_gesture::{CutLine, cut_menu, draw_line, on_drag};
use crate::stage::scene::{Fitted, handles};
use crate::stage::scene_patch::{Handle, Handled};
use crate::stage::{Props as Run, Stage};
use crate::widgets::gesture::{Gestures, Phase, Pick, read_target, use_handlers};
use crate::widgets::size::use_size;
use patternscope::draw::{Room, Scene, Subject};
use patternscope::live::Click;
use patternscope::session::{Action, Session};
use patternscope::view::ring::overlay::Side;
use patternscope::view::{Target, TopologyOptions, number};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub run: Run,
    pub clock: Rc<Clock>,
    pub set_held: Callback<bool>,
    /// Whether a panel hides the stage.
    pub is_covered: bool,
}

#[component]
pub fn LiveStage(Props { run, clock, set_held, is_covered }: &Props) -> Html {
    let (container, root) = (use_node_ref(), use_node_ref());
    let size = use_size(&container);
    let line = use_state(|| None::<CutLine>);
    let was_message = use_mut_ref(|| false);
    // The selection whose menu was closed to inspect it.
    let inspected = use_state_eq(|| None::<Target>);
    let (session, panel) = (&run.session, run.panel());
    let rooms = rooms(size, run.text_px);
    let scene = rooms.iter().find_map(|room| session.scene(*room)).map(Rc::new);
    let fitted = scene.clone().filter(|_| size.0 > 0.0 && size.1 > 0.0);
    let fitted = fitted.map(|scene| Fitted::new(scene, size, run.text_px));
    let frame = fitted.as_ref().map_or(Room::Wide.area(), |fitted| fitted.frame);
    let select = {
        let (send, line, inspected) = (run.send.clone(), line.setter(), inspected.setter());
        Callback::from(move |target: Option<Target>| {
            line.set(None);
            inspected.set(None);
            send.emit(Action::Select(target));
        })
    };
    let options = TopologyOptions::default();
    let gestures = Gestures {
        pick: select.reform(|pick: Pick| pick.target),
        hover: Callback::noop(),
        drag: on_drag(session.trace.clone(), options, fitted.clone(), None, line.setter()),
        pinch: Callback::noop(),
    };
    let handlers = use_handlers(&root, frame.width, gestures);
    let clicks =
        scene.as_ref().map_or_else(Vec::new, |it| session.trace.live_clicks(session.cursor, it));
    let motion = html! {
        <Motion session={session.clone()} send={run.send.clone()} clock={clock.clone()}
            scene={fitted.as_ref().map(|it| it.scene.clone())} set_held={set_held.clone()}
            handles={scene.as_ref()
                .map_or_else(Rc::default, |it| all_handles(session, it, &clicks))}
            holds={*is_covered || line.is_some()} />
    };
    let act = act_on_item(clicks, &run.send, &select);
    let on_click = {
        let (act, otherwise, was_message) = (act.clone(), handlers.click(), was_message.clone());
        move |event: MouseEvent| {
            // The press has already selected a message, wherever the click ends.
            if !was_message.replace(false) && !act.emit(event.clone().into()) {
                otherwise.emit(event);
            }
        }
    };
    let on_key = {
        let (act, otherwise) = (act.clone(), handlers.key());
        move |event: KeyboardEvent| {
            if !matches!(event.key().as_str(), " " | "Enter") || !act.emit(event.clone().into()) {
                otherwise.emit(event);
            }
        }
    };
    let on_context_menu = {
        let select = select.clone();
        move |event: MouseEvent| match read_target(&event) {
            Some(target) => {
                event.prevent_default();
                select.emit(Some(target));
            }
            None => _ = act.emit(event.into()),
        }
    };
    // A message would move on before the click ends, so a press already selects it.
    let on_down = {
        let otherwise = handlers.down();
        move |event: PointerEvent| {
            let message = read_target(&event).filter(|it| matches!(it, Target::Letter(_)));
            was_message.replace(message.is_some());
            match message {
                Some(_) => select.emit(message),
                None => otherwise.emit(event),
            }
        }
    };
    let inspect = {
        let (inspected, inspect, selected) =
            (inspected.setter(), run.inspect.clone(), session.selected);
        Callback::from(move |()| {
            inspected.set(selected);
            inspect.emit(());
        })
    };
    let view_box = [frame.x, frame.y, frame.width, frame.height].map(number).join(" ");
    let with_menu = session.selected.filter(|it| Some(*it) != *inspected).zip(fitted.as_ref());
    html! {
        <>
            if let Some(scene) = &scene {
                { key_settings(&panel, scene.verdict.as_ref()) }
            } else {
                <Stage ..run.clone() />
            }
            <section class={classes!("stage", scene.is_none().then_some("unused"))} ref={container}
                aria-label="Scene" data-test={scene.is_some().then_some("stage")} tabindex="-1">
                <svg ref={root} class="scene" role="group" viewBox={view_box}
                    aria-label={scene.as_ref().map(|scene| scene.summary.clone())}
                    onclick={on_click} onkeydown={on_key} oncontextmenu={on_context_menu}
                    onpointerdown={on_down} onpointermove={handlers.moved()}
                    onpointerup={handlers.up(Phase::Dropped)}
                    onpointercancel={handlers.up(Phase::Canceled)}>{ motion }</svg>
                if let Some(line) = &*line {
                    { draw_line(line, (frame.width, frame.height)) }
                }
            </section>
            if let Some(cut_line) = line.as_ref().filter(|line| line.done) {
                { cut_menu(&panel, cut_line, Side::Top, line.setter()) }
            } else if let Some((target, fitted)) = with_menu {
                { menu(&panel, target, fitted, &inspect) }
            }
        </>
    }
}

/// Returns the rooms to try, best first. A wide stage gets a wide scene even if its text is then
/// small, so that the picture stays the same when the diagram takes some of the height.
fn rooms((width, height): (f64, f64), text_px: f64) -> Vec<Room> {
    let mut rooms = Room::fitting(width, height, text_px);
    if width > 1.6 * height && width > 480.0 {
        rooms.retain(|room| *room != Room::Narrow);
        rooms.extend([Room::Presenting, Room::Narrow]);
    }
    rooms
}

/// Returns the callback that applies the effect of the item on which an event occurred. It returns
/// whether that item has an effect.
fn act_on_item(
    clicks: Vec<(String, Click)>,
    send: &Callback<Action>,
    select: &Callback<Option<Target>>,
) -> Callback<Event, bool> {
    let (send, select) = (send.clone(), select.clone());
    Callback::from(move |event: Event| {
        let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let key = element.and_then(|it| it.closest(".acts").ok()??.get_attribute("data-key"));
        let Some((_, click)) = clicks.iter().find(|(item, _)| Some(item) == key.as_ref()) else {
            return false;
        };
        event.prevent_default();
        select.emit(if let Click::Menu(node) = click { Some(Target::Node(*node)) } else { None });
        match click {
            Click::Act(_, text) => send.emit(Action::AddAct(text.clone())),
            Click::Set(_, name, value) => {
                send.emit(Action::SetParam(name, Some(value.to_string())))
            }
            Click::Menu(_) => {}
        }
        true
    })
}

/// Returns the handles of the nodes and messages, and those of the items that act.
fn all_handles(session: &Session, scene: &Scene, clicks: &[(String, Click)]) -> Rc<[Handle]> {
    let selectable = handles(session, scene);
    let acting = clicks.iter().map(|(key, click)| {
        let label = match click {
            Click::Act(label, _) | Click::Set(label, ..) => label.clone(),
            Click::Menu(node) => session.trace.name(*node).to_string(),
        };
        let own = match scene.item(key).and_then(|item| item.subject) {
            Some(Subject::Node(node)) => {
                selectable.iter().find(|it| it.of == Handled::Target(Target::Node(node)))
            }
            _ => None,
        };
        let class = own.map_or_else(|| "acts".to_string(), |own| format!("{} acts", own.class));
        Handle { of: Handled::Key(key.clone()), class, label }
    });
    acting.chain(selectable.iter().cloned()).collect()
}
