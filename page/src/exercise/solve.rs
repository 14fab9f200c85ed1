//! Shows the exercise that the learner is solving, in the column that otherwise holds the story.
//!
//! The column shows the task, the budget of allowed interventions (such as crashes), and the
//! interventions that the learner has made. It also says whether the exercise is solved, and has
//! the hand-in button.

use super::copy::{Assign, HandIn};
use super::minimality::MinimalityCheck;
use super::student::{AskForId, identity};
use crate::browser::href;
use crate::panel::Panel;
use crate::progress::{change, progress};
use crate::text::{capitalize, prose, time};
use crate::widgets::field::field;
use crate::widgets::icon::icon;
use patternscope::exercise;
use patternscope::exercise::assignment::{base_name, is_assignment, student_of};
use patternscope::exercise::{Allowed, Attempt, Exercise, Par, noun};
use patternscope::link::Link;
use patternscope::run::trace::{PlannedIntervention, Source};
use patternscope::session::{Action, Session};
use std::rc::Rc;
use yew::prelude::*;

/// The column of an exercise.
#[component]
pub fn Solve(panel: &Panel) -> Html {
    let session = &panel.session;
    let attempt = use_memo(attempt_key(session), |_| session.attempt());
    let solved = attempt.as_ref().as_ref().is_some_and(Attempt::is_solved);
    use_solved(session);
    let (Some(exercise), Some(attempt)) = (&session.exercise, attempt.as_ref()) else {
        return html! {};
    };
    if is_assignment(&exercise.id) {
        return html! {
            <div class="telling exercise" data-test="exercise">
                { heading(panel, exercise) }
                <AskForId ..panel.clone() />
            </div>
        };
    }
    let pattern = session.trace.pattern;
    let own_acts: Vec<(u32, &PlannedIntervention)> =
        session.trace.acts.iter().filter_map(learners_act).collect();
    // The explanation goes below the settings. Above them, it would appear out of view while the
    // learner drags a slider.
    let has_settings = exercise.allows("set");
    html! {
        <>
            <div class="telling exercise" data-test="exercise">
                <div class="exercise-verdict" role="status">
                    if let Some(parts) = exercise::Altered::recorded(&session.link).parts() {
                        <p class="notice warn" data-test="altered"><span>{ format!("This hand-in \
                            altered the exercise's {parts}. It is shown and judged with the \
                            original exercise.") }</span></p>
                    }
                    { verdict(session, attempt, &own_acts) }
                    if let Some(why) = &session.refused {
                        <p class="notice warn" role="alert" data-test="refused">
                            <span>{ capitalize(why) }{ ". Nothing was changed." }</span></p>
                    }
                </div>
                { heading(panel, exercise) }
                if solved && !has_settings {
                    { explanation(panel, exercise, attempt.spent.count) }
                }
                { budget(panel, exercise, attempt) }
                if !own_acts.is_empty() {
                    <h3>{ "What you have done" }</h3>
                    <ul class="done" data-test="done">
                        { for own_acts.into_iter().map(|(index, act)| item(panel, index, act)) }
                    </ul>
                }
                { settings(panel, exercise) }
                if solved && has_settings {
                    { explanation(panel, exercise, attempt.spent.count) }
                }
                if !solved {
                    { par_hint(exercise) }
                    <Hints key={exercise.id.clone()} hints={exercise.hints.clone()} />
                }
            </div>
            <div class="steps">
                <button class="button" data-test="start-again" onclick={panel.on(Action::Reset)}>
                    { "Start again" }</button>
                <HandIn panel={panel.clone()} {solved} />
            </div>
            if !exercise.is_custom() && student_of(&exercise.id).is_none() {
                <Assign {pattern} exercises={exercises_source(pattern)} id={exercise.id.clone()} />
            }
        </>
    }
}

/// Returns the memoization key for an attempt's verdict: the run plus the exercise's id. The id is
/// needed because two variants can have the same run but different goals.
pub(super) fn attempt_key(session: &Session) -> Link {
    Link { exercise: session.link.exercise.clone(), ..session.link.experiment() }
}

