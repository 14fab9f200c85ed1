//! The fields of a split or a one-way cut, in which the user picks the nodes on one side.

use super::fields::{form, labeled, menu};
use crate::panel::Panel;
use crate::widgets::node_picker::{has_many_nodes, node_field, nodes};
use lesson::SortedSet;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use sim::NodeId;
use std::rc::Rc;
use yew::prelude::*;

const OUTGOING: &str = "out";

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum NetworkKind {
    Split,
    Cut,
    Heal,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub kind: NetworkKind,
}

#[component]
pub fn NetworkFields(Props { panel, kind }: &Props) -> Html {
    let side = use_state(SortedSet::<NodeId>::new);
    let direction = use_state(|| OUTGOING.to_string());
    let trace = &panel.session.trace;
    let (chosen, others): (Vec<_>, Vec<_>) = nodes(trace).partition(|node| side.contains(node));
    let is_whole = trace.state_queries().cut_connections(panel.session.cursor()).is_empty();
    let draft = match kind {
        NetworkKind::Heal if is_whole => Err("No connection is cut at this moment."),
        NetworkKind::Heal => Ok(AnyIntervention::Heal),
        _ if chosen.is_empty() => Err("Choose the nodes on one side."),
        _ if others.is_empty() => Err("Leave a node for the other side."),
        NetworkKind::Split => Ok(AnyIntervention::partition(chosen)),
        NetworkKind::Cut if *direction == OUTGOING => {
            Ok(AnyIntervention::cut_connections(chosen, others))
        }
        NetworkKind::Cut => Ok(AnyIntervention::cut_connections(others, chosen)),
    };
    let directions = html! {
        <>
            <option value={OUTGOING}>{ "messages from this side" }</option>
            <option value="in">{ "messages to this side" }</option>
        </>
    };
    let fields = html! {
        <>
            if *kind != NetworkKind::Heal {
                { side_picker(trace, &side) }
            }
            if *kind == NetworkKind::Cut {
                { labeled("Lose", menu("add-direction", &direction, &direction, directions)) }
            }
        </>
    };
    form(panel, draft.map_err(String::from), None, fields)
}

/// A button for each node. A large cluster has a text field, and buttons only for chosen nodes.
fn side_picker(trace: &Rc<Trace>, side: &UseStateHandle<SortedSet<NodeId>>) -> Html {
    let stored = side.clone();
    let toggle = Callback::from(move |node: Option<NodeId>| {
        let Some(node) = node else { return };
        let mut next = (*stored).clone();
        if !next.remove(&node) {
            next.insert(node);
        }
        stored.set(next);
    });
    let chip = |node: NodeId| {
        html! {
            <button class="chip" type="button" aria-pressed={side.contains(&node).to_string()}
                data-test={format!("side-{}", trace.cast[node.index()].code)}
                onclick={toggle.reform(move |_: MouseEvent| Some(node))}>
                { trace.name(node) }</button>
        }
    };
    let is_large = has_many_nodes(trace);
    html! {
        <div class="add-field" role="group" aria-labelledby="add-side">
            <span id="add-side">{ "One side" }</span>
            <div class="row">
                { for nodes(trace).filter(|node| !is_large || side.contains(node)).map(chip) }
                if is_large {
                    { node_field(trace, &[""], None, ("To this side", "name"), toggle.clone()) }
                }
            </div>
        </div>
    }
}
