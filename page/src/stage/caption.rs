//! The caption, which gives the current event's time and description. It also reports cut
//! connections and a broken guarantee. A long caption gets a smaller font. `announcer.rs` decides
//! when screen readers hear it.

use super::announcer::Announcer;
use crate::panel::Panel;
use crate::text;
use patternscope::run::trace::Announcement;
use patternscope::session::Session;
use patternscope::view::stage::describe_cuts;
use yew::prelude::*;

/// Length of the caption, in bytes, above which its font shrinks, since there is room for only two
/// lines.
const LONG_CAPTION: usize = 130;

/// The caption of the current event.
pub fn caption(panel: &Panel) -> Html {
    let trace = &panel.session.trace;
    let record = trace.record(panel.session.cursor);
    // Only the most important violation is shown. The Guarantees tab lists the rest.
    let broken = record.breaks.iter().map(|at| &trace.verdicts[*at as usize]);
    let broken = trace.statements().most_important(broken);
    // In a chapter the caption omits the violation, because the chapter's own text reveals it,
    // possibly after a question.
    let broken = broken.filter(|_| !panel.session.tells_violations());
    let notes = notes(&panel.session);
    let notes_length = notes.iter().map(|note| note.text.len()).sum::<usize>();
    let is_long = notes_length + record.text.len() > LONG_CAPTION;
    // List the cut connections as text, because a scene draws only some of the connections.
    let cuts = panel.session.storyboard().map(|_| describe_cuts(trace, panel.session.cursor));
    let cuts = cuts.unwrap_or_default().join("; ");
    let skipped = panel.session.is_fast_forwarding().then_some("fast-forwarded");
    html! {
        <section class="caption" aria-label="What happened">
            <p class="time" aria-hidden="true">{ text::time(record.time) }</p>
            <p class={classes!("sentence", is_long.then_some("long"), skipped)} data-test="caption"
                tabindex={if is_long { "0" } else { "-1" }}>
                if !cuts.is_empty() {
                    <strong class="cuts" data-test="cuts">{ format!("Cut: {cuts}") }</strong>
                }
                { text::prose(&record.text) }
                { for notes.iter().map(|note| html! {
                    <span class="note">{ " " }{ text::prose(&sentence(&note.text)) }</span>
                }) }
                if let Some(verdict) = broken {
                    <strong class="breaks">
                        { format!(" {}.", trace.statements().headline(verdict)) }</strong>
                }
            </p>
            <Announcer ..panel.clone() />
        </section>
    }
}

/// Returns the nodes' reports during this event. They give away the event's outcome, so if several
/// story parts share the event, they are hidden until the last part, as in the scene.
fn notes(session: &Session) -> &[Announcement] {
    if session.has_another_part_here() { &[] } else { &session.trace.record(session.cursor).notes }
}

/// Returns the current event for a screen reader: its time, its description and the pseudocode line
/// that runs.
pub(super) fn spoken_event(session: &Session) -> String {
    let record = session.trace.record(session.cursor);
    // Screen readers skip the bar between the sides of a partition.
    let event = record.text.replace(" | ", ", apart from ");
    let mut all = format!("{}: {event}", text::time(record.time));
    for note in notes(session) {
        all.push_str(&format!(" {}", sentence(&note.text)));
    }
    if let Some(line) = session.line_now() {
        let code = line.text(&session.declared.params, &session.declared.values);
        all.push_str(&format!(" Line {} runs: {code}.", line.number));
    }
    all
}

/// Turns a node's announcement into a sentence, with a capital letter and final punctuation.
pub fn sentence(text: &str) -> String {
    let text = text::capitalize(text);
    if text.ends_with(['.', '?', ':']) { text } else { format!("{text}.") }
}