/// Records the exercise as solved in the saved progress, if the learner solved it themselves.
#[hook]
fn use_solved(session: &Rc<Session>) {
    let session = session.clone();
    use_effect_with(attempt_key(&session), move |_| {
        change(|progress| session.record_solution(progress));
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
            <h2>{ title }</h2>
            { identity(&panel.session) }
            <p data-test="task">{ &exercise.task }</p>
            { super::goals::goals(panel) }
            if let Some(why) = exercise.wrong.first() {
                <p class="notice warn"><span>{ "This exercise cannot be judged: " }{ why }{ "." }
                </span></p>
            }
        </>
    }
}

/// Returns `act` with its index in the link if the learner added it, or `None` if it comes from the
/// story or the exercise.
fn learners_act(act: &PlannedIntervention) -> Option<(u32, &PlannedIntervention)> {
    match act.source {
        Source::Link(index) => Some((index, act)),
        Source::Script(_) | Source::Given(_) => None,
    }
}

fn item(panel: &Panel, index: u32, act: &PlannedIntervention) -> Html {
    let label_text = capitalize(&act.text);
    let label = format!("Take back: {label_text}");
    let why = match (&act.unread, act.void) {
        (Some(why), _) => Some(why.as_str()),
        (None, why) => why,
    };
    let text = match act.event {
        Some(event) => html! {
            <button class="plain" onclick={panel.on(Action::Go(event))}>{ label_text }</button>
        },
        None => html! { <span>{ label_text }</span> },
    };
    html! {
        <li>
            <span class="mono soft">{ act.time.map_or_else(String::new, time) }</span>
            <span>{ text }
                if let Some(why) = why { <small>{ format!(" No effect: {why}.") }</small> }
            </span>
            <button class="button square small bare" aria-label={label.clone()} title={label}
                data-test="take-back" onclick={panel.on(Action::RemoveAct(index))}>
                { icon("cross") }</button>
        </li>
    }
}

/// The allowed interventions and the remaining budget.
fn budget(panel: &Panel, exercise: &Exercise, attempt: &Attempt) -> Html {
    let commands = &panel.session.declared.commands;
    let name = |code: &String| {
        let trace = &panel.session.trace;
        trace.node(code).map_or_else(|| code.clone(), |node| trace.name(node).to_string())
    };
    let row = |(allowed, used): (&Allowed, &u32)| {
        let targets: Vec<String> = match allowed.verb.as_str() {
            "set" => Vec::new(),
            _ => allowed.only.iter().map(name).collect(),
        };
        let (text, left) = match allowed.most {
            Some(limit) => {
                let left = limit.saturating_sub(*used);
                (noun(&allowed.verb, limit, commands), Some(format!("{left} left")))
            }
            None if allowed.verb == "set" => {
                ("the settings below".to_string(), Some(String::new()))
            }
            None => {
                let many = noun(&allowed.verb, 2, commands);
                (many.trim_start_matches("2 ").trim_start_matches("× ").to_string(), None)
            }
        };
        let is_used_up = allowed.most.is_some_and(|limit| *used >= limit);
        html! {
            <li class={is_used_up.then_some("used-up")}>
                <b>{ text }</b>
                if !targets.is_empty() { { " " }{ targets.join(", ") } }
                <span class="soft">{ left.unwrap_or_else(|| "as many as you like".to_string()) }
                </span>
            </li>
        }
    };
    let instructions = match panel.session.gestures().join(" ").as_str() {
        "" => "Everything else is locked.".to_string(),
        gestures => format!(
            "Play the run once, to see what happens by itself. Then go to a moment of it. \
             {gestures} Undoing your own faults is free."
        ),
    };
    let all = exercise.may.iter().zip(&attempt.spent.each);
    html! {
        <>
            <h3>{ "You may use" }</h3>
            <ul class="budget" data-test="budget">{ for all.map(row) }</ul>
            <p class="hint">{ instructions }</p>
        </>
    }
}

/// Inline editors for the settings that the exercise lets the learner change.
fn settings(panel: &Panel, exercise: &Exercise) -> Html {
    let names: Vec<&str> =
        exercise.may.iter().flat_map(Allowed::settings).map(|(name, _)| name).collect();
    let all = panel.session.declared.params.iter().filter(|it| names.contains(&it.name));
    html! { <div class="may-set">{ for all.map(|param| field(panel, param)) }</div> }
}

/// Whether the exercise is solved, and if not, what happened instead. Empty until the first try.
fn verdict(session: &Session, attempt: &Attempt, own_acts: &[(u32, &PlannedIntervention)]) -> Html {
    let used = attempt.spent.count;
    match &attempt.missing {
        None => html! {
            <p class="pinned good" data-test="solved">
                <b>{ format!("Solved with {}", interventions(used)) }</b>
                    { play_prompt(session) }</p>
        },
        Some(_) if own_acts.is_empty() && used == 0 => html! {},
        Some(why) => html! {
            <p class="pinned open" data-test="unsolved">
                <b>{ "Not solved. " }</b>{ prose(&capitalize(why)) }{ "." }</p>
        },
    }
}

/// A prompt to continue playback. It is shown until playback reaches the result of the learner's
/// solution.
pub(super) fn play_prompt(session: &Session) -> Html {
    html! {
        if session.is_before_result() {
            <span class="play-on" data-test="play-on">{ " Play on to see it happen." }</span>
        }
    }
}

/// Why a solution with `used` interventions works, and where to go next.
fn explanation(panel: &Panel, exercise: &Exercise, used: u32) -> Html {
    html! {
        <section class="verdict as-said" aria-label="Why it works" data-test="explanation">
            if panel.session.is_borrowed_solution(&progress()) {
                <p class="soft" data-test="borrowed">{ "This solution came with the link, so \
                    it does not count as your progress. Choose Start again to solve the \
                    exercise yourself." }</p>
            }
            { violations(panel) }
            if let Some(Par { count, proved }) = par(exercise).filter(|_| used > 1) {
                <p class="soft">{ match (used.cmp(&count), proved) {
                    (std::cmp::Ordering::Less, _) =>
                        format!("Fewer than anybody has needed so far: the best was {count}."),
                    (std::cmp::Ordering::Equal, true) => "It cannot be done with fewer: the \
                        engine has tried every possibility.".to_string(),
                    (std::cmp::Ordering::Equal, false) => "No solution with fewer is known."
                        .to_string(),
                    (std::cmp::Ordering::Greater, _) => format!("It can be done with {count}."),
                } }</p>
            }
            if used > 1 && !exercise.least.is_some_and(|least| least.proved) {
                <MinimalityCheck link={Link { acts: Vec::new(), ..panel.session.hand_in() }}
                    count={used - 1} />
            }
            if !exercise.solved.is_empty() {
                <p class="reason">{ &exercise.solved }</p>
            }
            if !exercise.known.is_empty() {
                <p class="reason">{ "Known as: " }<b>{ &exercise.known }</b></p>
            }
            { next_buttons(panel, exercise) }
        </section>
    }
}

fn interventions(count: u32) -> String {
    format!("{count} intervention{}", if count == 1 { "" } else { "s" })
}

/// For each guarantee that the goals ask to break, shows why it broke and a button that goes to
/// that event.
fn violations(panel: &Panel) -> Html {
    use patternscope::run::trace::PropertyStatus;
    let goals = panel.session.exercise.iter().flat_map(|it| &it.goals);
    let names = goals.filter_map(|goal| match goal {
        exercise::Goal::Break(name) => Some(name.as_str()),
        _ => None,
    });
    let found = names.filter_map(|name| {
        let mut all = panel.session.trace.verdicts.iter();
        let verdict = all.find(|it| it.id == Some(name) || it.name == name)?;
        let headline = panel.session.trace.statements().headline(verdict);
        match &verdict.standing {
            PropertyStatus::Broken(event, why) => Some((*event, headline, why.clone())),
            _ => None,
        }
    });
    let item = |(event, headline, why): (u32, String, String)| {
        html! {
            <>
                <p class="reason"><b>{ headline }{ ". " }</b>{ prose(&capitalize(&why)) }{ "." }</p>
                <button class="button" data-test="where" onclick={panel.on(Action::Go(event))}>
                    { "See where it breaks" }</button>
            </>
        }
    };
    html! { <>{ for found.map(item) }</> }
}

/// Returns the source text of the pattern's exercises.
fn exercises_source(pattern: &str) -> &'static str {
    patternscope::patterns::catalog().get(pattern).map_or("", |lesson| lesson.exercises())
}

