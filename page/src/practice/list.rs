//! The top line, which names the current question and unfolds into the topics and their questions.

use crate::app::reopen;
use crate::browser::{focus, href};
use crate::context::AppContext;
use crate::widgets::icon::icon;
use lesson::pluralize;
use patternscope::guide::interview::{Place, Question, questions, title, topics};
use saved_work::progress::Progress;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub context: AppContext,
    pub place: Place,
    pub current: Question,
    pub progress: Progress,
}

#[component]
pub(super) fn TopLine(Props { context, place, current, progress }: &Props) -> Html {
    let is_open = use_state_eq(|| false);
    let all = use_memo(place.topic.clone(), |topic| questions(topic));
    let went_well = |question: &Question| progress.result(&question.id()).map(|it| it.well);
    let position = match all.iter().position(|question| question == current) {
        Some(at) => format!("question {} of {}", at + 1, all.len()),
        None => "follow-up".to_string(),
    };
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |open| is_open.set(open))
    };
    let was_open = *is_open;
    let close = set_open.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus(".all-questions");
            close.emit(false);
        }
    };
    let onchange = |event: Event| {
        let topic = event.target_unchecked_into::<HtmlSelectElement>().value();
        reopen(&href(&Place { topic, ..Place::default() }.link()));
    };
    let option = |topic: &'static str| {
        html! {
            <option value={topic} selected={place.topic == topic}>
                { title(&context.catalog, topic) }</option>
        }
    };
    let item = |question: &Question| {
        let (mark, status) = match went_well(question) {
            Some(true) => ("check", " (went well)"),
            Some(false) => ("redo", " (comes again)"),
            None => ("circle", ""),
        };
        html! {
            <li><a href={href(&place.asking(question).link())} data-question={question.id()}
                data-mark={mark} aria-current={(question == current).then_some("true")}
                onclick={set_open.reform(|_| false)}>
                { icon(mark) }<span>{ question.section.title }</span>
                <span class="hidden">{ status }</span></a></li>
        }
    };
    let group = |topic: &'static str| {
        let own: Vec<Html> = all.iter().filter(|it| it.topic == topic).map(&item).collect();
        (!own.is_empty())
            .then(|| html! { <><h2>{ title(&context.catalog, topic) }</h2><ul>{ own }</ul></> })
    };
    let well = all.iter().filter(|question| went_well(question) == Some(true)).count();
    html! {
        <div {onkeydown}>
            <p class="practice-line">
                <button class="quiet all-questions" aria-expanded={was_open.to_string()}
                    data-test="all-questions"
                    onclick={set_open.reform(move |_| !was_open)}>
                    { format!("{} · {position}", title(&context.catalog, current.topic)) }
                    { icon(if was_open { "up" } else { "down" }) }</button>
                if well > 0 {
                    <span data-test="went-well" title="Answers in which you made most points">
                        { pluralize(well as u64, "good answer") }</span>
                }
            </p>
            if was_open {
                <nav class="question-list" aria-label="Questions" data-test="questions">
                    <label>{ "Questions about " }
                        <select data-test="topic" {onchange}>
                            <option value="" selected={place.topic.is_empty()}>
                                { "all patterns" }</option>
                            { for topics().into_iter().map(option) }
                        </select></label>
                    { for topics().into_iter().filter_map(group) }
                </nav>
            }
        </div>
    }
}
