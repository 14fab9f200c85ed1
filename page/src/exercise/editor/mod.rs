//! The editor "Prepare this run for others", in which an author adds notes to a run or turns it
//! into an exercise. This file has the tabs "Notes" and "Exercise", the "Task" field, and the
//! buttons "Start a new draft", "Restore the earlier draft" and "Edit a copy".
//!
//! The editor takes the place of the story column, so the author can play and change the run while
//! editing.

mod budget;
mod check;
mod controls;
mod drafts;
mod goals;
mod intervention_roles;
mod notes;
mod settings;
mod share_link;

use crate::browser::{adopt_base_styles, focus, href, window};
use crate::computer::AskComputer;
use crate::owner;
use crate::panel::Panel;
use crate::widgets::icon::icon;
use controls::{checked, value};
use drafts::{Form, Store, use_drafts};
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::Session;
use session::draft::{DraftReview, DraftTraces, Drafts};
use std::rc::Rc;
use yew::prelude::*;

/// The editor's two tabs.
#[derive(Copy, Clone, PartialEq)]
enum Tab {
    Notes,
    Exercise,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub close: Callback<()>,
}

/// Whether the link defines its own exercise, as opposed to naming a built-in one. Its run is
/// locked, so it has to be turned back into a draft (`Drafts::reopen`) before it can be edited.
pub fn is_custom_exercise(session: &Session) -> bool {
    session.exercise().is_some_and(|exercise| exercise.is_custom())
}

/// The editor component. Closing it keeps the draft.
#[component]
pub fn Editor(Props { panel, close }: &Props) -> Html {
    adopt_base_styles(include_str!("style.css"));
    let session = &panel.session;
    let (store, was_outdated) = use_drafts(panel);
    let drafts = store.get();
    let draft = Rc::new(drafts.current.clone());
    let tab = use_state(|| {
        if draft.is_exercise || is_custom_exercise(session) { Tab::Exercise } else { Tab::Notes }
    });
    {
        let (store, session) = (store.clone(), session.clone());
        use_effect_with((), move |()| {
            if is_custom_exercise(&session) {
                store.change(|drafts| navigate(drafts.reopen(&session)));
            }
            focus("#prepare-title");
        });
    }
    let links = (draft.start(session), draft.solution(session));
    let runs = use_memo(links, |_| DraftTraces::new(&catalog(), &draft, session));
    let review =
        use_memo((draft.clone(), session.link.run_inputs(), session.exercise().cloned()), {
            |_| draft.review(session, &runs)
        });
    let form = Form { panel: panel.clone(), draft: draft.clone(), runs, store: store.clone() };
    let onexport = use_callback(store.work(), {
        let store = store.clone();
        move |(), _| store.report_exported()
    });
    let on_answer = use_callback(store.work(), {
        let store = store.clone();
        move |(), _| store.change(|_| ())
    });
    let close = close.reform(|()| _ = focus(".share-button"));
    let onkeydown = {
        let close = close.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" && !event.is_composing() {
                event.prevent_default();
                close.emit(());
            }
        }
    };
    let tab_button = |which: Tab, label: String, test: &'static str| {
        let (is_open, tab) = (*tab == which, tab.setter());
        html! {
            <button aria-pressed={is_open.to_string()} data-test={test}
                onclick={move |_: MouseEvent| tab.set(which)}>{ label }</button>
        }
    };
    let notes_label = match review.note_count {
        0 => "Notes".to_string(),
        count => format!("Notes ({count})"),
    };
    html! {
        <section class="column prepare" data-test="make" aria-labelledby="prepare-title"
            {onkeydown}>
            <div class="title">
                <h2 id="prepare-title" tabindex="-1">{ "Prepare this run for others" }</h2>
                <button class="button square small bare" aria-label="Close, and keep the draft"
                    data-test="make-close" onclick={close.reform(|_: MouseEvent| ())}>
                    { icon("cross") }</button>
            </div>
            if is_custom_exercise(session) {
                <p class="hint">{ "This link is an exercise, so its run is locked." }</p>
                { draft_button(&store, panel, ("Edit this exercise", "reopen"), Drafts::reopen) }
            } else {
                <div class="halves" role="group" aria-label="Part of the form">
                    { tab_button(Tab::Notes, notes_label, "make-tab-notes") }
                    { tab_button(Tab::Exercise, "Exercise".to_string(), "make-tab-exercise") }
                </div>
                <div class="fields">
                    if owner::tab().is_held(&store.work()) {
                        <p class="notice warn" role="alert" data-test="not-saved">{ "The browser \
                            is not saving your draft, so copy its link before you reload." }</p>
                    } else if was_outdated {
                        <p class="notice warn" role="alert" data-test="outdated">{ "This draft \
                            lacks your last changes before the reload, which the browser could \
                            not save." }</p>
                    }
                    { match *tab {
                        Tab::Notes => notes::notes(&form),
                        Tab::Exercise => exercise(&form, &review),
                    } }
                    { draft_buttons(&form, &drafts) }
                    <AskComputer secret={Html::default()} onchange={on_answer} />
                </div>
                <share_link::Output review={review.clone()} {onexport} />
            }
        </section>
    }
}

