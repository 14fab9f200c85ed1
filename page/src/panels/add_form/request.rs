//! The fields of a command, such as a write. They are generated from its declaration, accept free
//! text, and offer crashed nodes too.

use super::fields::{form, labeled};
use crate::panel::Panel;
use crate::stage::arguments::{Argument, use_arguments};
use crate::text::capitalize;
use crate::widgets::node_picker::{node_select, nodes};
use lesson::CommandSpec;
use sim::NodeId;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// The commands that share one label, each for another kind of node.
    pub specs: Vec<CommandSpec>,
}

#[component]
pub fn RequestFields(Props { panel, specs }: &Props) -> Html {
    let trace = &panel.session.trace;
    let chosen = use_state(|| None::<NodeId>);
    let accepts = |node: NodeId, spec: &CommandSpec| {
        trace.cast.get(node.index()).is_some_and(|it| it.kind == spec.to)
    };
    let first = nodes(trace).find(|node| accepts(*node, &specs[0])).unwrap_or(NodeId(0));
    let (to, spec) = chosen
        .and_then(|node| Some((node, specs.iter().find(|spec| accepts(node, spec))?)))
        .unwrap_or((first, &specs[0]));
    let kinds: Vec<&str> = specs.iter().map(|spec| spec.to).collect();
    let arguments = use_arguments(&panel.session, spec, to, None);
    let pick = Callback::from(move |node| chosen.set(Some(node)));
    let field = |it: &Argument| labeled(&capitalize(it.spec.label), it.field(trace, "add"));
    let draft = if arguments.lacks_option() {
        Err(format!("{} has nothing to choose from yet.", trace.name(to)))
    } else {
        arguments.intervention.clone().ok_or_else(|| "Enter a whole number.".to_string())
    };
    let label = if spec.args.iter().any(|it| it.label == "at") { "By" } else { "At" };
    let fields = html! {
        <>
            { labeled(label, node_select(trace, &kinds, Some(to), label, pick)) }
            { for arguments.all.iter().map(field) }
        </>
    };
    form(panel, draft, None, fields)
}
