//! The caption below the stage, which gives the current event's time, kind and description. It also
//! reports cut connections and a broken guarantee. At the start of a run, it shows a tip. A long
//! caption gets a smaller font. Screen readers also hear the story and the running line of code.

use crate::panel::Panel;
use crate::text;
use patternscope::run::trace::RecordKind;
use patternscope::session::Session;
use patternscope::view::stage::describe_cuts;
use yew::prelude::*;

/// Length of the caption, in bytes, above which its font shrinks, since there is room for only two
/// lines.
const LONG_CAPTION: usize = 130;

/// The caption of the current event.
pub fn caption(panel: &Panel) -> Html {
    caption_with(panel, Html::default())
}

/// The caption, with `controls` at its right end.
pub fn caption_with(panel: &Panel, controls: Html) -> Html {
    let trace = &panel.session.trace;
    let record = trace.record(panel.session.cursor);
    let kind = match record.kind {
        RecordKind::Start => "start",
        RecordKind::Deliver => "arrival",
        RecordKind::Lost => "loss",
        RecordKind::Timer => "timer",
        RecordKind::Forced => "disk write",
        RecordKind::Command => "command",
        RecordKind::Fault => "change",
        RecordKind::Fate => "message",
    };
    // Only the most important violation is shown. The Guarantees panel lists the rest.
    let broken = record.breaks.iter().map(|at| &trace.verdicts[*at as usize]);
    let broken = trace.statements().most_important(broken);
    // In a chapter the caption omits the violation, because the chapter's own text reveals it,
    // possibly after a question.
    let broken = broken.filter(|_| panel.session.part().is_none());
    // `record.notes` holds what the nodes reported during this event. These notes give away the
    // event's outcome. If several story parts share the event, hide the notes until the last part,
    // as the scene does.
    let notes = if panel.session.has_another_part_here() { &[][..] } else { &record.notes[..] };
    let notes_length = notes.iter().map(|note| note.text.len()).sum::<usize>();
    let tip = tip(&panel.session);
    let is_long = notes_length + record.text.len() + tip.len() > LONG_CAPTION;
    // List the cut connections as text, because a scene draws only some of the connections.
    let cuts = panel.session.storyboard().map(|_| describe_cuts(trace, panel.session.cursor));
    let cuts = cuts.unwrap_or_default().join("; ");
    html! {
        <section class="caption" aria-label="What happened">
            <p class="mono soft" aria-hidden="true">
                { text::time(record.time) }<span class="kind">{ kind }</span>
            </p>
            <p class={classes!("sentence", is_long.then_some("long"))} aria-live="polite"
                data-test="caption">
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
                if !tip.is_empty() {
                    <span class="note tip" data-test="tip">{ " " }{ tip }</span>
                }
                <span class="hidden">{ screen_reader_text(&panel.session) }</span>
            </p>
            { controls }
        </section>
    }
}

/// Returns the tip on how to intervene, for the start of a run that is not a chapter. It goes into
/// the caption, because a scene may fill the whole stage.
fn tip(session: &Session) -> String {
    let is_start = session.cursor == 0 && session.part().is_none() && !session.trace.is_imported();
    if is_start { session.gestures().join(" ") } else { String::new() }
}

/// Returns the text that only screen readers get at this event: the link's notes, the story, the
/// graded answers, the open question and the pseudocode line that runs.
fn screen_reader_text(session: &Session) -> String {
    let mut all = String::new();
    for note in session.notes().iter().filter(|note| note.at == session.cursor) {
        all.push_str(&format!(" Note from the link: {}", note.text));
    }
    let parts = session.trace.beats.iter().filter(|part| part.at == Some(session.cursor));
    let parts = parts.filter(|_| !session.hides_story());
    for part in parts.filter(|part| session.part().is_none_or(|now| now.id == part.name)) {
        all.push_str(&format!(" {}: {}", part.title, part.text));
    }
    for judged in session.page().judged {
        let question = judged.question;
        if let (Some(is_correct), Some((right, _))) = (question.verdict(), question.answer) {
            let verdict = if is_correct { "You were right" } else { "Your answer was another" };
            let answer = question.puzzle.options[right];
            all.push_str(&format!(" {} {answer}. {verdict}.", question.puzzle.question));
        }
    }
    if let Some((_, puzzle)) = session.question() {
        all.push_str(&format!(" Question: {} {}.", puzzle.question, puzzle.options.join(", or ")));
    }
    if let Some(line) = session.line_now() {
        let code = line.text(&session.declared.params, &session.declared.values);
        all.push_str(&format!(" Line {} runs: {code}.", line.number));
    }
    all
}

/// Turns a node's announcement into a sentence, with a capital letter and final punctuation.
fn sentence(text: &str) -> String {
    let text = text::capitalize(text);
    if text.ends_with(['.', '?', ':']) { text } else { format!("{text}.") }
}
