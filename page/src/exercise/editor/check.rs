//! The "Check" section of the exercise editor, with the "Search for a solution" button. The section
//! says whether the author's own solution works. It shows a warning if the goal is met before a
//! student does anything.

use crate::exercise::solution_search::Solver;
use crate::widgets::icon::icon;
use lesson::link::Link;
use lesson::text::pluralize;
use session::draft::Solvability;
use session::jobs::SolutionSearchOutcome;
use yew::prelude::*;

const ALREADY: &str = "The goal is met before a student does anything. Choose another goal, or \
    make a given intervention part of the solution.";

#[derive(Properties, Clone, PartialEq)]
pub(super) struct Props {
    /// The exercise.
    pub link: Link,
    pub solvability: Solvability,
}

#[component]
pub(super) fn Check(Props { link, solvability }: &Props) -> Html {
    // Key the search result by the run, the goals and the budget only, so that it stays valid when
    // the task's text or a note is edited.
    let exercise =
        Link { goal: link.goal.clone(), budget: link.budget.clone(), ..link.run_inputs() };
    // The exercise that was last searched, and the result, which is `None` while the search runs.
    let search = use_state(|| None::<(Link, Option<SolutionSearchOutcome>)>);
    let found = search.as_ref().filter(|(link, _)| *link == exercise).map(|(_, found)| *found);
    let notify = {
        let (search, exercise) = (search.setter(), exercise.clone());
        Callback::from(move |found| search.set(Some((exercise.clone(), found))))
    };
    let own = match solvability {
        Solvability::AlreadySolved => warning(ALREADY),
        Solvability::Solved(count) => {
            success(&format!("Your solution works, with {}.", pluralize(*count, "intervention")))
        }
        Solvability::Unsolved(why) => warning(&format!("Your solution fails: {why}.")),
        Solvability::Untried => html! { <p class="hint">{ "You have not solved it yet." }</p> },
    };
    let searched = match found {
        _ if *solvability == Solvability::AlreadySolved => html! {},
        None => html! {
            <button class="button small" data-test="make-seek"
                onclick={notify.reform(|_: MouseEvent| None)}>{ "Search for a solution" }</button>
        },
        Some(None) => html! { <Solver link={exercise} notify={notify.reform(Some)} /> },
        Some(Some(SolutionSearchOutcome::Already)) => warning(ALREADY),
        Some(Some(SolutionSearchOutcome::With(count))) => {
            success(&format!("It can be solved with {}.", pluralize(count, "intervention")))
        }
        Some(Some(SolutionSearchOutcome::Nothing)) => {
            warning("The search found no solution, but it tries only short ones.")
        }
    };
    html! {
        <>
            <h3>{ "Check" }</h3>
            <div class="check" role="status" data-test="make-check">{ own }{ searched }</div>
        </>
    }
}

fn success(text: &str) -> Html {
    html! { <p class="notice good">{ icon("check") }<span>{ text }</span></p> }
}

fn warning(text: &str) -> Html {
    html! { <p class="notice warn"><span>{ text }</span></p> }
}
