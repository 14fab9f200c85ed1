//! The effects of clicks on people and things in a scene, such as a doctor who reads a chart.
//!
//! A pattern declares them for free play. A story or an exercise reads them from a live twin of its
//! run, which is loaded and computed when the user first points at the scene.

use super::choices::{Effect, perform, verb};
use super::clicks::Acting;
use super::scene::handles;
use super::scene_patch::{Handle, Handled};
use crate::app::derive;
use crate::chunks::when_loaded;
use crate::panel::Panel;
use patternscope::draw::{Scene, Subject};
use patternscope::live::Click;
use patternscope::patterns::catalog;
use patternscope::run::Trace;
use patternscope::run::trace::Source;
use patternscope::session::{Action, NodeId, Session};
use patternscope::view::Target;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// A longer run gets no twin, so only its nodes and messages respond.
const EVENTS_MAX: u32 = 2_000;

/// Returns the acting items of a scene of the recorded run.
pub type Effects = Callback<(Panel, Effect, Rc<Scene>), Acting>;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// Receives the effects once the twin is computed.
    pub notify: Callback<Effects>,
}

/// An invisible component that computes the twin of each run.
#[component]
pub fn Twin(Props { session, notify }: &Props) -> Html {
    let (session, notify) = (session.clone(), notify.clone());
    use_effect_with(Rc::as_ptr(&session.trace), move |_| {
        let is_wanted = Rc::new(Cell::new(session.trace.last() <= EVENTS_MAX));
        let (wanted, link) = (is_wanted.clone(), session.live_until(session.trace.last()));
        when_loaded(&format!("{}-live", link.pattern), move |is_loaded| {
            let lesson = catalog().get(&link.pattern).filter(|_| is_loaded && wanted.get());
            let Some(lesson) = lesson else { return };
            derive(lesson.derive(&link), move |twin| {
                if wanted.get() {
                    notify.emit(effects(session.trace.clone(), twin));
                }
            });
        });
        move || is_wanted.set(false)
    });
    html! {}
}

fn effects(recorded: Rc<Trace>, twin: Trace) -> Effects {
    Callback::from(move |(panel, effect, scene): (Panel, Effect, Rc<Scene>)| {
        let (session, event) = (&panel.session, panel.session.cursor);
        let is_twin = Rc::ptr_eq(&recorded, &session.trace)
            && twin.record(event).chain == recorded.record(event).chain;
        let mut clicks = if is_twin { twin.live_clicks(event, &scene) } else { Vec::new() };
        clicks.retain(|(_, click)| match click {
            Click::Act(_, text) => session.offers(verb(text)),
            Click::Set(..) => session.exercise.is_none(),
            Click::Menu(_) => true,
        });
        acting(&panel, effect, &scene, clicks)
    })
}

/// Returns the items of `scene` that have the effects `clicks`.
pub fn acting(
    panel: &Panel,
    effect: Effect,
    scene: &Scene,
    clicks: Vec<(String, Click)>,
) -> Acting {
    let (handles, panel) = (all_handles(&panel.session, scene, &clicks), panel.clone());
    let act = Callback::from(move |key: String| {
        let click = clicks.iter().find(|(item, _)| *item == key);
        click.map(|(_, click)| apply(&panel, effect, click)).is_some()
    });
    Acting { handles, act }
}

fn apply(panel: &Panel, effect: Effect, click: &Click) {
    let open_menu = |node| panel.send.emit(Action::Select(Some(Target::Node(node))));
    let session = &panel.session;
    match click {
        Click::Act(_, text) if effect == Effect::Branch || session.live.is_some() => {
            perform(panel, effect, Action::AddAct(text.clone()));
        }
        Click::Act(_, text) => {
            let (node, text) = without_role(session, text);
            // A preset argument could waste one of an exercise's few interventions.
            let has_choice = session.exercise.is_some() && text.split('.').count() > 2;
            match node {
                Some(node) if has_choice || !session.accepts(&text) => open_menu(node),
                _ => perform(panel, effect, Action::AddAct(text)),
            }
        }
        Click::Set(_, name, value) => {
            panel.send.emit(Action::Select(None));
            panel.send.emit(Action::SetParam(name, Some(value.to_string())));
        }
        Click::Menu(node) => open_menu(*node),
    }
}

/// Returns the node that `intervention` is aimed at, and the intervention with that node's code in
/// place of a role such as `@leader`. Only a live run resolves roles, so one is tried out.
fn without_role(session: &Session, intervention: &str) -> (Option<NodeId>, String) {
    let target = intervention.split('.').nth(1).unwrap_or_default();
    let resolve = || {
        let link = session.branch(session.act_time(), intervention);
        let trace = catalog().get(&link.pattern)?.run(&link);
        let source = Source::Link(link.acts.len() as u32 - 1);
        trace.record(trace.acts.iter().find(|it| it.source == source)?.event?).node
    };
    match if target.starts_with('@') { resolve() } else { session.trace.node(target) } {
        Some(node) => {
            let code = &session.trace.cast[node.index()].code;
            (Some(node), intervention.replacen(target, code, 1))
        }
        None => (None, intervention.to_string()),
    }
}

/// Returns the handles of the items that act, and those of the nodes and messages.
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
