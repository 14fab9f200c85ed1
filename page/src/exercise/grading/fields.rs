//! The fields in which the lecturer enters points and a comment for one answer. The points grade a
//! written answer or override the grader.

use super::storage::Browser;
use super::{Grading, Msg, State};
use grading::marking::{COMMENT_MAX, MarkedGradebook, Marking};
use grading::{Status, points_text};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

/// The new text of a field.
pub enum Edit {
    Points(String),
    Comment(String),
}

impl Grading {
    pub(super) fn edit(&mut self, answer: (usize, usize), edit: Edit) {
        self.refresh();
        let State::Done(_, marked) = &mut self.state else { return };
        marked.edit(&mut self.desk.marking.marks, answer, |mark| match edit {
            Edit::Points(text) => mark.points = text,
            Edit::Comment(text) => mark.comment = text,
        });
        self.desk.store_marks(&Browser::Device);
        self.report();
        self.status = None;
    }

    pub(super) fn apply_marks(&mut self) {
        if let State::Done(grader, marked) = &mut self.state {
            let Marking { inputs, marks } = &mut self.desk.marking;
            grader.policy = self.policy;
            **marked = marks.apply(grader, grader.repeats(inputs.repeats));
        }
    }

    /// The fields for the student with index `at` and the item with index `index`.
    pub(super) fn fields(
        &self,
        link: &Scope<Grading>,
        marked: &MarkedGradebook,
        at: usize,
        index: usize,
    ) -> Html {
        let (student, (number, item)) = (&marked.book.students[at], &marked.book.items[index]);
        let grade = &student.grades[index];
        let mark = marked.mark(&self.desk.marking.marks, at, index).cloned().unwrap_or_default();
        let is_invalid = grade.has_invalid_points;
        let automatic = grade
            .overridden_auto_points
            .or(grade.points)
            .filter(|_| grade.status != Status::Manual);
        let on_points = link.callback(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            Msg::Edit(at, index, Edit::Points(field.value()))
        });
        let on_comment = link.callback(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            Msg::Edit(at, index, Edit::Comment(field.value()))
        });
        html! {
            <div class="mark-fields">
                if item.points > 0 {
                    <label>{ "Points " }
                        <input class="text" inputmode="decimal" size="3" data-test="mark-points"
                            aria-label={format!("Points of {} for item {number}", student.label())}
                            aria-invalid={is_invalid.to_string()}
                            placeholder={automatic.map(points_text)}
                            value={mark.points} oninput={on_points} />
                        { format!(" of {}", item.points) }
                        if is_invalid {
                            <small class="tone-bad" role="alert">
                                { format!("Enter 0 to {}, with at most 2 decimals", item.points) }
                            </small>
                        }
                    </label>
                }
                <textarea class="text" rows="2" data-test="mark-comment"
                    maxlength={COMMENT_MAX.to_string()} placeholder="Comment for the student"
                    aria-label={format!("Comment for {} on item {number}", student.label())}
                    value={mark.comment} oninput={on_comment} />
                if let Some(old) = marked.outdated_mark(at, index) {
                    <p class="notice warn" data-test="mark-outdated"><span>
                        <b>{ "You marked a different answer of this student. " }</b>
                        if !old.points.trim().is_empty() { { format!("Points: {}. ", old.points) } }
                        if !old.comment.trim().is_empty() {
                            { format!("Comment: {}", old.comment) }
                        }
                    </span></p>
                }
            </div>
        }
    }
}
