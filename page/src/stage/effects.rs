//! The effects of clicks on people and things in a scene, such as a doctor who reads a chart.
//!
//! A pattern declares them for free play. A story or an exercise reads them from a live twin of its
//! run, which is loaded and computed when the user first points at the scene.

use super::arguments::suggest_word_of;
use super::choices::{Effect, perform};
use super::clicks::{Acting, part_name};
use super::menu::wire::Wire;
use super::scene::handles;
use super::scene_patch::{Handle, Handled, WIRE_CLASS};
use crate::browser::find;
use crate::by_address::ByAddress;
use crate::chunks::Wait;
use crate::panel::Panel;
use crate::schedule::redraw::use_after_scene;
use crate::schedule::slices::derive;
use lesson::draw::{Item, Scene, Subject};
use lesson::live::{AnyIntervention, ClickEffect, Target as Aim};
use lesson::run::Trace;
use lesson::run::trace::InterventionSource;
use patternscope::patterns::catalog;
use session::{Action, Inspect, Live, Play, Select, Session, Set};
use std::cell::Cell;
use std::rc::Rc;
use view::Target;
use yew::prelude::*;

/// A longer run gets no twin, so only its nodes and messages respond.
const EVENTS_MAX: u32 = 2_000;

/// Returns the acting items of a scene of the recorded run.
pub type Effects = Callback<(Panel, Effect, Rc<Scene>, SetWire), Acting>;
type SetWire = UseStateSetter<Option<Wire>>;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// Receives a run and its effects, once its twin is computed.
    pub notify: Callback<(Rc<Trace>, Effects)>,
}

/// An invisible component that computes the twin of each run.
#[component]
pub fn Twin(Props { session, notify }: &Props) -> Html {
    let session = use_after_scene(session);
    let notify = notify.clone();
    use_effect_with(Rc::as_ptr(&session.trace), move |_| {
        let is_wanted = Rc::new(Cell::new(session.trace.last() <= EVENTS_MAX));
        let (wanted, link) =
            (is_wanted.clone(), session.acting().live_link_until(session.trace.last()));
        let chunks = vec![format!("{}-live", link.pattern)];
        let compute = move |()| {
            let Some(lesson) = catalog().get(&link.pattern).filter(|_| wanted.get()) else {
                return;
            };
            let (wanted, notify, trace) = (wanted.clone(), notify.clone(), session.trace.clone());
            derive(lesson.derive(&link), move |twin| {
                if wanted.get() {
                    notify.emit((trace, effects(twin)));
                }
            });
        };
        let wait = Wait::new(chunks, compute.into());
        move || {
            is_wanted.set(false);
            drop(wait);
        }
    });
    html! {}
}

fn effects(twin: Trace) -> Effects {
    Callback::from(move |(panel, effect, scene, set_wire): (Panel, Effect, Rc<Scene>, SetWire)| {
        let (session, event) = (&panel.session, panel.session.cursor());
        let is_twin =
            twin.record(event).running_digest == session.trace.record(event).running_digest;
        let mut clicks = if is_twin { clicks_in(&twin, event, &scene) } else { Vec::new() };
        clicks.retain(|(_, click)| match click {
            ClickEffect::Intervention(_, intervention) => {
                session.teaching().offers_verb(intervention.verb())
            }
            ClickEffect::ChangeSetting(..) => session.exercise().is_none(),
            ClickEffect::Menu(_) => true,
            // In a story, these parts of a node open its menu.
            ClickEffect::Rewind(..)
            | ClickEffect::SetSceneCue(..)
            | ClickEffect::ShowOperatorRows(..)
            | ClickEffect::DragSetting(..) => false,
        });
        let wires = wires_in(session, &scene, &mut clicks);
        with_wires(acting(&panel, effect, &scene, clicks), &panel, wires, set_wire)
    })
}

/// Returns the connections in a story's `scene` by key. Each takes its effect out of `clicks`.
fn wires_in(
    session: &Session,
    scene: &Scene,
    clicks: &mut Vec<(String, ClickEffect)>,
) -> Vec<(String, Wire)> {
    let mut all = Vec::new();
    for Item { key, bounds, .. } in &scene.items {
        let Some(ends) = session.acting().wire_ends(key) else { continue };
        let command = clicks.extract_if(.., |(item, _)| item == key).next().map(|(_, click)| click);
        let moment = (ByAddress(session.trace.clone()), session.cursor());
        all.push((key.clone(), Wire { moment, ends, bounds: *bounds, command }));
    }
    all
}

