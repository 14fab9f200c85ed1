//! The box "About this log" or "This log contradicts itself" above a log's diagram. It lists the
//! first few contradictions, folds away the rest, and adds remarks such as lines that could not be
//! used. The texts come from `crates/logs/src/`.

use super::Pane;
use crate::logs::msg::Msg;
use logs::Note;
use yew::prelude::*;

/// Number of contradictions that are always visible. Further ones are in a collapsed section. Notes
/// that are not contradictions are always visible.
const CONTRADICTIONS_SHOWN: usize = 4;

impl Pane {
    /// Renders the box for the pane with index `at`. Contradictions must come first in the
    /// execution's notes.
    pub(super) fn notes(&self, send: &Callback<Msg>, at: usize) -> Html {
        let notes = &self.execution.notes;
        let item = |note: &Note| {
            let event = note.event(&self.execution);
            let location = format!("Line {}", note.line);
            let go = event.map(|event| send.reform(move |_: MouseEvent| Msg::Reveal(at, event)));
            html! {
                <li data-test={if note.is_contradiction { "contradiction" } else { "remark" }}>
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
        let contradictions = notes.iter().filter(|note| note.is_contradiction).count();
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
}
