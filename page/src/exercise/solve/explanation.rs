//! Explains a solved exercise: why a guarantee broke, and whether a shorter solution is known.
//! Offers "See where it breaks" and "Can it be done with N?". Tells the learner that a
//! solution that came with the link does not count as progress.

use super::exercises_source;
use super::hints::par;
use crate::exercise::another_variant::AnotherVariant;
use crate::exercise::minimality::MinimalityCheck;
use crate::owner::tab;
use crate::panel::Panel;
use crate::text::{capitalize, prose};
use course::exercise::assignment::base_name;
use course::exercise::{self, Exercise, Par};
use lesson::link::Link;
use session::Move;
use yew::prelude::*;

/// Explains why the solution works, and offers another variant. `used` is the solution's number of
/// interventions.
pub(super) fn explanation(panel: &Panel, exercise: &Exercise, used: u32) -> Html {
    let pattern = panel.session.trace.pattern;
    html! {
        <section class="verdict as-said why-it-works" aria-label="Why it works"
            data-test="explanation">
            if panel.session.teaching().is_borrowed_solution(&tab().progress()) {
                <p class="soft" data-test="borrowed">{ "This solution came with the link, so \
                    it does not count as your progress. Choose Start again to solve the \
                    exercise yourself." }</p>
            }
            { violations(panel) }
            if let Some(Par { fewest_interventions: count, proved }) =
                par(exercise).filter(|_| used > 1)
            {
                <p class="soft">{ match (used.cmp(&count), proved) {
                    (std::cmp::Ordering::Less, _) =>
                        format!("Fewer than anybody has needed so far: the best was {count}."),
                    (std::cmp::Ordering::Equal, true) => "It cannot be done with fewer: the \
                        engine has tried every possibility.".to_string(),
                    (std::cmp::Ordering::Equal, false) => "No solution with fewer is known."
                        .to_string(),
                    (std::cmp::Ordering::Greater, _) =>
                        format!("A shorter solution uses only {count}."),
                } }</p>
            }
            if used > 1 && !exercise.par.is_some_and(|least| least.proved) {
                <MinimalityCheck count={used - 1}
                    link={Link { interventions: Vec::new(),
                        ..panel.session.teaching().hand_in_link() }} />
            }
            if !exercise.solution_explanation.is_empty() {
                <p class="reason">{ &exercise.solution_explanation }</p>
            }
            if !exercise.standard_term.is_empty() {
                <p class="reason">{ "Known as: " }<b>{ &exercise.standard_term }</b></p>
            }
            if exercise::has_practice_variants(exercises_source(pattern), base_name(&exercise.id)) {
                <p class="onward"><AnotherVariant {pattern} id={exercise.id.clone()} /></p>
            }
        </section>
    }
}

/// For each guarantee that the goals ask to break, shows why it broke and a button that goes to
/// that event.
fn violations(panel: &Panel) -> Html {
    use lesson::run::trace::VerdictStatus;
    let goals = panel.session.exercise().into_iter().flat_map(|it| &it.goals);
    let names = goals.filter_map(|goal| match goal {
        exercise::Goal::Break(name) => Some(name.as_str()),
        _ => None,
    });
    let found = names.filter_map(|name| {
        let mut all = panel.session.trace.verdicts.iter();
        let verdict = all.find(|it| it.id == Some(name) || it.name == name)?;
        let headline = panel.session.trace.plain_statements().violation_headline(verdict);
        match &verdict.status {
            VerdictStatus::Broken(event, why) => Some((*event, headline, why.clone())),
            _ => None,
        }
    });
    let item = |(event, headline, why): (u32, String, String)| {
        html! {
            <>
                <p class="reason"><b>{ headline }{ ". " }</b>{ prose(&capitalize(&why)) }{ "." }</p>
                <button class="button" data-test="where"
                    onclick={panel.on(Move::To(event))}>
                    { "See where it breaks" }</button>
            </>
        }
    };
    html! { <>{ for found.map(item) }</> }
}
