//! The form "Add a request or a fault" in Settings, where the user injects a fault or sends a
//! command at the current moment. Buttons such as "Crash" act on the selected node, or else on the
//! first node. They come from `stage/choices.rs`.

use crate::panel::Panel;
use crate::panels::partition::Partition;
use crate::stage::choices::status_choices;
use crate::stage::command_form::Command;
use crate::text;
use crate::widgets::node_picker::node_select;
use patternscope::session::Action;
use patternscope::view::Target;
use yew::prelude::*;

/// The controls that crash, restart, pause or resume a node, partition or heal the network, and
/// send the pattern's commands.
pub fn faults(panel: &Panel) -> Html {
    let session = &panel.session;
    let trace = &session.trace;
    let node = match session.selected {
        Some(Target::Node(node)) => node,
        _ => patternscope::session::NodeId(0),
    };
    let pick = panel.send.reform(|node| Action::Select(Some(Target::Node(node))));
    let add = panel.send.reform({
        let session = session.clone();
        move |act| session.add(&act)
    });
    let commands = session.declared.commands.iter();
    html! {
        <>
            <p class="hint">{ "It happens at " }
                <span data-test="act-time">{ text::time(session.act_time()) }</span>{ "." }</p>
            <div class="row">
                { node_select(trace, "", Some(node), "Node", pick) }
                { for status_choices(session, node).into_iter()
                    .map(|it| it.button(panel, session.trace.name(node))) }
            </div>
            <Partition ..panel.clone() />
            { for commands.map(|spec| html! {
                <Command key={spec.verb} spec={*spec} session={session.clone()} send={&add} />
            }) }
        </>
    }
}