/// Navigates to `link`, if there is one. This adds a history entry, so that Back returns to the
/// current link.
fn navigate(link: Option<Link>) {
    if let Some(link) = link {
        let _ = window().location().set_hash(&href(&link));
    }
}

/// A button that calls `replace` on the drafts, and opens the link that `replace` returns, if any.
fn draft_button(
    store: &Store,
    panel: &Panel,
    (label, test): (&'static str, &'static str),
    replace: fn(&mut Drafts, &Session) -> Option<Link>,
) -> Html {
    let (store, session) = (store.clone(), panel.session.clone());
    let onclick = move |_: MouseEvent| {
        store.change(|drafts| navigate(replace(drafts, &session)));
        focus("#prepare-title");
    };
    html! { <button class="button small" data-test={test} {onclick}>{ label }</button> }
}

fn draft_buttons(Form { store, panel, .. }: &Form, drafts: &Drafts) -> Html {
    let clear = |drafts: &mut Drafts, session: &Session| {
        drafts.clear(session);
        None
    };
    html! {
        <div class="row drafts">
            if drafts.current.has_work() {
                { draft_button(store, panel, ("Start a new draft", "make-clear"), clear) }
            }
            if drafts.has_earlier() {
                { draft_button(store, panel, ("Restore the earlier draft", "make-restore"),
                    Drafts::restore) }
            }
        </div>
    }
}

fn exercise(form: &Form, review: &DraftReview) -> Html {
    let (draft, panel) = (&form.draft, &form.panel);
    if panel.session.exercise().is_some() {
        return html! {
            <>
                <p class="hint">{ "You can add notes to a built-in exercise. To change its task, \
                    goals or budget, edit a copy. A copy has no hints or variants, and checks only \
                    the goals in the form." }</p>
                <div class="row">
                    { draft_button(&form.store, panel, ("Edit a copy", "reopen"), Drafts::reopen) }
                </div>
            </>
        };
    }
    let on_toggle = form.on(|draft, _, event: Event| draft.is_exercise = checked(&event));
    let on_task = form.on(|draft, _, event: InputEvent| draft.task = value(&event));
    html! {
        <>
            <label class="tick">
                <input type="checkbox" data-test="make-exercise" checked={draft.is_exercise}
                    onchange={on_toggle} />{ "Make this run an exercise" }</label>
            if draft.is_exercise {
                <label class="caption-of" for="make-task">{ "Task" }</label>
                <textarea id="make-task" class="text" rows="2" data-test="make-task"
                    placeholder="What should the students do?" value={draft.task.clone()}
                    oninput={on_task} />
                { intervention_roles::roles(form) }
                { goals::goals(form) }
                { budget::budget(form) }
                { settings::settings(form) }
                if let (Ok(link), Some(solvability)) = (&review.link, &review.solvability) {
                    <check::Check link={link.clone()} solvability={solvability.clone()} />
                }
            } else {
                <p class="hint">{ "Solve your exercise in the run beside this form. What you do \
                    suggests the budget, and what breaks suggests the goal." }</p>
            }
        </>
    }
}
