//! The read-only view of a hand-in, the link that holds one student's answers. If this browser has
//! the worksheet, the view adds the questions and warns about solutions to altered exercises. If
//! the worksheet is the teacher's own draft in the worksheet builder, the view also shows the model
//! answers.

use super::controls::user_text;
use super::student::describe;
use crate::browser::{href, set_title};
use crate::owner::tab;
use course::worksheet::{Answer, Item, Kind, PAGE_NAME, Submission};
use patternscope::guide::Page;
use patternscope::guide::text_lessons::worksheet::shown_title;
use patternscope::patterns::catalog_with_exercises;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub submission: Submission,
}

/// The read-only view of a hand-in.
#[component]
pub fn Review(Props { submission }: &Props) -> Html {
    use_effect_with((), |()| set_title("Hand-in · patternscope"));
    let known = [Some(tab().builder_draft()), tab().sheet(&submission.worksheet_fingerprint)];
    let sheet = known.into_iter().flatten().find(|sheet| submission.is_for(sheet));
    let is_for_student = sheet.as_ref().is_some_and(|it| it.is_assessed)
        && !submission.is_for(&tab().builder_draft());
    let catalog = catalog_with_exercises();
    let card = |(at, answer): (usize, &Answer)| {
        let item = sheet.as_ref().map(|sheet| &sheet.items[at]);
        html! {
            <li class="card item" data-item={(at + 1).to_string()}>
                <span class="number">{ at + 1 }</span>
                <div class="body">
                    if let Some(item) = item {
                        <p class="eyebrow">{ describe(item) }</p>
                        <h2 class="written" dir="auto">{ shown_title(&catalog, item) }</h2>
                    }
                    { show(answer, item, &submission.student_id) }
                </div>
            </li>
        }
    };
    html! {
        <article class="guide worksheet" data-test="review">
            <h1>{ "Hand-in" }
                if let Some(sheet) = &sheet { { ": " }<bdi>{ &sheet.title }</bdi> }
            </h1>
            <p class="lead"><bdi translate="no">{ &submission.name }</bdi>
                { if submission.name.is_empty() { "Student ID " } else { ", student ID " } }
                <bdi translate="no">{ &submission.student_id }</bdi></p>
            <p class="notice" hidden={is_for_student}><span>
                if sheet.is_none() {
                    { "A hand-in holds only the answers. To see the questions too, open the \
                       worksheet’s link in this browser, or its file in the " }
                    <a href={format!("#/{PAGE_NAME}")}>{ "builder" }</a>{ ". " }
                }
                { "Teachers get the points from " }
                <a href={format!("#/{}", Page::Mark.name())}>{ Page::Mark.title() }</a>{ "." }
            </span></p>
            <ol class="items">{ for submission.answers.iter().enumerate().map(card) }</ol>
        </article>
    }
}

fn show(answer: &Answer, item: Option<&Item>, student: &str) -> Html {
    match (answer, item.map(|item| &item.kind)) {
        (Answer::Blank, _) => html! { <p class="soft">{ "No answer" }</p> },
        (Answer::Seen, _) => html! { <p>{ "Seen" }</p> },
        (Answer::Choice(at), Some(Kind::Choice { options, key })) if *at < options.len() => html! {
            <>
                { user_text(&options[*at]) }
                if let Some(key) = key {
                    <p class="hint">{ if key == at { "This is the right option." }
                        else { "This is not the right option." } }</p>
                }
            </>
        },
        (Answer::Choice(at), _) => html! { <p>{ format!("Option {}", at + 1) }</p> },
        (Answer::Text(text), Some(Kind::Text { key })) if !key.is_empty() => html! {
            <>{ own_words(text) }<p class="hint written">{ "Model answer: " }{ key }</p></>
        },
        (Answer::Text(text), _) => own_words(text),
        (Answer::Solution(link), _) => html! {
            <>
                if item.is_some_and(|item| !item.is_attempted_by(link, student)) {
                    <p class="notice warn" data-test="altered">{ "This is not a solution to the \
                        worksheet’s exercise: its goal, setup or variant was altered." }</p>
                }
                <p class="actions">
                    <a class="button" href={href(link)}>
                        { if answer.is_attempt() { "Open the attempt" }
                            else { "Open the solution" } }</a></p>
            </>
        },
    }
}

/// A student's written answer, which a browser's translation must leave as it is.
fn own_words(text: &str) -> Html {
    html! { if !text.is_empty() { <p class="written" dir="auto" translate="no">{ text }</p> } }
}
