//! The fields of a fault of one of the messages that are on their way.

use super::fields::{duration, form, labeled, menu, text_field};
use crate::panel::Panel;
use crate::stage::choices::message_name;
use lesson::live::AnyIntervention;
use lesson::run::trace::Message;
use sim::fault::MessageFault;
use yew::prelude::*;

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum MessageKind {
    Drop,
    Delay,
    Duplicate,
    Hold,
    Deliver,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub kind: MessageKind,
}

#[component]
pub fn MessageFields(Props { panel, kind }: &Props) -> Html {
    let chosen = use_state(String::new);
    let delay = use_state(String::new);
    let session = &panel.session;
    let all: Vec<(u32, &Message)> = session.trace.in_flight(session.cursor()).collect();
    let current = all.iter().find(|(id, _)| id.to_string() == *chosen).or(all.first());
    let Some(&(id, message)) = current else {
        let reason = "No message is on its way at this moment.".to_string();
        return form(panel, Err(reason), None, Html::default());
    };
    let fault = match kind {
        MessageKind::Drop => Ok(MessageFault::Drop),
        MessageKind::Delay => duration(&delay).map(MessageFault::Delay),
        MessageKind::Duplicate => Ok(MessageFault::Duplicate),
        MessageKind::Hold => Ok(MessageFault::Hold),
        MessageKind::Deliver => Ok(MessageFault::Deliver),
    };
    let option = |(id, message): &(u32, &Message)| {
        html! { <option value={id.to_string()}>{ message_name(session, message) }</option> }
    };
    let options = all.iter().map(option).collect();
    let fields = html! {
        <>
            { labeled("Message", menu("add-message", &id.to_string(), &chosen, options)) }
            if *kind == MessageKind::Delay {
                { text_field("Arrives in", &delay) }
            }
        </>
    };
    let may_go_back = session.live().is_none() && *kind != MessageKind::Deliver;
    let time = session.acting().fault_time(id, message).filter(|_| may_go_back);
    form(panel, fault.map(|fault| AnyIntervention::MessageFault(message.name, fault)), time, fields)
}
