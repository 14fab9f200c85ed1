//! The scene, the buttons and the clicks of a live run at one moment. The pattern provides them
//! with its own types. This file adds what all patterns share: the labels that repair a node, and
//! **Repair everything**.

use super::buttons::{ActionStyle, Button, ClickEffect};
use super::messages::place_messages;
use super::play::Play;
use super::{
    AnyIntervention, LIVE_SCENE_CUE, Target, hardware_resets, lasting_faults, repair_all,
    repair_node, with_roles,
};
use crate::draw::text::MIN_FONT_SIZE;
use crate::draw::{Color, Item, Point, Rect, Room, Scene, Shape};
use crate::lesson::{Lesson, SceneOptions, has_scene};
use crate::run::Trace;
use crate::run::recorder::Replay;
use sim::time::{NodeId, Time};
use sim::world::Status;
use std::marker::PhantomData;
use std::rc::Rc;

/// A lost message stays visible for this many milliseconds on the screen.
const LOSS_MS: u64 = 900;
/// The start of the key of a label that repairs a node. The node's index follows.
const REPAIR_KEY: &str = "repair-node-";

/// The cue that the learner has [chosen](ClickEffect::SetSceneCue), if any.
pub(super) type Cue = Option<&'static str>;

/// The type-erased queries on a live run.
pub(crate) trait Controls {
    fn scene(&self, trace: &Trace, moment: (u32, Time), room: Room, cue: Cue) -> Option<Scene>;
    fn buttons(&self, trace: &Trace, event: u32) -> Vec<Button>;
    fn clicks(&self, trace: &Trace, event: u32, scene: &Scene) -> Vec<(String, ClickEffect)>;
    fn menu(&self, trace: &Trace, event: u32, node: NodeId) -> Vec<ClickEffect>;
    fn slide(&self, setting: &str, room: Room, to: Point) -> Option<String>;
}

/// The queries for the pattern `L`, whose free play is `P`.
pub(crate) struct Typed<L: Lesson, P>(pub(crate) Rc<Replay<L>>, pub(crate) PhantomData<P>);

impl<L: Lesson, P: Play<L>> Controls for Typed<L, P> {
    fn scene(&self, trace: &Trace, moment: (u32, Time), room: Room, cue: Cue) -> Option<Scene> {
        if !has_scene::<L>() {
            return None;
        }
        let ((event, now), cues) = (moment, [LIVE_SCENE_CUE].into_iter().chain(cue).collect());
        let faded = now.0.checked_sub(P::SETUP.span_of_screen_ms(LOSS_MS).0);
        let show_losses_after = Some(faded.map_or(0, |time| trace.event_at(Time(time))));
        let direction = SceneOptions { cues, show_losses_after, ..SceneOptions::default() };
        let mut scene = self.0.with_shot_at(trace, (event, now), &direction, |shot| {
            self.0.lesson.scene(shot, room)
        })?;
        add_repair_labels(&mut scene, &trace.state_queries().statuses(event));
        place_messages(&mut scene, trace, event);
        Some(scene)
    }

    fn buttons(&self, trace: &Trace, event: u32) -> Vec<Button> {
        let lesson = &self.0.lesson;
        self.0.with_shot(trace, event, &SceneOptions::default(), |shot| {
            let repairs = repair_all::<L, P>(lesson, shot.world);
            let mut buttons = P::buttons(lesson, shot);
            let lasting = lasting_faults::<L, P>(lesson, &trace.cast, shot.world);
            let resets = hardware_resets(shot.world, &trace.clocks).len();
            buttons.push(repair_button(trace, &repairs, resets, &lasting));
            buttons
        })
    }

    fn clicks(&self, trace: &Trace, event: u32, scene: &Scene) -> Vec<(String, ClickEffect)> {
        let statuses = trace.state_queries().statuses(event);
        self.0.with_shot(trace, event, &SceneOptions::default(), |shot| {
            let click = |item: &Item| {
                let own = || P::click_effect(&self.0.lesson, shot, &item.key);
                Some((item.key.clone(), repair_click(trace, &statuses, scene, item).or_else(own)?))
            };
            scene.items.iter().filter_map(click).collect()
        })
    }

    fn menu(&self, trace: &Trace, event: u32, node: NodeId) -> Vec<ClickEffect> {
        let lesson = &self.0.lesson;
        self.0.with_shot(trace, event, &SceneOptions::default(), |shot| {
            P::node_menu_items(lesson, shot, node)
        })
    }

    fn slide(&self, setting: &str, room: Room, to: Point) -> Option<String> {
        P::dragged_value(&self.0.lesson, setting, room, to)
    }
}

