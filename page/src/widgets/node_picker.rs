//! The control for choosing a node: a drop-down list in a cluster of up to 24 nodes, and a text
//! field with autocompletion in a larger one.

use crate::panel::Panel;
use lesson::SortedSet;
use lesson::run::Trace;
use sim::NodeId;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Maximum number of nodes in a drop-down list. Larger clusters get a text field.
const LISTED_MAX: usize = 24;

/// The nodes of a run, in order of ids.
pub fn nodes(trace: &Trace) -> impl Iterator<Item = NodeId> {
    (0..).map(NodeId).take(trace.cast.len())
}

/// Whether there are too many nodes to list them.
pub fn has_many_nodes(trace: &Trace) -> bool {
    trace.cast.len() > LISTED_MAX
}

/// Whether `kind` is one of `kinds`, in which the empty kind stands for all.
fn is_among(kind: &str, kinds: &[&str]) -> bool {
    kinds.contains(&kind) || kinds.contains(&"")
}

/// A picker for a node of one of `kinds`.
pub fn node_select(
    trace: &Rc<Trace>,
    kinds: &[&'static str],
    chosen: Option<NodeId>,
    label: &str,
    pick: Callback<NodeId>,
) -> Html {
    if has_many_nodes(trace) {
        let pick = Callback::from(move |node: Option<NodeId>| {
            if let Some(node) = node {
                pick.emit(node);
            }
        });
        return node_field(trace, kinds, chosen, (label, ""), pick);
    }
    let onchange = pick.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        NodeId(select.value().parse().unwrap_or(0))
    });
    let fits = |node: &NodeId| is_among(trace.cast[node.index()].kind, kinds);
    let option = |node: NodeId| {
        html! { <option value={node.0.to_string()} selected={chosen == Some(node)}>
        { trace.name(node) }</option> }
    };
    html! {
        <select aria-label={label.to_string()} {onchange}>
            { for nodes(trace).filter(fits).map(option) }
        </select>
    }
}

/// A text field for the name or code of a node of one of `kinds`, with `hint` as its placeholder.
/// An empty field picks no node, and an unknown name is reverted.
pub fn node_field(
    trace: &Rc<Trace>,
    kinds: &[&'static str],
    chosen: Option<NodeId>,
    (label, hint): (&str, &str),
    pick: Callback<Option<NodeId>>,
) -> Html {
    let name = chosen.map_or_else(String::new, |node| trace.name(node).to_string());
    let onchange = {
        let (trace, kinds, name) = (trace.clone(), kinds.to_vec(), name.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let typed = input.value();
            let typed = typed.trim();
            let fits = |node: &NodeId| {
                let info = &trace.cast[node.index()];
                let own = [&info.code, &info.name];
                own.iter().any(|it| it.eq_ignore_ascii_case(typed)) && is_among(info.kind, &kinds)
            };
            let found = nodes(&trace).find(fits);
            if found.is_none() && !typed.is_empty() {
                input.set_value(&name);
            } else {
                pick.emit(found);
            }
        })
    };
    let list = list_id(if let [kind] = kinds { kind } else { "" });
    html! {
        <input class="text which" type="text" autocomplete="off" {list}
            aria-label={label.to_string()} placeholder={hint.to_string()} value={name}
            {onchange} />
    }
}

fn list_id(kind: &str) -> String {
    format!("nodes-{}", kind.replace(' ', "-"))
}

/// The `<datalist>` elements for the node fields, rendered once per page.
pub fn node_lists(panel: &Panel) -> Html {
    let trace = &panel.session.trace;
    if !has_many_nodes(trace) {
        return html! {};
    }
    let mut kinds: SortedSet<&str> = trace.cast.iter().map(|info| info.kind).collect();
    kinds.insert("");
    let list = |kind: &&str| {
        let fits = |info: &&lesson::run::trace::NodeInfo| is_among(info.kind, &[kind]);
        let actors = trace.cast.iter().filter(fits);
        html! {
            <datalist id={list_id(kind)}>
                { for actors.map(|info| html! { <option value={info.name.clone()} /> }) }
            </datalist>
        }
    };
    html! { { for kinds.iter().map(list) } }
}
