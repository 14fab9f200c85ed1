//! The table of averages with the learner's settings beside those with the default settings.

use crate::workers;
use gloo_timers::callback::Timeout;
use patternscope::link::Link;
use patternscope::session::jobs::{Report, Request};
use patternscope::session::trade_offs::{SEEDS, TradeOff};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The measurement waits this long, in ms, in case the setting changes again.
const PAUSE_MS: u32 = 500;

/// The settings to measure. Give the component a key, so that other settings start afresh.
#[derive(Properties, PartialEq)]
pub struct Props {
    pub link: Link,
}

/// The table, once a worker has measured it and if any average differs.
#[component]
pub fn TradeOffs(Props { link }: &Props) -> Html {
    let rows = use_state(Vec::<TradeOff>::new);
    let set_rows = rows.setter();
    use_effect_with(link.clone(), move |link| {
        let notify = Callback::from(move |(report, _)| {
            if let Report::TradeOffs(rows) = report {
                set_rows.set(rows);
            }
        });
        let (job, request) = (Rc::new(Cell::new(None)), Request::TradeOffs(link.clone()));
        let slot = job.clone();
        let delay = Timeout::new(PAUSE_MS, move || slot.set(Some(workers::start(request, notify))));
        move || drop((delay, job.take()))
    });
    let row = |it: &TradeOff| {
        html! {
            <tr><th scope="row">{ &it.label }</th><td><b>{ &it.own }</b></td>
                <td>{ &it.default }</td></tr>
        }
    };
    html! {
        if !rows.is_empty() {
            <table class="trade-offs" data-test="trade-offs">
                <thead><tr>
                    <th scope="col">{ format!("Average of {SEEDS} runs") }</th>
                    <th scope="col">{ "Yours" }</th><th scope="col">{ "Default" }</th>
                </tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        }
    }
}
