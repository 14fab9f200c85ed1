//! The "Search events" field of the log viewer, with the number of matches. The user goes to the
//! next or previous match with the field's buttons, or with Enter and Shift+Enter.
//! `crates/logs/src/search.rs` decides which events match.

use super::Pane;
use crate::logs::msg::{Direction, Msg};
use crate::widgets::icon::icon;
use logs::search::{adjacent_match, matching_events};
use web_sys::HtmlInputElement;
use yew::prelude::*;

impl Pane {
    /// Searches for `query`. Returns the first match at or after the current event, wrapping
    /// around.
    pub fn set_query(&mut self, query: String) -> Option<u32> {
        self.matches = matching_events(&self.execution, &query).into();
        self.query = query;
        let here = self.session.cursor();
        self.matches.iter().find(|at| **at >= here).or(self.matches.first()).copied()
    }

    /// Returns the next or the previous match.
    pub fn next(&self, direction: Direction) -> Option<u32> {
        adjacent_match(&self.matches, self.session.cursor(), direction == Direction::Backward)
    }

    pub(super) fn search(&self, send: &Callback<Msg>, at: usize) -> Html {
        let oninput = send.reform(move |event: InputEvent| {
            Msg::Search(at, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let onkeydown = {
            let send = send.clone();
            Callback::from(move |event: KeyboardEvent| {
                if event.key() == "Enter" {
                    let direction =
                        if event.shift_key() { Direction::Backward } else { Direction::Forward };
                    send.emit(Msg::Next(at, direction));
                }
            })
        };
        let index = self.matches.binary_search(&self.session.cursor());
        let count = match (self.matches.len(), index) {
            _ if self.query.trim().is_empty() => String::new(),
            (0, _) => "No event says that.".to_string(),
            (1, _) => "1 event".to_string(),
            (many, Ok(index)) => format!("{} of {many} events", index + 1),
            (many, Err(_)) => format!("{many} events"),
        };
        let step = |label: &'static str,
                    icon_name: &'static str,
                    direction: Direction,
                    test: &'static str| {
            html! {
                <button class="button square small" aria-label={label} title={label}
                    data-test={test} disabled={self.matches.is_empty()}
                    onclick={send.reform(move |_: MouseEvent| Msg::Next(at, direction))}>
                    { icon(icon_name) }</button>
            }
        };
        html! {
            <>
                <input class="text" type="search" placeholder="Search events"
                    aria-label="Search events" data-test="log-search" value={self.query.clone()}
                    {oninput} {onkeydown} />
                { step("Event before that was found", "back", Direction::Backward, "log-before") }
                { step("Next event that was found", "forward", Direction::Forward, "log-next") }
                <span role="status" class="soft" data-test="log-found">{ count }</span>
            </>
        }
    }
}
