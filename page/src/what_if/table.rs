//! The card's rows. A click on a row opens or closes its cause.

use super::scrolling::show_row;
use crate::by_address::ByAddress;
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::icon::icon;
use session::Session;
use session::what_if::{Row, Trend, WhatIfCard};
use yew::prelude::*;

/// The words that mark a result as a failure.
pub const FAILS: &str = "goes wrong";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub card: ByAddress<WhatIfCard>,
    /// The keys of the rows whose causes are open, until the reader chooses.
    #[prop_or_default]
    pub explained: Vec<String>,
}

/// The reader's choice of causes, which holds for one event of one run.
#[derive(PartialEq)]
struct Chosen {
    card: ByAddress<WhatIfCard>,
    event: u32,
    /// The keys of the rows whose causes are open.
    keys: Vec<String>,
    /// The index of the row that was clicked last.
    clicked: usize,
}

#[component]
pub fn Table(Props { panel, card, explained }: &Props) -> Html {
    let session = &panel.session;
    let state = use_state(|| None::<Chosen>);
    let chosen = state.as_ref().filter(|it| it.card == *card && it.event == session.cursor());
    let explained = chosen.map_or(explained, |chosen| &chosen.keys);
    use_effect_with(chosen.map(|it| (it.clicked, it.keys.len())), |click| {
        if let Some((index, _)) = click {
            show_row(*index);
        }
    });
    let toggle = |clicked: usize, row: &Row| {
        let mut keys = explained.clone();
        keys.retain(|key| *key != row.key);
        if !explained.contains(&row.key) {
            keys.push(row.key.clone());
        }
        let state = state.setter();
        let card = card.0.clone();
        let event = session.cursor();
        Callback::from(move |_: MouseEvent| {
            state.set(Some(Chosen {
                card: ByAddress(card.clone()),
                event,
                keys: keys.clone(),
                clicked,
            }));
        })
    };
    let rows = card.0.shown_rows(session);
    let is_open = |row: &Row| explained.contains(&row.key);
    let row = |(index, row): (usize, &&Row)| {
        // Rows with one cause share it, below the last of them.
        let is_shared =
            rows.get(index + 1).is_some_and(|next| is_open(next) && next.cause == row.cause);
        let cause = (is_open(row) && !is_shared).then_some(row.cause.as_str());
        table_row(session, row, (explained, cause), toggle(index, row))
    };
    html! {
        <table>
            <thead>
                <tr>
                    <td />
                    for label in card.0.column_labels() { <th scope="col">{ label }</th> }
                </tr>
            </thead>
            { for rows.iter().enumerate().map(row) }
        </table>
    }
}

fn table_row(
    session: &Session,
    row: &Row,
    (explained, cause): (&[String], Option<&str>),
    toggle: Callback<MouseEvent>,
) -> Html {
    let has_cause = !row.cause.is_empty();
    let is_explained = explained.contains(&row.key);
    let news = row.is_told_now(session).then_some("fault-news");
    let changed = row.is_changed.then_some("fault-changed");
    let class = classes!(is_explained.then_some("explained"), news, changed);
    html! {
        <tbody {class} data-test="fault-row">
            <tr class={classes!(has_cause.then_some("has-cause"))}
                onclick={has_cause.then_some(toggle)}>
                <th scope="row">
                    if has_cause {
                        <button title="Show why" data-test="why"
                            aria-expanded={is_explained.to_string()}>
                            { &row.subject }{ icon(if is_explained { "up" } else { "down" }) }
                        </button>
                    } else {
                        { &row.subject }
                    }
                </th>
                <td>
                    <span data-test="usual">{ prose(&row.usual_result) }</span>
                    if row.usually_fails { { failure_mark() } }
                </td>
                <td>
                    <div class={classes!("fault-now", row.is_changed.then(|| row.trend.label()))}>
                        <b data-test="now">{ prose(&row.now) }</b>
                        { trend_mark(row.trend) }
                        if row.fails && row.trend != Trend::Worse { { failure_mark() } }
                    </div>
                </td>
            </tr>
            if let Some(cause) = cause.filter(|_| has_cause) {
                <tr><td class="cause" colspan="3">{ prose(cause) }</td></tr>
            }
        </tbody>
    }
}

fn failure_mark() -> Html {
    html! { <small class="worse" data-test="fails">{ icon("cross") }{ FAILS }</small> }
}

/// A sign and a word, so that color is never the only cue.
fn trend_mark(trend: Trend) -> Html {
    let sign = match trend {
        Trend::Same => return html! {},
        Trend::Better => "▲",
        Trend::Worse => "▼",
        Trend::Later => "◷",
        Trend::Different => "◆",
    };
    html! { <small data-test="trend"><i aria-hidden="true">{ sign }</i>{ trend.label() }</small> }
}
