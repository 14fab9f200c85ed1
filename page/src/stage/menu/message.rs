//! The contents of a message's menu: its faults, its delay and its delivery.

use super::duration_form::DurationForm;
use super::parts::{list, note, nothing_allowed};
use super::{Contents, Form, Menu};
use crate::panel::Panel;
use crate::stage::choices::{
    Choice, is_in_flight, message_choices, message_name, status, suggested_delay,
};
use crate::text::time;
use lesson::live::AnyIntervention;
use lesson::run::trace::Message;
use session::{Action, Select, Session};
use sim::fault::MessageFault;
use sim::{Span, Status};
use view::labels;
use yew::prelude::*;

/// Returns the contents for the message with index `id`, if the run has it.
pub(super) fn contents(menu: &Menu, id: u32) -> Option<Contents> {
    let session = &menu.panel.session;
    let trace = &session.trace;
    let message = trace.messages.get(id as usize)?;
    Some(Contents {
        name: trace.message_title(message).to_string(),
        state: format!("{} → {}", trace.name(message.name.from), trace.name(message.name.to)),
        label: describe(session, id, message),
        body: match menu.form {
            Some(_) => delay_form(menu, id, message),
            None => overview(menu, id, message),
        },
    })
}

pub(super) fn can_delay(session: &Session, id: u32) -> bool {
    let Some(message) = session.trace.messages.get(id as usize) else { return false };
    (session.live().is_none() || is_in_flight(session, id))
        && session.teaching().budget_allows(&AnyIntervention::MessageFault(
            message.name,
            MessageFault::Delay(Span(1)),
        ))
}

pub(super) fn has_one_click_action(session: &Session, id: u32) -> bool {
    let message = session.trace.messages.get(id as usize);
    message.is_some_and(|message| !message_choices(session, id, message).is_empty())
}

/// Returns the message's name with its current state.
fn describe(session: &Session, id: u32, message: &Message) -> String {
    let trace = &session.trace;
    if !is_in_flight(session, id) {
        return labels::message_label(trace, message);
    }
    let now = trace.record(session.cursor()).time;
    let is_paused = status(session, message.name.to) == Status::Paused;
    labels::message_label_so_far(trace, message, now, is_paused && message.sent_at < now)
}

fn overview(menu: &Menu, id: u32, message: &Message) -> Html {
    let session = &menu.panel.session;
    let name = message_name(session, message);
    let mut tiles: Vec<Choice> = Vec::new();
    let mut lines = Vec::from_iter(can_delay(session, id).then(|| menu.opener(Form::Delay, &name)));
    for choice in message_choices(session, id, message) {
        match choice.intervention {
            AnyIntervention::MessageFault(_, MessageFault::Delay(_)) => {}
            AnyIntervention::MessageFault(_, MessageFault::Deliver) => {
                lines.push(menu.line(choice, &name))
            }
            _ => tiles.push(choice),
        }
    }
    let is_empty = tiles.is_empty() && lines.is_empty();
    html! {
        <>
            if is_empty && session.exercise().is_some() { { nothing_allowed(session) } }
            if !tiles.is_empty() && !is_in_flight(session, id) { { note("When it is sent") } }
            { menu.tiles(tiles, &name) }
            { list(lines) }
            { menu.footer(&[], &name) }
        </>
    }
}

fn delay_form(menu: &Menu, id: u32, message: &Message) -> Html {
    let session = &menu.panel.session;
    let is_exercise = session.exercise().is_some();
    let submit = if is_exercise {
        on_flight_time(menu.panel, id)
    } else {
        let name = message.name;
        let time = session.acting().fault_time(id, message).filter(|_| session.live().is_none());
        menu.perform(time)
            .reform(move |span| AnyIntervention::MessageFault(name, MessageFault::Delay(span)))
    };
    let end =
        session.trace.message_end_time(message).filter(|end| is_exercise && *end > message.sent_at);
    let flight = end.map(|end| end.since(message.sent_at));
    html! {
        <DurationForm label="Arrives after" button="Delay" test_id="delay" {submit}
            suggested={flight.map(doubled).or(suggested_delay(session, message))}
            sent={is_exercise.then_some(message.sent_at)}>
            if let Some(flight) = flight {
                { note(&format!("Without this change, it travels for {flight}.")) }
            }
            if !is_exercise && !is_in_flight(session, id) {
                { note(&format!("Counted from {}, when it is sent.", time(message.sent_at))) }
            }
        </DurationForm>
    }
}

/// Returns the time that an exercise proposes, in whole milliseconds. It delays the message, and is
/// the same rule in every exercise, so it gives no answer away.
fn doubled(flight: Span) -> Span {
    Span((2 * flight.0).next_multiple_of(1_000))
}

fn on_flight_time(panel: &Panel, id: u32) -> Callback<Span> {
    let Panel { session, send } = panel.clone();
    Callback::from(move |span| {
        send.emit(Action::Select(Select::Target(None)));
        for action in session.acting().delay_actions(id, span) {
            send.emit(action);
        }
    })
}
