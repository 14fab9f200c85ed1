//! The middle column: the editor with its title bar, its menu, its notices and its drawer.

use super::drawer::{Drawer, drawer};
use super::editor::Editor;
use super::eviction::EvictionWarning;
use super::icons::{BOOK, BULB, DOTS, outline};
use super::marks::Marks;
use super::screen::{Command, Tab, View};
use super::top::menu;
use super::typos::use_typo;
use super::{address_of, is_too_long, task_of};
use crate::app::reopen;
use crate::browser::window;
use crate::computer::AskComputer;
use crate::owner::tab;
use crate::save::save_text;
use crate::saved_progress::save_file;
use saved_work::ownership::{Change, Computer, DraftStatus};
use script::limits::SOURCE_BYTES_MAX;
use std::rc::Rc;
use yew::prelude::*;

/// In a smaller window, the API would leave too little room for the code, so it starts closed.
const ROOMY_PX: [f64; 2] = [1_200.0, 720.0];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: Rc<View>,
    /// The line to move the cursor to.
    pub target: Option<Rc<u32>>,
}

#[component]
pub fn Pane(Props { view, target }: &Props) -> Html {
    let (draft, challenge) = (&view.draft, view.challenge);
    let state = use_state_eq(|| {
        let sizes = [window().inner_width(), window().inner_height()];
        let [width, height] = sizes.map(|it| it.ok().and_then(|it| it.as_f64()));
        let is_roomy = width >= Some(ROOMY_PX[0]) && height >= Some(ROOMY_PX[1]);
        let is_new = draft.attempt.is_none() && *draft.text == *task_of(challenge).starter_code;
        if is_roomy && is_new { Drawer::ApiBasics } else { Drawer::Closed }
    });
    // A failure marks lines that the API could cover.
    use_effect_with(view.failure.is_some(), {
        let state = state.clone();
        move |has_failed| {
            if *has_failed && *state == Drawer::ApiBasics {
                state.set(Drawer::Closed);
            }
        }
    });
    let sources = (view.running.clone(), draft.text.clone());
    let typo = use_typo(view);
    let spoken_typo = typo.as_ref().map(ToString::to_string);
    // At a failure other than an error, the first warning is the most likely cause.
    let cursor = view.panel.session.cursor();
    let is_at_failure = view.failure.as_ref().map_or(cursor == view.end, |failure| {
        failure.decisive_event == cursor && failure.violation.line.is_none()
    });
    let suspect = view.warnings.first().filter(|_| is_at_failure).map(|(_, it)| it.line);
    let found = (view.step.clone(), view.warnings.clone(), suspect, typo);
    let marks = use_memo((sources, found), |((running, text), (step, warnings, suspect, typo))| {
        if running == text {
            Marks::of_step((**step).as_ref().map(|step| &step.call), warnings).focused(*suspect)
        } else {
            Marks::of_edits(running, text, typo.as_ref())
        }
    });
    let on_edit = use_callback(draft.change.clone(), |text, it| it.emit(Change::Edit(text)));
    let on_enter = use_callback(view.command.clone(), |(), it| it.emit(Command::Show(Tab::Code)));
    let on_answer = use_callback(
        (view.running.clone(), draft.is_foreign, draft.refresh.clone()),
        move |(), (running, was_foreign, refresh)| {
            refresh.emit(());
            // The run must not go on showing a draft that is now hidden.
            if !was_foreign && tab().draft(challenge).is_others_code(running) {
                reopen(&address_of(challenge));
            }
        },
    );
    let notes = marks.notes.iter().map(|note| html! { <li>{ note }</li> }).collect::<Html>();
    let has_notes = !marks.notes.is_empty();
    let toggle = |(label, icon): (&'static str, &'static str), opened: Drawer| {
        let is_hint = |it: Drawer| matches!(it, Drawer::Hint(_));
        let is_open = *state != Drawer::Closed && is_hint(*state) == is_hint(opened);
        let (state, next) = (state.setter(), if is_open { Drawer::Closed } else { opened });
        html! {
            <button class="write-link" aria-expanded={is_open.to_string()}
                data-test={label.to_lowercase()} onclick={move |_: MouseEvent| state.set(next)}>
                { outline(icon) }{ label }</button>
        }
    };
    html! {
        <section class="write-code" aria-label="Code">
            <div class="write-title">
                <h2>{ if draft.is_foreign { "Shared code" } else { "Your code" } }</h2>
                <span>{ format!("runs on {}", task_of(challenge).servers_text) }</span>
                { toggle(("API", BOOK), Drawer::ApiBasics) }
                if !tab().is_assessed() { { toggle(("Hint", BULB), Drawer::Hint(0)) } }
                { more(view) }
            </div>
            <div role="status">{ notice(view) }<span class="hidden">{ spoken_typo }</span></div>
            <Editor {challenge} text={draft.text.clone()} is_read_only={draft.is_foreign} {marks}
                target={target.clone()} {on_edit} {on_enter} />
            <ul class="hidden" hidden={!has_notes} aria-label="Notes on the code" data-test="notes">
                { notes }</ul>
            { drawer(challenge, &state) }
            <AskComputer onchange={on_answer}
                if_shared="The address has no code, so use Share for a link." />
        </section>
    }
}

