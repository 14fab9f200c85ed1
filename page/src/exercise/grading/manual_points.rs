//! The field in which the lecturer enters points by hand, to grade a written answer or to override
//! the grader. It accepts up to two decimals, after a point or a comma. The points are kept when
//! the class is graded again.

use super::{Grading, Msg};
use patternscope::exercise::gradebook::{Grade, Gradebook, Status, points_text};
use patternscope::lesson::SortedMap;
use patternscope::worksheet::Item;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

/// The points that the lecturer has typed, keyed by student, item and answer. They survive
/// regrading unless the answer has changed.
#[derive(Clone, Default)]
pub(super) struct ManualPoints(pub(super) SortedMap<String, String>);

impl ManualPoints {
    fn typed(&self, book: &Gradebook, student: usize, item: usize) -> &str {
        self.0.get(&key(book, student, item)).map_or("", String::as_str)
    }

    /// Stores the entered text `typed`, and sets the student's points for the item from it. Invalid
    /// text counts as no entry.
    pub(super) fn set(&mut self, book: &mut Gradebook, student: usize, item: usize, typed: String) {
        book.students[student].grades[item].give(parse(&typed, &book.items[item].1));
        self.0.insert(key(book, student, item), typed);
    }

    /// Returns `book` with the stored points filled in.
    pub(super) fn applied_to(&self, mut book: Gradebook) -> Gradebook {
        for student in 0..book.students.len() {
            for item in 0..book.items.len() {
                let points = parse(self.typed(&book, student, item), &book.items[item].1);
                book.students[student].grades[item].give(points);
            }
        }
        book
    }

    /// The field for the points of the student with index `at`, for the item with index `index`.
    pub(super) fn field(
        &self,
        link: &Scope<Grading>,
        book: &Gradebook,
        at: usize,
        index: usize,
    ) -> Html {
        let (student, (number, item)) = (&book.students[at], &book.items[index]);
        let (grade, typed) = (&student.grades[index], self.typed(book, at, index));
        let is_invalid = parse(typed, item).is_none() && !typed.trim().is_empty();
        let automatic = grade.overruled.or(grade.points).filter(|_| grade.status != Status::Manual);
        let oninput = link.callback(move |event: InputEvent| {
            Msg::SetPoints(at, index, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        html! {
            if item.points > 0 {
                <span>
                    <input class="text" inputmode="decimal" size="3" data-test="mark-points"
                        aria-label={format!("Points of {} for item {number}", student.label())}
                        aria-invalid={is_invalid.to_string()}
                        placeholder={automatic.map(points_text)}
                        value={typed.to_string()} {oninput} />
                    { format!(" of {}", item.points) }
                    if is_invalid {
                        <small class="tone-bad" role="alert">
                            { format!("Enter 0 to {}", item.points) }</small>
                    }
                </span>
            }
        }
    }
}

fn key(book: &Gradebook, student: usize, item: usize) -> String {
    let (student, (number, question)) = (&book.students[student], &book.items[item]);
    let Grade { answer, link, .. } = &student.grades[item];
    format!("{}\n{}\n{number}. {}\n{link}\n{answer}", student.id, student.label(), question.title)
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
