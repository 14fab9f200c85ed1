//! Compares two executions (recorded runs) in the log viewer. The user picks them with "Shown" and
//! "Compared with". The viewer then lists the events that only one has, and jumps to the first
//! difference. `crates/logs/src/compare.rs` finds the differences.

use super::LogViewer;
use super::event_links::{events, list};
use super::msg::Msg;
use super::pane::Pane;
use logs::Execution;
use logs::compare::{ExecutionDiff, compare, trace_with_flagged_events};
use logs::timestamps::with_vector_clocks;
use session::{Action, Move, Session};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The result of comparing two executions, prepared for display.
pub struct Comparison<'c> {
    /// Number of events that both have.
    pub shared: usize,
    /// For each execution: its name, the execution itself, and the events that the other one lacks.
    pub only: [(String, &'c Execution, &'c Vec<u32>); 2],
}

/// Renders, for each of two compared executions, the events that the other one lacks. Renders
/// nothing if `comparison` is `None`.
pub fn comparison_lists(send: &Callback<Msg>, comparison: &Option<Comparison<'_>>) -> Html {
    let Some(Comparison { shared, only }) = comparison else { return html! {} };
    let list = |(at, (name, execution, only)): (usize, &(String, &Execution, &Vec<u32>))| {
        html! {
            <section class="card" data-test={format!("only-{at}")}>
                <h2>{ format!("{} only in {name}", events(only.len())) }</h2>
                { list(send, at, execution, only) }
            </section>
        }
    };
    html! {
        <>
            <p role="status" data-test="log-difference">
                { format!("{} are the same in both: same host, same text.", events(*shared)) }
            </p>
            <div class="beside">{ for only.iter().enumerate().map(list) }</div>
        </>
    }
}

impl LogViewer {
    /// Shows an execution in a pane, and updates the comparison. `place` holds the indexes of the
    /// log and the execution. `None` closes the pane.
    pub(super) fn set_pane(&mut self, pane: usize, place: Option<(usize, usize)>) {
        let shown = place.and_then(|place| Some(Pane::new(place, self.execution(place)?)));
        match (shown, pane < self.panes.len()) {
            (Some(shown), true) => self.panes[pane] = shown,
            (Some(shown), false) => self.panes.push(shown),
            (None, true) => drop(self.panes.remove(pane)),
            (None, false) => {}
        }
        if let [one, other] = self.panes.as_slice()
            && one.place == other.place
        {
            self.panes.truncate(1);
        }
        self.active_pane = 0;
        self.difference = match self.panes.as_slice() {
            [one, other] => Some(compare(&one.execution, &other.execution)),
            _ => None,
        };
        let first = self
            .difference
            .as_ref()
            .map(|it| [it.only_in_first.first(), it.only_in_second.first()]);
        let first = first.map(|both| both.map(|event| event.copied()));
        let none = Vec::new();
        let only = self.difference.as_ref().map(|it| [&it.only_in_first, &it.only_in_second]);
        for (at, pane) in self.panes.iter_mut().enumerate() {
            let only = only.map_or(&none, |only| only[at]);
            let trace = if only.is_empty() {
                pane.execution.trace.clone()
            } else {
                trace_with_flagged_events(&pane.execution, only)
            };
            let stamped = with_vector_clocks(&trace).map(Rc::new);
            pane.session = Rc::new(Session::of_log(stamped.unwrap_or(trace)));
        }
        // Move both panes to their first difference.
        for (pane, event) in first.into_iter().flatten().enumerate() {
            event.map(|event| self.dispatch(pane, Action::Move(Move::To(event))));
        }
    }

    /// Returns the events that only one pane has, with each pane's name.
    pub(super) fn comparison(&self) -> Option<Comparison<'_>> {
        let ExecutionDiff { only_in_first, only_in_second, shared_count } =
            self.difference.as_ref()?;
        let [one, other] = self.panes.as_slice() else { return None };
        let only = [(one, only_in_first), (other, only_in_second)]
            .map(|(pane, events)| (self.name(pane.place), &*pane.execution, events));
        Some(Comparison { shared: *shared_count, only })
    }

    /// The selectors for the shown execution and the one to compare it with.
    pub(super) fn selectors(&self, ctx: &Context<Self>) -> Html {
        let places = || {
            let logs = self.logs.iter().enumerate();
            logs.flat_map(|(log, it)| (0..it.executions.len()).map(move |at| (log, at)))
        };
        let select = |pane: usize, label: &'static str, test: &'static str| {
            let chosen = self.panes.get(pane).map(|pane| pane.place);
            let already_shown = self.panes.first().map(|pane| pane.place).filter(|_| pane > 0);
            let all: Vec<(usize, usize)> = places().collect();
            // A browser keeps the option that the user picked, even if `selected` changes. The key
            // forces a new element whenever the chosen execution or the number of logs changes.
            let key = format!("{chosen:?} {}", self.logs.len());
            // An execution cannot be compared with itself.
            let options = all.clone().into_iter().enumerate();
            let options = options.filter(|(_, place)| Some(*place) != already_shown);
            let onchange = ctx.link().callback(move |event: Event| {
                let select: HtmlSelectElement = event.target_unchecked_into();
                let place = select.value().parse::<usize>().ok();
                Msg::Show(pane, place.and_then(|place| all.get(place).copied()))
            });
            html! {
                <label class="soft">{ label }{ " " }
                    <select {key} data-test={test} {onchange} style="max-width:min(360px,80vw)">
                        if pane > 0 {
                            <option value="" selected={chosen.is_none()}>{ "nothing" }</option>
                        }
                        { for options.map(|(at, place)| html! {
                            <option value={at.to_string()} selected={chosen == Some(place)}>
                                { self.name(place) }</option>
                        }) }
                    </select>
                </label>
            }
        };
        html! {
            <p class="row">
                { select(0, "Shown", "log-shown") }
                if places().nth(1).is_some() { { select(1, "Compared with", "log-beside") } }
                <button class="button small" data-test="log-remove"
                    onclick={ctx.link().callback(|_| Msg::Remove)}>{ "Remove this log" }</button>
            </p>
        }
    }
}
