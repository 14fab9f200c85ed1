//! Renders two kinds of event list in the log viewer.
//!
//! One lists the differences between two executions (recorded runs). The other lists an event's
//! causal past and future: the events that may have influenced it, and those that it may have
//! influenced.

use super::{LogViewer, Msg};
use patternscope::lesson::pluralize;
use patternscope::logs::Execution;
use patternscope::run::trace::Relation;
use yew::html::Scope;
use yew::prelude::*;

/// Maximum number of events in a list.
const EVENTS_MAX: usize = 100;

/// The result of comparing two executions, prepared for display.
pub struct Comparison<'c> {
    /// Number of events that both have.
    pub shared: usize,
    /// For each execution: its name, the execution itself, and the events that the other one lacks.
    pub only: [(String, &'c Execution, &'c Vec<u32>); 2],
}

/// Renders, for each of two compared executions, the events that the other one lacks. Renders
/// nothing if `comparison` is `None`.
pub fn comparison_lists(link: &Scope<LogViewer>, comparison: &Option<Comparison<'_>>) -> Html {
    let Some(Comparison { shared, only }) = comparison else { return html! {} };
    let list = |(at, (name, execution, only)): (usize, &(String, &Execution, &Vec<u32>))| {
        html! {
            <section class="card" data-test={format!("only-{at}")}>
                <h2>{ format!("{} only in {name}", events(only.len())) }</h2>
                { list(link, at, execution, only) }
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

/// The causal past and future of an event, each with the nearest event first.
pub fn past_and_future(
    link: &Scope<LogViewer>,
    pane: usize,
    execution: &Execution,
    event: u32,
) -> Html {
    let relations = execution.trace.relations(event);
    let is = |relation: Relation, at: u32| relations[at as usize] == relation;
    let (earlier, later) = ((1..event).rev(), event..=execution.trace.last());
    let past: Vec<u32> = earlier.filter(|at| is(Relation::Before, *at)).collect();
    let future: Vec<u32> = later.filter(|at| is(Relation::After, *at)).collect();
    html! {
        <div class="beside">
            <section class="card" data-test="log-past">
                <h2>{ format!("{} could have influenced event {event}", events(past.len())) }</h2>
                { list(link, pane, execution, &past) }
            </section>
            <section class="card" data-test="log-future">
                <h2>{ format!("Event {event} could have influenced {}", events(future.len())) }</h2>
                { list(link, pane, execution, &future) }
            </section>
        </div>
    }
}

fn events(count: usize) -> String {
    pluralize(count as u64, "event")
}

/// A list of events. Clicking one selects it in the diagram of the pane with index `pane`.
fn list(link: &Scope<LogViewer>, pane: usize, execution: &Execution, events: &[u32]) -> Html {
    let trace = &execution.trace;
    let item = |event: &u32| {
        let (event, record) = (*event, trace.record(*event));
        let host = record.node.map_or("", |node| trace.name(node));
        let go = link.callback(move |_: MouseEvent| Msg::Reveal(pane, event));
        html! {
            <li><button class="inline" onclick={go}>{ format!("Event {event}") }</button>
                { " " }<b>{ host }</b>{ ": " }{ &record.text }</li>
        }
    };
    html! {
        <>
            <ul class="events">{ for events.iter().take(EVENTS_MAX).map(item) }</ul>
            if events.len() > EVENTS_MAX {
                <p class="soft">
                    { format!("{} more are not listed.", events.len() - EVENTS_MAX) }</p>
            }
        </>
    }
}
