//! The answers that the lecturer grades by hand, grouped by question.

use super::{Grading, Msg};
use patternscope::exercise::gradebook::{Gradebook, Status};
use patternscope::lesson::SortedMap;
use patternscope::worksheet::{Item, Kind};
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

/// The points that the lecturer has entered, as raw text. They are keyed by student, question and
/// answer, so they are kept when the class is graded again, but never apply to an answer that has
/// changed.
#[derive(Default)]
pub(super) struct Marks(SortedMap<String, String>);

impl Marks {
    fn typed(&self, book: &Gradebook, student: usize, item: usize) -> &str {
        self.0.get(&key(book, student, item)).map_or("", String::as_str)
    }

    /// Stores the entered text `typed`, and sets the student's points for the item from it. Invalid
    /// text leaves the item ungraded.
    pub(super) fn set(&mut self, book: &mut Gradebook, student: usize, item: usize, typed: String) {
        book.students[student].grades[item].points = parse(&typed, &book.items[item].1);
        self.0.insert(key(book, student, item), typed);
    }

    /// Returns `book` with the stored points filled in for all answers that are graded by hand.
    pub(super) fn applied_to(&self, mut book: Gradebook) -> Gradebook {
        for student in 0..book.students.len() {
            for item in 0..book.items.len() {
                if book.students[student].grades[item].status == Status::Manual {
                    let points = parse(self.typed(&book, student, item), &book.items[item].1);
                    book.students[student].grades[item].points = points;
                }
            }
        }
        book
    }
}

fn key(book: &Gradebook, student: usize, item: usize) -> String {
    let (student, (number, question)) = (&book.students[student], &book.items[item]);
    format!(
        "{}\n{}\n{number}. {}\n{}",
        student.id, student.name, question.title, student.grades[item].answer
    )
}

/// Parses points such as `2`, `1.5` or `0,25`. Returns `None` if the text is invalid or exceeds the
/// item's maximum. An item that is worth no points always gets 0.
fn parse(typed: &str, item: &Item) -> Option<f64> {
    if item.points == 0 {
        return Some(0.0);
    }
    let typed = typed.trim();
    let (whole, places) = typed.split_once(['.', ',']).unwrap_or((typed, ""));
    let is_number = typed.contains(|c: char| c.is_ascii_digit()) && places.len() <= 2;
    let hundredths: u32 = format!("{whole}{places:0<2}").parse().ok().filter(|_| is_number)?;
    Some(f64::from(hundredths) / 100.0).filter(|points| *points <= f64::from(item.points))
}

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
                    <p class="hint">{ "Your points go into the saved files. They are lost when you \
                        leave this page." }</p>
                </section>
            })
        };
        book.items.iter().enumerate().filter_map(question).collect()
    }

    fn answer(&self, link: &Scope<Grading>, book: &Gradebook, at: usize, index: usize) -> Html {
        let (student, (number, item)) = (&book.students[at], &book.items[index]);
        let (grade, typed) = (&student.grades[index], self.marks.typed(book, at, index));
        let is_invalid = grade.points.is_none() && !typed.trim().is_empty();
        let oninput = link.callback(move |event: InputEvent| {
            Msg::Mark(at, index, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        html! {
            <li key={at}>
                <b>{ student.label() }</b>
                <blockquote>{ &grade.answer }</blockquote>
                if item.points > 0 {
                    <span>
                        <input class="text" inputmode="decimal" size="3" data-test="mark-points"
                            aria-label={format!("Points of {} for item {number}", student.label())}
                            aria-invalid={is_invalid.to_string()}
                                value={typed.to_string()} {oninput} />
                        { format!(" of {}", item.points) }
                        if is_invalid {
                            <small class="tone-bad" role="alert">
                                { format!("Enter 0 to {}", item.points) }</small>
                        }
                    </span>
                }
            </li>
        }
    }
}
