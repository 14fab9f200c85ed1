//! The story column, whose sections differ between the story and an exercise. It scrolls
//! to each new part, answer, note or notice. The Back and Next buttons are in `step_buttons.rs`.

pub mod about;
pub mod chapters;
mod current_part;
pub mod definition;
pub mod experiments;
mod notes;
pub mod notices;
mod open_answers;
pub mod paragraph;
mod progress_bar;
pub mod question;
mod scrolling;
mod step_buttons;
pub mod summary;
mod try_it_yourself;

use crate::break_it::{change_card, found_banner, risk_line};
use crate::lazy::{LazyView, lazy};
use crate::panel::{Memo, Panel};
use crate::schedule::redraw::{Region, use_after_scene, use_deferred};
use crate::what_if::what_if_card;
use crate::widgets::experiment::use_experiment;
use crate::widgets::scroll::scroll_into_view;
use scrolling::{on_scroll, on_show_question, use_scrolling};
use step_buttons::StepButtons;
use try_it_yourself::ways_on;
use yew::prelude::*;

pub use current_part::{current_part, more_detail};
pub use notes::{announcement, notes};
pub use progress_bar::{part_number, progress};
pub use step_buttons::{main_offer, next_button};
pub use try_it_yourself::end;

/// The story column.
#[component]
pub fn Column(panel: &Panel) -> Html {
    let session = use_after_scene(&panel.session);
    let session = use_deferred(&session, Region::Story);
    html! { <Story {session} send={panel.send.clone()} /> }
}

#[component]
fn Story(panel: &Panel) -> Html {
    let session = &panel.session;
    let page = session.story().panel_content();
    let column = use_node_ref();
    let is_question_below = use_scrolling(session, &page, &column);
    let onscroll = is_question_below.then(|| on_scroll(is_question_below.setter()));
    let show_question = is_question_below.then(|| on_show_question(is_question_below.setter()));
    let note = session.story().current_notes().first().map(|note| note.event);
    use_effect_with(note, |_| scroll_into_view(".column .own-note", (0.0, 12.0)));
    // When the run changes, scroll to the notice about the change, which is above the story. The
    // selector skips the notice for teachers below an exercise, which is always there.
    let experiment = use_experiment(&session.link);
    use_effect_with(experiment, |_| scroll_into_view(".notice:not(.assign > *)", (0.0, 0.0)));
    let is_experiment =
        session.story().original_experiment().is_some() && session.exercise().is_none();
    let heading =
        experiments::HEADING.get().filter(|_| is_experiment && !session.story().hides_story());
    let is_told = !session.story().is_part_still_moving();
    let is_over = is_told && session.story().is_at_story_end() && session.chapter().is_none();
    let with_card = session.story().has_what_if().then_some("with-card");
    let with_change = session.settings().has_changed_setting().then_some("with-change");
    let with_fold = is_experiment.then_some("with-fold");
    html! {
        <>
            <div class={classes!("column", with_fold, with_card, with_change)}
                data-test="story" ref={column} {onscroll}
                data-task={session.exercise().is_some().then_some("")}>
                if is_experiment {
                    <experiments::ExperimentsFold count={session.declared.experiments.len()} />
                }
                { notices::notices(panel) }
                if let Some(view) = heading {
                    <Memo panel={panel.clone()} {view} />
                }
                if session.exercise().is_some() {
                    { announcement(panel) }
                    { notes(panel) }
                    { lazy(LazyView::Solve, panel) }
                } else if session.story().guide_reference().is_some() {
                    { lazy(LazyView::Reason, panel) }
                } else if session.story().hides_story() {
                    { current_part(panel, &page) }
                } else {
                    { progress(panel, &page) }
                    { current_part(panel, &page) }
                    { what_if_card(panel) }
                    { risk_line(panel) }
                    if is_told {
                        { ways_on(session) }
                    }
                    if is_over && session.story().detour_origin().is_none()
                        && !session.story().follows_found_run_story()
                    {
                        { lazy(LazyView::End, panel) }
                    }
                }
                { found_banner(panel) }
                { change_card(panel) }
            </div>
            if session.exercise().is_none() {
                <StepButtons panel={panel.clone()} {show_question} />
            }
        </>
    }
}
