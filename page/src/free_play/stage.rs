//! The stage of free play. It shares its clicks and its menu with the stage of the stories. A run
//! without a scene gets that stage itself, with its ring of cards.

use super::announcer::Announcer;
use super::clock::Clock;
use super::motion::Motion;
use super::slide::use_slide;
use crate::browser::is_narrow;
use crate::stage::choices::Effect;
use crate::stage::clicks::{Acting, use_listeners};
use crate::stage::effects::{acting, clicks_in};
use crate::stage::key_settings::key_settings;
use crate::stage::menu::split::CutMenu;
use crate::stage::menu::{self, Place, selection_menu};
use crate::stage::partition_gesture::{CutLine, draw_line, on_drag};
use crate::stage::scene::{Fitted, rooms};
use crate::stage::scene_patch::{Handle, Handled};
use crate::stage::{Props as Run, Stage, use_motion};
use crate::widgets::gesture::{Gestures, Phase, Pick, use_handlers};
use crate::widgets::size::use_stage_sizes;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Room, Scene};
use lesson::run::Trace;
use session::{Action, Select, Session};
use sim::NodeId;
use std::rc::Rc;
use view::ring::overlay::PanelPosition;
use view::{Target, TopologyOptions, format_length};
use yew::prelude::*;

/// The smallest label on a tablet or a phone: 12 CSS pixels, less a margin for rounding.
const LABEL_PX_MIN: f64 = 11.99;

/// The functions with which a page frames the scene in its own way. Such a stage has no settings.
#[derive(Copy, Clone)]
pub struct Framing {
    /// Returns the scene for a stage of this size.
    pub fit: fn(&Session, (f64, f64)) -> Option<Fitted>,
    /// Changes the scene of each frame.
    pub adjust: fn(&Session, &mut Scene),
    /// Returns the accessible names of the nodes at an event.
    pub labels: fn(&Trace, u32) -> Vec<(NodeId, String)>,
}

impl Framing {
    /// Returns `handles` with this framing's names for the nodes.
    fn named(&self, session: &Session, handles: &[Handle]) -> Rc<[Handle]> {
        let mut handles = handles.to_vec();
        for (node, label) in (self.labels)(&session.trace, session.cursor()) {
            let own = Handled::Target(Target::Node(node));
            if let Some(handle) = handles.iter_mut().find(|it| it.of == own) {
                handle.label = label;
            }
        }
        handles.into()
    }
}

