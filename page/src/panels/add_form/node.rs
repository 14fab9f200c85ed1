//! The fields of a fault or a repair of one node. They begin with the selected node.

use super::fields::{duration, form, labeled, text_field};
use crate::panel::Panel;
use crate::stage::choices::status;
use crate::stage::menu::clock_form;
use crate::widgets::node_picker::node_select;
use lesson::live::AnyIntervention;
use sim::{NodeId, Status};
use view::Target;
use yew::prelude::*;

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum NodeKind {
    Crash,
    Restart,
    Pause,
    Resume,
    Clock,
    Disk,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub kind: NodeKind,
}

#[component]
pub fn NodeFields(Props { panel, kind }: &Props) -> Html {
    let session = &panel.session;
    let chosen = use_state(|| match session.selected() {
        Some(Target::Node(node)) => node,
        _ => NodeId(0),
    });
    let offset = use_state(|| "1 s".to_string());
    let rate = use_state(|| "100%".to_string());
    let latency = use_state(|| "500 ms".to_string());
    let node = if chosen.index() < session.trace.cast.len() { *chosen } else { NodeId(0) };
    let name = session.trace.name(node);
    let draft = match (kind, status(session, node)) {
        (NodeKind::Clock, _) => clock_form::read(&offset.trim().replace('−', "-"), rate.trim())
            .map(|(offset, rate)| AnyIntervention::SetClock(node.into(), offset, rate))
            .ok_or_else(|| "Enter a time such as −2 s, and a speed such as 120%.".to_string()),
        (NodeKind::Disk, _) => {
            duration(&latency).map(|span| AnyIntervention::SetFsyncLatency(node.into(), Some(span)))
        }
        (NodeKind::Crash, Status::Up | Status::Paused) => Ok(AnyIntervention::crash(node)),
        (NodeKind::Restart, Status::Down) => Ok(AnyIntervention::restart(node)),
        (NodeKind::Pause, Status::Up) => Ok(AnyIntervention::pause(node)),
        (NodeKind::Resume, Status::Paused) => Ok(AnyIntervention::resume(node)),
        (_, Status::Up) => Err(format!("{name} is running at this moment.")),
        (_, Status::Paused) => Err(format!("{name} is paused at this moment.")),
        (_, Status::Down) => Err(format!("{name} is down at this moment.")),
    };
    let pick = Callback::from(move |node| chosen.set(node));
    let fields = html! {
        <>
            { labeled("Node", node_select(&session.trace, &[""], Some(node), "Node", pick)) }
            if *kind == NodeKind::Clock {
                { text_field("Ahead by", &offset) }
                { text_field("Speed", &rate) }
            }
            if *kind == NodeKind::Disk {
                { text_field("A write takes", &latency) }
            }
        </>
    };
    form(panel, draft, None, fields)
}
