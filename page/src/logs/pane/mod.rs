//! One pane of the log viewer. It shows one execution as a diagram and an event list, with a search
//! field and a host filter. This file also sets the diagram's height, the host and event counts,
//! the notice "No arrows are drawn" and the base name of saved files.
//!
//! The viewer has two panes while it compares executions.

mod contradictions;
mod event_details;
mod host_filter;
mod search;

use super::event_list::EventList;
use super::msg::Msg;
use super::past_and_future::past_and_future;
use super::save::SaveLogProps;
use crate::browser::find;
use crate::lazy::{Lazy, LazyView};
use crate::stage::{Props, TEXT_PX};
use crate::widgets::player::Player;
use host_filter::BUTTONS_MAX;
use lesson::pluralize;
use logs::Execution;
use session::{Action, Move, Session};
use sim::NodeId;
use std::rc::Rc;
use view::Target;
use yew::prelude::*;

const NO_ARROWS: &str = "No arrows are drawn, so an event seems to depend only on its own host. \
    Arrows need a message ID, a request ID or a vector clock. Where your log has one, choose it \
    under “Columns” or give it a group in the expression.";

/// The state of one pane: the execution that it shows, with its cursor, search and host filter.
pub struct Pane {
    /// Indices of the log and of the execution within it.
    pub place: (usize, usize),
    pub execution: Rc<Execution>,
    pub session: Rc<Session>,
    player: Player,
    /// The search text, and the events that match it.
    pub query: String,
    matches: Rc<[u32]>,
    /// The hosts that the user chose to show, or `None` to let the diagram show as many as fit.
    lanes: Option<Rc<[NodeId]>>,
    /// Number of hosts that match the name filter, if one is set.
    matching_hosts: Option<usize>,
}

impl Pane {
    pub fn new(place: (usize, usize), execution: Rc<Execution>) -> Pane {
        let session = Rc::new(Session::of_log(execution.trace.clone()));
        let player = Player::new(Callback::noop());
        Pane {
            place,
            execution,
            session,
            player,
            query: String::new(),
            matches: Rc::from([]),
            lanes: None,
            matching_hosts: None,
        }
    }

    /// Renders the pane with index `at`.
    pub fn view(&self, send: &Callback<Msg>, at: usize, name: &str) -> Html {
        let trace = &self.execution.trace;
        let props = Props {
            session: self.session.clone(),
            send: send.reform(move |action| Msg::Do(at, action)),
            player: self.player.clone(),
            inspect: Callback::noop(),
            lanes: self.lanes.clone(),
            text_px: TEXT_PX,
            is_editing: false,
            fitted: None,
        };
        let lanes = self.lanes.as_ref().map_or(trace.cast.len(), |lanes| lanes.len());
        let height = lanes.min(BUTTONS_MAX) * 44 + 180;
        let (execution, lanes_shown) = (self.execution.clone(), self.lanes.clone());
        let (session, file) = (self.session.clone(), stem(name).into());
        let save_props = SaveLogProps { execution, session, lanes: lanes_shown, name: file };
        let (hosts, events) =
            (pluralize(trace.cast.len() as u64, "host"), pluralize(trace.last(), "event"));
        let has_no_messages = trace.messages.is_empty() && trace.cast.len() > 1;
        html! {
            <section class="logged" key={format!("{:p}", Rc::as_ptr(&self.execution))}
                aria-label={name.to_string()} data-pane={at.to_string()}
                data-test={format!("side-{at}")}>
                <p class="row">
                    <b>{ name }</b>
                    <span data-test="log-size">{ format!("{hosts}, {events}") }</span>
                    <Lazy view={LazyView::SaveLog(save_props)} />
                </p>
                { self.notes(send, at) }
                if has_no_messages {
                    <p class="notice info" data-test="log-silent">{ NO_ARROWS }</p>
                }
                <div class="row">{ self.search(send, at) }{ self.hosts(send, at) }</div>
                { self.event(send, at) }
                { self.timestamps() }
                <div class="log-panes" style={format!("--high:clamp(340px,{height}px,66vh)")}>
                    <div class="frame"><Lazy view={LazyView::Diagram(props)} /></div>
                    <EventList execution={self.execution.clone()} cursor={self.session.cursor()}
                        matches={(!self.query.trim().is_empty()).then(|| self.matches.clone())}
                        on_select={send.reform(move |event| {
                            Msg::Do(at, Action::Move(Move::To(event)))
                        })} />
                </div>
                if let Some(Target::Event(event)) = self.session.selected() {
                    { past_and_future(send, at, &self.execution, event) }
                }
            </section>
        }
    }
}

/// Scrolls a pane's diagram into view.
pub fn reveal(pane: usize) {
    let diagram = find(&format!("[data-pane='{pane}'] .frame"));
    diagram.into_iter().for_each(|it| it.scroll_into_view_with_bool(true));
}

/// Returns a sanitized file name without its extension.
fn stem(name: &str) -> String {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.');
    let stem: String = stem.chars().map(|c| if is_plain(c) { c } else { '-' }).take(60).collect();
    if stem.is_empty() { "log".to_string() } else { stem }
}
