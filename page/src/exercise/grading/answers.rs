//! The "Grade by hand" cards of the grading page. Each card has one question, its model answer and
//! the students' written answers. The fields for points and comments are in `fields.rs`.

use super::Grading;
use course::worksheet::{Item, Kind};
use grading::marking::MarkedGradebook;
use grading::{Grade, Status};
use yew::html::Scope;
use yew::prelude::*;

impl Grading {
    pub(super) fn answers(&self, link: &Scope<Grading>, marked: &MarkedGradebook) -> Html {
        let book = &marked.book;
        let question = |(index, (number, item)): (usize, &(usize, Item))| {
            let students = self.listing.students(book);
            let is_written = |it: &Grade| it.status == Status::Manual && !it.answer.is_empty();
            let written = students.filter(|(_, it)| is_written(&it.grades[index]));
            let rows: Vec<Html> =
                written.map(|(at, _)| self.answer(link, marked, at, index)).collect();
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
                </section>
            })
        };
        book.items.iter().enumerate().filter_map(question).collect()
    }

    fn answer(
        &self,
        link: &Scope<Grading>,
        marked: &MarkedGradebook,
        at: usize,
        index: usize,
    ) -> Html {
        let student = &marked.book.students[at];
        html! {
            <li key={at}>
                <b translate="no">{ student.label() }</b>
                <blockquote translate="no">{ &student.grades[index].answer }</blockquote>
                { self.fields(link, marked, at, index) }
            </li>
        }
    }
}
