//! One student's details below their row: each answer or program with its verdict, points and
//! comment, the classmate's answer behind a flag, and the buttons that return the feedback.

use super::files::Place;
use super::{Export, Grading, Msg};
use crate::code;
use crate::widgets::icon::icon;
use course::worksheet::{Item, Kind};
use grading::marking::{MarkedGradebook, SuspectedCopy};
use grading::{Grade, Grader, Status};
use lesson::link::Link;
use yew::html::Scope;
use yew::prelude::*;

impl Grading {
    pub(super) fn details(
        &self,
        link: &Scope<Grading>,
        grader: &Grader,
        marked: &MarkedGradebook,
        at: usize,
    ) -> Html {
        let (book, student) = (&marked.book, &marked.book.students[at]);
        let lines = || student.grades.iter().map(|it| it.hand_in_line).filter(|line| *line > 0);
        let is_one_hand_in = lines().min() == lines().max();
        let origin = |line: u32| {
            html! {
                <small data-test="mark-origin">{ "From " }{ grader.hand_in_location(line) }</small>
            }
        };
        let item = |(index, (number, item)): (usize, &(usize, Item))| {
            let grade = &student.grades[index];
            let pairs = grader.flagged_pairs(student, index);
            html! {
                <li>
                    <h4>{ format!("{number}. {}", item.title) }
                        if !is_one_hand_in && grade.hand_in_line > 0 {
                            { origin(grade.hand_in_line) }
                        }
                    </h4>
                    <div class="handed-in">
                        if !item.text.is_empty() { <p class="hint instructions">{ &item.text }</p> }
                        { verdict(grade) }
                        { answer(item, grade) }
                    </div>
                    { self.fields(link, marked, at, index) }
                    { for pairs.iter().map(|pair| comparison(&student.label(), pair)) }
                </li>
            }
        };
        let button = |label: &'static str, test: &'static str, export| {
            html! {
                <button class="button small" data-test={test}
                    onclick={link.callback(move |_| Msg::Save(export))}>{ label }</button>
            }
        };
        let total = student.total_text().map(|it| format!("{it} of {}", book.max_points()));
        let total = total.unwrap_or_else(|| "No grade yet".to_string());
        html! {
            <tr class="details" data-test="mark-details">
                <td colspan={(book.items.len() + 3).to_string()}>
                    <section ref={self.details.clone()} tabindex="-1"
                        aria-label={format!("Hand-in of {}", student.label())}>
                        <header class="row">
                            <h3><bdi translate="no">{ student.label() }</bdi>
                                <span class="soft">{ total }</span>
                                if is_one_hand_in { { for lines().next().map(origin) } }
                            </h3>
                            { self.steps(link, marked, at) }
                        </header>
                        for flag in &student.cheating_flags {
                            <p class="notice warn"><span>{ flag }</span></p>
                        }
                        for remark in &student.remarks {
                            <p class="notice"><span>{ remark }</span></p>
                        }
                        <ul>{ for book.items.iter().enumerate().map(item) }</ul>
                        <footer class="row">
                            <span class="row">
                                { button("Copy feedback", "copy-feedback",
                                    Export::CopyFeedback(at)) }
                                { button("Save feedback", "save-feedback", Export::Feedback(at)) }
                                { button("Save results.json for Gradescope", "save-results",
                                    Export::Gradescope(at)) }
                                <span class="hint" role="status">
                                    { self.status_of(Place::Details) }</span>
                            </span>
                            { self.steps(link, marked, at) }
                        </footer>
                    </section>
                </td>
            </tr>
        }
    }

    /// The buttons that open the previous and the next student who passes the filter.
    fn steps(&self, link: &Scope<Grading>, marked: &MarkedGradebook, at: usize) -> Html {
        let all = self.listing.matching(&marked.book);
        let position = all.iter().position(|it| *it == at).unwrap_or_default();
        let go = |to: Option<usize>| {
            let listing = self.listing.opened(to?, *all.get(to?)?);
            Some(link.callback(move |_: MouseEvent| Msg::Step(listing)))
        };
        let (previous, next) = (go(position.checked_sub(1)), go(Some(position + 1)));
        html! {
            <span class="row mark-steps">
                <span class="hint">{ format!("{} of {}", position + 1, all.len()) }</span>
                <button class="button small" aria-label="Previous student"
                    aria-disabled={previous.is_none().then_some("true")}
                    onclick={previous}>{ "Previous" }</button>
                <button class="button small" data-test="mark-next-student"
                    aria-disabled={next.is_none().then_some("true")}
                    onclick={next}>{ "Next student" }</button>
            </span>
        }
    }
}

fn verdict(grade: &Grade) -> Html {
    let (tone, name) = match grade.status {
        Status::Right => ("tone-good", "check"),
        Status::Wrong => ("tone-bad", "cross"),
        Status::Manual => ("tone-active", "pencil"),
        Status::Missing => ("soft", "circle"),
    };
    let label = if grade.has_failing_run() { "Open the failing run" } else { "Open the run" };
    html! {
        <p class="mark-verdict">
            <span class={tone}>{ icon(name) }</span>
            <span>
                { grade.explanation() }{ " " }
                if !grade.link.is_empty() {
                    <a href={format!("#/{}", grade.link)} target="_blank" rel="noopener"
                        data-test="mark-run">{ label }</a>
                }
            </span>
        </p>
    }
}

/// The student's work, beside the answer key if there is one.
fn answer(item: &Item, grade: &Grade) -> Html {
    let key = match &item.kind {
        Kind::Text { key } if !key.is_empty() => Some(("Model answer", key)),
        Kind::Choice { options, key } if grade.status == Status::Wrong => {
            key.and_then(|at| options.get(at)).map(|text| ("Right answer", text))
        }
        _ => None,
    };
    html! {
        if grade.answer.is_empty() {
            { work(grade) }
        } else {
            <div class="answer-pair">
                <figure><figcaption>{ "Answer" }</figcaption>{ work(grade) }</figure>
                if let Some((label, text)) = key {
                    <figure class="key"><figcaption>{ label }</figcaption>
                        <blockquote>{ text }</blockquote></figure>
                }
            </div>
        }
    }
}

/// A written answer, or a program with line numbers.
fn work(grade: &Grade) -> Html {
    html! {
        if let Some(source) = code::source(&Link::parse(&grade.link)) {
            <div class="program" tabindex="0" role="group" aria-label="Code" data-test="mark-code">
                <pre translate="no">
                    for line in source.lines() { <span>{ format!("{line}\n") }</span> }
                </pre>
            </div>
        } else if !grade.answer.is_empty() {
            <blockquote translate="no">{ &grade.answer }</blockquote>
        }
    }
}

fn comparison(name: &str, pair: &SuspectedCopy<'_>) -> Html {
    let side = |name: &str, grade: &Grade| {
        html! {
            <figure>
                <figcaption>{ name }
                    if !grade.link.is_empty() {
                        <a href={format!("#/{}", grade.link)} target="_blank" rel="noopener">
                            { "Open the run" }</a>
                    }
                </figcaption>
                { work(grade) }
            </figure>
        }
    };
    html! {
        <details data-test="mark-compare">
            <summary>{ format!("Compare with {}", pair.classmate) }</summary>
            <div class="answer-pair">
                { side(name, pair.student_grade) }{ side(&pair.classmate, pair.classmate_grade) }
            </div>
        </details>
    }
}
