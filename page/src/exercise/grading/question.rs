//! Asks before an action deletes or replaces the lecturer's work.

use super::keeping::save_button;
use super::{Grading, Msg};
use grading::marking::Marking;
use yew::html::Scope;
use yew::prelude::*;

/// An action that deletes work, and so waits for confirmation.
pub enum Question {
    Clear,
    /// Open the marking from the file with this name.
    Open(String, Box<Marking>),
    /// Replace the tasks with this worksheet or link.
    Tasks(String),
}

impl Grading {
    pub(super) fn ask(&mut self, question: Option<Question>) {
        self.is_asking = question.is_some();
        self.question = question;
    }

    pub(super) fn confirm(&mut self, ctx: &Context<Self>) {
        match self.question.take() {
            Some(Question::Clear) => self.replace(ctx, Marking::default()),
            Some(Question::Open(_, mut marking)) => {
                if self.continues_older(&marking) {
                    marking.marks.merge_document(&self.desk.marking.marks.to_document());
                }
                self.replace(ctx, *marking);
            }
            Some(Question::Tasks(text)) => self.set_tasks(text),
            None => {}
        }
    }

    /// Whether `opened` brings back the hand-ins that an older copy lacks. The points and comments
    /// on the device may then be newer than the file's.
    fn continues_older(&self, opened: &Marking) -> bool {
        let tasks = &self.desk.marking.inputs.worksheet_or_links;
        self.age != super::Age::Current
            && (tasks.is_empty() || *tasks == opened.inputs.worksheet_or_links)
    }

    pub(super) fn confirmation(&self, link: &Scope<Grading>) -> Html {
        let Some(question) = &self.question else { return Html::default() };
        let text = match question {
            Question::Clear => "Delete the hand-ins, points and comments from this device? Files \
                that you have saved stay."
                .to_string(),
            Question::Open(name, marking) if self.continues_older(marking) => format!(
                "Opening “{name}” replaces the older copy’s hand-ins. Points and comments that you \
                 gave after saving the file stay."
            ),
            Question::Open(name, _) => format!(
                "Opening “{name}” replaces the hand-ins, points and comments on this device."
            ),
            Question::Tasks(_) => "Replace what you assigned? The hand-ins, points and comments \
                stay. To keep this marking as it is, save it as a file first."
                .to_string(),
        };
        html! {
            <div class="notice warn ask mark-question" role="alert" tabindex="-1"
                data-test="mark-question">
                <span>{ text }</span>
                if !self.desk.marking.is_empty() { { save_button(link) } }
                <button class="button small" data-test="mark-confirm"
                    onclick={link.callback(|_| Msg::Confirm)}>
                    { if matches!(question, Question::Clear) { "Delete" } else { "Replace" } }
                </button>
                <button class="button small" data-test="mark-cancel"
                    onclick={link.callback(|_| Msg::Ask(None))}>{ "Cancel" }</button>
            </div>
        }
    }
}
