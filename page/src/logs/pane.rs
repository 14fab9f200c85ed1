//! One pane of the log viewer.
//!
//! A pane shows one execution (a recorded run in the user's log) as a diagram and an event list. It
//! has a search field and a host filter. The viewer has two panes while it compares executions.

use super::Msg;
use super::event_list::EventList;
use super::lists::past_and_future;
use super::save::SaveLogProps;
use crate::browser::window;
use crate::diagram::Diagram;
use crate::lazy::{Lazy, LazyView};
use crate::stage::{Props, TEXT_PX};
use crate::widgets::icon::icon;
use crate::widgets::player::Player;
use patternscope::lesson::pluralize;
use patternscope::logs::search::{matching_events, next};
use patternscope::logs::{Execution, Note};
use patternscope::session::{Action, NodeId, Session};
use patternscope::view::Target;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

/// Maximum number of hosts that get a toggle button each. A log with more hosts gets a text field
/// that filters them by name, and that filter shows at most this many.
const BUTTONS_MAX: usize = 24;
/// Number of contradictions that are always visible. Further ones are in a collapsed section. Notes
/// that are not contradictions are always visible.
const CONTRADICTIONS_SHOWN: usize = 4;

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

    /// Searches for `query`. Returns the first match from the cursor on, wrapping around.
    pub fn set_query(&mut self, query: String) -> Option<u32> {
        self.matches = matching_events(&self.execution, &query).into();
        self.query = query;
        let here = self.session.cursor;
        self.matches.iter().find(|at| **at >= here).or(self.matches.first()).copied()
    }

    /// Returns the next or the previous match.
    pub fn next(&self, is_back: bool) -> Option<u32> {
        next(&self.matches, self.session.cursor, is_back)
    }

    /// Toggles a host's lane. The last visible lane cannot be hidden.
    pub fn toggle_host(&mut self, node: NodeId) {
        let all = (0..).map(NodeId).take(self.execution.trace.cast.len());
        let is_shown = |it: &NodeId| self.lanes.as_ref().is_none_or(|lanes| lanes.contains(it));
        let lanes: Vec<NodeId> = all.filter(|it| is_shown(it) != (*it == node)).collect();
        if !lanes.is_empty() {
            let is_all = lanes.len() == self.execution.trace.cast.len();
            self.lanes = (!is_all).then(|| lanes.into());
        }
    }

    /// Shows only the hosts whose names contain any of the comma-separated `parts`, up to
    /// `BUTTONS_MAX`. If no host matches, the filter has no effect.
    pub fn filter_hosts(&mut self, parts: &str) {
        let parts: Vec<String> = parts.split(',').map(|part| part.trim().to_lowercase()).collect();
        let fits = |node: &NodeId| {
            let name = self.execution.trace.name(*node).to_lowercase();
            parts.iter().any(|part| !part.is_empty() && name.contains(part))
        };
        let all = (0..).map(NodeId).take(self.execution.trace.cast.len());
        let mut lanes: Vec<NodeId> = all.filter(fits).collect();
        self.matching_hosts = parts.iter().any(|part| !part.is_empty()).then_some(lanes.len());
        lanes.truncate(BUTTONS_MAX);
        self.lanes = (!lanes.is_empty()).then(|| lanes.into());
    }

    /// Renders the pane with index `at`.
    pub fn view(&self, link: &Scope<super::LogViewer>, at: usize, name: &str) -> Html {
        let trace = &self.execution.trace;
        let props = Props {
            session: self.session.clone(),
            send: link.callback(move |action| Msg::Do(at, action)),
            player: self.player.clone(),
            inspect: Callback::noop(),
            lanes: self.lanes.clone(),
            text_px: TEXT_PX,
        };
        let lanes = self.lanes.as_ref().map_or(trace.cast.len(), |lanes| lanes.len());
        let height = lanes.min(BUTTONS_MAX) * 44 + 180;
        let (execution, lanes_shown) = (self.execution.clone(), self.lanes.clone());
        let (session, file) = (self.session.clone(), stem(name).into());
        let save_props = SaveLogProps { execution, session, lanes: lanes_shown, name: file };
        let (hosts, events) =
            (pluralize(trace.cast.len() as u64, "host"), pluralize(trace.last(), "event"));
        let has_no_messages = trace.letters.is_empty() && trace.cast.len() > 1;
        html! {
            <section class="logged" key={format!("{:p}", Rc::as_ptr(&self.execution))}
                aria-label={name.to_string()} data-test={format!("side-{at}")}>
                <p class="row">
                    <b>{ name }</b>
                    <span data-test="log-size">{ format!("{hosts}, {events}") }</span>
                    <Lazy view={LazyView::SaveLog(save_props)} />
                </p>
                { self.notes(link, at) }
                if has_no_messages {
                    <p class="notice info" data-test="log-silent">{ NO_ARROWS }</p>
                }
                <div class="row">{ self.search(link, at) }{ self.hosts(link, at) }</div>
                { self.event(link, at) }
                <div class="log-panes" style={format!("--high:clamp(340px,{height}px,66vh)")}>
                    <div class="frame"><Diagram ..props /></div>
                    <EventList execution={self.execution.clone()} cursor={self.session.cursor}
                        matches={(!self.query.trim().is_empty()).then(|| self.matches.clone())}
                        on_select={link.callback(move |event| Msg::Do(at, Action::Go(event)))} />
                </div>
                if let Some(Target::Event(event)) = self.session.selected {
                    { past_and_future(link, at, &self.execution, event) }
                }
            </section>
        }
    }

    /// Lists the importer's notes: contradictions in the log, and remarks such as lines that could
    /// not be used.
    fn notes(&self, link: &Scope<super::LogViewer>, at: usize) -> Html {
        let notes = &self.execution.notes;
        let item = |note: &Note| {
            let event = note.event(&self.execution);
            let location = format!("Line {}", note.line);
            let go = event.map(|event| link.callback(move |_: MouseEvent| Msg::Reveal(at, event)));
            html! {
                <li data-test={if note.is_wrong { "contradiction" } else { "remark" }}>
                    { match go {
                        Some(onclick) => html! {
                            <button class="inline" {onclick}>{ location }</button>
                        },
                        None if note.line > 0 => html! { location },
                        None => html! {},
                    } }
                    { if note.line > 0 { ": " } else { "" } }{ &note.text }
                </li>
            }
        };
        let contradictions = notes.iter().filter(|note| note.is_wrong).count();
        let unfolded = notes[..contradictions.min(CONTRADICTIONS_SHOWN)]
            .iter()
            .chain(&notes[contradictions..]);
        let title = match contradictions {
            0 => "About this log",
            _ => "This log contradicts itself",
        };
        html! {
            if !notes.is_empty() {
                <section
                    class={classes!("notice", if contradictions > 0 { "warn" } else { "info" })}
                    data-test="log-notes">
                    <h2>{ title }</h2>
                    <ul>{ for unfolded.map(item) }</ul>
                    if contradictions > CONTRADICTIONS_SHOWN {
                        <details>
                            <summary>{ "Show more contradictions" }</summary>
                            <ul>
                                { for notes[CONTRADICTIONS_SHOWN..contradictions].iter().map(item) }
                            </ul>
                        </details>
                    }
                </section>
            }
        }
    }

    fn search(&self, link: &Scope<super::LogViewer>, at: usize) -> Html {
        let oninput = link.callback(move |event: InputEvent| {
            Msg::Search(at, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
            (event.key() == "Enter").then(|| Msg::Next(at, event.shift_key()))
        });
        let index = self.matches.binary_search(&self.session.cursor);
        let count = match (self.matches.len(), index) {
            _ if self.query.trim().is_empty() => String::new(),
            (0, _) => "No event says that.".to_string(),
            (1, _) => "1 event".to_string(),
            (many, Ok(index)) => format!("{} of {many} events", index + 1),
            (many, Err(_)) => format!("{many} events"),
        };
        let step =
            |label: &'static str, icon_name: &'static str, is_back: bool, test: &'static str| {
                html! {
                    <button class="button square small" aria-label={label} title={label}
                        data-test={test} disabled={self.matches.is_empty()}
                        onclick={link.callback(move |_: MouseEvent| Msg::Next(at, is_back))}>
                        { icon(icon_name) }</button>
                }
            };
        html! {
            <>
                <input class="text" type="search" placeholder="Search events"
                    aria-label="Search events" data-test="log-search" value={self.query.clone()}
                    {oninput} {onkeydown} />
                { step("Event before that was found", "back", true, "log-before") }
                { step("Next event that was found", "forward", false, "log-next") }
                <span role="status" class="soft" data-test="log-found">{ count }</span>
            </>
        }
    }

    /// The host filter.
    fn hosts(&self, link: &Scope<super::LogViewer>, at: usize) -> Html {
        let trace = &self.execution.trace;
        if trace.cast.len() > BUTTONS_MAX {
            let oninput = link.callback(move |event: InputEvent| {
                Msg::FilterHosts(at, event.target_unchecked_into::<HtmlInputElement>().value())
            });
            let named = match self.matching_hosts {
                Some(0) => "No host has such a name.".to_string(),
                Some(many) if many > BUTTONS_MAX => format!("{BUTTONS_MAX} of {many} are shown."),
                _ => String::new(),
            };
            return html! {
                <>
                <input class="text" type="search" placeholder="Hosts: a part of a name, another"
                    aria-label="Show only hosts whose names contain" data-test="log-hosts" size="30"
                    {oninput} />
                <span role="status" class="soft" data-test="log-named">{ named }</span>
                </>
            };
        }
        let host = |node: NodeId| {
            let is_shown = self.lanes.as_ref().is_none_or(|lanes| lanes.contains(&node));
            html! {
                <button class="chip" aria-pressed={is_shown.to_string()} data-test="log-host"
                    onclick={link.callback(move |_: MouseEvent| Msg::ToggleHost(at, node))}>
                    { trace.name(node) }</button>
            }
        };
        let all = (0..).map(NodeId).take(trace.cast.len());
        html! {
            <span class="row" role="group" aria-label="Hosts that are shown">
                { for all.map(host) }
            </span>
        }
    }

    /// The details of the current event.
    fn event(&self, link: &Scope<super::LogViewer>, pane: usize) -> Html {
        let (trace, at) = (&self.execution.trace, self.session.cursor);
        let (record, details) = (trace.record(at), &self.execution.told[at as usize]);
        let host = record.node.map(|node| trace.name(node));
        let line = (details.line > 0).then(|| format!("line {}", details.line));
        let when = (!details.when.is_empty()).then(|| details.when.clone());
        let parts = [Some(format!("Event {at}")), line, when];
        let location = parts.into_iter().flatten().collect::<Vec<String>>().join(" · ");
        html! {
            <p class="told-event" aria-live="polite" data-test="log-event">
                <span class="soft">{ location }</span>{ " " }
                { for host.map(|host| html! { <b>{ host }{ ": " }</b> }) }{ &record.text }
                { for record.notes.iter().map(|note| html! { <>{ " " }{ &note.text }</> }) }
                { for details.fields.iter().map(|(name, value)| html! {
                    <span class="soft">{ " · " }{ name }{ ": " }{ value }</span>
                }) }
                { " " }<button class="inline" data-test="log-causes"
                    onclick={link.callback(move |_: MouseEvent| Msg::Reveal(pane, at))}>
                    { "Show what could have influenced it" }</button>
            </p>
        }
    }
}

/// Scrolls a pane's diagram into view.
pub fn reveal(pane: usize) {
    let diagram = format!("[data-test=side-{pane}] .frame");
    let diagram = window().document().and_then(|it| it.query_selector(&diagram).ok().flatten());
    diagram.into_iter().for_each(|it| it.scroll_into_view_with_bool(true));
}

/// Returns a sanitized file name without its extension.
fn stem(name: &str) -> String {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.');
    let stem: String = stem.chars().map(|c| if is_plain(c) { c } else { '-' }).take(60).collect();
    if stem.is_empty() { "log".to_string() } else { stem }
}
