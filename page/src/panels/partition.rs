//! The "Partition" form in Settings. The user picks the nodes on one side, and then
//! splits the network or cuts it in one direction only. "Heal" reconnects it.

use crate::panel::Panel;
use crate::widgets::node_picker::{has_many_nodes, node_field, nodes};
use patternscope::lesson::SortedSet;
use patternscope::live::Act;
use patternscope::session::NodeId;
use yew::prelude::*;

/// The controls that create and heal a partition.
#[component]
pub fn Partition(panel: &Panel) -> Html {
    let side = use_state(SortedSet::<NodeId>::new);
    let session = &panel.session;
    let trace = &session.trace;
    let is_cut = !trace.stage().cuts(session.cursor).is_empty();
    let chip = |node: NodeId| {
        let (is_chosen, side) = (side.contains(&node), side.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let mut next = (*side).clone();
            if !next.remove(&node) {
                next.insert(node);
            }
            side.set(next);
        });
        html! {
            <button class="chip" aria-pressed={is_chosen.to_string()} {onclick}
                data-test={format!("side-{}", trace.cast[node.index()].code)}>
                { trace.name(node) }
            </button>
        }
    };
    let (chosen, others): (Vec<_>, Vec<_>) = nodes(trace).partition(|node| side.contains(node));
    let add = {
        let side = side.clone();
        Callback::from(move |node: Option<NodeId>| {
            let mut next = (*side).clone();
            next.extend(node);
            side.set(next);
        })
    };
    let has_two_sides = !chosen.is_empty() && !others.is_empty();
    let button = |label: &'static str, test: &'static str, act: Act| {
        html! {
            <button class="button small" disabled={!has_two_sides} data-test={test}
                onclick={panel.on(session.add(&act))}>{ label }</button>
        }
    };
    html! {
        <details open={is_cut} data-test="partition">
            <summary>{ "Partition" }{ if is_cut { " (connections are cut)" } else { "" } }</summary>
            <p class="hint">{ "Choose one side, or draw a line across the stage. Messages between \
                the sides are lost: all, or only those in one direction." }</p>
            <div class="row">
                if has_many_nodes(trace) {
                    { for chosen.iter().copied().map(chip) }
                    { node_field(trace, "", None, ("To this side", "name"), add) }
                } else {
                    { for nodes(trace).map(chip) }
                }
            </div>
            <div class="row">
                { button("Split", "split", Act::split(chosen.clone())) }
                { button("Nothing gets out", "cut-out", Act::cut(chosen.clone(), others.clone())) }
                { button("Nothing gets in", "cut-in", Act::cut(others, chosen)) }
                <button class="button small" disabled={!is_cut} data-test="heal"
                    onclick={panel.on(session.add(&Act::Heal))}>{ "Heal" }</button>
            </div>
        </details>
    }
}
