//! The drawer's form in which the user sends a command, such as a write, to any node. Its fields
//! are generated from the command's declaration (`CommandSpec`), and accept free text.

use super::arguments::{Argument, use_arguments};
use crate::widgets::node_picker::{node_select, nodes};
use patternscope::lesson::{ArgKind, CommandSpec};
use patternscope::live::Act;
use patternscope::session::{NodeId, Session};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<Act>,
    pub spec: CommandSpec,
}

/// The form of one command.
#[component]
pub fn Command(Props { session, send, spec }: &Props) -> Html {
    let trace = &session.trace;
    let chosen = use_state(|| None::<NodeId>);
    let fits = |node: &NodeId| trace.cast.get(node.index()).is_some_and(|a| a.kind == spec.to);
    let to = chosen.filter(fits).or_else(|| nodes(trace).find(fits));
    let arguments = use_arguments(session, spec, to.unwrap_or(NodeId(0)), None);
    if to.is_none() {
        return html! {};
    }
    let pick = Callback::from(move |node| chosen.set(Some(node)));
    let field = |argument: &Argument| {
        let field = argument.field(trace, &format!("act-{}", spec.verb));
        let ArgKind::Node(_) = argument.spec.kind else { return field };
        html! {
            <span>
                <span class="soft" aria-hidden="true">{ argument.spec.label }{ "\u{a0}" }</span>
                { field }
            </span>
        }
    };
    html! {
        <form class="row command" onsubmit={arguments.on_submit(send)}
            data-test={format!("command-{}", spec.verb)}>
            <button class="button small" type="submit" disabled={arguments.lacks_option()}>
                { spec.label }</button>
            { node_select(trace, spec.to, to, &format!("{}: at", spec.label), pick) }
            { for arguments.all.iter().map(field) }
        </form>
    }
}
