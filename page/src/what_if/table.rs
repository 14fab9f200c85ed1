//! The card's rows. **Show me** covers a row until the run gets there. One row shows its cause,
//! and a click on another row shows that one's.

use crate::by_address::ByAddress;
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use patternscope::session::what_if::{Row, WhatIf};
use patternscope::session::{Action, Guess};
use yew::prelude::*;

/// Room for the buttons, which stick to the column's lower edge, in pixels.
const PINNED_HEIGHT: f64 = 44.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub card: ByAddress<WhatIf>,
}

/// The reader's choice of a cause, which holds for one event of one run.
#[derive(PartialEq)]
struct Chosen {
    card: ByAddress<WhatIf>,
    event: u32,
    /// The key of the row, or `None` to show no cause.
    key: Option<String>,
}

#[component]
pub fn Table(Props { panel, card }: &Props) -> Html {
    let session = &panel.session;
    let state = use_state(|| None::<Chosen>);
    let chosen = state.as_ref().filter(|it| it.card == *card && it.event == session.cursor);
    use_effect_with(chosen.and_then(|it| it.key.clone()), |key| {
        if key.is_some() {
            scroll_into_view(".fault-card .explained", (0.0, PINNED_HEIGHT));
        }
    });
    let explained = match chosen {
        Some(chosen) => chosen.key.as_ref(),
        None => card.0.explained_row(session).map(|row| &row.key),
    };
    let choose = |event: u32, key: Option<&String>| {
        let (state, card, key) = (state.setter(), card.0.clone(), key.cloned());
        Callback::from(move |_: MouseEvent| {
            state.set(Some(Chosen { card: ByAddress(card.clone()), event, key: key.clone() }));
        })
    };
    let row = |row: &Row| {
        if !session.reveals(row.event) {
            let key = (!row.has_own_part(session)).then_some(&row.key);
            return covered(panel, row, choose(row.event, key));
        }
        let other = (explained != Some(&row.key)).then_some(&row.key);
        revealed(row, explained, choose(session.cursor, other))
    };
    html! {
        <table>
            <thead>
                <tr>
                    <td />
                    <th scope="col">{ card.0.usual_column }</th>
                    <th scope="col">{ "Now" }</th>
                </tr>
            </thead>
            { for card.0.shown_rows(session).into_iter().map(row) }
        </table>
    }
}

fn covered(panel: &Panel, row: &Row, choose: Callback<MouseEvent>) -> Html {
    let Panel { session, send } = panel.clone();
    let show = row.show(&session);
    let onclick = move |click: MouseEvent| {
        // The row may give the answer away, so an open question lapses.
        if let Some((part, _)) = session.question() {
            send.emit(Action::Guess(part.name, Guess::Skipped));
        }
        send.emit(show.clone());
        choose.emit(click);
    };
    html! {
        <tbody data-test="fault-row">
            <tr>
                <th scope="row">{ &row.subject }</th>
                <td colspan="2">
                    <button class="cover" data-test="reveal" {onclick}
                        aria-label={format!("Show me: {}", row.subject)}>
                        { icon("play") }{ "Show me" }</button>
                </td>
            </tr>
        </tbody>
    }
}

fn revealed(row: &Row, explained: Option<&String>, toggle: Callback<MouseEvent>) -> Html {
    let has_cause = !row.cause.is_empty();
    let is_explained = explained == Some(&row.key);
    html! {
        <tbody class={classes!(is_explained.then_some("explained"))} data-test="fault-row">
            <tr class={classes!(has_cause.then_some("has-cause"))}
                onclick={has_cause.then_some(toggle)}>
                <th scope="row">
                    if has_cause {
                        <button title="Show why" data-test="why"
                            aria-expanded={is_explained.to_string()}>{ &row.subject }</button>
                    } else {
                        { &row.subject }
                    }
                </th>
                <td data-test="usual">{ prose(&row.usual) }</td>
                <td data-test="now">
                    <b class={classes!(row.is_changed.then_some("is-changed"))}>
                        { prose(&row.now) }</b>
                </td>
            </tr>
            if is_explained && has_cause {
                <tr><td class="cause" colspan="3">{ prose(&row.cause) }</td></tr>
            }
        </tbody>
    }
}