/// Returns a click handler that makes `text` the draft.
pub fn replace_with(view: &View, text: &str) -> Callback<MouseEvent> {
    let text: Rc<str> = text.into();
    view.draft.change.reform(move |_| Change::Replace(text.clone()))
}

fn download(view: &View) -> Callback<MouseEvent> {
    let (challenge, draft) = (view.challenge, view.draft.clone());
    Callback::from(move |_| {
        save_text(&format!("{}.js", challenge.name()), "text/javascript", &draft.text);
        if !draft.is_foreign {
            tab().report_code_exported(challenge);
        }
    })
}

/// Returns the learner's code that passed, if the draft differs from it.
pub fn code_that_passed(view: &View) -> Option<&str> {
    let attempt = (*view.draft.attempt).as_ref().filter(|_| !view.draft.is_foreign)?;
    attempt.passing.as_deref().filter(|text| *text != attempt.draft)
}

/// The menu ⋯.
fn more(view: &View) -> Html {
    let attempt = (*view.draft.attempt).as_ref().filter(|_| !view.draft.is_foreign);
    let restore = |(index, text): (usize, &String)| {
        let label = format!("Restore earlier draft {} ({} lines)", index + 1, text.lines().count());
        html! { <button data-test="restore" onclick={replace_with(view, text)}>{ label }</button> }
    };
    let summary = html! { <>{ outline(DOTS) }<span class="hidden">{ "More" }</span></> };
    menu(
        "code-menu",
        summary,
        html! { <>
            if let Some(text) = code_that_passed(view) {
                <button data-test="restore-passed" onclick={replace_with(view, text)}>
                    { "Restore the code that passed" }</button>
            }
            <button onclick={download(view)}>{ "Save as a file" }</button>
            if tab().student_sheet().is_none() {
                <button onclick={|_: MouseEvent| drop(save_file())}>{ "Save all progress" }</button>
            }
            if !view.draft.is_foreign {
                <button data-test="reset"
                    onclick={replace_with(view, task_of(view.challenge).starter_code)}>
                    { "Reset to the starter code" }</button>
            }
            { for attempt.iter().flat_map(|it| &it.earlier).enumerate().map(restore) }
        </> },
    )
}

fn notice(view: &View) -> Html {
    let draft = &view.draft;
    html! {
        if draft.is_foreign {
            <p class="notice info" data-test="foreign">
                <span>{ "This code came with the link, and is saved only if you edit a copy." }
                    if draft.attempt.is_some() { { " Your own draft is kept." } }</span>
                <button class="button small" data-test="edit-copy"
                    onclick={replace_with(view, &draft.text)}>{ "Edit a copy" }</button>
                <a class="button small" data-test="my-draft" href={address_of(view.challenge)}>
                    { if draft.attempt.is_some() { "Open my draft" } else { "Write my own" } }</a>
            </p>
        } else if is_too_long(&draft.text) {
            <p class="notice warn" data-test="too-long"><span>
                { format!("The code is longer than {} KB, so it cannot run.",
                    SOURCE_BYTES_MAX / 1024) }
            </span></p>
        } else if draft.status == DraftStatus::Refused {
            <p class="notice warn" data-test="unsaved">
                <span>{ "This browser's storage is full or blocked, so only this tab has your \
                    draft." }</span>
                <button class="button small" onclick={download(view)}>{ "Save as a file" }</button>
            </p>
        } else if draft.status == DraftStatus::Outdated {
            <p class="notice warn" data-test="outdated">
                <span>{ "This is an older draft, because the browser could not save your later \
                    changes. If the tab with them is still open, continue there." }</span>
            </p>
        } else if tab().computer() == Some(Computer::Own) {
            <EvictionWarning />
        }
    }
}
