//! The button above the feed that leads from a branch back to the part of the story that it left.

use crate::panel::Panel;
use crate::widgets::icon::icon;
use patternscope::session::Action;
use yew::prelude::*;

/// The button, if the run branched off from a story.
pub fn way_back(panel: &Panel) -> Html {
    html! {
        if panel.session.is_branch() {
            <button class="live-back" data-test="way-back" onclick={panel.on(Action::BackToStory)}>
                { icon("undo") }{ "Back to the story" }</button>
        }
    }
}
