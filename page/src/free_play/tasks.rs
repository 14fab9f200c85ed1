//! The tasks of **Try this**. A changed setting replays the run, which may then no longer complete
//! a task. Such a task stays ticked until the learner starts over.

use crate::widgets::icon::icon;
use patternscope::live::Task;
use patternscope::session::Session;
use yew::prelude::*;

#[derive(Default)]
struct Memory {
    params: Vec<(String, String)>,
    /// The tasks that were ticked at the last render.
    shown: Vec<bool>,
    /// The tasks that were ticked when a setting last changed.
    earned: Vec<bool>,
}

/// Returns whether each task is ticked.
#[hook]
pub fn use_ticks(session: &Session) -> Vec<bool> {
    let memory = use_mut_ref(Memory::default);
    let memory = &mut *memory.borrow_mut();
    if session.link.acts.is_empty() {
        memory.earned.clear();
    } else if memory.params != session.link.params {
        memory.earned.clone_from(&memory.shown);
    }
    memory.params.clone_from(&session.link.params);
    let run = session.trace.live();
    memory.shown = run.map_or_else(Vec::new, |run| {
        let is_done =
            |it: &Task| run.journal.completed_by(*it).is_some_and(|at| at <= session.cursor);
        run.setup.tasks.iter().map(is_done).collect()
    });
    memory.shown.iter_mut().zip(&memory.earned).for_each(|(shown, earned)| *shown |= earned);
    memory.shown.clone()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub titles: &'static [Task],
    pub ticks: Vec<bool>,
}

/// The list of tasks.
#[component]
pub fn Tasks(Props { titles, ticks }: &Props) -> Html {
    if titles.is_empty() {
        return html! {};
    }
    let count = format!("{} of {}", ticks.iter().filter(|it| **it).count(), titles.len());
    let task = |(task, is_done): (&Task, &bool)| {
        html! {
            <li class={is_done.then_some("done")}>
                <i>if *is_done { { icon("check") }<span class="hidden">{ "Done:" }</span> }</i>
                { task.title }
            </li>
        }
    };
    html! {
        <section class="live-tasks" data-test="tasks">
            <h2>{ "Try this" }<span>{ count }</span></h2>
            <ul>{ for titles.iter().zip(ticks).map(task) }</ul>
        </section>
    }
}
