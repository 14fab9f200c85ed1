//! Shows the notes that the author of a link has attached to the run's events. The notes appear as
//! plain text. A label says that they come from the link's author.

use crate::panel::Panel;
use lesson::text::pluralize;
use session::Move;
use yew::prelude::*;

/// Says that the link has notes, until the reader reaches the first one.
pub fn announcement(panel: &Panel) -> Html {
    let session = &panel.session;
    let Some(first) =
        session.reading.notes().first().filter(|first| first.event > session.cursor())
    else {
        return html! {};
    };
    let count = pluralize(session.reading.notes().len() as u64, "note");
    html! {
        <div class="notice info has-notes" data-test="has-notes">
            <span>{ format!("This link comes with {count}. ") }
                <button class="inline" data-test="first-note"
                    onclick={panel.on(Move::To(first.event))}>{ "Go to note 1" }</button>
            </span>
        </div>
    }
}

/// The notes for the current event.
pub fn notes(panel: &Panel) -> Html {
    let (all, now) = (panel.session.reading.notes(), panel.session.story().current_notes());
    if now.is_empty() {
        return html! {};
    }
    let last = all.partition_point(|note| note.event <= panel.session.cursor());
    let numbers = match now.len() {
        1 => format!("Note {last}"),
        count => format!("Notes {} to {last}", last + 1 - count),
    };
    html! {
        <section class="own-note" aria-label="A note that came with the link" data-test="note">
            { for now.iter().map(|note| html! { <p>{ &note.text }</p> }) }
            <small>{ format!("{numbers} of {}, from the person who made this link, not from \
                patternscope", all.len()) }</small>
        </section>
    }
}
