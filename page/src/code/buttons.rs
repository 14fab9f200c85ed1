//! The buttons under the editor and under the left column. One of them is filled at a time: **Test
//! it**, **Run this case again** after an edit of failing code, or **Next** after a pass.

use super::icons::{AGAIN, outline};
use super::outcome::Outcome;
use super::playback::is_case;
use super::result::{count, lesson_link};
use super::screen::{Command, Tab, View};
use super::top::LADDER;
use super::{address_of, number_of};
use crate::widgets::icon::icon;
use crate::widgets::undo::History;
use challenges::Challenge;
use challenges::check::RUNS_WITH_FAULTS;
use yew::prelude::*;

/// The buttons under the editor. The last one starts and cancels a test, so it keeps the focus.
pub fn code_buttons(view: &View) -> Html {
    let has_passed = matches!(view.outcome, Outcome::Passed { .. });
    // A run that fails before its first request has nothing to repeat.
    let has_case = view.failure.as_ref().is_some_and(|failure| failure.detection_event > 0);
    let offers_case = view.is_edited() && has_case && view.progress.is_none();
    let lead = match view.progress {
        Some((done, all)) => progress(view, done, all),
        None if offers_case => html! {
            <button class="button primary" data-test="run-case" disabled={!view.can_run()}
                onclick={view.on(Command::RunCase)}>{ outline(AGAIN) }{ "Run this case again" }
            </button>
        },
        None if view.is_edited() => html! {
            <button class="button" data-test="run" disabled={!view.can_run()}
                onclick={view.on(Command::NewRun(None))}>{ outline(AGAIN) }{ "Run it" }</button>
        },
        None if has_passed || is_known_to_pass(view) => html! {
            <p class="write-passed">{ icon("check") }{ "Passed with this code" }</p>
        },
        None if has_case => html! { <p>{ "Edit the code to run this case again." }</p> },
        None => html! { <p>{ format!("{} runs with faults", count(RUNS_WITH_FAULTS)) }</p> },
    };
    let (command, class) = match view.progress {
        Some(_) => (Command::Cancel, None),
        None if offers_case || has_passed => (Command::Test, Some("write-second")),
        None => (Command::Test, Some("primary write-test")),
    };
    html! {
        <div class="write-go">
            <div>{ lead }</div>
            <button class="button write-shrink" data-test="show-run"
                onclick={view.on(Command::Show(Tab::Run))}>{ "Show the run" }</button>
            <kbd aria-hidden="true">{ "Ctrl Enter" }</kbd>
            <button class={classes!("button", "test-it", class)}
                data-test="test" disabled={!view.can_run()}
                aria-keyshortcuts="Control+Enter Meta+Enter" onclick={view.on(command)}>
                if view.progress.is_some() { { "Cancel" } } else { { icon("play") }{ "Test it" } }
            </button>
        </div>
    }
}

/// Whether the code in the editor has passed before, and the run on the stage does not refute it.
fn is_known_to_pass(view: &View) -> bool {
    let passing = (*view.draft.attempt).as_ref().and_then(|it| it.passing.as_deref());
    view.failure.is_none() && passing == Some(&*view.draft.text)
}

fn progress(view: &View, done: u32, all: u32) -> Html {
    let is_shortening = matches!(view.outcome, Outcome::Failed(_));
    let label = if is_shortening { "Looking for a simpler failure…" } else { "Testing…" };
    html! {
        <div class="write-progress" data-test="testing">
            <b>{ label }</b>
            if !is_shortening { <span>{ format!("{} of {} runs", count(done), count(all)) }</span> }
            <progress aria-label={label} max={all.to_string()} value={done.to_string()} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: View,
    pub side: Tab,
}

/// The buttons under the left column.
#[component]
pub fn SideButtons(Props { view, side }: &Props) -> Html {
    let history = use_context::<History>().filter(|history| history.back);
    let link = &view.panel.session.link;
    let undo = history.filter(|_| !link.interventions.is_empty());
    let undo = undo.map(|history| history.go_history.reform(|_: MouseEvent| -1));
    let content = match (&view.outcome, side) {
        (Outcome::Passed { .. }, _) => next(view.challenge),
        (_, Tab::Task) => lesson_link(view),
        _ => html! { <>
            if is_case(link) {
                <button class="button" data-test="play-again" onclick={view.on(Command::Replay)}>
                    { outline(AGAIN) }{ "Play it again" }</button>
            } else {
                <button class="button" data-test="undo"
                    aria-disabled={undo.is_none().then_some("true")} onclick={undo}>
                    { icon("undo") }{ "Undo last action" }</button>
            }
            <button class="button" data-test="new-run" disabled={!view.can_run()}
                onclick={view.on(Command::NewRun(None))}>{ "New run" }</button>
        </> },
    };
    html! { <div class="write-foot">{ content }</div> }
}

fn next(challenge: Challenge) -> Html {
    if let Some(button) = crate::worksheet::next_button("button primary", "next-challenge") {
        return button;
    }
    let (href, label) = match Challenge::ALL.get(number_of(challenge)) {
        Some(next) => (address_of(*next), format!("Next: {}", next.title())),
        None => (LADDER.to_string(), "All challenges".to_string()),
    };
    html! {
        <a class="button primary next-challenge"
            data-test="next-challenge" {href}>{ label }{ icon("right") }</a>
    }
}
