//! The "Grades" table, in pages of `PAGE_SIZE` students. Each student's row expands to the details
//! in `details.rs`. With the table come the class average, the save buttons, filters such as
//! "Flagged", and the selectors "Student IDs" and "Repeated hand-ins".

use super::files::Place;
use super::{Export, Grading, Msg};
use crate::widgets::icon::icon;
use course::worksheet::{Item, Kind};
use grading::marking::MarkedGradebook;
use grading::{Grade, Gradebook, Grader, Ids, Repeats, Status, Student, points_text};
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

/// Number of students that are shown at once.
const PAGE_SIZE: usize = 50;

/// A filter on the students in the table.
#[derive(Copy, Clone, Default, PartialEq, Eq)]
pub enum Filter {
    #[default]
    All,
    Flagged,
    Written,
}

impl Filter {
    fn matches(self, student: &Student) -> bool {
        match self {
            Filter::All => true,
            Filter::Flagged => !student.cheating_flags.is_empty(),
            Filter::Written => {
                student.grades.iter().any(|it| it.status == Status::Manual)
                    || student.has_invalid_points()
            }
        }
    }

    /// Returns the count on the filter's button. A student who has been marked is not counted, but
    /// stays in the table, so that the row does not vanish while the lecturer types in it.
    fn count_text(self, book: &Gradebook) -> String {
        let students = book.students.iter().filter(|it| self.matches(it));
        match self {
            Filter::All | Filter::Flagged => students.count().to_string(),
            Filter::Written => {
                format!("{} left", students.filter(|it| it.ungraded_count() > 0).count())
            }
        }
    }
}

/// The visible part of the results.
#[derive(Copy, Clone, Default, PartialEq, Eq)]
pub struct Listing {
    filter: Filter,
    page: usize,
    /// The index of the student whose details are open.
    open: Option<usize>,
}

impl Listing {
    /// Returns the indexes of the students who pass the filter.
    pub(super) fn matching(self, book: &Gradebook) -> Vec<usize> {
        (0..book.students.len()).filter(|at| self.filter.matches(&book.students[*at])).collect()
    }

    /// Opens the student with index `at`, who has this position among the matching students.
    pub(super) fn opened(self, position: usize, at: usize) -> Listing {
        Listing { page: position / PAGE_SIZE, open: Some(at), ..self }
    }

    /// Returns the students on the current page, each with their index in the gradebook.
    pub(super) fn students(self, book: &Gradebook) -> impl Iterator<Item = (usize, &Student)> {
        let matching =
            book.students.iter().enumerate().filter(move |(_, it)| self.filter.matches(it));
        matching.skip(self.page * PAGE_SIZE).take(PAGE_SIZE)
    }

    /// The buttons for the previous and the next students, if there is more than one page.
    pub(super) fn pager(self, link: &Scope<Grading>, book: &Gradebook) -> Html {
        let count = book.students.iter().filter(|it| self.filter.matches(it)).count();
        let (first, last) = (self.page * PAGE_SIZE + 1, count.min((self.page + 1) * PAGE_SIZE));
        let go = |page| link.callback(move |_: MouseEvent| Msg::List(Listing { page, ..self }));
        html! {
            if count > PAGE_SIZE || self.page > 0 {
                <p class="row">
                    <button class="button small" aria-disabled={(self.page == 0).then_some("true")}
                        onclick={self.page.checked_sub(1).map(go)}>{ "Previous" }</button>
                    <button class="button small" data-test="mark-next"
                        aria-disabled={(last == count).then_some("true")}
                        onclick={(last != count).then(|| go(self.page + 1))}>{ "Next" }</button>
                    <span class="hint">{ format!("Students {first} to {last} of {count}") }</span>
                </p>
            }
        }
    }
}

/// Returns a sentence about the whole class.
pub(super) fn summary(book: &Gradebook) -> String {
    let count = book.students.len();
    if let [(_, Item { kind: Kind::Exercise(_), .. })] = book.items.as_slice() {
        let solved = book.students.iter().filter(|it| it.grades[0].status == Status::Right).count();
        let verb = if count == 1 { "is" } else { "are" };
        return format!("{solved} of {count} {verb} solved.{}", still_open(book));
    }
    let active = book.students.iter().filter(|it| it.has_work()).count();
    let graded = book.students.iter().filter(|it| it.has_work() && it.total_text().is_some());
    let mean = graded.clone().map(Student::total).sum::<f64>() / graded.count().max(1) as f64;
    let students = if count == 1 { "student" } else { "students" };
    let average = format!("{} of {} points on average", points_text(mean), book.max_points());
    let text = match active {
        0 => format!("{count} {students}, with nothing to grade."),
        _ if active == count => format!("{count} {students}, with {average}."),
        _ => format!("{active} of {count} students handed in answers, with {average}."),
    };
    text + &still_open(book)
}

