//! The tab "Task": the statement of a challenge, with its requests, guarantees and faults.

use super::icons::{SHIELD, outline};
use super::screen::View;
use super::{task_of, with_code_spans};

use crate::free_play::icons::glyph;
use crate::widgets::icon::icon;
use challenges::Challenge;
use yew::prelude::*;

pub fn task(view: &View) -> Html {
    let has_passed = (*view.draft.attempt).as_ref().is_some_and(|it| it.passed);
    html! {
        <>
            if has_passed && !view.draft.is_foreign {
                <p class="write-passed" data-test="passed-before">{ icon("check") }{ "Passed" }</p>
            }
            <Task challenge={view.challenge} />
        </>
    }
}

/// Moves the focus to the task's title, so that a screen reader starts with the task.
pub fn focus() {
    crate::browser::focus(".write-task h2");
}

#[derive(Properties, PartialEq)]
struct Props {
    challenge: Challenge,
}

#[component]
fn Task(Props { challenge }: &Props) -> Html {
    let task = task_of(*challenge);
    let rule = |icon: Html, text: &str| {
        html! { <li>{ icon }<span>{ with_code_spans(text) }</span></li> }
    };
    html! {
        <div class="write-task">
            <h2 tabindex="-1" aria-describedby="write-statement">{ challenge.title() }</h2>
            <p id="write-statement" data-test="task">{ with_code_spans(task.text) }</p>
            if !task.requests.is_empty() {
                <h3>{ "Requests" }<span>{ "Answer" }</span></h3>
                <ul class="write-requests">{ for task.requests.iter().map(request) }</ul>
            }
            <h3>{ "Guarantees" }</h3>
            <ul class="write-rules">
                { for task.guarantees.iter().map(|text| rule(outline(SHIELD), text)) }
            </ul>
            <h3>{ "Faults" }</h3>
            <ul class="write-rules write-faults">
                { for task.faults.iter().map(|(style, text)| rule(glyph(*style), text)) }
            </ul>
        </div>
    }
}

/// A request such as "pay {key, amount} at A", with its answer.
fn request((request, answer): &(&str, &str)) -> Html {
    let (kind, rest) = request.split_at(request.find(' ').unwrap_or(request.len()));
    let (fields, place) = rest.split_at(rest.find('}').map_or(0, |at| at + 1));
    html! {
        <li>
            <span><b>{ kind }</b>{ fields }<small>{ place }</small></span>
            { icon("right") }<span>{ *answer }</span>
        </li>
    }
}
