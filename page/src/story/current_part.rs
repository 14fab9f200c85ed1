//! Shows the current part of the story: its text, its question, "More detail" and links to other
//! runs. Also shows an experiment's "Result" line.

use super::paragraph::Paragraph;
use super::{announcement, notes, question};
use crate::browser::{href, is_narrow};
use crate::lazy::{LazyView, lazy};
use crate::panel::Panel;
use crate::text::prose;
use lesson::narration::ENDING_PART_ID;
use lesson::run::trace::StoryPart;
use lesson::telling::ToldPart;
use session::tour::PanelContent;
use session::{NarrationSource, Session};
use yew::prelude::*;

/// The current part of the story, with its question and graded answers. During an exercise, it
/// shows the task instead.
pub fn current_part(panel: &Panel, page: &PanelContent) -> Html {
    if let Some(exercise) = panel.session.exercise() {
        return html! {
            <section class="telling" aria-label="Exercise">
                { announcement(panel) }
                <h2>{ if exercise.is_custom() { "Your task" } else { &exercise.title } }</h2>
                <p>{ &exercise.task }</p>
                if exercise.is_custom() { { lazy(LazyView::Goals, panel) } }
                { notes(panel) }
            </section>
        };
    }
    let about = panel.session.declared.about;
    if panel.session.story().hides_story() {
        return html! {
            <section class="telling" aria-label="Notes">
                <h2>{ about.title }</h2>
                { announcement(panel) }
                { notes(panel) }
            </section>
        };
    }
    if panel.session.follows_story()
        && panel.session.story().narration_source() != NarrationSource::Part
    {
        return on_the_way(panel, page);
    }
    // An experiment's result includes the story's ending.
    let result = panel.session.story().experiment_ending();
    let settings_note =
        panel.session.story().own_settings_note().filter(|_| !panel.session.story().has_what_if());
    let parts = page.parts.iter().filter(|part| result.is_none() || part.name != ENDING_PART_ID);
    html! {
        <section class="telling" aria-label="The story so far">
            { announcement(panel) }
            if page.parts.is_empty() && page.stop_number == 0 {
                if let Some(experiment) = panel.session.story().experiment() {
                    <p class="watch">{ experiment.watch }</p>
                } else {
                    <h2>{ about.scenario }</h2>
                    <p data-test="beat-text">{ about.idea }</p>
                }
            }
            { for parts.map(|part| told_part(panel, part, "beat-text")) }
            { for page.recent_answers.iter().map(|one| question::graded_answer(panel, one)) }
            { for panel.session.story().part().map(|part| extras(panel, part)) }
            if let Some(result) = result {
                <p class="experiment-result" data-test="experiment-result">
                    <b>{ "Result: " }</b>{ result }</p>
            }
            { notes(panel) }
            if let Some(note) = settings_note {
                <p class="soft" data-test="own-settings">{ note }</p>
            }
            if let Some(open_question) = &page.question {
                { question::question(panel, open_question) }
            }
        </section>
    }
}

/// The heading and the text of `part`. `test` is the text's test id.
fn told_part(panel: &Panel, part: &StoryPart, test: &'static str) -> Html {
    let (heading, text) = panel.session.story().heading_and_text(part);
    let is_result = heading != part.title;
    html! {
        <>
            <h2 key={heading} class={is_result.then_some("result")}>{ prose(heading) }</h2>
            if !text.is_empty() {
                <Paragraph text={text.to_string()} panel={panel.clone()} {test} />
            }
        </>
    }
}

/// Returns the parts that the column keeps while the reader steps on from them.
pub(super) fn parts_behind(session: &Session) -> Vec<&StoryPart> {
    // In the other layouts, the subtitle takes the text's place.
    let has_column = !is_narrow() && !session.transport.is_presented() && !session.embedded();
    if has_column { session.playback().last_told_parts() } else { Vec::new() }
}

/// The column between two parts, with any note or question. It keeps the last part while the
/// reader steps, and otherwise has the title of the next.
fn on_the_way(panel: &Panel, page: &PanelContent) -> Html {
    let session = &panel.session;
    let title = page.parts.first().map_or(session.declared.about.scenario, |part| part.title);
    let behind = parts_behind(session);
    let ahead =
        (behind.is_empty() && session.playback().is_part_still_untold(page)).then_some("ahead");
    html! {
        <section class={classes!("telling", "on-the-way", ahead)} aria-label="The story so far">
            { announcement(panel) }
            if behind.is_empty() {
                <h2 key={title}>{ title }</h2>
            }
            { for behind.iter().map(|part| told_part(panel, part, "last-text")) }
            if !session.story().is_part_still_moving() {
                { notes(panel) }
            }
            if let Some(open_question) = &page.question {
                { question::question(panel, open_question) }
            }
        </section>
    }
}

/// The extras below `part`: its "More detail" text and its links to other runs.
fn extras(panel: &Panel, part: &ToldPart) -> Html {
    let run = |(label, query): &(&'static str, &'static str)| {
        let link = panel.session.story().part_button_link(query);
        html! { <a class="button" data-test="offered-run" href={href(&link)}>{ *label }</a> }
    };
    let runs = panel.session.story().offered_runs(part);
    html! {
        <>
            { more_detail(part.id, &part.detail) }
            if !runs.is_empty() {
                <div class="offered">{ for runs.iter().map(run) }</div>
            }
        </>
    }
}

/// The folded `text`, if there is one. It folds again when `key` changes.
pub fn more_detail(key: &'static str, text: &str) -> Html {
    html! {
        if !text.is_empty() {
            <details class="more-detail" {key}>
                <summary>{ "More detail" }</summary>
                <p>{ text.to_string() }</p>
            </details>
        }
    }
}
