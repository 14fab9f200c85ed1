//! The subtitle below the scene: the words that the session chooses, a broken guarantee, and above
//! them the cut connections. `announcer.rs` decides when screen readers hear it.

use super::Props as Run;
use super::announcer::Announcer;
use crate::story::paragraph::colored;
use crate::text;
use patternscope::session::{Passage, Session, Subtitle};
use patternscope::view::stage::describe_cuts;
use yew::prelude::*;

pub use patternscope::session::clip::sentence;

/// The subtitle of the current moment.
pub fn subtitle(run: &Run) -> Html {
    let session = &run.session;
    let panel = run.panel();
    let subtitle = session.subtitle(run.player.viewing());
    // List the cut connections as text, because a scene draws only some of the connections.
    let cuts = session.storyboard().map(|_| describe_cuts(&session.trace, session.cursor));
    let cuts = cuts.unwrap_or_default().join("; ");
    let violation = session.violation_headline();
    let has_news = !cuts.is_empty() || violation.is_some();
    let class = classes!(
        "subtitle",
        (subtitle == Subtitle::Unused && !has_news).then_some("silent"),
        (matches!(subtitle, Subtitle::Title(_)) && !has_news).then_some("titled"),
    );
    let passage = |passage: Passage| match passage.color {
        Some(color) => colored(&panel, passage, color),
        None => text::prose(passage.text),
    };
    let words = match &subtitle {
        Subtitle::Sentence(words) => html! {
            <span key={words.as_str()}>
                { for session.passages(words).into_iter().map(passage) }</span>
        },
        Subtitle::FastForward(label) => html! {
            <span class="fast-forward" data-test="fast-forward">{ label }</span>
        },
        Subtitle::Title(title) => html! { <span class="part-title" key={*title}>{ *title }</span> },
        Subtitle::Blank | Subtitle::Unused => html! {},
    };
    html! {
        <section {class} aria-label="What happened">
            { time(session) }
            <div class="words">
                if !cuts.is_empty() {
                    <strong class="cuts" data-test="cuts">{ text::capitalize(&cuts) }</strong>
                }
                <p class="sentence" data-test="caption">
                    { words }
                    if matches!(subtitle, Subtitle::Title(_) | Subtitle::Unused) {
                        // Only a printed page shows it.
                        <span class="untold">{ session.event_sentence() }</span>
                    }
                    if let Some(headline) = violation {
                        <strong class="breaks">{ format!(" {headline}") }</strong>
                    }
                </p>
            </div>
            // Free play has live regions of its own.
            if session.live.is_none() || session.embedded() {
                <Announcer ..panel.clone() />
            }
        </section>
    }
}

/// The time of the current event.
pub fn time(session: &Session) -> Html {
    let time = text::time(session.trace.record(session.cursor).time);
    html! { <p class="time" aria-hidden="true">{ time }</p> }
}

/// Returns the current event for a screen reader: its time, its description and the pseudocode line
/// that runs.
pub(super) fn spoken_event(session: &Session) -> String {
    let record = session.trace.record(session.cursor);
    // Screen readers skip the bar between the sides of a partition.
    let event = session.event_sentence().replace(" | ", ", apart from ");
    let mut all = format!("{}: {event}", text::time(record.time));
    if let Some(line) = session.line_now() {
        let code = line.text(&session.declared.params, &session.declared.values);
        all.push_str(&format!(" Line {} runs: {code}.", line.number));
    }
    all
}
