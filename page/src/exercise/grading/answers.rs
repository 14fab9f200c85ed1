//! The "Grade by hand" cards of the grading page. Each card has one question, its model answer and
//! the students' written answers. The field for entering points is in `manual_points.rs`.

use super::Grading;
use patternscope::exercise::gradebook::{Gradebook, Status};
use patternscope::worksheet::{Item, Kind};
use yew::html::Scope;
use yew::prelude::*;

impl Grading {
    pub(super) fn answers(&self, link: &Scope<Grading>, book: &Gradebook) -> Html {
        let question = |(index, (number, item)): (usize, &(usize, Item))| {
            let students = self.listing.students(book);
            let written = students.filter(|(_, it)| it.grades[index].status == Status::Manual);
            let rows: Vec<Html> =
                written.map(|(at, _)| self.answer(link, book, at, index)).collect();
            (!rows.is_empty()).then(|| html! {
                <section class="card by-hand" data-test="mark-answers">
                    <p class="eyebrow">{ "Grade by hand" }</p>
                    <h2>{ format!("{number}. {}", item.title) }</h2>
                    if let Kind::Text { key } = &item.kind {
                        if !key.is_empty() {
                            <p class="notice"><span><b>{ "Model answer: " }</b>{ key }</span></p>
                        }
                    }
                    <ul>{ for rows }</ul>
                    { self.listing.pager(link, book) }
                    <p class="hint">{ "Your points go into the saved files. Save them before you \
                        close this tab." }</p>
                </section>
            })
        };
        book.items.iter().enumerate().filter_map(question).collect()
    }

    fn answer(&self, link: &Scope<Grading>, book: &Gradebook, at: usize, index: usize) -> Html {
        let student = &book.students[at];
        html! {
            <li key={at}>
                <b>{ student.label() }</b>
                <blockquote>{ &student.grades[index].answer }</blockquote>
                { self.manual_points.field(link, book, at, index) }
            </li>
        }
    }
}
