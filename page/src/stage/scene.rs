//! Shows a scene on the stage, scaled to fit up to a maximum enlargement. Nodes and messages get
//! tooltips, and are marked when selected or hovered. The duration of a transition outside playback
//! is set here.
//!
//! Clicks go to `clicks.rs`, and drags to `partition_gesture.rs`.

use super::animation::Animation;
use super::clicks::{Acting, use_listeners};
use super::scene_patch::{Handle, Handled};
use crate::widgets::gesture::{Gestures, Phase, use_handlers};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Capsule, DeliveryProgress, Point, Rect, Room, Scene};
use session::{Emphasis, NarrationSource, Session};
use sim::{NodeId, Status};
use std::rc::Rc;
use view::stage::sides_of_line;
use view::{Target, format_length, labels};
use yew::prelude::*;

/// Maximum enlargement of a scene: its smallest text may grow to this multiple of the minimum text
/// size.
const ENLARGEMENT_MAX: f64 = 1.7;
/// A stage is wide if it exceeds both this ratio of width to height, and this width in CSS pixels.
const WIDE_RATIO: f64 = 1.6;
const WIDE_PX: f64 = 480.0;
/// A stage of this width is wide at any height, so that a laptop never shows the phone's drawing.
const LAPTOP_PX: f64 = 620.0;
/// The length of a transition that is no clip, such as a step back, in ms.
const TRANSITION_MS: f64 = 700.0;

/// Returns the rooms to try, best first. A wide stage gets a wide scene even if its text is then
/// small, because the narrow room omits detail and would leave most of the stage empty.
pub fn rooms((width, height): (f64, f64), text_px: f64) -> Vec<Room> {
    let mut rooms = Room::legible_in(width, height, text_px);
    if width > LAPTOP_PX || width > WIDE_RATIO * height && width > WIDE_PX {
        rooms.retain(|room| *room != Room::Narrow);
        rooms.extend([Room::Presenting, Room::Narrow]);
    }
    rooms
}

/// A scene, scaled to fit the stage and centered in it.
#[derive(Clone, PartialEq)]
pub struct Fitted {
    pub scene: Rc<Scene>,
    /// CSS pixels per unit of the scene.
    pub scale: f64,
    /// The whole stage in the scene's coordinates.
    pub frame: Rect,
}

impl Fitted {
    pub fn new(scene: Rc<Scene>, (width, height): (f64, f64), text_px: f64) -> Fitted {
        let scale =
            scene.room.scale_in(width, height).min(ENLARGEMENT_MAX * text_px / MIN_FONT_SIZE);
        let frame = Rect::around(scene.room.area().center(), width / scale, height / scale);
        Fitted { scene, scale, frame }
    }

    /// Returns the `viewBox` of an `<svg>` that covers the stage.
    pub fn view_box(&self) -> String {
        let Rect { x, y, width, height } = self.frame;
        [x, y, width, height].map(format_length).join(" ")
    }

    /// Returns the nodes on either side of a line that the user draws to split the network. The
    /// line's ends are in scene units, but relative to the top left corner of the stage.
    pub fn sides(&self, from: Point, to: Point) -> (Vec<NodeId>, Vec<NodeId>) {
        sides_of_line(&self.scene, self.frame.at(from.x, from.y), self.frame.at(to.x, to.y))
    }