/// Returns the action bar after `event` of a run that is not live. Such a run has no roles and no
/// **Repair everything**, so the buttons name their nodes, and the last one repairs one fault.
pub(super) fn fixed_buttons<L: Lesson, P: Play<L>>(trace: &Trace, event: u32) -> Vec<Button> {
    let buttons = trace.with_shot::<L, _>(event, |lesson, shot| {
        let mut buttons = P::buttons(lesson, shot);
        for button in &mut buttons {
            let fixed = |intervention: AnyIntervention| {
                with_roles(&intervention, &|role| P::node_with_role(lesson, shot.world, role)).ok()
            };
            button.action = button.action.take().and_then(fixed);
        }
        let mut repairs = repair_all::<L, P>(lesson, shot.world);
        repairs.truncate(1);
        let repair = repair_button(trace, &repairs, 0, &[]);
        buttons.push(Button { label: "Repair".into(), action: repairs.pop(), ..repair });
        buttons
    });
    buttons.unwrap_or_default()
}

/// Returns **Repair everything**. `resets` is the number of changed clocks and disks.
fn repair_button(
    trace: &Trace,
    repairs: &[AnyIntervention],
    resets: usize,
    lasting: &[String],
) -> Button {
    let button = Button::new("repair", "Repair everything", ActionStyle::Repair);
    let detail = match repairs {
        [] if resets > 0 => "reset clocks and disks".to_string(),
        all if resets > 0 => format!("undo {} faults", all.len() + resets),
        [] if lasting.is_empty() => return button.unavailable("nothing is broken"),
        [] => "see what remains".to_string(),
        [AnyIntervention::Heal] => "heal the network".to_string(),
        [AnyIntervention::Restart(Target::Node(node))] => {
            format!("restart {}", trace.name_in_fault_text(*node))
        }
        [AnyIntervention::Resume(Target::Node(node))] => {
            format!("resume {}", trace.name_in_fault_text(*node))
        }
        [_] => "undo 1 fault".to_string(),
        all => format!("undo {} faults", all.len()),
    };
    button.with_action(AnyIntervention::Repair, detail)
}

/// Returns the word that repairs a node with this status.
fn repair_word(status: Status) -> Option<&'static str> {
    match status {
        Status::Up => None,
        Status::Down => Some("Restart"),
        Status::Paused => Some("Resume"),
    }
}

/// Returns the repair that a click on a stopped node, on its label or on a cut makes.
fn repair_click(
    trace: &Trace,
    statuses: &[Status],
    scene: &Scene,
    item: &Item,
) -> Option<ClickEffect> {
    if item.key.starts_with("cut-") {
        return Some(ClickEffect::Intervention(
            "Heal the network".to_string(),
            AnyIntervention::Heal,
        ));
    }
    let labeled = item.key.strip_prefix(REPAIR_KEY).and_then(|index| index.parse().ok());
    let mut ids = (0..).map(NodeId).take(statuses.len());
    let drawn = || ids.find(|id| scene.node(*id).is_some_and(|it| it.key == item.key));
    let node = labeled.map(NodeId).or_else(drawn)?;
    let status = statuses[node.index()];
    let label = format!("{} {}", repair_word(status)?, trace.name(node));
    Some(ClickEffect::Intervention(label, repair_node(node, status)?))
}

/// Puts a label beside each stopped node, on the first side that has room.
fn add_repair_labels(scene: &mut Scene, statuses: &[Status]) {
    const WIDTH: f64 = 74.0;
    const HEIGHT: f64 = 26.0;
    for (node, status) in (0..).map(NodeId).zip(statuses) {
        let (Some(word), Some(item)) = (repair_word(*status), scene.node(node)) else { continue };
        let (around, center) = (item.bounds.grown(3.0), item.bounds.center());
        let (x, y) = (center.x - WIDTH / 2.0, center.y - HEIGHT / 2.0);
        let corners = [
            (x, around.bottom()),
            (x, around.y - HEIGHT),
            (around.right(), y),
            (around.x - WIDTH, y),
        ];
        let mut places = corners.into_iter().map(|(x, y)| Rect::new(x, y, WIDTH, HEIGHT));
        let Some(bounds) = places.find(|place| is_free(scene, *place)) else { continue };
        let outline =
            Shape::rect(bounds, HEIGHT / 2.0).fill(Color::Panel).stroke(Color::Answer, 1.5);
        let text = Shape::centered_label(bounds.center(), word, MIN_FONT_SIZE).fill(Color::Answer);
        scene.add(Item::new(format!("{REPAIR_KEY}{}", node.0), bounds).shapes([outline, text]));
    }
}

pub(super) fn is_free(scene: &Scene, bounds: Rect) -> bool {
    let covers = |item: &Item| !item.is_backdrop && item.bounds.grown(1.0).overlaps(bounds);
    scene.room.area().contains(bounds) && !scene.items.iter().any(covers)
}
