//! The filter that chooses which hosts of a log get a lane in the diagram: a toggle button per host
//! or, if there are too many hosts, a text field that matches their names.

use super::Pane;
use crate::logs::msg::Msg;
use sim::NodeId;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Maximum number of hosts that get a toggle button each. A log with more hosts gets a text field
/// that filters them by name, and that filter shows at most this many.
pub(super) const BUTTONS_MAX: usize = 24;

impl Pane {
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
    /// `BUTTONS_MAX`. If no host matches, the filter is cleared.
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

    /// The host filter.
    pub(super) fn hosts(&self, send: &Callback<Msg>, at: usize) -> Html {
        let trace = &self.execution.trace;
        if trace.cast.len() > BUTTONS_MAX {
            let oninput = send.reform(move |event: InputEvent| {
                Msg::FilterHosts(at, event.target_unchecked_into::<HtmlInputElement>().value())
            });
            let named = match self.matching_hosts {
                Some(0) => "No host has such a name.".to_string(),
                Some(many) if many > BUTTONS_MAX => format!("{BUTTONS_MAX} of {many} are shown."),
                _ => String::new(),
            };
            return html! {
                <>
                <input class="text" type="search" placeholder="Filter hosts, such as web, db"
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
                    onclick={send.reform(move |_: MouseEvent| Msg::ToggleHost(at, node))}>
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
}
