//! The tasks of **Try this**, each with a hint. `saved_progress.rs` saves those that the learner
//! completes, so they stay ticked in every later run.

use crate::context::PlayContext;
use crate::saved_progress::has_completed;
use crate::text::prose;
use crate::widgets::icon::icon;
use lesson::live::{LiveRun, TryThisTask};
use session::Session;
use yew::prelude::*;

const CHAOS: &str = "Tasks do not count while Chaos is on.";
const NOT_OWN: &str = "This run completed a task without you. Start over to try it yourself.";

/// Returns whether each task is ticked.
#[hook]
pub fn use_ticks(session: &Session) -> Vec<bool> {
    let first = use_context::<PlayContext>().unwrap_or_default().authors.first_human_action;
    let all = session.trace.live().map_or(&[][..], |run| run.setup.tasks);
    let ticks = use_memo((all, session.acting().completed_tasks(), first), |_| {
        let done = session.acting().tasks_completed_from(first);
        let is_done =
            |it: &TryThisTask| done.contains(it) || has_completed(session.trace.pattern, it.id);
        all.iter().map(is_done).collect::<Vec<_>>()
    });
    ticks.to_vec()
}

/// The next task, which unfolds to all of them, and the reason why one is not ticked.
pub fn tasks(session: &Session, run: &LiveRun, ticks: &[bool]) -> Html {
    let (all, completed) = (run.setup.tasks, session.acting().completed_tasks());
    let mut open = all.iter().zip(ticks).filter(|(_, is_done)| !**is_done).peekable();
    let [_, chaos] = run.journal.traffic_and_chaos_at(session.intervention_time());
    let note = if chaos && open.peek().is_some() {
        Some(CHAOS)
    } else {
        open.any(|(task, _)| completed.contains(task)).then_some(NOT_OWN)
    };
    html! { <Tasks {all} ticks={ticks.to_vec()} {note} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    all: &'static [TryThisTask],
    ticks: Vec<bool>,
    note: Option<&'static str>,
}

#[component]
fn Tasks(Props { all, ticks, note }: &Props) -> Html {
    if all.is_empty() {
        return html! {};
    }
    let count = format!("{}/{}", ticks.iter().filter(|it| **it).count(), all.len());
    let next = all.iter().zip(ticks).find(|(_, is_done)| !**is_done);
    let next = next.map_or("All tasks are done", |(task, _)| task.title);
    let task = |(task, is_done): (&TryThisTask, &bool)| {
        html! {
            <li key={task.id} class={is_done.then_some("done")}>
                <details name="hint">
                    <summary data-test="task-title">
                        <i>if *is_done {
                            { icon("check") }<span class="hidden">{ "Done:" }</span>
                        }</i>
                        <span>{ task.title }</span><small>{ "Hint" }</small>
                    </summary>
                    <p data-test="task-hint">{ prose(task.hint) }</p>
                </details>
            </li>
        }
    };
    html! {
        <section class="live-tasks" aria-label="Try this" data-test="tasks">
            <details>
                <summary class="fold-row" data-test="next-task">
                    <b>{ "Try" }</b><span>{ next }</span><small>{ count }</small>{ icon("down") }
                </summary>
                <ul>{ for all.iter().zip(ticks).map(task) }</ul>
            </details>
            if let Some(note) = note { <p data-test="tasks-note">{ *note }</p> }
        </section>
    }
}