fn still_open(book: &Gradebook) -> String {
    match book.students.iter().map(Student::ungraded_count).sum() {
        0_usize => String::new(),
        1 => " 1 answer still needs your points.".to_string(),
        left => format!(" {left} answers still need your points."),
    }
}

fn unused(count: usize) -> String {
    let (marks, verb) = if count == 1 { ("answer", "does") } else { ("answers", "do") };
    format!(
        "You gave points or comments for {count} {marks} that {verb} not count here, from another \
         hand-in or assignment. They are kept, but not applied."
    )
}

impl Grading {
    pub(super) fn results(
        &self,
        link: &Scope<Grading>,
        grader: &Grader,
        marked: &MarkedGradebook,
    ) -> Html {
        let book = &marked.book;
        let save = |export| link.callback(move |_: MouseEvent| Msg::Save(export));
        let report = self.import_report(grader, marked);
        let outcomes = report.as_ref().and_then(|it| it.as_ref().ok()).map(|it| &it.outcomes);
        let count = book.warnings.len();
        let (first, more) = book.warnings.split_at(if count > 5 { 3 } else { count });
        let warning = |text: &String| {
            html! { <p class="notice warn" data-test="mark-warning"><span>{ text }</span></p> }
        };
        let heading = |(number, item): &(usize, Item)| {
            html! {
                <th scope="col" class="points" title={item.title.clone()}>
                    <span>{ format!("{number}. {}", item.title) }</span>
                        { format!("of {}", item.points) }
                </th>
            }
        };
        html! {
            <section class="card grades" data-test="grades" aria-label="Grades" tabindex="-1"
                ref={self.grades.clone()}>
                <div class="row top-line">
                    <h2>{ "Grades" }</h2>
                    <span class="hint" role="status">{ self.status_of(Place::Table) }</span>
                    if grader.has_hand_ins_csv() {
                        <button class="button" data-test="save-marks"
                            onclick={save(Export::HandIns)}>
                            { "Save every hand-in" }</button>
                    }
                    <button class="button" data-test="save-all-feedback"
                        onclick={save(Export::AllFeedback)}>
                        { "Save all feedback" }</button>
                    <button class={classes!("button", outcomes.is_none().then_some("primary"))}
                        data-test="save-grades"
                        onclick={save(Export::Students)}>
                        { "Save as CSV" }</button>
                </div>
                if self.is_outdated {
                    <p class="notice warn" data-test="mark-changed"><span>
                        { "The form has changed. Choose Grade the class to update these grades." }
                    </span></p>
                }
                if let Some(text) = book.invalid_points_warning() {
                    <p class="notice bad" data-test="mark-invalid"><span>{ text }</span></p>
                }
                { for first.iter().map(warning) }
                if !more.is_empty() {
                    <details class="more-warnings">
                        <summary>{ format!("{} more warnings", more.len()) }</summary>
                        { for more.iter().map(warning) }
                    </details>
                }
                if marked.unmatched_marks > 0 {
                    <p class="notice warn" data-test="mark-unused">
                        <span>{ unused(marked.unmatched_marks) }</span></p>
                }
                { self.import(link, grader, marked, report.as_ref()) }
                { self.controls(link, grader, book) }
                <div class="figures" tabindex="0" role="group" aria-label="Grades by student">
                    <table>
                        <thead><tr>
                            <th scope="col">{ "Student" }</th>
                            { for book.items.iter().map(heading) }
                            if book.items.len() > 1 {
                                <th scope="col" class="points">
                                    <span>{ "Total" }</span>
                                        { format!("of {}", book.max_points()) }</th>
                            }
                            <th scope="col">{ "Notes" }</th>
                        </tr></thead>
                        <tbody>
                            for (at, _) in self.listing.students(book) {
                                <key={at}>
                                    { self.row(link, book, at, outcomes.map(|it| &*it[at])) }
                                    if self.listing.open == Some(at) {
                                        { self.details(link, grader, marked, at) }
                                    }
                                </>
                            }
                        </tbody>
                    </table>
                </div>
                { self.listing.pager(link, book) }
                <p class="hint">
                    { "Choose a name to read the hand-in, and to give points and comments." }
                    if book.students.iter().any(|it| !it.cheating_flags.is_empty()) {
                        { " A flag is a reason to look, not proof. A classmate’s ID costs points, \
                            but a similarity never does: either hand-in may be the original." }
                    }
                </p>
            </section>
        }
    }

