//! The "Another one like this" button, which opens a new variant of a solved exercise, or gives up
//! after `VARIANTS_MAX` tries.
//!
//! Not every variant can be solved. The button runs the solver on `stale-read.1`, `stale-read.2`
//! and so on, and opens the first variant that it solves. The number of interventions in that
//! solution becomes the variant's par.

use super::solution_search::Solver;
use crate::browser::{href, window};
use patternscope::guide::offered_links;
use session::jobs::SolutionSearchOutcome;
use std::cell::RefCell;
use yew::prelude::*;

/// Number of variants to try before giving up.
const VARIANTS_MAX: u32 = 12;

thread_local! {
    /// The fewest interventions found so far, by variant id.
    static FEWEST: RefCell<Vec<(String, u32)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the fewest interventions found for this variant.
pub fn par(id: &str) -> Option<u32> {
    FEWEST.with_borrow(|all| all.iter().find(|(name, _)| name == id).map(|(_, count)| *count))
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub pattern: &'static str,
    /// The id of the exercise that was just solved.
    pub id: String,
}

/// The button that searches for a variant and opens it.
#[component]
pub fn AnotherVariant(Props { pattern, id }: &Props) -> Html {
    // The number of the variant being tried.
    let candidate = use_state(|| None::<u32>);
    let has_given_up = use_state(|| false);
    let (_, solved_number) = id.split_once('.').unwrap_or_default();
    let solved_number: u32 = solved_number.parse().unwrap_or(0);
    let toggle = {
        let (candidate, has_given_up) = (candidate.clone(), has_given_up.setter());
        move |_: MouseEvent| {
            has_given_up.set(false);
            candidate.set(if candidate.is_some() { None } else { Some(solved_number + 1) })
        }
    };
    let search = (*candidate).map(|number| {
        let candidate = candidate.setter();
        let link = offered_links::practice_variant(pattern, id, number);
        let exercise = link.exercise.clone().unwrap_or_default();
        let (address, has_given_up) = (href(&link), has_given_up.setter());
        let notify = Callback::from(move |result| match result {
            SolutionSearchOutcome::With(count) => {
                FEWEST.with_borrow_mut(|all| all.push((exercise.clone(), count)));
                candidate.set(None);
                let _ = window().location().set_hash(&address);
            }
            SolutionSearchOutcome::Already | SolutionSearchOutcome::Nothing => {
                let next = Some(number + 1).filter(|next| *next <= solved_number + VARIANTS_MAX);
                has_given_up.set(next.is_none());
                candidate.set(next);
            }
        });
        html! { <Solver {link} {notify} /> }
    });
    let label = if candidate.is_some() { "Stop looking" } else { "Another one like this" };
    html! {
        <>
            <button class="button" data-test="another" onclick={toggle}>{ label }</button>
            { search.unwrap_or_default() }
            if *has_given_up {
                <span class="hint" role="status">{ "No other solvable variant was found." }</span>
            }
        </>
    }
}
