//! The question "Is this your own computer?", which comes before a user builds a worksheet, marks,
//! or answers under an ID. Once it is answered, a line says where work is kept and offers a change.

use crate::browser::{Watcher, adopt_styles, focus};
use crate::owner::tab;
use saved_work::ownership::{Computer, MoveError, Work};
use yew::prelude::*;

/// The error for a user who tries to start without an answer.
pub const ANSWER_FIRST: &str = "First say whether this is your own computer.";

/// Focuses the question, if it is on the screen. Returns whether it is.
pub fn focus_question() -> bool {
    focus("[data-test=ask-computer]")
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The work on this screen.
    pub work: Work,
    /// Called after the user has answered here. Other work may now be stored.
    pub onchange: Callback<()>,
}

#[component]
pub fn AskComputer(Props { work, onchange }: &Props) -> Html {
    adopt_styles(include_str!("computer.css"));
    let error = use_state(|| None::<MoveError>);
    let update = use_force_update();
    use_state(move || Watcher::new(Callback::from(move |()| update.force_update())));
    let button = |computer, test: &'static str, class: &'static str, label: &str| {
        let (work, onchange, error) = (work.clone(), onchange.clone(), error.setter());
        let onclick = move |_: MouseEvent| {
            let result = tab().set_computer(computer, &work);
            error.set(result.clone().err());
            if result.is_ok() {
                onchange.emit(());
            }
        };
        html! { <button type="button" {class} data-test={test} {onclick}>{ label }</button> }
    };
    let kept = |text: &str, other, label| {
        html! {
            <p class="computer-answer" data-test="computer">
                <span class="hint" role="status">{ text }</span>
                { button(other, "change-computer", "button small", label) }
            </p>
        }
    };
    html! {
        <>
            { match tab().computer() {
                None => html! {
                    <div class="computer-question" role="group" tabindex="-1"
                        aria-labelledby="computer-question" aria-describedby="computer-help"
                        data-test="ask-computer">
                        <b id="computer-question">{ "Is this your own computer?" }</b>
                        <p id="computer-help">{ "On your own computer, this browser keeps your \
                            work and opens what was saved before. On a shared one, your work ends \
                            with this tab, so the next person does not see it." }</p>
                        <p>
                            { button(Computer::Own, "own-computer", "button", "Yes, it is my own") }
                            { button(
                                Computer::Shared, "shared-computer", "button", "No, it is shared",
                            ) }
                        </p>
                    </div>
                },
                Some(Computer::Own) => kept(
                    "Own computer: this browser keeps your work.",
                    Computer::Shared,
                    "Change to shared",
                ),
                Some(Computer::Shared) => kept(
                    "Shared computer: your work ends with this tab.",
                    Computer::Own,
                    "Change to my own",
                ),
            } }
            if let Some(error) = &*error {
                <p class="notice warn" role="alert" data-test="computer-error">
                    { describe(error) }</p>
            }
        </>
    }
}

fn describe(error: &MoveError) -> &'static str {
    match error {
        MoveError::NoRoom => "The browser has no room to move your work, so nothing has changed.",
        MoveError::Occupied(Work::Marking) => {
            "This browser already keeps another marking, so nothing has changed. Save this tab’s \
             marking as a file and clear it, and then choose again."
        }
        MoveError::Occupied(_) => {
            "This browser already keeps another worksheet in the builder, so nothing has changed. \
             Save this tab’s worksheet as a file and delete it, and then choose again."
        }
    }
}