    fn controls(&self, link: &Scope<Grading>, grader: &Grader, book: &Gradebook) -> Html {
        let chip = |(filter, label): (Filter, &str)| {
            let count = filter.count_text(book);
            let is_on = filter == self.listing.filter;
            let onclick =
                link.callback(move |_| Msg::List(Listing { filter, ..Listing::default() }));
            html! {
                if is_on || book.students.iter().any(|it| filter.matches(it)) {
                    <button class="chip" aria-pressed={is_on.to_string()} {onclick}>
                        { format!("{label} ({count})") }</button>
                }
            }
        };
        let value = |event: Event| event.target_unchecked_into::<HtmlSelectElement>().value();
        let on_rule = link.batch_callback(move |event| value(event).parse().ok().map(Msg::Repeats));
        let repeats = grader.repeats(self.desk.marking.inputs.repeats);
        let rule = |(rule, name): (Repeats, &'static str)| {
            html! {
                <option value={name} selected={rule == repeats}>
                    { format!("the {name} counts") }</option>
            }
        };
        let rules = [(Repeats::Best, "best"), (Repeats::First, "first"), (Repeats::Last, "last")];
        let column = |heading: &str| {
            html! {
                <option value={heading.to_string()}
                    selected={book.id_heading.as_deref() == Some(heading)}>
                    { heading }</option>
            }
        };
        let is_detected = self.desk.marking.inputs.id_source == Ids::Detect;
        let filters = [
            (Filter::All, "All"),
            (Filter::Flagged, "Flagged"),
            (Filter::Written, "To mark by hand"),
        ];
        html! {
            <div class="row top-line">
                <span class="row">{ for filters.map(chip) }</span>
                if grader.headings().next().is_some() {
                    <label>{ "Student IDs " }
                        <select data-test="mark-ids"
                            onchange={link.callback(move |it| Msg::IdColumn(value(it)))}>
                            if book.id_heading.is_none() || !is_detected {
                                <option value=""
                                    selected={book.id_heading.is_none()}>{ "detect" }</option>
                            }
                            { for grader.headings().map(column) }
                        </select></label>
                }
                <label>{ "Repeated hand-ins " }
                    <select data-test="mark-repeats" onchange={on_rule}>
                        { for rules.map(rule) }</select>
                </label>
            </div>
        }
    }

    /// `outcome` says what the import does for this student.
    fn row(
        &self,
        link: &Scope<Grading>,
        book: &Gradebook,
        at: usize,
        outcome: Option<&str>,
    ) -> Html {
        let (student, listing) = (&book.students[at], self.listing);
        let is_open = listing.open == Some(at);
        let onclick = link
            .callback(move |_| Msg::List(Listing { open: (!is_open).then_some(at), ..listing }));
        // Show the reasons without expanding the row if they are brief: there is only one graded
        // item, or all items missed for the same reason.
        let shows_reasons = book.items.len() == 1
            || student.has_invalid_points()
            || student
                .grades
                .iter()
                .all(|it| it.reason == student.grades[0].reason && it.status != Status::Right);
        let notes =
            if shows_reasons { book.grade_explanations(student) } else { student.remarks.clone() };
        // Any other label has the ID in it.
        let shows_id = student.label() == student.name && student.id != student.name.to_lowercase();
        let no_total = if student.is_left_out() { "–" } else { "?" };
        let cell = |(grade, (number, _)): (&Grade, &(usize, Item))| points(student, grade, *number);
        html! {
            <tr data-test="mark-row">
                <th scope="row">
                    <button class="plain" aria-expanded={is_open.to_string()} {onclick}
                        translate="no">{ student.label() }</button>
                    if shows_id {
                        <small translate="no">{ &student.id }</small>
                    }
                </th>
                { for student.grades.iter().zip(&book.items).map(cell) }
                if book.items.len() > 1 {
                    <td class="points"><b data-test="mark-total">
                        { student.total_text().unwrap_or_else(|| no_total.to_string()) }</b></td>
                }
                <td class="notes">
                    if let Some(outcome) = outcome {
                        <p data-test="mark-outcome">{ outcome }</p>
                    }
                    for flag in &student.cheating_flags {
                        <p class="notice warn" data-test="mark-flag"><span>{ flag }</span></p>
                    }
                    for note in notes {
                        <p class="hint">{ note }</p>
                    }
                </td>
            </tr>
        }
    }
}

/// The points for one item, as a link to the student's run if there is one.
fn points(student: &Student, grade: &Grade, number: usize) -> Html {
    let text = match grade.points {
        _ if student.is_left_out() => "–".to_string(),
        Some(points) => points_text(points),
        None => "?".to_string(),
    };
    let (tone, status_icon) = match grade.status {
        _ if grade.has_invalid_points => ("tone-bad", icon("pencil")),
        _ if grade.overridden_auto_points.is_some() => ("tone-active", icon("pencil")),
        Status::Right => ("tone-good", icon("check")),
        Status::Wrong => ("tone-bad", icon("cross")),
        Status::Manual => ("tone-active", icon("pencil")),
        Status::Missing => ("soft", Html::default()),
    };
    html! {
        <td class={classes!("points", tone)} title={grade.explanation()}>
            if grade.link.is_empty() {
                { status_icon }{ text }
            } else {
                <a href={format!("#/{}", grade.link)} target="_blank" rel="noopener"
                    data-test="mark-open">
                    { status_icon }{ text }
                    <span class="hidden">{ format!(": open the run of item {number}") }</span>
                </a>
            }
        </td>
    }
}