/// A stage keeps its framing.
impl PartialEq for Framing {
    fn eq(&self, _: &Framing) -> bool {
        true
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub run: Run,
    pub clock: Rc<Clock>,
    pub set_held: Callback<bool>,
    /// Whether a panel hides the stage.
    pub is_covered: bool,
    #[prop_or_default]
    pub framing: Option<Framing>,
}

/// Returns the rooms to try, best first. On a tablet or a phone, the narrow room replaces one whose
/// labels would be too small.
fn live_rooms(size: (f64, f64), text_px: f64) -> Vec<Room> {
    let mut rooms = rooms(size, text_px);
    let label_px = |room: Room| room.scale_in(size.0, size.1) * MIN_FONT_SIZE;
    let is_small = |room: &Room| label_px(*room) < LABEL_PX_MIN.min(label_px(Room::Narrow));
    if rooms.first().is_some_and(is_small) && is_narrow() {
        rooms.insert(0, Room::Narrow);
    }
    rooms
}

#[component]
pub fn LiveStage(Props { run, clock, set_held, is_covered, framing }: &Props) -> Html {
    let (container, root) = (use_node_ref(), use_node_ref());
    let [size, undivided] = use_stage_sizes(&container);
    let line = use_state(|| None::<CutLine>);
    let (session, panel) = (&run.session, run.panel());
    let cut_line = line.as_ref().filter(|line| line.belongs_to(session));
    let fitted = match framing {
        Some(framing) => (framing.fit)(session, size),
        None => {
            let rooms = live_rooms(undivided, run.text_px);
            let scene = rooms.iter().find_map(|room| session.inspector().scene(*room));
            scene.map(|scene| Fitted::new(Rc::new(scene), size, run.text_px))
        }
    };
    let scene = fitted.as_ref().map(|fitted| fitted.scene.clone());
    run.player.set_room(scene.as_ref().map(|scene| scene.room));
    use_motion();
    let fitted = fitted.filter(|_| size.0 > 0.0 && size.1 > 0.0);
    let frame = fitted.as_ref().map_or(Room::Wide.area(), |fitted| fitted.frame);
    let pick = {
        let (send, line, selected) = (run.send.clone(), line.setter(), session.selected());
        Callback::from(move |Pick { target, .. }| {
            line.set(None);
            // A second click deselects.
            send.emit(Action::Select(Select::Target(target.filter(|_| target != selected))));
        })
    };
    let options = TopologyOptions::default();
    let clicks = scene.as_ref().map(|it| clicks_in(&session.trace, session.cursor(), it));
    let clicks = clicks.unwrap_or_default();
    let cut = on_drag(session.trace.clone(), options, fitted.clone(), None, line.setter());
    let (grab, drag) = use_slide(&panel, fitted.clone(), &clicks, cut);
    let gestures =
        Gestures { pick: pick.clone(), hover: Callback::noop(), drag, pinch: Callback::noop() };
    let handlers = use_handlers(&root, frame.width, gestures);
    let effect = Effect::InPlace;
    let Acting { handles, intervene } = match &scene {
        Some(it) => acting(&panel, effect, it, clicks),
        None => Acting { handles: Rc::default(), intervene: Callback::from(|_| false) },
    };
    let handles = framing.map_or_else(|| handles.clone(), |it| it.named(session, &handles));
    let listeners = use_listeners(&handlers, &pick, &intervene);
    let motion = html! {
        <Motion session={session.clone()} send={run.send.clone()} clock={clock.clone()}
            scene={fitted.as_ref().map(|it| it.scene.clone())} set_held={set_held.clone()}
            {handles} framing={*framing} holds={*is_covered || cut_line.is_some()} />
    };
    let view_box = [frame.x, frame.y, frame.width, frame.height].map(format_length).join(" ");
    let cut_menu = cut_line.filter(|line| line.done).map(|cut_line| CutMenu {
        panel: panel.clone(),
        effect,
        line: cut_line.clone(),
        fitted: fitted.clone(),
        side: PanelPosition::Top,
        set: line.setter(),
    });
    let menu = session.selected().zip(fitted).map(|(target, fitted)| menu::Props {
        panel: panel.clone(),
        target,
        effect,
        place: fitted.bounds(target).map(|bounds| Place::Beside(fitted, bounds)),
        side: PanelPosition::Top,
        inspect: run.inspect.clone(),
    });
    html! {
        <>
            if let Some(scene) = &scene {
                if framing.is_none() {
                    { key_settings(&panel, session.playback().status_line(scene)) }
                }
            } else {
                <Stage ..run.clone() />
            }
            <section class={classes!("stage", scene.is_none().then_some("unused"))} ref={container}
                aria-label="Scene" data-test={scene.is_some().then_some("stage")} tabindex="-1"
                onpointerdown={grab}>
                <svg ref={root} class="scene" role="group" viewBox={view_box}
                    aria-label={scene.as_ref().map(|scene| scene.summary.clone())}
                    onclick={listeners.click} onkeydown={listeners.key}
                    oncontextmenu={listeners.context_menu}
                    onpointerdown={listeners.down} onpointermove={handlers.moved()}
                    onpointerup={handlers.up(Phase::Dropped)}
                    onpointercancel={handlers.up(Phase::Canceled)}>{ motion }</svg>
                if let Some(line) = cut_line {
                    { draw_line(line, (frame.width, frame.height)) }
                }
            </section>
            <Announcer ..panel.clone() />
            if let Some(menu) = &cut_menu {
                { menu.view() }
            } else if let Some(menu) = &menu {
                { selection_menu(menu) }
            }
        </>
    }
}