    /// Returns the bounds of `target` in the scene, if it is drawn.
    pub fn bounds(&self, target: Target) -> Option<Rect> {
        match target {
            Target::Node(node) => self.scene.node(node).map(|item| item.bounds),
            Target::Message(id) => {
                self.scene.visible_capsules().find(|it| it.message.id == id).map(Capsule::bounds)
            }
            Target::Event(_) => None,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub fitted: Fitted,
    pub gestures: Gestures,
    pub acting: Acting,
    pub on_draw: Option<Callback<Rc<Scene>>>,
}

#[component]
pub fn SceneView(Props { session, fitted, gestures, acting, on_draw }: &Props) -> Html {
    let root = use_node_ref();
    let Fitted { scene, frame, .. } = fitted;
    let handlers = use_handlers(&root, frame.width, gestures.clone());
    let listeners = use_listeners(&handlers, &gestures.pick, &acting.intervene);
    let view_box = fitted.view_box();
    let before = use_mut_ref(|| session.clone()).replace(session.clone());
    let duration_ms = duration_ms(&before, session);
    let playback = (session.clip().is_some() && !session.transport.is_in_reading_pause())
        .then(|| session.clone());
    let rewound = session
        .playback()
        .rewinds_from(&before)
        .then(|| session.playback().before_clip())
        .flatten();
    let previous_scene = use_mut_ref(|| scene.clone()).replace(scene.clone());
    // A step that interrupts another sets out from that one's result, so that no two states mix.
    let is_step = !session.transport.can_pause()
        && !before.transport.can_pause()
        && session.cursor() != before.cursor();
    let start = match rewound {
        Some(rewound) => rewound.inspector().scene(scene.room).map(Rc::new),
        None => is_step.then_some(previous_scene),
    };
    html! {
        <svg ref={root} class="scene" role="group" aria-label={scene.summary.clone()}
            viewBox={view_box} onclick={listeners.click} onkeydown={listeners.key}
            oncontextmenu={listeners.context_menu}
            onpointerdown={listeners.down} onpointermove={handlers.moved()}
            onpointerup={handlers.up(Phase::Dropped)} onpointercancel={handlers.up(Phase::Canceled)}
            onpointerover={handlers.over()} onpointerleave={handlers.leave()}>
            <Animation scene={scene.clone()} handles={acting.handles.clone()} {duration_ms}
                position={(session.cursor(), session.story().panel_content().stop_number)}
                {playback} {start}
                on_draw={on_draw.clone()} />
        </svg>
    }
}

/// Returns the length of the transition to the scene of `session`. Transitions show the run's
/// events, so there is none after the learner has edited the run, or has skipped the wait.
fn duration_ms(before: &Session, session: &Session) -> f64 {
    let is_edited = if session.live().is_some() {
        before.live().is_some() && session.link.params != before.link.params
    } else {
        session.changes.previous_run().is_some() && !Rc::ptr_eq(&session.trace, &before.trace)
    };
    let has_skipped = before.story().narration_source() == NarrationSource::Title
        && session.story().narration_source() == NarrationSource::Part
        && session.cursor() >= before.cursor();
    if is_edited || has_skipped {
        0.0
    } else if session.clip().is_some() {
        session.transport.clip_ms()
    } else {
        TRANSITION_MS
    }
}

/// Returns the classes and tooltips of the nodes and messages in `scene`.
pub fn handles(session: &Session, scene: &Scene) -> Rc<[Handle]> {
    let (trace, cursor) = (&session.trace, session.cursor());
    let handle = |target: Target, kind: &str, label: String| {
        let mark = match session.inspector().emphasis(target) {
            Some(Emphasis::Selected) => " selected",
            Some(Emphasis::Hovered) => " hovered",
            None => "",
        };
        Handle { of: Handled::Target(target), class: format!("{kind}{mark}"), label }
    };
    let names = labels::scene_node_labels(trace, cursor, &scene.summary);
    let states = names.into_iter().zip(trace.state_queries().statuses(cursor));
    let nodes = (0..).map(NodeId).zip(states).map(|(node, (name, status))| {
        let kind = match status {
            Status::Up => "node",
            Status::Paused => "node paused",
            Status::Down => "node down",
        };
        handle(Target::Node(node), kind, name)
    });
    let messages = scene.visible_capsules().map(|capsule| {
        let (transit, now) = (capsule.message, trace.record(cursor).time);
        let message = &trace.messages[transit.id as usize];
        let label = if transit.is_in_transit() {
            labels::message_label_so_far(
                trace,
                message,
                now,
                transit.progress == DeliveryProgress::QueuedAtPausedNode,
            )
        } else {
            labels::message_label(trace, message)
        };
        let kind =
            if transit.progress == DeliveryProgress::Held { "letter held" } else { "letter" };
        handle(Target::Message(transit.id), kind, label)
    });
    nodes.chain(messages).collect()
}