/// Lets a click on one of the `wires` open its menu. Only one with a command is a tab stop, because
/// a node's menu cuts connections too.
fn with_wires(
    others: Acting,
    panel: &Panel,
    wires: Vec<(String, Wire)>,
    set_wire: SetWire,
) -> Acting {
    let handle = |(key, wire): &(String, Wire)| {
        let [one, other] = wire.ends.map(|node| panel.session.trace.name(node));
        let kind = if wire.command.is_some() { Handled::Key } else { Handled::Repeat };
        let label = format!("Connection between {one} and {other}");
        Handle { of: kind(key.clone()), class: WIRE_CLASS.to_string(), label }
    };
    let handles = wires.iter().map(handle).chain(others.handles.iter().cloned()).collect();
    let send = panel.send.clone();
    let intervene = Callback::from(move |key: String| {
        let Some((_, wire)) = wires.iter().find(|(item, _)| *item == key) else {
            return others.intervene.emit(key);
        };
        send.emit(Action::Select(Select::Target(None)));
        send.emit(Action::Play(Play::Pause));
        set_wire.set(Some(wire.clone()));
        true
    });
    Acting { handles, intervene }
}

/// Returns the effects in `scene` after `event` of the live run `trace`: those of the top-level
/// items, and those of the parts of nodes, of acting items and of the inset.
pub fn clicks_in(trace: &Trace, event: u32, scene: &Scene) -> Vec<(String, ClickEffect)> {
    let mut clicks = trace.live_click_effects(event, scene);
    let responds = |item: &&Item| {
        matches!(item.click_target, Some(Subject::Node(_)))
            || item.key == "inset"
            || clicks.iter().any(|it| it.0 == item.key)
    };
    let mut parts = Scene::new(scene.room);
    for item in scene.items.iter().filter(responds) {
        let part = |child: &Item| Item::new(part_name(&item.key, &child.key), child.bounds);
        parts.items.extend(item.children.iter().map(part));
    }
    clicks.extend(trace.live_click_effects(event, &parts));
    clicks
}

/// Returns the items of `scene` that have the effects `clicks`.
pub fn acting(
    panel: &Panel,
    effect: Effect,
    scene: &Scene,
    clicks: Vec<(String, ClickEffect)>,
) -> Acting {
    let (handles, panel) = (all_handles(&panel.session, scene, &clicks), panel.clone());
    let intervene = Callback::from(move |key: String| {
        let click = clicks.iter().find(|(item, _)| *item == key);
        click.map(|(_, click)| apply(&panel, effect, click)).is_some()
    });
    Acting { handles, intervene }
}

/// Carries out `click`.
pub fn apply(panel: &Panel, effect: Effect, click: &ClickEffect) {
    let open_menu =
        |node| panel.send.emit(Action::Select(Select::Target(Some(Target::Node(node)))));
    let session = &panel.session;
    match click {
        ClickEffect::Intervention(_, intervention)
            if effect.of(session, intervention) == Effect::Branch || session.live().is_some() =>
        {
            perform(panel, effect, intervention, None);
        }
        ClickEffect::Intervention(_, intervention) => {
            let intervention = without_role(session, intervention);
            // A preset argument could waste one of an exercise's few interventions.
            let has_choice = session.exercise().is_some() && has_arguments(&intervention);
            match aim(&intervention).and_then(Aim::node) {
                Some(node) if has_choice || !session.teaching().budget_allows(&intervention) => {
                    suggest_word_of(intervention);
                    open_menu(node);
                }
                _ => perform(panel, effect, &intervention, None),
            }
        }
        ClickEffect::ChangeSetting(_, name, value) => {
            panel.send.emit(Action::Select(Select::Target(None)));
            panel.send.emit(Action::Set(Set::Param(name, Some(value.to_string()))));
        }
        ClickEffect::Menu(node) => open_menu(*node),
        ClickEffect::Rewind(_, event) => {
            panel.send.emit(Action::Select(Select::Target(None)));
            panel.send.emit(Action::Live(Live::Seek(session.trace.record(*event).time)));
        }
        ClickEffect::SetSceneCue(_, cue) => panel.send.emit(Action::Live(Live::Cue(cue))),
        ClickEffect::ShowOperatorRows(_, node, operator) => {
            panel.send.emit(Action::Inspect(Inspect::OperatorRows(*node, *operator)))
        }
        ClickEffect::DragSetting(_, setting) => focus_setting(setting),
    }
}

