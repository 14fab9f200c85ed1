//! Lists an event's causal past and future: the events that may have influenced it, and those that
//! it may have influenced.

use super::event_links::{events, list};
use super::msg::Msg;
use lesson::run::trace::Relation;
use logs::Execution;
use yew::prelude::*;

/// The causal past and future of an event, each with the nearest event first.
pub fn past_and_future(
    send: &Callback<Msg>,
    pane: usize,
    execution: &Execution,
    event: u32,
) -> Html {
    let relations = execution.trace.causal_relations(event);
    let is = |relation: Relation, at: u32| relations[at as usize] == relation;
    let (earlier, later) = ((1..event).rev(), event..=execution.trace.last());
    let past: Vec<u32> = earlier.filter(|at| is(Relation::Before, *at)).collect();
    let future: Vec<u32> = later.filter(|at| is(Relation::After, *at)).collect();
    html! {
        <div class="beside">
            <section class="card" data-test="log-past">
                <h2>{ format!("{} could have influenced event {event}", events(past.len())) }</h2>
                { list(send, pane, execution, &past) }
            </section>
            <section class="card" data-test="log-future">
                <h2>{ format!("Event {event} could have influenced {}", events(future.len())) }</h2>
                { list(send, pane, execution, &future) }
            </section>
        </div>
    }
}
