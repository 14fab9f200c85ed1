//! Shows the seven-day plan (`src/guide/plan.rs`) beside a question whose answer is still hidden.

use crate::browser::href;
use crate::exercise::progress_file;
use crate::widgets::icon::icon;
use patternscope::guide::plan::{Task, days};
use patternscope::guide::summary;
use patternscope::patterns::catalog_with_exercises;
use saved_work::progress::Progress;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub progress: Progress,
}

#[component]
pub(super) fn Plan(Props { progress }: &Props) -> Html {
    let days = days(&catalog_with_exercises(), progress);
    let states = days.iter().flat_map(|(_, tasks)| tasks).filter_map(|task| task.is_done);
    let done = states.clone().filter(|is_done| *is_done).count();
    let day = |(at, (title, tasks)): (usize, &(&str, Vec<Task>))| {
        html! {
            <li>
                <h3><b>{ format!("Day {}", at + 1) }</b>{ " " }{ *title }</h3>
                <ul>{ for tasks.iter().map(task) }</ul>
            </li>
        }
    };
    let (summaries, invitation) = summary::invitation();
    html! {
        <section class="week" data-test="plan">
            <div class="practice-line">
                <h2>{ "Seven days to an interview" }</h2>
                <a class="quiet" href={href(&summaries)} data-test="summaries">
                    { invitation }{ icon("right") }</a>
                <span data-test="plan-done">{ format!("{done} of {} done", states.count()) }</span>
            </div>
            <p class="soft">{ "Each day, spend about 20 minutes on stories, 15 on exercises, \
                and 10 answering questions aloud." }</p>
            <p class="week-columns" aria-hidden="true">
                <span>{ "Story" }</span><span>{ "Exercise" }</span><span>{ "Interview" }</span></p>
            <ol>{ for days.iter().enumerate().map(day) }</ol>
            <p class="soft">{ "Your progress and answers never leave this browser. " }
                <a href={href(&progress_file::link())} data-test="to-progress-file">
                    { "Save them to a file" }</a></p>
        </section>
    }
}

fn task(task: &Task) -> Html {
    let (mark, status) = match task.is_done {
        Some(true) => ("check", " (done)"),
        Some(false) => ("circle", ""),
        None => ("right", ""),
    };
    html! {
        <li data-kind={task.kind}>
            <a href={href(&task.link)} data-mark={mark}>{ icon(mark) }
                <span>
                    if task.kind == "exercise" { <span class="week-kind">{ "Exercise: " }</span> }
                    { &task.title }<span class="hidden">{ status }</span></span></a>
        </li>
    }
}