/// Moves the focus to the slider of a setting above the scene, or else to its text field.
fn focus_setting(name: &str) {
    let shown = |css: String| find(&css).filter(|it| it.offset_width() > 0);
    let slider = shown(format!(".key-setting:has(#key-{name}) .slider"));
    if let Some(control) = slider.or_else(|| shown(format!("#key-{name}"))) {
        let _ = control.focus();
    }
}

/// Returns the single node or role that `intervention` is aimed at.
fn aim(intervention: &AnyIntervention) -> Option<&Aim> {
    match intervention {
        AnyIntervention::Command(it, ..)
        | AnyIntervention::CrashAfter(it, _)
        | AnyIntervention::SetClock(it, ..)
        | AnyIntervention::SetFsyncLatency(it, _) => Some(it),
        AnyIntervention::Crash(it)
        | AnyIntervention::Restart(it)
        | AnyIntervention::Pause(it)
        | AnyIntervention::Resume(it) => Some(it),
        AnyIntervention::Partition(groups) => groups.first().filter(|it| it.len() == 1)?.first(),
        _ => None,
    }
}

/// Whether `intervention` has a value besides its target.
fn has_arguments(intervention: &AnyIntervention) -> bool {
    match intervention {
        AnyIntervention::Command(.., args) => !args.is_empty(),
        AnyIntervention::Partition(groups) => groups.len() > 1,
        _ => matches!(
            intervention,
            AnyIntervention::CrashAfter(..)
                | AnyIntervention::SetClock(..)
                | AnyIntervention::SetFsyncLatency(..)
        ),
    }
}

/// Returns `intervention` with a node in place of a role such as `@leader`. Only a live run
/// resolves roles, so one is tried out.
fn without_role(session: &Session, intervention: &AnyIntervention) -> AnyIntervention {
    let resolve = |role: &Aim| {
        let link = session
            .acting()
            .branch_link(session.intervention_time(), &intervention.text(&session.trace.cast));
        let trace = catalog().get(&link.pattern)?.run(&link);
        let source = InterventionSource::Link(link.interventions.len() as u32 - 1);
        let node =
            trace.record(trace.interventions.iter().find(|it| it.source == source)?.event?).node?;
        intervention.map_targets(&|it| Some(if it == role { node.into() } else { it.clone() }))
    };
    aim(intervention)
        .filter(|it| it.node().is_none())
        .and_then(resolve)
        .unwrap_or_else(|| intervention.clone())
}

/// Returns the handles of the items that act, and those of the nodes and messages.
fn all_handles(session: &Session, scene: &Scene, clicks: &[(String, ClickEffect)]) -> Rc<[Handle]> {
    let selectable = handles(session, scene);
    let acting = clicks.iter().enumerate().map(|(index, (key, click))| {
        let is_same =
            |(key, other): &(String, ClickEffect)| other == click && !key.starts_with('/');
        let own = match scene.item(key).and_then(|item| item.click_target) {
            Some(Subject::Node(node)) => {
                selectable.iter().find(|it| it.of == Handled::Target(Target::Node(node)))
            }
            _ => None,
        };
        let label = match (own, click.label(&session.trace)) {
            (Some(own), _) if matches!(click, ClickEffect::Menu(_)) => own.label.clone(),
            (Some(own), action) => format!("{action}. {}", own.label),
            (None, action) => action.to_string(),
        };
        let class = own.map_or_else(|| "acts".to_string(), |own| format!("{} acts", own.class));
        let of = match key.strip_prefix('/').and_then(|it| it.strip_suffix('/')?.split_once('/')) {
            Some((parent, part)) => Handled::PartOf(parent.to_string(), part.to_string()),
            None if clicks[..index].iter().any(is_same) => Handled::Repeat(key.clone()),
            None => Handled::Key(key.clone()),
        };
        Handle { of, class, label }
    });
    acting.chain(selectable.iter().cloned()).collect()
}
