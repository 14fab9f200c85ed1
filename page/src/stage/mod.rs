//! The stage, which shows the nodes and messages as a scene or as a ring of cards. A click selects,
//! a second click deselects, and a Shift-click compares two nodes. Also sets the scene's minimum
//! text size and the ring's maximum zoom. On a small stage, the ring is compact.
//!
//! `partition_gesture.rs` and `setting_lines.rs` handle drags.

pub mod animation;
pub mod announcer;
pub mod arguments;
pub mod blame;
pub mod broken_guarantee;
pub mod subtitle;
mod look_ahead;
pub mod choices;
pub mod clicks;
pub mod effects;
mod first_touch;
pub mod key_settings;
pub mod menu;
pub mod partition_gesture;
pub mod ring;
pub mod scene;
pub mod scene_patch;
mod setting_lines;

use crate::by_address::ByAddress;
use crate::chunks::{self, Urgency, use_chunks};
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::widgets::experiment::use_experiment;
use crate::widgets::gesture::{Gestures, Pick};
use crate::widgets::player::{Layer, Player, reduced_motion};
use crate::widgets::size::use_stage_sizes;
use crate::widgets::svg;
use choices::Effect;
use first_touch::{FirstTouch, use_first_touch};
use key_settings::key_settings;
use menu::Place;
use menu::split::CutMenu;
use menu::wire::{Wire, WireMenu};
use partition_gesture::{CutLine, draw_line, on_drag};
use ring::Ring;
use scene::{Fitted, SceneView};
use session::{Action, Inspect, NarrationSource, Select, Session};
use setting_lines::use_setting_lines;
use sim::NodeId;
use std::rc::Rc;
use view::ring::overlay::PanelPosition;
use view::{Target, TopologyOptions};
use yew::prelude::*;

/// The default minimum size of a scene's text on the screen, in CSS pixels.
pub const TEXT_PX: f64 = 13.0;
/// Maximum zoom factor of the ring of cards, which is shown when there is no scene.
const RING_ZOOM_MAX: f64 = 1.5;

/// The properties that the stage and the diagram share.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<Action>,
    pub player: Player,
    /// Opens the inspector for the selection.
    #[prop_or_default]
    pub inspect: Callback<()>,
    /// The nodes whose lanes the diagram shows, if the user has chosen them.
    #[prop_or_default]
    pub lanes: Option<Rc<[NodeId]>>,
    /// The desired minimum size of a scene's text on the screen, in CSS pixels.
    #[prop_or(TEXT_PX)]
    pub text_px: f64,
    /// Whether the user is editing the recorded run, so that acting does not lead to free play.
    #[prop_or_default]
    pub is_editing: bool,
    /// The event at which the diagram's axis ends, if the trace goes on beyond the run.
    #[prop_or_default]
    pub fitted: Option<u32>,
}

impl Props {
    /// Returns the callback that dispatches hover changes.
    pub fn on_hover(&self) -> Callback<Option<Target>> {
        let (send, hovered) = (self.send.clone(), self.session.selection.hovered());
        Callback::from(move |target| {
            if target != hovered {
                send.emit(Action::Select(Select::Hover(target)));
            }
        })
    }

    /// Returns the session and its action callback as a `Panel`.
    pub fn panel(&self) -> Panel {
        Panel { session: self.session.clone(), send: self.send.clone() }
    }
}

