//! Shows the story column during "Free play", with a list of ideas to try. One button removes the
//! story's own requests and faults. Other buttons tell the story of the current run or return to
//! the original story.

use super::question;
use crate::panel::Panel;
use patternscope::run::trace::Source;
use patternscope::session::Action;
use patternscope::session::tour::Page;
use yew::prelude::*;

/// The column in free play, with buttons that return to the story.
pub(super) fn free_play(panel: &Panel, page: &Page) -> Html {
    let mut interventions = panel.session.trace.acts.iter();
    let is_scripted = interventions
        .any(|planned| matches!(planned.source, Source::Script(_)) && !planned.skipped);
    html! {
        <div class="telling free" data-test="free">
            <h2>{ "Free play" }</h2>
            <p>{ "No questions, and nothing to follow. Change what you like, and break what you \
                can." }</p>
            <ul class="ideas">
                <li>{ "Click a node to crash it, pause it or give it a command." }</li>
                <li>{ "Draw a line across the stage to split the network." }</li>
                <li>{ "Drag the head of an arrow to delay a message." }</li>
                <li>{ "Switch a rule off in the algorithm, and see what it was for." }</li>
            </ul>
            if is_scripted && panel.session.exercise.is_none() {
                <p class="hint">
                    { "The story's own requests and faults still happen. " }
                    <button class="button small" data-test="skip-script"
                        onclick={panel.on(Action::SkipScript)}>{ "Remove them" }</button>
                </p>
            }
            { for page.judged.iter().map(|one| question::graded_answer(panel, one)) }
            { question::earlier_answers(panel, &page.earlier) }
            if panel.session.is_own_run() {
                <button class="button primary" data-test="tell"
                    onclick={panel.on(Action::Tell)}>{ "Tell the story of this run" }</button>
                <button class="button" data-test="back-to-story"
                    onclick={panel.on(Action::BackToStory)}>{ "Back to the run before" }</button>
            } else {
                <button class="button primary" data-test="back-to-story"
                    onclick={panel.on(Action::BackToStory)}>{ "Back to the story" }</button>
            }
        </div>
    }
}
