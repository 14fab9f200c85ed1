//! The tab "What happened": the verdict, with the tally of a test or the list of the run.

use super::feed::Feed;
use super::icons::{BOOK, DOWN, HOURGLASS, outline};
use super::outcome::{Finding, Outcome, Tried};
use super::pane::{code_that_passed, replace_with};
use super::screen::{Command, View};
use super::{engine_error, number_of, pending, task_of, with_code_spans};
use crate::browser::window;
use crate::owner::tab;
use crate::story::notices::notices;
use crate::widgets::icon::icon;
use challenges::Challenge;
use challenges::check::{Cost, RUNS_WITH_FAULTS};
use challenges::run_list::Row;
use challenges::texts::card;
use lesson::live::duration;
use lesson::with_thousands_separators;
use script::Warning;
use sim::Span;
use yew::prelude::*;

/// Maximum number of faults that a verdict names.
const FAULTS_MAX: usize = 3;
const BROKEN: &str = "Broken guarantee: ";

pub fn count(number: u32) -> String {
    with_thousands_separators(number as usize)
}

/// The problems with the link or the engine.
pub fn warnings(view: &View) -> Html {
    let reload = |_: MouseEvent| drop(window().location().reload());
    html! {
        <>
            if let Some(notice) = pending::notice() {
                { notice }
            } else if let Some(error) = engine_error() {
                <p class="notice bad" role="alert" data-test="no-engine">
                    <span>{ error }</span>
                    <button class="button small" onclick={reload}>{ "Try again" }</button>
                </p>
            }
            { notices(&view.panel) }
        </>
    }
}

/// The text that a screen reader speaks when the outcome changes.
pub fn announcement(outcome: &Outcome) -> String {
    match outcome {
        Outcome::None => String::new(),
        Outcome::Testing(_) => "Testing your code.".to_string(),
        Outcome::Lost => "The test could not be loaded.".to_string(),
        Outcome::Passed { runs, .. } => format!("Passed {} runs with faults.", count(*runs)),
        // Typing changes the heading, which is not worth an announcement.
        Outcome::Failed(it) => {
            let broken = it.guarantee.map(|title| format!(" {BROKEN}{title}."));
            format!("Failed. {}.{} {}", it.title, broken.unwrap_or_default(), it.text)
        }
        Outcome::CasePasses => "This case passes now.".to_string(),
    }
}

pub fn result(view: &View) -> Html {
    if let Some(text) = pending::in_place_of_run() {
        return text;
    }
    html! {
        <>
            { verdict(view, Some(fold_button(view))) }
            { match &view.outcome {
                Outcome::Testing(tried) => tally("Tried so far", tried),
                Outcome::Passed { tried, costs, .. } => html! { <>
                    if !tab().is_assessed() {
                        { explanation(view.challenge) }
                    }
                    { cost_table(costs) }
                    { tally("What was tried", tried) }
                    { lesson_link(view) }
                </> },
                _ => html! { <Feed view={view.clone()} /> },
            } }
        </>
    }
}

/// The two sentences about a pass. The second describes what the code could do, not what it does.
fn explanation(challenge: Challenge) -> Html {
    let task = task_of(challenge);
    html! {
        <div class="write-why" data-test="explanation">
            <h3>{ "Why it works" }</h3><p>{ task.why_it_works }</p>
            <h3>{ "Where its cost could fall" }</h3><p>{ task.possible_saving }</p>
        </div>
    }
}

pub fn lesson_link(view: &View) -> Html {
    let card = card(view.challenge.name()).filter(|_| !tab().is_assessed());
    let Some((pattern, title)) = card.map(|card| card.lesson) else { return html! {} };
    html! {
        <a class="write-link" href={format!("#/{pattern}")}>
            { outline(BOOK) }{ format!("Lesson: {title}") }</a>
    }
}

/// The verdict above the stage of a phone.
pub fn banner(view: &View) -> Html {
    verdict(view, None)
}

fn fold_button(view: &View) -> Html {
    html! {
        <button class="write-link" aria-expanded={(!view.is_folded).to_string()} data-test="fold"
            onclick={view.on(Command::Fold)}>
            { if view.is_folded { "Details" } else { "Fold" } }{ outline(DOWN) }</button>
    }
}

