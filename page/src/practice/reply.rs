//! The field for the learner's answer, and whether it is saved. `session::ownership` saves it.

use crate::browser::Watcher;
use crate::computer::AskComputer;
use crate::owner::tab;
use crate::storage_warning::STORAGE_WARNING;
use lesson::with_thousands_separators;
use patternscope::guide::interview::Question;
use saved_work::ownership::{Computer, OpenReply, UnsavedReason};
use saved_work::progress::Reply;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The reply to the current question.
#[derive(Clone)]
pub(super) struct ReplyHandle {
    open: Rc<RefCell<OpenReply>>,
    redraw: UseForceUpdateHandle,
}

/// Opens the reply to `question`, and follows the changes that other tabs make.
#[hook]
pub(super) fn use_reply(question: String) -> ReplyHandle {
    let open = use_memo(question.clone(), |question| RefCell::new(tab().open_reply(question)));
    let handle = ReplyHandle { open, redraw: use_force_update() };
    let watched = handle.clone();
    use_effect_with(question, move |_| {
        // The storage may have room again.
        let unsaved = tab().why_unsaved(&watched.open.borrow());
        if unsaved.is_some() {
            watched.change(|_| ());
        }
        let watcher = Watcher::new(watched.reload());
        move || drop(watcher)
    });
    handle
}

impl ReplyHandle {
    pub(super) fn get(&self) -> Reply {
        self.open.borrow().reply.clone()
    }

    /// Returns a callback that reads the saved reply again.
    fn reload(&self) -> Callback<()> {
        let handle = self.clone();
        Callback::from(move |()| {
            handle.open.replace(tab().open_reply(&handle.get().question));
            handle.redraw.force_update();
        })
    }

    /// Changes the reply and saves it.
    pub(super) fn change(&self, change: impl FnOnce(&mut Reply)) {
        change(&mut self.open.borrow_mut().reply);
        tab().save_reply(&mut self.open.borrow_mut());
        self.redraw.force_update();
    }

    pub(super) fn field(&self, question: &Question) -> Html {
        let time = if question.is_design() { "five minutes" } else { "a minute" };
        let (text, handle) = (self.get().text, self.clone());
        let oninput = move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            handle.change(|reply| reply.text = field.value());
        };
        let unsaved = tab().why_unsaved(&self.open.borrow());
        let status = match unsaved {
            Some(_) => "Not saved".to_string(),
            None if text.is_empty() => format!("Up to {} characters", limit()),
            None if tab().computer() == Some(Computer::Own) => "Saved in this browser".to_string(),
            None => "Saved in this tab".to_string(),
        };
        html! {
            <>
                <p class="practice-line">
                    <label for="own-answer">{ "Your answer" }</label>
                    <span id="answer-status" title={STORAGE_WARNING} data-test="saved">
                        { status }</span>
                </p>
                <textarea id="own-answer" aria-describedby="answer-status" data-test="own-answer"
                    placeholder={format!("Write it down, or say it aloud. Take about {time}.")}
                    value={text.clone()} {oninput} />
                <div role="alert">
                    if let Some(why) = unsaved {
                        <p class="notice warn" data-test="unsaved">{ explain(why, &text) }</p>
                    }
                </div>
                <AskComputer onchange={self.reload()} />
            </>
        }
    }
}

fn limit() -> String {
    with_thousands_separators(Reply::CHARS_MAX)
}

fn explain(why: UnsavedReason, text: &str) -> String {
    let reason = match why {
        UnsavedReason::TooLong => format!(
            "An answer can have {} characters, and yours has {}.",
            limit(),
            with_thousands_separators(text.chars().count())
        ),
        UnsavedReason::Refused => "This browser's storage is full or blocked.".to_string(),
        UnsavedReason::Unreadable => "This version cannot read your saved progress.".to_string(),
    };
    format!("{reason} Your latest changes stay only in this tab, so copy them before you leave.")
}
