//! The caption below the stage, which describes the current event. Screen readers announce it.

use crate::panel::Panel;
use crate::text;
use patternscope::run::trace::RecordKind;
use patternscope::session::Session;
use patternscope::view::stage::cuts_in_words;
use yew::prelude::*;

/// Length above which the font shrinks, since there is room for only two lines.
const LONG: usize = 130;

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
    // A chapter reveals a violation at its own pace, possibly after a question.
    let broken = trace.statements().most_important(broken);
    let broken = broken.filter(|_| panel.session.part().is_none());
    let letters = record.notes.iter().map(|note| note.text.len()).sum::<usize>();
    let is_long = letters + record.text.len() > LONG;
    // A scene draws only some connections, so it cannot show every cut.
    let cuts = panel.session.storyboard().map(|_| cuts_in_words(trace, panel.session.cursor));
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
                { for record.notes.iter().map(|note| html! {
                    <span class="note">{ " " }{ text::prose(&sentence(&note.text)) }</span>
                }) }
                if let Some(verdict) = broken {
                    <strong class="breaks">
                        { format!(" {}.", trace.statements().headline(verdict)) }</strong>
                }
                <span class="hidden">{ beside(&panel.session) }</span>
            </p>
            { controls }
        </section>
    }
}

/// Returns text for screen readers: the story, question, verdicts and running line at this event.
fn beside(session: &Session) -> String {
    let mut all = String::new();
    let told = session.trace.beats.iter().filter(|told| told.at == Some(session.cursor));
    for told in told.filter(|told| session.part().is_none_or(|part| part.id == told.name)) {
        all.push_str(&format!(" {}: {}", told.title, told.text));
    }
    for judged in session.page().judged {
        let question = judged.question;
        if let (Some(as_said), Some((right, _))) = (question.verdict(), question.answer) {
            let verdict = if as_said { "You were right" } else { "Your answer was another" };
            let answer = question.puzzle.options[right];
            all.push_str(&format!(" {} {answer}. {verdict}.", question.puzzle.question));
        }
    }
    if let Some((_, asked)) = session.question() {
        all.push_str(&format!(" Question: {} {}.", asked.question, asked.options.join(", or ")));
    }
    if let Some(line) = session.line_now() {
        let words = line.words(&session.declared.params, &session.declared.values);
        all.push_str(&format!(" Line {} runs: {words}.", line.number));
    }
    all
}

/// Capitalizes and punctuates an announcement.
fn sentence(text: &str) -> String {
    let text = text::capital(text);
    if text.ends_with(['.', '?', ':']) { text } else { format!("{text}.") }
}
