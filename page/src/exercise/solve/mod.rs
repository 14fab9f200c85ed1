//! The column that replaces the story during an exercise, with its heading ("Exercise 2 of 5")
//! and task. It warns if the learner's last change was refused, if a hand-in altered
//! the exercise, or if the exercise cannot be judged. It records a solution in the saved progress.
//!
//! The submodules add the verdict, the budget, the learner's interventions, the hints, the
//! outcomes of a failed attempt, the explanation and the buttons.

mod budget;
mod buttons;
mod explanation;
mod hints;
mod outcomes;
mod own_interventions;
mod verdict;

use super::student_id::{AskForId, identity};
use crate::owner::tab;
use crate::panel::Panel;
use crate::text::{capitalize, time};
use budget::{budget, settings};
use buttons::Buttons;
use course::exercise::assignment::{base_name, is_assignment};
use course::exercise::{self, Attempt, Exercise};
use explanation::explanation;
use hints::{Hints, par_hint};
use lesson::link::Link;
use lesson::run::trace::PlannedIntervention;
use outcomes::use_outcomes;
use own_interventions::{item, own_intervention};
use session::{Move, Session};
use sim::Time;
use std::rc::Rc;
use verdict::{has_failed, verdict};
use yew::prelude::*;

pub(super) use verdict::{failure_label, play_prompt, waiting};

/// The column of an exercise.
#[component]
pub fn Solve(panel: &Panel) -> Html {
    let session = &panel.session;
    let attempt = use_memo(attempt_key(session), |_| session.teaching().attempt());
    let solved = attempt.as_ref().as_ref().is_some_and(Attempt::is_solved)
        && !session.solving.awaits_result();
    let failed = attempt.as_ref().as_ref().filter(|attempt| has_failed(session, attempt));
    let outcomes = use_outcomes(session, failed);
    use_solved(session);
    crate::focus::use_advance(solved);
    // A frame must not take the focus from the page around it.
    let shown = session.exercise().filter(|_| !session.embedded());
    crate::focus::use_task_focus(shown.map(|it| (it.id.clone(), it.task.clone())));
    let (Some(exercise), Some(attempt)) = (session.exercise(), attempt.as_ref()) else {
        return html! {};
    };
    if is_assignment(&exercise.id) {
        return html! {
            <div class="telling exercise asking" data-test="exercise">
                { heading(panel, exercise) }
                <AskForId ..panel.clone() />
            </div>
        };
    }
    let own: Vec<(u32, &PlannedIntervention)> =
        session.trace.interventions.iter().filter_map(own_intervention).collect();
    // The explanation and the outcomes go below the settings. Above them, they would appear out of
    // view while the learner drags a slider.
    let has_settings = exercise.allows("set");
    let is_assessed = tab().is_assessed();
    let explains = solved && !is_assessed;
    html! {
        <>
            <div class="telling exercise" data-test="exercise">
                <div class="exercise-verdict" role="status">
                    if let Some(parts) = exercise::AlteredParts::recorded(&session.link)
                        .describe() {
                        <p class="notice warn" data-test="altered"><span>{ format!("This hand-in \
                            altered the exercise's {parts}. It is shown and judged with the \
                            original exercise.") }</span></p>
                    }
                    { verdict(panel, attempt) }
                    if let Some(why) = session.solving.refusal_reason() {
                        <p class="notice warn" role="alert" data-test="refused">
                            <span>{ capitalize(why) }{ ". Nothing was changed." }</span></p>
                    }
                </div>
                if !has_settings { { outcomes.clone() } }
                { heading(panel, exercise) }
                if explains && !has_settings {
                    { explanation(panel, exercise, attempt.budget_used.count) }
                }
                { budget(panel, exercise, attempt) }
                if !own.is_empty() {
                    <h3>{ "What you have done" }</h3>
                    <ul class="done" data-test="done">
                        { for own.into_iter().map(|(index, planned)| item(panel, index, planned)) }
                    </ul>
                }
                { settings(panel, exercise) }
                if has_settings { { outcomes } }
                if explains && has_settings {
                    { explanation(panel, exercise, attempt.budget_used.count) }
                }
                if !solved && !is_assessed {
                    { par_hint(exercise) }
                    <Hints key={exercise.id.clone()} hints={exercise.hints.clone()} />
                }
            </div>
            <Buttons panel={panel.clone()} {solved} />
        </>
    }
}

/// Returns the memoization key for an attempt's verdict: the run plus the exercise's id. The id is
/// needed because two variants can have the same run but different goals.
pub(super) fn attempt_key(session: &Session) -> Link {
    Link { exercise: session.link.exercise.clone(), ..session.link.run_inputs() }
}

/// Records the exercise as solved in the saved progress, if the learner solved it themselves.
#[hook]
fn use_solved(session: &Rc<Session>) {
    let session = session.clone();
    use_effect_with(attempt_key(&session), move |_| {
        tab().change_progress(|progress| session.teaching().record_solution(progress));
    });
}

fn heading(panel: &Panel, exercise: &Exercise) -> Html {
    let all = siblings(panel.session.trace.pattern);
    let index = all.iter().position(|it| it.id == base_name(&exercise.id));
    let title = match exercise.title.as_str() {
        "" => "Your task",
        title => title,
    };
    html! {
        <>
            <p class="eyebrow">
                { match index {
                    Some(at) => {
                        let suffix = exercise.id.split_once('.').map(|(_, suffix)| suffix);
                        let variant = suffix.and_then(|suffix| suffix.parse::<u32>().ok());
                        let variant =
                            variant.map_or_else(String::new, |it| format!(", variant {it}"));
                        format!("Exercise {} of {}{variant}", at + 1, all.len())
                    }
                    None => "Exercise, from the person who made this link".to_string(),
                } }
            </p>
            <h2 tabindex="-1" aria-describedby="exercise-task">{ title }</h2>
            { identity(&panel.session) }
            <p id="exercise-task" data-test="task">{ &exercise.task }</p>
            { task_times(panel) }
            { super::goals::goals(panel) }
            if let Some(why) = exercise.definition_errors.first() {
                <p class="notice warn"><span>{ "This exercise cannot be judged: " }{ why }{ "." }
                </span></p>
            }
        </>
    }
}

/// The buttons that go to the times that a variant's task names. The timeline counts events.
fn task_times(panel: &Panel) -> Html {
    let times = panel.session.teaching().times_named_in_task();
    let button = |at: &Time| {
        let event = panel.session.trace.event_at(*at);
        html! {
            <button class="chip" onclick={panel.on(Move::To(event))}>
                { format!("{} (event {event})", time(*at)) }</button>
        }
    };
    html! {
        if !times.is_empty() {
            <p class="task-times" data-test="task-times">
                { "Go to" }{ for times.iter().map(button) }</p>
        }
    }
}

fn interventions(count: u32) -> String {
    format!("{count} intervention{}", if count == 1 { "" } else { "s" })
}

/// Returns the source text of the pattern's exercises.
fn exercises_source(pattern: &str) -> &'static str {
    patternscope::patterns::catalog().get(pattern).map_or("", |lesson| lesson.tables().exercises)
}

/// All exercises of the pattern.
fn siblings(pattern: &str) -> Vec<Exercise> {
    exercise::parse_all(pattern, exercises_source(pattern))
}
