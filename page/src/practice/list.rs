//! The list of interview questions by topic, beside the current question.

use super::{Question, title};
use crate::widgets::icon::icon;
use patternscope::lesson::Catalog;
use patternscope::session::progress::Answer;
use yew::prelude::*;

/// Lists `all` in the order in which their topics first occur. `pick` gets a question's index.
pub(super) fn question_list(
    catalog: &Catalog,
    all: &[Question],
    current: usize,
    answers: &[Answer],
    pick: &Callback<usize>,
) -> Html {
    let mut topics: Vec<&str> = Vec::new();
    for question in all {
        if !topics.contains(&question.topic) {
            topics.push(question.topic);
        }
    }
    let item = |(index, question): (usize, &Question)| {
        let id = question.id();
        let (mark, status) = match answers.iter().find(|answer| answer.question == id) {
            Some(answer) if answer.well => ("check", " (went well)"),
            Some(_) => ("redo", " (comes again)"),
            None => ("circle", ""),
        };
        html! {
            <li><button data-question={id} data-mark={mark}
                aria-current={(index == current).then_some("true")}
                onclick={pick.reform(move |_: MouseEvent| index)}>
                { icon(mark) }<span>{ question.section.title }</span>
                <span class="hidden">{ status }</span></button></li>
        }
    };
    let group = |topic: &str| {
        let own = all.iter().enumerate().filter(|(_, question)| question.topic == topic);
        html! { <><h3>{ title(catalog, topic) }</h3><ul>{ for own.map(&item) }</ul></> }
    };
    html! {
        <nav class="card question-list" aria-labelledby="question-list" data-test="questions">
            <h2 id="question-list">{ "Questions" }</h2>
            { for topics.into_iter().map(group) }
        </nav>
    }
}