/// All exercises of the pattern.
fn siblings(pattern: &str) -> Vec<Exercise> {
    exercise::declared(pattern, exercises_source(pattern))
}

/// Buttons for the next exercise and for another variant.
fn next_buttons(panel: &Panel, solved: &Exercise) -> Html {
    let pattern = panel.session.trace.pattern;
    let (all, name) = (siblings(pattern), base_name(&solved.id));
    let at = all.iter().position(|it| it.id == name);
    let next = at.and_then(|at| all.get(at + 1));
    let link = |id: &str| Link { exercise: Some(id.to_string()), ..Link::of(pattern) };
    html! {
        <p class="onward">
            if let Some(next) = next {
                <a class="button" data-test="next-exercise" href={href(&link(&next.id))}>
                    { format!("Next: {}", next.title) }</a>
            }
            if exercise::has_practice_variants(exercises_source(pattern), name) {
                <super::variant::AnotherVariant {pattern} id={solved.id.clone()} />
            }
        </p>
    }
}

/// Returns the par, which is the fewest interventions known to solve the exercise. It is declared
/// by the exercise or, for a generated variant, found by the solver.
fn par(exercise: &Exercise) -> Option<Par> {
    let found = || super::variant::par(&exercise.id).map(|count| Par { count, proved: false });
    exercise.least.or_else(found)
}

/// States the fewest interventions known to solve the exercise, unless finding that number is the
/// task.
fn par_hint(exercise: &Exercise) -> Html {
    let shown = par(exercise).filter(|_| !exercise.asks_for_fewest());
    let Some(Par { count, proved }) = shown else { return html! {} };
    html! {
        <p class="hint" data-test="least">
            { format!("It can be done with {}.", interventions(count)) }
            if count > 1 && proved {
                { format!(" It cannot be done with {}: the engine has tried every possibility.",
                    count - 1) }
            }
        </p>
    }
}

#[derive(Properties, PartialEq)]
struct HintsProps {
    hints: Vec<String>,
}

/// Reveals the hints one at a time.
#[component]
fn Hints(HintsProps { hints }: &HintsProps) -> Html {
    let shown = use_state(|| 0);
    let more = {
        let shown = shown.clone();
        move |_: MouseEvent| shown.set(*shown + 1)
    };
    let label = if *shown == 0 { "Give me a hint" } else { "Another hint" };
    html! {
        <div class="hints" role="status">
            { for hints.iter().take(*shown).map(|hint| html! { <p data-test="hint">{ hint }</p> }) }
            if *shown < hints.len() {
                <button class="button small" data-test="give-hint" onclick={more}>{ label }</button>
            }
        </div>
    }
}