/// The stage. It shows the pattern's scene or, if there is none, the nodes as cards on a ring. Both
/// include the messages in flight.
#[component]
pub fn Stage(props: &Props) -> Html {
    let container = use_node_ref();
    let [(width, height), undivided] = use_stage_sizes(&container);
    let session = &props.session;
    let line = use_state(|| None::<CutLine>);
    let cut_line = line.as_ref().filter(|line| line.belongs_to(session));
    let wire = use_state(|| None::<Wire>);
    let open_wire = (*wire).clone().filter(|it| it.belongs_to(session));
    let measured = width > 0.0 && height > 0.0;
    let moment = (session.trace.digest(), use_experiment(&session.link), session.cursor());
    let rooms = scene::rooms(undivided, props.text_px);
    let planned = session.clip().and_then(|clip| clip.end_scene()).cloned().map(ByAddress);
    let style =
        (planned, use_motion(), session.story().narration_source() == NarrationSource::Step);
    let scene = use_memo((moment, style, session.story().scene_options(), rooms), |(.., rooms)| {
        rooms.iter().find_map(|room| session.inspector().scene(*room)).map(Rc::new)
    });
    props.player.set_room((*scene).as_ref().map(|scene| scene.room));
    look_ahead::use_look_ahead(session, &props.player);
    let fit = |scene| Fitted::new(scene, (width, height), props.text_px);
    let fitted = (*scene).clone().filter(|_| measured).map(fit);
    let ring = scene.is_none().then(Ring::get).flatten();
    let redraw = use_force_update();
    let on_ring_loaded = use_callback((), move |(), ()| redraw.force_update());
    let ring_zoom = use_memo((Rc::as_ptr(&session.trace), [width, height], ring.is_some()), |_| {
        ring.map_or(1.0, |ring| (ring.max_zoom)(&session.trace, (width, height), RING_ZOOM_MAX))
    });
    let zoom = fitted.as_ref().map_or(*ring_zoom, |fitted| fitted.scale);
    let options = TopologyOptions {
        width: width / zoom,
        height: height / zoom,
        selected: session.selected(),
        hovered: session.selection.hovered(),
        compared_node: session.selection.compared_node(),
        compact: width < 460.0 || height < 230.0,
        shows_all_nodes: !session.follows_story(),
    };
    let pick = {
        let (selected, send, line) = (session.selected(), props.send.clone(), line.setter());
        let wire = wire.setter();
        Callback::from(move |Pick { target, extends, .. }: Pick| {
            line.set(None);
            wire.set(None);
            if let (true, Some(Target::Node(node)), Some(Target::Node(other))) =
                (extends, selected, target)
            {
                return send.emit(Action::Inspect(Inspect::CompareNodes(node, Some(other))));
            }
            // A second click deselects.
            send.emit(Action::Select(Select::Target(if target == selected {
                None
            } else {
                target
            })));
        })
    };
    let drag = if session.inspector().offers_split() {
        on_drag(session.trace.clone(), options.clone(), fitted.clone(), ring, line.setter())
    } else {
        Callback::noop()
    };
    let gestures = Gestures { pick, hover: props.on_hover(), drag, pinch: Callback::from(|_| ()) };
    let panel = props.panel();
    let branches = session.acting().can_branch() && !props.is_editing;
    let effect = if branches { Effect::Branch } else { Effect::InPlace };
    let FirstTouch { touch, loader, acting } =
        use_first_touch(&panel, effect, (*scene).as_ref(), &wire.setter());
    let (setting_lines, on_draw) = use_setting_lines(&panel, &fitted);
    let size = (menu::SIZE.0 / zoom, menu::SIZE.1 / zoom);
    // Place the menu near the selection, where it hides as little of the drawing as possible.
    let menu_position = match (session.selected(), &fitted) {
        (Some(target), Some(fitted)) => {
            fitted.bounds(target).map(|bounds| Place::Beside(fitted.clone(), bounds))
        }
        (Some(Target::Node(node)), None) if measured => ring.map(|ring| {
            let at = (ring.beside)(&session.trace, &options, node, size);
            Place::At(at.x * zoom, at.y * zoom)
        }),
        _ => None,
    };
    let side =
        ring.map_or(PanelPosition::Top, |ring| (ring.best_side)(&session.trace, &options, size));
    let verdict = (*scene).as_ref().and_then(|scene| session.playback().status_line(scene));
    html! {
        <>
        { key_settings(&panel, verdict) }
        <section class="stage" aria-label="Stage" data-test="stage" tabindex="-1" ref={container}
            onpointermove={touch.reform(drop)} onpointerdown={touch.reform(drop)}
            onfocusin={touch.reform(drop)}>
            { loader }
            if let Some((fitted, acting)) = fitted.clone().zip(acting) {
                <SceneView session={session.clone()} {fitted} {gestures} {acting} {on_draw} />
                { setting_lines }
            } else if let Some(ring) = ring.filter(|_| measured) {
                { (ring.drawing)(svg::Props {
                    scene: Rc::new((ring.topology)(&session.trace, session.cursor(), &options)),
                    layer: Layer::Stage,
                    player: props.player.clone(),
                    is_focusable: true,
                    gestures,
                    zoom,
                }) }
            } else if measured {
                <Lazy view={LazyView::Ring(on_ring_loaded)} />
            }
            if let Some(line) = cut_line {
                { draw_line(line, (options.width, options.height)) }
            }
        </section>
        if let Some(cut_line) = cut_line {
            if cut_line.done {
                <Lazy view={LazyView::CutMenu(Rc::new(CutMenu { panel, effect, side, fitted,
                    line: cut_line.clone(), set: line.setter() }))} />
            }
        } else if let Some((open, fitted)) = open_wire.zip(fitted) {
            <Lazy view={LazyView::WireMenu(Rc::new(WireMenu { panel, effect, fitted,
                wire: open, set: wire.setter() }))} />
        } else if let Some(target) = session.selected() {
            <Lazy view={LazyView::SelectionMenu(menu::Props { panel, target, effect,
                place: menu_position, side, inspect: props.inspect.clone() })} />
        }
        </>
    }
}

/// Fetches the code for motion, and returns whether it has loaded. With reduced motion, a release
/// leaves that to the prefetching, which a reader can switch off to save data.
#[hook]
pub fn use_motion() -> bool {
    let chunk = session::chunks::motion();
    let can_wait = cfg!(feature = "chunks") && reduced_motion();
    let is_loaded = chunks::is_loaded(&chunk);
    use_chunks(Vec::from_iter((!can_wait).then_some(chunk)), chunks::Place::InView, Urgency::Now);
    is_loaded
}

/// Returns the CSS class `no-mechanism` if the current chapter hides the diagram's labels. A
/// chapter hides them if they would reveal a mechanism before the story introduces it.
pub fn mechanism_class(session: &Session) -> Option<&'static str> {
    let chapter = session.story().part().and(session.chapter());
    chapter.is_some_and(|(_, chapter)| chapter.hides_mechanism).then_some("no-mechanism")
}

/// Returns the CSS class `stepping` if the subtitle speaks in place of the story's text, and also
/// `playing` while a way plays.
pub fn narrator_class(session: &Session) -> Option<&'static str> {
    match session.story().narration_source() {
        NarrationSource::Part => None,
        NarrationSource::Step => Some("stepping"),
        NarrationSource::Title => Some("stepping playing"),
    }
}

/// Returns the CSS variable that sizes the diagram by its number of lanes.
pub fn lanes_style(session: &Session) -> String {
    format!("--lanes:{}", session.trace.cast.len())
}
