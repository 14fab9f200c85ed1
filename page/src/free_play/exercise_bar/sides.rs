//! The forms in which the learner chooses any nodes for one side of a split, or for the two ends of
//! a cut. A line across the scene can only separate nodes that stand apart.

use super::{ChooserProps, choose};
use crate::panel::{Highlight, Panel};
use crate::text::time;
use crate::widgets::node_picker::nodes;
use lesson::live::AnyIntervention;
use session::controls::{MessageFilter, allowed_cut, allowed_split, choices};
use sim::NodeId;
use view::Target;
use yew::prelude::*;

type Chosen = UseStateHandle<Vec<NodeId>>;

#[component]
pub fn SplitForm(props: &ChooserProps) -> Html {
    let side = use_state(Vec::new);
    let label = "Choose the nodes of one side. All others form the other side.";
    html! {
        <>
            { chips(&props.panel, label, &allowed_nodes(props), &side) }
            { submit(props, "Split", allowed_split(&props.panel.session, &side)) }
        </>
    }
}

#[component]
pub fn CutForm(props: &ChooserProps) -> Html {
    let panel = &props.panel;
    let senders = use_state(Vec::new);
    let receivers = use_state(Vec::new);
    let all: Vec<NodeId> = nodes(&panel.session.trace).collect();
    html! {
        <>
            { chips(panel, "Lose every message from these nodes", &allowed_nodes(props), &senders) }
            { chips(panel, "to these nodes", &all, &receivers) }
            { submit(props, "Cut", allowed_cut(&panel.session, &senders, &receivers)) }
        </>
    }
}

fn allowed_nodes(ChooserProps { panel, control, .. }: &ChooserProps) -> Vec<NodeId> {
    let all = choices(&panel.session, *control, MessageFilter::default());
    let is_allowed = |node: &NodeId| all.iter().any(|it| it.target == Some(Target::Node(*node)));
    nodes(&panel.session.trace).filter(is_allowed).collect()
}

fn chips(panel: &Panel, label: &'static str, all: &[NodeId], chosen: &Chosen) -> Html {
    let chip = |node: &NodeId| {
        let Highlight { enter, leave, .. } = panel.highlight(Some(Target::Node(*node)));
        let toggled: Vec<NodeId> =
            all.iter().copied().filter(|it| chosen.contains(it) != (it == node)).collect();
        let set = chosen.setter();
        html! {
            <button class="chip" data-test="side-node" onclick={move |_| set.set(toggled.clone())}
                aria-pressed={chosen.contains(node).to_string()} onpointerenter={enter}
                onpointerleave={leave}>{ panel.session.trace.name(*node) }</button>
        }
    };
    html! {
        <div class="pick-side" role="group" aria-label={label}>
            <p class="hint" aria-hidden="true">{ label }</p>
            { for all.iter().map(chip) }
        </div>
    }
}

fn submit(
    ChooserProps { panel, close, .. }: &ChooserProps,
    verb: &str,
    intervention: Option<AnyIntervention>,
) -> Html {
    let now = panel.session.intervention_time();
    let onclick =
        intervention.map(|intervention| choose(panel, close, None, Some((now, intervention))));
    html! {
        <div class="pick-submit">
            <button class="button primary" data-test="separate" disabled={onclick.is_none()}
                {onclick}>{ format!("{verb} at {}", time(now)) }</button>
        </div>
    }
}