/// The card with the verdict, if there is one. Only a failure folds.
fn verdict(view: &View, fold: Option<Html>) -> Html {
    let fold = fold.filter(|_| matches!(view.outcome, Outcome::Failed(_)));
    let is_folded = fold.is_some() && view.is_folded;
    let text = |text: &str| html! { <p>{ with_code_spans(text) }</p> };
    let (state, mark, heading, title, body) = match &view.outcome {
        Outcome::None => return html! {},
        Outcome::Testing(_) => (
            "testing",
            outline(HOURGLASS),
            "Testing your code".to_string(),
            "No failure so far".to_string(),
            text("Each run has its own requests and faults. The test stops if one fails."),
        ),
        Outcome::Lost => (
            "failed",
            icon("cross"),
            "No verdict".to_string(),
            "The test could not be loaded".to_string(),
            text("Check your connection, and test again."),
        ),
        Outcome::Passed { runs, .. } => (
            "passed",
            icon("check"),
            if view.draft.is_foreign {
                "The code of this link".to_string()
            } else if tab().student_sheet().is_some() {
                "The challenge is done".to_string()
            } else {
                format!("Challenge {} is done", number_of(view.challenge))
            },
            format!("Passed {} runs with faults", count(*runs)),
            text(&format!("{} This is a test, not a proof.", task_of(view.challenge).passed_text)),
        ),
        Outcome::Failed(it) => {
            ("failed", icon("cross"), it.heading.clone(), it.title.clone(), evidence(view, it))
        }
        Outcome::CasePasses => (
            "fixed",
            icon("check"),
            "The same requests and faults".to_string(),
            "No guarantee broke in this case".to_string(),
            text(&format!("That is one run. Test it to try {}.", count(RUNS_WITH_FAULTS))),
        ),
    };
    html! {
        <div class="write-verdict" data-state={state} data-test="verdict">
            <small>{ mark }<span>{ heading }</span>{ fold }</small><h2>{ title }</h2>
            if let Outcome::Failed(Finding { guarantee: Some(title), .. }) = view.outcome {
                <p class="write-broken" data-test="guarantee"><b>{ BROKEN }</b>{ title }</p>
            }
            if !is_folded { { body } }
            if let (Outcome::Failed(_), Some(text)) = (&view.outcome, code_that_passed(view)) {
                <button class="write-link" data-test="back-to-passed"
                    onclick={replace_with(view, text)}>{ "Restore the code that passed" }</button>
            }
        </div>
    }
}

/// The answers that conflict, the explanation, the faults and the warnings. They quote the program,
/// so they stay plain.
fn evidence(view: &View, finding: &Finding) -> Html {
    let line_link = |line: u32, label: String, test: &'static str| {
        html! {
            <button class="write-link" data-test={test} onclick={view.on(Command::GoToLine(line))}>
                { label }</button>
        }
    };
    let step_link = |event: u32, label: &str| {
        let time = duration(Span(view.panel.session.trace.record(event).time.0));
        html! {
            <button class="write-link" data-test="go-to-step"
                onclick={view.on(Command::GoToStep(event))}>
                { format!("{label} at {time}") }</button>
        }
    };
    let warning = |(event, it): &(u32, Warning)| {
        html! {
            <li>
                <b>{ "Warning" }</b>
                { line_link(it.line, format!("Line {}", it.line), "warning-line") }
                { step_link(*event, "Step") }
                <p>{ &*it.text }</p>
            </li>
        }
    };
    let is_paused =
        view.failure.as_ref().is_some_and(|it| it.decisive_event == view.panel.session.cursor());
    let blamed =
        (*view.step).as_ref().filter(|it| is_paused && it.event != view.panel.session.cursor());
    html! {
        <div class="write-evidence" tabindex="0" role="group" aria-label="Details of the failure">
            if !finding.exhibits.is_empty() {
                <ul class="write-exhibits">
                    { for finding.exhibits.iter().map(|it| html! {
                        <li>{ &it.label }<code>{ &it.value }</code></li>
                    }) }
                </ul>
            }
            <p>{ &finding.text }</p>
            { faults(view) }
            if let Some(line) = finding.line {
                { line_link(line, format!("Go to line {line}"), "go-to-line") }
            }
            if !view.warnings.is_empty() {
                <ul class="write-warnings" data-test="warnings">
                    { for view.warnings.iter().map(warning) }</ul>
            } else if let Some(step) = blamed {
                { step_link(step.event, "Go to the marked handler") }
            }
        </div>
    }
}

/// Names the latest faults before the failure.
fn faults(view: &View) -> Html {
    let (Some(failure), list) = (&view.failure, &view.list.0) else { return html! {} };
    let all = list.fault_indexes(list.entry_count_until(failure.detection_event));
    let (earlier, named) = all.split_at(all.len().saturating_sub(FAULTS_MAX));
    let sentence = |index: &usize| {
        let Row { title_parts: [before, code, after], event, time, .. } = list.row(*index);
        html! {
            <p>
                <button class="write-link" title="Go to this step" data-test="go-to-fault"
                    onclick={view.on(Command::GoToStep(event))}>
                    { format!("Fault at {}:", duration(Span(time.0))) }</button>
                { " " }<span>{ before }<code>{ code }</code>{ after }</span>
            </p>
        }
    };
    html! {
        if !named.is_empty() {
            <div class="write-faults" data-test="faults">
                if !earlier.is_empty() { <p>{ format!("The last {FAULTS_MAX} faults:") }</p> }
                { for named.iter().map(sentence) }
            </div>
        }
    }
}

fn tally(title: &'static str, tried: &Tried) -> Html {
    html! {
        <table class="write-tally">
            <caption>{ title }</caption>
            <tbody>{ for tried.iter().map(|(label, number)| html! {
                <tr><th scope="row">{ *label }</th><td>{ count(*number) }</td></tr>
            }) }</tbody>
        </table>
    }
}

fn cost_table(costs: &[Cost]) -> Html {
    html! {
        <table class="write-tally write-costs" data-test="costs">
            <thead><tr>
                <th>{ "Costs, without faults" }</th><th>{ "You" }</th><th>{ "Reference" }</th>
            </tr></thead>
            <tbody>{ for costs.iter().map(|cost| html! {
                <tr><th scope="row">{ &*cost.label }</th><td><b>{ &*cost.yours }</b></td>
                    <td>{ &*cost.reference }</td></tr>
            }) }</tbody>
        </table>
    }
}
