//! A node's state in the tab State, including its timer, status, clock and disk. Values that
//! the current event changed are highlighted, and durable ones are marked "survives a crash".
//! Selectors choose the node, and another node to "Compare with".

use crate::panel::{Highlight, Panel};
use crate::panels::message_card::message_card;
use crate::text;
use crate::widgets::cells::{Cells, columns, tone};
use crate::widgets::node_picker::{has_many_nodes, node_field, nodes};
use lesson::inspect::changed_row_names;
use lesson::{Card, Durability, Row};
use session::{Action, Inspect, Select, Session};
use sim::{NodeId, Status};
use view::Target;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Returns the selected node, or else the node of the current event.
fn inspected_node(session: &Session) -> NodeId {
    match session.selected() {
        Some(Target::Node(node)) => node,
        _ => acting_node(session).unwrap_or(NodeId(0)),
    }
}

/// Returns the node of the current event, or of the latest earlier event that has one.
fn acting_node(session: &Session) -> Option<NodeId> {
    let past = session.trace.records[..=session.cursor() as usize].iter();
    past.rev().find_map(|record| record.node)
}

/// The selected node's card, and the selected message.
pub fn inspector(panel: &Panel) -> Html {
    super::add_styles();
    let session = &panel.session;
    let node = inspected_node(session);
    let stage = session.trace.state_queries();
    let card = stage.card(session.cursor(), node);
    let before = session.cursor().checked_sub(1).map(|at| stage.card(at, node));
    let (card, old) = (&card, before.as_ref());
    let Highlight { enter, leave, class } = panel.highlight(Some(Target::Node(node)));
    html! {
        <section class="block inspector" aria-labelledby="inspector-title" data-test="inspector">
            <div class={classes!("title", class)} onpointerenter={enter} onpointerleave={leave}>
                <h2 id="inspector-title">{ session.trace.name(node) }</h2>
                { node_picker(panel) }
            </div>
            <div class="node-state">{ rows(panel, node, card, old) }</div>
            <div>
                { comparison(panel, node) }
                if let Some(Target::Message(message)) = session.selected() {
                    { message_card(panel, message) }
                }
            </div>
        </section>
    }
}

fn node_picker(panel: &Panel) -> Html {
    let session = &panel.session;
    let trace = &session.trace;
    let chosen = match session.selected() {
        Some(Target::Node(node)) => Some(node),
        _ => None,
    };
    let select = panel
        .send
        .reform(|node: Option<NodeId>| Action::Select(Select::Target(node.map(Target::Node))));
    if has_many_nodes(trace) {
        return node_field(trace, &[""], chosen, ("Node", "Follow the run"), select);
    }
    let onchange = select.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        select.value().parse().ok().map(NodeId)
    });
    let option = |node: NodeId| {
        html! { <option value={node.0.to_string()} selected={chosen == Some(node)}>
        { trace.name(node) }</option> }
    };
    html! {
        <select aria-label="Node" data-test="inspect" {onchange}>
            <option value="" selected={chosen.is_none()}>{ "Follow the run" }</option>
            { for nodes(trace).map(option) }
        </select>
    }
}

fn rows(panel: &Panel, node: NodeId, card: &Card, old: Option<&Card>) -> Html {
    let session = &panel.session;
    let stage = session.trace.state_queries();
    let status = match stage.statuses(session.cursor())[node.index()] {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Down => "crashed",
    };
    let clock = stage.clocks(session.cursor())[node.index()];
    let disk = stage.fsync_latencies(session.cursor())[node.index()];
    let now = session.trace.record(session.cursor()).time;
    let is_skewed = i64::try_from(now.0) != Ok(clock.0);
    let new = old.map(|old| changed_row_names(old, card)).unwrap_or_default();
    let row = |row: &Row| {
        let old_row = old.and_then(|old| old.rows.iter().find(|old_row| old_row.name == row.name));
        let has_changed = new.contains(&row.name.as_str());
        state_row(panel, node, row, old_row, has_changed)
    };
    html! {
        <>
        <table class="card" data-test="card">
            <tbody>
                { for card.rows.iter().map(row) }
                if let Some(wait) = session.trace.countdown(node, session.cursor()) {
                    <tr>
                        <th scope="row">{ "timer" }</th>
                        <td data-test="timer">{ wait.describe(now) }</td>
                    </tr>
                }
                <tr><th scope="row">{ "status" }</th><td>{ status }</td></tr>
                <tr>
                    <th scope="row">{ "clock" }</th>
                    <td class={is_skewed.then_some("tone-warn")}>{ text::local_time(clock) }</td>
                </tr>
                if let Some(latency) = disk {
                    <tr>
                        <th scope="row">{ "disk" }</th>
                        <td class="tone-warn">{ format!("a write takes {latency}") }</td>
                    </tr>
                }
            </tbody>
        </table>
        <p class="durability hint">
            <i class="keep durable"></i>{ "survives a crash " }
            <i class="keep volatile"></i>{ "lost in a crash" }
        </p>
        </>
    }
}

