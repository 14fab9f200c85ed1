//! The form in Settings that adds any request, fault or repair at the current moment. **Add**
//! chooses the kind, and only its fields follow. An exercise offers the kinds that it allows.

mod fields;
mod message;
mod network;
mod node;
mod request;

use crate::panel::Panel;
use crate::widgets::scroll::scroll_into_view;
use fields::{labeled, menu};
use lesson::CommandSpec;
use message::{MessageFields, MessageKind};
use network::{NetworkFields, NetworkKind};
use node::{NodeFields, NodeKind};
use request::RequestFields;
use session::Session;
use yew::prelude::*;

#[derive(Copy, Clone)]
enum Kind {
    /// The commands with this label.
    Request(&'static str),
    Node(NodeKind),
    Network(NetworkKind),
    Message(MessageKind),
}

impl Kind {
    fn heading(&self) -> &'static str {
        match self {
            Kind::Request(_) => "Requests",
            Kind::Node(_) => "Nodes",
            Kind::Network(_) => "Network",
            Kind::Message(_) => "Messages",
        }
    }
}

/// An option of **Add**: its verb in links, its label and its kind.
type Offer = (&'static str, &'static str, Kind);

const FAULTS: [Offer; 14] = [
    ("crash", "Crash a node", Kind::Node(NodeKind::Crash)),
    ("restart", "Restart a node", Kind::Node(NodeKind::Restart)),
    ("pause", "Pause a node", Kind::Node(NodeKind::Pause)),
    ("resume", "Resume a node", Kind::Node(NodeKind::Resume)),
    ("clock", "Change a node's clock", Kind::Node(NodeKind::Clock)),
    ("disk", "Slow down a node's disk", Kind::Node(NodeKind::Disk)),
    ("split", "Split the network", Kind::Network(NetworkKind::Split)),
    ("cut", "Cut the network one way", Kind::Network(NetworkKind::Cut)),
    ("heal", "Heal the network", Kind::Network(NetworkKind::Heal)),
    ("drop", "Drop a message", Kind::Message(MessageKind::Drop)),
    ("delay", "Delay a message", Kind::Message(MessageKind::Delay)),
    ("dup", "Duplicate a message", Kind::Message(MessageKind::Duplicate)),
    ("hold", "Hold a message", Kind::Message(MessageKind::Hold)),
    ("deliver", "Deliver a message now", Kind::Message(MessageKind::Deliver)),
];

/// Returns the commands that are allowed and that a node accepts.
fn commands(session: &Session) -> impl Iterator<Item = CommandSpec> {
    let has_receiver = |spec: &CommandSpec| session.trace.cast.iter().any(|it| it.kind == spec.to);
    let all = session.declared.commands.iter().copied().filter(has_receiver);
    all.filter(|spec| session.teaching().offers_verb(spec.verb))
}

/// Commands that share a label are one option, and the chosen node decides between them.
fn offers(session: &Session) -> Vec<Offer> {
    let mut all: Vec<Offer> = Vec::new();
    for spec in commands(session) {
        if all.iter().all(|(_, label, _)| *label != spec.label) {
            all.push((spec.verb, spec.label, Kind::Request(spec.label)));
        }
    }
    let has_effect = |verb| verb != "disk" || session.trace.costs.forced_writes > 0;
    let is_offered = |(verb, ..): &Offer| session.teaching().offers_verb(verb) && has_effect(*verb);
    all.extend(FAULTS.into_iter().filter(is_offered));
    all
}

#[component]
pub fn AddForm(panel: &Panel) -> Html {
    let chosen = use_state(String::new);
    // More fields, or a longer list above them, must not push the button out of view.
    use_effect_with((chosen.to_string(), panel.session.link.interventions.len()), |_| {
        scroll_into_view(".add-form:focus-within", (0.0, 8.0));
    });
    let offers = offers(&panel.session);
    let offer = offers.iter().find(|(verb, ..)| *verb == chosen.as_str()).or(offers.first());
    let Some(&(verb, _, kind)) = offer else { return html! {} };
    let option = |(verb, label, _): &Offer| html! { <option value={*verb}>{ *label }</option> };
    let group = |all: &[Offer]| {
        html! { <optgroup label={all[0].2.heading()}>{ for all.iter().map(option) }</optgroup> }
    };
    let groups = offers.chunk_by(|one, next| one.2.heading() == next.2.heading()).map(group);
    let panel = panel.clone();
    let fields = match kind {
        Kind::Request(label) => {
            let specs: Vec<_> = commands(&panel.session).filter(|it| it.label == label).collect();
            html! { <><RequestFields key={verb} {panel} {specs} /></> }
        }
        Kind::Node(kind) => html! { <NodeFields {panel} {kind} /> },
        Kind::Network(kind) => html! { <NetworkFields {panel} {kind} /> },
        Kind::Message(kind) => html! { <MessageFields {panel} {kind} /> },
    };
    html! {
        <div class="add-form" role="group" aria-label="Add a request or a fault" data-test="add">
            { labeled("Add", menu("add-kind", verb, &chosen, groups.collect())) }
            <div>{ fields }</div>
        </div>
    }
}