/// Compares this node's row of cells, such as its log or vector clock, with that of a node that the
/// user picks. Empty if no other node has a comparable row.
fn comparison(panel: &Panel, node: NodeId) -> Html {
    let session = &panel.session;
    let others = session.inspector().comparable_nodes(node);
    if others.is_empty() {
        return html! {};
    }
    let trace = &session.trace;
    let pair = session.inspector().compare_counters(node);
    let chosen = session
        .selection
        .compared_node()
        .filter(|_| session.selected() == Some(Target::Node(node)));
    let onchange = panel.send.reform(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Action::Inspect(Inspect::CompareNodes(node, select.value().parse().ok().map(NodeId)))
    });
    let option = |other: &NodeId| {
        html! { <option value={other.0.to_string()} selected={chosen == Some(*other)}>
        { trace.name(*other) }</option> }
    };
    if has_many_nodes(trace) && pair.is_none() {
        let compare =
            panel.send.reform(move |other| Action::Inspect(Inspect::CompareNodes(node, other)));
        let field = node_field(trace, &[""], None, ("Compare with", "compare with"), compare);
        return html! { <div class="pair">{ field }</div> };
    }
    html! {
        <div class="pair">
            <label>{ "Compare with " }
                <select data-test="beside" {onchange}>
                    <option value="" selected={chosen.is_none()}>{ "no other node" }</option>
                    { for others.iter().map(option) }
                </select>
            </label>
            if let Some(pair) = pair {
                { columns(&pair.columns, trace.name(pair.nodes.0), trace.name(pair.nodes.1)) }
                <p role="status" data-test="pair-words">{ text::prose(&pair.words) }</p>
            }
        </div>
    }
}

fn state_row(
    panel: &Panel,
    node: NodeId,
    row: &Row,
    old_row: Option<&Row>,
    has_changed: bool,
) -> Html {
    let (keep, meaning) = match row.keep {
        Durability::Durable => ("keep durable", "survives a crash"),
        Durability::Volatile => ("keep volatile", "lost in a crash"),
    };
    let value = match row.cells.as_slice() {
        [] => {
            let old_row = old_row.filter(|old_row| has_changed && old_row.value != row.value);
            html! {
                <>
                    if let Some(old_row) = old_row {
                        <del>{ text::prose(&old_row.value) }</del>{ " " }
                    }
                    <span class="state-value">{ text::prose(&row.value) }</span>
                </>
            }
        }
        _ => {
            let old = old_row.cloned();
            let label = format!("{}: {}", row.name, row.value);
            let name = row.name.clone();
            let origin = move |cell| Action::Inspect(Inspect::CellOrigin(node, name.clone(), cell));
            let show_origin = panel.send.reform(origin);
            html! { <Cells {node} {label} row={row.clone()} {old} on_click={show_origin} /> }
        }
    };
    html! {
        <tr class={has_changed.then_some("changed")} data-test={has_changed.then_some("changed")}>
            <th scope="row">
                <i class={keep} role="img" aria-label={meaning} title={meaning}></i>{ &row.name }
            </th>
            <td class={tone(row.tone)}>
                { value }
                if has_changed {
                    <span class="hidden">{ " (changed in this step)" }</span>
                }
            </td>
        </tr>
    }
}
